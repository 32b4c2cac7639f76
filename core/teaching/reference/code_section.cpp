#include "reference/code_section.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "view/spoken.h"

namespace paxoscope::reference {
namespace {

struct CodeVariant {
  std::string name;
  PseudoCode code;
  size_t line_count = 0;
};

std::vector<CodeVariant> code_variants(std::string_view family) {
  std::vector<CodeVariant> variants;
  for (const auto* protocol : protocols()) {
    const std::string_view id = protocol->info().id;
    if (id.substr(0, id.find('-')) != family) continue;
    CodeVariant variant{protocol->info().name, pseudo_code_of(protocol->info())};
    for (const CodeHandler& handler : variant.code.handlers) variant.line_count += handler.lines.size();
    variants.push_back(std::move(variant));
  }
  return variants;
}

bool contains_code_line(const std::vector<CodeLine>& lines, const CodeLine& line) {
  return std::any_of(lines.begin(), lines.end(),
                     [&](const CodeLine& other) { return other.id == line.id && other.text == line.text; });
}

/// Returns the names of the variants that have this line, or nothing if all of them do.
std::string variants_with(const std::vector<CodeVariant>& variants, const CodeLine& line) {
  std::vector<std::string> names;
  for (const CodeVariant& variant : variants)
    if (std::any_of(variant.code.handlers.begin(), variant.code.handlers.end(),
                    [&](const CodeHandler& handler) { return contains_code_line(handler.lines, line); }))
      names.emplace_back(variant.name);
  return names.size() == variants.size() ? "" : list_in_words(names);
}

/// Returns "Only in Raft + PreVote and Raft + both: lines 9–11." for each such range of lines.
std::string variant_notes(const std::vector<CodeVariant>& variants, const CodeHandler& handler) {
  std::vector<std::string> owners;  // Position + 1 = line number.
  for (const CodeLine& line : handler.lines)
    if (line.kind != CodeLineKind::comment) owners.push_back(variants_with(variants, line));
  std::string notes;
  for (size_t first = 0, end = 0; first < owners.size(); first = end) {
    while (end < owners.size() && owners[end] == owners[first]) ++end;
    if (owners[first].empty()) continue;
    append_item(notes, " ", "Only in ", owners[first]);
    if (end - first < owners.size())
      notes += end - first == 1 ? concat(": line ", end) : concat(": lines ", first + 1, "–", end);
    notes += ".";
  }
  return notes;
}

}  // namespace

Section code_section(std::string_view protocol) {
  Section section{SectionKind::pseudo_code, "Pseudo-code",
                  "Our implementation, with every optimization on. The lab's Algorithm tool shows the same "
                  "lines under Implementation, and highlights those that each event executes."};
  const std::vector<CodeVariant> variants = code_variants(protocol);
  if (variants.empty()) return section;
  // The longest variant is shown whole. The others add only the handlers that have further lines.
  const auto add_handlers = [&](const CodeVariant& variant, std::string_view suffix) {
    for (const CodeHandler& handler : variant.code.handlers) {
      const auto is_shown = [&](const CodeLine& line) {
        return std::any_of(section.rows.begin(), section.rows.end(),
                           [&](const Row& row) { return contains_code_line(row.code, line); });
      };
      if (std::all_of(handler.lines.begin(), handler.lines.end(), is_shown)) continue;
      section.rows.push_back(
          {concat(handler.title, suffix), "", variant_notes(variants, handler), {}, {}, handler.lines});
    }
  };
  add_handlers(*std::max_element(
                   variants.begin(), variants.end(),
                   [](const CodeVariant& a, const CodeVariant& b) { return a.line_count < b.line_count; }),
               "");
  for (const CodeVariant& variant : variants) add_handlers(variant, concat(" (", variant.name, ")"));
  return section;
}

}  // namespace paxoscope::reference
