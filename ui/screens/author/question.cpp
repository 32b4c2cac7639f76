// The question of the present step. The author marks the correct answer, or gives conditions that the run
// checks.
#include <algorithm>

#include "base/text.h"
#include "engine/file/writer.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/field.h"
#include "ui/screens/author/screen.h"
#include "ui/screens/player/side_names.h"

namespace paxoscope::ui {
namespace {

constexpr float kRow = 66, kMarkedRow = 52, kRowGap = 8;

DraftAnswer no_answer() {
  return {"", "", {"none of the others", ""}};
}

}  // namespace

/// Plays the lesson as it is, if it has changed since the last time.
void AuthorScreen::judge(const Run& run) {
  const DraftCard& card = draft_->cards[*present_];
  std::string all =
      concat(card.event, " ", draft_->cards.size(), " ", run.journal().size(), " ", run.branches().current());
  for (const DraftAnswer& answer : card.answers) all += concat("|", answer.meaning.claim);
  for (const DraftCard& each : draft_->cards) all += concat("|", each.event, each.title.empty() ? "" : "t");
  if (all == judged_) return;
  judged_ = std::move(all);
  right_ = draft_->right(*present_, run);
}

void AuthorScreen::draw_prediction(Context& context, const Rect& row, const Run& run) {
  if (!tells_story(run.scenario())) return;
  const std::pair moment{run.event(), run.state_hash()};
  if (std::exchange(predicted_, moment) != moment)
    prediction_ = predict_afresh(run, run.beside() != nullptr ? names_of_sides(run) : SideNames());
  if (!prediction_) return;
  text({row.min.x, row.max.y + px(18)}, Font::regular, 13, ink.text2, prediction_->question, row.width());
  if (!button(context, "predict", row, ButtonStyle::outline, "Ask the class",
              "Ask the class what happens next", icon::hand))
    return;
  DraftCard& card = draft_->cards[*present_];
  card.question = prediction_->question;
  card.marks_answer = true;
  card.answers.clear();
  for (const Prediction::Option& option : prediction_->options)
    card.answers.push_back(
        {option.words, "", no_answer().meaning, card.answers.size() == prediction_->right});
}

void AuthorScreen::draw_question(Context& context, const Rect& area, const Run& run) {
  const float left = area.min.x + px(24), right = area.max.x - px(24);
  float y = area.min.y + px(16);
  text({left, y + px(14)}, Font::semibold, 16, ink.text, "Question");
  if (!present_) {
    text({left, y + px(46)}, Font::regular, 13, ink.text2, "Add a step first. Any step can ask a question.",
         right - left);
    return;
  }
  DraftCard& card = draft_->cards[*present_];
  const bool control = shortcut_held(), last = *present_ + 1 == draft_->cards.size();
  // Unlike key_pressed(), this works while something is typed.
  if (control &&
      (ImGui::IsKeyPressed(ImGuiKey_Enter, false) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false)) &&
      !last && Draft::comes(draft_->cards[*present_ + 1], run))
    ask(context, cmd::SeekEvent{draft_->cards[*present_ + 1].event});
  text(canvas(), {right, y + px(14)}, Align::right, Font::regular, 12,
       count_draft_words(card.question) > kMostDraftQuestionWords ? ink.danger : ink.text2,
       concat(count_draft_words(card.question), " of ", kMostDraftQuestionWords, " words"));
  y += px(34);
  const Rect box{{left, y}, {right, y + px(40)}};
  rounded_rect(canvas(), box, px(6), ink.bg0, ink.line2, px(1));
  const bool entered =
      text_field(context, concat("question ", card.event), {{box.min.x + px(8), box.min.y + px(6)}, box.max},
                 "Question", card.question,
                 {.hint = "Type a question (optional)", .takes_focus = focused_now_ == CardField::question});
  y = box.max.y + px(10);
  if (card.question.empty()) {
    text({left, y + px(12)}, Font::regular, 13, ink.text2, "Its answers appear here as you type.",
         right - left);
    return draw_prediction(context, {{left, y + px(36)}, {right, y + px(70)}}, run);
  }
  if (card.answers.empty()) card.marks_answer = true;
  while (card.answers.size() < 2) card.answers.push_back(no_answer());
  if (!card.marks_answer) judge(run);
  text({left, y + px(10)}, Font::regular, 12, ink.text2, "Answers");
  if (!card.marks_answer)
    text(canvas(), {right, y + px(10)}, Align::right, Font::regular, 12, ink.text2, "Result in this run");
  y += px(24);
  const float room = area.max.y - px(64) - y;
  const float pitch =
      std::min(px(card.marks_answer ? kMarkedRow : kRow), room / static_cast<float>(card.answers.size()));
  for (size_t i = 0; i < card.answers.size(); ++i, y += pitch)
    draw_answer(context, {{left, y}, {right, y + pitch - px(kRowGap)}}, i);
  if (entered && !control) focus(CardField::answer);
  const bool marked = std::any_of(card.answers.begin(), card.answers.end(),
                                  [](const DraftAnswer& answer) { return answer.marked; });
  const char* ready = "Students can answer, or skip to see what happens.";
  const char* note = card.marks_answer    ? marked ? ready : "Mark the correct answer."
                     : last               ? "The run checks the answers at the next step that you add."
                     : right_.size() == 1 ? ready
                     : right_.empty()     ? "No answer is correct. Choose a condition for each answer."
                                          : "More than one answer is correct.";
  const bool fault = !card.marks_answer && !last && right_.size() != 1;
  text({left, area.max.y - px(58)}, Font::regular, 12, fault ? ink.danger : ink.text2, note, right - left);
  context.semantics.add("question note", SemanticRole::text, note, "", {left, area.max.y - px(66)},
                        {right, area.max.y - px(50)});
  const Rect more{{left, area.max.y - px(44)}, {left + px(140), area.max.y - px(10)}};
  if (button(context, "another answer", more, ButtonStyle::outline, "Add an answer", "Add an answer",
             icon::plus, card.answers.size() < kMaxAnswers)) {
    card.answers.push_back(no_answer());
    focus(CardField::answer, card.answers.size() - 1);
  }
  if (card.answers.size() < kMaxAnswers) context.semantics.mark_starts_typing();
  constexpr char kRunDecides[] = "Let the run decide";
  if (checkbox(context, "run decides",
               {{right - checkbox_width(kRunDecides), more.min.y}, {right, more.max.y}}, kRunDecides,
               !card.marks_answer)) {
    card.marks_answer = !card.marks_answer;
    judged_.clear();
  }
}

