// Ballots over time, a lane per server: what it has promised, when it raises its own ballot, whom it has elected. Shows the
// same part of the run as the timeline.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/causes/leaders_view.h"
#include "ui/views/tools/panels.h"
#include "ui/views/timeline/mode_switch.h"
#include "ui/views/timeline/time_axis.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kTable = 196, kBallotsLegend = 26;
constexpr size_t kMostItems = 200;

/// The strips of one lane from top to bottom; a strip of height 0 is not drawn.
struct Strips {
  Rect own, promised, follows;
};

Strips strips_of(const Lanes& lanes, ServerId id) {
  const float pitch = lanes.pitch, top = std::round(lanes.y_of(id) - pitch / 2);
  const float own = pitch >= px(40) ? px(14) : pitch >= px(30) ? px(10) : 0, follows = pitch >= px(22) ? px(9) : px(3);
  const float height = std::clamp(pitch - own - follows, px(6), px(18));
  const float first = top + std::max(0.0f, std::floor((pitch - own - follows - height) / 2));
  const auto strip = [&](float from, float to) { return Rect{{lanes.left, from}, {lanes.right, to}}; };
  return {strip(first, first + own), strip(first + own, first + own + height),
          strip(first + own + height, first + own + height + follows)};
}

/// Draws one frame of the view; counts what it registers.
class BallotsView {
 public:
  BallotsView(Context& context, const Lanes& lanes) : context_(context), lanes_(lanes) {}

  void draw_lane(const ServerView& server) {
    const Strips strips = strips_of(lanes_, server.id);
    draw_promised(server.id, strips.promised);
    draw_changes(server.id, LaneKind::leader, strips.follows);
    draw_changes(server.id, LaneKind::own_ballot, strips.own);
    draw_downs(server.id, strips);
  }

 private:
  const Timeline& timeline() const { return context_.frame.timeline; }

  /// Whether a piece of a lane is in sight, and where: clipped a little outside the view.
  bool place(TimeUs from_us, TimeUs to_us, float* from, float* to) const {
    if (!lanes_.overlaps(from_us, to_us)) return false;
    *from = std::round(std::max(lanes_.x_of(from_us), lanes_.left - px(16)));
    *to = std::round(std::min(std::max(lanes_.x_of(to_us), *from + px(2)), lanes_.right + px(16)));
    return true;
  }

  /// Whether the box that marks a server as down covers a part of this horizontal range.
  bool is_down_within(ServerId id, float left, float right) const {
    return std::any_of(timeline().downs.begin(), timeline().downs.end(), [&](const DownSpan& down) {
      float from = 0, to = 0;
      return down.server == id && place(down.from_us, end_of(down.to_us, timeline()), &from, &to) && from < right && left < to;
    });
  }

  void offer(const std::string& label, TimeUs from_us, const Rect& rect) {
    if (++items_ > kMostItems) return;
    const std::string key = concat("ballots ", label, " ", from_us);
    if (context_.semantics.add(key, SemanticRole::button, label, "from " + time_label(from_us), rect))
      ask_time(context_, from_us);
    if (context_.semantics.focused(key)) focus_ring(rect, 4);
    if (hovered(rect)) tooltip(concat(label, ", from ", time_label(from_us)));
  }

  void promised_span(ServerId id, const Epoch& epoch, TimeUs from_us, TimeUs to_us, const Rect& strip) {
    float from = 0, to = 0;
    if (!epoch || !place(from_us, to_us, &from, &to)) return;
    const EpochColours colours = colours_of(epoch, timeline());
    const Rect rect{{from, strip.min.y}, {to, strip.max.y}};
    const Item self = epoch_item(epoch, timeline());
    const bool lit = context_.selection.hovered == self;
    rounded_rect(canvas(), rect, px(4), colours.fill, lit ? ink.text : colours.stroke, px(lit ? 2 : 1));
    const std::string label = epoch_name(context_.frame.observation, epoch);
    const float left = std::max(from, lanes_.left) + px(6), width = text_width(Font::mono, 11, label);
    if (strip.height() >= px(10) && left + width + px(4) < std::min(to, lanes_.right) && !is_down_within(id, left, left + width))
      text({left, rect.middle().y}, Font::mono, 11, ink.text, label);
    if (hovered(rect)) context_.selection.hovering = self;
    offer(concat(server_name(context_.frame.observation, id), " has ", context_.frame.observation.words.joined, " ", label), from_us,
          {{std::max(from, lanes_.left), rect.min.y}, {std::min(to, lanes_.right), rect.max.y}});
  }

