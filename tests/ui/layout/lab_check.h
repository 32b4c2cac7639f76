// Checks that only the lab needs: its stage stays in place, and its sentences are whole.
#pragma once

#include <string>
#include <vector>

#include "tests/ui/layout/layout_check.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// Where the cluster, its servers and the logs' items are in one frame.
class StagePlaces {
 public:
  /// `logs` is the area whose items are recorded; it has no width while a sheet covers the logs.
  StagePlaces(const std::vector<LayoutBox>& boxes, const Semantics& semantics, const Rect& logs);

  /// Returns a line for each thing that has moved or gone since `before`. Covered logs may be gone.
  [[nodiscard]] std::string moves_since(const StagePlaces& before) const;
  [[nodiscard]] size_t log_items() const { return logs_.size(); }

 private:
  struct LogItem {
    uint32_t id;
    std::string label;
    Rect rect;
  };

  std::vector<Rect> cluster_;
  std::vector<LogItem> logs_;
  bool logs_covered_;
};

/// Returns a line for each sentence that is drawn with an ellipsis, and one if the text in `step_bar` is
/// anything but the event's whole title followed by whole sentences of its reasons. Outside the step bar, a
/// sentence is a text that ends with a full stop in the accessibility tree.
std::string sentence_faults(const std::vector<LayoutBox>& boxes, const Semantics& semantics,
                            const Rect& step_bar, const EventView& event);

}  // namespace paxoscope::ui
