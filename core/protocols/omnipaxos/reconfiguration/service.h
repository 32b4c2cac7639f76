// Reconfiguration (Omni-Paxos §6): one server through all of its configurations.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/omnipaxos.h"
#include "omnipaxos/reconfiguration/handover.h"
#include "omnipaxos/reconfiguration/joiner.h"

namespace paxoscope::omnipaxos {

/// Why a reconfiguration that adds members is refused after a trim (C10).
inline constexpr const char* kTrimmedLogRefusal =
    "cannot add a member: the log was trimmed without a snapshot, so a new member could never catch up";

/// `Service<T, State>`, or `Service<T, Log, State>` with a custom Sequence.
template <class T, class Log = MemoryState, class... Rest>
class Service;

/// The paper's service layer. Each configuration is a separate instance of OmniPaxos with its own ballots,
/// and ends with a decided stop-sign. The log's indexes continue across them.
///
/// Invariants: at most one instance runs. It is started only with the whole log of the configuration before
/// it.
template <class T, PaxosState State>
class Service<T, State> {
 public:
  static constexpr bool kTalksToItself = false;
  using Entry = T;
  using Instance = OmniPaxos<T, State>;
  using StorageType = typename Instance::StorageType;
  using MessageType = Message<T>;
  using Outbox = std::vector<MessageType>;
  using Joining = JoiningState<T>;
  using Successor = SuccessorState;

  /// `config` describes the first configuration. Without `member`, this is a spare server that waits to be
  /// added. If `storage` has been used before, this is a restart. A member's first start must be in
  /// configuration 1, because only a spare fetches the log of earlier ones.
  static Result<Service> with(const Config& config, bool member, StorageType storage,
                              const Options& options = {}) {
    if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
    if (Result<void> own = storage.owner.claim(config.pid); !own) return tl::unexpected<Error>(own.error());
    if (Result<void> valid = validate(storage, config); !valid) return tl::unexpected<Error>(valid.error());
    if (member && storage.state.values().incarnation == 0)
      if (Result<void> valid = validate_first_start(config); !valid)
        return tl::unexpected<Error>(valid.error());
    if (const PaxosValues& values = storage.state.values(); values.configuration != 0)
      if (Result<void> valid = validate(config_for(config, values)); !valid)
        return fail("the stored configuration cannot run: " + valid.error().text);
    return Service(config, member, std::move(storage), options);
  }

  // ---- Messages

  void handle(const MessageType& message) {
    if (message.to != config_.pid) return;
    if (const auto* announcement = std::get_if<NewConfiguration>(&message.body))
      handle_new_configuration(message.from, *announcement);
    else if (const auto* complete = std::get_if<Complete>(&message.body))
      handle_complete(message.from, *complete);
    else if (const auto* request = std::get_if<SegmentRequest>(&message.body))
      handle_segment_request(message.from, *request);
    else if (const auto* segment = std::get_if<Segment<T>>(&message.body))
      handle_segment(message.from, *segment);
    else if (instance_ && message.configuration == configuration())
      instance_->handle(message);
    else
      handle_other_configuration(message);
  }

  /// Adds the messages that can be sent now to `out`. A decided stop-sign takes effect here, after the sealed
  /// configuration's last messages, which tell its followers of that decision.
  void take_outgoing(Outbox& out) {
    if (instance_) instance_->take_outgoing(out);
    if (instance_ && values().stop) seal_if_decided(out);
    handover_.send_confirmations(storage().state.durable(),
                                 [&](ServerId to, const Complete& complete) { send_to(to, complete); });
    for (MessageType& message : outbox_) out.push_back(std::move(message));
    outbox_.clear();
  }

  /// Queues messages for the next take_outgoing().
  void send(Outbox messages) {
    for (MessageType& message : messages) outbox_.push_back(std::move(message));
  }

  // ---- Timers, links and the disk, as in OmniPaxos

