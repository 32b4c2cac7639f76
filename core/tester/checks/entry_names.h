// Gives each entry one name in a story that has both messages and what the service saw.
#pragma once

#include <string>

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

/// A log that starts at 0 or hides no-ops gives an entry one index in AppendEntries, and another in Start()
/// and on applyCh. The names use the former, because no-ops have no other. An entry that no request has
/// carried is then called by its command.
class EntryNames {
 public:
  /// It reads the whole transcript, so create one only for a failure.
  EntryNames(const Transcript& transcript, const Evidence& evidence);

  /// Whether the run has shown that the messages and the service number some entry differently.
  [[nodiscard]] bool differ() const { return differ_; }
  /// Returns "entry 9" or "command 1000004" for a command that the service knows by `service_index`.
  [[nodiscard]] std::string entry(int64_t command, int64_t service_index) const;
  /// Returns "index 9" or "command 1000004" for the last entry of a snapshot that the service took.
  [[nodiscard]] std::string snapshot_end(int64_t service_index) const;
  /// Adds the step in which a leader accepts a command from its service.
  void add_proposal_step(FailureBuilder& failure, EventIndex proposed) const;

 private:
  /// Returns the index in the messages, or nothing if it is not known.
  [[nodiscard]] std::optional<int64_t> wire_index(int64_t command, int64_t service_index) const;

  const Transcript& transcript_;
  const Evidence& evidence_;
  bool differ_ = false;
};

}  // namespace paxoscope::testing::checks
