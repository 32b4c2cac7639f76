// paxoscope fuzz
#include <algorithm>
#include <chrono>
#include <cmath>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <set>

#include "base/json_writer.h"
#include "base/text.h"
#include "fuzzing/ordered_jobs.h"
#include "protocols.h"
#include "engine/file/ignored_settings.h"
#include "engine/file/optimizations_reader.h"
#include "engine/file/writer.h"
#include "swarm/client_pacing.h"
#include "swarm/shrink.h"
#include "swarm/trapped_case.h"
#include "node/platform/output_file.h"
#include "ui/cli/command.h"
#include "ui/cli/reports/status_line.h"

namespace paxoscope::command {

namespace {

using Clock = std::chrono::steady_clock;

volatile std::sig_atomic_t interrupted = 0;
void on_interrupt(int) {
  interrupted = 1;
}

/// Plays a case of one protocol with some switches off.
using Player = std::function<SwarmResult(const SwarmCase&)>;

/// What was played so far.
struct Totals {
  uint64_t seeds = 0;
  uint64_t violations = 0;
  uint64_t stalls = 0;
  uint64_t undecided = 0;
  double simulated_s = 0;
  uint64_t events = 0;
  std::array<uint64_t, kFaultKindCount> faults{};
  Clock::time_point start = Clock::now();

  void add(const SwarmResult& result) {
    ++seeds;
    simulated_s += static_cast<double>(result.simulated_us) / 1e6;
    events += result.events;
    undecided += result.undecided ? 1 : 0;
    for (size_t i = 0; i < kFaultKindCount; ++i) faults[i] += result.faults[i];
    if (result.failure) ++(result.failure->stall ? stalls : violations);
  }
  double real_s() const { return std::chrono::duration<double>(Clock::now() - start).count(); }
};

std::string progress_text(const Totals& totals, uint64_t seeds) {
  const double real = std::max(totals.real_s(), 1e-3);
  return concat(totals.seeds, " of ", seeds, " seeds, ",
                std::llround(static_cast<double>(totals.seeds) / real), " seeds/s, ",
                std::llround(totals.simulated_s / real), " times real time, ", totals.violations,
                " violations, ", totals.stalls, " stalls");
}

class Fuzzer {
 public:
  Fuzzer(const FuzzArguments& arguments, const Protocol<Command>& protocol, const SwitchSet& switches)
      : arguments_(arguments),
        protocol_(protocol.info()),
        options_(draw_options(protocol.info())),
        play_([&protocol, switches](const SwarmCase& drawn) {
          return play_trapped_case(protocol, drawn, switches);
        }) {
    options_.missing_quorums = quorums_may_miss();
  }

  int run() {
    options_.servers = arguments_.servers;
    if (arguments_.liars) {
      const auto liars = parse_liar_count(*arguments_.liars);
      if (!liars) return bad_input("--liars: " + liars.error().text);
      options_.liars = *liars;
    }
    for (const std::string& text : arguments_.optimizations) {
      const auto choice = parse_optimization_choice(text);
      if (!choice) return bad_input("--optimization: " + choice.error().text);
      std::erase_if(optimizations_,
                    [&](const OptimizationChoice& earlier) { return earlier.id == choice->id; });
      optimizations_.push_back(*choice);
    }
    std::signal(SIGINT, on_interrupt);
    OrderedJobs<Result<PlayedCase>> runs(arguments_.seeds, arguments_.jobs,
                                         [this](uint64_t i) { return play_seed(arguments_.first_seed + i); });
    for (uint64_t i = 0; i < arguments_.seeds && interrupted == 0; ++i) {
      const auto played = runs.next();
      if (!played) return bad_input(played.error().text);
      const auto& [drawn, result] = *played;
      totals_.add(result);
      if (progress_.is_due()) progress_.show(progress_text(totals_, arguments_.seeds));
      if (!result.failure || (result.failure->stall && arguments_.violations_only)) continue;
      if (!report(drawn, result)) return kBadInput;
      if (!arguments_.keep_going) break;
    }
    progress_.clear();
    summarise();
    const bool found = totals_.violations != 0 || (totals_.stalls != 0 && !arguments_.violations_only);
    return found ? kNotHeld : kHeld;
  }

 private:
  using PlayedCase = std::pair<SwarmCase, SwarmResult>;

  /// Runs on any thread.
  Result<PlayedCase> play_seed(uint64_t seed) const {
    return draw_seed(seed, options_).map([&](SwarmCase drawn) {
      SwarmResult result = play_(drawn);
      return PlayedCase(std::move(drawn), std::move(result));
    });
  }

