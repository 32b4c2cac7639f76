#include "reference/pages.h"

#include <algorithm>

#include "base/text.h"
#include "check/invariant_text.h"
#include "protocols.h"
#include "reference/code_section.h"
#include "reference/data_files.h"
#include "reference/glossary.h"
#include "reference/paper_sections.h"
#include "reference/protocol_sheets.h"
#include "reference/text_match.h"

namespace paxoscope::reference {
namespace {

std::vector<std::string> split_at(std::string_view list, std::string_view separator) {
  std::vector<std::string> parts;
  while (!list.empty()) {
    const size_t end = std::min(list.find(separator), list.size());
    parts.emplace_back(list.substr(0, end));
    list.remove_prefix(std::min(end + separator.size(), list.size()));
  }
  return parts;
}

Section sheet_section(SectionKind kind, std::string_view title, std::string_view note,
                      std::span<const SheetEntry> entries) {
  Section section{kind, std::string(title), std::string(note)};
  for (const SheetEntry& entry : entries) {
    Row row{std::string(entry.name), std::string(entry.text), std::string(entry.detail)};
    if (kind == SectionKind::messages) {
      row.detail = concat("Fields: ", entry.detail.empty() ? "none" : entry.detail);
      row.aliases = split_at(entry.name, " / ");
    }
    if (kind == SectionKind::properties) row.aliases = {row.detail};
    section.rows.push_back(std::move(row));
  }
  return section;
}

Section rule_section(const ProtocolInfo& protocol, std::span<const RuleTitle> titles) {
  Section section{
      SectionKind::rules, "Rules",
      "The lab's Algorithm tool cites these codes. A switch disables one part of a rule, so that you "
      "can see what it prevents."};
  for (const RuleInfo& rule : protocol.rules) {
    Row row{rule.id, rule.text, rule.source};
    row.source = rule.source;
    for (const RuleTitle& entry : titles) {
      if (entry.code != rule.id) continue;
      row.heading = entry.title;
      row.published_name = entry.published_name;
    }
    std::string switches;
    for (const SwitchInfo& part : protocol.switches) {
      if (!std::string_view(part.id).starts_with(concat(rule.id, "."))) continue;
      row.aliases.emplace_back(part.id);
      append_item(switches, ", ", part.id);
    }
    if (!switches.empty()) row.detail += concat(" · Switches: ", switches);
    section.rows.push_back(std::move(row));
  }
  return section;
}

constexpr char kInvariantNote[] = "The simulator checks these after every event.";

Section invariant_section(const ProtocolInfo& protocol) {
  Section section{SectionKind::invariants, "Invariants", kInvariantNote};
  for (const InvariantText& text : invariants_of(protocol))
    section.rows.push_back({text.title, text.description, "", {text.id}});
  return section;
}

Page protocol_page(const ProtocolSheet& sheet, const ProtocolInfo& protocol) {
  Page page{std::string(sheet.protocol), std::string(sheet.title), std::string(sheet.summary),
            std::string(sheet.paper)};
  const auto add_if_any = [&page](Section section) {
    if (!section.rows.empty()) page.sections.push_back(std::move(section));
  };
  add_if_any(textbook_section(sheet.protocol));
  page.sections.push_back(sheet_section(SectionKind::state, "State",
                                        "Persistent state survives a crash; volatile state does not.",
                                        sheet.state));
  page.sections.push_back(
      sheet_section(SectionKind::messages, "Messages", sheet.message_note, sheet.messages));
  add_if_any(code_section(sheet.protocol));
  page.sections.push_back(rule_section(protocol, sheet.rule_titles));
  add_if_any(sheet_section(SectionKind::properties, "Properties in the paper", "", sheet.properties));
  page.sections.push_back(invariant_section(protocol));
  add_if_any(optimization_section(sheet.protocol));
  add_if_any(difference_section(sheet.protocol));
  return page;
}

/// Makes one section per initial letter.
Page glossary_page() {
  Page page{std::string(kGlossaryPage), "Glossary",
            concat(glossary().size(), " terms from the lessons, the papers and the textbooks."), ""};
  for (const GlossaryTerm& term : glossary()) {
    size_t length = 1;
    while (length < term.term.size() && (static_cast<unsigned char>(term.term[length]) & 0xC0U) == 0x80)
      ++length;
    std::string initial(term.term.substr(0, length));
    if (initial[0] >= 'a' && initial[0] <= 'z') initial[0] = static_cast<char>(initial[0] - 'a' + 'A');
    if (page.sections.empty() || page.sections.back().title != initial)
      page.sections.push_back({SectionKind::terms, initial, ""});
    const std::vector<std::string_view> synonyms = split_list(term.synonyms, ',');
    page.sections.back().rows.push_back(
        {std::string(term.term),
         std::string(term.sentence),
         term.synonyms.empty() ? "" : concat("Related terms: ", term.synonyms),
         {synonyms.begin(), synonyms.end()}});
  }
  return page;
}

/// Lists each invariant once, in the wording of the first protocol to which it applies.
Page invariant_page(const std::vector<Page>& sheets) {
  Section all{SectionKind::invariants, "All protocols", kInvariantNote};
  for (const Page& sheet : sheets) {
    for (const Section& section : sheet.sections) {
      if (section.kind != SectionKind::invariants) continue;
      for (const Row& row : section.rows) {
        auto listed = std::find_if(all.rows.begin(), all.rows.end(),
                                   [&](const Row& other) { return other.aliases == row.aliases; });
        if (listed == all.rows.end()) listed = all.rows.insert(listed, row);
        append_item(listed->detail, ", ",
                    row.name == listed->name ? sheet.title : concat(sheet.title, " (", row.name, ")"));
      }
    }
  }
  return {std::string(kInvariantsPage),
          "Invariants",
          "The safety properties that must hold in every run, and the protocols to which each applies.",
          "",
          {all}};
}

std::vector<Page> build_pages() {
  std::vector<Page> all;
  for (const ProtocolSheet& sheet : protocol_sheets()) {
    // A program may be linked with its own table of protocols.
    if (const auto* protocol = find_protocol(sheet.protocol))
      all.push_back(protocol_page(sheet, protocol->info()));
  }
  Page invariants = invariant_page(all);
  all.push_back(glossary_page());
  all.push_back(std::move(invariants));
  return all;
}

}  // namespace

const std::vector<Page>& pages() {
  static const std::vector<Page> kNone;
  const bool has_sheets = has_data_file(DataFile::sheets), has_glossary = has_data_file(DataFile::glossary);
  if (!has_sheets || !has_glossary) return kNone;
  static const std::vector<Page> kPages = build_pages();
  return kPages;
}

const Page* find_page(std::string_view id) {
  for (const Page& page : pages())
    if (page.id == id.substr(0, id.find('-'))) return &page;
  return nullptr;
}

Location find_rule(std::string_view protocol, std::string_view code) {
  const Page* page = find_page(protocol);
  if (page == nullptr) return {};
  for (const Section& section : page->sections)
    for (const Row& row : section.rows)
      if (section.kind == SectionKind::rules && row.name == code) return {page, &row};
  return {page};
}

}  // namespace paxoscope::reference
