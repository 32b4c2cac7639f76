// Every protocol under hosts that make their calls (deliver, tick, flush, propose, send, apply) in any order.
// The simulator always sends right after each call, so it cannot find a bug that needs another order.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "protocols.h"
#include "replica/byzantine_support.h"
#include "replica/key_value.h"
#include "tests/effort.h"
#include "world/key_authority.h"

namespace test_host_order {

using namespace paxoscope;

namespace {

enum class Call : uint8_t { deliver, tick, flush, propose, send, apply };
using CallOrder = std::array<Call, 6>;

struct Host {
  Start start;
  CallOrder order = {Call::deliver, Call::tick, Call::flush, Call::propose, Call::send, Call::apply};
  std::unique_ptr<Replica<Command>> replica;
  std::unique_ptr<Durable<Command>> disk;
  std::unique_ptr<Durable<Command>> unflushed;  ///< What the next flush stores; null if there is nothing.
  uint64_t newest_write = 0;
  std::vector<Envelope> inbox;
  LogIndex applied = 0;
  uint64_t probe = 0;  ///< The request that shows whether this server is live; 0 if none is pending.
  bool served = false;
  /// If the protocol signs its messages, the host's requests come from this client, which has the server's
  /// number.
  std::unique_ptr<ProtocolClient> client;
};

/// A cluster of polling hosts. Half of the seeds give each host one fixed order; the others reshuffle the
/// calls in every round and skip some of them.
class PollingCluster {
 public:
  PollingCluster(const Protocol<Command>& protocol, uint64_t seed)
      : protocol_(protocol), rng_(seed), reshuffles_(seed % 2 == 0), hosts_(rng_.below(2) == 0 ? 3 : 5) {
    Start start;
    for (ServerId id = 1; id <= hosts_.size(); ++id) start.members |= server_bit(id);
    start.synchronous = !protocol.info().traits.keeps_disks || rng_.below(2) == 0;
    start.options.election_ticks = 30 + static_cast<uint32_t>(rng_.below(20));
    // Short periods make the resend timer fire between a message and its answer.
    start.options.resend_ticks = 1 + static_cast<uint32_t>(rng_.below(rng_.below(2) == 0 ? 6 : 40));
    start.options.batch_entries = rng_.below(4) == 0 ? 3 : 1;
    for (Host& host : hosts_) {
      ++start.id;
      host.start = start;
      host.disk = protocol.empty();
      shuffle(host.order);
      boot(host);
      if (protocol.byzantine() != nullptr) start_client(host);
    }
  }

  /// Plays rounds with client requests. With `faults`, messages are lost and duplicated, and servers restart.
  void run_load(int rounds, bool faults) {
    for (int round = 0; round < rounds; ++round) {
      // Lost messages are outside the fault model of a protocol with a known limit, but restarts are not.
      loss_permille_ = faults && protocol_.info().known_limit == nullptr ? 100 : 0;
      if (faults && protocol_.info().traits.keeps_disks && rng_.chance_permille(10))
        restart(hosts_[rng_.below(hosts_.size())]);
      play_round();
    }
  }

  /// Stops the faults and the load. Returns whether every server then answers one more request.
  bool serves_everywhere(int max_rounds) {
    loss_permille_ = 0;
    probing_ = true;
    for (int round = 0; round < max_rounds; ++round) {
      play_round();
      if (std::all_of(hosts_.begin(), hosts_.end(), [](const Host& host) { return host.served; }))
        return true;
    }
    return false;
  }

  /// The first thing that went wrong, or an empty string.
  const std::string& error() const { return error_; }

 private:
  void shuffle(CallOrder& order) {
    for (size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[rng_.below(i)]);
  }

  void report(const std::string& error) {
    if (error_.empty()) error_ = error;
  }

  void boot(Host& host) {
    host.start.seed = rng_.next();
    const Signer key = KeyAuthority::key_of(host.start.id);
    Start start = host.start;
    start.signer = &key;
    auto replica = protocol_.start(start, *host.disk);
    PAXO_ASSERT(replica.has_value());
    host.replica = std::move(*replica);
  }

  void start_client(Host& host) {
    const Signer key = KeyAuthority::key_of(client_address(host.start.id));
    Start start = host.start;
    start.id = key.identity();
    start.signer = &key;
    host.client = protocol_.byzantine()->start_client(start);
  }

