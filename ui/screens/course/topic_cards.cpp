#include "ui/screens/course/topic_cards.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "base/text.h"
#include "engine/run/run_inputs.h"
#include "ui/chrome/topbar.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// A topic shows this many experiments until the user expands it.
constexpr size_t kCollapsedExperiments = 5;
/// The least space between a topic's heading and its count.
constexpr float kCountGap = 12;

/// Returns a note on where a lesson's subject comes from, or an empty string for a published algorithm.
std::string_view origin_note(std::string_view id) {
  for (const std::string_view lesson :
       {"omni-shadow-log", "omni-futures", "client-no", "omni-cleanup", "break-no"})
    if (id == lesson) return "Design proposal, not in the paper";
  return {};
}

void draw_progress_mark(ImVec2 centre, bool completed, bool current) {
  if (completed) {
    canvas().AddCircleFilled(centre, px(8), with_alpha(ink.ok, 0.25f));
    tick(canvas(), centre, ink.ok);
  } else if (current) {
    canvas().AddCircleFilled(centre, px(8), ink.accent);
    canvas().AddTriangleFilled({centre.x - px(2), centre.y - px(4)}, {centre.x + px(4), centre.y},
                               {centre.x - px(2), centre.y + px(4)}, ink.on_accent);
  } else {
    canvas().AddCircle(centre, px(7.5f), ink.line2, 0, 1.5f * scale());
  }
}

/// Fills columns in order, each up to `limit`. Returns where each column ends in `heights`.
std::vector<size_t> fill_columns(const std::vector<float>& heights, float limit) {
  std::vector<size_t> ends;
  float used = 0;
  for (size_t i = 0; i < heights.size(); ++i) {
    if (used > 0 && used + heights[i] > limit) {
      ends.push_back(i);
      used = 0;
    }
    used += heights[i];
  }
  ends.push_back(heights.size());
  return ends;
}

/// Splits `heights` into at most `columns` runs, so that the tallest is about as short as possible.
std::vector<size_t> balance_columns(const std::vector<float>& heights, size_t columns) {
  float limit = *std::max_element(heights.begin(), heights.end());
  while (fill_columns(heights, limit).size() > columns) limit += px(16);
  return fill_columns(heights, limit);
}

}  // namespace

const BuiltinScenario* current_lesson(const Progress& progress) {
  const BuiltinScenario* next = nullptr;
  for (const BuiltinScenario& entry : all_builtins()) {
    if (entry.minutes == 0) continue;
    if (progress.left == entry.id) return &entry;
    if (next == nullptr && !progress.has(entry.id)) next = &entry;
  }
  return next;
}

Command continue_lesson(const std::string& id, const Progress& progress) {
  cmd::LoadScenario command{id};
  if (progress.left == id && progress.step > 0) command.step = progress.step;
  return command;
}

constinit const std::array<CourseFilter, 7> kFilters = {{{"All"},
                                                         {"Raft", "raft"},
                                                         {"Paxos", "paxos"},
                                                         {"OmniPaxos", "omnipaxos"},
                                                         {"Register", "register"},
                                                         {"PBFT", "pbft"},
                                                         {"Not completed"}}};

std::string_view protocol_family(const BuiltinScenario& entry) {
  const std::string_view id = entry.protocol;
  return id.starts_with("multipaxos") ? "paxos" : id.substr(0, id.find('-'));
}

TopicCards::TopicCards(Context& context, PageScroll& scroll, const Progress& progress,
                       const SearchModel& search, std::vector<std::string>& toggled_topics)
    : context_(context),
      scroll_(scroll),
      progress_(progress),
      search_(search),
      toggled_topics_(toggled_topics),
      current_(current_lesson(progress)) {}

size_t TopicCards::shown_entries(const Card& card) const {
  const size_t all = card.entries.size();
  const bool toggled =
      std::find(toggled_topics_.begin(), toggled_topics_.end(), card.key()) != toggled_topics_.end();
  if (!card.has_lessons()) return toggled || all <= kCollapsedExperiments + 1 ? all : kCollapsedExperiments;
  const bool is_current = current_ != nullptr && card.topic == current_->topic;
  return !phone() || is_current != toggled ? all : 0;
}

void TopicCards::toggle(const Card& card) {
  if (std::erase(toggled_topics_, card.key()) == 0) toggled_topics_.push_back(card.key());
}

