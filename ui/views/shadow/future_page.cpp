#include "ui/views/shadow/future_page.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/algorithm/algorithm_panel.h"
#include "ui/views/causes/journey_view.h"
#include "ui/views/log_view/log_cells.h"
#include "ui/views/log_view/proposals.h"
#include "ui/views/progress/progress_watch.h"
#include "ui/views/shadow/future_selection.h"
#include "ui/views/shadow/shadow_entries.h"
#include "ui/views/watch/watch_bar.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

// CSS pixels.
constexpr float kPageMargin = 16;
constexpr float kStageTextAt = 58;
constexpr float kTwoColumnPageWidth = 760;
constexpr size_t kMaxOtherVerdicts = 8;

struct FuturePageState {
  Scroll scroll;
  Scroll verdicts;  ///< The second column of a wide page.
  std::pair<uint64_t, uint64_t>
      revealed;  ///< The future and the event of the stage that was last scrolled to.
};

/// Returns the stages to show. "Pending again" is left out unless it outlasts its step.
std::vector<const LifeStage*> lasting_stages(const LifeAttempt& attempt) {
  std::vector<const LifeStage*> stages;
  for (size_t i = 0; i < attempt.stages.size(); ++i) {
    const LifeStage& stage = attempt.stages[i];
    const bool passing = stage.kind == LifeStageKind::pending && i > 0 && i + 1 < attempt.stages.size() &&
                         attempt.stages[i + 1].event == stage.event;
    if (!passing) stages.push_back(&stage);
  }
  return stages;
}

const char* verdict_question(const FutureLife& life) {
  return life.waiting() ? "Why not yet?" : life.certain ? "Why is this certain?" : "Why is this uncertain?";
}

/// Returns what in the network keeps a waiting future from being decided, or "". Its server cannot know this.
std::string network_obstacle(const Frame& frame, const FutureLife& life) {
  const Observation& seen = frame.observation;
  const ServerView* proposer = server_of(seen, life.server);
  if (frame.progress == nullptr || !life.waiting() || proposer == nullptr || proposer->epoch.owner == 0)
    return "";
  const Connectivity& network = frame.progress->network();
  if (!network.is_running(life.server)) return "";
  const ServerId leader = proposer->epoch.owner;
  const std::string name = server_name(seen, leader);
  if (!network.is_running(leader)) return concat(" In fact, the leader, ", name, ", is not running.");
  if (network.quorum_for(leader).configuration != proposer->epoch.configuration ||
      network.quorum_for(leader).members == 0)
    return "";
  if (network.reaches_quorum(leader))
    return contains(network.peers_of(leader), life.server)
               ? ""
               : concat(" In fact, the link between ", server_name(seen, life.server), " and ", name,
                        " does not work.");
  const ServerSet running = network.quorum_for(leader).members & network.running();
  const ServerSet unheard = running & ~network.heard_by(leader),
                  unreached = running & ~unheard & ~network.peers_of(leader);
  std::string reasons;
  if (unheard != 0) reasons = concat("messages from ", listed_names(seen.names, unheard), " do not reach it");
  if (unreached != 0)
    append_item(reasons, ", and ", "its messages do not reach ", listed_names(seen.names, unreached));
  return concat(" In fact, ", name,
                " cannot reach a quorum: ", reasons.empty() ? "too few servers are running" : reasons, ".");
}

/// Draws a shadow entry on a chip that begins at `left_middle`, and returns the chip.
Rect draw_attempt_chip(const Observation& seen, ImVec2 left_middle, const ShadowEntry& entry) {
  const float width = std::ceil(text_width(Font::mono, 14, shadow_entry_label(seen.names, entry))) + px(16);
  const Rect chip{{left_middle.x, left_middle.y - px(11)}, {left_middle.x + width, left_middle.y + px(11)}};
  draw_shadow_chip(seen, chip, entry, {14, true});
  return chip;
}

/// Whether the user may propose the command of `life` again. A simulated client retries by itself.
bool offers_retry(const Frame& frame, const FutureLife& life) {
  const std::vector<OperationView>& operations = frame.observation.operations;
  return !frame.read_only && life.last_stage().kind == LifeStageKind::cancelled &&
         std::any_of(operations.begin(), operations.end(), [&](const OperationView& operation) {
           return operation.client == 0 && operation.attempt_id == life.attempt_id;
         });
}

