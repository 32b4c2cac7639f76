// A retried write takes effect at most once: the runs that break without a home server, and random ones.
#include <doctest/doctest.h>

#include "register_cluster.h"
#include "tests/effort.h"

namespace paxoscope::quorum_register::retries_test {

constexpr uint32_t kRetried = 7, kLater = 8;
constexpr Session kSession{1, 1};  // Its home is server 1.

Config with_sessions(bool retry_anywhere = false) {
  Config config;
  config.drop_repeats = true;
  config.retry_anywhere = retry_anywhere;
  return config;
}

std::optional<RefusalKind> refusal_of(Cluster& cluster, ServerId id, Session session) {
  const auto accepted = cluster[id].request(TestRequest::write(Word{kRetried}, {}, session));
  cluster.pump(id);
  cluster.settle();
  return accepted ? std::nullopt : std::optional(accepted.error().kind);
}

/// Leaves timestamp `number` on server `id` alone, as writes do whose Stores are lost.
void store_on_one_server(Cluster& cluster, ServerId id, uint64_t number) {
  cluster[id].handle({id, id, 0, Store<Word, Key>{{}, {{number, {id, 1, 99}}, Word{1}, {}}}});
  cluster.pump(id);
  cluster.settle();
}

/// Delivers the messages between servers `a` and `b` that `wanted` selects, and loses all others. No disk
/// write completes.
template <class Wanted>
void exchange(Cluster& cluster, ServerId a, ServerId b, Wanted wanted) {
  while (!cluster.flying().empty()) {
    const TestMessage& message = cluster.flying().front();
    const bool between = (message.from == a && message.to == b) || (message.from == b && message.to == a);
    between&& wanted(message) ? cluster.deliver(0) : cluster.drop(0);
  }
}

/// Restarts server 1 while server 3 is down, retries the write there, and overwrites it. Returns what a
/// quorum with server 3 then reads.
uint32_t read_after_retry_and_overwrite(Cluster& cluster) {
  cluster.disk(3);
  cluster.crash(3);
  cluster.crash(1);
  cluster.flying().clear();
  cluster.start(1);
  const auto retry = cluster.write(1, kRetried, {}, kSession);
  cluster.settle();
  REQUIRE(cluster.ended(retry));
  cluster.write(2, kLater);
  cluster.settle();
  cluster.crash(2);
  cluster.start(3);
  return read_at(cluster, 3);
}

/// Clients that retry at random servers and times, also while earlier attempts are running or after later
/// writes. All attempts of a write are one operation of the history.
class RetryWalk {
 public:
  RetryWalk(uint64_t seed, bool retry_anywhere)
      : rng_(seed), cluster_(3 + seed % 3, config_for(seed, retry_anywhere), true) {}

  /// Returns what broke, or an empty string.
  std::string run() {
    for (int step = 0; step < 700; ++step) take_step(static_cast<ServerId>(rng_.between(1, cluster_.size())));
    cluster_.flying().clear();
    for (ServerId id = 1; id <= cluster_.size(); ++id)
      if (!cluster_.up(id)) cluster_.start(id);
    for (ServerId id = 1; id <= cluster_.size(); ++id) read_at(cluster_, id);
    return cluster_.broken().empty() ? judge(history()) : cluster_.broken();
  }

  [[nodiscard]] size_t recognized_retries() const {
    return std::ranges::count_if(cluster_.asked(), [](const Asked& asked) {
      return asked.settled && asked.settled->outcome == Outcome::repeated;
    });
  }

 private:
  static constexpr uint64_t kClients = 4;

  static Config config_for(uint64_t seed, bool retry_anywhere) {
    Config config = with_sessions(retry_anywhere);
    if (seed % 2 == 0) config.give_up_ticks = 6;
    if (seed % 5 == 0 && !retry_anywhere) config.max_sessions = 2;
    return config;
  }

  void take_step(ServerId id) {
    const uint64_t step = rng_.below(100);
    if (step < 66) return pass_message();
    if (!cluster_.up(id)) return cluster_.start(id);
    if (step < 84) return cluster_.disk(id);
    if (step < 88) return cluster_.tick(id, 2);
    if (step < 91) return cluster_.crash(id);
    if (step < 93) return void(cluster_.read(id));
    send_write(id);
  }

  void pass_message() {
    if (cluster_.flying().empty()) return;
    const size_t position = rng_.below(cluster_.flying().size());
    const bool is_lost = rng_.chance_permille(is_store(cluster_.flying()[position]) ? 400 : 50);
    is_lost ? cluster_.drop(position) : cluster_.deliver(position, rng_.chance_permille(50));
  }

