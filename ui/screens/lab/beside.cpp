#include "ui/screens/lab/beside.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "scenarios/run/run_inputs.h"
#include "ui/chrome/phone.h"
#include "ui/chrome/topbar.h"
#include "ui/chrome/transport.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"
#include "ui/views/script/steps.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/menus/menus.h"
#include "ui/views/panels/logs.h"
#include "ui/views/panels/panels.h"
#include "ui/views/panels/registers.h"
#include "view/describe_text.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr const char* kPlaces[] = {"Left", "Right"};
constexpr float kLaneLeft = 56, kLaneRight = 16;  ///< as the timeline has them

/// What both sides have, whatever their messages and ballots are called.
bool is_shared(const Item& item) { return item.kind == Item::Kind::server || item.kind == Item::Kind::link; }

/// The two logs may differ in length, so each side is observed at the end of its own.
Observation observe_newest(const Run& side, const Observation& seen) {
  constexpr uint32_t kEntries = 24;
  const LogIndex longest = longest_log(seen);
  return side.observe({longest > kEntries ? longest - kEntries + 1 : 1, kEntries});
}

void draw_side_logs(Context& context, const Rect& area) {
  if (area.width() > 0) context.frame.observation.has_log ? draw_newest_entries(context, area) : draw_registers(context, area);
}

/// One number of both sides as bars; the better one stands out.
struct Measure {
  std::string name;
  const char* definition;
  std::array<double, 2> values;
  std::array<std::string, 2> words;
  bool more_is_better;
};

void draw_measure(Context& context, const Rect& card, const Measure& measure, const std::array<std::string, 2>& names) {
  const float left = card.min.x + px(16), right = card.max.x - px(16);
  const float used = text({left, card.min.y + px(22)}, Font::semibold, 13, ink.text, measure.name);
  if (left + used + px(110) < right)
    text(canvas(), {right, card.min.y + px(22)}, Align::right, Font::regular, 12, ink.text2,
         measure.more_is_better ? "higher is better" : "lower is better");
  if (hovered({card.min, {card.max.x, card.min.y + px(36)}})) tooltip(measure.definition);
  const float name = std::min(px(120), card.width() * 0.32f), number = px(64);
  const double most = std::max({measure.values[0], measure.values[1], 1e-9});
  for (size_t i = 0; i < 2; ++i) {
    const float y = card.min.y + px(50 + 28 * static_cast<float>(i));
    const double mine = measure.values[i], other = measure.values[1 - i];
    const bool better = measure.more_is_better ? mine > other : mine < other;
    elided_text({left, y}, Font::regular, 13, ink.text2, names[i], name - px(8));
    const Rect bar{{left + name, y - px(5)}, {right - number, y + px(5)}};
    canvas().AddRectFilled(bar.min, bar.max, ink.bg0, px(2));
    const float length = bar.width() * static_cast<float>(mine / most);
    if (length >= 1) canvas().AddRectFilled(bar.min, {bar.min.x + length, bar.max.y}, better ? ink.accent : ink.link, px(2));
    text(canvas(), {right, y}, Align::right, Font::mono, 13, ink.text, measure.words[i]);
    context.semantics.add(concat("measure ", measure.name, i), SemanticRole::text, concat(measure.name, ", ", names[i]), measure.words[i],
                          {left, y - px(12)}, {right, y + px(12)});
  }
}

}  // namespace

BesideLayout lay_out_beside(const Rect& area, size_t servers) {
  BesideLayout layout;
  layout.stacked = area.width() < px(900) && area.height() > area.width() * 0.7f;
  const float transport = px(!layout.stacked ? 48 : area.height() < px(480) ? 60 : 100);
  layout.transport = {{area.min.x, area.max.y - transport}, area.max};
  layout.headline = {area.min, {area.max.x, area.min.y + px(48)}};
  Rect rest{{area.min.x, layout.headline.max.y}, {area.max.x, layout.transport.min.y}};
  const float lanes = px(34 + 26 * static_cast<float>(std::clamp<size_t>(servers, 2, 7))), waits = px(34);
  // The clusters take their space first. The other parts follow in this order, each if it still fits.
  float spare = (layout.stacked ? rest.height() / 2 : rest.height()) - px(270);
  const auto fits = [&](float height) { return height <= spare && (spare -= height, true); };
  const float logs = px(30 + 24 * static_cast<float>(servers));
  const bool has_logs = fits(logs), timelines = !layout.stacked && fits(lanes + waits);
  if (!layout.stacked && fits(px(112))) {
    layout.standings = {{rest.min.x, rest.max.y - px(112)}, rest.max};
    rest.max.y = layout.standings.min.y;
  }
  for (size_t i = 0; i < 2; ++i) {
    Rect side = rest;
    const auto at = static_cast<float>(i);
    const float half = std::round((layout.stacked ? rest.height() : rest.width()) / 2);
    if (layout.stacked) side.min.y = rest.min.y + half * at, side.max.y = i == 0 ? side.min.y + half : rest.max.y;
    else side.min.x = rest.min.x + half * at, side.max.x = i == 0 ? side.min.x + half : rest.max.x;
    BesideLayout::Part& part = layout.parts[i];
    part.stage = side;
    const auto take_bottom = [&](float height) {
      part.stage.max.y -= height;
      return Rect{{side.min.x, part.stage.max.y}, {side.max.x, part.stage.max.y + height}};
    };
    if (timelines) part.waits = take_bottom(waits), part.timeline = take_bottom(lanes);
    if (has_logs) part.logs = take_bottom(logs);
  }
  return layout;
}

