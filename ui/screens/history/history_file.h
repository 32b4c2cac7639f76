// A history file that the user has opened, which can be checked again under other conventions or limits.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "base/result.h"
#include "engine/history_picture/checked_history.h"

namespace paxoscope::ui {

/// The whole file stays in memory, so the limit is lower than that of `paxoscope check-history`.
inline constexpr uint64_t kMaxOpenedHistoryBytes = uint64_t{256} << 20;

struct HistorySettings {
  histories::ReadOptions reading = {};
  uint64_t effort = 1;  ///< Multiplies the number of search steps.
  histories::Consistency consistency = histories::Consistency::linearizable;
};

struct HistoryFile {
  /// Reads and checks `text`. Errors have the form "NAME:LINE: reason".
  static Result<std::unique_ptr<HistoryFile>> open(const std::string& name,
                                                   std::shared_ptr<const std::string> text,
                                                   HistorySettings settings);

  /// Returns whether a higher effort may settle an inconclusive check.
  [[nodiscard]] bool can_search_longer() const;

  std::shared_ptr<const std::string> text;
  HistorySettings settings;
  histories::CheckedHistory checked;
  std::optional<std::string>
      suggested_initial;  ///< An initial value that may explain the violation, as JSON.
};

}  // namespace paxoscope::ui
