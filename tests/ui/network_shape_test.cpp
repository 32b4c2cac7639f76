// The cluster view draws a network in its shape.
#include "ui/views/cluster/network_shape.h"

#include <set>
#include <string>

#include "analysis/atlas/atlas.h"
#include "base/rng.h"
#include "tests/ui/shown.h"
#include "ui/views/cluster/server_labels.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {
namespace {

/// The cluster's area in a step-by-step view, in windows of 1280x720 and 390x844.
constexpr ImVec2 kLaptopCluster{480, 420}, kPhoneCluster{390, 270};

CutMatrix cuts_made_by(const std::string& fault, ServerId count) {
  CutMatrix cuts{};
  if (fault.empty()) return cuts;
  const Action action = required(parse_action(fault));
  for (ServerId a = 1; a <= count; ++a)
    for (ServerId b = 1; b < a; ++b)
      cuts[a - 1][b - 1] = cuts[b - 1][a - 1] = (action.names(a, b) ? 1 : 0) + (action.names(b, a) ? 1 : 0);
  return cuts;
}

/// Lays the servers out as a step-by-step view does, or else as Everything does.
StageLayout shaped_layout(const CutMatrix& cuts, ServerId count, ImVec2 size, bool step_by_step = true) {
  StageMetrics metrics{.title = kStageHeading, .cuts = cuts};
  if (step_by_step && count <= 7) {
    const bool is_phone = size.x == kPhoneCluster.x;
    metrics.spreads = true;
    metrics.ring = 1.32f;
    metrics.min_radius = is_phone ? 0 : 15;
    metrics.label_sizes = entry_label_sizes(
        {.labels = ClusterStyle::Labels::one_entry, .label_size = is_phone ? 13.0f : 16.0f});
    metrics.label_width = (is_phone ? 12 : 14) * 8.8f;
  }
  return lay_out_stage({{0, 0}, size}, first_servers(count), 1, metrics);
}

/// Returns what is wrong with a layout, or nothing.
std::string shape_fault(const StageLayout& layout, const CutMatrix& cuts, size_t count) {
  if (layout.nodes.size() != count) return "servers are missing";
  if (layout.radius < 10) return "the servers are too small";
  for (const NodePlace& node : layout.nodes) {
    if (!inside(around(node.centre, layout.radius, layout.radius), layout.field))
      return "a server sticks out";
    for (const NodePlace& other : layout.nodes)
      if (other.id != node.id && distance(node.centre, other.centre) < 2 * layout.radius)
        return "two servers overlap";
    for (const LinkPlace& link : layout.links)
      if (cuts[link.a - 1][link.b - 1] < 2 && link.a != node.id && link.b != node.id &&
          distance(node.centre, link.from, link.to) < layout.radius)
        return "a working link passes through a server";
  }
  return "";
}

void check_shapes(const CutMatrix& cuts, ServerId count, const std::string& name) {
  for (const ImVec2 size : {kLaptopCluster, kPhoneCluster}) {
    for (const bool step_by_step : {true, false}) {
      const std::string fault = shape_fault(shaped_layout(cuts, count, size, step_by_step), cuts, count);
      CHECK_MESSAGE(fault.empty(), concat(fault, ": ", count, " servers, ", name, ", width ",
                                          static_cast<int>(size.x), step_by_step ? "" : ", Everything"));
    }
  }
}

TEST_CASE("in no network of the atlas does a working link pass through a server, or do servers overlap") {
  std::set<std::pair<uint32_t, CutMatrix>> checked;  // The direction of a one-way link moves no server.
  for (const atlas::Case& one : atlas::all_cases()) {
    if (!one.fault.starts_with("cut ") && !one.fault.empty()) continue;
    const CutMatrix cuts = cuts_made_by(one.fault, one.servers);
    if (checked.emplace(one.servers, cuts).second) check_shapes(cuts, one.servers, one.fault);
  }
  CHECK(checked.size() > 500);
}

TEST_CASE("in no random network of 6 to 9 servers does a working link pass through a server") {
  for (uint64_t seed = 0; seed < 120; ++seed) {
    Rng rng(seed);
    const auto count = static_cast<ServerId>(6 + seed % 4);
    const uint64_t cut_percent = rng.below(90);
    CutMatrix cuts{};
    for (size_t a = 0; a < count; ++a)
      for (size_t b = 0; b < a; ++b)
        if (rng.below(100) < cut_percent) cuts[a][b] = cuts[b][a] = rng.below(5) == 0 ? 1 : 2;
    check_shapes(cuts, count, concat("seed ", seed));
  }
}

TEST_CASE("sides move apart, a hub and a bridge are in the middle, and a chain is a line") {
  for (const ImVec2 size : {kLaptopCluster, kPhoneCluster}) {
    CAPTURE(size.x);
    StageLayout layout;
    const auto show = [&](const char* fault) { layout = shaped_layout(cuts_made_by(fault, 5), 5, size); };
    const auto at = [&](char name) { return layout.node(name - 'A' + 1)->centre; };
    const auto apart = [&](char a, char b) { return distance(at(a), at(b)); };
    show("cut A-B,A-D,A-E,C-B,C-D,C-E");
    for (const char one : {'A', 'C'})
      for (const char other : {'B', 'D', 'E'}) CHECK((at(one).x < at(other).x) == (at('A').x < at('B').x));
    for (const char* fault : {"cut A-B,A-D,A-E,B-D,B-E,D-E", "cut A-D,A-E,B-D,B-E"}) {
      show(fault);
      CHECK(distance(at('C'), layout.centre()) < layout.radius);
    }
    show("cut A-C,A-D,A-E,B-D,B-E,C-E");
    CHECK(apart('A', 'E') > 0.9f * (apart('A', 'B') + apart('B', 'C') + apart('C', 'D') + apart('D', 'E')));
    show("cut A-B");
    CHECK_FALSE(layout.is_shaped);
  }
}

TEST_CASE("servers move when links change, but not when one crashes or a link flaps") {
  Shown shown("quorum-loss", 0, 1440);
  shown.to(400'000);
  const auto places = [&] {
    std::string all;
    for (ServerId id = 1; id <= 5; ++id) {
      const SemanticItem* server = shown.find("Server " + server_label(id));
      REQUIRE(server != nullptr);
      all += concat(static_cast<int>(server->x), ",", static_cast<int>(server->y), " ");
    }
    return all;
  };
  const auto act = [&](const char* action) {
    REQUIRE(shown.app.run()->perform(required(parse_action(action))));
    shown.refresh();
    return places();
  };
  const std::string ring = places(), chain = act("cut A-C,A-D,A-E,B-D,B-E,C-E");
  CHECK(chain != ring);
  CHECK(act("crash C") == chain);
  CHECK(act("flap A-B 10ms") == chain);
  for (const TimeUs time_us : {415'000, 425'000}) {
    shown.to(time_us);
    CHECK(places() == chain);
  }
  // Each faded link can be clicked, although the chain's servers lie between its ends.
  const SemanticItem* link = shown.find("Link A–C");
  REQUIRE(link != nullptr);
  shown.point("Link A–C");
  for (const bool down : {true, false}) {
    ImGui::GetIO().MouseDown[0] = down;
    shown.app.frame(shown.now += 0.02);
  }
  shown.settle();
  CHECK(shown.value("Link A–C") == "up");
  CHECK(act("heal all") == ring);
  shown.app.set_reduced_motion(false);
  REQUIRE(shown.app.run()->perform(required(parse_action("cut A-C,A-D,A-E,B-D,B-E,C-E"))));
  shown.app.run_changed();
  for (int frame = 0; frame < 5; ++frame) shown.app.frame(shown.now += 0.02);
  CHECK((places() != ring && places() != chain));
  shown.settle();
  CHECK(places() == chain);
}

}  // namespace
}  // namespace paxoscope::ui
