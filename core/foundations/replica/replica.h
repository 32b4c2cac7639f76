// The one face of all protocols: a server as its host sees it, be that a simulated world or a process. No I/O, no threads,
// no clock. A protocol is a folder with a Replica, a Durable and a Protocol, and a row in protocols.cpp.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.h"
#include "base/result.h"
#include "base/rules.h"
#include "replica/envelope.h"
#include "replica/facts.h"
#include "replica/line_tracer.h"
#include "replica/message_facts.h"
#include "replica/options.h"
#include "replica/protocol_info.h"
#include "storage/entries.h"
#include "storage/state_of.h"

namespace paxoscope {

class ByzantineSupport;  // replica/byzantine_support.h
class Signer;            // replica/signature.h
struct HeldValue;    // view/futures.h
struct LogWindow;    // view/observation.h
struct MessageView;
struct ServerView;
enum class MessageFamily : uint8_t;
template <class T>
struct InitialState;  // replica/initial_state.h

/// What a crash leaves of a server. Copies share structure. T: an entry of the log.
template <class T>
class Durable {
 public:
  using State = typename StateOf<T>::Type;
  struct Snapshot {
    LogIndex index = 0;            ///< 0: there is none
    const State* state = nullptr;  ///< what entries 1..index add up to
  };

  virtual ~Durable() = default;
  virtual std::unique_ptr<Durable> copy() const = 0;
  virtual DiskFacts facts() const = 0;

  /// The entry at `index`; null where there is none, or none any more. No-ops are entries that do nothing.
  virtual const T* at(LogIndex index) const = 0;
  /// Tells entries at the same index apart; 0 where there is none.
  virtual uint64_t identity(LogIndex index) const = 0;
  /// Which proposal entry `index` came from; none where that is not known.
  virtual AttemptName attempt(LogIndex index) const = 0;
  virtual Snapshot snapshot() const = 0;
  virtual AcceptedLog accepted() const = 0;
  /// The term in which entry `index` was created. It is none if the log lacks the entry, or records no terms.
  virtual Epoch created_in(LogIndex) const { return {}; }
  /// The ballot in which entry `index` counts towards a quorum; none: in none. Logs with gaps have one for each.
  virtual Epoch accepted_in(LogIndex index) const {
    const AcceptedLog log = accepted();
    return index <= log.length ? log.ballot : Epoch{};
  }
  /// Those that its log tells of, ascending.
  virtual void configurations(std::vector<Configuration>& out) const = 0;
  /// Without a log: its registers, ascending by key, in place of what `held` had.
  virtual void registers(std::vector<HeldValue>& held) const = 0;

  virtual void describe(const LogWindow& window, ServerView& view) const = 0;
  virtual void add_to(Hasher& hasher) const = 0;
  /// For Protocol::read.
  virtual std::string bytes() const = 0;
  /// Like bytes(), but the entries of the log may be replaced by no-ops, so that a long log costs little.
  virtual std::string outline() const { return bytes(); }
  /// What makes `before`, an earlier moment of the same server, into this one: for apply().
  virtual std::string changes(const Durable& before) const = 0;
  /// Fails with a sentence, and is of no use then, where the bytes are something else.
  virtual Result<void> apply(std::string_view changes) = 0;
  /// Takes over what `other`, a moment of the same server, knows to be decided, as far as the entries are here: for disks that
  /// keep the decided index in a file of its own.
  virtual void learn_decided(const Durable& other) = 0;
  /// A crash without disks (ProtocolTraits::keeps_disks).
  virtual void forget() {}
  /// Returns the quorum sizes that a reconfiguration has chosen for this configuration. A size of 0 is a majority.
  virtual QuorumSizes chosen_quorums(ConfigurationId) const { return {0, 0}; }
};

/// What is known of an own proposal or read. All but `placed` are ends, and `never` is certain.
enum class Fate : uint8_t {
  placed,    ///< it waits in the own log; only told where steps are explained
  decided,
  readable,  ///< the state after `index`, or a later one, answers it
  never,
  unknown,   ///< nobody will say what became of it
};
template <class T>
struct News {
  uint64_t number = 0;         ///< what propose(), read() or reconfigure() gave
  Fate fate = Fate::unknown;
  bool again = false;          ///< never: but proposed anew at once, under the same number
  LogIndex index = 0;
  AttemptName attempt = {};    ///< which entry of the log would be this one; none: it has none
  Epoch ballot = {};           ///< under which it was proposed; none: it never left
  Epoch ended_by = {};         ///< never: what decided that
  const char* reason = "";     ///< never, unknown: "the configuration ended before it was decided"
  WriteStamp stamp = {};       ///< a register: of what was read or written…
  std::optional<T> value = {}; ///< …and what wrote it
  /// With a shadow log: the rule that settled it ("F5"), or the disabled switch that let it end too early ("F5.sync").
  const char* rule = "";
};

/// The timestamp that a register's coordinator has given a client's write. All attempts of the write must share it.
struct ChosenTimestamp {
  uint32_t client = 0;
  uint32_t number = 0;  ///< The client's number for the write.
  WriteStamp stamp = {};
};

/// What a server has to say after an event.
template <class T>
struct Output {
  std::vector<Envelope> messages;  ///< to be sent now: what rests on a write comes after its completed()
  std::vector<News<T>> news;
  std::vector<Note> notes;         ///< which rules moved it; only where steps are explained
  uint64_t write = 0;              ///< the number of the newest write; durable() holds it
  /// The host must pass these to Replica::adopt_timestamp() of each server that has, or later gets, another attempt.
  std::vector<ChosenTimestamp> timestamps = {};

