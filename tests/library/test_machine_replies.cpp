// A MachineDriver's replies and sessions, without threads: its runner on a Paxos, in virtual time.
#include <doctest/doctest.h>

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "library/machine_runner.h"
#include "tests/library/key_value.h"

namespace test_library::machine_replies {

using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using omnipaxos::MachineEntry;
using omnipaxos::detail::KeptReplies;
using Replica = omnipaxos::Paxos<MachineEntry>;
using Runner = omnipaxos::detail::MachineRunner<uint64_t>;
/// Its state is `pending` until the request ends.
using Request = std::shared_ptr<const AppendResult>;

/// What the state machines of all servers have done.
struct History {
  std::map<uint64_t, std::string> replies;  ///< By command.
  size_t restores = 0;
};

/// Each reply depends on all earlier commands, so a command that is applied twice, or after different
/// commands, contradicts the history.
class Chain final : public StateMachine<uint64_t> {
 public:
  explicit Chain(History& history) : history_(history) {}
  std::string apply(LogIndex index, const uint64_t& command) override {
    digest_ = digest_ * 31 + command;
    std::string reply = concat(index, ":", digest_);
    REQUIRE(history_.replies.emplace(command, reply).first->second == reply);
    return reply;
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(digest_); }
  Result<void> restore(Parts& parts) override {
    ++history_.restores;
    if (!read_parts(parts, digest_)) return fail("not a digest");
    return {};
  }

 private:
  History& history_;
  uint64_t digest_ = 0;
};

/// Servers 1, 2 and 3, of which 1 leads first. Messages and storages pass through their bytes.
class Cluster {
 public:
  Cluster() {
    for (ServerId id = 1; id <= 3; ++id) start(id, {});
    run(50);
  }

  Replica& replica(ServerId id) { return servers_.at(id)->replica; }

  /// Its pending requests end as unknown.
  void restart(ServerId id) {
    for (const auto& pending : servers_.at(id)->pending) pending.second->state = FutureState::unknown;
    start(id, from_bytes<Replica::StorageType>(to_bytes(replica(id).storage())).value());
  }

  Request append(ServerId id, uint64_t command, const std::optional<CommandId>& command_id = {}) {
    return propose(id, servers_.at(id)->runner.entry_for(command, command_id).value());
  }
  Request open_session(ServerId id) { return propose(id, servers_.at(id)->runner.entry_for_new_session()); }

  void run(int ticks) {
    for (; ticks > 0; --ticks)
      for (const auto& [id, server] : servers_) {
        server->replica.tick();
        deliver(*server);
        for (const auto& message : server->replica.get_outgoing_msgs())
          if (!cut_links.contains({id, message.to}))
            replica(message.to).handle(from_bytes<Replica::MessageType>(to_bytes(message)).value());
      }
  }
  AppendResult finish(const Request& request) {
    for (int tick = 0; tick < 1000 && request->state == FutureState::pending; ++tick) run(1);
    return *request;
  }

  /// Lets server 3 send but not receive, while server 1 appends enough commands to compact the log twice.
  void make_third_server_lag() {
    cut_links = {{1, 3}, {2, 3}};
    run(2);
    for (uint64_t command = 1000; command < 1060; ++command) REQUIRE(finish(append(1, command)).reply);
    REQUIRE(replica(1).storage().log.trimmed_to() > replica(3).decided_index() + 20);
    cut_links.clear();
  }

  History history;
  std::set<std::pair<ServerId, ServerId>> cut_links;  ///< From the first server to the second.

 private:
  struct Server {
    Server(History& history, Replica started)
        : machine(history), runner(machine, started.config().pid, 300), replica(std::move(started)) {}

    Chain machine;
    Runner runner;
    Replica replica;
    std::map<uint64_t, std::shared_ptr<AppendResult>> pending;  ///< By the replica's future.
  };

  void start(ServerId id, const Replica::StorageType& storage) {
    std::vector<ServerId> peers = {1, 2, 3};
    std::erase(peers, id);
    const auto config = omnipaxos::Config::with(1, id, peers, Ballot{1, 0, 1}).value();
    omnipaxos::Options options;
    options.report_settled = true;
    servers_[id] = std::make_unique<Server>(history, Replica::with(config, storage, options).value());
  }