std::string name_of_side(const Run& side, const Run& other) {
  std::string name = protocol_name(side.options().protocol);
  if (const std::string off = switches_text(side.options().switches_off); !off.empty()) name += ", without " + off;
  if (side.options().seed != other.options().seed) name += concat(", seed ", side.options().seed);
  return name;
}

void BesideLab::read(const Run& run, const Observation& left, const LogWindow& window) {
  const Run& right = *run.beside();
  names_ = {name_of_side(run, right), name_of_side(right, run)};
  if (names_[0] == names_[1]) names_ = {concat(names_[0], ", left"), concat(names_[1], ", right")};
  left_ = observe_newest(run, left);
  right_ = observe_newest(right, right.observe({window.first, 1}));
  standings_ = {standing_of(run, left_, run.now_us()), standing_of(right, right_, run.now_us())};
  for (size_t i = 0; i < 2; ++i) {
    EventView& event = i == 0 ? left_.event : right_.event;
    event.subtitle = event.title.empty() ? "Initial state" : event.title;
    event.title = names_[i];
  }
}

void BesideLab::draw(Context& context, const Rect& area, float speed, RunMenu& menu) {
  const BesideLayout layout = lay_out_beside(area, left_.servers.size());
  draw_headline(context, layout.headline);

  const Item mine = std::exchange(selection_.hovering, {});
  if (context.selection.hovered.kind == Item::Kind::none && is_shared(mine)) context.selection.hovered = mine;
  selection_.hovered = is_shared(context.selection.hovered) ? context.selection.hovered : mine;

  const Frame left = context.frame.with(left_, context.frame.timeline);
  Context one = context.with(left);
  context.semantics.name_side(kPlaces[0]);
  draw_stage(one, layout.parts[0].stage);
  draw_side_logs(one, layout.parts[0].logs);
  if (layout.parts[0].timeline.width() > 0) draw_timeline(one, layout.parts[0].timeline);
  draw_waits(one, layout.parts[0].waits, 0);
  context.semantics.name_side(kPlaces[1]);
  draw_right(context, layout.parts[1]);
  context.semantics.name_side({});

  const Rect& stage = layout.parts[1].stage;
  if (layout.stacked) hairline(canvas(), stage.min, {stage.max.x, stage.min.y}, ink.line2);
  else hairline(canvas(), stage.min, {stage.min.x, std::max({stage.max.y, layout.parts[1].logs.max.y, layout.parts[1].waits.max.y})}, ink.line2);
  if (layout.standings.width() > 0) draw_standings(context, layout.standings);
  if (phone()) draw_phone_transport(context, layout.transport);
  else draw_transport(context, layout.transport, speed, menu);
}

void BesideLab::draw_one_side(Context& context, const Rect& area) {
  const Rect row{area.min, {area.max.x, area.min.y + px(phone() ? 52 : 36)}};
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  hairline(canvas(), {row.min.x, row.max.y}, row.max, ink.line);
  const float top = row.min.y + px(4), bottom = row.max.y - px(4);
  const Rect leave{{row.max.x - px(124), top}, {row.max.x - px(8), bottom}};
  if (button(context, "side by side", leave, ButtonStyle::plain, "Side by side", "Side by side", icon::columns))
    ask(context, cmd::ShowPanel{position_of(*first_panel(context.frame, PhonePage::logs))});
  float x = row.min.x + px(16);
  if (!phone()) x += text({x, row.middle().y}, Font::regular, 13, ink.text2, "Show") + px(10);
  const float room = (leave.min.x - x) / 2 - px(28);
  for (size_t side = 0; side < 2; ++side) {
    const std::string word = shortened(Font::semibold, 13, names_[side], room);
    const Rect rect{{std::round(x), top}, {std::round(x + text_width(Font::semibold, 13, word) + px(24)), bottom}};
    x = rect.max.x + px(4);
    if (button(context, concat("show side ", side), rect, ButtonStyle::outline, "Show " + names_[side], word, nullptr, true, side == shown_side_)) {
      shown_side_ = side;
      context.animating = true;
    }
  }
  const Rect stage{{area.min.x, row.max.y + px(1)}, area.max};
  selection_.hovered = std::exchange(selection_.hovering, {});
  if (shown_side_ == 1) return draw_right(context, {stage, {}, {}, {}});
  const Frame frame = context.frame.with(left_, context.frame.timeline);
  Context left = context.with(frame);
  draw_stage(left, stage);
}

