// One run of a scenario, whatever the protocol: step, seek, act, observe. The command, the bindings and the screen
// all drive this class. Scenario + seed + switches + journal determine every state (state_hash proves it).
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "explore/situation.h"
#include "scenarios/run/expectations.h"
#include "scenarios/run/run_state.h"
#include "scenarios/run/run_types.h"
#include "view/line_recorder.h"

namespace paxoscope {

/// A run ends after so many events, whatever its scenario says.
inline constexpr uint64_t kMaxRunEvents = 500'000;

class Run {
 public:
  /// Starts at event 0. Fails with a sentence for an unknown protocol or switch.
  static Result<std::unique_ptr<Run>> create(const Scenario& scenario, const RunOptions& options);
  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;

  // --- time. Each returns false when nothing moved (start or end of the run, or a violation paused it).
  bool step(const Stop& to) { return beside_ ? step_both(to) : step_alone(to); }
  bool step_back(const Stop& to) { return beside_ ? step_back_both(to) : step_back_alone(to); }
  /// Plays until virtual time `until_us` (events at exactly that time included).
  bool run_until(TimeUs until_us) { return beside_ ? run_both(until_us) : run_alone(until_us); }
  /// Goes to an event that was computed already, or computes on to it.
  bool seek(uint64_t event);
  /// Goes to the last event at or before this time (forward: as run_until).
  bool seek_time(TimeUs time_us) { return beside_ ? seek_both(time_us) : seek_alone(time_us); }
  /// To the scenario's end (`Scenario::duration_us`).
  bool run_to_end() { return run_until(scenario_.duration_us); }
  /// From now on whatever runs on pauses at events that meet one of these, as it does at a violation.
  void pause_at(std::vector<Stop> stops) {
    if (beside_) beside_->pause_at(stops);
    pauses_ = std::move(stops);
  }
  /// True when the present event meets one of them.
  bool at_pause() const { return pauses(event()) || (beside_ && beside_->at_pause()); }
  /// Returns whether `event`, which must have been computed, meets `stop`.
  bool meets(const Stop& stop, uint64_t event) const;
  /// Executes the present event once more on a copy, and calls `before` immediately before it. The run does not change.
  void repeat_event(const std::function<void()>& before) const;

  uint64_t event() const { return now_.world.event(); }
  TimeUs now_us() const { return beside_ ? std::max(own_us(), beside_->own_us()) : own_us(); }
  /// When the scenario ends, us.
  TimeUs end_us() const { return scenario_.duration_us; }
  /// True when a violation was found at or before this moment.
  bool violated() const { return now_.checker.violated() || (beside_ && beside_->violated()); }

  // --- side by side (run_beside.cpp). Events, branches and what is observed stay those of this run, the left one; whoever
  // moves it or acts on it moves both, or acts on both at the same time.
  /// Has another run of the scenario stand on the right, at the same moment and with the same actions.
  Result<void> stand_beside(const RightSide& right);
  void stand_alone() { beside_.reset(); }
  /// Null: it is alone.
  const Run* beside() const { return beside_.get(); }

  // --- acting. In the past it starts a new branch: what came after stays in the branch that was left.
  Result<void> perform(const Action& action) { return perform_at(action, now_us()); }
  /// Lets time pass until `at_us` first, but not beyond the next event. An earlier time means now.
  Result<void> perform(const Action& action, TimeUs at_us) { return perform_at(action, std::max(at_us, now_us())); }
  bool can_undo() const { return !journal_.empty() || undo_restores_rules(); }
  /// Takes the present branch's last action back; a branch that has no other ends, and the one it left is present again.
  bool undo();
  /// The first is "main".
  const std::vector<Branch>& branches() const { return branches_; }
  size_t branch() const { return branch_; }
  /// Shows another branch where it was left. False: there is none, or it is present already.
  bool go_to_branch(size_t branch);
  /// Main stays. Deleting the present one goes to the one it left.
  bool delete_branch(size_t branch);
  /// Cut to kMaxBranchName; an empty name changes nothing.
  void name_branch(size_t branch, std::string_view name);
  /// Adopts the branches() of an earlier run of this scenario, whose branch `present` has this run's journal and rules.
  /// Returns false, and changes nothing, if they are not valid here.
  bool restore_branches(std::vector<Branch> branches, size_t present);
  const std::vector<JournalEntry>& journal() const { return journal_; }
  /// What becomes of an action that cannot be done where it stands.
  enum class Misfit : uint8_t { is_error, ends_journal };
  /// Replaces the journal and starts again at event 0 (permalinks). An error changes nothing.
  Result<void> load_journal(std::vector<JournalEntry> journal, Misfit misfit = Misfit::is_error);
  /// Repeats the actions of `source`'s current branch in this run, which must be fresh, each at the same simulated time,
  /// and then moves to `source`'s present time. The runs may differ in protocol and size. Returns the actions that
  /// could not be applied here. `source` is computed up to its last action but stays where it is.
  std::vector<SkippedAction> replay_actions_of(Run& source);
  /// Replays the run up to the present time on a new branch called `name`, with `switches_off` in place of
  /// options().switches_off. Returns the actions that could not be repeated. An error changes nothing.
  Result<std::vector<SkippedAction>> branch_with_rules(std::vector<std::string> switches_off, std::string_view name);

