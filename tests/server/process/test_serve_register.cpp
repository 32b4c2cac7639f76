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

  TEST_CASE("a client's repeat is not stored again") {
    Cluster servers(3, {"--protocol", "register"});
    const std::string first = "{\"value\": \"a\", \"client\": 7, \"number\": 1}";
    CHECK(has(put(servers.page(1), first), "\"repeated\":false"));
    CHECK(has(put(servers.page(2), "{\"value\": \"b\"}"), "\"repeated\":false"));
    CHECK(has(put(servers.page(3), first), "\"repeated\":true"));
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