  void clear() {
    messages.clear();
    news.clear();
    notes.clear();
    timestamps.clear();
  }
};

/// A decided part of the log that came from another server, for the state machine only.
template <class T>
struct FetchedEntries {
  LogIndex first = 1;  ///< The index of the first of `entries`.
  Entries<T> entries = {};
  std::shared_ptr<const typename StateOf<T>::Type> state = {};  ///< If not null: the state before index `first`.
};

/// A proposal that an acceptor has accepted but not stored, because it holds one with a higher ballot.
struct UnstoredAcceptance {
  Epoch ballot;
  uint64_t identity = 0;  ///< Of its value, as in Durable::identity().

  auto operator<=>(const UnstoredAcceptance&) const = default;
  void add_to(Hasher& hasher) const { hasher.add(ballot, identity); }
};

enum class Compaction : uint8_t {
  here,        ///< a snapshot takes the entries' place at this server alone
  everywhere,  ///< likewise at all members; it must lead
  trim,        ///< everywhere, and no snapshot takes their place
};

/// The host's order: tick for all the time that has passed; completed; deliver; propose and read; then one take(). Any
/// other order is safe and makes progress too, as long as the host keeps making each of the calls.
template <class T>
class Replica {
 public:
  static constexpr size_t kMostPlaced = 256;  ///< of more proposals that wait it is not told where they are

  virtual ~Replica() = default;
  virtual std::unique_ptr<Replica> copy() const = 0;
  virtual void tick(uint32_t ticks) = 0;
  /// The disk holds this write and all before it.
  virtual void completed(uint64_t write) = 0;
  virtual void deliver(const Envelope& message) = 0;
  /// The proposal's number, ≥ 1; refused: it never takes effect.
  virtual Result<uint64_t> propose(const T& entry) = 0;
  /// Adds to `out`.
  virtual void take(Output<T>& out) = 0;

  /// Valid until the next call that changes something.
  virtual const Durable<T>& durable() const = 0;
  virtual Facts facts() const = 0;
  virtual Aims aims() const = 0;
  /// Who had to hold entry `index`; where it is not decided yet: who will have to.
  virtual Quorum quorum(LogIndex index) const = 0;
  virtual void describe(const LogWindow& window, ServerView& view) const = 0;
  /// Hashes the volatile state, completely (base/hash_members.h). The simulator hashes durable() beside it.
  virtual void add_to(Hasher& hasher) const = 0;