  void draw_promised(ServerId id, const Rect& strip) {
    Epoch epoch;
    TimeUs from_us = 0;
    for (const EpochChange& change : timeline().lanes) {
      if (change.server != id) continue;
      promised_span(id, epoch, from_us, change.from_us, strip);
      epoch = change.epoch;
      from_us = change.from_us;
    }
    promised_span(id, epoch, from_us, timeline().last_time_us, strip);
  }

  /// A small triangle and the ballot's number; without the number where the next one is close.
  void raise(ServerId id, const LaneChange& change, TimeUs to_us, const Rect& strip) {
    float from = 0, to = 0;
    if (!change.epoch || !place(change.from_us, to_us, &from, &to)) return;
    const std::string label = epoch_name(context_.frame.observation, change.epoch);
    const bool begins_here = lanes_.x_of(change.from_us) >= lanes_.left - px(1);
    const float x = std::max(from, lanes_.left), y = strip.max.y - px(1);
    if (begins_here)
      canvas().AddTriangleFilled({x, y}, {x + px(7), y}, {x + px(3.5f), y - px(6)}, ink.text);
    const float width = text_width(Font::mono, 11, label), words = x + px(begins_here ? 10 : 6);
    // On tight lanes the number stands only where it is new; the table beside them has it too.
    const bool room = strip.height() > px(begins_here ? 0 : 10);
    if (room && words + width < std::min(to, lanes_.right))
      text({words, strip.max.y - px(6)}, Font::mono, 11, ink.text2, label);
    // The control stays inside the strip. A tight lane has none, and the lane above has controls of its own.
    const float top = std::min(std::max(y - px(10), strip.min.y), y);
    if (begins_here)
      offer(server_name(context_.frame.observation, id) + " raises its " + context_.frame.observation.words.epoch + " to " + label, change.from_us,
            {{x - px(2), top}, {words + width, y}});
  }

  /// A line in the colour of the leader's ballot; a crown and its letter where it is chosen.
  void follow(ServerId id, const LaneChange& change, TimeUs to_us, const Rect& strip) {
    float from = 0, to = 0;
    if (!place(change.from_us, to_us, &from, &to)) return;
    const float y = std::round(strip.middle().y);
    if (!change.epoch) {
      dashed_line(canvas(), {from, y}, {to, y}, ink.text3, px(1), px(2), px(4));
      return;
    }
    const ImU32 colour = colours_of(change.epoch, timeline()).stroke;
    const float x = std::max(from, lanes_.left);
    const std::string leader = server_name(context_.frame.observation, change.epoch.owner);
    const float width = std::max(px(26), px(17) + text_width(Font::semibold, 11, leader));
    const bool words = strip.height() >= px(9) && std::min(to, lanes_.right) - x > width + px(2);
    canvas().AddRectFilled({x + (words ? width : 0), y - px(1)}, {to, y + px(1)}, colour);
    if (words) {
      crown(canvas(), {x + px(8), y}, px(9), colour, true);
      text({x + px(15), y}, Font::semibold, 11, ink.text, leader);
    }
    offer(concat(server_name(context_.frame.observation, id), " ", context_.frame.observation.words.chosen, " ", server_name(context_.frame.observation, change.epoch.owner),
                 " with ", epoch_name(context_.frame.observation, change.epoch)),
          change.from_us, {{x, strip.min.y}, {std::min(to, lanes_.right), strip.max.y}});
  }

  void draw_changes(ServerId id, LaneKind kind, const Rect& strip) {
    const LaneChange* last = nullptr;
    const auto piece = [&](TimeUs to_us) {
      if (last == nullptr) return;
      if (kind == LaneKind::leader) follow(id, *last, to_us, strip);
      if (kind == LaneKind::own_ballot) raise(id, *last, to_us, strip);
    };
    for (const LaneChange& change : timeline().changes) {
      if (change.server != id || change.kind != kind) continue;
      piece(change.from_us);
      last = &change;
    }
    piece(timeline().last_time_us);
  }

  void draw_downs(ServerId id, const Strips& strips) {
    for (const DownSpan& down : timeline().downs) {
      float from = 0, to = 0;
      if (down.server != id || !place(down.from_us, end_of(down.to_us, timeline()), &from, &to)) continue;
      const ImVec2 min{from, strips.own.min.y}, max{to, strips.follows.max.y};
      canvas().AddRectFilled(min, max, with_alpha(ink.bg0, 0.8f));
      dashed_rect(canvas(), min, max, px(3), ink.line2, px(1), px(2), px(3));
      const char* word = down.paused ? "paused" : "down";
      const float left = std::max(from, lanes_.left) + px(8);
      if (left + text_width(Font::regular, 11, word) + px(2) <= std::min(to, lanes_.right))
        text({left, (min.y + max.y) / 2}, Font::regular, 11, ink.text2, word);
    }
  }

