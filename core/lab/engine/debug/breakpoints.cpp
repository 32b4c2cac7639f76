#include "engine/debug/breakpoints.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "check/added_invariants.h"
#include "check/atomic_commit.h"
#include "engine/debug/diagnosis.h"
#include "engine/debug/listings.h"
#include "engine/file/byzantine_claim.h"
#include "engine/file/compound_condition.h"
#include "engine/file/omnipaxos_claim.h"
#include "engine/file/timeline_claim.h"
#include "engine/recording/recorded_watch.h"
#include "engine/run/run.h"
#include "engine/run/variable_conditions.h"
#include "protocols.h"
#include "view/assignments.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

void add_breakpoint_name(std::vector<std::string>& names, const std::string& name) {
  if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
}

/// Returns the names that a breakpoint of this unit can have in `run`. Those of a condition are rules.
std::vector<std::string> breakpoint_names(StepUnit unit, const Run& run) {
  const ProtocolInfo& protocol = find_protocol(run.options().protocol)->info();
  std::vector<std::string> names;
  if (unit == StepUnit::message) {
    names.assign(protocol.message_names.begin(), protocol.message_names.end());
  } else if (unit == StepUnit::violation) {
    for (size_t i = 0; i < kCheckCount; ++i)
      if (const auto id = static_cast<CheckId>(i); is_early_warning(check_info(id).id)
                                                       ? invariant_applies(id, protocol)
                                                       : applies(id, protocol.traits))
        names.emplace_back(check_info(id).id);
    for (const InvariantInfo* added : added_invariants(protocol)) names.emplace_back(added->id);
  } else if (unit == StepUnit::condition) {
    for (const RuleInfo& rule : protocol.rules) names.emplace_back(rule.id);
  } else {
    for (const Listing listing : {Listing::implementation, Listing::textbook})
      for (const CodeHandler& handler : run.code().pseudo_code(listing).handlers)
        for (const CodeLine& line : handler.lines)
          if (line.kind == CodeLineKind::statement) add_breakpoint_name(names, line.id);
  }
  return names;
}

Result<void> check_name_among(const std::vector<std::string>& names, const char* owner, const char* noun,
                              const std::string& name) {
  if (std::find(names.begin(), names.end(), name) != names.end()) return {};
  std::string choices;
  for (const std::string& choice : names) append_item(choices, ", ", choice);
  return fail(concat(owner, " has no ", noun, " named ", quote(name), "; expected one of: ", choices));
}

Result<void> check_breakpoint_name(StepUnit unit, const char* noun, const std::string& name, const Run& run) {
  return check_name_among(breakpoint_names(unit, run), run.simulation().protocol().info().name, noun, name);
}

Result<void> check_breakpoint(const Stop& stop, const Recording& recording) {
  constexpr char kOwner[] = "this recording";
  if (stop.server != 0 && !recording.store().servers().contains(stop.server))
    return fail("this recording has no server " + server_label(stop.server));
  const bool watches_future =
      stop.unit == StepUnit::watch && parse_watch_target(stop.message)->kind == WatchTarget::Kind::future;
  if (watches_future || !stop.guard.empty() || stop.unit == StepUnit::line ||
      stop.unit == StepUnit::condition || stop.unit == StepUnit::narration ||
      stop.unit == StepUnit::breakpoint)
    return fail(
        concat(quote(format_stop(stop)),
               " needs a simulated run; a recording can stop at 'watch SERVER VARIABLE', 'watch SERVER entry "
               "INDEX', 'message NAME', 'invariant ID', 'server SERVER' and 'event NUMBER'"));
  if (stop.unit == StepUnit::message)
    return check_name_among(message_types(recording), kOwner, "message", stop.message);
  if (stop.unit == StepUnit::watch && !parse_watch_target(stop.message)->field.empty())
    return check_name_among(traces::watchable_names(recording.store(), stop.server), kOwner, "variable",
                            stop.message);
  if (stop.unit != StepUnit::violation || stop.message.empty()) return {};
  std::vector<std::string> checks;
  for (const TraceVerdict& verdict : recording.verdicts()) checks.push_back(verdict.id);
  return check_name_among(checks, kOwner, "invariant", stop.message);
}

