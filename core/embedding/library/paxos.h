// The class that an application starts with: one OmniPaxos replica through all its configurations.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "library/decided.h"
#include "library/greeting_message.h"
#include "library/handshakes.h"
#include "library/log_file.h"
#include "library/reachability.h"
#include "library/relayed_entries.h"
#include "library/replica_tracer.h"
#include "node/configuration/loaded_config.h"
#include "omnipaxos/reconfiguration/service.h"

namespace paxoscope::omnipaxos {

/// The leader as one replica sees it.
struct Leader {
  ConfigurationId configuration = 0;
  Ballot ballot = {};  ///< `ballot.server` leads. It is 0 if the replica knows of no leader.
  bool operator==(const Leader&) const = default;
};

/// A replica with entries of type T, which must be copyable and default-constructible. The host passes it
/// messages and ticks, and fetches outgoing messages and decided entries. It inherits propose_normal(),
/// completed(), is_leader() and the rest from Service. A replica and its messages belong to one thread.
template <class T, Sequence<T> Log = MemorySequence<T>, PaxosState State = MemoryState>
class Paxos : public Service<T, detail::StateArgument<Log, State>> {
  using Base = Service<T, detail::StateArgument<Log, State>>;

 public:
  using typename Base::MessageType;
  using typename Base::StorageType;

  /// Creates replica `pid` of configuration `config_id`. `peers` are the other members. Storage that was used
  /// before makes this a restart, in the configuration that the storage records. Fails if the storage belongs
  /// to another server, or records other members or quorum sizes. With an empty storage, `config_id` must be
  /// 1; a server that joins later starts with spare().
  ///
  /// A new cluster decides nothing until all of its founders have met and agree on the members, the quorum
  /// sizes and `skip_prepare_use_leader`, which names the first leader. See check_identity(). Diagnostics go
  /// to `logger`, which must outlive the replica, or else to the file `log_file_path`.
  static Result<Paxos> with(ConfigurationId config_id, ServerId pid, std::vector<ServerId> peers,
                            StorageType storage, const std::optional<Ballot>& skip_prepare_use_leader = {},
                            Logger* logger = nullptr, std::string log_file_path = {}) {
    const Result<Config> config =
        Config::with(config_id, pid, std::move(peers), skip_prepare_use_leader.value_or(Ballot{}), logger,
                     std::move(log_file_path));
    if (!config) return tl::unexpected<Error>(config.error());
    return with(*config, std::move(storage));
  }

  /// The same, with every setting available.
  static Result<Paxos> with(const Config& config, StorageType storage, const Options& options = {}) {
    return start(config, true, std::move(storage), options);
  }

  /// The same, with the settings of a configuration file. Programs that call it link
  /// paxoscope::native.
  static Result<Paxos> with_hocon(const native::HoconConfig& file, std::vector<ServerId> peers,
                                  StorageType storage,
                                  const std::optional<Ballot>& skip_prepare_use_leader = {},
                                  Logger* logger = nullptr) {
    Result<Config> config = file.with_peers(std::move(peers));
    if (!config) return tl::unexpected<Error>(config.error());
    if (skip_prepare_use_leader) config->skip_prepare_use_leader = *skip_prepare_use_leader;
    config->logger = logger;
    return with(*config, std::move(storage));
  }

  /// Creates a replica that is not a member yet. Once a reconfiguration names it, it fetches the log and
  /// joins.
  static Result<Paxos> spare(ServerId pid, StorageType storage) {
    Config config;
    config.pid = pid;
    return spare(config, std::move(storage));
  }
  static Result<Paxos> spare(const Config& config, StorageType storage, const Options& options = {}) {
    return start(config, false, std::move(storage), options);
  }