  Context& context_;
  const Lanes& lanes_;
  size_t items_ = 0;
};

/// The last change of a kind at or before a moment, or null.
const LaneChange* change_at(const Timeline& timeline, ServerId id, LaneKind kind, TimeUs at_us) {
  const LaneChange* last = nullptr;
  for (const LaneChange& change : timeline.changes) {
    if (change.from_us > at_us) break;
    if (change.server == id && change.kind == kind) last = &change;
  }
  return last;
}

/// The values at the playhead: own ballot, promised ballot, leader.
void draw_table(Context& context, const Rect& area, const Lanes& lanes) {
  const Frame& frame = context.frame;
  const float own = area.min.x, promised = own + px(60), follows = area.max.x - px(10);
  const float head = area.min.y + px(14);
  text({own, head}, Font::regular, 11, ink.text2, "own");
  text({promised, head}, Font::regular, 11, ink.text2, frame.observation.words.joined);
  text(canvas(), {area.max.x, head}, Align::right, Font::regular, 11, ink.text2, frame.observation.words.chosen);
  for (const ServerView& server : frame.observation.servers) {
    const float y = lanes.y_of(server.id);
    const LaneChange* ballot = change_at(frame.timeline, server.id, LaneKind::own_ballot, frame.shown_us);
    const LaneChange* leader = change_at(frame.timeline, server.id, LaneKind::leader, frame.shown_us);
    const std::string own_words = ballot != nullptr ? epoch_name(frame.observation, ballot->epoch) : epoch_label({});
    const ServerId followed = leader != nullptr ? leader->epoch.owner : 0;
    text({own, y}, Font::mono, 12, ink.text, own_words);
    if (server.epoch) epoch_chip(&canvas(), promised, y, server.epoch, frame);
    if (followed != 0)
      server_badge(&canvas(), follows - px(18), y, server_name(context.frame.observation, followed));
    else
      text(canvas(), {follows, y}, Align::right, Font::mono, 12, ink.text2, server_label(0));
    context.semantics.add("ballots of " + std::to_string(server.id), SemanticRole::text,
                          concat(server_name(context.frame.observation, server.id), "'s ", frame.observation.words.epoch, "s"),
                          concat("own ", own_words, ", ", frame.observation.words.joined, " ", epoch_name(frame.observation, server.epoch), ", ",
                                  frame.observation.words.chosen, " ",
                                  followed != 0 ? server_name(context.frame.observation, followed) : "no leader yet"),
                          {area.min.x, y - lanes.pitch / 2}, {area.max.x, y + lanes.pitch / 2});
  }
}

/// Letters at the left; pressing one selects its server.
void draw_heads(Context& context, const Lanes& lanes) {
  for (const ServerView& server : context.frame.observation.servers) {
    const float y = lanes.y_of(server.id);
    const Rect row{{lanes.area.min.x + px(8), y - lanes.pitch / 2}, {lanes.left - px(6), y + lanes.pitch / 2}};
    const Item self{Item::Kind::server, server.id, 0, 0};
    const bool lit = context.selection.server == server.id || context.selection.hovered == self;
    if (lit) canvas().AddRectFilled(row.min, row.max, mix(ink.bg0, ink.accent, 0.16f), px(4));
    if (lanes.pitch >= px(24))
      server_badge(&canvas(), lanes.area.min.x + px(17), y, server_name(context.frame.observation, server.id));
    else
      text(canvas(), {lanes.area.min.x + px(28), y}, Align::centre, Font::semibold, 12, ink.text,
           server_name(context.frame.observation, server.id));
    if (hovered(row)) context.selection.hovering = self;
    const std::string name = server_name(context.frame.observation, server.id);
    if (!hot_area(context, "ballot lane " + name, row, capital(context.frame.observation.words.epoch) + " row for server " + name, "")) continue;
    ask(context, cmd::SelectServer{server.id});
  }
}

