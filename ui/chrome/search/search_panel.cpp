#include "ui/chrome/search/search_panel.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "reference/search_topics.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/wrapped_text.h"

namespace paxoscope::ui {
namespace {

using reference::ResultGroup;

const char* group_icon(ResultGroup group) {
  switch (group) {
    case ResultGroup::glossary:
      return icon::lightbulb;
    case ResultGroup::lessons:
      return icon::book;
    case ResultGroup::experiments:
      return icon::flask;
    case ResultGroup::rules:
      return icon::check;
    case ResultGroup::messages:
      return icon::sitemap;
    case ResultGroup::sheets:
      return icon::bars;
    case ResultGroup::features:
      return icon::flag;
    case ResultGroup::practice:
      break;
  }
  return icon::pencil;
}

/// Draws one selectable line and returns its height. If `list` is null, it only measures.
float search_item(Canvas* list, ImVec2 at, float width, const SearchModel::Item& item, bool selected) {
  const float left = at.x + px(48), right = at.x + width - px(10);
  if (item.result == nullptr) {
    const float height = px(phone() ? 44 : 28);
    if (list != nullptr)
      text({left, at.y + height / 2}, Font::regular, 13, ink.accent,
           concat("Show all ", item.group->results.size()));
    return height;
  }
  const reference::SearchResult& result = *item.result;
  const bool is_definition = item.group->group == ResultGroup::glossary;
  const float top = at.y + px(7), first_line = top + px(10);
  const float aside =
      result.context.empty() ? px(56) : text_width(Font::regular, 12, result.context) + px(12);
  float y = top + wrapped_text(list, {left, top}, right - left - aside, {Font::semibold, 13, 20, ink.text},
                               result.title.text, result.title.matches);
  const TextStyle snippet_style = is_definition ? TextStyle{Font::regular, 13, 19, ink.body}
                                                : TextStyle{Font::regular, 12, 18, ink.text2};
  y +=
      wrapped_text(list, {left, y}, right - left, snippet_style, result.snippet.text, result.snippet.matches);
  if (list != nullptr) {
    const ImVec2 mark{at.x + px(24), first_line};
    if (result.code.empty()) {
      text(*list, mark, Align::centre, Font::icon, 13, selected ? ink.accent : ink.text2,
           group_icon(item.group->group));
    } else {
      draw_rule_chip(mark, result.code);
    }
    text(*list, {right, first_line}, Align::right, Font::regular, 12, ink.text2, result.context);
    if (selected && result.context.empty() && !phone()) draw_key_cap({right, first_line}, "Enter");
  }
  return y + px(7) - at.y;
}

std::string search_item_label(const SearchModel::Item& item) {
  if (item.result == nullptr) return concat("Show all: ", reference::group_title(item.group->group));
  const reference::SearchResult& result = *item.result;
  return result.code.empty() ? result.title.text : concat("Rule ", result.code, ": ", result.title.text);
}

void draw_group_heading(Context& context, const Rect& rect, const reference::SearchResultGroup& group) {
  const std::string_view title = reference::group_title(group.group);
  const std::string count = concat(group.results.size());
  text({rect.min.x + px(16), rect.middle().y}, Font::semibold, 12, ink.text2, title);
  text(canvas(), {rect.max.x - px(16), rect.middle().y}, Align::right, Font::mono, 12, ink.text2, count);
  context.semantics.add(concat("search group ", title), SemanticRole::heading, title, count, rect);
}

/// Returns the line that explains an empty list of results.
std::string search_advice(const SearchModel& model) {
  if (model.query().empty()) return "Ask a question in your own words, or try:";
  if (!model.suggestions().empty()) return "Did you mean:";
  const std::string_view topic = reference::uncovered_topic(model.query());
  // A search that finds nothing does not prove that the course lacks the subject.
  if (topic.empty()) return "Try other words, or only the two or three that matter most.";
  return concat("The course does not cover ", topic, ". It teaches consensus and replication.");
}

}  // namespace

void SearchPanel::open() {
  open_ = true;
  field_.reset();
}

void SearchPanel::close() {
  open_ = false;
  model_.set_query("");
}

std::string SearchPanel::status() const {
  const size_t count = model_.result_count();
  if (model_.awaits_reference())
    return failure_.empty() ? "Loading the reference…" : "The search is unavailable";
  if (count == 0) return concat("No results for “", model_.query(), "”");
  return quantity(count, "result");
}

void SearchPanel::activate(const SearchModel::Item& item) {
  if (item.result != nullptr) {
    chosen_ = item.result->target;
  } else {
    model_.expand(item.group->group);
    if (!phone()) field_.request_focus();
  }
}

void SearchPanel::handle_keys() {
  const int step = (ImGui::IsKeyPressed(ImGuiKey_DownArrow, true) ? 1 : 0) -
                   (ImGui::IsKeyPressed(ImGuiKey_UpArrow, true) ? 1 : 0);
  model_.move_selection(step);
  reveal_selection_ = step != 0;
  if (!ImGui::IsKeyPressed(ImGuiKey_Enter, false) && !ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false))
    return;
  field_.request_focus();  // Enter ends ImGui's editing.
  const std::vector<SearchModel::Item> items = model_.items();
  if (!items.empty()) {
    activate(items[model_.selected()]);
  } else if (!model_.suggestions().empty()) {
    field_.reset(model_.suggestions().front());
  }
}

