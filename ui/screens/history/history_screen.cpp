#include "ui/screens/history/history_screen.h"

#include <utility>

#include "base/text.h"
#include "ui/screens/history/history_page.h"

namespace paxoscope::ui {

HistoryScreen::HistoryScreen(Shell& shell) : PageScreen(shell) {}
HistoryScreen::~HistoryScreen() = default;

Result<void> HistoryScreen::open(const std::string& name, std::string_view text) {
  if (text.size() > kMaxOpenedHistoryBytes)
    return fail(concat(name, " is larger than ", kMaxOpenedHistoryBytes >> 20,
                       " MiB. Draw it with: paxoscope check-history FILE --html OUT"));
  auto file = HistoryFile::open(name, std::make_shared<const std::string>(text), {});
  if (!file) return tl::unexpected<Error>(file.error());
  page_ = std::make_unique<HistoryPage>(std::move(*file));
  shell_.notice.dismiss();
  shell_.semantics.say(concat(page_->file().checked.verdict(), ". ", page_->file().checked.explanation()));
  return {};
}

void HistoryScreen::draw_page(Context& context, const Rect& area) {
  const std::optional<HistorySettings> settings =
      page_->draw(context, area, shell_.letter_keys ? typed_shortcuts() : std::vector<unsigned>());
  if (!settings) return;
  auto file = HistoryFile::open(page_->file().checked.name, page_->file().text, *settings);
  if (!file) return shell_.notice.show_error(file.error().text);
  page_ = std::make_unique<HistoryPage>(std::move(*file));
  shell_.semantics.say(page_->file().checked.verdict());
  context.animating = true;
}

HelpWords HistoryScreen::help(const Frame& /*frame*/) const {
  return {
      {{"←  →", "pan"},
       {"+  -", "zoom"},
       {"0", "show the whole history"},
       {"Home  End", "go to the start or the end"}},
      "Reading a history",
      "Each bar is an operation, from its invocation to its completion. The history is linearizable if "
      "every operation can take "
      "effect at one point within its bar. It is sequentially consistent if some order explains the results "
      "and keeps each process's own order. Drag to pan, and use the wheel or two fingers to zoom."};
}

}  // namespace paxoscope::ui
