#include "process/subprocess.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <mutex>
#include <system_error>

#include "base/assert.h"

namespace paxoscope::testing {
namespace {

constexpr int kFirstPrivateDescriptor = 10;
constexpr int kCommandLimitSeconds = 600;
constexpr size_t kMaxCommandOutput = size_t{1} << 20;

// The janitor ignores the first signal, so that it can remove the directory once nobody writes to it.
constexpr const char* kJanitorScript = R"(trap '' HUP INT QUIT TERM
read -r line
kill -s TERM 0
command -p rm -rf -- "$1" || { command -p sleep 1; command -p rm -rf -- "$1"; }
kill -s KILL 0)";

// A group's leader starts its program only once the guard is in place. If this process dies first, it exits.
constexpr const char* kGatedScript = R"(read -r line <&3 && cd "$0" && exec "$@" 3<&-)";
constexpr const char* kGuardScript = "trap '' HUP INT QUIT TERM; read -r line; kill -s KILL 0";

// A signal handler reads these.
std::atomic<int> lifeline_read_end = -1, lifeline_write_end = -1;  ///< The pipe on which all guards wait.
std::atomic<pid_t> janitor_id = 0;
std::atomic<int> janitor_pipe = -1;
std::atomic<bool> processes_stopped = false;

/// Starts a process in `group`, or in a new group if that is 0.
Result<pid_t> spawn_in_group(const Launch& launch, pid_t group) {
  const pid_t id = spawn_process(launch, group);
  if (id < 0) return system_call_failure("start " + launch.arguments[0]);
  return id;
}

/// Starts the janitor unless it runs already, and returns the directory that it will remove.
Result<std::filesystem::path> janitor_directory() {
  static std::mutex mutex;
  static std::filesystem::path directory;
  const std::lock_guard lock(mutex);
  if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
  if (!directory.empty()) return directory;

  std::signal(SIGCHLD, SIG_DFL);  // If our parent ignored it, waitpid() would report no exit status.
  const char* variable = std::getenv("TMPDIR");
  const std::string parent = variable != nullptr && *variable != '\0' ? variable : "/tmp";
  std::error_code error;
  std::string path =
      (std::filesystem::absolute(parent, error) / "paxoscope-XXXXXX").lexically_normal().string();
  Result<Pipe> pipe = Pipe::open();
  if (!pipe) return tl::unexpected(pipe.error());
  Result<Pipe> lifeline = Pipe::open();
  if (!lifeline) return tl::unexpected(lifeline.error());
  if (mkdtemp(path.data()) == nullptr)
    return system_call_failure("create a temporary directory in " + parent + " (TMPDIR chooses the place)");
  const Result<pid_t> id =
      spawn_in_group({.arguments = {"/bin/sh", "-c", kJanitorScript, "paxoscope-janitor", path},
                      .descriptors = {pipe->read_end.number(), -1, -1}},
                     0);
  if (!id) {
    rmdir(path.c_str());
    return tl::unexpected(id.error());
  }
  // Both ends stay open for good. The read end prevents SIGPIPE if somebody has killed the janitor.
  static const Pipe kept = std::move(*pipe);
  static const Pipe kept_lifeline = std::move(*lifeline);
  lifeline_read_end = kept_lifeline.read_end.number();
  lifeline_write_end = kept_lifeline.write_end.number();
  janitor_pipe = kept.write_end.number();
  janitor_id = *id;
  std::atexit(stop_child_processes);
  directory = path;
  return directory;
}

}  // namespace

void stop_child_processes() {
  const int saved_errno = errno;
  processes_stopped = true;
  // This closes the write end without freeing its number, which its owner will close.
  if (const int end = lifeline_write_end.exchange(-1); end >= 0) dup2(lifeline_read_end, end);
  if (const int pipe = janitor_pipe; pipe >= 0 && write(pipe, "\n", 1) == 1) {
    while (waitpid(janitor_id, nullptr, 0) < 0 && errno == EINTR) continue;
    janitor_pipe = -1;
  }
  errno = saved_errno;
}

Result<void> check_not_stopped() {
  if (processes_stopped) return fail("The test was interrupted.");
  return {};
}

tl::unexpected<Error> system_call_failure(const std::string& action) {
  const std::string reason = std::generic_category().message(errno);
  if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
  return fail("Cannot " + action + ": " + reason + ".");
}

Descriptor::Descriptor(int descriptor) {
  if (descriptor < 0) return;
  number_ = fcntl(descriptor, F_DUPFD_CLOEXEC, kFirstPrivateDescriptor);
  const int saved_errno = errno;
  close(descriptor);
  errno = saved_errno;
}

Descriptor::~Descriptor() {
  if (number_ >= 0) close(number_);
}

Result<Pipe> Pipe::open() {
  std::array<int, 2> ends = {-1, -1};
#ifdef __linux__
  const int result = pipe2(ends.data(), O_CLOEXEC);
#else
  const int result = pipe(ends.data());
#endif
  Pipe opened{Descriptor(ends[0]), Descriptor(ends[1])};
  if (result != 0 || opened.read_end.number() < 0 || opened.write_end.number() < 0)
    return system_call_failure("create a pipe");
  return opened;
}

