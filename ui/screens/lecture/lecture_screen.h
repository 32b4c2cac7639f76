// The page of a lecture: its contents, which its owner can edit, and its title slides.
#pragma once

#include <optional>
#include <utility>

#include "ui/screens/common/form.h"
#include "ui/screens/common/page_screen.h"
#include "ui/screens/lecture/lecture_editor.h"

namespace paxoscope::ui {

class LectureScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  OpenLecture& lecture() { return open_; }
  [[nodiscard]] const OpenLecture& lecture() const { return open_; }
  /// Forgets what belongs to the previous lecture.
  void reset();
  /// Shows the title slide of `part`, or else the contents.
  void show(std::optional<size_t> part, bool presents);
  [[nodiscard]] std::optional<size_t> slide() const { return slide_; }

  [[nodiscard]] Section section() const override { return open_.is_own() ? Section::work : Section::course; }
  [[nodiscard]] float presentation_scale() const override;
  void end_presentation() override { presents_ = false; }
  void on_hidden() override { presents_ = false; }

 private:
  void draw_page(Context& context, const Rect& area) override;
  bool take_escape() override { return std::exchange(presents_, false); }
  void take_clicker(Context& context, const LecturePlace& start);
  void draw_slide(Context& context, const Rect& area, size_t position);
  void draw_actions(Context& context, Form& form, const std::optional<LecturePlace>& saved);

  OpenLecture open_;
  LectureEditor editor_;
  PageScroll scroll_;
  std::optional<size_t> slide_;
  bool presents_ = false;
};

}  // namespace paxoscope::ui
