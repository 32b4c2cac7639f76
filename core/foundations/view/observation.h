// What a person can see of a world at one moment, in words that fit every protocol. A protocol's adapter fills it;
// views draw it by kind and never include a protocol header. Plain values, no pointers into the world.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"
#include "replica/command.h"
#include "replica/message_facts.h"
#include "replica/protocol_words.h"
#include "view/byzantine_view.h"
#include "view/election.h"
#include "view/shadow_log.h"

namespace paxoscope {

/// "5·A", of a term "5"; from configuration 2 on "c2 1·A"; "–" for none. Colour on screen always means an epoch.
std::string epoch_label(const Epoch& epoch);
/// "A" for 1, "B" for 2…; "–" for 0; "A′" for a twin and "k1" for a client (base/address.h).
std::string server_label(ServerId id);
/// Returns the server's name from `names`, which are those of A, B, C…, or else its label.
std::string server_name(const std::vector<std::string>& names, ServerId id);
struct Observation;
/// Returns the name that the scenario or a recorded program gives the server, or else its letter.
std::string server_name(const Observation& seen, ServerId id);
/// Returns `epoch_label`, with the owner under its name: "5·S1".
std::string epoch_name(const Observation& seen, const Epoch& epoch);
/// "2.340 s"
std::string time_label(TimeUs time_us);

enum class FieldKind : uint8_t { text, epoch, server, servers, index, count, boolean, duration };

/// One typed value; only the member of its kind is meaningful, `text` is always a readable form of it.
struct FieldValue {
  FieldKind kind = FieldKind::text;
  std::string text;
  Epoch epoch;                    ///< kind epoch
  std::vector<ServerId> servers;  ///< kind server (one or none), servers
  int64_t number = 0;             ///< kind index, count, duration (us), boolean (0, 1)

