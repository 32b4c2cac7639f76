#include "ui/book/step_figure.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <utility>
#include <vector>

#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "kinds/kinds.h"
#include "ui/book/log_rows.h"
#include "ui/kit/fonts.h"
#include "ui/kit/svg/svg_canvas.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/lesson_head.h"
#include "ui/screens/lesson/lesson_words.h"
#include "ui/screens/player/comparison_painter.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/subjects/focus/lesson_history.h"
#include "view/fields.h"
#include "view/spoken.h"

namespace paxoscope::ui::book {
namespace {

constexpr float kFigureWidth = 390, kLegendText = 12, kLegendRow = 22, kLegendMargin = 12, kSidesGap = 16;

/// One of the views that a figure stacks.
struct Part {
  float height = 0;  ///< In CSS pixels.
  std::function<SymbolSet(Context&, const Rect&)> draw;
};

/// Makes the views take their narrow layouts for as long as it exists.
class PhoneLayout {
 public:
  PhoneLayout() { use_phone(true); }
  PhoneLayout(const PhoneLayout&) = delete;
  PhoneLayout& operator=(const PhoneLayout&) = delete;
  ~PhoneLayout() { use_phone(was_phone_); }

 private:
  bool was_phone_ = phone();
};

float cluster_height(const Observation& seen) {
  const size_t servers = seen.servers.size();
  return (servers <= 3 ? 240.0f : servers <= 5 ? 290.0f : 340.0f) + (seen.byzantine.is_signed ? 40.0f : 0.0f);
}

/// `hidden` has the types of message to leave out.
Part cluster_part(const LessonLook& look, std::vector<std::string> hidden) {
  return {cluster_height(look.seen), [look, hidden = std::move(hidden)](Context& context, const Rect& area) {
            Frame frame = frame_of(context, look);
            frame.hidden = &hidden;
            Context of_look = context.with(frame);
            ClusterStyle style = cluster_style_of(look);
            style.cell_count = 0;  // The view below has the entries.
            return draw_cluster(of_look, area, style).symbols;
          }};
}

/// Has no height while all logs are empty.
Part logs_part(const LessonLook& look) {
  if (!one_value(look.seen) && longest_log(look.seen) == 0)
    return {0, [](Context&, const Rect&) { return SymbolSet(); }};
  LessonSizes sizes = look.sizes;
  sizes.pitch.x = 84;  // Columns shrink from this to fit.
  // Where logs differ, only a question or an emphasis says which entry matters.
  const EntryInQuestion entry =
      logs_differ(look.seen) && !look.hides && look.emphasis == nullptr ? EntryInQuestion() : look.entry;
  const auto accepts = [](const ServerView& server) { return server.accepts; };
  const auto rows =
      static_cast<float>(std::count_if(look.seen.servers.begin(), look.seen.servers.end(), accepts));
  const float below = one_value(look.seen) || entry.attempt == 0 ? 6 : sizes.count;
  return {sizes.header + sizes.pitch.y * rows + below,
          [look, sizes, entry](Context& context, const Rect& area) {
            LessonLook wider{look.seen, look.timeline, look.shown_us, look.still, look.form, sizes, entry};
            wider.hides = look.hides;
            wider.emphasis = look.emphasis;
            draw_lesson_logs(context, area, wider);
            return wider.drawn;
          }};
}

Part history_part(const Context& measured) {
  return {lesson_history_height(measured, px(kFigureWidth), StepView::history, 1) / scale() + 8,
          [](Context& context, const Rect& area) {
            draw_lesson_history(context, {{area.min.x, area.min.y + px(8)}, area.max}, StepView::history, 1);
            return SymbolSet();
          }};
}

/// Stacks the two runs of a comparison, each with its logs.
Part sides_part(const LessonScreen& screen, const LessonLook& left, const LessonLook& right) {
  const std::array<Part, 2> logs = {logs_part(left), logs_part(right)};
  const float stage = cluster_height(left.seen);
  const LessonSides sides{LessonForm::phone, screen.names_of_sides(), {left, right}};
  return {2 * stage + logs[0].height + logs[1].height + kSidesGap,
          [sides, logs, stage](Context& context, const Rect& area) {
            ComparisonShape shape{.is_stacked = true, .gap = px(kSidesGap)};
            for (const size_t side : {0U, 1U})
              shape.sides[side] = {.table = px(logs[side].height), .height = px(stage + logs[side].height)};
            const ComparisonLayout layout = lay_out_sides(area, shape);
            LessonSides shown = sides;
            SymbolSet tables;
            draw_sides(context, layout, [&](size_t side) {
              draw_lesson_side(context, layout, shown, side);
              tables.bits |= logs[side].draw(context, layout[side].table).bits;
            });
            SymbolSet drawn = shown.looks[0].drawn;
            drawn.bits |= shown.looks[1].drawn.bits | tables.bits;
            return drawn;
          }};
}

Part note_part(std::string note) {
  return {
      kLegendRow, [note = std::move(note)](Context&, const Rect& area) {
        text({area.min.x + px(kLegendMargin), area.middle().y}, Font::regular, kLegendText, ink.text2, note);
        return SymbolSet();
      }};
}

/// The messages of a figure, and the types of those that it leaves out although the lesson draws them.
struct ChosenMessages {
  std::vector<const MessageView*> shown;
  std::vector<std::string> hidden_types;
};

/// Chooses the types of message that the step claims or emphasizes, or all if there are none.
ChosenMessages choose_messages(const Frame& frame, const LessonLook& look,
                               std::span<const Expectation> claims) {
  const ClusterStyle style = cluster_style_of(look);
  std::vector<const MessageView*> drawn;
  std::set<std::string_view> named;
  for (const MessageView& message : look.seen.messages) {
    if (!shows_message(frame, message, style)) continue;
    drawn.push_back(&message);
    if (emphasis_of(frame, message) != nullptr) named.insert(type_of(message));
    for (const Expectation& claim : claims)
      if ((claim.state.kind == StateKind::refused && message.family == MessageFamily::refusal) ||
          (claim.state.kind == StateKind::in_flight && claim.state.text == type_of(message)))
        named.insert(type_of(message));
  }
  ChosenMessages chosen;
  for (const MessageView* message : drawn) {
    if (named.empty() || named.contains(type_of(*message)) || look.heartbeats)
      chosen.shown.push_back(message);
    else
      chosen.hidden_types.emplace_back(type_of(*message));
  }
  return chosen;
}

/// Returns what the text of the present step claims about the run. Other places claim nothing.
std::span<const Expectation> step_claims(const LessonPlay& play) {
  if (play.place() != LessonPlace::step && play.place() != LessonPlace::question) return {};
  return play.scenario().steps[told_steps(play.scenario())[play.step()]].shows;
}

bool has_cleaned_up_entries(const Observation& seen) {
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.cleaned_up) return true;
  return false;
}

std::vector<Part> picture_parts(const LessonScreen& screen, const LessonPlay& play, const Context& context) {
  const LessonLook look = screen.look_in(LessonForm::phone);
  if (const auto right = screen.right_look_in(LessonForm::phone)) return {sides_part(screen, look, *right)};
  if (uses_shop_view(play.scenario(), look.seen)) {
    const auto draw = [style = cluster_style_of(look)](Context& target, const Rect& area) {
      draw_shop_view(target, area, style);
      return SymbolSet();
    };
    return {{shop_view_height(px(kFigureWidth)) / scale(), draw}};
  }

  const auto [messages, hidden] = choose_messages(context.frame, look, step_claims(play));
  if (const FocusStyle focus = focus_style_of(play, look); has_focus_view(look.seen, focus.focus)) {
    const Part view{
        focus_view_height(context, px(kFigureWidth), focus) / scale() + 4,
        [focus](Context& target, const Rect& area) { return draw_focus_view(target, area, focus); }};
    const bool has_cuts = std::any_of(look.seen.links.begin(), look.seen.links.end(),
                                      [](const LinkView& link) { return !link.up; });
    std::vector<Part> parts = {view};
    // A space-time diagram has the messages in it.
    if (!shows_events(focus.focus.view) && (!messages.empty() || has_cuts || look.clients || look.ballots))
      parts.insert(parts.begin(), cluster_part(look, hidden));
    // At this width, the view has no room to explain them.
    if (focus.focus.view == StepView::shadow_log && has_cleaned_up_entries(look.seen))
      parts.push_back(note_part("A shadow entry without a box has been cleaned up."));
    return parts;
  }

  std::vector<Part> parts;
  if (const std::optional<LogRows> rows = LogRows::plan(look, step_claims(play), messages)) {
    parts.push_back({rows->height(),
                     [plan = *rows](Context& target, const Rect& area) { return plan.draw(target, area); }});
    if (rows->omitted() != 0) parts.push_back(note_part("Not shown: " + spoken_servers(rows->omitted(), {})));
  } else {
    parts = {cluster_part(look, hidden), logs_part(look)};
  }
  // Logs do not show what a read has returned.
  const std::vector<OperationView>& operations = look.seen.operations;
  const auto has_result = [](const OperationView& operation) {
    return operation.end == OperationEnd::ok && !operation.result.empty();
  };
  if (has_lesson_history(look.seen) &&
      (kind_of(look.seen).has_registers || std::any_of(operations.begin(), operations.end(), has_result)))
    parts.push_back(history_part(context));
  return parts;
}

void add_values(std::vector<Part>& parts, const LessonScreen& screen, const LessonPlay& play) {
  const auto right = screen.right_look_in(LessonForm::phone);
  const std::string values = lesson_values(play, screen.seen(), right ? &right->seen : nullptr);
  if (values.empty()) return;
  const auto draw = [values](Context* context, ImVec2 corner) {
    return draw_lesson_values(context, {corner.x + px(kLegendMargin), corner.y},
                              px(kFigureWidth - 2 * kLegendMargin), 13, values);
  };
  parts.push_back({draw(nullptr, {}) / scale() + 6, [draw](Context& context, const Rect& area) {
                     draw(&context, area.min);
                     return SymbolSet();
                   }});
}

SymbolSet draw_parts(const std::vector<Part>& parts, Context& context, ImVec2 corner) {
  const PhoneLayout layout;
  SymbolSet all;
  for (const Part& part : parts) {
    const Rect area{corner, {corner.x + px(kFigureWidth), corner.y + px(part.height)}};
    const SymbolSet symbols = part.draw(context, area);
    if (all.bits == 0) all = symbols;  // The cluster comes first, and only it names its symbols.
    all.bits |= symbols.bits;
    corner.y = area.max.y;
  }
  return all;
}

/// Adds as many rows as the legend needs.
void add_legend(std::vector<Part>& parts, std::vector<LegendItem> items) {
  while (!items.empty()) {
    std::vector<LegendItem> row = items;
    while (row.size() > 1 && legend_width(row, kLegendText) > px(kFigureWidth - 2 * kLegendMargin))
      row.pop_back();
    items.erase(items.begin(), items.begin() + std::ssize(row));
    parts.push_back({kLegendRow, [row](Context& context, const Rect& area) {
                       draw_legend_row(context, {{area.min.x + px(kLegendMargin), area.min.y}, area.max}, row,
                                       kLegendText, Align::left);
                       return SymbolSet();
                     }});
  }
}

/// Returns what a screen reader is told about the views that were drawn, as sentences.
std::string describe_drawn(const Semantics& semantics) {
  std::string words;
  for (const SemanticItem& item : semantics.items()) {
    std::string sentence = semantics.text().substr(item.label_at, item.label_length);
    if (item.value_length > 0) sentence += ": " + semantics.text().substr(item.value_at, item.value_length);
    append_item(words, " ", sentence, sentence.ends_with('.') ? "" : ".");
  }
  return words;
}

}  // namespace