  /// Writes a trace from now on, which the visualizer can open. `label` returns a short text for an entry. It
  /// must be the same function on all replicas and after a restart, and also gets the default-constructed
  /// entry that stands for a stop-sign. Copies of the replica share the trace, so use only one of them.
  Result<void> trace_to(const std::string& path, std::function<std::string(const T&)> label) {
    if (tracer_) return fail("this replica already writes a trace");
    if (!label) return fail("a trace needs a function that labels entries");
    auto trace = detail::ReplicaTrace::open(path, this->config().pid, this->values());
    if (!trace) return tl::unexpected<Error>(trace.error());
    tracer_ = std::make_shared<detail::LabellingTracer<Base>>(std::move(*trace), std::move(label));
    this->report_for_trace();
    this->keep_notes();
    trace_state();
    return {};
  }

  /// Reports the leader that an external election has chosen. Ballots restart with each configuration, so
  /// report a leader again after a stop-sign. A replica that is not a member ignores the call.
  void handle_leader(const Ballot& leader) {
    // The next configuration starts when the last messages of the stopped one have been collected.
    if (this->instance() != nullptr && this->instance()->paxos().sealed_at() != 0)
      Base::take_outgoing(outgoing_);
    if (this->instance() != nullptr) this->instance()->handle_leader(leader);
  }

  /// Lets time pass.
  void tick(uint32_t ticks = 1) {
    if (handshakes_.is_running()) Base::tick(ticks);
    tick_handshakes(ticks);
  }
  /// Returns the number of ticks until a timer expires.
  [[nodiscard]] uint32_t ticks_to_next_timer() const {
    const uint32_t greeting = handshakes_.ticks_to_period_end();
    return handshakes_.is_running() ? std::min(greeting, Base::ticks_to_next_timer()) : greeting;
  }
  /// Lets fewer ticks pass than ticks_to_next_timer().
  void pass_quiet_ticks(uint32_t ticks) {
    if (handshakes_.is_running()) Base::pass_quiet_ticks(ticks);
    tick_handshakes(ticks);
  }

  /// Fails once this replica has stopped, because its peers have other settings or know it with another
  /// storage. The error says what to do. The replica then decides nothing, and refuses proposals.
  [[nodiscard]] Result<void> check_identity() const {
    if (handshakes_.failure()) return tl::unexpected<Error>(*handshakes_.failure());
    return {};
  }

  /// Returns the founders that a new cluster is still waiting for. It is empty once the cluster is founded.
  [[nodiscard]] std::vector<ServerId> missing_founders() const {
    std::vector<ServerId> missing;
    for (const ServerId founder : servers_in(handshakes_.missing_founders())) missing.push_back(founder);
    return missing;
  }

  /// Returns the members that are not known to run this release, because none of their greetings has arrived.
  [[nodiscard]] ServerSet unidentified_members() const {
    return handshakes_.identity().unidentified & this->values().members;
  }

  /// Founds a new cluster without waiting for the founders in `absent`, which may arrive later. Call it only
  /// if the cluster has never run, because only those founders might know otherwise. Fails if the others are
  /// not a quorum, and does nothing in a cluster that is founded.
  Result<void> found_without(const std::vector<ServerId>& absent) {
    return member_set(absent)
        .and_then([this](ServerSet servers) { return handshakes_.found_without(servers); })
        .map([this](bool is_founded) {
          if (is_founded) store_identity();
        });
  }

  /// Tries to make this replica the leader. Fails unless it reaches a quorum.
  Result<void> take_over() {
    if (handshakes_.is_running()) return Base::take_over();
    return check_identity().and_then([]() -> Result<void> {
      return fail("this server cannot take over, because its cluster is not founded yet");
    });
  }

  /// Proposes an entry, and returns the number of its future. It stays pending until there is a leader.
  Result<uint64_t, ProposeError<T>> propose_normal(const T& entry) {
    if (handshakes_.failure()) [[unlikely]]
      return fail_proposal(entry, handshakes_.failure()->text);
    return Base::propose_normal(entry);
  }

