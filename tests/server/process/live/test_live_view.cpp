// The live view, `watch` and `cluster`, with real server processes.
#ifdef PAXOSCOPE_SERVERS

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "base/text.h"
#include "tests/effort.h"
#include "tests/files.h"
#include "tests/server/process/serve_processes.h"

namespace paxoscope::test::live_view_test {

using Json = nlohmann::json;

/// An HTTP request whose response is read line by line.
class Viewer {
 public:
  explicit Viewer(int port, const std::string& request = "GET /live", const std::string& headers = "",
                  const std::string& host = "127.0.0.1")
      : socket_(connected_to(port)) {
    const std::string bytes =
        concat(request, " HTTP/1.1\r\nHost: ", host, ":", port, "\r\n", headers, "\r\n");
    REQUIRE(::send(socket_, bytes.data(), bytes.size(), 0) == static_cast<ssize_t>(bytes.size()));
    head = read_from(socket_, "\r\n\r\n");
  }
  Viewer(const Viewer&) = delete;
  Viewer& operator=(const Viewer&) = delete;
  ~Viewer() { ::close(socket_); }

  [[nodiscard]] std::string status() const { return head.substr(9, 3); }
  void rewind() { read_ = 0; }
  /// Skips to the next line that contains all of `parts`, and returns it.
  std::string line_with(const std::vector<std::string>& parts) {
    const auto end = std::chrono::steady_clock::now() + kBound;
    for (;;) {
      for (size_t stop = 0; (stop = text.find('\n', read_)) != std::string::npos;) {
        std::string line = text.substr(read_, stop - read_);
        read_ = stop + 1;
        if (std::ranges::all_of(parts,
                                [&](const auto& part) { return line.find(part) != std::string::npos; }))
          return line;
      }
      pollfd wait{socket_, POLLIN, 0};
      std::string chunk(size_t{64} << 10, '\0');
      const bool in_time = std::chrono::steady_clock::now() < end;
      const bool readable = in_time && ::poll(&wait, 1, std::chrono::milliseconds(kBound).count()) > 0;
      const ssize_t count = readable ? ::read(socket_, chunk.data(), chunk.size()) : 0;
      REQUIRE_MESSAGE(count > 0, concat("no line with ", parts.back()));
      text.append(chunk, 0, static_cast<size_t>(count));
    }
  }

  std::string head, text;

 private:
  int socket_;
  size_t read_ = 0;
};

/// Sets an environment variable for the processes that start meanwhile.
class Variable {
 public:
  Variable(const char* name, const std::string& value) : name_(name) {
    if (const char* before = std::getenv(name)) before_ = before;
    ::setenv(name, value.c_str(), 1);
  }
  Variable(const Variable&) = delete;
  Variable& operator=(const Variable&) = delete;
  ~Variable() { before_ ? ::setenv(name_, before_->c_str(), 1) : ::unsetenv(name_); }

 private:
  const char* name_;
  std::optional<std::string> before_;
};

/// Claims the ports of one `paxoscope cluster`, which follow from the first and so cannot come from
/// free_ports(). They lie below the ephemeral ports. A socket on the port before them keeps other runs of
/// this test away.
class ClusterPorts {
 public:
  ClusterPorts() {
    constexpr int kStep = 4, kEnd = 30'000;
    for (; first_ < kEnd; first_ += kStep) {
      // The claim comes first, because a probe would disturb another run's ports.
      if (bind_to(claim_, first_ - 1) && all_are_free()) return;
      ::close(claim_);
      claim_ = tcp_socket();
    }
    FAIL("no ports are free for a cluster");
  }
  ClusterPorts(const ClusterPorts&) = delete;
  ClusterPorts& operator=(const ClusterPorts&) = delete;
  ~ClusterPorts() { ::close(claim_); }

  [[nodiscard]] int first() const { return first_; }

 private:
  static bool bind_to(int socket, int port) {
    const sockaddr_in address = loopback(port);
    return ::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  }