  Request propose(ServerId id, const MachineEntry& entry) {
    return servers_.at(id)->pending[replica(id).propose_normal(entry).value()] =
               std::make_shared<AppendResult>();
  }

  static void deliver(Server& server) {
    for (const auto& entry : server.replica.get_decided_entries()) REQUIRE(server.runner.apply(entry));
    REQUIRE(server.runner.compact_if_due(server.replica));
    for (const omnipaxos::Settled& settled : server.replica.take_settled()) {
      if (!settled.ends) continue;
      REQUIRE(settled.outcome == omnipaxos::Outcome::resolved);
      const std::shared_ptr<AppendResult> result = server.pending.extract(settled.future).mapped();
      *result = {FutureState::resolved, settled.index};
      server.runner.add_reply(*result, {});
    }
  }

  std::map<ServerId, std::unique_ptr<Server>> servers_;
};

/// Makes plain appends, and the commands of three sessions, under random faults.
class RandomRun {
 public:
  explicit RandomRun(uint64_t seed) : rng_(seed) {
    for (ServerId id = 1; id <= 3; ++id)
      clients_.push_back({{std::stoull(cluster_.finish(cluster_.open_session(id)).reply.value()), 0}});
  }

  void step() {
    const uint64_t choice = rng_.below(100);
    if (choice < 45) {
      const uint64_t command = ++last_command_;
      attempts_.push_back({command, cluster_.append(any_server(), command)});
    } else if (choice < 85) {
      send(clients_[rng_.below(clients_.size())]);
    } else if (choice < 90) {
      const ServerId deaf = any_server();
      cluster_.cut_links.clear();
      for (ServerId from = 1; from <= 3; ++from) cluster_.cut_links.emplace(from, deaf);
    } else if (choice < 93) {
      const ServerId one = any_server(), other = any_server();
      cluster_.cut_links = {{one, other}, {other, one}};
    } else if (choice < 95) {
      cluster_.cut_links.clear();
    } else if (choice < 97) {
      cluster_.restart(any_server());
      ++restarts_;
    } else {
      (void)cluster_.replica(any_server()).snapshot();
    }
    cluster_.run(static_cast<int>(rng_.below(4)));
  }

  /// Heals the network, and checks every result. Returns how many snapshots were restored beyond one for each
  /// restart.
  size_t check() {
    cluster_.cut_links.clear();
    for (const Attempt& attempt : attempts_) {
      const AppendResult result = cluster_.finish(attempt.request);
      if (result.state == FutureState::unknown) {
        REQUIRE(result.index == 0);  // Only a restart loses a result.
        continue;
      }
      REQUIRE(cluster_.history.replies.contains(attempt.command));
      if (result.state == FutureState::refused)
        REQUIRE(result.cause == AppendResult::Cause::stale_sequence);
      else
        REQUIRE(result.reply == cluster_.history.replies.at(attempt.command));
    }
    return cluster_.history.restores - std::min(cluster_.history.restores, restarts_);
  }

 private:
  struct Attempt {
    uint64_t command = 0;
    Request request;
  };
  struct Client {
    CommandId id;
    Attempt latest = {};
  };

  ServerId any_server() { return static_cast<ServerId>(rng_.between(1, 3)); }

  /// Sends the client's next command, or retries one that has not resolved.
  void send(Client& client) {
    if (!client.latest.request || client.latest.request->state == FutureState::resolved) {
      ++client.id.sequence;
      client.latest.command = ++last_command_;
    }
    client.latest.request = cluster_.append(any_server(), client.latest.command, client.id);
    attempts_.push_back(client.latest);
  }

