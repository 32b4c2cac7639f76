// Draws and plays a case of the simulation of whole servers, in which the clients propose the user's entries.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node_simulation/workload/case_driver.h"
#include "testing/simulation/ledger.h"
#include "testing/simulation/test_coverage.h"

namespace paxoscope::simulation {

using native::sim::workload::ServerCase;

/// Returns a case whose requests have the details 0, 1, 2 and so on, which are EntryNumbers.
ServerCase draw_application_case(const Protocol<Payload>& protocol, uint64_t seed);

/// The entry at which a run has failed.
struct FailedEntry {
  LogIndex index = 0;  ///< 0 if the failure is not about an entry.
  std::optional<EntryNumber> entry = {};
  Restore restore = {};  ///< The restore that is to blame, if a server's is.
  bool operator==(const FailedEntry&) const = default;
};

struct ApplicationRun {
  native::sim::workload::CaseResult result = {};
  FailedEntry failed = {};
  std::vector<std::pair<LogIndex, EntryNumber>> applied = {};  ///< Ascending.
  std::string trace = {};
  TestCoverage coverage = {};
  StatePair states = {};  ///< As in Finding.
};

/// Returns the trace of a run that has ended with `result`. The verdict shows `states`.
std::string trace_with_states(const native::sim::workload::CaseDriver& driver,
                              native::sim::workload::CaseResult result, const StatePair& states,
                              const std::string& replay);

struct TraceRequest {
  FailedEntry story;   ///< The way of this entry is marked as the failure's story.
  std::string replay;  ///< How to repeat the run.
};

/// `entries` has one for each request that the case was drawn with. Tracing does not change the run.
ApplicationRun play_application_case(const ServerCase& played, const detail::TestedApplication& application,
                                     const std::vector<detail::GeneratedEntry>& entries,
                                     const std::optional<TraceRequest>& trace = {});

}  // namespace paxoscope::simulation
