// What is pressed in a lesson: its bar, its foot, the tools of a task.
#pragma once

#include <string>
#include <vector>

#include "lesson/play.h"
#include "ui/chrome/topbar.h"
#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {

/// A button in type of any size. `cap`: the key that does the same.
struct BigButton {
  std::string_view key, word;
  const char* shape = nullptr;
  float css_size = 15;
  bool primary = false, enabled = true;
  std::string_view cap = {};
  std::string_view label = {};  ///< the accessible name; empty: the word
};
bool big_button(Context& context, const Rect& rect, const BigButton& what);
/// As wide as its words ask for, with this much room at both sides.
float width_of(const BigButton& what, float css_room);

/// Tools, what they are used on, and what is free.
struct ToolBox {
  std::vector<LessonPlay::ToolLeft> tools;
  ActionPicker picker;
  uint32_t budget = 0;  ///< uses of all tools together that are left
  bool has_down_server = false;
  bool links_cut = false;
  size_t hints_left = 0;  ///< before the solution is offered
  std::vector<LessonPlay::Station> stations;
};
float tools_height(const LessonLook& look, const ToolBox& box);
/// Nothing here is used on links or messages.
bool aim_at_servers(const ToolBox& box);
/// The way to the goal in one row: what was passed says its words.
void draw_stations(Context& context, const Rect& row, const LessonLook& look, const ToolBox& box,
                   bool reached);
enum class FreeAct : uint8_t { none, join_links, restart, wait, hint, show_one_way, leave };
FreeAct draw_tools(Context& context, const Rect& area, const LessonLook& look, ToolBox& box);
/// Draws the buttons that cost nothing. `tight` shortens them and leaves out those that are disabled.
FreeAct draw_free_acts(Context& context, const Rect& row, const ToolBox& box, bool tight);

/// What the foot says and offers.
struct FootLook {
  int step = 0;  ///< -1: before the first; `steps`: behind the last
  int steps = 0;
  std::string next = "Next";
  std::string note;  ///< in place of the step count
  std::string back = "Back", again = "Again";
  int minutes_left = -1;
  bool can_back = false, can_again = false;
  bool has_contents = false;  ///< The lesson is a part of a lecture.
  float faded = 0;  ///< How far a lecture's buttons have faded since the pointer last moved.
};
enum class FootPress : uint8_t { none, next, back, again, code, exit, what_if, contents };
FootPress draw_foot(Context& context, const Rect& area, const LessonLook& look, const FootLook& foot);
/// Draws one bar for each step along the top of `area`.
void draw_progress(const Rect& area, const LessonLook& look, const FootLook& foot);

/// What a person may do beside going on, each with a sentence.
struct Offer {
  enum class Kind : uint8_t { task, rule, practice, sheet, scorm, atlas } kind;
  std::string_view word;
  std::string text;
  const char* shape;
};
float offers_height(const LessonLook& look, size_t count);
/// Returns the position of the one that was pressed.
std::optional<size_t> draw_offers(Context& context, const Rect& area, const LessonLook& look,
                                  const std::vector<Offer>& offers);

/// Draws a lesson's summary as a card in the middle of `area`, in smaller type if necessary.
void draw_lesson_summary(Context& context, const Rect& area, const LessonLook& look,
                         const std::vector<std::string>& lines);

/// Name and track of the lesson; what leads to the lecture and to the lab; theme and help.
enum class BarPress : uint8_t { none, lecture, lab };
BarPress draw_lesson_bar(Context& context, const Rect& area, const std::string& track, TopBarView& bar);

}  // namespace paxoscope::ui