/// What the script tells, and that nothing but the sides' names differs.
void BesideLab::draw_headline(Context& context, const Rect& row) {
  const std::vector<LessonStep>& lesson = context.frame.lesson;
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  hairline(canvas(), {row.min.x, row.max.y}, row.max, ink.line);
  const float middle = std::round(row.middle().y), half = px(phone() ? 20 : 16);
  const auto step = static_cast<size_t>(present_step(lesson) + 1);  // 1-based; 0: none
  float right = row.max.x - px(16);
  const auto press = [&](const char* key, const char* label, const char* shape, size_t to, bool there) {
    const Rect rect{{right - 2 * half, middle - half}, {right, middle + half}};
    right = rect.min.x - px(8);
    if (button(context, key, rect, ButtonStyle::outline, label, "", shape, there)) ask(context, cmd::SeekNarration{to});
  };
  if (!lesson.empty()) {
    press("beside next", "Next step", icon::angle_right, step, step < lesson.size());
    press("beside back", "Previous step", icon::angle_left, step - 2, step > 1);
  }
  const Rect metrics{{right - px(80), middle - half}, {right, middle + half}};
  right = metrics.min.x - px(8);
  if (button(context, "beside metrics", metrics, ButtonStyle::outline, "Metrics", "Metrics", nullptr))
    ask(context, cmd::ShowPanel{panel_named("Metrics")});
  if (row.width() >= px(1000)) {
    const float width = text(canvas(), {right - px(8), middle}, Align::right, Font::regular, 13, ink.text2, "Same script, clients and clock");
    right -= width + px(24);
  }
  const float left = row.min.x + px(16);
  const std::string title = step == 0 ? context.frame.scenario.title : lesson[step - 1].title;
  const float used = elided_text({left, middle}, Font::semibold, 16, ink.text, title, right - left - px(8));
  const std::string told = step == 0 ? "" : spoken(lesson[step - 1].text);
  if (left + used + px(160) < right)
    elided_text({left + used + px(16), middle}, Font::regular, 13, ink.text2, told, right - left - used - px(32));
  context.semantics.add("beside headline", SemanticRole::heading, title, told, {left, row.min.y}, {right, row.max.y});
}

void BesideLab::draw_right(Context& context, const BesideLayout::Part& part) {
  FrameSetting setting = context.frame;
  setting.run = nullptr;  // its branches and what may come next are those of the left one
  setting.marked = nullptr;
  const Frame frame{setting, right_, context.frame.run->beside()->timeline()};
  std::vector<Command> commands;
  Selection& shared = context.selection;
  selection_.server = shared.server;
  selection_.eyes = shared.eyes;
  selection_.nobody_knows = shared.nobody_knows;
  selection_.pinch = shared.pinch;
  selection_.path.clear();
  timeline_.from_us = context.timeline_view.from_us;
  timeline_.to_us = context.timeline_view.to_us;
  Context right{frame, selection_, timeline_, memory_, context.semantics, commands, context.animating};
  draw_stage(right, part.stage);
  draw_side_logs(right, part.logs);
  if (part.timeline.width() > 0) draw_timeline(right, part.timeline);
  draw_waits(right, part.waits, 1);
  draw_menus(right);
  shared.eyes = selection_.eyes;
  shared.gesture |= selection_.gesture;
  shared.legend = std::max(shared.legend, std::exchange(selection_.legend, uint8_t{0}));
  context.timeline_view.from_us = timeline_.from_us;
  context.timeline_view.to_us = timeline_.to_us;
  hand_on(context, std::move(commands));
}

