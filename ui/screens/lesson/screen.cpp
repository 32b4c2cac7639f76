// Playing a lesson: from place to place, the movement between them, questions, hands, tools and keys.
#include "ui/screens/lesson/screen.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/traitor_tools.h"
#include "ui/screens/lesson/what_if_screen.h"

namespace paxoscope::ui {
namespace {

constexpr double kLessonUsPerSecond = 12'500;  ///< a message that flies 10 ms takes 0.8 s
constexpr double kLeastSeconds = 0.6, kMostSeconds = 4;

/// The moment of the run when this share of the way is behind.
TimeUs moment_at(const std::vector<LessonPlay::Stretch>& way, double share) {
  TimeUs length = 0;
  for (const LessonPlay::Stretch& part : way) length += part.to_us - part.from_us;
  auto left = static_cast<TimeUs>(static_cast<double>(length) * share);
  for (const LessonPlay::Stretch& part : way) {
    if (left <= part.to_us - part.from_us) return part.from_us + left;
    left -= part.to_us - part.from_us;
  }
  return way.back().to_us;
}

/// What a keyboard gives for Shift and a digit differs by country.
int digit_with_shift(unsigned character) {
  constexpr std::string_view kSigns[] = {"!", "@\"", "#", "$", "%", "^&"};
  if (character == 0xa7 || character == 0xa3) return 3;
  for (size_t i = 0; i < std::size(kSigns); ++i)
    if (character < 128 && kSigns[i].find(static_cast<char>(character)) != std::string_view::npos)
      return static_cast<int>(i) + 1;
  return 0;
}

}  // namespace

LessonScreen::LessonScreen() = default;
LessonScreen::~LessonScreen() = default;

void LessonScreen::start(std::unique_ptr<LessonPlay> play) {
  play_ = std::move(play);
  if (in_lab_) lecture_ = false;  // Only the lesson that was left for the lab returns as a lecture.
  in_lab_ = black_ = false;
  counted_ = nullptr;
  asked_ = {};
  tools_ = {};
  refusal_.clear();
  lacked_.clear();
  hints_ = 0;
  arrive();
}

bool LessonScreen::go_to(size_t step) {
  if (!started() || step == 0 || !play_->go_to(step - 1)) return false;
  arrive();
  return true;
}

void LessonScreen::open_lab() {
  if (!movement_.way.empty()) arrive();
  in_lab_ = true;
  what_if_.reset();
}

void LessonScreen::return_to_lesson() {
  in_lab_ = false;
  Run& run = play_->run();
  if (play_->strayed()) run.branches().switch_to(0);  // what was done in the lab stays a branch
  arrive();
}

void LessonScreen::set_lecture(bool on) {
  lecture_ = on;
  pointer_s_ = now_s_;
  if (!on) what_if_.reset();
}

void LessonScreen::begin_what_if() {
  if (!movement_.way.empty()) arrive();
  PausedLesson paused;
  paused.progress = foot("");
  paused.at_step = told_.place == LessonPlace::step || told_.place == LessonPlace::question;
  paused.sentence = spoken(asked_.open || told_.text.empty() || told_.place == LessonPlace::recall ? heading() : told_.text);
  if (const size_t end = paused.sentence.find(". "); end != std::string::npos && !asked_.open) paused.sentence.resize(end + 1);
  const LessonLook look = look_in(LessonForm::lecture);
  paused.hides = look.hides;
  paused.focus = uses_tray(tools_) ? StepFocus{.view = StepView::certificates} : focus_style_of(*play_, look).focus;
  if (beside_) paused.side_names = names_of_sides();
  asked_.typing = SIZE_MAX;
  what_if_ = std::make_unique<WhatIfScreen>(play_->run(), std::move(paused));
}

void LessonScreen::end_what_if() {
  what_if_.reset();
  pointer_s_ = now_s_;
  news_ = news();
}

// --- from place to place

void LessonScreen::arrive() {
  what_if_.reset();
  movement_ = {};
  Run& run = play_->run();
  run.seek(play_->moment());
  look();
  shown_us_ = run.now_us();
  told_ = {play_->title(), play_->text(), play_->step(), play_->place(), play_->draws()};
  read_question();
  read_terms();
  read_tools();
  news_ = news();
}

/// What a screen reader says of the place where the lesson now stands.
std::string LessonScreen::news() const {
  if ((told_.place == LessonPlace::last_question || (lecture_ && reveals_here_)) && !asked_.open && asked_.right)
    return concat("The answer is: ", spoken(asked_.options[*asked_.right].words), ". ", spoken(asked_.because));
  if (told_.place == LessonPlace::task && play_->judged() != LessonPlay::Judged::open) return spoken(verdict());
  std::string said;
  if (told_.place == LessonPlace::step || told_.place == LessonPlace::question)
    said = concat("Step ", told_.step + 1, " of ", play_->steps(), ": ");
  said += spoken(told_.title);
  if (!said.ends_with('?')) said += '.';
  for (const std::string& words : {told_.text, asked_.open ? asked_.words : std::string()})
    if (!words.empty()) said += concat(" ", spoken(words));
  if (told_.place == LessonPlace::end && !play_->lesson().summary.empty()) {
    said += " Summary:";
    for (const std::string& line : play_->lesson().summary) said += concat(" ", spoken(line));
  }
  return said;
}

void LessonScreen::look() {
  seen_ = observe_log_end(play_->run());
  if (play_->place() != LessonPlace::task) show_as_scripted(seen_);
  beside_.reset();
  if (const Run* right = play_->run().beside()) beside_ = observe_log_end(*right);
}

void LessonScreen::move_here() {
  const std::vector<LessonPlay::Stretch> way = play_->stretches();
  TimeUs length = 0;
  for (const LessonPlay::Stretch& part : way) length += part.to_us - part.from_us;
  if (still_ || length <= 0) return arrive();
  movement_ = {way, -1, std::clamp(static_cast<double>(length) / kLessonUsPerSecond, kLeastSeconds, kMostSeconds)};
}

bool LessonScreen::advance(double now_s, bool still) {
  const ImVec2 moved = ImGui::GetIO().MouseDelta;
  if (moved.x != 0 || moved.y != 0 || still) pointer_s_ = now_s;
  now_s_ = now_s;
  still_ = still;
  if (movement_.way.empty()) return lecture_ && !still && now_s < pointer_s_ + 3.5;
  if (movement_.start_s < 0) movement_.start_s = now_s;
  const double share = (now_s - movement_.start_s) / movement_.length_s;
  if (share >= 1 || still) return arrive(), true;
  shown_us_ = moment_at(movement_.way, share);
  play_->run().seek_time(shown_us_);
  look();
  return true;
}

void LessonScreen::go_on() {
  if (!movement_.way.empty()) return arrive();
  refusal_.clear();
  tools_.picker.cancel();
  if ((play_->place() == LessonPlace::last_question || (lecture_ && reveals_here_)) && play_->question() != nullptr) {
    play_->skip();  // no run shows what is right
    return arrive();
  }
  if (play_->next()) move_here();
}

void LessonScreen::go_back() {
  if (play_->place() == LessonPlace::task) return undo();
  if (play_->back()) arrive();
}

void LessonScreen::go_again() {
  if (play_->place() == LessonPlace::task) {
    refusal_.clear();
    if (play_->begin_task()) arrive();
  } else if (play_->again()) {
    move_here();
  }
}

// --- questions

void LessonScreen::read_question() {
  said_ = {};
  if (const LessonPlay::Verdict verdict = play_->verdict(); verdict.question != nullptr && verdict.given && verdict.right) {
    const Answer& mine = verdict.question->answers[*verdict.given];
    said_ = {mine.words, mine.because, verdict.given == verdict.right};
    if (said_.because.empty()) said_.because = concat("The answer is: ", verdict.question->answers[*verdict.right].words);
  }
  const Question* question = play_->asked();
  if (question != counted_) asked_ = {};
  counted_ = question;
  asked_.open = play_->question() != nullptr;
  reveals_here_ = false;
  if (question == nullptr) return;
  if (play_->place() != LessonPlace::last_question) {
    const std::vector<LessonStep> steps = play_->run().lesson();
    const size_t judging = play_->step() + std::max<size_t>(1, question->judged);
    reveals_here_ = steps[play_->step()].question != nullptr && (judging >= steps.size() || steps[judging].question != nullptr);
  }
  // A concept question is the title already.
  asked_.words = play_->place() == LessonPlace::last_question ? "" : question->words;
  asked_.about = question->about;
  asked_.entry = question->entry;
  asked_.options.resize(question->answers.size());
  for (size_t i = 0; i < question->answers.size(); ++i) asked_.options[i].words = question->answers[i].words;
  asked_.given = play_->given();
  asked_.right = asked_.open ? std::optional<size_t>() : play_->right();
  const std::optional<size_t> told = asked_.given ? asked_.given : asked_.right;
  asked_.because = !asked_.open && told ? question->answers[*told].because : "";
  if (!asked_.open) asked_.typing = SIZE_MAX;
}

void LessonScreen::read_terms() {
  terms_ = {};
  terms_.resting = ImGui::GetIO().MousePos;
  if (play_->lesson().hook && told_.place != LessonPlace::hook) terms_.met = play_->lesson().hook->text;
  const bool at_step = told_.place == LessonPlace::step || told_.place == LessonPlace::question;
  size_t narrated = 0;
  for (const ScenarioStep& step : play_->scenario().steps) {
    if (told_.place == LessonPlace::hook || (at_step && !step.title.empty() && narrated++ == told_.step)) break;
    terms_.met += " " + step.text;
  }
  terms_.met = ascii_lowercase(terms_.met);
  if (play_->question() != nullptr) terms_.tells = play_->question()->tells;
}

void LessonScreen::choose(size_t option) {
  if (!asked_.open || option >= asked_.options.size()) return;
  if (lecture_) return count(option, 1);
  play_->answer(option);
  // After the last step, there is no other to show the verdict.
  if (play_->place() == LessonPlace::last_question || play_->step() + 1 == play_->steps()) return arrive();
  go_on();
}

void LessonScreen::count(size_t option, int by) {
  if (!asked_.open || option >= asked_.options.size()) return;
  uint32_t& hands = asked_.options[option].hands;
  if (by > 0) hands = std::min(hands + 1, kMostHands);
  else if (hands > 0) --hands;
}

void LessonScreen::type_count(unsigned character) {
  uint32_t& hands = asked_.options[asked_.typing].hands;
  const uint32_t more = hands * 10 + (character - '0');
  if (more <= kMostHands) hands = more;
}

// --- tasks

void LessonScreen::read_tools() {
  tools_.has_down_server = false;
  tools_.links_cut = false;
  if (play_->place() != LessonPlace::task) {
    hints_ = 0;
    solution_shown_ = false;
    tools_.picker.cancel();
    return tools_.tools.clear();
  }
  if (!play_->can_undo()) solution_shown_ = false;
  lacked_ = play_->lacked();
  tools_.tools = play_->tools();
  tools_.budget = play_->budget_left();
  tools_.stations = play_->stations();
  tools_.hints_left = play_->lesson().task->hints.size() - hints_;
  for (const ServerView& server : seen_.servers) tools_.has_down_server |= server.status == ServerStatus::down;
  // A goal may name a value, and the student cannot type one. So the solution's values are proposed, in order.
  int earlier = 0;
  tools_.picker.set_write({});
  for (const JournalEntry& entry : play_->run().journal()) earlier += entry.action.kind == ActionKind::propose ? 1 : 0;
  for (const TaskMove& move : play_->lesson().task->solution)
    if (move.action && move.action->kind == ActionKind::propose && earlier-- == 0) tools_.picker.set_write(move.action->text);
  for (const LinkView& link : seen_.links) tools_.links_cut |= !link.up;
}

void LessonScreen::use_tool(const Item& item) {
  if (!tools_.picker.waits()) return;
  const auto picked = tools_.picker.pick(item, seen_);
  if (!picked) refusal_ = picked.error().text;
  if (picked && *picked) use_in_task(**picked);
}

void LessonScreen::use_in_task(const Action& action) {
  const auto used = play_->use(action);
  refusal_ = used ? "" : used.error().text;
  arrive();
}

void LessonScreen::undo() {
  play_->undo();
  refusal_.clear();
  arrive();
}

void LessonScreen::act(FreeAct what) {
  switch (what) {
    case FreeAct::none: return;
    case FreeAct::join_links:
      (void)play_->use({.kind = ActionKind::heal_all});
      return arrive();
    case FreeAct::restart: return tools_.picker.toggle(PickableAction::restart);
    case FreeAct::wait: return play_->wait() ? move_here() : arrive();
    case FreeAct::hint: ++hints_; return arrive();
    case FreeAct::show_one_way: play_->show_one_way(); solution_shown_ = true; return move_here();
    case FreeAct::leave: play_->leave_task(); return arrive();
  }
}

// --- keys

LessonScreen::Wish LessonScreen::take_keys(TopBarView& bar) {
  ImGuiIO& io = ImGui::GetIO();
  if (black_) {
    const bool any =
        std::any_of(std::begin(io.KeysDownDuration), std::end(io.KeysDownDuration), [](float held) { return held == 0; });
    if (!any && io.InputQueueCharacters.empty()) return Wish::none;
    black_ = false;
    io.InputQueueCharacters.resize(0);  // the key that returns does nothing else
    return Wish::none;
  }
  if (asked_.typing != SIZE_MAX && key_pressed(ImGuiKey_Backspace)) asked_.options[asked_.typing].hands /= 10;
  if (asked_.typing != SIZE_MAX && key_pressed(ImGuiKey_Enter)) asked_.typing = SIZE_MAX;
  if (key_pressed(ImGuiKey_Escape) && bar.menu == TopMenu::none) {
    if (bar.help_open) bar.help_open = false;
    else if (what_if_) what_if_->disarm() ? void() : end_what_if();
    else if (asked_.typing != SIZE_MAX) asked_.typing = SIZE_MAX;
    else if (!tools_.picker.cancel()) set_lecture(false);
  }
  if (what_if_) return what_if_->take_keys(), Wish::none;
  if (shortcut_held() && key_pressed(ImGuiKey_Z) && play_->place() == LessonPlace::task) undo();
  if (key_pressed(ImGuiKey_PageUp) || key_pressed(ImGuiKey_LeftArrow)) go_back();
  const bool on = key_pressed(ImGuiKey_PageDown) || key_pressed(ImGuiKey_RightArrow);
  if (on && play_->place() != LessonPlace::end) go_on();  // one press too many of a remote begins no other lesson
  return Wish::none;
}

bool LessonScreen::take_character(unsigned character, bool shift, bool letters, Wish& wish) {
  if (what_if_ && what_if_->take_character(character, letters)) return true;
  if (character == ' ') {
    if (shift) go_again();
    else wish = press_next();
    return true;
  }
  if (character == '.' || (lecture_ && (character == 'b' || character == 'B'))) return black_ = true;
  if (lecture_ && letters && (character == 'w' || character == 'W')) return what_if_ ? end_what_if() : begin_what_if(), true;
  // Votes and answers wait with the lesson.
  if (what_if_ && (character < 'A' || digit_with_shift(character) != 0)) return false;
  if (const int number = digit_with_shift(character); number != 0 && lecture_ && asked_.open)
    return count(static_cast<size_t>(number - 1), -1), true;
  if (character >= '0' && character <= '9') {
    if (asked_.typing != SIZE_MAX) type_count(character);
    else choose(asked_.option_of(character));
    return true;
  }
  if (!letters) return false;
  switch (character) {
    case 'n':
    case 'N':
      if (play_->place() != LessonPlace::end) go_on();
      return true;
    case 'p':
    case 'P': return go_back(), true;
    case 'j':
    case 'J': wish = Wish::lab; return true;
    case 'q':
    case 'Q': return set_lecture(!lecture_), true;
    case 'k':
    case 'K':
      if (!lecture_) return false;
      wish = Wish::code;
      return true;
    default: return false;
  }
}

}  // namespace paxoscope::ui