Result<void> check_has_servers(ServerSet named, const Run& run) {
  const ServerSet missing = named & ~set_of(run.world().config().servers);
  return missing == 0 ? Result<void>() : fail("this run has no server " + server_label(first_of(missing)));
}

Result<void> check_simple_condition(const Condition& condition, const Run& run) {
  if (Result<void> known = check_has_servers(named_servers(condition), run); !known) return known;
  const ProtocolInfo& protocol = run.simulation().protocol().info();
  if (const StateKind kind = condition.state.kind;
      (!protocol.traits.signs_messages && needs_signatures(kind)) ||
      (!protocol.traits.has_shadow_log && (is_omnipaxos_claim(kind) || is_detector_claim(kind))))
    return fail(concat(quote(format_condition(condition)), " does not apply to ", protocol.name));
  if (condition.kind == ConditionKind::event_rule)
    return check_breakpoint_name(StepUnit::condition, "rule", condition.text, run);
  if (condition.kind == ConditionKind::message)
    return check_breakpoint_name(StepUnit::message, "message", condition.text, run);
  return check_comparisons({&condition}, run.simulation());
}

Result<void> check_breakpoint(const Stop& stop, const Run& run) {
  if (Result<void> known = check_has_servers(server_bit(stop.server), run); !known) return known;
  const ProtocolInfo& protocol = run.simulation().protocol().info();
  if (!protocol.traits.signs_messages && (is_client(stop.server) || is_twin(stop.server)))
    return fail(concat(quote(format_stop(stop)), " does not apply to ", protocol.name));
  if (const std::string& text = stop.unit == StepUnit::condition ? stop.message : stop.guard; !text.empty()) {
    const Condition condition = *parse_condition(text);
    for (const Condition* simple : simple_conditions(condition))
      if (Result<void> valid = check_simple_condition(*simple, run); !valid) return valid;
  }
  if (stop.unit == StepUnit::watch) {
    const std::string field = parse_watch_target(stop.message)->field;
    if (field.empty()) return {};
    return find_example_variable(example_variables(run.simulation()), field, run.world())
        .map([](const Field&) {});
  }
  if (stop.message.empty() || stop.unit == StepUnit::condition || stop.unit == StepUnit::number) return {};
  return check_breakpoint_name(stop.unit,
                               stop.unit == StepUnit::line      ? "line"
                               : stop.unit == StepUnit::message ? "message"
                                                                : "invariant",
                               stop.message, run);
}

/// Names the rule and the line that made the change, or else the rules that the event ran.
std::string cause_of_change(const Stop& watch, const WatchTarget& target, const Run& run, Listing listing) {
  const PseudoCode& code = run.code().pseudo_code(listing);
  const std::vector<ExecutedLine>& lines = run.code().executed_lines(listing);
  const ExecutedLine* assignment = find_assignment(code, lines, watch.server, target.field);
  std::vector<std::string> rules;
  for (const ExecutedLine& line : lines)
    if (const std::string_view rule = rule_of_line(code, line);
        !rule.empty() &&
        (assignment == nullptr || assignment == &line || rule_of_line(code, *assignment).empty()))
      add_breakpoint_name(rules, std::string(rule));
  std::string list;
  for (const std::string& rule : rules) append_item(list, ", ", rule);
  return concat(
      assignment == nullptr ? ""
                            : concat(" It is set by line ", code.at(assignment->position).number, " of “",
                                     code.handlers[assignment->position.handler].title, "”."),
      rules.empty() ? "" : concat(rules.size() == 1 ? " Rule: " : " Rules of this event: ", list, "."));
}

std::string describe_change(const Stop& watch, const std::vector<std::string>& names,
                            const std::string& before, const std::string& after) {
  const auto shown = [](const std::string& value) {
    return value.empty() || value == server_label(0) ? "none"
                                                     : concat("`", traces::without_markup(value), "`");
  };
  return concat(server_name(names, watch.server), "'s ", watch.message,
                shown(before) == shown(after)
                    ? " has an entry replaced."
                    : concat(" changes from ", shown(before), " to ", shown(after), "."));
}

