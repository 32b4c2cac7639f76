// The base of screens that are a page under the navigation bar, such as the course map.
#pragma once

#include "ui/screens/common/screen.h"

namespace paxoscope::ui {

class PageScreen : public AppScreen {
 public:
  using AppScreen::AppScreen;

  bool draw() final;
  [[nodiscard]] bool wants_wheel(ImVec2 /*pointer*/) const override { return true; }

  /// Returns the place of the search field when the search is open over this page.
  [[nodiscard]] const Rect& search_box() const { return search_box_; }
  /// Returns a frame without a run.
  [[nodiscard]] Frame page_frame() const;

 protected:
  /// Fills `area`, which is everything under the navigation bar, or all of a presentation. The context's
  /// frame has no run.
  virtual void draw_page(Context& context, const Rect& area) = 0;
  /// Returns whether Escape has been used up, so that it does not close the page.
  virtual bool take_escape() { return false; }
  [[nodiscard]] HelpWords help(const Frame& frame) const override;

 private:
  void handle_keys();
  void draw_bar(Context& context, const Rect& area);
  [[nodiscard]] bool closable() const { return shell_.can_go_back && section() != Section::home; }

  Rect search_box_;
};

/// Leads to the material for teachers.
void open_teachers_page(Context& context);

}  // namespace paxoscope::ui
