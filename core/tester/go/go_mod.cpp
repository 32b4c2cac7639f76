#include "go/go_mod.h"

#include <algorithm>
#include <charconv>
#include <vector>

#include "base/words.h"
#include "go/go_source.h"

namespace paxoscope::testing {
namespace {

struct GoModLine {
  std::string_view text;
  std::string_view directive;  ///< Its own, or that of the block around it.
  std::string_view argument;   ///< The first one, without quotes.
};

std::vector<GoModLine> go_mod_lines(std::string_view go_mod) {
  std::vector<GoModLine> lines;
  std::string_view block;
  for (const std::string_view text : text_lines(go_mod)) {
    std::string_view rest = text.substr(0, text.find("//"));
    const auto next_word = [&] { return take_field(rest, " \t\"("); };
    const bool opens = has_text(rest, "("), closes = has_text(rest, ")");
    const std::string_view directive = block.empty() ? next_word() : block;
    lines.push_back({text, directive, next_word()});
    if (opens) block = directive;
    if (closes) block = {};
  }
  return lines;
}

}  // namespace

std::string go_mod_value(std::string_view go_mod, std::string_view directive) {
  for (const GoModLine& line : go_mod_lines(go_mod))
    if (line.directive == directive && !line.argument.empty()) return std::string(line.argument);
  return {};
}

std::string go_mod_without_requirements(std::string_view go_mod) {
  std::string kept;
  for (const GoModLine& line : go_mod_lines(go_mod))
    if (line.directive == "module" || line.directive == "go" || line.directive == "godebug")
      kept.append(line.text) += '\n';
  return kept;
}

std::string go_mod_without_porcupine(std::string_view go_mod) {
  std::string kept;
  for (const GoModLine& line : go_mod_lines(go_mod))
    if (!line.argument.ends_with("/porcupine")) kept.append(line.text) += '\n';
  return kept;
}

GoVersion parse_go_version(std::string_view text) {
  GoVersion version;
  const size_t start = text.find("1.");
  if (start == std::string_view::npos) return version;
  const char* const end = text.data() + text.size();
  const char* const rest = std::from_chars(text.data() + start + 2, end, version.minor).ptr;
  if (rest != end && *rest == '.') std::from_chars(rest + 1, end, version.patch);
  return version;
}

}  // namespace paxoscope::testing
