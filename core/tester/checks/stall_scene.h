// What the servers did while they failed to make progress, for the diagnoses of a stall.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

/// It summarizes the second half of the calm period, when the effects of the last faults have died down.
struct StallScene {
  StallScene(const Transcript& run, TimeUs calm_since_us, TimeUs calm_us, bool only_elections,
             ServerSet connected_servers = ~ServerSet{0});

  /// Begins the failure, with a verdict that ends in `diagnosis`.
  [[nodiscard]] FailureBuilder begin(ServerId culprit, const std::string& diagnosis) const;
  /// Returns the requests of this type that were sent in the second half between connected servers. A server
  /// of 0 matches any.
  [[nodiscard]] std::vector<const Message*> requests(RaftType type, ServerId from = 0, ServerId to = 0) const;
  /// Returns the reply to a request, or null.
  [[nodiscard]] const Message* reply_to(const Message& request) const;
  [[nodiscard]] std::string name(ServerId server) const { return transcript.name(server); }

  const Transcript& transcript;
  Evidence evidence;
  TimeUs waited_us;
  bool elections_only;
  ServerSet connected;       ///< The others stay cut off, so they are left out of the summary.
  std::string symptom = {};  ///< If it is not empty, it begins the verdict in place of the usual words.
  EventIndex calm = 0;       ///< The first event after the last fault.
  EventIndex settled = 0;    ///< The first event of the second half.
  /// The leaders in the second half by term, each with its first sign of life there or its last state before.
  std::map<int64_t, Leadership> leaders;
  std::vector<EventIndex> states;  ///< Each connected server's last state event, or kNever.
  ServerSet lagging = 0;  ///< The servers that have applied no command that was submitted in the calm.
  EventIndex first_accepted = kNever, last_refused = kNever;  ///< The proposals of the second half.
};

/// Explains a stall in which no server, or one after another, was leader. Returns nothing if a leader was
/// stable.
std::optional<Failure> diagnose_elections(const StallScene& scene);
/// Explains why the commands of a stable leader did not reach every service.
Failure diagnose_replication(const StallScene& scene);
/// Explains why a follower keeps refusing the stable leader, or keeps getting snapshots, if it does.
std::optional<Failure> diagnose_follower(const StallScene& scene, ServerId follower);

}  // namespace paxoscope::testing::checks
