#include "go/adapter_process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

namespace paxoscope::testing {
namespace {

// A stack dump may take this much processor time, or be blocked for this long. Waiting for a processor does
// not count.
constexpr int64_t kMaxStackDumpMs = 10'000;
constexpr auto kStackDumpDeadline = std::chrono::minutes(10);
constexpr size_t kOutputReadSize = size_t{64} << 10;
constexpr int kMaxOutputReads =
    16;  // Enough for any pipe's buffer. A flood must not keep the limits from being checked.

std::vector<std::string> adapter_environment(bool exact) {
  // The settings make math/rand behave alike whatever go.mod says, and keep the runtime from reading the
  // adapter's owners as profiler labels.
  return {"GOMAXPROCS=1", "GOTRACEBACK=single", "GOMEMLIMIT=off", exact ? "GOGC=off" : "GOGC=400",
          "GODEBUG=randautoseed=1,randseednop=0,tracebacklabels=0"};
}

}  // namespace

Result<std::unique_ptr<AdapterProcess>> AdapterProcess::start(const GoBinary& binary,
                                                              const ClusterOptions& options) {
  Result<TemporaryDirectory> directory = TemporaryDirectory::create();
  if (!directory) return tl::unexpected(directory.error());
  auto adapter = std::make_unique<AdapterProcess>(std::move(*directory));

  // The file is sparse, and only the pages that are used take memory.
  const std::filesystem::path path = adapter->directory_.path() / "shared";
  const Descriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (file.number() < 0 || unlink(path.c_str()) != 0 || ftruncate(file.number(), adapter::kMemorySize) != 0)
    return system_call_failure("create " + path.string());
  void* memory = mmap(nullptr, adapter::kMemorySize, PROT_READ | PROT_WRITE, MAP_SHARED, file.number(), 0);
  if (memory == MAP_FAILED)
    return system_call_failure("map " + path.string());  // NOLINT(performance-no-int-to-ptr)
  posix_madvise(memory, adapter::kMemorySize,
                POSIX_MADV_RANDOM);  // Reading ahead would fill megabytes with zeros.
  adapter->memory_ = memory;
  volatile adapter::Header& header = adapter->header();
  header.servers = options.servers;
  header.seed = options.seed;
  header.snapshot_every = options.snapshot_every;
  header.service_delay_us = static_cast<uint64_t>(options.service_delay_us);
  header.first_command = kFirstCommand;
  header.command_count = kMaxCommands;

  Result<Pipe> requests = Pipe::open(), responses = Pipe::open(), output = Pipe::open();
  for (const Result<Pipe>* pipe : {&requests, &responses, &output})
    if (!*pipe) return tl::unexpected(pipe->error());
  fcntl(output->read_end.number(), F_SETFL, O_NONBLOCK);
  auto process = Subprocess::start(
      {.arguments = {binary.executable.string(), adapter->directory_.path().string()},
       .environment = adapter_environment(binary.exact),
       .descriptors = {-1, output->write_end.number(), output->write_end.number(),
                       requests->read_end.number(), responses->write_end.number(), file.number()}});
  if (!process) return tl::unexpected(process.error());
  adapter->process_ = std::move(*process);
  adapter->requests_ = std::move(*requests);
  adapter->responses_ = std::move(responses->read_end);
  adapter->output_ = std::move(output->read_end);
  return adapter;
}

AdapterProcess::~AdapterProcess() {
  process_.reset();
  if (memory_ != nullptr) munmap(memory_, adapter::kMemorySize);
}

Result<void> AdapterProcess::request(std::string_view inputs, TimeUs deadline_us) {
  if (inputs.size() > adapter::kOutputOffset - adapter::kInputOffset)
    return fail("Too many messages are due at one instant.");
  std::copy(inputs.begin(), inputs.end(), static_cast<char*>(memory_) + adapter::kInputOffset);
  header().input_size = inputs.size();
  header().deadline_us = deadline_us;
  resume();
  return {};
}

void AdapterProcess::resume() {
  while (write(requests_.write_end.number(), "", 1) < 0 && errno == EINTR) continue;
}

AdapterProcess::Status AdapterProcess::wait(const OutputHandler& output) {
  std::array<pollfd, 2> pipes = {{{responses_.number(), POLLIN, 0}, {output_.number(), POLLIN, 0}}};
  if (poll(pipes.data(), pipes.size(), Watchdog::kIntervalMs) <= 0) return Status::working;
  if (pipes[1].revents != 0 && !read_output(output)) output_ = Descriptor();
  if (pipes[0].revents == 0) return Status::working;
  adapter::Response response = adapter::Response::done;
  const ssize_t size = read(responses_.number(), &response, 1);
  if (size < 0 && errno == EINTR) return Status::working;
  if (size != 1) {
    process_->signal(SIGKILL);  // It has closed the pipe. An exit that is under way keeps its status.
    process_->wait();
    read_output(output);
    return Status::ended;
  }
  if (response == adapter::Response::more) return Status::more;
  watchdog_.end_step();
  return Status::done;
}

bool AdapterProcess::read_output(const OutputHandler& output) {
  std::string buffer(kOutputReadSize, '\0');
  for (int i = 0; i < kMaxOutputReads; ++i) {
    const ssize_t size = read(output_.number(), buffer.data(), buffer.size());
    if (size <= 0) return size < 0 && (errno == EAGAIN || errno == EINTR);
    output(std::string_view(buffer).substr(0, static_cast<size_t>(size)));
  }
  return true;
}

std::optional<Abort> AdapterProcess::exceeded_limit() {
  const auto now = std::chrono::steady_clock::now();
  if (now - last_check_ < std::chrono::milliseconds(Watchdog::kIntervalMs)) return std::nullopt;
  last_check_ = now;
  return watchdog_.check(*process_, now_us());
}

void AdapterProcess::dump_stacks_and_end(const OutputHandler& output) {
  // Go prints the stack of a running goroutine reliably only on that goroutine's own thread.
  if (!signal_busiest_thread(process_->id(), SIGQUIT)) process_->signal(SIGQUIT);
  const auto processor_ms = [this] {
    const ProcessUsage usage = process_->usage().value_or(ProcessUsage{});
    return usage.user_ms + usage.system_ms;
  };
  const int64_t start_ms = processor_ms();
  auto previous = std::chrono::steady_clock::now();
  const auto deadline = previous + kStackDumpDeadline;
  std::chrono::duration<double, std::milli> blocked(0);
  while (processor_ms() - start_ms < kMaxStackDumpMs && blocked.count() < kMaxStackDumpMs &&
         previous < deadline) {
    const bool ready = has_ready_thread(process_->id());
    if (wait(output) == Status::ended) return;
    const auto now = std::chrono::steady_clock::now();
    // This thread may have been starved too, so one wait counts for no more than its timeout.
    if (!ready)
      blocked +=
          std::min<decltype(blocked)>(now - previous, std::chrono::milliseconds(Watchdog::kIntervalMs));
    previous = now;
  }
  process_->signal(SIGKILL);
  process_->wait();
}

std::string_view AdapterProcess::take_records() {
  const size_t size =
      std::min<size_t>(uint64_t{header().output_size}, adapter::kMemorySize - adapter::kOutputOffset);
  header().output_size = 0;
  return {static_cast<const char*>(memory_) + adapter::kOutputOffset, size};
}

}  // namespace paxoscope::testing
