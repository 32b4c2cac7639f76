#include "ui/views/cluster/cluster_view.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/byzantine_tags.h"
#include "ui/views/cluster/client_box.h"
#include "ui/views/cluster/clients.h"
#include "ui/views/cluster/configurations.h"
#include "ui/views/cluster/gestures.h"
#include "ui/views/cluster/links.h"
#include "ui/views/cluster/message_label.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/cluster/nodes.h"
#include "ui/views/cluster/progress_marks.h"
#include "ui/views/cluster/quorum_status.h"
#include "ui/views/cluster/regions/region_plan.h"
#include "ui/views/cluster/regions/region_view.h"
#include "ui/views/cluster/server_labels.h"
#include "ui/views/cluster/stage_zoom.h"
#include "ui/views/cluster/status_label.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/logs/request_colours.h"
#include "ui/views/recording/tested_frame.h"

namespace paxoscope::ui {
namespace {

/// What a cluster view keeps between frames. Losing it costs only a transition.
struct ClusterMemory {
  Rect area;
  float scale = 0;
  uint64_t membership = 0;
  StageMetrics metrics;
  StageLayout layout;
  /// Where the user has put servers, as shares of the field. It holds until the links or the servers change.
  std::map<ServerId, ImVec2> dragged;
  StageLayout glide_start;
  double glide_start_s = -10;
  bool is_gliding = false;
  StageLayout shown;  ///< The layout while it glides or is zoomed.
  std::vector<LinkPair> pairs;
  std::vector<LinkPair>
      drawn_pairs;  ///< Those that have a line of their own: with regions, only the pairs within one.
  std::vector<Capsule> capsules;
  uint64_t event = 0;
  std::array<Epoch, kLastTwinAddress + 1> epochs;
  std::array<double, kLastTwinAddress + 1> epoch_raised_s;
  ClusterMemory() { epoch_raised_s.fill(-10); }
};

StageMetrics metrics_of(const Observation& seen, const ClusterStyle& style) {
  StageMetrics metrics;
  metrics.clients = client_box_size(seen, style);
  metrics.title = style.top_margin;
  if (style.labels == ClusterStyle::Labels::status) return metrics;
  metrics.spreads = true;
  metrics.max_radius = style.max_radius;
  metrics.min_radius = style.min_radius;
  metrics.ring = style.crown_in_label ? 1.14f : 1.32f;
  metrics.crown_in_label = style.crown_in_label;
  metrics.keep_clear = style.keep_clear;
  metrics.label_sizes = entry_label_sizes(style);
  metrics.label_width = style.message_size * 8.8f;
  return metrics;
}

/// If several servers only propose, this puts the acceptors in an arc at the top of the ring and the others
/// under them, both from left to right.
void group_by_role(const Observation& seen, std::vector<ServerId>& ring) {
  const auto only_proposes = [](const ServerView& server) { return server.proposes && !server.accepts; };
  if (std::count_if(seen.servers.begin(), seen.servers.end(), only_proposes) < 2) return;
  ring.clear();
  std::ptrdiff_t acceptors = 0;
  for (const ServerView* server : servers_in_display_order(seen)) {
    ring.insert(ring.begin() + acceptors, server->id);
    if (server->accepts) ++acceptors;
  }
  std::rotate(ring.begin(), ring.begin() + acceptors / 2, ring.end());
}

/// A link that flaps counts as working, and so does one to a server that is down.
CutMatrix cuts_between(const Observation& seen, const std::vector<ServerId>& servers) {
  CutMatrix cuts{};
  if (servers.size() > kMaxShapedServers) return cuts;
  for (const LinkView& link : seen.links) {
    if (link.up || !joins_servers(link)) continue;
    const size_t from = std::find(servers.begin(), servers.end(), link.from) - servers.begin(),
                 to = std::find(servers.begin(), servers.end(), link.to) - servers.begin();
    if (from < servers.size() && to < servers.size() && cuts[from][to] < 2) cuts[to][from] = ++cuts[from][to];
  }
  if (cuts == CutMatrix{}) return cuts;
  // No link joins a server and its twin, so nothing holds them together.
  for (size_t from = 0; from < servers.size(); ++from)
    for (size_t to = 0; to < servers.size(); ++to)
      if (from != to && identity_of(servers[from]) == identity_of(servers[to])) cuts[from][to] = 2;
  return cuts;
}

bool move_to_share(ClusterMemory& memory, ServerId id, ImVec2 share, bool may_cover = false) {
  const Rect& field = memory.layout.field;
  return move_server(memory.layout, id,
                     {field.min.x + share.x * field.width(), field.min.y + share.y * field.height()},
                     memory.scale, memory.metrics, may_cover);
}

/// Recomputes the layout if the area, the servers, their regions or their links have changed. It does not
/// depend on what servers do, so that they stay in place while their labels change.
void update_layout(const Frame& frame, const Rect& area, const ClusterStyle& style, ClusterMemory& memory) {
  const Observation& seen = frame.observation;
  InstanceSet instances;
  for (const ServerView& server : seen.servers) instances.add(server.id);
  uint64_t membership = hash_of(instances.originals, instances.twins);
  std::vector<ServerSet> regions;
  // Regions share one line for all their links, which cannot show a partition between two twins.
  if (style.labels == ClusterStyle::Labels::status && instances.twins == 0)
    for (const ShownRegion& region : shown_regions(frame)) regions.push_back(region.servers);
  for (const ServerSet servers : regions) membership = hash_of(membership, servers);
  StageMetrics metrics = metrics_of(seen, style);
  std::vector<ServerId> servers;
  servers.reserve(seen.servers.size());
  for (const ServerView* server : servers_in_display_order(seen)) servers.push_back(server->id);
  if (!metrics.spreads) group_by_role(seen, servers);
  if (style.follows_links) metrics.cuts = cuts_between(seen, servers);
  const bool same_cluster = memory.scale == scale() && memory.membership == membership;
  if (same_cluster && memory.area == area && memory.metrics == metrics) return;
  const bool links_changed = memory.metrics.cuts != metrics.cuts;
  if (links_changed || memory.membership != membership) memory.dragged.clear();
  const bool glides = style.glides || (links_changed && regions.empty() && drawing_on_screen());
  memory.glide_start = std::move(memory.is_gliding ? memory.shown : memory.layout);
  memory.glide_start_s = same_cluster && glides && !frame.reduced_motion ? frame.now_s : -10;
  memory.area = area;
  memory.scale = scale();
  memory.membership = membership;
  memory.metrics = metrics;
  if (auto boxed = regions.empty() ? std::nullopt : lay_out_regions(area, regions, scale(), metrics)) {
    memory.layout = std::move(*boxed);
    return;
  }
  memory.layout = lay_out_stage(area, servers, scale(), metrics);
  // One may have taken the place of another that has yet to move.
  for (const auto& [id, share] : memory.dragged) move_to_share(memory, id, share, true);
}

/// Returns the layout that lies `share` of the way between two layouts of the same servers.
StageLayout blend_layouts(const StageLayout& from, StageLayout to, float share) {
  if (from.nodes.size() != to.nodes.size()) return to;
  to.radius = from.radius + (to.radius - from.radius) * share;
  for (size_t i = 0; i < to.nodes.size(); ++i) {
    NodePlace& node = to.nodes[i];
    const ImVec2 centre = lerp(from.nodes[i].centre, node.centre, share);
    const ImVec2 shift{centre.x - node.centre.x, centre.y - node.centre.y};
    node.facts = {along(node.facts.min, shift, 1), along(node.facts.max, shift, 1)};
    node.centre = centre;
  }
  for (size_t i = 0; i < to.links.size(); ++i) {
    to.links[i].from = lerp(from.links[i].from, to.links[i].from, share);
    to.links[i].to = lerp(from.links[i].to, to.links[i].to, share);
  }
  for (size_t i = 0; i < std::min(from.client_links.size(), to.client_links.size()); ++i)
    to.client_links[i].from = lerp(from.client_links[i].from, to.client_links[i].from, share);
  return to;
}

class ClusterPainter {
 public:
  ClusterPainter(Context& context, const Rect& area, const ClusterStyle& style)
      : context_(context),
        seen_(context.frame.observation),
        style_(style),
        colours_(seen_, context.frame.timeline),
        memory_(context.memory.of<ClusterMemory>(concat("cluster ", style.instance))),
        area_(area),
        field_{{area.min.x, area.min.y + px(style.top_margin)}, area.max},
        interactive_(style.input == ClusterStyle::Input::all),
        zoomed_(interactive_ && context.selection.zoom.factor > 1),
        layout_(current_layout()) {}

