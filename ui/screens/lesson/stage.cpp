// The stage of a lesson: servers without timers, the links and messages that the sentence needs, and at each server the
// entry in question.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"
#include "ui/screens/lesson/messages.h"
#include "ui/views/cluster/links.h"
#include "view/difference.h"

namespace paxoscope::ui {
namespace {

/// Servers stand on an ellipse, the first on top.
StagePlaces place_servers(const Rect& area, const LessonLook& look) {
  StagePlaces stage;
  const LessonSizes& s = look.sizes;
  const size_t count = std::min<size_t>(look.seen.servers.size(), kMaxServers);
  const bool phone = look.form == LessonForm::phone;
  stage.area = area;
  stage.radius = std::min(px(s.radius), area.height() / 5.2f);
  const float r = stage.radius;
  float lowest = 0, widest = 0;
  std::array<ImVec2, kMaxServers> shares;
  for (size_t i = 0; i < count; ++i) {
    const float angle = 6.2831853f * static_cast<float>(i) / static_cast<float>(count);
    shares[i] = count == 2 ? ImVec2{i == 0 ? -1.0f : 1.0f, 0} : ImVec2{std::sin(angle), 1 - std::cos(angle)};
    widest = std::max(widest, std::fabs(shares[i].x));
    lowest = std::max(lowest, shares[i].y);
  }
  // On a phone the cells of the outer servers stand below them.
  const float above = r * 1.9f, below = r + (phone && count < 5 ? px(s.held.y + 14) : px(6));
  const float side = phone ? px(24) : px(s.beside + s.held.x + (look.form == LessonForm::lecture ? 14 : 24));
  const float most = std::max(area.width() / 2 - r - side, r);
  const float height = std::min(area.height() - above - below, std::max(px(270), most * 1.9f));
  const float across = std::min({most, px(count < 4 ? 330 : 400), std::max(height * 1.6f, r * 3)});
  const float top = area.min.y + above + std::max(0.0f, (area.height() - above - below - height) / 2);
  for (size_t i = 0; i < count; ++i) {
    const float down = lowest > 0 ? shares[i].y / lowest : 0.4f;
    stage.servers.push_back({look.seen.servers[i].id,
                             {std::round(area.middle().x + across * (widest > 0 ? shares[i].x / widest : 0)),
                              std::round(top + height * down)}, shares[i].x < -0.01f ? -1.0f : 1.0f});
  }
  // Neighbours keep apart.
  for (size_t i = 0; i + 1 < count; ++i)
    stage.radius =
        std::min(stage.radius, distance(stage.servers[i].centre, stage.servers[i + 1].centre) / (count > 5 ? 3.3f : 2.3f));
  return stage;
}

bool leads(const ServerView& server) { return server.role == Role::leader && server.status != ServerStatus::down; }

constexpr float kIdleLink = 0.3f;

/// How strongly a link is drawn. A leader's links count, the others when something is on them or has happened to them, or when
/// most links have failed: then it is what is left that counts. The rest is there, but faint.
float strength_of(const LinkPair& pair, const LessonLook& look, const std::vector<LessonMessage>& messages, bool most_failed) {
  if (look.links && pair.cut()) return 0;
  if (look.aim == Aim::link || !pair.up_ab || !pair.up_ba) return 1;
  for (const LessonMessage& message : messages)
    if (std::min(message.from, message.to) == pair.a && std::max(message.from, message.to) == pair.b) return 1;
  bool counts = most_failed || look.links;
  for (const ServerView& server : look.seen.servers) {
    if (server.id != pair.a && server.id != pair.b) continue;
    if (server.status == ServerStatus::down) return 0;
    counts = counts || leads(server);
  }
  return counts ? 1 : look.seen.servers.size() > 5 ? 0 : kIdleLink;  // of seven servers the rest would be a tangle
}

void draw_bars(Canvas& list, ImVec2 middle, ImVec2 unit, float size) {
  const ImVec2 across{-unit.y * size * 0.6f, unit.x * size * 0.6f};
  list.AddLine(along(middle, unit, -size), along(middle, unit, size), ink.bg0, size);
  for (const float way : {-0.35f, 0.35f}) {
    const ImVec2 at = along(middle, unit, way * size);
    list.AddLine({at.x - across.x, at.y - across.y}, {at.x + across.x, at.y + across.y}, ink.danger, line_width(2.4f));
  }
}

void draw_delay(const LinkPair& pair, ImVec2 middle, const LessonLook& look) {
  const std::string words = concat((pair.latency_us + 500) / 1000, " ms");
  const float size = std::max(look.sizes.legend, 12.0f);
  const Rect box = around(middle, std::round(text_width(Font::mono, size, words) / 2 + px(8)), px(size * 0.85f));
  rounded_rect(canvas(), box, px(4), ink.bg0, ink.line2, px(1));
  text(canvas(), middle, Align::centre, Font::mono, size, ink.text2, words);
}

/// Where on its link no message covers the delay; nothing where there is no such place.
std::optional<ImVec2> free_place(ImVec2 from, ImVec2 to, const StagePlaces& stage, const LessonLook& look,
                                 const std::vector<LessonMessage>& messages) {
  for (const float share : {0.76f, 0.24f, 0.5f, 0.64f, 0.36f}) {
    const Rect spot = around(lerp(from, to, share), px(34), px(14));
    const auto covers = [&](const LessonMessage& each) {
      return !each.heartbeat && overlap(spot, grown(box_of(each, look), px(6)));
    };
    const auto under = [&](const ServerPlace& server) { return distance(server.centre, spot) < stage.radius * 1.1f; };
    if (std::none_of(messages.begin(), messages.end(), covers) &&
        std::none_of(stage.servers.begin(), stage.servers.end(), under))
      return lerp(from, to, share);
  }
  return {};
}

void draw_link(Context& context, const LinkPair& pair, float strength, const StagePlaces& stage,
               const std::vector<LessonMessage>& messages, LessonLook& look) {
  const ServerPlace *a = stage.find(pair.a), *b = stage.find(pair.b);
  if (a == nullptr || b == nullptr) return;
  const ImVec2 unit = direction(a->centre, b->centre);
  const ImVec2 from = along(a->centre, unit, stage.radius * 1.21f), to = along(b->centre, unit, -stage.radius * 1.21f);
  const ImVec2 middle = lerp(from, to, 0.5f);
  const float weight = stage.radius / px(42);
  Canvas& list = canvas();
  if (pair.cut()) {
    look.drawn.cut = true;
    dashed_line(list, from, to, with_alpha(ink.danger, 0.55f), line_width(2 * weight), 4 * scale(), 8 * scale());
    draw_bars(list, middle, unit, px(13) * weight);
  } else if (pair.one_way()) {
    look.drawn.cut = true;
    const bool forth = pair.up_ab;
    list.AddLine(forth ? from : to, middle, ink.link, line_width(3 * weight));
    dashed_line(list, middle, forth ? to : from, with_alpha(ink.danger, 0.55f), line_width(2 * weight), 4 * scale(), 8 * scale());
    arrow_head(list, along(middle, unit, (forth ? 1 : -1) * px(8)), {forth ? unit.x : -unit.x, forth ? unit.y : -unit.y},
               px(16) * weight, ink.link);
  } else {
    list.AddLine(from, to, with_alpha(ink.link, strength), line_width(3 * weight));
    if (const auto place = free_place(from, to, stage, look, messages); pair.slow && place) draw_delay(pair, *place, look);
  }
  const Rect spot = around(middle, px(22), px(22));
  const std::string name = link_name(pair.a, pair.b), key = concat("link ", pair.a, "-", pair.b);
  if (look.aim != Aim::link || pair.cut()) {
    context.semantics.add(key, SemanticRole::text, name, link_state(pair), spot);
    return;
  }
  look.drawn.target = true;
  dashed_circle(list, middle, px(18), ink.accent, px(2), px(7), px(6));
  if (hot_area(context, key, spot, name, link_state(pair), SemanticRole::button, 0, 22))
    look.picked = Item{Item::Kind::link, pair.a, pair.b, 0};
}

/// The part of its election timer that is still to run.
void draw_timer(const ServerView& server, const ServerPlace& place, float radius, const LessonLook& look) {
  if (server.status != ServerStatus::up) return;
  for (const TimerView& timer : server.timers) {
    if (timer.kind != TimerKind::election || timer.period_us <= 0) continue;
    const TimeUs left =
        std::clamp<TimeUs>(timer.remaining_us - std::max<TimeUs>(look.shown_us - look.seen.time_us, 0), 0, timer.period_us);
    if (server.role == Role::candidate && left > timer.period_us * 9 / 10) return;  // it has ended just now, and began anew
    canvas().AddCircle(place.centre, radius * 1.16f, ink.line, 64, line_width(3));
    arc(canvas(), place.centre, radius * 1.16f, 0,
        static_cast<float>(static_cast<double>(left) / static_cast<double>(timer.period_us)), ink.text2, line_width(3));
  }
}

void draw_server(const ServerView& server, const ServerPlace& place, const StagePlaces& stage, LessonLook& look) {
  Canvas& list = canvas();
  const float r = stage.radius, weight = r / px(42), letter = r / scale() * 0.786f;
  const EpochColours colours = colours_of(server.epoch, look.timeline);
  list.AddCircleFilled(place.centre, r * 1.18f, ink.bg0);
  if (look.timers) draw_timer(server, place, r, look);
  if (server.status == ServerStatus::down) {
    look.drawn.down = true;
    dashed_circle(list, place.centre, r - px(1), ink.line2, line_width(2.25f), px(7.5f), px(6));
    text(list, place.centre, Align::centre, Font::semibold, letter, ink.text3, server_label(server.id));
    return;
  }
  const bool leader = leads(server);
  const float ring = leader ? px(7.5f) * weight : line_width(3 * weight);
  list.AddCircleFilled(place.centre, r - 0.5f, colours.fill, 64);
  list.AddCircle(place.centre, r - ring / 2, colours.stroke, 64, ring);
  text(list, place.centre, Align::centre, Font::semibold, letter, ink.text, server_label(server.id));
  if (!leader && server.role != Role::old_leader) return;
  look.drawn.leader |= leader;
  crown(list, {place.centre.x, place.centre.y - r * 1.536f}, r * 0.786f, colours.stroke, leader);
}

std::string role_of(const ServerView& server, const LessonLook& look) {
  if (server.status == ServerStatus::down) return "down";
  if (server.status == ServerStatus::paused) return "paused";
  if (!look.seen.decides_one_value) return role_word(server);
  const auto does_all = [](const ServerView& one) { return one.accepts && one.learns; };
  if (std::all_of(look.seen.servers.begin(), look.seen.servers.end(), does_all)) return server.role == Role::candidate ? "proposer" : "";
  std::string roles = server.role_text;
  roles[0] = static_cast<char>(roles[0] | 0x20);
  return roles;
}

/// The entry in question as this server has it, and its role in one word.
void draw_facts(const ServerView& server, const ServerPlace& place, const StagePlaces& stage, std::vector<Rect>& taken,
                LessonLook& look) {
  const LessonSizes& s = look.sizes;
  const ImVec2 half{px(s.held.x) / 2, px(s.held.y) / 2};
  const float way = place.side, reach = stage.radius + px(s.beside);
  // Links of the one on top leave downwards.
  const bool raised = place.centre.y < stage.area.min.y + stage.area.height() / 3 && look.form != LessonForm::lecture;
  const float middle = std::round(place.centre.y - (raised ? stage.radius * 0.55f : 0));
  Rect cell = around({place.centre.x + way * (reach + half.x), middle}, half.x, half.y);
  if (cell.min.x < stage.area.min.x + px(4) || cell.max.x > stage.area.max.x - px(4))
    // Of five, those at the sides have links below them.
    cell = around({place.centre.x, place.centre.y + (stage.servers.size() > 4 ? -1.0f : 1.0f) * (stage.radius + px(10) + half.y)},
                  half.x, half.y);
  float x = place.centre.x + way * reach;
  // Where servers stand close together, as five do on a phone, cells have no place; the logs have them all. Beside another run,
  // which has sizes of its own, there are none.
  const bool logs = &look.sizes == &sizes_of(look.form) && !one_value(look.seen);
  const bool close = look.form == LessonForm::phone && stage.servers.size() > 4 && logs;
  const auto covered = [&](const Rect& other) { return overlap(cell, other); };
  if (look.entry.index != 0 && !close && std::none_of(taken.begin(), taken.end(), covered)) {
    taken.push_back(cell);
    const LogCell* held = cell_at(server, look.entry.index);
    look.drawn.missing |= held == nullptr;
    look.drawn.replaced |= held != nullptr && held->will_be_overwritten && !look.hides;
    if (held != nullptr) draw_entry(cell, *held, look.entry.index <= server.decided_index, look, false);
    else rounded_rect(canvas(), cell, px(4), 0, ink.line2, px(1));
    x = (way > 0 ? cell.max.x : cell.min.x) + way * px(12);
  }
  const std::string role = role_of(server, look);
  if (role.empty() || look.form == LessonForm::phone) return;
  const float width = std::max(text_width(Font::semibold, s.words, role), text_width(Font::regular, s.words, server.support));
  const bool fits = way > 0 ? x + width < stage.area.max.x : x - width > stage.area.min.x;
  ImVec2 at{x, middle};
  if (!fits) {  // over the cell, as close to the server as the edge of the stage allows
    const float edge = place.centre.x + way * (stage.radius + px(8));
    at = {way > 0 ? std::min(edge, stage.area.max.x - px(4) - width) : std::max(edge, stage.area.min.x + px(4) + width),
          cell.min.y - px(s.words * 0.8f)};
  }
  const Align align = way > 0 ? Align::left : Align::right;
  const float line = px(s.words * 1.3f);
  if (!server.support.empty() && !fits) at.y = std::min(at.y, place.centre.y - stage.radius - px(s.words));  // wider than the cell
  if (!server.support.empty() && (raised || !fits)) at.y -= line;
  text(canvas(), at, align, Font::semibold, s.words, server.status == ServerStatus::up ? ink.text : ink.text2, role);
  if (!server.support.empty()) text(canvas(), {at.x, at.y + line}, align, Font::regular, s.words, ink.text2, server.support);
}

/// Where a client of this server stands: where it covers nobody, if there is such a place.
Rect place_client(ImVec2 size, const ServerPlace& place, const StagePlaces& stage, const std::vector<Rect>& taken,
                  const LessonLook& look) {
  const float r = stage.radius,
              away = r * (look.form == LessonForm::phone || look.form == LessonForm::lecture ? 1.35f : 1.9f) + size.x / 2;
  const ImVec2 c = place.centre;
  const ImVec2 places[] = {{c.x - away, c.y - r * 0.4f},         // beside the one on top
                           {c.x + place.side * size.x * 0.3f, c.y - r * 2.05f - size.y / 2},  // over a crown, off the links
                           {c.x, c.y + r * 1.2f + size.y / 2},
                           {c.x - place.side * away, c.y}};
  const Rect& area = stage.area;
  const size_t wanted = c.y < area.min.y + area.height() / 3 || places[1].y < area.min.y ? 0 : 1;
  Rect best{};
  float least = std::numeric_limits<float>::max();
  for (size_t i = wanted; i < std::size(places); ++i) {
    Rect pill = around(places[i], size.x / 2, size.y / 2);
    const float shift = std::max(area.min.x + px(4) - pill.min.x, std::min(0.0f, area.max.x - px(4) - pill.max.x));
    pill.min = {std::round(pill.min.x + shift), std::round(pill.min.y)};
    pill.max = {pill.min.x + size.x, pill.min.y + size.y};
    if (i != wanted && (pill.min.y < area.min.y || pill.max.y > area.max.y)) continue;
    float covered = 0;
    for (const Rect& other : taken) covered += common_area(pill, other);
    if (covered < least) least = covered, best = pill;
  }
  return best;
}

/// A client and what it was told, beside the server that it has asked.
void draw_client(Context& context, const OperationView& operation, const ServerPlace& place, const StagePlaces& stage,
                 std::vector<Rect>& taken, const LessonLook& look) {
  const LessonSizes& s = look.sizes;
  const bool done = operation.end == OperationEnd::ok, open = operation.end == OperationEnd::open;
  const bool reads = operation.command.starts_with("get ");
  // While a question is open it is not said what became of a request.
  const std::string words = done && !operation.result.empty()       ? concat("got ", operation.result)
                            : done && reads                         ? look.form == LessonForm::phone ? "no value" : "got no value"
                            : done                                  ? "done"
                            : open                                  ? look.waits && !look.hides ? "waiting" : "sent"
                            : operation.end == OperationEnd::failed ? "failed"
                                                                    : "no reply";
  // On a phone a read says only what it hears.
  const std::string command = look.form == LessonForm::phone && reads ? "" : operation.command;
  const float unit = px(s.held.y), cell = command.empty() ? -unit * 0.35f : text_width(Font::mono, s.cell_words, command) + unit * 0.6f;
  const float width = std::round(unit * 1.25f + cell + unit * 0.35f + text_width(Font::semibold, s.words, words) +
                                 unit * (done ? 1.15f : 0.5f));
  const float height = std::round(unit * 1.3f);
  const Rect pill = place_client({width, height}, place, stage, taken, look);
  taken.push_back(pill);
  const float middle = pill.middle().y;
  const ImVec2 from{std::clamp(place.centre.x, pill.min.x, pill.max.x),
                    std::clamp(place.centre.y, pill.min.y + height / 2, pill.max.y - height / 2)};
  if (distance(from, place.centre) > stage.radius * 1.5f && from.x != place.centre.x)
    canvas().AddLine(along(from, direction(from, place.centre), px(4)),
                     along(place.centre, direction(place.centre, from), stage.radius * 1.25f), ink.link, line_width(2));
  rounded_rect(canvas(), pill, height / 2, done ? mix(ink.bg0, ink.ok, 0.16f) : ink.bg1, done ? ink.ok : ink.line2,
               line_width(1.5f));
  text(canvas(), {pill.min.x + unit * 0.75f, middle}, Align::centre, Font::icon, s.words, ink.text, icon::user);
  const Rect box{{pill.min.x + unit * 1.25f, middle - unit * 0.44f}, {pill.min.x + unit * 1.25f + cell, middle + unit * 0.44f}};
  if (!command.empty()) rounded_rect(canvas(), box, px(4), ink.bg0, ink.line2, px(1));
  text(canvas(), {box.middle().x, middle}, Align::centre, Font::mono, s.cell_words, ink.text, command);
  const float used = text({box.max.x + unit * 0.35f, middle}, Font::semibold, s.words, ink.text, words);
  if (done) quorum_mark(canvas(), {box.max.x + unit * 0.97f + used, middle}, unit / scale() * 0.26f, true);
  context.semantics.add(concat("client ", operation.id), SemanticRole::text,
                        concat("Client at ", server_label(operation.server), ": ", operation.command), words, pill);
}

/// The last operation that somebody asked each server for.
void draw_clients(Context& context, const StagePlaces& stage, std::vector<Rect>& taken, const LessonLook& look) {
  for (const ServerPlace& place : stage.servers) {
    const OperationView* last = nullptr;
    for (const OperationView& operation : look.seen.operations)
      if (operation.server == place.id && operation.invoked_us <= look.shown_us) last = &operation;
    if (last != nullptr) draw_client(context, *last, place, stage, taken, look);
  }
}

std::string spoken_server(const ServerView& server, const LessonLook& look) {
  std::string words = role_of(server, look);
  if (words.empty()) words = one_value(look.seen) ? "server" : "follower";
  if (server.epoch) words += concat(", ", look.seen.words.epoch, " ", epoch_label(server.epoch));
  return words;
}

}  // namespace

void offer_server(Context& context, const ServerView& server, ImVec2 centre, float radius, LessonLook& look) {
  const Rect area = around(centre, radius, radius);
  const std::string name = "Server " + server_label(server.id), key = concat("server ", server.id);
  const bool down = server.status == ServerStatus::down;
  const bool wanted = look.aim == Aim::server || look.aim == (down ? Aim::down_server : Aim::running_server);
  if (!wanted) {
    context.semantics.add(key, SemanticRole::text, name, spoken_server(server, look), area);
    return;
  }
  look.drawn.target = true;
  dashed_circle(canvas(), centre, radius * 1.33f, ink.accent, px(2), px(7), px(6));
  if (hot_area(context, key, area, name, spoken_server(server, look), SemanticRole::button, 0, 42))
    look.picked = Item{Item::Kind::server, server.id, 0, 0};
}

void draw_lesson_stage(Context& context, const Rect& area, LessonLook& look) {
  const StagePlaces stage = place_servers(area, look);
  std::vector<Rect> taken;
  for (const ServerPlace& place : stage.servers)
    taken.push_back(around(place.centre, stage.radius * 0.9f, stage.radius * 0.9f));
  for (const ServerView& server : look.seen.servers)
    if (const ServerPlace* place = stage.find(server.id); place != nullptr && leads(server))
      taken.push_back(around({place->centre.x, place->centre.y - stage.radius * 1.536f}, stage.radius * 0.45f, stage.radius * 0.35f));
  // Servers and clients have their places first: messages step aside.
  register_cluster(area, stage.radius);
  for (const ServerView& server : look.seen.servers) {
    const ServerPlace* place = stage.find(server.id);
    if (place == nullptr) continue;
    draw_server(server, *place, stage, look);
    draw_facts(server, *place, stage, taken, look);
    offer_server(context, server, place->centre, stage.radius, look);
  }
  if (look.clients) draw_clients(context, stage, taken, look);
  const std::vector<LessonMessage> messages = place_lesson_messages(stage, look, taken);
  std::vector<LinkPair> pairs;
  merge_links(look.seen.links, pairs);
  const auto failed = std::count_if(pairs.begin(), pairs.end(), [](const LinkPair& pair) { return pair.cut(); });
  const bool most_failed = static_cast<size_t>(failed) * 2 > pairs.size();
  for (const bool cut : {true, false})
    for (const LinkPair& pair : pairs) {
      const float strength = pair.cut() == cut ? strength_of(pair, look, messages, most_failed) : 0;
      if (strength > 0) draw_link(context, pair, strength, stage, messages, look);
    }
  draw_lesson_messages(context, messages, look);
  for (const ServerView& server : look.seen.servers)
    if (const ServerPlace* place = stage.find(server.id)) register_server(place->centre, stage.radius);
}

}  // namespace paxoscope::ui