  bool operator==(const FieldValue&) const = default;
};

FieldValue text_value(std::string text);
FieldValue epoch_value(const Epoch& epoch);
FieldValue server_value(ServerId id);
FieldValue servers_value(std::vector<ServerId> ids);
FieldValue index_value(LogIndex index);
FieldValue count_value(int64_t count);
FieldValue boolean_value(bool value);
FieldValue duration_value(TimeUs duration_us);
/// Formats a server, a set of servers or a ballot with `names`. Any other value stays as it is.
FieldValue named_value(FieldValue value, const std::vector<std::string>& names);

/// One named value of a server, a message or a rule note. `old` is set when the last event changed it.
struct Field {
  std::string name;
  FieldValue value;
  std::optional<FieldValue> old = {};
  std::optional<FieldValue> on_disk = {};  ///< what the disk still holds, when it differs
  bool durable = false;  ///< survives a crash
  std::string variable = {};  ///< Its name in the paper and the pseudo-code, if that differs from `name`.
  bool leader_only = false;   ///< Only a leader, proposer or coordinator has it.
  bool optional_on_disk = false;  ///< Volatile in the paper, and stored only as an optimization.
  ServerId peer = 0;          ///< Not 0: the element for this server of the array `variable`.
  std::string id = {};        ///< Stable, unlike `name`, and unique together with `peer`. See view/fields.h.
};

enum class Role : uint8_t { follower, leader, old_leader, candidate, preparing, recovering, learner, retired };
/// A role under its protocol's own name, which is finer than Role. See view/roles.h.
enum class RoleId : uint8_t {
  unknown, down, follower, candidate, pre_candidate, preparing, leader, old_leader, recovering,
  learner, spare, joining, retired, removed,
  primary, next_primary, backup,
  proposer, acceptor, server,
  coordinator, participant, in_doubt, blocked, pre_committed,
};
enum class ServerStatus : uint8_t { up, down, paused };
enum class TimerKind : uint8_t { election, heartbeat, resend };

/// A running timer; `remaining_us` ≤ `period_us`. `id` names it in `fire` actions ("election", "resend"…).
struct TimerView {
  std::string id;
  TimerKind kind = TimerKind::election;
  TimeUs remaining_us = 0;
  TimeUs period_us = 0;
};

enum class FutureState : uint8_t { pending, accepted, resolved, cancelled, unknown };

enum class CellState : uint8_t { accepted, decided, trimmed, snapshot, stop_sign };

/// The label of an entry without a command: it opens a term, or closes a hole.
inline constexpr const char* kEmptyEntry = "no-op";

/// What an entry holds. Only a command's label is data; the other labels are for display.
enum class CellContent : uint8_t {
  command,
  no_op,
  membership,
  placeholder,  ///< A scenario gave only its term, and its command is invented.
};

/// How a server voted on a transaction, in atomic commit.
enum class TransactionVote : uint8_t { none, yes, no };
/// What a server knows of a transaction's outcome, in atomic commit.
enum class TransactionOutcome : uint8_t { undecided, committed, aborted };

/// One entry in a server's log. `epoch` is the ballot under which it was appended.
struct LogCell {
  LogIndex index = 0;
  std::string label;
  Epoch epoch;
  CellState state = CellState::accepted;
  bool durable = true;           ///< false: a crash now would lose it
  bool changed = false;          ///< written or decided by the last event
  bool will_be_overwritten = false;  ///< an outside view: contradicts what is decided
  bool awaited = false;          ///< a future of this very server stands behind it…
  FutureState future = FutureState::pending;  ///< …in this state
  uint64_t attempt_id = 0;       ///< same number for the same proposal in every log; ties views together
  ShadowEntry shadow = {};       ///< None without a shadow log, and once its memory has been released.
  uint64_t low_water_mark = 0;   ///< The proposer's mark that travels with the shadow entry.
  bool cleaned_up = false;       ///< A decided entry carries the proposer's low-water mark past the shadow entry (F8).
  ServerId fetched_from = 0;     ///< Not 0: a joining server got it from this donor, and has not installed it yet.
  CellContent content = CellContent::command;
  TransactionVote vote = TransactionVote::none;
  TransactionOutcome outcome = TransactionOutcome::undecided;
  bool removed = false;          ///< The server has just deleted this entry, although it had to keep it.
  AgreementPhase phase = AgreementPhase::none;  ///< Set only by protocols that collect certificates.
  bool pre_committed = false;    ///< The transaction is undecided, but the server knows that all have voted Yes.
};

/// A register as one server holds it.
struct RegisterCell {
  std::string key;
  std::string value;
  Epoch stamp;           ///< its timestamp and writer
  bool durable = true;   ///< false: a crash now would lose it
  bool changed = false;  ///< stored by the last event
};

enum class RoundPhase : uint8_t {
  waiting,     ///< for its turn
  query,       ///< asks a quorum
  store,       ///< stores a new value on a quorum
  write_back,  ///< stores on a quorum what it has found
};

/// A client's operation at its coordinator, and how far its quorum is.
struct RoundView {
  std::string id;       ///< "k1#3"
  std::string command;  ///< "get x"
  RoundPhase phase = RoundPhase::waiting;
  ServerSet answered = 0;
  uint32_t answers = 0;  ///< as counted
  uint32_t needed = 0;
  std::string value;     ///< query: the newest that was heard of; otherwise what is stored
  Epoch stamp;           ///< of it
  uint64_t attempt_id = 0;
};

/// One piece of a sealed log that a server fetches to join a configuration: entries [from, to).
struct CatchUpPiece {
  LogIndex from = 1;
  LogIndex to = 1;
  ServerId donor = 0;  ///< who gives or gave it (0: nobody asked yet)
  bool done = false;
};

struct ServerView {
  ServerId id = 0;
  ServerStatus status = ServerStatus::up;
  bool state_lost = false;
  Role role = Role::follower;
  std::string role_text;   ///< "Leader", "Old leader", "Follower"…
  std::string activity;    ///< one line under the name: "Leader, gathering promises"
  std::string support;     ///< while it asks the others for something: "2 of 3 votes", of those that it needs
  bool accepts = true;     ///< false: no quorum counts it (Paxos, roles apart)
  bool learns = true;      ///< false: nobody tells it what is decided (likewise)
  Epoch epoch;             ///< the ballot it has promised, or proposes in where it accepts nothing: colours the server
  Epoch leads;             ///< the ballot it leads with, or none
  bool has_quorum_mark = false;  ///< it has counted whom it hears: the next three say so
  bool quorum_connected = false;
  uint32_t heard = 0;      ///< servers heard in the last round, itself included
  uint32_t members = 0;
  LogIndex decided_index = 0;
  LogIndex log_length = 0;
  LogIndex trimmed_to = 0;  ///< entries up to here are gone from the log
  LogIndex snapshot_to = 0; ///< a snapshot stands for the entries up to here (0: none)
  std::vector<TimerView> timers;
  TimeUs clock_offset_us = 0;
  int32_t clock_rate_ppm = 0;
  ConfigurationId configuration = 1;  ///< that it runs; 0: none (spare, joining, retired)
  ConfigurationId joining = 0;        ///< that it fetches the sealed log for; 0: none
  std::vector<CatchUpPiece> catch_up; ///< while joining, in log order
  std::vector<Field> fields;   ///< everything the inspector shows, always in the same order
  std::vector<LogCell> cells;  ///< the requested window of the log, ascending; nothing for an empty place
  std::vector<RegisterCell> registers;  ///< ascending by key, where there is no log
  std::vector<RoundView> rounds;        ///< that it coordinates, in the order in which they came
  ShadowLogView shadow_log = {};              ///< Empty unless Observation::has_shadow_log.
  std::optional<ElectionView> election = {};  ///< Only while it takes part in ballot leader election.
  std::vector<Field> details = {};    ///< Further variables of the paper, which only the inspector shows.
  std::vector<Field> discarded = {};  ///< Fields and details that the last event removed, or that the server lost in its crash.
  RoleId role_id = RoleId::unknown;   ///< What `role_text` displays.
  bool proposes = true;               ///< False for a Paxos server that has no proposer role.
  std::string name = {};              ///< What a recorded program calls this server, such as "S0". Empty: its letter.
  bool inferred = false;              ///< Its state was inferred from its messages, so it may be out of date.
  std::vector<CertificateView> certificates = {};  ///< Ascending by index, then by kind.
  LogIndex low_watermark = 0;
  LogIndex high_watermark = 0;  ///< 0: the protocol has no watermarks.
  /// What the text calls A, B, C…. The host sets them before the protocol describes the server.
  std::vector<std::string> names = {};