  void tick(uint32_t ticks = 1) {
    for (; ticks > 0; --ticks) {
      if (instance_) instance_->tick();
      if (!options_.elect && instance_ && instance_->resend_elapsed_ticks() == 0) ask_whether_sealed();
      if (is_migrating() && ++elapsed_ >= config_.resend_ticks) resend_migration();
    }
  }
  uint32_t ticks_to_next_timer() const {
    const uint32_t own = is_migrating() ? config_.resend_ticks - elapsed_ : kNoTimerTicks;
    return instance_ ? std::min(own, instance_->ticks_to_next_timer()) : own;
  }
  void pass_quiet_ticks(uint32_t ticks) {
    if (instance_) instance_->pass_quiet_ticks(ticks);
    if (is_migrating()) elapsed_ += ticks;
  }
  void fire_election() {
    if (instance_) instance_->fire_election();
  }
  void fire_resend() {
    if (instance_) instance_->fire_resend();
    if (!options_.elect && instance_) ask_whether_sealed();
    resend_migration();
  }
  void reconnected(ServerId peer) {
    if (instance_) instance_->reconnected(peer);
  }
  void storage_progress() {
    if (instance_) instance_->storage_progress();
  }
  void completed(uint64_t write) {
    storage().state.set_durable(write);
    storage_progress();
  }
  /// Tells a server that it has run before and lost its disk. The others may believe that it still has the
  /// log, so it asks for the current configuration and for an AcceptSync. Its incarnation must exceed all
  /// earlier ones. Losing promises is unsafe (C8), so this is for simulators. A real cluster replaces the
  /// server.
  void recover_from_lost_disk() { has_lost_disk_ = true; }

  // ---- Commands

  /// A server that is joining keeps the proposal pending until its configuration starts.
  Result<uint64_t, ProposeError<T>> propose_normal(const T& entry) {
    if (instance_) return instance_->propose_normal(entry);
    if (!joiner_) return fail_proposal(entry, kNotMember);
    if (proposer().unsettled() >= config_.max_waiting)
      return fail_proposal(entry, "too many proposals are pending (max_waiting); try again later");
    return shadow_log().add(entry);
  }
  /// Proposes that `members` form the next configuration (C1). Unless `named_leader` is 0, that server leads
  /// it first, without a prepare phase (C6).
  Result<uint64_t, ProposeError<T>> propose_reconfiguration(const T& placeholder, ServerSet members,
                                                            ServerId named_leader,
                                                            std::string metadata = {}) {
    return propose_stop(placeholder, named_leader, {0, members, {}, std::move(metadata)});
  }
  /// Does the same with flexible quorums, or with metadata that every member keeps.
  Result<uint64_t, ProposeError<T>> propose_configuration(const T& placeholder, ServerSet members,
                                                          ServerId named_leader,
                                                          ConfigurationOptions options) {
    return propose_stop(placeholder, named_leader, {0, members, {}, options.metadata, std::move(options)});
  }
  /// The priority also holds in later configurations, but not after a restart.
  void set_priority(uint32_t priority) {
    config_.priority = priority;
    if (instance_) instance_->set_priority(priority);
  }
  Result<void> take_over() { return instance_ ? instance_->take_over() : fail(kNotMember); }
  Result<void> snapshot(LogIndex index, bool local_only) {
    return instance_ ? instance_->snapshot(index, local_only) : fail(kNotMember);
  }
  Result<void> trim(LogIndex index) {
    if (!instance_) return fail(kNotMember);
    if (handover_.unconfirmed(rules_) != 0 && !has_snapshot_state())
      return fail("new members may still have to fetch the log; take a snapshot instead");
    return instance_->trim(index);
  }
  /// Changes Options::resubmit for the shadow entries that are cancelled from now on.
  void set_resubmit(bool resubmit) {
    options_.resubmit = resubmit;
    shadow_log().set_resubmit(resubmit);
  }

  // ---- Results

  /// Returns each decided entry once, in order, across all configurations, with stop-signs marked. It also
  /// works on a removed server, and shares its position with instance()->get_latest_decided_entries().
  std::vector<DecidedEntry<T>> take_decided() {
    return instance_ ? instance_->take_decided() : read_decided(idle_->storage, read_index_);
  }
  void take_settled(std::vector<Settled>& into) { shadow_log().take_settled(into); }
  std::vector<Settled> take_settled() {
    std::vector<Settled> settled;
    take_settled(settled);
    return settled;
  }
  std::vector<Note> take_notes() {
    std::vector<Note> notes = observer_.notes().take();
    if (instance_)
      for (const Note& note : take_instance_notes()) notes.push_back(note);
    return notes;
  }
  Notes& observer() { return observer_.notes(); }
  /// Keeps notes from now on, in this configuration and in later ones.
  void keep_notes() {
    config_.explain = true;
    observer_.keep_notes();
    if (instance_) instance_->keep_notes();
  }
  /// Reports executed pseudo-code lines to `lines`, in this configuration and in later ones.
  void trace_lines(LineTracer lines) {
    config_.lines = lines;
    observer_.trace_lines(lines);
    if (instance_)
      instance_->trace_lines(lines);
    else
      shadow_log().trace_lines(lines);
  }

