#include "ui/views/cluster/stage_layout.h"

#include "base/address.h"
#include "ui/views/cluster/ring_layout.h"
#include "ui/views/cluster/regions/region_plan.h"

namespace paxoscope::ui {
namespace {

constexpr float kHalfTurn = 3.14159265f;
constexpr float kMaxShapedLink = 300;  ///< In CSS pixels.

/// One way to place everything; the cheapest one that fits is taken.
struct Attempt {
  FactsLevel level;
  float radius;  ///< CSS
  float widen;   ///< exponent on the horizontal share: below 1 pushes servers to the sides
  float even;    ///< 0: heights of a polygon, 1: evenly spaced heights. In a shape, above 0 leaves room for labels on top.
  /// Where the layout keeps room for labels.
  enum class Margin : uint8_t { sides, slim, none, bottom } margin = Margin::sides;
};

/// From a server's middle to its facts; `clearance` is its radius with its rings.
float facts_gap(float clearance) {
  return clearance * (1.86f / 1.54f);
}
/// From a server's middle to the ends of its links.
float link_end(float clearance) {
  return clearance * (1.43f / 1.54f);
}

/// CSS size of the facts at this level.
ImVec2 facts_size(const StageMetrics& metrics, FactsLevel level) {
  return level == FactsLevel::none ? ImVec2{0, 0} : metrics.label_sizes[static_cast<size_t>(level)];
}

float attempt_cost(const Attempt& a, const StageMetrics& metrics) {
  const float level = 4 * static_cast<float>(a.level);
  return level + (1 - a.radius / metrics.max_radius) * 14 + a.even + (1 - a.widen) + (a.radius < metrics.min_radius ? 20 : 0);
}

/// Places nodes and facts of one attempt at a layout that spreads.
class Placer {
 public:
  Placer(const Rect& room, const std::vector<ServerId>& servers, float scale, const Attempt& attempt, const StageMetrics& metrics,
         const NetworkShape& shape)
      : scale_(scale), attempt_(attempt), room_(room), servers_(servers), metrics_(metrics), shape_(shape) {
    layout_.is_shaped = layout_.is_rearranged = !shape.points.empty();
    layout_.ring = metrics.ring;
    layout_.crowns_above = metrics.spreads && (!metrics.crown_in_label || attempt.level >= FactsLevel::one);
    layout_.radius = css(attempt.radius);
    layout_.level = attempt.level;
  }

  bool place() { return place_nodes() && place_facts(); }
  StageLayout& layout() { return layout_; }
  /// Links through facts, and facts on a side where nobody expects them.
  float flaws() const {
    const float crossings = 4.5f * static_cast<float>(layout_.crossings) + 1.5f * static_cast<float>(faded_crossings_);
    return crossings + 0.3f * static_cast<float>(unusual_) + (layout_.is_shaped ? 30 : 12) * shortage() + 24 * emptiness();
  }

 private:
  float css(float value) const { return value * scale_; }
  float clearance() const { return layout_.radius * layout_.ring; }
  bool is_drawn_strong(size_t i, size_t j) const { return !layout_.is_shaped || metrics_.cuts[i][j] < 2; }

  /// How much the links lack, on average, of the length that a labelled message needs: 0 to 1. Of four servers the two in the middle
  /// can be closest; otherwise only neighbours count. In a shape, all working links do.
  float shortage() const {
    const size_t count = layout_.nodes.size();
    const auto lack = [&](size_t i, size_t j) {
      const float length = distance(layout_.nodes[i].centre, layout_.nodes[j].centre) - 2 * link_end(clearance());
      return std::clamp(1 - length / css(metrics_.label_width * 1.4f), 0.0f, 1.0f);
    };
    float sum = 0;
    if (layout_.is_shaped) {
      float links = 0;
      for (size_t i = 0; i < count; ++i)
        for (size_t j = 0; j < i; ++j)
          if (is_drawn_strong(i, j)) sum += lack(i, j), ++links;
      return sum / std::max(links, 1.0f);
    }
    for (size_t i = 0; i < count && count > 1; ++i) sum += lack(i, (i + 1) % count) / static_cast<float>(count);
    return count == 4 ? std::max(sum, lack(0, 2)) : sum;
  }

