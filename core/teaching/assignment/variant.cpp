#include "assignment/variant.h"

#include <algorithm>
#include <numeric>

#include "assignment/goal.h"
#include "assignment/log_lines.h"
#include "base/ascii.h"
#include "base/rng.h"
#include "base/text.h"
#include "grading/submission.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "world/initial_logs.h"

namespace paxoscope::assignment {
namespace {

constexpr uint32_t kVariantCount = 9999;
constexpr uint32_t kTermShifts = 6;

std::string comparable_text(std::string_view text) {
  std::string key;
  for (const char c : grading::clean_name(text))
    if (is_ascii_alphanumeric(c) || static_cast<unsigned char>(c) >= 0x80) key += ascii_lower(c);
  return key;
}

/// Clients' addresses lie beyond the renaming, and stay as they are.
ServerId renamed_server(ServerId id, const std::vector<ServerId>& renaming) {
  return id < renaming.size() ? renaming[id] : id;
}

ServerSet renamed_set(ServerSet servers, const std::vector<ServerId>& renaming) {
  ServerSet renamed = 0;
  for (const ServerId id : servers_in(servers)) renamed |= server_bit(renamed_server(id, renaming));
  return renamed;
}

std::string fill_in_servers(std::string text, const std::vector<ServerId>& renaming) {
  for (ServerId id = 1; id < renaming.size(); ++id) {
    const std::string placeholder = concat("{", server_label(id), "}");
    for (size_t at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at))
      text.replace(at, placeholder.size(), server_label(renaming[id]));
  }
  return text;
}

struct Variation {
  std::vector<ServerId> renaming;
  uint32_t term_shift = 0;
};

/// Codes that students have handed in depend on these draws, so changing them needs a new format version.
Variation draw_variation(const Assignment& assignment, const ProtocolInfo& protocol, uint32_t number) {
  Variation variation{std::vector<ServerId>(assignment.servers + 1)};
  std::vector<ServerId>& names = variation.renaming;
  std::iota(names.begin(), names.end(), ServerId{0});
  if (number == 0) return variation;
  Rng rng(number);
  variation.term_shift = static_cast<uint32_t>(rng.below(kTermShifts));
  // A fixed coordinator is not shuffled. Where primaries take turns, neither are the first two, nor any
  // server if initial logs name their views.
  const bool rotates = protocol.traits.rotates_leaders;
  size_t fixed = kind_of(protocol).has_fixed_coordinator ? 1 : 0;
  if (rotates) fixed = assignment.logs.empty() ? 2 : assignment.servers;
  for (size_t last = assignment.servers; last > fixed + 1; --last)
    std::swap(names[last], names[fixed + 1 + static_cast<size_t>(rng.below(last - fixed))]);
  if (rotates && !assignment.logs.empty()) {
    // A view determines its primary, so the servers must move on by as many places as the views do.
    for (ServerId id = 1; id <= assignment.servers; ++id)
      names[id] = (names[id] - 1 + variation.term_shift) % assignment.servers + 1;
  }
  return variation;
}

Result<std::vector<InitialLog>> varied_logs(const Assignment& assignment, const Variation& variation) {
  ParsedLogs parsed = parse_log_lines(assignment.logs);
  const auto raise = [&](uint32_t& term) { term += term == 0 ? 0 : variation.term_shift; };
  for (InitialLog& log : parsed.logs) {
    if (const ServerId highest = std::max(log.server, log.voted_for.value_or(0));
        highest > assignment.servers)
      return fail(concat("The initial logs name server ", server_label(highest), ", but there are only ",
                         assignment.servers, " servers."));
    if (const auto valid = check_initial_log(log); !valid)
      return fail(concat("Initial logs: ", valid.error().text, "."));
    log.name.clear();
    log.server = variation.renaming[log.server];
    if (log.voted_for) log.voted_for = variation.renaming[*log.voted_for];
    for (uint32_t& term : log.terms) raise(term);
    if (log.term) raise(*log.term);
    raise(log.accepted);
  }
  return std::move(parsed.logs);
}

Result<ScenarioStep> opening_step(const Assignment& assignment, const std::vector<ServerId>& renaming) {
  const Assignment unrestricted{.permissions = UINT32_MAX};
  ScenarioStep step;
  step.at_us = 0;
  for (const std::string& text : assignment.opening) {
    const std::string where = concat("Opening move ", step.actions.size() + 1, ": ");
    auto action = parse_action(text);
    if (!action) return fail(concat(where, action.error().text, "."));
    if (!unrestricted.permits(action->kind))
      return fail(concat(where, "an assignment cannot use ", quote(text), "."));
    if (action->message_id != 0)
      return fail(concat(where, "name the message by its type and link, as in 'deliver Prepare A>B'."));
    action->hold_us = kMoveUs;
    step.actions.push_back(rename_servers(std::move(*action), renaming));
  }
  return step;
}

Result<Scenario> varied_scenario(const Assignment& assignment, const ProtocolInfo& protocol,
                                 const Variation& variation) {
  for (const std::string& rule : assignment.disabled_rules)
    if (!protocol.has_switch(rule)) return fail(concat(protocol.name, " has no rule ", quote(rule), "."));
  Scenario scenario;
  scenario.id = "assignment";
  scenario.title = fill_in_servers(assignment.title, variation.renaming);
  scenario.summary = fill_in_servers(assignment.description, variation.renaming);
  scenario.protocols = {assignment.protocol};
  scenario.switches_off = assignment.disabled_rules;
  scenario.duration_us = static_cast<TimeUs>(kMaxOpeningActions + kMaxActions + 1) * kMoveUs;
  WorldConfig& world = scenario.world;
  for (ServerId id = 1; id <= assignment.servers; ++id) world.servers.push_back(id);
  world.latency = {kMoveUs, kMoveUs};
  world.textbook = assignment.textbook;
  auto logs = varied_logs(assignment, variation);
  if (!logs) return tl::unexpected<Error>(logs.error());
  world.initial_logs = std::move(*logs);
  if (const auto usable = check_initial_state(world, protocol); !usable)
    return fail(concat("Initial logs: ", usable.error().text, "."));
  auto opening = opening_step(assignment, variation.renaming);
  if (!opening) return tl::unexpected<Error>(opening.error());
  if (!opening->actions.empty()) scenario.steps.push_back(std::move(*opening));
  return scenario;
}

}  // namespace