void draw_legend(Context& context, const Rect& row) {
  const bool wide = row.width() >= px(440);
  const float y = row.middle().y;
  const EpochColours colours = ink.epochs[2];
  float x = row.min.x;
  const auto words = [&](float css_sample, const char* all, const char* few) {
    x += px(css_sample);
    x += text({x, y}, Font::regular, 12, ink.text2, wide ? all : few) + px(20);
  };
  rounded_rect(canvas(), {x, y - px(7)}, {x + px(24), y + px(7)}, px(4), colours.fill, colours.stroke, px(1));
  const Observation& seen = context.frame.observation;
  const std::string_view epoch = seen.words.epoch;
  words(32, concat(seen.words.joined, " ", epoch).c_str(), seen.words.joined);
  if (context.frame.recording != nullptr) return;
  canvas().AddTriangleFilled({x, y + px(3)}, {x + px(7), y + px(3)}, {x + px(3.5f), y - px(3)}, ink.text);
  words(14, concat(epoch, " raised").c_str(), concat("new ", epoch).c_str());
  crown(canvas(), {x + px(5), y}, px(10), colours.stroke, true);
  canvas().AddRectFilled({x + px(14), y - px(1)}, {x + px(30), y + px(1)}, colours.stroke);
  words(38, "the server's leader", "leader");
  context.semantics.add("ballots legend", SemanticRole::text, "Legend",
                        concat("A bar shows the ", epoch, " that a server has ", seen.words.joined, ". A triangle marks where it raises its ", epoch,
                                ". A crown and the line under the bar show the leader that it ", seen.words.chosen, "."), row);
}

void draw_ballot_lanes(Context& context, const Rect& area) {
  // A trace does not say whom a server follows, which is what the table adds.
  const bool has_table = context.frame.recording == nullptr, wide = has_table && area.width() >= px(kNarrowPanel);
  // In a column the table stands under the diagram, if both have room.
  const auto servers = static_cast<float>(context.frame.observation.servers.size());
  const float room = area.height() - px(kBallotsLegend), table_height = px(36 + 26 * servers);
  const bool stacked = has_table && !wide && room >= 2 * table_height;
  const float height = std::min(room - (stacked ? table_height : 0), px(36 + 56 * servers));
  const Rect diagram{area.min, {area.max.x - (wide ? px(kTable) : 0), area.min.y + height}};
  const Lanes lanes(context.frame, diagram, context.timeline_view, {}, false);
  const Rect ground{{lanes.left, lanes.area.min.y}, {lanes.right, lanes.bottom}};
  canvas().PushClipRect({lanes.left - px(1), diagram.min.y}, {lanes.right + px(1), diagram.max.y}, true);
  draw_time_grid(context, lanes);
  BallotsView drawn(context, lanes);
  for (const ServerView& server : context.frame.observation.servers) drawn.draw_lane(server);
  const float playhead = std::max(lanes.x_of(context.frame.shown_us), lanes.left);
  if (playhead < lanes.right)
    canvas().AddRectFilled({playhead, lanes.top}, {lanes.right + px(1), lanes.bottom}, with_alpha(ink.bg0, 0.62f));
  canvas().PopClipRect();
  draw_time_header(context, lanes);
  draw_heads(context, lanes);
  if (wide)
    draw_table(context, {{diagram.max.x + px(8), diagram.min.y}, {area.max.x - px(16), lanes.bottom}}, lanes);
  const float legend_bottom = diagram.max.y + px(kBallotsLegend);
  draw_legend(context, {{area.min.x + px(16), diagram.max.y}, {area.max.x - px(16), legend_bottom}});
  if (stacked) {
    const Lanes rows(context.frame, {{area.min.x, legend_bottom}, {area.max.x, legend_bottom + table_height}}, context.timeline_view, {}, false);
    for (const ServerView& server : context.frame.observation.servers) server_badge(&canvas(), area.min.x + px(17), rows.y_of(server.id), server_name(context.frame.observation, server.id));
    draw_table(context, {{rows.left, legend_bottom}, {rows.left + px(kTable), rows.bottom}}, rows);
  }
  if (hovered(ground)) hand_cursor();
  if (clicked(ground)) ask_time(context, std::max<TimeUs>(lanes.time_at(ImGui::GetIO().MousePos.x), 0));
}

}  // namespace

void draw_ballots(Context& context, const Rect& area) {
  if (context.frame.leaders == nullptr || !kind_of(context.frame.observation).elects_leaders) return draw_ballot_lanes(context, area);
  bool& shows_lanes = context.memory.of<bool>("ballots of each server");
  const float middle = area.min.y + timeline_control_half() + px(6);
  ModeSwitch modes(context, {area.min.x + px(16), middle});
  if (modes.add("Leaders", "Leaders", 80, !shows_lanes)) shows_lanes = false;
  if (modes.add("Each server", "Each server", 104, shows_lanes)) shows_lanes = true;
  (void)modes.finish();
  (shows_lanes ? draw_ballot_lanes : draw_leaders)(context, {{area.min.x, 2 * middle - area.min.y}, area.max});
}

}  // namespace paxoscope::ui
