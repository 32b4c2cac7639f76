// A simulation for tests of Byzantine faults, with a recorder that checks the order of what it is told.
#pragma once

#include <doctest/doctest.h>

#include <map>
#include <string>
#include <vector>

#include "protocols.h"
#include "world/describe.h"
#include "world/traitors.h"
#include "world/world.h"

namespace paxoscope::traitor_bench {

inline constexpr ServerId kA = 1, kB = 2, kC = 3, kD = 4;

/// Follows every message from its first report to its end.
class MessageLedger final : public Recorder {
 public:
  std::map<uint64_t, TrayState> states;

  void sent(const FlightInfo& flight, const Envelope&) override { begin(flight, TrayState::sent); }
  void held(const FlightInfo& flight, const Envelope&) override { begin(flight, TrayState::waiting); }
  void withheld(const FlightInfo& flight) override { move(flight, TrayState::withheld); }
  void released(const FlightInfo& flight, const Envelope&) override { move(flight, TrayState::sent); }
  void lost(const FlightInfo& flight, bool) override { move(flight, TrayState::lost); }
  void delivered(const FlightInfo& flight) override {
    if (states[flight.id] != TrayState::sent) FAIL("message ", flight.id, " arrives without being in flight");
    move(flight, TrayState::delivered);
  }

 private:
  void begin(const FlightInfo& flight, TrayState state) {
    if (!states.empty() && states.rbegin()->first >= flight.id)
      FAIL("message ", flight.id, " is out of order");
    states[flight.id] = state;
  }
  void move(const FlightInfo& flight, TrayState state) {
    const auto known = states.find(flight.id);
    if (known == states.end()) FAIL("message ", flight.id, " was never reported");
    if (known->second == TrayState::delivered || known->second == TrayState::lost)
      FAIL("message ", flight.id, " has already ended");
    known->second = state;
  }
};

inline WorldConfig cluster_of(uint32_t servers) {
  WorldConfig config;
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  return config;
}

inline Action parsed(const std::string& text) {
  const Result<Action> action = parse_action(text);
  REQUIRE_MESSAGE(action.has_value(), text);
  return *action;
}

class Bench {
 public:
  Bench(std::string_view protocol, const WorldConfig& config, uint64_t seed = 1)
      : world(*find_protocol(protocol), config, {}, seed, true) {
    for (const World::Flight* flight : world.flights()) ledger.sent(flight->info, flight->message);
  }

  void act(const std::string& text) {
    const Result<void> done = world.perform(parsed(text), EventKind::script, &ledger);
    if (!done) FAIL(text, ": ", done.error().text);
  }
  void act(std::initializer_list<const char*> texts) {
    for (const char* text : texts) act(std::string(text));
  }
  /// Returns the error message, and checks that the refusal changed nothing.
  std::string refusal(const std::string& text) {
    const uint64_t before = world.state_hash();
    const Result<void> done = world.perform(parsed(text), EventKind::script, &ledger);
    REQUIRE_MESSAGE(!done.has_value(), text);
    CHECK(world.state_hash() == before);
    return done.error().text;
  }
  void run_ms(TimeUs milliseconds) {
    const TimeUs until = world.now_us() + milliseconds * 1000;
    while (world.next_event_us() >= 0 && world.next_event_us() <= until) world.step(&ledger);
    world.advance_to(until);
  }

  Observation seen() const { return describe(world, {}); }
  /// Returns the messages of a type that are in flight or held, oldest first. An address of 0 matches any.
  std::vector<MessageView> messages(std::string_view type, ServerId from = 0, ServerId to = 0) const {
    std::vector<MessageView> found = seen().messages;
    std::erase_if(found, [&](const MessageView& message) {
      return type_of(message) != type || (from != 0 && message.from != from) || (to != 0 && message.to != to);
    });
    return found;
  }
  /// Returns the value of a key in the state machine of a server or twin, or "" if it has none.
  std::string value(ServerId address, std::string_view key) const {
    const KeyValues::Row* row = world.host(address)->store->find(key);
    return row == nullptr ? "" : std::string(row->value.view());
  }

  World world;
  MessageLedger ledger;
};

}  // namespace paxoscope::traitor_bench
