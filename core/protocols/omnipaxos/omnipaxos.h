// OmniPaxos: ballot leader election and Sequence Paxos behind one interface. Pure: the host passes messages, time and
// durable writes in, and takes messages and decided entries out. The same code runs simulated and over a real network.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "base/text.h"
#include "omnipaxos/election/ballot_leader_election.h"
#include "omnipaxos/library/custom_sequence.h"
#include "omnipaxos/library/decided_entry.h"
#include "omnipaxos/election/election_bridge.h"
#include "omnipaxos/library/log_entry.h"
#include "omnipaxos/library/progress_logger.h"
#include "omnipaxos/sequence_paxos/sequence_paxos.h"
#include "omnipaxos/log/storage_check.h"
#include "replica/propose_error.h"
#include "storage/disk_watchdog.h"

namespace paxoscope::omnipaxos {

struct Options {
  bool elect = true;            ///< false: leaders come from handle_leader alone
  bool resubmit = true;         ///< a cancelled proposal is proposed again; it is decided once
  bool report_settled = false;  ///< keep settled futures for take_settled(); the host must call it
};

using paxoscope::ProposeError;

/// `OmniPaxos<T, State>`, or `OmniPaxos<T, Log, State>` with a custom Sequence.
template <class T, class Log = MemoryState, class... Rest>
class OmniPaxos;

/// One server. T is the entry type.
template <class T, PaxosState State>
class OmniPaxos<T, State> {
 public:
  using Entry = T;
  using StorageType = StorageFor<T, State>;
  using MessageType = Message<T>;

  /// A server with this configuration and storage; storage that was used before makes it a restart (P10).
  static Result<OmniPaxos> with(const Config& config, StorageType storage, const Options& options = {}) {
    if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
    if (Result<void> given = require_peers(config); !given) return tl::unexpected<Error>(given.error());
    if (Result<void> own = storage.owner.claim(config.pid); !own) return tl::unexpected<Error>(own.error());
    if (Result<void> valid = validate(storage, config); !valid) return tl::unexpected<Error>(valid.error());
    if (config.skip_prepare_use_leader && storage.state.values().incarnation == 0)
      return named_start(config, std::move(storage), options);
    return OmniPaxos(config, std::move(storage), options);
  }

  /// A server that goes on to this configuration with the log before it, without a restart. `named`: the stop-sign named
  /// the first leader (C6), and the storage has promised and accepted its ballot.
  static OmniPaxos next_configuration(const Config& config, StorageType storage, ShadowLog<T> proposer, bool named,
                                      const Options& options) {
    return OmniPaxos(config, std::move(storage), std::move(proposer), named, options);
  }
  /// Ends this configuration, and returns the storage and the unsettled proposals for the next one.
  std::pair<StorageType, ShadowLog<T>> release() { return paxos_.release(); }

  /// Time moves on by `ticks`.
  void tick(uint32_t ticks = 1) {
    for (; ticks > 0; --ticks) {
      bridge_.tick(paxos_);
      if (++resend_elapsed_ >= config_.resend_ticks) fire_resend();
      if (!paxos_.holds_back())
        batch_elapsed_ = 0;
      else if (++batch_elapsed_ >= config_.batch_ticks)
        fire_batch();
    }
  }
  /// Ticks until a timer fires; the host may pass that many at once with pass_quiet_ticks.
  uint32_t ticks_to_next_timer() const {
    uint32_t ticks = config_.resend_ticks - resend_elapsed_;
    if (options_.elect) ticks = std::min(ticks, election().ticks_to_period_end());
    if (paxos_.holds_back()) ticks = std::min(ticks, config_.batch_ticks - batch_elapsed_);
    return ticks;
  }
  /// Lets time pass in which no timer fires: ticks < ticks_to_next_timer().
  void pass_quiet_ticks(uint32_t ticks) {
    PAXO_ASSERT(ticks < ticks_to_next_timer());
    if (options_.elect) bridge_.election().skip_ticks(ticks);
    resend_elapsed_ += ticks;
    if (paxos_.holds_back()) batch_elapsed_ += ticks;
  }
  /// Ends the heartbeat round now.
  void fire_election() { bridge_.end_round_now(paxos_); }
  /// Sends what a batch holds back.
  void fire_batch() {
    batch_elapsed_ = 0;
    paxos_.flush();
  }
  /// Repairs now what may have been lost (P8).
  void fire_resend() {
    resend_elapsed_ = 0;
    bridge_.on_resend_timeout(paxos_);
    paxos_.resend();
  }

  /// Takes one message addressed to this server.
  void handle(const MessageType& message) {
    if (message.to != config_.pid || message.configuration != config_.configuration) return;
    if (!paxos_.handle_replication(message.from, message.body)) bridge_.handle(paxos_, message.from, message.body);
  }