  /// Returns how far a ring of more than five servers is from filling half of the room. Its links are short in
  /// any layout, so it would otherwise shrink to a thumbnail between its labels. Dropping the labels to fill the
  /// room gains nothing, in a shape either.
  float emptiness() const {
    constexpr float kThumbnail = 0.25f;
    if (layout_.is_shaped) return attempt_.level == FactsLevel::none ? 2 * kThumbnail : 0;
    if (layout_.nodes.size() <= 5) return 0;
    if (attempt_.level == FactsLevel::none) return kThumbnail;
    Rect ring{layout_.nodes[0].centre, layout_.nodes[0].centre};
    for (const NodePlace& node : layout_.nodes) {
      ring.min.x = std::min(ring.min.x, node.centre.x);
      ring.max = {std::max(ring.max.x, node.centre.x), std::max(ring.max.y, node.centre.y)};
    }
    ring = grown(ring, layout_.radius);
    return std::clamp(0.5f - ring.width() * ring.height() / (room_.width() * room_.height()), 0.0f, kThumbnail);
  }

  /// Where the polygon stands: its middle, half its width and height, and its lowest corner as a
  /// share of the height.
  struct Polygon {
    ImVec2 middle;
    float width = 0, height = 0, lowest = 0;
  };

  bool place_nodes() {
    if (layout_.is_shaped) return place_shape() && nodes_are_apart();
    Polygon polygon;
    if (!spread_polygon(polygon)) return false;
    for (uint32_t i = 0; i < servers_.size(); ++i) place_node(i, polygon);
    return nodes_are_apart();
  }

  /// Returns where the servers' centres may lie: all of the room but the attempt's margin.
  Rect centres_room() const {
    const ImVec2 facts = facts_size(metrics_, attempt_.level);
    const float top = room_.min.y + clearance() + (layout_.crowns_above ? layout_.radius * 0.72f : 0);
    const float below = attempt_.margin == Attempt::Margin::bottom ? css(facts.y + 4) + layout_.radius * 0.1f : 0;
    const float bottom = room_.max.y - clearance() - below;
    const float side = attempt_.margin == Attempt::Margin::sides ? facts_gap(clearance()) + css(facts.x) : std::max(clearance(), css(facts.x / 2));
    const float room = (room_.width() / 2 - side - css(2)) * (attempt_.margin == Attempt::Margin::slim ? 0.88f : 1);
    return {{room_.middle().x - room, top}, {room_.middle().x + room, bottom}};
  }

  /// Returns false if a working link would touch a server that it passes.
  bool place_shape() {
    Rect room = centres_room();
    // In a shape, the lowest servers may have no side free for a label, and the highest ones neither.
    if (attempt_.even > 0) room.min.y += css(facts_size(metrics_, attempt_.level).y);
    if (room.width() < css(40) || room.height() < 0) return false;
    const ImVec2 stretch = shape_.stretch({room.width(), room.height()});
    std::vector<ImVec2> centres = shape_.points;
    for (size_t i = 0; i < centres.size(); ++i) {
      centres[i] = {std::round(room.middle().x + centres[i].x * std::min(stretch.x, css(kMaxShapedLink))),
                    std::round(room.middle().y + centres[i].y * std::min(stretch.y, css(kMaxShapedLink)))};
      layout_.nodes.push_back({servers_[i], centres[i]});
    }
    return link_clearance(centres, metrics_.cuts) >= layout_.radius * 1.15f + css(2);
  }

  bool spread_polygon(Polygon& polygon) const {
    const auto n = static_cast<uint32_t>(servers_.size());
    const Rect centres = centres_room();
    const float top = centres.min.y, bottom = centres.max.y, room = centres.width() / 2;
    const float lowest = n == 1 ? -1 : -std::cos(2 * kHalfTurn * static_cast<float>(n / 2) / static_cast<float>(n));
    const float depth = 1 + std::max(lowest, 0.0f), widest = n == 3 ? std::pow(0.866f, attempt_.widen) : 1;
    const float height = n == 1 ? 0 : std::min({(bottom - top) / depth, room * 1.25f, css(340)});
    if (bottom < top || room < css(20)) return false;
    const float width = std::min(room / widest, std::max((n > 4 ? 3.4f : 2.3f) * height, css(240)));
    polygon = {{room_.middle().x, top + height + (bottom - top - height * depth) / 2}, width, height, lowest};
    return true;
  }

