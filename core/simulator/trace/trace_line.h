// The contents of a trace, as every source reports them and every reader produces them.
// web/docs/traces.md describes the fields.
#pragma once

#include <array>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/epoch.h"
#include "replica/facts.h"
#include "trace/limits.h"
#include "trace/text_pool.h"
#include "view/observation.h"

namespace paxoscope::traces {

inline constexpr uint64_t kFormatVersion = 1;
/// Adds Byzantine servers, and the addresses of twins and clients.
inline constexpr uint64_t kByzantineFormatVersion = 2;
/// Adds shadow entries and the contents of DetailReport.
inline constexpr uint64_t kDetailedFormatVersion = 3;
/// Adds the accepted ballot and the members that a stop-sign names. Every new trace has this version.
inline constexpr uint64_t kAcceptedFormatVersion = 4;
/// The label of a stop-sign that has no label of its own.
inline constexpr char kStopSignLabel[] = "stop-sign";

enum class LineKind : uint8_t {
  start,
  stop,
  resume,
  state,
  send,
  receive,
  drop,
  link,
  write,
  durable,
  timer,
  step,
  ask,
  answer,
  note,
  gap,
  action,     ///< A user's action or a step of a scenario's script.
  event,      ///< A step about which there is nothing else to say.
  late_send,  ///< A send that the watcher got after its receive. It draws no arrow.
  print,      ///< A line that the program printed.
  hold,       ///< The network holds a message back on purpose.
  story,      ///< This step is one of those that prove the violation that follows.
  violation,  ///< The trace's writer has found a failure.
  passed,     ///< The trace's writer has found none.
  byzantine,  ///< The server is Byzantine from here on. From version 2 on.
  other       ///< A kind that this program does not know.
};
enum class StopReason : uint8_t { crash, exit, pause, unreachable };
enum class FailureType : uint8_t { violation, crash, hang, deadlock, stall, limit };
enum class OperationType : uint8_t { get, put, del, append, cas, none, other };

// The names in a trace, in the order of the enumerators.
inline constexpr std::string_view kLineKindNames[] = {
    "start",     "stop",  "resume", "state", "send",      "receive", "drop",     "link",   "write",
    "durable",   "timer", "step",   "ask",   "answer",    "note",    "gap",      "action", "event",
    "late_send", "print", "hold",   "story", "violation", "passed",  "byzantine"};
static_assert(std::size(kLineKindNames) == static_cast<size_t>(LineKind::other));
inline constexpr std::string_view kStopReasonNames[] = {"crash", "exit", "pause", "unreachable"};
inline constexpr std::string_view kFailureTypeNames[] = {"violation", "crash", "hang",
                                                         "deadlock",  "stall", "limit"};
inline constexpr std::string_view kOperationTypeNames[] = {"get", "put",  "del",  "append",
                                                           "cas", "none", "other"};
inline constexpr std::string_view kOperationEndNames[] = {"open", "ok", "failed", "unknown"};
inline constexpr std::string_view kRoleNames[] = {"follower",  "leader",     "old_leader", "candidate",
                                                  "preparing", "recovering", "learner",    "retired"};
inline constexpr std::string_view kFamilyNames[] = {"request",  "reply",     "refusal",
                                                    "decision", "heartbeat", "transfer"};
inline constexpr std::string_view kFutureStateNames[] = {"pending", "accepted", "resolved", "cancelled"};
inline constexpr std::string_view kHandOverNames[] = {
    "none", "preparing", "leading", "awaiting_prepare", "awaiting_sync", "following", "preempted"};

constexpr bool is_send(LineKind kind) {
  return kind == LineKind::send || kind == LineKind::late_send;
}

struct ReportedEntry {
  enum class Kind : uint8_t { unknown, hole, entry };
  Kind kind = Kind::unknown;
  bool stop_sign = false;
  bool decided = false;  ///< It is decided even if it lies after the commit index.
  TextId label = 0;
  TextId id = 0;
  Epoch epoch = {};
  AttemptName shadow = {};
  uint64_t low_water_mark = 0;  ///< It travels with the shadow entry.
  bool operator==(const ReportedEntry&) const = default;
};

inline constexpr ReportedEntry kHole{.kind = ReportedEntry::Kind::hole};

/// What one server knows of the cluster's configurations.
struct MembershipReport {
  ConfigurationId runs = 0, joins = 0;  ///< As in Facts.
  uint32_t quorum = 0;                  ///< How many servers must accept its next entry.
  std::vector<Configuration> configurations = {};
  std::vector<CatchUpPiece> fetching = {};
  ServerSet next = 0;  ///< The members that an accepted stop-sign names.
};

/// A change to one of the server's own futures.
struct FutureReport {
  uint64_t number = 0;  ///< Unique within one start of the server.
  AttemptName attempt = {};
  Epoch ballot = {};
  FutureState state = FutureState::pending;
  LogIndex index = 0;
  TextId label = 0;
  // These three describe a cancellation.
  Epoch ended_by = {};
  TextId rule = 0;
  bool retried = false;
};

/// The keys of `state` that versions 3 and 4 add. A part that is set replaces the previous report of that
/// part.
struct DetailReport {
  std::optional<MembershipReport> membership;
  std::optional<ElectionView> election;
  std::optional<ShadowLogView> shadow_log;  ///< Only its `marks` and `synchronized` are reported.
  std::vector<FutureReport> futures;
  std::optional<Epoch> accepted = {};  ///< The ballot in which the whole log was accepted.

