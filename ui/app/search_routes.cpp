#include "ui/app/search_routes.h"

#include <iterator>

#include "base/assert.h"
#include "ui/screens/lab/lab_screen.h"
#include "ui/views/timeline/clocks/clock_example.h"
#include "ui/views/tools/setup/two_proposers_lab.h"

namespace paxoscope::ui {
namespace {

void arrange_clock_example(LabScreen& lab) {
  lab.transport().present_clock_example();
}

void arrange_two_proposers(LabScreen& lab) {
  lab.apply(cmd::SeekEvent{kTwoProposersStart});
  if (!phone()) lab.apply(cmd::ShowPanel{PanelId::script});
}

struct SearchRouteRow {
  reference::TargetScreen target;
  SearchRoute route;
};

constexpr SearchRouteRow kSearchRoutes[] = {
    {reference::TargetScreen::practice, SectionRoute{Section::practice}},
    {reference::TargetScreen::course, SectionRoute{Section::course}},
    {reference::TargetScreen::lab, SectionRoute{Section::lab}},
    {reference::TargetScreen::exam_setup, SectionRoute{Section::teachers}},
    {reference::TargetScreen::assignment_setup, SectionRoute{Section::teachers}},
    {reference::TargetScreen::marking, SectionRoute{Section::teachers}},
    {reference::TargetScreen::solve_logs, SectionRoute{Section::solve, solve::QuestionKind::logs}},
    {reference::TargetScreen::solve_paxos, SectionRoute{Section::solve, solve::QuestionKind::paxos}},
    {reference::TargetScreen::solve_history, SectionRoute{Section::solve, solve::QuestionKind::history}},
    {reference::TargetScreen::solve_clocks, SectionRoute{Section::solve, solve::QuestionKind::clocks}},
    {reference::TargetScreen::clock_example, ExampleRoute{kClockExample, arrange_clock_example}},
    {reference::TargetScreen::two_proposers, ExampleRoute{kTwoProposersLab, arrange_two_proposers}},
    {reference::TargetScreen::atlas, ExternalRoute{ShareKind::connectivity_table}},
    {reference::TargetScreen::comparison, ExternalRoute{ShareKind::book, "comparison", "paxos-figure-8"}},
};

constexpr bool routes_follow_target_order() {
  size_t index = 0;
  for (const SearchRouteRow& row : kSearchRoutes)
    if (static_cast<size_t>(row.target) != index++) return false;
  return index == static_cast<size_t>(reference::TargetScreen::count);
}
static_assert(routes_follow_target_order(),
              "kSearchRoutes needs one row for each TargetScreen, in its order");

}  // namespace

SearchRoute search_route(reference::TargetScreen target) {
  const auto index = static_cast<size_t>(target);
  PAXO_ASSERT(index < std::size(kSearchRoutes));
  return kSearchRoutes[index].route;
}

}  // namespace paxoscope::ui
