// Configurations as users of the Rust OmniPaxos library and of other HOCON programs write them.
#include <doctest/doctest.h>

#include <fstream>

#include "node/configuration/duration.h"
#include "node/configuration/hocon.h"
#include "node/configuration/loaded_config.h"
#include "tests/server/process/processes.h"

namespace test_hocon_spellings {

namespace {

using namespace paxoscope;
using namespace std::chrono_literals;

constexpr const char* kRustLayout = R"(
[cluster_config]
configuration_id = 6
nodes = [5, 1, 3, 4]
[cluster_config.flexible_quorum]
read_quorum_size = 3
write_quorum_size = 2
[server_config]
pid = 3
election_tick_timeout = 7
resend_message_tick_timeout = 90
flush_batch_tick_timeout = 11
batch_size = 8
buffer_size = 4000
leader_priority = 2
logger_file_path = "logs/3.log"
)";

std::string error_of(const Result<omnipaxos::Config>& config) {
  return config ? "" : config.error().text;
}

}  // namespace

TEST_SUITE("configuration files") {
  TEST_CASE("the Rust library's tables and keys are read") {
    const omnipaxos::Config config = native::config_from_toml(kRustLayout).value();
    CHECK(config.configuration == 6);
    CHECK(config.pid == 3);
    CHECK(config.peers == std::vector<ServerId>{1, 4, 5});
    CHECK(config.read_quorum == 3);
    CHECK(config.write_quorum == 2);
    CHECK(config.election_ticks == 7);
    CHECK(config.resend_ticks == 90);
    CHECK(config.batch_ticks == 11);
    CHECK(config.batch_entries == 8);
    CHECK(config.max_waiting == omnipaxos::Config().max_waiting);
    CHECK(config.priority == 2);
    CHECK(config.log_file_path == "logs/3.log");
    CHECK(native::config_from_toml("configuration_id = 9\npid = 1\nnodes = [1]").value().configuration == 9);
    CHECK(native::config_from_hocon("cluster_config { configuration_id = 1, nodes = [1, 2] }\n"
                                    "server_config.pid = 2")
              .value()
              .peers == std::vector<ServerId>{1});

    const test::Scratch scratch;
    std::ofstream(scratch.file("a.toml")) << kRustLayout;
    const auto file = native::HoconConfig::load_file(scratch.file("a.toml")).value();
    CHECK(file.with_peers({5, 4, 1}));
    CHECK(error_of(file.with_peers({1, 2, 4})).find("'nodes' differs") != std::string::npos);
  }

  TEST_CASE("an error names a key as the file spells it") {
    const auto error = [](const std::string& text) { return error_of(native::config_from_toml(text, "s")); };
    CHECK(error("pid = 1\nconfigid = 1") == "s:2: unknown key 'configid'");
    CHECK(error("pid = 1\nconfig_id = 1\nconfiguration_id = 2") ==
          "s:3: 'configuration_id' repeats the setting 'config_id'; remove one of them");
    CHECK(error("pid = 1\nconfig_id = 1\nnodes = [2, 3]") ==
          "s:3: 'nodes' must include this server's pid, 1");
    CHECK(error("pid = 1\nconfig_id = 1\nnodes = [1]\npeers = []").starts_with("s:3: 'nodes' and 'peers'"));
    CHECK(
        error("[server_config]\nelection_tick_timeout = 0").starts_with("s:2: 'election_tick_timeout' must"));
  }

  TEST_CASE("durations have HOCON's units") {
    CHECK(native::parse_duration("5s") == 5s);
    CHECK(native::parse_duration("1.5 minutes") == 90s);
    CHECK(native::parse_duration("0.07 s") == 70ms);
    CHECK(native::parse_duration(" 250 millis ") == 250ms);
    CHECK(native::parse_duration("2000us") == 2ms);
    CHECK(native::parse_duration("1d") == 24h);
    for (const char* text : {"", "5", "s", "-1s", "5 sec", "5S", "nan s", "inf s", "1e30 days", "1m30s"})
      CHECK_MESSAGE(!native::parse_duration(text), text);
  }

  TEST_CASE("a replica's timeouts can be durations, which are rounded up to ticks") {
    const auto read = [](const std::string& text) {
      return native::config_from_hocon("config_id = 1, pid = 1, peers = []\n" + text, "s");
    };
    CHECK(read("election_timeout = 200ms").value().election_ticks == 20);
    CHECK(read("resend_timeout = 1.5 seconds\ntick_interval = 200 ms").value().resend_ticks == 8);
    CHECK(error_of(read("election_timeout = 0s")).starts_with("s:2: 'election_timeout' must be between 1"));
    CHECK(error_of(read("election_timeout = 5 sec")).find("or a duration") != std::string::npos);
    CHECK(error_of(read("tick_interval = 0ms")).starts_with("s:2: 'tick_interval' must be a duration"));
  }

  TEST_CASE("an address without quotes is reported with its line") {
    const std::vector<std::pair<std::string, std::string>> cases = {
        {"peers { 2 = 10.0.0.2:7001 }", "10.0.0.2:7001"},
        {"join:host.example:80", "host.example:80"},
        {"peers = [1=a:1, 2=b:2]", "1=a:1"},
        {"peers = [\"1=a:1\", 2=b:2]", "2=b:2"},
        {"at = [::1]:7001 # here", "[::1]:7001"},
        {"clients = :8080\r\n", ":8080"}};
    for (const auto& [line, address] : cases)
      CHECK(error_of(native::config_from_hocon("id = 1\n" + line, "s"))
                .starts_with("s:2: the value '" + address + "' needs double quotes"));
    for (const char* line : {"join = 10.0.0.2:7001", "join = localhost:7001", "peers = { 1 = a:1 }"})
      CHECK(error_of(native::config_from_toml(std::string("id = 1\n") + line, "s"))
                .ends_with("an address needs double quotes"));
  }
}

}  // namespace test_hocon_spellings
