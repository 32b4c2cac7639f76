#include "maelstrom/node_program.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>

#include "base/text.h"
#include "fuzzing/ordered_jobs.h"
#include "maelstrom/node_cluster.h"
#include "maelstrom/node_command.h"
#include "maelstrom/real_time_runner.h"
#include "supervisor/virtual_time.h"

namespace paxoscope::testing {
namespace {

constexpr uint32_t kProbeServers = 3;
constexpr size_t kMaxProbeMessages = 500;
constexpr TimeUs kProbeStepUs = 10'000, kProbeWriteIntervalUs = 1'000'000;
constexpr TimeUs kVirtualProbeUs = 5'000'000;  // Long enough for most programs to elect a leader.
constexpr TimeUs kRealProbeUs = 400'000;
constexpr TimeUs kRealHangProbeUs = 6'000'000;  // Long enough to notice an endless loop in real time.
constexpr uint32_t kMaxRealTimeJobs = 32, kMaxRealTimeJobsPerCore = 8;

/// How a short run without faults has ended.
struct Probe {
  std::optional<Abort> abort = {};
  TimeUs end_us = 0;
  bool started = true;              ///< False: the abort concerns a node that had not answered `init`.
  std::string inexact_reason = {};  ///< As NodeRunner::inexact_reason().

