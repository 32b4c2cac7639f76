#include "node_simulation/workload/simulated_clients.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::native::sim::workload {

namespace {

Access read_of(Key key) {
  return {Access::Kind::read, key};
}

std::vector<const ServerReply*> elements_of(const ServerReply& reply) {
  std::vector<const ServerReply*> elements;
  elements.reserve(reply.elements.size());
  for (const ServerReply& element : reply.elements) elements.push_back(&element);
  return elements;
}

}  // namespace

SimulatedClients::SimulatedClients(const ServerCase& played, Testbed& testbed, const Inventory& inventory,
                                   HistoryRecorder& recorder)
    : testbed_(testbed),
      inventory_(inventory),
      recorder_(recorder),
      sessions_(testbed, inventory, recorder, FrontEnd::redis),
      library_sessions_(testbed, inventory, recorder, FrontEnd::library),
      requests_(played.requests),
      has_log_(played.protocol->info().traits.has_log),
      has_large_values_(std::any_of(requests_.begin(), requests_.end(),
                                    [](const CaseStep& step) { return step.action == Action::set_large; })) {}

void SimulatedClients::start() {
  origin_ = testbed_.now();
  schedule_next();
}

void SimulatedClients::hold() {
  held_since_ = testbed_.now();
  ++generation_;
}

void SimulatedClients::resume() {
  origin_ += testbed_.now() - held_since_;
  schedule_next();
}

bool SimulatedClients::is_finished() const {
  return next_ == requests_.size() && sessions_.is_idle() && library_sessions_.is_idle();
}

void SimulatedClients::suspend_sessions() {
  sessions_.suspend();
  library_sessions_.suspend();
}

void SimulatedClients::resume_sessions(uint64_t backup_began, uint64_t backup_ended) {
  sessions_.resume_after_restore(backup_began, backup_ended);
  library_sessions_.resume_after_restore(backup_began, backup_ended);
}

void SimulatedClients::schedule_next() {
  if (next_ == requests_.size()) return;
  testbed_.after(origin_ + requests_[next_].at - testbed_.now(), [this, generation = generation_] {
    if (generation != generation_) return;
    perform(requests_[next_++]);
    schedule_next();
  });
}

void SimulatedClients::perform(const CaseStep& step) {
  Rng random(step.detail);
  const MachineId machine = select(inventory_.reachable_machines(), step.server);
  const auto route = [&] { return usual_route(step.client, machine); };
  const Key key = draw_register(random);
  const Key other_key = kFirstRegisterKey + (key - kFirstRegisterKey + 1) % kRegisterKeys;
  const auto list = static_cast<Key>(random.below(kListKeys));
  testbed_.milestones.count(step.action);
  switch (step.action) {
    case Action::get:
      send_single(route(), read_of(draw_key(random)));
      break;
    case Action::set:
      send_single(route(), write_to(key));
      break;
    case Action::set_large:
      for (Key large = kFirstLargeKey + list; large < kFirstRegisterKey; ++large)
        send_single(route(), write_to(large));
      break;
    case Action::write_then_read:
      write_then_read(route(), key);
      break;
    case Action::pipeline:
      send_pipeline(route(), random);
      break;
    case Action::disconnect: {
      // The commands are on their way when the connection is reset.
      const Route closing = route();
      send_pipeline(closing, random);
      testbed_.after(random.between(0, 2 * kMillisecond),
                     [this, closing] { testbed_.connections.close(closing.connection); });
      break;
    }
    case Action::del:
      send_single(route(), {Access::Kind::write, key});
      break;
    case Action::compare_and_set:
      send_single(route(),
                  {Access::Kind::compare_and_set, key, recorder_.unique_value(key), last_values_[key]});
      break;
    case Action::mset:
      send_multi_key(route(), "MSET", {write_to(key), write_to(other_key)});
      break;
    case Action::mget:
      send_multi_key(route(), "MGET", {read_of(0), read_of(1), read_of(key)});
      break;
    case Action::append:
      send_single(route(), write_to(list));
      break;
    case Action::transaction:
      send_transaction(route(), {write_to(0), write_to(key), read_of(other_key), write_to(1)});
      break;
    case Action::read_transaction:
      send_transaction(route(), {read_of(0), read_of(key), read_of(1)});
      break;
    case Action::watch:
      watch_and_write(machine, key, random.between(0, 80 * kMillisecond));
      break;
    case Action::stale_read:
      read_stale(machine, draw_key(random));
      break;
    case Action::open_session:
      sessions_.open(step.client, route().connection, static_cast<uint32_t>(random.between(1, 8)));
      break;
    case Action::once:
      sessions_.write(step);
      break;
    case Action::library_once:
      library_sessions_.write(step);
      break;
    default:
      PAXO_ASSERT(!is_operator_task(step.action));
  }
}