  // ---- State

  /// Returns the configuration that runs here, or 0.
  ConfigurationId configuration() const { return values().configuration; }
  const Instance* instance() const { return instance_ ? &*instance_ : nullptr; }
  Instance* instance() { return instance_ ? &*instance_ : nullptr; }
  const Joining* joining() const { return joiner_ ? &joiner_->state() : nullptr; }
  const Successor* successor() const { return handover_.successor(); }
  /// Returns whether this server has been removed, and a quorum of the next configuration has the log (C5).
  bool may_stop() const { return handover_.may_stop(rules_); }
  const StorageType& storage() const { return instance_ ? instance_->storage() : idle_->storage; }
  StorageType& storage() { return instance_ ? instance_->storage() : idle_->storage; }
  const PaxosValues& values() const { return storage().state.values(); }
  uint64_t written() const { return storage().state.written(); }
  LogIndex decided_index() const { return values().decided; }
  LogIndex log_length() const { return storage().log.length(); }
  bool is_leader() const { return instance_ && instance_->is_leader(); }
  /// Returns the shadow log.
  const ShadowLog<T>& proposer() const { return instance_ ? instance_->proposer() : idle_->shadow_log; }
  const Config& config() const { return config_; }
  const char* broken_fact() const { return instance_ ? instance_->paxos().broken_fact() : nullptr; }

  /// Hashes the volatile state, but not the contents of storage().
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(
        hasher,
        add(instance_, idle_, joiner_, handover_, read_index_, has_lost_disk_, silent_donors_, outbox_),
        add_clock(elapsed_), skip(config_, options_, rules_, observer_));
    hasher.add(config_.priority);
  }

 protected:
  void report_for_trace() { shadow_log().report_for_trace(); }
  /// Chooses when this server, once removed, gives up on entries that a donor has trimmed (C9).
  void set_silent_donors(detail::SilentDonors silent_donors) { silent_donors_ = silent_donors; }

  /// Fails if this server could not propose `stop`, even if no other reconfiguration were in progress.
  Result<void> check_stop_sign(const StopSign& stop) const {
    if (!instance_) return fail(kNotMember);
    if (Result<void> valid = validate_stop_sign(stop, config_.switches); !valid) return valid;
    if (is_trimmed(storage().snapshot) && (stop.members & ~values().members) != 0)
      return fail(kTrimmedLogRefusal);
    return {};
  }

 private:
  static constexpr uint32_t kNoTimerTicks = 1'000'000;
  static constexpr const char* kNotMember = "this server is not a member of any configuration";

  /// What passes from one instance to the next. The service holds it while none runs.
  struct Idle {
    StorageType storage;
    ShadowLog<T> shadow_log;

    void add_to(Hasher& hasher) const {
      // Durable::add_to() hashes the storage.
      PAXO_HASH_MEMBERS(hasher, add(shadow_log), skip(storage));
    }
  };

  Service(const Config& config, bool member, StorageType storage, const Options& options)
      : config_(config), options_(options) {
    PaxosValues& values = storage.state.edit();
    const bool is_restart = values.incarnation != 0;
    if (is_restart) observer_.report(detail::ServiceRestarted{});
    if (!is_restart && member) {
      values.configuration = config.configuration;
      values.members = server_bit(config.pid);
      for (const ServerId peer : config.peers) values.members |= server_bit(peer);
    }
    if (values.configuration != 0) {
      resume_configuration(std::move(storage), is_restart);
    } else {
      ShadowLog<T> shadow_log(config.pid, ++values.incarnation, options.resubmit, options.report_settled);
      shadow_log.set_switches(config.switches);
      shadow_log.trace_lines(config.lines);
      idle_.emplace(Idle{std::move(storage), std::move(shadow_log)});
      idle_->storage.commit();
    }
    handover_.set_log_write(written());
    handover_.start(this->values());
  }

