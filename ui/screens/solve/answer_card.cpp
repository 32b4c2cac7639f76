#include "ui/screens/solve/answer_card.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/reveal.h"

namespace paxoscope::ui {
namespace {

/// Lays a card's content out from top to bottom. It runs twice, because the card's frame is drawn under the
/// content and needs its height: first it only measures.
class CardContent {
 public:
  CardContent(Context& context, Form& form, const QuestionState& state, size_t index, const Rect& card,
              bool draws)
      : context_(context),
        form_(form),
        state_(state),
        answer_(state.solution().answers[index]),
        index_(index),
        draws_(draws),
        left_(card.min.x + px(phone() ? 14 : 22)),
        right_(card.max.x - px(14)),
        y_(card.min.y + px(phone() ? 6 : 10)) {}

  /// Returns the bottom of the card.
  float lay_out(const DrawnDiagram& drawn, std::string_view run_failure) {
    const bool is_selected = state_.selected() == index_, is_revealed = state_.is_revealed(index_);
    add_heading(is_revealed);
    if (is_selected && answer_.topic == solve::Topic::happened_before)
      add_text("Select events in the diagram to compare them.", ink.text2);
    if (is_selected && answer_.topic == solve::Topic::cut)
      add_text("Select each process's last event to move the cut. Select it again to leave the process out.",
               ink.text2);
    if (is_revealed && is_selected) add_text(answer_.reason, ink.body);
    if (is_revealed) add_order();
    if (is_revealed && is_selected) {
      add_legend();
      add_runs();
      add_text(run_failure, ink.danger);
      add_details(drawn);
    }
    return y_ + px(phone() ? 6 : 10);
  }

  bool toggled = false;
  bool selected = false;

 private:
  void add_heading(bool is_revealed) {
    const float height = px(phone() ? 44 : 36), size = phone() ? 16 : 18;
    const Rect toggle{{right_ - px(phone() ? 77 : 88), y_}, {right_, y_ + height}};
    const bool is_folded = is_revealed && state_.selected() != index_;
    const float why_width = is_folded ? px(48) : 0;
    const float room = toggle.min.x - px(8) - left_ - why_width, top = y_ + (height - px(24)) / 2;
    const float question_width = text_width(Font::semibold, size, answer_.question) + px(14);
    const std::string_view verdict = is_revealed ? std::string_view(answer_.verdict) : "";
    float y = top + wrapped_text(list(), {left_, top}, room, {Font::semibold, size, 24, ink.text},
                                 answer_.question);
    const TextStyle style{Font::semibold, size, 24, tone_colour(answer_.tone)};
    if (question_width + text_width(Font::semibold, size, verdict) + px(2) <= room)
      wrapped_text(list(), {left_ + question_width, top}, room, style, verdict);
    else
      y += wrapped_text(list(), {left_, y}, room, style, verdict);
    const Rect heading{{left_, y_}, {left_ + room + why_width, std::max(toggle.max.y, y + px(4))}};
    y_ = heading.max.y;
    if (!draws_) return;
    if (is_folded)
      text(canvas(), {heading.max.x, toggle.middle().y}, Align::right, Font::regular, 13, ink.accent, "Why?");
    const std::string key = concat("answer ", index_), toggle_key = concat("reveal ", index_);
    if (is_revealed || !answer_.subjects.empty())
      selected = hot_area(context_, key, heading, answer_.question, verdict, SemanticRole::toggle,
                          state_.selected() == index_ ? 1 : 0);
    else
      context_.semantics.add(key, SemanticRole::text, answer_.question, "", heading);
    form_.follow_focus(toggle_key, toggle);
    bool wanted = is_revealed;
    reveal_button(context_, toggle_key, toggle, answer_.question, wanted, phone() ? 14 : 16);
    toggled = wanted != is_revealed;
  }

  void add_details(const DrawnDiagram& drawn) {
    const solve::Evidence& evidence = answer_.evidence;
    const solve::Diagram& diagram = state_.solution().diagram;
    if (!evidence.notes.empty()) add_text(evidence.notes_title, ink.text2, !drawn.has_notes);
    for (size_t row = 0; row < evidence.notes.size(); ++row) {
      const solve::RowNote& note = evidence.notes[row];
      if (note.verdict.empty() && note.detail.empty()) continue;
      add_text(concat(diagram.rows[row].name, ": ", note.verdict,
                      note.verdict.empty() || note.detail.empty() ? "" : " · ", note.detail),
               ink.body, !drawn.has_notes);
    }
    for (size_t i = 0; i < evidence.arrows.size(); ++i) {
      const solve::DiagramArrow& arrow = evidence.arrows[i];
      add_text(concat(i + 1, ". ", name_of(arrow.from), " → ", name_of(arrow.to),
                      arrow.label.empty() ? "" : ": ", arrow.label),
               ink.body, !drawn.has_arrow_labels);
    }
    // The diagram shows the timestamps.
    for (const std::string& detail : answer_.details)
      add_text(detail, ink.text2, answer_.topic != solve::Topic::timestamps);
  }

  [[nodiscard]] std::string name_of(uint32_t item) const {
    const solve::Diagram& diagram = state_.solution().diagram;
    return concat(diagram.rows[diagram.items[item].row].name, " ", diagram.items[item].label);
  }

