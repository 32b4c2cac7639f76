#include "ui/views/cluster/nodes.h"

#include "base/text.h"
#include "ui/kit/choice_focus.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/lab_picking.h"
#include "ui/views/cluster/quorum_status.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/chosen.h"
#include "ui/views/recording/tested_frame.h"
#include "view/difference.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// How far a change of colour has come belongs to the disc's paint: fill, stroke, ring.
struct Paint {
  ImU32 fill, stroke, letter;
  float ring = 2;   ///< CSS pixels
  float alpha = 1;  ///< of the ring
  bool dashed = false;
};

Paint paint_of(const ServerView& server, const EpochColours& colours) {
  Paint paint{colours.fill, colours.stroke, ink.text, 2, 0.85f, false};
  if (server.status == ServerStatus::down) return {ink.bg0, ink.text3, ink.text3, 1.5f, 1, true};
  switch (server.role) {
    case Role::leader:
      paint.ring = 5, paint.alpha = 1;
      break;
    case Role::old_leader:
      paint.ring = 3, paint.alpha = 1;
      break;
    case Role::learner:
      paint.fill = ink.bg2, paint.stroke = ink.line2;
      break;
    case Role::retired:
      paint.fill = ink.bg0, paint.stroke = ink.text3, paint.dashed = true;
      break;
    default:
      break;
  }
  return paint;
}

/// The timer that matters for the picture: the election timer, else the heartbeat's.
const TimerView* shown_timer(const ServerView& server) {
  const TimerView* best = nullptr;
  for (const TimerView& timer : server.timers) {
    if (timer.kind == TimerKind::resend || timer.period_us <= 0) continue;
    if (best == nullptr || timer.kind == TimerKind::election) best = &timer;
  }
  return best;
}

void draw_timer(const Context& context, const ServerView& server, ImVec2 centre, float ring, float thick,
                ClusterStyle::Timers shown) {
  Canvas& list = canvas();
  const TimerView* timer = shown_timer(server);
  if (shown == ClusterStyle::Timers::none) return;
  if (shown == ClusterStyle::Timers::election) {
    if (timer == nullptr || timer->kind != TimerKind::election || server.status != ServerStatus::up) return;
    // A full ring on a new candidate would hide that its timeout has just expired.
    if (server.role == Role::candidate && timer->remaining_us > timer->period_us * 9 / 10) return;
  }
  const RoundView* round = running_round(server);
  if (round == nullptr && (timer == nullptr || server.status != ServerStatus::up)) return;
  list.AddCircle(centre, ring, ink.line, 0, shown == ClusterStyle::Timers::all ? line_width(1) : thick);
  if (round != nullptr) {
    arc(list, centre, ring, round_share(*round), colours_of(round->stamp, context.frame.timeline).stroke,
        thick);
    return;
  }
  const TimeUs passed = std::max<TimeUs>(context.frame.shown_us - context.frame.observation.time_us, 0);
  const double left =
      static_cast<double>(std::clamp<TimeUs>(timer->remaining_us - passed, 0, timer->period_us));
  const auto share = static_cast<float>(left / static_cast<double>(timer->period_us));
  ImU32 colour = timer->kind == TimerKind::heartbeat ? colours_of(server.epoch, context.frame.timeline).stroke
                                                     : ink.text2;
  // The last tenth lights up.
  if (share < 0.1f && context.frame.playing && !context.frame.reduced_motion) colour = ink.text;
  arc(list, centre, ring, share, colour, thick);
}

const Field* changed_epoch(const ServerView& server) {
  for (const Field& field : server.fields)
    if (field.old && field.value.kind == FieldKind::epoch) return &field;
  return nullptr;
}

