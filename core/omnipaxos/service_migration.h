// Service: telling the members of the next configuration, and pulling the sealed log (rules C3–C5, C9, C10). Part of
// service.h.
#pragma once

namespace paxoscope::omnipaxos {

/// Members that are not known to hold the sealed log yet, and old members that may not know that it is sealed.
template <class T, PaxosState State>
ServerSet Service<T, State>::unfinished() const {
  if (!successor_ || may_stop()) return 0;
  return successor_->next.members & ~successor_->complete & ~server_bit(config_.pid);
}

template <class T, PaxosState State>
bool Service<T, State>::active() const {
  return joining_.has_value() || unfinished() != 0;
}

template <class T, PaxosState State>
void Service<T, State>::announce(ServerSet to) {
  if (!successor_) return;
  NewConfiguration next = successor_->next;
  next.donors |= successor_->complete | server_bit(config_.pid);
  for (ServerId id : servers_in(to))
    if (id != config_.pid) send_to(id, next.configuration, next);
}

/// The servers that have been members ever since the last trimmed index. A trim waits until all of them have decided it.
template <class T, PaxosState State>
ServerSet Service<T, State>::members_since_trim() const {
  ServerSet members = values().members;
  for (const SealedConfiguration& sealed : values().sealed)
    if (sealed.sealed_length > storage().log.trimmed_to()) members &= sealed.members;
  return members;
}

/// C10: a trimmed log cannot take the place of a removed donor's, so it counts toward that donor's shutdown (C5) only once
/// the newer members have caught up. The donor keeps asking.
template <class T, PaxosState State>
void Service<T, State>::answer_complete(ServerId to, ConfigurationId configuration) {
  if (is_trimmed(storage().snapshot) && !contains(values().members, to) &&
      PAXO_RULE(lines_, "confirm.trimmed", on(Switch::C10_confirm), (unfinished() & ~members_since_trim()) != 0, ""))
    return;
  complete_due_.push_back({to, configuration});
}

template <class T, PaxosState State>
void Service<T, State>::handle_new_configuration(ServerId from, const NewConfiguration& m) {
  const bool held = !values().sealed.empty() && values().sealed.back().id + 1 >= m.configuration;
  PAXO_LINE(lines_, "announce.on", "{}, {}\n{}, {}", m.configuration, line_servers(m.members),
            m.sealed_length, line_servers(m.donors));
  if (PAXO_IF(lines_, "announce.held", held, "")) {
    answer_complete(from, m.configuration);
    return;
  }
  if (PAXO_IF(lines_, "announce.fetching", joining_.has_value(), "")) {
    if (m.configuration > joining_->newest.configuration) joining_->newest = m;
    joining_->migration.add_donors(m.donors & ~server_bit(config_.pid));
    ask_donors();
    return;
  }
  note(Rule::C4, "{s} learns of configuration {0} from {1}",
       {note_count("configuration", m.configuration), note_server("announced by", from)});
  join(m);
}

/// The first configuration between its own and `newest`, from `at_least` on, that it is a member of: those that know how that one ended may be
/// lost, and then its members must be there to decide it once more.
template <class T, PaxosState State>
NewConfiguration Service<T, State>::next_step(const NewConfiguration& newest, ConfigurationId at_least) const {
  const ConfigurationId held = values().sealed.empty() ? 0 : values().sealed.back().id;
  at_least = std::max(at_least, held + 2);
  for (size_t i = 1; i < newest.sealed.size(); ++i) {
    const SealedConfiguration& between = newest.sealed[i];
    if (between.id < at_least || !contains(between.members, config_.pid)) continue;
    return {between.id, between.members, newest.sealed[i - 1].sealed_length, newest.donors, between.named,
            {newest.sealed.begin(), newest.sealed.begin() + static_cast<std::ptrdiff_t>(i)},
            {newest.options.begin(), newest.options.upper_bound(between.id)}};
  }
  return newest;
}

/// A member goes on voting in the configuration it is in: the others may need it to decide the stop-sign once more, if
/// those that know it decided are lost.
template <class T, PaxosState State>
void Service<T, State>::join(const NewConfiguration& newest, ConfigurationId at_least) {
  const NewConfiguration m = next_step(newest, at_least);
  LogIndex first = log_length() + 1;
  PAXO_LINE(lines_, "fetch.first", "{}", first);
  if (PAXO_STEP(lines_, "fetch.decided", on(Switch::C4_pull), values().decided < log_length(), "{}, {}",
                first, values().decided + 1))
    first = std::min(first, values().decided + 1);
  joining_.emplace(Joining{m, Migration<T>(first, m.sealed_length + 1 > first ? m.sealed_length + 1 : first,
                                           m.donors & ~server_bit(config_.pid), m.named.server),
                           newest});
  note(Rule::C4, "{s} fetches entries {1} to {2} to join configuration {0}",
       {note_count("configuration", m.configuration), note_index("first missing", first),
        note_index("sealed length", m.sealed_length)});
  if (!PAXO_RULE(lines_, "fetch.missing", on(Switch::C7_whole), !joining_->migration.complete(), "{} ≤ {}",
                 first, m.sealed_length))
    install();
  else
    ask_donors();
}

template <class T, PaxosState State>
void Service<T, State>::ask_donors() {
  if (!joining_) return;
  const ConfigurationId configuration = joining_->next.configuration;
  joining_->migration.ask([&](ServerId donor, LogIndex from, LogIndex to) {
    PAXO_LINE(lines_, "fetch.request", "{}\n{}, {}, {}", line_server(donor), configuration, from, to - 1);
    send_to(donor, configuration, SegmentRequest{configuration, from, to});
  });
}

/// Returns whether `m` is part of a migration by a server that the newest configuration leaves out. A request beyond the
/// sealed log comes from RelayedEntries.
template <class T, PaxosState State>
bool Service<T, State>::is_removed(ServerId server, const SegmentRequest& m) const {
  for (const SealedConfiguration& sealed : values().sealed)
    if (sealed.id + 1 == m.configuration) return m.from <= sealed.sealed_length && !contains(values().members, server);
  return false;
}

/// C4: a donor gives what it knows decided, and nothing else: entries, or the snapshot that stands for them.
template <class T, PaxosState State>
void Service<T, State>::handle_segment_request(ServerId from, const SegmentRequest& m) {
  const StorageType& own = storage();
  LogIndex known = own.log.length();
  PAXO_LINE(lines_, "donate.on", "{}, {}, {}", m.configuration, m.from, m.to - 1);
  if (PAXO_STEP(lines_, "donate.decided", on(Switch::C4_donate),
                std::max(m.from, values().decided + 1) < std::min(m.to, known + 1), "{}, {}", m.to - 1,
                values().decided))
    known = std::min(known, values().decided);
  LogIndex to = m.to < known + 1 ? m.to : known + 1;
  if (successor_ && m.configuration < successor_->next.configuration) announce(server_bit(from));
  if (m.from == 0 || m.from > m.to) return;
  const bool compacted = m.from <= own.log.trimmed_to();
  const bool sends_records = compacted && !own.snapshot->has_state &&
                             PAXO_RULE(lines_, "donate.trimmed", on(Switch::C9_records), is_removed(from, m), "");
  if (sends_records || PAXO_IF(lines_, "donate.compacted", compacted, "{} ≤ {}", m.from, own.log.trimmed_to())) {
    if (own.snapshot->has_state || sends_records)
      send_to(from, m.configuration, Segment<T>{m.configuration, own.snapshot->index + 1, {}, {}, own.snapshot});
    return;
  }
  if (PAXO_IF(lines_, "donate.nothing", m.from >= to, "{} > {}", m.from, to - 1)) return;
  if (to - m.from > Migration<T>::kMaxPiece) to = m.from + Migration<T>::kMaxPiece;
  PAXO_LINE(lines_, "donate.reply", "{}..{}", m.from, to - 1);
  send_to(from, m.configuration,
          Segment<T>{m.configuration, m.from, own.log.slice(m.from, to), own.attempts.slice(m.from, to), nullptr});
}

template <class T, PaxosState State>
void Service<T, State>::handle_segment(ServerId from, const Segment<T>& m) {
  PAXO_LINE(lines_, "segment.on", "{}, {}, length {}", m.configuration, m.from, m.entries.size());
  if (PAXO_IF(lines_, "segment.stale", !joining_ || m.configuration != joining_->next.configuration, ""))
    return;
  const ConfigurationId ended = m.snapshot && !m.snapshot->sealed.empty() ? m.snapshot->sealed.back().id : 0;
  if (ended >= joining_->next.configuration) {
    // It reaches past the end of the configuration to be joined: there is nothing left to vote on before a later one,
    // which it may not have been told of yet.
    if (ended < joining_->newest.configuration) join(NewConfiguration(joining_->newest), ended + 1);
    return;
  }
  if (is_trimmed(m.snapshot)) {
    // C9: the records settle futures but leave a gap in the state, so they are a last resort, and none for a member.
    const NewConfiguration newest = joining_->newest;
    if (PAXO_IF(lines_, "segment.trimmed",
                contains(newest.members, config_.pid) || !joining_->migration.give_up_after_trim_at(from), ""))
      return ask_donors();
    if (joining_->next.configuration < newest.configuration) return join(newest, newest.configuration);
  }
  PAXO_LINE(lines_, "segment.keep", "from {}", line_server(from));
  if (m.snapshot)
    joining_->migration.take_snapshot(m.snapshot);
  else
    joining_->migration.take(m.from, m.entries, m.attempts, from);
  if (PAXO_IF(lines_, "segment.complete", joining_->migration.complete(), ""))
    install();
  else
    ask_donors();
}

/// What was fetched, behind what is decided here; that may have grown since it was asked for.
template <class T, PaxosState State>
void Service<T, State>::append_fetched(const Migration<T>& fetched, StorageType& storage,
                                       Proposer<T>& proposer) const {
  const LogIndex decided = std::min(storage.state.values().decided, storage.log.length());
  const LogIndex keep = std::max(on(Switch::C4_pull) ? decided : fetched.first() - 1, storage.log.trimmed_to());
  if (fetched.snapshot() && fetched.snapshot()->index > keep) {
    storage.snapshot = fetched.snapshot();
    storage.log.reset_to(storage.snapshot->index);
    storage.attempts.reset_to(storage.snapshot->index);
    proposer.installed(storage.snapshot->proposers, config_.switches);
  } else {
    storage.log.truncate(keep);
    storage.attempts.truncate(keep);
    proposer.cut(keep);
  }
  for (const auto& piece : fetched.pieces()) {
    if (!piece.done) break;  // only with C7.whole off
    const LogIndex next = storage.log.length() + 1;
    const LogIndex gone = next > piece.from ? next - piece.from : 0;
    if (gone >= piece.entries.size()) continue;
    storage.log.append(piece.entries, static_cast<uint32_t>(gone));
    piece.attempts.each([&](const AttemptRun& run) {
      if (run.end() <= next) return;
      const LogIndex first = std::max(run.first, next);
      const AttemptRun part{first, run.end() - first, run.at(first)};
      storage.attempts.append(part);
      proposer.placed(part);
      proposer.decided(part, config_.switches);
    });
  }
}

/// C4: log, decided index and the start of the configuration are one durable write.
template <class T, PaxosState State>
void Service<T, State>::install() {
  const Joining joined = std::move(*joining_);
  joining_.reset();
  // Only with C4.pull off: the log was cut meanwhile; the next announcement starts anew.
  if (joined.migration.first() - 1 > log_length() && !joined.migration.snapshot()) return;
  if (instance_) {
    read_index_ = instance_->read_index();
    auto [storage, proposer] = instance_->release();
    idle(std::move(storage), std::move(proposer));
  }
  StorageType storage = std::move(*idle_storage_);
  Proposer<T> proposer = std::move(*idle_proposer_);
  PAXO_LINE(lines_, "join.on", "{}", joined.next.configuration);
  append_fetched(joined.migration, storage, proposer);
  PAXO_LINE(lines_, "join.log", "length {}", storage.log.length());
  proposer.configuration_sealed();
  PaxosValues& values = storage.state.edit();
  values.sealed = joined.next.sealed;
  values.options = joined.next.options;
  values.members = joined.next.members;
  values.named = joined.next.named;
  values.stop = nullptr;
  // A snapshot may reach past the sealed log: what is decided in the configuration that starts here.
  values.decided = std::max(std::min(storage.log.length(), joined.next.sealed_length), storage.log.trimmed_to());
  const bool member = contains(joined.next.members, config_.pid);
  PAXO_LINE(lines_, "join.decided", "{}", values.decided);
  if (PAXO_IF(lines_, "join.member", member, "{}", line_servers(joined.next.members))) {
    start(joined.next, std::move(storage), std::move(proposer));
  } else {
    proposer.retired();
    values.configuration = 0;
    values.promised = values.accepted = Ballot{};
    complete_write_ = storage.commit();
    idle(std::move(storage), std::move(proposer));
  }
  know_successor(this->values());
  PAXO_LINE(lines_, "join.complete", "{}", line_servers(joined.next.donors & ~server_bit(config_.pid)));
  for (ServerId id : servers_in(joined.next.donors))
    if (id != config_.pid) answer_complete(id, joined.next.configuration);
  if (joined.newest.configuration > joined.next.configuration) join(joined.newest);
}

/// C5: who holds the sealed log durably.
template <class T, PaxosState State>
void Service<T, State>::handle_complete(ServerId from, const Complete& m) {
  PAXO_LINE(lines_, "complete.on", "{}", m.configuration);
  if (!successor_ || m.configuration < successor_->next.configuration) return;
  if (contains(successor_->next.members, from)) successor_->complete |= server_bit(from);
  PAXO_LINE(lines_, "complete.keep", "{}", line_servers(successor_->complete));
  // The host asks may_stop(); these lines show its answer.
  if (!PAXO_TRACING(lines_) ||
      !PAXO_IF(lines_, "complete.removed", !contains(successor_->next.members, config_.pid), ""))
    return;
  (void)PAXO_STEP(lines_, "complete.quorum", on(Switch::C5_quorum), may_stop() && !successor_has_quorum(),
                  "{} of {}", count_of(successor_->complete), count_of(successor_->next.members));
  if (may_stop()) PAXO_LINE(lines_, "complete.stop", "");
}

}  // namespace paxoscope::omnipaxos
