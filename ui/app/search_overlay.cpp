#include "ui/app/search_overlay.h"

#include <string>
#include <utility>
#include <variant>

#include "base/overloaded.h"
#include "engine/file/setup_edit.h"
#include "ui/app/navigator.h"
#include "ui/app/router.h"
#include "ui/app/run_opener.h"
#include "ui/app/run_owner.h"
#include "ui/app/screens.h"
#include "ui/app/search_routes.h"
#include "ui/chrome/lab_menu.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/search/search_panel.h"
#include "ui/chrome/search/tool_target.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void SearchOverlay::open() {
  const ScreenId screen = navigator_.location().screen;
  if (is_assignment(screen) || (screen == ScreenId::practice && screens_.practice.is_graded())) return;
  if (!is_page(screen)) router_.go_to_section(Section::course);
  navigator_.set_search_backdrop(!is_page(screen));
  shell_.bar.menu = TopMenu::none;
  panel_.open();
  if (panel_.model().lacks_scenario_texts() && shell_.platform.fetch_scenario_texts)
    shell_.platform.fetch_scenario_texts();
}

void SearchOverlay::handle_shortcut() {
  ImGuiIO& io = ImGui::GetIO();
  if (!shell_.letter_keys || panel_.is_open() || io.WantTextInput || io.KeyCtrl || io.KeySuper) return;
  ImVector<ImWchar>& typed = io.InputQueueCharacters;
  const ImWchar* slash = typed.find('/');
  if (slash == typed.end()) return;
  typed.erase(typed.begin(), slash + 1);
  open();
}

bool SearchOverlay::draw() {
  PageScreen& page = screens_.page(navigator_.location().screen);
  // The search is modal: the page does not see the pointer, and its semantic items are dropped.
  ImGuiIO& io = ImGui::GetIO();
  const ImVec2 pointer = std::exchange(io.MousePos, {-1, -1});
  bool animating = page.draw();
  io.MousePos = pointer;
  shell_.semantics.begin_frame();

  const Frame frame = page.page_frame();
  Context context = page.context_for(frame, animating);
  chosen_ = panel_.draw(context, page.search_box(), shell_.view);
  draw_tooltip(shell_.view);
  if (!chosen_ && !panel_.is_open()) close_backdrop();
  return animating;
}

void SearchOverlay::follow_choice() {
  const std::optional<reference::SearchTarget> target = std::exchange(chosen_, std::nullopt);
  if (!target) return;
  if (target->location.page != nullptr) {
    screens_.reference.open(target->location);
    shell_.commands.emplace_back(cmd::Navigate{Section::reference});
  } else if (!target->scenario.empty()) {
    shell_.commands.emplace_back(cmd::LoadScenario{target->scenario, target->step});
  } else {
    follow_route(target->screen);
    if (const std::optional<PanelId> tool = targeted_tool(*target))
      shell_.commands.emplace_back(cmd::ShowPanel{*tool});
  }
}

void SearchOverlay::follow_route(reference::TargetScreen target) {
  const auto go_to_section = [&](const SectionRoute& route) {
    screens_.teachers.select_tab(target);
    if (route.question) screens_.solve.open({*route.question});
    shell_.commands.emplace_back(cmd::Navigate{route.section});
  };
  const auto open_example = [&](const ExampleRoute& route) {
    opener_.open(std::move(*Run::create(*load_edited_scenario(route.toml, kEmptyLab), {})));
    route.arrange(runs_.lab());
  };
  const auto open_external = [&](const ExternalRoute& route) {
    if (in_lms_package() && !route.packaged_scenario.empty()) {
      shell_.commands.emplace_back(cmd::LoadScenario{std::string(route.packaged_scenario)});
      return;
    }
    shell_.commands.emplace_back(cmd::Share{route.kind, std::string(route.page)});
    close_backdrop();
  };
  std::visit(Overloaded{go_to_section, open_example, open_external}, search_route(target));
}

void SearchOverlay::close_backdrop() {
  if (navigator_.location().is_search_backdrop) shell_.commands.emplace_back(cmd::LeaveScreen{});
}

}  // namespace paxoscope::ui
