#include "ui/screens/reference/reference_screen.h"

#include "scenarios/reference/page_html.h"

namespace paxoscope::ui {

void ReferenceScreen::apply(const Command& command) {
  const auto* share = std::get_if<cmd::Share>(&command);
  if (share == nullptr || share->kind != ShareKind::reference_sheet) return PageScreen::apply(command);
  if (const reference::Page* page = reference::find_page(share->text))
    shell_.share({ShareKind::reference_sheet, reference::page_html(*page), page->id});
}

}  // namespace paxoscope::ui
