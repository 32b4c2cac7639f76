// Where servers, their facts and their links stand on the stage: pure arithmetic, no drawing, no ImGui
// context.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/cluster/network_shape.h"

namespace paxoscope::ui {

/// How much stands beside a server; less when there are many servers on little room.
enum class FactsLevel : uint8_t {
  full,  ///< Three rows; lessons only.
  two,   ///< The role, and a chip or log entries.
  one,   ///< Only the chip or the entries.
  none,
};

enum class FactsSide : uint8_t { right, left, above, below };

/// One server on the stage, device pixels.
struct NodePlace {
  ServerId id = 0;
  ImVec2 centre = {};
  Rect facts = {};  ///< empty at level none
  FactsSide side = FactsSide::right;
};

/// One pair of servers: the link's visible ends, and where its mark (cut bars, delay, loss) stands.
struct LinkPlace {
  ServerId a = 0, b = 0;  ///< a < b
  ImVec2 from, to;        ///< from = at a
  float mark_share = 0.5f;
};

/// The box around the servers of one region, in device pixels.
struct HullPlace {
  Rect rect;
};

struct StageLayout {
  Rect field;  ///< The area without its title.
  float radius = 0;  ///< of a server's disc
  float ring = 1.54f;        ///< As in StageMetrics.
  bool crowns_above = true;  ///< If false, crowns are part of the labels.
  FactsLevel level = FactsLevel::full;
  std::vector<NodePlace> nodes;  ///< ascending by id, but a twin follows its server
  std::vector<LinkPlace> links;  ///< in the order of their nodes
  Rect clients{};                ///< The clients' box. It is empty if there is none.
  std::vector<LinkPlace> client_links;  ///< From each server to that box, in the order of `nodes`.
  std::vector<HullPlace> hulls;  ///< One for each region, in their order.
  bool has_regions = false;
  bool is_shaped = false;        ///< The servers have left the ring for the shape of their network.
  bool is_rearranged = false;    ///< The same, or the user has moved one.
  bool crowded = false;          ///< A ring of so many servers that most labels and idle links are left out.
  int crossings = 0;             ///< links that run through facts (0 unless the stage is very small)

  const NodePlace* node(ServerId id) const;
  /// All clients share the link between a server and their box.
  const LinkPlace* link(ServerId one, ServerId other) const;
  /// Returns the mean of the servers' positions.
  ImVec2 centre() const;
  /// Returns the place of a crown above this server.
  Rect crown_box(const NodePlace& place) const;
};

/// The space that a cluster style needs, in CSS pixels. The defaults are the lab's.
struct StageMetrics {
  /// If true, servers spread over the whole area, with radii from `max_radius` down. Otherwise they form the lab's regular ring,
  /// and only `title` counts.
  bool spreads = false;
  float max_radius = 32;
  float min_radius = 0;  ///< Smaller servers are a last resort.
  float ring = 1.54f;    ///< The radius of a server with the rings around it, as a multiple of its disc's.
  std::array<ImVec2, 3> label_sizes{};  ///< By FactsLevel.
  float label_width = 0;  ///< The width of a typical message's label.
  float title = 0;  ///< The height of the heading above the servers.
  bool crown_in_label = false;
  Rect keep_clear{};  ///< In device pixels.
  ImVec2 clients{};   ///< The size of the clients' box in the upper right corner. Zero if there is none.
  CutMatrix cuts{};   ///< The links whose shape the servers take. If all work, the servers form a ring.

  bool operator==(const StageMetrics& other) const;
};

/// Places servers (in this order) in `area` (device pixels, title included) as a polygon, the first at the top, or else in
/// the shape of `metrics.cuts`.
StageLayout lay_out_stage(const Rect& area, const std::vector<ServerId>& servers, float scale, const StageMetrics& metrics = {});

/// Moves a server with its label and links as near to `centre` as the field allows. Returns false, and changes nothing, if it would
/// cover another server without `may_cover`. `scale` and `metrics` are those that the layout was made with.
bool move_server(StageLayout& layout, ServerId id, ImVec2 centre, float scale, const StageMetrics& metrics, bool may_cover = false);

/// Places the servers of each region in a box. All links between two regions share one line. Returns nothing if
/// `area` is too small for that.
std::optional<StageLayout> lay_out_regions(const Rect& area, const std::vector<ServerSet>& regions, float scale,
                                           const StageMetrics& metrics);

}  // namespace paxoscope::ui