/// Some clients speak RESP3, and some send inline commands.
SimulatedClients::Route SimulatedClients::usual_route(uint32_t client, MachineId machine) {
  ConnectionId& connection = usual_connections_[{client, machine}];
  if (testbed_.connections.is_open(connection)) return {machine, connection};
  connection = testbed_.connections.open(machine, client % 4 == 3);
  if (client % 4 == 1) testbed_.connections.send(connection, {"HELLO", "3"}, [](const ServerReply&) {});
  return {machine, connection};
}

SimulatedClients::Route SimulatedClients::new_route(MachineId machine) {
  return {machine, testbed_.connections.open(machine)};
}

Key SimulatedClients::draw_register(Rng& random) const {
  return kFirstRegisterKey + static_cast<Key>(random.below(kRegisterKeys));
}

Key SimulatedClients::draw_key(Rng& random) const {
  if (has_large_values_ && random.chance_permille(100))
    return kFirstLargeKey + static_cast<Key>(random.below(kLargeKeys));
  if (has_log_ && random.chance_permille(400)) return static_cast<Key>(random.below(kListKeys));
  return draw_register(random);
}

Access SimulatedClients::write_to(Key key) {
  return {is_list(key) ? Access::Kind::append : Access::Kind::write, key, recorder_.unique_value(key)};
}

HistoryRecorder::Handle SimulatedClients::send_single(Route route, Access access, OnEnd on_end) {
  const CommandWords words = command_for(access);
  const auto handle = recorder_.invoke(route.machine, route.connection, {std::move(access)});
  testbed_.connections.send(route.connection, words,
                            [this, handle, on_end = std::move(on_end)](const ServerReply& reply) {
                              const bool ok = recorder_.complete(handle, reply, {&reply});
                              // A copy, because `on_end` may add to the history.
                              const Operation operation = recorder_.operation(handle);
                              const Access& done = operation.accesses.front();
                              if (ok && done.applied) last_values_[done.key] = done.value;
                              if (on_end) on_end(operation);
                            });
  return handle;
}

void SimulatedClients::send_multi_key(Route route, const char* command, std::vector<Access> accesses) {
  CommandWords words{command};
  for (const Access& access : accesses) {
    words.emplace_back(key_name(access.key));
    if (!access.reads()) words.push_back(access.value);
  }
  const size_t writes = accesses.front().reads() ? 0 : accesses.size();
  const auto handle = recorder_.invoke(route.machine, route.connection, std::move(accesses));
  testbed_.connections.send(route.connection, words, [this, handle, writes](const ServerReply& reply) {
    recorder_.complete(handle, reply, writes != 0 ? std::vector(writes, &reply) : elements_of(reply));
  });
}

void SimulatedClients::send_expecting_ok(Route route, const CommandWords& words) {
  testbed_.connections.send(route.connection, words, [this, name = words.front()](const ServerReply& reply) {
    if (reply.type != ServerReply::Type::status && reply.type != ServerReply::Type::broken)
      testbed_.fail(Check::reply, concat(name, " got ", describe(reply)));
  });
}

void SimulatedClients::send_transaction(Route route, std::vector<Access> accesses,
                                        std::optional<std::string> watched) {
  send_expecting_ok(route, {"MULTI"});
  for (const Access& access : accesses) send_expecting_ok(route, command_for(access));
  send_expecting_ok(route, {"PING"});
  // A plain SET under WATCH acts as a compare-and-set, if it acts at all.
  if (watched) {
    accesses.front().kind = Access::Kind::compare_and_set;
    accesses.front().expected = *watched;
  }
  const auto handle = recorder_.invoke(route.machine, route.connection, std::move(accesses));
  testbed_.connections.send(route.connection, {"EXEC"},
                            [this, route, handle, watches = watched.has_value()](const ServerReply& reply) {
                              if (watches) testbed_.connections.close(route.connection);
                              if (watches && reply.type == ServerReply::Type::null) {
                                testbed_.milestones.count(Milestone::watch_aborted);
                                return recorder_.refuse(handle);
                              }
                              std::vector<const ServerReply*> results = elements_of(reply);
                              if (!results.empty() && results.back()->text == "PONG") results.pop_back();
                              recorder_.complete(handle, reply, results);
                            });
}

