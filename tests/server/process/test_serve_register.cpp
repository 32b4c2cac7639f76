// `paxoscope serve-register`: registers on real servers, and one of them over HTTP.
#ifdef PAXOSCOPE_SERVERS

#include <regex>

#include "serve_processes.h"

using namespace paxoscope::test;

namespace {

const std::string kJson = "Content-Type: application/json\r\n";

std::string put(int port, const std::string& body) { return http(port, "PUT /register", body, kJson); }

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_SUITE("serve-register") {
  TEST_CASE("what one server is told another one knows, whoever asks how, and after a restart") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(6);
    std::string peers;
    for (int id = 1; id <= 2; ++id) peers += (id == 1 ? "" : ",") + std::to_string(id) + "=" + std::to_string(ports[id - 1]);
    std::vector<std::unique_ptr<Process>> servers(2);
    const auto start = [&] {
      for (int i = 0; i < 2; ++i)
        servers[i] = std::make_unique<Process>(std::vector<std::string>{
            "serve-register", "--id", std::to_string(i + 1), "--peers", peers, "--data", scratch.file("d" + std::to_string(i)), "--timeout-ms",
            kLongTimeout, "--clients", std::to_string(ports[2 + i]), "--page", std::to_string(ports[4 + i])});
      for (const auto& server : servers) CHECK(has(server->line(), "redis-cli -p"));
    };
    start();
    CHECK(http(ports[4], "GET /register") == "200 {\"timestamp\":0,\"value\":null,\"writer\":0}\n");
    CHECK(put(ports[4], "{\"value\": \"h\\u00e9llo\"}") == "200 {\"repeated\":false,\"timestamp\":1,\"writer\":1}\n");
    CHECK(http(ports[5], "GET /register") == "200 {\"timestamp\":1,\"value\":\"héllo\",\"writer\":1}\n");
    CHECK(ask(ports[3], {"GET", "register"}) == "héllo");
    CHECK(ask(ports[3], {"SET", "register", "new"}) == "+OK");
    for (auto& server : servers) server->end(SIGKILL);
    start();
    CHECK(http(ports[4], "GET /register") == "200 {\"timestamp\":2,\"value\":\"new\",\"writer\":2}\n");
    CHECK(has(http(ports[4], "GET /status"), "\"id\":1,\"incarnation\":2,"));
  }

  TEST_CASE("a server keeps its quorum sizes, and refuses other ones in its flags and at a peer") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(2);
    const auto start = [&](int id, std::vector<std::string> flags) {
      flags.insert(flags.begin(), {"serve-register", "--id", std::to_string(id), "--data", scratch.file(std::to_string(id)), "--peers",
                                   "1=" + std::to_string(ports[0]) + ",2=" + std::to_string(ports[1]), "--clients", "off", "--page", "off",
                                   "--timeout-ms", kLongTimeout});
      return std::make_unique<Process>(flags, true);
    };
    auto first = start(1, {"--read-quorum", "1", "--write-quorum", "2"}), second = start(2, {});
    for (Process* server : {first.get(), second.get()})
      REQUIRE(has(server->line_with("refused"), "all servers of a register need the same sizes"));

    // Server 1 has not recorded the data directory of the server that it refused.
    second.reset();
    std::filesystem::remove_all(scratch.file("2"));
    second = start(2, {"--read-quorum", "1"});
    REQUIRE(second->line_with("listening on") != "");
    CHECK(put(ports[1], "{\"value\": \"a\"}").starts_with("200"));

