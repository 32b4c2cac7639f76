#include "ui/app/slides/strip_slide.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "engine/run/properties/log_conflicts.h"
#include "kinds/kinds.h"
#include "ui/kit/svg/svg_canvas.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"
#include "ui/screens/player/side_names.h"
#include "ui/views/figures/figure.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/state_table/state_table.h"
#include "view/difference.h"

namespace paxoscope::ui {
namespace {

constexpr float kStripWidth = 1600, kStripMargin = 40, kStripGap = 30, kStripTextSize = 18;
constexpr float kStripHeadWidth = 74, kStripCellGap = 6, kStripIndexRow = 30, kStripNameRow = 46,
                kStripTableWidth = 430;
/// A column that shows only terms can be narrower than one that also shows commands.
constexpr float kMinTermPitch = 34, kMinBallotPitch = 42, kMinCommandPitch = 52, kMaxStripPitch = 110;

struct StripPanel {
  StripMoment moment;
  Observation seen;
  size_t position = 0;                 ///< Its moment's place in the strip.
  std::vector<LogIndex> columns = {};  ///< 0 stands for the indexes that are left out between two others.
  size_t parent = SIZE_MAX;            ///< The latest other panel from which this one continues.
  bool begins_endings = false;         ///< It is the first of several that continue from one panel.
};

/// The panels of a run, or of one side of a comparison.
struct Strip {
  size_t moments = 0;
  std::string side_name = {};
  std::vector<StripPanel> panels = {};
  Timeline colours = {};  ///< Has only the ballots of all branches, so that each keeps its colour.
  std::string note = {};
  float width = kStripWidth;

