// What `paxoscope serve` says to who has made a mistake: one sentence, and the exit code says whose it was.
#ifdef PAXOSCOPE_SERVERS

#include <cstdio>
#include <fstream>
#include <random>

#include "serve_processes.h"
#include "tests/effort.h"

using namespace paxoscope::test;

namespace {

/// "2 paxoscope: …": the exit code of a command that ends by itself, and all that it says.
std::string said(const std::string& arguments) {
  FILE* command = ::popen(("'" + command_path() + "' serve " + arguments + " 2>&1").c_str(), "r");
  REQUIRE(command != nullptr);
  std::string text;
  for (int c; (c = std::fgetc(command)) != EOF;) text += static_cast<char>(c);
  const int status = ::pclose(command);
  return std::to_string(WEXITSTATUS(status)) + " " + text;
}

}  // namespace

TEST_SUITE("serve input") {
  TEST_CASE("each mistake gets a sentence of its own") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(4);
    const auto servers = [&](const char* own, const std::string& folder, const std::string& rest = "") {
      return "--id " + std::string(own) + " --peers 1=" + std::to_string(ports[0]) + ",2=" + std::to_string(ports[1]) + " --data " +
             scratch.file(folder) + " --clients off --page off " + rest;
    };
    const std::string first = servers("1", "one");
    {
      Process server({"serve", "--id", "1", "--peers", "1=" + std::to_string(ports[0]) + ",2=" + std::to_string(ports[1]), "--data",
                      scratch.file("one"), "--clients", std::to_string(ports[2]), "--page", "off"});
      server.line();
      // Once it answers, its folder holds who it is.
      REQUIRE(eventually([&] { return ask(ports[2], {"INFO"}).find("log_length:") != std::string::npos; }));
      CHECK(said(first) == "2 paxoscope: the data directory " + scratch.file("one") + " is in use by another server\n");
      CHECK(said(servers("1", "two")) == "2 paxoscope: 127.0.0.1:" + std::to_string(ports[0]) + " is in use by another program\n");
      CHECK(server.end(SIGTERM) == 0);
    }

    const struct {
      std::string arguments, sentence;
    } mistakes[] = {
        {"--data " + scratch.file("new"), "is new; give --id and --peers to create a cluster"},
        {servers("3", "new"), "--peers must include this server, but it does not list server 3"},
        {"--id 1 --peers 1=7101,1=7102 --data " + scratch.file("new"), "server 1 is listed twice"},
        {"--id 1 --peers 1:7101 --data " + scratch.file("new"), "is not of the form ID=HOST:PORT or ID=PORT"},
        {"--id 1 --peers 1=0.0.0.0:7101 --data " + scratch.file("new"), "is not a loopback address"},
        {servers("1", "new", "--protocol paxos-2"), "real servers cannot run 'paxos-2'"},
        {servers("2", "one"), "belongs to server 1, not to server 2"},
        {servers("1", "one", "--protocol omnipaxos"), "of a cluster that runs raft-both, not omnipaxos"},
        {"--peers 1=7101,3=7103 --data " + scratch.file("one"), "of a cluster that has no server 3"},
    };
    for (const auto& [arguments, sentence] : mistakes) {
      const std::string text = said(arguments);
      CAPTURE(text);
      CHECK(text.substr(0, 13) == "2 paxoscope: ");
      CHECK(text.find(sentence) != std::string::npos);
      CHECK(text.find('\n') == text.size() - 1);
    }

    std::ofstream(scratch.file("file")) << "a letter";
    CHECK(said(servers("1", "file")).find("cannot open the directory") != std::string::npos);

    for (const auto& log : std::filesystem::directory_iterator(scratch.file("one"))) {
      std::fstream bytes(log.path(), std::ios::in | std::ios::out | std::ios::binary);
      bytes.seekp(60);  // within the record that names the server
      bytes.put('?');
    }
    const std::string text = said(first);
    CAPTURE(text);
    CHECK(text.substr(0, 2) == "1 ");
    CHECK(text.find("start it with --join and a new data directory") != std::string::npos);
  }

  TEST_CASE("whatever bytes come to either port, the server goes on") {
    Cluster servers(1);
    CHECK(RedisClient(servers.port(1)).ask({"SET", "x", "1"}) == "+OK");
    std::mt19937 random(1);
    const std::string command = paxoscope::resp::command(std::vector<std::string_view>{"SET", "x", "2"});
    for (uint64_t i = 0; i < effort(20'000, 600, 200); ++i) {
      std::string bytes = i % 3 == 0 ? command.substr(0, random() % command.size()) : "";
      for (size_t more = random() % 300; more > 0; --more) bytes += static_cast<char>(random());
      const int socket = connected_to(i % 2 == 0 ? servers.port(1) : servers.port_for_servers(1));
      CHECK(::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(bytes.size()));
      ::close(socket);
    }
    CHECK(RedisClient(servers.port(1)).ask({"GET", "x"}) == "1");
    CHECK(servers[1].end(SIGTERM) == 0);
  }
}

#endif