/// The track about the default protocol can be seen without scrolling: it heads the second column, or follows
/// the first track if there is only one column.
std::vector<size_t> TopicCards::arrange(std::vector<Card>& cards, std::vector<float>& heights,
                                        size_t columns) {
  const std::string protocol = known_protocols().front();
  const auto featured = std::find_if(cards.begin() + 1, cards.end(), [&](const Card& card) {
    return card.has_lessons() &&
           std::all_of(card.entries.begin(), card.entries.end(),
                       [&](const BuiltinScenario* entry) { return entry->protocol == protocol; });
  });
  if (featured == cards.end()) return balance_columns(heights, columns);
  const std::ptrdiff_t from = featured - cards.begin();
  const float share = std::accumulate(heights.begin(), heights.end(), 0.0f) / static_cast<float>(columns);
  std::ptrdiff_t to = 1;
  for (float used = heights[0];
       columns > 1 && to < from && used + heights[static_cast<size_t>(to)] / 2 <= share; ++to)
    used += heights[static_cast<size_t>(to)];
  std::rotate(cards.begin() + to, featured, featured + 1);
  std::rotate(heights.begin() + to, heights.begin() + from, heights.begin() + from + 1);
  if (columns == 1) return {cards.size()};
  std::vector<size_t> ends = {static_cast<size_t>(to)};
  for (const size_t end : balance_columns({heights.begin() + to, heights.end()}, columns - 1))
    ends.push_back(ends.front() + end);
  return ends;
}

float TopicCards::draw(const std::vector<const BuiltinScenario*>& entries, ImVec2 top_left, float width,
                       size_t columns) {
  if (entries.empty()) return top_left.y;
  std::vector<Card> cards;
  for (const BuiltinScenario* entry : entries) {
    auto card = std::find_if(cards.begin(), cards.end(),
                             [&](const Card& other) { return other.topic == entry->topic; });
    if (card == cards.end()) card = cards.insert(card, Card{entry->topic});
    card->entries.push_back(entry);
  }
  const float gap = px(14), pitch = std::floor((width + gap) / static_cast<float>(columns));
  std::vector<float> heights;
  for (Card& card : cards) {
    card.shown = shown_entries(card);
    heights.push_back(draw_card(false, {}, pitch - gap, card, 0) + gap);
  }

  struct Column {
    size_t begin = 0, end = 0, rows = 0;
    float height = 0;
  };
  std::vector<Column> layout;
  float tallest = 0;
  for (const size_t end : arrange(cards, heights, columns)) {
    Column column{layout.empty() ? 0 : layout.back().end, end};
    for (size_t i = column.begin; i < end; ++i) {
      column.rows += cards[i].shown;
      column.height += heights[i];
    }
    tallest = std::max(tallest, column.height);
    layout.push_back(column);
  }
  for (const Column& column : layout) {
    // Spread the rows of a shorter column a little, so that the columns end closer together.
    const float slack = std::min(
        px(6), std::floor((tallest - column.height) / static_cast<float>(std::max<size_t>(column.rows, 1))));
    float y = top_left.y;
    for (size_t i = column.begin; i < column.end; ++i) {
      const float height = heights[i] - gap + slack * static_cast<float>(cards[i].shown);
      rounded_rect(canvas(), {top_left.x, y}, {top_left.x + pitch - gap, y + height}, px(8), ink.bg1,
                   ink.line, px(1));
      y += draw_card(true, {top_left.x, y}, pitch - gap, cards[i], slack) + gap;
    }
    top_left.x += pitch;
  }
  return top_left.y + tallest;
}

float TopicCards::draw_card(bool visible, ImVec2 at, float width, const Card& card, float slack) {
  float y = at.y + draw_heading(visible, at, width, card);
  if (card.shown == 0) return y - at.y;
  for (size_t i = 0; i < card.shown; ++i)
    y += draw_row(visible, {at.x + px(6), y}, width - px(12), *card.entries[i], slack);
  if (card.shown < card.entries.size()) {
    const Rect row{{at.x + px(6), y}, {at.x + width - px(6), y + px(phone() ? 44 : 28)}};
    y = row.max.y;
    if (visible) {
      const std::string label = concat("Show all ", card.entries.size());
      text({row.min.x + px(10), row.middle().y}, Font::regular, 13, ink.accent, label);
      if (hot_area(context_, "expand " + card.key(), row, concat(label, ": ", card.topic), "")) toggle(card);
      scroll_.follow_focus(context_, "expand " + card.key(), row);
    }
  }
  return y + px(6) - at.y;
}