/// While an action waits for a click, the servers that it suits are targets, and those already picked are
/// filled.
void draw_target(const Context& context, const StageLayout& layout, const NodePlace& place) {
  const Selection& selection = context.selection;
  const ServerView* server = server_of(context.frame.observation, place.id);
  if (server == nullptr || !aims_at(selection.picker.aim(), *server)) return;
  const float radius = layout.radius * 1.43f;
  const bool picked = selection.picker.side().has(place.id);
  if (picked) canvas().AddCircleFilled(place.centre, radius, with_alpha(ink.accent, 0.45f));
  if (picked || selection.hovered == Item{Item::Kind::server, place.id, 0, 0})
    canvas().AddCircle(place.centre, radius, ink.accent, 0, line_width(3));
  else
    dashed_circle(canvas(), place.centre, radius, ink.accent, line_width(2), px(7), px(6));
}

void draw_highlight(const Context& context, const StageLayout& layout, const NodePlace& place) {
  const Item self{Item::Kind::server, place.id, 0, 0};
  const Selection& selection = context.selection;
  if (selection.picker.waits()) return draw_target(context, layout, place);
  const bool selected = selection.server == place.id;
  const bool lit = selection.hovered == self || selection.menu == self;
  const bool faulty = faulty_server(context.frame) == place.id;
  if (!selected && !lit && !faulty) return;
  const ImU32 colour = faulty ? ink.danger : selected ? ink.accent : with_alpha(ink.accent, 0.5f);
  canvas().AddCircle(place.centre, layout.radius * 1.43f, colour, 0, line_width(2));
}

/// Returns the entries that a joining server holds already, and how many it needs.
uint64_t fetched_entries(const ServerView& server, uint64_t* needed) {
  uint64_t fetched = 0;
  *needed = 0;
  for (const CatchUpPiece& piece : server.catch_up) {
    *needed += piece.to - piece.from;
    if (piece.done) fetched += piece.to - piece.from;
  }
  return fetched;
}

/// Returns what a server's label has no room for.
std::string server_tooltip(const ServerView& server, const Frame& frame) {
  const Observation& seen = frame.observation;
  std::string words =
      concat(server_name(seen, server.id), ": ", server_state(server, seen, quorum_fact_text(frame, server)));
  if (server.election && server.epoch)
    words += concat(". Its label shows the ballot that it has promised. Its own ballot in the election is ",
                    epoch_name(seen, server.election->ballot));
  if (server.clock_offset_us != 0)
    words += concat(", clock ", std::abs(server.clock_offset_us) / 1000,
                    server.clock_offset_us > 0 ? " ms ahead" : " ms behind");
  return words;
}

}  // namespace

void draw_node(const Context& context, const StageLayout& layout, const NodePlace& place,
               const ServerView& server, float ring_share, const ClusterStyle& style,
               const RequestColours& colours) {
  Canvas& list = canvas();
  const float r = layout.radius, s = r / 28;  // rings grow with the disc
  const ImVec2 c = place.centre;
  Paint paint = paint_of(server, colours.of(0, server.epoch));
  const bool byzantine = is_byzantine(context.frame.observation, server.id);
  if (byzantine) paint.stroke = ink.danger, paint.alpha = 1, paint.ring = std::max(paint.ring, 3.0f);
  if (ring_share >= 0) {
    const float out = r + (7 + 17 * ring_share) * s;
    list.AddCircle(c, out, with_alpha(paint.stroke, 1 - ring_share), 0, line_width(2));
  }
  const bool status = style.labels == ClusterStyle::Labels::status;
  register_server(c, r);
  list.AddCircleFilled(c, r * (status ? 1.21f : std::min(1.3f, layout.ring * 0.9f)),
                       ink.bg0);  // links and capsules end at the ring
  if (context.frame.emphasis != nullptr && context.frame.emphasis->has_server(server.id))
    list.AddCircleFilled(c, r * std::min(1.3f, layout.ring), mix(ink.bg0, ink.accent, 0.38f));
  if (style.input == ClusterStyle::Input::all) draw_highlight(context, layout, place);
  draw_timer(context, server, c, r * (status ? 1.21f : std::min(1.25f, layout.ring * 0.9f + 0.06f)),
             line_width(3) * std::min(s / scale(), 1.15f), style.timers);
  if (byzantine) draw_horns(c, r);
  list.AddCircleFilled(c, r - scale() * 0.5f, paint.fill);
  const float ring = line_width(paint.ring) * std::max(s / scale(), 0.5f);
  const float at = r - (paint.ring > 3 ? ring * 0.4f : s);
  if (paint.dashed)
    dashed_circle(list, c, r - s, paint.stroke, ring, 4 * scale(), 4 * scale());
  else
    list.AddCircle(c, at, with_alpha(paint.stroke, paint.alpha), 0, ring);
  const float size = r > 32 * scale()    ? std::round(r / scale() * 0.786f)
                     : r >= 20 * scale() ? 22
                     : r >= 14 * scale() ? 16
                                         : 12;
  server_name_in_disc(list, c, r, size, paint.letter, server_name(context.frame.observation, server.id));
  if (status && server.clock_offset_us != 0) {
    const ImVec2 badge{c.x + r * 0.9f, c.y - r * 0.9f};
    list.AddCircleFilled(badge, px(8), ink.bg2);
    clock_symbol(list, badge, px(5.5f), ink.text);
  }
  if (server.status == ServerStatus::paused) {
    const ImVec2 badge{c.x + r * 0.9f, c.y + r * 0.9f};
    list.AddCircleFilled(badge, std::max(9 * s, 7 * scale()), ink.bg2);
    for (float side : {-2.2f, 2.2f}) {
      const float x = badge.x + side * scale();
      list.AddRectFilled({x - scale(), badge.y - 3.5f * scale()}, {x + scale(), badge.y + 3.5f * scale()},
                         ink.text);
    }
  }
}