std::optional<reference::SearchTarget> SearchPanel::draw(Context& context, const Rect& box,
                                                         const Rect& view) {
  bool dismissed = ImGui::IsKeyPressed(ImGuiKey_Escape, false);
  field_.draw(context, box);
  if (model_.set_query(field_.content())) {
    scroll_.to_top();
    if (!model_.query().empty()) context.semantics.say(status());
  }
  handle_keys();

  const bool has_results = model_.result_count() > 0;
  const auto draw_content = has_results ? &SearchPanel::draw_results : &SearchPanel::draw_no_results;
  const float footer = has_results && !phone() ? px(36) : 0;
  Rect card{{view.min.x, box.max.y + px(6)}, view.max};
  if (!phone()) {
    card.max.x = view.max.x - px(16);
    card.min.x = std::max(view.min.x + px(16), std::min(box.min.x, card.max.x - px(408)));
  }
  const float height = (this->*draw_content)(nullptr, {}, card.width());
  if (phone()) {
    canvas().AddRectFilled(card.min, card.max, ink.bg1);
  } else {
    card.max.y = std::min(card.min.y + height + footer + px(2), view.max.y - px(16));
    canvas().AddRectFilled({card.min.x - px(2), card.min.y + px(2)}, {card.max.x + px(2), card.max.y + px(5)},
                           IM_COL32(0, 0, 0, 36), px(11));
    rounded_rect(canvas(), card, px(8), ink.bg2, ink.line2, px(1));
  }
  const Rect area{{card.min.x, card.min.y + px(1)}, {card.max.x, card.max.y - footer - px(1)}};
  {
    const Within within(context, area);
    scroll_.begin(context, area, height);
    (this->*draw_content)(&context, {area.min.x, scroll_.top()}, area.width());
    scroll_.end(height);
  }
  if (footer > 0) draw_footer({{card.min.x, area.max.y}, card.max});

  if (phone()) {
    const Rect cancel{{box.max.x + px(4), box.min.y}, {view.max.x - px(4), box.max.y}};
    dismissed |=
        button(context, "close search", cancel, ButtonStyle::plain, "Close the search", "Cancel", nullptr);
  } else {
    const Rect key_cap{{box.max.x - px(44), box.min.y}, box.max};
    dismissed |= hot_area(context, "close search", key_cap, "Close the search", "");
    dismissed |= clicked(view) && !hovered(card) && !hovered(box);
  }
  if (dismissed || chosen_) close();
  return std::exchange(chosen_, std::nullopt);
}