  void resume_configuration(StorageType storage, bool is_restart) {
    const Config running = config_for(config_, storage.state.values());
    Result<Instance> instance = Instance::with(running, std::move(storage), options_);
    PAXO_ASSERT(instance.has_value());
    instance_.emplace(std::move(*instance));
    if (!is_restart) return;

    // A designated leader may have sent entries that its disk then lost. It must not send others in their
    // place (C6).
    const Ballot& named = values().named;
    const bool was_designated =
        named.server == config_.pid && named == values().promised && named == values().accepted;
    observer_.report(detail::DesignationChecked{was_designated});
    if (was_designated && rules_.is_disabled(Switch::C6_once)) instance_->paxos().lead_without_prepare();
  }

  /// Returns the settings of the configuration that `values` runs.
  static Config config_for(const Config& own, const PaxosValues& values) {
    Config config = own;
    config.configuration = values.configuration;
    config.peers = {};
    for (const ServerId peer : servers_in(values.members & ~server_bit(own.pid)))
      config.peers.push_back(peer);
    if (values.configuration != own.configuration) {
      config.read_quorum = config.write_quorum = 0;
      // The first configuration's leader may not be a member of this one.
      config.skip_prepare_use_leader = {};
    }
    const ConfigurationOptions chosen = options_of(values.configuration, values.options);
    if (chosen.read_quorum != 0 || chosen.write_quorum != 0) {
      config.read_quorum = chosen.read_quorum;
      config.write_quorum = chosen.write_quorum;
    }
    return config;
  }

  // ---- Ending a configuration (C1)

  Result<uint64_t, ProposeError<T>> propose_stop(const T& placeholder, ServerId named_leader, StopSign stop) {
    if (named_leader != 0) stop.named = Ballot{1, 0, named_leader};
    if (const Result<void> valid = check_stop_sign(stop); !valid)
      return fail_proposal(placeholder, valid.error().text);
    stop.next = configuration() + 1;
    observer_.report(detail::ReconfigurationProposed{stop.next, stop.members});
    return instance_->propose_stop(placeholder, std::make_shared<const StopSign>(std::move(stop)));
  }

  /// A stop-sign that is only accepted can still be replaced by the next leader, and the log would then
  /// continue.
  void seal_if_decided(Outbox& out) {
    const bool is_decided = instance_->paxos().sealed_at() != 0;
    observer_.report(detail::StopSignChecked{log_length(), decided_index(), is_decided});
    if (!is_decided && rules_.has(Switch::C1_decided)) return;
    seal();
    if (instance_) instance_->take_outgoing(out);
  }

  void seal() {
    for (const Note& note : take_instance_notes()) observer_.notes().add(note);
    stop_instance();
    has_lost_disk_ = false;  // It has decided the stop-sign itself, so it has caught up.

    PaxosValues& values = idle_->storage.state.edit();
    const StopSignRef stop = std::exchange(values.stop, nullptr);
    const ServerSet old_members = values.members;
    values.sealed.push_back({values.configuration, old_members, log_length(), values.named});
    if (!stop->options.is_default()) values.options[values.configuration + 1] = stop->options;
    values.decided = log_length();
    values.members = stop->members;
    values.named = stop->named;
    observer_.report(detail::ConfigurationSealed{values.configuration, log_length()});
    idle_->shadow_log.on_sealed();

    handover_.start(values);
    start_or_retire(successor()->next, detail::MembershipChecked::After::sealing);
    joiner_.reset();
    // The old members are about to learn of it from the sealed configuration's own Decide.
    const ServerSet new_members = stop->members & ~old_members;
    observer_.report(detail::NewMembersNotified{new_members});
    announce_to(new_members);
  }

  void stop_instance() {
    read_index_ = instance_->read_index();
    auto [storage, shadow_log] = instance_->release();
    instance_.reset();
    idle_.emplace(Idle{std::move(storage), std::move(shadow_log)});
  }

  // ---- Starting a configuration (C6, C7)

  /// Requires the whole log before `next`, whether this server has sealed it or fetched it.
  void start_or_retire(const NewConfiguration& next, detail::MembershipChecked::After after) {
    PAXO_ASSERT(!instance_ && (log_length() >= next.sealed_length || !rules_.has_every_rule()));
    const bool is_member = contains(next.members, config_.pid);
    observer_.report(detail::MembershipChecked{after, next.members, is_member});
    if (is_member)
      start_configuration(next);
    else
      retire();
    handover_.set_log_write(written());
  }