  void restart(Host& host) {
    if (host.start.synchronous) host.disk = host.replica->durable().copy();
    host.unflushed = nullptr;
    host.newest_write = host.applied = 0;
    boot(host);
  }

  void play_round() {
    for (Host& host : hosts_) {
      if (reshuffles_) shuffle(host.order);
      for (const Call call : host.order)
        if (!reshuffles_ || call == Call::tick || rng_.below(5) != 0) make_call(host, call);
    }
  }

  void make_call(Host& host, Call call) {
    switch (call) {
      case Call::deliver:
        for (const Envelope& message : std::exchange(host.inbox, {}))
          is_client(message.to) ? host.client->deliver(message) : host.replica->deliver(message);
        break;
      case Call::tick:
        host.replica->tick(1);
        if (host.client && rng_.chance_permille(10)) host.client->time_out();
        break;
      case Call::flush:
        if (!host.unflushed) break;
        host.disk = std::exchange(host.unflushed, nullptr);
        host.replica->completed(host.newest_write);
        break;
      case Call::propose:
        propose(host);
        break;
      case Call::send:
        send(host);
        break;
      case Call::apply:
        apply(host);
        break;
    }
  }

  void propose(Host& host) {
    if (probing_ ? host.served || host.probe != 0 : !rng_.chance_permille(20)) return;
    ++requests_;
    if (host.client) {
      host.client->request(Command::make(host.start.id, requests_, concat("x=", requests_)), host.start.id);
      if (probing_) host.probe = requests_;
      return;
    }
    const auto number = host.replica->propose(Command::make(0, requests_, concat("x=", requests_)));
    if (number && probing_) host.probe = *number;
  }

  void send(Host& host) {
    Output<Command> output;
    host.replica->take(output);
    if (!host.start.synchronous && output.write != host.newest_write) {
      host.newest_write = output.write;
      host.unflushed = host.replica->durable().copy();
    }
    if (host.client) {
      ClientOutput from_client;
      host.client->take(from_client);
      output.messages.insert(output.messages.end(), from_client.messages.begin(), from_client.messages.end());
      if (from_client.result && host.probe != 0) host.served = true;
    }
    const auto names = protocol_.info().message_names;
    for (const Envelope& message : output.messages) {
      const std::string_view name = protocol_.label(message).name;
      if (std::find(names.begin(), names.end(), name) == names.end()) report(concat(name, " is not listed"));
      if (rng_.chance_permille(loss_permille_)) continue;
      Host& receiver = hosts_[(is_client(message.to) ? client_number(message.to) : message.to) - 1];
      receiver.inbox.push_back(message);
      if (rng_.chance_permille(loss_permille_)) receiver.inbox.push_back(message);
    }
    for (const News<Command>& news : output.news) {
      if (news.number != host.probe || news.again) continue;
      host.probe = 0;
      // Single-decree Paxos answers every request but one with the news that another value was chosen.
      host.served = news.fate == Fate::decided || protocol_.info().traits.decides_one_value;
    }
  }

  void apply(Host& host) {
    const Facts facts = host.replica->facts();
    if (facts.broken != nullptr) report(facts.broken);
    // A protocol with checkpoints drops entries by itself.
    host.applied = std::max(host.applied, host.replica->durable().facts().gone);
    while (host.applied < facts.decided) {
      const uint64_t identity = host.replica->durable().identity(++host.applied);
      if (decided_.try_emplace(host.applied, identity).first->second != identity)
        report(concat("two different entries are decided at index ", host.applied));
    }
  }

  const Protocol<Command>& protocol_;
  Rng rng_;
  bool reshuffles_;
  std::vector<Host> hosts_;
  uint32_t loss_permille_ = 0;
  bool probing_ = false;
  uint32_t requests_ = 0;
  std::map<LogIndex, uint64_t> decided_;
  std::string error_;
};

}  // namespace

TEST_CASE("host order: every protocol is safe and live in whatever order its host makes the calls") {
  for (const Protocol<Command>* protocol : protocols()) {
    for (uint64_t seed = 1; seed <= effort(2000, 120, 12); ++seed) {
      INFO(std::string(protocol->info().id), ", seed ", seed);
      PollingCluster cluster(*protocol, seed);
      cluster.run_load(400, seed % 3 != 0);
      CHECK(cluster.serves_everywhere(5000));
      CHECK(cluster.error() == "");
    }
  }
}

}  // namespace test_host_order
