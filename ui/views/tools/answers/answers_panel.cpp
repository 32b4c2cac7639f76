#include "ui/views/tools/answers/answers_panel.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "base/text.h"
#include "engine/answers/answer_sheet.h"
#include "engine/file/server_marks.h"
#include "engine/run/proof_branch.h"
#include "engine/run/run.h"
#include "trace/text_pool.h"
#include "ui/kit/names.h"
#include "ui/kit/reveal.h"
#include "ui/kit/scroll_column.h"

namespace paxoscope::ui {
namespace {

// CSS pixels.
constexpr float kMaxAnswersWidth = 640, kAnswerIndent = 24;

/// A proof that is open as a branch. The tool keeps showing the answers that it belongs to.
struct OpenProof {
  std::string claim;
  size_t branch = 0;
  size_t actions = 0;  ///< The length of the branch's journal.
  uint64_t last_event = 0;
};

struct AnswersMemory {
  std::optional<std::pair<uint64_t, uint64_t>> moment;  ///< The simulation's revision and event.
  Result<ExamAnswers> answers = ExamAnswers{};
  AnswerSheet sheet;
  size_t branch = 0;      ///< The branch of `moment`.
  uint32_t revealed = 0;  ///< A bit for each of the sheet's sections whose answer is shown.
  std::optional<OpenProof> proof;
  std::string wanted_claim;  ///< To be proved once the run is back at `moment`.
  std::string failed_claim;
  std::string failure;
  std::set<std::string> expanded;  ///< The subjects of the rows that show their details.
};

void update_answers(AnswersMemory& kept, const Frame& frame) {
  const Run& run = *frame.run;
  if (kept.proof && (run.branches().current() != kept.proof->branch ||
                     run.journal().size() != kept.proof->actions || run.event() > kept.proof->last_event))
    kept.proof.reset();
  const std::pair moment(run.simulation().revision(), run.event());
  if (kept.proof || kept.moment == moment || (frame.playing && kept.moment)) return;
  // Another state is another question. The return from a proof changes only the revision.
  if (!kept.moment || kept.moment->second != run.event() || kept.branch != run.branches().current())
    kept.revealed = 0;
  kept.moment = moment;
  kept.branch = run.branches().current();
  kept.answers = exam_answers(run.world(), run.simulation().state().chosen);
  kept.sheet = kept.answers ? write_answer_sheet(run.world(), *kept.answers) : AnswerSheet();
  kept.failed_claim.clear();
}

void open_wanted_proof(Context& context, AnswersMemory& kept) {
  const Run& run = *context.frame.run;
  const std::string claim = std::exchange(kept.wanted_claim, {});
  if (claim.empty() || !kept.answers) return;
  Result<Moves> moves = proof_for_run(run.simulation(), *kept.answers, claim);
  if (!moves) {
    kept.failed_claim = claim;
    kept.failure = concat("Cannot show this: ", moves.error().text, ".");
    return context.semantics.say(kept.failure);
  }
  const auto earlier =
      std::count_if(run.journal().begin(), run.journal().end(),
                    [&](const JournalEntry& entry) { return entry.after_event < run.event(); });
  const auto added =
      std::count_if(moves->begin(), moves->end(), [](const auto& move) { return move.has_value(); });
  kept.proof = {claim, run.branches().size(), static_cast<size_t>(earlier + added),
                run.event() + moves->size()};
  kept.failed_claim.clear();
  ask(context, cmd::PlayBranch{named_claim(claim, run.names()), std::move(*moves)});
  context.animating = true;
}

float answer_button_height() {
  return px(phone() ? 44 : 26);
}

/// Returns the banner's height.
float draw_proof_banner(Context& context, const Rect& area, const OpenProof& proof) {
  const std::string words = traces::without_markup(
      concat("This branch shows that ", named_claim(proof.claim, context.frame.observation.names), "."));
  const float left = area.min.x + px(16), right = std::min(area.max.x - px(16), left + px(kMaxAnswersWidth));
  const float width = px(72), room = right - left - width - px(12);
  const float text_height = paragraph(nullptr, {0, 0}, room, 13, 18, 0, words);
  const float height = std::max(text_height, answer_button_height()) + px(phone() ? 8 : 16);
  const Rect banner{area.min, {area.max.x, area.min.y + height}};
  canvas().AddRectFilled(banner.min, banner.max, mix(ink.bg1, ink.accent, 0.14f));
  paragraph(&canvas(), {left, std::round(banner.middle().y - text_height / 2)}, room, 13, 18, ink.text,
            words);
  context.semantics.add("answers proof", SemanticRole::text, "Proof", words, banner);
  const float top = std::round(banner.middle().y - answer_button_height() / 2);
  if (button(context, "answers back", {{right - width, top}, {right, top + answer_button_height()}},
             ButtonStyle::primary, "Back to the question", "Back", nullptr))
    ask(context, cmd::GoToBranch{context.frame.run->branches()[proof.branch].parent});
  return height;
}

void draw_answer_mark(ImVec2 centre, AnswerTone tone, bool on_disc) {
  const ImU32 colour = tone == AnswerTone::yes ? ink.ok : tone == AnswerTone::no ? ink.danger : ink.accent;
  if (on_disc) canvas().AddCircleFilled(centre, px(8), mix(ink.bg1, colour, 0.2f));
  if (tone == AnswerTone::yes)
    tick(canvas(), centre, colour);
  else if (tone == AnswerTone::no)
    cross(canvas(), centre, px(3), colour, 1.6f * scale());
  else
    text(canvas(), centre, Align::centre, Font::semibold, 12, colour, "?");
}

/// Returns to the moment of the answers. The open proof has no action of the user's, so the next replaces it.
void request_proof(Context& context, AnswersMemory& kept, const std::string& claim) {
  kept.wanted_claim = claim;
  if (kept.proof)
    ask(context, cmd::DeleteBranch{kept.proof->branch});
  else
    ask(context, cmd::SeekEvent{kept.moment->second});
}

void draw_answer_buttons(Context& context, ScrollColumn& column, AnswersMemory& kept, const AnswerRow& row) {
  Rect box{{}, {column.right(), 0}};  // The last button. The first one finds no room beside it.
  const auto press = [&](const std::string& name, std::string_view word, const char* icon_text,
                         bool selected) {
    const float width = std::ceil(text_width(Font::regular, 13, word)) + px(44);
    box.min.x = box.max.x + px(8);
    if (box.min.x + width > column.right())
      box.min = {column.left() + px(kAnswerIndent), column.row(answer_button_height() + px(6)).min.y};
    box.max = {box.min.x + width, box.min.y + answer_button_height()};
    const std::string key = "answers " + name;
    column.follow_focus(key, box);
    const bool pressed =
        button(context, key, box, ButtonStyle::outline, name, word, icon_text, true, selected);
    context.animating |= pressed;
    return pressed;
  };
  if (!row.details.empty()) {
    const bool is_open = kept.expanded.contains(row.subject);
    const char* word = kept.answers->holdings.rule == RecoveryRule::by_votes ? "Votes" : "Reasons";
    if (press(concat(word, " for ", row.subject), word, is_open ? icon::chevron_up : icon::chevron_down,
              is_open) &&
        kept.expanded.erase(row.subject) == 0)
      kept.expanded.insert(row.subject);
  }
  for (const ProofOffer& offer : row.proofs)
    if (press("Show that " + named_claim(offer.claim, context.frame.observation.names), offer.label,
              icon::play, kept.proof && kept.proof->claim == offer.claim))
      request_proof(context, kept, offer.claim);
}

void draw_answer_details(ScrollColumn& column, const AnswerRow& row) {
  for (const AnswerDetail& detail : row.details) {
    const bool is_heading = detail.tone == AnswerTone::maybe;
    if (!is_heading)
      draw_answer_mark({column.left() + px(kAnswerIndent + 5), column.y() + px(9)}, detail.tone, false);
    column.text(detail.text,
                {12, 18, is_heading ? ink.text : ink.body, 4, kAnswerIndent + (is_heading ? 0 : 18)},
                "Reason for " + row.subject);
  }
}

void draw_answer_row(Context& context, ScrollColumn& column, AnswersMemory& kept, const AnswerRow& row) {
  column.separator();
  column.space(8);
  const float top = column.y();
  draw_answer_mark({column.left() + px(8), top + px(9)}, row.tone, true);
  column.paragraph(concat("**", traces::without_markup(row.subject), " ** ", row.verdict),
                   {.colour = ink.text, .indent = kAnswerIndent});
  column.paragraph(traces::without_markup(row.reason), {.size = 12, .indent = kAnswerIndent});
  column.describe(row.subject, concat(row.verdict, ". ", row.reason), column.rows_since(top));
  column.space(6);
  draw_answer_buttons(context, column, kept, row);
  for (const ProofOffer& offer : row.proofs)
    if (offer.claim == kept.failed_claim)
      column.text(kept.failure, {12, 18, ink.danger, 4, kAnswerIndent}, "No proof");
  if (kept.expanded.contains(row.subject)) draw_answer_details(column, row);
  column.space(2);
}

void draw_answer_question(Context& context, ScrollColumn& column, AnswersMemory& kept,
                          const AnswerSection& section, uint32_t bit) {
  column.space(4);
  const Rect row = column.row(answer_button_height());
  column.space(4);
  bool revealed = (kept.revealed & bit) != 0;
  column.follow_focus("reveal " + section.question, row);
  reveal_row(context, row, section.question, revealed);
  if (revealed && (kept.revealed & bit) == 0) context.semantics.say(section.answer);
  kept.revealed = revealed ? kept.revealed | bit : kept.revealed & ~bit;
  if (revealed) column.text(section.answer, {.colour = ink.text, .gap = 4}, "Answer");
}

void draw_answer_sheet(Context& context, Rect area, AnswersMemory& kept) {
  if (kept.proof) area.min.y += draw_proof_banner(context, area, *kept.proof);
  ScrollColumn column(context, "answers", area,
                      {.top = 12, .max_width = kMaxAnswersWidth, .above_heading = 6});
  const ParagraphStyle note{12, 18, ink.text2, 4};
  const uint64_t event = kept.moment->second;
  const bool is_stale = context.frame.playing && !kept.proof;
  column.text(concat(event == 0 ? "For the initial state" : concat("For event ", event),
                     is_stale ? ". Pause to update." : ""),
              note, "Moment of the answers");
  if (!kept.answers)
    return column.text(concat("No answers: ", kept.answers.error().text, "."), {.gap = 4}, "No answers");
  const std::vector<AnswerSection>& sections = kept.sheet.sections;
  for (size_t i = 0; i < sections.size(); ++i)
    draw_answer_question(context, column, kept, sections[i], 1U << i);
  // That the typed state is impossible is an answer too, so the warnings wait for the first one.
  for (const std::string& warning : kept.sheet.warnings)
    if (kept.revealed != 0) column.text(warning, {.colour = ink.danger, .gap = 4}, "Warning");
  // The short answers come first, so that all of them are in view.
  for (size_t i = 0; i < sections.size(); ++i) {
    if ((kept.revealed >> i & 1U) == 0 || sections[i].rows.empty()) continue;
    column.heading(sections[i].rows_title);
    for (const AnswerRow& row : sections[i].rows) draw_answer_row(context, column, kept, row);
  }
  column.heading("Assumptions");
  for (const std::string& assumption : kept.sheet.assumptions) column.text(assumption, note, "Assumption");
}

}  // namespace

bool has_exam_answers(const Frame& frame) {
  return frame.run != nullptr && recovery_rule(frame.run->world().protocol().info()).has_value();
}

void draw_exam_answers(Context& context, const Rect& area) {
  auto& kept = context.memory.of<AnswersMemory>("exam answers");
  update_answers(kept, context.frame);
  const bool had_proof = kept.proof.has_value();
  open_wanted_proof(context, kept);
  // A proof that was just asked for becomes a branch only after this frame.
  std::optional<OpenProof> requested = had_proof ? std::nullopt : std::exchange(kept.proof, std::nullopt);
  draw_answer_sheet(context, area, kept);
  if (requested) kept.proof = std::move(requested);
}

}  // namespace paxoscope::ui
