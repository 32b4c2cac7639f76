#include "ui/screens/sweep/sweep_network.h"

#include <utility>

#include "engine/run/run.h"
#include "ui/views/cluster/cluster_view.h"

namespace paxoscope::ui {
namespace {

size_t count_visible_faults(const Observation& seen) {
  size_t faults = 0;
  for (const LinkView& link : seen.links)
    faults += !link.up || link.slow || link.flap_us > 0 || link.loss_permille > 0 ? 1 : 0;
  for (const ServerView& server : seen.servers) faults += server.status != ServerStatus::up ? 1 : 0;
  return faults;
}

}  // namespace

Observation observe_sweep_network(const Scenario& scenario) {
  Scenario idle = scenario;
  idle.steps.clear();
  idle.world.clients.clear();
  const auto run = std::move(*Run::create(idle, {}));
  run->run_until(4 * idle.world.election_timeout_us);
  Observation worst = run->observe({1, 1});
  // No time passes between the steps, so the picture shows no protocol's reaction.
  for (const ScenarioStep& step : scenario.steps) {
    for (const Action& action : step.actions) (void)run->perform(action);
    if (Observation seen = run->observe({1, 1}); count_visible_faults(seen) >= count_visible_faults(worst))
      worst = std::move(seen);
  }
  return worst;
}

void draw_sweep_network(Context& context, const Rect& area, const Observation& network) {
  const Frame frame = context.frame.with(network, context.frame.timeline);
  Context pictured = context.with(frame);
  ClusterStyle style = teaching_cluster_style(18, 12);
  style.links = ClusterStyle::Links::bold;
  style.messages = false;
  style.top_margin = 10;
  style.cell = {};
  style.cell_count = 0;
  draw_cluster(pictured, area, style);
}

}  // namespace paxoscope::ui