  /// Starts a new instance on the sealed log. The log and the instance's first values are one write, so a
  /// crash never leaves a member that votes without the log.
  ///
  /// Ballots start again. Normally nothing is promised, and an election follows. If the stop-sign designates
  /// a leader, every member starts as if it had promised that ballot and been synchronized in it. That is
  /// safe because all have the same log and no lower ballot can have been used.
  void start_configuration(const NewConfiguration& next) {
    observer_.report(detail::ConfigurationStarted{next, log_length()});
    const bool promises = next.named.server == config_.pid || rules_.has(Switch::C6_all);
    // A snapshot can bring entries that a higher ballot has decided in this configuration. And after a lost
    // disk, the designated ballot may be long under way. Such a member is synchronized like a late follower.
    const bool is_synchronized = promises && log_length() <= next.sealed_length && !has_lost_disk_;

    Idle idle = std::move(*idle_);
    idle_.reset();
    PaxosValues& values = idle.storage.state.edit();
    values.configuration = next.configuration;
    values.promised = promises ? next.named : Ballot{};
    values.accepted = is_synchronized ? next.named : Ballot{};
    const Config running = config_for(config_, values);
    // The designated leader continues in SequencePaxos::lead_once_durable().
    const bool skips_prepare = next.named && is_synchronized;
    instance_.emplace(Instance::next_configuration(running, std::move(idle.storage),
                                                   std::move(idle.shadow_log), skips_prepare, options_));
    instance_->set_read_index(read_index_);
  }

  /// A removed server keeps its log, and donates it until may_stop().
  void retire() {
    idle_->shadow_log.on_retired();
    PaxosValues& values = idle_->storage.state.edit();
    values.configuration = 0;
    values.promised = values.accepted = Ballot{};
    idle_->storage.commit();
  }

  // ---- Telling other servers (C2, C3, C5)

  void announce_to(ServerSet servers) {
    servers &= ~server_bit(config_.pid);
    if (servers == 0) return;
    const NewConfiguration announcement = handover_.announcement();
    for (const ServerId server : servers_in(servers)) send_to(server, announcement);
  }

  void handle_other_configuration(const MessageType& message) {
    if (instance_ && message.configuration > configuration() && instance_->paxos().sealed_at() != 0) {
      // The stop-sign is decided, but the host has not called take_outgoing() since, which seals the
      // configuration.
      Outbox out;
      take_outgoing(out);
      send(std::move(out));
      handle(message);
    } else if (handover_.is_sealed(message.configuration)) {
      // The sender has missed the end of its configuration, and nobody there will tell it any more (C2).
      observer_.report(
          detail::SealedConfigurationAddressed{message.configuration, successor()->next.configuration});
      announce_to(server_bit(message.from));
    } else if (has_lost_disk_ && !joiner_ && values().sealed.empty() &&
               message.configuration > config_.configuration &&
               std::holds_alternative<HeartbeatRequest>(message.body)) {
      // Nobody announces a configuration to a server that has confirmed it, unless it speaks of an older one.
      outbox_.emplace_back(config_.pid, message.from, config_.configuration, PrepareRequest{});
    }
  }

  /// A removed server hears of its removal in reply to its heartbeats. With an external election it sends
  /// none, and a follower that has accepted its own proposals sends nothing else either.
  void ask_whether_sealed() {
    if (proposer().unsettled() == 0 && !values().stop) return;
    for (const ServerId peer : instance_->config().peers)
      outbox_.emplace_back(config_.pid, peer, configuration(), HeartbeatRequest{});
  }

  /// Tells `server` that this one has the sealed log. A trimmed log cannot replace a removed donor's, so it
  /// counts toward that donor's shutdown only once the newer members have caught up (C10). The donor keeps
  /// asking.
  void confirm_to(ServerId server, ConfigurationId configuration) {
    if (is_trimmed(storage().snapshot) && !contains(values().members, server)) {
      const bool is_donor_needed = (handover_.unconfirmed(rules_) & ~members_since_trim()) != 0;
      observer_.report(detail::TrimmedConfirmationChecked{is_donor_needed});
      if (is_donor_needed && rules_.has(Switch::C10_confirm)) return;
    }
    handover_.confirm_to(server, configuration);
  }

  /// Returns the servers that have been members ever since the last trimmed index. They have all decided it.
  ServerSet members_since_trim() const {
    ServerSet members = values().members;
    for (const SealedConfiguration& sealed : values().sealed)
      if (sealed.sealed_length > storage().log.trimmed_to()) members &= sealed.members;
    return members;
  }