void draw_crowns(const Context& context, const StageLayout& layout, const RequestColours& colours) {
  for (const ServerView& server : context.frame.observation.servers)
    if (const NodePlace* place = wears_crown(server) ? layout.node(server.id) : nullptr)
      draw_crown(server, layout.crown_box(*place).middle(), layout.radius * 0.786f, colours);
}

bool wears_crown(const ServerView& server) {
  return (server.role == Role::leader || server.role == Role::old_leader) &&
         server.status != ServerStatus::down;
}

void draw_crown(const ServerView& server, ImVec2 centre, float width, const RequestColours& colours) {
  crown(canvas(), centre, width, colours.of(0, server.leads ? server.leads : server.epoch).stroke,
        server.role == Role::leader);
}

void draw_chosen_rings(const Context& context, const StageLayout& layout) {
  const ChosenView* chosen = lit_chosen(context);
  if (chosen == nullptr) return;
  for (ServerId id : chosen->by)
    if (const NodePlace* place = layout.node(id))
      dashed_circle(canvas(), place->centre, layout.radius * 1.62f, ink.accent, line_width(2), px(7), px(4));
}

void draw_difference_marks(const Context& context, const StageLayout& layout) {
  const Frame& frame = context.frame;
  if (frame.marked == nullptr || frame.compared == nullptr) return;
  const std::vector<Difference> all = differences(frame.marked->seen, *frame.compared);
  for (const NodePlace& place : layout.nodes) {
    const ServerView* then = server_of(frame.marked->seen, place.id);
    const ServerView* now = server_of(*frame.compared, place.id);
    bool differs =
        std::any_of(all.begin(), all.end(), [&](const Difference& one) { return one.server == place.id; });
    if (then != nullptr && now != nullptr) differs = differs || log_difference(*then, *now).first != 0;
    if (!differs) continue;
    // Not equal: two bars and a stroke, at the lower left of the disc.
    const float away = layout.radius * 0.78f;
    const ImVec2 at{std::round(place.centre.x - away), std::round(place.centre.y + away)};
    canvas().AddCircleFilled(at, px(9), ink.bg0, 20);
    canvas().AddCircle(at, px(9), ink.accent, 20, px(1));
    for (float side : {-2.0f, 2.0f})
      canvas().AddLine({at.x - px(4), at.y + side * scale()}, {at.x + px(4), at.y + side * scale()},
                       ink.accent, 1.5f * scale());
    canvas().AddLine({at.x - px(2), at.y + px(5)}, {at.x + px(2), at.y - px(5)}, ink.accent, 1.5f * scale());
  }
}