  void send_write(ServerId id) {
    const uint64_t client = 1 + rng_.below(kClients);
    uint64_t& latest = numbers_[client];
    if (latest == 0 || rng_.below(3) == 0) ++latest;
    const uint64_t number = rng_.below(8) == 0 ? rng_.between(1, latest) : latest;
    if (rng_.below(3) != 0) id = home_server(client, cluster_[id].config().members);
    if (cluster_.up(id))
      cluster_.write(id, static_cast<uint32_t>(client * 1'000 + number), {}, {client, number});
  }

  [[nodiscard]] std::vector<HistoryOperation> history() const {
    std::vector<HistoryOperation> merged;
    for (const HistoryOperation& attempt : cluster_.history()) {
      const auto first = std::ranges::find_if(merged, [&](const HistoryOperation& earlier) {
        return attempt.kind == HistoryKind::write && earlier.kind == HistoryKind::write &&
               earlier.value.digest == attempt.value.digest;
      });
      if (first == merged.end())
        merged.push_back(attempt);
      else
        first->returned = std::min(first->returned, attempt.returned);
    }
    return merged;
  }

  Rng rng_;
  Cluster cluster_;
  std::map<uint64_t, uint64_t> numbers_;  ///< Each client's latest number.
};

TEST_SUITE("register retries") {
  TEST_CASE("clients belong to the members in turn") {
    const ServerSet members = server_bit(2) | server_bit(5) | server_bit(9);
    CHECK(home_server(1, members) == 2);
    CHECK(home_server(2, members) == 5);
    CHECK(home_server(3, members) == 9);
    CHECK(home_server(4, members) == 2);
    CHECK(home_server(UINT64_MAX, members) == 9);
  }

  TEST_CASE("a retry at a server that cannot see the first attempt is refused, or it would return") {
    for (const bool anywhere : {true, false}) {
      Cluster cluster(3, with_sessions(anywhere), false);
      store_on_one_server(cluster, 1, 5);
      cluster.write(1, kRetried, {}, kSession);
      exchange(cluster, 1, 2, [](const TestMessage& message) { return !is_store(message); });
      cluster.crash(1);
      if (!anywhere) {
        CHECK(refusal_of(cluster, 2, kSession) == RefusalKind::wrong_server);
        continue;
      }
      cluster.write(2, kRetried, {}, kSession);
      cluster.settle();
      CHECK(read_at(cluster, 2) == kRetried);
      cluster.write(2, kLater);
      cluster.settle();
      CHECK(read_at(cluster, 2) == kLater);
      cluster.start(1);
      CHECK(read_at(cluster, 1) == kRetried);
    }
  }

  TEST_CASE("a timestamp that a crash makes its server forget has reached no other server") {
    bool by_read = false;
    SUBCASE("in a Store") {}
    SUBCASE("in a reply to a read") {
      by_read = true;
    }
    for (const bool anywhere : {true, false}) {
      Cluster cluster(3, with_sessions(anywhere), true);
      store_on_one_server(cluster, 3, 5);
      cluster.write(1, kRetried, {}, kSession);
      exchange(cluster, 1, 3, [&](const TestMessage& message) { return !by_read || !is_store(message); });
      if (by_read) cluster.read(3);
      exchange(cluster, 1, 3, [](const TestMessage&) { return true; });
      CHECK((read_after_retry_and_overwrite(cluster) == kRetried) == anywhere);
    }
  }

  TEST_CASE("two attempts that run at once share one timestamp") {
    for (const bool anywhere : {true, false}) {
      Cluster cluster(3, with_sessions(anywhere), false);
      const auto first = cluster.write(1, kRetried, {}, kSession);
      const auto second = cluster.write(1, kRetried, {}, kSession);
      cluster.settle();
      CHECK((cluster.result(first).stamp == cluster.result(second).stamp) == !anywhere);
    }
  }

  TEST_CASE("a write with an outdated number is not acknowledged, because it would not be stored") {
    Cluster cluster(3, with_sessions(), false);
    cluster.write(1, kLater, {}, {1, 2});
    const auto overtaken = cluster.write(1, kRetried, {}, {1, 1});
    cluster.settle();
    CHECK(cluster.result(overtaken).outcome == Outcome::gave_up);
    CHECK_FALSE(cluster.result(overtaken).may_take_effect);
    CHECK(refusal_of(cluster, 1, {1, 1}) == RefusalKind::stale_number);
    CHECK(read_at(cluster, 2) == kLater);
  }

  TEST_CASE("a client that the register may have forgotten is refused") {
    Config config = with_sessions();
    config.max_sessions = 2;
    Cluster cluster(1, config, false);
    for (const uint64_t client : {30, 10, 20}) CHECK_FALSE(refusal_of(cluster, 1, {client, 1}));
    cluster.write(1, kLater);
    CHECK(refusal_of(cluster, 1, {10, 1}) == RefusalKind::client_expired);
    CHECK_FALSE(refusal_of(cluster, 1, {20, 1}));
    CHECK_FALSE(refusal_of(cluster, 1, {30, 1}));
    CHECK(read_at(cluster, 1) == kLater);
  }

  TEST_CASE("random runs with retries are linearizable, but only with home servers") {
    const uint64_t seeds = effort(2000, 2000, 400);
    size_t recognized = 0;
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      CAPTURE(seed);
      RetryWalk walk(seed, false);
      REQUIRE(walk.run() == "");
      recognized += walk.recognized_retries();
    }
    CHECK(recognized > seeds);
    std::string broken;
    for (uint64_t seed = 1; seed <= seeds && broken.empty(); ++seed) broken = RetryWalk(seed, true).run();
    CHECK(broken == "the history is not linearizable");
  }
}

}  // namespace paxoscope::quorum_register::retries_test
