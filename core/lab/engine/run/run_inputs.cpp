#include "engine/run/run_inputs.h"

#include <algorithm>
#include <charconv>

#include "base/text.h"
#include "base/words.h"
#include "engine/run/journal_text.h"

namespace paxoscope {
namespace {

std::vector<std::string> split_switches(const std::string& text) {
  std::vector<std::string> words = split_at(text, ',');
  std::erase(words, "");
  return words;
}

Result<uint64_t> parse_seed(const std::string& text) {
  if (text.empty()) return RunOptions().seed;
  uint64_t seed = 0;
  const char* end = text.data() + text.size();
  const auto [rest, failure] = std::from_chars(text.data(), end, seed);
  if (failure != std::errc() || rest != end)
    return fail(concat("The seed ", quote(text), " must be an integer from 0 to 18446744073709551615."));
  return seed;
}

}  // namespace

std::string link_start(uint32_t version) { return concat("#v", version, "/"); }

Result<std::unique_ptr<Run>> start_run(std::string_view toml, const RunInputs& inputs, bool uses_names) {
  auto scenario = load_scenario(toml, inputs.name.empty() ? "scenario" : inputs.name);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  return start_run(*scenario, inputs, uses_names);
}

Result<std::unique_ptr<Run>> start_run(const Scenario& scenario, const RunInputs& inputs, bool uses_names) {
  const auto seed = parse_seed(inputs.seed);
  if (!seed) return tl::unexpected<Error>(seed.error());
  RunOptions options;
  options.protocol = inputs.protocol;
  options.seed = inputs.seed.empty() ? scenario.seed : *seed;
  options.switches_off = split_switches(inputs.off);
  options.servers = inputs.servers;
  options.uses_names = uses_names;
  if (!inputs.right.empty()) {
    const auto right_seed = parse_seed(inputs.right_seed);
    if (!right_seed) return tl::unexpected<Error>(right_seed.error());
    options.right = RightSide{inputs.right, split_switches(inputs.right_off), std::nullopt};
    if (!inputs.right_seed.empty()) options.right->seed = *right_seed;
  }
  auto run = Run::create(scenario, options);
  if (!run) return run;
  auto journal = parse_journal(inputs.journal);
  if (!journal) return tl::unexpected<Error>(journal.error());
  if (journal->empty()) return run;
  const auto mismatch = inputs.version < kLinkVersion ? JournalMismatch::truncate : JournalMismatch::fail;
  const auto loaded = (*run)->load_journal(std::move(*journal), mismatch);
  if (!loaded) return tl::unexpected<Error>(loaded.error());
  return run;
}

Result<std::unique_ptr<Run>> start_file_run(std::string_view toml, const RunInputs& inputs) {
  auto scenario = load_scenario_file(toml, inputs.name.empty() ? "scenario" : inputs.name);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  return start_run(*scenario, inputs);
}

RightInputs right_inputs(const Run& run) {
  const Run* right = run.beside();
  if (right == nullptr) return {run.scenario().right ? kNobody : "", "", ""};
  const RunOptions& options = right->options();
  const bool same_seed = options.seed == run.options().seed;
  const RightSide usual = run.scenario().right.value_or(RightSide{kNobody});
  const bool same = (usual.protocol.empty() ? run.options().protocol : usual.protocol) == options.protocol &&
                    usual.switches_off == options.switches_off && usual.seed.value_or(run.options().seed) == options.seed;
  if (same) return {};
  return {options.protocol, same_seed ? "" : std::to_string(options.seed), switches_text(options.switches_off)};
}

std::string switches_text(const std::vector<std::string>& switches) {
  std::string text;
  for (const std::string& name : switches) append_item(text, ",", name);
  return text;
}

}  // namespace paxoscope
