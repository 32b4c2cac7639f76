#include "ui/screens/history/history_page.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/history_picture/history_html.h"
#include "ui/kit/widgets.h"
#include "ui/screens/history/history_finding.h"
#include "ui/views/history/history_view.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

/// Places buttons from left to right, and starts a new row when one is full.
class ButtonFlow {
 public:
  ButtonFlow(Context& context, const Rect& free) : context_(context), free_(free), next_(free.min) {}

  /// A button without a word shows only its icon. Returns whether it was pressed.
  bool add(std::string_view key, std::string_view label, std::string_view word, const char* symbol = nullptr,
           bool selected = false) {
    const float width =
        word.empty() ? height()
                     : std::ceil(text_width(Font::semibold, 13, word)) + px(symbol != nullptr ? 40 : 20);
    if (next_.x > free_.min.x && next_.x + width > free_.max.x) next_ = {free_.min.x, bottom()};
    const Rect rect{next_, {next_.x + width, next_.y + height()}};
    next_.x = rect.max.x + px(6);
    if (word.empty() && hovered(rect)) tooltip(label);
    const bool chosen =
        button(context_, key, rect, ButtonStyle::outline, label, word, symbol, true, selected);
    context_.animating = context_.animating || chosen;
    return chosen;
  }
  bool add(std::string_view word, const char* symbol = nullptr, bool selected = false) {
    return add(word, word, word, symbol, selected);
  }
  void add_gap() { next_.x += px(phone() ? 0 : 14); }
  [[nodiscard]] float bottom() const { return next_.y + height() + px(6); }

 private:
  static float height() { return px(phone() ? 44 : 32); }

  Context& context_;
  Rect free_;
  ImVec2 next_;
};

namespace {

constexpr double kZoomStep = 2;

LegendItem bar_legend(const char* meaning, OperationEnd end, bool violates) {
  return {meaning, 2, [end, violates](const Context&, const Rect& rect) {
            draw_operation_bar(rect, end, violates, false, ink.neutral.fill);
          }};
}

/// Wraps `words` at spaces, and returns the y at which they end. Unlike paragraph(), it interprets no marks.
float draw_finding(ImVec2 corner, float width, std::string_view words) {
  constexpr float kSize = 14, kLineHeight = 20;
  float y = corner.y;
  while (!words.empty()) {
    size_t end = std::min(words.find(' '), words.size());
    while (end < words.size()) {
      const size_t next = std::min(words.find(' ', end + 1), words.size());
      if (text_width(Font::semibold, kSize, words.substr(0, next)) > width) break;
      end = next;
    }
    text({corner.x, y + px(kLineHeight / 2)}, Font::semibold, kSize, ink.text,
         shortened(Font::semibold, kSize, words.substr(0, end), width));
    words.remove_prefix(std::min(end + 1, words.size()));
    y += px(kLineHeight);
  }
  return y;
}

}  // namespace

HistoryPage::HistoryPage(std::unique_ptr<HistoryFile> file)
    : file_(std::move(file)), finding_(history_finding(file_->checked)) {
  if (!file_->checked.conflict.operations.empty())
    jump_to_conflict();
  else
    show_key(std::nullopt);
}

void HistoryPage::jump_to_conflict() {
  show_key(file_->checked.conflict_key());
  view_->reveal(file_->checked.failing_operation());
}

std::optional<HistorySettings> HistoryPage::draw(Context& context, const Rect& area,
                                                 const std::vector<unsigned>& shortcuts) {
  for (const unsigned character : shortcuts) {
    if (character == '+' || character == '=') view_->zoom(kZoomStep);
    if (character == '-') view_->zoom(1 / kZoomStep);
    if (character == '0') view_->fit();
  }
  Rect free{{area.min.x + px(16), area.min.y + px(8)}, {area.max.x - px(16), area.max.y}};
  free.min.y = draw_verdict(context, free);
  ButtonFlow flow(context, free);
  draw_view_controls(flow);
  draw_key_controls(flow);
  flow.add_gap();
  if (flow.add("export history", "Export HTML", phone() ? "" : "Export HTML", icon::save))
    ask(context, cmd::Share{ShareKind::history_html, histories::history_html(file_->checked)});
  std::optional<HistorySettings> settings = draw_check_controls(flow);
  free.min.y = flow.bottom() + px(4);
  free.max.y = draw_footer(context, free);
  free.max.y = draw_conflict_list(context, free);
  for (const float y : {free.min.y, free.max.y})
    hairline(canvas(), {area.min.x, y}, {area.max.x, y}, ink.line);
  view_->draw(context, {{area.min.x, free.min.y + px(2)}, {area.max.x, free.max.y}});
  return settings;
}