/// The commands share a key, because only then can a read show their order.
void SimulatedClients::send_pipeline(Route route, Rng& random) {
  const Key key = has_log_ && random.chance_permille(750) ? static_cast<Key>(random.below(kListKeys))
                                                          : draw_register(random);
  const uint32_t read_permille = random.chance_permille(500) ? 300 : 0;
  for (int64_t left = random.between(2, random.chance_permille(200) ? 16 : 5); left > 0; --left)
    send_single(route, random.chance_permille(read_permille) ? read_of(key) : write_to(key));
}

/// A deposed leader gives a stale read only for a moment, so the reads follow the write at once. They use new
/// connections, on which no earlier command delays them.
void SimulatedClients::write_then_read(Route route, Key key) {
  send_single(route, write_to(key), [this, route, key](const Operation& write) {
    if (!write.ok()) return;
    for (const MachineId machine : inventory_.reachable_machines()) {
      if (machine == route.machine) continue;
      const Route other = new_route(machine);
      send_single(other, read_of(key),
                  [this, other](const Operation&) { testbed_.connections.close(other.connection); });
    }
  });
}

void SimulatedClients::append_and_read(uint32_t client, MachineId writer, Key list) {
  // The writer has a connection of its own, because a read waits for the writes before it.
  write_then_read(usual_route(client + 1, writer), list);
  for (const MachineId machine : inventory_.reachable_machines())
    send_single(usual_route(client, machine), read_of(list));
}

void SimulatedClients::read_stale(MachineId machine, Key key) {
  const Route route = new_route(machine);
  send_expecting_ok(route, {"READONLY"});
  send_single(route, {Access::Kind::stale_read, key});
  send_expecting_ok(route, {"READWRITE"});
  send_single(route, read_of(key),
              [this, route](const Operation&) { testbed_.connections.close(route.connection); });
}

void SimulatedClients::watch_and_write(MachineId machine, Key key, TimeUs pause) {
  const Route route = new_route(machine);
  const auto write = [this, route, key, pause](const Operation& read) {
    if (!read.ok()) return testbed_.connections.close(route.connection);
    testbed_.after(pause, [this, route, key, seen = read.accesses.front().value] {
      if (testbed_.connections.is_open(route.connection))
        send_transaction(route, {write_to(key), write_to(0)}, seen);
    });
  };
  testbed_.connections.send(route.connection, {"WATCH", key_name(key)},
                            [this, route, key, write](const ServerReply& reply) {
                              if (reply.type == ServerReply::Type::status)
                                send_single(route, read_of(key), write);
                              else if (reply.is_transient_refusal())  // The failure must not abort the
                                                                      // connection's next transaction.
                                send_transaction(route, {write_to(key)});
                              else if (reply.type != ServerReply::Type::broken)
                                testbed_.fail(Check::reply, concat("WATCH got ", describe(reply)));
                            });
}

bool SimulatedClients::read_everything(MachineId machine) {
  const Route route = new_route(machine);
  std::vector<HistoryRecorder::Handle> reads;
  for (Key key = has_log_ ? 0 : kListKeys; key < kKeys; ++key) {
    if (key >= kFirstLargeKey && key < kFirstRegisterKey && !has_large_values_) continue;
    recorder_.mark_final(reads.emplace_back(send_single(route, read_of(key))));
  }
  testbed_.wait_for([&] { return !testbed_.connections.awaits_reply_from(machine); },
                    Testbed::kProgressLimit);
  if (testbed_.failure()) return false;
  testbed_.connections.close(route.connection);
  return std::ranges::all_of(reads, [this](auto read) { return recorder_.operation(read).ok(); });
}

}  // namespace paxoscope::native::sim::workload
