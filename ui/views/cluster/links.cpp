#include "ui/views/cluster/links.h"

#include <algorithm>
#include <cmath>

#include "base/address.h"
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kCutAlpha = 0.5f;
constexpr float kFadedAlpha = 0.3f;  ///< For a cut link in a shape, which shows by itself what is missing.

LinkPair& pair_of(std::vector<LinkPair>& pairs, ServerId a, ServerId b) {
  const auto place =
      std::lower_bound(pairs.begin(), pairs.end(), std::make_pair(a, b),
                       [](const LinkPair& p, auto key) { return std::make_pair(p.a, p.b) < key; });
  if (place != pairs.end() && place->a == a && place->b == b) return *place;
  LinkPair pair;
  pair.a = a;
  pair.b = b;
  return *pairs.insert(place, pair);
}

/// "180 ms" or "30% loss"; empty: the link is like the others.
std::string tag_words(const LinkPair& pair) {
  if (pair.cut()) return {};
  if (pair.flap_us > 0 && !pair.one_way()) return pair.in_outage ? "flaps: down" : "flaps: up";
  if (pair.loss_permille > 0 && !pair.one_way()) return concat((pair.loss_permille + 5) / 10, "% loss");
  return pair.slow ? concat((pair.latency_us + 500) / 1000, " ms") : std::string();
}

Rect tag_box(ImVec2 at, std::string_view words, float size) {
  return around({std::round(at.x), std::round(at.y)},
                std::ceil(text_width(Font::mono, size, words) / 2) + px(6), px(size * 0.75f));
}

void draw_tag(Canvas& list, const Rect& box, std::string_view words, float size) {
  register_label(box, words);
  rounded_rect(list, box, px(4), ink.bg0, ink.line2, px(1));
  text(list, box.middle(), Align::centre, Font::mono, size, ink.text, words);
}

/// Draws the working direction as a whole line with an arrowhead, and if `with_stub` the cut direction beside it.
void draw_one_way(Canvas& list, const LinkPlace& place, const LinkPair& pair, float share, ImU32 colour,
                  float thick, float weight, bool with_stub) {
  const ImVec2 from = pair.up_ab ? place.from : place.to, to = pair.up_ab ? place.to : place.from;
  const float size = weight * scale();
  const ImVec2 unit = direction(from, to), middle = lerp(place.from, place.to, share);
  const ImVec2 across{-unit.y, unit.x};
  list.AddLine(from, to, colour, thick);
  arrow_head(list, along(middle, unit, 6 * size), unit, std::max(13 * size, thick * 4), colour);
  if (with_stub) cut_line(list, along(to, across, 14 * size), along(middle, across, 14 * size), 1, weight, kCutAlpha);
}

/// Whether a capsule or its head lies on a place.
bool under_capsules(const Rect& spot, const std::vector<Capsule>& capsules) {
  return std::any_of(capsules.begin(), capsules.end(), [&](const Capsule& capsule) {
    const Rect rect = capsule_rect(capsule);
    if (capsule.form == CapsuleForm::heartbeat) return overlap(spot, rect);
    const ImVec2 tip = along(capsule.centre, capsule.unit,
                             reach(capsule.half_width, capsule.half_height, capsule.unit) + px(14));
    return overlap(spot, rect) || overlap(spot, around(tip, px(6), px(6)));
  });
}

/// A place on the link that no capsule covers and no server that it passes, from the mark outwards.
float free_share(const StageLayout& layout, const LinkPlace& place, const LinkPair& pair,
                 const std::vector<Capsule>& capsules, bool still, float tag_size = 12) {
  if (!still || capsules.size() > 64) return place.mark_share;
  const std::string words = tag_words(pair);
  for (float offset : {0.0f, 0.12f, -0.12f, 0.24f, -0.24f, 0.34f, -0.34f, 0.44f, -0.44f}) {
    const float share = place.mark_share + offset;
    if (share < 0.05f || share > 0.95f) continue;
    const ImVec2 middle = lerp(place.from, place.to, share);
    const float half =
        px(std::fabs(offset) > 0.4f ? 4 : 9);  // As a last resort, the mark may be partly covered.
    const Rect spot = words.empty() ? around(middle, half, half) : tag_box(middle, words, tag_size);
    bool covered = under_capsules(spot, capsules);
    for (const NodePlace& node : layout.nodes) {
      const float reach = layout.radius + px(9);
      covered = covered || (node.id != place.a && node.id != place.b &&
                            overlap(spot, around(node.centre, reach, reach)));
    }
    if (!covered) return share;
  }
  return place.mark_share;
}