  void handle_complete(ServerId from, const Complete& complete) {
    observer_.report(detail::CompleteReceived{complete.configuration});
    if (!handover_.record_complete(from, complete)) return;
    observer_.report(detail::CompleteRecorded{successor()->complete, successor()->next.members,
                                              handover_.is_removed(), handover_.has_quorum(), may_stop()});
  }

  bool is_migrating() const { return joiner_ || handover_.unconfirmed(rules_) != 0; }

  void resend_migration() {
    elapsed_ = 0;
    if (!is_migrating()) return;
    observer_.report(detail::MigrationTimedOut{});
    if (joiner_) {
      joiner_->on_resend_timeout();
      request_segments();
    }
    announce_to(handover_.unconfirmed(rules_));
  }

  // ---- Log migration: the server that lacks the log (C4, C7)

  /// Returns the newest configuration whose whole log is here, or 0.
  ConfigurationId last_sealed() const { return values().sealed.empty() ? 0 : values().sealed.back().id; }

  void handle_new_configuration(ServerId from, const NewConfiguration& announcement) {
    if (!detail::is_well_formed(announcement)) return;
    const bool has_log = last_sealed() != 0 && last_sealed() + 1 >= announcement.configuration;
    observer_.report(detail::AnnouncementReceived{from, announcement, has_log, joiner_.has_value()});
    if (has_log) return confirm_to(from, announcement.configuration);
    if (!joiner_) return start_fetching(announcement, 0);
    joiner_->add_announcement(announcement);
    request_segments();
  }

  /// Fetches the log for the next configuration on the way to `newest`, but for none before `earliest`.
  void start_fetching(const NewConfiguration& newest, ConfigurationId earliest) {
    const NewConfiguration next =
        detail::next_configuration_to_join(newest, std::max(earliest, last_sealed() + 2), config_.pid);
    const LogIndex first = detail::first_index_to_fetch(log_length(), decided_index(), rules_);
    joiner_ = detail::Joiner<T>(config_.pid, next, newest, first);
    const bool lacks_entries = !joiner_->has_whole_log();
    observer_.report(detail::FetchStarted{next, log_length(), decided_index(), first, lacks_entries});
    // Members that voted without the log could form a quorum that decides other entries at its indexes.
    if (lacks_entries && rules_.has(Switch::C7_whole))
      request_segments();
    else
      join();
  }

  void request_segments() {
    joiner_->request_segments([&](ServerId donor, const SegmentRequest& request) {
      send_to(donor, request);
      observer_.report(detail::SegmentRequested{donor, request});
    });
  }

  void handle_segment(ServerId from, const Segment<T>& segment) {
    if (!detail::is_well_formed(segment)) return;
    const bool is_awaited = joiner_ && segment.configuration == joining()->next.configuration;
    observer_.report(
        detail::SegmentReceived{segment.configuration, segment.from, segment.entries.size(), is_awaited});
    if (!is_awaited) return;
    const detail::SegmentOutcome outcome = joiner_->handle_segment(from, segment, silent_donors_);
    observer_.report(detail::SegmentHandled{from, is_trimmed(segment.snapshot), outcome});
    switch (outcome) {
      case detail::SegmentOutcome::stored:
      case detail::SegmentOutcome::needs_entries:
        return request_segments();
      case detail::SegmentOutcome::completes_log:
        return join();
      case detail::SegmentOutcome::skip_to_newest:
        return start_fetching(joining()->newest, joining()->newest.configuration);
      case detail::SegmentOutcome::skip_ahead:
        return start_fetching(joining()->newest, detail::last_sealed_in(segment) + 1);
      case detail::SegmentOutcome::too_new:
        return;
    }
  }