  /// Text that is not `shown` reaches only screen readers and the text view.
  void add_text(std::string_view words, ImU32 colour, bool shown = true) {
    if (words.empty()) return;
    const float top = y_;
    if (shown)
      y_ += wrapped_text(list(), {left_, y_}, right_ - left_,
                         {Font::regular, phone() ? 14.0f : 15.0f, 22, colour}, words) +
            px(3);
    if (draws_)
      context_.semantics.add(concat("answer ", index_, " text ", ++texts_), SemanticRole::text, words, "",
                             {{left_, top}, {right_, y_}});
  }

  /// Places a box after the previous one, or on a new line.
  Rect flow(Rect& previous, float width, float height, float gap) {
    const bool fits = previous.width() > 0 && previous.max.x + gap + width <= right_;
    const ImVec2 corner = fits ? ImVec2{previous.max.x + gap, previous.min.y} : ImVec2{left_, y_ + px(4)};
    previous = {corner, {std::min(corner.x + std::ceil(width), right_), corner.y + height}};
    y_ = previous.max.y + px(3);
    return previous;
  }

  void add_order() {
    std::string spoken;
    Rect previous;
    for (const uint32_t item : answer_.evidence.order) {
      const std::string name = name_of(item);
      const float arrow = spoken.empty() ? 0 : px(22);
      Rect chip = flow(previous, arrow + text_width(Font::mono, 13, name) + px(16), px(30), 0);
      append_item(spoken, ", then ", name);
      if (!draws_) continue;
      if (arrow > 0)
        text(canvas(), {chip.min.x + arrow / 2, chip.middle().y}, Align::centre, Font::regular, 13, ink.text2,
             "→");
      chip.min.x += arrow;
      draw_item_box(chip, state_.solution().diagram.items[item]);
      elided_text(chip.middle(), Font::mono, 13, ink.text, name, chip.width() - px(8), Align::centre);
    }
    add_text(spoken, 0, false);
  }

  /// Explains the badges that the answer puts on entries or on accepted values.
  void add_legend() {
    constexpr const char* kEntryMarks[] = {"safe", "can still be kept or lost", "cannot be committed"};
    constexpr const char* kAdoptionMarks[] = {"can be adopted", "", "cannot be adopted"};
    constexpr const char* kValueMarks[] = {"no other value can be chosen", "can be chosen",
                                           "cannot be chosen"};
    const char* const* meanings = answer_.topic == solve::Topic::safe_entries    ? kEntryMarks
                                  : answer_.topic == solve::Topic::winners       ? kAdoptionMarks
                                  : answer_.topic == solve::Topic::chosen_values ? kValueMarks
                                                                                 : nullptr;
    const std::vector<solve::ItemMark>& marks = answer_.evidence.marks;
    Rect previous;
    for (const AnswerTone tone : {AnswerTone::yes, AnswerTone::maybe, AnswerTone::no}) {
      const auto has_tone = [&](const solve::ItemMark& mark) { return mark.tone == tone; };
      if (meanings == nullptr || std::none_of(marks.begin(), marks.end(), has_tone)) continue;
      const char* meaning = meanings[static_cast<size_t>(tone)];
      const Rect entry = flow(previous, px(24) + text_width(Font::regular, 14, meaning), px(20), px(20));
      if (!draws_) continue;
      draw_tone_badge({entry.min.x + px(9), entry.middle().y}, 9, tone);
      text({entry.min.x + px(24), entry.middle().y}, Font::regular, 14, ink.text2, meaning);
    }
  }

  void add_runs() {
    Rect previous;
    for (const solve::RunOffer& run : answer_.runs) {
      const std::string label = concat("Show a run: ", run.label);
      const Rect rect =
          flow(previous, text_width(Font::semibold, 13, label) + px(48), px(phone() ? 44 : 34), px(8));
      if (!draws_) continue;
      form_.follow_focus(label, rect);
      if (button(context_, label, rect, ButtonStyle::filled, label, label, icon::play))
        ask(context_, cmd::ShowSolutionRun{run.claim});
    }
  }

  [[nodiscard]] Canvas* list() const { return draws_ ? &canvas() : nullptr; }

  Context& context_;
  Form& form_;
  const QuestionState& state_;
  const solve::Answer& answer_;
  const size_t index_;
  const bool draws_;
  const float left_;
  const float right_;
  float y_;
  int texts_ = 0;
};

}  // namespace

void draw_answer_card(Context& context, Form& form, QuestionState& state, size_t index,
                      const DrawnDiagram& drawn, std::string_view run_failure) {
  const Rect top = form.row(0);
  const Rect card =
      form.row(CardContent(context, form, state, index, top, false).lay_out(drawn, run_failure) - top.min.y);
  form.space(6);
  rounded_rect(canvas(), card, px(8), ink.bg1, ink.line, px(1));
  if (state.selected() == index && (state.is_revealed(index) || !state.selected_answer()->subjects.empty()))
    canvas().AddRectFilled(card.min, {card.min.x + px(4), card.max.y}, ink.accent, px(4),
                           ImDrawFlags_RoundCornersLeft);
  CardContent content(context, form, state, index, card, true);
  content.lay_out(drawn, run_failure);
  if (content.selected) state.select(index);
  if (content.toggled) state.set_revealed(index, !state.is_revealed(index));
  if (content.toggled && state.is_revealed(index)) {
    const solve::Answer& answer = state.solution().answers[index];
    context.semantics.say(concat(answer.verdict, ". ", answer.reason));
  }
  context.animating |= content.selected || content.toggled;
}

}  // namespace paxoscope::ui