  /// Handles a message from another replica.
  void handle(const MessageType& message) {
    if (!admit(message)) return;
    if (message.configuration == detail::kProbeConfiguration) return answer_probe(message);
    trace_state();
    if (tracer_) tracer_->report_message(message);
    if (may_compact(message.body)) buffer_decided();
    Base::handle(message);
    trace_state();
    if (std::holds_alternative<Segment<T>>(message.body) && skips_stop_sign())
      snapshot_write_ = this->written();
    if (const auto* request = std::get_if<SegmentRequest>(&message.body))
      answer_if_lacking(message.from, *request);
    // A gap that it got as a removed server must be found before it may become a member again.
    if (this->instance() == nullptr && is_trimmed(this->storage().snapshot)) buffer_decided();
    if (message.configuration != this->configuration() || this->instance() == nullptr) return;
    if (std::holds_alternative<Report>(message.body)) {
      fetch_reported_entries(message.from);
    } else if (const auto* request = std::get_if<SegmentRequest>(&message.body)) {
      if (request->from > this->decided_index())
        relayed_.forward_request(position(), message.from, *request, outgoing_);
    } else if (const auto* segment = std::get_if<Segment<T>>(&message.body)) {
      buffer_decided();
      relayed_.deliver(*segment, this->values().sealed.size(), cursor_, decided_);
      relayed_.forward_reply(position(), *segment, outgoing_);
    }
  }

  /// Returns the proposals that have settled, if Options::report_settled is set. A resolved proposal appears
  /// only once get_decided_entries() can return its entry.
  void take_settled(std::vector<Settled>& into) {
    take_from_proposer(into);
    into.insert(into.begin(), undelivered_.begin(), undelivered_.end());
    undelivered_.clear();
    std::erase_if(into, [this](const Settled& settled) {
      const bool early =
          settled.outcome == Outcome::resolved && (settled.index > deliverable() || withholds_entries());
      if (early) undelivered_.push_back(settled);
      return early;
    });
  }
  std::vector<Settled> take_settled() {
    std::vector<Settled> settled;
    take_settled(settled);
    return settled;
  }

  /// Proposes that `new_cluster` takes over. It has succeeded once get_decided_entries() returns the
  /// stop-sign. If `first_leader` is not 0, that member leads the new configuration without a prepare phase.
  ///
  /// Fails unless this replica has recently heard from a quorum of `new_cluster`. It then probes those
  /// servers, so a later call succeeds if they are running.
  Result<uint64_t> propose_reconfiguration(const std::vector<ServerId>& new_cluster,
                                           ServerId first_leader = 0) {
    return propose_configuration(new_cluster, first_leader, {});
  }

  /// The same with flexible quorums or metadata, which every member receives with the stop-sign.
  Result<uint64_t> propose_configuration(const std::vector<ServerId>& new_cluster, ServerId first_leader,
                                         ConfigurationOptions options) {
    const Result<ServerSet> members = member_set(new_cluster);
    if (!members) return tl::unexpected<Error>(members.error());
    return propose_configuration(T{}, *members, first_leader, std::move(options));
  }

  /// These two have the arguments of Service's, which Async passes.
  Result<uint64_t, ProposeError<T>> propose_reconfiguration(const T& placeholder, ServerSet members,
                                                            ServerId first_leader,
                                                            std::string metadata = {}) {
    if (const Result<void> running = check_new_quorum(members, first_leader, metadata, {}); !running)
      return fail_proposal(placeholder, running.error().text);
    return Base::propose_reconfiguration(placeholder, members, first_leader, std::move(metadata));
  }
  Result<uint64_t, ProposeError<T>> propose_configuration(const T& placeholder, ServerSet members,
                                                          ServerId first_leader,
                                                          ConfigurationOptions options) {
    if (const Result<void> running = check_new_quorum(members, first_leader, options.metadata, options);
        !running)
      return fail_proposal(placeholder, running.error().text);
    return Base::propose_configuration(placeholder, members, first_leader, std::move(options));
  }

  /// Returns whether the last reconfiguration was refused because too few of its members had answered. The
  /// replica probes them until the next one is proposed, or until stop_probing().
  [[nodiscard]] bool is_probing() const { return reachability_.is_probing(); }
  void stop_probing() { reachability_.stop_probing(); }

  /// Lets this replica, if it is removed, stop waiting for silent donors when another donor has trimmed the
  /// entries that it lacks. Its futures then settle, but check_delivery() fails.
  void give_up_on_silent_donors() { this->set_silent_donors(detail::SilentDonors::give_up); }

