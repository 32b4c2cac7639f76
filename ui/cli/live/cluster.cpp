// paxoscope cluster
#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>

// Boost 1.74 needs <utility> first.
#include <boost/asio/signal_set.hpp>

#include "node/http/live_site.h"
#include "node/http/page.h"
#include "process/subprocess.h"
#include "ui/cli/command.h"
#include "ui/cli/installation.h"
#include "ui/cli/serve/hangup.h"
#include "ui/cli/serve/live_commands.h"
#include "ui/cli/serve/serve_arguments.h"
#include "view/observation.h"

namespace paxoscope::command {

namespace {

constexpr ServerId kLocalServers = 3;
constexpr int kRedisPortOffset = 1'000, kHttpPortOffset = 2'000;

/// A new directory, which is deleted with this object.
class TemporaryDirectory {
 public:
  TemporaryDirectory() {
    std::error_code error;
    std::string pattern = (std::filesystem::temp_directory_path(error) / "paxoscope-cluster-XXXXXX").string();
    if (!error && ::mkdtemp(pattern.data()) != nullptr) path_ = pattern;
  }
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;
  ~TemporaryDirectory() {
    std::error_code ignored;
    if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
  }

  /// Empty if the directory could not be created.
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

/// A server's process, whose two output streams are read line by line.
struct LocalServer {
  testing::Descriptor output;
  testing::Subprocess process;
  std::string partial_line = {};

  LocalServer(pid_t id, testing::Descriptor read_end) : output(std::move(read_end)), process(id) {
    ::fcntl(output.number(), F_SETFL, O_NONBLOCK);
  }

  /// Returns the complete lines that the server has written since the last call. Never blocks.
  std::vector<std::string> read_lines() {
    std::array<char, 4096> bytes{};
    for (ssize_t count = 0; (count = ::read(output.number(), bytes.data(), bytes.size())) > 0;)
      partial_line.append(bytes.data(), static_cast<size_t>(count));
    std::vector<std::string> lines;
    for (size_t end = 0; (end = partial_line.find('\n')) != std::string::npos; partial_line.erase(0, end + 1))
      lines.push_back(partial_line.substr(0, end));
    return lines;
  }
};

/// Three server processes. Destroying it kills them.
class LocalCluster {
 public:
  LocalCluster(ClusterArguments arguments, std::string directory)
      : arguments_(std::move(arguments)), directory_(std::move(directory)) {}

  [[nodiscard]] std::vector<ServerAddress> addresses() const {
    std::vector<ServerAddress> all;
    for (ServerId id = 1; id <= kLocalServers; ++id)
      all.push_back({id, "127.0.0.1", static_cast<uint16_t>(peer_port(id))});
    return all;
  }

  /// Starts the servers that are not running, and waits until each listens. Fails with a server's own error.
  Result<void> start_stopped() {
    for (ServerId id = 1; id <= kLocalServers; ++id) {
      if (server(id)) continue;
      if (auto started = start(id); !started) return started;
      say(name(id), ": process ", server(id)->process.id(), ", peer port ", peer_port(id), ", redis-cli -p ",
          peer_port(id) + kRedisPortOffset, ", http://127.0.0.1:", peer_port(id) + kHttpPortOffset, "/");
    }
    return {};
  }

  /// Prints what the servers have logged, and which of them have stopped.
  void relay_output() {
    for (ServerId id = 1; id <= kLocalServers; ++id) {
      if (!server(id)) continue;
      const std::optional<int> status = server(id)->process.poll();
      for (const std::string& line : server(id)->read_lines()) say(name(id), ": ", line);
      if (!status) continue;
      const std::string outcome = WIFSIGNALED(*status) ? concat("was killed by signal ", WTERMSIG(*status))
                                                       : concat("exited with code ", WEXITSTATUS(*status));
      say(name(id), " ", outcome, ". To restart it, press Enter or run: kill -USR1 ", ::getpid());
      server(id).reset();
    }
  }

 private:
  static std::string name(ServerId id) { return concat("Server ", id, " (", server_label(id), ")"); }
  [[nodiscard]] int peer_port(ServerId id) const { return arguments_.port + static_cast<int>(id) - 1; }
  std::unique_ptr<LocalServer>& server(ServerId id) { return servers_[id - 1]; }

