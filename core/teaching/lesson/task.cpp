// LessonPlay: what a person tries out. Tasks with tools and a budget, and the script without its rule.
#include <algorithm>

#include "base/text.h"
#include "lesson/play.h"

namespace paxoscope {

namespace {

/// It asks for one thing until it is answered, and soon turns to the next server: only the servers make it wait.
ClientConfig patient_client(ServerId server, TimeUs election_timeout_us) {
  ClientConfig client;
  client.server = server;
  client.timeout_us = election_timeout_us / 4;
  client.tries = 0;
  return client;
}

}  // namespace

bool is_stalled_on_tray(const Observation& seen) {
  bool waits = false;
  for (const MessageView& message : seen.messages) {
    if (message.tray == TrayState::waiting) waits = true;
    else if (message.tray != TrayState::withheld && message.family != MessageFamily::heartbeat) return false;
  }
  return waits;
}

bool LessonPlay::begin_task() {
  if (!has_task()) return false;
  const LessonTask& task = *lesson().task;
  Scenario scenario = scenario_;
  scenario.duration_us = std::min(kMaxScenarioDurationUs, scenario.duration_us + task.within_us);
  scenario.steps.resize(task.from == 0 ? 0 : told_[task.from - 1] + 1);
  if (task.from == 0) scenario.world.clients.clear();
  if (task.client != 0 && task.from == 0) scenario.world.clients.push_back(patient_client(task.client, scenario.world.election_timeout_us));
  // In the script's run it comes only now: the logs up to here are those that the step speaks of.
  if (task.client != 0 && task.from != 0)
    scenario.steps.back().actions.push_back(*parse_action(concat("client add ", server_label(task.client), " closed 50ms put 1")));
  RunOptions options = alone(task.side);
  if (task.servers != 0) options.servers = task.servers;
  auto run = Run::create(scenario, options);
  if (!run) return false;
  if (task.from != 0 && !play_to_step(**run, task.from - 1)) return false;
  if (task.from == 0 && task.client == 0) {
    (*run)->step(StepUnit::decided);
  } else if (task.from == 0) {
    // The task starts at the first result, so cancellations that are retried are skipped.
    while ((*run)->step(StepUnit::settled))
      if ((*run)->world().futures().settled() != 0 || (*run)->world().accepted_result() != nullptr) break;
  }
  if (!left_) left_ = Left{place_, moment_, from_us_};
  side_ = std::move(*run);
  looked_.reset();
  silent_event_ = UINT64_MAX;
  done_.clear();
  task_event_ = side_->event();
  task_end_us_ = side_->now_us() + task.within_us;
  stand(LessonPlace::task, side_->now_us());
  return true;
}

uint32_t LessonPlay::budget_left() const {
  if (!has_task()) return 0;
  uint32_t left = lesson().task->budget;
  if (place_ == LessonPlace::task)
    for (const JournalEntry& entry : side_->journal())
      if (left > 0 && tool_of(entry.action)) --left;
  return left;
}

std::vector<LessonPlay::ToolLeft> LessonPlay::tools() const {
  std::vector<ToolLeft> tools;
  if (!has_task()) return tools;
  std::vector<uint32_t> used(std::size(kToolNames));
  if (place_ == LessonPlace::task)
    for (const JournalEntry& entry : side_->journal())
      if (const auto tool = tool_of(entry.action)) ++used[static_cast<size_t>(*tool)];
  const uint32_t left = budget_left();
  for (const TaskTool& tool : lesson().task->tools)
    tools.push_back(
        {tool.kind, std::min(left, tool.uses - std::min(tool.uses, used[static_cast<size_t>(tool.kind)])), tool.uses});
  return tools;
}

Result<void> LessonPlay::use(const Action& action) {
  if (place_ != LessonPlace::task) return fail("no task is in progress");
  if (!costs_nothing(action)) {
    const std::optional<ToolKind> kind = tool_of(action);
    const std::vector<ToolLeft> known = tools();
    const auto tool = std::find_if(known.begin(), known.end(), [&](const ToolLeft& one) { return kind == one.kind; });
    if (tool == known.end()) return fail("this action is not available in this task");
    if (tool->left == 0) return fail("no uses of this action are left; undo a move or restart the task");
  }
  const uint64_t before = moment();
  side_->seek(before);
  const TimeUs from_us = side_->now_us();
  const Result<void> done = side_->perform(action);
  if (!done) return done;
  done_.push_back({before, true});
  stand(LessonPlace::task, from_us);
  return done;
}

std::optional<uint64_t> LessonPlay::goal_event() const {
  if (!looked_ || looked_->moment != moment() || looked_->journal != side_->journal())
    looked_ = Looked{moment(), side_->journal(), first_event_where(*side_, lesson().task->goal, task_event_, moment())};
  return looked_->goal;
}

LessonPlay::Judged LessonPlay::judged() const {
  if (place_ != LessonPlace::task) return Judged::open;
  if (goal_event()) return Judged::reached;
  return time_of(moment()) >= task_end_us_ || moment() == silent_event_ ? Judged::missed : Judged::open;
}

std::vector<LessonPlay::Station> LessonPlay::stations() const {
  std::vector<Station> stations;
  if (place_ != LessonPlace::task) return stations;
  for (const Answer& station : lesson().task->stations)
    stations.push_back({station.words, first_event_where(*side_, {*station.when}, task_event_, moment()).has_value()});
  return stations;
}

std::string LessonPlay::lacked() const {
  const LessonTask& task = *lesson().task;
  if (judged() != Judged::missed || task.missed.empty()) return {};
  // What never came to hold says more than what did not last.
  for (size_t i = 0; i < task.goal.size(); ++i)
    if (!first_event_where(*side_, {task.goal[i]}, task_event_, moment())) return task.missed[i];
  for (size_t i = 0; i < task.goal.size(); ++i)
    if (!claim_holds(*side_, task.goal[i])) return task.missed[i];
  return task.missed.back();
}

bool LessonPlay::undo() {
  if (place_ != LessonPlace::task || done_.empty()) return false;
  const Done last = done_.back();
  done_.pop_back();
  if (last.acted) side_->undo();
  side_->seek(last.moment);
  silent_event_ = UINT64_MAX;
  stand(LessonPlace::task, side_->now_us());
  return true;
}

/// Up to the goal, if it lies on the way.
void LessonPlay::let_run(TimeUs until_us) {
  done_.push_back({moment(), false});
  side_->seek(moment());
  const TimeUs from_us = side_->now_us();
  play_past(*side_, until_us);
  stand(LessonPlace::task, from_us);
  if (const auto goal = goal_event()) {
    side_->seek(*goal);
    stand(LessonPlace::task, from_us);
  } else if (until_us >= task_end_us_) {
    silent_event_ = moment();
  }
}

TimeUs LessonPlay::next_choice_us() {
  const auto newest_in_tray = [](const Observation& seen) { return seen.byzantine.tray.empty() ? 0 : seen.byzantine.tray.back().message_id; };
  side_->seek(moment());
  Observation seen = side_->observe({1, 1});
  if (seen.byzantine.played == 0) return task_end_us_;
  const uint64_t known = newest_in_tray(seen);
  for (uint64_t before = UINT64_MAX; side_->event() != before && side_->now_us() < task_end_us_;) {
    before = side_->event();
    side_->step(StepUnit::event);
    seen = side_->observe({1, 1});
    if (newest_in_tray(seen) > known || is_stalled_on_tray(seen)) return std::min(side_->now_us(), task_end_us_);
  }
  return task_end_us_;
}

bool LessonPlay::wait() {
  if (place_ != LessonPlace::task || judged() != Judged::open) return false;
  side_->seek(moment());
  if (is_stalled_on_tray(side_->observe({1, 1}))) return false;
  side_->step(StepUnit::change);
  const bool happens = side_->event() != moment();
  let_run(happens ? std::min(task_end_us_, side_->now_us()) : task_end_us_);
  return true;
}

void LessonPlay::show_one_way() {
  if (has_task()) play_moves(lesson().task->solution);
}

void LessonPlay::play_moves(const std::vector<TaskMove>& moves) {
  if (!begin_task()) return;
  const TimeUs from_us = side_->now_us();
  TimeUs now_us = from_us;  // between events, too
  for (const TaskMove& move : moves) {
    now_us += move.wait_us;
    play_past(*side_, now_us);
    stand(LessonPlace::task, from_us);
    if (move.action) (void)use(*move.action);  // what cannot be done shows in the judgement
  }
  let_run(task_end_us_);
  from_us_ = from_us;
}

void LessonPlay::leave_task() {
  if (place_ == LessonPlace::task) leave_side();
}

// --- the rule

namespace {

bool play_to(Run& run, size_t step) {
  if (!play_to_step(run, step)) return false;
  run.seek(run.lesson()[step].event);
  return true;
}

/// To the violation, from the last step before the first alarm on: until then it was the lesson. Nothing: it never comes.
std::optional<TimeUs> play_to_alarm(Run& run, const std::string& check) {
  if (!play_past(run, run.end_us(), check)) return std::nullopt;
  TimeUs from_us = 0;
  const uint64_t alarm = run.violations().front().events.back();
  for (const LessonStep& step : run.lesson())
    if (step.reached && step.event < alarm) from_us = run.timeline().event_times_us[step.event];
  return from_us;
}

/// To the first step at which this holds and does not in `usual`, from the step before on.
std::optional<TimeUs> play_to_difference(Run& run, Run& usual, const Expectation& claim) {
  TimeUs from_us = 0;
  for (size_t step = 0; step < run.lesson().size(); ++step, from_us = run.now_us()) {
    if (!play_to(run, step) || !play_to(usual, step)) return std::nullopt;
    if (claim_holds(run, claim) && !claim_holds(usual, claim)) return from_us;
  }
  return std::nullopt;
}

}  // namespace

bool LessonPlay::without_rule() {
  if (rule_switch().empty()) return false;
  Scenario scenario = scenario_;
  scenario.switches_off.push_back(rule_switch());
  auto run = Run::create(scenario, options_);
  auto usual = Run::create(scenario_, options_);
  if (!run || !usual) return false;
  const Expectation& ends = lesson().ends;
  const std::optional<TimeUs> from_us = ends.kind == Expectation::Kind::violated ? play_to_alarm(**run, ends.name)
                                                                                 : play_to_difference(**run, **usual, ends);
  if (!from_us) return false;
  if (!left_) left_ = Left{place_, moment_, from_us_};
  side_ = std::move(*run);
  stand(LessonPlace::rule_off, *from_us);
  return true;
}

}  // namespace paxoscope