  void place_node(uint32_t i, const Polygon& polygon) {
    const auto n = static_cast<uint32_t>(servers_.size());
    const float turn = static_cast<float>(i) / static_cast<float>(n);
    const float sine = std::sin(2 * kHalfTurn * turn), cosine = std::cos(2 * kHalfTurn * turn);
    const float x =
        std::copysign(std::pow(std::fabs(sine), attempt_.widen), sine) * (std::fabs(sine) > 1e-4f);
    const float step = static_cast<float>(std::min(i, n - i)) / static_cast<float>(std::max(n / 2, 1u));
    const float even = -1 + step * (1 + std::max(polygon.lowest, 0.0f));
    const float y = n == 1 ? 0 : -cosine + (even + cosine) * attempt_.even;
    NodePlace place;
    place.id = servers_[i];
    place.centre = {std::round(polygon.middle.x + x * polygon.width),
                    std::round(polygon.middle.y + y * polygon.height)};
    layout_.nodes.push_back(place);
  }

  bool nodes_are_apart() const {
    const float least = 2 * clearance();
    for (size_t i = 0; i < layout_.nodes.size(); ++i) {
      if (metrics_.keep_clear.width() > 0 && distance(layout_.nodes[i].centre, metrics_.keep_clear) < clearance()) return false;
      for (size_t j = i + 1; j < layout_.nodes.size(); ++j)
        if (distance(layout_.nodes[i].centre, layout_.nodes[j].centre) < least) return false;
      // The crown over a server keeps clear of the others.
      for (size_t j = 0; j < layout_.nodes.size(); ++j)
        if (i != j && layout_.crowns_above && distance(layout_.nodes[j].centre, crown_box(i)) < clearance() * (1.32f / 1.54f))
          return false;
    }
    return true;
  }

  Rect crown_box(size_t i) const { return layout_.crown_box(layout_.nodes[i]); }

  bool place_facts() {
    if (attempt_.level == FactsLevel::none) return true;
    for (size_t i = 0; i < layout_.nodes.size(); ++i) {
      const ImVec2 css_size = facts_size(metrics_, attempt_.level);
      const ImVec2 size{css(css_size.x), css(css_size.y)};
      int best = -1, best_crossings = 1000 * kStrongCrossing;
      for (int option = 0; option < kOptions && best_crossings > 0; ++option) {
        FactsSide side = FactsSide::right;
        const Rect rect = facts_at(i, option, size, &side);
        if (!facts_fit(i, rect)) continue;
        const int crossings = count_crossings(rect);
        if (crossings < best_crossings) best = option, best_crossings = crossings;
      }
      if (best < 0) return false;
      NodePlace& node = layout_.nodes[i];
      node.facts = facts_at(i, best, size, &node.side);
      layout_.crossings += best_crossings / kStrongCrossing;
      faded_crossings_ += best_crossings % kStrongCrossing;
      if (best >= kOutward) ++unusual_;
    }
    return true;
  }

  static constexpr int kOptions = 12, kOutward = 5, kStrongCrossing = 32;

  /// Options from the best one on: outward at the height that suits, then higher and lower, then the other
  /// sides.
  Rect facts_at(size_t i, int option, ImVec2 size, FactsSide* side) const {
    const NodePlace& node = layout_.nodes[i];
    const float middle = room_.middle().x, r = layout_.radius;
    const float dx = node.centre.x - middle;
    const bool central = std::fabs(dx) < css(8);
    const bool outward_right = dx > -css(8);
    const bool upper = node.centre.y < room_.middle().y;
    const float first = !central ? css(1) : (upper ? -1.0f : 1.0f) * size.y * 0.35f;
    const float heights[] = {first, first - size.y / 2, first + size.y / 2, first - size.y / 4,
                             first + size.y / 4};
    FactsSide which = FactsSide::right;
    float offset = 0;
    if (option < kOutward) {
      which = outward_right ? FactsSide::right : FactsSide::left;
      offset = heights[option];
    } else if (option == 5 || option == 6) {
      which = (option == 5) == upper ? FactsSide::above : FactsSide::below;
    } else {
      which = outward_right ? FactsSide::left : FactsSide::right;
      offset = heights[option - 7];
    }
    if (side != nullptr) *side = which;
    const float gap = facts_gap(clearance()), below = clearance() + r * 0.1f + css(3);
    const float above = layout_.crowns_above ? clearance() + r * 0.82f : below;
    const ImVec2 c = node.centre;
    switch (which) {
      case FactsSide::right: return beside(room_, {c.x + gap, c.y + offset - size.y / 2}, size);
      case FactsSide::left: return beside(room_, {c.x - gap - size.x, c.y + offset - size.y / 2}, size);
      case FactsSide::above: return across(room_, {c.x - size.x / 2, c.y - above - size.y}, size);
      default:
        return across(room_, {c.x - size.x / 2, c.y + below}, size);
    }
  }

