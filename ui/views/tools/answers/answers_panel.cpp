#include "ui/views/tools/answers/answers_panel.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "base/text.h"
#include "engine/answers/answer_sheet.h"
#include "engine/file/server_marks.h"
#include "engine/run/proof_branch.h"
#include "engine/run/run.h"
#include "ui/kit/names.h"
#include "ui/kit/reveal.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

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
  std::string focused;
  Scroll scroll;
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

/// paragraph() reads these characters as markup, and a value is the user's text.
std::string without_markup(std::string words) {
  std::replace(words.begin(), words.end(), '`', '\'');
  for (size_t at = 0; (at = words.find("**", at)) != std::string::npos;) words.insert(++at, " ");
  return words;
}

class AnswersColumn {
 public:
  AnswersColumn(Context& context, AnswersMemory& kept, const Rect& area)
      : context_(context),
        kept_(kept),
        area_(area),
        left_(area.min.x + px(16)),
        right_(std::min(area.max.x - px(16), left_ + px(640))) {}

  void draw() {
    const float top = area_.min.y + (kept_.proof ? draw_banner() : 0);
    const Rect column{{area_.min.x, top}, area_.max};
    kept_.scroll.begin(context_, column);
    y_ = kept_.scroll.top() + px(12);
    {
      const Within within(context_, column);
      draw_sheet();
    }
    kept_.scroll.end(y_ + px(12) - kept_.scroll.top());
  }

 private:
  static float button_height() { return px(phone() ? 44 : 26); }

  /// Returns the banner's height.
  float draw_banner() {
    const OpenProof& proof = *kept_.proof;
    const std::string words = without_markup(
        concat("This branch shows that ", named_claim(proof.claim, context_.frame.observation.names), "."));
    const float width = px(72), room = right_ - left_ - width - px(12);
    const float text_height = paragraph(nullptr, {0, 0}, room, 13, 18, 0, words);
    const float height = std::max(text_height, button_height()) + px(phone() ? 8 : 16);
    const Rect banner{area_.min, {area_.max.x, area_.min.y + height}};
    canvas().AddRectFilled(banner.min, banner.max, mix(ink.bg1, ink.accent, 0.14f));
    paragraph(&canvas(), {left_, std::round(banner.middle().y - text_height / 2)}, room, 13, 18, ink.text,
              words);
    context_.semantics.add("answers proof", SemanticRole::text, "Proof", words, banner);
    const float top = std::round(banner.middle().y - button_height() / 2);
    if (button(context_, "answers back", {{right_ - width, top}, {right_, top + button_height()}},
               ButtonStyle::primary, "Back to the question", "Back", nullptr))
      ask(context_, cmd::GoToBranch{context_.frame.run->branches()[proof.branch].parent});
    return height;
  }

  void draw_sheet() {
    const uint64_t event = kept_.moment->second;
    const bool is_stale = context_.frame.playing && !kept_.proof;
    const std::string moment = concat(event == 0 ? "For the initial state" : concat("For event ", event),
                                      is_stale ? ". Pause to update." : "");
    say("moment", "Moment of the answers", moment, left_, 12, ink.text2);
    if (!kept_.answers)
      return say("none", "No answers", concat("No answers: ", kept_.answers.error().text, "."), left_, 13,
                 ink.body);
    int number = 0;
    const std::vector<AnswerSection>& sections = kept_.sheet.sections;
    for (size_t i = 0; i < sections.size(); ++i) draw_question(sections[i], 1U << i);
    // That the typed state is impossible is an answer too, so the warnings wait for the first one.
    for (const std::string& warning : kept_.sheet.warnings)
      if (kept_.revealed != 0) say(concat("warning ", ++number), "Warning", warning, left_, 13, ink.danger);
    // The short answers come first, so that all of them are in view.
    for (size_t i = 0; i < sections.size(); ++i) {
      if ((kept_.revealed >> i & 1U) == 0 || sections[i].rows.empty()) continue;
      heading(sections[i].rows_title);
      for (const AnswerRow& row : sections[i].rows) draw_row(row);
    }
    heading("Assumptions");
    for (const std::string& assumption : kept_.sheet.assumptions)
      say(concat("assumption ", ++number), "Assumption", assumption, left_, 12, ink.text2);
  }

  void draw_question(const AnswerSection& section, uint32_t bit) {
    const Rect row{{left_, y_ + px(4)}, {right_, y_ + px(4) + button_height()}};
    bool revealed = (kept_.revealed & bit) != 0;
    follow_focus("reveal " + section.question, row);
    reveal_row(context_, row, section.question, revealed);
    if (revealed && (kept_.revealed & bit) == 0) context_.semantics.say(section.answer);
    kept_.revealed = revealed ? kept_.revealed | bit : kept_.revealed & ~bit;
    y_ = row.max.y + px(4);
    if (revealed) say(section.question, "Answer", section.answer, left_, 13, ink.text);
  }

  void heading(const std::string& title) {
    y_ += px(6);
    const Rect box{{left_, y_}, {right_, y_ + px(24)}};
    text({left_, box.middle().y}, Font::semibold, 14, ink.text, title, box.width());
    context_.semantics.add("answers heading " + title, SemanticRole::heading, title, "",
                           kept_.scroll.clipped(box));
    y_ = box.max.y;
  }

