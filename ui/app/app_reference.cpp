// The ways into the search and the reference from the other screens.
#include <utility>

#include "ui/app/app.h"

namespace paxoscope::ui {

void App::take_search_key() {
  ImGuiIO& io = ImGui::GetIO();
  if (!letter_keys_ || io.WantTextInput || io.KeyCtrl || io.KeySuper || course_.searching()) return;
  ImVector<ImWchar>& typed = io.InputQueueCharacters;
  const ImWchar* slash = typed.find('/');
  if (slash == typed.end()) return;
  typed.erase(typed.begin(), slash + 1);  // Whatever follows in the same frame belongs to the query.
  open_search();
}

void App::open_search() {
  if (exam_screen_.in_front()) return;
  course_.open_search(top_bar_.menu != TopMenu::scenarios);
  top_bar_.menu = TopMenu::scenarios;
}

void App::open_rule(const std::string& code) {
  const reference::Location rule =
      reference::find_rule((fixed_ ? fixed_->observation : observation_).protocol, code);
  if (rule.page == nullptr) return show_notice("This protocol has no reference sheet.");
  course_.open_reference(rule);
  top_bar_.menu = TopMenu::scenarios;
}

void App::add_scenario_text(std::string_view id, std::string toml) {
  course_.add_scenario_text(id, std::move(toml));
  wake();
}

}  // namespace paxoscope::ui