bool is_up(const Observation& observation, ServerId id) {
  const ServerView* server = server_of(observation, id);
  return server != nullptr && server->status != ServerStatus::down;
}

/// How much two servers have to do with each other: 1 when one running configuration holds both, less when
/// only the sealed one before it does or one of them has never been a member, and otherwise 0.
float kinship(const Observation& observation, ServerId a, ServerId b) {
  if (observation.configurations.size() < 2) return 1;
  // A server that an abandoned change has left outside is still on the network.
  const auto is_outside = [&](ServerId id) {
    const ServerView* server = server_of(observation, id);
    return server != nullptr && server->role != Role::retired &&
           std::none_of(observation.configurations.begin(), observation.configurations.end(),
                        [&](const ConfigurationView& one) { return contains(set_of(one.members), id); });
  };
  float best = is_outside(a) || is_outside(b) ? 0.4f : 0;
  for (size_t i = observation.configurations.size() - 2; i < observation.configurations.size(); ++i) {
    const ConfigurationView& configuration = observation.configurations[i];
    const ServerSet members = set_of(configuration.members);
    if (contains(members, a) && contains(members, b))
      best = std::max(best, configuration.sealed ? 0.4f : 1.0f);
  }
  return best;
}

bool are_most_cut(const std::vector<LinkPair>& pairs) {
  return 2 * std::count_if(pairs.begin(), pairs.end(), [](const LinkPair& pair) { return pair.cut(); }) >
         std::ssize(pairs);
}

/// Returns whether the working links are the picture. All links of a crowded ring would be a tangle.
bool shows_shape(const Observation& seen, const StageLayout& layout, const ClusterStyle& style) {
  return layout.is_shaped || (style.follows_links && !layout.crowded && !layout.has_regions &&
                              std::any_of(seen.links.begin(), seen.links.end(),
                                          [](const LinkView& link) { return !link.up && joins_servers(link); }));
}

/// How strongly a working link is drawn, from 0 to 1. `most_cut`: what is left is what matters.
float strength_of(const Observation& seen, const StageLayout& layout, const LinkPair& pair,
                  const ClusterStyle& style, bool most_cut) {
  const bool dead = !is_up(seen, pair.a) || !is_up(seen, pair.b);
  if (shows_shape(seen, layout, style)) return dead ? 0.3f : 1;
  if (style.links <= ClusterStyle::Links::faint) {
    const bool notable = pair.in_use || pair.slow || pair.loss_permille > 0 || pair.can_heal();
    if (layout.crowded && !notable && !most_cut) return 0;
    return (notable ? 1 : kinship(seen, pair.a, pair.b)) *
           (dead                                                     ? 0.25f
            : pair.in_use                                            ? 1.0f
            : style.links == ClusterStyle::Links::faint && !most_cut ? 0.3f
                                                                     : 0.55f);
  }
  if (style.aim == Aim::link || pair.one_way() || (pair.in_use && style.messages)) return 1;
  if (dead) return 0;
  const auto leads = [&](const ServerView& server) {
    return server.role == Role::leader && (server.id == pair.a || server.id == pair.b);
  };
  if (style.links != ClusterStyle::Links::leader || most_cut ||
      std::any_of(seen.servers.begin(), seen.servers.end(), leads))
    return 1;
  // All links of seven servers are a tangle, but beside a cut link, a missing one would look cut too.
  return seen.servers.size() > 5 && !has_link_to_heal(seen) ? 0 : 0.3f;
}

