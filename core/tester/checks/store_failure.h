// The kinds of bug in a key/value solution, and the wording that their failures share.
#pragma once

#include <string>

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

/// The ID of each Layer.
inline constexpr std::string_view kLayerNames[] = {"", "unknown", "clerk", "service", "raft"};

/// In the order of the table in store_failure.cpp.
enum class StoreBug : uint8_t {
  applied_twice,
  table_not_in_snapshot,
  replayed_entry,
  wrong_reply,
  cached_result,
  local_read,
  omits_maybe,
  gives_up,
  misreports,
  stale_snapshot,
  lost_write,
  snapshot_ahead,
  snapshot_size,
  state_size,
  blocked_applier,
  handler_waits,
  clerk_stays,
};

/// Finishes a failure with the bug's name, layer and advice.
Failure finish_as(FailureBuilder& failure, StoreBug bug);

/// Returns the write whose value is in a command's text, or null.
const ClerkOperation* write_in(const Transcript& transcript, const std::string& command);

/// Adds the steps of a Clerk's operations and calls to a story.
class ClerkSteps {
 public:
  ClerkSteps(const Transcript& transcript, FailureBuilder& failure)
      : transcript_(transcript), failure_(failure) {}

  [[nodiscard]] std::string text(const ClerkOperation& operation) const {
    return operation.text(transcript_.front_end.clerks);
  }
  [[nodiscard]] std::string result(const ClerkOperation& operation) const {
    return operation.result_text(transcript_.front_end.clerks);
  }
  /// Returns the sentence that says which write an entry holds, given the event that delivers it.
  [[nodiscard]] std::string contents(const Event& delivery) const;
  void began(const ClerkOperation& operation, std::string detail = {});
  /// Each of these does nothing if the event has not happened.
  void returned(const ClerkOperation& operation, const std::string& detail = {});
  void delivered(const ClerkCall& call, const std::string& detail = {});

 private:
  const Transcript& transcript_;
  FailureBuilder& failure_;
};

}  // namespace paxoscope::testing::checks