  Rng rng_;
  Cluster cluster_;
  std::vector<Client> clients_;
  std::vector<Attempt> attempts_;
  uint64_t last_command_ = 0;
  size_t restarts_ = 0;
};

/// The layouts of format 1, as 0.7.0 reads them.
struct Format1Entry {
  uint32_t proposer = 0;
  std::string command;
};
template <class A>
void fields(A& a, Format1Entry& m) {
  a(m.proposer, m.command);
}
struct Format1Image {
  LogIndex index = 0;
  std::vector<std::string> parts;
};
template <class A>
void fields(A& a, Format1Image& m) {
  a(m.index, m.parts);
}

TEST_SUITE("library") {
  TEST_CASE("commands that their server skips by a snapshot have their replies") {
    Cluster cluster;
    const Request first = cluster.append(3, 1), second = cluster.append(3, 2);
    cluster.make_third_server_lag();
    CHECK(cluster.finish(first).reply == cluster.history.replies.at(1));
    CHECK(cluster.finish(second).reply == cluster.history.replies.at(2));
    CHECK(cluster.history.restores == 1);
  }

  TEST_CASE("a command whose reply is not in the snapshot is unknown, not resolved") {
    History history;
    Chain machine(history);
    Runner runner(machine, 1, 0);
    REQUIRE(runner.entry_for(7, {}));
    const auto state = std::make_shared<omnipaxos::detail::MachineState>();
    state->image = std::make_shared<omnipaxos::detail::MachineImage>(
        omnipaxos::detail::MachineImage{1, {to_bytes(uint64_t{7})}});
    REQUIRE(runner.apply(decided::Snapshot<MachineEntry>{1, state}));
    AppendResult result{FutureState::resolved, 1};
    runner.add_reply(result, {});
    CHECK((result.state == FutureState::unknown && result.index == 1));
  }

  TEST_CASE("replies are kept until their proposer acknowledges them, and within a limit") {
    KeptReplies kept;
    const auto add = [&](LogIndex index, LogIndex acknowledged, size_t bytes) {
      const auto low_bits = static_cast<uint32_t>(acknowledged & MachineEntry::kAcknowledgedMask);
      kept.add(index, {1, {}, MachineEntry::Kind::command, low_bits}, {.text = std::string(bytes, 'r')});
      kept = KeptReplies::decode(kept.encode()).value();
      return kept.of(1).size();
    };
    const LogIndex first = MachineEntry::kAcknowledgedMask - 1;  // The low bits wrap around.
    for (size_t i = 0; i < 4; ++i) CHECK(add(first + i, first - 1, 1) == i + 1);
    CHECK(add(first + 4, first + 1, 1) == 3);
    CHECK(add(first + 5, first + 4, KeptReplies::kMaxBytesPerProposer / 2) == 1);
    CHECK(add(first + 6, first + 4, 1) == 2);
    CHECK(add(first + 7, first + 4, KeptReplies::kMaxBytesPerProposer / 2) == 2);
    CHECK(add(first + 8, first + 4, KeptReplies::kMaxBytesPerProposer + 1) == 1);
    CHECK(kept.of(2).empty());
  }

  TEST_CASE("a server of format 1 reads commands and snapshots, unless they involve a session") {
    Cluster cluster;
    const auto last_entry = [&] {
      const auto& log = cluster.replica(1).storage().log;
      return from_bytes<Format1Entry>(to_bytes(log.at(log.length())));
    };
    const auto image_after_commands = [&](uint64_t first) {
      for (uint64_t command = first; command < first + 30; ++command)
        cluster.finish(cluster.append(1, command));
      return from_bytes<Format1Image>(to_bytes(*cluster.replica(1).storage().snapshot->state.image));
    };
    const Format1Image image = image_after_commands(1).value();
    CHECK((from_bytes<uint64_t>(image.parts.at(0)) && image.parts.at(1).empty()));
    CHECK(last_entry().value().proposer != 0);
    CHECK(last_entry().value().command == to_bytes(uint64_t{30}));

    const uint64_t session = cluster.finish(cluster.open_session(1)).index;
    CHECK_FALSE(last_entry());
    cluster.finish(cluster.append(1, 31, CommandId{session, 1}));
    CHECK_FALSE(last_entry());
    CHECK_FALSE(image_after_commands(32));
  }

  TEST_CASE("under random lags, snapshots, restarts and retries, each command has one effect and its reply") {
    size_t restores = 0;
    for (uint64_t seed = 1; seed <= 40; ++seed) {
      CAPTURE(seed);
      RandomRun run(seed);
      for (int step = 0; step < 400; ++step) run.step();
      restores += run.check();
    }
    CHECK(restores > 40);
  }
}

}  // namespace test_library::machine_replies
