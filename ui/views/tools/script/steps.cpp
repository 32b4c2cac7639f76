#include "ui/views/tools/script/steps.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/debug/diagnosis.h"
#include "engine/file/server_marks.h"
#include "engine/file/setup_edit.h"
#include "engine/run/run.h"
#include "lesson/play.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/algorithm/counterexample_view.h"
#include "ui/views/tools/script/predict.h"
#include "view/describe_text.h"
#include "view/spoken.h"

namespace paxoscope::ui {
namespace {

const ImVec2 kArrow{26, 28};

/// Kept between frames: how far the steps are scrolled, and which step was last brought into view.
struct LessonMemory {
  Scroll scroll;
  int revealed = -1;
};

LessonMemory& memory(const Context& context) {
  return context.memory.of<LessonMemory>("steps");
}

void go_to(Context& context, size_t step) {
  const std::vector<LessonStep>& steps = context.frame.lesson;
  if (steps[step].reached) return ask(context, cmd::SeekEvent{steps[step].event});
  ask(context, cmd::SeekNarration{step});
}

void draw_mark(ImVec2 c, LessonState state) {
  const float s = scale();
  if (state == LessonState::done) {
    canvas().AddCircleFilled(c, 8 * s, ink.bg3);
    tick(canvas(), c, ink.text);
  } else if (state == LessonState::current) {
    canvas().AddCircleFilled(c, 8 * s, ink.accent);
    canvas().AddTriangleFilled({c.x - 2.2f * s, c.y - 4 * s}, {c.x - 2.2f * s, c.y + 4 * s},
                               {c.x + 4 * s, c.y}, ink.on_accent);
  } else {
    canvas().AddCircle(c, 7.25f * s, ink.line2, 0, 1.5f * s);
  }
}

/// Says that steps may never be reached because the user has acted or another protocol runs; else empty.
std::string off_script(const Frame& frame) {
  if (frame.scenario.lesson && frame.run != nullptr && frame.run->can_undo())
    return "**Off script.** Your actions have changed the run, so some steps may never be reached.";
  const std::vector<std::string>& own = frame.scenario.protocols;
  const std::string& running = frame.observation.protocol;
  if (frame.lesson.empty() || own.empty() || running.empty()) return {};
  if (std::find(own.begin(), own.end(), running) != own.end()) {
    // A side that runs alone gets no note, because a comparison's own task and opening example do that.
    if (!frame.scenario.lesson || frame.run == nullptr || frame.run->beside() == nullptr ||
        has_narrated_protocols(*frame.run))
      return {};
    return "**Off script.** This lesson was written for another comparison, so its steps may not describe "
           "this one.";
  }
  std::vector<std::string> names;
  for (const std::string& id : own) names.push_back(protocol_name(id));
  return concat("**Off script.** This scenario was written for ", list_in_words(names), ". With ",
                protocol_name(running), ", some steps may never be reached.");
}

std::string lesson_caption(const Frame& frame) {
  const int present = present_step(frame.lesson);
  const size_t count = frame.lesson.size();
  if (present < 0)
    return concat("Scenario, ", quantity(count != 0 ? count : frame.scenario.steps.size(), "step"));
  return concat("Step ", present + 1, " of ", count, off_script(frame).empty() ? "" : ", off script");
}

void draw_segments(const Rect& row, const std::vector<LessonStep>& steps) {
  if (steps.empty()) return;
  const auto count = static_cast<float>(steps.size());
  const float gap = 4 * scale(), width = (row.width() - gap * (count - 1)) / count;
  float x = row.min.x;
  for (const LessonStep& step : steps) {
    const ImU32 colour = step.state == LessonState::done      ? ink.text2
                         : step.state == LessonState::current ? ink.accent
                                                              : ink.bg3;
    canvas().AddRectFilled({x, row.min.y}, {x + width, row.max.y}, colour, px(2));
    x += width + gap;
  }
}

/// Returns where it ends.
float draw_steps_head(Context& context, const Rect& area) {
  const std::string caption = lesson_caption(context.frame);
  const float x = area.min.x + px(16);
  if (area.height() < px(320)) {  // A low tool leaves the scenario's title to the top bar.
    const float bottom = area.min.y + px(44), middle = area.min.y + px(22), arrow = phone() ? 44 : 32;
    const float dashes = x + text({x, middle}, Font::regular, 12, ink.text2, caption) + px(16),
                right = area.max.x - px(2 * arrow + 16);
    draw_segments({{dashes, middle - px(2)}, {std::min(right, dashes + px(320)), middle + px(2)}},
                  context.frame.lesson);
    draw_arrows(context, area.max.x - px(8), middle, {arrow, arrow});
    context.semantics.add("lesson", SemanticRole::heading, context.frame.scenario.title, caption,
                          {x, area.min.y}, {right, bottom});
    return bottom;
  }
  text({x, area.min.y + px(20)}, Font::regular, 12, ink.text2, caption);
  draw_arrows(context, area.max.x - px(8), area.min.y + px(phone() ? 22 : 20),
              phone() ? ImVec2{44, 44} : kArrow);
  const std::string& title = context.frame.scenario.title;
  const float width = area.width() - px(32), top = area.min.y + px(34);
  float y = top + px(20);
  if (text_width(Font::semibold, 16, title) <= width)
    text({x, top + px(10)}, Font::semibold, 16, ink.text, title);
  else
    y = top + paragraph(&canvas(), {x, top}, width, 14, 20, ink.text, concat("**", title, "**"));
  context.semantics.add("lesson", SemanticRole::heading, title, caption, {x, area.min.y + px(8)},
                        {area.max.x - px(64), y + px(2)});
  draw_segments({{x, y + px(8)}, {area.max.x - px(16), y + px(12)}}, context.frame.lesson);
  hairline(canvas(), {area.min.x, y + px(26)}, {area.max.x, y + px(26)}, ink.line);
  return y + px(27);
}

/// The current step: a card with its narration. Returns its height with the space below.
float draw_current(Context& context, const Rect& area, float top, const LessonStep& step) {
  const float text_left = area.min.x + px(48), width = area.max.x - px(24) - text_left;
  const float title = paragraph(nullptr, {0, 0}, width, 14, 20, 0, concat("**", step.title, "**"));
  const float body = paragraph(nullptr, {0, 0}, width, 13, 20, 0, step.text);
  const float height = px(12) + title + (body > 0 ? px(4) + body : 0) + px(12);
  const Rect card{{area.min.x + px(8), top}, {area.max.x - px(8), top + height}};
  canvas().AddRectFilled(card.min, card.max, ink.bg2, px(8));
  canvas().AddRectFilled({card.min.x, card.min.y + px(8)}, {card.min.x + px(3), card.max.y - px(8)},
                         ink.accent, px(1.5f));
  draw_mark({area.min.x + px(28), top + px(22)}, LessonState::current);
  paragraph(&canvas(), {text_left, top + px(12)}, width, 14, 20, ink.text, concat("**", step.title, "**"));
  paragraph(&canvas(), {text_left, top + px(16) + title}, width, 13, 20, ink.body, step.text);
  const Rect seen = memory(context).scroll.clipped(card);
  context.semantics.add("narration", SemanticRole::text, step.title, step.text, seen);
  return height + px(4);
}

/// `concealed`: the step's title might give away the answer to an open question.
float draw_step(Context& context, const Rect& area, float top, size_t number, bool concealed) {
  const LessonStep hidden{.title = "…", .text = {}};
  const LessonStep& step = concealed ? hidden : context.frame.lesson[number];
  const std::string key = concat("step ", number);
  const std::string label = concat("Step ", number + 1, ": ", step.title);
  const char* state = step.state == LessonState::done      ? "done"
                      : step.state == LessonState::current ? "current"
                                                           : "upcoming";
  if (step.state == LessonState::current) {
    const float height = draw_current(context, area, top, step);
    const Rect head{{area.min.x + px(8), top}, {area.max.x - px(8), top + px(phone() ? 44 : 40)}};
    if (hot_area(context, key, memory(context).scroll.clipped(head), label, state)) go_to(context, number);
    return height;
  }
  const float room = area.width() - px(48 + 16);
  const bool wraps = text_width(Font::regular, 13, step.title) > room;
  const float lines = wraps ? paragraph(nullptr, {}, room, 13, 18, 0, step.title) : px(18);
  const float height = std::max(px(phone() ? 44 : 32), lines + px(14)), middle = top + height / 2;
  const Rect row{{area.min.x + px(8), top}, {area.max.x - px(8), top + height}};
  const Rect seen = memory(context).scroll.clipped(row);
  const bool over = hovered(seen);
  if (over) canvas().AddRectFilled(row.min, row.max, ink.bg2, px(6));
  draw_mark({area.min.x + px(28), middle}, step.state);
  const ImU32 colour = over ? ink.text : step.state == LessonState::done ? ink.text2 : ink.text3;
  if (wraps)
    paragraph(&canvas(), {area.min.x + px(48), middle - lines / 2}, room, 13, 18, colour, step.title);
  else
    text({area.min.x + px(48), middle}, Font::regular, 13, colour, step.title);
  if (hot_area(context, key, seen, label, state)) go_to(context, number);
  return height;
}

/// Draws a step of a script that has no narration, as its file has it. Returns its height.
float draw_plain_step(Context& context, const Rect& area, float top, size_t number) {
  const ScenarioStep& step = context.frame.scenario.steps[number];
  std::string moment, actions;
  if (step.at_us >= 0) moment = "at " + time_label(step.at_us);
  if (step.after_us >= 0) append_item(moment, ", ", "after ", time_label(step.after_us));
  if (step.when.kind != ConditionKind::none) append_item(moment, ", ", "when ", format_condition(step.when));
  for (const Action& action : step.actions) append_item(actions, "; ", format_action(action));
  const std::string line = concat(capital(moment), moment.empty() || actions.empty() ? "" : ": ", actions);
  const float height = paragraph(&canvas(), {area.min.x + px(16), top + px(4)}, area.width() - px(32), 13, 20,
                                 ink.text2, line) +
                       px(8);
  context.semantics.add(concat("step ", number), SemanticRole::text, concat("Step ", number + 1), line,
                        memory(context).scroll.clipped({{area.min.x, top}, {area.max.x, top + height}}));
  return height;
}

// --- expectations

struct Expected {
  std::string text;
  bool known = false, held = false;
  bool is_violation = false;  ///< What is expected is that an invariant is violated.
};

/// The scenario's expectations, followed by the actions that failed and the limits that the run exceeded.
size_t expectation_count(const Frame& frame) {
  const size_t written = frame.scenario.expectations.size();
  return frame.expectations != nullptr ? std::max(written, frame.expectations->size()) : written;
}

/// Returns "request 1 succeeds" for "operation op#1 ok".
std::string claim_in_words(const Claim& claim) {
  const auto is = [&](auto state) { return claim.states == 1U << static_cast<unsigned>(state); };
  const std::string request =
      concat(claim.client == 0 ? "" : concat("client k", claim.client, "'s "), "request ", claim.number);
  if (claim.of_future)
    return concat("the future of ", request,
                  is(FutureState::accepted)    ? " is accepted"
                  : is(FutureState::resolved)  ? " is resolved"
                  : is(FutureState::cancelled) ? " is cancelled"
                  : is(FutureState::unknown)   ? " has an unknown outcome"
                                               : " is resolved or cancelled");
  return concat(request, is(HistoryEventKind::ok)        ? " succeeds"
                         : is(HistoryEventKind::failed)  ? " fails"
                         : is(HistoryEventKind::asked)   ? " is retried"
                         : is(HistoryEventKind::unknown) ? " has an unknown outcome"
                                                         : " ends");
}

/// "leader changes" counts deciding ballots, so it is shown under the name that says so.
std::string accurate_text(const Expectation& written) {
  constexpr const char* kSides[] = {"", "left ", "right ", "only left ", "only right "};
  if (written.kind == Expectation::Kind::claim)
    return kSides[static_cast<size_t>(written.side)] + claim_in_words(written.claim);
  const bool at_most = written.kind == Expectation::Kind::leader_changes_at_most;
  if (!at_most && written.kind != Expectation::Kind::leader_changes_at_least) return written.text;
  return concat(kSides[static_cast<size_t>(written.side)], "deciding ballot changes at ",
                at_most ? "most " : "least ", written.value);
}

Expected expectation(const Frame& frame, size_t i) {
  const std::vector<ExpectationResult>* results = frame.expectations;
  if (i >= frame.scenario.expectations.size()) return {(*results)[i].text, true, false};
  const Expectation& written = frame.scenario.expectations[i];
  const bool names_invariant =
      written.kind == Expectation::Kind::violated && !written.name.empty() && written.side == Side::both;
  const std::string named = named_claim(accurate_text(written), frame.observation.names);
  Expected expected{frame.observation.words.say(named), false, false,
                    written.kind == Expectation::Kind::violated};
  if (results != nullptr && i < results->size())
    expected.known = (*results)[i].known, expected.held = (*results)[i].held;
  if (names_invariant) {
    const char* outcome = !expected.known ? " will be violated"
                          : expected.held ? " is violated, as expected"
                                          : " was expected to be violated, but holds";
    expected.text = invariant_title(written.name, frame.observation.protocol) + outcome;
  }
  return expected;
}

/// A tick would say that all is well, so an expected violation gets a warning sign.
void draw_violation_mark(ImVec2 centre) {
  canvas().AddTriangleFilled({centre.x, centre.y - px(8)}, {centre.x + px(8), centre.y + px(7)},
                             {centre.x - px(8), centre.y + px(7)}, ink.danger);
  text(canvas(), {centre.x, centre.y + px(1)}, Align::centre, Font::semibold, 11, ink.bg0, "!");
}

float expectations_height(const Frame& frame, float width) {
  const size_t count = expectation_count(frame);
  if (count == 0) return 0;
  float height = px(36) + px(12);
  for (size_t i = 0; i < count; ++i)
    height += paragraph(nullptr, {0, 0}, width - px(32 + 30), 13, 20, 0, expectation(frame, i).text) + px(4);
  return height;
}

/// A card at the panel's foot: what should come out, and whether it did.
void draw_expectations(Context& context, const Rect& card) {
  rounded_rect(canvas(), card, px(8), ink.bg2, ink.line, px(1));
  text({card.min.x + px(12), card.min.y + px(20)}, Font::semibold, 13, ink.text, "Expected outcome");
  const size_t count = expectation_count(context.frame);
  size_t held = 0, known = 0;
  float y = card.min.y + px(36);
  for (size_t i = 0; i < count; ++i) {
    const Expected expected = expectation(context.frame, i);
    held += expected.known && expected.held;
    known += expected.known;
    const ImVec2 c{card.min.x + px(20), y + px(10)};
    if (expected.known && expected.held && expected.is_violation)
      draw_violation_mark(c);
    else if (expected.known)
      quorum_mark(canvas(), c, 7, expected.held);
    else
      canvas().AddCircle(c, 6.25f * scale(), ink.line2, 0, 1.5f * scale());
    const float height = paragraph(&canvas(), {card.min.x + px(34), y}, card.width() - px(46), 13, 20,
                                   expected.known ? ink.body : ink.text2, expected.text);
    const std::string key = concat("expectation ", i);
    context.semantics.add(key, SemanticRole::text, expected.text,
                          !expected.known ? "not yet checked"
                          : expected.held ? "met"
                                          : "not met",
                          {card.min.x, y}, {card.max.x, y + height});
    y += height + px(4);
  }
  const std::string words = known == 0 ? "checked at the end" : concat(held, " of ", known, " met");
  text(canvas(), {card.max.x - px(12), card.min.y + px(20)}, Align::right, Font::regular, 12, ink.text2,
       words);
}

/// Returns the first step, from the current one on, whose question has not been answered; SIZE_MAX if there
/// is none.
size_t first_open_question(const Frame& frame, int present) {
  for (auto step = static_cast<size_t>(std::max(present, 0)); step < frame.lesson.size(); ++step) {
    const auto answers_it = [&](const GivenAnswer& given) { return given.step == step; };
    if (asks(frame, static_cast<int>(step)) &&
        std::none_of(frame.answers->begin(), frame.answers->end(), answers_it))
      return step;
  }
  return SIZE_MAX;
}

/// Draws all steps, their narration and the expected outcome in a list that scrolls.
void draw_all_steps(Context& context, const Rect& area) {
  const int present = present_step(context.frame.lesson);
  // A question comes first; what is expected stands there again with the next step.
  const bool asked = asks(context.frame, present);
  const float foot = asked
                         ? question_height(context.frame, static_cast<size_t>(present), area.width() - px(16))
                         : expectations_height(context.frame, area.width());
  // A long card gives way to the steps: it scrolls with them when the panel is low.
  const bool fixed_foot = foot > 0 && foot < area.height() * 0.4f;
  Rect list = area;
  if (const float end = draw_diagnosis(context, area, area.min.y + px(8), "script"); end > area.min.y + px(8))
    list.min.y = end;
  if (fixed_foot) list.max.y -= foot + px(16);
  LessonMemory& kept = memory(context);
  Scroll& rows = kept.scroll;
  rows.begin(context, list);
  float y = rows.top() + px(8);
  if (const std::string off = off_script(context.frame); !off.empty()) {
    const float used =
        paragraph(&canvas(), {area.min.x + px(16), y + px(4)}, area.width() - px(32), 13, 20, ink.text2, off);
    context.semantics.add("off script", SemanticRole::text, "Off script", off, {area.min.x, y},
                          {area.max.x, y + used});
    y += used + px(12);
  }
  // A counterexample opens in the middle, and its summary says where it comes from.
  if (present < 0 || context.frame.scenario.topic == kCounterexampleTopic) {
    const std::string summary =
        named_label(context.frame.scenario.summary, narration_names(context.frame.scenario));
    const float used = paragraph(&canvas(), {area.min.x + px(16), y + px(4)}, area.width() - px(32), 13, 20,
                                 ink.body, summary);
    context.semantics.add("summary", SemanticRole::text, "Summary", summary, {area.min.x, y},
                          {area.max.x, y + used});
    y += used + px(12);
  }
  const size_t open_question = first_open_question(context.frame, present);
  for (size_t i = 0; i < context.frame.lesson.size(); ++i) {
    const float height = draw_step(context, area, y, i, i > open_question);
    if (static_cast<int>(i) == present && kept.revealed != present)
      rows.reveal(context, y - px(40), y + height + px(40));
    y += height;
  }
  for (size_t i = 0; context.frame.lesson.empty() && i < context.frame.scenario.steps.size(); ++i)
    y += draw_plain_step(context, area, y, i);
  if (present < 0 && kept.revealed >= 0) rows.to_top();
  kept.revealed = present;
  const float foot_top = fixed_foot ? area.max.y - px(8) - foot : y + px(8);
  const Rect card{{area.min.x + px(8), foot_top}, {area.max.x - px(8), foot_top + foot}};
  const auto draw_foot = [&] {
    asked ? draw_question(context, static_cast<size_t>(present), card) : draw_expectations(context, card);
  };
  if (foot > 0 && !fixed_foot) {
    draw_foot();
    y += foot + px(16);
  }
  rows.end(y - rows.top() + px(8));
  if (fixed_foot) draw_foot();
}

}  // namespace

int present_step(const std::vector<LessonStep>& steps) {
  int present = -1;
  for (size_t i = 0; i < steps.size(); ++i)
    if (steps[i].state != LessonState::to_come) present = static_cast<int>(i);
  return present;
}

void draw_arrows(Context& context, float right, float middle, ImVec2 css_size) {
  if (context.frame.recording != nullptr) return;
  const std::vector<LessonStep>& steps = context.frame.lesson;
  const int present = present_step(steps);
  const float width = px(css_size.x), top = middle - px(css_size.y) / 2, bottom = top + px(css_size.y);
  const Rect back{{right - 2 * width, top}, {right - width, bottom}};
  const Rect next{{right - width, top}, {right, bottom}};
  if (button(context, "lesson back", back, ButtonStyle::plain, "Previous step", "", icon::angle_left,
             present > 0)) {
    go_to(context, static_cast<size_t>(present - 1));
  }
  if (button(context, "lesson next", next, ButtonStyle::plain, "Next step", "", icon::angle_right,
             present + 1 < static_cast<int>(steps.size()))) {
    go_to(context, static_cast<size_t>(present + 1));
  }
}

bool has_open_question(const Frame& frame) {
  const int present = present_step(frame.lesson);
  const size_t open = first_open_question(frame, present);
  return frame.run != nullptr && !frame.run->journal().empty()
             ? present >= 0 && open == static_cast<size_t>(present)
             : open != SIZE_MAX;
}

bool has_script(const Frame& frame) {
  if (frame.recording != nullptr) return false;
  const std::vector<Expectation>& written = frame.scenario.expectations;
  const auto is_specific = [](const Expectation& one) { return one.kind != Expectation::Kind::no_violation; };
  return !frame.lesson.empty() || !frame.scenario.steps.empty() ||
         expectation_count(frame) > written.size() ||
         std::any_of(written.begin(), written.end(), is_specific);
}

void draw_script(Context& context, const Rect& area) {
  const float top = draw_steps_head(context, area);
  draw_all_steps(context, {{area.min.x, top}, area.max});
}

void draw_narration(Context& context, const Rect& area, const LessonStep& step) {
  const std::string title = concat("**", step.title, "**"),
                    whole = concat("**", step.title, ".** ", step.text);
  const bool fits =
      !step.text.empty() && paragraph(nullptr, {}, area.width(), 12, 14, 0, whole) <= area.height();
  const float size = fits ? 12 : 14, line = fits ? 14 : 18,
              height = paragraph(nullptr, {}, area.width(), size, line, 0, fits ? whole : title);
  paragraph(&canvas(), {area.min.x, std::round(area.middle().y - height / 2)}, area.width(), size, line,
            ink.body, fits ? whole : title);
  if (!fits && hovered(area)) tooltip(step.text);
  context.semantics.add("narration", SemanticRole::text, step.title, step.text, area);
}

}  // namespace paxoscope::ui