float HistoryPage::draw_verdict(Context& context, const Rect& free) const {
  const histories::CheckedHistory& checked = file_->checked;
  const ConsistencyVerdict verdict = checked.holds();
  const float middle = free.min.y + px(16);
  float x = free.min.x;
  if (verdict != Linearizable::undecided) {
    quorum_mark(canvas(), {x + px(8), middle}, 8, verdict == Linearizable::yes);
    x += px(24);
  }
  const ImU32 colour = verdict == Linearizable::yes  ? ink.ok
                       : verdict == Linearizable::no ? ink.danger
                                                     : ink.text;
  x += text({x, middle}, Font::semibold, 16, colour, checked.verdict()) + px(14);
  const std::string name = histories::abbreviated(checked.name, 120);
  text({x, middle}, Font::regular, 14, ink.text, shortened(Font::regular, 14, name, free.max.x - x));
  context.semantics.add("history verdict", SemanticRole::heading, checked.verdict(), name,
                        Rect{free.min, {free.max.x, middle + px(12)}});

  std::string words = concat("Model: ", checked.summary(), ". ", checked.explanation());
  if (file_->settings.reading.independent)
    words += " Each collection is treated as a single value, which is wrong for a set or a list.";
  ImVec2 corner{free.min.x, middle + px(16)};
  if (!finding_.empty()) {
    const float end = draw_finding(corner, free.width(), finding_);
    context.semantics.add("history finding", SemanticRole::text, "Finding", finding_,
                          Rect{corner, {free.max.x, end}});
    corner.y = end + px(2);
  }
  const float bottom = corner.y + paragraph(&canvas(), corner, free.width(), 13, 19, ink.text2, words);
  context.semantics.add("history explanation", SemanticRole::text, "Explanation", words,
                        Rect{corner, {free.max.x, bottom}});
  return std::round(bottom + px(10));
}

void HistoryPage::draw_view_controls(ButtonFlow& flow) {
  if (flow.add("zoom out", "Zoom out", "", icon::minus)) view_->zoom(1 / kZoomStep);
  if (flow.add("zoom in", "Zoom in", "", icon::plus)) view_->zoom(kZoomStep);
  if (flow.add("fit history", "Show the whole history", phone() ? "" : "Fit", icon::expand)) view_->fit();
  if (!file_->checked.conflict.operations.empty() &&
      flow.add("conflict", "Jump to the conflict", phone() ? "Conflict" : "Jump to the conflict", icon::flag))
    jump_to_conflict();
}

void HistoryPage::draw_key_controls(ButtonFlow& flow) {
  const histories::CheckedHistory& checked = file_->checked;
  const std::vector<KeyOrder>& keys = checked.result.keys;
  if (keys.size() < 2) return;
  flow.add_gap();
  const std::optional<uint64_t> shown = view_->key();
  const std::optional<uint32_t> selected = view_->selected();
  const auto show_keeping_selection = [&](std::optional<uint64_t> key) {
    show_key(key);
    if (selected) view_->reveal(*selected);
  };
  if (flow.add("All keys", nullptr, !shown)) show_keeping_selection(std::nullopt);
  // While all keys are shown, the button offers the key of the selected operation.
  const uint64_t key = shown      ? *shown
                       : selected ? checked.history.operations[*selected].key
                                  : keys.front().key;
  const auto at = static_cast<size_t>(
      std::partition_point(keys.begin(), keys.end(), [&](const KeyOrder& each) { return each.key < key; }) -
      keys.begin());
  if (flow.add("previous key", "Previous key", "", icon::angle_left))
    show_key(keys[(at + keys.size() - 1) % keys.size()].key);
  if (flow.add("next key", "Next key", "", icon::angle_right))
    show_key(keys[shown ? (at + 1) % keys.size() : at].key);
  const std::string word =
      concat("Key ", checked.key_name(key), " (", at + 1, " of ", keys.size(),
             !checked.sequential && keys[at].verdict == Linearizable::undecided ? ", inconclusive)" : ")");
  if (flow.add("one key", word, word, nullptr, shown.has_value())) show_keeping_selection(key);
}

