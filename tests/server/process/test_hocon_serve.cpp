// The configuration file of `paxoscope serve`, in HOCON and TOML.
#ifdef PAXOSCOPE_SERVERS

#include <fstream>

#include "serve_processes.h"
#include "tests/text.h"

namespace serve_config_test {

using namespace paxoscope::test;

TEST_SUITE("serve configuration") {
  TEST_CASE("--config reads TOML and HOCON, and flags override the file") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(3);
    const std::string peer = std::to_string(ports[0]), clients = std::to_string(ports[1]);
    const std::string common = "id = 1\ndata = \"d\"\npage = \"off\"\ntimeout_ms = \"" +
                               std::to_string(kLongTimeoutMs / 1'000) + " s\"\nclients = " + clients + "\n";
    std::ofstream(scratch.file("a.TOML")) << common << "protocol = \"raft\"\n[peers]\n1 = " << peer << "\n";
    std::ofstream(scratch.file("a.conf")) << "port = " << peer << "\npeers = [\"1=\"${port}]\nlearner = no\n"
                                          << common;
    {
      Process server({"serve", "--config", scratch.file("a.TOML")}, true);
      REQUIRE(includes(server.line(), "127.0.0.1:" + peer + "; redis-cli -p " + clients + "\n"));
      CHECK(ask(ports[1], {"SET", "x", "1"}) == "+OK");
      CHECK(includes(ask(ports[1], {"INFO"}), "protocol:raft\r"));
      CHECK(std::filesystem::is_directory(scratch.file("d")));
    }
    Process server({"serve", "--clients", std::to_string(ports[2]), "--config", scratch.file("a.conf")},
                   true);
    REQUIRE(includes(server.line(), "redis-cli -p " + std::to_string(ports[2])));
    CHECK(ask(ports[2], {"GET", "x"}) == "1");
  }

  TEST_CASE("a mistake in a configuration file is reported with its line") {
    const Scratch scratch;
    const std::vector<std::pair<std::string, std::string>> mistakes = {
        {"id = 1\ntimeout = 5\n", ":2: unknown key 'timeout'"},
        {"id = 1\nelection_ms = 5\n", ":2: 'election_ms': "},
        {"id = 1\nelection_ms = \"2 minutes\"\n", "120000"},
        {"timeout_ms = \"1500us\"\n", ":1: 'timeout_ms': '1500us' is not a whole number of milliseconds"},
        {"timeout_ms = \"soon\"\n", ":1: 'timeout_ms': expected a number of milliseconds or a duration"},
        {"id = \"one\"\n", ":1: 'id': "},
        {"data = [\"d\"]\n", ":1: 'data': expected a string"},
        {"learner = 3\n", ":1: 'learner': expected true or false"},
        {"timeout_ms = 5\ntimeout-ms = 6\n", "is set twice"},
        {"id = 1\n", "--data is required"}};
    for (const char* name : {"bad.toml", "bad.conf"})
      for (const auto& [content, message] : mistakes) {
        std::ofstream(scratch.file(name)) << content;
        Process server({"serve", "--config", scratch.file(name)}, true);
        const std::string line = server.line();
        CAPTURE(line);
        CHECK(includes(line, message));
        CHECK(server.wait() == 2);
      }
  }
}

}  // namespace serve_config_test

#endif
