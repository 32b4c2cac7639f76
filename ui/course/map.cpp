#include "ui/course/map.h"

#include <cmath>

#include "base/text.h"
#include "protocols.h"
#include "ui/app/topbar.h"
#include "ui/exam/parts.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kCardHead = 60, kCardFoot = 12, kGap = 16;
constexpr size_t kFewRows = 5;  ///< of a topic's experiments, before somebody wants all
constexpr const char* kFilters[] = {"All", "Raft", "Paxos", "OmniPaxos", "Register", "Practice", "Not done"};
constexpr size_t kNotDone = std::size(kFilters) - 1, kPractice = kNotDone - 1;
constexpr char kPracticeWords[] = "practice practise exams quiz questions without end tests exercises";  ///< what people search for

float row_height() { return px(phone() ? 44 : 28); }

/// "Raft" of "Raft + PreVote", "Paxos" of "Multi-Paxos"
std::string family_of(const BuiltinScenario& entry) {
  const std::string name = protocol_name(entry.protocol);
  const size_t begin = name.find('-') + 1;  // 0: there is none
  return name.substr(begin, name.find(" + ") - begin);
}

char lowered(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool contains_words(std::string_view text, std::string_view words) {
  return std::search(text.begin(), text.end(), words.begin(), words.end(),
                     [](char a, char b) { return lowered(a) == lowered(b); }) != text.end();
}

void choose(Context& context, const char* id, size_t step = 0) {
  context.commands.push_back({.kind = Command::Kind::load_scenario, .number = step, .text = id});
}

void draw_mark(ImVec2 centre, bool done, bool left) {
  if (done) {
    canvas().AddCircleFilled(centre, px(8), with_alpha(ink.ok, 0.25f));
    text(canvas(), centre, Align::centre, Font::icon, 10, ink.ok, icon::check);
  } else if (left) {
    canvas().AddCircleFilled(centre, px(8), ink.accent);
    text(canvas(), {centre.x + px(1), centre.y}, Align::centre, Font::icon, 9, ink.on_accent, icon::play);
  } else {
    canvas().AddCircle(centre, px(7.5f), ink.line2, 0, px(1));
  }
}

}  // namespace

CourseMap::CourseMap() { entries_ = builtin_scenarios(&count_); }

/// Titles, tracks, protocols, and the rules that a run is about.
bool CourseMap::fits(const BuiltinScenario& entry, const Progress& progress) const {
  if (filter_ == kNotDone && (entry.minutes == 0 || progress.has(entry.id))) return false;
  if (filter_ != 0 && filter_ != kNotDone && family_of(entry) != kFilters[filter_]) return false;
  const std::string_view words = search_.data();
  return words.empty() || contains_words(concat(entry.title, " ", entry.topic, " ", protocol_name(entry.protocol), " ", entry.rules), words);
}

std::vector<CourseMap::Card> CourseMap::cards(bool lessons, const Progress& progress) const {
  std::vector<Card> cards;
  for (size_t i = 0; i < count_; ++i) {
    const BuiltinScenario& entry = entries_[i];
    if ((entry.minutes != 0) != lessons || entry.id == std::string_view(kEmptyLab) || !fits(entry, progress)) continue;
    auto card = std::find_if(cards.begin(), cards.end(), [&](const Card& one) { return one.topic == entry.topic; });
    if (card == cards.end()) card = cards.insert(cards.end(), {entry.topic, lessons, {}});
    card->entries.push_back(&entry);
  }
  return cards;
}