std::optional<HistorySettings> HistoryPage::draw_check_controls(ButtonFlow& flow) const {
  const histories::CheckedHistory& checked = file_->checked;
  std::optional<HistorySettings> changed;
  const auto change = [&]() -> HistorySettings& { return changed.emplace(file_->settings); };
  const bool sequential = checked.sequential.has_value();
  const std::string_view other = sequential ? "Check linearizability" : "Check sequential consistency";
  if (flow.add("consistency model", other, other))
    change().consistency =
        sequential ? histories::Consistency::linearizable : histories::Consistency::sequential;
  if (file_->can_search_longer() && flow.add("Search 10 times longer", icon::hourglass))
    change().effort *= 10;
  const histories::ReadOptions& reading = file_->settings.reading;
  if (const auto& initial = reading.initial ? reading.initial : file_->suggested_initial) {
    if (flow.add(concat("Assume the initial value ", histories::abbreviated(*initial, 16)), nullptr,
                 reading.initial.has_value()))
      change().reading.initial = reading.initial ? std::nullopt : initial;
  }
  const bool null_read_fails = checked.result.verdict == Linearizable::no &&
                               histories::fails_at_null_read(checked.history, checked.result);
  if ((null_read_fails || reading.null_reads_match_any) &&
      flow.add("Treat null reads as unknown", nullptr, reading.null_reads_match_any))
    change().reading.null_reads_match_any = !reading.null_reads_match_any;
  return changed;
}

float HistoryPage::draw_conflict_list(Context& context, const Rect& free) {
  const histories::CheckedHistory& checked = file_->checked;
  const std::vector<uint32_t>& operations = checked.conflict.operations;
  const float row = px(phone() ? 44 : 24), heading = px(30),
              content = row * static_cast<float>(operations.size());
  const float height = std::min(content, std::round(free.height() * 0.3f) - heading);
  if (height < row) return free.max.y;
  const Rect list{{free.min.x - px(6), free.max.y - height - px(4)}, {free.max.x, free.max.y - px(4)}};
  text({free.min.x, list.min.y - heading / 2}, Font::semibold, 13, ink.text,
       "Operations that cannot be ordered");
  conflict_scroll_.begin(context, list, content);
  float y = conflict_scroll_.top();
  for (const uint32_t operation : operations) {
    const Rect rect{{list.min.x, y}, {list.max.x - px(10), y + row}};
    y += row;
    const std::string words = checked.description(operation);
    const Rect visible = conflict_scroll_.clipped(rect);
    if (hovered(visible) || view_->inspected() == operation)
      canvas().AddRectFilled(rect.min, rect.max, ink.bg2, px(4));
    const auto characters = static_cast<size_t>((rect.width() - px(12)) / text_width(Font::mono, 12, "0"));
    text({free.min.x, rect.middle().y}, Font::mono, 12, ink.body, histories::abbreviated(words, characters));
    if (!hot_area(context, concat("conflict ", operation), visible, "Show " + words, "")) continue;
    if (const uint64_t key = checked.history.operations[operation].key; view_->key().value_or(key) != key)
      show_key(key);
    view_->reveal(operation);
  }
  conflict_scroll_.end(content);
  return list.min.y - heading;
}

float HistoryPage::draw_footer(Context& context, const Rect& free) const {
  const Rect legend{{free.min.x, free.max.y - px(30)}, free.max};
  std::vector<LegendItem> items = {bar_legend("completed", OperationEnd::ok, false),
                                   bar_legend("outcome unknown", OperationEnd::unknown, false)};
  if (!file_->checked.conflict.operations.empty())
    items.push_back(bar_legend("cannot be ordered", OperationEnd::ok, true));
  if (!file_->checked.sequential)
    items.push_back({"linearization point", 0.5f,
                     [](const Context&, const Rect& rect) { draw_linearization_point(rect.middle()); }});
  if (!file_->checked.history.nemesis.empty())
    items.push_back({"nemesis active", 2, [](const Context&, const Rect& rect) {
                       canvas().AddRectFilled(rect.min, rect.max, with_alpha(ink.epochs[1].stroke, 0.3f));
                     }});
  draw_legend_row(context, legend, std::move(items), 12, Align::left);

  // Not a tooltip, which would interpret marks in the file's text.
  const Rect row{{free.min.x, legend.min.y - px(28)}, {free.max.x, legend.min.y}};
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const ImVec2 start{row.min.x, row.middle().y + px(2)};
  if (const std::optional<uint32_t> operation = view_->inspected()) {
    const char* caption = operation == view_->selected() ? "Selected:" : "Details:";
    const float indent = text(start, Font::regular, 12, ink.text2, caption) + px(8);
    const auto characters =
        static_cast<size_t>(std::max(row.width() - indent, 0.0f) / text_width(Font::mono, 12, "0"));
    text({start.x + indent, start.y}, Font::mono, 12, ink.text,
         histories::abbreviated(file_->checked.description(*operation), characters));
  } else {
    text(start, Font::regular, 12, ink.text2, "Select an operation for its details. Drag to pan.");
  }
  return row.min.y;
}

}  // namespace paxoscope::ui