float TopicCards::draw_heading(bool visible, ImVec2 at, float width, const Card& card) {
  const bool collapsible = phone() && card.has_lessons();
  const float top = at.y + px(collapsible ? 17 : 12), middle = top + px(11);
  const float left = at.x + px(16), right = at.x + width - px(collapsible ? 40 : 16);
  const auto completed =
      std::count_if(card.entries.begin(), card.entries.end(),
                    [&](const BuiltinScenario* entry) { return progress_.has(entry->id); });
  const std::string count =
      card.has_lessons() ? concat(completed, " of ", card.entries.size()) : concat(card.entries.size());
  const float title = wrapped_text(visible ? &canvas() : nullptr, {left, top},
                                   right - left - text_width(Font::mono, 12, count) - px(kCountGap),
                                   {Font::semibold, 16, 22, ink.text}, card.topic);
  const Rect rect{at, {at.x + width, top + title + px(collapsible ? 17 : 6)}};
  if (!visible) return rect.height();
  text(canvas(), {right, middle}, Align::right, Font::mono, 12, ink.text2, count);
  if (collapsible) {
    text(canvas(), {right + px(20), middle}, Align::centre, Font::icon, card.shown > 0 ? 11 : 16, ink.text2,
         card.shown > 0 ? icon::chevron_down : icon::angle_right);
    if (hot_area(context_, card.key(), rect, "Track: " + card.topic, count, SemanticRole::toggle,
                 card.shown > 0 ? 1 : 0))
      toggle(card);
    scroll_.follow_focus(context_, card.key(), rect);
  } else {
    context_.semantics.add(card.key(), SemanticRole::heading,
                           (card.has_lessons() ? "Track: " : "Topic: ") + card.topic, count, rect);
  }
  return rect.height();
}

float TopicCards::draw_row(bool visible, ImVec2 at, float width, const BuiltinScenario& entry, float slack) {
  const bool is_lesson = entry.minutes != 0;
  const std::string family = protocol_name(std::string(protocol_family(entry)));
  const float left = at.x + px(is_lesson ? 36 : 10), right = at.x + width - px(10);
  const float inner = right - left - (is_lesson ? -px(4) : text_width(Font::regular, 12, family) + px(12));
  const TextStyle title_style{is_lesson ? Font::semibold : Font::regular, phone() ? 14.0f : 13.0f, 18,
                              ink.text};
  const TextStyle question_style{Font::regular, phone() ? 13.0f : 12.0f, phone() ? 18.0f : 16.0f, ink.text2};
  const float title = wrapped_text(nullptr, {}, inner, title_style, entry.title);
  const float question = wrapped_text(nullptr, {}, inner, question_style, entry.question);
  const std::string note(origin_note(entry.id));
  const TextStyle note_style{Font::semibold, 12, 16, ink.text2};
  const float content =
      title + question + (note.empty() ? 0 : wrapped_text(nullptr, {}, inner, note_style, note));
  const Rect row{at, {at.x + width, at.y + content + px(!phone() ? 12 : is_lesson ? 20 : 26) + slack}};
  if (!visible) return row.height();

  const bool completed = progress_.has(entry.id), current = &entry == current_;
  if (scroll_.visible(row.min.y, row.max.y)) {
    const float top = std::round(row.middle().y - content / 2);
    const auto* matches = search_.title_matches(entry.id);
    if (current || hovered(row))
      canvas().AddRectFilled(row.min, row.max, current ? mix(ink.bg2, ink.accent, 0.15f) : ink.bg2, px(6));
    if (matches != nullptr) rounded_rect(canvas(), row, px(6), 0, ink.accent, 1.5f * scale());
    if (is_lesson) {
      draw_progress_mark({at.x + px(18), top + px(9)}, completed, current);
    } else {
      text(canvas(), {right, top + px(9)}, Align::right, Font::regular, 12, ink.text2, family);
    }
    wrapped_text(&canvas(), {left, top}, inner, title_style, entry.title,
                 matches != nullptr ? *matches : std::vector<reference::TextRange>());
    wrapped_text(&canvas(), {left, top + title}, inner, question_style, entry.question);
    if (!note.empty()) wrapped_text(&canvas(), {left, top + title + question}, inner, note_style, note);
  }
  const std::string duration = concat(entry.minutes, " minutes, ", family);
  if (is_lesson && !phone() && hovered(row)) tooltip(duration);
  const std::string key = concat("course ", entry.id);
  const std::string value = is_lesson ? concat(entry.question, " ", note, note.empty() ? "" : ". ", duration,
                                               completed ? ", completed" : "")
                                      : family;
  if (hot_area(context_, key, row, entry.title, value)) ask(context_, cmd::LoadScenario{entry.id});
  scroll_.follow_focus(context_, key, row);
  return row.height();
}

}  // namespace paxoscope::ui
