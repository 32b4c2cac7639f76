// Draws a typed question, with the evidence of the selected answer on it.
#pragma once

#include <optional>

#include "solve/solution.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

struct DiagramContent {
  solve::QuestionKind kind;
  const solve::Diagram& diagram;
  const solve::Evidence& evidence;  ///< Empty while the answer is hidden.
  const solve::Answer* asked;       ///< Its subjects are highlighted. It may be null.
};

struct DrawnDiagram {
  float height = 0;
  float overflow = 0;                    ///< The width of the columns that do not fit.
  bool has_notes = false;                ///< The rows' notes had room beside them.
  bool has_arrow_labels = true;          ///< Every arrow's label had room beside it.
  std::optional<uint32_t> pressed = {};  ///< An event of a clock diagram.
};

/// Draws from the top of `area`. It aims at that height, but takes more if the rows need it. `pan` moves the
/// columns to the left.
DrawnDiagram draw_question_diagram(Context& context, const Rect& area, const DiagramContent& content,
                                   float pan);

/// Draws an entry, an operation or the like, without its label.
void draw_item_box(const Rect& box, const solve::DiagramItem& item);
ImU32 tone_colour(AnswerTone tone);
/// Draws a tick, a ring or a cross in a disc.
void draw_tone_badge(ImVec2 centre, float css_radius, AnswerTone tone);

}  // namespace paxoscope::ui