  Result<SwarmCase> draw_seed(uint64_t seed, const DrawOptions& options) const {
    auto drawn = draw_case(seed, arguments_.profile, options);
    if (!drawn) return drawn;
    // The flags override what the profile drew.
    WorldConfig& world = drawn->world;
    if (arguments_.textbook) {
      world.textbook = true;
      world.optimizations.clear();
    }
    for (const OptimizationChoice& choice : optimizations_) {
      std::erase_if(world.optimizations,
                    [&](const OptimizationChoice& other) { return other.id == choice.id; });
      world.optimizations.push_back(choice);
    }
    pace_clients(world, protocol_);
    return drawn;
  }

  /// The rule that the quorums of both phases meet is off, whatever the protocol calls it.
  bool quorums_may_miss() const {
    return std::any_of(arguments_.without.begin(), arguments_.without.end(),
                       [](const std::string& rule) { return rule.find(".intersect") != std::string::npos; });
  }

  /// Prints the failure at once. The first one of each check is also saved, and its file is replaced as it
  /// shrinks.
  bool report(const SwarmCase& drawn, const SwarmResult& result) {
    progress_.clear();
    const bool shrinks = shrunk_.insert(result.failure->check).second;
    if (!arguments_.json) print_failure(drawn, *result.failure);
    Shrunk shrunk{drawn, result};
    Result<std::string> path = shrinks ? save(drawn, result) : std::string();
    if (shrinks && path) {
      // With --json, standard output has one line for each failure, which names the shrunk scenario.
      std::fprintf(stderr, "%s  %s; shrinking it, which Ctrl+C cuts short\n",
                   arguments_.json ? (headline(drawn, *result.failure) + "\n").c_str() : "",
                   path->empty() ? "it is too long for a scenario file" : ("saved as " + *path).c_str());
      shrunk = with_used_settings(shrink_case(drawn, result, play_, shrink_limits(drawn)));
      progress_.clear();
      path = save(shrunk.smallest, shrunk.result);
    }
    if (!path) {
      bad_input(path.error().text);
      return false;
    }
    if (arguments_.json) print_json(drawn, *result.failure, *path, shrunk);
    if (!arguments_.json && !path->empty()) {
      saved_.push_back(*path);
      say("  shrunk to ", shrunk.smallest.world.servers.size(), " servers and ", shrunk.result.actions.size(),
          " actions: ", *path);
      say("  there, at event ", shrunk.result.failure->event, ": ", shrunk.result.failure->text);
    }
    std::fflush(stdout);
    return true;
  }

  ShrinkLimits shrink_limits(const SwarmCase& drawn) {
    ShrinkLimits limits;
    limits.cancelled = [] { return interrupted != 0; };
    if (!drawn.byzantine)
      limits.draw_small = [this, first = drawn.seed](uint64_t number) {
        DrawOptions options = options_;
        options.servers = 3;
        const Result<SwarmCase> small = draw_seed(first + number, options);
        return small ? std::optional(*small) : std::nullopt;
      };
    limits.on_progress = [this, runs = uint64_t{0}, saved_at = Clock::now(), is_saved = true](
                             const SwarmCase& best, const SwarmResult& result, bool is_new) mutable {
      ++runs;
      is_saved &= !is_new;
      if (progress_.is_due())
        progress_.show(concat("shrinking, run ", runs, ": ", best.world.servers.size(), " servers, ",
                              result.actions.size(), " actions, ", result.failure->event, " events"));
      if (is_saved || Clock::now() - saved_at < std::chrono::seconds(1)) return;
      is_saved = save(best, result).has_value();  // The final save reports an error.
      saved_at = Clock::now();
    };
    return limits;
  }

  /// Drops the settings that the protocol ignores, provided that the same check still fails without them.
  Shrunk with_used_settings(Shrunk shrunk) const {
    SwarmCase plain = shrunk.smallest;
    plain.world = without_ignored_settings(plain.world, protocol_);
    SwarmResult result = play_(plain);
    if (!result.failure || result.failure->check != shrunk.result.failure->check) return shrunk;
    return {std::move(plain), std::move(result), shrunk.tries};
  }

  Result<std::string> save(const SwarmCase& played, const SwarmResult& result) const {
    const auto text = write_scenario(scenario_of(played, result, arguments_.protocol, arguments_.without));
    // A stall may need more steps than a scenario may have; its seed still replays it.
    if (!text) return std::string();
    std::string name = "swarm-" + std::to_string(played.seed);
    for (const std::string& id : arguments_.without) name += "-" + id;
    const std::string path = (std::filesystem::path(arguments_.out) / (name + ".toml")).string();
    return native::save_output("--out", path, native::OutputKind::fuzz_scenario, *text).map([&] { return path; });
  }

