// The form that precedes the lesson editor: a title, a protocol and a cluster.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "default_protocols.h"
#include "ui/screens/common/form.h"
#include "ui/screens/common/page_screen.h"

namespace paxoscope::ui {

class NewLessonScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  [[nodiscard]] Section section() const override { return Section::teachers; }

 private:
  void draw_page(Context& context, const Rect& area) override;
  void choose_protocol(const std::string& id);
  /// Returns the text of the scenario that the form describes.
  [[nodiscard]] Result<std::string> scenario_text(std::vector<std::string> names) const;

  PageScroll scroll_;
  std::string title_;
  std::string protocol_ = kDefaultLessonProtocol;
  uint32_t servers_ = 3;
  std::string names_;
};

}  // namespace paxoscope::ui
