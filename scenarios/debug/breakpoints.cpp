#include "scenarios/debug/breakpoints.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "check/added_invariants.h"
#include "protocols.h"
#include "scenarios/debug/diagnosis.h"
#include "scenarios/debug/listings.h"
#include "scenarios/run/run.h"
#include "view/describe_text.h"

namespace paxoscope {
namespace {

/// Returns the names that a breakpoint of this unit can have in `run`.
std::vector<std::string> breakpoint_names(StepUnit unit, const Run& run) {
  const ProtocolInfo& protocol = find_protocol(run.options().protocol)->info();
  std::vector<std::string> names;
  if (unit == StepUnit::message) {
    names.assign(protocol.message_names.begin(), protocol.message_names.end());
  } else if (unit == StepUnit::violation) {
    for (size_t i = 0; i < kCheckCount; ++i)
      if (const auto id = static_cast<CheckId>(i); applies(id, protocol.traits))
        names.emplace_back(check_info(id).id);
    for (const InvariantInfo* added : added_invariants(protocol)) names.emplace_back(added->id);
  } else {
    for (const Listing listing : {Listing::implementation, Listing::textbook})
      for (const CodeHandler& handler : run.code().pseudo_code(listing).handlers)
        for (const CodeLine& line : handler.lines)
          if (line.kind == CodeLineKind::statement &&
              std::find(names.begin(), names.end(), line.id) == names.end())
            names.push_back(line.id);
  }
  return names;
}

}  // namespace

Result<Stop> parse_breakpoint(std::string_view text, const Run& run) {
  Result<Stop> stop = parse_stop(text);
  if (!stop || stop->message.empty())
    return fail(
        concat(quote(text), " is not a breakpoint; expected 'line ID', 'message NAME' or 'invariant ID'"));
  const std::vector<std::string> names = breakpoint_names(stop->unit, run);
  if (std::find(names.begin(), names.end(), stop->message) != names.end()) return stop;
  std::string choices;
  for (const std::string& name : names) append_item(choices, ", ", name);
  return fail(concat(find_protocol(run.options().protocol)->info().name, " has no ",
                     text.substr(0, text.find(' ')), " named ", quote(stop->message),
                     "; expected one of: ", choices));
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
  }
  return {};
}

}  // namespace paxoscope
