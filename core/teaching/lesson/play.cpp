#include "lesson/play.h"

#include <algorithm>
#include <utility>

#include "base/sort_items.h"
#include "base/text.h"
#include "base/words.h"
#include "lesson/draft.h"
#include "lesson/highlighted_entry.h"

namespace paxoscope {

namespace {

constexpr TimeUs kAroundUs = 3'000;    ///< shown before and after each thing that happens
constexpr TimeUs kSilenceUs = 20'000;  ///< shown of a time in which nothing does

}  // namespace

bool play_past(Run& run, TimeUs until_us, const std::string& check) {
  const auto found = [&] {
    const std::vector<Violation> violations = run.violations();
    return std::any_of(violations.begin(), violations.end(),
                       [&](const Violation& one) { return one.check == check; });
  };
  // Of two sides only the right one may still have something to do.
  const auto moment = [&] { return std::pair(run.event(), run.now_us()); };
  for (std::pair<uint64_t, TimeUs> before{UINT64_MAX, -1}; moment() != before && !found();) {
    before = moment();
    run.run_until(until_us);
  }
  return found();
}

bool play_to_step(Run& run, size_t step) {
  // A violation on the right side of a comparison can stop a step before the left side has had an event.
  const auto events = [&] { return run.event() + (run.beside() != nullptr ? run.beside()->event() : 0); };
  for (uint64_t before = UINT64_MAX; !run.lesson()[step].reached && events() != before;) {
    before = events();
    run.step(StepUnit::narration);
  }
  return run.lesson()[step].reached;
}

// --- beginning

LessonPlay::LessonPlay(const Scenario& scenario, const RunOptions& options, std::unique_ptr<Run> run)
    : scenario_(scenario), named_(run->named_scenario()), options_(options), lesson_(std::move(run)) {
  for (size_t i = 0; i < scenario_.steps.size(); ++i)
    if (!scenario_.steps[i].title.empty()) told_.push_back(i);
  for (size_t i = 0; lesson().hook && i < lesson().hook->steps.size(); ++i) {
    const ScenarioStep& step = lesson().hook->steps[i];
    if (i + 1 == lesson().hook->steps.size() || (!step.title.empty() && !step.text.empty()))
      hook_screens_.push_back(i);
  }
  given_.resize(told_.size() + 1);
}

Result<std::unique_ptr<LessonPlay>> LessonPlay::create(const Scenario& scenario, const RunOptions& options) {
  if (!scenario.lesson)
    return fail(concat(quote(scenario.title), " is not a lesson: it has no [lesson] table"));
  auto run = Run::create(scenario, options);
  if (!run) return tl::unexpected<Error>(run.error());
  std::unique_ptr<LessonPlay> play(new LessonPlay(scenario, options, std::move(*run)));
  if (play->told_.empty())
    return fail(concat(quote(scenario.title),
                       " has no narrated step; give at least one [[step]] a title with 'say'"));
  if (!play->begin_hook(LessonPlace::hook, 0) && !play->go_to(0))
    return fail(concat(quote(scenario.title), " never reaches its first step"));
  return play;
}

RunOptions LessonPlay::alone(Side side) const {
  RunOptions options = options_;
  if (side == Side::right)
    if (const Run* right = lesson_->beside()) options = right->options();
  options.right = RightSide{kNobody};
  return options;
}

/// The same links and, unless the hook says otherwise, the same servers, but nobody leads, and a script of
/// its own that is told where it ends.
bool LessonPlay::begin_hook(LessonPlace place, size_t screen) {
  if (!lesson().hook) return false;
  Scenario scenario = scenario_;
  scenario.world.first_leader = 0;
  scenario.world.clients.clear();
  scenario.switches_off = lesson().hook->switches_off;
  scenario.steps = lesson().hook->steps;
  scenario.lesson->task.reset();  // It names one of the replaced steps, so the scenario could not be saved.
  for (ScenarioStep& step : scenario.steps) step.title.clear();
  for (const size_t position : hook_screens_) scenario.steps[position].title = scenario.title;
  RunOptions options = alone(Side::left);
  if (lesson().hook->servers != 0) options.servers = lesson().hook->servers;
  auto run = Run::create(scenario, options);
  if (!run) return false;
  side_ = std::move(*run);
  hook_screen_ = std::min(screen, hook_screens_.size() - 1);
  TimeUs from_us = 0;
  for (size_t shown = 0; shown <= hook_screen_; ++shown) {
    if (place == LessonPlace::hook) from_us = side_->now_us();
    play_to_step(*side_, shown);
  }
  if (place == LessonPlace::hook) step_ = 0;
  stand(place, from_us);
  return true;
}

const ScenarioStep& LessonPlay::hook_step() const {
  return lesson().hook->steps[hook_screens_[hook_screen_]];
}

// --- places

void LessonPlay::stand(LessonPlace place, TimeUs from_us) {
  place_ = place;
  moment_ = run().event();
  from_us_ = from_us;
}

void LessonPlay::leave_side() {
  side_.reset();
  looked_.reset();
  if (!left_) return;
  place_ = left_->place;
  moment_ = left_->moment;
  from_us_ = left_->from_us;
  left_.reset();
}

LessonPlace LessonPlay::place() const {
  return place_ == LessonPlace::step && question() != nullptr ? LessonPlace::question : place_;
}

std::string LessonPlay::title() const {
  switch (place_) {
    case LessonPlace::step:
    case LessonPlace::question:
      return told(step_).title;
    case LessonPlace::task:
      return "Your turn";
    case LessonPlace::rule_off:
      return "With the rule disabled";
    case LessonPlace::last_question:
      return lesson().concept_question->words;
    case LessonPlace::recall:
    case LessonPlace::end:
      return lesson().learnt;
    case LessonPlace::hook:
      return hook_screen_ == 0 || hook_step().title.empty() ? scenario_.title : hook_step().title;
    case LessonPlace::hook_again:
      return "Back to the opening example";
  }
  return {};
}

std::string LessonPlay::text() const {
  switch (place_) {
    case LessonPlace::step:
    case LessonPlace::question:
      return told(step_).text;
    case LessonPlace::task:
      return lesson().task->words;
    case LessonPlace::rule_off: {
      const std::vector<Violation> violations = side_->violations();
      return !lesson().consequence.empty() || violations.empty() ? lesson().consequence
                                                                 : violations.back().text;
    }
    case LessonPlace::last_question:
      return {};
    case LessonPlace::recall:
      return "Answer in your own words before you continue.";
    case LessonPlace::end:
      return lesson().answer;
    case LessonPlace::hook:
      return ends_hook() ? lesson().hook->text : hook_step().text;
    case LessonPlace::hook_again:
      return lesson().hook->answer;
  }
  return {};
}

Topics LessonPlay::draws() const {
  switch (place_) {
    case LessonPlace::step:
    case LessonPlace::question:
      return told(step_).picture.draws;
    case LessonPlace::task:
      return lesson().task->draws;
    case LessonPlace::rule_off:
      return lesson().consequence_draws;
    case LessonPlace::last_question:
    case LessonPlace::recall:
      return {};
    case LessonPlace::end:
      return lesson().answer_draws;
    case LessonPlace::hook:
      return lesson().hook->draws;
    case LessonPlace::hook_again:
      return lesson().hook->answer_draws;
  }
  return {};
}

const Emphasis* LessonPlay::emphasis() const {
  static const Emphasis kNothing;
  if (!states_emphasis(scenario_)) return nullptr;
  if (place_ == LessonPlace::hook) return &hook_step().picture.emphasis;
  return place_ == LessonPlace::step || place_ == LessonPlace::question ? &told(step_).picture.emphasis
                                                                        : &kNothing;
}

bool LessonPlay::has_introduced(std::string_view protocol, size_t step) const {
  if (lesson().tells_story) return true;
  for (size_t i = 0; i <= step && i < told_.size(); ++i) {
    const std::vector<std::string>& ids = told(i).picture.introduces;
    if (std::find(ids.begin(), ids.end(), protocol) != ids.end()) return true;
  }
  return false;
}

// --- going on

TimeUs LessonPlay::time_of(uint64_t event) const {
  const auto& times = run().timeline().event_times_us;
  return times[std::min<size_t>(event, times.size() - 1)];
}

void LessonPlay::return_to_script() {
  if (lesson_->branches().current() != 0) lesson_->branches().switch_to(0);
  if (!lesson_->journal().empty()) lesson_ = *Run::create(scenario_, options_);  // it was created before
}

bool LessonPlay::play_to(size_t step) {
  return_to_script();
  Run& run = *lesson_;
  if (!run.lesson()[step].reached) run.seek(run.timeline().last_event);
  if (!play_to_step(run, step)) return false;
  const uint64_t event = run.lesson()[step].event;
  run.seek(event + 1);  // whoever acts at the step then acts in the past, which starts a branch
  run.seek(event);
  return true;
}

bool LessonPlay::go_to(size_t step) {
  if (step >= told_.size() || !play_to(step)) return false;
  leave_side();
  step_ = step;
  stand(LessonPlace::step, lesson_->now_us());
  return true;
}

/// What follows the last step is said over its picture.
bool LessonPlay::stand_at_end(LessonPlace place) {
  if (!go_to(step_)) return false;
  place_ = place;
  return true;
}

bool LessonPlay::next() {
  if (place_ == LessonPlace::task) {
    if (judged() != Judged::open) return leave_task(), true;
    side_->seek(moment());
    if (is_stalled_on_tray(side_->observe({1, 1}))) (void)use({.kind = ActionKind::send_held});
    let_run(next_choice_us());
    return true;
  }
  if (place_ == LessonPlace::hook)
    return ends_hook() ? go_to(0) : begin_hook(LessonPlace::hook, hook_screen_ + 1);
  const bool was_off = place_ == LessonPlace::rule_off;
  if (was_off) leave_side();
  if (place_ == LessonPlace::end) return was_off;
  if (question() != nullptr) skip();
  if (place_ == LessonPlace::step && step_ + 1 < told_.size()) {
    const TimeUs from_us = time_of(moment_);
    if (!go_to(step_ + 1)) return false;
    from_us_ = from_us;
    return true;
  }
  // Where something is to be broken, the task is what the lesson is about.
  const bool breaks = has_task() && !lesson().task->goal.empty() &&
                      lesson().task->goal.back().kind == Expectation::Kind::violated;
  if (place_ == LessonPlace::step && breaks && !std::exchange(led_to_task_, true)) return begin_task();
  if (place_ == LessonPlace::step && lesson().concept_question)
    return stand_at_end(LessonPlace::last_question);
  if (place_ == LessonPlace::recall) return stand_at_end(LessonPlace::end);
  return (place_ != LessonPlace::hook_again && begin_hook(LessonPlace::hook_again)) ||
         stand_at_end(has_closing_question() ? LessonPlace::recall : LessonPlace::end);
}

bool LessonPlay::has_closing_question() const {
  if (!is_from_editor(scenario_)) return true;
  // The editor repeats the title where it has no question to end with.
  const auto asks = [](const ScenarioStep& step) { return !step.question.words.empty(); };
  return lesson().learnt != scenario_.title &&
         std::any_of(scenario_.steps.begin(), scenario_.steps.end(), asks);
}

bool LessonPlay::back() {
  switch (place_) {
    case LessonPlace::task:
    case LessonPlace::rule_off:
      leave_side();
      return true;
    case LessonPlace::end:
      if (has_closing_question()) return stand_at_end(LessonPlace::recall);
      [[fallthrough]];
    case LessonPlace::recall:
      if (begin_hook(LessonPlace::hook_again)) return true;
      [[fallthrough]];
    case LessonPlace::hook_again:
      return lesson().concept_question ? stand_at_end(LessonPlace::last_question) : go_to(step_);
    case LessonPlace::last_question:
      return go_to(step_);
    case LessonPlace::hook:
      return hook_screen_ > 0 && begin_hook(LessonPlace::hook, hook_screen_ - 1);
    default:
      if (step_ == 0) return begin_hook(LessonPlace::hook);
      if (Given& before = given_[step_ - 1]; !before.picked) before = {};
      return go_to(step_ - 1);
  }
}

bool LessonPlay::again() {
  if (place_ == LessonPlace::step && step_ > 0) {
    return_to_script();
    if (!play_to(step_)) return false;
    from_us_ = time_of(lesson_->lesson()[step_ - 1].event);
  }
  return !stretches().empty();
}

std::vector<LessonPlay::Stretch> LessonPlay::stretches() const {
  const TimeUs to_us = time_of(moment());
  if (to_us <= from_us_) return {};
  std::vector<Stretch> busy;
  const auto add = [&](TimeUs begins_us, TimeUs ends_us) {
    if (ends_us > from_us_ && begins_us <= to_us)
      busy.push_back({std::max(from_us_, begins_us - kAroundUs), std::min(to_us, ends_us + kAroundUs)});
  };
  const Timeline& timeline = run().timeline();
  for (const ArrowRecord& arrow : timeline.arrows)
    if (arrow.family != MessageFamily::heartbeat) add(arrow.sent_us, arrow.end_us);
  for (const MarkRecord& mark : timeline.marks) add(mark.time_us, mark.time_us);
  if (busy.empty()) return {{std::max(from_us_, to_us - kSilenceUs), to_us}};
  add(to_us, to_us);
  sort_items(busy, [](const Stretch& a, const Stretch& b) { return a.from_us < b.from_us; });
  std::vector<Stretch> joined;
  for (const Stretch& one : busy) {
    if (joined.empty() || joined.back().to_us < one.from_us)
      joined.push_back(one);
    else
      joined.back().to_us = std::max(joined.back().to_us, one.to_us);
  }
  return joined;
}

// --- questions

const Question* LessonPlay::question_of(size_t slot) const {
  if (slot == told_.size()) return lesson().concept_question ? &*lesson().concept_question : nullptr;
  if (slot > told_.size()) return nullptr;
  const Question& question = told(slot).question;
  return question.words.empty() ? nullptr : &question;
}

size_t LessonPlay::asked_slot() const {
  if (place_ == LessonPlace::last_question) return told_.size();
  if (place_ != LessonPlace::step) return SIZE_MAX;
  const size_t revealed = revealed_slot();
  return question_of(step_) == nullptr && revealed != SIZE_MAX ? revealed : step_;
}

size_t LessonPlay::revealed_slot() const {
  for (size_t asked = 0; asked < step_; ++asked)
    if (given_[asked].done && asked + std::max<size_t>(1, question_of(asked)->judged) == step_) return asked;
  return SIZE_MAX;
}

LessonPlay::Verdict LessonPlay::verdict() const {
  if (place_ != LessonPlace::step) return {};
  const size_t slot = given_[step_].done ? step_ : revealed_slot();
  return slot == SIZE_MAX ? Verdict() : Verdict{question_of(slot), given_[slot].picked, given_[slot].right};
}

const Question* LessonPlay::question() const {
  const size_t slot = asked_slot();
  return slot == SIZE_MAX || given_[slot].done ? nullptr : question_of(slot);
}

const Question* LessonPlay::asked() const {
  return question_of(asked_slot());
}
std::optional<size_t> LessonPlay::given() const {
  return asked() == nullptr ? std::nullopt : given_[asked_slot()].picked;
}
std::optional<size_t> LessonPlay::right() const {
  return asked() == nullptr ? std::nullopt : given_[asked_slot()].right;
}

/// What became of a question: the run says what is right, or the lesson where no run can.
void LessonPlay::settle(size_t slot, std::optional<size_t> picked) {
  Given& given = given_[slot];
  given = {true, picked, slot < told_.size() ? right_answer(*lesson_, slot) : std::nullopt};
  if (slot < told_.size()) return;
  const std::vector<Answer>& answers = question_of(slot)->answers;
  for (size_t i = 0; i < answers.size(); ++i)
    if (answers[i].right) given.right = i;
}

void LessonPlay::skip() {
  if (question() != nullptr) settle(asked_slot(), std::nullopt);
}

LessonPlay::Score LessonPlay::score() const {
  Score score;
  for (size_t slot = 0; slot < given_.size(); ++slot) {
    score.questions += question_of(slot) != nullptr;
    score.right += given_[slot].picked && given_[slot].picked == given_[slot].right;
  }
  return score;
}

/// "3 0 1=2 2=-": the step, the place, and which answer each question got, if it got one.
std::string LessonPlay::memo() const {
  std::string memo = concat(step_, " ", static_cast<int>(left_ ? left_->place : place_));
  for (size_t slot = 0; slot < given_.size(); ++slot)
    if (given_[slot].done)
      memo += concat(" ", slot, "=", given_[slot].picked ? std::to_string(*given_[slot].picked) : "-");
  return memo;
}

void LessonPlay::recall(std::string_view memo) {
  const std::vector<std::string_view> words = split_words(memo);
  const auto step = words.size() < 2 ? std::nullopt : read_number(words[0], told_.size() - 1);
  const auto place =
      words.size() < 2 ? std::nullopt : read_number(words[1], static_cast<uint64_t>(LessonPlace::recall));
  if (!step || !place || !go_to(*step)) return;
  for (size_t i = 2; i < words.size(); ++i) {
    const size_t sign = std::min(words[i].find('='), words[i].size());
    const auto slot = read_number(words[i].substr(0, sign), told_.size());
    const Question* asked = slot ? question_of(*slot) : nullptr;
    if (asked == nullptr || (*slot > step_ && *slot != told_.size())) continue;
    const auto picked = sign == words[i].size()
                            ? std::nullopt
                            : read_number(words[i].substr(sign + 1), asked->answers.size() - 1);
    settle(*slot, picked ? std::optional<size_t>(*picked) : std::nullopt);
  }
  const auto there = static_cast<LessonPlace>(*place);
  if (there == LessonPlace::hook) begin_hook(there, 0);
  if (there == LessonPlace::hook_again) begin_hook(there);
  if (there == LessonPlace::end || there == LessonPlace::recall ||
      (there == LessonPlace::last_question && lesson().concept_question))
    place_ = there;
}

void LessonPlay::answer(size_t choice) {
  const Question* open = question();
  if (open == nullptr || choice >= open->answers.size()) return;
  settle(asked_slot(), choice);
}

bool has_narrated_protocols(const Run& run) {
  const Scenario& scenario = run.scenario();
  const std::string& left = run.options().protocol;
  if (std::find(scenario.protocols.begin(), scenario.protocols.end(), left) == scenario.protocols.end())
    return false;
  if (!scenario.right) return true;
  // The right side's protocol is listed too, but is not narrated on the left unless it comes first.
  const std::string& right = scenario.right->protocol;
  if (left == right && left != scenario.protocols.front()) return false;
  return run.beside() != nullptr && run.beside()->options().protocol == (right.empty() ? left : right);
}

}  // namespace paxoscope