  // --- what not every protocol does
  /// The link to `peer` is back after a break.
  virtual void reconnected(ServerId) {}
  /// One of ProtocolInfo::timers fires now.
  virtual void fire(std::string_view) {}
  /// The read's number, ≥ 1.
  virtual Result<uint64_t> read() { return fail("this protocol reads through the log; submit the read as a proposal"); }
  /// `entry` stands in the log where the members change. The value is its number; 0: nobody waits for it.
  virtual Result<uint64_t> reconfigure(const T&, ServerSet, ServerId) { return fail("this protocol does not support reconfiguration"); }
  /// `index` 0: as far as it can.
  virtual Result<void> compact(LogIndex, Compaction) { return fail("this protocol has no log to compact"); }
  /// Changes ReplicaOptions::resubmit while the server runs.
  virtual void set_resubmit(bool) {}
  /// Reports executed pseudo-code lines to `tracer` from here on, in place of Start::lines.
  virtual void trace_lines(LineTracer) {}
  /// Returns the servers that receive the log without a vote, in the newest configuration.
  virtual ServerSet learners() const { return 0; }
  /// At the leader: adds and removes learners until they are exactly these. None of them may be a voter.
  virtual Result<void> set_learners(ServerSet) { return fail("this protocol does not support learners"); }
  /// Makes the next proposal or read start a ballot with this number at once. If it fails, nothing has changed.
  virtual Result<void> choose_ballot(uint32_t) { return fail("only a single-decree Paxos proposer can be given a ballot number"); }
  /// Like reconfigure(), with flexible quorums in the new configuration.
  virtual Result<uint64_t> reconfigure_with_quorums(const T&, ServerSet, ServerId, QuorumSizes) {
    return fail("this protocol uses majorities in every configuration; leave out the quorum sizes");
  }
  /// Tells a leader that its clock has not started, and will stand still for this many ticks. A lease that it gets
  /// meanwhile must be that much shorter.
  virtual void clock_starts_in(uint32_t /*ticks*/) {}
  /// Changes ReplicaOptions::priority while the server runs.
  virtual Result<void> set_priority(uint32_t) { return fail("this protocol has no ballot priorities"); }
  /// A server that reaches the leader only through a relay reports proposals as decided beyond its own log. This asks
  /// for the decided entries after index `applied` and up to `last`, in place of those of an earlier call. Returns true
  /// if take() now has a request to send.
  virtual bool fetch_decided(LogIndex /*applied*/, LogIndex /*last*/) { return false; }
  /// Returns what has arrived for fetch_decided(). It may overlap what is applied, leave a gap, or go beyond `last`.
  virtual std::vector<FetchedEntries<T>> take_fetched() { return {}; }
  /// Returns whether deliver() would use this message's state only for take_fetched() or to pass it on, so that it can
  /// never become the log's base snapshot.
  virtual bool only_relays(const Envelope&) const { return false; }
  /// Adds the oldest kMostPlaced open attempts as `placed` news, with each entry as the `value`. Returns false if the protocol
  /// has no shadow log.
  virtual bool open_attempts(std::vector<News<T>>&) const { return false; }
  /// Makes later writes wait for completed(), as if Start::synchronous had been false. Returns false if it cannot.
  virtual bool defer_writes() { return false; }
  /// Draws its later random timeouts from this seed, in place of Start::seed. Raft also redraws the running one.
  virtual void reseed(uint64_t) {}
  /// Returns the acceptances since it started that count towards a quorum although no disk shows them.
  virtual std::span<const UnstoredAcceptance> unstored_acceptances() const { return {}; }
  /// Makes this server's open attempts of that write finish it with that timestamp. It causes no output.
  virtual void adopt_timestamp(const ChosenTimestamp&) {}
};

struct Start {
  ServerId id = 0;
  ServerSet members = 0;     ///< at first; without `id` it waits to be added
  uint64_t seed = 0;         ///< another one for each start
  bool synchronous = true;   ///< a write is durable at once
  bool explain = false;      ///< notes, and where proposals are placed
  SwitchSet switches = {};
  ReplicaOptions options = {};
  /// How often this server had started when it last lost its disk; 0 if it never did. Its incarnation continues from
  /// there, so that its new proposals and sessions are not mistaken for old ones. Its votes and promises stay lost.
  uint32_t forgotten_starts = 0;
  LineTracer lines = {};  ///< Receives the pseudo-code lines that the server executes, including those of its start.
  const Signer* signer = nullptr;  ///< Its key, which it must copy. Only the simulator supplies one.
};

/// What is said of a message in a timeline: cheap enough for every one.
struct MessageLabel {
  MessageFamily family;
  const char* name;  ///< For display only: "Prepare".
  Epoch epoch;       ///< that colours it; none: neutral
  const char* type = nullptr;  ///< One of ProtocolInfo::message_names. Read it with type_of().
  MessageTraits traits = {};
  LogIndex acknowledged = 0;   ///< With Persisted::entries: the index that it acknowledges.
  MessageBrief brief = {};
  MessageSlot slot = {};
};

/// A row of the table of protocols.
template <class T>
class Protocol {
 public:
  virtual const ProtocolInfo& info() const = 0;
  /// A disk that nothing was written to.
  virtual std::unique_ptr<Durable<T>> empty() const = 0;
  virtual Result<std::unique_ptr<Replica<T>>> start(const Start& start, const Durable<T>& durable) const = 0;
  virtual MessageLabel label(const Envelope& message) const = 0;
  /// Adds the value, fields, summary, detail and fencing epoch. The host has set IDs, times and what label() gives.
  virtual void describe(const Envelope& message, MessageView& view) const = 0;
  virtual void add_to(const Envelope& message, Hasher& hasher) const = 0;
  virtual std::string bytes(const Envelope& message) const = 0;
  /// The state that the message hands over, or names; null: none.
  virtual const typename StateOf<T>::Type* state_in(const Envelope& message) const = 0;
  /// From anybody: fails with a sentence where they do not add up to a message.
  virtual Result<Envelope> read_message(std::string_view bytes) const = 0;
  /// What Durable::bytes gave.
  virtual Result<std::unique_ptr<Durable<T>>> read(std::string_view bytes) const = 0;
  /// Returns a disk that holds the given log, or null if the protocol cannot start from one.
  virtual std::unique_ptr<Durable<T>> preloaded(const InitialState<T>&) const { return nullptr; }
  /// Returns null unless the protocol tolerates Byzantine faults (ProtocolTraits::signs_messages).
  virtual const ByzantineSupport* byzantine() const { return nullptr; }
  /// Returns the first entry in a real server's message that is not a no-op, or null. It lives as long as the message.
  virtual const T* first_entry_in(const Envelope&) const { return nullptr; }

 protected:
  ~Protocol() = default;
};

}  // namespace paxoscope
