// The part of a run that is a value: world, checks, script and achievements at one moment; and how it moves on by one
// event. Everything here is copied into checkpoints.
#pragma once

#include <array>
#include <vector>

#include "check/checker.h"
#include "check/chosen.h"
#include "scenarios/run/director.h"
#include "scenarios/run/analysis/claim_check.h"
#include "scenarios/run/analysis/entry_authors.h"
#include "scenarios/run/event_text.h"
#include "scenarios/run/analysis/progress.h"
#include "scenarios/run/run_types.h"
#include "scenarios/run/timeline_builder.h"
#include "world/world.h"

namespace paxoscope {

/// What an event was good for: which step units stop at it.
enum EventFlag : uint8_t {
  kFlagDelivery = 1,
  kFlagChange = 2,
  kFlagDecided = 4,
  kFlagLeader = 8,
  kFlagNarration = 16,
  kFlagViolation = 32,
  kFlagSettled = 64,
};

/// What was last seen of a server, to notice changes.
struct KnownServer {
  Epoch promised;
  Epoch leads;
  LogIndex decided = 0;
  ConfigurationId runs = 0;
  ServerStatus status = ServerStatus::up;
  ConfigurationId ran = 0;             ///< the newest it was a member of; 0: none now
  std::array<LaneChange, 3> lane = {}; ///< by LaneKind
};

struct RunState {
  /// `plays`: whose actions of the script are done.
  RunState(const Protocol<Command>& protocol, const Scenario& scenario, const SwitchSet& switches, uint64_t seed, Side plays);
  // Copied in many places, so compiled in one.
  RunState(const RunState&);
  RunState(RunState&&) noexcept;
  RunState& operator=(RunState&&) noexcept;
  ~RunState();

  World world;
  Checker checker;
  ChosenLog chosen;
  Director director;
  Progress progress;
  std::vector<KnownServer> known;  ///< position = World::hosts()
  uint64_t settled = 0;            ///< futures, so far
  EntryAuthors authors;
};

/// Listens to a world while an event is played: for the script always, for the timeline and for a full description of
/// the event if they are given.
class RunRecorder final : public Recorder {
 public:
  RunRecorder(const Protocol<Command>& protocol, Director& director, TimelineBuilder* timeline, EventParts* parts)
      : protocol_(protocol), director_(director), timeline_(timeline), parts_(parts) {}

  void event_begins(const EventInfo& info) override;
  void sent(const FlightInfo& flight, const Envelope& message) override;
  void delivered(const FlightInfo& flight) override;
  void lost(const FlightInfo& flight, bool by_person) override;
  void noted(const std::vector<Note>& notes) override;

  const EventInfo& info() const { return info_; }
  TimelineBuilder* timeline() const { return timeline_; }
  /// The next event is only a moment to stand at: its action changes nothing.
  void expect_moment() { moment_ = true; }
  bool moment() const { return moment_; }
  /// Something beyond heartbeats happened.
  bool busy() const {
    return busy_ || (!moment_ && info_.kind != EventKind::delivery && info_.kind != EventKind::timer);
  }

 private:
  const Protocol<Command>& protocol_;
  Director& director_;
  TimelineBuilder* timeline_;
  EventParts* parts_;
  EventInfo info_;
  bool busy_ = false;
  bool moment_ = false;
};

/// Plays the world's next event. False: there is none.
bool step_world(RunState& state, RunRecorder& recorder);
/// World::perform.
Result<void> act_on_world(RunState& state, const Action& action, RunRecorder& recorder, EventKind kind);
inline bool holds(const StateClaim& claim, const RunState& state) { return holds(claim, state.world, state.chosen, state.progress); }
inline std::string log_text(const RunState& state, ServerId server) { return log_text(state.world, server); }
/// An action that leaves everything as it is: an event of its own, at a time at which nothing else may happen.
Action idle_action(const World& world);
/// Plays it.
void stand_still(RunState& state, RunRecorder& recorder);
/// Brings checks, script and achievements up to the event that was just played. Returns EventFlag bits.
uint8_t after_event(RunState& state, const RunRecorder& recorder);
/// Reaches the steps of the script whose time has come. Returns EventFlag bits.
uint8_t after_steps(RunState& state, const Scenario& scenario, size_t reached_before, TimelineBuilder* timeline);

}  // namespace paxoscope