/// Draws the scrolling part of the page from the top down.
class FutureStages {
 public:
  FutureStages(Context& context, const Scroll& scroll)
      : context_(context),
        scroll_(scroll),
        left_(scroll.area().min.x + px(kPageMargin)),
        right_(scroll.area().max.x - px(kPageMargin)),
        y_(scroll.top()) {}

  /// Draws every attempt. Those before the last get one line for each stage.
  void draw_attempts(const std::vector<const FutureLife*>& chain) {
    size_t number = 0;
    for (const FutureLife* life : chain) {
      for (const LifeAttempt& attempt : life->attempts) {
        if (number > 0) draw_retry_heading(number, *life, attempt);
        const bool last = life == chain.back() && &attempt == &life->attempts.back();
        const std::vector<const LifeStage*> stages = lasting_stages(attempt);
        for (size_t i = 0; i < stages.size(); ++i)
          draw_stage(*life, attempt, {*stages[i], i + 1, i + 1 == stages.size(), last});
        ++number;
      }
    }
  }

  /// The verdict of another future than the selected one says whose it is.
  void draw_verdict(const FutureLife& life, bool is_selected = true) {
    const std::string question =
        is_selected ? verdict_question(life)
                    : concat(life.command, ": ", life.last_stage().title, ". ", verdict_question(life));
    std::string why = life.why + network_obstacle(context_.frame, life);
    if (life.certain && life.last_stage().kind == LifeStageKind::cancelled)
      why +=
          concat(" The client may therefore retry ", life.command, " without the risk of applying it twice.");
    const float x = left_ + px(12), width = right_ - px(12) - x, top = y_ + px(8);
    const float why_top = top + px(34);
    const float earlier_top = why_top + paragraph(nullptr, {}, width, 14, 20, 0, why) + px(4);
    const float earlier = life.earlier.empty() ? 0 : paragraph(nullptr, {}, width, 12, 17, 0, life.earlier);
    const Rect card{{left_, top}, {right_, earlier_top + earlier + px(8)}};
    canvas().AddRectFilled(card.min, card.max, ink.bg2, px(8));
    elided_text({x, top + px(20)}, Font::semibold, 14, ink.text, question, width);
    paragraph(&canvas(), {x, why_top}, width, 14, 20, ink.body, why);
    if (earlier > 0) paragraph(&canvas(), {x, earlier_top}, width, 12, 17, ink.text2, life.earlier);
    context_.semantics.add(is_selected ? "life verdict" : concat("verdict of ", life.attempt_id),
                           SemanticRole::text, question,
                           concat(why, life.earlier.empty() ? "" : " ", life.earlier), scroll_.clipped(card));
    y_ = card.max.y + px(4);
  }

  [[nodiscard]] float height() const { return y_ - scroll_.top(); }
  /// Returns the row of the stage that the future is in.
  [[nodiscard]] const Rect& current_row() const { return current_row_; }

 private:
  struct StageRow {
    const LifeStage& stage;
    size_t number;
    bool last;
    bool detailed;
  };

  void draw_retry_heading(size_t number, const FutureLife& life, const LifeAttempt& attempt) {
    hairline(canvas(), {left_, y_ + px(4)}, {right_, y_ + px(4)}, ink.line);
    const float middle = y_ + px(24);
    const std::string name = concat("Retry ", number);
    const float width = text({left_, middle}, Font::semibold, 14, ink.text, name);
    const Rect chip =
        draw_attempt_chip(context_.frame.observation, {left_ + width + px(10), middle}, attempt.entry);
    context_.semantics.add(concat("life attempt ", number), SemanticRole::text, name,
                           concat(life.id, " ", life.command, ", shadow entry ",
                                  shadow_entry_label(context_.frame.observation.names, attempt.entry)),
                           scroll_.clipped(chip));
    y_ += px(42);
  }

