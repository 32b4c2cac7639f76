// What the command prints: nothing that controls a terminal, and the same table however it is split.
#include <doctest/doctest.h>

#include "tests/lab/calling.h"

namespace paxoscope::test::command_output {

/// Whether text that is otherwise ASCII contains C0 other than newline, DEL, or C1 in any encoding.
bool has_controls(const std::string& text) {
  return std::any_of(text.begin(), text.end(),
                     [](unsigned char c) { return (c < 0x20 && c != '\n') || (c >= 0x7f && c <= 0x9f); });
}

TEST_SUITE("command") {
  TEST_CASE("control characters from files, file names and arguments never reach the terminal") {
    const Folder folder;
    const std::string escaped = R"(a\u001b[2J\u007f\u009b\r\n)";
    const std::string raw = "a\x1b[2J\x7f\xc2\x9b\x9b\r\n";
    const std::string get =
        R"(,"process":1,"f":"get","key":")" + escaped + R"(","value":")" + escaped + "\"}\n";
    const std::string history = folder.write(raw, R"({"type":"invoke")" + get + R"({"type":"ok")" + get);
    const std::string scenario = folder.write("s.toml", "title = \"" + escaped + "\"\nduration = \"10ms\"\n");
    const std::string argument = "'" + raw + "'";
    for (const std::string& arguments :
         {"check-history '" + history + "'", "check-history --json '" + history + "'", "run " + scenario,
          "run " + argument, "lesson " + argument, "explore --goal violation " + argument,
          "fuzz --protocol " + argument, "table --shard " + argument, "exam --level " + argument,
          "rules --pages " + argument, "run --link '#v1/%1b%c2%9b/raft'" + std::string(), argument}) {
      CAPTURE(arguments);
      const Outcome outcome = call(folder, arguments);
      CHECK(outcome.exit >= 0);
      CHECK(!(outcome.out + outcome.err).empty());
      CHECK(!has_controls(outcome.out + outcome.err));
      CHECK(lines(outcome.err) <= 1);
    }
    const auto report = nlohmann::json::parse(call(folder, "check-history --json '" + history + "'").out);
    CHECK(report["cannot_be_ordered"][0]["key"] == nlohmann::json::parse('"' + escaped + '"'));
  }

  TEST_CASE("the shards of a table, joined in order, are the whole table") {
    const Folder folder;
    for (const std::string table :
         {"table --protocol raft --seeds 1", "table --protocol raft --seeds 1 --json"}) {
      const std::string whole = call(folder, table).out;
      std::string joined;
      for (const char* shard : {"1/3", "2/3", "3/3"}) {
        const std::string part = call(folder, table + " --shard " + shard).out;
        CHECK(part.size() < whole.size());
        joined += part;
      }
      CHECK(joined == whole);
    }
    for (const std::string shard : {"0/3", "4/3", "3", "1/", "a/b"})
      CHECK(call(folder, "table --seeds 1 --shard " + shard).exit == 2);
  }
}

}  // namespace paxoscope::test::command_output