const char* round_word(RoundPhase phase) {
  static constexpr const char* kWords[] = {"queued", "query", "write", "write-back"};
  return kWords[static_cast<size_t>(phase)];
}

const RoundView* running_round(const ServerView& server) {
  for (const RoundView& round : server.rounds)
    if (round.phase != RoundPhase::waiting) return &round;
  return nullptr;
}

float round_share(const RoundView& round) {
  return std::min(1.0f, static_cast<float>(round.answers) / static_cast<float>(std::max(round.needed, 1u)));
}

std::string role_words(const ServerView& server) {
  if (server.status == ServerStatus::down) return server.state_lost ? "down, disk wiped" : "down";
  const std::string role = server.joining != 0 ? "Catching up" : server.role_text;
  return server.status == ServerStatus::paused ? role + ", paused" : role;
}

std::string server_state(const ServerView& server, const Observation& seen, const std::string& quorum_fact) {
  std::string state = role_words(server);
  if (is_byzantine(seen, server.id)) state += concat(", ", byzantine_label(seen, server.id));
  if (server.epoch) state += concat(", ", seen.words.epoch, " ", epoch_name(seen, server.epoch));
  if (server.learns)
    state += !seen.has_log ? ", " + server.activity
             : server.decided_index == 0
                 ? concat(", knows of nothing ", seen.words.final)
                 : concat(", ", seen.words.final, " up to index ", server.decided_index);
  if (server.election && server.epoch && server.election->ballot.number > server.epoch.number)
    state += ", own election ballot " + epoch_name(seen, server.election->ballot);
  state += quorum_fact + quorum_belief_text(server);
  if (server.joining != 0) {
    uint64_t needed = 0;
    const uint64_t fetched = fetched_entries(server, &needed);
    state += concat(", ", fetched, " of ", needed, " entries fetched for configuration ", server.joining);
  }
  if (const Field* field = changed_epoch(server); field != nullptr && field->old->epoch)
    state += concat(". ", field->name, " was ", field->old->text, " before this step");
  return state;
}

bool react_to_nodes(Context& context, const StageLayout& layout, bool opens_menu) {
  bool taken = false;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  for (const ServerView& server : context.frame.observation.servers) {
    const NodePlace* place = layout.node(server.id);
    if (place == nullptr) continue;
    const Rect area = around(place->centre, layout.radius, layout.radius);
    const std::string key = concat("server ", server.id);
    bool selected = context.semantics.add(
        key, SemanticRole::button, "Server " + server_name(context.frame.observation, server.id),
        server_state(server, context.frame.observation, quorum_fact_text(context.frame, server)), area,
        (context.selection.server == server.id ? 1 : 0) |
            (aims_at(context.selection.picker.aim(), server) ? kIsNextChoice : 0));
    if (context.semantics.focused(key)) focus_ring(area, 28);
    const bool over = hovered(grown(area, px(8))) && distance(pointer, place->centre) < layout.radius * 1.35f;
    if (over || (place->facts.width() > 0 && hovered(place->facts))) {
      taken = true;
      context.selection.hovering = {Item::Kind::server, server.id, 0, 0};
      const Rect& hit = over ? area : place->facts;
      hand_cursor();
      if (!context.selection.picker.waits() && !context.selection.gesture)
        tooltip(server_tooltip(server, context.frame));
      selected |= clicked(grown(hit, px(8)));
      if (menu_clicked(grown(hit, px(8)))) open_menu(context, context.selection.hovering, pointer);
    }
    if (!selected || pick_server(context, server.id)) continue;
    ask(context, cmd::SelectServer{server.id});
    context.selection.chosen = {};
    if (opens_menu && !context.frame.read_only) open_menu(context, {Item::Kind::server, server.id, 0, 0}, area.max);
  }
  return taken;
}

}  // namespace paxoscope::ui
