#include "ui/views/tools/future_page.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "analysis/subjects/shadow_picture.h"
#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll_column.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/log_column/future_selection.h"
#include "ui/views/log_column/shadow_entries.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/subjects/subject_view.h"
#include "ui/views/tools/algorithm/algorithm_panel.h"
#include "ui/views/tools/causes/journey_view.h"
#include "ui/views/tools/watch/watch_bar.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

// CSS pixels.
constexpr float kPageMargin = 16;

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

void draw_future_picture(Context& context, ScrollColumn& column, const FutureLife& life) {
  const SubjectPicture picture =
      shadow_picture(context.frame.observation, {.life = &life, .explains = false});
  const float size = column.width() >= px(640) ? 15 : 13;
  const Rect row = column.row(subject_picture_height(column.width(), picture, size) + px(4));
  draw_subject_picture(context, row, picture, size);
}

void draw_future_verdict(const Frame& frame, ScrollColumn& column, const FutureLife& life) {
  const char* question = verdict_question(life);
  std::string why = life.why + network_obstacle(frame, life);
  if (life.certain && life.last_stage().kind == LifeStageKind::cancelled)
    why +=
        concat(" The client may therefore retry ", life.command, " without the risk of applying it twice.");
  const float x = column.left() + px(12), width = column.width() - 2 * px(12);
  const float earlier_top = px(34) + paragraph(nullptr, {}, width, 14, 20, 0, why) + px(4);
  column.space(8);
  const Rect card = column.row(earlier_top + paragraph(nullptr, {}, width, 12, 17, 0, life.earlier) + px(8));
  column.space(4);
  canvas().AddRectFilled(card.min, card.max, ink.bg2, px(8));
  elided_text({x, card.min.y + px(20)}, Font::semibold, 14, ink.text, question, width);
  paragraph(&canvas(), {x, card.min.y + px(34)}, width, 14, 20, ink.body, why);
  paragraph(&canvas(), {x, card.min.y + earlier_top}, width, 12, 17, ink.text2, life.earlier);
  column.describe(question, concat(why, life.earlier.empty() ? "" : " ", life.earlier), card);
}

void draw_retry_heading(const Observation& seen, ScrollColumn& column, size_t number, const FutureLife& life,
                        const LifeAttempt& attempt) {
  column.space(4);
  column.separator();
  const float middle = column.row(px(38)).min.y + px(20);
  const std::string name = concat("Retry ", number);
  const float x = column.left() + text({column.left(), middle}, Font::semibold, 14, ink.text, name) + px(10);
  column.describe(
      name,
      concat(life.id, " ", life.command, ", shadow entry ", shadow_entry_label(seen.names, attempt.entry)),
      draw_attempt_chip(seen, {x, middle}, attempt.entry));
}

void draw_life_stage(Context& context, ScrollColumn& column, const FutureLife& life,
                     const LifeAttempt& attempt, const LifeStage& stage, size_t number) {
  const std::string title =
      stage.kind == LifeStageKind::accepted ? concat("Accepted at index ", stage.index) : stage.title;
  const Rect row = column.row(px(phone() ? 44 : 26));
  const Rect target{{row.min.x - px(8), row.min.y}, {row.max.x + px(8), row.max.y}};
  const float middle = row.middle().y;
  if (hovered(target)) canvas().AddRectFilled(target.min, target.max, mix(ink.bg1, ink.accent, 0.05f), px(6));
  const ImU32 colour = stage.kind == LifeStageKind::cancelled  ? ink.danger
                       : stage.kind == LifeStageKind::resolved ? ink.ok
                                                               : ink.text;
  const float x = row.min.x + text({row.min.x, middle}, Font::semibold, 14, colour, title) + px(10);
  const float time =
      text(canvas(), {row.max.x, middle}, Align::right, Font::mono, 13, ink.text2, time_label(stage.time_us));
  elided_text({x, middle}, Font::regular, 13, ink.text2, stage.detail, row.max.x - time - px(10) - x);

  const std::string name = concat(shadow_entry_name(context.frame.observation.names, attempt.entry),
                                  " stage ", number, ": ", title);
  if (!column.hot_area("life " + name, target, name,
                       concat(capital(stage.detail), ", at ", time_label(stage.time_us))))
    return;
  // The selection is pinned, because another future may be the latest to change at that earlier moment.
  context.selection.chosen = proposal_item(life.attempt_id, 0);
  ask(context, cmd::SeekEvent{stage.event});
}

/// Draws the scrolling part of the page, which ends with a line for each stage of each attempt.
void draw_future_column(Context& context, const Rect& area, const std::vector<const FutureLife*>& chain) {
  ScrollColumn column(context, "future page", area, {.top = 4, .bottom = 0});
  draw_future_picture(context, column, *chain.back());
  draw_future_verdict(context.frame, column, *chain.back());
  size_t number = 0;
  for (const FutureLife* life : chain) {
    for (const LifeAttempt& attempt : life->attempts) {
      if (number > 0) draw_retry_heading(context.frame.observation, column, number, *life, attempt);
      const std::vector<const LifeStage*> stages = lasting_stages(attempt);
      for (size_t i = 0; i < stages.size(); ++i)
        draw_life_stage(context, column, *life, attempt, *stages[i], i + 1);
      ++number;
    }
  }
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
  const Rect buttons{{area.min.x, area.max.y - px(48)}, area.max};
  Rect body{area.min, {area.max.x, buttons.min.y}};
  body.max.y -= draw_journey_link(context, body, life.attempt_id);
  draw_future_column(context, body, chain);
  draw_future_buttons(context, buttons, *chain.back());
}

}  // namespace paxoscope::ui
