#include <algorithm>
#include <atomic>
#include <chrono>
#include <cmath>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <set>
#include <utility>

#include "base/hash.h"
#include "base/json_writer.h"
#include "base/quantity.h"
#include "fuzzing/ordered_jobs.h"
#include "node/platform/output_file.h"
#include "node_simulation/workload/case_file.h"
#include "node_simulation/workload/case_shrinker.h"
#include "protocols.h"
#include "ui/cli/command.h"
#include "ui/cli/reports/status_line.h"

namespace paxoscope::command {

namespace {

namespace workload = native::sim::workload;

std::atomic<bool> server_fuzz_interrupted = false;

bool is_stall(const workload::Failure& failure) {
  return failure.check == workload::Check::progress;
}

/// The sum of the runs so far.
class ServerFuzzTotals {
 public:
  void add(const workload::CaseResult& result) {
    ++seeds;
    if (result.failure) ++(is_stall(*result.failure) ? stalls : violations);
    undecided_ += result.undecided ? 1 : 0;
    simulated_us_ += result.simulated_us;
    hasher_.add(result.hash);
    if (counters_.empty()) {
      counters_ = result.counters;
      return;
    }
    for (size_t i = 0; i < counters_.size(); ++i) counters_[i].count += result.counters[i].count;
  }

  [[nodiscard]] int64_t seeds_per_minute() const {
    return std::llround(60 * static_cast<double>(seeds) / real_s());
  }

  void print() const {
    say(quantity(seeds, "seed"), server_fuzz_interrupted ? ", interrupted: " : ": ",
        quantity(violations, "violation"), ", ", quantity(stalls, "stall"), "; hash ",
        hex16(hasher_.value()));
    say(simulated_us_ / 1'000'000, " simulated seconds, ", seeds_per_minute(), " seeds a minute");
    if (undecided_ != 0) say("The search for a linearization gave up in ", quantity(undecided_, "run"), ".");
    size_t unreached = 0;
    for (const native::sim::Counter& counter : counters_) {
      std::printf("  %-44s %s\n", counter.name.c_str(), concat(counter.count).c_str());
      unreached += counter.count == 0 ? 1 : 0;
    }
    if (!counters_.empty())
      say("Reached ", counters_.size() - unreached, " of ", counters_.size(), " paths.");
  }

  [[nodiscard]] Json json() const {
    Json paths = Json::object();
    for (const native::sim::Counter& counter : counters_) paths[counter.name] = counter.count;
    return {{"seeds", seeds},
            {"violations", violations},
            {"stalls", stalls},
            {"hash", hex16(hasher_.value())},
            {"simulated_s", static_cast<double>(simulated_us_) / 1e6},
            {"real_s", real_s()},
            {"seeds_per_minute", seeds_per_minute()},
            {"undecided_histories", undecided_},
            {"interrupted", server_fuzz_interrupted.load()},
            {"paths", paths}};
  }

  uint64_t seeds = 0, violations = 0, stalls = 0;

 private:
  [[nodiscard]] double real_s() const {
    return std::max(std::chrono::duration<double>(std::chrono::steady_clock::now() - start_).count(), 1e-3);
  }

  uint64_t undecided_ = 0;
  TimeUs simulated_us_ = 0;
  Hasher hasher_;
  std::vector<native::sim::Counter> counters_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

/// The files that describe one run.
struct ServerCaseFiles {
  std::string saved_case = {}, trace = {}, log = {};
};

Result<workload::ServerCase> read_case_file(const std::string& path) {
  std::error_code ignored;
  std::ifstream file(path, std::ios::binary);
  if (!file || std::filesystem::is_directory(path, ignored)) return fail(concat("cannot read ", path));
  std::string text(workload::kMaxCaseFileBytes + 1, '\0');
  text.resize(file.read(text.data(), static_cast<std::streamsize>(text.size())).gcount());
  Result<workload::ServerCase> read = workload::read_server_case(text, server_protocols());
  if (!read) return fail(concat(path, ": ", read.error().text));
  return read;
}

class ServerFuzzer {
 public:
  explicit ServerFuzzer(const FuzzArguments& arguments) : arguments_(arguments) {}

