// What Redis and HTTP clients can expect of a running server: transactions, handshakes and flow control.
#ifdef PAXOSCOPE_SERVERS

#include <sys/resource.h>

#include <cstdio>
#include <deque>

#include "serve_processes.h"
#include "tests/text.h"

namespace serve_client_tests {

using namespace paxoscope::test;

/// Sends `bytes`, half-closes the connection, and returns everything that the server sends.
std::string converse(int port, const std::string& bytes) {
  const int socket = connected_to(port);
  const timeval timeout{kBound.count(), 0};
  ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  REQUIRE(send_all(socket, bytes));
  ::shutdown(socket, SHUT_WR);
  std::string received, chunk(size_t{1} << 16, '\0');
  for (ssize_t size = 0; (size = receive_some(socket, chunk.data(), chunk.size())) > 0;)
    received.append(chunk, 0, static_cast<size_t>(size));
  ::close(socket);
  return received;
}

/// Pipelines inline commands. Returns the reply lines separated by spaces, with each error cut to its code.
std::string replies_to(int port, const std::string& commands) {
  const std::string replies = converse(port, commands + "\n");
  std::string lines;
  for (size_t at = 0, end = 0; (end = replies.find("\r\n", at)) != std::string::npos; at = end + 2) {
    const std::string line = replies.substr(at, end - at);
    lines += (at == 0 ? "" : " ") + (line.starts_with('-') ? line.substr(0, line.find(' ')) : line);
  }
  return lines;
}

long info_number(RedisClient& client, const std::string& name) {
  const std::string info = client.ask({"INFO"}).value_or("");
  const size_t at = info.find("\n" + name + ":");
  REQUIRE(at != std::string::npos);
  return std::stol(info.substr(at + name.size() + 2));
}

/// Runs a shell command and returns its output, followed by its exit status.
std::string output_of(const std::string& command) {
  FILE* pipe = ::popen((command + " 2>&1").c_str(), "r");
  REQUIRE(pipe != nullptr);
  const std::string output = read_from(::fileno(pipe), std::string(1, '\0'));
  return output + "status " + std::to_string(::pclose(pipe));
}

/// A single server whose hard limit on file descriptors is 128.
class LimitedServer {
 public:
  LimitedServer() {
    const std::string command = "ulimit -n 128; echo $$; exec '" + command_path() +
                                "' serve --id 1 --peers 1=" + std::to_string(ports_[0]) + " --clients " +
                                std::to_string(port()) + " --page " + std::to_string(page()) +
                                " --timeout-ms " + kLongTimeout + " --data " + scratch_.file("d");
    output_ = ::popen(command.c_str(), "r");
    REQUIRE(output_ != nullptr);
    pid_ = std::stoi(read_from(::fileno(output_), "\n"));
    read_from(::fileno(output_), "redis-cli");
  }
  LimitedServer(const LimitedServer&) = delete;
  LimitedServer& operator=(const LimitedServer&) = delete;
  ~LimitedServer() {
    ::kill(pid_, SIGKILL);
    ::pclose(output_);
  }
  int port() const { return ports_[1]; }
  int page() const { return ports_[2]; }
#ifdef __linux__
  void set_soft_limit(rlim_t descriptors) const {
    const rlimit limit{descriptors, 128};
    REQUIRE(::prlimit(pid_, RLIMIT_NOFILE, &limit, nullptr) == 0);
  }
#endif

