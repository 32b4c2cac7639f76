#include "tests/tester/unit/simulated_cluster.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>

#include "base/text.h"
#include "protocols.h"
#include "replica/textbook.h"
#include "tests/tester/unit/simulated_store.h"

namespace paxoscope::testing {

namespace {

constexpr TimeUs kSimulatedTickUs = 1'000;

/// One replica with its disk and its service.
struct SimulatedServer {
  std::unique_ptr<Replica<Command>> replica;  ///< Null while it is down.
  std::unique_ptr<Durable<Command>> disk;
  struct Write {
    TimeUs done_us = 0;
    uint64_t number = 0;
    std::unique_ptr<Durable<Command>> contents;
  };
  std::deque<Write> writes;
  uint64_t last_write = 0;
  uint32_t starts = 0;
  int64_t ticks = 0;  ///< The tick up to which it has run.
  LogIndex applied = 0;
  std::vector<OpenRequest> requests;
  std::shared_ptr<const ServerState> state;

  struct Node {
    SimulatedStore store;
    std::set<int64_t> waiting_writes;
    std::map<uint64_t, int64_t> waiting_reads;        ///< By the replica's number.
    std::multimap<LogIndex, int64_t> readable_reads;  ///< By the index that must be applied first.
  };
  Node node;
};

/// Each command writes a key of its own, so a snapshot's rows tell which command was applied at which index.
Command command_for(int64_t command) {
  Command entry = Command::make(0, static_cast<uint32_t>(command - kFirstCommand + 1), concat(command, "=1"));
  entry.open = Command::kNoSession;
  return entry;
}

std::vector<int64_t> commands_in(const Durable<Command>::Snapshot& snapshot) {
  std::vector<int64_t> commands(snapshot.index);
  for (const KeyValues::Row& row : snapshot.state->rows)
    commands.at(row.index - 1) = std::stoll(std::string(row.key.view()));
  return commands;
}

class SimulatedCluster final : public Cluster {
 public:
  SimulatedCluster(SimulatedRaft raft, const ClusterOptions& options)
      : raft_(std::move(raft)),
        options_(options),
        protocol_(*find_protocol(raft_.protocol)),
        servers_(options.servers) {
    for (SimulatedServer& server : servers_) server.disk = protocol_.empty();
  }

  void start(ServerId id) override {
    inputs_.emplace_back([this, id] { boot(id); });
  }
  void crash(ServerId id) override {
    inputs_.emplace_back([this, id] {
      SimulatedServer& server = servers_[id - 1];
      server.replica.reset();
      server.writes.clear();
      server.requests.clear();
      server.state.reset();
      server.node = {};
    });
  }
  void deliver(MessageId message) override {
    inputs_.emplace_back([this, message] {
      receive(message);
      in_flight_.erase(message);
    });
  }
  void deliver_copy(MessageId message) override {
    inputs_.emplace_back([this, message] { receive(message); });
  }
  void lose(MessageId message) override {
    inputs_.emplace_back([this, message] { in_flight_.erase(message); });
  }
  void request(const Operation& operation) override {
    inputs_.emplace_back([this, operation] { submit(operation); });
  }
  void propose(ServerId id, int64_t command) override {
    inputs_.emplace_back([this, id, command] { submit(id, command); });
  }

  Result<TimeUs> run_until(TimeUs deadline_us, Transcript& transcript) override {
    transcript_ = &transcript;
    const size_t messages = transcript.messages.size(), answers = answers_;
    for (const auto& input : std::exchange(inputs_, {})) input();
    while (transcript.messages.size() == messages && answers_ == answers) {
      const auto next = std::min_element(servers_.begin(), servers_.end(),
                                         [](const auto& a, const auto& b) { return due_us(a) < due_us(b); });
      if (due_us(*next) > deadline_us) return now_us_ = deadline_us;
      now_us_ = std::max(now_us_, due_us(*next));
      const auto id = static_cast<ServerId>(next - servers_.begin() + 1);
      catch_up(id);
      report(id);
    }
    return now_us_;
  }

 private:
  static TimeUs due_us(const SimulatedServer& server) {
    if (!server.replica) return INT64_MAX;
    const TimeUs timer_us = (server.ticks + server.replica->facts().timer_ticks) * kSimulatedTickUs;
    return server.writes.empty() ? timer_us : std::min(timer_us, server.writes.front().done_us);
  }

  Event& add_event(EventType type, ServerId id) {
    return transcript_->events.emplace_back(Event{.type = type, .time_us = now_us_, .server = id});
  }