  /// A label above or below a server moves outwards, away from its links.
  Rect across(const Rect& room, ImVec2 min, ImVec2 size) const {
    const float from_middle = min.x + size.x / 2 - room.middle().x;
    if (std::fabs(from_middle) > css(8)) min.x += std::copysign(size.x * 0.25f, from_middle);
    return box({std::max(std::min(min.x, room.max.x - size.x - 1), room.min.x + 1), min.y}, size);
  }

  /// A label that sticks out of the room is moved back into it.
  Rect beside(const Rect& room, ImVec2 min, ImVec2 size) const {
    const float kept = std::max(std::min(min.y, room.max.y - size.y), std::ceil(room.min.y));
    return box({min.x, kept}, size);
  }

  static Rect box(ImVec2 min, ImVec2 size) {
    min = {std::round(min.x), std::floor(min.y)};
    return {min, {min.x + size.x, min.y + size.y}};
  }

  bool facts_fit(size_t i, const Rect& rect) const {
    if (!inside(rect, room_) || overlap(rect, metrics_.keep_clear)) return false;
    for (size_t j = 0; j < layout_.nodes.size(); ++j) {
      if (distance(layout_.nodes[j].centre, rect) < clearance() + css(2)) return false;
      if (layout_.crowns_above && overlap(rect, grown(crown_box(j), css(2)))) return false;
      if (j < i && overlap(grown(rect, css(2)), layout_.nodes[j].facts)) return false;
    }
    return true;
  }

  /// Links that run through the words. A faded one counts 1, because lost messages still travel on it, and any other kStrongCrossing.
  int count_crossings(const Rect& rect) const {
    int crossings = 0;
    const Rect wide = grown(rect, css(2));
    for (size_t a = 0; a < layout_.nodes.size(); ++a)
      for (size_t b = a + 1; b < layout_.nodes.size(); ++b) {
        const ImVec2 from = layout_.nodes[a].centre, to = layout_.nodes[b].centre;
        if (touches(from, to, wide)) crossings += is_drawn_strong(a, b) ? kStrongCrossing : 1;
      }
    return crossings;
  }