  Result<void> start(ServerId id) {
    constexpr useconds_t kPollUs = 5'000;
    constexpr int kMaxPolls = 6'000;
    constexpr std::string_view kErrorPrefix = "paxoscope: ";
    std::string peers;
    for (const ServerAddress& peer : addresses())
      peers += concat(peers.empty() ? "" : ",", peer.id, "=", peer.port);
    Result<testing::Pipe> pipe = testing::Pipe::open();
    if (!pipe) return fail(concat("cannot start a server: ", std::strerror(errno)));
    const pid_t process = testing::spawn_process(
        {.arguments = {program_path().string(), "serve", "--id", std::to_string(id), "--peers", peers,
                       "--protocol", arguments_.protocol, "--data", concat(directory_, "/", id), "--explain"},
         .descriptors = {STDIN_FILENO, pipe->write_end.number(), pipe->write_end.number()},
         .lifetime = testing::Launch::Lifetime::bound});
    if (process < 0) return fail(concat("cannot start a server: ", std::strerror(errno)));
    auto child = std::make_unique<LocalServer>(process, std::move(pipe->read_end));
    std::string reason = "it did not start within 30 seconds";
    for (int polls = 0; polls < kMaxPolls; ++polls, ::usleep(kPollUs)) {
      const bool has_ended = child->process.poll().has_value();
      bool listens = false;
      for (const std::string& line : child->read_lines()) {
        if (line.starts_with(kErrorPrefix)) reason = line.substr(kErrorPrefix.size());
        if (line.starts_with(concat("server ", id, " is at "))) listens = true;
      }
      if (listens) {
        server(id) = std::move(child);
        return {};
      }
      if (has_ended) break;
    }
    return fail(concat("server ", id, " cannot start: ", reason,
                       reason.ends_with("another program") ? "; choose other ports with --port" : ""));
  }

  ClusterArguments arguments_;
  std::string directory_;
  std::array<std::unique_ptr<LocalServer>, kLocalServers> servers_;
};

/// A background job must not read the terminal, which would suspend it.
bool enter_was_pressed() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  if (::tcgetpgrp(STDIN_FILENO) != ::getpgrp() || ::poll(&input, 1, 0) <= 0) return false;
  std::array<char, 256> line{};
  return ::read(STDIN_FILENO, line.data(), line.size()) > 0;
}

}  // namespace

int run_cluster(const ClusterArguments& arguments) {
  if (const std::string error = simulator_only_error(arguments.protocol); !error.empty())
    return bad_input(error);
  std::signal(SIGPIPE, SIG_IGN);
  boost::asio::io_context context;
  boost::asio::signal_set stop_signals(context, SIGINT, SIGTERM), restart_signal(context, SIGUSR1);
  if (!ignores_hangup()) stop_signals.add(SIGHUP);
  const TemporaryDirectory directory;
  if (directory.path().empty()) return bad_input("cannot create a temporary directory; check TMPDIR");
  LocalCluster cluster(arguments, directory.path());

  // The live view has a port of its own, so that it can be reloaded whichever server is killed.
  const Result<std::filesystem::path> site = find_site();
  native::LiveSite live(site, {.servers = cluster.addresses()});
  native::Page page(context, live);
  const ServerAddress page_address{0, "127.0.0.1",
                                   static_cast<uint16_t>(arguments.port + kHttpPortOffset - 1)};
  if (const auto listening = page.listen(page_address); !listening)
    return bad_input(listening.error().text + "; choose other ports with --port");
  if (const auto started = cluster.start_stopped(); !started) return bad_input(started.error().text);
  say("Data: ", directory.path());
  say("Live view: http://", native::text_of(page_address), "/   (press Ctrl-C to stop)");
  if (!site) print_safe_line(stderr, "paxoscope: warning: the live view has no page: " + site.error().text);

  bool stopping = false, restarting = false;
  const auto await_restart = [&] {
    restart_signal.async_wait([&](boost::system::error_code, int) { restarting = true; });
  };
  stop_signals.async_wait([&](boost::system::error_code, int) { stopping = true; });
  await_restart();
  while (!stopping) {
    context.run_for(std::chrono::milliseconds(50));
    cluster.relay_output();
    if (restarting) await_restart();
    if (!std::exchange(restarting, false) && !enter_was_pressed()) continue;
    if (const auto started = cluster.start_stopped(); !started) bad_input(started.error().text);
  }
  say("Stopping the servers and deleting their data.");
  return kHeld;
}

}  // namespace paxoscope::command