  /// The next field. `durable`: a crash leaves it.
  void show(std::string name, FieldValue value, bool durable = false) {
    fields.push_back({std::move(name), named_value(std::move(value), names), {}, {}, durable});
  }
};

/// One directed link.
struct LinkView {
  ServerId from = 0;
  ServerId to = 0;
  bool up = true;
  TimeUs latency_us = 0;
  uint32_t loss_permille = 0;
  bool in_use = false;  ///< a message that is no heartbeat is on it
  bool slow = false;    ///< its latency was raised above the scenario's
  uint32_t duplication_permille = 0;
  TimeUs flap_us = 0;      ///< The length of each outage and each working phase; 0 unless it flaps.
  bool in_outage = false;  ///< It flaps, and loses what is sent now.
};

enum class MessageFamily : uint8_t { request, reply, refusal, decision, heartbeat, transfer };

struct MessageView {
  uint64_t id = 0;  ///< order of creation; names it in actions
  ServerId from = 0;
  ServerId to = 0;
  MessageFamily family = MessageFamily::request;
  std::string name;   ///< "Prepare"
  std::string value;  ///< "5·A", "8–9"
  Epoch epoch;        ///< none: drawn neutral
  TimeUs sent_us = 0;
  TimeUs deliver_us = 0;
  std::vector<uint64_t> attempts = {};  ///< = LogCell::attempt_id of the proposals it carries
  std::vector<Field> fields;
  std::string summary = {};  ///< A label's second line, in which every number has its word: "term 4, entries 3–5".
  std::string detail = {};   ///< A line for lists, without the epoch: "entry 2 (x=1, term 2), after index 1".
  std::string brief = {};    ///< What follows the name on a timeline's arrow ("after 5"), or stands for a reply ("vote").
  bool stale = false;        ///< Its epoch is below its receiver's.
  const char* type = nullptr;  ///< Logic reads this ID, with type_of(), and never `name`.
  MessageTraits traits = {};
  LogIndex acknowledged = 0;   ///< With Persisted::entries: the index that it acknowledges.
  Epoch fencing_epoch = {};    ///< What the receiver compares with its own epoch; none if the message is never stale.
  bool held = false;           ///< The network holds it back on purpose.
  MessageSlot slot = {};
  TrayState tray = TrayState::sent;  ///< If it is waiting or withheld, it has not left its sender, and `deliver_us` means nothing.
  LieKind lie = LieKind::none;       ///< How its Byzantine sender altered it.
  std::vector<std::string> names = {};  ///< As in ServerView.
};

/// Why something changed: the rule, the values it looked at, what caused it.
struct NoteView {
  std::string rule;      ///< "B3"
  ServerId server = 0;
  std::string sentence;  ///< "A raised its ballot to 5·A, because …"
  std::vector<Field> values;
  std::string source;    ///< "Omni-Paxos §5.2"
};

enum class EventKind : uint8_t { initial, delivery, timer, client, disk, action, script };

/// One event of a run. Event 0 is the initial state.
struct EventView {
  uint64_t number = 0;
  TimeUs time_us = 0;
  EventKind kind = EventKind::initial;
  ServerId server = 0;      ///< where it happened (0: the network or a person)
  uint64_t message_id = 0;  ///< delivered message
  bool heartbeat = false;   ///< only liveness chatter: nothing a person follows changed
  std::string title;        ///< "A raises its ballot to 5·A and sends Prepare"
  std::string subtitle;     ///< "Only A reaches every server: 4 links up, 6 cut"
  uint64_t cause_event = 0; ///< the event that sent the message or set the timer (0: none)
  std::string cause_text;   ///< "heartbeat reply from C"
  std::vector<NoteView> notes;
  std::string reasons = {};  ///< One or two sentences under the title, with the values that decided the step.
  std::vector<Field> deciding_values = {};  ///< The named values that the title and the reasons quote.
};

struct Violation {
  std::string check;             ///< "decided-agree"
  std::string text;              ///< a sentence
  std::vector<uint64_t> events;  ///< the events that prove it, ascending; the last is where it showed
};

struct CheckView {
  std::string id;      ///< "decided-agree"
  std::string name;    ///< "Decided logs agree"
  std::string detail;  ///< "5 logs"
  bool holds = true;
  std::string text;    ///< the violation's sentence when it does not hold
  /// The event of that violation, and the index and the entry (as LogCell::attempt_id) that it is about; 0 if there is none.
  uint64_t event = 0;
  LogIndex index = 0;
  uint64_t attempt_id = 0;
};

/// A set of servers that replicate together, as far as any server knows of it.
struct ConfigurationView {
  ConfigurationId id = 1;
  std::vector<ServerId> members;
  bool sealed = false;         ///< its stop-sign is decided
  LogIndex sealed_length = 0;  ///< the stop-sign's index, when sealed
  bool joint = false;          ///< the step between two memberships: majorities of both are needed
  bool committed = true;       ///< some server knows that it cannot be taken back
  std::vector<ServerId> learners = {};  ///< receive the log and have no vote
};

/// A proposal at one server, as that server knows it: what `append` returned.
struct FutureView {
  std::string id;       ///< the operation it serves: "k1#12"; "op#3" for what a person proposed
  std::string command;  ///< "x=3"
  ServerId server = 0;  ///< where it waits
  Epoch epoch;          ///< its attempt's tag; none: not sent yet
  FutureState state = FutureState::pending;  ///< unknown: its server lost it in a crash
  LogIndex index = 0;   ///< accepted, resolved: where
  std::string reason;   ///< beyond state, ballot and index: "ballot 5·A decided a log without it", "forwarded to leader A"
  TimeUs age_us = 0;    ///< until now, or until it was settled
  TimeUs accepted_after_us = -1;  ///< -1: never
  uint64_t attempt_id = 0;        ///< = LogCell::attempt_id
  uint64_t made_event = 0;
  uint64_t settled_event = 0;     ///< 0: not yet
};

/// How a client's operation ended. unknown: it may take effect at any later time, or never.
enum class OperationEnd : uint8_t { open, ok, failed, unknown };

/// A client of the store.
struct ClientView {
  uint32_t number = 0;     ///< k1 = 1
  ServerId server = 0;     ///< that it asks now
  bool gone = false;
  bool open_loop = false;
  TimeUs every_us = 0;     ///< closed loop: from an end to the next operation; open: from one to the next
  std::string mix;         ///< "put 1, get 1"
  uint32_t waiting = 0;    ///< operations without an answer
  ClientProgress progress = {};  ///< Filled only if ByzantineView::is_signed.
  std::array<uint16_t, kOperationKinds> weights = {};  ///< The weights in `mix`, by OperationKind.
};

/// What a client asked and saw, from invocation to response.
struct OperationView {
  std::string id;       ///< "k1#12"
  uint32_t client = 0;  ///< lane: k1 = 1; 0: a person
  uint32_t number = 0;  ///< of this client
  std::string command;  ///< "get x"
  std::string key;      ///< "x"
  std::string result;   ///< ok: "3" for a get, "true" or "false" for a cas, "" for the others
  ServerId server = 0;  ///< asked last
  uint32_t tries = 1;
  OperationEnd end = OperationEnd::open;
  TimeUs invoked_us = 0;
  TimeUs returned_us = -1;  ///< -1: not yet
  uint64_t invoked_event = 0;
  uint64_t returned_event = 0;
  TimeUs point_us = -1;     ///< where it may be taken to have happened; -1: nowhere, or not looked for
  bool cannot_be_ordered = false;  ///< part of what has no order that explains it
  uint64_t attempt_id = 0;  ///< = LogCell::attempt_id of its command
};

/// All operations that wrote or saw one value of a register, as the time between their first response and their last
/// invocation.
struct ZoneView {
  std::string key;
  std::string value;     ///< "": nothing was written
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  uint64_t from_event = 0;
  uint64_t to_event = 0;
  bool held = false;     ///< the response comes first: the register must hold the value all the time
  bool clashes = false;  ///< no order has a place for it: another value must be held then, too
};

/// A server's state machine.
struct StoreView {
  struct Row {
    std::string key;
    std::string value;
    LogIndex index = 0;    ///< the entry that wrote it; 0: not known, it came with a snapshot
    bool changed = false;  ///< by the last event
    std::string old = {};  ///< changed: its value before ("": it was not there)
  };
  ServerId server = 0;
  LogIndex applied = 0;    ///< entries up to here are in it
  std::vector<Row> rows;   ///< ascending by key
};

/// What a quorum has made durable, so that it stays: an entry, or the value of a register. Perhaps no server knows it yet.
struct ChosenView {
  struct Learnt {
    ServerId server = 0;
    TimeUs at_us = 0;
  };
  LogCell cell;              ///< without a log: the value and its timestamp
  std::string key;           ///< of the register
  std::vector<ServerId> by;  ///< who had it at that moment
  Epoch epoch;               ///< the ballot in which they accepted it
  TimeUs at_us = 0;
  uint64_t event = 0;
  std::vector<Learnt> learnt;  ///< who knows it since when, the first first; with a register its first coordinator alone
};

struct ProtocolKind;  // replica/protocol_kind.h

/// The whole picture. Servers ascend by id, so twins come last; links are ordered by (from, to); messages by id.
struct Observation {
  std::string protocol;  ///< "omnipaxos"
  ProtocolWords words;
  bool has_log = true;       ///< false: servers hold registers, and nobody leads
  bool decides_one_value = false;  ///< its log has room for one entry, and nobody leads
  EventView event;
  TimeUs time_us = 0;
  LogIndex window_first = 1;  ///< first log index in every server's `cells`
  std::vector<ServerView> servers;
  std::vector<ConfigurationView> configurations;  ///< ascending; only the last may be running
  std::vector<LinkView> links;
  std::vector<MessageView> messages;
  std::vector<CheckView> checks;
  std::vector<FutureView> futures;        ///< by the order of their making
  std::vector<OperationView> operations;  ///< the history, by invocation
  std::vector<ClientView> clients;        ///< k1 first, those that left included
  std::vector<ZoneView> zones;            ///< without a log: ascending by key, then by time
  LogIndex chosen_length = 0;             ///< what no server needs to know: so many entries are chosen
  std::vector<ChosenView> chosen;         ///< those in the window; without a log one for each register, ascending by key
  std::vector<StoreView> stores;          ///< ascending by server; servers that are down have none
  bool has_shadow_log = false;
  bool has_ballot_election = false;
  bool retries = true;                 ///< With a shadow log: a cancelled proposal is proposed again automatically.
  std::vector<FutureLife> lives = {};  ///< Of the open futures and the latest settled ones, oldest first.
  const ProtocolKind* kind = nullptr;  ///< Null if the protocol names none; read it with kind_of() (kinds/kinds.h).
  ByzantineView byzantine = {};
  std::vector<std::string> names = {};  ///< What the scenario calls A, B, C…; read it with server_name().
};

/// "sealed", "running", "joint, not committed": how a configuration stands.
std::string configuration_words(const Observation& seen, const ConfigurationView& configuration);
/// Calls servers learners that others have made learners, though they have not heard of it yet.
void name_learners(Observation& seen);

/// Which part of the logs to describe: [first, first + count).
struct LogWindow {
  LogIndex first = 1;
  uint32_t count = 16;
};

}  // namespace paxoscope
