// The lab's ring of servers: its shape, its labels, and the outlines of configurations on it.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>

#include "tests/ui/screen.h"
#include "ui/views/cluster/configurations.h"
#include "ui/views/cluster/status_label.h"

namespace paxoscope::ui::ring_test {

/// The lab at 1280, 1440 and 1366, presenter mode, a phone, and a comparison.
const ImVec2 kSquares[] = {{456, 480}, {480, 480}, {480, 528}, {570, 416}, {390, 330}, {320, 320}};

StageLayout ring(ImVec2 size, ServerId count) {
  return lay_out_stage({{0, 0}, size}, first_servers(count), 1, {.title = 44});
}

TEST_CASE("the ring is regular, with A on top, and every server has room for its term") {
  for (const ImVec2 size : kSquares) {
    for (ServerId count = 3; count <= 16; ++count) {
      INFO(count, " servers in ", size.x, "x", size.y);
      const StageLayout layout = ring(size, count);
      REQUIRE(layout.nodes.size() == count);
      const ImVec2 top = layout.nodes[0].centre;
      CHECK(top.x == size.x / 2);
      CHECK(top.y < layout.centre().y);
      CHECK(layout.nodes[1].centre.x > top.x);
      CHECK(layout.radius >= 12);
      for (size_t i = 0; i < count; ++i) {
        const NodePlace& node = layout.nodes[i];
        const ImVec2 next = layout.nodes[(i + 1) % count].centre;
        CHECK(std::fabs(distance(node.centre, layout.centre()) - distance(top, layout.centre())) < 1.5f);
        CHECK(std::fabs(distance(node.centre, next) - distance(top, layout.nodes[1].centre)) < 2);
        CHECK(node.facts.width() >= 26);
        CHECK(inside(node.facts, layout.field));
        for (const LinkPlace& link : layout.links) CHECK_FALSE(touches(link.from, link.to, node.facts));
      }
    }
  }
}

TEST_CASE("servers shrink as they become more, and up to seven show their roles") {
  for (const ImVec2 size : {kSquares[0], kSquares[1]}) {
    CHECK(ring(size, 5).radius == 28);
    CHECK(ring(size, 7).radius == 24);
    CHECK(ring(size, 16).radius == 14);
    for (ServerId count = 1; count <= 7; ++count) CHECK(ring(size, count).level == FactsLevel::two);
  }
  for (ServerId count = 3; count <= 5; ++count) {
    CHECK(ring({390, 330}, count).radius == 22);
    CHECK(ring({390, 330}, count).level == FactsLevel::two);
    CHECK(ring({320, 320}, count).level == FactsLevel::two);
  }
}

TEST_CASE("on a crowded ring only the leader and the selected server have full labels") {
  const Screen screen;
  Observation seen;
  for (const ServerId id : first_servers(16)) seen.servers.emplace_back().id = id;
  seen.servers[2].role = Role::leader;
  const std::vector<NodePlace> labels = place_inner_labels(seen, ring(kSquares[0], 16), 4);
  REQUIRE(labels.size() == 2);
  CHECK(labels[0].id == 3);
  CHECK(labels[1].id == 4);
  CHECK_FALSE(overlap(labels[0].facts, labels[1].facts));
  CHECK(place_inner_labels(seen, ring(kSquares[0], 7), 4).empty());
}

/// Returns how far `point` lies inside a configuration's outlines; negative if it is outside.
float depth_in(const ShownConfiguration& shown, ImVec2 point) {
  float deepest = -1e9f;
  for (const Outline& outline : shown.outlines) {
    bool within = true;
    float nearest = 1e9f;
    for (size_t i = 0; i < outline.size(); ++i) {
      const ImVec2 a = outline[i];
      const ImVec2 b = outline[(i + 1) % outline.size()];
      within &= (b.x - a.x) * (point.y - a.y) >= (b.y - a.y) * (point.x - a.x);
      nearest = std::min(nearest, distance(point, a, b));
    }
    deepest = std::max(deepest, within ? nearest : -nearest);
  }
  return deepest;
}

struct Membership {
  const char* name;
  ServerId servers;
  std::vector<ConfigurationView> configurations;
};

TEST_CASE("an outline holds its configuration's members and nobody else, and has a row in the key") {
  const Screen screen;
  const Membership cases[] = {
      {"one is replaced", 4, {{1, {1, 2, 3}, true, 24}, {2, {1, 2, 4}}}},
      {"one is added", 4, {{1, {1, 2, 3}, true, 24}, {2, {1, 2, 3, 4}}}},
      {"one is removed", 4, {{1, {1, 2, 3, 4}, true, 24}, {2, {1, 2, 3}}}},
      {"the same members again", 3, {{1, {1, 2, 3}, true, 24}, {2, {1, 2, 3}}}},
      {"all are replaced", 6, {{1, {1, 2, 3}, true, 24}, {2, {4, 5, 6}}}},
      {"five to five with three shared", 7, {{1, {1, 2, 3, 4, 5}, true, 9}, {2, {3, 4, 5, 6, 7}}}},
      {"one grows to two", 3, {{1, {1}, true, 3}, {2, {1, 3}}}},
      {"a spare server", 4, {{1, {1, 2, 3}}}},
      {"two spare servers", 5, {{1, {1, 2, 3}}}},
      {"one spare among sixteen", 16, {{1, first_servers(15)}}},
      {"one retired long ago", 5, {{1, {1, 2, 3, 4}, true, 4}, {2, {1, 2, 3}, true, 9}, {3, {1, 2, 5}}}}};
  for (const Membership& one : cases) {
    for (const ImVec2 size : kSquares) {
      INFO(std::string(one.name), " in ", size.x, "x", size.y);
      Observation seen;
      for (const ServerId id : first_servers(one.servers)) seen.servers.emplace_back().id = id;
      seen.configurations = one.configurations;
      const StageLayout layout = ring(size, one.servers);
      const std::vector<ShownConfiguration> shown = place_configurations(seen, layout);
      REQUIRE(shown.size() == std::min<size_t>(one.configurations.size(), 2));
      for (const ShownConfiguration& outlined : shown) {
        CHECK(outlined.key.width() > 0);
        for (const NodePlace& node : layout.nodes) {
          const float depth = depth_in(outlined, node.centre);
          const bool member = contains(set_of(outlined.configuration->members), node.id);
          CHECK((member ? depth : -depth) >= layout.radius);
          CHECK_FALSE(overlap(outlined.key, node.facts));
          // Two outlines around a shared member do not coincide.
          if (member && &outlined != &shown.back()) CHECK(depth >= depth_in(shown.back(), node.centre) + 4);
        }
      }
    }
  }
}

TEST_CASE("a cluster whose servers form its only configuration has no outline") {
  const Screen screen;
  Observation seen;
  for (const ServerId id : first_servers(3)) seen.servers.emplace_back().id = id;
  seen.configurations = {{1, {1, 2, 3}}};
  CHECK(place_configurations(seen, ring(kSquares[0], 3)).empty());
}

}  // namespace paxoscope::ui::ring_test
