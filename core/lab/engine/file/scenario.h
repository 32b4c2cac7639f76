// A scenario as a value: what the TOML file says, checked and bounded. web/docs/scenarios.md documents every
// key.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"
#include "engine/file/claim.h"
#include "engine/file/emphasis.h"
#include "engine/file/state_claim.h"
#include "engine/file/topics.h"
#include "engine/file/variable_comparison.h"
#include "world/action.h"
#include "world/world_config.h"

namespace paxoscope {

inline constexpr size_t kMaxScenarioBytes = 256 * 1024;
inline constexpr size_t kMaxScenarioSteps = 200;
inline constexpr size_t kMaxStepActions = 32;
inline constexpr size_t kMaxExpectations = 32;
inline constexpr size_t kMaxAnswers = 6;
inline constexpr TimeUs kMaxScenarioDurationUs = 600'000'000;

enum class ConditionKind : uint8_t {
  none,
  leader,                ///< a leader was elected (server given: by that server)
  decided,               ///< decided index of `server` (0: of any) reached `value`
  decided_more,          ///< `value` more entries decided (by any) than when the step before was reached
  not_quorum_connected,  ///< `server` found itself not quorum-connected (0: any)
  promised,              ///< `server` promised a new ballot (other given: one owned by it)
  message,               ///< a message named `text` was sent (server = sender, other = receiver, 0: any)
  event_rule,            ///< rule `text` moved a server (server: that one)
  sealed,                ///< `server` (0: any) knows that configuration `value` has ended
  configuration,         ///< `server` (0: any) runs configuration `value` or a later one
  claim,                 ///< `claim` holds
  state,                 ///< `state` holds
  event,                 ///< the run has come to event `value`
  comparison,            ///< `comparison` holds
  all_of,                ///< All `operands` hold at one event.
  any_of,
  negation,    ///< The only operand, which is about the state, does not hold.
  campaign,    ///< `value` campaigns have begun since the step before. Rivals in one term or round count once.
  new_leader,  ///< `value` leaders have taken over since the step before.
  rest,        ///< Unless somebody acts, no server's role or log changes any more. See rest_outlook.h.
};

/// When something holds, from the moment the step before was reached. Written as text in the file: "leader
/// A", "decided 3", "decided A 3", "decided 2 more", "not quorum-connected C", "promised B to A", "message
/// Prepare from A to B", "rule B3 at A", "sealed 1 at A", "configuration 2 at D", "future op#1 cancelled",
/// "operation k1#3 ends", "event 42", and what state_claim.h and variable_comparison.h read.
/// compound_condition.h joins them.
struct Condition {
  ConditionKind kind = ConditionKind::none;
  ServerId server = 0;
  ServerId other = 0;
  uint64_t value = 0;
  std::string text;
  Claim claim;
  StateClaim state;
  VariableComparison comparison = {};
  std::vector<Condition> operands = {};
};

/// Two runs may stand side by side. Which of them something concerns; `only_left`: it holds there, and not on
/// the right.
enum class Side : uint8_t { both, left, right, only_left, only_right };
inline constexpr std::string_view kSideNames[] = {"both", "left", "right", "only left", "only right"};
bool holds_on(Side side, bool left, bool right);
/// Returns the side of a step that only `side`, which is left or right, goes through.
inline Side only_on(Side side) {
  return side == Side::right ? Side::only_right : Side::only_left;
}

/// What stands on the right of a run: the same script under the same clock.
struct RightSide {
  std::string protocol = {};                   ///< empty: as on the left
  std::vector<std::string> switches_off = {};  ///< beside the scenario's
  std::optional<uint64_t> seed = {};           ///< none: as on the left
  bool operator==(const RightSide&) const = default;
};

struct Expectation {
  std::string text;  ///< as written: "recovers within 4 election timeouts"
  enum class Kind : uint8_t {
    no_violation,
    decided_at_least,
    decided_at_most,
    leader_changes_at_most,
    leader_changes_at_least,
    leader_is,
    longest_stall_at_most,
    longest_stall_at_least,
    recovers_within,
    decides_after,
    all_caught_up,
    violated,
    configuration_is,
    members_are,
    retired,
    all_settled,
    claim,
    history_linearizable,
    all_end,
    all_complete,
    state,
    elected_leader_changes_at_most,
    elected_leader_changes_at_least,
    history_sequential,
    history_not_sequential,
    history_causal,
    history_not_causal,
  } kind = Kind::no_violation;
  ServerId server = 0;  ///< 0: any
  int64_t value = 0;    ///< a count, us, a configuration or a ServerSet, by kind
  std::string name;     ///< violated: the check ("" = any)
  Claim claim;
  StateClaim state;
  Side side = Side::both;  ///< of two runs; a single one does not look at it
};

/// One answer to a question: "A | leader is A | only A hears a majority".
struct Answer {
  std::string words;                     ///< what a person picks
  std::optional<Expectation> when = {};  ///< it is right if this holds; none: right if no other one is
  std::string because;  ///< said once it is known to be right, or was picked and is wrong; may be empty
  bool right = false;   ///< of a question that no run answers
};

/// What a step asks of who watches. The run itself answers: the first answer that holds at the moment it is
/// judged.
struct Question {
  std::string words;    ///< empty: nothing is asked
  uint32_t judged = 0;  ///< so many narration steps later; 0: at the end of the run
  std::vector<Answer> answers;
  bool judged_here = false;             ///< at the very moment at which it is asked
  std::vector<std::string> tells = {};  ///< phrases that would answer it
  Topics about = {};
  std::string entry =
      {};  ///< The picture concentrates on the entry whose command this contains, if there is exactly one.
};

/// What a lesson shows below the cluster.
enum class StepView : uint8_t {
  logs,
  shadow_log,
  election,
  configurations,
  certificates,
  events,
  lamport_clocks,
  vector_clocks,
  suspicions,
  history,
  linearization,
  stale_read,
  consistency,
  leader_change,
  odds,
  timeouts
};
inline constexpr std::string_view kStepViewNames[] = {
    "logs",          "shadow log",     "election",      "configurations", "certificates",
    "events",        "lamport clocks", "vector clocks", "suspicions",     "history",
    "linearization", "stale read",     "consistency",   "leader change", "odds", "timeouts"};
/// Returns whether the view is a space-time diagram of named events.
inline bool shows_events(StepView view) {
  return view >= StepView::events && view <= StepView::vector_clocks;
}

/// Returns whether the view draws the clients' operations.
inline bool shows_history(StepView view) {
  return view >= StepView::history && view <= StepView::consistency;
}

/// Returns whether the view is a chart of other runs of the lesson's script.
inline bool shows_other_runs(StepView view) {
  return view == StepView::odds || view == StepView::timeouts;
}

/// What a narrated step says about its picture.
struct StepPicture {
  Topics draws = {};
  std::vector<std::string> introduces =
      {};  ///< IDs of the protocol variants whose full name is shown from this step on.
  Emphasis emphasis = {};
  std::vector<std::string> offscreen = {};  ///< What the text names although the picture does not show it.
};

/// Whose actions a step of an experiment has. Such a step is skipped, and reported, if the run comes to rest
/// before its condition holds.
enum class StepAuthor : uint8_t {
  none,  ///< It is an ordinary step, which waits for ever.
  script,
  user,
  setup,  ///< It only sets the stage, so neither the story nor the list of actions shows it.
};
inline constexpr std::string_view kStepAuthorNames[] = {"", "script", "user", "setup"};

/// One step: at a time, or a time after the step before, and when a condition holds; actions; a narration.
/// Steps are reached in order; in a lesson each by an event of its own, also when nothing happens at its
/// time.
struct ScenarioStep {
  TimeUs at_us = -1;     ///< not before this virtual time, -1: not given
  TimeUs after_us = -1;  ///< not before this long after the step before was reached, -1: not given
  Condition when;
  std::vector<Action> actions;
  std::string title;  ///< narration title ("say"), may be empty
  std::string text;
  Question question;
  TimeUs then_us = -1;                  ///< so long after `when` came to hold, -1: not given
  std::vector<Expectation> shows = {};  ///< what its text says, and the run must show at this moment
  uint32_t seeds = 0;                   ///< it is told of seeds 1 to this one alone; 0: of all
  Side side = Side::both;  ///< of two runs: where its actions are done; the other one reaches it without
                           ///< them, and with only_on() also without waiting
  std::optional<StepView> view = {};  ///< Shown from this step on. None: the earlier step's view stays.
  std::string future = {};  ///< The future whose life is shown from this step on: "op#2". May be empty.
  StepPicture picture = {};
  EventName event = {};  ///< The event whose past and future this step shades, if any.
  StepAuthor author = StepAuthor::none;
  uint32_t after_events = 0;  ///< At most this many of the simulator's events at its time come first.
  bool is_off = false;        ///< It keeps its place, but its actions are not performed. Requires an author.
};

// --- lessons

/// What a person may do in a task.
enum class ToolKind : uint8_t { cut, isolate, crash, fire, propose, lose, delay, full_disk, lie, recruit };
inline constexpr std::string_view kToolNames[] = {"cut",  "isolate", "crash",     "fire", "propose",
                                                  "lose", "delay",   "full disk", "lie",  "recruit"};
/// The tool that does it; none for what costs nothing, and for what no task offers.
std::optional<ToolKind> tool_of(const Action& action);
/// Healing, restarting: what a task leaves free.
bool costs_nothing(const Action& action);

struct TaskTool {
  ToolKind kind = ToolKind::cut;
  uint32_t uses = 0;
};

/// One move of a stored solution: to wait, or to act.
struct TaskMove {
  TimeUs wait_us = 0;
  std::optional<Action> action = {};
};

struct LessonTask {
  std::string words;  ///< "Commit `x=1` although **B** never gets it."
  uint32_t from = 0;  ///< the told step at which it begins, counted from 1; 0: in a run without the script
  Side side = Side::left;  ///< of two runs: the one that is played on alone
  uint32_t servers = 0;    ///< from 0: so many…
  ServerId client = 0;     ///< who is asked by a client from then on; 0: there is none
  std::vector<TaskTool> tools;
  uint32_t budget = 0;            ///< uses of all tools together
  std::vector<Expectation> goal;  ///< all of them, at one moment
  std::vector<Answer> stations =
      {};  ///< on the way to the goal: what is said once it was passed, and what holds there
  std::vector<std::string> missed = {};  ///< for each of the goal: what is said of a try that lacked it
  TimeUs within_us = 0;                  ///< virtual time from its beginning
  std::vector<TaskMove> solution;
  std::vector<std::string> hints = {};  ///< told one by one, when somebody asks
  std::string solved = {};  ///< Shown once the goal is reached: why any solution works. May be empty.
  Topics draws = {};
};

/// What a lesson opens with: a short run without a rule, told by one sentence where it ends. Nobody leads at
/// first.
struct LessonHook {
  std::string text;
  std::string answer;  ///< told over the same picture behind the last step
  std::vector<std::string> switches_off;
  std::vector<ScenarioStep> steps;
  Topics draws = {};
  Topics answer_draws = {};
  uint32_t servers = 0;  ///< The size of its cluster; 0: as in the scenario.
};

struct Lesson {
  std::string track;
  uint32_t minutes = 0;
  std::vector<std::string> needs;  ///< ids of lessons
  std::string learnt;              ///< the question that a student can answer now…
  std::string answer;              ///< …and its answer, told at the end
  std::string rule_switch;         ///< "R5.term"; empty: none
  Expectation ends;         ///< what the script ends in without it: a violation, or what then holds at a step
  std::string consequence;  ///< told where it does
  std::optional<LessonHook> hook;
  std::optional<LessonTask> task;
  std::optional<Question> concept_question;
  std::vector<std::string> summary =
      {};  ///< The main points, shown when the lesson ends: at most three lines. May be empty.
  Topics answer_draws = {};
  Topics consequence_draws = {};
  bool tells_story = false;  ///< Its steps were made from the story of one run, and hold only for its seed.
};

struct Scenario {
  std::string id;  ///< file name without extension
  std::string title, summary;
  std::string topic;  ///< the experiments among which it stands on the course map
  std::vector<std::string> protocols;
  TimeUs duration_us = 0;
  std::vector<std::string> switches_off;
  WorldConfig world;  ///< servers, timing, network, clients
  std::vector<ScenarioStep> steps;
  std::vector<Expectation> expectations;
  std::optional<Lesson> lesson;  ///< it keeps the rules of lesson_check.h
  std::optional<RightSide> right;
  std::string edited_source =
      {};  ///< The scenario's TOML text if the user changed its setup or its file, so that links store it.
  bool shows_futures = true;  ///< False: no step or picture is about futures or the shadow log. The run is the same.
  bool states_topics = false;  ///< False: the topics of its pictures come from infer_topics_from_narration().
  std::string logs_warning = {};  ///< The ParsedLogs::warning of its initial logs.
  bool separate_events = true;    ///< False: logical clocks count a receipt and the reply to it as one event.
  bool marks_servers = false;     ///< Its texts mark every server (server_marks.h), so no bare letter is one.
  uint64_t seed = 1;              ///< Used when the user, or a link, gives no seed.
  std::vector<std::string> ambiguous_letters =
      {};  ///< The first few that mark_bare_servers() has left: "Plan B". Not saved.
  std::string letters_warning = {};  ///< About the letters that it may have marked wrongly: "in C". Not saved.
};

/// The view that a step shows, and the future that is selected in it.
struct StepFocus {
  StepView view = StepView::logs;
  std::string future = {};  ///< Empty: none.
  EventName event = {};
};
/// Returns what `steps[position]` shows. A `view` holds until the next one, and a `future` until the next of
/// either.
StepFocus step_focus(const std::vector<ScenarioStep>& steps, size_t position);

/// Reads one condition in the form above, or says in a sentence what is wrong.
Result<Condition> parse_condition(std::string_view text);
/// What `parse_condition` reads back.
std::string format_condition(const Condition& when);
/// Reads one expectation; `election_timeout_us` gives "4 election timeouts" its length. "left", "right",
/// "only left" or "only right" may stand before it.
Result<Expectation> parse_expectation(std::string_view text, TimeUs election_timeout_us);
/// Reads one answer in the form above; its parts stand between bars. Where no run answers, "right" is the
/// middle one.
Result<Answer> parse_answer(std::string_view text, TimeUs election_timeout_us);

/// Reads a scenario. `name` appears in errors: "quorum-loss.toml:12:3: …". Never throws, never crashes; one
/// line.
Result<Scenario> load_scenario(std::string_view toml, std::string_view name);
/// Reads a file that the user has written. It also refuses whatever may run otherwise than it was meant, such as logs with
/// two readings. Links and saved work use load_scenario(), so that they keep their runs.
Result<Scenario> load_scenario_file(std::string_view toml, std::string_view name);

}  // namespace paxoscope
