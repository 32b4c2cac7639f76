// A server's log and trace, when whoever reads them stops or goes away.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>
#include <sys/stat.h>
#include <termios.h>

#include <array>
#include <memory>
#include <string>
#include <vector>

#include "base/text.h"
#include "node/live/reporter.h"
#include "node/live/trace_pipe.h"
#include "node/monitoring/server_log.h"
#include "protocols.h"
#include "serve_processes.h"
#include "tests/text.h"
#include "trace/events.h"

namespace server_log_tests {

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::test;

/// A reporter for a replica that does nothing, with the warnings that it has given.
struct IdleServer {
  IdleServer() {
    reporter.warn = [this](const std::string& text) { warnings.push_back(text); };
  }

  const Protocol<Payload>& protocol = *server_protocols().front();
  std::unique_ptr<Replica<Payload>> replica =
      std::move(*protocol.start({.id = 1, .members = 0b111}, *protocol.empty()));
  std::vector<std::string> warnings;
  Reporter reporter{{{1, 1, protocol.info().id, 1, 1},
                     protocol,
                     *replica,
                     [] { return std::vector<ServerAddress>(); },
                     [this] { return &replica->durable(); }}};
};

/// The two ends of something that a log can lead to.
struct Ends {
  Ends() = default;
  Ends(const Ends&) = delete;
  Ends& operator=(const Ends&) = delete;
  ~Ends() {
    ::close(reader);
    ::close(writer);
  }

  /// Writes dots until the next write would block.
  void fill() const {
    const int flags = ::fcntl(writer, F_GETFL);
    ::fcntl(writer, F_SETFL, flags | O_NONBLOCK);
    const std::string dots(4'096, '.');
    while (::write(writer, dots.data(), dots.size()) > 0) {
    }
    ::fcntl(writer, F_SETFL, flags);
  }
  void open_pipe() {
    std::array<int, 2> ends{};
    REQUIRE(::pipe(ends.data()) == 0);
    reader = close_on_exec(ends[0]);
    writer = close_on_exec(ends[1]);
  }
  void open_fifo(const std::string& path) {
    REQUIRE(::mkfifo(path.c_str(), 0600) == 0);
    reader = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    writer = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
  }

  int reader = -1;
  int writer = -1;
};

/// A server whose standard output and error lead to a full pipe.
struct MutedServer {
  explicit MutedServer(const std::string& subcommand, const std::string& more = "") {
    log.open_fifo(scratch.file("log"));
    log.fill();
    const std::string command =
        concat("exec '", command_path(), "' ", subcommand, " --id 1 --peers 1=", ports[0], " --clients ",
               ports[1], " --page ", ports[2], " --timeout-ms ", kLongTimeout, " --data ",
               scratch.file("data"), " ", more, " >", scratch.file("log"), " 2>&1");
    process = std::make_unique<Process>(std::vector<std::string>{"-c", command}, false, "sh");
  }
  bool serves() const {
    return eventually([&] { return RedisClient(ports[1]).ask({"SET", "x", "1"}) == "+OK"; });
  }