  /// Returns the distance from one panel to the next, in CSS pixels.
  [[nodiscard]] float panel_pitch() const {
    return std::floor((width - 2 * kStripMargin + kStripGap) / static_cast<float>(moments));
  }
  void add_panel(StripPanel panel, const Run& run) {
    panels.push_back(std::move(panel));
    for (const Epoch& epoch : run.timeline().epochs)
      if (colours.slot_of(epoch) < 0) colours.epochs.push_back(epoch);
  }
  /// A panel has room for the accepted ballot alone, in front of a log that has one.
  [[nodiscard]] BallotColumns ballots() const {
    BallotColumns widest;
    for (const StripPanel& panel : panels)
      if (const BallotColumns own = plan_ballot_columns(panel.seen, 16, 0); own.pitch > widest.pitch)
        widest = own;
    return widest;
  }
  [[nodiscard]] float room_for_cells() const {
    return panel_pitch() - kStripGap - kStripHeadWidth - ballots().width() + kStripCellGap;
  }
};

std::string panel_letter(size_t position) {
  return {'(', static_cast<char>('a' + position), ')'};
}

/// Returns the first index at which the servers do not all hold the same committed entry, or else the last.
LogIndex first_unsettled_index(const Observation& seen) {
  const LogIndex longest = std::max<LogIndex>(longest_log(seen), 1);
  for (LogIndex index = seen.window_first; index < longest; ++index) {
    const LogCell* first = nullptr;
    for (const ServerView& server : seen.servers) {
      // A spare server has no log to compare.
      if (index <= std::max(server.trimmed_to, server.snapshot_to) || server.configuration == 0) continue;
      const LogCell* cell = cell_at(server, index);
      if (cell == nullptr || cell->state == CellState::accepted ||
          (first != nullptr && entries_differ(*first, *cell)))
        return index;
      first = cell;
    }
  }
  return longest;
}

/// Gives all panels the same columns if those can hold every difference. Otherwise each panel shows where its
/// logs begin to differ, and where they end. Returns whether any index is left out.
bool choose_strip_columns(Strip& strip) {
  LogIndex lowest = UINT64_MAX, highest = 1;
  for (const StripPanel& panel : strip.panels) {
    lowest = std::min(lowest, first_unsettled_index(panel.seen));
    highest = std::max(highest, longest_log(panel.seen));
  }
  const bool has_terms = strip.colours.epochs.empty() || strip.colours.epochs.front().is_term;
  const bool all_fit =
      static_cast<float>(highest) * (has_terms ? kMinTermPitch : kMinBallotPitch) <= strip.room_for_cells();
  const LogIndex count =
      all_fit ? highest
              : std::max<LogIndex>(4, static_cast<LogIndex>(strip.room_for_cells() / kMinCommandPitch));
  for (StripPanel& panel : strip.panels) {
    const LogIndex last = highest - lowest < count ? highest : std::max(longest_log(panel.seen), count);
    const LogIndex first = first_unsettled_index(panel.seen), gap = (count - 1) / 2;
    const bool splits = first + count <= last;
    panel.columns.reserve(static_cast<size_t>(count));
    for (LogIndex i = 0; i < count; ++i)
      panel.columns.push_back(!splits || i > gap ? last - count + 1 + i : i < gap ? first + i : 0);
  }
  return !all_fit;
}

/// Finds each panel's parent. A moment continues from another if its branch passes through the same state,
/// and a repeated moment from the one before it.
void link_strip_panels(Strip& strip, StripMoments& source) {
  for (size_t i = 0; i < strip.panels.size(); ++i) {
    const StripMoment& earlier = strip.panels[i].moment;
    const uint64_t hash = source.run_at(earlier.branch, earlier.event).state_hash();
    for (StripPanel& panel : strip.panels)
      if (earlier.event < panel.moment.event + (&panel > &strip.panels[i] ? 1 : 0) &&
          (panel.parent == SIZE_MAX || strip.panels[panel.parent].moment.event <= earlier.event) &&
          (panel.moment.branch == earlier.branch ||
           source.run_at(panel.moment.branch, earlier.event).state_hash() == hash))
        panel.parent = i;
  }
}

/// Says where the panels do not simply follow each other.
void add_lineage_note(Strip& strip) {
  std::string roots;
  for (size_t parent = 0; parent < strip.panels.size(); ++parent) {
    if (strip.panels[parent].parent == SIZE_MAX) append_item(roots, ", ", panel_letter(parent));
    std::string children;
    size_t count = 0, first = 0;
    for (size_t child = 0; child < strip.panels.size(); ++child) {
      if (strip.panels[child].parent != parent) continue;
      if (count++ == 0) first = child;
      append_item(children, ", ", panel_letter(child));
    }
    if (count == 0 || (count == 1 && first == parent + 1)) continue;
    if (count > 1) children.replace(children.rfind(','), 1, " and");
    strip.panels[first].begins_endings = count > 1;
    strip.note += concat(" ", children,
                         count == 1   ? " continues"
                         : count == 2 ? " both continue"
                                      : " all continue",
                         " from ", panel_letter(parent), ".");
  }
  if (const size_t comma = roots.rfind(','); comma != std::string::npos)
    strip.note += concat(" ", roots.replace(comma, 1, " and"), " do not follow from each other.");
}

/// A lesson's captions say left and right, although the sides are stacked here.
void name_strip_sides(const Run& run, Strip& left, Strip& right) {
  const auto names = names_of_sides(run);
  const bool needs_place =
      run.scenario().lesson && run.options().protocol != run.beside()->options().protocol;
  left.side_name = concat(needs_place ? "Left: " : "", names[0]);
  right.side_name = concat(needs_place ? "Right: " : "", names[1]);
}

/// Draws a server's disc, which has its term's colour only if it leads, and its crown.
void draw_strip_server(const Frame& frame, const ServerView& server, ImVec2 centre, float radius,
                       SymbolSet& symbols) {
  const Observation& seen = frame.observation;
  const bool down = server.status == ServerStatus::down, byzantine = is_byzantine(seen, server.id);
  const bool leads = !down && server.role == Role::leader, led = !down && server.role == Role::old_leader;
  const EpochColours colours = RequestColours(seen, frame.timeline).of(0, server.epoch);
  if (byzantine) draw_horns(centre, radius);
  if (leads) canvas().AddCircleFilled(centre, radius, colours.fill);
  const ImU32 ring = byzantine ? ink.danger : leads ? colours.stroke : down ? ink.text3 : ink.line2;
  if (down)
    dashed_circle(canvas(), centre, radius, ring, px(1.5f), px(4), px(3));
  else
    canvas().AddCircle(centre, radius, ring, 0, px(leads ? 3 : 1.25f));
  server_name_in_disc(canvas(), centre, radius, kStripTextSize, down ? ink.text2 : ink.text,
                      server_name(seen, server.id));
  if (leads || led) crown(canvas(), {centre.x - radius - px(15), centre.y}, px(21), colours.stroke, leads);
  symbols.add(Symbol::leader, leads);
  symbols.add(Symbol::old_leader, led);
  symbols.add(Symbol::down, down);
  symbols.add(Symbol::byzantine, byzantine);
}

/// Draws a panel's logs below `at`, and returns where they end.
float draw_strip_logs(const Context& context, const Strip& strip, const StripPanel& panel, ImVec2 at,
                      SymbolSet& symbols) {
  const Observation& seen = panel.seen;
  const float room = strip.room_for_cells();
  const BallotColumns ballots = accepts_whole_logs(seen) ? strip.ballots() : BallotColumns();
  const RequestColours colours(seen, context.frame.timeline);
  CellStyle style{.text_size = 16, .shows_overwritten = false, .details = false, .colours = &colours};
  const float pitch =
      px(std::min(kMaxStripPitch, std::floor(room / static_cast<float>(panel.columns.size()))));
  const float height = px(seen.servers.size() > 7 ? 36 : 47), half = (pitch - px(kStripCellGap)) / 2;
  // A ballot such as 1·S1 would be tiny beside its command, so it stands above it.
  style.large_epoch =
      !seen.names.empty() && !seen.servers.front().epoch.is_term && pitch < px(kMaxStripPitch);
  const float ballots_left = at.x + px(kStripHeadWidth), left = ballots_left + px(ballots.width()),
              disc_x = at.x + px(44);
  draw_ballot_headings(ballots, {ballots_left, at.y + px(12)});
  if (ballots.count == 0)
    text(canvas(), {disc_x, at.y + px(12)}, Align::centre, Font::regular, 16, ink.text2, "index");
  float x = left + half, y = at.y + px(kStripIndexRow) + height / 2;
  for (const LogIndex index : panel.columns) {
    const std::string label = index == 0 ? "…" : concat(index);
    text(canvas(), {x, at.y + px(12)}, Align::centre, Font::mono,
         fitting_size(Font::mono, 16, 11, label, 2 * half), ink.text2, label);
    x += pitch;
  }
  for (const ServerView* server : servers_in_display_order(seen)) {
    draw_strip_server(context.frame, *server, {disc_x, y}, height * 0.44f, symbols);
    draw_log_ballots(context.frame, ballots, {ballots_left, y}, height, *server);
    x = left + half;
    for (const LogIndex index : panel.columns) {
      const Rect rect = around({x, y}, half, height / 2);
      x += pitch;
      if (index == 0) continue;
      if (index <= std::max(server->trimmed_to, server->snapshot_to)) {
        draw_gone_cell(rect, index, index <= server->snapshot_to);
        symbols.add(Symbol::snapshot, index <= server->snapshot_to);
      } else if (const LogCell* cell = cell_at(*server, index)) {
        draw_log_cell(context, rect, *cell, is_decided(*server, *cell), style);
        symbols.add(cell_symbol(*cell, is_decided(*server, *cell)));
        symbols.add(Symbol::unpersisted, !cell->durable);
        symbols.add(Symbol::stop_sign, cell->state == CellState::stop_sign);
      }
    }
    if (server->status == ServerStatus::down)
      canvas().AddRectFilled({left - px(2), y - height / 2 - px(2)}, {x - half, y + height / 2 + px(2)},
                             with_alpha(ink.bg0, 0.5f));
    y += height + px(8);
  }
  return y - height / 2;
}

/// Draws the panels' letters, headings and captions below `top`, and returns where they end.
float draw_strip_texts(const Strip& strip, float top, bool captions) {
  const float width = px(strip.panel_pitch() - kStripGap + 6);
  const auto heading = [&](size_t i) {
    return concat(panel_letter(i), " ", captions ? spoken(strip.panels[i].moment.heading) : "");
  };
  float size = 22;
  for (size_t i = 0; i < strip.panels.size(); ++i)
    size = fitting_size(Font::semibold, size, 20, heading(i), width);
  for (const bool is_heading : {true, false}) {
    float height = 0;
    for (size_t i = 0; i < strip.panels.size() && (is_heading || captions); ++i) {
      const ImVec2 at{px(kStripMargin + strip.panel_pitch() * static_cast<float>(i)), top};
      height = std::max(
          height, is_heading ? paragraph(&canvas(), at, width, size, 28, ink.text, concat("**", heading(i)))
                             : paragraph(&canvas(), at, width, kStripTextSize, 26, ink.body,
                                         strip.panels[i].moment.caption));
    }
    top += height + px(4);
  }
  return top;
}

/// Draws the legend and the note, on one line if they fit. Returns where they end.
float draw_strip_foot(const Context& context, const Strip& strip, SymbolSet symbols, float top) {
  const ProtocolWords& words = context.frame.observation.words;
  LogCell sample{.index = 1, .label = "x", .epoch = {}};
  if (!strip.colours.epochs.empty()) sample.epoch = strip.colours.epochs.front();
  std::vector<LegendItem> items;
  for (const Symbol symbol : {Symbol::accepted, Symbol::decided}) {
    if (!symbols.has(symbol)) continue;
    symbols.remove(symbol);
    const bool decided = symbol == Symbol::decided;
    const std::string contents =
        accepts_whole_logs(context.frame.observation) ? "" : concat(words.epoch, " and command, ");
    items.push_back({decided ? words.final : concat(contents, "not ", words.final), 3.4f,
                     [&sample, decided](const Context& legend, const Rect& rect) {
                       draw_log_cell(legend, around(rect.middle(), rect.width() / 2, px(16)), sample, decided,
                                     {.text_size = 13});
                     }});
  }
  symbols.leader_name = words.leader;
  for (LegendItem& item : legend_items(symbols, context.frame)) items.push_back(std::move(item));
  Rect row{{px(kStripMargin), top}, {px(strip.width - kStripMargin), top + px(items.empty() ? 0 : 36)}};
  const float used = draw_legend_row(context, row, std::move(items), kStripTextSize, Align::left);
  const float left = row.max.x - text_width(Font::regular, kStripTextSize, strip.note);
  if (left < used + px(kStripGap) || row.height() == 0)
    return row.max.y + paragraph(&canvas(), {row.min.x, row.max.y}, row.width(), kStripTextSize, 30,
                                 ink.text2, strip.note);
  text(canvas(), {row.max.x, row.middle().y}, Align::right, Font::regular, kStripTextSize, ink.text2,
       strip.note);
  return row.max.y;
}

/// Draws one side's panels in a row below `top`, under its name if it has one. Returns where they end.
float draw_strip_row(DetachedState& detached, const Frame& first, const Strip& strip, float top,
                     SymbolSet& symbols) {
  if (!strip.side_name.empty()) {
    text({px(kStripMargin), top + px(22)}, Font::semibold, 24, ink.accent, strip.side_name);
    top += px(kStripNameRow);
  }
  float bottom = top;
  for (const StripPanel& panel : strip.panels) {
    const float x = px(kStripMargin + strip.panel_pitch() * static_cast<float>(panel.position));
    const Frame frame = first.with(panel.seen, strip.colours);
    Context context = detached.context(frame);
    if (has_state_table(panel.seen)) {
      const Rect area{{x - px(16), top},
                      {x + px(kStripTableWidth - 16), top + state_table_height(panel.seen)}};
      draw_state_table(context, area);
      bottom = std::max(bottom, area.max.y);
    } else {
      bottom = std::max(bottom, draw_strip_logs(context, strip, panel, {x, top}, symbols));
    }
  }
  return bottom;
}

/// `right` has the panels of a comparison's right side, which stand under those of `strip`.
std::string strip_svg(const Strip& strip, const Strip& right, const std::string& title,
                      const SlideStyle& style) {
  const SlideEnvironment environment(style.theme);
  SvgCanvas svg;
  const CanvasRedirect redirect(svg);
  DetachedState detached;
  const Scenario no_scenario;
  const std::vector<LessonStep> no_steps;
  const Frame first{{no_scenario, no_steps}, strip.panels.front().seen, strip.colours};

  const bool titled = style.captions && !title.empty();
  const float room = px(strip.width - 2 * kStripMargin), top = px(titled ? 106 : 24);
  if (titled)
    text({px(kStripMargin), px(52)}, Font::semibold, fitting_size(Font::semibold, 36, 22, title, room),
         ink.text, title, room);
  SymbolSet symbols;
  std::string description;
  for (const StripPanel& panel : strip.panels)
    append_item(description, " ", spoken(panel.moment.heading), ": ", spoken(panel.moment.caption));
  const float middle = draw_strip_row(detached, first, strip, top, symbols);
  float bottom = draw_strip_row(detached, first, right, middle, symbols);
  bottom = draw_strip_texts(strip, bottom + px(14), style.captions);
  for (size_t i = 1; i < strip.panels.size(); ++i) {
    const bool strong = strip.panels[i].begins_endings;
    const float x = px(kStripMargin + strip.panel_pitch() * static_cast<float>(i) - 16);
    // The lines leave room for the sides' names.
    const auto divide = [&](float from, float to) {
      canvas().AddLine({x, from}, {x, to}, strong ? ink.text2 : ink.line, px(1.5f));
    };
    if (!right.panels.empty()) divide(top + px(kStripNameRow), middle);
    divide(right.panels.empty() ? top : middle + px(kStripNameRow), bottom);
  }
  bottom = draw_strip_foot(detached.context(first), strip, symbols, bottom + px(20));
  return svg.document({{0, 0}, {px(strip.width), bottom + px(18)}}, ink.bg0, title, description);
}

}  // namespace

Result<Animation> plan_strip(StripMoments& source, const std::vector<StripMoment>& moments,
                             const std::vector<std::string>& names) {
  if (moments.empty() || moments.size() > kMaxStripMoments)
    return fail(concat("Choose from 1 to ", kMaxStripMoments, " moments."));
  source.keep_only(moments);
  Strip strip{moments.size()}, right{moments.size()};
  Animation figure{{Shot{}}, nullptr};
  std::string protocol;
  for (const StripMoment& moment : moments) {
    if (!source.has(moment)) return fail(concat("The run does not reach event ", moment.event, "."));
    const Run& run = source.run_at(moment.branch, moment.event);
    const size_t position = strip.panels.size();
    strip.add_panel({moment, source.observe(moment, names), position}, run);
    const Observation& seen = strip.panels.back().seen;
    if (std::optional<Observation> other = source.observe_right(moment, names);
        other && (other->has_log || has_state_table(*other))) {
      right.add_panel({moment, std::move(*other), position}, *run.beside());
      if (right.side_name.empty()) name_strip_sides(run, strip, right);
    }
    const std::vector<LessonStep> no_steps;
    Frame frame{{run.scenario(), no_steps}, seen, run.timeline()};
    frame.run = &run;
    if (const std::string own = protocol_on_slide(frame); protocol.empty()) {
      protocol = own;
      figure.title = figure_title(frame);
      strip.note = concat(right.panels.empty() ? protocol + ", " : "Each side has ", seen.servers.size(),
                          seen.servers.size() == 1 ? " server." : " servers.");
    } else if (own != protocol) {
      strip.note += concat(" ", panel_letter(strip.panels.size() - 1), " is ", own, ".");
    }
  }
  const Observation& seen = strip.panels.front().seen;
  if (!has_state_table(seen) && !seen.has_log)
    return fail("This protocol has no log, so it has no strip. Choose the space-time diagram instead.");
  if (has_state_table(seen) || (!right.panels.empty() && has_state_table(right.panels.front().seen)))
    right.width = strip.width =
        2 * kStripMargin - kStripGap + kStripTableWidth * static_cast<float>(moments.size());
  bool omits_indexes = false;
  for (Strip* side : {&strip, &right})
    if (!side->panels.empty() && !has_state_table(side->panels.front().seen))
      omits_indexes |= choose_strip_columns(*side);
  if (omits_indexes) strip.note += " Some indexes are left out.";
  link_strip_panels(strip, source);
  add_lineage_note(strip);
  figure.draw = [strip = std::move(strip), right = std::move(right), title = figure.title](
                    const Shot& /*shot*/, const SlideStyle& style) {
    return strip_svg(strip, right, style.title.value_or(title), style);
  };
  return figure;
}

}  // namespace paxoscope::ui
