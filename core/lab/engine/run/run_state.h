// The part of a run that is a value: world, checks, script and achievements at one moment; and how it moves on by one
// event. Everything here is copied into checkpoints.
#pragma once

#include <array>
#include <vector>

#include "check/checker.h"
#include "check/chosen.h"
#include "engine/run/director.h"
#include "engine/run/properties/claim_check.h"
#include "engine/run/properties/downtime.h"
#include "engine/run/properties/entry_authors.h"
#include "engine/run/event_text.h"
#include "engine/run/properties/progress.h"
#include "engine/run/run_types.h"
#include "engine/run/timeline_builder.h"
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
  kFlagHeld = 128,  ///< A message began to wait in a traitor's tray.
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
  DetectorOutput detector = {};
};

struct RunState {
  /// `plays`: whose actions of the script are done. `explains` is as in World.
  RunState(const Protocol<Command>& protocol, const Scenario& scenario, const SwitchSet& switches, uint64_t seed, Side plays,
           bool explains = true);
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
  DowntimeMeter downtime;
  std::vector<KnownServer> known;  ///< position = World::hosts()
  uint64_t settled = 0;            ///< futures, so far
  EntryAuthors authors;
  uint64_t peer_messages = 0;      ///< Sent so far from one server to another, apart from heartbeats.
};

/// Listens to a world while an event is played: for the script always, for the timeline and for a full description of
/// the event if they are given.
class RunRecorder final : public Recorder {
 public:
  RunRecorder(const Protocol<Command>& protocol, Director& director, TimelineBuilder* timeline, EventParts* parts, Recorder* listener = nullptr)
      : protocol_(protocol), director_(director), timeline_(timeline), parts_(parts), listener_(listener) {}

  void event_begins(const EventInfo& info) override;
  void sent(const FlightInfo& flight, const Envelope& message) override;
  void delivered(const FlightInfo& flight) override;
  void lost(const FlightInfo& flight, bool by_person) override;
  void held(const FlightInfo& flight, const Envelope& message) override;
  void withheld(const FlightInfo& flight) override;
  void released(const FlightInfo& flight, const Envelope& message) override;
  void noted(const std::vector<Note>& notes) override;

  const EventInfo& info() const { return info_; }
  TimelineBuilder* timeline() const { return timeline_; }
  /// The next event is only a moment to stand at: its action changes nothing.
  void expect_moment() { moment_ = true; }
  bool moment() const { return moment_; }
  /// Returns how many messages of this event count towards RunState::peer_messages.
  uint32_t peer_messages() const { return peer_messages_; }
  /// Returns whether a message began to wait in a traitor's tray.
  bool filled_tray() const { return newly_waiting_ != 0; }
  /// Something beyond heartbeats happened.
  bool busy() const {
    return busy_ || (!moment_ && info_.kind != EventKind::delivery && info_.kind != EventKind::timer);
  }

 private:
  void count(const FlightInfo& flight, const MessageLabel& label);

  const Protocol<Command>& protocol_;
  Director& director_;
  TimelineBuilder* timeline_;
  EventParts* parts_;
  Recorder* listener_;
  EventInfo info_;
  bool busy_ = false;
  bool moment_ = false;
  uint32_t newly_waiting_ = 0;
  uint64_t last_held_ = 0;  ///< The ID of the last message that this event has put into the tray.
  uint32_t peer_messages_ = 0;
};

/// Plays the world's next event. False: there is none.
bool step_world(RunState& state, RunRecorder& recorder);
/// World::perform.
Result<void> act_on_world(RunState& state, const Action& action, RunRecorder& recorder, EventKind kind);
inline bool holds(const StateClaim& claim, const RunState& state) { return holds(claim, state.world, state.chosen, state.progress); }
inline std::string log_text(const RunState& state, ServerId server) { return log_text(state.world, server); }
/// Returns whether `action` is reported to Progress::disturb().
bool is_disturbance(const Action& action);
/// An action that leaves everything as it is: an event of its own, at a time at which nothing else may happen.
Action idle_action(const World& world);
/// Plays it.
void stand_still(RunState& state, RunRecorder& recorder);
/// Brings checks, script and achievements up to the event that was just played. Returns EventFlag bits.
uint8_t after_event(RunState& state, const RunRecorder& recorder);
/// Reaches the steps of the script whose time has come. Returns EventFlag bits.
uint8_t after_steps(RunState& state, const Scenario& scenario, size_t reached_before, TimelineBuilder* timeline);

}  // namespace paxoscope
