// The parts of the live view that need no sockets: clocks, merging and text.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <string>

#include "node/live/abbreviation.h"
#include "node/watcher/clock_offset.h"
#include "node/watcher/event_merger.h"

namespace paxoscope::native::event_merger_test {

TEST_CASE("live: the clock offset comes from the quickest round trip, and follows drift") {
  constexpr int64_t kAhead = 5'000'000;
  ClockOffset clock;
  clock.add(1'000, kAhead + 9'000, 9'400);  // The request was delayed.
  CHECK(clock.aligned(kAhead) != 0);
  clock.add(20'000, kAhead + 20'100, 20'200);
  CHECK(clock.aligned(kAhead) == 0);
  clock.add(30'000, kAhead + 30'100, 90'000);  // The reply waited behind events.
  CHECK(clock.aligned(kAhead) == 0);
  clock.add(60'000'000, kAhead + 60'003'500, 60'001'000);
  CHECK(clock.aligned(kAhead) == -3'000);

  ClockOffset same_machine;
  same_machine.add(1'000, 1'900, 2'000);
  CHECK(same_machine.aligned(1'234) == 1'234);
}

TEST_CASE("live: a message is sent before it is received, whatever the clocks say") {
  EventMerger merger;
  merger.push(1, {1, 100, 0, 0, R"("k":"timer")"});
  merger.push(1, {2, 130, 1, 7, R"("k":"send")"});
  merger.push(1, {3, 500, 0, 0, R"("k":"late")"});
  merger.push(2, {1, 90, 1, 7, R"("k":"receive")"});
  merger.push(2, {2, 95, 3, 1, R"("k":"unpaired")"});
  std::string lines;
  merger.take(200, SIZE_MAX, lines);
  CHECK(lines == R"({"s":1,"n":1,"t":100,"k":"timer"}
{"s":1,"n":2,"t":130,"k":"send"}
{"s":2,"n":1,"t":130,"k":"receive"}
{"s":2,"n":2,"t":130,"k":"unpaired"}
)");
  CHECK(merger.queued_bytes(1) > 0);
  CHECK(merger.queued_bytes(2) == 0);

  merger.push(3, {1, 80, 3, 1, R"("k":"send")"});
  merger.take(200, SIZE_MAX, lines);
  CHECK(lines.ends_with(R"({"s":3,"n":1,"t":130,"k":"late_send"})" + std::string("\n")));
}

TEST_CASE("live: a late send keeps its details, and other events pass through unchanged") {
  EventMerger merger;
  merger.push(2, {1, 10, 1, 7, R"("k":"receive","m":"1.1.7","from_a_later_release":true)"});
  std::string lines;
  merger.take(20, SIZE_MAX, lines);
  // Release 0.1.0 wrote a term as a ballot without an owner.
  const std::string details =
      R"(,"to":2,"m":"1.1.7","name":"Vote \"k\":\"send\"","family":"reply","epoch":[3,0],"promises":[3,0])";
  merger.push(1, {1, 5, 1, 7, R"("k":"send")" + details});
  merger.take(20, SIZE_MAX, lines);
  CHECK(lines == R"({"s":2,"n":1,"t":10,"k":"receive","m":"1.1.7","from_a_later_release":true}
{"s":1,"n":1,"t":10,"k":"late_send")" +
                     details + "}\n");
}

TEST_CASE("live: a message that was sent before the watcher came holds nothing up") {
  EventMerger merger;
  merger.push(1, {1, 10, 2, 4, R"("k":"receive")"});
  merger.push(1, {2, 20, 1, 9, R"("k":"send")"});
  merger.push(2, {1, 30, 1, 9, R"("k":"receive")"});
  merger.push(2, {2, 40, 2, 5, R"("k":"send")"});
  merger.push(3, {1, 50, 0, 0, R"("k":"timer")"});
  std::string lines;
  merger.take(25, SIZE_MAX, lines);
  CHECK(lines == R"({"s":1,"n":1,"t":10,"k":"receive"}
{"s":1,"n":2,"t":20,"k":"send"}
)");
}

TEST_CASE("live: long and unprintable values are shortened, and different ones stay different") {
  CHECK(fingerprinted("grüße") == "grüße");
  CHECK(abbreviated(std::string(24, 'v')) == std::string(12, 'v') + "…");
  CHECK(fingerprinted(std::string(99, 'v') + "a") != fingerprinted(std::string(99, 'v') + "b"));
  CHECK(fingerprinted("\xfe") != fingerprinted("\xff"));
}

}  // namespace paxoscope::native::event_merger_test

#endif
