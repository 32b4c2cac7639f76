// The reference as a screen of the App.
#pragma once

#include "ui/screens/common/page_screen.h"
#include "ui/screens/reference/reference_view.h"

namespace paxoscope::ui {

class ReferenceScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  void open(reference::Location location) { view_.open(location); }

  void apply(const Command& command) override;
  [[nodiscard]] Section section() const override { return Section::reference; }

 private:
  void draw_page(Context& context, const Rect& area) override { view_.draw(context, area); }

  ReferenceView view_;
};

}  // namespace paxoscope::ui
