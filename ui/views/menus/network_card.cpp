#include "ui/views/menus/network_card.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "base/text.h"
#include "engine/run/without_healing.h"
#include "ui/kit/names.h"
#include "ui/kit/slider.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/gestures.h"
#include "ui/views/cluster/links.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kWidth = 304, kHead = 48, kFoot = 60, kToggle = 44;

/// A card that is open: where, and whether something closed it.
struct Card {
  Rect rect;
  bool closes = false;
  Rect row(float& y, float height) const {
    const Rect made{{rect.min.x + px(16), y}, {rect.max.x - px(16), y + px(height)}};
    y += px(height);
    return made;
  }
};

/// `body`: height of what stands on it, CSS pixels.
Card open_card(Context& context, ImVec2 at, float body, std::string_view title, bool fresh) {
  const ImVec2 view = ImGui::GetIO().DisplaySize;
  const float width = std::min(px(kWidth), view.x - px(16)), height = px(kHead + 12) + px(body);
  const ImVec2 min{std::round(std::clamp(at.x, px(8), std::max(px(8), view.x - width - px(8)))),
                   std::round(std::clamp(at.y, px(8), std::max(px(8), view.y - height - px(8))))};
  Card card{{min, {min.x + width, min.y + height}}};
  rounded_rect(overlay(), card.rect, px(8), ink.bg2, ink.line2, px(1));
  text(overlay(), {min.x + px(16), min.y + px(24)}, Align::left, Font::semibold, 14, ink.text, title, width - px(64));
  context.semantics.add("card title", SemanticRole::heading, title, "", {min.x, min.y}, {min.x + width - px(48), min.y + px(kHead)});
  const Rect close{{card.rect.max.x - px(44), min.y}, {card.rect.max.x, min.y + px(44)}};
  card.closes = button(context, "close card", close, ButtonStyle::plain, "Close", "", icon::times);
  const ImGuiIO& io = ImGui::GetIO();
  const bool beside = (io.MouseReleased[0] && !card.rect.contains(io.MouseClickedPos[0]) && !card.rect.contains(io.MousePos)) ||
                      (io.MouseReleased[1] && !card.rect.contains(io.MousePos));
  card.closes |= (beside && !fresh) || key_pressed(ImGuiKey_Escape);
  cover({{0, 0}, view});
  return card;
}

/// What one quantity is on the links that the card is about.
struct LinkSpread {
  int64_t least = INT64_MAX, most = INT64_MIN;
  void add(int64_t value) { least = std::min(least, value), most = std::max(most, value); }
};

/// A quantity with its places, and how they read.
struct Scale {
  const char* label;
  ActionKind kind;
  std::vector<int64_t> places;
  std::string (*words)(int64_t);
};

std::string latency_words(int64_t us) { return duration_value(us).text; }
std::string share_words(int64_t permille) {
  return permille % 10 == 0 ? concat(permille / 10, "%") : concat(permille / 10, ".", permille % 10, "%");
}
std::string rate_words(int64_t ppm) {
  if (ppm == 0) return "exact";
  return share_words(std::abs(ppm) / 1000) + (ppm > 0 ? " fast" : " slow");
}
std::string offset_words(int64_t us) {
  if (us == 0) return "none";
  return duration_value(std::abs(us)).text + (us > 0 ? " ahead" : " behind");
}

