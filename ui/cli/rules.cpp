// paxoscope rules
#include <cstdio>
#include <fstream>
#include <set>

#include <nlohmann/json.hpp>

#include "base/text.h"
#include "protocols.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

namespace {

using Json = nlohmann::ordered_json;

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

void print_rules(const ProtocolInfo& protocol) {
  say(protocol.name);
  for (const RuleInfo& rule : protocol.rules) {
    std::printf("  %-4s %s [%s]\n", rule.id, rule.text, rule.source);
    for (const SwitchInfo& info : protocol.switches)
      if (belongs_to(info, rule)) std::printf("         --without %-15s %s (endangers %s)\n", info.id, info.text, kind_name(info.kind));
  }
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
  return page;
}

/// Variants of a protocol share its rules, and so a page.
int write_pages(const std::string& folder) {
  std::set<const RuleInfo*> written;
  for (const Protocol<Command>* one : protocols()) {
    const ProtocolInfo& protocol = one->info();
    if (!written.insert(protocol.rules.data()).second) continue;
    const std::string path = concat(folder, "/", protocol.id, ".md");
    if (!(std::ofstream(path) << page_of(protocol))) return bad_input("--pages: cannot write " + path);
  }
  return kHeld;
}

}  // namespace

int rules(const RulesArguments& arguments) {
  if (!arguments.pages.empty()) return write_pages(arguments.pages);
  if (!arguments.protocol.empty() && find_protocol(arguments.protocol) == nullptr)
    return bad_input("--protocol: unknown protocol " + quote(arguments.protocol) + "; choose one of " + protocol_list());
  Json json{{"rules", Json::array()}};
  for (const Protocol<Command>* one : protocols()) {
    const ProtocolInfo& protocol = one->info();
    if (!arguments.protocol.empty() && arguments.protocol != protocol.id) continue;
    if (arguments.json)
      add_rules(json["rules"], protocol);
    else
      print_rules(protocol);
  }
  if (arguments.json) say(json.dump());
  return kHeld;
}

}  // namespace paxoscope::command
