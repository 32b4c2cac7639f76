#include "ui/screens/reference/reference_screen.h"

#include "scenarios/reference/page_html.h"

namespace paxoscope::ui {

void ReferenceScreen::apply(const Command& command) {
  if (command.kind != Command::Kind::share || command.share != ShareKind::reference_sheet)
    return PageScreen::apply(command);
  if (const reference::Page* page = reference::find_page(command.text))
    shell_.share({ShareKind::reference_sheet, reference::page_html(*page), page->id});
}

}  // namespace paxoscope::ui
