#include "ui/screens/practice/screen.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "exam/consistency_models.h"
#include "exam/kind_numbers.h"
#include "exam/new_views.h"
#include "exam/result_code.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/assignment_forms.h"
#include "ui/screens/practice/lesson_link.h"
#include "ui/screens/practice/proof_outcome.h"
#include "ui/screens/practice/timeline_picture.h"
#include "ui/screens/practice/view_change_table.h"

namespace paxoscope::ui {
namespace {

constexpr LogWindow kWindow{1, 24};
constexpr double kReplayUsPerSecond = 12'500, kMinReplaySeconds = 1, kMaxReplaySeconds = 7;
/// Precedes a result code in the memo of a named student who has not finished.
constexpr std::string_view kUnfinishedMemo = "open:";
/// Precedes the student's ID in the memo with which an LMS starts a new attempt (public/scorm.js).
constexpr std::string_view kStudentMemo = "student:";

/// These questions are about who can reach whom, so they show the cluster and no table of logs.
bool is_about_sets(const exam::Question& question) {
  const uint32_t kind = question.kind;
  return kind == exam::kQuorumSizesKind || kind == exam::kPartitionsKind || kind == exam::kBallotElectionsKind || kind == exam::kTwoGeneralsKind ||
         kind == exam::kTerminationKind || kind == exam::kJointConsensusKind;
}
/// These questions state PBFT's votes in their text, so they need no table of logs.
bool is_about_votes(const exam::Question& question) {
  return question.kind == exam::kByzantineQuorumsKind || question.kind == exam::kCertificatesKind;
}

/// The outcome of the proof that is shown, kept between frames.
struct ShownOutcome {
  std::string proof;  ///< Names the exam, the question and the proof.
  uint64_t event = 0;
  ProofOutcome now;
  ProofOutcome at_end;  ///< Its room is reserved from the start, so that nothing moves while the proof plays.