float SearchPanel::draw_results(Context* context, ImVec2 at, float width) {
  const std::vector<SearchModel::Item> items = model_.items();
  const float inset = px(6), item_width = width - 2 * inset;
  float y = at.y;
  for (size_t i = 0; i < items.size(); ++i) {
    const SearchModel::Item& item = items[i];
    const float item_top = y;  // Includes the heading, so that scrolling to a group's first result shows it.
    if (i == 0 || item.group != items[i - 1].group) {
      if (i > 0) y += px(6);
      if (i > 0 && context != nullptr)
        hairline(canvas(), {at.x + px(1), y}, {at.x + width - px(1), y}, ink.line2);
      if (context != nullptr)
        draw_group_heading(*context, {{at.x, y + px(6)}, {at.x + width, y + px(34)}}, *item.group);
      y += px(34);
    }
    const bool selected = i == model_.selected();
    const Rect rect{{at.x + inset, y},
                    {at.x + width - inset, y + search_item(nullptr, {}, item_width, item, selected)}};
    y = rect.max.y;
    if (context == nullptr) continue;

    if (selected || hovered(rect))
      canvas().AddRectFilled(rect.min, rect.max, selected ? mix(ink.bg2, ink.accent, 0.15f) : ink.bg3, px(6));
    if (selected)
      canvas().AddRectFilled({rect.min.x, rect.min.y + px(6)}, {rect.min.x + px(3), rect.max.y - px(6)},
                             ink.accent, px(2));
    if (scroll_.visible(rect.min.y, rect.max.y)) search_item(&canvas(), rect.min, item_width, item, selected);
    const std::string key = concat("search result ", i);
    const std::string label = search_item_label(item);
    const std::string value = item.result == nullptr ? ""
                              : item.result->context.empty()
                                  ? item.result->snippet.text
                                  : concat(item.result->context, ". ", item.result->snippet.text);
    if (hot_area(*context, key, rect, label, value)) activate(item);
    scroll_.follow_focus(*context, key, rect);
    if (selected && reveal_selection_) {
      scroll_.reveal(*context, item_top, rect.max.y + px(6));
      context->semantics.say(concat(label, ". ", value));
    }
  }
  return y + px(6) - at.y;
}

float SearchPanel::draw_no_results(Context* context, ImVec2 at, float width) {
  static const std::vector<std::string> kExamples = {"Leader election", "Quorum", "RequestVote", "Shadow log",
                                                     "F5"};
  Canvas* list = context != nullptr ? &canvas() : nullptr;
  const bool searched = !model_.query().empty();
  const bool has_suggestions = !model_.suggestions().empty();
  const std::string heading =
      searched ? status() : "Search lessons, experiments, terms, rules, messages and variables";
  const float left = at.x + px(16), inner = width - px(32);
  float y = at.y + px(14);
  y += wrapped_text(list, {left, y}, inner, {Font::semibold, 13, 20, ink.text}, heading);
  if (context != nullptr)
    context->semantics.add("search status", SemanticRole::text, heading, "", at, {at.x + width, y});
  const std::string advice = (model_.awaits_reference() ? failure_ : search_advice(model_));
  const float advice_top = y + px(4);
  y += wrapped_text(list, {left, advice_top}, inner, {Font::regular, 12, 20, ink.text2}, advice);
  if (context != nullptr)
    context->semantics.add("search advice", SemanticRole::text, advice, "", {at.x, advice_top},
                           {at.x + width, y + px(4)});
  if (searched && !has_suggestions) return y + px(18) - at.y;
  FlowLayout flow({left, y + px(10)}, inner, control_height());
  for (const std::string& term : has_suggestions ? model_.suggestions() : kExamples) {
    const Rect chip = flow.place(term);
    if (context != nullptr && button(*context, "suggestion " + term, chip, ButtonStyle::filled,
                                     "Search for " + term, term, nullptr))
      field_.reset(term);
  }
  return flow.bottom() + px(16) - at.y;
}

void SearchPanel::draw_footer(const Rect& footer) const {
  hairline(canvas(), {footer.min.x + px(1), footer.min.y}, {footer.max.x - px(1), footer.min.y}, ink.line2);
  const float middle = std::round(footer.middle().y), left = footer.min.x;
  draw_key_cap({left + px(36), middle}, "↑");
  draw_key_cap({left + px(60), middle}, "↓");
  text({left + px(68), middle}, Font::regular, 12, ink.text2, "select");
  draw_key_cap({left + px(168), middle}, "Enter");
  text({left + px(176), middle}, Font::regular, 12, ink.text2, "open");
  text(canvas(), {footer.max.x - px(16), middle}, Align::right, Font::regular, 12, ink.text2, status());
}

}  // namespace paxoscope::ui
