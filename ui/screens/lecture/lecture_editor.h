// The controls with which the owner of a lecture adds, orders and changes its parts. Each edit is saved at
// once.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "ui/screens/common/form.h"
#include "ui/screens/common/screen.h"
#include "ui/screens/lecture/open_lecture.h"

namespace paxoscope::ui {

class LectureEditor {
 public:
  void draw(Context& context, Form& form, OpenLecture& open, Shell& shell);

 private:
  enum class Shelf : uint8_t { none, work, lessons, demonstrations, comparisons };

  void draw_part(Context& context, Form& form, Lecture& lecture, size_t position);
  void draw_details(Context& context, Form& form, Lecture& lecture, size_t position);
  /// Returns the part that the user adds, or why that is not possible.
  std::optional<Result<LecturePart>> draw_shelf(Form& form, const WorkLibrary& library);

  std::optional<size_t> selected_;
  Shelf shelf_ = Shelf::none;
  bool has_edit_ = false;  ///< In this frame.
  /// The part that was removed last, and its position.
  std::optional<std::pair<size_t, LecturePart>> removed_;
};

}  // namespace paxoscope::ui