Result<TemporaryDirectory> TemporaryDirectory::create() {
  const Result<std::filesystem::path> parent = janitor_directory();
  if (!parent) return tl::unexpected(parent.error());
  std::string path = (*parent / "XXXXXX").string();
  if (mkdtemp(path.data()) == nullptr)
    return system_call_failure("create a directory in " + parent->string());
  return TemporaryDirectory(path);
}

TemporaryDirectory::~TemporaryDirectory() {
  std::error_code ignored;  // The janitor removes what is left.
  if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
}

Result<std::unique_ptr<Subprocess>> Subprocess::start(const Launch& launch) {
  if (auto directory = janitor_directory(); !directory) return tl::unexpected(directory.error());
  const Result<pid_t> id = spawn_in_group(launch, janitor_id);
  if (!id) return tl::unexpected(id.error());
  auto process = std::make_unique<Subprocess>(*id);
  if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
  return process;
}

Subprocess::~Subprocess() {
  signal(SIGKILL);
  wait();
}

void Subprocess::signal(int number) const {
  if (!status_) kill(id_, number);
}

int Subprocess::wait() {
  if (!status_) {
    int status = 0;
    rusage used = {};
    while (wait4(id_, &status, 0, &used) < 0 && errno == EINTR) continue;
    charge_reaped_child(used);
    status_ = status;
  }
  return *status_;
}

std::optional<int> Subprocess::poll() {
  if (int status = 0; !status_ && waitpid(id_, &status, WNOHANG) == id_) status_ = status;
  return status_;
}

std::optional<ProcessUsage> Subprocess::usage() const {
  return status_ ? std::nullopt : process_usage(id_);
}

Result<std::unique_ptr<ProcessGroup>> ProcessGroup::start(const std::filesystem::path& directory,
                                                          Launch launch) {
  PAXO_ASSERT(launch.descriptors.size() == 3);
  if (auto janitor = janitor_directory(); !janitor) return tl::unexpected(janitor.error());
  const Result<Pipe> gate = Pipe::open();
  if (!gate) return tl::unexpected(gate.error());
  launch.arguments.insert(launch.arguments.begin(), {"/bin/sh", "-c", kGatedScript, directory.string()});
  launch.descriptors.push_back(gate->read_end.number());
  const Result<pid_t> leader = spawn_in_group(launch, 0);
  if (!leader) return tl::unexpected(leader.error());
  auto group = std::make_unique<ProcessGroup>(*leader);

  const Result<pid_t> guard = spawn_in_group({.arguments = {"/bin/sh", "-c", kGuardScript, "paxoscope-guard"},
                                              .descriptors = {lifeline_read_end, -1, -1}},
                                             *leader);
  if (!guard) return tl::unexpected(guard.error());
  group->guard_.emplace(*guard);
  if (write(gate->write_end.number(), "\n", 1) != 1) return system_call_failure("write to a pipe");
  if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
  return group;
}

ProcessGroup::~ProcessGroup() {
  // The guard is reaped last, so the group's ID cannot have passed to another process.
  const std::vector<pid_t> tree = leader_.poll() ? std::vector<pid_t>() : process_tree(leader_.id());
  if (guard_) kill(-leader_.id(), SIGKILL);
  for (const pid_t id : tree) kill(id, SIGKILL);  // Some may have left the group.
}

Result<CommandOutput> run_in_directory(const std::filesystem::path& directory, Launch launch) {
  Result<Pipe> pipe = Pipe::open();
  if (!pipe) return tl::unexpected(pipe.error());
  const std::string program = launch.arguments.front();
  launch.arguments.insert(launch.arguments.begin(),
                          {"/bin/sh", "-c", R"(cd "$0" && exec "$@")", directory.string()});
  launch.descriptors = {-1, pipe->write_end.number(), pipe->write_end.number()};
  const auto process = Subprocess::start(launch);
  if (!process) return tl::unexpected(process.error());
  pipe->write_end = Descriptor();

  CommandOutput output;
  std::array<char, 4096> buffer = {};
  for (int waited_seconds = 0;;) {
    pollfd readable = {pipe->read_end.number(), POLLIN, 0};
    const int ready = poll(&readable, 1, 1000);
    if (ready == 0 && ++waited_seconds == kCommandLimitSeconds)
      return fail(program + " did not finish in ten minutes.\n" + output.text);
    if (ready <= 0) continue;
    const ssize_t size = read(readable.fd, buffer.data(), buffer.size());
    if (size == 0 || (size < 0 && errno != EINTR)) break;
    if (size > 0 && output.text.size() < kMaxCommandOutput)
      output.text.append(buffer.data(), static_cast<size_t>(size));
  }
  output.succeeded = (*process)->wait() == 0;
  if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
  return output;
}

}  // namespace paxoscope::testing
