// Service: which configuration runs, how it ends and how the next one starts (rules C1, C2, C5, C6). Part of service.h.
#pragma once

namespace paxoscope::omnipaxos {

template <class T, PaxosState State>
Result<Service<T, State>> Service<T, State>::with(const Config& config, bool member, StorageType storage,
                                                  const Options& options) {
  if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
  if (Result<void> own = storage.owner.claim(config.pid); !own) return tl::unexpected<Error>(own.error());
  if (Result<void> valid = validate(storage, config); !valid) return tl::unexpected<Error>(valid.error());
  if (const PaxosValues& values = storage.state.values(); values.configuration != 0)
    if (Result<void> valid = validate(config_for(config, values)); !valid)
      return fail("the stored configuration cannot run: " + valid.error().text);
  return Service(config, member, std::move(storage), options);
}

template <class T, PaxosState State>
Service<T, State>::Service(const Config& config, bool member, StorageType storage, const Options& options)
    : config_(config), options_(options) {
  PaxosValues& values = storage.state.edit();
  const bool restarted = values.incarnation != 0;
  if (restarted) PAXO_LINE(lines_, "restart.on", "");
  if (values.incarnation == 0 && member) {
    values.configuration = config.configuration;
    values.members = server_bit(config.pid);
    for (ServerId peer : config.peers) values.members |= server_bit(peer);
  }
  if (values.configuration != 0) {
    const bool was_named =
        values.named && values.named == values.promised && values.named.server == config.pid;
    const Config running = config_for(config_, values);
    Result<Instance> instance = Instance::with(running, std::move(storage), options);
    PAXO_ASSERT(instance.has_value());
    instance_.emplace(std::move(*instance));
    if (restarted && !PAXO_STEP(lines_, "restart.designated", on(Switch::C6_once), was_named, "") &&
        was_named)
      instance_->paxos().lead_without_prepare();
    complete_write_ = instance_->paxos().storage().state.written();
    know_successor(this->values());
    return;
  }
  ++values.incarnation;
  const uint32_t incarnation = values.incarnation;
  complete_write_ = storage.commit();
  idle(std::move(storage), Proposer<T>(config.pid, incarnation, options.resubmit, options.report_settled));
  know_successor(this->values());
}

/// The durable values say which configuration came after the newest sealed one.
template <class T, PaxosState State>
void Service<T, State>::know_successor(const PaxosValues& values) {
  if (values.sealed.empty()) return;
  const SealedConfiguration& sealed = values.sealed.back();
  const NewConfiguration next{sealed.id + 1, values.members, sealed.sealed_length, sealed.members, values.named,
                              values.sealed, values.options};
  successor_.emplace(Successor{next, contains(values.members, config_.pid) ? server_bit(config_.pid) : 0});
}

template <class T, PaxosState State>
Config Service<T, State>::config_for(const Config& own, const PaxosValues& values) {
  Config config = own;
  config.configuration = values.configuration;
  config.peers.clear();
  for (ServerId id : servers_in(values.members))
    if (id != config.pid) config.peers.push_back(id);
  if (values.configuration != own.configuration) {
    config.read_quorum = config.write_quorum = 0;
    config.skip_prepare_use_leader = {};  // The first configuration's leader may not be a member of this one.
  }
  const ConfigurationOptions chosen = options_of(values.configuration, values.options);
  if (chosen.read_quorum != 0 || chosen.write_quorum != 0) {
    config.read_quorum = chosen.read_quorum;
    config.write_quorum = chosen.write_quorum;
  }
  return config;
}

template <class T, PaxosState State>
void Service<T, State>::idle(StorageType storage, Proposer<T> proposer) {
  instance_.reset();
  idle_storage_.emplace(std::move(storage));
  idle_proposer_.emplace(std::move(proposer));
  idle_proposer_->trace_lines(config_.lines);
}

/// What the sealed configuration still has to say leaves first: its followers learn that the stop-sign is decided.
template <class T, PaxosState State>
void Service<T, State>::seal_if_decided(Outbox& out) {
  PAXO_LINE(lines_, "seal.on", "index {}", log_length());
  if (PAXO_RULE(lines_, "seal.undecided", on(Switch::C1_decided), instance_->paxos().sealed_at() == 0,
                "{} < {}", decided_index(), log_length()))
    return;
  seal(log_length());
  if (instance_) instance_->take_outgoing(out);
}

/// C1: the configuration has ended; whoever is in the next one and holds its log starts it at once.
template <class T, PaxosState State>
void Service<T, State>::seal(LogIndex sealed_length) {
  const StopSignRef stop = values().stop;
  const ServerSet old_members = values().members;
  for (const Note& earlier : take_instance_notes()) notes_.add(earlier);
  read_index_ = instance_->read_index();
  lost_disk_ = false;  // it has decided the stop-sign itself, so it has caught up
  auto [storage, proposer] = instance_->release();
  instance_.reset();
  PaxosValues& values = storage.state.edit();
  values.sealed.push_back({values.configuration, old_members, sealed_length, values.named});
  if (!stop->options.is_default()) values.options[values.configuration + 1] = stop->options;
  values.decided = sealed_length;
  values.stop = nullptr;
  PAXO_LINE(lines_, "seal.seal", "{}, {}", values.configuration, sealed_length);
  PAXO_LINE(lines_, "seal.cancel", "");
  proposer.configuration_sealed();

  values.members = stop->members;
  values.named = stop->named;
  know_successor(values);
  const NewConfiguration next = successor_->next;
  note(Rule::C1, "{s} seals configuration {0}: its stop-sign is decided at index {1}",
       {note_count("configuration", stop->next - 1), note_index("sealed length", sealed_length)});
  if (PAXO_IF(lines_, "seal.member", contains(stop->members, config_.pid), "{}",
              line_servers(stop->members))) {
    start(next, std::move(storage), std::move(proposer));
  } else {
    proposer.retired();
    values.configuration = 0;
    values.promised = values.accepted = Ballot{};
    complete_write_ = storage.commit();
    idle(std::move(storage), std::move(proposer));
  }
  joining_.reset();
  PAXO_LINE(lines_, "seal.announce", "{}", line_servers(next.members & ~old_members));
  // Old members are about to learn it from the sealed configuration itself.
  announce(next.members & ~old_members);
}

/// C6, C7: starts a configuration whose sealed log is here, in one durable write.
template <class T, PaxosState State>
void Service<T, State>::start(const NewConfiguration& next, StorageType storage, Proposer<T> proposer) {
  PaxosValues& values = storage.state.edit();
  values.configuration = next.configuration;
  values.members = next.members;
  values.named = next.named;
  values.promised = values.accepted = next.named;
  PAXO_LINE(lines_, "start.on", "{}", next.configuration);
  PAXO_LINE(lines_, "start.reset", "");
  const bool follows = next.named.server != config_.pid;
  const bool forgets = PAXO_IF(lines_, "start.designated", bool(next.named), "{}", next.named) &&
                       !PAXO_STEP(lines_, "start.promise", on(Switch::C6_all), follows, "{}", next.named) &&
                       follows;
  if (forgets) values.promised = values.accepted = Ballot{};
  // A snapshot brought entries of this configuration that a higher ballot decided: they are not accepted in the named one.
  const bool beyond = storage.log.length() > next.sealed_length;
  // After a lost disk the named ballot may be long under way, so the server must be synchronized like a late follower.
  const bool needs_sync = beyond || lost_disk_;
  if (needs_sync) values.accepted = Ballot{};
  values.stop = nullptr;
  idle_storage_.reset();
  idle_proposer_.reset();
  PAXO_LINE(lines_, "start.persist", "length {}", storage.log.length());
  const Config running = config_for(config_, values);
  instance_.emplace(Instance::next_configuration(running, std::move(storage),
                                                 std::move(proposer), next.named && !forgets && !needs_sync, options_));
  instance_->set_read_index(read_index_);
  complete_write_ = instance_->paxos().storage().state.written();
  note(Rule::C7, "{s} starts configuration {0}: it has the whole sealed log, up to index {1}",
       {note_count("configuration", next.configuration), note_index("sealed length", next.sealed_length)});
}

template <class T, PaxosState State>
bool Service<T, State>::may_stop() const {
  if (!successor_ || contains(successor_->next.members, config_.pid)) return false;
  return on(Switch::C5_quorum) ? successor_has_quorum()
                               : (successor_->complete & successor_->next.members) != 0;
}

/// Returns whether a majority of the next configuration, and each of its quorums, is known to hold the sealed log.
/// Requires a successor.
template <class T, PaxosState State>
bool Service<T, State>::successor_has_quorum() const {
  const ConfigurationOptions options = options_of(successor_->next.configuration, successor_->next.options);
  return count_of(successor_->complete & successor_->next.members) >=
         std::max({count_of(successor_->next.members) / 2 + 1, options.read_quorum, options.write_quorum});
}

template <class T, PaxosState State>
void Service<T, State>::tick(uint32_t ticks) {
  for (; ticks > 0; --ticks) {
    if (instance_) instance_->tick();
    if (!options_.elect && instance_ && instance_->resend_elapsed_ticks() == 0) ask_whether_sealed();
    if (active() && ++elapsed_ >= config_.resend_ticks) resend_migration();
  }
}

template <class T, PaxosState State>
void Service<T, State>::fire_resend() {
  if (instance_) instance_->fire_resend();
  if (!options_.elect && instance_) ask_whether_sealed();
  resend_migration();
}

/// A removed server hears of its removal in reply to its heartbeats (C2). With an external election it sends none, and a
/// follower that has accepted its own proposals sends nothing else either.
template <class T, PaxosState State>
void Service<T, State>::ask_whether_sealed() {
  if (proposer().unsettled() == 0 && !values().stop) return;
  for (ServerId peer : instance_->config().peers) send_to(peer, configuration(), HeartbeatRequest{});
}

template <class T, PaxosState State>
void Service<T, State>::resend_migration() {
  if (active()) PAXO_LINE(lines_, "fetch.resend", "");
  elapsed_ = 0;
  if (joining_) joining_->migration.resend();
  ask_donors();
  announce(unfinished());
}

template <class T, PaxosState State>
uint32_t Service<T, State>::ticks_to_next_timer() const {
  uint32_t ticks = 1'000'000;
  if (active()) ticks = config_.resend_ticks - elapsed_;
  if (instance_ && instance_->ticks_to_next_timer() < ticks) ticks = instance_->ticks_to_next_timer();
  return ticks;
}

template <class T, PaxosState State>
void Service<T, State>::pass_quiet_ticks(uint32_t ticks) {
  if (instance_) instance_->pass_quiet_ticks(ticks);
  if (active()) elapsed_ += ticks;
}

template <class T, PaxosState State>
void Service<T, State>::handle(const MessageType& message) {
  if (message.to != config_.pid) return;
  if (const auto* next = std::get_if<NewConfiguration>(&message.body)) {
    handle_new_configuration(message.from, *next);
  } else if (const auto* complete = std::get_if<Complete>(&message.body)) {
    handle_complete(message.from, *complete);
  } else if (const auto* request = std::get_if<SegmentRequest>(&message.body)) {
    handle_segment_request(message.from, *request);
  } else if (const auto* segment = std::get_if<Segment<T>>(&message.body)) {
    handle_segment(message.from, *segment);
  } else if (instance_ && message.configuration == configuration()) {
    instance_->handle(message);
  } else if (instance_ && message.configuration > configuration() && instance_->paxos().sealed_at() != 0) {
    // The host has not taken the output since the stop-sign was decided, and the next leader's first messages follow at once.
    Outbox out;
    take_outgoing(out);
    send(std::move(out));
    handle(message);
  } else if (successor_ && message.configuration < successor_->next.configuration) {
    PAXO_LINE(lines_, "seal.late", "{} < {}", message.configuration, successor_->next.configuration);
    announce(server_bit(message.from));  // C2: what it talks about has ended
  } else if (lost_disk_ && !joining_ && message.configuration > config_.configuration &&
             std::holds_alternative<HeartbeatRequest>(message.body) && values().sealed.empty()) {
    // Nobody announces a configuration to a server that has confirmed it. A message of the first one makes them (C2).
    send_to(message.from, config_.configuration, PrepareRequest{});
  }
}

template <class T, PaxosState State>
Result<uint64_t, ProposeError<T>> Service<T, State>::propose_normal(const T& entry) {
  if (instance_) return instance_->propose_normal(entry);
  if (!joining_) return fail_proposal(entry, "this server is not a member of any configuration");
  if (idle_proposer_->unsettled() >= config_.max_waiting) return fail_proposal(entry, "too many proposals are pending (max_waiting); try again later");
  return idle_proposer_->add(entry);
}

template <class T, PaxosState State>
Result<uint64_t, ProposeError<T>> Service<T, State>::propose_reconfiguration(const T& placeholder, ServerSet members,
                                                                             ServerId named_leader, std::string metadata) {
  return propose_stop(placeholder, named_leader, {0, members, {}, std::move(metadata)});
}

template <class T, PaxosState State>
Result<uint64_t, ProposeError<T>> Service<T, State>::propose_configuration(const T& placeholder, ServerSet members,
                                                                           ServerId named_leader, ConfigurationOptions options) {
  return propose_stop(placeholder, named_leader, {0, members, {}, options.metadata, std::move(options)});
}

template <class T, PaxosState State>
Result<uint64_t, ProposeError<T>> Service<T, State>::propose_stop(const T& placeholder, ServerId named_leader, StopSign stop) {
  if (!instance_) return fail_proposal(placeholder, "this server is not a member of any configuration");
  if (named_leader != 0) stop.named = Ballot{1, 0, named_leader};
  if (const Result<void> valid = validate_stop_sign(stop, config_.switches); !valid) return fail_proposal(placeholder, valid.error().text);
  if (is_trimmed(storage().snapshot) && (stop.members & ~values().members) != 0)
    return fail_proposal(placeholder, kTrimmedLogRefusal);
  stop.next = configuration() + 1;
  PAXO_LINE(lines_, "reconfigure.on", "{}", line_servers(stop.members));
  PAXO_LINE(lines_, "reconfigure.propose", "{}", stop.next);
  return instance_->propose_stop(placeholder, std::make_shared<const StopSign>(std::move(stop)));
}

template <class T, PaxosState State>
Result<void> Service<T, State>::snapshot(LogIndex index, bool local_only) {
  if (!instance_) return fail("this server is not a member of any configuration");
  return instance_->snapshot(index, local_only);
}

template <class T, PaxosState State>
Result<void> Service<T, State>::trim(LogIndex index) {
  if (!instance_) return fail("this server is not a member of any configuration");
  const bool needed = unfinished() != 0 && !(storage().snapshot && storage().snapshot->has_state);
  if (needed) return fail("new members may still have to fetch the log; take a snapshot instead");
  return instance_->trim(index);
}

template <class T, PaxosState State>
void Service<T, State>::take_outgoing(Outbox& out) {
  if (instance_) instance_->take_outgoing(out);
  if (instance_ && values().stop) seal_if_decided(out);
  if (!complete_due_.empty() && storage().state.durable() >= complete_write_) {
    for (const auto& [to, configuration] : complete_due_) send_to(to, configuration, Complete{configuration});
    complete_due_.clear();
  }
  for (MessageType& message : ready_) out.push_back(std::move(message));
  ready_.clear();
}

template <class T, PaxosState State>
std::vector<Note> Service<T, State>::take_notes() {
  std::vector<Note> notes = notes_.take();
  if (instance_)
    for (const Note& more : take_instance_notes()) notes.push_back(more);
  return notes;
}

template <class T, PaxosState State>
std::vector<Note> Service<T, State>::take_instance_notes() {
  std::vector<Note> notes = instance_->paxos().notes().take();
  for (Note& note : notes) note.configuration = configuration();
  return notes;
}

template <class T, PaxosState State>
void Service<T, State>::add_to(Hasher& hasher) const {
  const PaxosValues& now = values();
  hasher.add((static_cast<uint64_t>(now.configuration) << 32) | now.members, now.named);
  for (const SealedConfiguration& sealed : now.sealed) hasher.add(sealed);
  add_options_to(hasher, now.options);
  if (instance_) {
    instance_->add_to(hasher);
  } else {
    hasher.add(storage().log.length(), storage().snapshot, now.decided, *idle_proposer_);
  }
  hasher.add(joining_ ? joining_->next.configuration : 0);
  if (joining_) joining_->migration.add_to(hasher);
  hasher.add(successor_ ? (static_cast<uint64_t>(successor_->next.configuration) << 32) | successor_->complete : 0);
  for (const auto& [to, configuration] : complete_due_) hasher.add((static_cast<uint64_t>(to) << 32) | configuration);
  hasher.add(elapsed_);
}

}  // namespace paxoscope::omnipaxos
