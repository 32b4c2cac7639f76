// What commands do to the state of `paxoscope serve`; its sessions and snapshots.
#include <doctest/doctest.h>

#include <random>
#include <sstream>

#include "node/store/key_values.h"

using namespace paxoscope;
using namespace paxoscope::native;

namespace {

std::vector<std::string> split(const std::string& text) {
  std::istringstream in(text);
  std::vector<std::string> words;
  for (std::string word; in >> word;) words.push_back(word);
  return words;
}

std::string as_command(const std::string& text) {
  const std::vector<std::string> words = split(text);
  return resp::command(std::vector<std::string_view>(words.begin(), words.end()));
}

/// A machine that is told commands as a person types them.
struct Store {
  native::KeyValues machine;
  LogIndex position = 0;
  uint64_t time_ms = 1'000'000;

  /// Without the line ends.
  std::string write(const std::string& text) {
    std::string answer = machine.apply(++position, {as_command(text), time_ms});
    std::erase(answer, '\r');
    for (char& c : answer) c = c == '\n' ? ' ' : c;
    answer.pop_back();
    return answer;
  }
  std::string value(const std::string& key) const {
    const std::string* value = machine.state().values.find(key);
    return value == nullptr ? "(none)" : *value;
  }
};

std::vector<std::string> all_parts(Parts& parts) {
  std::vector<std::string> all;
  for (std::string part = parts.next(); !part.empty(); part = parts.next()) all.push_back(part);
  return all;
}

struct GivenParts final : Parts {
  explicit GivenParts(std::vector<std::string> given) : parts(std::move(given)) {}
  std::string next() override { return at < parts.size() ? parts[at++] : ""; }
  std::vector<std::string> parts;
  size_t at = 0;
};

/// Of the keys k0 to k19.
std::string contents(const native::KeyValues& machine) {
  std::string all;
  for (int i = 0; i < 20; ++i) {
    const std::string* value = machine.state().values.find("k" + std::to_string(i));
    all += value == nullptr ? "-" : *value + ",";
  }
  return all;
}

}  // namespace