  void update(const std::string& name, const ProofMoment& moment, const exam::Moment& end) {
    if (name == proof && moment.seen.event.number == event) return;
    if (name != proof) {
      const std::unique_ptr<Run> run = exam::open(end);
      at_end = describe_proof_outcome({moment.question, moment.asked, *run, run->observe(kWindow)});
    }
    proof = name;
    event = moment.seen.event.number;
    now = describe_proof_outcome(moment);
  }
};

/// How a column's height is shared while a proof is shown.
struct ProofColumn {
  float outcome = 0;
  float options = 0;  ///< 0 if there is no room for them. The heading states the answer anyway.
};

/// `picture` is the least height of the question's picture, or 0 if that stands beside the column.
ProofColumn share_proof_column(float width, float height, float picture, const OutcomeHeights& outcome,
                               const std::vector<exam::Option>& options) {
  const float pitch = px(sizes_of(LessonForm::small).option_pitch), room = height - picture;
  const float in_one_column = pitch * 0.8f * static_cast<float>(options.size());
  // Two options share a row only if each then needs at most two lines.
  const bool can_pair = std::all_of(options.begin(), options.end(), [&](const exam::Option& option) {
    return text_width(Font::semibold, 14, option.words) <= width * 0.6f;
  });
  const float in_pairs =
      can_pair ? pitch * 0.8f * std::ceil(static_cast<float>(options.size()) / 2) : in_one_column;
  if (room - outcome.least < in_pairs) return {std::max(outcome.least, std::min(outcome.wanted, room)), 0};
  const float for_options = room - outcome.least >= in_one_column ? in_one_column : in_pairs;
  const float for_outcome = std::min(outcome.wanted, room - for_options);
  return {for_outcome, picture > 0 ? for_options : room - for_outcome};
}

/// "Leader election", "Byzantine faults", "Mixed topics, hard"
std::string subject_of(const exam::Plan& plan) {
  const exam::Kind& first = *exam::find_kind(plan.kinds.front());
  std::string kinds = plan.kinds.size() == 1 ? first.name : first.topic;
  for (const uint32_t number : plan.kinds)
    if (std::string_view(exam::find_kind(number)->topic) != first.topic) kinds = "Mixed topics";
  return plan.level == exam::Level::medium ? kinds : concat(kinds, ", ", exam::level_id(plan.level));
}

}  // namespace

bool ExamScreen::Given::right() const {
  uint32_t answer = 0;
  for (size_t i = 0; i < ticked.size(); ++i) answer |= ticked[i] ? 1U << i : 0;
  return exam::is_correct(question, answer);
}

size_t ExamScreen::right_answers() const {
  return static_cast<size_t>(
      std::count_if(all_.begin(), all_.end(), [](const Given& one) { return one.answered && one.right(); }));
}

bool ExamScreen::withholds_answers() const {
  return (in_lms_package() || assignment_.pass_mark) && !plan_.practice;
}

// --- from question to question

void ExamScreen::start(const grading::Assignment& assignment) {
  assignment_ = assignment;
  plan_ = assignment.plan;
  student_.clear();
  student_number_.clear();
  asks_name_ = assignment.pass_mark && !in_lms_package();  // An LMS knows its students.
  ended_early_ = false;
  stop();
  away_ = false;
  ask_next();
}

void ExamScreen::use_student_plan() {
  if (asks_name_ || !awaits_student()) return;
  plan_ = grading::student_plan(submission());
  stop();
  ask_next();
}

std::vector<uint32_t> ExamScreen::missed_kinds() const {
  std::vector<uint32_t> kinds;
  for (size_t i = 0; i < plan_.count; ++i)
    if (i >= all_.size() || !all_[i].answered || !all_[i].right())
      kinds.push_back(plan_.kinds[i % plan_.kinds.size()]);
  return kinds;
}

std::string ExamScreen::name() const {
  return concat(plan_.practice ? "Practice: " : "Exam: ", subject_of(plan_));
}

void ExamScreen::take_question(size_t at, exam::Question question) {
  if (at >= all_.size() && at < plan_.count) ahead_.insert_or_assign(at, std::move(question));
}

void ExamScreen::ask_next() {
  Given next;
  if (const auto drawn = ahead_.find(all_.size()); drawn != ahead_.end()) {
    next.question = std::move(drawn->second);
  } else {
    std::vector<exam::Question> asked;
    for (const Given& one : all_) asked.push_back(one.question);
    next.question = exam::next_question(plan_, asked);
  }
  next.ticked.resize(next.question.options.size());
  all_.push_back(std::move(next));
  show(all_.size() - 1, Place::asked);
}

void ExamScreen::show(size_t question, Place place) {
  at_ = question;
  place_ = place;
  run_ = exam::open(now().question.at);
  seen_ = run_->observe(kWindow);
  // The log is removed at the source, so that no part of the screen, such as the legend, can give it away.
  if (place != Place::explained) exam::hide_log(seen_, now().question.hidden);
  asked_of_ = seen_;
  shown_us_ = run_->now_us();
  proof_ = SIZE_MAX;
  played_ = false;
  movement_ = {};
  calm_picture();
  say_question();
}

/// Removes what is no part of the question: the checker's own marks on a history, and what a new leader sends
/// at once, which would cover the picture at rest.
void ExamScreen::calm_picture() {
  const uint32_t kind = now().question.kind;
  if (kind == exam::kHistoriesKind && place_ == Place::explained)
    mark_operation_to_remove(now().question, asked_of_, seen_);
  if (movement_.length_s <= 0 &&
      (kind == exam::kElectionsKind || kind == exam::kLogMatchingKind || kind == exam::kStopSignsKind || kind == exam::kJointConsensusKind))
    seen_.messages.clear();
}

void ExamScreen::say_question() {
  const exam::Question& question = now().question;
  news_ = asks_name_                ? "Enter your name to start the exam."
          : place_ == Place::result ? concat(right_answers(), " of ", plan_.count, " correct.")
          : place_ == Place::asked  ? concat("Question ", at_ + 1, " of ", plan_.count, ": ",
                                             spoken(question.text), " ", spoken(question.detail))
                                    : concat(now().right() ? "Correct. " : "Not quite. ",
                                            spoken(question.answer), " ", spoken(reason()));
}

std::string ExamScreen::reason() const {
  const exam::Question& question = now().question;
  for (size_t i = 0; i < question.options.size(); ++i)
    if (now().ticked[i] && !question.options[i].because.empty())
      return question.options[i].because + " " + question.rule;
  return question.rule;
}

void ExamScreen::tick(size_t option) {
  if (asks_name_ || place_ != Place::asked || option >= now().ticked.size()) return;
  const bool on = now().ticked[option];
  if (!now().question.several) std::fill(now().ticked.begin(), now().ticked.end(), false);
  now().ticked[option] = now().question.several ? !on : true;
}

void ExamScreen::answer() {
  if (std::find(now().ticked.begin(), now().ticked.end(), true) == now().ticked.end()) return;
  now().answered = true;
  if (!withholds_answers()) answered_.push_back({now().question.kind, now().right()});
  plan_.practice ? show(at_, Place::explained) : ask_next_or_end();
}

void ExamScreen::end_early() {
  ended_early_ = true;
  show(at_, Place::result);
}

grading::Submission ExamScreen::submission() const {
  if (asks_name_) return {assignment_, "", {}};  // A reload must not start the exam under a half-typed name.
  grading::Submission result{
      assignment_, grading::clean_name(student_), {}, grading::clean_name(student_number_)};
  for (const Given& one : all_) {
    if (!one.answered) break;
    uint32_t& answer = result.answers.emplace_back();
    for (size_t i = 0; i < one.ticked.size(); ++i) answer |= one.ticked[i] ? 1U << i : 0;
  }
  return result;
}

bool ExamScreen::has_answers_to_hand_in() const {
  return started() && assignment_.pass_mark && !ended() &&
         std::any_of(all_.begin(), all_.end(), [](const Given& one) { return one.answered; });
}

std::string ExamScreen::memo() const {
  // Format 1 has no place for a name, a pass mark or an early end.
  if (assignment_.pass_mark || ended_early_)
    return concat(ended() ? "" : kUnfinishedMemo, grading::submission_code(submission()));
  exam::Ticks ticks;
  for (const Given& one : all_)
    if (one.answered) ticks.push_back(one.ticked);
  return exam::result_code(plan_, ticks);
}

void ExamScreen::recall(std::string_view memo) {
  if (memo.starts_with(kStudentMemo) && awaits_student()) {
    student_number_ = memo.substr(kStudentMemo.size());
    return use_student_plan();
  }
  const bool unfinished = memo.starts_with(kUnfinishedMemo);
  auto saved = grading::read_submission(memo.substr(unfinished ? kUnfinishedMemo.size() : 0));
  if (const auto answers = exam::read_result_code(memo))
    saved = grading::Submission{{answers->plan}, "", answers->ticked};
  if (!saved || saved->assignment != assignment_) return;
  student_ = saved->name;
  asks_name_ = asks_name_ && student_.empty();
  student_number_ = saved->number;
  use_student_plan();
  for (const uint32_t ticked : saved->answers) {
    for (size_t i = 0; i < now().ticked.size(); ++i) now().ticked[i] = (ticked >> i & 1) != 0;
    now().answered = true;
    ask_next_or_end();
  }
  if ((memo.starts_with(grading::kCodeMark) || memo.starts_with(grading::kNumberedCodeMark)) && !ended())
    end_early();
}

void ExamScreen::go_on() {
  if (place_ == Place::asked) return answer();
  if (place_ == Place::result) {
    if (assignment_.pass_mark) return;
    exam::Plan more = plan_;
    for (const Given& one : all_) more.seed = std::max(more.seed, one.question.seed + 1);
    return start({more});
  }
  if (!played_) {
    // What shows that a wrong answer is wrong, if there is one.
    const exam::Question& question = now().question;
    size_t proof = 0;
    for (size_t i = question.options.size(); i-- > 0;)
      if (question.options[i].right || now().ticked[i] != question.options[i].right)
        proof = question.options[i].proof;
    for (size_t i = question.options.size(); i-- > 0;)
      if (now().ticked[i] != question.options[i].right) proof = question.options[i].proof;
    return play_proof(proof);
  }
  ask_next_or_end();
}

void ExamScreen::play_proof(size_t proof) {
  const exam::Question& question = now().question;
  proof_ = std::min(proof, question.proofs.size() - 1);
  played_ = true;
  const exam::Moment& until = question.proofs[proof_].until;
  run_ = exam::open(until);
  const TimeUs end_us = run_->now_us();
  const uint64_t from = question.proofs[proof_].from;
  run_->seek(from != 0 ? from : until.event == question.at.event ? 0 : question.at.event);
  const TimeUs length_us = end_us - run_->now_us();
  movement_ = {
      run_->now_us(), end_us, -1,
      std::clamp(static_cast<double>(length_us) / kReplayUsPerSecond, kMinReplaySeconds, kMaxReplaySeconds)};
  seen_ = run_->observe(kWindow);
  calm_picture();
}

exam::Moment ExamScreen::moment() const {
  const exam::Question& question = now().question;
  return proof_ < question.proofs.size() ? question.proofs[proof_].until : question.at;
}

bool ExamScreen::advance(double now_s, bool still) {
  still_ = still;
  if (movement_.length_s <= 0) return false;
  if (movement_.start_s < 0) movement_.start_s = now_s;
  const double share = (now_s - movement_.start_s) / movement_.length_s;
  if (share >= 1 || still) {
    run_->seek(moment().event);
    shown_us_ = run_->now_us();
    movement_ = {};
  } else {
    shown_us_ = movement_.from_us +
                static_cast<TimeUs>(static_cast<double>(movement_.to_us - movement_.from_us) * share);
    run_->seek_time(shown_us_);
  }
  seen_ = run_->observe(kWindow);
  calm_picture();
  return true;
}

void ExamScreen::take_keys() {
  if (key_pressed(ImGuiKey_Enter) || key_pressed(ImGuiKey_PageDown) || key_pressed(ImGuiKey_RightArrow))
    go_on();
}

bool ExamScreen::take_character(unsigned character) {
  if (character == ' ') return go_on(), true;
  if (character < '1' || character > '9') return false;
  return tick(character - '1'), true;
}

// --- drawing

FootWords ExamScreen::foot() const {
  const std::string count = concat("Question ", at_ + 1, " of ", plan_.count);
  const std::string score =
      concat(right_answers(), " of ", ended() ? plan_.count : submission().answers.size(), " correct");
  const bool ticked = std::find(now().ticked.begin(), now().ticked.end(), true) != now().ticked.end();
  if (place_ == Place::asked)
    return {count, "Generated from a simulated run",
            plan_.practice                      ? "Check"
            : ended() || at_ + 1 == plan_.count ? "Finish"
                                                : "Submit",
            "", ticked};
  if (place_ == Place::result) {
    return {score, withholds_answers() ? "" : "Select a question to see its explanation",
            concat(plan_.count, " more"), "Close"};
  }
  const std::string next = ended() ? "Show results" : "Next question";
  return played_ ? FootWords{score, "Simulated with the real protocol code", next, "Replay"}
                 : FootWords{score, "Simulated with the real protocol code", "See it happen", next};
}

ExamScreen::Wish ExamScreen::draw(Context& context, const Rect& view, TopBarView& bar,
                                  const std::vector<uint32_t>& due) {
  const LessonForm form = form_of(view.width() / scale(), view.height() / scale(), false);
  const bool phone = form == LessonForm::phone;
  const Rect top{view.min, {view.max.x, view.min.y + px(phone ? 56 : 48)}};
  if (asks_name_ || (assignment_.pass_mark && place_ == Place::result))
    return draw_assignment_form(context, view, top, bar);
  const Rect foot_area{{view.min.x, view.max.y - px(phone ? 84 : 72)}, view.max};
  std::vector<ExamMark> marks(plan_.count, ExamMark::to_come);
  for (size_t i = 0; i < all_.size(); ++i) {
    const bool told = all_[i].answered && (plan_.practice || ended()) && !withholds_answers();
    marks[i] = told       ? all_[i].right() ? ExamMark::right : ExamMark::wrong
               : i == at_ ? ExamMark::here
                          : ExamMark::given;
  }
  if (place_ == Place::result)
    draw_result(context, {{view.min.x, top.max.y}, {view.max.x, foot_area.min.y}}, due);
  else
    draw_question(context, view, form, foot_area);
  // Presses change what this frame is drawn from: they come last.
  Wish wish = draw_bar(context, top, bar);
  const int pressed = draw_exam_foot(context, foot_area, form, marks, foot());
  if (pressed == 1) go_on();
  if (bar.menu == TopMenu::more) wish = draw_end_menu(context, view, bar);
  if (bar.menu == TopMenu::share && !in_lms_package())
    draw_exam_share(context, view, {view.max.x - px(400), top.max.y - px(4)}, bar);
  if (pressed == 2 && place_ == Place::result)
    wish = Wish::end;
  else if (pressed == 2 && played_)
    play_proof(proof_);
  else if (pressed == 2)
    played_ = true, go_on();
  return wish;
}

ExamScreen::Wish ExamScreen::draw_assignment_form(Context& context, const Rect& view, const Rect& top,
                                                  TopBarView& bar) {
  const Rect area{{view.min.x, top.max.y}, view.max};
  if (!asks_name_) {
    draw_receipt(context, area, submission(), missed_kinds());
  } else if (draw_name_form(context, area, assignment_, student_, student_number_)) {
    asks_name_ = false;
    use_student_plan();
    context.animating = true;
    say_question();
  }
  return draw_bar(context, top, bar);
}

ExamScreen::Wish ExamScreen::draw_end_menu(Context& context, const Rect& view, TopBarView& bar) {
  std::vector<MenuEntry> entries = {{.label = "End now and show my score"}, {.label = "Continue the exam"}};
  if (!assignment_.pass_mark) entries.push_back({.label = "Leave without a score"});
  const ImVec2 corner{view.max.x - px(420), navigation_area(view).max.y};
  const int chosen =
      popup_menu(context, "end exam", corner, view, "Unanswered questions count as wrong", entries);
  if (chosen != kMenuOpen) bar.menu = TopMenu::none;
  if (chosen == 0) end_early();
  return chosen == 2 ? Wish::end : Wish::none;
}

/// The question; once it is answered, small above the answer. Returns where the words end.
float ExamScreen::draw_head(Context& context, const Rect& head, LessonForm form) const {
  const exam::Question& question = now().question;
  const bool open = place_ == Place::asked, phone = form == LessonForm::phone;
  const Align align = phone ? Align::left : Align::centre;
  float y = head.min.y - px(open ? 0 : 8);
  const auto say = [&](const char* key, SemanticRole role, const SentenceStyle& style,
                       const std::string& words) {
    const float top = y;
    y += sentence(&canvas(), {head.min.x, y}, head.width(), style, words);
    context.semantics.add(key, role, spoken(words), "", {head.min.x, top}, {head.max.x, y});
  };
  const float asked = phone ? 13 : 16, title = phone ? (open ? 22 : 18) : form == LessonForm::wide ? 34 : 24;
  if (!open)
    say("exam question", SemanticRole::text, {asked, asked * 1.35f, ink.text2, false, 0, align},
        spoken(question.text));
  const std::string& heading = open ? question.text : question.answer;
  const SentenceStyle large{title, title * 1.25f, ink.text, true, ink.accent, align};
  say("exam title", SemanticRole::heading,
      fitted(large, head.width(), px(large.css_line) * (phone ? 2.5f : 1.5f), heading), heading);
  y += px(4);
  say("exam text", SemanticRole::text,
      {sizes_of(form).text, sizes_of(form).text_line, ink.text2, false, 0, align},
      open ? exam::detail_beside_picture(question) : reason());
  if (!open && !now().right())
    y += draw_lesson_link(context, {head.min.x, y}, head.width(), *exam::find_kind(question.kind));
  return y;
}

void ExamScreen::draw_question(Context& context, const Rect& view, LessonForm form, const Rect& foot) {
  const exam::Question& question = now().question;
  const bool open = place_ == Place::asked, wide = form == LessonForm::wide || form == LessonForm::low,
             phone = form == LessonForm::phone;
  const LessonSizes& sizes = sizes_of(wide ? LessonForm::wide : form);
  LessonLook look{seen_,
                  run_->timeline(),
                  shown_us_,
                  movement_.length_s <= 0,
                  wide ? LessonForm::low : form,
                  sizes,
                  {}};
  // Among crashed servers, a partition may leave no working link to draw.
  look.links = question.kind != exam::kTerminationKind;
  look.rests = movement_.length_s <= 0;
  look.hides = open;
  look.clients = !open && (!seen_.has_log || question.kind == exam::kReadsKind);
  const float y = draw_head(context, head_of(form, view), wide ? LessonForm::wide : form);

  // Left what happens, right what servers hold and what can be answered; on a narrow screen below each other.
  const bool about_sets = is_about_sets(question),
             history =
                 question.kind == exam::kHistoriesKind || question.kind == exam::kConsistencyModelsKind,
             rows = question.several;
  const bool stated = is_about_votes(question);
  if (stated && !open) look.entry.index = 1;
  const bool table = !history && !about_sets && !stated && !exam::has_timeline_picture(question),
             legend = wide || (table && open);
  // A space-time diagram leaves out the earliest events if it is too narrow, and the question may name those.
  const bool clocks = question.kind == exam::kLogicalClocksKind;
  const float picture_share = clocks && (wide || !open) ? 0.64f : 0.45f;
  const float margin = px(phone ? 12 : 40), bottom = foot.min.y - px(legend ? 40 : 8),
              split = std::round(view.min.x + view.width() * picture_share);
  const float proofs = open || question.proofs.size() < 2 ? 0 : px(44);
  Rect picture{{view.min.x + (history ? margin : 0), y + px(12)}, {split, bottom - proofs}};
  Rect side{{split + px(24), y + px(16)}, {view.max.x - margin, bottom}};
  if (!wide) {
    const float share = rows ? (open ? 0.0f : 0.42f) : !table ? picture_share : open ? 0.0f : 0.4f;
    const float middle = y + px(8) + (bottom - proofs - y) * share;
    picture = {{view.min.x + (history ? margin : 0), y + px(8)},
               {view.max.x - (history ? margin : 0), middle}};
    side = {{view.min.x + margin, middle + proofs + px(8)}, {view.max.x - margin, bottom}};
  }
  auto& outcome = context.memory.of<ShownOutcome>("proof outcome");
  OutcomeHeights heights;
  if (proof_ != SIZE_MAX) {
    outcome.update(concat(exam::plan_id(plan_), " ", at_, " ", proof_), {question, asked_of_, *run_, seen_},
                   moment());
    heights = outcome_heights(outcome.at_end, seen_, side.width());
    heights.least = std::max(heights.least, outcome_heights(outcome.now, seen_, side.width()).least);
    heights.wanted = std::max(heights.wanted, heights.least);
  }
  const bool shows_outcome = heights.least > 0;
  ProofColumn column;
  if (shows_outcome) {
    const float height = bottom - px(8) - (wide ? side.min.y : picture.min.y + proofs + px(8));
    column = share_proof_column(side.width(), height, wide ? 0 : px(history ? 200 : 150), heights,
                                question.options);
    if (!wide) {
      side.min.y = bottom - px(8) - column.options - column.outcome;
      picture.max.y = side.min.y - px(8) - proofs;
    }
  }
  const Sheet sheet{question, now().ticked, open};
  if (history) {
    draw_exam_history(context, picture, look, asked_of_.operations, sheet);
  } else if (exam::has_timeline_picture(question)) {
    draw_timeline_picture(context, picture, look, question);
  } else if (picture.height() > px(90)) {
    draw_lesson_stage(context, picture, look);
  }
  std::optional<size_t> pressed;
  if (shows_outcome) {
    draw_proof_outcome(context, {side.min, {side.max.x, side.min.y + column.outcome}}, look, sheet,
                       outcome.now);
    side.min.y += column.outcome + px(8);
  } else if (table) {
    // Votes are about the logs as they were; other runs change them.
    const Observation& shown = rows ? asked_of_ : seen_;
    LessonLook held{shown, run_->timeline(), shown_us_, true, look.form, sizes, {}};
    held.hides = open;
    Rect area = side;
    if (rows && wide)
      area.min.y +=
          std::max(0.0f, (area.height() - px(36) - px(92) * static_cast<float>(seen_.servers.size())) / 2);
    if (!rows) area.max.y = side.min.y + side.height() * (wide || !open ? 0.56f : 0.5f);
    if (question.kind == exam::kNewViewKind && proof_ == SIZE_MAX)
      draw_view_change_table(context, area, *run_);
    else if (one_value(seen_))
      draw_acceptors(context, area, held);
    else
      pressed = draw_exam_logs(context, area, held, sheet);
    side.min.y = area.max.y + px(12);
    look.drawn.bits |= held.drawn.bits;
  }
  if (legend)
    draw_lesson_legend(context, {{view.min.x, foot.min.y - px(40)}, {view.max.x, foot.min.y}}, look);
  if (!rows && (!shows_outcome || column.options > 0)) {
    Asked asked;
    asked.open = open;
    for (size_t i = 0; i < question.options.size(); ++i) {
      asked.options.push_back({question.options[i].words});
      if (now().ticked[i]) asked.given = i;
      if (!open && question.options[i].right) asked.right = i;
    }
    if (!open && now().right()) asked.right = asked.given;  // It may be the other of two correct answers.
    LessonLook choices{seen_,
                       run_->timeline(),
                       shown_us_,
                       true,
                       phone ? LessonForm::phone : LessonForm::small,
                       sizes_of(LessonForm::small),
                       {}};
    const float wanted = px(choices.sizes.option_pitch) * 1.15f * static_cast<float>(asked.options.size());
    if (wide && !table && !shows_outcome) side.min.y += std::max(0.0f, (side.height() - wanted) / 2);
    side.max.y = std::min(side.max.y, side.min.y + wanted);
    if (phone) side.min.x = view.min.x, side.max.x = view.max.x;
    pressed = draw_options(context, side, choices, asked);
  }
  if (pressed) tick(*pressed);
  // These buttons come last, because they replace the run that everything above is drawn from.
  if (proofs > 0)
    draw_proofs(context,
                {{picture.min.x + px(16), picture.max.y}, {picture.max.x - px(16), picture.max.y + proofs}});
}

/// Which run is shown: one for each server or way.
void ExamScreen::draw_proofs(Context& context, const Rect& row) {
  const exam::Question& question = now().question;
  const float gap = px(8), middle = (row.min.y + row.max.y) / 2, half = px(phone() ? 20 : 16);
  float total = -gap;
  for (const exam::Proof& proof : question.proofs)
    total += text_width(Font::semibold, 13, proof.words) + px(24) + gap;
  const bool tight = total > row.width();  // then all share the row, candidates by their letters
  const float share = (row.width() + gap) / static_cast<float>(question.proofs.size()) - gap;
  float x = std::max(row.min.x, (row.min.x + row.max.x - total) / 2);
  std::optional<size_t> pressed;
  for (size_t i = 0; i < question.proofs.size(); ++i) {
    const std::string& words = question.proofs[i].words;
    const float width = tight ? share : text_width(Font::semibold, 13, words) + px(24);
    const std::string shown = tight && question.several ? question.options[i].words : words;
    if (button(context, concat("proof ", i), {{x, middle - half}, {x + width, middle + half}},
               ButtonStyle::outline, "Show the run: " + words, shown, nullptr, true, proof_ == i))
      pressed = i;
    x += width + gap;
  }
  if (pressed) play_proof(*pressed);
}

void ExamScreen::draw_result(Context& context, const Rect& area, const std::vector<uint32_t>& due) {
  const bool small = phone();
  const float width = std::min(area.width() - px(32), px(860)),
              left = std::round((area.min.x + area.max.x - width) / 2);
  const std::string title = concat(right_answers(), " of ", plan_.count, " correct");
  text(canvas(), {(area.min.x + area.max.x) / 2, area.min.y + px(small ? 36 : 56)}, Align::centre,
       Font::semibold, small ? 24 : 36, ink.text, title);
  context.semantics.add("exam title", SemanticRole::heading, title, "", {left, area.min.y + px(20)},
                        {left + width, area.min.y + px(80)});
  const float code_row = px(small ? 60 : 44);
  float top = area.min.y + px(small ? 68 : 104);
  if (withholds_answers()) {
    const char* note = "The answers are not shown, because a retake of this exam has the same questions.";
    const float height = sentence(&canvas(), {left, top}, width, {16, 24, ink.text2}, note);
    context.semantics.add("exam text", SemanticRole::text, note, "", {left, top},
                          {left + width, top + height});
    return;
  }
  if (!due.empty()) top += draw_due(context, {left, top}, width, area, due) + px(12);
  const float pitch =
      std::min(px(52), (area.max.y - px(12) - code_row - top) / static_cast<float>(all_.size()));
  std::optional<size_t> pressed;
  for (size_t i = 0; i < all_.size() && all_[i].answered; ++i) {
    const Given& one = all_[i];
    const Rect row{{left, top + pitch * static_cast<float>(i)},
                   {left + width, top + pitch * static_cast<float>(i + 1) - px(4)}};
    const float middle = (row.min.y + row.max.y) / 2;
    rounded_rect(canvas(), row.min, row.max, px(8), hovered(row) ? ink.bg2 : ink.bg1, ink.line, px(1));
    quorum_mark(canvas(), {row.min.x + px(24), middle}, 9, one.right());
    const std::string kind = exam::find_kind(one.question.kind)->name;
    const float name = small ? 0 : text_width(Font::regular, 13, kind) + px(16);
    text(canvas(), {row.min.x + px(48), middle}, Align::left, Font::semibold, 14, ink.text,
         spoken(one.question.text), width - px(64) - name);
    if (!small)
      text(canvas(), {row.max.x - px(16), middle}, Align::right, Font::regular, 13, ink.text2, kind);
    if (hot_area(context, concat("result ", i + 1), row, concat(i + 1, ": ", spoken(one.question.text)),
                 one.right() ? "correct" : "incorrect"))
      pressed = i;
  }
  draw_code(context, {{left, area.max.y - code_row}, {left + width, area.max.y - px(8)}});
  if (pressed) show(*pressed, Place::explained);
}

/// For a lecturer, who draws the same questions and looks at the answers.
void ExamScreen::draw_code(Context& context, const Rect& row) {
  const std::string code = memo();
  const float middle = (row.min.y + row.max.y) / 2, half = px(phone() ? 22 : 16), width = px(128);
  const Rect copy{{row.max.x - width, middle - half}, {row.max.x, middle + half}};
  // The code begins with the exam's ID, so it appears only once the student has asked for it.
  auto& copied = context.memory.of<std::string>("copied result code");
  const bool shown = copied == code;
  if (shown) {
    text(canvas(), {row.min.x, middle - px(9)}, Align::left, Font::mono, 13, ink.text, code,
         row.width() - width - px(16));
    context.semantics.add("result code", SemanticRole::text, "Result code", code, row.min,
                          {copy.min.x, middle});
  }
  text(canvas(), {row.min.x, middle + px(shown ? 9 : 0)}, Align::left, Font::regular, 12, ink.text2,
       phone() ? "Result code for your teacher"
               : "Your teacher can import a result code on the “For teachers” page. It is not tamper-proof.",
       row.width() - width - px(16));
  if (button(context, "exam code", copy, ButtonStyle::outline, "Copy the result code", "Copy code",
             nullptr)) {
    ImGui::SetClipboardText(code.c_str());
    news_ = "Copied.";
    copied = code;
    context.animating = true;
  }
}

ExamScreen::Wish ExamScreen::draw_bar(Context& context, const Rect& area, TopBarView& view) {
  const bool small = phone();
  const float middle = std::round((area.min.y + area.max.y) / 2), half = px(small ? 20 : 16);
  float left = area.min.x + px(52), right = area.max.x - px(small ? 12 : 16);
  if (plan_.practice) {
    const Rect rest = NavigationBar(context, area, view, px(720)).remaining();
    left = rest.min.x, right = rest.max.x;
  } else {  // an exam leads nowhere else
    canvas().AddRectFilled(area.min, area.max, ink.bg1);
    hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
    draw_logo({area.min.x + px(28), middle});
  }
  const auto place = [&](float width) {
    const Rect rect{{right - width, middle - half}, {right, middle + half}};
    right = rect.min.x - px(8);
    return rect;
  };
  Wish wish = Wish::none;
  if (!small) {
    if (button(context, "help", place(px(32)), ButtonStyle::outline, "Help and shortcuts", "", icon::question,
               true, view.help_open))
      view.help_open = !view.help_open;
    if (button(context, "theme", place(px(32)), ButtonStyle::outline, next_theme_label(ink.name), "",
               next_theme_icon(ink.name)))
      ask(context, cmd::ToggleTheme{});
    if (plan_.practice && search_button(context, place(px(32)), ButtonStyle::outline))
      ask(context, cmd::OpenSearch{});
    if (!in_lms_package() && !assignment_.pass_mark &&
        button(context, "share", place(px(88)), ButtonStyle::outline, "Share", "Share", icon::share, true,
               view.menu == TopMenu::share))
      view.toggle(TopMenu::share);
  }
  const BigButton lab{"exam lab",    small ? "Lab" : "Open the lab", icon::flask, 13, false, true, {},
                      "Open the lab"};
  if (place_ == Place::explained && big_button(context, place(width_of(lab, 14)), lab)) wish = Wish::lab;
  const bool running = !plan_.practice && !asks_name_ && !ended();
  const BigButton end{"exam end",
                      assignment_.pass_mark && !running ? "Close"
                      : small                           ? "End"
                      : plan_.practice                  ? "End practice"
                                                        : "End exam",
                      nullptr, 13};
  if (big_button(context, place(width_of(end, 16)), end)) {
    if (running)
      view.toggle(TopMenu::more);
    else
      wish = Wish::end;
  }
  const std::string name = plan_.practice ? "Practice" : "Exam";
  const float used = plan_.practice && !small
                         ? 0
                         : text({left, middle - px(small ? 9 : 0)}, Font::semibold, 16, ink.text, name);
  const ImVec2 subject = small ? ImVec2{left, middle + px(11)} : ImVec2{left + used + px(12), middle};
  const std::string topic = subject_of(plan_);
  if (text_width(Font::regular, small ? 12 : 14, topic) <= right - subject.x)
    text(subject, Font::regular, small ? 12 : 14, ink.text2, topic);
  return wish;
}

}  // namespace paxoscope::ui