void AuthorScreen::draw_answer(Context& context, const Rect& row, size_t number) {
  DraftCard& card = draft_->cards[*present_];
  DraftAnswer& answer = card.answers[number];
  const bool known = *present_ + 1 < draft_->cards.size();
  const bool right = card.marks_answer
                         ? answer.marked
                         : known && std::find(right_.begin(), right_.end(), number) != right_.end();
  rounded_rect(canvas(), row, px(8), right ? mix(ink.bg1, ink.ok, 0.15f) : ink.bg2, right ? ink.ok : 0,
               px(2));
  const float middle = row.middle().y, half = std::min(px(16), row.height() / 2 - px(2));
  const ImVec2 box{row.min.x + px(26), middle};
  rounded_rect(canvas(), {box.x - half, box.y - half}, {box.x + half, box.y + half}, px(6), ink.bg0, 0, 0);
  text(canvas(), box, Align::centre, Font::semibold, 14, ink.text, concat(number + 1));
  const bool removable = card.answers.size() > 2;
  const float mark_right = row.max.x - px(removable ? 36 : 8);
  const Rect mark{{mark_right - px(116), middle - half}, {mark_right, middle + half}};
  const float top = card.marks_answer ? middle - px(13) : row.min.y + px(2);
  const Rect field{{row.min.x + px(50), top},
                   {card.marks_answer ? mark.min.x - px(4) : row.max.x - px(96), top + px(28)}};
  const bool entered = text_field(
      context, concat("answer ", card.event, " ", number), field, concat("Answer ", number + 1), answer.words,
      {.hint = "Type an answer",
       .most_bytes = 40,
       .takes_focus = focused_now_ == CardField::answer && answer_to_focus_ == number});
  if (entered && !shortcut_held() && number + 1 < card.answers.size()) {
    focus(CardField::answer, number + 1);
    focused_now_ = CardField::none;
  }
  if (!card.marks_answer) {
    draw_condition(context, row, number, right);
  } else {
    if (right)
      quorum_mark(canvas(), {mark.min.x + px(30), middle}, 8, true);
    else
      rounded_rect(canvas(), mark, px(6), hovered(mark) ? ink.bg3 : ink.bg1, ink.line2, px(1));
    text(canvas(), {mark.middle().x + px(right ? 10 : 0), middle}, Align::centre,
         right ? Font::semibold : Font::regular, 13, ink.text, right ? "Correct" : "Mark as correct");
    if (hot_area(context, concat("mark ", number), mark, concat("Mark as correct: answer ", number + 1), "",
                 SemanticRole::toggle, right))
      for (DraftAnswer& each : card.answers) each.marked = &each == &answer;
  }
  const Rect remove{{row.max.x - px(34), middle - px(14)}, {row.max.x - px(6), middle + px(14)}};
  if (removable && button(context, concat("drop answer ", number), remove, ButtonStyle::plain,
                          concat("Remove answer ", number + 1), "", icon::times))
    card.answers.erase(card.answers.begin() + static_cast<std::ptrdiff_t>(number));
}

