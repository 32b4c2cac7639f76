// What is asked at the present moment, and what each answer means. Which one is right the run alone says.
#include <algorithm>

#include "base/text.h"
#include "scenarios/file/writer.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/field.h"
#include "ui/screens/author/screen.h"

namespace paxoscope::ui {
namespace {

constexpr float kRow = 66, kOption = 58;

DraftAnswer no_answer() { return {"", "", {"none of the others", ""}}; }

/// Leads to the next card, also by Ctrl Enter while something is typed. Returns whether it was pressed.
bool draw_next(Context& context, const Rect& area, size_t number, bool there) {
  const std::string words = concat("Next: step ", number);
  const Rect place{{area.min.x + px(180), area.max.y - px(44)}, {area.max.x - px(24), area.max.y - px(10)}};
  const bool keys = ImGui::GetIO().KeyCtrl && ImGui::IsKeyPressed(ImGui::GetKeyIndex(ImGuiKey_Enter), false);
  const bool pressed = button(context, "next card", place, ButtonStyle::primary, words, concat(words, "  (Ctrl+Enter)"), nullptr, there);
  return there && (pressed || keys);
}

}  // namespace

/// Plays the lesson as it is, if it has changed since the last time.
void AuthorScreen::judge(const Run& run) {
  const DraftCard& card = draft_->cards[*present_];
  std::string all = concat(card.event, " ", draft_->cards.size(), " ", run.journal().size(), " ", run.branches().current());
  for (const DraftAnswer& answer : card.answers) all += concat("|", answer.meaning.claim);
  for (const DraftCard& each : draft_->cards) all += concat("|", each.event, each.title.empty() ? "" : "t");
  if (all == judged_) return;
  judged_ = std::move(all);
  right_ = draft_->right(*present_, run);
}

void AuthorScreen::draw_question(Context& context, const Rect& area, const Run& run) {
  const float left = area.min.x + px(24), right = area.max.x - px(24);
  float y = area.min.y + px(16);
  text({left, y + px(14)}, Font::semibold, 16, ink.text, "Question");
  if (!present_) {
    text({left, y + px(46)}, Font::regular, 13, ink.text2, "Capture a moment to add a question to it.", right - left);
    return;
  }
  DraftCard& card = draft_->cards[*present_];
  if (!card.question.empty() && card.answers.size() > 1) judge(run);
  if (const size_t next = *present_ + 1; next < draft_->cards.size()) {
    // What is asked needs its one answer first.
    const bool there = (card.question.empty() || right_.size() == 1) && Draft::comes(draft_->cards[next], run);
    if (draw_next(context, area, next + 1, there)) ask(context, cmd::SeekEvent{draft_->cards[next].event});
  }
  text(canvas(), {right, y + px(14)}, Align::right, Font::regular, 12, count_draft_words(card.question) > kMostDraftQuestionWords ? ink.danger : ink.text2,
       concat(count_draft_words(card.question), " of ", kMostDraftQuestionWords, " words"));
  y += px(34);
  const Rect box{{left, y}, {right, y + px(40)}};
  rounded_rect(canvas(), box, px(6), ink.bg0, ink.line2, px(1));
  text_field(context, concat("question ", card.event), {{box.min.x + px(8), box.min.y + px(4)}, box.max}, "Question", card.question,
             {Font::semibold, 14, "What will happen next?"});
  y = box.max.y + px(10);
  if (card.question.empty()) {
    text({left, y + px(12)}, Font::regular, 13, ink.text2, "Leave this empty if the step has no question.", right - left);
    return;
  }
  while (card.answers.size() < 2) card.answers.push_back(no_answer());
  text({left, y + px(10)}, Font::regular, 12, ink.text2, "Answers");
  text(canvas(), {right, y + px(10)}, Align::right, Font::regular, 12, ink.text2, "Result in this run");
  y += px(24);
  const float room = area.max.y - px(64) - y;
  const float pitch = std::min(px(kRow), room / static_cast<float>(card.answers.size()));
  for (size_t i = 0; i < card.answers.size(); ++i, y += pitch)
    draw_answer(context, {{left, y}, {right, y + pitch - px(kRow - kOption)}}, i);
  const bool last = *present_ + 1 == draft_->cards.size();
  const std::string note = last                  ? "Answers are checked at the next moment you capture."
                           : right_.size() == 1  ? "Students can answer, or skip to see what happens."
                           : right_.empty()      ? "No answer is correct. Choose a condition for each answer."
                                                 : "More than one answer is correct.";
  const bool fault = !last && right_.size() != 1;
  text({left, area.max.y - px(58)}, Font::regular, 12, fault ? ink.danger : ink.text2, note, right - left);
  context.semantics.add("question note", SemanticRole::text, note, "", {left, area.max.y - px(66)}, {right, area.max.y - px(50)});
  const Rect more{{left, area.max.y - px(44)}, {left + px(148), area.max.y - px(10)}};
  if (button(context, "another answer", more, ButtonStyle::outline, "Add an answer", "Add an answer", icon::plus, card.answers.size() < kMaxAnswers))
    card.answers.push_back(no_answer());
}

void AuthorScreen::draw_answer(Context& context, const Rect& row, size_t number) {
  DraftCard& card = draft_->cards[*present_];
  DraftAnswer& answer = card.answers[number];
  const bool known = *present_ + 1 < draft_->cards.size();
  const bool right = known && std::find(right_.begin(), right_.end(), number) != right_.end();
  rounded_rect(canvas(), row, px(8), right ? mix(ink.bg1, ink.ok, 0.15f) : ink.bg2, right ? ink.ok : 0, px(2));
  const float middle = row.middle().y, half = std::min(px(16), row.height() / 2 - px(4));
  const ImVec2 box{row.min.x + px(26), middle};
  rounded_rect(canvas(), {box.x - half, box.y - half}, {box.x + half, box.y + half}, px(6), ink.bg0, 0, 0);
  text(canvas(), box, Align::centre, Font::semibold, 14, ink.text, concat(number + 1));
  const float left = row.min.x + px(50), end = row.max.x - px(96);
  text_field(context, concat("answer ", card.event, " ", number), {{left, row.min.y + px(2)}, {end, row.min.y + px(30)}}, concat("Answer ", number + 1),
             answer.words, {Font::semibold, 14, "Answer text", 40});
  const Rect means{{left + px(2), row.max.y - px(26)}, {end, row.max.y - px(4)}};
  if (hovered(means)) canvas().AddRectFilled(means.min, means.max, ink.bg3, px(4));
  const float used = text({left + px(4), means.middle().y}, Font::regular, 12, ink.text2, concat("Correct if: ", answer.meaning.words), end - left - px(20));
  text(canvas(), {left + px(14) + used, means.middle().y}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
  if (hot_area(context, concat("meaning ", number), means, concat("Condition for answer ", number + 1), answer.meaning.words, SemanticRole::button, 0, 4))
    menu_ = Menu{number, {means.min.x, means.max.y}};
  const char* verdict = !known ? "" : right ? "correct" : "wrong";
  text(canvas(), {row.max.x - px(60), middle}, Align::right, right ? Font::semibold : Font::regular, 12, right ? ink.text : ink.text2, verdict);
  context.semantics.add(concat("verdict ", number), SemanticRole::text, concat("Answer ", number + 1, " is ", *verdict == 0 ? "not checked yet" : verdict), "",
                        {row.max.x - px(92), row.min.y}, {row.max.x - px(40), row.max.y});
  if (right) quorum_mark(canvas(), {row.max.x - px(46), middle}, 8, true);
  const Rect remove{{row.max.x - px(34), middle - px(14)}, {row.max.x - px(6), middle + px(14)}};
  if (card.answers.size() > 2 && button(context, concat("drop answer ", number), remove, ButtonStyle::plain, concat("Remove answer ", number + 1), "", icon::times))
    card.answers.erase(card.answers.begin() + static_cast<std::ptrdiff_t>(number));
}

/// The list from which an answer gets its meaning.
void AuthorScreen::draw_meanings(Context& context, const Rect& view) {
  if (!menu_) return;
  if (!present_ || menu_->answer >= draft_->cards[*present_].answers.size()) return menu_.reset();
  const std::vector<Meaning> all = draft_->meanings(*present_);
  Meaning& meaning = draft_->cards[*present_].answers[menu_->answer].meaning;
  std::vector<MenuEntry> entries;
  for (const Meaning& one : all) {
    MenuEntry& entry = entries.emplace_back();
    entry.label = one.words;
    entry.checked = one == meaning;
  }
  const int chosen = popup_menu(context, "meaning", menu_->at, view, "This answer is correct if", entries, 220);
  if (chosen == kMenuOpen) return;
  if (chosen >= 0) meaning = all[static_cast<size_t>(chosen)];
  menu_.reset();
}

}  // namespace paxoscope::ui
