// Several followers of a Driver's decided entries, and its request to lead.
#include <doctest/doctest.h>

#include <future>
#include <string>

#include "tests/library/driver_network.h"

namespace test_library::subscriptions {

using omnipaxos::FutureState;
using Log = omnipaxos::Driver<KeyValue>;

auto writing_to(std::string& text) {
  return [&text](const Decided<KeyValue>& entry) { text += describe(entry) + " "; };
}

TEST_SUITE("library") {
  TEST_CASE("each subscriber gets every index after its own, once and in order") {
    std::string early, late, resumed, once, compacted;
    DriverNetwork<Log> network;
    Log& log = network.start(1, Log::start);
    for (const ServerId id : {2U, 3U}) network.start(id, Log::start);
    omnipaxos::Subscription first = log.subscribe(writing_to(early));
    log.append({"a", 1});
    log.append({"b", 1}).wait();
    const omnipaxos::Subscription second = log.subscribe(writing_to(late)),
                                  third = log.subscribe(writing_to(resumed), 1);
    log.append({"c", 1}).wait();
    first.cancel();
    omnipaxos::Subscription own;
    own = log.subscribe(
        [&](const Decided<KeyValue>& entry) {
          writing_to(once)(entry);
          own.cancel();
        },
        3);
    REQUIRE(log.post([](Log::Replica& replica) { CHECK(replica.snapshot(2)); }));
    const omnipaxos::Subscription fourth = log.subscribe(writing_to(compacted));
    log.append({"d", 1});
    log.append({"e", 1}).wait();
    CHECK(early == "1:a 2:b 3:c ");
    CHECK(late == "1:a 2:b 3:c 4:d 5:e ");
    CHECK(resumed == "2:b 3:c 4:d 5:e ");
    CHECK(once == "4:d ");
    CHECK((compacted.starts_with("2:snapshot") && compacted.ends_with(" 3:c 4:d 5:e ")));
  }

  TEST_CASE("a driver takes over if it reaches a quorum") {
    DriverNetwork<Log> network;
    Log& log = network.start(1, Log::start);
    CHECK(test::eventually([&] { return log.take_over().wait().state == FutureState::cancelled; }));
    for (const ServerId id : {2U, 3U}) network.start(id, Log::start);
    log.append({"a", 1}).wait();
    std::promise<void> leads;
    REQUIRE(log.on_leader_change([&leads, is_first = true](const omnipaxos::Leader& leader) mutable {
      if (leader.ballot.server == 1 && std::exchange(is_first, false)) leads.set_value();
    }));
    CHECK(test::eventually([&] { return log.take_over().wait().state == FutureState::resolved; }));
    CHECK(leads.get_future().wait_for(test::kBound) == std::future_status::ready);
    CHECK(test::eventually([&] { return log.reconfigure({2, 3}).wait().state == FutureState::resolved; }));
    CHECK(test::eventually([&] { return log.take_over().wait().state == FutureState::refused; }));
    (void)log.stop();
    CHECK(log.take_over().wait().state == FutureState::refused);
  }

  TEST_CASE("a takeover waits for the round of heartbeats that shows its quorum") {
    DriverNetwork<Log> network;
    // The timeout gives the takeover far more time than the other servers need to start.
    Log& log = network.add(
        1, Log::start(network.config_of(1), {}, std::chrono::seconds(1), {.send = network.sender()}).value());
    std::promise<omnipaxos::AppendFuture> takeover;
    REQUIRE(log.post([&](Log::Replica& replica) {
      replica.tick(3 * replica.config().election_ticks);
      takeover.set_value(log.take_over());
    }));
    const omnipaxos::AppendFuture future = takeover.get_future().get();
    for (const ServerId id : {2U, 3U}) network.start(id, Log::start);
    CHECK(future.wait().state == FutureState::resolved);
  }
}

}  // namespace test_library::subscriptions