  /// Returns the leader that this replica is synchronized with or reaches through a relay. It may have failed
  /// or been replaced since.
  [[nodiscard]] Leader leader() const {
    return {this->configuration(), this->instance() != nullptr ? this->instance()->leader() : Ballot{}};
  }
  /// Returns leader() if it has changed since the last call.
  std::optional<Leader> take_leader_change() {
    const Leader now = leader(), before = std::exchange(reported_leader_, now);
    return now != before && (now.ballot || before.ballot) ? std::optional(now) : std::nullopt;
  }

  /// Fails if entries that the application lacks have been trimmed. At a member, that happens after a restart
  /// without resume_after(), and get_decided_entries() returns nothing. At a removed server (C9), it returns
  /// only stop-signs.
  [[nodiscard]] Result<void> check_delivery() const {
    if (const LogIndex trimmed = buffered_gap_end(); trimmed != 0)
      return fail(concat("the entries up to index ", trimmed,
                         " were trimmed, so they cannot be delivered again; restore the application's own "
                         "state, and pass the last index that it applied to resume_after"));
    if (first_missing_ == 0) return {};
    return fail(concat("this server was removed, and the entries from index ", first_missing_,
                       " on were trimmed before it delivered them; its application's state is incomplete, "
                       "so read the state from a member"));
  }

  /// Converts server ids to a set. Fails if an id is out of range or repeated.
  static Result<ServerSet> member_set(const std::vector<ServerId>& new_cluster) {
    ServerSet members = 0;
    for (const ServerId node : new_cluster) {
      if (node == 0 || node > kMaxServerId)
        return fail(concat("server IDs must be between 1 and ", kMaxServerId, ", not ", node));
      if (contains(members, node)) return fail(concat("the new cluster lists server ", node, " twice"));
      members |= server_bit(node);
    }
    return members;
  }

  /// Returns the messages to send. The network may lose, repeat and reorder them.
  std::vector<MessageType> get_outgoing_msgs() {
    std::vector<MessageType> out;
    take_outgoing(out);
    return out;
  }
  void take_outgoing(std::vector<MessageType>& out) {
    const size_t first = out.size();
    for (MessageType& message : outgoing_) out.push_back(std::move(message));
    outgoing_.clear();
    if (handshakes_.is_running()) Base::take_outgoing(out);
    if (this->instance() != nullptr) relayed_.request(position(), out);
    trace_state();
    for (size_t i = first; tracer_ && i < out.size(); ++i) tracer_->report_message(out[i]);
    // Probes belong to no configuration, so a trace omits them.
    for (const ServerId server : servers_in(handshakes_.is_running() ? reachability_.take_due_probes() : 0))
      out.emplace_back(this->config().pid, server, detail::kProbeConfiguration, HeartbeatRequest{});
    for (const ServerId server : servers_in(std::exchange(probed_by_, 0)))
      out.emplace_back(this->config().pid, server, detail::kProbeConfiguration, HeartbeatReply{});
    pass_handshakes(out, first);
  }

  /// Returns what has been decided since the last call. Indexes strictly increase, across reconfigurations
  /// and compaction. Call it regularly: entries stay in memory until it has returned them.
  std::vector<Decided<T>> get_decided_entries() {
    if (withholds_entries()) return {};
    buffer_decided();
    if (buffered_gap_end() != 0) return {};
    returned_ = cursor_;
    return std::exchange(decided_, {});
  }

  /// Makes get_decided_entries() continue after `index`. A restarted replica otherwise starts from the
  /// beginning, which suits an application that rebuilds its state in memory.
  void resume_after(LogIndex index) {
    // The log may have been compacted since the buffered entries were taken from it.
    const bool is_buffered = first_missing_ == 0 && index >= returned_ && index <= cursor_;
    std::erase_if(decided_,
                  [&](const Decided<T>& entry) { return !is_buffered || decided_index_of(entry) <= index; });
    if (!is_buffered) cursor_ = index;
    first_missing_ = 0;
    returned_ = index;
  }

