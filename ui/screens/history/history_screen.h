// The screen of a recorded history: its verdict, its picture and the operations that cannot be ordered.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"
#include "ui/screens/common/page_screen.h"

namespace paxoscope::ui {

class HistoryPage;

class HistoryScreen final : public PageScreen {
 public:
  explicit HistoryScreen(Shell& shell);
  ~HistoryScreen() override;

  /// Reads and checks a history in any format that `paxoscope check-history` reads. An error changes nothing.
  Result<void> open(const std::string& name, std::string_view text);

  [[nodiscard]] Section section() const override { return Section::lab; }
  [[nodiscard]] bool wants_zoom(ImVec2 /*pointer*/) const override { return true; }

 private:
  void draw_page(Context& context, const Rect& area) override;
  [[nodiscard]] HelpWords help(const Frame& frame) const override;

  std::unique_ptr<HistoryPage> page_;  ///< Not null while the screen is shown.
};

}  // namespace paxoscope::ui