  void say(const std::string& key, std::string_view label, const std::string& words, float left, float size,
           ImU32 colour) {
    const float height =
        paragraph(&canvas(), {left, y_}, right_ - left, size, 18, colour, without_markup(words));
    context_.semantics.add("answers " + key, SemanticRole::text, label, words,
                           kept_.scroll.clipped({{left, y_}, {right_, y_ + height}}));
    y_ += height + px(4);
  }

  static void draw_mark(ImVec2 centre, AnswerTone tone, bool on_disc) {
    const ImU32 colour = tone == AnswerTone::yes ? ink.ok : tone == AnswerTone::no ? ink.danger : ink.accent;
    if (on_disc) canvas().AddCircleFilled(centre, px(8), mix(ink.bg1, colour, 0.2f));
    if (tone == AnswerTone::yes)
      tick(canvas(), centre, colour);
    else if (tone == AnswerTone::no)
      cross(canvas(), centre, px(3), colour, 1.6f * scale());
    else
      text(canvas(), centre, Align::centre, Font::semibold, 12, colour, "?");
  }

  void draw_row(const AnswerRow& row) {
    hairline(canvas(), {left_, y_}, {right_, y_}, ink.line);
    y_ += px(8);
    const float indent = left_ + px(24), top = y_;
    draw_mark({left_ + px(8), y_ + px(9)}, row.tone, true);
    y_ += paragraph(&canvas(), {indent, y_}, right_ - indent, 13, 18, ink.text,
                    concat("**", without_markup(row.subject), " ** ", row.verdict));
    y_ += paragraph(&canvas(), {indent, y_}, right_ - indent, 12, 18, ink.body, without_markup(row.reason));
    context_.semantics.add("answers row " + row.subject, SemanticRole::text, row.subject,
                           concat(row.verdict, ". ", row.reason),
                           kept_.scroll.clipped({{left_, top}, {right_, y_}}));
    y_ += px(6);
    draw_buttons(row, indent);
    for (const ProofOffer& offer : row.proofs)
      if (offer.claim == kept_.failed_claim)
        say("failure", "No proof", kept_.failure, indent, 12, ink.danger);
    if (kept_.expanded.contains(row.subject)) draw_details(row, indent);
    y_ += px(2);
  }

  void draw_details(const AnswerRow& row, float indent) {
    for (size_t i = 0; i < row.details.size(); ++i) {
      const AnswerDetail& detail = row.details[i];
      const bool is_heading = detail.tone == AnswerTone::maybe;
      if (!is_heading) draw_mark({indent + px(5), y_ + px(9)}, detail.tone, false);
      say(concat("detail ", row.subject, " ", i), concat("Reason for ", row.subject), detail.text,
          indent + px(is_heading ? 0 : 18), 12, is_heading ? ink.text : ink.body);
    }
  }

  void draw_buttons(const AnswerRow& row, float indent) {
    float x = indent;
    const auto place = [&](std::string_view word) {
      const float width = std::ceil(text_width(Font::regular, 13, word)) + px(44);
      if (x > indent && x + width > right_) {
        x = indent;
        y_ += button_height() + px(6);
      }
      x += width + px(8);
      return Rect{{x - width - px(8), y_}, {x - px(8), y_ + button_height()}};
    };
    if (!row.details.empty()) {
      const bool is_open = kept_.expanded.contains(row.subject);
      const char* word = kept_.answers->holdings.rule == RecoveryRule::by_votes ? "Votes" : "Reasons";
      if (press(concat(word, " for ", row.subject), place(word), word,
                is_open ? icon::chevron_up : icon::chevron_down, is_open) &&
          kept_.expanded.erase(row.subject) == 0)
        kept_.expanded.insert(row.subject);
    }
    for (const ProofOffer& offer : row.proofs) {
      const bool is_open = kept_.proof && kept_.proof->claim == offer.claim;
      if (press("Show that " + named_claim(offer.claim, context_.frame.observation.names), place(offer.label),
                offer.label, icon::play, is_open))
        want(offer.claim);
    }
    if (x > indent) y_ += button_height() + px(6);
  }

  /// Scrolls to a control when it gets the keyboard.
  void follow_focus(const std::string& key, const Rect& box) {
    if (!context_.semantics.focused(key)) {
      if (kept_.focused == key) kept_.focused.clear();
    } else if (std::exchange(kept_.focused, key) != key) {
      kept_.scroll.reveal(context_, box.min.y - px(8), box.max.y + px(8));
    }
  }

  bool press(const std::string& name, const Rect& box, std::string_view word, const char* icon_text,
             bool selected) {
    const std::string key = "answers " + name;
    follow_focus(key, box);
    const Rect seen = kept_.scroll.clipped(box);
    const bool pressed =
        seen.height() > px(8)
            ? button(context_, key, box, ButtonStyle::outline, name, word, icon_text, true, selected)
            : context_.semantics.add(key, SemanticRole::button, name, "", seen);
    context_.animating |= pressed;
    return pressed;
  }

  /// Returns to the moment of the answers. The open proof has no action of the user's, so the next replaces
  /// it.
  void want(const std::string& claim) {
    kept_.wanted_claim = claim;
    if (kept_.proof)
      ask(context_, cmd::DeleteBranch{kept_.proof->branch});
    else
      ask(context_, cmd::SeekEvent{kept_.moment->second});
  }

  Context& context_;
  AnswersMemory& kept_;
  const Rect area_;
  const float left_;
  const float right_;
  float y_ = 0;
};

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
  AnswersColumn(context, kept, area).draw();
  if (requested) kept.proof = std::move(requested);
}

}  // namespace paxoscope::ui