  ClusterResult draw() {
    register_cluster(area_, layout_.radius);
    watch_epochs();
    place_parts();
    if (!interactive_) {
      paint();
      offer_parts();
      return std::move(result_);
    }
    const Rect& visible = zoomed_ ? field_ : area_;
    const Within within(context_, visible);
    canvas().PushClipRect(visible.min, visible.max, true);
    paint();
    canvas().PopClipRect();
    const bool on_server = react_to_nodes(context_, layout_, style_.click_opens_menu);
    const bool on_message = react_to_messages(context_, memory_.capsules, on_server);
    const bool outside = !visible.contains(ImGui::GetIO().MousePos);
    react_to_links(context_, layout_, memory_.drawn_pairs, memory_.capsules,
                   on_server || on_message || outside, true);
    react_to_regions(context_, regions_, on_server || on_message || outside);
    if (!context_.frame.read_only)
      if (const auto held = react_to_gestures(context_, field_, layout_, memory_.pairs)) follow_drag(*held);
    react_to_zoom(context_, field_, layout_);
    return std::move(result_);
  }

 private:
  const StageLayout& current_layout() {
    constexpr double kGlideSeconds = 0.3;
    update_layout(context_.frame, area_, style_, memory_);
    const double glided = (context_.frame.now_s - memory_.glide_start_s) / kGlideSeconds;
    memory_.is_gliding = !zoomed_ && glided >= 0 && glided < 1;
    if (zoomed_) {
      memory_.shown = zoomed(memory_.layout, context_.selection.zoom, field_);
    } else if (memory_.is_gliding) {
      memory_.shown = blend_layouts(memory_.glide_start, memory_.layout, eased(glided));
      context_.animating = true;
    } else {
      return memory_.layout;
    }
    return memory_.shown;
  }

