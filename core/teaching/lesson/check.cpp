#include "lesson/check.h"

#include <algorithm>

#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "engine/run/properties/logical_clocks.h"
#include "lesson/play.h"

namespace paxoscope {

namespace {

constexpr LogIndex kMostEntries = 12;  ///< that can be compared by eye

/// The run, and what stands beside it.
std::vector<const Run*> sides_of(const Run& run) {
  std::vector<const Run*> sides = {&run};
  if (run.beside() != nullptr) sides.push_back(run.beside());
  return sides;
}

/// What is drawn: servers, logs, links and messages. Heartbeats count only in the views that are about them.
std::string picture_of(const Observation& seen, StepView view) {
  std::string picture;
  for (const ServerView& server : seen.servers) {
    picture += concat(server_label(server.id), static_cast<int>(server.status), ".",
                      static_cast<int>(server.role_id), ".", server.epoch.number, ":");
    for (const LogCell& cell : server.cells)
      picture += concat(cell.label, cell.epoch.number, static_cast<int>(cell.state), ",");
  }
  if (shows_history(view))
    for (const OperationView& operation : seen.operations)
      picture += concat(operation.id, ".", static_cast<int>(operation.end));
  for (const LinkView& link : seen.links) picture += link.up ? '+' : '-';
  for (const MessageView& message : seen.messages)
    if (message.family != MessageFamily::heartbeat || view == StepView::election ||
        view == StepView::suspicions)
      picture += concat(" ", message.id);
  return picture;
}

/// The server names, epochs, log indexes and entries that a student can read off the picture.
void add_visible_names(const Observation& seen, std::set<std::string>& names) {
  const auto add_epoch = [&](const Epoch& epoch) {
    names.insert(std::to_string(epoch.number));
    if (epoch.owner != 0 && !epoch.is_term)
      names.insert(concat(epoch.number, "\xc2\xb7", server_label(epoch.owner)));
  };
  for (const ServerView& server : seen.servers) {
    names.insert(server_label(server.id));
    add_epoch(server.epoch);
    for (LogIndex index = 1; index <= std::min(server.log_length, kMostEntries); ++index)
      names.insert(std::to_string(index));
    for (const LogCell& cell : server.cells) {
      names.insert(cell.label);
      add_epoch(cell.epoch);
    }
    for (const PendingEntry& pending : server.shadow_log.pending)
      names.insert(std::to_string(pending.entry.counter));
  }
}

/// What is on screen at each narrated step that the run with seed 1 reaches.
std::vector<std::set<std::string>> names_on_screen(const Scenario& scenario) {
  std::vector<std::set<std::string>> steps;
  RunOptions options;
  options.seed = 1;
  const auto run = Run::create(scenario, options);
  if (!run) return steps;
  play_past(**run, scenario.duration_us);
  for (const LessonStep& step : (*run)->lesson()) {
    if (!step.reached) break;
    (*run)->seek(step.event);
    std::set<std::string>& names = steps.emplace_back();
    for (const Run* side : sides_of(**run)) add_visible_names(side->observe({1, kMostEntries}, {}), names);
  }
  return steps;
}

class LessonChecker {
 public:
  LessonChecker(const Scenario& scenario, uint64_t seeds)
      : scenario_(scenario),
        seeds_(seeds),
        told_(told_steps(scenario)),
        tells_story_(scenario.lesson->tells_story) {}

  std::vector<std::string> check() {
    if (tells_story_ && !told_.empty()) return check_story();
    faults_ = check_wording(scenario_, names_on_screen(scenario_));
    for (seed_ = 1; seed_ <= seeds_; ++seed_) {
      RunOptions options;
      options.seed = seed_;
      const auto run = Run::create(scenario_, options);
      if (!run) return {run.error().text};
      play_past(**run, scenario_.duration_us);
      const size_t steps = steps_for_seed();
      if (!check_steps(**run, steps)) continue;
      if (steps == told_.size()) check_end(**run);
      if (seed_ == 1) check_secrets(**run);
      const auto play = LessonPlay::create(scenario_, options);
      if (!play) return {play.error().text};
      check_hook(**play);
      if (scenario_.lesson->task && scenario_.lesson->task->from <= steps) check_task(**play);
      if (!(*play)->rule_switch().empty() && steps == told_.size() && !(*play)->without_rule())
        say("", concat("with ", (*play)->rule_switch(), " disabled, the script does not lead to ",
                       quote(scenario_.lesson->ends.text)));
    }
    return std::move(faults_);
  }

 private:
  /// A story is of one run, and as long as that makes it. So only what it claims of that run is checked.
  std::vector<std::string> check_story() {
    RunOptions options;
    options.seed = seed_ = scenario_.seed;
    const auto run = Run::create(scenario_, options);
    if (!run) return {run.error().text};
    play_to_step(**run, told_.size() - 1);
    check_steps(**run, told_.size());
    return std::move(faults_);
  }

