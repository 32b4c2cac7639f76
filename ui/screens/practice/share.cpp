// What a lecturer takes along of an exam.
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

constexpr const char* kShares[][3] = {
    {"link", "Copy a link to these questions", ""}, {"sheets", "Export 30 sheets with different questions", "html"}, {"scorm", "Export an LMS package", "SCORM"},
};

}  // namespace

void draw_exam_share(Context& context, const Rect& view, ImVec2 at, TopBarView& bar) {
  std::vector<MenuEntry> entries;
  for (const auto& [id, label, hint] : kShares) entries.push_back({.label = label, .hint = hint});
  const int chosen = popup_menu(context, "share", at, view, "", entries, 336);
  if (chosen == kMenuOpen) return;
  bar.menu = TopMenu::none;
  if (chosen >= 0) context.commands.push_back({.kind = Command::Kind::share, .text = kShares[chosen][0]});
}

}  // namespace paxoscope::ui