  float scale_;
  Attempt attempt_;
  const Rect room_;
  const std::vector<ServerId>& servers_;
  const StageMetrics& metrics_;
  const NetworkShape& shape_;
  StageLayout layout_;
  int unusual_ = 0;
  int faded_crossings_ = 0;
};

/// Moves a cut link sideways if it would run through servers, as in a chain, where it would also hide under working links.
void bypass_servers(const StageLayout& layout, LinkPlace& link) {
  const ImVec2 unit = direction(link.from, link.to), normal{-unit.y, unit.x};
  float passed = 0, side = 0;
  for (const NodePlace& node : layout.nodes) {
    if (node.id == link.a || node.id == link.b || distance(node.centre, link.from, link.to) > layout.radius * 1.2f) continue;
    ++passed;
    side += (node.centre.x - link.from.x) * normal.x + (node.centre.y - link.from.y) * normal.y;
  }
  if (passed == 0) return;
  // Crowns are above their servers, so a link that has the choice passes below.
  const float shift = std::copysign(layout.radius * (1.1f + 0.4f * passed), std::fabs(side) > layout.radius / 3 ? -side : normal.y);
  link.from = along(link.from, normal, shift);
  link.to = along(link.to, normal, shift);
}

void add_links(StageLayout& layout, const CutMatrix& cuts) {
  layout.links.clear();
  const float end = link_end(layout.radius * layout.ring);
  for (size_t i = 0; i < layout.nodes.size(); ++i) {
    for (size_t j = i + 1; j < layout.nodes.size(); ++j) {
      const bool ascending = layout.nodes[i].id < layout.nodes[j].id;
      const NodePlace &low = layout.nodes[ascending ? i : j], &high = layout.nodes[ascending ? j : i];
      const ImVec2 a = low.centre, b = high.centre;
      const ImVec2 unit = direction(a, b);
      LinkPlace link;
      link.a = low.id;
      link.b = high.id;
      const float shown_end = std::min(end, distance(a, b) * 0.4f);
      link.from = along(a, unit, shown_end);
      link.to = along(b, unit, -shown_end);
      if (layout.is_shaped && cuts[i][j] == 2) bypass_servers(layout, link);
      layout.links.push_back(link);
    }
  }
}

/// Returns the place of the clients' box, which is empty if there is none.
Rect client_box_in(const Rect& field, float scale, const StageMetrics& metrics) {
  if (metrics.clients.x <= 0) return {};
  // In a wide field the box stays above the servers, so that its links do not run through them.
  const float near_servers = field.middle().x + std::max(1.1f * field.height(), 2.2f * metrics.clients.x * scale);
  const float right = std::floor(std::min(field.max.x - 8 * scale, near_servers)), top = std::ceil(field.min.y + 4 * scale);
  return {{right - std::round(metrics.clients.x * scale), top}, {right, top + std::round(metrics.clients.y * scale)}};
}

void add_client_links(StageLayout& layout, const Rect& box) {
  layout.clients = box;
  layout.client_links.clear();
  if (box.width() <= 0) return;
  for (const NodePlace& node : layout.nodes) {
    const ImVec2 unit = direction(node.centre, box.middle());
    layout.client_links.push_back({node.id, kClientAddressBase, along(node.centre, unit, link_end(layout.radius * layout.ring)),
                                   along(box.middle(), unit, -reach(box.width() / 2, box.height() / 2, unit))});
  }
}

/// Room around a mark: to other links, to marks placed already, to servers and facts.
float mark_room(const StageLayout& layout, size_t which, ImVec2 mark, float scale) {
  float room = 1e9f;
  for (size_t i = 0; i < layout.links.size(); ++i) {
    const LinkPlace& other = layout.links[i];
    if (i == which) continue;
    room = std::min(room, distance(mark, other.from, other.to));
    if (i < which)
      room = std::min(room, distance(mark, lerp(other.from, other.to, other.mark_share)) - 12 * scale);
  }
  for (const NodePlace& node : layout.nodes) {
    room = std::min(room, distance(mark, node.centre) - layout.radius - 8 * scale);
    if (node.facts.width() > 0) room = std::min(room, distance(mark, node.facts));
  }
  return room;
}

void place_marks(StageLayout& layout, float scale) {
  static constexpr float kShares[] = {.5f,  .44f, .56f, .38f, .62f, .33f, .67f,
                                      .28f, .72f, .23f, .77f, .18f, .82f};
  for (size_t i = 0; i < layout.links.size(); ++i) {
    LinkPlace& link = layout.links[i];
    float best = -1e9f;
    for (float share : kShares) {
      const float room = std::min(mark_room(layout, i, lerp(link.from, link.to, share), scale), 14 * scale);
      if (room > best + 0.5f) best = room, link.mark_share = share;
    }
  }
}

void connect_servers(StageLayout& layout, const Rect& clients, float scale, const StageMetrics& metrics) {
  add_links(layout, metrics.cuts);
  add_client_links(layout, clients);
  place_marks(layout, metrics.spreads ? std::max(scale, layout.radius / 26) : scale);
}

/// Tries all sizes of `shape`, or of a polygon if it has no points. Nothing is placed if the room is too small for the servers.
StageLayout spread_layout(const Rect& room, const std::vector<ServerId>& servers, float scale, const StageMetrics& metrics,
                          const NetworkShape& shape) {
  StageLayout best;
  float best_cost = 1e9f;
  const auto attempt = [&](const Attempt& way) {
    const float cost = attempt_cost(way, metrics);
    if (cost >= best_cost || (way.widen < 1 && !shape.points.empty())) return;
    Placer placer(room, servers, scale, way, metrics, shape);
    if (!placer.place()) return;
    const float whole = cost + placer.flaws();
    if (whole < best_cost) best_cost = whole, best = std::move(placer.layout());
  };
  for (int number = 0; number < 4; ++number) {
    const auto level = static_cast<FactsLevel>(number);
    if (level != FactsLevel::none && facts_size(metrics, level).x <= 0) continue;
    for (const float share : {1.0f, 0.92f, 0.84f, 0.76f, 0.69f, 0.63f, 0.54f, 0.45f, 0.35f, 0.25f})
      for (const auto margin : {Attempt::Margin::sides, Attempt::Margin::slim, Attempt::Margin::none, Attempt::Margin::bottom})
        for (const float even : {0.0f, 0.6f})
          for (const float widen : {1.0f, 0.7f}) attempt({level, metrics.max_radius * share, widen, even, margin});
  }
  return best;
}

/// Spreads the servers around the clients' box, if there is one, or else under it.
StageLayout spread_around_clients(const Rect& room, const Rect& box, const std::vector<ServerId>& servers, float scale,
                                  StageMetrics metrics, const NetworkShape& shape) {
  if (box.width() <= 0) return spread_layout(room, servers, scale, metrics, shape);
  if (metrics.keep_clear.width() <= 0) {
    metrics.keep_clear = grown(box, 6 * scale);
    if (StageLayout around = spread_layout(room, servers, scale, metrics, shape); !around.nodes.empty()) return around;
  }
  return spread_layout({{room.min.x, box.max.y}, room.max}, servers, scale, metrics, shape);
}

/// Returns the metrics with which a shape replaces `ring`. Its servers are no larger, so that they do not swell when a link is cut.
StageMetrics shape_metrics(const StageLayout& ring, float scale, StageMetrics metrics) {
  metrics.max_radius = ring.radius / scale;
  metrics.min_radius = std::max(metrics.min_radius, 12.0f);
  if (metrics.spreads) return metrics;
  metrics.ring = ring.ring;
  metrics.label_width = 80;
  metrics.label_sizes = {ImVec2{104, kStatusLabelHeight}, {68, kStatusLabelHeight}, {56, kStatusChipHeight}};
  if (ring.crowded) metrics.label_sizes = {ImVec2{}, {}, {34, 18}};
  return metrics;
}

}  // namespace

const NodePlace* StageLayout::node(ServerId id) const {
  for (const NodePlace& node : nodes)
    if (node.id == id) return &node;
  return nullptr;
}

const LinkPlace* StageLayout::link(ServerId one, ServerId other) const {
  const ServerId a = std::min(one, other), b = std::max(one, other);
  for (const LinkPlace& link : is_client(b) ? client_links : links)
    if (link.a == a && (link.b == b || is_client(b))) return &link;
  return nullptr;
}

ImVec2 StageLayout::centre() const {
  ImVec2 sum;
  for (const NodePlace& node : nodes) sum = along(sum, node.centre, 1 / static_cast<float>(nodes.size()));
  return sum;
}

Rect StageLayout::crown_box(const NodePlace& place) const {
  const ImVec2 c = place.centre;
  return {{c.x - radius * 0.46f, c.y - radius * (ring + 0.71f)}, {c.x + radius * 0.46f, c.y - radius * (ring + 0.06f)}};
}

bool StageMetrics::operator==(const StageMetrics& other) const {
  const auto same = [](ImVec2 a, ImVec2 b) { return a.x == b.x && a.y == b.y; };
  return spreads == other.spreads && max_radius == other.max_radius && min_radius == other.min_radius && ring == other.ring &&
         std::equal(label_sizes.begin(), label_sizes.end(), other.label_sizes.begin(), same) && label_width == other.label_width &&
         title == other.title && crown_in_label == other.crown_in_label && keep_clear == other.keep_clear &&
         same(clients, other.clients) && cuts == other.cuts;
}

StageLayout lay_out_stage(const Rect& area, const std::vector<ServerId>& servers, float scale, const StageMetrics& metrics) {
  const Rect field{{area.min.x, area.min.y + metrics.title * scale}, area.max};
  const float edge = 4 * scale;
  const Rect room{{field.min.x + edge, field.min.y}, {field.max.x - edge, field.max.y - edge}};
  const Rect clients = client_box_in(field, scale, metrics);
  StageLayout layout = metrics.spreads ? spread_around_clients(room, clients, servers, scale, metrics, {})
                                       : lay_out_ring(area, servers, scale, metrics.title, clients);
  const NetworkShape shape = network_shape(metrics.cuts, layout.nodes.size(), {room.width() / scale - 70, room.height() / scale - 60});
  if (!shape.points.empty()) {
    StageLayout shaped = spread_around_clients(room, clients, servers, scale, shape_metrics(layout, scale, metrics), shape);
    shaped.crowded = layout.crowded;
    // The ring is better than a shape whose servers are too small for their names.
    if (shaped.radius >= std::min(layout.radius, 10 * scale)) layout = std::move(shaped);
  }
  layout.field = field;
  connect_servers(layout, clients, scale, metrics);
  return layout;
}

bool move_server(StageLayout& layout, ServerId id, ImVec2 centre, float scale, const StageMetrics& metrics, bool may_cover) {
  const NodePlace* found = layout.node(id);
  if (found == nullptr || layout.has_regions) return false;
  NodePlace& moved = layout.nodes[found - layout.nodes.data()];
  ImVec2 by{std::round(centre.x - moved.centre.x), std::round(centre.y - moved.centre.y)};
  const Rect& field = layout.field;
  for (const Rect& part : {moved.facts, layout.crowns_above ? layout.crown_box(moved) : Rect{}, around(moved.centre, layout.radius, layout.radius)})
    if (part.width() > 0)
      by = {std::max(std::min(by.x, field.max.x - part.max.x), field.min.x - part.min.x),
            std::max(std::min(by.y, field.max.y - part.max.y), field.min.y - part.min.y)};
  centre = along(moved.centre, by, 1);
  for (const NodePlace& node : layout.nodes)
    if (!may_cover && node.id != id && distance(node.centre, centre) < 2.4f * layout.radius) return false;
  moved.centre = centre;
  moved.facts = {along(moved.facts.min, by, 1), along(moved.facts.max, by, 1)};
  layout.is_rearranged = true;
  connect_servers(layout, layout.clients, scale, metrics);
  return true;
}

std::optional<StageLayout> lay_out_regions(const Rect& area, const std::vector<ServerSet>& regions, float scale,
                                           const StageMetrics& metrics) {
  const Rect field{{area.min.x + 12 * scale, area.min.y + (metrics.title + metrics.clients.y + (metrics.clients.y > 0 ? 10 : 2)) * scale},
                   {area.max.x - 12 * scale, area.max.y - 6 * scale}};
  const std::optional<RegionPlan> plan = plan_regions(field, regions, scale);
  if (!plan) return std::nullopt;
  StageLayout layout;
  layout.field = {{area.min.x, area.min.y + metrics.title * scale}, area.max};
  layout.crowns_above = false;
  layout.radius = plan->radius;
  layout.level = plan->label_rows == 2 ? FactsLevel::two : plan->label_rows == 1 ? FactsLevel::one : FactsLevel::none;
  layout.has_regions = true;
  for (const Rect& box : plan->boxes) layout.hulls.push_back({.rect = box});
  for (ServerId id = 1; id <= kMaxServers; ++id)
    for (const RegionPlan::Server& server : plan->servers)
      if (server.id == id) layout.nodes.push_back({id, server.centre, server.label, FactsSide::below});
  add_links(layout, {});
  add_client_links(layout, client_box_in(layout.field, scale, metrics));
  const auto region_with = [&](ServerId id) {
    size_t position = 0;
    while (!contains(regions[position], id)) ++position;
    return position;
  };
  for (LinkPlace& link : layout.links) {
    if (region_with(link.a) == region_with(link.b)) continue;
    const auto [from, to] = region_line(plan->boxes[region_with(link.a)], plan->boxes[region_with(link.b)]);
    link.from = from;
    link.to = to;
  }
  return layout;
}

}  // namespace paxoscope::ui