  /// Takes the fetched log as decided, and enters the configuration after it.
  void join() {
    const detail::Joiner<T> joiner = std::move(*joiner_);
    joiner_.reset();
    if (!joiner.continues(log_length())) return;  // The next announcement starts again.
    if (instance_) stop_instance();

    const NewConfiguration& next = joiner.state().next;
    observer_.report(detail::JoinStarted{next.configuration});
    joiner.append_to(idle_->storage, idle_->shadow_log, rules_);
    observer_.report(detail::FetchedLogAppended{log_length()});
    idle_->shadow_log.on_sealed();

    PaxosValues& values = idle_->storage.state.edit();
    values.sealed = next.sealed;
    values.options = next.options;
    values.members = next.members;
    values.named = next.named;
    values.stop = nullptr;
    // A snapshot may reach past the sealed log, into what the next configuration has decided.
    values.decided = std::max(std::min(log_length(), next.sealed_length), storage().log.trimmed_to());
    observer_.report(detail::FetchedLogDecided{values.decided});
    handover_.start(values);
    start_or_retire(next, detail::MembershipChecked::After::fetching);

    const ServerSet donors = next.donors & ~server_bit(config_.pid);
    observer_.report(detail::DonorsNotified{donors});
    for (const ServerId donor : servers_in(donors)) confirm_to(donor, next.configuration);
    if (joiner.state().newest.configuration > next.configuration) start_fetching(joiner.state().newest, 0);
  }

  // ---- Log migration: the donor (C4, C9)

  void handle_segment_request(ServerId from, const SegmentRequest& request) {
    const StorageType& own = storage();
    const detail::DonationInputs inputs{.request = request,
                                        .length = log_length(),
                                        .decided = decided_index(),
                                        .trimmed_to = own.log.trimmed_to(),
                                        .has_state = has_snapshot_state(),
                                        .is_removed = is_from_removed_server(from, request)};
    const detail::Donation donation = detail::choose_donation(inputs, rules_);
    const LogIndex end = std::min(donation.end, request.from + Migration<T>::kMaxPiece);
    observer_.report(detail::DonationChosen{inputs, donation, end});

    using Kind = detail::Donation::Kind;
    if (handover_.is_sealed(request.configuration)) announce_to(server_bit(from));
    if (donation.kind == Kind::entries)
      send_to(from, Segment<T>{request.configuration, request.from, own.log.slice(request.from, end),
                               own.attempts.slice(request.from, end), nullptr});
    if (donation.kind == Kind::snapshot || donation.kind == Kind::records)
      send_to(from, Segment<T>{request.configuration, own.snapshot->index + 1, {}, {}, own.snapshot});
  }

  /// A request for entries after the sealed log is no migration. It comes from a server behind a relay (F9).
  bool is_from_removed_server(ServerId from, const SegmentRequest& request) const {
    for (const SealedConfiguration& sealed : values().sealed)
      if (sealed.id + 1 == request.configuration)
        return request.from <= sealed.sealed_length && !contains(values().members, from);
    return false;
  }

  // ---- Helpers

  ShadowLog<T>& shadow_log() { return instance_ ? instance_->paxos().proposer() : idle_->shadow_log; }
  bool has_snapshot_state() const { return storage().snapshot && storage().snapshot->has_state; }

  /// Each message of reconfiguration names its own configuration.
  template <class BodyType>
  void send_to(ServerId to, BodyType body) {
    const ConfigurationId configuration = body.configuration;
    outbox_.emplace_back(config_.pid, to, configuration, std::move(body));
  }

  std::vector<Note> take_instance_notes() {
    std::vector<Note> notes = instance_->paxos().notes().take();
    for (Note& note : notes) note.configuration = configuration();
    return notes;
  }

  Config config_;
  Options options_;
  detail::RuleSet rules_{config_.switches, config_.optimizations};
  detail::ObserverFor<T> observer_{config_};

  std::optional<Instance> instance_;
  std::optional<Idle> idle_;  ///< Exactly one of this and `instance_` exists.
  std::optional<detail::Joiner<T>> joiner_;
  detail::Handover handover_{config_.pid};

  uint32_t elapsed_ = 0;     ///< Ticks since the messages of the migration were last repeated.
  LogIndex read_index_ = 0;  ///< Carries OmniPaxos::read_index() from one instance to the next.
  bool has_lost_disk_ = false;
  detail::SilentDonors silent_donors_ = detail::SilentDonors::give_up;
  Outbox outbox_;
};

template <class T, class Log, class... Rest>
class Service : public Service<T, typename detail::LongForm<T, Log, Rest...>::StateType> {
  using Base = Service<T, typename detail::LongForm<T, Log, Rest...>::StateType>;

 public:
  Service(Base server) : Base(std::move(server)) {}
  static Result<Service> with(const Config& config, bool member, typename Base::StorageType storage,
                              const Options& options = {}) {
    return detail::as_subclass<Service>(Base::with(config, member, std::move(storage), options));
  }
};

}  // namespace paxoscope::omnipaxos