  /// Returns indexes [from, to), decided or not, without affecting get_decided_entries().
  std::vector<LogEntry<T>> read_entries(LogIndex from, LogIndex to) const {
    return read_log(this->storage(), from, to);
  }

  /// Compacts the decided entries up to `index`, or all of them if it is 0. T needs a StateOf specialization.
  /// With `local_only` false, the leader compacts on all members.
  Result<void> snapshot(LogIndex index = 0, bool local_only = true) {
    buffer_decided();
    return Base::snapshot(index, local_only);
  }

  /// At the leader: discards entries that all members have decided, without a snapshot. No server can be
  /// added afterwards. Fails if T has a StateOf specialization, whose state would be lost,
  /// unless an earlier trim has lost it already.
  Result<void> trim(LogIndex index = 0) {
    if (StateOf<T>::exists && !is_trimmed(this->storage().snapshot))
      return fail(
          "trim would discard the state that StateOf keeps for this entry type, and a restarted "
          "replica could not deliver it; call snapshot(index, false) instead");
    buffer_decided();
    return Base::trim(index);
  }

 private:
  template <class, class, class>
  friend class Driver;

  /// At most this many messages wait for a handshake.
  static constexpr size_t kMaxHeldMessages = 1024;

  Paxos(Base service, std::shared_ptr<Logger> log_file, detail::StorageIdentity identity)
      : Base(std::move(service)),
        log_file_(std::move(log_file)),
        handshakes_(std::move(identity), this->values().members, this->config().election_ticks,
                    this->config().logger),
        identity_write_(this->written()),
        // A new cluster may be reconfigured before its first heartbeats. Its members have just been listed.
        reachability_(this->config().pid, 2 * this->config().election_ticks,
                      this->values().incarnation == 1 ? this->values().members : 0) {
    this->set_silent_donors(detail::SilentDonors::wait);
  }

  static Result<Paxos> start(Config config, bool member, StorageType storage, const Options& options) {
    if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
    if (Result<void> own = storage.owner.claim(config.pid); !own) return tl::unexpected<Error>(own.error());
    Result<detail::StorageIdentity> identity =
        detail::identity_at_start(config, member, storage.state.values());
    if (!identity) return tl::unexpected<Error>(identity.error());
    // Only a stop-sign sets the quorum sizes of a later configuration, so that all its members have the same.
    if (config.configuration != 1) config.read_quorum = config.write_quorum = 0;
    Result<std::unique_ptr<Logger>> log_file = open_log_file(config);
    if (!log_file) return tl::unexpected<Error>(log_file.error());
    config.explain = false;
    config.snapshots_skip_stop_signs = true;
    storage.state.edit().identity = to_bytes(*identity);  // The start's write includes it.
    Result<Base> service = Base::with(config, member, std::move(storage), options);
    if (!service) return tl::unexpected<Error>(service.error());
    return Paxos(std::move(*service), std::move(*log_file), std::move(*identity));
  }

  detail::Handshakes::Progress progress() const {
    return {this->values().members, this->decided_index(),
            this->instance() != nullptr ? this->instance()->paxos().durable_decided() : 0};
  }

  void store_identity() {
    this->storage().state.edit().identity = to_bytes(handshakes_.identity());
    identity_write_ = this->storage().commit();
  }

  /// Handles a greeting. Returns true for any other message that may pass.
  bool admit(const MessageType& message) {
    if (message.to != this->config().pid || message.from == 0 || message.from > kMaxServerId) return false;
    const bool is_greeting = message.configuration == detail::kProbeConfiguration &&
                             std::holds_alternative<Forward<T>>(message.body);
    if (is_greeting) {
      const std::optional<detail::Greeting> greeting = detail::greeting_in(message);
      if (greeting && handshakes_.handle(*greeting, progress())) store_identity();
    }
    if (!handshakes_.may_receive(message.from)) {
      if (!is_greeting) handshakes_.request(message.from);
      return false;
    }
    reachability_.record_message(message.from);
    return !is_greeting;
  }

