// A lab in which a test plays Byzantine runs action by action.
#pragma once

#include <string>
#include <string_view>

#include "base/text.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {

struct ByzantineLab : Shown {
  /// No timeout expires in the first second unless a test fires it.
  explicit ByzantineLab(int servers = 4, const char* protocol = "pbft")
      : Shown(concat("title = \"Liars\"\nprotocols = [\"", protocol,
                     "\"]\nduration = \"20s\"\n[cluster]\nservers = ", servers,
                     "\nelection_timeout = \"2s\"\n[network]\nlatency = \"10ms\"\n")
                  .c_str()) {}

  Observation observe() { return app.run()->observe({1, 32}); }
  void act(const std::string& words) {
    const Result<Action> action = parse_action(words);
    REQUIRE_MESSAGE(action.has_value(), words);
    const Result<void> done = app.run()->perform(*action);
    REQUIRE_MESSAGE(done.has_value(), concat(words, ": ", done ? "" : done.error().text));
  }
  void wait_ms(int ms) {
    const TimeUs until_us = app.run()->now_us() + ms * TimeUs{1000};
    // Playing pauses at every violation, and whenever a message reaches the tray.
    for (uint64_t event = UINT64_MAX; event != app.run()->event();) {
      event = app.run()->event();
      app.run()->run_until(until_us);
    }
  }

  /// Returns the ID of the oldest such message that is held or in flight.
  uint64_t message(std::string_view type, ServerId from, ServerId to) {
    for (const MessageView& one : observe().messages)
      if (type_of(one) == type && one.from == from && one.to == to) return one.id;
    FAIL(concat("no ", type, " from ", server_label(from), " to ", server_label(to)));
    return 0;
  }

  /// The user plays A, and proposes y=2 to the last server and x=1 to all others at index 1.
  void equivocate(ServerId servers = 4) {
    act("play A");
    act("propose A x=1");
    wait_ms(30);
    act("propose A y=2");
    wait_ms(30);
    for (ServerId to = 2; to < servers; ++to) act(concat("send ", message("PrePrepare", 1, to)));
    act(concat("lie ", message("PrePrepare", 1, servers), " request y=2"));
    wait_ms(60);
    refresh();
  }
};

}  // namespace paxoscope::ui