bool CourseMap::draw(Context& context, const Rect& view, Progress& progress, uint32_t today) {
  canvas().AddRectFilled(view.min, view.max, ink.bg0);
  const Rect bar{view.min, {view.max.x, view.min.y + px(phone() ? 56 : 48)}};
  const float margin = px(phone() ? 16 : 24), width = view.width() - 2 * margin;
  scroll_.begin(context, {{view.min.x, bar.max.y}, view.max});
  const float left = view.min.x + margin, top = scroll_.top();
  float y = top + px(kGap);
  y += draw_head(context, {{left, y}, {left + width, y}}, progress) + px(kGap);
  const std::vector<uint32_t> due = progress.due(today);
  if (!due.empty()) y += draw_due(context, {left, y}, width, {{view.min.x, bar.max.y}, view.max}, due) + px(kGap);
  const size_t many = view.width() >= px(1200) ? 4 : view.width() >= px(720) ? 2 : 1;
  const std::vector<Card> lessons = cards(true, progress), experiments = cards(false, progress);
  y = draw_cards(context, {left, width, px(kGap), many}, y, lessons, progress);
  if (search_[0] == 0 && filter_ != kPractice) {
    const float height = empty_lab_.height(width);
    empty_lab_.draw(context, {{left, y}, {left + width, y + height}}, scroll_);
    y += height + px(kGap);
  }
  const bool practice = filter_ == kPractice || contains_words(kPracticeWords, search_.data());
  if (practice) y += draw_exam_offers(context, {left, y}, width, {{view.min.x, bar.max.y}, view.max}) + px(kGap);
  if (!experiments.empty()) {
    size_t runs = 0;
    for (const Card& card : experiments) runs += card.entries.size();
    const float words = text({left, y + px(16)}, Font::semibold, 16, ink.text, "Experiments");
    text({left + words + px(12), y + px(16)}, Font::regular, 13, ink.text2,
         concat(runs, runs == 1 ? " run" : " runs", " to change and break in the lab"), width - words - px(12));
    y = draw_cards(context, {left, width, px(kGap), many == 4 ? 3 : many}, y + px(36), experiments, progress);
  }
  if (lessons.empty() && experiments.empty() && !practice)
    text({left, y + px(20)}, Font::regular, 14, ink.text2, "Nothing here speaks of that.");
  scroll_.end(y - top);
  scroll_.take_page_keys(context);
  return draw_bar(context, bar, progress) || key_pressed(ImGuiKey_Escape);
}

/// How much is done; it can be taken to another device, and cleared.
bool CourseMap::draw_bar(Context& context, const Rect& bar, Progress& progress) {
  canvas().AddRectFilled(bar.min, bar.max, ink.bg1);
  hairline(canvas(), {bar.min.x, bar.max.y - px(1)}, {bar.max.x, bar.max.y - px(1)}, ink.line);
  const float middle = std::round(bar.middle().y), half = px(phone() ? 22 : 16);
  draw_logo({bar.min.x + px(28), middle});
  text({bar.min.x + px(52), middle}, Font::semibold, 16, ink.text, "All lessons");
  float right = bar.max.x - px(16);
  const auto press = [&](const char* key, const char* label, const char* word, const char* shape) {
    const bool wide = bar.width() >= px(900) && *word != 0;
    const Rect rect{{right - (wide ? text_width(Font::semibold, 13, word) + px(44) : 2 * half), middle - half}, {right, middle + half}};
    right = rect.min.x - px(8);
    return button(context, key, rect, ButtonStyle::outline, label, wide ? word : "", shape);
  };
  const bool close = press("close course", "Close the map", "", icon::times);
  size_t lessons = 0, done = 0;
  for (size_t i = 0; i < count_; ++i) lessons += entries_[i].minutes != 0, done += entries_[i].minutes != 0 && progress.has(entries_[i].id);
  if (progress == Progress()) return close;
  if (clears_ ? press("clear progress", "Really clear your progress", "Really clear", icon::bin)
              : press("clear progress", "Clear your progress", "Clear", icon::bin)) {
    if (clears_) progress = {};
    clears_ = !clears_;
  }
  if (press("take progress", "Take your progress to another device", "Take it along", icon::share))
    context.commands.push_back({.kind = Command::Kind::share, .text = "progress"});
  const std::string count = concat(done, " of ", lessons, " lessons done");
  if (text_width(Font::regular, 13, count) + px(180) < right - bar.min.x)
    text(canvas(), {right - px(8), middle}, Align::right, Font::regular, 13, ink.text2, count);
  context.semantics.add("course done", SemanticRole::text, count, "", {right - px(8), bar.min.y}, {right, bar.max.y});
  return close;
}

/// Where a person was, beside the search; below it where there is no room. Returns the height.
float CourseMap::draw_head(Context& context, const Rect& row, const Progress& progress) {
  const bool beside = row.width() >= px(960);
  const float side = beside ? px(536) : row.width(), card = px(88);
  const Rect onward{row.min, {beside ? row.max.x - side - px(kGap) : row.max.x, row.min.y + card}};
  draw_onward(context, onward, progress);
  const ImVec2 at{row.max.x - side, beside ? row.min.y : onward.max.y + px(kGap)};
  draw_search(context, {at, {row.max.x, at.y + px(phone() ? 44 : 40)}});
  const float filters = draw_filters(context, {at.x, at.y + px(phone() ? 52 : 52)}, row.max.x);
  return std::max(onward.max.y, filters) - row.min.y;
}

