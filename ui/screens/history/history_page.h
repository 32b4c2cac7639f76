// Lays out one checked history: the verdict and the controls above its picture, and details below.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ui/screens/history/history_file.h"
#include "ui/views/history/recorded_history_view.h"

namespace paxoscope::ui {

class ButtonFlow;

class HistoryPage {
 public:
  explicit HistoryPage(std::unique_ptr<HistoryFile> file);

  /// `shortcuts` are the characters typed in this frame. Returns the settings with which the user wants the
  /// file checked again, if any.
  std::optional<HistorySettings> draw(Context& context, const Rect& area,
                                      const std::vector<unsigned>& shortcuts);
  [[nodiscard]] const HistoryFile& file() const { return *file_; }

 private:
  void show_key(std::optional<uint64_t> key) { view_.emplace(file_->checked, key); }
  void jump_to_conflict();
  // These take the free part of the page, and return where it now begins or ends.
  [[nodiscard]] float draw_verdict(Context& context, const Rect& free) const;
  float draw_conflict_list(Context& context, const Rect& free);
  [[nodiscard]] float draw_footer(Context& context, const Rect& free) const;
  void draw_view_controls(ButtonFlow& flow);
  void draw_key_controls(ButtonFlow& flow);
  [[nodiscard]] std::optional<HistorySettings> draw_check_controls(ButtonFlow& flow) const;

  std::unique_ptr<HistoryFile> file_;
  std::string finding_;                      ///< Empty unless the history is not linearizable.
  std::optional<RecordedHistoryView> view_;  ///< Always set; it is replaced when the key changes.
  Scroll conflict_scroll_;
};

}  // namespace paxoscope::ui