  [[nodiscard]] bool empty() const {
    return !membership && !election && !shadow_log && futures.empty() && !accepted;
  }
};

/// A `state` event. What is unset has not changed.
struct StateReport {
  std::optional<Role> role;
  std::optional<TextId> role_text, activity;
  std::optional<Epoch> promised, leads, disk_promised;
  std::optional<LogIndex> length, decided, snapshot, trimmed, disk_length;
  ServerId voted_for = 0;  ///< Its vote in the term `promised`; 0 if this event reports none.
  LogIndex first = 1;
  std::vector<ReportedEntry> entries;
  bool forgets_undecided = false;  ///< The undecided entries may have been replaced by unknown ones.
  std::vector<std::pair<TextId, ReportedEntry>> registers;  ///< By key. An unknown entry removes the key.
  std::vector<std::pair<TextId, TextId>> fields;            ///< By name. An empty value removes the row.
  bool inferred = false;  ///< It was guessed from messages, so it is drawn but never checked.
  LogIndex removed = 0;   ///< The entries after `length` and up to here are gone, but had to be kept.
  std::shared_ptr<const DetailReport> details = {};
  bool operator==(const StateReport&) const = default;
};

/// What a message relies on its sender having persisted.
struct PersistenceClaim {
  Epoch promises;
  LogIndex acks = 0;
  uint64_t write = 0;
  bool operator==(const PersistenceClaim&) const = default;
};

/// What a message contains, in the words of the program that sent it.
struct MessageReport {
  TextId method = 0;    ///< Its full name, such as "Raft.AppendEntries".
  TextId reply_to = 0;  ///< The id of the request that it answers.
  std::vector<std::pair<TextId, TextId>> fields = {};
  LogIndex first = 0;   ///< The index of the first of `entries`; 0 if the message has no place in the log.
  Epoch previous = {};  ///< The term that it expects at the index before `first`.
  std::vector<ReportedEntry> entries = {};
  bool operator==(const MessageReport&) const = default;
};

/// The keys of `violation` that other events lack. Its check is the line's `name`, and its message the `id`.
struct FailureReport {
  struct Remark {
    TextId field = 0, text = 0;
    bool offending = false;
    bool operator==(const Remark&) const = default;
  };
  FailureType type = FailureType::violation;
  TextId check_name = 0, rule = 0, advice = 0, location = 0, stack = 0, lesson = 0, switch_id = 0;
  std::vector<Remark> remarks = {};
  /// A table of two states. Each row has a name and its two values, and the first row has the headings.
  std::vector<std::array<TextId, 3>> states = {};
  bool operator==(const FailureReport&) const = default;
};

/// The keys of `ask` and `answer` that other events lack.
struct OperationReport {
  OperationType type = OperationType::other;
  OperationEnd end = OperationEnd::ok;
  uint32_t client = 0;
  TextId key = 0, expected = 0, label = 0;
  bool has_value = false;
  bool key_missing = false;  ///< The value is null.
  bool cut = false;
  bool operator==(const OperationReport&) const = default;
};

/// One event. A recording holds millions, so what only a few kinds need is allocated separately.
/// `same_step`, `after_gap`, `quiet`, `violation`, `file` and `file_line` are a reader's, and are not
/// written.
struct TraceLine {
  LineKind kind = LineKind::other;
  MessageFamily family = MessageFamily::request;
  StopReason why = StopReason::crash;
  bool up : 1 = true;              ///< link
  bool states_family : 1 = false;  ///< If false, `family` is guessed from the name.
  bool reasons : 1 = false;        ///< A note that stands under its step's title.
  bool same_step = false;  ///< It belongs to the previous line's step, or to event 0 if it is the first.
  bool after_gap = false;  ///< Lines of this server are missing before it.
  bool quiet = false;      ///< Stepping by changes skips it.
  bool violation = false;  ///< A note in which the simulator reports that the invariant `name` is violated.
  ServerId server = 0;
  ServerId peer = 0;       ///< The other end of a message or link.
  uint32_t file = 0;       ///< Position among the files that were read.
  uint32_t file_line = 0;  ///< Counted from 1.
  TimeUs time_us = 0;      ///< On its part's clock.
  TextId title = 0;
  TextId id = 0;        ///< Identifies the message or operation.
  TextId name = 0;      ///< The name of the message, timer, rule, check, operation type or unknown kind.
  TextId text = 0;      ///< A value, a sentence, a printed line, an applied command or an address.
  uint64_t number = 0;  ///< A write's number or the applied index.
  Epoch epoch;
  std::unique_ptr<StateReport> state;
  std::unique_ptr<PersistenceClaim> claim;
  std::unique_ptr<OperationReport> operation;
  std::unique_ptr<MessageReport> message = {};
  std::unique_ptr<FailureReport> failure = {};
};

/// The rules that the traced protocol promises to keep, beyond those of every replicated log.
struct TraceRules {
  bool one_vote = false;          ///< A server votes for one candidate in a term.
  bool complete_leaders = false;  ///< A leader has all entries of earlier terms that are committed.
  bool raft_log = false;          ///< An entry keeps the term in which a leader created it.
};

/// Describes the test that wrote a trace and judged its run.
struct TestReport {
  TextId program = 0, seed = 0, replay = 0, provenance = 0;
  bool operator==(const TestReport&) const = default;
};

struct TraceHeader {
  TextId protocol = 0, title = 0, clock = 0, directory = 0;
  ServerSet servers = 0;
  std::vector<std::pair<ServerId, TextId>> addresses;
  ServerId server = 0;  ///< The one server that wrote this part, or 0.
  uint64_t incarnation = 0;
  std::optional<TimeUs> utc_us, time_us;
  TraceRules rules;
  bool terms = false;
  bool states_terms = false;  ///< If false, `terms` is the protocol's default.
  bool complete = false;
  std::vector<std::pair<ServerId, TextId>> names = {};  ///< What the program calls its servers.
  std::optional<TestReport> test = {};
  uint64_t version = kAcceptedFormatVersion;
  bool repeats_ids = false;  ///< Messages with equal contents have the same ID.
};

/// A header and the lines that follow it, in the order in which they happened.
struct TracePart {
  TraceHeader header;
  std::vector<TraceLine> lines;
};

}  // namespace paxoscope::traces