/// The lesson that was left, or the first that is not done.
void CourseMap::draw_onward(Context& context, const Rect& card, const Progress& progress) {
  const BuiltinScenario* lesson = nullptr;
  for (size_t i = 0; i < count_; ++i) {
    if (entries_[i].minutes == 0) continue;
    if (progress.left == entries_[i].id) lesson = &entries_[i];
    if (lesson == nullptr && progress.left.empty() && !progress.has(entries_[i].id)) lesson = &entries_[i];
  }
  if (lesson == nullptr) return;
  const bool left = progress.left == lesson->id;
  rounded_rect(canvas(), card, px(8), ink.bg2, 0, 0);
  canvas().AddRectFilled(card.min, {card.min.x + px(3), card.max.y}, ink.accent, px(2));
  const float x = card.min.x + px(24), room = card.width() - px(180);
  text({x, card.min.y + px(20)}, Font::regular, 13, ink.text2, left ? "Continue where you were" : "Next");
  text({x, card.min.y + px(44)}, Font::semibold, 18, ink.text, lesson->title, room);
  const std::string more = left ? concat("step ", progress.step + 1, " of ", progress.steps) : concat(lesson->minutes, " minutes");
  text({x, card.min.y + px(68)}, Font::regular, 13, ink.text2, concat(lesson->topic, " \xc2\xb7 ", more), room);
  const float middle = card.middle().y, half = px(phone() ? 22 : 20);
  const Rect press{{card.max.x - px(132), middle - half}, {card.max.x - px(16), middle + half}};
  const std::string word = left ? "Continue" : "Begin";
  if (button(context, "onward", press, ButtonStyle::primary, concat(word, ": ", lesson->title), word, nullptr))
    choose(context, lesson->id, left ? progress.step : 0);
}

void CourseMap::draw_search(Context& context, const Rect& box) {
  const Rect seen = scroll_.clipped(box);
  if (seen.height() < box.height()) return;
  rounded_rect(canvas(), box, px(6), ink.bg0, ink.line2, px(1));
  ImGui::SetNextWindowPos({box.min.x + px(8), box.min.y + px(2)});
  ImGui::SetNextWindowSize({box.width() - px(16), box.height() - px(4)});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, px(2)});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 0);
  ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 0);
  constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize | ImGuiWindowFlags_NoMove |
                                      ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoNav |
                                      ImGuiWindowFlags_NoBackground;
  if (ImGui::Begin("##search", nullptr, kFlags)) {
    ImGui::PushFont(font(Font::regular, 13));
    ImGui::SetNextItemWidth(-1);
    if (context.semantics.add("course search", SemanticRole::text, "Search", search_.data(), box)) ImGui::SetKeyboardFocusHere();
    ImGui::InputTextWithHint("##words", "Search lessons, experiments, rules", search_.data(), search_.size());
    ImGui::PopFont();
  }
  ImGui::End();
  ImGui::PopStyleVar(3);
}

/// Returns where they end.
float CourseMap::draw_filters(Context& context, ImVec2 at, float right) {
  const float height = px(phone() ? 44 : 32);
  float x = at.x;
  for (size_t i = 0; i < std::size(kFilters); ++i) {
    const float width = text_width(Font::semibold, 13, kFilters[i]) + px(24);
    if (x + width > right && x > at.x) x = at.x, at.y += height + px(8);
    const Rect chip = scroll_.clipped({{x, at.y}, {x + width, at.y + height}});
    if (chip.height() > 0 && button(context, concat("filter ", kFilters[i]), chip, ButtonStyle::outline, concat("Show: ", kFilters[i]),
                                    kFilters[i], nullptr, true, i == filter_))
      filter_ = i;
    x += width + px(8);
  }
  return at.y + height;
}

size_t CourseMap::shown_of(const Card& card) const {
  const bool all = card.lessons || search_[0] != 0 || card.entries.size() <= kFewRows + 1 ||
                   std::find(opened_.begin(), opened_.end(), card.topic) != opened_.end();
  return all ? card.entries.size() : kFewRows;
}

