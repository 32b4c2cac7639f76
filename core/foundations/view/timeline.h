// The run as a space-time diagram: everything that has happened so far, for drawing. Grows while a run plays; when a
// person acts in the past, what came after is dropped.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "view/observation.h"

namespace paxoscope {

/// `unknown` occurs only in a recording that lacks the receiver's trace for that time.
enum class MessageFate : uint8_t { flying, delivered, lost, dropped, unknown };

/// One message from send to end.
struct ArrowRecord {
  uint64_t message_id = 0;
  ServerId from = 0;
  ServerId to = 0;
  MessageFamily family = MessageFamily::request;
  MessageFate fate = MessageFate::flying;
  std::string name;  ///< shared wording with MessageView::name
  Epoch epoch;
  TimeUs sent_us = 0;
  TimeUs end_us = 0;  ///< delivery or loss; the planned delivery while flying
  uint64_t sent_event = 0;
  uint64_t end_event = 0;  ///< 0 while flying
  const char* type = nullptr;  ///< Logic reads this ID, with type_of(), and never `name`.
  MessageTraits traits = {};
  MessageBrief brief = {};     ///< brief_text() in view/message_text.h turns it into text.
  bool held = false;           ///< The network held it back on purpose.
  LieKind lie = LieKind::none;  ///< How its Byzantine sender altered it.
  TrayState tray = TrayState::sent;  ///< If it is waiting or withheld, it has not left its sender, and `end_us` equals `sent_us`.
  MessageSlot slot = {};
  uint64_t released_event = 0;  ///< The event that sent it from the tray or altered it; 0 if none did.
  uint64_t copy_of = 0;         ///< If it is a duplicate that was made in transit, the ID of the message that was really sent.
};

/// A server leads with a ballot, or asks for it, from `from_us` until `to_us` (or still: `to_us` < 0).
struct LeaderSpan {
  ServerId server = 0;
  Epoch epoch;
  TimeUs from_us = 0;
  TimeUs to_us = -1;
  bool has_followers = false;  ///< a quorum promised; without it the server is a candidate
  uint64_t from_event = 0;     ///< These three order what happens at one instant; 0 if the source does not say.
  uint64_t elected_event = 0;  ///< Valid if `has_followers`.
  uint64_t to_event = 0;       ///< Valid unless `to_us` is negative.
};

/// The lane's colour: the ballot promised from `from_us` on.
struct EpochChange {
  ServerId server = 0;
  TimeUs from_us = 0;
  Epoch epoch;
  uint64_t from_event = 0;
};

struct DownSpan {
  ServerId server = 0;
  TimeUs from_us = 0;
  TimeUs to_us = -1;
  bool paused = false;
  bool state_lost = false;
  uint64_t from_event = 0;
  uint64_t to_event = 0;  ///< Valid unless `to_us` is negative.
};

/// A time during which links were cut; `label` says how.
struct CutSpan {
  TimeUs from_us = 0;
  TimeUs to_us = -1;
  std::string label;
  uint64_t from_event = 0;
  uint64_t to_event = 0;  ///< Valid unless `to_us` is negative.
};

/// What a lane says besides the promised ballot.
enum class LaneKind : uint8_t {
  own_ballot,  ///< the ballot it would lead with
  leader,      ///< the ballot of the leader it follows (none: it knows no leader)
  membership,
};

enum class Membership : uint8_t { member, spare, joining, retired };

/// From `from_us` on this holds for a server, until its next change of the same kind.
struct LaneChange {
  ServerId server = 0;
  TimeUs from_us = 0;
  LaneKind kind = LaneKind::membership;
  Epoch epoch = {};  ///< membership: only its configuration counts, the one it runs or joins
  Membership membership = Membership::member;

  bool same_as(const LaneChange& other) const { return epoch == other.epoch && membership == other.membership; }
};

/// stop_sign: `server` decided it; configuration: `server` is the first that runs it.
enum class MarkKind : uint8_t { action, narration, leader_change, violation, stop_sign, decided, configuration };

struct MarkRecord {
  MarkKind kind = MarkKind::action;
  TimeUs time_us = 0;
  uint64_t event = 0;
  ServerId server = 0;
  std::string label;
};

/// How an event came about.
struct OriginRecord {
  EventKind kind = EventKind::initial;
  ServerId server = 0;
  uint64_t message_id = 0;  ///< delivery: what arrived
  uint64_t since_event = 0; ///< disk: the event that began the write; an action that delivers: the one that sent the message; in a recording, also the line that led to a state or a send
};

/// What began at an event that no message brought: a timer, a request, an action.
struct BeginningRecord {
  uint64_t event = 0;
  std::string words;  ///< "k1#12: k1 asks A for x=3"
};

/// What a server's failure detector says from `event` on.
struct DetectorOutput {
  uint64_t event = 0;
  ServerId server = 0;
  bool crashed = false;    ///< The server is down, so it suspects and trusts nobody.
  ServerSet suspects = 0;
  ServerId trusts = 0;     ///< The leader that it has elected, or 0.

  bool same_as(const DetectorOutput& other) const {
    return server == other.server && crashed == other.crashed && suspects == other.suspects && trusts == other.trusts;
  }
};

struct Timeline {
  uint64_t last_event = 0;   ///< the newest event computed so far
  TimeUs last_time_us = 0;
  std::vector<Epoch> epochs;  ///< in order of appearance: position mod 7 picks the colour
  std::vector<ArrowRecord> arrows;  ///< by message id, ascending
  TimeUs longest_flight_us = 2'000'000;  ///< from send to end no arrow takes longer
  std::vector<LeaderSpan> leaders;
  std::vector<EpochChange> lanes;
  std::vector<LaneChange> changes;  ///< by time; one record per change, so as many as things happened
  std::vector<DownSpan> downs;
  std::vector<CutSpan> cuts;
  std::vector<MarkRecord> marks;
  std::vector<TimeUs> event_times_us;  ///< [event number] → time; size = last_event + 1
  std::vector<OriginRecord> origins;   ///< likewise
  std::vector<BeginningRecord> beginnings;  ///< by event
  std::vector<DetectorOutput> detector_outputs = {};  ///< Ascending by event. Only simulated ballot leader election has any.

  /// Position of the epoch in `epochs`, or -1. One without an owner is its leader's, or else a candidate's, of that number.
  int slot_of(const Epoch& epoch) const;
  /// Null: unknown.
  const ArrowRecord* arrow(uint64_t message_id) const;
  /// What began then; "" where a message was the cause.
  const std::string& beginning(uint64_t event) const;
};

/// One step back from an event: `event` sent `message`, or began the write (null) that the step before speaks of.
struct CauseStep {
  uint64_t event = 0;
  const ArrowRecord* message = nullptr;  ///< in the timeline
};
inline constexpr size_t kMaxCauses = 400;
/// The way back from an event to the request, timer or action that began it, nearest first; its last step is that
/// beginning unless there are more than kMaxCauses. Empty: the event is a beginning itself.
std::vector<CauseStep> causes_of(const Timeline& timeline, uint64_t event);

}  // namespace paxoscope
