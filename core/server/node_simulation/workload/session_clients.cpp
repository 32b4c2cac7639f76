#include "node_simulation/workload/session_clients.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope::native::sim::workload {

namespace {

/// Returns the length of `list` up to the end of `element`, or 0 if the list does not contain it.
uint64_t end_of_element(const std::string& list, const std::string& element) {
  const size_t begin = (kElementEnd + list).find(kElementEnd + element);
  return begin == std::string::npos ? 0 : begin + element.size();
}

}  // namespace

void SessionClients::open(uint32_t client, ConnectionId connection, uint32_t count) {
  for (uint32_t i = 0; i < count; ++i) {
    testbed_.connections.send(connection, {"SESSION"},
                              [this, client, requested = recorder_.tick()](const ServerReply& reply) {
                                const std::optional<Session> session = session_in(reply, requested);
                                if (!session || clients_[client].busy) return;
                                clients_[client].session = session;
                                clients_[client].latest.reset();
                              });
  }
}

void SessionClients::write(const CaseStep& step) {
  Client& client = clients_[step.client];
  client.queued.push_back(step);
  if (!client.busy) start_next(client);
}

bool SessionClients::is_idle() const {
  return std::none_of(clients_.begin(), clients_.end(), [](const Client& client) { return client.busy; });
}

void SessionClients::start_next(Client& client) {
  client.busy = !client.queued.empty();
  if (!client.busy) return;
  client.random = Rng(client.queued.front().detail);
  if (!client.session) return request_session(client);
  client.queued.pop_front();
  const auto key = static_cast<Key>(client.random.below(kListKeys));
  client.latest = Write{{Access::Kind::append, key, recorder_.unique_value(key)}};
  client.latest->repeat = client.random.chance_permille(250);
  ++client.session->sequence;
  send_write(client);
}

void SessionClients::attempt(Client& client, MachineId machine, const CommandWords& words,
                             ClientConnections::OnReply on_reply) {
  const ConnectionId connection = testbed_.connections.open(machine, false, front_end_);
  testbed_.connections.send(
      connection, words,
      [this, connection, generation = generation_, on_reply = std::move(on_reply)](const ServerReply& reply) {
        testbed_.connections.close(connection);
        if (generation == generation_) on_reply(reply);
      });
  // An impatient client retries while its earlier attempt is still in progress.
  const TimeUs patience = client.random.chance_permille(300) ? 5 * kMillisecond : kSecond;
  testbed_.after(client.random.between(patience / 10, patience),
                 [this, connection] { testbed_.connections.close(connection); });
}

void SessionClients::later(Client& client, void (SessionClients::*job)(Client&)) {
  testbed_.after(client.random.between(0, 60 * kMillisecond), [this, &client, job, generation = generation_] {
    if (generation == generation_) (this->*job)(client);
  });
}

void SessionClients::request_session(Client& client) {
  const MachineId machine = select(inventory_.reachable_machines(), client.random.next());
  attempt(client, machine, {"SESSION"},
          [this, &client, requested = recorder_.tick()](const ServerReply& reply) {
            client.session = session_in(reply, requested);
            client.session ? start_next(client) : later(client, &SessionClients::request_session);
          });
}

std::optional<SessionClients::Session> SessionClients::session_in(const ServerReply& reply,
                                                                  uint64_t requested) {
  if (reply.is_uncertain() || reply.is_transient_refusal()) return std::nullopt;
  if (reply.type != ServerReply::Type::integer)
    testbed_.fail(Check::reply, concat("SESSION got ", describe(reply)));
  else if (!issued_.insert(reply.number).second)
    testbed_.fail(Check::exactly_once, concat("the session ID ", reply.number, " was issued twice"));
  return Session{.id = reply.number, .requested = requested, .confirmed = recorder_.tick()};
}

CommandWords SessionClients::latest_command(const Client& client) {
  CommandWords words = command_for(client.latest->access);
  words.insert(words.begin(), {"ONCE", concat(client.session->id), concat(client.session->sequence)});
  return words;
}

