// What an exam's screen consists of.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "exam/exam.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {

/// A question and what was ticked.
struct Sheet {
  const exam::Question& question;
  const std::vector<bool>& ticked;
  bool open;  ///< not answered yet
};

/// All logs with the terms of their entries. Where servers are the answer, their rows are the options: returns the one that was pressed.
std::optional<size_t> draw_exam_logs(Context& context, const Rect& area, LessonLook& look, const Sheet& sheet);
/// Operations as bars from request to answer, lettered as they began. `whole`: all of them as they will have ended.
void draw_exam_history(Context& context, const Rect& area, const LessonLook& look, const std::vector<OperationView>& whole, const Sheet& sheet);

/// One mark for each question of the exam, and the buttons below.
enum class ExamMark : uint8_t { to_come, here, given, right, wrong };
struct FootWords {
  std::string left, right;       ///< what is said beside the buttons
  std::string first, second;     ///< the filled button, and one more; empty: there is none
  bool enabled = true;
};
/// Returns 1 or 2 for the button that was pressed.
int draw_exam_foot(Context& context, const Rect& area, LessonForm form, const std::vector<ExamMark>& marks, const FootWords& words);

/// The open menu of what can be taken along; its upper left corner is at `at`.
void draw_exam_share(Context& context, const Rect& view, ImVec2 at, TopBarView& bar);

/// Questions that are to come again, and the way to them. Returns its height.
float draw_due(Context& context, ImVec2 top_left, float width, const Rect& sight, const std::vector<uint32_t>& kinds);
/// On the course map: what can be practised, and an exam of all. Returns its height.
float draw_exam_offers(Context& context, ImVec2 top_left, float width, const Rect& sight);

}  // namespace paxoscope::ui