  // --- looking
  Observation observe(const LogWindow& window) const;
  /// Returns the lowest index at which two servers hold different entries, or 0. See first_log_conflict().
  LogIndex first_conflict() const;
  /// Returns the pseudo-code of this run's protocol.
  const PseudoCode& pseudo_code() const;
  /// Returns the pseudo-code lines that the present event executed, in order; there are none at event 0.
  /// The result is valid until the run moves or is asked about another event.
  const std::vector<ExecutedLine>& executed_lines() const { return executed_lines(event()); }
  /// As above, for any event up to `timeline().last_event`. Consecutive events are the cheapest to ask for.
  const std::vector<ExecutedLine>& executed_lines(uint64_t event) const;
  const Timeline& timeline() const { return timeline_.timeline(); }
  std::vector<LessonStep> lesson() const;
  /// Which answers of the question of `lesson()[step]` are right: found by playing a copy of the run on to where it is
  /// judged. Those whose expectation holds; if none does, those without one. Empty: nothing is asked there, the step was
  /// not reached, or no answer holds.
  std::vector<size_t> right_answers(size_t step) const;
  /// The first of them.
  std::optional<size_t> right_answer(size_t step) const {
    const std::vector<size_t> right = right_answers(step);
    return right.empty() ? std::nullopt : std::optional<size_t>(right.front());
  }
  /// Whether this holds now, on the sides that it speaks of.
  bool shows(const Expectation& claim) const;
  /// The terms of its entries, with a bar behind those that it knows to be committed: "112|2".
  std::string log_text(ServerId server) const { return paxoscope::log_text(now_, server); }
  /// The first event from `from` to `to` at which all of these hold; found in a copy.
  std::optional<uint64_t> first_event(const std::vector<Expectation>& claims, uint64_t from, uint64_t to) const;
  /// Soonest first; what cannot happen as things are comes last.
  std::vector<PendingItem> pending() const;
  /// Of both sides, those of this one first.
  std::vector<Violation> violations() const;
  std::vector<ExpectationResult> expectations() const;
  RunSummary summary() const;
  /// Every client operation up to the present moment.
  const History& history() const { return now_.world.history(); }
  uint64_t state_hash() const { return now_.world.state_hash(); }
  /// The present moment, for searches that go on from it.
  Situation situation() const { return {now_.world, now_.checker, now_.chosen}; }
  /// All that was done in the computed run, in order; found by playing it again.
  std::vector<PerformedAction> deeds() const;
  const Scenario& scenario() const { return scenario_; }
  const RunOptions& options() const { return options_; }

 private:
  using State = RunState;
  /// Everything known of one event and the moment before it.
  struct Detail {
    uint64_t event = 0;
    std::optional<State> before = {};  ///< none for event 0
    EventParts parts = {};
  };
  /// An event that was replayed with tracing on, and the state after it.
  struct TracedEvent {
    State state;
    std::vector<ExecutedLine> lines;
  };
  static constexpr size_t kMaxCheckpoints = 200;
  static constexpr uint64_t kFirstInterval = 32;

  Run(const Protocol<Command>& protocol, const Scenario& scenario, const RunOptions& options, const SwitchSet& switches)
      : protocol_(protocol), scenario_(scenario), options_(options), switches_(switches), now_(fresh_state()) {
    start();
  }
  State fresh_state() const { return State(protocol_, scenario_, switches_, options_.seed, options_.plays); }
  /// Everything computed is dropped; event 0.
  void start();

  // --- moving on by one event
  /// Plays the next event: the journal's, the script's or the world's. False at the end of the run.
  bool play(State& state, TimelineBuilder* timeline, EventParts* parts, uint8_t* flags) const;
  bool play_script(State& state, TimeUs limit_us, RunRecorder& recorder) const;
  RunRecorder recorder_for(State& state, TimelineBuilder* timeline, EventParts* parts) const {
    return RunRecorder(protocol_, state.director, timeline, parts);
  }
  /// Lets time pass up to that of the entry, but not beyond what happens next.
  void wait_for(State& state, const JournalEntry& entry) const;
  /// Whether the action can be done; the state stays as it is.
  Result<void> try_action(const State& state, const JournalEntry& entry) const;
  const JournalEntry* journal_entry(uint64_t after_event) const;

