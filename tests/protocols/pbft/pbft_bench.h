// A simulated PBFT cluster for tests, which is checked after every event and counts its messages.
#pragma once

#include <doctest/doctest.h>

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

#include "check/checker.h"
#include "pbft/messages.h"
#include "protocols.h"
#include "replica/byzantine_support.h"
#include "world/world.h"

namespace paxoscope::pbft_test {

inline constexpr TimeUs kMs = 1'000;

inline const Protocol<Command>& protocol() {
  return *find_protocol("pbft");
}

/// Every message takes 10 ms.
inline WorldConfig cluster_of(uint32_t servers) {
  WorldConfig config;
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  config.latency = {10 * kMs, 10 * kMs};
  return config;
}

inline SwitchSet without(std::initializer_list<const char*> switches) {
  SwitchSet set;
  for (const char* id : switches) REQUIRE(protocol().info().turn_off(id, set));
  return set;
}

class Bench final : Recorder {
 public:
  explicit Bench(const WorldConfig& config, const SwitchSet& switches = {}, uint64_t seed = 1)
      : world(protocol(), config, switches, seed), checker(world) {}

  /// Returns whether the simulator accepted the action.
  bool try_act(const std::string& text) {
    const Result<Action> action = parse_action(text);
    REQUIRE_MESSAGE(action.has_value(), text);
    if (!world.perform(*action, EventKind::script, this)) return false;
    after_event();
    return true;
  }
  void act(std::initializer_list<std::string> actions) {
    for (const std::string& text : actions) REQUIRE_MESSAGE(try_act(text), text);
  }
  void run_for(TimeUs duration_us) {
    const TimeUs end_us = world.now_us() + duration_us;
    while (world.next_event_us() >= 0 && world.next_event_us() <= end_us && world.step(this)) after_event();
    world.advance_to(end_us);
  }
  /// Sends each request to A in turn, and waits until it would be complete without faults.
  void submit(int requests) {
    for (int request = 0; request < requests; ++request) {
      act({"propose A x=" + std::to_string(++submitted_)});
      run_for(60 * kMs);
    }
  }

  ServerView server(ServerId id) const {
    ServerView view;
    world.host(id)->server->describe({1, 16}, view);
    return view;
  }
  /// Returns the labels of the server's log entries after its snapshot, such as "x=1 no-op y=2".
  std::string log(ServerId id) const {
    std::string labels;
    for (const LogCell& cell : server(id).cells)
      if (cell.state != CellState::snapshot) labels += (labels.empty() ? "" : " ") + cell.label;
    return labels;
  }
  LogIndex executed(ServerId id) const { return world.host(id)->facts.decided; }
  uint64_t view(ServerId id) const { return world.host(id)->facts.promised.number; }
  std::string violation() const {
    return checker.violations().empty() ? "" : checker.violations().front().text;
  }

  World world;
  Checker checker;
  std::map<std::string, uint32_t> messages;  ///< How many of each type were sent.
  std::map<std::string, Envelope> newest;    ///< The last one of each type.
  uint32_t results = 0;                      ///< How many results the clients have accepted.
  TimeUs last_result_us = 0;

 private:
  void sent(const FlightInfo&, const Envelope& message) override {
    const std::string type(type_of(protocol().label(message)));
    ++messages[type];
    newest[type] = message;
  }
  void after_event() {
    checker.after_event(world);
    if (world.accepted_result() == nullptr) return;
    ++results;
    last_result_us = world.now_us();
  }

  int submitted_ = 0;
};

}  // namespace paxoscope::pbft_test
