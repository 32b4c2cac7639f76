// WATCH in the key-value state machine: log entries, snapshots and the limit on watched keys.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include "node/store/command_entry.h"
#include "node/store/key_values.h"

namespace watch_table_test {

using namespace paxoscope;
using namespace paxoscope::native;
using Words = std::vector<std::string_view>;

struct Store {
  std::string apply(const std::string& entry) { return machine.apply(++position, {entry, 1}); }
  WatchedKey watch(const std::string& key) {
    const std::string reply = apply(encode_watch_entry(Words{"WATCH", key}));
    REQUIRE(reply == ":" + std::to_string(position) + "\r\n");
    return {key, position};
  }
  void set(const std::string& key) { apply(encode_command_entry(Words{"SET", key, "1"})); }
  /// Runs a transaction that depends on `watched`, and returns whether it took effect.
  bool commits(const WatchedKey& watched) {
    const std::string entry = encode_watched_transaction_entry(resp::command(Words{"DEL", "out"}), {watched});
    set("out");
    const std::string reply = apply(entry);
    const bool ran = machine.state().values.find("out") == nullptr;
    CHECK(reply == (ran ? "*1\r\n:1\r\n" : "*-1\r\n"));
    return ran;
  }

  native::KeyValues machine;
  LogIndex position = 0;
};

TEST_SUITE("watch table") {
  TEST_CASE("a snapshot holds the watched keys as they were when it began") {
    Store original;
    const WatchedKey written_before = original.watch("a");
    const WatchedKey written_during = original.watch("b");
    original.set("a");
    const WatchedKey watched_again = original.watch("a");
    const auto parts = original.machine.snapshot();
    original.set("b");

    Store copy;
    REQUIRE(copy.machine.restore(*parts));
    copy.position = original.position;
    CHECK_FALSE(copy.commits(written_before));
    CHECK(copy.commits(watched_again));
    CHECK(copy.commits(written_during));
    CHECK_FALSE(original.commits(written_during));
  }

  TEST_CASE("the least recently watched key is forgotten, which aborts its transaction") {
    WatchTable table;
    table.watch("refreshed", 1);
    table.watch("oldest", 2);
    table.watch("refreshed", 3);
    for (size_t i = 2; i < WatchTable::kMaxKeys; ++i) table.watch(std::to_string(i), 4);
    const std::vector<WatchedKey> oldest{{"oldest", 2}};
    CHECK(table.unchanged(oldest));
    table.watch("one more", 5);
    CHECK_FALSE(table.unchanged(oldest));
    CHECK(table.unchanged(std::vector<WatchedKey>{{"refreshed", 1}}));
    table.watch("oldest", 6);
    CHECK_FALSE(table.unchanged(oldest));
  }

  TEST_CASE("a truncated transaction entry is rejected") {
    const std::string entry = encode_watched_transaction_entry(resp::command(Words{"DEL", "a"}), {{"a", 1}});
    CHECK(decode_command_entry(entry));
    CHECK_FALSE(decode_command_entry(entry.substr(0, entry.size() - 1)));
  }
}

}  // namespace watch_table_test

#endif
