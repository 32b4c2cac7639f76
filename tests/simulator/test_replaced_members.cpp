// A cluster whose members are replaced one by one until no id is left. Three run at a time, and all of them propose.
#include <doctest/doctest.h>

#include <map>
#include <optional>
#include <string>

#include "protocols.h"

namespace test_replaced_members {

using namespace paxoscope;

namespace {

/// Servers whose disks are quick, on a network that loses nothing.
class Cluster {
 public:
  Cluster(const Protocol<Command>& protocol, ServerSet first) : protocol_(protocol), first_(first) {
    for (ServerId id : servers_in(first)) start(id);
  }

  void start(ServerId id) {
    Start start;
    start.id = id;
    start.members = first_;
    start.seed = id;
    start.options.election_ticks = 10;
    start.options.resend_ticks = 20;
    auto server = protocol_.start(start, *protocol_.empty());
    REQUIRE(server.has_value());
    servers_[id] = std::move(*server);
  }
  void stop(ServerId id) { servers_.erase(id); }
  Replica<Command>& operator[](ServerId id) { return *servers_.at(id); }

  /// Null: nobody leads.
  Replica<Command>* leader() {
    Replica<Command>* leader = nullptr;
    for (auto& [id, server] : servers_)
      if (server->facts().leads && (leader == nullptr || server->facts().leads > leader->facts().leads)) leader = server.get();
    return leader;
  }
  template <class Holds>
  void run_until(Holds holds) {
    for (int ticks = 0; ticks < 2'000 && !holds(); ++ticks) tick();
    REQUIRE(holds());
  }

  /// Again, while it is lost with a leader that has gone.
  void write_at(ServerId id) {
    ended_ = Fate::unknown;
    for (int tries = 0; tries < 10 && ended_ != Fate::decided; ++tries) {
      ended_.reset();
      run_until([&] { return servers_[id]->propose(Command::make(0, ++number_, "x=1")).has_value(); });
      run_until([&] { return ended_.has_value(); });
    }
    CHECK(ended_ == Fate::decided);
  }
  bool reconfigure(ServerSet members) {
    run_until([&] { return leader() != nullptr; });
    return leader()->reconfigure(Command::make(0, ++number_, "stop"), members, 0).has_value();
  }

 private:
  void tick() {
    std::vector<Envelope> under_way;
    for (auto& [id, server] : servers_) {
      server->tick(1);
      collect(*server, under_way);
    }
    for (size_t i = 0; i < under_way.size(); ++i) {
      const Envelope message = under_way[i];
      const auto to = servers_.find(message.to);
      if (to == servers_.end()) continue;
      to->second->deliver(message);
      collect(*to->second, under_way);
    }
  }
  void collect(Replica<Command>& server, std::vector<Envelope>& under_way) {
    Output<Command> out;
    server.take(out);
    for (const News<Command>& news : out.news)
      if (!news.again) ended_ = news.fate;
    under_way.insert(under_way.end(), out.messages.begin(), out.messages.end());
  }

  const Protocol<Command>& protocol_;
  ServerSet first_;
  std::map<ServerId, std::unique_ptr<Replica<Command>>> servers_;
  uint32_t number_ = 0;        ///< of the newest proposal
  std::optional<Fate> ended_;  ///< how it has
};

}  // namespace

TEST_SUITE("replaced members") {
  TEST_CASE("ids go up to 64, though at most 16 servers run at a time") {
    for (const char* protocol : {"raft-both", "omnipaxos"}) {
      CAPTURE(std::string(protocol));
      ServerSet members = set_of(std::vector<ServerId>{1, 2, 3});
      Cluster cluster(*find_protocol(protocol), members);
      for (ServerId next = 4;; ++next) {
        CAPTURE(next);
        for (ServerId id : servers_in(members)) cluster.write_at(id);
        if (next > kMaxServerId) break;
        cluster.start(next);
        const ServerId oldest = first_of(members);
        members = (members | server_bit(next)) & ~server_bit(oldest);
        REQUIRE(cluster.reconfigure(members));
        cluster.run_until([&] {
          for (ServerId id : servers_in(members)) {
            const DiskFacts disk = cluster[id].durable().facts();
            if (disk.members != members || disk.next != 0 || cluster[id].facts().standing != Standing::member) return false;
          }
          return true;
        });
        cluster.stop(oldest);
      }
      CHECK(members == set_of(std::vector<ServerId>{62, 63, 64}));

      CHECK_FALSE(cluster.reconfigure(server_bit(kMaxServers + 2) - 1));
    }
  }
}

}  // namespace test_replaced_members