  /// An outside election names a leader.
  void handle_leader(const Ballot& ballot) {
    bridge_.election().raise_leader(ballot);
    paxos_.lead(ballot);
  }
  /// Sets the priority of this server's ballots. It breaks ties between ballots with the same number.
  void set_priority(uint32_t priority) {
    config_.priority = priority;
    bridge_.election().set_priority(priority);
  }
  /// Starts a prepare phase with a ballot above all that this server knows of, unless it already leads.
  Result<void> take_over() {
    if (!options_.elect) return fail("this server uses an external election; pass the new leader to handle_leader");
    if (!election().quorum_connected()) return fail("this server cannot take over, because it does not reach a quorum");
    if (election().disk_stalled()) return fail("this server cannot take over, because its disk has stalled");
    if (!paxos_.leading()) paxos_.lead(bridge_.election().take_over(paxos_.values().promised));
    return {};
  }
  void reconnected(ServerId peer) { paxos_.reconnected(peer); }
  /// The disk has made progress (State::durable() moved).
  void storage_progress() { paxos_.storage_progress(); }
  /// Keeps notes from now on, whatever Config::explain says.
  void keep_notes() {
    bridge_.keep_notes();
    paxos_.keep_notes();
  }
  /// Reports executed pseudo-code lines to `lines`, in place of Config::lines.
  void trace_lines(LineTracer lines) {
    bridge_.trace_lines(lines);
    paxos_.trace_lines(lines);
  }

  /// Proposes an entry at this server. The value is its future's number, unique within this start of the server.
  Result<uint64_t, ProposeError<T>> propose_normal(const T& entry) {
    if (paxos_.proposer().unsettled() >= config_.max_waiting) return too_many_waiting(entry);
    return paxos_.propose(entry);
  }

  /// Proposes to end this configuration (C1); `placeholder` stands for the stop-sign in the log.
  Result<uint64_t, ProposeError<T>> propose_stop(const T& placeholder, StopSignRef stop) {
    if (paxos_.proposer().stop_waiting() || paxos_.values().stop)
      return fail_proposal(placeholder, "a reconfiguration is already in progress");
    if (paxos_.proposer().unsettled() >= config_.max_waiting) return too_many_waiting(placeholder);
    return paxos_.propose_stop(placeholder, std::move(stop));
  }

  /// Everything to be sent now. Messages that must wait for a write come after it is durable.
  std::vector<MessageType> get_outgoing_msgs() {
    std::vector<MessageType> out;
    take_outgoing(out);
    return out;
  }
  /// The same, into a vector that the host keeps.
  void take_outgoing(std::vector<MessageType>& out) {
    if (bridge_.has_messages()) bridge_.collect(paxos_, out);
    paxos_.collect(out);
    if (config_.logger != nullptr) [[unlikely]]
      progress_.report(config_, paxos_.values(), paxos_.phase(), paxos_.leading(), paxos_.sealed_at() != 0);
  }

  /// Replaces the decided entries up to `index` (0: as far as possible) by a snapshot, here alone or, at a leader, on all
  /// members as far as all have durably decided.
  Result<void> snapshot(LogIndex index, bool local_only) {
    return local_only ? paxos_.take_snapshot(index) : paxos_.compact_everywhere(index, true);
  }
  /// At a leader: all members drop what all of them have durably decided, up to `index` (0: as far as possible). Nobody
  /// can give it to a new member then.
  Result<void> trim(LogIndex index) { return paxos_.compact_everywhere(index, false); }

  /// Returns what the log holds at `index`, or nothing if `index` is outside the log.
  std::optional<LogEntry<T>> read(LogIndex index) const {
    std::vector<LogEntry<T>> found = read_entries(index, index + 1);
    if (found.empty()) return std::nullopt;
    return std::move(found.front());
  }
  /// Returns indexes [from, to), clipped to the log. A compacted prefix is a single element.
  std::vector<LogEntry<T>> read_entries(LogIndex from, LogIndex to) const { return read_log(storage(), from, to); }

  LogIndex decided_index() const { return paxos_.values().decided; }
  LogIndex log_length() const { return paxos_.storage().log.length(); }
  /// Decided entries from index `from` on; empty when there are none.
  Entries<T> get_decided_entries(LogIndex from) const {
    const auto& log = paxos_.storage().log;
    if (from <= log.trimmed_to()) from = log.trimmed_to() + 1;
    // Beyond the log only without P7.clip, after a crash.
    const LogIndex last = decided_index() < log.length() ? decided_index() : log.length();
    return from > last ? Entries<T>{} : log.slice(from, last + 1);
  }
  /// Decided entries that have not been returned before, also by an earlier configuration of the same Service. A
  /// stop-sign appears as its placeholder; take_decided() marks it.
  Entries<T> get_latest_decided_entries() {
    Entries<T> latest = get_decided_entries(read_to_ + 1);
    read_to_ = std::max(read_to_, decided_index());
    return latest;
  }
  /// Like get_latest_decided_entries(), with which it shares its position, but with indexes and stop-signs marked.
  std::vector<DecidedEntry<T>> take_decided() { return read_decided(storage(), read_to_); }
  /// The last index that get_latest_decided_entries() or take_decided() has passed.
  LogIndex read_index() const { return read_to_; }
  /// Makes both continue after `index`: for example, after the last entry that was applied before a restart.
  void set_read_index(LogIndex index) { read_to_ = index; }
  /// This server leads and has a log that a quorum promised.
  bool is_leader() const { return paxos_.leading() && paxos_.phase() == Phase::accept; }
  /// Returns the ballot of the leader that this server is synchronized with or reaches through a relay, or none.
  Ballot leader() const {
    const Route& route = paxos_.route();
    if (paxos_.phase() == Phase::accept) return std::max(paxos_.values().promised, route.ballot);
    return paxos_.leading() && !paxos_.relays_as_candidate() ? Ballot{} : route.ballot;
  }
  /// False: appends stay pending until a quorum is heard again.
  bool quorum_connected() const { return !options_.elect || election().quorum_connected(); }

