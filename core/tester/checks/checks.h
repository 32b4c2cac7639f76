// Raft's safety rules, checked against a transcript as it grows.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checks/coverage.h"
#include "model/failure.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// The checks of one run. They report only what the transcript proves.
class Checks {
 public:
  /// `snapshots` says whether the service takes snapshots. Unknown IDs in `skipped_ids` are ignored.
  /// `store` says whether the answers to clients count; before that stage, a node may answer as it likes.
  Checks(uint32_t servers, const std::vector<std::string>& skipped_ids, bool snapshots, bool store = false);
  Checks(Checks&&) noexcept;
  Checks& operator=(Checks&&) noexcept;
  ~Checks();

  /// Returns the violation that `event` completes. Call it once for each event, in order, after the event's
  /// message has been recognized. It reads no later event. Stop at the first failure.
  std::optional<Failure> observe(const Transcript& transcript, EventIndex event);

  [[nodiscard]] Coverage coverage() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace paxoscope::testing