TEST_SUITE("key-values") {
  TEST_CASE("commands answer as Redis does") {
    Store store;
    const auto check = [&](const std::string& command, const std::string& answer) {
      CAPTURE(command);
      CHECK(store.write(command) == answer);
    };
    check("SET x 1", "+OK");
    check("set x 2 nx", "$-1");
    check("SET x 2 XX GET", "$1 1");
    check("SET new 2 XX", "$-1");
    check("SET x 3 IFEQ 1", "$-1");
    check("SET x 3 GET IFEQ 2", "$1 2");
    check("SET x 4 NX XX", "-ERR syntax error near 'XX'; usage: SET key value [NX|XX|IFEQ old] [GET]");
    check("SET x 4 EX 10", "-ERR key expiry (EX, PX, EXAT, PXAT, KEEPTTL) is not supported");
    CHECK(store.value("x") == "3");
    CHECK(store.value("new") == "(none)");
    check("INCRBY x 39", ":42");
    check("DECR x", ":41");
    check("DECRBY fresh -5", ":5");
    check("INCRBY x 9223372036854775807", "-ERR increment or decrement would overflow");
    check("DECRBY x abc", "-ERR value is not an integer or out of range");
    check("APPEND x a", ":3");
    check("INCR x", "-ERR value is not an integer or out of range");
    check("MSET a 1 b 2 a 3", "+OK");
    check("MSET a 1 b", "-ERR wrong number of arguments for 'mset' command");
    check("DEL a b a none", ":2");
    check("APPEND long " + std::string(kMostValueBytes, 'x'), ":1048576");
    check("APPEND long y", "-ERR string exceeds maximum allowed size (1 MiB)");
    CHECK(store.value("long").size() == kMostValueBytes);
  }

  TEST_CASE("what no client may propose does nothing, and says so") {
    Store store;
    for (const char* command : {"GET x", "FLY", "SET x", "PING", "ONCE 1 1 GET x"}) {
      CAPTURE(command);
      CHECK(store.write(command).substr(0, 5) == "-ERR ");
    }
    CHECK(store.write("SET " + std::string(kMostKeyBytes + 1, 'k') + " 1") == "-ERR key is too long: the limit is 1 KiB");
    CHECK(store.machine.apply(++store.position, {"garbage", 0}).substr(0, 5) == "-ERR ");
    CHECK(store.machine.state().values.size() == 0);
  }

  TEST_CASE("a request in a session acts once, and its answer is repeated") {
    Store store;
    const std::string id = store.write("SESSION").substr(1);
    CHECK(store.write("ONCE " + id + " 1 INCR x") == ":1");
    CHECK(store.write("ONCE " + id + " 1 INCR x") == ":1");
    CHECK(store.write("ONCE " + id + " 3 SET y 1 GET") == "$-1");
    CHECK(store.write("ONCE " + id + " 2 INCR x") == "-ERR sequence number 2 is stale: the session has already executed number 3");
    CHECK(store.write("ONCE " + id + " 3 SET y 2 GET") == "$-1");
    CHECK(store.write("ONCE " + id + " 4 ONCE " + id + " 5 INCR x") == "-ERR ONCE applies only to commands that write keys, not to ONCE");
    CHECK(store.value("x") == "1");
    CHECK(store.value("y") == "1");
    CHECK(store.write("ONCE 999 1 INCR x").substr(0, 10) == "-NOSESSION");
    CHECK(store.write("SESSION") != ":" + id);
  }

  TEST_CASE("sessions end after an hour's rest, and the one that rested longest when there are too many") {
    Store store;
    const std::string first = store.write("SESSION").substr(1), second = store.write("SESSION").substr(1);
    store.time_ms += native::KeyValues::kMostRestMs - 1;
    CHECK(store.write("ONCE " + first + " 1 INCR x") == ":1");
    store.time_ms -= 1'000'000;  // another server's clock
    CHECK(store.write("ONCE " + second + " 1 INCR x") == ":2");
    store.time_ms += 1'000'000 + 1;
    CHECK(store.write("ONCE " + first + " 2 INCR x") == ":3");
    store.time_ms += native::KeyValues::kMostRestMs - 1;
    CHECK(store.write("ONCE " + second + " 2 INCR x").substr(0, 10) == "-NOSESSION");
    CHECK(store.write("ONCE " + first + " 3 INCR x") == ":4");
    const std::string third = store.write("SESSION").substr(1);
    CHECK(store.write("ONCE " + first + " 4 INCR x") == ":5");
    const Request open_session{as_command("SESSION"), store.time_ms};
    for (size_t i = 0; i + 2 < native::KeyValues::kMostSessions; ++i) store.machine.apply(++store.position, open_session);
    CHECK(store.write("ONCE " + third + " 1 INCR x") == ":6");
    store.write("SESSION");
    CHECK(store.write("ONCE " + first + " 5 INCR x").substr(0, 10) == "-NOSESSION");
    CHECK(store.write("ONCE " + third + " 2 INCR x") == ":7");
  }

  TEST_CASE("a snapshot shows the moment at which it was taken, whatever changes while it is read") {
    std::mt19937 random(1);
    Store store;
    const std::string padding(20'000, 'p');  // so that a few values fill a part
    const auto change = [&] {
      const std::string key = "k" + std::to_string(random() % 20);
      store.write(random() % 3 == 0 ? "DEL " + key : "SET " + key + " " + std::to_string(store.position) + padding);
    };
    for (int round = 0; round < 50; ++round) {
      for (int i = 0; i < 30; ++i) change();
      const std::string session = store.write("SESSION").substr(1), before = contents(store.machine);
      const LogIndex position = store.position;
      std::vector<std::string> parts;
      {
        const std::unique_ptr<Parts> reading = store.machine.snapshot();
        for (std::string part = reading->next(); !part.empty(); part = reading->next()) {
          parts.push_back(part);
          CHECK(part.size() <= Parts::kMostBytes);
          for (int i = 0; i < 5; ++i) change();
          store.write("ONCE " + session + " " + std::to_string(parts.size()) + " INCR counter");
        }
      }
      CHECK(contents(store.machine) != before);
      Store other;
      GivenParts given(parts);
      REQUIRE(other.machine.restore(given));
      CHECK(contents(other.machine) == before);
      CHECK(other.machine.state().position == position);
      other.position = position;
      CHECK(other.write("ONCE " + session + " 1 INCR other") == ":1");
    }
    store.machine.snapshot()->next();  // given up
    CHECK(all_parts(*store.machine.snapshot()).size() > 1);
  }

  TEST_CASE("which session ends first is part of a snapshot") {
    Store store;
    const std::string first = store.write("SESSION").substr(1), second = store.write("SESSION").substr(1);
    store.write("ONCE " + first + " 1 INCR x");
    Store other;
    GivenParts parts(all_parts(*store.machine.snapshot()));
    REQUIRE(other.machine.restore(parts));
    CHECK(std::to_string(other.machine.state().sessions.oldest()) == second);
  }

  TEST_CASE("a snapshot of something else is refused, and changes nothing") {
    Store store;
    store.write("SET k1 1");
    GivenParts parts({"something else"});
    CHECK_FALSE(store.machine.restore(parts));
    CHECK(store.value("k1") == "1");
  }
}