float CourseMap::card_height(const Card& card) const {
  const size_t shown = shown_of(card);
  const size_t rows = shown + (shown < card.entries.size() ? 1 : 0);
  return px(card.lessons ? kCardHead : 44) + static_cast<float>(rows) * row_height() + px(kCardFoot);
}

/// Cards of one row are equally high. Returns where they end.
float CourseMap::draw_cards(Context& context, const Column& columns, float top, const std::vector<Card>& cards, const Progress& progress) {
  const float width = std::floor((columns.width - columns.gap * static_cast<float>(columns.count - 1)) / static_cast<float>(columns.count));
  for (size_t first = 0; first < cards.size(); first += columns.count) {
    const size_t end = std::min(first + columns.count, cards.size());
    float height = 0;
    for (size_t i = first; i < end; ++i) height = std::max(height, card_height(cards[i]));
    for (size_t i = first; i < end; ++i) {
      const float x = columns.left + static_cast<float>(i - first) * (width + columns.gap);
      draw_card(context, {{x, top}, {x + width, top + height}}, cards[i], progress);
    }
    top += height + columns.gap;
  }
  return top;
}

void CourseMap::draw_card(Context& context, const Rect& place, const Card& card, const Progress& progress) {
  rounded_rect(canvas(), place, px(8), ink.bg1, ink.line, px(1));
  size_t done = 0, minutes = 0;
  for (const BuiltinScenario* entry : card.entries) done += progress.has(entry->id) ? 1 : 0, minutes += entry->minutes;
  const std::string count = card.lessons ? concat(done, " of ", card.entries.size()) : std::to_string(card.entries.size());
  const float x = place.min.x + px(16), right = place.max.x - px(16);
  text({x, place.min.y + px(24)}, Font::semibold, 16, ink.text, card.topic, right - x - px(64));
  text(canvas(), {right, place.min.y + px(24)}, Align::right, Font::mono, 12, ink.text2, count);
  if (card.lessons) text({x, place.min.y + px(45)}, Font::regular, 12, ink.text2, concat(minutes, " minutes"));
  float y = place.min.y + px(card.lessons ? kCardHead : 44);
  const size_t shown = shown_of(card);
  for (size_t i = 0; i < shown; ++i, y += row_height())
    draw_row(context, {{place.min.x + px(6), y}, {place.max.x - px(6), y + row_height()}}, *card.entries[i], progress);
  if (shown == card.entries.size()) return;
  const Rect more = scroll_.clipped({{place.min.x + px(6), y}, {place.max.x - px(6), y + row_height()}});
  const std::string words = concat(card.entries.size() - shown, " more");
  text({x, y + row_height() / 2}, Font::regular, 13, ink.accent, words);
  if (hot_area(context, concat("more ", card.topic), more, concat(words, " about ", card.topic), "")) opened_.push_back(card.topic);
}

void CourseMap::draw_row(Context& context, const Rect& row, const BuiltinScenario& entry, const Progress& progress) {
  const Rect seen = scroll_.clipped(row);
  const bool lesson = entry.minutes != 0, left = progress.left == entry.id;
  if (left || (seen.height() > 0 && hovered(seen))) canvas().AddRectFilled(row.min, row.max, left ? mix(ink.bg2, ink.accent, 0.15f) : ink.bg2, px(4));
  const float middle = std::round(row.middle().y);
  float x = row.min.x + px(10), right = row.max.x - px(10);
  if (lesson) {
    draw_mark({x + px(8), middle}, progress.has(entry.id), left);
    x += px(28);
    text(canvas(), {right, middle}, Align::right, Font::regular, 12, ink.text2, concat(entry.minutes, " min"));
    right -= px(48);
  }
  const std::string protocol = family_of(entry);
  const float name = text_width(Font::regular, 12, protocol);
  text(canvas(), {right, middle}, Align::right, Font::regular, 12, ink.text2, protocol);
  text({x, middle}, left ? Font::semibold : Font::regular, 13, ink.text, entry.title, right - name - px(12) - x);
  const std::string more = lesson ? concat(entry.minutes, " minutes, ", protocol, progress.has(entry.id) ? ", done" : "") : protocol;
  if (hot_area(context, concat("course ", entry.id), seen, entry.title, more, SemanticRole::button, 0, 4)) choose(context, entry.id);
}

}  // namespace paxoscope::ui