  void follow_drag(const NodePlace& held) {
    const StageZoom& zoom = context_.selection.zoom;
    const ImVec2 share{((held.centre.x - field_.min.x) / field_.width() + zoom.shift.x) / zoom.factor,
                       ((held.centre.y - field_.min.y) / field_.height() + zoom.shift.y) / zoom.factor};
    if (move_to_share(memory_, held.id, share)) memory_.dragged[held.id] = share;
    context_.animating = true;
  }

  /// Notes which servers have raised their term since the last frame. A long jump through time raises none.
  void watch_epochs() {
    const Frame& frame = context_.frame;
    const uint64_t event = seen_.event.number;
    const bool stepped = interactive_ && event - memory_.event <= 400;
    const bool advanced = event > memory_.event && (frame.playing || stepped);
    for (const ServerView& server : seen_.servers) {
      if (server.id > kLastTwinAddress) continue;
      Epoch& last = memory_.epochs[server.id];
      if (advanced && server.epoch && !(server.epoch == last))
        memory_.epoch_raised_s[server.id] = frame.now_s;
      last = server.epoch;
    }
    memory_.event = event;
  }

  /// Returns how far the ripple around a server that has just raised its term has spread, or -1 if it has
  /// none.
  float ripple_of(const ServerView& server) {
    constexpr double kRippleSeconds = 0.48;
    if (server.id > kLastTwinAddress || context_.frame.reduced_motion || !drawing_on_screen()) return -1;
    const double age = context_.frame.now_s - memory_.epoch_raised_s[server.id];
    if (age < 0 || age >= kRippleSeconds) return -1;
    context_.animating = true;
    return eased(age / kRippleSeconds);
  }