const std::vector<int64_t> kPerMilleSteps = {0, 10, 20, 50, 100, 200, 300, 500, 750, 900, 1000};
const Scale kLatency{"Latency", ActionKind::set_latency,
                     {500, 1'000, 2'000, 5'000, 10'000, 20'000, 50'000, 100'000, 200'000, 500'000, 1'000'000}, latency_words};
const Scale kLoss{"Loss", ActionKind::set_loss, kPerMilleSteps, share_words};
const Scale kDuplication{"Duplication", ActionKind::set_duplication, kPerMilleSteps, share_words};
const Scale kFlapping{"Flapping", ActionKind::flap, {0, 20'000, 50'000, 100'000, 200'000, 400'000, 800'000, 2'000'000},
                      [](int64_t us) { return us == 0 ? "off" : "every " + latency_words(us); }};
const Scale kRate{"Clock rate", ActionKind::set_rate,
                  {-500'000, -200'000, -100'000, -50'000, -10'000, 0, 10'000, 50'000, 100'000, 200'000, 500'000}, rate_words};
const Scale kOffset{"Clock offset", ActionKind::set_clock,
                    {-200'000, -100'000, -50'000, -20'000, 0, 20'000, 50'000, 100'000, 200'000}, offset_words};

/// One slider; letting it go changes what `item` names.
void draw_scale(Context& context, const Rect& row, const Scale& scale, const LinkSpread& now, const Item& item) {
  std::vector<std::string> words;
  int at = 0;
  for (size_t i = 0; i < scale.places.size(); ++i) {
    words.push_back(scale.words(scale.places[i]));
    if (std::abs(scale.places[i] - now.most) < std::abs(scale.places[static_cast<size_t>(at)] - now.most)) at = static_cast<int>(i);
  }
  const std::string present = now.least == now.most ? scale.words(now.most) : concat("up to ", scale.words(now.most));
  const int chosen = slider(context, concat("slider ", scale.label), row, scale.label, present, at, words);
  if (chosen >= 0) perform(context, {.kind = scale.kind, .a = item.a, .b = item.b, .amount = scale.places[static_cast<size_t>(chosen)]});
}

/// A row with a tick box; returns whether it was pressed.
bool toggle_row(Context& context, std::string_view key, const Rect& row, std::string_view label, bool on) {
  const float middle = row.middle().y;
  const Rect box{{row.min.x, middle - px(9)}, {row.min.x + px(18), middle + px(9)}};
  if (hovered(row)) overlay().AddRectFilled({row.min.x - px(8), row.min.y}, {row.max.x + px(8), row.max.y}, ink.bg3, px(4));
  rounded_rect(overlay(), box, px(4), on ? ink.accent : ink.bg0, on ? ink.accent : ink.line2, px(1.5f));
  if (on) text(overlay(), {box.min.x + px(9), middle}, Align::centre, Font::icon, 12, ink.on_accent, icon::check);
  text(overlay(), {row.min.x + px(30), middle}, Align::left, Font::regular, 13, ink.text, label, row.width() - px(30));
  return hot_area(context, key, row, label, "", SemanticRole::toggle, on, 4);
}

}  // namespace

bool draw_network_card(Context& context, const Item& item, ImVec2 at, bool fresh) {
  const OnTop on_top;
  const Observation& seen = context.frame.observation;
  if (item.kind == Item::Kind::server && item.a != 0) {
    const ServerView* server = server_of(seen, item.a);
    if (server == nullptr) return false;
    const Card card = open_card(context, at, 2 * kSliderRow, concat(server_name(context.frame.observation, item.a), "'s clock"), fresh);
    float y = card.rect.min.y + px(kHead);
    draw_scale(context, card.row(y, kSliderRow), kRate, {server->clock_rate_ppm, server->clock_rate_ppm}, {item.kind, item.a});
    draw_scale(context, card.row(y, kSliderRow), kOffset, {server->clock_offset_us, server->clock_offset_us}, {item.kind, item.a});
    return !card.closes;
  }
  const bool all = item.kind != Item::Kind::link;
  LinkSpread latency, loss, duplication, flapping;
  for (const LinkView& link : seen.links) {
    if (!all && !(link.from == item.a && link.to == item.b) && !(link.from == item.b && link.to == item.a)) continue;
    latency.add(link.latency_us);
    loss.add(link.loss_permille);
    flapping.add(link.flap_us);
    duplication.add(link.duplication_permille);
  }
  if (latency.least > latency.most) return false;
  const Card card = open_card(context, at, 3 * kSliderRow + (all ? kToggle : kSliderRow), all ? "Network (all links)" : link_name(context.frame.observation, item.a, item.b),
                              fresh);
  const Item named = all ? Item{} : item;
  float y = card.rect.min.y + px(kHead);
  draw_scale(context, card.row(y, kSliderRow), kLatency, latency, named);
  draw_scale(context, card.row(y, kSliderRow), kLoss, loss, named);
  draw_scale(context, card.row(y, kSliderRow), kDuplication, duplication, named);
  if (!all) draw_scale(context, card.row(y, kSliderRow), kFlapping, flapping, named);
  bool& one_way = context.selection.one_way_lines;
  if (all && toggle_row(context, "one way lines", card.row(y, kToggle), "Drawn lines cut links in one direction only", one_way))
    one_way = !one_way, context.animating = true;
  return !card.closes;
}

bool draw_sides_card(Context& context, ImVec2 at, bool fresh, InstanceSet& away) {
  const OnTop on_top;
  const std::vector<ServerView>& servers = context.frame.observation.servers;
  const float rows = static_cast<float>(servers.size());
  const Card card = open_card(context, at, rows * kToggle + kFoot, "Partition", fresh);
  float y = card.rect.min.y + px(kHead);
  StrokeMeaning meaning;
  meaning.kind = StrokeMeaning::Kind::partition;
  for (const ServerView& server : servers) {
    if (toggle_row(context, concat("side ", server.id), card.row(y, kToggle), concat(server_name(context.frame.observation, server.id), " on the other side"),
                   away.has(server.id)))
      (is_twin(server.id) ? away.twins : away.originals) ^= server_bit(server.id), context.animating = true;
    ServerSet& inside = is_twin(server.id) ? meaning.inside_twins : meaning.inside;
    ServerSet& outside = is_twin(server.id) ? meaning.outside_twins : meaning.outside;
    (away.has(server.id) ? inside : outside) |= server_bit(server.id);
  }
  const bool ready = (meaning.inside | meaning.inside_twins) != 0 && (meaning.outside | meaning.outside_twins) != 0;
  const Rect foot = card.row(y, kFoot);
  const std::string words = ready ? words_of(meaning, context.frame.observation.names) : "Select the servers to separate";
  const Rect rect{{foot.min.x, foot.min.y + px(10)}, {foot.max.x, foot.max.y - px(6)}};
  if (button(context, "part sides", rect, ButtonStyle::outline, words, words, nullptr, ready)) {
    perform(context, without_healing(context.frame.run, action_of(meaning)));
    return false;
  }
  return !card.closes;
}

}  // namespace paxoscope::ui
