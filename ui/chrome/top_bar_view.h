// The state of the bar at the top, which the navigation, the lab's bar and their menus share.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/menus/run_menu.h"

namespace paxoscope::ui {

enum class TopMenu : uint8_t { none, sections, scenarios, protocols, beside, rules, more, speeds, share };

/// How the lesson's bar leads to the editor.
enum class LessonEditing : uint8_t {
  none,
  own,    ///< The lesson is not built in, so it can be edited.
  draft,  ///< The author is trying the editor's draft.
};

/// What the bar needs beyond the frame and keeps between frames.
struct TopBarView {
  Section section = Section::home;      ///< highlighted in the navigation
  TopMenu menu = TopMenu::none;         ///< open
  float scenario_left = 0;              ///< where the scenario's menu stands
  float protocol_left = 0;              ///< where the protocols' menu stands
  float beside_left = 0;                ///< and that of what stands on the right
  std::string beside;                   ///< the protocol there; empty: the run is alone
  std::vector<std::string> beside_off;  ///< the rules that are off there
  bool on_white = false;                ///< drawings that are saved are light, whatever the theme
  StepView figure =
      StepView::logs;           ///< A view that the Share menu offers besides the logs, if it is another.
  bool exports_figure = false;  ///< The user last chose that view rather than the logs.
  bool help_open = false;
  bool sections_folded = false;  ///< The lab's bar has no room for the sections, so its Menu lists them.
  bool lesson_left = false;      ///< there is a lesson to go back to
  bool test_left = false;        ///< Another run has replaced a tested run, which the lab can show again.
  LessonEditing editing = LessonEditing::none;
  int speed_index = 0;                             ///< of kSpeeds
  RunMenu::Page run_page = RunMenu::Page::closed;  ///< a menu of the bar asks for this one

  void toggle(TopMenu which) { menu = menu == which ? TopMenu::none : which; }
};

}  // namespace paxoscope::ui
