#include "world/request_tracker.h"

#include <algorithm>
#include <utility>

#include "world/signing_clients.h"

namespace paxoscope {

namespace {

/// Records the end of the user's proposal, unless the user has its result already. A client's operation does
/// not end here, because the client may retry it.
template <class Request>
void end_user_proposal(const Request& request, ServerId server, HistoryEventKind outcome,
                       const RequestTracker::Context& context, const ShortText& reason = {}) {
  if (request.command.client == 0 && !request.answered)
    context.clients.record(outcome, server, request.command, context.queue, reason);
}

}  // namespace

void RequestTracker::add_future(SimHost& host, uint64_t number, const Command& command, bool needs_result,
                                const EventQueue& queue) {
  FutureRecord record;
  record.command = command;
  record.server = host.id;
  record.made_us = queue.now_us();
  record.made_event = queue.event();
  host.futures.push_back({number, futures_.add(record), command, !needs_result});
}

bool RequestTracker::process(SimHost& host, const Output<Command>& output, const Context& context) {
  for (const News<Command>& news : output.news)
    if (news.fate == Fate::placed) note_appended(host, news, context.queue.now_us());
  // Results are given before the futures are settled, because only an open future says who waits for one.
  if (host.applied < host.facts.decided) apply_decided(host, context);
  for (const News<Command>& news : output.news)
    if (news.fate == Fate::readable || (news.fate == Fate::decided && context.semantics.result != nullptr))
      answer_unlogged(host, news, context);
  for (const News<Command>& news : output.news)
    if (news.fate != Fate::placed) settle(host, news, context);
  return !awaited_.empty() && fetch_results(host, context);
}

void RequestTracker::apply_decided(SimHost& host, const Context& context) {
  const LogIndex decided = host.facts.decided;
  const Durable<Command>& log = host.server->durable();
  const auto snapshot = log.snapshot();
  if (snapshot.index > host.applied && snapshot.state != nullptr)
    install_snapshot(host, snapshot.index, *snapshot.state, context);
  while (host.applied < decided) apply_next(host, log.at(host.applied + 1), decided, context);
}

void RequestTracker::apply_next(SimHost& host, const Command* command, LogIndex decided,
                                const Context& context) {
  ++host.applied;
  if (command == nullptr) {
    host.store_whole = false;
    return;
  }
  const Effect done = apply_command(host.store.own(), host.applied, *command);
  if (const LineTracer lines(context.line_recorder, host.id); lines.attached()) {
    lines.statement("apply.next", "{} < {}\n{}", {host.applied - 1, decided, host.applied});
    lines.condition("apply.duplicate", true, !done.fresh, "{}", {*command});
  }
  if (host.store_whole) answer(host, *command, done.result, context);
}

void RequestTracker::install_snapshot(SimHost& host, LogIndex index, const KeyValues& state,
                                      const Context& context) {
  host.store = Shared<KeyValues>(state);
  host.applied = index;
  host.store_whole = true;
  // The snapshot's sessions may hold results that clients still wait for. An answer removes its operation
  // from `open`.
  for (const SimClient& client : context.clients.all())
    for (size_t i = client.open.size(); i-- > 0;) {
      const Command command = client.open[i].command;
      if (const auto* known = host.store->answer(command.client, command.number))
        answer(host, command, known->result, context);
    }
}

bool RequestTracker::fetch_results(SimHost& host, const Context& context) {
  LogIndex last = 0;
  for (const AwaitedResult& awaited : awaited_)
    if (awaited.server == host.id) last = std::max(last, awaited.index);
  if (last == 0) return false;
  for (const FetchedEntries<Command>& fetched : host.server->take_fetched()) {
    if (fetched.state && fetched.first - 1 > host.applied)
      install_snapshot(host, fetched.first - 1, *fetched.state, context);
    for (uint32_t i = 0; i < fetched.entries.size() && host.applied < last; ++i)
      if (fetched.first + i == host.applied + 1) apply_next(host, &fetched.entries[i], last, context);
  }
  forget_awaited(host.id, host.applied, context);
  return host.server->fetch_decided(host.applied, last);
}

void RequestTracker::forget_awaited(ServerId server, LogIndex index, const Context& context) {
  std::erase_if(awaited_, [&](const AwaitedResult& awaited) {
    if (awaited.server != server || awaited.index > index) return false;
    end_user_proposal(awaited, server, HistoryEventKind::unknown, context);
    return true;
  });
}

bool RequestTracker::answer(SimHost& host, const Command& command, const ShortText& result,
                            const Context& context) {
  if (context.signing_clients) {
    // A signing client learns results only from messages.
    context.signing_clients->note_result(context.clients, host.id, command, result);
    return false;
  }
  const HistoryEventKind outcome = refused(command, result) ? HistoryEventKind::failed : HistoryEventKind::ok;
  if (command.client != 0) return context.clients.complete(command, host.id, outcome, result, context.queue);

  const auto answers = [&](auto& request) {
    if (request.command.identity() != command.identity() || std::exchange(request.answered, true))
      return false;
    context.clients.record(outcome, host.id, command, context.queue, result);
    return true;
  };
  for (OpenFuture& future : host.futures)
    if (answers(future)) return true;
  for (AwaitedResult& awaited : awaited_)
    if (awaited.server == host.id && answers(awaited)) return true;
  return false;
}

void RequestTracker::answer_unlogged(SimHost& host, const News<Command>& news, const Context& context) {
  const auto future = host.future(news.number);
  if (future == host.futures.end()) return;
  const Command command = future->command;
  const FutureRecord* record = futures_.find_kept(future->record);
  const uint64_t asked_event = record == nullptr ? 0 : record->made_event;
  if (context.semantics.result != nullptr) {
    answer(host, command, context.semantics.result(news), context);
    reads_.push_back({command, 0, asked_event, news.stamp});
    return;
  }
  PAXO_ASSERT(news.index <= host.applied);
  const KeyValues::Row* row = host.store->find(parse_operation(command.label()).key);
  if (answer(host, command, row == nullptr ? ShortText() : row->value, context))
    reads_.push_back({command, host.applied, asked_event});
}

void RequestTracker::note_appended(const SimHost& host, const News<Command>& news, TimeUs now_us) {
  const auto future = host.future(news.number);
  const FutureRecord* known = future == host.futures.end() ? nullptr : futures_.find_kept(future->record);
  // Write access copies a shared table, so an unchanged record is left alone.
  if (known == nullptr || (known->index == news.index && (!news.ballot || known->epoch == news.ballot)))
    return;
  FutureRecord& record = *futures_.find(future->record);
  if (news.ballot) record.epoch = news.ballot;
  record.index = news.index;
  if (news.index == 0)
    record.accepted_us = -1;
  else if (record.accepted_us < 0)
    record.accepted_us = now_us;
}

void RequestTracker::settle(SimHost& host, const News<Command>& news, const Context& context) {
  outcomes_.push_back({host.id, news});
  const auto found = host.future(news.number);
  if (found == host.futures.end()) return;
  if (news.again) {
    if (FutureRecord* record = futures_.find(found->record)) ++record->again;
    return;
  }
  const OpenFuture future = *found;
  host.futures.erase(found);
  const FutureState state = news.fate == Fate::unknown ? FutureState::unknown
                            : news.fate == Fate::never ? FutureState::cancelled
                                                       : FutureState::resolved;
  if (FutureRecord* record =
          futures_.settle(future.record, state, context.queue.now_us(), context.queue.event())) {
    record->index = news.index;
    record->reason = news.reason;
    if (news.ended_by) record->ballot = news.ended_by;
    if (news.ballot && !record->epoch) record->epoch = news.ballot;
  }
  if (state == FutureState::resolved)
    on_resolved(host, future, news.index, context);
  else if (state == FutureState::unknown)
    end_user_proposal(future, host.id, HistoryEventKind::unknown, context);
  else if (future.command.client == 0)
    end_user_proposal(future, host.id, HistoryEventKind::failed, context, ShortText("cancelled"));
  else
    context.clients.cancel(future.command, host.id, context.semantics, context.config, context.queue);
}

// Most requests were answered when their entry was applied. The others' entries are in a snapshot that lacks
// their results, or only a relay has them. An operation without a result is then complete. For any other, the
// server fetches the entries from the relay, or the client keeps waiting.
void RequestTracker::on_resolved(const SimHost& host, const OpenFuture& future, LogIndex index,
                                 const Context& context) {
  const Command& command = future.command;
  const OperationKind kind = parse_operation(command.label()).kind;
  const bool needs_result = has_result(kind) || kind == OperationKind::append;  // An append may be refused.
  if (needs_result && !future.answered && index > host.applied && host.store_whole && context.traits.has_log)
    awaited_.push_back({host.id, index, command});
  else if (command.client == 0)
    end_user_proposal(future, host.id, needs_result ? HistoryEventKind::unknown : HistoryEventKind::ok,
                      context);
  else if (!needs_result)
    context.clients.complete(command, host.id, HistoryEventKind::ok, {}, context.queue);
}

void RequestTracker::lose_futures(SimHost& host, const Context& context) {
  for (const OpenFuture& future : host.futures) {
    futures_.settle(future.record, FutureState::unknown, context.queue.now_us(), context.queue.event());
    end_user_proposal(future, host.id, HistoryEventKind::unknown, context);
  }
  host.futures.clear();
  forget_awaited(host.id, UINT64_MAX, context);
  context.clients.forget_accepted(host.id);
}

void RequestTracker::add_to(ServerId server, Hasher& hasher) const {
  for (const AwaitedResult& awaited : awaited_)
    if (awaited.server == server) hasher.add(awaited);
}

}  // namespace paxoscope