  /// Holds back the messages from `out[first]` on that need a handshake first. Puts the greetings, and the
  /// messages that were held back until now, before the others.
  void pass_handshakes(std::vector<MessageType>& out, size_t first) {
    const auto must_wait = [this](const MessageType& one) {
      return !contains(handshakes_.receivers(), one.to);
    };
    const auto begin = [&] { return out.begin() + static_cast<std::ptrdiff_t>(first); };
    if (!handshakes_.has_greetings() && std::none_of(begin(), out.end(), must_wait)) return;
    for (auto message = begin(); message != out.end(); ++message) {
      if (must_wait(*message)) handshakes_.request(message->to);
      held_.push_back(std::move(*message));
    }
    out.erase(begin(), out.end());
    if (this->storage().state.durable() >= identity_write_)
      for (const auto& [to, greeting] : handshakes_.take_greetings(progress()))
        out.push_back(detail::greeting_message<T>(to, greeting));
    for (MessageType& message : std::exchange(held_, {}))
      if (!must_wait(message))
        out.push_back(std::move(message));
      else if (held_.size() < kMaxHeldMessages)
        held_.push_back(std::move(message));
  }

  void tick_handshakes(uint32_t ticks) {
    reachability_.tick(ticks);
    // The protocol resends what a peer still needs.
    if (handshakes_.tick(ticks, progress())) held_.clear();
  }

  /// Fails if too few of `members` are reachable. It passes a stop-sign that Service refuses anyway, because
  /// that error is more useful.
  Result<void> check_new_quorum(ServerSet members, ServerId first_leader, const std::string& metadata,
                                const ConfigurationOptions& options) {
    const Ballot named{first_leader != 0 ? 1U : 0U, 0, first_leader};
    if (Result<void> running = check_identity(); !running) return running;
    const bool is_in_progress = this->proposer().stop_waiting() || this->values().stop;
    if (!is_in_progress && this->check_stop_sign({0, members, named, metadata, options}))
      return reachability_.check_quorum(members, options);
    stop_probing();
    return {};
  }

  void answer_probe(const MessageType& message) {
    if (std::holds_alternative<HeartbeatRequest>(message.body)) probed_by_ |= server_bit(message.from);
  }

  /// Sends an empty segment if this replica cannot donate the requested entries of a sealed log. A removed
  /// server would otherwise take it for a slow donor, and keep waiting (C9).
  void answer_if_lacking(ServerId requester, const SegmentRequest& request) {
    const auto& sealed = this->values().sealed;
    const bool is_relayed = request.configuration == this->configuration() &&
                            (sealed.empty() || request.from > sealed.back().sealed_length);
    const bool was_trimmed =
        is_trimmed(this->storage().snapshot) && request.from <= this->storage().log.trimmed_to();
    if (!is_relayed && (was_trimmed || request.from > this->decided_index()))
      outgoing_.emplace_back(this->config().pid, requester, request.configuration,
                             Segment<T>{request.configuration, request.from, {}, {}, nullptr});
  }

  /// Reports to the trace, if there is one. It sees the settled attempts before the host does.
  void trace_state() {
    if (!tracer_) [[likely]]
      return;
    const std::vector<Settled> settled = Base::take_settled();
    tracer_->report_notes(this->take_notes());
    tracer_->report_state(*this, settled);
    if (this->proposer().reports()) traced_.insert(traced_.end(), settled.begin(), settled.end());
  }
  void take_from_proposer(std::vector<Settled>& into) {
    if (!tracer_) return Base::take_settled(into);
    if (this->proposer().has_settled()) trace_state();
    into = std::exchange(traced_, {});
  }

  /// The last index that get_decided_entries() has returned or can return.
  LogIndex deliverable() const { return std::max(cursor_, this->decided_index()); }

  /// Requires a running configuration.
  typename RelayedEntries<T>::Position position() const { return relayed_.position_of(*this, deliverable()); }

  /// Asks for the entries that a relay has just reported as decided. A stop-sign needs no request: the
  /// members of the next configuration announce it, and hand over the whole log.
  void fetch_reported_entries(ServerId reporter) {
    std::vector<Settled> news;
    take_from_proposer(news);
    for (const Settled& settled : news) {
      undelivered_.push_back(settled);
      if (settled.outcome == Outcome::resolved && !this->proposer().stop_at(settled.attempt.counter))
        relayed_.want(settled.index, reporter);
    }
  }