  /// The protocols take turns, seed by seed.
  int run(const std::vector<const Protocol<Payload>*>& protocols) {
    std::signal(SIGINT, [](int) { server_fuzz_interrupted = true; });
    const auto draw = [&](uint64_t index) {
      const uint64_t seed = arguments_.first_seed + index;
      return workload::draw_server_case(*protocols[seed % protocols.size()], seed);
    };
    OrderedJobs<workload::CaseResult> runs(arguments_.seeds, arguments_.jobs, [&](uint64_t index) {
      return workload::play_server_case(draw(index));
    });
    for (uint64_t index = 0; index < arguments_.seeds && !server_fuzz_interrupted; ++index) {
      const workload::CaseResult result = runs.next();
      totals_.add(result);
      if (progress_.is_due())
        progress_.show(concat(totals_.seeds, " of ", arguments_.seeds, " seeds, ", totals_.seeds_per_minute(),
                              " a minute, ", totals_.violations, " violations, ", totals_.stalls, " stalls"));
      if (result.undecided && !result.failure) report_inconclusive(draw(index), result);
      if (!is_reported(result)) continue;
      if (const Result<void> reported = report(draw(index), result); !reported)
        return bad_input(reported.error().text);
      if (!arguments_.keep_going) break;
    }
    progress_.clear();
    if (arguments_.json) {
      Json summary = totals_.json();
      summary["target"] = "server";
      summary["first_seed"] = concat(arguments_.first_seed);
      for (const Protocol<Payload>* protocol : protocols) summary["protocols"].push_back(protocol->info().id);
      say(json_line(summary));
    } else {
      totals_.print();
    }
    return totals_.violations != 0 || (totals_.stalls != 0 && !arguments_.violations_only) ? kNotHeld : kHeld;
  }

  /// Writes the trace and the log even if the case passes, so that a fix can be inspected.
  int replay(const std::string& path) {
    const Result<workload::ServerCase> saved = read_case_file(path);
    if (!saved) return bad_input(saved.error().text);
    ServerCaseFiles files = files_for(*saved);
    files.saved_case = path;
    const Result<workload::CaseResult> result = record(*saved, files);
    if (!result) return bad_input(result.error().text);
    if (arguments_.json) {
      Json json = run_json(*saved, *result);
      json["hash"] = hex16(result->hash);
      add_files(json, *saved, files);
      say(json_line(json));
    } else {
      say(run_text(*saved, *result));
      say("  hash ", hex16(result->hash));
      say("  trace: ", files.trace);
      say("  log: ", files.log);
    }
    return is_reported(*result) ? kNotHeld : kHeld;
  }

 private:
  [[nodiscard]] bool is_reported(const workload::CaseResult& result) const {
    return result.failure && !(arguments_.violations_only && is_stall(*result.failure));
  }

  [[nodiscard]] ServerCaseFiles files_for(const workload::ServerCase& played) const {
    const std::string name = concat("server-", played.protocol->info().id, "-", played.seed);
    const std::string stem = (std::filesystem::path(arguments_.out) / name).string();
    return {stem + ".toml", stem + ".jsonl", stem + ".log"};
  }

  static std::string replay_command(const ServerCaseFiles& files) {
    return concat("paxoscope fuzz --target server --replay ", files.saved_case);
  }

  static Result<workload::CaseResult> record(const workload::ServerCase& played,
                                             const ServerCaseFiles& files) {
    const auto claim = [&](const std::string& path, native::OutputKind kind) {
      return native::OutputFile::claim("--out", path, kind, {files.saved_case},
                                       native::OutputFile::Directory::create);
    };
    const Result<native::OutputFile> trace = claim(files.trace, native::OutputKind::test_trace);
    const Result<native::OutputFile> log = claim(files.log, native::OutputKind::server_log);
    if (!trace || !log) return tl::unexpected<Error>(trace ? log.error() : trace.error());
    const workload::CaseRecording recording = workload::record_server_case(played, replay_command(files));
    return trace->write(recording.trace).and_then([&] { return log->write(recording.log); }).map([&] {
      return recording.result;
    });
  }