Frame step_frame(const LessonScreen& screen, const LessonPlay& play) {
  static const std::vector<LessonStep> kNoSteps;
  Frame frame{{play.scenario(), kNoSteps, screen.shown_us()}, screen.seen(), play.run().timeline()};
  frame.run = screen.run();
  frame.emphasis = play.emphasis();
  return frame;
}

Figure step_figure(const LessonScreen& screen, const LessonPlay& play, SymbolSet& explained) {
  const PhoneLayout layout;
  const Frame frame = step_frame(screen, play);
  Figure figure;
  std::vector<Part> parts;
  SymbolSet symbols;
  // A trial drawing finds the symbols and the text alternative, and the characters that the atlas lacks.
  do {
    if (fonts_due()) build_fonts();
    SvgCanvas scratch;
    const CanvasRedirect redirect(scratch);
    DetachedState state;
    Context context = state.context(frame);
    parts = picture_parts(screen, play, context);
    add_values(parts, screen, play);
    state.semantics.begin_frame();
    symbols = draw_parts(parts, context, {0, 0});
    state.semantics.end_frame();
    figure.description = describe_drawn(state.semantics);
  } while (fonts_due());

  // The names of unlabelled messages differ from figure to figure.
  if (!symbols.unlabelled_requests.empty()) explained.remove(Symbol::request);
  if (!symbols.unlabelled_replies.empty()) explained.remove(Symbol::reply);
  symbols.bits &= ~explained.bits;
  explained.bits |= symbols.bits;
  add_legend(parts, legend_items(symbols, frame));

  figure.title = spoken(play.title());
  figure.size.x = kFigureWidth;
  for (const Part& part : parts) figure.size.y += part.height;
  figure.draw = [parts = std::move(parts)](Context& context, const Rect& area) {
    return draw_parts(parts, context, area.min);
  };
  return figure;
}

}  // namespace paxoscope::ui::book