  /// Places labels, then clients, then messages. Each keeps clear of those before it.
  void place_parts() {
    const bool status = style_.labels == ClusterStyle::Labels::status;
    if (style_.keep_clear.width() > 0) obstacles_.push_back(style_.keep_clear);
    if (layout_.clients.width() > 0) obstacles_.push_back(layout_.clients);
    for (const ServerView& server : seen_.servers) {
      const NodePlace* place = layout_.node(server.id);
      if (place == nullptr) continue;
      if (status) {
        if (place->facts.width() > 0) obstacles_.push_back(place->facts);
        continue;
      }
      if (wears_crown(server) && layout_.crowns_above) obstacles_.push_back(layout_.crown_box(*place));
      place_entry_label(seen_, server, layout_, *place, style_, label_parts_);
    }
    for (const LabelPart& part : label_parts_) obstacles_.push_back(part.rect);
    if (status) place_status_parts();
    if (style_.clients && !seen_.byzantine.is_signed)
      clients_ = place_clients(context_.frame, layout_, field_, style_, obstacles_);
    for (const ClientPill& client : clients_) obstacles_.push_back(client.rect);
    merge_links(seen_.links, memory_.pairs);
    memory_.drawn_pairs = memory_.pairs;
    if (layout_.has_regions) place_regions();
    place_messages(context_.frame, layout_, memory_.capsules, style_, obstacles_, message_focus());
    if (interactive_) hold_message(context_, layout_, memory_.capsules);
  }

  void place_status_parts() {
    if (style_.outlines_configurations) configurations_ = place_configurations(seen_, layout_);
    for (const ShownConfiguration& one : configurations_) obstacles_.push_back(one.key);
    // Certificates are collected all-to-all, and those messages need the whole inside of the ring.
    if (!has_certificates(seen_))
      inner_labels_ = place_inner_labels(seen_, layout_, interactive_ ? context_.selection.server : 0);
    std::erase_if(inner_labels_, [&](const NodePlace& label) {
      return !is_known(label.id) ||
             std::any_of(configurations_.begin(), configurations_.end(),
                         [&](const ShownConfiguration& one) { return overlap(one.key, label.facts); });
    });
    for (const NodePlace& label : inner_labels_) obstacles_.push_back(label.facts);
    byzantine_tags_ = place_byzantine_tags(seen_, layout_, obstacles_);
    if (explains_progress())
      explanation_marks_ = place_explanation_marks(*context_.frame.progress, layout_, obstacles_);
  }

  bool explains_progress() const { return style_.explains_progress && context_.frame.progress != nullptr; }

  /// A hovered dot shows a card instead of a label, which might move it away from the pointer. A numbered
  /// disc can have a label, because it keeps reacting at its own place.
  MessageFocus message_focus() const {
    if (!interactive_) return {};
    const Selection& selection = context_.selection;
    MessageFocus focus{.labelled = story_message(context_.frame), .numbered = selection.numbered_messages};
    if (selection.chosen.kind == Item::Kind::message) focus.labelled = selection.chosen.number;
    if (selection.hovered.kind == Item::Kind::message && !focus.numbered.empty())
      focus.labelled = selection.hovered.number;
    return focus;
  }

  /// From one server's point of view, the others have no labels.
  bool is_known(ServerId id) const {
    return !interactive_ || context_.selection.eyes == 0 || context_.selection.eyes == id;
  }

  void place_regions() {
    regions_ = shown_regions(context_.frame);
    for (size_t i = 0; i < regions_.size(); ++i) regions_[i].box = layout_.hulls[i].rect;
    for (const Rect& tag : region_latency_tags(seen_, regions_)) obstacles_.push_back(tag);
    for (const ShownRegion& region : regions_)
      obstacles_.push_back({region.box.min, {region.box.max.x, region.box.min.y + px(kRegionHeader - 4)}});
    std::erase_if(memory_.drawn_pairs, [&](const LinkPair& pair) {
      return std::any_of(regions_.begin(), regions_.end(), [&](const ShownRegion& region) {
        return contains(region.servers, pair.a) != contains(region.servers, pair.b);
      });
    });
  }

