// The home screen: what Paxoscope is, a running cluster, and the ways in.
#pragma once

#include <memory>

#include "ui/chrome/search/page_scroll.h"
#include "ui/screens/common/page_screen.h"
#include "ui/screens/home/demo.h"

namespace paxoscope::ui {

class HomeScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  /// Hands over the simulation, after an open_lab command.
  std::unique_ptr<Run> take_run() { return demo_.take_run(); }

  void apply(const Command& command) override;
  [[nodiscard]] Section section() const override { return Section::home; }

 private:
  void draw_page(Context& context, const Rect& area) override;
  // Each of these draws from `at` downward and returns the y at which it ends.
  float draw_introduction(Context& context, ImVec2 at, float width, float headline_size);
  float draw_start_button(Context& context, ImVec2 at, float width);
  float draw_entry_cards(Context& context, ImVec2 at, float width, bool low);
  float draw_topics(Context& context, ImVec2 at, float width);
  /// Returns how far the picture of topic `index` is through its animation, which starts when it becomes
  /// `hot`.
  float picture_progress(Context& context, size_t index, bool hot);

  HomeDemo demo_;
  PageScroll scroll_;
  size_t hot_topic_ = SIZE_MAX;
  double hot_since_s_ = 0;
};

}  // namespace paxoscope::ui