std::string student_key(const Student& student) {
  const std::string number = comparable_text(student.number);
  return number.empty() ? comparable_text(student.name) : number;
}

uint32_t variant_number(const Assignment& assignment, const Student& student) {
  if (!assignment.has_variants) return 0;
  return 1 + static_cast<uint32_t>(hash_of(assignment_id(assignment), student_key(student)) % kVariantCount);
}

Action rename_servers(Action action, const std::vector<ServerId>& renaming) {
  action.a = renamed_server(action.a, renaming);
  action.b = renamed_server(action.b, renaming);
  for (LinkEnds& link : action.more)
    link = {renamed_server(link.a, renaming), renamed_server(link.b, renaming), link.directed};
  for (ServerSet& group : action.groups) group = renamed_set(group, renaming);
  return action;
}

std::string original_title(const Assignment& assignment) {
  std::vector<ServerId> unchanged(assignment.servers + 1);
  std::iota(unchanged.begin(), unchanged.end(), ServerId{0});
  return fill_in_servers(assignment.title, unchanged);
}

Result<Variant> make_variant(const Assignment& assignment, uint32_t number) {
  // A table with a mistake keeps all its lines, so the mistake matters more than their number.
  if (const ParsedLogs parsed = parse_log_lines(assignment.logs); !parsed.error.empty())
    return fail(concat("Initial logs, line ", parsed.error_line + 1, ": ", parsed.error, "."));
  if (const auto valid = check_limits(assignment); !valid) return tl::unexpected<Error>(valid.error());
  const Protocol<Command>* protocol = find_protocol(assignment.protocol);
  if (protocol == nullptr) return fail(concat("There is no protocol ", quote(assignment.protocol), "."));
  const ProtocolInfo& info = protocol->info();
  const Variation variation = draw_variation(assignment, info, number);
  auto scenario = varied_scenario(assignment, info, variation);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  Variant variant;
  variant.assignment = assignment;
  variant.number = number;
  variant.renaming = variation.renaming;
  variant.title = scenario->title;
  variant.description = scenario->summary;
  variant.scenario = std::move(*scenario);
  for (const std::string& text : assignment.goal) {
    auto claim = parse_goal_claim(text, info, assignment.servers);
    if (!claim) return tl::unexpected<Error>(claim.error());
    claim->server = renamed_server(claim->server, variant.renaming);
    claim->state.servers = renamed_set(claim->state.servers, variant.renaming);
    claim->text = describe_goal_claim(*claim, info);
    variant.goal_text += concat(variant.goal.empty() ? "Reach a state in which " : " and ", claim->text);
    variant.goal.push_back(std::move(*claim));
  }
  variant.goal_text += '.';
  return variant;
}

}  // namespace paxoscope::assignment
