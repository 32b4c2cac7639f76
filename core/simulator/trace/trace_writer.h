// Writes headers and events in Paxoscope's trace format (web/docs/traces.md). LineDecoder reads them back.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "trace/trace_line.h"

namespace paxoscope::traces {

/// Places an event in its trace. A watcher changes the time without touching the event's own members.
struct LineStamp {
  ServerId server = 0;
  TimeUs time_us = 0;
  uint64_t count = 0;                 ///< `n`: the server's count of its lines; 0 if they are not counted.
  std::optional<uint64_t> step = {};  ///< `e`: consecutive lines with the same step are shown together.
};

/// Returns a header with its line break. `more` holds further JSON members, each after a comma.
std::string header_line(const TraceHeader& header, const TextPool& texts, std::string_view more = {});

/// Returns an event with its line break. `count` and `step` are as in LineStamp.
std::string event_line(const TraceLine& event, const TextPool& texts, uint64_t count = 0,
                       std::optional<uint64_t> step = {});

// The two halves of event_line(), between which an event travels from a server to a watcher.

/// Returns the members that do not belong to the stamp. The first is "k".
std::string event_members(const TraceLine& event, const TextPool& texts);
std::string stamped_line(const LineStamp& stamp, std::string_view members);

// These return a part of a DetailReport as a JSON object.
std::string detail_json(const MembershipReport& membership, const TextPool& texts);
std::string detail_json(const ElectionView& election, const TextPool& texts);
std::string detail_json(const ShadowLogView& shadow_log, const TextPool& texts);

/// Returns `[number,owner]`, followed by the configuration and the priority unless they have their defaults.
std::string ballot_json(const Epoch& epoch);

}  // namespace paxoscope::traces
