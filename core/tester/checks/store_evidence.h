// What the events of a key/value run show about the fate of each operation.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "checks/evidence.h"

namespace paxoscope::testing::checks {

/// Returns how often the result of `read` contains the value of `write`.
size_t times_shown(const ClerkOperation& read, const ClerkOperation& write);

/// It covers the events before `now`, and refers to the transcript.
class StoreEvidence {
 public:
  /// The first delivery of some entries to any service, by index.
  using Entries = std::map<int64_t, EventIndex>;

  explicit StoreEvidence(const Moment& now);

  [[nodiscard]] std::vector<const ClerkCall*> calls_of(const ClerkOperation& operation) const;
  /// Returns the last call of a returned operation whose reply reached the Clerk, or null.
  [[nodiscard]] const ClerkCall* last_call(const ClerkOperation& operation) const;
  [[nodiscard]] bool was_never_served(const ClerkOperation& operation) const;

  /// Returns whether the services' entries can be seen, with the values in them.
  [[nodiscard]] bool shows_values() const { return shows_values_; }
  /// Returns the entries since the operation began that hold a write's value, or a Get's key and no value.
  [[nodiscard]] Entries entries_of(const ClerkOperation& operation) const;
  /// Returns how many operations write this value.
  [[nodiscard]] size_t writers_of(const ClerkOperation& write) const;
  /// Returns the Put with which the result of a Get begins, or null.
  [[nodiscard]] const ClerkOperation* base_of(const ClerkOperation& read) const;
  [[nodiscard]] bool logs_gets() const;
  /// Returns whether some Append has been seen to take effect just once.
  [[nodiscard]] bool has_appended_once() const;
  /// Returns whether that was so although a server got the Append again after its first entry.
  [[nodiscard]] bool has_dropped_duplicate() const;

  /// Returns the last entry that the server's service received while it handled the call.
  [[nodiscard]] std::optional<EventIndex> entry_during(const ClerkCall& call) const;
  [[nodiscard]] bool was_deposed_during(const ClerkCall& call) const;
  /// Returns the highest index that the server's service had reached when it answered the call.
  [[nodiscard]] int64_t index_at_answer(const ClerkCall& call) const;
  /// Returns whether the server that answered the operation had received an entry that may be its own.
  [[nodiscard]] bool has_entry_before_answer(const ClerkOperation& operation) const;

  struct Restoration {
    EventIndex event = 0;  ///< A restart, or the delivery of a snapshot.
    int64_t index = 0;
  };
  /// Returns the first time that the server restored a snapshot with an index from `first` to `last`.
  [[nodiscard]] std::optional<Restoration> restoration(ServerId server, int64_t first, int64_t last) const;

 private:
  const Transcript& transcript_;
  EventIndex end_;
  Entries entries_;
  bool shows_values_ = false;
};

}  // namespace paxoscope::testing::checks