void SessionClients::send_write(Client& client) {
  Write& write = *client.latest;
  const MachineId machine = select(inventory_.reachable_machines(), client.random.next());
  if (write.length == 0 && !write.operation) write.operation = recorder_.invoke(machine, 0, {write.access});
  attempt(client, machine, latest_command(client),
          [this, &client](const ServerReply& reply) { receive_result(client, reply); });
}

void SessionClients::send_stale_write(Client& client, const CommandWords& words) {
  const MachineId machine = select(inventory_.reachable_machines(), client.random.next());
  attempt(client, machine, words, [this, words](const ServerReply& reply) {
    if (reply.is_uncertain() || reply.is_transient_refusal()) return;
    if (reply.is_error("ERR")) return testbed_.milestones.count(Milestone::session_stale_refused);
    testbed_.fail(Check::exactly_once, concat("write ", words[2], " of the session ", words[1],
                                              " was sent after a later one, but got ", describe(reply)));
  });
}

void SessionClients::receive_result(Client& client, const ServerReply& reply) {
  if (reply.is_uncertain() || reply.is_transient_refusal()) {
    testbed_.milestones.count(Milestone::session_retried);
    return later(client, &SessionClients::send_write);
  }
  Session& session = *client.session;
  Write& write = *client.latest;
  if (reply.is_error("NOSESSION")) {
    if (session.existence == Session::Existence::certain)
      return testbed_.fail(Check::exactly_once, concat("the session ", session.id, " was forgotten"));
    testbed_.milestones.count(Milestone::session_lost_in_restore);
    if (write.operation) recorder_.refuse(*write.operation);
    client.session.reset();
    client.latest.reset();
    return start_next(client);
  }
  if (session.existence == Session::Existence::impossible)
    return testbed_.fail(
        Check::exactly_once,
        concat("the session ", session.id,
               " cannot have survived the restore, but the new cluster answered it with ", describe(reply)));
  session.existence = Session::Existence::certain;
  if (std::exchange(session.restored, false)) testbed_.milestones.count(Milestone::session_survived_restore);

  if (write.operation) {
    if (!recorder_.complete(*std::exchange(write.operation, std::nullopt), reply, {&reply})) return;
    write.length = static_cast<uint64_t>(reply.number);
  } else if (reply.type == ServerReply::Type::integer &&
             static_cast<uint64_t>(reply.number) == write.length) {
    testbed_.milestones.count(Milestone::session_repeated);
  } else {
    return testbed_.fail(Check::exactly_once,
                         concat("write ", session.sequence, " of the session ", session.id,
                                " had the result ", write.length, ", but its repeat got ", describe(reply)));
  }
  if (std::exchange(write.repeat, false)) return later(client, &SessionClients::send_write);
  const CommandWords previous = std::exchange(session.previous, latest_command(client));
  if (!previous.empty() && previous != session.previous && client.random.chance_permille(200))
    send_stale_write(client, previous);
  start_next(client);
}

void SessionClients::resume_after_restore(uint64_t backup_began, uint64_t backup_ended) {
  for (Client& client : clients_) {
    if (client.session) {
      Session& session = *client.session;
      session.restored = true;
      // A restore keeps none of the sessions of `Node`.
      if (session.requested > backup_ended || front_end_ == FrontEnd::library)
        session.existence = Session::Existence::impossible;
      else if (session.confirmed > backup_began)
        session.existence = Session::Existence::possible;
    }
    if (!client.session || !client.latest) {
      start_next(client);
      continue;
    }
    // If the backup holds the write, the session must remember its result. Otherwise it is a new operation.
    Write& write = *client.latest;
    write.operation.reset();
    write.length = end_of_element(recorder_.history().initial.at(write.access.key), write.access.value);
    client.busy = true;
    send_write(client);
  }
}

}  // namespace paxoscope::native::sim::workload