  Scratch scratch;
  std::vector<int> ports = free_ports(3);
  Ends log;
  std::unique_ptr<Process> process;
};

TEST_SUITE("server log") {
  TEST_CASE("a reader that has stopped gets the newest lines later, and the number of the others") {
    Ends ends;
    SUBCASE("a pipe") {
      ends.open_pipe();
      ends.fill();
    }
    SUBCASE("a pipe that another process has made non-blocking") {
      ends.open_pipe();
      ::fcntl(ends.writer, F_SETFL, O_NONBLOCK);
      ends.fill();
    }
    SUBCASE("a socket") {
      std::array<int, 2> pair{};
      REQUIRE(::socketpair(AF_UNIX, SOCK_STREAM, 0, pair.data()) == 0);
      ends.reader = close_on_exec(pair[0]);
      ends.writer = close_on_exec(pair[1]);
      ends.fill();
    }
    SUBCASE("a terminal after Ctrl-S") {
      ends.reader = ::posix_openpt(O_RDWR | O_NOCTTY);
      REQUIRE((::grantpt(ends.reader) == 0 && ::unlockpt(ends.reader) == 0));
      ends.writer = ::open(::ptsname(ends.reader), O_WRONLY | O_NOCTTY);
      REQUIRE(::tcflow(ends.writer, TCOOFF) == 0);
    }
    const int flags = ::fcntl(ends.writer, F_GETFL);
    constexpr uint64_t kLines = 200;
    ServerLog log(ends.writer, ends.writer);
    for (uint64_t i = 1; i < kLines; ++i) log.write_output(concat("line ", i, std::string(1'000, ' ')));
    log.write_error("last line");
    const uint64_t dropped = log.dropped_lines();
    CHECK(dropped >= kLines - 2 - ServerLog::kMaxQueuedBytes / 1'000);
    CHECK(::fcntl(ends.writer, F_GETFL) == flags);

    ::tcflow(ends.writer, TCOON);
    const std::string text = read_from(ends.reader, "last line");
    uint64_t reported = 0, arrived = 1;
    for (size_t at = 0; (at = text.find("dropped ", at + 1)) != std::string::npos;)
      reported += std::stoul(text.substr(at + 8, 10));
    for (uint64_t i = 1; i < kLines; ++i) arrived += includes(text, concat("line ", i, " ")) ? 1 : 0;
    CHECK(reported == dropped);
    CHECK(arrived + dropped == kLines);
    CHECK(includes(text, concat("line ", kLines - 1, " ")));
  }

  TEST_CASE("one blocked stream does not hold up the other") {
    Ends output, errors;
    output.open_pipe();
    errors.open_pipe();
    output.fill();
    ServerLog log(output.writer, errors.writer);
    log.write_output("stuck");
    log.write_error("last words");
    CHECK(read_from(errors.reader, "\n") == "last words\n");
    CHECK(read_from(output.reader, "\n").ends_with("stuck\n"));
  }

  TEST_CASE("a reader that has gone raises no SIGPIPE, and its lines count as dropped") {
    Ends ends;
    ends.open_pipe();
    ::close(std::exchange(ends.reader, -1));
    const auto previous = ::signal(SIGPIPE, SIG_DFL);
    ServerLog log(ends.writer, -1);
    log.write_output("to a broken pipe");
    log.write_error("to a closed stream");
    CHECK(eventually([&] { return log.dropped_lines() == 2; }));
    ::signal(SIGPIPE, previous);
  }

  TEST_CASE("a server starts, serves and stops although its log is blocked") {
    // The first one's options cause a warning at startup.
    for (const std::string subcommand : {"serve --protocol raft --reads lease", "serve-register"}) {
      CAPTURE(subcommand);
      const MutedServer server(subcommand);
      REQUIRE(server.serves());
      CHECK(includes(http(server.ports[2], "GET /metrics"), "\npaxoscope_log_lines_dropped_total 0\n"));
      CHECK(server.process->end(SIGTERM) == 0);
    }
    CHECK(MutedServer("serve", "--protocol unknown").process->wait() == 2);
  }

  TEST_CASE("a server's lines arrive once its log is read again") {
    const MutedServer server("serve");
    REQUIRE(server.serves());
    CHECK(includes(read_from(server.log.reader, "is the leader"), "server 1 is at"));
  }

  TEST_CASE("a server does not wait for the reader of its trace") {
    const Scratch scratch;
    REQUIRE(::mkfifo(scratch.file("trace").c_str(), 0600) == 0);
    Cluster servers(1, {"--trace", scratch.file("trace")});
    CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");
    CHECK(includes(http(servers.page(1), "GET /metrics"), "\npaxoscope_trace_lines_dropped_total 0\n"));
    CHECK(servers[1].end(SIGTERM) == 0);
  }

  TEST_CASE("a server warns at exit if the end of its trace was not read") {
    const Scratch scratch;
    REQUIRE(::mkfifo(scratch.file("trace").c_str(), 0600) == 0);
    IdleServer server;
    Reporter& reporter = server.reporter;
    REQUIRE(reporter.open_file(scratch.file("trace"), true));
    reporter.close();
    reporter.close();
    CHECK(server.warnings ==
          std::vector<std::string>{
              "the end of the trace is lost because it was not being read or could not be written"});
  }

  // A full pipe stands in for the file system, which a test cannot hang.
  TEST_CASE("a trace file that hangs delays nothing for long, and gets its lines later") {
    Ends ends;
    ends.open_pipe();
    ends.fill();
    TracePipe file(::dup(ends.writer));
    for (int round = 0; round < 3; ++round) {
      CHECK(file.add(concat("line ", round, "\n")));
      file.flush();
    }
    std::string text, chunk(size_t{1} << 16, '\0');
    while (!text.ends_with("line 0\nline 1\nline 2\n"))
      text.append(chunk, 0, static_cast<size_t>(::read(ends.reader, chunk.data(), chunk.size())));
    CHECK(file.finish());
  }

  TEST_CASE("a trace whose reader fell behind continues with a gap and the whole state") {
    const Scratch scratch;
    Ends ends;
    ends.open_fifo(scratch.file("trace"));
    IdleServer server;
    Reporter& reporter = server.reporter;
    REQUIRE(reporter.open_file(scratch.file("trace"), true));
    const std::string padding(TracePipe::kMaxQueuedBytes / 8, 'x');
    for (int i = 0; i < 12; ++i) {
      reporter.report_request({.label = padding});
      reporter.flush();
    }
    REQUIRE(reporter.dropped_trace_lines() == 4);

    std::string text, chunk(size_t{1} << 16, '\0');
    const auto gap = [&] {
      return text.find(R"("k":"gap")", text.size() - std::min<size_t>(text.size(), 9'999));
    };
    REQUIRE(eventually([&] {
      pollfd readable{ends.reader, POLLIN, 0};
      while (::poll(&readable, 1, 10) > 0)
        text.append(chunk, 0, static_cast<size_t>(::read(ends.reader, chunk.data(), chunk.size())));
      reporter.flush();
      return gap() != std::string::npos && includes(text.substr(gap()), R"("k":"state")");
    }));
    CHECK(text.starts_with(R"({"trace":4)"));
    CHECK(server.warnings ==
          std::vector<std::string>{
              "dropped 4 lines of the trace because it was not being read or could not be written"});
  }
}

}  // namespace server_log_tests

#endif
