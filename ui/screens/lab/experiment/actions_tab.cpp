#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/place_text.h"
#include "trace/text_pool.h"
#include "ui/screens/lab/experiment/experiment_tabs.h"
#include "ui/screens/lab/experiment/tab_column.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

class ActionsTab {
 public:
  ActionsTab(Context& context, const Rect& area, ExperimentEditor& editor)
      : context_(context),
        editor_(editor),
        run_(*context.frame.run),
        column_(context, "experiment", area),
        is_narrow_(area.width() < px(600)) {}

  void draw() {
    size_t number = 0;
    for (size_t position = 0; position < editor_.actions().size(); ++position)
      if (editor_.actions()[position].is_listed()) draw_action(position, ++number);
    if (number == 0)
      column_.text(
          "Propose a write, crash a server or cut a link. Each action then appears here, where you can move, "
          "change or delete it.",
          {14, 20, ink.text2, 8, 4});
    draw_outcomes();
    draw_settings();
  }

 private:
  using Edit = cmd::EditExperiment::Kind;

  bool flow_button(Rect& rest, const BarButton& look) { return column_.flow_button(rest, look); }
  Rect button_row() { return column_.button_row(10); }

  void draw_action(size_t position, size_t number) {
    const PlacedAction& placed = editor_.actions()[position];
    const bool is_selected = editor_.selected() == position, is_off = placed.step.is_off;
    const std::string label = action_label(placed.action(), run_.names());
    const std::string place = place_text(placed.step, &run_.simulation().protocol().info());
    const char* state = is_off ? "Switched off" : placed.step.author == StepAuthor::user ? "" : "Script";
    const Rect card = column_.row(px(is_narrow_ ? 48 : 34));
    if (column_.card(concat("experiment action ", position), card, concat("Action ", number, ": ", label),
                     concat(place, *state != 0 ? ". " : "", state), is_selected)) {
      editor_.select(is_selected ? std::nullopt : std::optional(position));
      context_.animating = true;
    }
    const float left = card.min.x + px(10), middle = is_narrow_ ? card.min.y + px(15) : card.middle().y;
    const float right =
        card.max.x - px(18) -
        text(canvas(), {card.max.x - px(10), middle}, Align::right, Font::regular, 12, ink.text2, state);
    const float split = is_narrow_ ? left : std::round(card.min.x + card.width() * 0.38f);
    elided_text({left, middle}, Font::semibold, 15, is_off ? ink.text2 : ink.text, label,
                (is_narrow_ ? right : split - px(8)) - left);
    elided_text({split, is_narrow_ ? middle + px(19) : middle}, Font::regular, 14, ink.text2, place,
                (is_narrow_ ? card.max.x - px(10) : right) - split);
    column_.space(4);
    if (!placed.failure.empty())
      column_.text(concat("Not performed: ", placed.failure, "."), {13, 18, ink.danger, 4, 10});
    if (is_selected && editor_.track() != nullptr) draw_edits(placed);
  }

  void draw_edits(const PlacedAction& placed) {
    if (editor_.is_replacing()) {
      column_.text("Choose the action that takes its place, with the buttons below or in the picture.",
                   {14, 20, ink.accent, 4, 10});
      if (Rect row = button_row(); flow_button(row, {.word = "Cancel", .label = "Keep this action"}))
        editor_.set_replacing(false);
      return;
    }
    draw_track(placed);
    Rect row = button_row();
    for (const int64_t ms : {-10, -1, 1, 10}) {
      const std::string word = concat(ms < 0 ? "−" : "+", std::abs(ms), " ms");
      const std::string label = concat("Move it ", std::abs(ms), ms < 0 ? " ms earlier" : " ms later");
      const bool can_move = placed.time_us >= 0 && placed.failure.empty() &&
                            (ms > 0 || placed.time_us > editor_.track()->stops().front().time_us);
      if (flow_button(row, {.word = word, .label = label, .enabled = can_move}))
        ask(context_, cmd::EditExperiment{Edit::move_by, ms * 1000});
    }
    row.min.x += px(12);
    if (flow_button(row, {.word = "Change", .label = "Change it"}))
      ask(context_, cmd::EditExperiment{Edit::replace});
    if (flow_button(row, {.word = placed.step.is_off ? "Switch on" : "Switch off",
                          .label = "Switch it off",
                          .selected = placed.step.is_off,
                          .toggles = true}))
      ask(context_, cmd::EditExperiment{Edit::toggle_off});
    if (flow_button(row, {.word = "Delete", .label = "Delete it"}))
      ask(context_, cmd::EditExperiment{Edit::remove});
  }