std::string describe_watched_change(const Stop& watch, const Run& run, Listing listing) {
  const WatchTarget target = *parse_watch_target(watch.message);
  return describe_change(
             watch, run.names(),
             watched_value(run.simulation().previous_state().world, watch.server, target, run.names()),
             watched_value(run.world(), watch.server, target, run.names())) +
         cause_of_change(watch, target, run, listing);
}

/// `Source` is a Run or a Recording.
template <class Source>
Result<Stop> parse_checked_breakpoint(std::string_view text, const Source& source) {
  const auto is_stop = [](std::string_view words) { return parse_stop(words).has_value(); };
  Result<Stop> stop = parse_stop(with_server_letters(trim_blanks(text), source.names(), is_stop));
  if (!stop) return stop;
  if (stop->message.empty() && stop->server == 0 && stop->guard.empty())
    return fail(concat(quote(text), " needs an argument or a server, as in 'leader at B' or 'event 42'"));
  if (const Result<void> known = check_breakpoint(*stop, source); !known) return fail(known.error().text);
  return stop;
}

}  // namespace

Result<Stop> parse_breakpoint(std::string_view text, const Run& run) {
  return parse_checked_breakpoint(text, run);
}

Result<Stop> parse_breakpoint(std::string_view text, const Recording& recording) {
  return parse_checked_breakpoint(text, recording);
}

std::vector<std::string> message_types(const Recording& recording) {
  std::vector<std::string> types;
  if (recording.is_from_our_servers()) {
    const Protocol<Command>* protocol = find_protocol(recording.store().protocol());
    types.assign(protocol->info().message_names.begin(), protocol->info().message_names.end());
    return types;
  }
  constexpr size_t kMaxTypes = 64;
  for (const ArrowRecord& arrow : recording.timeline().arrows)
    if (types.size() < kMaxTypes) add_breakpoint_name(types, std::string(type_of(arrow)));
  return types;
}

std::string breakpoint_reason(const Stop& breakpoint, const Recording& recording) {
  const uint64_t event = recording.event();
  if (breakpoint.unit != StepUnit::watch) return traces::without_markup(recording.title(event)) + ".";
  return describe_change(breakpoint, recording.names(),
                         traces::recorded_value(recording.store(), breakpoint, event - 1),
                         traces::recorded_value(recording.store(), breakpoint, event));
}

std::string breakpoint_reason(const Stop& breakpoint, const Run& run, Listing listing) {
  if (breakpoint.unit == StepUnit::line) {
    // Several handlers may share a line's id, so the place comes from the execution.
    for (const Listing searched : {listing, other_listing(listing)}) {
      const PseudoCode& code = run.code().pseudo_code(searched);
      for (const ExecutedLine& line : run.code().executed_lines(searched))
        if (code.at(line.position).answers_to(breakpoint.message))
          return concat("Server ", server_name(run.world().config().names, line.server), " reached line ",
                        code.at(line.position).number, " of “", code.handlers[line.position.handler].title,
                        "”.");
    }
  } else if (breakpoint.unit == StepUnit::message) {
    for (const ArrowRecord& arrow : run.timeline().arrows)
      if (arrow.sent_event == run.event() && type_of(arrow) == breakpoint.message)
        return concat("Server ", server_name(run.world().config().names, arrow.from), " sent ", arrow.name,
                      ".");
  } else if (breakpoint.unit == StepUnit::violation && !breakpoint.message.empty()) {
    return concat(capital(invariant_title(breakpoint.message, run.options().protocol)), " is violated.");
  } else if (breakpoint.unit == StepUnit::watch) {
    return describe_watched_change(breakpoint, run, listing);
  } else if (breakpoint.server != 0 || !breakpoint.message.empty() || !breakpoint.guard.empty()) {
    return concat("It meets `", format_stop(breakpoint, run.names()), "`.");
  }
  return {};
}

}  // namespace paxoscope
