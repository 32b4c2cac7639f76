// Telling a message storm from the ordinary changes of traffic.
#include <doctest/doctest.h>

#include <functional>

#include "node_simulation/machine/traffic_watch.h"

namespace test_traffic_watch {

using paxoscope::native::sim::TrafficWatch;

/// Sends `rate(second)` messages in each second. Returns how many it took to raise the alarm, or 0.
int64_t messages_until_alarm(const std::function<int64_t(int)>& rate, bool has_requests = false) {
  TrafficWatch watch;
  int64_t sent = 0;
  for (int second = 0; sent < 100'000; ++second) {
    const int64_t start_us = second * int64_t{1'000'000}, count = rate(second);
    if (has_requests) watch.record_request(start_us);
    for (int64_t i = 0; i < count; ++i, ++sent) {
      watch.record_message(start_us + i * 1'000'000 / count);
      if (watch.keeps_growing()) return sent;
    }
  }
  return 0;
}

TEST_CASE("traffic: only growth that continues without requests is a storm") {
  const auto doubling = [](int second) { return int64_t{1} << second; };
  const int64_t messages = messages_until_alarm(doubling);
  CHECK(messages > 0);
  CHECK(messages < 20'000);
  CHECK(messages_until_alarm(doubling, true) == 0);
  CHECK(messages_until_alarm([](int) { return 500; }) == 0);
  CHECK(messages_until_alarm([](int second) { return second < 10 ? 50 : 5'000; }) == 0);
}

}  // namespace test_traffic_watch
