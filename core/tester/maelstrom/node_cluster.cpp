#include "maelstrom/node_cluster.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "maelstrom/node_json.h"

namespace paxoscope::testing {
namespace {

constexpr TimeUs kInitLimitUs = 10'000'000, kUnreadLimitUs = 10'000'000;
constexpr TimeUs kCheckIntervalUs = 1'000'000;
constexpr uint64_t kMaxRunOutputBytes = uint64_t{256} << 20;
// A traceback may arrive in pieces, so a node that has crashed runs on for a moment.
constexpr TimeUs kTracebackWaitUs = 100'000;
constexpr int kMaxTracebackSteps = 1000;

std::string signal_text(int number) {
  const char* meaning = number == SIGSEGV   ? "segmentation fault"
                        : number == SIGBUS  ? "bus error"
                        : number == SIGABRT ? "aborted"
                        : number == SIGFPE  ? "arithmetic error"
                        : number == SIGILL  ? "illegal instruction"
                                            : "killed";
  return concat(meaning, " (signal ", number, ")");
}

}  // namespace

Result<std::unique_ptr<NodeCluster>> NodeCluster::create(const NodeCommand& command,
                                                         const ClusterOptions& options,
                                                         std::unique_ptr<NodeRunner> runner) {
  PAXO_ASSERT(options.servers >= 1 && options.servers <= kMaxServers);
  Result<TemporaryDirectory> directory = TemporaryDirectory::create();
  if (!directory) return tl::unexpected(directory.error());
  auto cluster = std::make_unique<NodeCluster>(options, std::move(*directory), std::move(runner));
  for (ServerId server = 1; server <= options.servers; ++server) {
    Result<NodeLaunch> launch = command.set_up(cluster->directory_.path() / node_name(server));
    if (!launch) return tl::unexpected(launch.error());
    cluster->nodes_[server].launch = std::move(*launch);
  }
  return cluster;
}

NodeCluster::NodeCluster(const ClusterOptions& options, TemporaryDirectory directory,
                         std::unique_ptr<NodeRunner> runner)
    : servers_(options.servers),
      init_delay_us_(options.init_delay_us),
      directory_(std::move(directory)),
      runner_(std::move(runner)),
      nodes_(servers_ + 1),
      router_(servers_),
      errors_(servers_) {}

void NodeCluster::start(ServerId server) {
  Node& node = nodes_[server];
  PAXO_ASSERT(!node.process.runs);
  if (start_error_) return;
  if (const Result<void> started = runner_->start(server, node.launch); !started) {
    start_error_ = started.error();
    return;
  }
  node.process = {.runs = true, .init_due_us = now_us_ + (node.has_started ? 0 : init_delay_us_)};
  node.has_started = true;
}

void NodeCluster::crash(ServerId server) {
  runner_->kill(server);
  nodes_[server].process = {};
  router_.forget_conversations(server);
  errors_.reset(server);
}

void NodeCluster::deliver(MessageId message) {
  deliver_copy(message);
  router_.forget(message);
}

void NodeCluster::propose(ServerId server, int64_t command) {
  request({.id = command, .client = server, .server = server, .kind = OperationKind::write});
}

void NodeCluster::send(const MessageRouter::Delivery& delivery) {
  if (std::optional<std::string>& held = nodes_[delivery.to].process.held_input)
    held->append(delivery.line);
  else
    write(delivery.to, delivery.line);
}

void NodeCluster::write(ServerId server, std::string_view bytes) {
  nodes_[server].process.written_bytes += bytes.size();
  runner_->write(server, bytes);
}

TimeUs NodeCluster::send_due_inits(TimeUs latest_us) {
  for (ServerId server = 1; server <= servers_; ++server) {
    Process& process = nodes_[server].process;
    if (!process.init_due_us) continue;
    if (*process.init_due_us > now_us_) {
      latest_us = std::min(latest_us, *process.init_due_us);
      continue;
    }
    process.init_due_us.reset();
    process.init_sent_us = process.reading_us = fair_time_us();
    write(server, router_.init(server).line);
  }
  return latest_us;
}

Result<TimeUs> NodeCluster::run_until(TimeUs deadline_us, Transcript& transcript) {
  if (ended_) return fail("The run cannot continue, because a node has failed.");
  if (start_error_) return tl::unexpected(*start_error_);
  deadline_us = std::max(deadline_us, now_us_);
  for (bool has_sent = false;;) {
    std::optional<Ending> ending = now_us_ >= next_check_us_ ? find_unresponsive_node() : std::nullopt;
    if (!ending) {
      Result<std::optional<Ending>> stepped =
          step(send_due_inits(std::min(deadline_us, next_check_us_)), transcript, has_sent);
      if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
      if (!stepped) return tl::unexpected(stepped.error());
      ending = std::move(*stepped);
    }
    if (ending) {
      ended_ = true;
      errors_.end_line(ending->server, now_us_, transcript.events);
      transcript.events.push_back({.type = EventType::aborted,
                                   .time_us = now_us_,
                                   .server = ending->server,
                                   .abort = std::make_shared<const Abort>(std::move(ending->abort))});
    }
    if (ended_ || has_sent || now_us_ >= deadline_us) return now_us_;
  }
}

Result<std::optional<NodeCluster::Ending>> NodeCluster::step(TimeUs deadline_us, Transcript& transcript,
                                                             bool& has_sent) {
  std::vector<NodeOutput> outputs;
  const Result<TimeUs> reached = runner_->run_until(deadline_us, outputs);
  if (!reached) return tl::unexpected(reached.error());
  PAXO_ASSERT(*reached >= now_us_ && *reached <= deadline_us);
  now_us_ = *reached;
  for (const NodeOutput& output : outputs) {
    const ServerId server = output.server;
    output_bytes_ += output.standard_output.size() + output.standard_error.size();
    const uint64_t traceback_line = errors_.tracebacks(server).last_traceback_line();
    std::optional<Abort> abort = errors_.add(server, now_us_, output.standard_error, transcript.events);
    if (!abort) abort = read_messages(output, transcript, has_sent);
    if (!abort && output_bytes_ > kMaxRunOutputBytes)
      abort = Abort{Abort::Kind::output_limit, "the limit is 256 MB"};
    if (abort) return Ending{server, std::move(*abort)};
    if (output.end) {
      errors_.end_line(server, now_us_, transcript.events);
      return explain_end(server, *output.end).map([server](Abort end) {
        return std::optional(Ending{server, std::move(end)});
      });
    }
    if (Process& process = nodes_[server].process;
        errors_.tracebacks(server).last_traceback_line() != traceback_line)
      process.read_bytes_at_traceback = process.written_bytes - runner_->backlog(server);
    if (errors_.tracebacks(server).shows_crash()) {
      const Abort first = *errors_.tracebacks(server).describe();
      if (auto rest = read_rest_of_traceback(server, transcript); !rest) return tl::unexpected(rest.error());
      return Ending{server, errors_.tracebacks(server).describe().value_or(first)};
    }
  }
  return std::nullopt;
}

std::optional<Abort> NodeCluster::read_messages(const NodeOutput& output, Transcript& transcript,
                                                bool& has_sent) {
  Process& process = nodes_[output.server].process;
  process.output.append(output.standard_output);
  while (const std::optional<std::string_view> line = process.output.next_line()) {
    MessageRouter::Reading reading = router_.read_line(output.server, *line, now_us_, transcript);
    if (reading.abort) return std::move(reading.abort);
    if (!reading.remark.empty()) errors_.remark(output.server, now_us_, reading.remark, transcript.events);
    has_sent = has_sent || reading.is_message;
    if (process.init_due_us) continue;
    process.initialized = process.initialized || reading.is_init_reply;
    if (process.held_input && (reading.is_init_reply || reading.is_message))
      write(output.server, *std::exchange(process.held_input, std::nullopt));
  }
  if (process.output.has_overflowed()) return line_too_long("standard output");
  return std::nullopt;
}

// The run is over, so what the nodes do meanwhile is no part of it.
Result<void> NodeCluster::read_rest_of_traceback(ServerId server, Transcript& transcript) {
  for (ServerId other = 1; other <= servers_; ++other)
    if (other != server) runner_->kill(other);
  runner_->measure_lag();
  const TimeUs end_us = fair_time_us() + kTracebackWaitUs;
  TimeUs runner_us = now_us_;
  for (int i = 0; i < kMaxTracebackSteps && runner_us < end_us + lag_us(); ++i) {
    std::vector<NodeOutput> outputs;
    const Result<TimeUs> reached = runner_->run_until(end_us + lag_us(), outputs);
    if (!reached) return tl::unexpected(reached.error());
    runner_us = *reached;
    if (outputs.empty()) runner_->measure_lag();
    for (const NodeOutput& output : outputs)
      if (errors_.add(server, now_us_, output.standard_error, transcript.events) || output.end) return {};
  }
  return {};
}

Result<Abort> NodeCluster::explain_end(ServerId server, const NodeEnd& end) const {
  const TracebackReader& tracebacks = errors_.tracebacks(server);
  if (tracebacks.shows_crash()) return *tracebacks.describe();
  if (end.kind == NodeEnd::Kind::endless_loop) return Abort{Abort::Kind::endless_loop, end.text};
  if (end.kind == NodeEnd::Kind::memory_limit) return Abort{Abort::Kind::memory_limit, end.text};
  if (end.kind == NodeEnd::Kind::signal && end.number == SIGKILL)
    return fail(concat(node_name(server), " was killed by signal 9. The machine may be short of memory."));
  if (const std::optional<Abort> crash = tracebacks.describe(); crash && end.number != 0) return *crash;

  const std::string print = errors_.last_words(server);
  const std::string after = print.empty() ? "" : concat(", after printing \"", print, "\"");
  if (end.kind == NodeEnd::Kind::signal) return Abort{Abort::Kind::panic, signal_text(end.number) + after};
  return Abort{Abort::Kind::exit, concat("exit status ", end.number, after)};
}

std::optional<NodeCluster::Ending> NodeCluster::find_unresponsive_node() {
  next_check_us_ = now_us_ + kCheckIntervalUs;
  const TimeUs fair_us = fair_time_us();
  for (ServerId server = 1; server <= servers_; ++server) {
    Process& process = nodes_[server].process;
    if (!process.runs || process.init_due_us) continue;
    const size_t unread = runner_->backlog(server);
    const uint64_t read_bytes = process.written_bytes - unread;
    if (unread == 0 || read_bytes != process.read_bytes) process.reading_us = fair_us;
    process.read_bytes = read_bytes;

    const char* problem = nullptr;
    if (!process.initialized && fair_us - process.init_sent_us >= kInitLimitUs)
      problem = read_bytes == 0                 ? "did not read init from its standard input within 10 s"
                : process.output.rest().empty() ? "did not answer init within 10 s. Reply with init_ok, and "
                                                  "flush standard output after each message"
                                                : "did not answer init within 10 s. Its output does not end "
                                                  "with a line break, which every message needs";
    else if (fair_us - process.reading_us >= kUnreadLimitUs)
      problem =
          "has not read its standard input for 10 s. The thread that reads messages may have ended, or may "
          "be "
          "waiting for a lock or for a reply";
    if (problem == nullptr) continue;
    // A main thread that has read nothing since its traceback did not survive the exception.
    if (std::optional<Abort> crash = errors_.tracebacks(server).describe_main_thread_error();
        crash && read_bytes == process.read_bytes_at_traceback)
      return Ending{server, std::move(*crash)};
    return Ending{server, {Abort::Kind::protocol_error, problem}};
  }
  return std::nullopt;
}

}  // namespace paxoscope::testing
