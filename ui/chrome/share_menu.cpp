#include "ui/chrome/share_menu.h"

#include <vector>

#include "base/text.h"
#include "lesson/draft.h"
#include "ui/chrome/navigation.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

enum class SharePage : uint8_t { first, picture, lesson, data };
enum class ShareEffect : uint8_t { share, share_figure, share_strip, turn_page, toggle_white, open_file };

struct ShareRow {
  SharePage page;
  const char* label;
  const char* hint;
  ShareKind kind = ShareKind::link;
  bool needs_simulator = true;
  bool begins_group = false;
  ShareEffect effect = ShareEffect::share;
  SharePage next = SharePage::first;
};

// clang-format off
constexpr ShareRow kShareRows[] = {
    {SharePage::first, "Copy a link to this moment", "", ShareKind::link},
    {SharePage::first, "Copy embed code", "HTML", ShareKind::embed_code},
    {SharePage::first, "Export for slides", "Image, video", ShareKind::slides, false},
    {SharePage::first, "Export a figure strip", "Logs side by side", ShareKind::slides, true, false, ShareEffect::share_strip},
    {SharePage::first, "Save a picture…", "", {}, false, false, ShareEffect::turn_page, SharePage::picture},
    {SharePage::first, "Give this lesson to a class…", "", {}, true, false, ShareEffect::turn_page, SharePage::lesson},
    {SharePage::first, "Analyse in another tool…", "", {}, true, false, ShareEffect::turn_page, SharePage::data},
    {SharePage::first, "Save this scenario", "TOML", ShareKind::scenario_file, true, true},
    {SharePage::first, "Open a file…", "", {}, false, false, ShareEffect::open_file},
    {SharePage::first, "Copy a bug report", "", ShareKind::bug_report},

    {SharePage::picture, "Save a screenshot", "PNG", ShareKind::screenshot, false},
    {SharePage::picture, "Export the cluster view", "SVG", ShareKind::cluster_svg, false, true},
    {SharePage::picture, "Export the logs", "SVG", ShareKind::logs_svg, false},
    {SharePage::picture, "Export the ", "SVG", ShareKind::logs_svg, false, false, ShareEffect::share_figure},
    {SharePage::picture, "Export the timeline", "SVG", ShareKind::timeline_svg, false},
    {SharePage::picture, "Export on a white background", "", {}, false, false, ShareEffect::toggle_white},

    {SharePage::lesson, "Export a class handout", "HTML", ShareKind::handout},
    {SharePage::lesson, "Export an LMS package", "SCORM", ShareKind::lms_package},

    {SharePage::data, "Export a sequence diagram", "Mermaid", ShareKind::mermaid},
    {SharePage::data, "Export the event log", "ShiViz", ShareKind::shiviz},
    {SharePage::data, "Export a trace with the servers' state", "JSONL", ShareKind::state_trace},
    {SharePage::data, "Export a trace of recent events", "JSONL", ShareKind::trace},
};
// clang-format on

SharePage& share_page(Memory& memory) {
  return memory.of<SharePage>("share page");
}

bool offers_share(const ShareRow& row, const Frame& frame, const TopBarView& view) {
  if (row.needs_simulator && frame.read_only) return false;
  if (row.kind == ShareKind::handout && is_from_editor(frame.scenario)) return false;
  if (row.effect == ShareEffect::share_figure) return view.figure != StepView::logs;
  return row.next != SharePage::lesson || frame.scenario.lesson.has_value();
}

}  // namespace

void reset_share_menu(Memory& memory) {
  share_page(memory) = SharePage::first;
}

void draw_share_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  SharePage& page = share_page(context.memory);
  std::vector<MenuEntry> entries;
  std::vector<const ShareRow*> rows;
  for (const ShareRow& row : kShareRows) {
    if (row.page != page || !offers_share(row, context.frame, view)) continue;
    const bool is_figure = row.effect == ShareEffect::share_figure;
    rows.push_back(&row);
    entries.push_back(share_entry(
        context, row.kind,
        {.label = concat(row.label, is_figure ? kStepViewNames[static_cast<size_t>(view.figure)] : ""),
         .hint = row.hint,
         .checked = row.effect == ShareEffect::toggle_white && view.on_white,
         .separator_above = row.begins_group}));
  }
  const int chosen =
      popup_menu(context, "share", {whole.max.x - px(phone() ? 16 : 320), top}, whole, "", entries, 232);
  if (chosen == kMenuOpen) return;
  context.animating = true;
  view.menu = TopMenu::none;
  if (chosen == kMenuClosed) return;
  const ShareRow& row = *rows[static_cast<size_t>(chosen)];
  switch (row.effect) {
    case ShareEffect::share:
    case ShareEffect::share_figure:
      view.exports_figure = row.effect == ShareEffect::share_figure;
      return ask_share(context, row.kind);
    case ShareEffect::share_strip:
      return ask_share(context, row.kind, kStripFigure);
    case ShareEffect::open_file:
      return ask(context, cmd::ChooseFiles{});
    case ShareEffect::turn_page:
      page = row.next;
      break;
    case ShareEffect::toggle_white:
      view.on_white = !view.on_white;
      break;
  }
  view.menu = TopMenu::share;
}

}  // namespace paxoscope::ui
