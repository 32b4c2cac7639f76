// The reference as a screen of the App.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "ui/screens/common/page_screen.h"
#include "ui/screens/reference/reference_view.h"

namespace paxoscope::ui {

class ReferenceScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  void open(reference::Location location) {
    wanted_.reset();
    view_.open(location);
  }
  /// Opens a page, at a rule unless `rule_code` is empty, once the reference has arrived.
  void open(std::string page_id, std::string rule_code) {
    wanted_ = {std::move(page_id), std::move(rule_code)};
  }
  void set_failure(std::string reason) { failure_ = std::move(reason); }

  void apply(const Command& command) override;
  [[nodiscard]] Section section() const override { return Section::reference; }

 private:
  void draw_page(Context& context, const Rect& area) override;

  ReferenceView view_;
  std::optional<std::pair<std::string, std::string>> wanted_;  ///< A page and a rule.
  std::string failure_;
};

}  // namespace paxoscope::ui
