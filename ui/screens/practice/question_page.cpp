#include "ui/screens/practice/question_page.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "exam/kind_numbers.h"
#include "exam/new_views.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/lesson_link.h"
#include "ui/screens/practice/timeline_picture.h"
#include "ui/screens/practice/view_change_table.h"

namespace paxoscope::ui {
namespace {

/// These questions are about who can reach whom, so they show the cluster and no table of logs.
bool is_about_sets(const exam::Question& question) {
  const uint32_t kind = question.kind;
  return kind == exam::kQuorumSizesKind || kind == exam::kPartitionsKind ||
         kind == exam::kBallotElectionsKind || kind == exam::kTwoGeneralsKind ||
         kind == exam::kTerminationKind || kind == exam::kJointConsensusKind;
}
/// These questions state PBFT's votes in their text, so they need no table of logs.
bool is_about_votes(const exam::Question& question) {
  return question.kind == exam::kByzantineQuorumsKind || question.kind == exam::kCertificatesKind;
}

/// How a column's height is shared while a proof is shown.
struct ProofColumn {
  float outcome = 0;
  float options = 0;  ///< 0 if there is no room for them. The heading states the answer anyway.
};

/// `picture` is the least height of the question's picture, or 0 if that stands beside the column.
ProofColumn share_proof_column(float width, float height, float picture, const OutcomeHeights& outcome,
                               const std::vector<exam::Option>& options) {
  const float pitch = px(sizes_of(LessonForm::small).option_pitch), room = height - picture;
  const float in_one_column = pitch * 0.8f * static_cast<float>(options.size());
  // Two options share a row only if each then needs at most two lines.
  const bool can_pair = std::all_of(options.begin(), options.end(), [&](const exam::Option& option) {
    return text_width(Font::semibold, 14, option.words) <= width * 0.6f;
  });
  const float in_pairs =
      can_pair ? pitch * 0.8f * std::ceil(static_cast<float>(options.size()) / 2) : in_one_column;
  if (room - outcome.least < in_pairs) return {std::max(outcome.least, std::min(outcome.wanted, room)), 0};
  const float for_options = room - outcome.least >= in_one_column ? in_one_column : in_pairs;
  const float for_outcome = std::min(outcome.wanted, room - for_options);
  return {for_outcome, picture > 0 ? for_options : room - for_outcome};
}

}  // namespace

QuestionPage::QuestionPage(Context& context, const PosedQuestion& posed, const QuestionPlayer& player,
                           bool open, LessonForm form)
    : context_(context),
      posed_(posed),
      question_(posed.question),
      player_(player),
      sheet_{posed.question, posed.ticked, open},
      form_(form),
      is_wide_(form == LessonForm::wide || form == LessonForm::low),
      has_history_(question_.kind == exam::kHistoriesKind || question_.kind == exam::kConsistencyModelsKind),
      has_table_(!has_history_ && !is_about_sets(question_) && !is_about_votes(question_) &&
                 !exam::has_timeline_picture(question_)) {}

QuestionPage::Pressed QuestionPage::draw(const Rect& view, float foot_top) {
  const bool open = sheet_.open, has_legend = is_wide_ || (has_table_ && open);
  const LessonForm text_form = is_wide_ ? LessonForm::wide : form_;
  LessonLook look = look_at(player_.seen(), is_wide_ ? LessonForm::low : form_, sizes_of(text_form));
  look.still = look.rests = !player_.is_moving();
  // Among crashed servers, a partition may leave no working link to draw.
  look.links = question_.kind != exam::kTerminationKind;
  look.hides = open;
  look.clients = !open && (!look.seen.has_log || question_.kind == exam::kReadsKind);
  if (!open && is_about_votes(question_)) look.entry.index = 1;

  const float bottom = foot_top - px(has_legend ? 40 : 8);
  lay_out(view, draw_head(head_of(form_, view), text_form), bottom);
  if (player_.proof()) make_room_for_outcome(bottom);
  draw_picture(look);
  Pressed pressed;
  if (outcome_height_ > 0) {
    draw_proof_outcome(context_, {side_.min, {side_.max.x, side_.min.y + outcome_height_}}, look, sheet_,
                       player_.outcome());
    side_.min.y += outcome_height_ + px(8);
  } else if (has_table_) {
    pressed.option = draw_table(look);
  }
  if (has_legend) draw_lesson_legend(context_, {{view.min.x, bottom}, {view.max.x, foot_top}}, look);
  if (!question_.several && has_room_for_options_) pressed.option = draw_choices(view);
  if (proofs_height_ > 0)
    pressed.proof = draw_proofs({{picture_.min.x + px(16), picture_.max.y},
                                 {picture_.max.x - px(16), picture_.max.y + proofs_height_}});
  return pressed;
}

float QuestionPage::draw_head(const Rect& head, LessonForm form) const {
  const bool open = sheet_.open, phone = form == LessonForm::phone;
  const Align align = phone ? Align::left : Align::centre;
  float y = head.min.y - px(open ? 0 : 8);
  const auto say = [&](const char* key, SemanticRole role, const SentenceStyle& style,
                       const std::string& words) {
    const float top = y;
    y += sentence(&canvas(), {head.min.x, y}, head.width(), style, words);
    context_.semantics.add(key, role, spoken(words), "", {head.min.x, top}, {head.max.x, y});
  };
  const float asked = phone ? 13 : 16, title = phone ? (open ? 22 : 18) : form == LessonForm::wide ? 34 : 24;
  if (!open)
    say("exam question", SemanticRole::text, {asked, asked * 1.35f, ink.text2, false, 0, align},
        spoken(question_.text));
  const std::string& heading = open ? question_.text : question_.answer;
  const SentenceStyle large{title, title * 1.25f, ink.text, true, ink.accent, align};
  say("exam title", SemanticRole::heading,
      fitted(large, head.width(), px(large.css_line) * (phone ? 2.5f : 1.5f), heading), heading);
  y += px(4);
  say("exam text", SemanticRole::text,
      {sizes_of(form).text, sizes_of(form).text_line, ink.text2, false, 0, align},
      open ? exam::detail_beside_picture(question_) : posed_.reason());
  if (!open && !posed_.is_right())
    y += draw_lesson_link(context_, {head.min.x, y}, head.width(), *exam::find_kind(question_.kind));
  return y;
}

void QuestionPage::lay_out(const Rect& view, float top, float bottom) {
  const bool open = sheet_.open;
  // A space-time diagram leaves out the earliest events if it is too narrow, and the question may name those.
  const float picture_share =
      question_.kind == exam::kLogicalClocksKind && (is_wide_ || !open) ? 0.64f : 0.45f;
  const float margin = px(form_ == LessonForm::phone ? 12 : 40), inset = has_history_ ? margin : 0;
  proofs_height_ = open || question_.proofs.size() < 2 ? 0 : px(44);
  if (is_wide_) {
    const float split = std::round(view.min.x + view.width() * picture_share);
    picture_ = {{view.min.x + inset, top + px(12)}, {split, bottom - proofs_height_}};
    side_ = {{split + px(24), top + px(16)}, {view.max.x - margin, bottom}};
    return;
  }
  const float share = question_.several ? (open ? 0.0f : 0.42f)
                      : !has_table_     ? picture_share
                      : open            ? 0.0f
                                        : 0.4f;
  const float middle = top + px(8) + (bottom - proofs_height_ - top) * share;
  picture_ = {{view.min.x + inset, top + px(8)}, {view.max.x - inset, middle}};
  side_ = {{view.min.x + margin, middle + proofs_height_ + px(8)}, {view.max.x - margin, bottom}};
}

void QuestionPage::make_room_for_outcome(float bottom) {
  // The final outcome's room is reserved from the start, so that nothing moves while the proof plays.
  OutcomeHeights heights = outcome_heights(player_.final_outcome(), player_.seen(), side_.width());
  heights.least =
      std::max(heights.least, outcome_heights(player_.outcome(), player_.seen(), side_.width()).least);
  heights.wanted = std::max(heights.wanted, heights.least);
  if (heights.least <= 0) return;
  const float height = bottom - px(8) - (is_wide_ ? side_.min.y : picture_.min.y + proofs_height_ + px(8));
  const ProofColumn column = share_proof_column(
      side_.width(), height, is_wide_ ? 0 : px(has_history_ ? 200 : 150), heights, question_.options);
  outcome_height_ = column.outcome;
  has_room_for_options_ = column.options > 0;
  if (is_wide_) return;
  side_.min.y = bottom - px(8) - column.options - column.outcome;
  picture_.max.y = side_.min.y - px(8) - proofs_height_;
}

void QuestionPage::draw_picture(LessonLook& look) const {
  if (has_history_)
    draw_exam_history(context_, picture_, look, player_.asked().operations, sheet_);
  else if (exam::has_timeline_picture(question_))
    draw_timeline_picture(context_, picture_, look, question_);
  else if (picture_.height() > px(90))
    draw_lesson_stage(context_, picture_, look);
}

std::optional<size_t> QuestionPage::draw_table(LessonLook& look) {
  const bool rows = question_.several;
  // Votes are about the logs as they were; other runs change them.
  LessonLook held = look_at(rows ? player_.asked() : look.seen, look.form, look.sizes);
  held.hides = sheet_.open;
  Rect area = side_;
  if (rows && is_wide_)
    area.min.y +=
        std::max(0.0f, (area.height() - px(36) - px(92) * static_cast<float>(look.seen.servers.size())) / 2);
  if (!rows) area.max.y = side_.min.y + side_.height() * (is_wide_ || !sheet_.open ? 0.56f : 0.5f);
  std::optional<size_t> pressed;
  if (question_.kind == exam::kNewViewKind && !player_.proof())
    draw_view_change_table(context_, area, player_.run());
  else if (one_value(look.seen))
    draw_acceptors(context_, area, held);
  else
    pressed = draw_exam_logs(context_, area, held, sheet_);
  side_.min.y = area.max.y + px(12);
  look.drawn.bits |= held.drawn.bits;
  return pressed;
}

std::optional<size_t> QuestionPage::draw_choices(const Rect& view) {
  const bool open = sheet_.open, phone = form_ == LessonForm::phone;
  Asked asked;
  asked.open = open;
  for (size_t i = 0; i < question_.options.size(); ++i) {
    asked.options.push_back({question_.options[i].words});
    if (posed_.ticked[i]) asked.given = i;
    if (!open && question_.options[i].right) asked.right = i;
  }
  if (!open && posed_.is_right()) asked.right = asked.given;  // It may be the other of two correct answers.
  const LessonSizes& sizes = sizes_of(LessonForm::small);
  const OptionStyle choices{sizes.option_words, sizes.option, sizes.option_pitch, phone ? 16.0f : 0.0f,
                            false};
  const float wanted = px(sizes.option_pitch) * 1.15f * static_cast<float>(asked.options.size());
  if (is_wide_ && !has_table_ && outcome_height_ <= 0)
    side_.min.y += std::max(0.0f, (side_.height() - wanted) / 2);
  side_.max.y = std::min(side_.max.y, side_.min.y + wanted);
  if (phone) side_.min.x = view.min.x, side_.max.x = view.max.x;
  return draw_options(context_, side_, choices, asked);
}

std::optional<size_t> QuestionPage::draw_proofs(const Rect& row) const {
  const float gap = px(8), middle = (row.min.y + row.max.y) / 2, half = px(phone() ? 20 : 16);
  float total = -gap;
  for (const exam::Proof& proof : question_.proofs)
    total += text_width(Font::semibold, 13, proof.words) + px(24) + gap;
  const bool tight = total > row.width();  // Then all share the row, and a candidate has only its letter.
  const float share = (row.width() + gap) / static_cast<float>(question_.proofs.size()) - gap;
  float x = std::max(row.min.x, (row.min.x + row.max.x - total) / 2);
  std::optional<size_t> pressed;
  for (size_t i = 0; i < question_.proofs.size(); ++i) {
    const std::string& words = question_.proofs[i].words;
    const float width = tight ? share : text_width(Font::semibold, 13, words) + px(24);
    const std::string shown = tight && question_.several ? question_.options[i].words : words;
    if (button(context_, concat("proof ", i), {{x, middle - half}, {x + width, middle + half}},
               ButtonStyle::outline, "Show the run: " + words, shown, nullptr, true, player_.proof() == i))
      pressed = i;
    x += width + gap;
  }
  return pressed;
}

}  // namespace paxoscope::ui