 private:
  Scratch scratch_;
  std::vector<int> ports_ = free_ports(3);
  FILE* output_ = nullptr;
  pid_t pid_ = 0;
};

TEST_SUITE("serve clients") {
  TEST_CASE("a transaction is one log entry, on every server and after a restart") {
    Cluster servers(3);
    CHECK(ask(servers.port(1), {"SET", "a", "100"}) == "+OK");
    CHECK(replies_to(servers.port(2), "MULTI\nDECRBY a 10\nPING\nINCRBY b 10\nGET b\nEXEC") ==
          "+OK +QUEUED +QUEUED +QUEUED +QUEUED *4 :90 +PONG :10 $2 10");
    for (size_t id = 1; id <= 3; ++id) servers.kill(id);
    for (size_t id = 1; id <= 3; ++id) servers.start(id);
    for (size_t id = 1; id <= 3; ++id) CHECK(ask(servers.port(id), {"MGET", "a", "b"}) == "90 10");

    Cluster single(1);
    RedisClient observer(single.port(1));
    CHECK(observer.ask({"SET", "x", "0"}) == "+OK");
    const long length = info_number(observer, "log_length");
    CHECK(replies_to(single.port(1), "MULTI\nINCR x\nINCR x\nEXEC\nMULTI\nGET x\nEXEC") ==
          "+OK +QUEUED +QUEUED *2 :1 :2 +OK +QUEUED *1 $1 2");
    CHECK(info_number(observer, "log_length") == length + 1);
  }

  TEST_CASE("a transaction that is discarded, aborted or unfinished runs nothing") {
    const Cluster servers(1);
    const auto replies = [&](const std::string& commands) { return replies_to(servers.port(1), commands); };
    CHECK(replies("EXEC\nDISCARD\nMULTI\nEXEC") == "-ERR -ERR +OK *0");
    CHECK(replies("MULTI\nSET x 1\nDISCARD") == "+OK +QUEUED +OK");
    CHECK(replies("MULTI\nSET x 1\nRESET\nEXEC") == "+OK +QUEUED +RESET -ERR");
    CHECK(replies("MULTI\nSET x 1\nQUIT\nEXEC") == "+OK +QUEUED +OK");
    CHECK(replies("MULTI\nSET x 1") == "+OK +QUEUED");
    CHECK(replies("MULTI\nSET x 1\nEXEC now\nEXEC") == "+OK +QUEUED -EXECABORT -ERR");
    for (const std::string invalid : {"FLY", "GET", "CLIENT FLY", "CONFIG GET", "WATCH", "SNAPSHOT",
                                      "MEMBERS REMOVE 1", "SESSION", "SET y 1 EX 9"}) {
      CAPTURE(invalid);
      CHECK(replies("MULTI\nSET x 1\n" + invalid + "\nSET x 2\nEXEC") ==
            "+OK +QUEUED -ERR +QUEUED -EXECABORT");
    }
    CHECK(replies("WATCH\nGET x\nMULTI\nSET x 1\nEXEC") == "-ERR $-1 +OK +QUEUED -EXECABORT");
    std::string large = "MULTI\n";
    for (int i = 0; i < 80; ++i) large += "SET x " + std::string(60'000, 'v') + "\n";
    CHECK(replies(large + "EXEC").ends_with("-EXECABORT"));
    CHECK(replies("DBSIZE") == ":0");
    CHECK(replies("WATCH x\nUNWATCH\nMULTI\nMULTI\nSET x 1\nEXEC") == "+OK +OK +OK -ERR +QUEUED *1 +OK");
    CHECK(replies("HELLO 3\nMULTI\nMGET x y\nSET x 2 NX\nEXEC").ends_with("*2 *2 $1 1 _ _"));
  }

  TEST_CASE("a new cluster runs transactions before its last member has started") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(5);
    const std::string peers =
        "1=" + std::to_string(ports[0]) + ",2=" + std::to_string(ports[1]) + ",3=" + std::to_string(ports[2]);
    std::deque<Process> servers;
    for (size_t id = 1; id <= 2; ++id) {
      servers
          .emplace_back(std::vector<std::string>{"serve", "--id", std::to_string(id), "--peers", peers,
                                                 "--data", scratch.file(std::to_string(id)), "--clients",
                                                 std::to_string(ports[2 + id]), "--page", "off",
                                                 "--timeout-ms", kLongTimeout, "--found-without", "3"})
          .line();
    }
    CHECK(ask(ports[3], {"SET", "n", "007"}) == "+OK");
    CHECK(replies_to(ports[3], "INCR n\nMULTI\nSETNX x 1\nEXEC") == "-ERR +OK +QUEUED *1 :1");
  }

  TEST_CASE("the register refuses every command of a transaction") {
    const Cluster servers(1, {"--protocol", "register"});
    CHECK(replies_to(servers.port(1), "MULTI\nSET x 1\nEXEC\nGET x\nMULTI\nSET x 1\nDISCARD\nGET x") ==
          "+OK -ERR -EXECABORT $-1 +OK -ERR +OK $-1");
  }

  TEST_CASE("a mistyped MEMBERS command changes nothing") {
    const Cluster servers(3);
    CHECK(
        replies_to(servers.port(1),
                   "MEMBERS INFO 3\nMEMBERS GET 4\nMEMBERS 3\nMEMBERS REMOVE\nMEMBERS REMOVE 3x\nLEAD ''") ==
        "-ERR -ERR -ERR -ERR -ERR -ERR");
    CHECK(replies_to(servers.port(1), "MEMBERS").starts_with("*3"));
  }

  TEST_CASE("HELLO, CLIENT, INFO, COMMAND and CONFIG") {
    const Cluster servers(1);
    const auto replies = [&](const std::string& commands) { return replies_to(servers.port(1), commands); };
    CHECK(replies("HELLO 2").starts_with("*14 $6 server $9 paxoscope $7 version"));
    CHECK(replies("HELLO 3 SETNAME app\nCLIENT GETNAME").ends_with("$7 modules *0 $3 app"));
    CHECK(replies("HELLO 4\nHELLO x\nHELLO 3 AUTH a b\nHELLO 3 SETNAME app X\nCLIENT GETNAME") ==
          "-NOPROTO -ERR -ERR -ERR $-1");
    CHECK(replies("CLIENT SETNAME a\nCLIENT SETNAME 'b c'\nCLIENT SETNAME\nCLIENT GETNAME\nCLIENT SETINFO "
                  "lib-name x") == "+OK -ERR -ERR $1 a +OK");
    CHECK(replies("SET k v\nINFO keyspace").ends_with("# Keyspace db0:keys=1,expires=0,avg_ttl=0 "));
    CHECK(replies("INFO nothing") == "$0 ");
    CHECK(includes(replies("INFO members"), ",this=1,leads=1"));
    CHECK(replies("COMMAND INFO get fly") == "*2 *10 $3 get :2 *1 +readonly :1 :1 :1 *0 *0 *0 *0 $-1");
    CHECK(replies("COMMAND DOCS get fly").starts_with("*2 $3 get *4 $7 summary"));
    CHECK(replies("COMMAND").starts_with("*" + replies("COMMAND COUNT").substr(1) + " "));
    CHECK(replies("CONFIG GET DATA*\nCONFIG SET save 1\nCONFIG GET") == "*2 $9 databases $1 1 -ERR -ERR");
  }

  TEST_CASE("HTTP sent to the Redis port runs nothing") {
    const Cluster servers(1);
    for (const std::string method : {"POST", "GET", "SET"})
      CHECK(replies_to(servers.port(1), method + " /x HTTP/1.1\r\nHost: localhost\r\n\r\nSET x 1\r\n") ==
            "-ERR");
    CHECK(replies_to(servers.port(1), "\r\n\nDBSIZE") == ":0");
  }

  TEST_CASE("large replies arrive although the client sends its whole pipeline before it reads") {
    const Cluster servers(1);
    const std::string value(size_t{1} << 20, 'v');
    CHECK(ask(servers.port(1), {"SET", "v", value}) == "+OK");
    std::string pipeline;
    for (int i = 0; i < 100; ++i) pipeline += "GET v\r\n";
    // More input than the kernel buffers, so that the client cannot start to read until the server has taken
    // it.
    for (int i = 0; i < 400; ++i) pipeline += std::string(60'000, ' ') + "\n";
    const std::string replies = converse(servers.port(1), pipeline + "INCR n\r\n");
    CHECK(replies.size() == 100 * (value.size() + 12) + 4);
    CHECK(replies.ends_with("v\r\n:1\r\n"));
  }

  TEST_CASE("clients that do not read are disconnected to make room, and the metrics show it") {
    const Cluster servers(1);
    const std::string value(size_t{1} << 20, 'v');
    REQUIRE(ask(servers.port(1), {"SET", "v", value}) == "+OK");
    const auto metric = [&](const std::string& name) {
      const std::string text = http(servers.page(1), "GET /metrics");
      const size_t at = text.find("\npaxoscope_" + name + " ");
      REQUIRE(at != std::string::npos);
      return std::stoul(text.substr(text.find(' ', at)));
    };
    std::string large = "MGET";
    for (int i = 0; i < 60; ++i) large += " v";
    std::deque<RedisClient> idle;
    for (int i = 0; i < 6; ++i) idle.emplace_back(servers.port(1)).send(large + "\n");
    CHECK((ask(servers.port(1), {"GET", "v"}) == value));
    size_t peak = 0;
    CHECK(eventually([&] {
      peak = std::max(peak, metric("client_memory_bytes"));
      return metric("clients_evicted_total") != 0;
    }));
    CHECK(peak < size_t{256} << 20);
  }

  TEST_CASE("clients beyond the limit get an error, and the server keeps its file descriptors") {
    const LimitedServer server;
    RedisClient first(server.port());
    const long limit = info_number(first, "maxclients");
    std::deque<RedisClient> idle;
    for (long i = 1; i < limit; ++i) CHECK(idle.emplace_back(server.port()).ask({"PING"}) == "+PONG");
    for (int i = 0; i < 150; ++i) {
      CHECK(idle.emplace_back(server.port()).reply() == "-ERR max number of clients reached");
      idle.emplace_back(server.page());
    }
    CHECK(idle.back().reply() == "HTTP/1.1 503 Service Unavailable");
    CHECK(first.ask({"SET", "x", "1"}) == "+OK");
    CHECK(first.ask({"SNAPSHOT"}).value_or("-").front() != '-');
    CHECK(info_number(first, "rejected_connections") == 150);
  }

#ifdef __linux__  // Only Linux can change another process's limits.
  TEST_CASE("a connection that could not be accepted is served once descriptors are available") {
    const LimitedServer server;
    RedisClient first(server.port());
    CHECK(first.ask({"SET", "x", "1"}) == "+OK");
    server.set_soft_limit(3);
    RedisClient second(server.port());
    for (int i = 0; i < 3; ++i) CHECK(info_number(first, "connected_clients") == 1);
    server.set_soft_limit(128);
    CHECK(second.ask({"GET", "x"}) == "1");
  }
#endif

  TEST_CASE("HTTP: HEAD, Allow, queries, Host and Expect") {
    const Cluster servers(1);
    const int page = servers.page(1);
    const std::string host = " HTTP/1.1\r\nHost: LocalHost:" + std::to_string(page) + "\r\n";
    CHECK(http(page, "PUT /keys/a?cache=1", "hello") == "200 ");
    CHECK(http(page, "GET /keys/a%3Fcache=1") == "404 ");
    CHECK(http(page, "GET /keys/%zz").starts_with("400"));
    const std::string both = converse(page, "HEAD /keys/a" + host + "\r\nGET /keys/a?x" + host + "\r\n");
    CHECK(includes(both, "Content-Length: 5\r\n\r\nHTTP/1.1 200 OK"));
    CHECK(both.ends_with("\r\n\r\nhello"));
    CHECK(converse(page, "HEAD /nothing" + host + "\r\n").ends_with("\r\n\r\n"));
    CHECK(includes(converse(page, "POST /keys/a" + host + "\r\n"), "Allow: GET, HEAD, PUT, DELETE\r\n"));

    const std::string expect = host + "Expect: 100-Continue\r\nContent-Length: 2\r\n\r\n";
    CHECK(converse(page, "PUT /nothing" + expect).starts_with("HTTP/1.1 404"));
    const int socket = connected_to(page);
    REQUIRE(send_all(socket, "PUT /keys/b" + expect));
    CHECK(read_from(socket, "\r\n\r\n") == "HTTP/1.1 100 Continue\r\n\r\n");
    REQUIRE(send_all(socket, "hi"));
    CHECK(read_from(socket, "\r\n") == "HTTP/1.1 200 OK\r\n");
    ::close(socket);
    CHECK(http(page, "GET /keys/b") == "200 hi");

    const Cluster registers(1, {"--protocol", "register"});
    const std::string register_host =
        " HTTP/1.1\r\nHost: localhost:" + std::to_string(registers.page(1)) + "\r\n\r\n";
    CHECK(includes(converse(registers.page(1), "DELETE /register" + register_host),
                   "Allow: GET, HEAD, PUT\r\n"));
    CHECK(http(registers.page(1), "HEAD /status") == "200 ");
  }

  TEST_CASE("redis-cli --pipe, redis-benchmark and redis-py work") {
    const std::string python = R"("${PAXOSCOPE_TEST_PYTHON:-python3}")";
    if (!output_of("command -v redis-benchmark && " + python + " -c 'import redis'").ends_with("status 0")) {
      MESSAGE("# | real Redis clients were not tried: install redis-tools and python3-redis");
      return;
    }
    const Cluster servers(1);
    const std::string port = std::to_string(servers.port(1));
    CHECK(output_of(R"(printf 'SET a 1\r\nINCR a\r\n' | redis-cli --pipe -p )" + port)
              .ends_with("errors: 0, replies: 2\nstatus 0"));
    const std::string benchmark = output_of("redis-benchmark -q -n 200 -c 4 -t ping,set,get -p " + port);
    CHECK(benchmark.ends_with("status 0"));
    CHECK_FALSE(includes(benchmark, "WARNING"));
    CHECK(output_of(python + " -c \"import redis; r = redis.Redis('127.0.0.1', " + port +
                    "); print(r.pipeline().incr('a').get('a').execute(), r.info()['member1']['id'], "
                    "list(r.scan_iter('?')))\"") == "[3, b'3'] 1 [b'a']\nstatus 0");
  }
}

}  // namespace serve_client_tests

#endif