void BesideLab::hand_on(Context& context, std::vector<Command> commands) {
  const std::vector<TimeUs>& times = context.frame.run->beside()->timeline().event_times_us;
  for (Command& command : commands) {
    if (const auto* open = command_if<cmd::OpenMenu>(command)) {
      selection_.menu = open->item;
      context.animating = true;
      continue;
    }
    if (const auto* seek = command_if<cmd::SeekEvent>(command))
      command = cmd::SeekTime{times[std::min<size_t>(seek->event, times.size() - 1)]};
    if (const auto* perform = command_if<cmd::Perform>(command); perform != nullptr && perform->action.message_id != 0) {
      // It has another number on the left: there it is called by its name.
      Action action = perform->action;
      const MessageView* message = message_of(right_, action.message_id);
      if (message == nullptr) continue;
      action.message_id = 0;
      action.text = message->name;
      action.a = message->from;
      action.b = message->to;
      command = cmd::Perform{std::move(action)};
    }
    context.commands.push_back(std::move(command));
  }
}

/// Below the lanes: when clients were answered in time, and when somebody waited for long.
void BesideLab::draw_waits(Context& context, const Rect& row, size_t side) const {
  if (row.width() <= 0) return;
  const TimelineView& view = context.timeline_view;
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  const float left = row.min.x + px(kLaneLeft), right = row.max.x - px(kLaneRight);
  const auto x_of = [&](TimeUs time_us) {
    const double share = static_cast<double>(time_us - view.from_us) / static_cast<double>(std::max<TimeUs>(view.length_us(), 1));
    return std::clamp(left + static_cast<float>(share) * (right - left), left, right);
  };
  const Rect bar{{left, row.min.y + px(2)}, {right, row.min.y + px(12)}};
  rounded_rect(canvas(), bar, px(3), ink.bg0, ink.line, px(1));
  const float now = x_of(context.frame.shown_us);
  canvas().AddRectFilled({x_of(0), bar.min.y + px(1)}, {now, bar.max.y - px(1)}, with_alpha(ink.ok, 0.55f));
  const std::vector<std::pair<TimeUs, TimeUs>>& waits = standings_[side].waits;
  for (const auto& [from_us, to_us] : waits) {
    const float from = x_of(from_us), to = std::min(x_of(to_us), now);
    if (to <= from) continue;
    canvas().AddRectFilled({from, bar.min.y + px(1)}, {to, bar.max.y - px(1)}, ink.bg0);
    hatch(canvas(), {{from, bar.min.y + px(1)}, {to, bar.max.y - px(1)}}, ink.danger, px(4));
  }
  const float middle = row.min.y + px(23);
  float x = left;
  canvas().AddRectFilled({x, middle - px(4)}, {x + px(16), middle + px(4)}, with_alpha(ink.ok, 0.55f), px(2));
  x += px(22) + text({x + px(22), middle}, Font::regular, 11, ink.text2, "responding promptly") + px(20);
  hatch(canvas(), {{x, middle - px(4)}, {x + px(16), middle + px(4)}}, ink.danger, px(4));
  text({x + px(22), middle}, Font::regular, 11, ink.text2, "a client is kept waiting");
  context.semantics.add("waits", SemanticRole::text, "Clients were kept waiting", concat(waits.size(), waits.size() == 1 ? " time" : " times"), row);
}

void BesideLab::draw_standings(Context& context, const Rect& area) const {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const RunScores &left = standings_[0].scores, &right = standings_[1].scores;
  const auto count = [](const char* name, const char* definition, uint64_t on_left, uint64_t on_right, bool more_is_better) {
    return Measure{name, definition, {static_cast<double>(on_left), static_cast<double>(on_right)},
                   {std::to_string(on_left), std::to_string(on_right)}, more_is_better};
  };
  std::vector<Measure> measures = {
      count("Completed operations", "Client operations that succeeded, including your own proposals.", left.completed_operations,
            right.completed_operations, true),
      {"Longest stall", "The longest time without a completed operation while at least one was waiting.",
       {static_cast<double>(left.longest_stall_us), static_cast<double>(right.longest_stall_us)},
       {seconds(left.longest_stall_us), seconds(right.longest_stall_us)}, false}};
  if (standings_[0].has_log && standings_[1].has_log)
    measures.push_back(count("Leader changes", "How often leadership moved to a different server.", left.leader_changes,
                             right.leader_changes, false));
  const float width = std::floor(area.width() / static_cast<float>(measures.size()));
  for (size_t i = 0; i < measures.size(); ++i) {
    const float x = area.min.x + width * static_cast<float>(i);
    if (i > 0) hairline(canvas(), {x, area.min.y + px(16)}, {x, area.max.y - px(16)}, ink.line);
    draw_measure(context, {{x, area.min.y}, {x + width, area.max.y}}, measures[i], names_);
  }
}

}  // namespace paxoscope::ui