/// `share`: where its mark stands.
void draw_link(const Context& context, const StageLayout& layout, const LinkPlace& place,
               const LinkPair& pair, float share, const ClusterStyle& style, bool most_cut) {
  const Observation& seen = context.frame.observation;
  const CanvasGroup group(
      [&] { return concat(link_name(seen, pair.a, pair.b), ": ", link_state(seen, pair)); });
  Canvas& list = canvas();
  const Item self{Item::Kind::link, pair.a, pair.b, 0};
  const bool lit = style.input != ClusterStyle::Input::aim &&
                   (context.selection.hovered == self || context.selection.menu == self);
  const bool busy = style.links <= ClusterStyle::Links::faint,
             bold = style.links == ClusterStyle::Links::bold;
  const float weight = busy ? 1 : std::max(1.0f, layout.radius / px(bold ? 24 : 30));
  if (pair.cut() && layout.is_shaped) {
    const auto draw = [&](ImVec2 from, ImVec2 to) {
      dashed_line(list, from, to, with_alpha(ink.danger, lit ? 1 : kFadedAlpha), line_width(1), px(3), px(6));
    };
    // A link that passes beside other servers still leads to its own.
    for (const auto& [id, end] : {std::pair{place.a, place.from}, std::pair{place.b, place.to}})
      if (const ImVec2 centre = layout.node(id)->centre; distance(centre, end) > 1.6f * layout.radius)
        draw(end, along(centre, direction(centre, end), 1.2f * layout.radius));
    if (!lit) return draw(place.from, place.to);
  }
  if (pair.cut())
    return cut_line(list, place.from, place.to, share, weight * (lit ? 1.3f : 1),
                    lit    ? 1.0f
                    : bold ? 0.65f
                           : kCutAlpha);
  const float strength = lit ? 1 : strength_of(context.frame.observation, layout, pair, style, most_cut);
  if (strength <= 0) return;
  const bool strong = shows_shape(seen, layout, style);
  const float thick = bold ? layout.radius * 0.136f
                           : line_width(lit                    ? 2.5f
                                        : pair.in_use || !busy || strong ? 2 * weight
                                                               : 1.5f);
  const ImU32 colour = lit ? (strong ? ink.text : ink.text2) : with_alpha(bold || strong ? ink.text2 : ink.link, strength);
  if (pair.one_way()) {
    draw_one_way(list, place, pair, share, colour, thick, weight, !layout.is_shaped);
  } else if (pair.flap_us > 0) {
    dashed_line(list, place.from, place.to, pair.in_outage ? ink.danger : colour, thick, 8 * scale(),
                8 * scale());
  } else if (pair.loss_permille > 0) {
    dashed_line(list, place.from, place.to, colour, thick, 14 * scale(), 5 * scale());
  } else {
    list.AddLine(place.from, place.to, colour, thick);
  }
}

void toggle(Context& context, const LinkPair& pair) {
  perform(context, {.kind = pair.can_heal() ? ActionKind::heal : ActionKind::cut, .a = pair.a, .b = pair.b});
}

}  // namespace

bool joins_servers(const LinkView& link) {
  return identity_of(link.from) != identity_of(link.to) && !is_client(link.from) && !is_client(link.to);
}

bool has_link_to_heal(const Observation& seen) {
  return std::any_of(seen.links.begin(), seen.links.end(),
                     [](const LinkView& link) { return !link.up || link.flap_us > 0; });
}

void merge_links(const std::vector<LinkView>& links, std::vector<LinkPair>& pairs) {
  pairs.clear();
  for (const LinkView& link : links) {
    if (!joins_servers(link)) continue;
    LinkPair& pair = pair_of(pairs, std::min(link.from, link.to), std::max(link.from, link.to));
    (link.from < link.to ? pair.up_ab : pair.up_ba) = link.up;
    pair.in_use = pair.in_use || link.in_use;
    pair.flap_us = std::max(pair.flap_us, link.flap_us);
    pair.in_outage = pair.in_outage || link.in_outage;
    pair.slow = pair.slow || link.slow;
    pair.latency_us = std::max(pair.latency_us, link.latency_us);
    pair.loss_permille = std::max(pair.loss_permille, link.loss_permille);
    pair.duplication_permille = std::max(pair.duplication_permille, link.duplication_permille);
  }
}

std::string link_name(const Observation& seen, ServerId a, ServerId b) {
  return concat("Link ", server_name(seen, std::min(a, b)), "\xe2\x80\x93",
                server_name(seen, std::max(a, b)));
}

std::string link_state(const Observation& seen, const LinkPair& pair) {
  if (pair.cut()) return "cut";
  std::string state = pair.in_outage ? "down" : "up";
  if (pair.one_way())
    state = concat("one-way from ", server_name(seen, pair.up_ab ? pair.a : pair.b), " to ",
                   server_name(seen, pair.up_ab ? pair.b : pair.a));
  if (pair.flap_us > 0) state += concat(", flaps every ", duration_value(pair.flap_us).text);
  if (pair.slow) state += concat(", slow, ", (pair.latency_us + 500) / 1000, " ms");
  if (pair.loss_permille > 0) state += concat(", ", (pair.loss_permille + 5) / 10, "% loss");
  if (pair.duplication_permille > 0)
    state += concat(", ", (pair.duplication_permille + 5) / 10, "% duplication");
  return state;
}