  /// Each sentence once, with the first seed.
  void say(const std::string& where, const std::string& text) {
    const std::string sentence = where.empty() ? text : where + ": " + text;
    if (!said_.insert(sentence).second) return;
    faults_.push_back(concat(sentence, " (seed ", seed_, ")"));
  }

  /// A step that is told of some seeds alone, and all after it, are left out with others.
  size_t steps_for_seed() const {
    size_t steps = 0;
    while (steps < told_.size() &&
           (scenario_.steps[told_[steps]].seeds == 0 || scenario_.steps[told_[steps]].seeds >= seed_))
      ++steps;
    return steps;
  }

  /// False: one is never reached, so that the rest says nothing.
  bool check_steps(Run& run, size_t steps) {
    const std::vector<LessonStep> lesson = run.lesson();
    std::string before;
    TimeUs before_us = -1;
    StepView view = StepView::logs;
    for (size_t i = 0; i < steps; ++i) {
      const std::string where = step_name(scenario_, i);
      if (!lesson[i].reached) {
        say(where, "the run never reaches this step");
        return false;
      }
      run.seek(lesson[i].event);
      if (run.now_us() == before_us && !tells_story_)
        say(where, "it happens at the same time as the previous step; separate them with 'after' or 'then'");
      if (const Run* right = run.beside(); right != nullptr && !stands_at(*right, i, run.now_us())) {
        say(where, "the right side does not reach this step at the same time as the left");
        return false;
      }
      check_claims(run, where, scenario_.steps[told_[i]].shows);
      if (lesson[i].question != nullptr) check_question(run, i);
      if (tells_story_) continue;
      std::string picture;
      view = scenario_.steps[told_[i]].view.value_or(view);
      for (const Run* side : sides_of(run)) picture += picture_of(side->observe({1, kMostEntries}), view);
      if (shows_events(view))
        picture += concat(" ", static_cast<int>(view), event_label(lesson[i].focus.event));
      check_selected_event(run, where, lesson[i].focus.event);
      if (picture == before && lesson[i - 1].question == nullptr)
        say(where, "nothing on screen has changed since the previous step");
      check_length(run, where);
      before = picture;
      before_us = run.now_us();
    }
    return true;
  }

  static bool stands_at(const Run& run, size_t step, TimeUs now_us) {
    const LessonStep reached = run.lesson()[step];
    return reached.reached && run.timeline().event_times_us[reached.event] == now_us;
  }

  void check_claims(const Run& run, const std::string& where, const std::vector<Expectation>& claims) {
    for (const Expectation& claim : claims) {
      if (claim_holds(run, claim)) continue;
      std::string logs;
      for (const Run* side : sides_of(run))
        for (ServerId id : servers_in(claim.state.kind == StateKind::log ? claim.state.servers : 0))
          logs += concat(logs.empty() ? "; the actual logs are " : ", ", server_label(id), " ",
                         log_text(side->world(), id));
      say(where, concat("'", claim.text, "' does not hold at this step", logs));
    }
  }

  void check_selected_event(const Run& run, const std::string& where, const EventName& name) {
    const ClockOptions options{.separate_events = scenario_.separate_events};
    if (name.server != 0 && !LogicalClocks(run.timeline(), run.event(), options).find(name))
      say(where, concat("the event ", event_label(name), " has not happened yet"));
  }

  void check_question(const Run& run, size_t step) {
    const std::vector<size_t> right = right_answers(run, step);
    const std::string where = "the question of " + step_name(scenario_, step);
    if (right.empty()) say(where, "none of the answers is correct in this run");
    if (right.size() > 1)
      say(where, concat(right.size(), " answers are correct, including ",
                        quote(run.named_scenario().steps[told_[step]].question.answers[right[1]].words)));
  }

  void check_length(const Run& run, const std::string& where) {
    for (const Run* side : sides_of(run))
      for (const ServerView& server : side->observe({1, 1}).servers)
        if (server.log_length > kMostEntries)
          say(where, concat(server_label(server.id), "'s log has ", server.log_length,
                            " entries; the limit in a lesson is ", kMostEntries));
  }

  /// A lesson may show an invariant being violated, provided that `expect` names that invariant.
  bool is_expected(const Violation& violation) const {
    return std::any_of(scenario_.expectations.begin(), scenario_.expectations.end(),
                       [&](const Expectation& expected) {
                         return expected.kind == Expectation::Kind::violated &&
                                (expected.name == violation.check || is_early_warning(violation.check));
                       });
  }

  void check_end(const Run& run) {
    for (const Violation& violation : run.violations())
      if (!is_expected(violation)) say("", concat("an invariant is violated: ", violation.text));
    for (const ExpectationResult& result : run.expectations())
      if (result.known && !result.held)
        say("", concat("the expectation ", quote(result.text), " does not hold"));
  }