  const StorageType& storage() const { return paxos_.storage(); }
  StorageType& storage() { return paxos_.storage(); }
  const ShadowLog<T>& proposer() const { return paxos_.proposer(); }
  const Config& config() const { return config_; }
  const BallotLeaderElection& election() const { return bridge_.election(); }
  const SequencePaxos<T, State>& paxos() const { return paxos_; }
  SequencePaxos<T, State>& paxos() { return paxos_; }
  uint32_t resend_elapsed_ticks() const { return resend_elapsed_; }
  void take_settled(std::vector<Settled>& into) { paxos_.proposer().take_settled(into); }
  std::vector<Settled> take_settled() {
    std::vector<Settled> settled;
    take_settled(settled);
    return settled;
  }

  /// Hashes the volatile state, but not the contents of storage().
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(bridge_, paxos_, read_to_), add_clock(resend_elapsed_, batch_elapsed_),
                      skip(config_, options_, progress_));
  }

 private:
  /// C6 for a first configuration: promised and accepted from the start, in the write that begins it.
  static OmniPaxos named_start(const Config& config, StorageType storage, const Options& options) {
    PaxosValues& values = storage.state.edit();
    values.incarnation = 1;
    values.named = values.promised = values.accepted = config.skip_prepare_use_leader;
    return OmniPaxos(config, std::move(storage),
                     ShadowLog<T>(config.pid, 1, options.resubmit, options.report_settled), true, options);
  }
  OmniPaxos(const Config& config, StorageType storage, const Options& options)
      : config_(config),
        options_(options),
        bridge_(config, options.elect,
                storage.state.values().incarnation != 0 ? BallotLeaderElection::Start::restarted
                                                        : BallotLeaderElection::Start::fresh,
                storage.state.values().promised),
        paxos_(config, std::move(storage), options.resubmit, options.report_settled) {
    if (paxos_.values().incarnation > 1) bridge_.report_restart();
  }
  /// A member that has promised a designated ballot, but is not synchronized in it, is in the position of a restarted one.
  OmniPaxos(const Config& config, StorageType storage, ShadowLog<T> proposer, bool named, const Options& options)
      : config_(config),
        options_(options),
        bridge_(config, options.elect,
                named                              ? BallotLeaderElection::Start::named
                : storage.state.values().promised ? BallotLeaderElection::Start::restarted
                                                   : BallotLeaderElection::Start::fresh,
                storage.state.values().promised),
        paxos_(config, std::move(storage), std::move(proposer)) {
    bridge_.election().await_members(paxos_.values().promised);
    if (named && paxos_.values().promised.server == config.pid) paxos_.lead_once_durable();
  }

  Result<uint64_t, ProposeError<T>> too_many_waiting(const T& entry) const {
    return fail_proposal(entry, concat(config_.max_waiting, " proposals are already pending (max_waiting); try again when some are decided"));
  }

  Config config_;
  Options options_;
  detail::ElectionBridge<T, State> bridge_;
  SequencePaxos<T, State> paxos_;
  uint32_t resend_elapsed_ = 0;
  uint32_t batch_elapsed_ = 0;      ///< since the leader first held an entry back
  LogIndex read_to_ = 0;
  ProgressLogger progress_;
};

/// One server with a custom Sequence. `State` is one PaxosState, or none for MemoryState.
template <class T, class Log, class... State>
class OmniPaxos : public OmniPaxos<T, typename detail::LongForm<T, Log, State...>::StateType> {
  using Base = OmniPaxos<T, typename detail::LongForm<T, Log, State...>::StateType>;

 public:
  OmniPaxos(Base server) : Base(std::move(server)) {}
  static Result<OmniPaxos> with(const Config& config, typename Base::StorageType storage, const Options& options = {}) {
    return detail::as_subclass<OmniPaxos>(Base::with(config, std::move(storage), options));
  }
};

}  // namespace paxoscope::omnipaxos