  /// Draws the steps around the action at equal distances, and the action between them by its time.
  void draw_track(const PlacedAction& placed) {
    const std::span<const ActionTrack::Stop> stops = editor_.track()->stops();
    size_t passed = 0;
    while (passed + 1 < stops.size() && stops[passed + 1].event <= placed.after_event) ++passed;
    const size_t count = std::min<size_t>(stops.size(), is_narrow_ ? 3 : 5);
    const size_t first = std::min(passed - std::min(passed, (count - 1) / 2), stops.size() - count);
    const Rect row = column_.row(px(48));
    const float pitch = row.width() / static_cast<float>(count), y = row.min.y + px(12);
    const auto x_of = [&](size_t stop) {
      return std::round(row.min.x + pitch * (static_cast<float>(stop - first) + 0.5f));
    };
    canvas().AddRectFilled({row.min.x + px(10), y - px(1)}, {row.max.x - px(10), y + px(1)}, ink.line2);
    for (size_t i = first; i < first + count; ++i) {
      const Rect spot{{x_of(i) - pitch / 2 + px(1), row.min.y},
                      {x_of(i) + pitch / 2 - px(1), row.max.y - px(4)}};
      const ImU32 colour = hovered(spot) ? ink.accent : ink.text2;
      canvas().AddRectFilled({x_of(i) - px(1), y - px(7)}, {x_of(i) + px(1), y + px(7)}, colour);
      elided_text({x_of(i), y + px(19)}, Font::regular, 12, colour, stops[i].label, pitch - px(8),
                  Align::centre);
      if (column_.hot_area(concat("experiment stop ", i), spot, "Move it to: " + stops[i].label))
        ask(context_, cmd::EditExperiment{Edit::move_to_stop, static_cast<int64_t>(i)});
    }
    if (!placed.failure.empty()) return;
    const TimeUs since_us = std::max<TimeUs>(placed.time_us - stops[passed].time_us, 0);
    const TimeUs span_us =
        passed + 1 < stops.size() ? stops[passed + 1].time_us - stops[passed].time_us : 3 * since_us;
    const float share =
        span_us > 0 ? std::min(static_cast<float>(since_us) / static_cast<float>(span_us), 0.9f) : 0;
    canvas().AddCircleFilled({x_of(passed) + share * pitch, y}, px(7), ink.accent);
  }

  void draw_outcomes() {
    const std::vector<ExperimentEditor::Column>& columns = editor_.columns();
    if (columns.empty()) return;
    const float left = column_.left() + px(10), first = column_.width() * (is_narrow_ ? 0.36f : 0.42f),
                pitch = (column_.width() - first - px(10)) / static_cast<float>(columns.size());
    const auto x_of = [&](size_t i) { return std::round(left + first + pitch * static_cast<float>(i)); };
    const float size = is_narrow_ ? 12 : 14;
    const Rect head = column_.row(px(26));
    text({left, head.middle().y}, Font::regular, 12, ink.text2, "Outcome");
    for (size_t i = 0; i < columns.size(); ++i)
      elided_text({x_of(i), head.middle().y}, Font::regular, 12, ink.text2, columns[i].heading,
                  pitch - px(6));
    Outcomes rows = columns.back().outcomes;
    for (const StoryOutcome& outcome : columns.front().outcomes)
      if (find_outcome(rows, outcome) == nullptr)
        rows.insert(
            std::find_if(rows.begin(), rows.end(),
                         [](const StoryOutcome& one) { return one.topic >= StoryOutcome::Topic::leader; }),
            outcome);
    for (const StoryOutcome& outcome : rows) {
      const float top = column_.y();
      float height = 0;
      const auto write = [&](float x, float width, ImU32 colour, const std::string& words) {
        height = std::max(height, paragraph(&canvas(), {x, top + px(4)}, width - px(8), size, 16, colour,
                                            traces::without_markup(words)));
      };
      const std::string subject = outcome_subject(outcome, columns.front().phrases);
      write(left, first, ink.text, subject);
      const StoryOutcome* base = find_outcome(columns.front().outcomes, outcome);
      std::string spoken;
      for (size_t i = 0; i < columns.size(); ++i) {
        const StoryOutcome* own = find_outcome(columns[i].outcomes, outcome);
        const std::string words = own != nullptr ? outcome_text(*own, columns[i].phrases) : "none";
        const bool differs = own != nullptr && base != nullptr && *own != *base;
        write(x_of(i), pitch, differs ? ink.accent : own != nullptr ? ink.body : ink.text2, words);
        append_item(spoken, ". ", columns[i].heading, ": ", words);
      }
      column_.describe(subject, spoken, column_.row(height + px(8)));
    }
    column_.space(6);
  }

  void draw_settings() {
    const WorldConfig& world = run_.scenario().world;
    std::string latency = delay_text(world.latency.max_us);
    if (world.latency.min_us != world.latency.max_us)
      latency = concat(delay_text(world.latency.min_us), " to ", latency);
    column_.separator();
    column_.space(6);
    Rect row = button_row();
    draw_setting(row, "election timeout", delay_text(world.election_timeout_us), Edit::scale_timeout);
    if (row.width() < px(290)) row = button_row();
    draw_setting(row, "latency", latency, Edit::scale_latency);
  }

  void draw_setting(Rect& row, const char* name, const std::string& value, Edit edit) {
    const float left = row.min.x;
    row.min.x +=
        text({left, row.middle().y}, Font::regular, 14, ink.text, concat(capital(name), ": ", value)) + px(8);
    column_.describe(capital(name), value, {{left, row.min.y}, {row.min.x, row.max.y}});
    if (flow_button(row, {.word = "Halve", .label = concat("Halve the ", name)}))
      ask(context_, cmd::EditExperiment{edit, 50});
    if (flow_button(row, {.word = "Double", .label = concat("Double the ", name)}))
      ask(context_, cmd::EditExperiment{edit, 200});
    row.min.x += px(14);
  }

  Context& context_;
  ExperimentEditor& editor_;
  const Run& run_;
  TabColumn column_;
  bool is_narrow_;
};

}  // namespace

void draw_actions_tab(Context& context, const Rect& area, ExperimentEditor& editor) {
  ActionsTab(context, area, editor).draw();
}

}  // namespace paxoscope::ui
