#include "ui/screens/reference/reference_screen.h"

#include "reference/page_html.h"
#include "ui/kit/draw.h"

namespace paxoscope::ui {

void ReferenceScreen::draw_page(Context& context, const Rect& area) {
  if (reference::pages().empty()) {
    const std::string words = failure_.empty() ? "Loading the reference…" : failure_;
    const Rect room = grown(area, -px(24));
    paragraph(&canvas(), room.min, room.width(), 15, 22, failure_.empty() ? ink.text2 : ink.danger, words);
    context.semantics.add("reference status", SemanticRole::text, words, "", room);
    return;
  }
  if (wanted_) open(reference::find_rule(wanted_->first, wanted_->second));
  view_.draw(context, area);
}

void ReferenceScreen::apply(const Command& command) {
  const auto* share = std::get_if<cmd::Share>(&command);
  if (share == nullptr || share->kind != ShareKind::reference_sheet) return PageScreen::apply(command);
  if (const reference::Page* page = reference::find_page(share->text))
    shell_.share({ShareKind::reference_sheet, reference::page_html(*page), page->id});
}

}  // namespace paxoscope::ui