  void draw_stage(const FutureLife& life, const LifeAttempt& attempt, const StageRow& row) {
    const LifeStage& stage = row.stage;
    const bool current = row.detailed && &stage == &life.last_stage();
    const std::string title =
        stage.kind == LifeStageKind::accepted ? concat("Accepted at index ", stage.index) : stage.title;
    const bool final = current && life.certain && stage.kind == LifeStageKind::cancelled;
    const std::string detail = final ? "It can never be decided" : capital(stage.detail);
    const float x = left_ + px(kStageTextAt - kPageMargin), middle = y_ + px(row.detailed ? 17 : 13);
    const float detail_top = middle + px(12);
    const float bottom = row.detailed
                             ? detail_top + paragraph(nullptr, {}, right_ - x, 14, 20, 0, detail) + px(7)
                             : y_ + px(26);
    const Rect rect{{left_ - px(8), y_}, {right_ + px(8), bottom}};
    const Rect target = scroll_.clipped(rect);
    if (current) current_row_ = rect;
    if (current || hovered(target))
      canvas().AddRectFilled(rect.min, rect.max, mix(ink.bg1, ink.accent, current ? 0.1f : 0.05f), px(6));

    const ImVec2 symbol{left_ + px(14), middle};
    draw_symbol(stage, attempt, symbol, row.detailed ? 1 : 0.8f);
    const ImU32 colour = stage.kind == LifeStageKind::cancelled  ? ink.danger
                         : stage.kind == LifeStageKind::resolved ? ink.ok
                                                                 : ink.text;
    text({x, middle}, Font::semibold, row.detailed ? 16 : 14, colour, title);
    text(canvas(), {right_, middle}, Align::right, Font::mono, 13, ink.text2, time_label(stage.time_us));
    y_ = bottom + px(row.detailed && !row.last ? 2 : 0);
    if (row.detailed) paragraph(&canvas(), {x, detail_top}, right_ - x, 14, 20, ink.body, detail);
    if (row.detailed && !row.last) {
      canvas().AddLine({symbol.x, middle + px(16)}, {symbol.x, y_ - px(6)}, ink.text2, line_width(1.5f));
      arrow_head(canvas(), {symbol.x, y_}, {0, 1}, px(9), ink.text2);
    }

    const std::string name = concat(shadow_entry_name(context_.frame.observation.names, attempt.entry),
                                    " stage ", row.number, ": ", title);
    if (!hot_area(context_, "life " + name, target, name, concat(detail, ", at ", time_label(stage.time_us))))
      return;
    // The selection is pinned, because another future may be the latest to change at that earlier moment.
    context_.selection.chosen = proposal_item(life.attempt_id, 0);
    ask(context_, cmd::SeekEvent{stage.event});
  }

  void draw_symbol(const LifeStage& stage, const LifeAttempt& attempt, ImVec2 centre, float size) const {
    const float radius = px(11 * size);
    switch (stage.kind) {
      case LifeStageKind::accepted:
      case LifeStageKind::overwritten: {
        LogCell cell;
        cell.epoch = attempt.entry.ballot;
        cell.will_be_overwritten = stage.kind == LifeStageKind::overwritten;
        return draw_log_cell(context_, around(centre, px(13 * size), px(9 * size)), cell, false,
                             {.shows_epoch = false});
      }
      case LifeStageKind::resolved:
        canvas().AddCircleFilled(centre, radius, ink.ok);
        return tick(canvas(), centre, ink.bg0, px(5 * size), line_width(2));
      case LifeStageKind::cancelled:
        canvas().AddCircleFilled(centre, radius, ink.danger);
        return cross(canvas(), centre, px(4 * size), ink.bg0, line_width(2));
      case LifeStageKind::pending:
        return draw_future_mark(centre, radius, FutureState::pending, ink.bg1, 0);
      case LifeStageKind::lost:
        return draw_future_mark(centre, radius, FutureState::unknown, ink.bg1, 0);
    }
  }

  Context& context_;
  const Scroll& scroll_;
  float left_;
  float right_;
  float y_;
  Rect current_row_;
};

/// Explains the selected future, and under it the latest others.
void draw_verdicts(Context& context, Scroll& scroll, const Rect& area, const FutureLife& selected) {
  const std::vector<FutureLife>& lives = context.frame.observation.lives;
  scroll.begin(context, area);
  FutureStages column(context, scroll);
  column.draw_verdict(selected);
  size_t count = 0;
  for (auto life = lives.rbegin(); life != lives.rend() && count < kMaxOtherVerdicts; ++life) {
    if (&*life == &selected) continue;
    column.draw_verdict(*life, false);
    ++count;
  }
  scroll.end(column.height());
}