  void report_inconclusive(const workload::ServerCase& drawn, const workload::CaseResult& result) {
    progress_.clear();
    arguments_.json ? say(json_line(run_json(drawn, result))) : say(run_text(drawn, result));
  }

  /// Prints a failure. The first one of each check is also minimized and saved.
  Result<void> report(const workload::ServerCase& drawn, const workload::CaseResult& failed) {
    const workload::Failure& failure = *failed.failure;
    Json json = run_json(drawn, failed);
    progress_.clear();
    if (!arguments_.json) say(run_text(drawn, failed));
    if (minimized_.insert(failure.check).second) {
      progress_.show("shrinking…");
      const workload::ServerCase smallest = workload::shrink_server_case(
          drawn, failure.check, {.cancelled = [] { return server_fuzz_interrupted.load(); }});
      progress_.clear();
      const ServerCaseFiles files = files_for(smallest);
      const Result<workload::CaseResult> result =
          native::save_output("--out", files.saved_case, native::OutputKind::server_case,
                              workload::write_server_case(smallest))
              .and_then([&] { return record(smallest, files); });
      if (!result) return fail(result.error().text);
      add_files(json, smallest, files);
      if (!arguments_.json) print_minimized(smallest, *result, files);
    }
    if (arguments_.json) say(json_line(json));
    return {};
  }

  static void print_minimized(const workload::ServerCase& smallest, const workload::CaseResult& result,
                              const ServerCaseFiles& files) {
    say("  shrunk to ", quantity(smallest.servers.size(), "server"), ", ",
        quantity(smallest.requests.size(), "request"), ", ", quantity(smallest.tasks.size(), "operator task"),
        " and ", quantity(smallest.faults.size(), "fault"), result.failure ? ": " : "",
        result.failure ? result.failure->text : "");
    say("  replay: ", replay_command(files));
    say("  view: paxoscope open ", files.trace);
    say("  log: ", files.log);
  }

  static std::string run_text(const workload::ServerCase& played, const workload::CaseResult& result) {
    const std::optional<workload::Failure>& failure = result.failure;
    const std::string run = concat("seed ", played.seed, " of ", played.protocol->info().id, ": ");
    if (!failure)
      return run + (result.undecided ? "inconclusive: the search for a linearization gave up" : "passed");
    return concat(run, info_of(failure->check).id, " at ", failure->at_us / 1'000, " ms: ", failure->text);
  }

  static Json run_json(const workload::ServerCase& played, const workload::CaseResult& result) {
    const std::optional<workload::Failure>& failure = result.failure;
    Json json{{"target", "server"}, {"seed", concat(played.seed)}, {"protocol", played.protocol->info().id}};
    json["kind"] = result.undecided ? "inconclusive" : "passed";
    if (!failure) return json;
    json["kind"] = is_stall(*failure) ? "stall" : "violation";
    json["check"] = info_of(failure->check).id;
    json["text"] = failure->text;
    json["time_us"] = failure->at_us;
    return json;
  }

  static void add_files(Json& json, const workload::ServerCase& saved, const ServerCaseFiles& files) {
    json["case"] = files.saved_case;
    json["trace"] = files.trace;
    json["log"] = files.log;
    json["servers"] = saved.servers.size();
    json["requests"] = saved.requests.size();
    json["tasks"] = saved.tasks.size();
    json["faults"] = saved.faults.size();
  }

  const FuzzArguments& arguments_;
  StatusLine progress_;
  ServerFuzzTotals totals_;
  std::set<workload::Check> minimized_;
};

}  // namespace

int fuzz_server(const FuzzArguments& arguments) {
  if (arguments.replay) return ServerFuzzer(arguments).replay(*arguments.replay);
  std::vector<const Protocol<Payload>*> protocols;
  std::string choices;
  for (const Protocol<Payload>* protocol : server_protocols()) {
    if (!arguments.names_protocol || arguments.protocol == protocol->info().id) protocols.push_back(protocol);
    choices += concat(choices.empty() ? "" : ", ", protocol->info().id);
  }
  if (protocols.empty())
    return bad_input(concat("--protocol: real servers cannot run ", quote(arguments.protocol),
                            "; choose one of ", choices));
  return ServerFuzzer(arguments).run(protocols);
}

}  // namespace paxoscope::command