  /// Whether handling the message can replace decided entries by a snapshot.
  static bool may_compact(const Body<T>& body) {
    return std::holds_alternative<Compact>(body) || std::holds_alternative<Promise<T>>(body) ||
           std::holds_alternative<AcceptSync<T>>(body) || std::holds_alternative<Segment<T>>(body);
  }

  /// Returns whether the snapshot covers a stop-sign that has not been buffered.
  bool skips_stop_sign() const {
    const auto& sealed = this->values().sealed;
    return std::any_of(sealed.begin(), sealed.end(), [this](const SealedConfiguration& ended) {
      return ended.sealed_length > cursor_ && ended.sealed_length <= this->storage().log.trimmed_to();
    });
  }

  /// Stop-signs are delivered ahead of the snapshot that covers them, so that snapshot must survive a crash.
  /// An application that resumed after such a stop-sign would otherwise miss the entries before it.
  bool awaits_snapshot_write() const { return this->storage().state.durable() < snapshot_write_; }

  /// With a write quorum of 1, a first leader decides on its own, even if the other founders will disagree.
  bool withholds_entries() const { return !handshakes_.is_running() || awaits_snapshot_write(); }

  void buffer_decided() {
    const LogIndex next = cursor_ + 1;
    const size_t buffered = decided_.size();
    collect_decided<T>(this->storage(), cursor_, decided_);
    if (this->instance() == nullptr || first_missing_ != 0) withhold_gap(buffered, next);
  }

  /// Returns the index of a buffered snapshot without a state, or 0. The entries after it stay in the buffer,
  /// because resume_after() may still skip it.
  LogIndex buffered_gap_end() const {
    for (const Decided<T>& entry : decided_)
      if (const auto* snapshot = std::get_if<decided::Snapshot<T>>(&entry); snapshot && !snapshot->state)
        return snapshot->index;
    return 0;
  }

  /// Drops a removed server's snapshot without a state, which check_delivery() reports instead, and the
  /// entries that would be applied over that gap. `decided_[first]` covers the entries from `index` on.
  void withhold_gap(size_t first, LogIndex index) {
    size_t kept = first;
    for (size_t position = first; position < decided_.size(); ++position) {
      Decided<T>& entry = decided_[position];
      if (const auto* snapshot = std::get_if<decided::Snapshot<T>>(&entry))
        first_missing_ = snapshot->state ? 0 : first_missing_ != 0 ? first_missing_ : index;
      if (first_missing_ != 0 && !std::holds_alternative<decided::StopSign>(entry)) continue;
      if (kept != position) decided_[kept] = std::move(entry);
      ++kept;
    }
    decided_.resize(kept);
  }

  std::shared_ptr<Logger> log_file_;
  detail::Handshakes handshakes_;
  uint64_t identity_write_;        ///< No greeting is sent until this write is durable.
  std::vector<MessageType> held_;  ///< The messages that wait for a handshake with their receiver.
  detail::Reachability reachability_;
  ServerSet probed_by_ = 0;  ///< The servers that are owed a reply to their probe.
  std::vector<MessageType> outgoing_;
  std::vector<Decided<T>> decided_;   ///< Not yet returned, and safe from compaction.
  LogIndex cursor_ = 0;               ///< The last index that has been returned or is in `decided_`.
  LogIndex returned_ = 0;             ///< `decided_` covers the indexes after this one.
  uint64_t snapshot_write_ = 0;       ///< Nothing is delivered until this write is durable.
  std::vector<Settled> undelivered_;  ///< Settled proposals that take_settled() has not returned yet.
  RelayedEntries<T> relayed_;
  LogIndex first_missing_ = 0;  ///< See check_delivery().
  Leader reported_leader_;
  std::shared_ptr<detail::ReplicaTracer<Base>> tracer_;
  std::vector<Settled> traced_;  ///< Taken from the proposer for the trace, but not yet for the host.
};

}  // namespace paxoscope::omnipaxos
