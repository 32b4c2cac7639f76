// Where servers, their facts and their links stand on the stage: pure arithmetic, no drawing, no ImGui
// context.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// How much stands beside a server; less when there are many servers on little room.
enum class FactsLevel : uint8_t {
  full,  ///< ballot and role, quorum mark and how many are heard, decided index
  two,   ///< ballot and role, quorum mark and decided index
  one,   ///< ballot and quorum mark
  none,
};

enum class FactsSide : uint8_t { right, left, above, below };

/// One server on the stage, device pixels.
struct NodePlace {
  ServerId id = 0;
  ImVec2 centre;
  Rect facts;  ///< empty at level none
  FactsSide side = FactsSide::right;
};

/// One pair of servers: the link's visible ends, and where its mark (cut bars, delay, loss) stands.
struct LinkPlace {
  ServerId a = 0, b = 0;  ///< a < b
  ImVec2 from, to;        ///< from = at a
  float mark_share = 0.5f;
  /// How far from either end a capsule starts, so that capsules of one sender do not cover each other (px).
  float start_at_a = 0, start_at_b = 0;
};

/// The outline around the members of one configuration, device pixels.
struct HullPlace {
  ConfigurationId id = 1;
  Rect rect;
  bool sealed = false;
  bool name_right = false;  ///< its name stands in the upper right corner, else in the upper left one
};

struct StageLayout {
  Rect area;
  float radius = 0;  ///< of a server's disc
  float ring = 1.54f;        ///< As in StageMetrics.
  bool crowns_above = true;  ///< If false, crowns are part of the labels.
  FactsLevel level = FactsLevel::full;
  std::vector<NodePlace> nodes;  ///< ascending by id
  std::vector<LinkPlace> links;  ///< ascending by (a, b)
  std::vector<HullPlace> hulls;  ///< the newest configuration last; none: nothing to tell apart
  bool has_regions = false;      ///< The hulls are the boxes of regions, in their order, instead of configurations.
  int crossings = 0;             ///< links that run through facts (0 unless the stage is very small)

  const NodePlace* node(ServerId id) const;
  const LinkPlace* link(ServerId one, ServerId other) const;
  /// Returns the place of a crown above this server.
  Rect crown_box(const NodePlace& place) const;
};

/// Height of the pane title over the stage, CSS pixels.
inline constexpr float kStageTitle = 56;

/// The space that a cluster style needs, in CSS pixels. The defaults are the lab's.
struct StageMetrics {
  /// If true, servers spread over the whole area, with radii from `max_radius` down. Otherwise they keep the lab's fixed sizes and
  /// leave room for its status labels on both sides.
  bool spreads = false;
  float max_radius = 32;
  float min_radius = 0;  ///< Smaller servers are a last resort.
  float ring = 1.54f;    ///< The radius of a server with the rings around it, as a multiple of its disc's.
  std::array<ImVec2, 3> label_sizes{{{138, 64}, {132, 42}, {76, 20}}};  ///< By FactsLevel.
  ImVec2 capsule_half{48, 12};  ///< Half the size of a typical message.
  float title = kStageTitle;
  bool crown_in_label = false;
  Rect keep_clear{};  ///< In device pixels.

  bool operator==(const StageMetrics& other) const;
};

/// Places servers (ascending ids) in `area` (device pixels, title included) as a polygon, the first at the
/// top. With spare servers or several configurations each of the newest two gets a hull: who is only in the
/// old one stands left, who is in both in the middle, who is only in the new one right, anybody else outside.
/// On a phone servers are at most 22 wide and only ballot and quorum mark stand beside or outside below them.
StageLayout lay_out_stage(const Rect& area, const std::vector<ServerId>& servers, float scale,
                          const std::vector<ConfigurationView>& configurations = {}, bool phone = false,
                          const StageMetrics& metrics = {});

/// Places the servers of each region in a box. All links between two regions share one line. Returns nothing if
/// `area` is too small for that.
std::optional<StageLayout> lay_out_regions(const Rect& area, const std::vector<ServerSet>& regions, float scale,
                                           const StageMetrics& metrics);

}  // namespace paxoscope::ui