void draw_links(const Context& context, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                const std::vector<Capsule>& capsules, const ClusterStyle& style, SymbolSet& symbols) {
  const bool still = !context.frame.playing, most_cut = are_most_cut(pairs);
  const bool any_cut =
      std::any_of(pairs.begin(), pairs.end(), [](const LinkPair& pair) { return pair.cut(); });
  // Cut links first: what still works lies on top.
  for (const bool cut : {true, false})
    for (const LinkPair& pair : pairs) {
      const LinkPlace* place = layout.link(pair.a, pair.b);
      if (place == nullptr || pair.cut() != cut || (cut && style.links == ClusterStyle::Links::only_working))
        continue;
      symbols.add(Symbol::cut_link, cut || pair.one_way());
      symbols.add(Symbol::working_link, !cut && any_cut && style.links == ClusterStyle::Links::bold);
      draw_link(context, layout, *place, pair,
                cut || pair.one_way() ? free_share(layout, *place, pair, capsules, still) : 0, style,
                most_cut);
    }
}

void draw_link_tags(const Context& context, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                    const std::vector<Capsule>& capsules, const ClusterStyle& style,
                    const std::vector<Rect>& obstacles) {
  const bool still = !context.frame.playing, most_cut = are_most_cut(pairs);
  // Tags lie on all lines. One that would stick out of the view, or lie on another, under a label or under a
  // dot at rest is left out: the pointer finds it.
  std::vector<Rect> tags;
  const float size = std::max(12.0f, style.message_size);
  for (const LinkPair& pair : pairs) {
    const LinkPlace* place = layout.link(pair.a, pair.b);
    const std::string words = place == nullptr ? std::string() : tag_words(pair);
    if (words.empty() || strength_of(context.frame.observation, layout, pair, style, most_cut) <= 0) continue;
    const Rect box = tag_box(
        lerp(place->from, place->to, free_share(layout, *place, pair, capsules, still, size)), words, size);
    const auto covers = [&](const Rect& other) { return overlap(box, other); };
    const auto touches_server = [&](const NodePlace& node) {
      return distance(node.centre, box) < layout.radius;
    };
    const bool taken = !inside(box, layout.field) || std::any_of(tags.begin(), tags.end(), covers) ||
                       std::any_of(obstacles.begin(), obstacles.end(), covers) ||
                       std::any_of(layout.nodes.begin(), layout.nodes.end(), touches_server);
    const auto labels_it = [&](const Capsule& capsule) {
      return capsule.labelled() && overlap(box, capsule_rect(capsule));
    };
    if (taken ||
        (still ? under_capsules(box, capsules) : std::any_of(capsules.begin(), capsules.end(), labels_it)))
      continue;
    draw_tag(canvas(), box, words, size);
    tags.push_back(box);
  }
}

void react_to_links(Context& context, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                    const std::vector<Capsule>& capsules, bool taken, bool has_menu) {
  const Observation& seen = context.frame.observation;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  const LinkPair* nearest = nullptr;
  float nearest_distance = 8 * scale();
  for (const LinkPair& pair : pairs) {
    const LinkPlace* place = layout.link(pair.a, pair.b);
    if (place == nullptr) continue;
    const ImVec2 spot =
        lerp(place->from, place->to, free_share(layout, *place, pair, capsules, !context.frame.playing));
    const Rect area = around(spot, px(12), px(12));
    const std::string key = concat("link ", pair.a, "-", pair.b);
    if (context.semantics.add(key, context.frame.read_only ? SemanticRole::text : SemanticRole::button,
                              link_name(seen, pair.a, pair.b), link_state(seen, pair), area))
      toggle(context, pair);
    if (context.semantics.focused(key)) focus_ring(area, 6);
    // Near its spot a link wins over lines that pass closer.
    const float spot_distance = distance(pointer, spot) < 9 * scale() ? -1.0f : 1e9f;
    const float away = std::min(spot_distance, distance(pointer, place->from, place->to));
    if (away < nearest_distance) nearest = &pair, nearest_distance = away;
  }
  const Rect pointed = around(pointer, px(10), px(10));  // a press may move a little before its release
  if (nearest == nullptr || taken || !hovered(pointed)) return;
  context.selection.hovering = {Item::Kind::link, nearest->a, nearest->b, 0};
  if (context.frame.read_only)
    return tooltip(concat(link_name(seen, nearest->a, nearest->b), ": ", link_state(seen, *nearest)));
  hand_cursor();
  tooltip(concat(link_name(seen, nearest->a, nearest->b), ": ", link_state(seen, *nearest), ". Click to ",
                 nearest->can_heal() ? "heal" : "cut", "."));
  if (clicked(pointed)) toggle(context, *nearest);
  if (has_menu && menu_clicked(pointed)) open_menu(context, context.selection.hovering, pointer);
}

}  // namespace paxoscope::ui