  void boot(ServerId id) {
    SimulatedServer& server = servers_[id - 1];
    Start start{.id = id,
                .members = (ServerSet{1} << options_.servers) - 1,
                .seed = hash_of(options_.seed, id, ++server.starts),
                .synchronous = raft_.disk_latency_us == 0,
                .switches = raft_.switches};
    start.options.election_ticks = 300;
    start.options.heartbeat_ticks = 100;
    start.options.snapshot_items = kMaxCommands;
    if (options_.seed % 3 == 0) start.options.message_entries = 2;
    start.options.empty_probes = options_.seed % 3 == 1;
    if (const TextbookInfo* textbook = protocol_.info().textbook; raft_.textbook && textbook != nullptr)
      for (size_t i = 0; i < textbook->optimizations.size(); ++i)
        start.options.optimizations.turn_off(static_cast<uint8_t>(i));
    server.replica = protocol_.start(start, *server.disk).value();
    server.ticks = now_us_ / kSimulatedTickUs;
    server.last_write = server.applied = 0;
    if (server.disk->snapshot().index != 0) restore(id, true);
    report(id);
  }

  /// Lets the server's timers and disk reach the current time.
  Replica<Command>& catch_up(ServerId id) {
    SimulatedServer& server = servers_[id - 1];
    const int64_t ticks = now_us_ / kSimulatedTickUs;
    server.replica->tick(static_cast<uint32_t>(ticks - std::exchange(server.ticks, ticks)));
    for (; !server.writes.empty() && server.writes.front().done_us <= now_us_; server.writes.pop_front()) {
      server.disk = std::move(server.writes.front().contents);
      server.replica->completed(server.writes.front().number);
    }
    return *server.replica;
  }

  void receive(MessageId id) {
    const Envelope envelope = in_flight_.at(id);
    if (transcript_->message(id).reply_to == 0) servers_[envelope.to - 1].requests.push_back({id, envelope});
    catch_up(envelope.to).deliver(envelope);
    report(envelope.to);
  }

  void submit(ServerId id, int64_t command) {
    Replica<Command>& replica = catch_up(id);
    const bool accepted = replica.facts().leads && replica.propose(command_for(command));
    Event& event = add_event(EventType::proposed, id);
    event.command = command;
    event.accepted = accepted;
    event.index = static_cast<int64_t>(replica.facts().length);
    event.term = static_cast<int64_t>(replica.facts().promised.number);
    report(id);
  }

  void submit(const Operation& operation) {
    Replica<Command>& replica = catch_up(operation.server);
    SimulatedServer::Node& node = servers_[operation.server - 1].node;
    const bool reads = operation.kind == OperationKind::read;
    const Result<uint64_t> number = !replica.facts().leads ? Result<uint64_t>(fail("not the leader"))
                                    : reads                ? replica.read()
                                                           : replica.propose(command_for(operation.id));
    if (!number)
      answer(operation.server, operation.id,
             {.kind = Answer::Kind::failed, .code = 11, .text = number.error().text});
    else if (reads)
      node.waiting_reads.emplace(*number, operation.id);
    else
      node.waiting_writes.insert(operation.id);
    report(operation.server);
  }

  void answer(ServerId id, int64_t operation, Answer result) {
    Event& event = add_event(EventType::answered, id);
    event.command = operation;
    event.answer = std::make_shared<Answer>(std::move(result));
    ++answers_;
  }

  void serve_clients(ServerId id, const std::vector<News<Command>>& news) {
    SimulatedServer& server = servers_[id - 1];
    SimulatedServer::Node& node = server.node;
    const Facts facts = server.replica->facts();
    while (server.applied < std::min(facts.decided, facts.length)) {
      const int64_t command = command_number(*server.replica->durable().at(++server.applied));
      if (command == 0) continue;
      const Answer result = node.store.execute(transcript_->operation(command));
      if (node.waiting_writes.erase(command) != 0) answer(id, command, result);
    }
    for (const News<Command>& one : news)
      if (const auto read = node.waiting_reads.extract(one.number); read && one.fate == Fate::readable)
        node.readable_reads.emplace(one.index, read.mapped());
    while (!node.readable_reads.empty() && node.readable_reads.begin()->first <= server.applied) {
      const int64_t read = node.readable_reads.extract(node.readable_reads.begin()).mapped();
      answer(id, read, node.store.execute(transcript_->operation(read)));
    }
  }

  /// Appends everything that the server has done to the transcript.
  void report(ServerId id) {
    SimulatedServer& server = servers_[id - 1];
    Output<Command> output;
    server.replica->take(output);
    if (!raft_.nodes && serve(id)) server.replica->take(output);
    for (Envelope& envelope : output.messages) {
      Message message = translate_message(envelope, server.requests, raft_.disguises_pre_votes);
      message.id = static_cast<MessageId>(transcript_->messages.size() + 1);
      if (raft_.nodes)
        rewrite_for_node(message, *raft_.nodes, transcript_->operations);
      else if (message.reply_to != 0)
        message.name = transcript_->message(message.reply_to).name;
      add_event(EventType::sent, id).message = message.id;
      in_flight_.emplace(message.id, std::move(envelope));
      transcript_->messages.push_back(std::move(message));
    }
    const bool wrote = output.write != std::exchange(server.last_write, output.write);
    if (wrote && raft_.disk_latency_us == 0)
      server.disk = server.replica->durable().copy();
    else if (wrote)
      server.writes.push_back(
          {now_us_ + raft_.disk_latency_us, output.write, server.replica->durable().copy()});
    if (raft_.nodes)
      serve_clients(id, output.news);
    else
      report_state(id, wrote);
  }