  void paint() {
    const bool status = style_.labels == ClusterStyle::Labels::status;
    const bool quorum_marks = status && shows_quorum_marks(context_.frame, style_);
    if (status) {
      layout_.has_regions ? draw_regions(context_, regions_) : draw_configurations(configurations_);
      describe_configurations(context_, configurations_, area_);
    }
    if (explains_progress()) draw_repair_marks(*context_.frame.progress, layout_);
    draw_links(context_, layout_, memory_.drawn_pairs, memory_.capsules, style_, result_.symbols);
    if (style_.messages) draw_client_links(context_.frame, layout_);
    if (interactive_) {
      light_gesture(context_, layout_);
      draw_chosen_rings(context_, layout_);
    }
    if (layout_.crowns_above) draw_crowns(context_, layout_, colours_);
    draw_trails(context_, memory_.capsules, style_, colours_);
    for (const ClientPill& client : clients_) draw_client(context_, client, layout_);
    if (layout_.clients.width() > 0) draw_client_box(context_, layout_, style_);
    for (const ByzantineTag& tag : byzantine_tags_) draw_byzantine_tag(tag);
    draw_link_tags(context_, layout_, memory_.drawn_pairs, memory_.capsules, style_, obstacles_);
    draw_messages(context_, layout_, memory_.capsules, style_, colours_, result_.symbols);
    draw_region_latencies(seen_, regions_);
    for (const ServerView& server : seen_.servers) {
      const NodePlace* place = layout_.node(server.id);
      if (place == nullptr) continue;
      const CanvasGroup group([&] {
        return concat("Server ", server_name(seen_, server.id), ": ", server_state(server, seen_));
      });
      draw_node(context_, layout_, *place, server, ripple_of(server), style_, colours_);
      if (status && is_known(server.id))
        draw_status_label(context_, *place, layout_.radius, server, quorum_marks, colours_);
      for (const NodePlace& label : inner_labels_)
        if (label.id == server.id)
          draw_inner_label(context_, label, layout_.radius, server, quorum_marks, colours_);
      for (const LabelPart& part : label_parts_)
        if (part.server == &server) draw_label_part(context_, part, style_, colours_, result_.symbols);
      note_symbols(server, quorum_marks);
    }
    draw_explanation_marks(explanation_marks_);
    if (interactive_ && context_.selection.eyes == 0) draw_difference_marks(context_, layout_);
  }

  void note_symbols(const ServerView& server, bool quorum_marks) {
    SymbolSet& symbols = result_.symbols;
    const bool down = server.status == ServerStatus::down;
    symbols.add(Symbol::down, down);
    symbols.add(Symbol::byzantine, is_byzantine(seen_, server.id));
    symbols.add(Symbol::timer, style_.timers == ClusterStyle::Timers::all ||
                                   (style_.timers == ClusterStyle::Timers::election &&
                                    kind_has_symbol(Symbol::timer, seen_)));
    const QuorumStatus quorum = quorum_marks ? quorum_status(context_.frame, server) : QuorumStatus();
    symbols.add(Symbol::quorum, quorum.fact.has_value());
    symbols.add(Symbol::quorum_belief, quorum.shows_belief());
    if (server.role != Role::leader || down) return;
    symbols.add(Symbol::leader);
    symbols.leader_name = role_word(server);
  }

  /// Registers servers, messages and links for screen readers, and offers those that the user can pick.
  void offer_parts() {
    for (const ServerView& server : seen_.servers) {
      if (const NodePlace* place = layout_.node(server.id))
        offer_server(context_, server, place->centre, layout_.radius, style_.aim, style_.picked, result_);
    }
    if (style_.input == ClusterStyle::Input::links) {
      react_to_links(context_, layout_, memory_.pairs, memory_.capsules, false, false);
      return;
    }
    for (const LinkPair& pair : memory_.pairs) offer_link(pair);
    for (const Capsule& capsule : memory_.capsules) offer_message(capsule);
  }

  void offer_link(const LinkPair& pair) {
    const LinkPlace* place = layout_.link(pair.a, pair.b);
    if (place == nullptr) return;
    const ImVec2 mark = lerp(place->from, place->to, place->mark_share);
    const float radius = std::min(px(18), layout_.radius * 0.6f);
    const Rect spot = around(mark, radius + px(4), radius + px(4));
    const std::string key = concat("link ", pair.a, "-", pair.b);
    if (style_.aim != Aim::link || pair.cut()) {
      context_.semantics.add(key, SemanticRole::text, link_name(seen_, pair.a, pair.b),
                             link_state(seen_, pair), spot);
      return;
    }
    result_.symbols.add(Symbol::target);
    dashed_circle(canvas(), mark, radius, ink.accent, px(2), px(7), px(6));
    if (hot_area(context_, key, spot, link_name(seen_, pair.a, pair.b), link_state(seen_, pair),
                 SemanticRole::button, 0, 22))
      result_.picked = Item{Item::Kind::link, pair.a, pair.b, 0};
  }

