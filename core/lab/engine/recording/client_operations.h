// The client operations of a recording, and whether they are linearizable.
#pragma once

#include <span>
#include <unordered_map>

#include "engine/recording/recording.h"
#include "engine/recording/server_names.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

class ClientOperations {
 public:
  static constexpr size_t kMaxShown = 200;

  ClientOperations(const TextPool& texts, const ServerNames& names) : texts_(texts), names_(names) {}

  /// Takes an `ask` or `answer` line. `order` is its place in real time among the lines of complete parts,
  /// and unset for a line of another part. Returns what to call the operation.
  std::string add(uint64_t event, TimeUs time_us, std::optional<uint64_t> order, const TraceLine& line);
  /// Checks the operations that were invoked before `horizon`, an order up to which no line is missing.
  std::pair<TraceVerdict, std::optional<Violation>> check(const Result<uint64_t>& horizon);
  /// Returns the newest operations as they stood after `event`.
  [[nodiscard]] std::vector<OperationView> describe(uint64_t event) const;

 private:
  struct Operation {
    OperationReport report;
    TextId id = 0, type_name = 0, value = 0, result = 0;
    ServerId server = 0;
    bool has_result = false;
    bool cannot_be_ordered = false;
    uint64_t invoked_event = 0, returned_event = 0;
    TimeUs invoked_us = 0, returned_us = -1;
    std::optional<uint64_t> invoked_order, returned_order;
  };
  [[nodiscard]] std::string label(const Operation& operation) const;

  const TextPool& texts_;
  const ServerNames& names_;
  std::vector<Operation> operations_;         ///< In order of invocation.
  std::unordered_map<TextId, size_t> by_id_;  ///< The latest operation with each id.
  bool ambiguous_ = false;                    ///< Asks and answers cannot be paired with certainty.
  uint64_t violation_event_ = UINT64_MAX;
};

/// Finds how far the parts prove to hold every client operation. Returns that order, or why there is none.
/// A line's order is its position if there is one part, and otherwise its time: see order_of().
Result<uint64_t> complete_horizon(std::span<const TracePart> parts, const ServerNames& names);
/// Returns the order of the line at `position` in `part`, or nothing if the part is not complete.
std::optional<uint64_t> order_of(std::span<const TracePart> parts, size_t part, size_t position);

}  // namespace paxoscope::traces