  /// Plays the service. Returns whether it took a snapshot.
  bool serve(ServerId id) {
    SimulatedServer& server = servers_[id - 1];
    const Durable<Command>& log = server.replica->durable();
    const Facts facts = server.replica->facts();
    if (log.snapshot().index > server.applied ||
        (log.snapshot().index != 0 && facts.decided < server.applied))
      restore(id, false);
    LogIndex snapshot_index = 0;
    while (server.applied < std::min(facts.decided, facts.length)) {
      Event& event = add_event(EventType::applied, id);
      event.index = static_cast<int64_t>(++server.applied);
      event.command = command_number(*log.at(server.applied));
      if (options_.snapshot_every != 0 && server.applied % options_.snapshot_every == 0)
        snapshot_index = server.applied;
    }
    if (snapshot_index == 0) return false;
    add_event(EventType::snapshot_taken, id).index = static_cast<int64_t>(snapshot_index);
    return server.replica->compact(snapshot_index, Compaction::here).has_value();
  }

  void restore(ServerId id, bool from_disk) {
    SimulatedServer& server = servers_[id - 1];
    const Durable<Command>::Snapshot snapshot = server.replica->durable().snapshot();
    server.applied = snapshot.index;
    Event& event = add_event(EventType::snapshot_restored, id);
    event.index = static_cast<int64_t>(snapshot.index);
    event.snapshot =
        std::make_shared<SnapshotContents>(SnapshotContents{from_disk, true, commands_in(snapshot)});
  }

  void report_state(ServerId id, bool wrote) {
    SimulatedServer& server = servers_[id - 1];
    const Facts facts = server.replica->facts();
    const Durable<Command>& log = server.replica->durable();
    ServerState state{.term = static_cast<int64_t>(facts.promised.number),
                      .leads = static_cast<bool>(facts.leads),
                      .commit_index = static_cast<int64_t>(facts.decided),
                      .voted_for = log.facts().promised.owner};
    const ServerState* last = server.state.get();
    const bool same = last != nullptr && last->term == state.term && last->leads == state.leads &&
                      last->commit_index == state.commit_index && last->voted_for == state.voted_for;
    if (same && !wrote) return;
    if (raft_.shows_logs) {
      state.log.emplace();
      // Raft names an entry's attempt by its term and index.
      for (LogIndex index = log.facts().gone + 1; index <= facts.length; ++index)
        state.log->push_back({log.attempt(index).incarnation, command_number(*log.at(index))});
    }
    if (same && last->log == state.log) return;
    add_event(EventType::state, id).state = server.state = std::make_shared<ServerState>(std::move(state));
  }

  SimulatedRaft raft_;
  ClusterOptions options_;
  const Protocol<Command>& protocol_;
  std::vector<SimulatedServer> servers_;
  std::vector<std::function<void()>> inputs_;
  std::map<MessageId, Envelope> in_flight_;
  Transcript* transcript_ = nullptr;
  TimeUs now_us_ = 0;
  size_t answers_ = 0;
};

}  // namespace

SimulatedRaft simulated_variant(uint64_t seed) {
  static constexpr const char* kProtocols[] = {"raft", "raft", "raft-prevote", "raft-checkquorum",
                                               "raft-both"};
  // The lowest bit chooses between schedules and random faults.
  return {.protocol = kProtocols[seed % 5],
          .textbook = (seed & 2) != 0,
          .disk_latency_us = (seed & 4) != 0 ? 8'000 : 0,
          .shows_logs = seed % 7 > 1,
          .disguises_pre_votes = (seed & 8) != 0};
}

SimulatedRaft simulated_node_variant(uint64_t seed) {
  // The seed itself chooses the schedule, so the variant comes from its hash.
  const uint64_t choice = hash_of(seed, "variant");
  SimulatedRaft raft = simulated_variant(choice);
  raft.nodes = {.index_shift = static_cast<int64_t>((choice >> 8U) % 3) - 1,
                .entries_are_lists = (choice >> 16U) % 3 == 0,
                .pairs_replies = (choice >> 24U) % 5 != 0};
  return raft;
}

ClusterFactory simulated_cluster(const SimulatedRaft& raft) {
  return [raft](const ClusterOptions& options) -> Result<std::unique_ptr<Cluster>> {
    return std::make_unique<SimulatedCluster>(raft, options);
  };
}

}  // namespace paxoscope::testing
