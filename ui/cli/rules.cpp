// paxoscope rules
#include <cstdio>
#include <set>

#include "base/json_writer.h"
#include "base/text.h"
#include "node/platform/output_file.h"
#include "protocols.h"
#include "replica/textbook.h"
#include "reference/paper_sections.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

namespace {

/// "P5.session" belongs to "P5".
bool belongs_to(const SwitchInfo& info, const RuleInfo& rule) {
  const std::string_view id = info.id;
  return id.substr(0, id.find('.')) == rule.id;
}

const char* kind_name(SwitchKind kind) { return kind == SwitchKind::safety ? "safety" : "liveness"; }

void add_rules(Json& rules, const ProtocolInfo& protocol) {
  for (const RuleInfo& rule : protocol.rules) {
    Json json{{"id", rule.id}, {"protocol", protocol.id}, {"text", rule.text}, {"source", rule.source}};
    json["switches"] = Json::array();
    for (const SwitchInfo& info : protocol.switches)
      if (belongs_to(info, rule))
        json["switches"].push_back(Json{{"id", info.id}, {"kind", kind_name(info.kind)}, {"text", info.text}});
    rules.push_back(std::move(json));
  }
}

void add_differences(Json& json, const ProtocolInfo& protocol) {
  if (protocol.textbook == nullptr) return;
  for (const OptimizationInfo& one : protocol.textbook->optimizations)
    json["optimizations"].push_back(Json{{"id", one.id}, {"protocol", protocol.id}, {"name", one.name}, {"paper", one.paper},
                                         {"ours", one.ours}, {"origin", one.origin}});
  for (const DifferenceInfo& one : protocol.textbook->differences)
    json["differences"].push_back(Json{{"protocol", protocol.id}, {"paper", one.paper}, {"ours", one.ours}, {"reason", one.reason}});
}

void print_differences(const TextbookInfo& textbook) {
  if (!textbook.optimizations.empty()) say("  Optimizations beyond ", textbook.source, ", which textbook mode turns off:");
  for (const OptimizationInfo& one : textbook.optimizations)
    std::printf("    %s (%s) [%s]\n         Off: %s\n         On:  %s\n", one.id, one.name, one.origin, one.paper, one.ours);
  if (!textbook.differences.empty()) say("  Differences from ", textbook.source, " that no option removes:");
  for (const DifferenceInfo& one : textbook.differences)
    std::printf("    Paper: %s\n     Here: %s %s\n", one.paper, one.ours, one.reason);
}

/// Returns a section of the reference sheet as a Markdown list, or nothing if it has no rows.
std::string markdown_of(const reference::Section& section) {
  if (section.rows.empty()) return {};
  const char* stress = section.kind == reference::SectionKind::optimizations ? "**" : "";
  std::string text = concat("\n## ", section.title, "\n\n", section.note, "\n\n");
  for (const reference::Row& row : section.rows)
    text += concat("- ", stress, row.name, *stress != 0 ? "." : "", stress, " ", row.text, " ", row.detail, "\n");
  return text;
}

void print_rules(const ProtocolInfo& protocol) {
  say(protocol.name);
  for (const RuleInfo& rule : protocol.rules) {
    std::printf("  %-4s %s [%s]\n", rule.id, rule.text, rule.source);
    for (const SwitchInfo& info : protocol.switches)
      if (belongs_to(info, rule)) std::printf("         --without %-15s %s (endangers %s)\n", info.id, info.text, kind_name(info.kind));
  }
  if (protocol.textbook != nullptr) print_differences(*protocol.textbook);
}

/// The rules of a protocol as a page to read beside its code.
std::string page_of(const ProtocolInfo& protocol) {
  std::string page = concat("# ", protocol.name, " rules\n\n",
                            "`paxoscope rules --pages core/rules` generates this page from the rule catalogue in the code. A switch disables "
                            "part of a rule, so that you can see why it is needed: pass its ID to `--without`. For most switches, "
                            "[scenarios/broken](../../scenarios/broken) has a minimal failing run with the same name.\n");
  for (const RuleInfo& rule : protocol.rules) {
    page += concat("\n## ", rule.id, "\n\n", rule.text, " (", rule.source, ")\n");
    const char* before = "\n";
    for (const SwitchInfo& info : protocol.switches) {
      if (!belongs_to(info, rule)) continue;
      page += concat(before, "- Disabling `", info.id, "` endangers ", kind_name(info.kind), ": ", info.text, "\n");
      before = "";
    }
  }
  return concat(page, markdown_of(reference::optimization_section(protocol.id)), markdown_of(reference::difference_section(protocol.id)));
}

/// Variants of a protocol share its rules, and so a page.
int write_pages(const std::string& folder) {
  std::set<std::string_view> written;
  std::vector<std::pair<native::OutputFile, std::string>> pages;
  for (const Protocol<Command>* one : protocols()) {
    const ProtocolInfo& protocol = one->info();
    if (!written.insert(protocol.family()).second) continue;
    const auto file = native::OutputFile::claim("--pages", concat(folder, "/", protocol.id, ".md"), native::OutputKind::rule_page);
    if (!file) return bad_input(file.error().text);
    pages.emplace_back(*file, page_of(protocol));
  }
  for (const auto& [file, page] : pages)
    if (const auto saved = file.write(page); !saved) return bad_input(saved.error().text);
  return kHeld;
}

}  // namespace

int rules(const RulesArguments& arguments) {
  if (!arguments.pages.empty()) return write_pages(arguments.pages);
  if (!arguments.protocol.empty() && find_protocol(arguments.protocol) == nullptr)
    return bad_input("--protocol: unknown protocol " + quote(arguments.protocol) + "; choose one of " + protocol_list());
  Json json{{"rules", Json::array()}, {"optimizations", Json::array()}, {"differences", Json::array()}};
  for (const Protocol<Command>* one : protocols()) {
    const ProtocolInfo& protocol = one->info();
    if (!arguments.protocol.empty() && arguments.protocol != protocol.id) continue;
    if (!arguments.json) {
      print_rules(protocol);
      continue;
    }
    add_rules(json["rules"], protocol);
    add_differences(json, protocol);
  }
  if (arguments.json) say(json_line(json));
  return kHeld;
}

}  // namespace paxoscope::command
