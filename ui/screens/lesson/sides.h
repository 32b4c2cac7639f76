// A lesson of two runs under one clock: each side has a band that says what its client was told, a stage, and its logs where
// there is room.
#pragma once

#include <array>
#include <string>

#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {

struct Asked;

struct SidesLayout {
  struct Part {
    Rect band, stage, logs, legend;  ///< width 0: not shown
  };
  std::array<Part, 2> parts;
  Rect clock;          ///< width 0: there is no place for it
  bool stacked = false;  ///< one above the other
};
/// Between `area.min.y` and `area.max.y`; `rows`: servers. A question may take `reserve` of that height at another step.
SidesLayout lay_out_sides(LessonForm form, const Rect& area, size_t rows, bool legends = true, float reserve = 0);
/// How the parts of one side are drawn in this form.
const LessonSizes& side_sizes(LessonForm form);

struct SideName {
  std::string title;          ///< "Raft", or the side's place.
  std::string addition = {};  ///< "with PreVote". May be empty.

  std::string whole() const { return addition.empty() ? title : title + " " + addition; }
};
/// What a side is called. An addition to a protocol is named once it is `introduced`; of two equal ones each is called by its place.
std::array<SideName, 2> side_names(const Observation& left, const Observation& right, std::array<bool, 2> introduced);

/// `looks`: left and right.
void draw_sides(Context& context, const SidesLayout& layout, const std::array<SideName, 2>& names,
                const std::array<LessonLook*, 2>& looks);

/// Draws only the two clusters, each with its name and its client's status in its corner: for a lecture or a phone, where they
/// need all the space. Unless `question` is null, it hides whatever the question is not about. Returns whether it shows the
/// clients' status.
bool draw_bare_sides(Context& context, const std::array<Rect, 2>& areas, const std::array<SideName, 2>& names,
                     const std::array<LessonLook*, 2>& looks, const Asked* question);

}  // namespace paxoscope::ui