  static std::string headline(const SwarmCase& drawn, const SwarmFailure& failure) {
    return concat("seed ", drawn.seed, ": ", failure.check, " at ", time_label(failure.at_us), ", event ",
                  failure.event, ": ", failure.text);
  }

  static void print_failure(const SwarmCase& drawn, const SwarmFailure& failure) {
    say(headline(drawn, failure));
    for (const auto& [name, value] : describe_case(drawn))
      std::printf("  %-20s %s\n", name.c_str(), value.c_str());
    std::fflush(stdout);
  }

  void print_json(const SwarmCase& drawn, const SwarmFailure& failure, const std::string& path,
                  const Shrunk& shrunk) const {
    Json json{{"seed", std::to_string(drawn.seed)},
              {"protocol", arguments_.protocol},
              {"profile", arguments_.profile},
              {"kind", failure.stall ? "stall" : "violation"},
              {"check", failure.check},
              {"text", failure.text},
              {"event", failure.event},
              {"time_us", failure.at_us}};
    json["options"] = Json::array();
    for (const auto& [name, value] : describe_case(drawn))
      json["options"].push_back(Json{{"name", name}, {"value", value}});
    if (!path.empty()) json["scenario"] = path;
    json["servers"] = uint64_t{shrunk.smallest.world.servers.size()};
    json["actions"] = uint64_t{shrunk.result.actions.size()};
    say(json_line(json));
  }

  void summarise() const {
    if (arguments_.json) {
      Json json{{"seeds", totals_.seeds},
                {"violations", totals_.violations},
                {"stalls", totals_.stalls},
                {"simulated_s", totals_.simulated_s},
                {"real_s", totals_.real_s()}};
      json["faults"] = Json::object();
      for (size_t i = 0; i < kFaultKindCount; ++i)
        json["faults"][fault_info(static_cast<FaultKind>(i)).id] = totals_.faults[i];
      json["events"] = totals_.events;
      json["undecided_histories"] = totals_.undecided;
      json["first_seed"] = std::to_string(arguments_.first_seed);
      json["protocol"] = arguments_.protocol;
      json["profile"] = arguments_.profile;
      json["without"] = arguments_.without;
      json["interrupted"] = interrupted != 0;
      say(json_line(json));
      return;
    }
    const double real = std::max(totals_.real_s(), 1e-3);
    std::printf(
        "%llu seeds%s: %llu violations, %llu stalls; %.2f simulated hours in %.1f s (%.0f times real time)\n",
        static_cast<unsigned long long>(totals_.seeds), interrupted != 0 ? ", interrupted" : "",
        static_cast<unsigned long long>(totals_.violations), static_cast<unsigned long long>(totals_.stalls),
        totals_.simulated_s / 3600, real, totals_.simulated_s / real);
    for (size_t i = 0; i < kFaultKindCount; ++i)
      std::printf("  %-20s %llu\n", fault_info(static_cast<FaultKind>(i)).id,
                  static_cast<unsigned long long>(totals_.faults[i]));
    for (const std::string& path : saved_) say("To step through the failure: paxoscope open ", path);
  }

  const FuzzArguments& arguments_;
  const ProtocolInfo& protocol_;
  DrawOptions options_;
  std::vector<OptimizationChoice> optimizations_;
  Player play_;
  StatusLine progress_;
  Totals totals_;
  std::set<std::string> shrunk_;
  std::vector<std::string> saved_;  ///< The paths of the shrunk scenarios.
};

}  // namespace

int fuzz(const FuzzArguments& arguments) {
#ifdef PAXOSCOPE_SERVERS
  if (arguments.target == "server") return fuzz_server(arguments);
#else
  if (arguments.target == "server") return refuse_without_servers("fuzz --target server");
#endif
  const Protocol<Command>* protocol = find_protocol(arguments.protocol);
  if (protocol == nullptr)
    return bad_input("unknown protocol " + quote(arguments.protocol) + "; known: " + protocol_list());
  SwitchSet switches;
  for (const std::string& id : arguments.without)
    if (!protocol->info().turn_off(id, switches))
      return bad_input(std::string(protocol->info().name) + " has no rule " + quote(id) +
                       " that --without can disable");
  return Fuzzer(arguments, *protocol, switches).run();
}

}  // namespace paxoscope::command
