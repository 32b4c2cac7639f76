// The lab's screen: it arranges the views of a run, and their bars and menus.
#pragma once

#include "ui/screens/lab/lab_transport.h"

namespace paxoscope::ui {

class LabScreen final : public AppScreen {
 public:
  using AppScreen::AppScreen;

  LabModel& model() { return lab_; }
  [[nodiscard]] const LabModel& model() const { return lab_; }
  LabLoader& loader() { return loader_; }
  LabTransport& transport() { return transport_; }
  LabDebugger& debugger() { return lab_.debugger; }
  Workspace& workspace() { return lab_.workspace; }
  RunPlayer& player() { return lab_.player; }
  [[nodiscard]] const RunPlayer& player() const { return lab_.player; }

  bool draw() override;
  void apply(const Command& command) override;
  void on_hidden() override;
  [[nodiscard]] Section section() const override { return Section::lab; }
  [[nodiscard]] float presentation_scale() const override;
  void end_presentation() override { lab_.workspace.presenting = false; }
  [[nodiscard]] bool wants_wheel(ImVec2 pointer) const override;
  [[nodiscard]] bool wants_zoom(ImVec2 pointer) const override;

 private:
  [[nodiscard]] HelpWords help(const Frame& frame) const override;
  void update_menus();
  void draw_workspace(Context& context, const Layout& layout);
  void draw_bar(Context& context, const Layout& layout);

  LabModel lab_{shell_, selection_, timeline_view_, memory_, [this] { loader_.show_current(); }};
  LabLoader loader_{lab_, *this};
  LabTransport transport_{lab_, loader_};
};

}  // namespace paxoscope::ui
