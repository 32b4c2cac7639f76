#include "reference/paper_sections.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "replica/textbook.h"

namespace paxoscope::reference {
namespace {

std::vector<const ProtocolInfo*> variants_with_paper(std::string_view family) {
  std::vector<const ProtocolInfo*> variants;
  for (const auto* protocol : protocols())
    if (protocol->info().family() == family && protocol->info().textbook != nullptr)
      variants.push_back(&protocol->info());
  return variants;
}

/// Adds each variant's rows to `section` once, and notes on a row if some variants lack it.
template <class RowsOf>
void merge_variant_rows(std::string_view family, Section& section, const RowsOf& rows_of) {
  const std::vector<const ProtocolInfo*> variants = variants_with_paper(family);
  std::vector<std::vector<std::string_view>> owners;
  for (const ProtocolInfo* variant : variants) {
    for (Row& row : rows_of(*variant->textbook)) {
      const auto same = [&](const Row& other) { return other.name == row.name && other.text == row.text; };
      const auto position = static_cast<size_t>(std::find_if(section.rows.begin(), section.rows.end(), same) -
                                                section.rows.begin());
      if (position == section.rows.size()) section.rows.push_back(std::move(row));
      owners.resize(section.rows.size());
      owners[position].emplace_back(variant->name);
    }
  }
  for (size_t row = 0; row < owners.size(); ++row) {
    if (owners[row].size() == variants.size()) continue;
    for (size_t i = 0; i < owners[row].size(); ++i)
      section.rows[row].detail += concat(i == 0 ? " Only in: " : "; ", owners[row][i]);
    section.rows[row].detail += ".";
  }
}

}  // namespace

Section textbook_section(std::string_view protocol) {
  Section section{SectionKind::textbook, "Textbook protocol", ""};
  const std::vector<const ProtocolInfo*> variants = variants_with_paper(protocol);
  if (variants.empty()) return section;
  section.note = concat("After ", variants.front()->textbook->source, ", in our own wording.");
  // A further variant adds the handlers that the first lacks, such as VR's recovery protocol.
  for (const ProtocolInfo* variant : variants) {
    for (CodeHandler& handler : textbook_code_of(*variant).handlers) {
      if (std::any_of(section.rows.begin(), section.rows.end(),
                      [&](const Row& row) { return row.name == handler.title; }))
        continue;
      for (CodeLine& line : handler.lines) line.rule.clear();
      const std::string detail = variant == variants.front() ? "" : concat("Only in ", variant->name, ".");
      section.rows.push_back({handler.title, "", detail, {}, {}, std::move(handler.lines)});
    }
  }
  return section;
}

Section optimization_section(std::string_view protocol) {
  Section section{SectionKind::optimizations, "Optimizations",
                  "Textbook mode turns these off: select \"As in the paper\" in the lab's Setup, where each "
                  "can also be chosen by itself. Otherwise, all of them are on."};
  merge_variant_rows(protocol, section, [](const TextbookInfo& textbook) {
    std::vector<Row> rows;
    for (const OptimizationInfo& one : textbook.optimizations)
      rows.push_back({one.name,
                      concat("Off: ", one.paper, " On: ", one.ours),
                      concat("Origin: ", one.origin, ". Key: ", one.id, "."),
                      {one.id}});
    return rows;
  });
  return section;
}

Section difference_section(std::string_view protocol) {
  Section section{SectionKind::differences, "Differences from the paper", "No option removes these."};
  merge_variant_rows(protocol, section, [](const TextbookInfo& textbook) {
    std::vector<Row> rows;
    for (const DifferenceInfo& one : textbook.differences)
      rows.push_back({concat("Paper: ", one.paper), concat("Here: ", one.ours), one.reason});
    return rows;
  });
  return section;
}

}  // namespace paxoscope::reference