  // --- the computed part: events 0..tip_event()
  uint64_t tip_event() const { return flags_.size() - 1; }
  State& tip() { return tip_ ? *tip_ : now_; }
  const State& tip() const { return tip_ ? *tip_ : now_; }
  /// Computes one more event. False at the end.
  bool extend();
  /// Computes the run up to its last action, so that every action has a time. The present moment does not change.
  void compute_journal();
  void remember(const State& state);
  /// Drops what comes after `event`, which must be the present one.
  void truncate_to_now();
  const State& checkpoint_before(uint64_t event) const;
  State state_at(uint64_t event) const;
  void go_to(uint64_t event);
  bool violation_at(uint64_t event) const { return (flags_[event] & kFlagViolation) != 0; }
  bool violates(std::string_view check_id, uint64_t event) const;
  bool executes(std::string_view line_id, uint64_t event) const;
  bool pauses(uint64_t event) const {
    return std::any_of(pauses_.begin(), pauses_.end(), [&](const Stop& stop) { return meets(stop, event); });
  }

  // --- one side (run_playing.cpp)
  TimeUs own_us() const { return now_.world.now_us(); }
  bool step_alone(const Stop& to);
  bool step_back_alone(const Stop& to);
  bool run_alone(TimeUs until_us);
  bool seek_alone(TimeUs time_us);
  Result<void> perform_at(const Action& action, TimeUs at_us);

  // --- both sides (run_beside.cpp)
  using TimedAction = std::pair<TimeUs, Action>;  ///< what a person did, and when
  void catch_up(TimeUs time_us);
  bool step_both(const Stop& to);
  bool step_back_both(const Stop& to);
  bool run_both(TimeUs until_us);
  bool seek_both(TimeUs time_us);
  std::vector<TimedAction> actions_for_other_side() const;
  std::optional<Action> for_other_side(const JournalEntry& entry) const;
  /// The right side does what was done on the left, and stands at the same moment.
  void follow();
  void follow_clock();

  // --- branches (run_acting.cpp)
  /// Writes down where the present branch is left.
  void leave_branch();
  /// Goes on with another journal, computed up to `last_event`, at `event`. What both have in common stays.
  void take_journal(std::vector<JournalEntry> journal, uint64_t last_event, uint64_t event);
  void remove_branch(size_t branch);
  /// Returns whether the present branch differs from its parent by its rules, and has no later action of its own.
  bool undo_restores_rules() const;
  /// Starts again at event 0 if `switches_off`, which must be valid, differs from the present rules.
  void take_rules(const std::vector<std::string>& switches_off);

  // --- describing
  const Detail& detail() const;
  void name_clients(Detail& detail) const;
  void mark_changes(Observation& seen, const Observation& before) const;
  void mark_lost(Observation& seen) const;
  uint64_t cause_of_timer(const EventParts& parts, std::string* text) const;
  uint64_t cause_of_restarted_timer(const EventParts& parts, const Observation& before, std::string* text) const;
  /// By answer: whether its expectation holds on this side where it is judged.
  std::vector<bool> answers_held(size_t step) const;
  bool on_sides(Side side, bool here, bool there) const;
  bool at_end() const;
  RunFacts facts() const { return facts_of(now_, at_end()); }
  RunFacts facts_of(const State& state, bool at_end) const;

  const Protocol<Command>& protocol_;
  const Scenario scenario_;
  RunOptions options_;
  SwitchSet switches_;
  State now_;
  std::optional<State> tip_;  ///< the state at tip_event(), when that is not the present moment
  bool ended_ = false;        ///< nothing comes after tip_event()
  std::vector<uint8_t> flags_;  ///< [event]: EventFlag bits
  TimelineBuilder timeline_;
  std::vector<State> checkpoints_;  ///< ascending by event; the first is event 0
  uint64_t interval_ = kFirstInterval;
  std::vector<JournalEntry> journal_;
  std::vector<Branch> branches_ = {Branch{"main"}};
  size_t branch_ = 0;
  std::vector<Stop> pauses_;
  std::optional<State> previous_;  ///< the moment before the last single event: saves a replay
  mutable std::optional<Detail> detail_;
  mutable std::optional<TracedEvent> traced_;
  mutable std::map<uint64_t, ServerView> before_crash_;  ///< [the event of a crash]: the server just before it
  mutable std::optional<PseudoCode> pseudo_code_;
  std::unique_ptr<Run> beside_;     ///< on the right; null: nothing
  std::vector<TimedAction> done_beside_;   ///< there, of what was done here
};

/// Protocol ids that `Run::create` accepts, in display order.
std::vector<std::string> known_protocols();

}  // namespace paxoscope