  /// What the screen itself says, up to each question.
  void check_secrets(Run& run) {
    const std::vector<LessonStep> lesson = run.lesson();
    for (size_t i = 0; i < lesson.size(); ++i) {
      if (lesson[i].question == nullptr) continue;
      for (uint64_t event = lesson[0].event; event <= lesson[i].event; ++event) {
        run.seek(event);
        std::string labels;
        for (const Run* side : sides_of(run)) {
          const Observation seen = side->observe({1, kMostEntries});
          labels += concat(seen.event.title, "\n");
          if (event == lesson[i].event)
            for (const ServerView& server : seen.servers)
              labels += concat(server.role_text, "\n", server.activity, "\n");
        }
        const std::string phrase = phrase_in(labels, lesson[i].question->tells);
        if (!phrase.empty())
          say("the question of " + step_name(scenario_, i),
              concat("the screen gives away the answer by showing ", quote(phrase), " at event ", event));
      }
    }
  }

  void check_hook(LessonPlay& play) {
    if (!scenario_.lesson->hook) return;
    for (size_t screen = 0;; ++screen, play.next()) {
      if (play.place() != LessonPlace::hook || !play.run().lesson()[screen].reached)
        return say("the hook", "the run never reaches its last step");
      check_claims(play.run(), "the hook", play.hook_step().shows);
      if (play.ends_hook()) return;
    }
  }

  // --- the task

  void check_task(LessonPlay& play) {
    const LessonTask& task = *scenario_.lesson->task;
    const auto reaches = [&](const std::vector<TaskMove>& moves) {
      play.play_moves(moves);
      return play.judged() == LessonPlay::Judged::reached;
    };
    if (reaches({})) say("the task", "the goal is reached without any action");
    if (!reaches(task.solution))
      say("the task", "'solution' does not reach the goal within the budget and the time limit");
    else if (seed_ == 1)
      check_shorter(task, reaches);
    play.leave_task();
  }

  /// Without one of the solution's moves, and with one alone at the beginning.
  template <class Reaches>
  void check_shorter(const LessonTask& task, Reaches&& reaches) {
    for (size_t i = 0; i < task.solution.size(); ++i) {
      if (!task.solution[i].action || !tool_of(*task.solution[i].action)) continue;
      std::vector<TaskMove> fewer = task.solution;
      fewer[i].action.reset();
      if (reaches(fewer))
        say("the task",
            concat("'solution' also works without ", quote(format_action(*task.solution[i].action))));
    }
    if (task.budget == 1) return;
    for (const Action& action : first_actions(task))
      if (reaches({TaskMove{0, action}}))
        say("the task", concat(quote(format_action(action)),
                               " alone reaches the goal; make the goal harder or set 'budget' to 1"));
  }

  std::vector<Action> first_actions(const LessonTask& task) const {
    std::vector<Action> actions;
    const ServerId servers =
        task.servers != 0 ? task.servers : static_cast<ServerId>(scenario_.world.servers.size());
    const auto add = [&](ActionKind kind, ServerId a, ServerId b = 0) {
      Action& action = actions.emplace_back();
      action.kind = kind;
      action.a = a;
      action.b = b;
      if (kind == ActionKind::fire) action.text = "election";
    };
    for (const TaskTool& tool : task.tools)
      for (ServerId a = 1; a <= servers; ++a) {
        if (tool.kind == ToolKind::crash) add(ActionKind::crash, a);
        if (tool.kind == ToolKind::isolate) add(ActionKind::isolate, a);
        if (tool.kind == ToolKind::fire) add(ActionKind::fire, a);
        for (ServerId b = a + 1; tool.kind == ToolKind::cut && b <= servers; ++b) add(ActionKind::cut, a, b);
      }
    return actions;
  }

  const Scenario& scenario_;
  const uint64_t seeds_;
  const std::vector<size_t> told_;
  std::vector<std::string> faults_;
  std::set<std::string> said_;
  uint64_t seed_ = 1;
  bool tells_story_;
};

}  // namespace

std::vector<std::string> check_lesson(const Scenario& scenario, uint64_t seeds) {
  return LessonChecker(scenario, seeds).check();
}

std::string check_new_tools(const Scenario& scenario, std::set<ToolKind>& known) {
  std::string fresh;
  size_t count = 0;
  if (scenario.lesson->task)
    for (const TaskTool& tool : scenario.lesson->task->tools)
      if (known.insert(tool.kind).second)
        fresh.append(count++ == 0 ? "" : " and ").append(kToolNames[static_cast<size_t>(tool.kind)]);
  return count > 1
             ? concat("the task introduces the tools ", fresh, "; introduce at most one new tool per lesson")
             : "";
}

}  // namespace paxoscope
