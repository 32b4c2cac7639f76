// The results of Test on all protocols.
#pragma once

#include <optional>
#include <vector>

#include "analysis/sweep/sweep.h"
#include "ui/screens/common/form.h"
#include "ui/screens/common/page_screen.h"

namespace paxoscope::ui {

/// Plays its sweep in a part of each frame. All functions but open() require that one has been opened.
class SweepScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  void open(SweepPlan plan);

  [[nodiscard]] const SweepPlan& plan() const { return sweep_->plan(); }
  [[nodiscard]] const Observation& network() const { return network_; }
  /// Returns the rows that the user has left ticked for export.
  [[nodiscard]] std::vector<SweepRow> exported_rows() const;
  [[nodiscard]] Section section() const override { return Section::lab; }

 private:
  void draw_page(Context& context, const Rect& area) override;
  void simulate(Context& context);
  void draw_setup(Context& context, Form& form);
  void draw_results(Context& context, Form& form, float css_row_height);
  void draw_progress(Context& context, Form& form);
  void draw_exports(Context& context, Form& form);
  void draw_row(Context& context, Form& form, const Rect& area, const SweepRow& row, TimeUs axis_us);

  std::optional<Sweep> sweep_;
  Observation network_;
  std::vector<const ProtocolInfo*> unticked_;
  PageScroll scroll_;
  PageScroll setup_scroll_;
};

}  // namespace paxoscope::ui