  /// Tries the peer ports, the Redis ports, the live view's port and the HTTP ports.
  [[nodiscard]] bool all_are_free() const {
    for (const int offset : {0, 1, 2, 1'000, 1'001, 1'002, 1'999, 2'000, 2'001, 2'002}) {
      const int probe = tcp_socket();
      const bool is_free = bind_to(probe, first_ + offset);
      ::close(probe);
      if (!is_free) return false;
    }
    return true;
  }

  int claim_ = tcp_socket();
  int first_ = 29'301;
};

void await_text(const std::string& path, const std::string& wanted) {
  REQUIRE_MESSAGE(eventually([&] { return read_file(path).find(wanted) != std::string::npos; }), wanted);
}

void await_write(int port, std::string_view key, std::string_view value) {
  REQUIRE(eventually([&] { return ask(port, {"SET", key, value}) == "+OK"; }));
}

/// Checks that every whole line is JSON, that time never decreases, and that no message arrives before it is
/// sent.
void check_order(const std::string& trace) {
  std::istringstream lines(trace.substr(0, trace.rfind('\n')));
  std::set<std::string> received;
  int64_t time_us = 0;
  size_t faults = 0;
  for (std::string line; std::getline(lines, line);) {
    const Json event = Json::parse(line);
    if (!event.contains("k")) continue;
    faults += event["t"] < std::exchange(time_us, event["t"].get<int64_t>());
    if (event["k"] == "receive") received.insert(event["m"].get<std::string>());
    if (event["k"] == "send") faults += received.count(event["m"].get<std::string>());
  }
  CHECK(!received.empty());
  CHECK(faults == 0);
}

TEST_CASE("live: the HTTP port serves the visualizer, read-only and only to its own host and pages") {
  const Scratch site;
  std::ofstream(site.file("index.html"))
      << "<html lang=en><meta content=\"connect-src 'self'; base-uri 'none'\">\n";
  std::ofstream(site.file("main.js")) << "// main\n";
  const Variable chosen("PAXOSCOPE_SITE", site.file(""));
  Cluster cluster(2);
  const int port = cluster.page(1);

  Viewer page(port, "GET /");
  CHECK(page.head.find("default-src 'none'") != std::string::npos);
  CHECK(page.head.find("connect-src 'self' http://127.0.0.1:*/live;") != std::string::npos);
  CHECK(page.head.find("frame-ancestors 'none'") != std::string::npos);
  page.line_with({"<html data-live", "connect-src 'self' http://127.0.0.1:*/live;"});
  CHECK(http(port, "GET /main.js") == "200 // main\n");
  CHECK(http(port, "HEAD /live") == "200 ");
  CHECK(http(port, "GET /../index.html").starts_with("404"));
  for (const char* path : {" /", " /live", " /main.js"}) {
    CHECK(Viewer(port, concat("GET", path), "", "rebound.test").status() == "403");
    for (const char* method : {"PUT", "POST", "DELETE", "OPTIONS"})
      CHECK(http(port, concat(method, path)).starts_with("405"));
  }
  await_write(cluster.port(1), "a.js", "1");
  CHECK(http(port, "GET /keys/a.js") == "200 1");

  // The other server admits this server's page once that page is watching, and no other.
  const std::string origin = concat("http://127.0.0.1:", port), from_page = "Origin: " + origin + "\r\n";
  CHECK(Viewer(cluster.page(2), "GET /live", from_page).status() == "403");
  Viewer(port, "GET /live?status").line_with({"status", concat("\"page\":", cluster.page(2))});
  CHECK(Viewer(cluster.page(2), "GET /live", "Origin: http://other.test\r\n").status() == "403");
  CHECK(Viewer(cluster.page(2), "GET /live", "Sec-Fetch-Mode: no-cors\r\n").status() == "403");
  cluster.kill(1);
  Viewer moved(cluster.page(2), "GET /live?continue", from_page);
  CHECK(moved.head.find("Access-Control-Allow-Origin: " + origin + "\r\n") != std::string::npos);
  CHECK(moved.line_with({"{"}).find(R"("k":"gap")") != std::string::npos);
  moved.line_with({R"("s":1)", "unreachable"});

  std::vector<std::unique_ptr<Viewer>> others(3);
  for (auto& other : others) other = std::make_unique<Viewer>(cluster.page(2));
  CHECK(Viewer(cluster.page(2)).status() == "503");
  others.clear();
  CHECK(eventually([&] { return Viewer(cluster.page(2)).status() == "200"; }));
}

TEST_CASE("live: a viewer that stops reading holds up no write, and later gets a gap and the state") {
  const Scratch no_site;
  const Variable chosen("PAXOSCOPE_SITE", no_site.file(""));
  Cluster cluster(1, {"--election-ms", "50"});
  CHECK(http(cluster.page(1), "GET /").find("PAXOSCOPE_SITE") != std::string::npos);
  await_write(cluster.port(1), "x", "1");
  Viewer viewer(cluster.page(1));
  viewer.line_with({"x=1"});

  constexpr int kBatch = 1'000;
  const std::string key(40, 'k'), gap = R"("k":"gap")";
  std::string batch;
  for (int i = 0; i < kBatch; ++i) batch += resp::command(std::vector<std::string_view>{"GET", key});
  RedisClient client(cluster.port(1));
  // 30 batches are about 9 MB of events. That usually fills all queues on the way, but the kernel may have
  // enlarged a socket's receive buffer.
  for (int batches = 30; batches == 30 || viewer.text.find(gap) == std::string::npos; batches *= 2) {
    REQUIRE(batches <= 240);
    int answered = 0;
    for (int i = 0; i < batches; ++i) {
      client.send(batch);
      for (int j = 0; j < kBatch; ++j) answered += client.reply() == "(none)";
    }
    CHECK(answered == batches * kBatch);
    await_write(cluster.port(1), "y", std::to_string(batches));
    viewer.line_with({R"("k":"state")", concat("y=", batches)});
  }
  viewer.rewind();
  viewer.line_with({gap});
  viewer.line_with({R"("k":"state")", R"("role":"leader")", "x=1"});
}

TEST_CASE("live: watch needs a certificate of the cluster's authority") {
  const Scratch scratch;
  for (const char* authority : {"own", "other"})
    REQUIRE(Process({"certificates", scratch.file(authority), "127.0.0.1", "--client", "app"}).wait() == 0);
  Cluster cluster(1, {"--tls", scratch.file("own/127.0.0.1")});
  const std::string trace = scratch.file("trace.jsonl"), peer = std::to_string(cluster.port_for_servers(1));
  std::filesystem::copy(scratch.file("own/ca.pem"), scratch.file("other/app/ca.pem"),
                        std::filesystem::copy_options::overwrite_existing);
  CHECK(Process({"watch", "--peers", peer, "--save", trace}).wait() == 2);
  CHECK(Process({"watch", "--peers", peer, "--save", trace, "--tls", scratch.file("other/app")}).wait() == 2);
  CHECK(!std::filesystem::exists(trace));
  Process watch({"watch", "--peers", peer, "--save", trace, "--tls", scratch.file("own/app")});
  await_text(trace, R"("k":"state")");
  CHECK(watch.end(SIGINT) == 0);

  Process remote({"watch", "--peers", "server.test:7101"}, true);
  CHECK(remote.line().find("use --tls") != std::string::npos);
  Process exposed({"watch", "--peers", peer, "--page", "server.test:9099"}, true);
  CHECK(exposed.line().find("must be a loopback address") != std::string::npos);
}

TEST_CASE("live: watch streams a cluster with TLS only to whoever has the token in its URL") {
  const Scratch scratch;
  REQUIRE(Process({"certificates", scratch.file("pki"), "127.0.0.1", "--client", "app"}).wait() == 0);
  const Cluster cluster(1, {"--tls", scratch.file("pki/127.0.0.1")});
  const int port = free_ports(1).front();
  std::string earlier_token(32, '0');
  for (int run = 0; run < 2; ++run) {
    Process watch({"watch", "--peers", std::to_string(cluster.port_for_servers(1)), "--tls",
                   scratch.file("pki/app"), "--page", std::to_string(port)});
    const std::string line = watch.line(), prefix = concat("Live view: http://127.0.0.1:", port, "/?token=");
    for (const std::string& query : {std::string(), std::string("?token="), "?token=" + earlier_token})
      CHECK(Viewer(port, "GET /live" + query).status() == "403");
    REQUIRE(line.starts_with(prefix));
    const std::string token = line.substr(prefix.size(), earlier_token.size());
    Viewer viewer(port, "GET /live?status&token=" + token);
    viewer.line_with({R"("k":"state")"});
    viewer.line_with({"status", R"("page":0,)"});
    earlier_token = token;
  }
}

TEST_CASE("live: an OmniPaxos cluster reports its futures, and calls its followers followers") {
  const ClusterPorts ports;
  Process cluster({"cluster", "--protocol", "omnipaxos", "--port", std::to_string(ports.first())}, true);
  REQUIRE(!cluster.line_with("Live view").empty());
  Viewer viewer(ports.first() + 1'999, "GET /live?status");
  viewer.line_with({R"("s":1,)", R"("membership":)"});
  await_write(ports.first() + 1'000, "x", "1");
  viewer.line_with({R"("futures":)", R"("state":"resolved")"});
  viewer.line_with({R"({"status":)", R"("role":"leader")", R"("role":"follower")"});
  CHECK(cluster.end(SIGINT) == 0);
}

TEST_CASE("live: cluster outlives a killed server, restarts it, and cleans up") {
  const Scratch temporary;
  const Variable chosen("TMPDIR", temporary.file(""));
  const ClusterPorts ports;
  const int port = ports.first();
  Process cluster({"cluster", "--port", std::to_string(port)}, true);
  const auto process_id = [&](const std::string& server) {
    const std::string line = cluster.line_with(server + ": process ");
    REQUIRE(!line.empty());
    return std::stoi(line.substr(line.find("process ") + 8));
  };
  const pid_t first = process_id("(A)"), second = process_id("(B)");
  CHECK(cluster.line_with("Live view").find(concat("http://127.0.0.1:", port + 1'999, "/")) !=
        std::string::npos);
  Process again({"cluster", "--port", std::to_string(port)}, true);
  CHECK(again.line().find("--port") != std::string::npos);
  CHECK(again.wait() == 2);

  Viewer viewer(port + 1'999);
  viewer.line_with({R"("s":1,)", R"("k":"state")"});
  await_write(port + 1'001, "founded", "1");  // Until then, the cluster needs every server.
  ::kill(first, SIGKILL);
  CHECK(!cluster.line_with("(A) was killed by signal 9").empty());
  await_write(port + 1'001, "x", "1");
  cluster.signal(SIGUSR1);
  const pid_t restarted = process_id("(A)");
  viewer.line_with({R"("s":1,)", R"("k":"start")"});
  viewer.line_with({R"("s":1,)", "x=1"});
  check_order(viewer.text);

  CHECK(cluster.end(SIGINT) == 0);
  CHECK(::kill(second, 0) != 0);
  CHECK(::kill(restarted, 0) != 0);
  CHECK(std::filesystem::is_empty(temporary.file("")));
}

/// Returns what check-trace prints, and requires it to find no violation.
std::string checked(std::vector<std::string> files) {
  files.insert(files.begin(), "check-trace");
  Process check(files, true);
  std::string output;
  for (std::string line; !(line = check.line()).empty();) output += line;
  CHECK_MESSAGE(check.wait() == 0, output);
  return output;
}

TEST_CASE("live: check-trace passes on servers whose leader is killed") {
  const auto quick = std::vector<std::string>{"raft-both", "omnipaxos", "multipaxos", "register"};
  const auto all = std::vector<std::string>{"raft",      "raft-prevote",   "raft-checkquorum", "raft-both",
                                            "omnipaxos", "omnipaxos-calm", "multipaxos",       "register"};
  for (const std::string& protocol : effort(1, 1, 0) != 0 ? all : quick) {
    CAPTURE(protocol);
    const Scratch scratch;
    const std::vector<int> ports = free_ports(6);
    const std::string peers = concat("1=", ports[0], ",2=", ports[1], ",3=", ports[2]);
    std::vector<std::unique_ptr<Process>> servers;
    std::vector<std::string> files;
    const auto start = [&](size_t id) {
      return std::make_unique<Process>(std::vector<std::string>{
          "serve", "--id", std::to_string(id), "--peers", peers, "--protocol", protocol, "--election-ms",
          "150", "--timeout-ms", kLongTimeout, "--data", scratch.file(std::to_string(id)), "--clients",
          std::to_string(ports[2 + id]), "--page", "off", "--trace", files[id - 1]});
    };
    for (size_t id = 1; id <= 3; ++id) {
      files.push_back(scratch.file(concat(id, ".jsonl")));
      servers.push_back(start(id));
    }
    await_write(ports[3], "x", "1");
    const std::string merged = scratch.file("merged.jsonl");
    Process watch({"watch", "--peers", std::to_string(ports[0]), "--save", merged});
    for (const char* server : {"1", "2", "3"}) await_text(merged, concat(R"({"s":)", server, R"(,"n")"));

    const std::string info = ask(ports[3], {"INFO"});
    const size_t leader = std::max<size_t>(std::stoul(info.substr(info.find("leader:") + 7)), 1);
    servers[leader - 1].reset();
    const int survivor = ports[3 + leader % 3];
    await_write(survivor, "x", "2");
    CHECK(ask(survivor, {"GET", "x"}) == "2");
    await_text(merged, R"("result":"ok","value":"2")");
    CHECK(watch.end(SIGINT) == 0);
    const std::string of_crash = read_file(files[leader - 1]);
    servers[leader - 1] = start(leader);
    await_write(ports[2 + leader], "x", "3");
    servers.clear();
    const bool keeps_crash =
        read_file(files[leader - 1]).starts_with(of_crash.substr(0, of_crash.rfind('\n')));
    CHECK(keeps_crash);

    check_order(read_file(merged));
    CHECK(read_file(merged).find("unreachable") != std::string::npos);
    const std::string of_watcher = checked({merged}), of_servers = checked(files);
    CHECK(of_servers.find("holds    Client history is linearizable") != std::string::npos);
    if (protocol == "register") continue;
    for (const std::string& output : {of_watcher, of_servers}) {
      CHECK(output.find("holds    One leader") != std::string::npos);
      CHECK(output.find("holds    Persisted before acknowledged") != std::string::npos);
    }
  }
}

}  // namespace paxoscope::test::live_view_test

#endif
