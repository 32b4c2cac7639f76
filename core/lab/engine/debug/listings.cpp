#include "engine/debug/listings.h"

#include "base/quantity.h"
#include "base/text.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/run.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

const CodeLine* line_with_name(const PseudoCode& code, std::string_view name) {
  if (const CodeLine* line = code.find(name)) return line;
  for (const CodeHandler& handler : code.handlers)
    for (const CodeLine& line : handler.lines)
      if (line.kind == CodeLineKind::statement && (line.switch_id == name || line.rule == name)) return &line;
  return nullptr;
}

/// Returns the names of what the run adds to its paper: optimizations, and options of single servers.
std::vector<std::string> additions_to_paper(const WorldConfig& config, const ProtocolInfo& protocol) {
  std::vector<std::string> names;
  for (const OptimizationInfo* optimization : enabled_optimizations(config, protocol))
    names.emplace_back(optimization->name);
  if (protocol.supports.pre_vote && *server_code_features(config) != 0) names.emplace_back("PreVote");
  return names;
}

}  // namespace

bool has_textbook_listing(const Run& run) {
  return !run.code().pseudo_code(Listing::textbook).handlers.empty();
}

Listing default_listing(const Run& run) {
  return run.scenario().world.textbook && has_textbook_listing(run) ? Listing::textbook
                                                                    : Listing::implementation;
}

const CodeLine* find_code_line(const Run& run, Listing preferred, std::string_view name) {
  const CodeLine* line = line_with_name(run.code().pseudo_code(preferred), name);
  return line != nullptr ? line : line_with_name(run.code().pseudo_code(other_listing(preferred)), name);
}

std::string line_location(const Run& run, Listing preferred, std::string_view line_id) {
  const PseudoCode& code = run.code().pseudo_code(preferred);
  if (code.find(line_id) != nullptr) return line_location(code, line_id);
  return concat(line_location(run.code().pseudo_code(other_listing(preferred)), line_id),
                preferred == Listing::textbook ? " under Implementation" : " under Textbook");
}

std::string conformance_sentence(const Run& run, size_t max_names) {
  const ProtocolInfo& protocol = run.simulation().protocol().info();
  if (protocol.textbook == nullptr) return {};
  const char* source = protocol.textbook->source;
  if (!has_textbook_mode(protocol)) return concat("This implementation is based on ", source, ".");

  const std::vector<std::string> additions = additions_to_paper(run.scenario().world, protocol);
  std::string sentence = concat(additions.empty() ? "This run follows " : "This run goes beyond ", source);
  // A variant's ID extends its protocol's: "raft-prevote".
  if (std::string_view(protocol.id).find('-') != std::string_view::npos)
    sentence += concat(", as ", protocol.name);
  const size_t named = additions.size() <= max_names ? additions.size() : max_names - 1;
  for (size_t i = 0; i < named; ++i)
    sentence += concat(i == 0 ? ": " : i + 1 == additions.size() ? " and " : ", ", additions[i]);
  if (named < additions.size()) sentence += concat(" and ", additions.size() - named, " more");
  const size_t disabled = disabled_switches(run).size();
  if (disabled == 0) return sentence + ".";
  return concat(sentence, additions.empty() ? ", but " : ". Also, ",
                quantity(disabled, "rule is", "rules are"), " disabled.");
}

}  // namespace paxoscope
