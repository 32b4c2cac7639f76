// A linearization of a lesson's short history, or the operations that leave it none.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "history/causal_consistency.h"
#include "view/observation.h"

namespace paxoscope {

struct HistoryOrder {
  /// Positions in the history, in an order that explains it. It is empty if there is none, or if the history
  /// has operations other than reads and writes, or more than one key.
  std::vector<uint32_t> order;
  std::vector<uint32_t> unexplained;  ///< If there is no order: the operations that fit nowhere.
};

HistoryOrder find_history_order(const std::vector<OperationView>& operations);

/// How a history stands in the three consistency models, with one client at each server.
struct HistoryModels {
  bool is_linearizable = false;
  bool is_sequential = false;
  bool is_causal = false;
  std::vector<uint32_t> sequential_order;
  std::vector<uint32_t> sequential_conflict;  ///< The reads that no single order explains together.
  std::vector<CausalView> client_orders;      ///< Each process is a server's ID.
};

/// Returns nothing unless all operations are completed reads and writes.
std::optional<HistoryModels> judge_history(const std::vector<OperationView>& operations);

/// Changes the last completed read so that it has found no value. Returns false if there is no such read.
bool make_last_read_stale(std::vector<OperationView>& operations);

}  // namespace paxoscope