void AuthorScreen::draw_condition(Context& context, const Rect& row, size_t number, bool right) {
  const Meaning& meaning = draft_->cards[*present_].answers[number].meaning;
  const float left = row.min.x + px(50), end = row.max.x - px(96), middle = row.middle().y;
  const Rect means{{left + px(2), row.max.y - px(26)}, {end, row.max.y - px(4)}};
  if (hovered(means)) canvas().AddRectFilled(means.min, means.max, ink.bg3, px(4));
  const float used = text({left + px(4), means.middle().y}, Font::regular, 12, ink.text2,
                          concat("Correct if: ", meaning.words), end - left - px(20));
  text(canvas(), {left + px(14) + used, means.middle().y}, Align::centre, Font::icon, 11, ink.text2,
       icon::chevron_down);
  if (hot_area(context, concat("meaning ", number), means, concat("Condition for answer ", number + 1),
               meaning.words, SemanticRole::button, 0, 4))
    menu_ = Menu{number, {means.min.x, means.max.y}};
  const char* verdict = *present_ + 1 == draft_->cards.size() ? "" : right ? "correct" : "wrong";
  text(canvas(), {row.max.x - px(60), middle}, Align::right, right ? Font::semibold : Font::regular, 12,
       right ? ink.text : ink.text2, verdict);
  context.semantics.add(concat("verdict ", number), SemanticRole::text,
                        concat("Answer ", number + 1, " is ", *verdict == 0 ? "not checked yet" : verdict),
                        "", {row.max.x - px(92), row.min.y}, {row.max.x - px(40), row.max.y});
  if (right) quorum_mark(canvas(), {row.max.x - px(46), middle}, 8, true);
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
  const int chosen =
      popup_menu(context, "meaning", menu_->at, view, "This answer is correct if", entries, 220);
  if (chosen == kMenuOpen) return;
  if (chosen >= 0) meaning = all[static_cast<size_t>(chosen)];
  menu_.reset();
}

}  // namespace paxoscope::ui
