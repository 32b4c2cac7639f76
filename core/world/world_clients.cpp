// World: state machines, clients and futures.
#include <algorithm>

#include "base/text.h"
#include "kinds/kinds.h"
#include "world/signing_clients.h"
#include "world/world.h"

namespace paxoscope {

// --- state machines

/// Every server applies its own decided log, and answers who asked it.
void World::apply_decided(Host& host) {
  const LogIndex decided = host.facts.decided;
  if (host.applied >= decided) return;
  const Durable<Command>& log = host.server->durable();
  const auto snapshot = log.snapshot();
  if (snapshot.index > host.applied && snapshot.state != nullptr) adopt_snapshot(host, snapshot.index, *snapshot.state);
  while (host.applied < decided) apply_next(host, log.at(host.applied + 1), decided);
}

void World::apply_next(Host& host, const Command* command, LogIndex decided) {
  ++host.applied;
  if (command == nullptr) {
    host.store_whole = false;
    return;
  }
  const Effect done = apply_command(host.store.own(), host.applied, *command);
  const LineTracer lines(line_recorder_, host.id);
  PAXO_LINE(lines, "apply.next", "{} < {}\n{}", host.applied - 1, decided, host.applied);
  (void)PAXO_IF(lines, "apply.duplicate", !done.fresh, "{}", *command);
  if (host.store_whole) answer(host, *command, done.result);
}

bool World::fetch_results(Host& host) {
  LogIndex last = 0;
  for (const AwaitedResult& awaited : awaited_)
    if (awaited.server == host.id) last = std::max(last, awaited.index);
  if (last == 0) return false;
  for (const FetchedEntries<Command>& fetched : host.server->take_fetched()) {
    if (fetched.state && fetched.first - 1 > host.applied) adopt_snapshot(host, fetched.first - 1, *fetched.state);
    for (uint32_t i = 0; i < fetched.entries.size() && host.applied < last; ++i)
      if (fetched.first + i == host.applied + 1) apply_next(host, &fetched.entries[i], last);
  }
  forget_awaited(host, host.applied);
  return host.server->fetch_decided(host.applied, last);
}

void World::forget_awaited(const Host& host, LogIndex index) {
  std::erase_if(awaited_, [&](const AwaitedResult& awaited) {
    if (awaited.server != host.id || awaited.index > index) return false;
    if (awaited.command.client == 0 && !awaited.answered) record(HistoryEventKind::unknown, host.id, awaited.command);
    return true;
  });
}

/// The state comes with what clients asked for and did not hear of.
void World::adopt_snapshot(Host& host, LogIndex index, const KeyValues& state) {
  host.store = Shared<KeyValues>(state);
  host.applied = index;
  host.store_whole = true;
  for (uint32_t position = 0; position < clients_.size(); ++position)
    for (size_t i = clients_[position].open.size(); i-- > 0;) {
      const Command command = clients_[position].open[i].command;
      if (const auto* known = host.store->answer(command.client, command.number)) answer(host, command, known->result);
    }
}

bool World::answer(Host& host, const Command& command, const ShortText& result) {
  if (signing_clients_) {
    // Such a client learns results only from messages.
    signing_clients_->note_result(*this, host.id, command, result);
    return false;
  }
  const HistoryEventKind end = refused(command, result) ? HistoryEventKind::failed : HistoryEventKind::ok;
  if (command.client == 0) {
    const auto answers = [&](auto& waiting) {
      if (waiting.command.identity() != command.identity() || std::exchange(waiting.answered, true)) return false;
      record(end, host.id, command, result);
      return true;
    };
    for (OpenFuture& future : host.futures)
      if (answers(future)) return true;
    for (AwaitedResult& awaited : awaited_)
      if (awaited.server == host.id && answers(awaited)) return true;
    return false;
  }
  if (command.client > clients_.size()) return false;
  const auto& open = clients_[command.client - 1].open;
  for (size_t i = 0; i < open.size(); ++i) {
    if (open[i].command.number != command.number || open[i].at != host.id || !open[i].asked) continue;
    end_operation(command.client - 1, i, end, host.id, result);
    return true;
  }
  return false;
}

void World::answer_beside_log(Host& host, const News<Command>& news) {
  const auto future = host.future(news.number);
  if (future == host.futures.end()) return;
  const Command command = future->command;
  const FutureRecord* record = futures_.find_kept(future->record);
  const uint64_t asked = record == nullptr ? 0 : record->made_event;
  if (kind_->clients.result != nullptr) {
    answer(host, command, kind_->clients.result(news));
    reads_.push_back({command, 0, asked, news.stamp});
    return;
  }
  PAXO_ASSERT(news.index <= host.applied);
  const KeyValues::Row* row = host.store->find(parse_operation(command.label()).key);
  if (answer(host, command, row == nullptr ? ShortText() : row->value)) reads_.push_back({command, host.applied, asked});
}

// --- futures

bool World::propose_at(Host& host, const Command& command) {
  const Result<uint64_t> number =
      traits().reads_beside_log && is_read(command) ? host.server->read() : host.server->propose(command);
  if (number) add_future(host, *number, command, true);
  return number.has_value();
}

void World::add_future(Host& host, uint64_t number, const Command& command, bool operation) {
  FutureRecord record;
  record.command = command;
  record.server = host.id;
  record.made_us = now_us_;
  record.made_event = event_;
  host.futures.push_back({number, futures_.add(record), command, !operation});
  if (explain_ && traits().has_shadow_log) lives_.begin(*this, futures_.made(), host.id, command);
}

void World::note_placed(const Host& host, const News<Command>& news) {
  const auto found = host.future(news.number);
  const FutureRecord* known = found == host.futures.end() ? nullptr : futures_.find_kept(found->record);
  if (known == nullptr) return;
  if (known->index == news.index && (!news.ballot || known->epoch == news.ballot)) return;
  FutureRecord& record = *futures_.find(found->record);
  if (news.ballot) record.epoch = news.ballot;
  record.index = news.index;
  record.accepted_us = news.index == 0 ? -1 : record.accepted_us < 0 ? now_us_ : record.accepted_us;
}

void World::settle_future(Host& host, const News<Command>& news) {
  told_.push_back({host.id, news});
  const auto found = host.future(news.number);
  if (found == host.futures.end()) return;
  if (news.again) {
    if (FutureRecord* record = futures_.find(found->record)) ++record->again;
    return;
  }
  const OpenFuture future = *found;
  host.futures.erase(found);
  const auto state = news.fate == Fate::unknown ? FutureState::unknown
                     : news.fate == Fate::never ? FutureState::cancelled
                                                : FutureState::resolved;
  if (FutureRecord* record = futures_.settle(future.record, state, now_us_, event_)) {
    record->index = news.index;
    record->reason = news.reason;
    if (news.ended_by) record->ballot = news.ended_by;
    if (news.ballot && !record->epoch) record->epoch = news.ballot;
  }
  if (state == FutureState::resolved)
    future_resolved(host, future, news.index);
  else if (state == FutureState::cancelled)
    future_cancelled(host, future);
  else if (future.command.client == 0 && !future.answered)
    record(HistoryEventKind::unknown, host.id, future.command);
}

/// Most have their answer already, from the entry that was applied. Here that entry is part of a snapshot that does not say
/// what it gave, or only a relay knows it. An operation without a result is then done. For any other, the server fetches
/// the entries from the relay, or a client waits on.
void World::future_resolved(const Host& host, const OpenFuture& future, LogIndex index) {
  const Command& command = future.command;
  const OperationKind kind = parse_operation(command.label()).kind;
  const bool gives = has_result(kind) || kind == OperationKind::append;  // which may have been refused
  if (gives && !future.answered && index > host.applied && host.store_whole && traits().has_log)
    return awaited_.push_back({host.id, index, command});
  if (command.client == 0) {
    if (!future.answered) record(gives ? HistoryEventKind::unknown : HistoryEventKind::ok, host.id, command);
    return;
  }
  const auto& open = clients_[command.client - 1].open;
  for (size_t i = 0; i < open.size() && !gives; ++i)
    if (open[i].command.number == command.number && open[i].at == host.id && open[i].asked)
      return end_operation(command.client - 1, i, HistoryEventKind::ok, host.id, {});
}

/// Who asked is told, and asks elsewhere.
void World::future_cancelled(const Host& host, const OpenFuture& future) {
  static constexpr std::string_view kCancelled = "cancelled";
  const Command& command = future.command;
  if (command.client == 0) {
    if (!future.answered) record(HistoryEventKind::failed, host.id, command, ShortText(kCancelled));
    return;
  }
  const uint32_t position = command.client - 1;
  Client& client = clients_[position];
  for (size_t i = 0; i < client.open.size(); ++i) {
    Waiting& waiting = client.open[i];
    if (waiting.command.identity() != command.identity() || waiting.at != host.id || !waiting.asked) continue;
    move_on(client, host.id);
    if (may_try(client, waiting) && kind_->clients.retries_cancelled) return retry_later(position, i);
    return end_operation(position, i, waiting.certain ? HistoryEventKind::failed : HistoryEventKind::unknown, host.id,
                         ShortText(kCancelled));
  }
}

/// A server that crashes forgets what it was asked for (F7).
void World::lose_futures(Host& host) {
  lives_.lose(*this, host.id);
  for (const OpenFuture& future : host.futures) {
    futures_.settle(future.record, FutureState::unknown, now_us_, event_);
    if (future.command.client == 0 && !future.answered) record(HistoryEventKind::unknown, host.id, future.command);
  }
  host.futures.clear();
  forget_awaited(host, UINT64_MAX);
  for (Client& client : clients_)
    for (Waiting& waiting : client.open)
      if (waiting.at == host.id && waiting.asked) waiting.asked = false;
}

// --- clients

void World::add_client(const ClientConfig& config) {
  Client& added = clients_.emplace_back();
  added.config = config;
  added.at = config.server;
  added.next_us = config.start_us;
  if (signing_clients_) signing_clients_->add(*this);
  schedule_client(static_cast<uint32_t>(clients_.size()) - 1);
}

void World::remove_client(uint32_t position) {
  static constexpr std::string_view kLeft = "left";
  Client& client = clients_[position];
  while (!client.open.empty())
    end_operation(position, 0, HistoryEventKind::unknown, client.open[0].at, ShortText(kLeft));
  client.gone = true;
  client.next_us = -1;
  schedule_client(position);
}

void World::schedule_client(uint32_t position) {
  Client& client = clients_[position];
  TimeUs due_us = client.next_us;
  for (const Waiting& waiting : client.open)
    if (due_us < 0 || waiting.due_us < due_us) due_us = waiting.due_us;
  ++client.generation;
  if (due_us >= 0) push(due_us, KeyKind::client, position, client.generation);
}

/// Small commands over a few keys, so that a screen can show them. With reads among them each value is written once, so
/// that what is read tells where it came from.
ShortText World::next_text(Client& client, uint32_t position) {
  static constexpr char kKeys[] = {'x', 'y', 'z', 'w', 'v', 'u', 't', 's'};
  const ClientSemantics& semantics = kind_->clients;
  if (semantics.command != nullptr) return ShortText(semantics.command);
  OperationMix mix = client.config.mix;
  if (semantics.only_put_and_get) mix = {mix[0], mix[1]};
  uint32_t weights = 0;
  for (uint16_t weight : mix) weights += weight;
  const bool only_puts = weights == mix[0];
  size_t kind = 0;
  if (!only_puts)
    for (uint64_t drawn = rng_.below(weights); drawn >= mix[kind]; ++kind) drawn -= mix[kind];
  const auto which = static_cast<size_t>(rng_.below(client.config.keys));
  const std::string key(1, kKeys[which]);
  const std::string letter(1, static_cast<char>('a' + position % 26));
  const std::string fresh = concat(letter, client.number + 1);
  switch (static_cast<OperationKind>(kind)) {
    case OperationKind::get:
      return ShortText("get " + key);
    case OperationKind::del:
      return ShortText("del " + key);
    case OperationKind::append:
      return ShortText(concat(key, "+=", letter));
    case OperationKind::cas: {
      const std::string_view seen = client.seen[which].view();
      // What does not fit is asked for as if nothing was known.
      const bool fits = !seen.empty() && 6 + seen.size() + 1 + fresh.size() <= ShortText::kMax;
      return ShortText(concat("cas ", key, " ", fits ? std::string(seen) : "0", " ", fresh));
    }
    default:
      return ShortText(concat(key, "=", only_puts && !semantics.unique_values ? std::string(1, static_cast<char>('1' + rng_.below(9))) : fresh));
  }
}

Command World::persons(std::string_view text) {
  Command command = Command::make(0, next_proposal_++, text);
  if (!config_.sessions) command.open = Command::kNoSession;
  return command;
}

/// To the next server that takes requests.
void World::move_on(Client& client, ServerId from) {
  if (client.config.stay || client.at != from) return;
  do client.at = config_.servers[static_cast<size_t>(position_of(identity_of(client.at)) + 1) % config_.servers.size()];
  while (!contains(config_.roles.proposers, client.at));
}

void World::retry_later(uint32_t position, size_t which) {
  Waiting& waiting = clients_[position].open[which];
  waiting.asked = false;
  waiting.again = true;
  waiting.due_us = now_us_ + kRetryUs;
  schedule_client(position);
}

void World::end_operation(uint32_t position, size_t which, HistoryEventKind end, ServerId server,
                                    const ShortText& text) {
  Client& client = clients_[position];
  const Command command = client.open[which].command;
  record(end, server, command, text);
  const Operation done = parse_operation(command.label());
  static constexpr std::string_view kKeys = "xyzwvuts";
  const size_t key = kKeys.find(done.key);
  if (end == HistoryEventKind::ok && key < client.seen.size()) {
    if (done.kind == OperationKind::get) client.seen[key] = text;
    if (done.kind == OperationKind::put || (done.kind == OperationKind::cas && text.view() == "true"))
      client.seen[key] = ShortText(done.value);
  }
  client.open.erase(client.open.begin() + static_cast<std::ptrdiff_t>(which));
  ++(end == HistoryEventKind::ok ? client.completed : client.given_up);
  if (client.config.every_us == 0 && !client.on_demand) client.next_us = now_us_ + client.config.think_us;
  schedule_client(position);
}

/// One thing at a time: what is overdue first, then the next operation.
void World::client_acts(uint32_t position, Recorder* recorder) {
  Client& client = clients_[position];
  size_t which = client.open.size();
  for (size_t i = 0; i < client.open.size(); ++i)
    if (client.open[i].due_us <= now_us_ && (which == client.open.size() || client.open[i].due_us < client.open[which].due_us))
      which = i;
  if (which == client.open.size()) return ask_next(position, recorder);
  if (signing_clients_) {
    begin(EventKind::timer, client_address(position + 1), recorder, [](EventInfo& event) { event.timer = SigningClients::kTimer; });
    return signing_clients_->time_out(*this, position, recorder);
  }
  Waiting& late = client.open[which];
  if (!late.again) {
    late.certain = false;
    move_on(client, late.at);
  }
  if (may_try(client, late)) {
    late.at = client.at;
    ++late.command.attempt;
    begin(EventKind::client, late.at, recorder);
    record(HistoryEventKind::asked, late.at, late.command);
    return ask(position, which, recorder);
  }
  end_operation(position, which, HistoryEventKind::unknown, late.at, ShortText("no answer"));
  if (client.config.every_us == 0) {
    client.next_us = now_us_;
    return ask_next(position, recorder);
  }
  begin(EventKind::client, client.at, recorder);
}

void World::ask_next(uint32_t position, Recorder* recorder) {
  Client& client = clients_[position];
  begin(EventKind::client, signing_clients_ ? client_address(position + 1) : client.at, recorder);
  const bool done = client.config.operations != 0 && client.number >= client.config.operations;
  client.next_us = done || client.config.every_us == 0 ? -1 : now_us_ + client.config.every_us;
  const uint32_t oldest = client.open.empty() ? client.number + 1 : client.open.front().command.number;
  const bool skips = client.config.every_us != 0 && client.number + 1 - oldest >= client.config.most_open;
  if (done || skips) return schedule_client(position);
  if (signing_clients_) {
    const bool follows_primary = client.number > 0 && !client.config.stay;
    return signing_clients_->request(*this, position, next_text(client, position), follows_primary ? 0 : client.config.server, recorder);
  }
  Command command{position + 1, client.number + 1, 0, 0, next_text(client, position)};
  ++client.number;
  command.open = config_.sessions ? static_cast<uint16_t>(command.number - oldest) : Command::kNoSession;
  client.open.push_back({command, client.at, 0, false, false, true});
  record(HistoryEventKind::invoked, client.at, command);
  ask(position, client.open.size() - 1, recorder);
}

/// Its server answers at once what it has applied already; one that does not run, or takes nothing, is silent.
void World::ask(uint32_t position, size_t which, Recorder* recorder) {
  Client& client = clients_[position];
  Waiting& waiting = client.open[which];
  waiting.again = waiting.asked = false;
  waiting.due_us = now_us_ + client.config.timeout_us;
  schedule_client(position);
  const auto at = static_cast<uint32_t>(position_of(waiting.at));
  Host& host = hosts_[at];
  if (host.status != ServerStatus::up) return;
  waiting.asked = true;
  if (waiting.command.attempt > 0)
    if (const auto* known = host.store->answer(waiting.command.client, waiting.command.number)) {
      answer(host, waiting.command, known->result);
      return;
    }
  if (counts_ticks()) account_ticks(host);
  waiting.asked = propose_at(host, waiting.command);
  pump(at, recorder);
}

}  // namespace paxoscope
