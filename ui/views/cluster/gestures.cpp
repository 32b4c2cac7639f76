// Hands on the stage: who holds what, how it is drawn, what comes of letting go.
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/run/run.h"
#include "engine/run/without_healing.h"
#include "ui/kit/draw.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/cluster/regions/region_view.h"
#include "ui/views/cluster/gestures.h"
#include "view/lookup.h"

#include <algorithm>
#include <cmath>


namespace paxoscope::ui {
namespace {

constexpr float kSlack = 8;       ///< px: a press that moves less is a click
constexpr size_t kMostPoints = 400;
constexpr int kHeldTimeouts = 4;  ///< a message held at its sender takes so many election timeouts longer

/// What the hand is at. Nothing here is simulation state.
struct Hand {
  enum class At : uint8_t { nothing, message, stage, server } at = At::nothing;
  bool moves = false;  ///< it went further than a click may
  uint64_t message = 0;
  ServerId server = 0;
  ImVec2 start;
  ImVec2 origin;  ///< The dragged server's centre when it was taken.
  bool resume = false;  ///< time stood still for it
  std::vector<ImVec2> line;
  StrokeMeaning meaning;  ///< of the line
};

Hand& hand(const Context& context) { return context.memory.of<Hand>("gestures"); }

Way way_of(const StageLayout& layout, const LinkPlace& link, const MessageView& message) {
  const bool forth = link.a == message.from;
  return {forth ? link.from : link.to, forth ? link.to : link.from, layout.radius};
}

DragMeaning meaning_here(const Context& context, const Way& way) {
  return read_drag(way, hand(context).start, ImGui::GetIO().MousePos, kHeldTimeouts * context.frame.scenario.world.election_timeout_us);
}

/// A card with an icon and what letting go does, above the hand, where a finger does not hide it.
void draw_hint(Context& context, const Rect& area, const char* icon_text, ImU32 colour, const std::string& words) {
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  const float width = px(42) + std::ceil(text_width(Font::semibold, 13, words)), height = px(32);
  ImVec2 min{std::round(pointer.x - width / 2), std::round(pointer.y - px(60))};
  min.x = std::clamp(min.x, area.min.x + px(8), std::max(area.min.x + px(8), area.max.x - width - px(8)));
  min.y = min.y < area.min.y + px(4) ? std::round(pointer.y + px(28)) : min.y;
  const Rect card{min, {min.x + width, min.y + height}};
  rounded_rect(overlay(), card, px(8), ink.bg2, colour, px(1.5f));
  const float middle = min.y + height / 2;
  text(overlay(), {min.x + px(16), middle}, Align::centre, Font::icon, 13, colour, icon_text);
  text(overlay(), {min.x + px(30), middle}, Align::left, Font::semibold, 13, ink.text, words);
  context.semantics.add("gesture", SemanticRole::text, "On release", words, card);
}

/// A message in the tray is sent when it is dragged to its receiver, and withheld when it is dragged off its link.
void drag_tray_message(Context& context, const Rect& area, const MessageView& message, const DragMeaning& meaning, bool released) {
  const bool sends = meaning.kind == DragMeaning::Kind::deliver;
  const bool withholds = meaning.kind == DragMeaning::Kind::drop && message.tray == TrayState::waiting;
  if (released) {
    if (sends || withholds) perform(context, {.kind = sends ? ActionKind::send_held : ActionKind::withhold, .message_id = message.id});
    if (hand(context).resume) ask(context, cmd::Play{});
  } else if (sends) {
    draw_hint(context, area, icon::fast_forward, ink.accent, "Send");
  } else {
    draw_hint(context, area, withholds ? icon::times : icon::undo, withholds ? ink.danger : ink.line2, withholds ? "Withhold" : "No change");
  }
}

void drag_message(Context& context, const Rect& area, const StageLayout& layout, const MessageView& message, bool released) {
  const LinkPlace* link = layout.link(message.from, message.to);
  if (link == nullptr) return;
  const Way way = way_of(layout, *link, message);
  const DragMeaning meaning = meaning_here(context, way);
  if (is_in_tray(message)) return drag_tray_message(context, area, message, meaning, released);
  if (released) {
    const ActionKind kind = meaning.kind == DragMeaning::Kind::deliver ? ActionKind::deliver
                            : meaning.kind == DragMeaning::Kind::drop  ? ActionKind::drop
                                                                       : ActionKind::delay;
    if (meaning.kind != DragMeaning::Kind::nothing) perform(context, {.kind = kind, .message_id = message.id, .amount = meaning.longer_us});
    if (hand(context).resume) ask(context, cmd::Play{});
    return;
  }
  const ImVec2 unit = direction(way.from, way.to);
  switch (meaning.kind) {
    case DragMeaning::Kind::deliver:
      canvas().AddCircle(along(way.to, unit, way.receiver_radius), way.receiver_radius + px(8), ink.accent, 0, px(2));
      return draw_hint(context, area, icon::fast_forward, ink.accent, words_of(meaning));
    case DragMeaning::Kind::drop:
      cross(canvas(), ImGui::GetIO().MousePos, px(12), ink.danger, px(3));
      return draw_hint(context, area, icon::times, ink.danger, words_of(meaning));
    case DragMeaning::Kind::hold: return draw_hint(context, area, icon::clock, ink.text2, words_of(meaning));
    default:
      return draw_hint(context, area, icon::undo, ink.line2, words_of(meaning));
  }
}

void draw_line(const std::vector<ImVec2>& line, ImU32 colour, bool closed) {
  canvas().AddPolyline(line.data(), static_cast<int>(line.size()), colour, ImDrawFlags_None, px(2));
  if (closed) dashed_line(canvas(), line.back(), line.front(), colour, px(2), px(4), px(4));
}

bool heals(const StrokeMeaning& meaning) {
  return meaning.kind == StrokeMeaning::Kind::heal || meaning.kind == StrokeMeaning::Kind::rejoin;
}

void draw_stroke(Context& context, const Rect& area, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                 bool released) {
  std::vector<ImVec2>& line = hand(context).line;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (line.empty()) line.push_back(hand(context).start);
  if (distance(line.back(), pointer) > px(3)) line.push_back(pointer);
  if (line.size() > kMostPoints) {
    // Half of the points still tell the way.
    size_t kept = 0;
    for (size_t i = 0; i < line.size(); i += 2) line[kept++] = line[i];
    line.resize(kept);
  }
  const StrokeMeaning& meaning = hand(context).meaning =
      read_stroke(line, layout, pairs, context.selection.one_way_lines != ImGui::GetIO().KeyShift);
  using Kind = StrokeMeaning::Kind;
  if (released) {
    if (meaning.kind == Kind::nothing) return;
    perform(context, without_healing(context.frame.run, action_of(meaning)));
    return;
  }
  const bool nothing = meaning.kind == Kind::nothing, up = heals(meaning);
  const ImU32 colour = nothing ? ink.text2 : up ? ink.ok : ink.danger;
  canvas().PushClipRect(area.min, area.max, true);
  draw_line(line, nothing ? ink.text2 : ink.accent, meaning.enclosed() != InstanceSet{});
  canvas().PopClipRect();
  draw_hint(context, area, nothing ? icon::ellipsis : up ? icon::check : icon::times, colour, words_of(meaning, context.frame.observation.names));
}

/// Moves a server to the region in which it is dropped, which reruns the scenario.
void drag_server(Context& context, const Rect& area, const StageLayout& layout, ServerId id, bool released) {
  const Scenario& scenario = context.frame.scenario;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  const std::vector<ShownRegion> regions = shown_regions(context.frame);
  if (!released) dashed_circle(canvas(), pointer, layout.radius, ink.accent, px(2), px(5), px(4));
  for (size_t i = 0; i < regions.size(); ++i) {
    const Rect& box = layout.hulls[i].rect;
    if (!box.contains(pointer) || contains(regions[i].servers, id)) continue;
    WorldConfig world = scenario.world;
    move_to_region(world, id, regions[i].position);
    if (!released) {
      rounded_rect(canvas(), box, px(16), 0, ink.accent, px(2));
      return draw_hint(context, area, icon::map, ink.accent,
                       concat("Move ", server_name(context.frame.observation, id), " to ", world.regions[regions[i].position].name, " and rerun"));
    }
    if (const auto source = rewrite_setup(scenario, world, context.frame.observation.protocol))
      ask(context, cmd::ApplySetup{*source});
    return;
  }
  if (!released) draw_hint(context, area, icon::undo, ink.line2, concat("Drop ", server_name(context.frame.observation, id), " in another region to move it"));
}

/// A press on a message, or anywhere else, may become a gesture.
void begin(const Context& context, const Rect& area, const StageLayout& layout) {
  const Item& under = context.selection.hovering;
  if (!pressed(area)) return;
  Hand& kept = hand(context);
  kept = {};
  kept.start = ImGui::GetIO().MousePos;
  kept.at = under.kind == Item::Kind::message ? Hand::At::message : Hand::At::stage;
  kept.message = under.number;
  // Outside regions a label's box is mostly empty, and a line may begin there.
  const NodePlace* node = under.kind == Item::Kind::server ? layout.node(under.a) : nullptr;
  if (node == nullptr || (!layout.has_regions && distance(kept.start, node->centre) > layout.radius * layout.ring)) return;
  // A spare that was added during the run is not part of the setup, so it cannot move to another region.
  const bool is_fixed = layout.has_regions && !contains(set_of(context.frame.scenario.world.servers), under.a);
  kept.at = is_fixed ? Hand::At::nothing : Hand::At::server;
  kept.server = under.a;
  kept.origin = node->centre;
}

}  // namespace

void hold_message(const Context& context, const StageLayout& layout, std::vector<Capsule>& capsules) {
  if (hand(context).at != Hand::At::message || !hand(context).moves) return;
  const std::vector<MessageView>& messages = context.frame.observation.messages;
  for (Capsule& capsule : capsules) {
    const MessageView& message = messages[capsule.message];
    const LinkPlace* link = layout.link(message.from, message.to);
    if (message.id != hand(context).message || link == nullptr) continue;
    const Way way = way_of(layout, *link, message);
    const ImVec2 pointer = ImGui::GetIO().MousePos, unit = direction(way.from, way.to);
    const float length = distance(way.from, way.to);
    const float at = (pointer.x - way.from.x) * unit.x + (pointer.y - way.from.y) * unit.y;
    const bool off = meaning_here(context, way).kind == DragMeaning::Kind::drop;
    capsule.centre = off ? pointer : along(way.from, unit, std::clamp(at, 0.0f, length));
    capsule.behind = off ? 0 : std::clamp(at, 0.0f, length);
    capsule.ahead = off ? length : length - capsule.behind;
  }
}

void light_gesture(const Context& context, const StageLayout& layout) {
  if (hand(context).at != Hand::At::stage || !hand(context).moves) return;
  const StrokeMeaning& meaning = hand(context).meaning;
  const ImU32 colour = heals(meaning) ? ink.ok : ink.danger;
  for (const LinkEnds& ends : meaning.links) {
    const LinkPlace* place = layout.link(ends.a, ends.b);
    if (place == nullptr) continue;
    canvas().AddLine(place->from, place->to, colour, px(3));
    if (!ends.directed) continue;
    const bool forth = place->a == ends.a;
    const ImVec2 from = forth ? place->from : place->to, to = forth ? place->to : place->from;
    arrow_head(canvas(), lerp(from, to, 0.8f), direction(from, to), px(18), colour);
  }
  for (const NodePlace& node : layout.nodes)
    if (meaning.enclosed().has(node.id)) canvas().AddCircle(node.centre, layout.radius + px(12), colour, 0, px(2));
}

std::optional<NodePlace> react_to_gestures(Context& context, const Rect& area, const StageLayout& layout, const std::vector<LinkPair>& pairs) {
  Hand& kept = hand(context);
  const ImGuiIO& io = ImGui::GetIO();
  if (io.MouseClicked[0]) kept = {}, begin(context, area, layout);
  if (kept.at == Hand::At::nothing) {
    context.selection.gesture = false;
    return {};
  }
  std::optional<NodePlace> held;
  const MessageView* message = kept.at == Hand::At::message ? message_of(context.frame.observation, kept.message) : nullptr;
  const bool lost = !ImGui::IsMousePosValid() || (!io.MouseDown[0] && !io.MouseReleased[0]) ||
                    (kept.at == Hand::At::message && message == nullptr);
  if (lost || (kept.moves && key_pressed(ImGuiKey_Escape))) {
    if (kept.resume) ask(context, cmd::Play{});
    if (kept.at == Hand::At::server && kept.moves) held = {kept.server, kept.origin};
    kept = {};
    context.animating = true;
    return held;
  }
  if (!kept.moves && distance(kept.start, io.MousePos) > px(kSlack)) {
    kept.moves = true;
    context.selection.gesture = true;
    // A hand that holds a message holds time as well.
    kept.resume = message != nullptr && context.frame.playing;
    if (kept.resume) ask(context, cmd::Pause{});
  }
  if (kept.moves) {
    cover(area);
    if (message != nullptr)
      drag_message(context, area, layout, *message, io.MouseReleased[0]);
    else if (kept.at == Hand::At::server && !layout.has_regions)
      held = {kept.server, along(io.MousePos, along(kept.origin, kept.start, -1), 1)};
    else if (kept.at == Hand::At::server)
      drag_server(context, area, layout, kept.server, io.MouseReleased[0]);
    else
      draw_stroke(context, area, layout, pairs, io.MouseReleased[0]);
  }
  if (io.MouseReleased[0]) kept = {};
  return held;
}

}  // namespace paxoscope::ui