    first.reset();
    first = start(1, {"--read-quorum", "2"});
    REQUIRE(has(first->line(), "a read quorum of 1 and a write quorum of 2; correct or omit --read-quorum"));
    CHECK(first->wait() == 2);
    first = start(1, {});
    first->line_with("listening on");
    CHECK(has(http(ports[0], "GET /register"), "\"value\":\"a\""));
  }

  TEST_CASE("only --tls off allows plain text beyond loopback, also for an address in the data directory") {
    const Scratch scratch;
    const int port = free_ports(1).front();
    const std::string everywhere = "1=0.0.0.0:" + std::to_string(port);  // The only server dials nobody.
    const auto start = [&](std::vector<std::string> flags) {
      flags.insert(flags.begin(), {"serve-register", "--id", "1", "--file", scratch.file("r.json"), "--clients", "off", "--page", "off"});
      return std::make_unique<Process>(flags, true);
    };
    CHECK(has(start({"--peers", everywhere})->line(), "or --tls off on a trusted network"));
    {
      const auto server = start({"--peers", everywhere, "--tls", "off", "--timeout-ms", kLongTimeout});
      REQUIRE(server->line_with("listening on") != "");
      CHECK(put(port, "{\"value\": \"a\"}").starts_with("200"));
    }
    CHECK(has(start({})->line(), "or on a trusted network with --tls off"));
    CHECK(start({"--tls", "off"})->line_with("listening on") != "");
  }

  TEST_CASE("a client's repeat is not stored again, and only its home server accepts it") {
    Cluster servers(3, {"--protocol", "register"});
    const std::string first = "{\"value\": \"a\", \"client\": 7, \"number\": 1}";
    CHECK(has(put(servers.page(1), first), "\"repeated\":false"));
    CHECK(has(put(servers.page(2), "{\"value\": \"b\"}"), "\"repeated\":false"));
    CHECK(put(servers.page(3), first).starts_with("409 {\"error\":\"client 7 belongs to server 1;"));
    servers.kill(1);
    servers.start(1);
    CHECK(has(put(servers.page(1), first), "\"repeated\":true"));
    CHECK(has(http(servers.page(1), "GET /register"), "\"value\":\"b\""));
  }

  TEST_CASE("without a quorum: 503, which says whether the write may still happen") {
    Cluster servers(3, {"--protocol", "register", "--timeout-ms", "300"});
    servers.kill(2);
    servers.kill(3);
    CHECK(has(http(servers.page(1), "GET /register"), "\"may_take_effect\":false"));
    const std::string written = put(servers.page(1), "{\"value\": \"x\"}");
    CHECK(written.substr(0, 3) == "503");
    CHECK(has(written, "\"may_take_effect\":true"));
  }

  TEST_CASE("/status lists the peers and whether they are reachable") {
    Cluster servers(3, {"--protocol", "register"});
    const auto shows = [&](const std::string& peers) {
      const std::regex counters(R"re(,"(lost|sent)":\d+)re");
      return eventually([&] { return has(std::regex_replace(http(servers.page(1), "GET /status?pretty"), counters, ""), peers); });
    };
    REQUIRE(shows(R"("peers":[{"id":2,"reachable":true},{"id":3,"reachable":true}])"));
    servers.kill(3);
    CHECK(shows(R"("peers":[{"id":2,"reachable":true},{"id":3,"reachable":false}])"));
  }

  TEST_CASE("what cannot be answered gets its status and a reason") {
    Cluster servers(1, {"--protocol", "register"});
    const int page = servers.page(1);
    const auto refused = [&](const char* status, const std::string& answer) {
      CAPTURE(answer);
      CHECK(answer.substr(0, 3) == status);
      CHECK(has(answer, "{\"error\":\""));
    };
    refused("404", http(page, "GET /other"));
    refused("405", http(page, "DELETE /register"));
    refused("405", http(page, "PUT /status", "{}", kJson));
    refused("405", http(page, "OPTIONS /register"));
    refused("415", http(page, "PUT /register", "{\"value\": \"x\"}"));
    refused("413", put(page, "{\"value\": \"" + std::string((64 << 10) + 1, 'a') + "\"}"));
    for (const char* body : {"", "{", "[]", "7", "{}", "{\"value\":7}", "{\"value\":\"\xff\"}", "{\"value\":\"x\",\"client\":1}",
                             "{\"value\":\"x\",\"client\":-1,\"number\":1}", "{\"value\":\"x\",\"client\":0,\"number\":1}"}) {
      CAPTURE(std::string(body));
      refused("400", put(page, body));
    }
    refused("400", put(page, std::string(900'000, '[')));
    CHECK(put(page, "{\"value\": \"" + std::string(64 << 10, 'a') + "\"}").substr(0, 3) == "200");
  }
}

#endif