  void offer_message(const Capsule& capsule) {
    const MessageView& message = seen_.messages[capsule.message];
    const bool heartbeat = capsule.form == CapsuleForm::heartbeat;
    const std::string key = concat("message ", message.id);
    const std::string words = heartbeat ? "" : message_details(message, seen_, style_);
    const std::string details = words.empty() ? "" : concat(" (", words, ")");
    const std::string name = concat(heartbeat ? "Heartbeat" : message.name, details, " from ",
                                    server_name(seen_, message.from), " to ", server_name(seen_, message.to));
    const Rect rect = capsule_rect(capsule);
    if (style_.aim != Aim::message || heartbeat) {
      context_.semantics.add(key, SemanticRole::text, name, byzantine_note(message), rect);
      return;
    }
    result_.symbols.add(Symbol::target);
    const Rect ring = grown(rect, px(5));
    dashed_rect(canvas(), ring, std::min(ring.height() / 2, px(20)), ink.accent, px(2), px(7), px(6));
    if (hot_area(context_, key, ring, name, "", SemanticRole::button, 0, 16))
      result_.picked = Item{Item::Kind::message, 0, 0, message.id};
  }

  Context& context_;
  const Observation& seen_;
  const ClusterStyle& style_;
  const RequestColours colours_;
  ClusterMemory& memory_;
  const Rect area_;
  const Rect field_;  ///< The area without the caller's title.
  const bool interactive_;
  const bool zoomed_;
  const StageLayout& layout_;
  std::vector<LabelPart> label_parts_;
  std::vector<ByzantineTag> byzantine_tags_;
  std::vector<ExplanationMark> explanation_marks_;
  std::vector<ClientPill> clients_;
  std::vector<ShownRegion> regions_;
  std::vector<ShownConfiguration> configurations_;
  std::vector<NodePlace> inner_labels_;
  std::vector<Rect> obstacles_;
  ClusterResult result_;
};

}  // namespace

ClusterStyle teaching_cluster_style(float radius, float label_size) {
  ClusterStyle style;
  style.labels = ClusterStyle::Labels::one_entry;
  style.links = ClusterStyle::Links::leader;
  style.timers = ClusterStyle::Timers::none;
  style.input = ClusterStyle::Input::aim;
  style.max_radius = radius;
  style.min_radius = radius * 0.62f;
  style.label_size = label_size;
  style.message_size = label_size >= 18 ? 15 : label_size >= 14 ? 13 : 11;
  style.cell = {std::round(label_size * 4.2f), std::round(label_size * 1.8f)};
  style.cell_count = 1;
  style.heartbeats = false;
  style.explains_messages = true;
  return style;
}

ClusterStyle card_cluster_style() {
  ClusterStyle style;
  style.labels = ClusterStyle::Labels::last_entries;
  style.input = ClusterStyle::Input::links;
  style.timers = ClusterStyle::Timers::none;
  style.heartbeats = false;
  style.max_radius = 28;
  style.min_radius = 20;
  style.cell_count = phone() ? 0 : 3;
  return style;
}

ClusterResult draw_cluster(Context& context, const Rect& area, const ClusterStyle& style) {
  return ClusterPainter(context, area, style).draw();
}

void offer_server(Context& context, const ServerView& server, ImVec2 centre, float radius, Aim aim,
                  const InstanceSet& picked, ClusterResult& result) {
  const Rect area = around(centre, radius, radius);
  const std::string key = concat("server ", server.id);
  const std::string name = "Server " + server_name(context.frame.observation, server.id);
  const std::string state = brief_server_state(server, context.frame.observation);
  if (!aims_at(aim, server)) {
    context.semantics.add(key, SemanticRole::text, name, state, area);
    return;
  }
  result.symbols.add(Symbol::target);
  const bool is_picked = picked.has(server.id);
  if (is_picked)
    canvas().AddCircle(centre, radius * 1.28f, ink.accent, 0, radius * 0.25f);
  else
    dashed_circle(canvas(), centre, radius * 1.36f, ink.accent, px(2), px(7), px(6));
  if (hot_area(context, key, area, name, state, is_picked ? SemanticRole::toggle : SemanticRole::button,
               is_picked ? 1 : 0, 42))
    result.picked = Item{Item::Kind::server, server.id, 0, 0};
}

}  // namespace paxoscope::ui