  [[nodiscard]] bool hangs() const { return abort && abort->kind == Abort::Kind::endless_loop; }
};

/// Runs the nodes for `length_us` after they have all answered `init`, with a write for each every second.
Result<Probe> run_probe(NodeCluster& cluster, TimeUs length_us) {
  Transcript transcript{.servers = kProbeServers};
  for (ServerId server = 1; server <= kProbeServers; ++server) cluster.start(server);
  MessageId delivered = 0;
  int64_t next_command = kFirstCommand;
  TimeUs now_us = 0, started_us = 0, next_write_us = kProbeWriteIntervalUs;
  while (now_us - cluster.lag_us() < started_us + length_us && delivered < kMaxProbeMessages) {
    const TimeUs step_end_us = now_us + kProbeStepUs;
    while (now_us < step_end_us && transcript.messages.size() < delivered + kMaxProbeMessages) {
      const Result<TimeUs> reached = cluster.run_until(step_end_us, transcript);
      if (!reached) return tl::unexpected(reached.error());
      now_us = *reached;
      if (!transcript.events.empty() && transcript.events.back().type == EventType::aborted) {
        const Event& end = transcript.events.back();
        return Probe{*end.abort, now_us, cluster.has_answered_init(end.server)};
      }
    }
    while (delivered < transcript.messages.size()) cluster.deliver(++delivered);
    for (ServerId server = 1; server <= kProbeServers; ++server) {
      if (!cluster.has_answered_init(server)) started_us = now_us;
      if (now_us >= next_write_us) cluster.propose(server, next_command++);
    }
    if (now_us >= next_write_us) next_write_us += kProbeWriteIntervalUs;
  }
  return Probe{.end_us = now_us};
}

Result<std::unique_ptr<NodeCluster>> make_virtual_cluster(const NodeCommand& command,
                                                          const ClusterOptions& options) {
  Result<std::unique_ptr<NodeRunner>> runner = make_virtual_runner(options.servers, options.seed);
  if (!runner) return tl::unexpected(runner.error());
  return NodeCluster::create(command, options, std::move(*runner));
}

Result<Probe> probe_virtual_time(const NodeCommand& command) {
  if (std::string reason = check_virtual_time(); !reason.empty()) return fail(std::move(reason));
  const auto cluster = make_virtual_cluster(command, {.servers = kProbeServers});
  if (!cluster) return tl::unexpected(cluster.error());
  Result<Probe> probe = run_probe(**cluster, kVirtualProbeUs);
  if (probe) probe->inexact_reason = (*cluster)->inexact_reason();
  return probe;
}

/// Returns how many runs of five servers fit into half of the processors and a quarter of the memory.
uint32_t real_time_jobs(const RealTimeRunner::Load& load, TimeUs length_us) {
  constexpr int64_t kServers = 5, kTypicalRunMs = 10'000;
  const int64_t cores = available_cores();
  const int64_t run_ms =
      (load.start_ms + load.running_ms * kTypicalRunMs * 1000 / std::max(length_us, kRealProbeUs)) *
      kServers / kProbeServers;
  const int64_t run_bytes = static_cast<int64_t>(load.resident_bytes) * kServers / kProbeServers;
  const int64_t memory_bytes = int64_t{sysconf(_SC_PHYS_PAGES)} * sysconf(_SC_PAGESIZE);
  const int64_t jobs = std::min({cores * kTypicalRunMs / 2 / (run_ms + 1), memory_bytes / 4 / (run_bytes + 1),
                                 cores * kMaxRealTimeJobsPerCore, int64_t{kMaxRealTimeJobs}});
  return static_cast<uint32_t>(std::max<int64_t>(jobs, 1));
}

Result<Probe> probe_real_time(const NodeCommand& command, TimeUs length_us, uint32_t& jobs) {
  auto owned_runner = std::make_unique<RealTimeRunner>(kProbeServers);
  const RealTimeRunner& runner = *owned_runner;
  const auto cluster = NodeCluster::create(command, {.servers = kProbeServers}, std::move(owned_runner));
  if (!cluster) return tl::unexpected(cluster.error());
  Result<Probe> probe = run_probe(**cluster, length_us);
  // If the program fails at once, the first seed will show that, and others would only slow it down.
  if (probe) jobs = probe->abort ? 1 : real_time_jobs(runner.load(), probe->end_us);
  return probe;
}

/// Whether the program cannot be tested at all. Bad output is a failure of the first seed instead.
bool cannot_start(const Probe& probe) {
  return !probe.started && probe.abort->kind != Abort::Kind::stray_output &&
         probe.abort->kind != Abort::Kind::output_limit;
}

std::string describe_failed_start(const NodeProgram& program, const Abort& abort) {
  using Kind = Abort::Kind;
  if (const std::optional<std::string>& script = program.prepared->missing_script();
      script && (abort.kind == Kind::exit || abort.kind == Kind::panic))
    return concat("Cannot start ", *script, ": there is no such file",
                  script->starts_with('/') ? "" : " in " + program.directory, ".");
  if (abort.kind == Kind::protocol_error) return concat(program.name, " ", abort.text, ".");
  const char* what = abort.kind == Kind::panic          ? " crashed"
                     : abort.kind == Kind::exit         ? " ended"
                     : abort.kind == Kind::endless_loop ? " kept running, probably in an endless loop,"
                                                        : " used too much memory";
  return concat(program.name, what, " before it answered init: ", abort.text,
                abort.location.empty() ? "" : concat(" (", abort.location, ")"), ".");
}

std::string fallback_reason(const Result<Probe>& probe) {
  if (!probe) return probe.error().text;
  if (probe->hangs())
    return "The program works in real time but not in virtual time, because it keeps running without a "
           "system call "
           "that waits.";
  return concat("The program starts in real time but not in virtual time (",
                probe->abort->text.substr(0, probe->abort->text.find(". ")), ").");
}

Result<void> choose_time(NodeProgram& program, bool real_time) {
  const Result<Probe> in_virtual_time =
      real_time ? fail("--real-time was given.") : probe_virtual_time(*program.prepared);
  if (auto running = check_not_stopped(); !running) return running;
  const bool hangs = in_virtual_time && in_virtual_time->hangs();
  program.virtual_time = in_virtual_time && !hangs && !cannot_start(*in_virtual_time);
  if (!program.virtual_time) {
    const Result<Probe> in_real_time =
        probe_real_time(*program.prepared, hangs ? in_virtual_time->end_us + kRealHangProbeUs : kRealProbeUs,
                        program.suggested_jobs);
    if (!in_real_time) return tl::unexpected(in_real_time.error());
    if (cannot_start(*in_real_time)) return fail(describe_failed_start(program, *in_real_time->abort));
    program.virtual_time = hangs && in_real_time->hangs();
  }
  if (program.virtual_time) program.suggested_jobs = available_cores();
  program.inexact_reason =
      program.virtual_time ? in_virtual_time->inexact_reason : fallback_reason(in_virtual_time);
  program.exact = program.inexact_reason.empty();
  return {};
}

}  // namespace

Result<NodeProgram> prepare_node_program(const NodeProgramOptions& options) {
  std::error_code error;
  const std::filesystem::path directory =
      std::filesystem::canonical(options.directory.empty() ? "." : options.directory, error);
  if (error)
    return fail(concat("Cannot use the directory ", options.directory.empty() ? "." : options.directory, ": ",
                       error.message(), "."));
  Result<NodeCommand> command = NodeCommand::prepare(options.command, directory);
  if (!command) return tl::unexpected(command.error());
  NodeProgram program{.command = options.command,
                      .directory = directory.string(),
                      .name = command->name(),
                      .restarts = options.restarts,
                      .prepared = std::make_shared<const NodeCommand>(std::move(*command))};
  if (auto chosen = choose_time(program, options.real_time); !chosen) return tl::unexpected(chosen.error());
  return program;
}

ClusterFactory node_cluster_factory(const NodeProgram& program) {
  return [command = program.prepared, virtual_time = program.virtual_time](
             const ClusterOptions& options) -> Result<std::unique_ptr<Cluster>> {
    if (virtual_time) return make_virtual_cluster(*command, options);
    return NodeCluster::create(*command, options, std::make_unique<RealTimeRunner>(options.servers));
  };
}

}  // namespace paxoscope::testing