void draw_future_buttons(Context& context, const Rect& row, const FutureLife& life) {
  constexpr char kShowRule[] = "Show the rule";
  const float half = px(phone() ? 22 : 16), middle = row.middle().y;
  const float right = row.max.x - px(kPageMargin), width = text_width(Font::regular, 14, kShowRule);
  const Rect rule{{right - width - px(8), middle - half}, {right + px(8), middle + half}};
  text({right - width, middle}, Font::regular, 14, hovered(rule) ? ink.text : ink.accent, kShowRule);
  if (hot_area(context, "life rule", rule, kShowRule, "")) {
    const std::string code = life.rule.substr(0, 2);
    ask(context, has_algorithm(context.frame) ? Command(cmd::ShowCodeLine{code}) : cmd::OpenRule{code});
  }
  const Rect watch{{rule.min.x - px(72), middle - half}, {rule.min.x - px(4), middle + half}};
  if (can_watch(context.frame) &&
      bar_button(context, "watch future", watch, {.word = "Watch", .label = "Watch this future"}))
    watch_value(context, life.server, "future " + life.id);
  if (!offers_retry(context.frame, life)) return;
  const float left = row.min.x + px(kPageMargin);
  const std::string label = "Retry " + life.command;
  const ServerView* server = server_of(context.frame.observation, life.server);
  BarButton retry{.word = label,
                  .label = label,
                  .bold = true,
                  .enabled = server != nullptr && server->status == ServerStatus::up};
  if (left + bar_button_width(retry) > watch.min.x) retry.word = "Retry";
  if (!bar_button(context, "life retry",
                  {{left, middle - half}, {left + bar_button_width(retry), middle + half}}, retry))
    return;
  context.selection.chosen = {};  // The retry is then selected, as the future that changed last.
  perform(context, {.kind = ActionKind::propose, .a = life.server, .text = life.command});
}

}  // namespace

void draw_future_title(Context& context, const Rect& row, const FutureLife& life) {
  const ShadowEntry& first = retry_chain(context.frame, life).front()->attempts.front().entry;
  const float middle = std::round(row.middle().y);
  const float chip =
      text_width(Font::mono, 14, shadow_entry_label(context.frame.observation.names, first)) + px(26);
  float x = row.min.x + text({row.min.x, middle}, Font::semibold, 16, ink.text, "Future of ");
  const bool has_chip = row.max.x - x - chip >= std::min(px(72), text_width(Font::mono, 16, life.command));
  x +=
      elided_text({x, middle}, Font::mono, 16, ink.text, life.command, row.max.x - x - (has_chip ? chip : 0));
  if (has_chip) draw_attempt_chip(context.frame.observation, {std::round(x + px(10)), middle}, first);
  context.semantics.add(
      "selected future", SemanticRole::text, "Selected future",
      concat(life.id, " ", life.command, ", shadow entry ",
             shadow_entry_label(context.frame.observation.names, life.attempts.front().entry)),
      row);
}

void draw_future_page(Context& context, const Rect& area, const FutureLife& life) {
  const std::vector<const FutureLife*> chain = retry_chain(context.frame, life);
  const FutureLife& newest = *chain.back();
  const Rect buttons{{area.min.x, area.max.y - px(48)}, area.max};
  auto& state = context.memory.of<FuturePageState>("future page");
  Rect body{area.min, {area.max.x, buttons.min.y}};
  body.max.y -= draw_journey_link(context, body, life.attempt_id);
  const bool is_wide = area.width() >= px(kTwoColumnPageWidth);
  if (is_wide) {
    body.max.x = std::round(area.middle().x);
    draw_verdicts(context, state.verdicts, {{body.max.x, body.min.y}, {area.max.x, body.max.y}}, newest);
  }
  state.scroll.begin(context, body);
  FutureStages stages(context, state.scroll);
  stages.draw_attempts(chain);
  if (!is_wide) stages.draw_verdict(newest);
  state.scroll.end(stages.height());
  if (const std::pair now(newest.attempt_id, newest.last_stage().event);
      std::exchange(state.revealed, now) != now) {
    // The verdict follows the current stage, which wins if both do not fit.
    const Rect& row = stages.current_row();
    const float end = state.scroll.top() + stages.height();
    state.scroll.reveal(context, row.min.y, std::min(end, row.min.y + state.scroll.area().height()));
  }
  draw_future_buttons(context, buttons, newest);
}

}  // namespace paxoscope::ui
