// One frame of a lesson: words on top, the picture, what is asked or offered, and the foot.
#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "scenarios/builtin.h"
#include "scenarios/exam/lesson_practice.h"
#include "ui/kit/widgets.h"
#include "ui/screens/common/revision.h"
#include "ui/screens/lesson/bare_comparison.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/look.h"
#include "ui/screens/lesson/screen.h"
#include "ui/screens/lesson/shop_layout.h"
#include "ui/screens/lesson/sides.h"
#include "ui/screens/lesson/state_picture.h"
#include "ui/screens/lesson/traitor_tools.h"
#include "ui/screens/lesson/what_if_screen.h"
#include "ui/chrome/lms_package.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/print/focus_figure.h"

namespace paxoscope::ui {
namespace {

/// Returns the colour of the newest entry that a title names, or a neutral one if no log holds such an entry.
ImU32 named_entry_colour(const LessonLook& look, const std::string& title) {
  Epoch newest;
  for (const ServerView& server : look.seen.servers)
    for (const LogCell& cell : server.cells)
      if (title.find(concat("`", cell.label, "`")) != std::string::npos) newest = std::max(newest, cell.epoch);
  return newest ? colours_of(newest, look.timeline).stroke : ink.neutral.stroke;
}

/// Lines of text that have room whatever a step says, so that the picture stays where it is.
float lines_kept(LessonForm form) { return form == LessonForm::phone ? 4 : 2; }

constexpr double kFootStays = 3;  ///< seconds after the pointer moved, in a lecture

}  // namespace

std::string LessonScreen::heading() const {
  if (shows_question()) return asked_.words;
  return told_.place == LessonPlace::task ? told_.text : told_.title;
}

std::string LessonScreen::solved_text() const {
  const LessonTask& task = *play_->lesson().task;
  const uint32_t moves = task.budget - play_->budget_left();
  const bool traitor = uses_tray(tools_), has_free_moves = play_->run().journal().size() > moves;
  const std::string count = traitor ? traitor_tally(play_->run().journal())
                                    : concat(quantity(moves, "move"), has_free_moves ? ", not counting heals and restarts" : "");
  const std::string outcome = solution_shown_                 ? concat("This solution takes ", count)
                              : moves == 0 && !has_free_moves ? "Solved without any moves"
                                                              : concat(traitor ? "Solved with " : "Solved in ", count);
  return concat("**", outcome, ".**", task.solved.empty() ? "" : " ", task.solved);
}

/// What is said below the heading.
std::string LessonScreen::verdict() const {
  if (told_.place == LessonPlace::task) {
    if (!refusal_.empty()) return concat("That is not possible: ", refusal_, ".");
    if (!movement_.way.empty()) return "Running\u2026";  // what comes of it is said where it shows
    const LessonPlay::Judged judged = play_->judged();
    const std::vector<std::string>& hints = play_->lesson().task->hints;
    if (judged == LessonPlay::Judged::open && hints_ > 0) return concat("**Hint ", hints_, " of ", hints.size(), ":** ", hints[hints_ - 1]);
    return judged == LessonPlay::Judged::reached  ? solved_text()
           : judged == LessonPlay::Judged::missed ? concat("**Not solved yet.** ", lacked_, lacked_.empty() ? "" : " ", retry_advice(seen_))
           : uses_tray(tools_)                    ? tray_instruction(seen_)
                                                  : "The simulation is paused. Make your moves, then let it run.";
  }
  if (lecture_ && reveals_here_ && !asked_.open && !asked_.because.empty()) return asked_.because;
  return told_.place == LessonPlace::last_question && !asked_.open ? asked_.because : told_.text;
}

void LessonScreen::draw_verdict(Context& context, ImVec2 left_middle, const LessonLook& look) {
  const bool right = said_.right;
  const std::string words = concat("You said: ", spoken(said_.words));
  const float css = look.form == LessonForm::lecture ? 20 : 14, half = px(css * 1.07f);
  const float width = text_width(Font::regular, css, words) + px(css * 3.2f);
  const Rect chip{{left_middle.x, left_middle.y - half}, {left_middle.x + width, left_middle.y + half}};
  rounded_rect(canvas(), chip, half, mix(ink.bg0, right ? ink.ok : ink.danger, 0.15f), 0, 0);
  const ImVec2 mark{chip.min.x + px(css * 1.2f), left_middle.y};
  if (right) quorum_mark(canvas(), mark, css * 0.57f, true);
  else cross(canvas(), mark, px(css * 0.3f), ink.danger, px(2));
  text({chip.min.x + px(css * 2.2f), left_middle.y}, Font::regular, css, ink.text, words);
  context.semantics.add("lesson verdict", SemanticRole::text, words, right ? "correct" : "incorrect", chip);
}

float LessonScreen::draw_head(Context& context, const Rect& head, const LessonLook& look) {
  const LessonSizes& s = look.sizes;
  const bool phone = look.form == LessonForm::phone, moving = !movement_.way.empty();
  const Align align = phone ? Align::left : Align::centre;
  const std::string heading = this->heading(), words = verdict();
  SentenceStyle title{s.title, s.title_line, ink.text, true, named_entry_colour(look, heading), align, moving};
  SentenceStyle body{s.text, s.text_line, phone ? ink.body : ink.text2, false, 0, align, moving};
  // A question or a task can be several sentences long. As a heading it is set smaller, to leave room for the picture.
  const float title_lines = told_.place == LessonPlace::last_question ? (phone ? 5.0f : 2.0f) : phone ? 2.4f : look.form == LessonForm::wide ? 2.0f : 1.5f;
  title = fitted(title, head.width(), px(s.title_line) * title_lines + 1, heading);
  const bool explains = !moving && !lecture_ && !said_.words.empty() && !said_.right;
  body = fitted(body, head.width(), head.height() * (phone ? 0.22f : 0.19f), explains ? concat(words, " ", said_.words, " ", said_.because) : words);
  // The answer that was given stands beside the title where there is room, else below it.
  const bool said = !moving && !lecture_ && !said_.words.empty();
  const float chip =
      said ? text_width(Font::regular, 14, concat("You said: ", said_.words)) + px(14 * 3.2f + 18) : 0;
  const float one_line = text_width(Font::semibold, title.css_size, heading);
  const bool beside = said && !phone && one_line + chip < head.width();
  float y = head.min.y, title_right = head.max.x;
  if (beside) {
    title.align = Align::left;
    const float x = std::round(head.min.x + (head.width() - one_line - chip) / 2);
    y += sentence(&canvas(), {x, y}, head.width(), title, heading);
    title_right = x + one_line;
    draw_verdict(context, {x + one_line + px(18), head.min.y + px(title.css_line) / 2}, look);
  } else {
    y += sentence(&canvas(), {head.min.x, y}, head.width(), title, heading);
  }
  context.semantics.add("lesson title", SemanticRole::heading, spoken(heading), "", head.min, {title_right, y});
  y += px(phone ? 4 : s.text * 0.4f);
  const float top = y;
  // Short lines are read more easily, if there are not more than two.
  float column = std::min(head.width(), px(look.form == LessonForm::lecture ? 1000 : 900));
  if (sentence(nullptr, {0, 0}, column, body, words) > 2.5f * px(body.css_line)) column = head.width();
  const float left = phone ? head.min.x : std::round((head.min.x + head.max.x - column) / 2);
  terms_.spots.clear();
  y += sentence(&canvas(), {left, y}, column, body, words, moving ? nullptr : &terms_.spots);
  if (!words.empty())
    context.semantics.add("lesson text", SemanticRole::text, spoken(words), "", {head.min.x, top}, {head.max.x, y});
  if (told_.place == LessonPlace::task && !moving && !tools_.stations.empty()) {
    const float row = px(s.text_line);
    draw_stations(context, {{head.min.x, y}, {head.max.x, y + row}}, look, tools_, play_->judged() == LessonPlay::Judged::reached);
    y += row;
  }
  if (said && !said_.right && !said_.because.empty()) {
    const std::string because = concat("**", said_.words, "?** ", said_.because);
    const float from = y;
    y += sentence(&canvas(), {head.min.x, y}, head.width(), body, because);
    context.semantics.add("lesson because", SemanticRole::text, spoken(because), "", {head.min.x, from}, {head.max.x, y});
  }
  if (said && !beside) {
    draw_verdict(context, {head.min.x, y + px(20)}, look);
    y += px(36);
  }
  return std::max(y, top + px(s.text_line) * lines_kept(look.form));
}

std::vector<Offer> LessonScreen::offers() const {
  std::vector<Offer> offers;
  if (told_.place != LessonPlace::end) return offers;
  if (play_->has_task()) offers.push_back({"offer task", "Your turn", "Try a hands-on task", icon::flag});
  if (!play_->rule_switch().empty())
    offers.push_back({"offer rule", "Replay with the rule disabled", "See why the rule is needed", icon::bolt});
  if (lecture_ || in_lms_package()) return offers;
  std::string kinds;
  for (const exam::Kind* kind : exam::kinds_for_lesson(scenario().id)) append_item(kinds, " · ", kind->name);
  if (!kinds.empty()) offers.push_back({"offer practice", "Practise this topic", kinds, icon::pencil});
  if (find_builtin(scenario().id) == nullptr) return offers;  // A teacher has sent this lesson, and keeps its answer key.
  offers.push_back({"offer sheet", "Export a class handout", "Printable, with a separate answer key", icon::save});
  if (!phone()) offers.push_back({"offer scorm", "Export an LMS package", "SCORM, for Moodle, ILIAS or Canvas", icon::share});
  return offers;
}

float LessonScreen::side_height(const LessonLook& look, const Rect& view) const {
  if (!movement_.way.empty() && !lecture_) return 0;
  if (told_.place == LessonPlace::task) return tools_height(look, tools_);
  if (told_.place == LessonPlace::end) return offers_height(look, offers().size());
  const bool shown = !asked_.options.empty() && (asked_.open || lecture_ || told_.place == LessonPlace::last_question);
  const float width = view.width() * (look.form == LessonForm::phone ? 1 : 0.36f);
  return shown ? options_height(look, asked_, width) : 0;
}

LessonScreen::Wish LessonScreen::draw_side(Context& context, const LessonLayout& layout, LessonLook& look) {
  if (told_.place == LessonPlace::task) {
    const FreeAct pressed = draw_tools(context, layout.side, look, tools_);
    if (look.picked) use_tool(*look.picked);
    act(pressed);
  } else if (told_.place == LessonPlace::end) {
    const std::vector<Offer> all = offers();
    const std::optional<size_t> pressed = draw_offers(context, layout.side, look, all);
    if (!pressed) return Wish::none;
    if (all[*pressed].key == "offer sheet") return Wish::sheet;
    if (all[*pressed].key == "offer scorm") return Wish::scorm;
    if (all[*pressed].key == "offer practice") {
      const std::string_view id = scenario().id;
      context.commands.push_back(practise_lessons({&id, 1}, now_s_));
      return Wish::none;
    }
    if (all[*pressed].key == "offer task" ? play_->begin_task() : play_->without_rule()) move_here();
  } else if (const std::optional<size_t> option = draw_options(context, layout.side, look, asked_)) {
    choose(*option);
  }
  return Wish::none;
}

void LessonScreen::draw_traitor_task(Context& context, const Rect& body, LessonLook& look) {
  const TraitorLayout layout = lay_out_traitor_task(look.form, body);
  const FocusStyle focus{.focus = {.view = StepView::certificates}, .verdict = false};
  if (has_focus_view(seen_, focus.focus)) draw_focused_picture(context, layout.picture, 0, focus, look);
  else draw_lesson_stage(context, layout.picture, look);
  look.scrolling = body;
  const TraitorMoves moves = draw_traitor_tools(context, layout.tools, look, tools_);
  if (!look.rests) return;  // The tray shows a moment that the run is about to leave.
  if (look.picked) use_tool(*look.picked);
  for (const Action& action : moves.actions) use_in_task(action);
  act(moves.free_act);
}

FootLook LessonScreen::foot(const std::string& next_title) const {
  FootLook foot;
  const auto steps = static_cast<int>(play_->steps()), step = static_cast<int>(told_.step);
  foot.steps = steps;
  const bool behind = told_.place == LessonPlace::last_question || told_.place == LessonPlace::hook_again ||
                      told_.place == LessonPlace::recall || told_.place == LessonPlace::end;
  foot.step = told_.place == LessonPlace::hook ? -1 : behind ? steps : step;
  foot.can_back =
      told_.place != LessonPlace::hook && (told_.place != LessonPlace::step || step > 0 || play_->lesson().hook.has_value());
  foot.can_again = step > 0 && (told_.place == LessonPlace::step || told_.place == LessonPlace::question);
  foot.minutes_left =
      std::max(1, static_cast<int>(play_->lesson().minutes) * (steps - std::max(foot.step, 0)) / std::max(steps, 1));
  if (lecture_) foot.note = play_->scenario().title;
  foot.faded = foot_faded();
  switch (told_.place) {
    case LessonPlace::question:
      foot.next = lecture_ && reveals_here_ ? "Show the answer" : "Show what happens";
      if (lecture_) foot.note = concat("Show of hands: press 1 to ", asked_.options.size(), " to count votes.");
      break;
    case LessonPlace::step:
      if (shows_question()) foot.note = spoken(told_.title);
      if (lecture_ && asked_.all_hands() > 0) foot.note = quantity(asked_.all_hands(), "vote");
      break;
    case LessonPlace::last_question:
      if (asked_.open) foot.next = "Show the answer";
      if (!lecture_) foot.note = "One last question";
      break;
    case LessonPlace::task: {
      const LessonPlay::Judged judged = play_->judged();
      foot.next = judged == LessonPlay::Judged::open ? "Let it run" : "Back to the lesson";
      if (judged == LessonPlay::Judged::open && movement_.way.empty() && is_stalled_on_tray(seen_)) foot.next = "Send the rest and run";
      foot.note = judged == LessonPlay::Judged::reached ? "Task complete" : "Your turn";
      foot.back = "Undo", foot.again = "Start over";
      foot.can_back = play_->can_undo(), foot.can_again = true;
      foot.minutes_left = -1;
      break;
    }
    case LessonPlace::end:
      foot.next = next_title.empty() ? "Open the lab" : "Next lesson";
      foot.note = next_title.empty() ? "Done" : concat("Next: ", next_title);
      if (ends_route_) {
        foot.next = "Start practice";
        foot.note = "Next: questions on the whole revision route";
      }
      foot.minutes_left = -1;
      break;
    case LessonPlace::hook:
      foot.next = play_->lesson().hook->switches_off.empty() ? "Rewind and find out" : "Rewind and do it right";
      if (!lecture_) foot.note = concat("Opening example, then ", quantity(play_->steps(), "step"));
      break;
    case LessonPlace::hook_again: foot.note = "The opening example"; break;
    case LessonPlace::recall:
      foot.next = "Show the answer";
      if (!lecture_) foot.note = "Check your understanding";
      foot.minutes_left = -1;
      break;
    case LessonPlace::rule_off:
      foot.note = "Rule disabled";
      foot.minutes_left = -1;
      break;
  }
  return foot;
}

void LessonScreen::draw_black(Context& context, const Rect& view) {
  canvas().AddRectFilled(view.min, view.max, IM_COL32_BLACK);
  if (hot_area(context, "black screen", view, "Show the lesson again", "")) black_ = false;
}

LessonScreen::Wish LessonScreen::press_next() {
  if (told_.place == LessonPlace::end && movement_.way.empty()) return Wish::next_lesson;
  go_on();
  return Wish::none;
}

LessonLook LessonScreen::look_of(const Observation& seen, const Timeline& timeline, LessonForm form,
                                 const LessonSizes& sizes) const {
  LessonLook look{seen, timeline, shown_us_, still_, form, sizes, entry_in_question(seen)};
  if (const EntryInQuestion named = entry_named(seen, asked_.open ? asked_.entry : std::string()); named.index != 0) look.entry = named;
  // While the run moves from one step to the next, the picture has the topics of both.
  Topics draws = play_->draws();
  draws.add_all(told_.draws);
  look.heartbeats = draws.has(Topic::heartbeats);
  look.clients = draws.has(Topic::clients);
  look.waits = draws.has(Topic::waiting);
  look.timers = draws.has(Topic::timers);
  look.news = draws.has(Topic::decisions);
  for (const MessageView& message : seen.messages)
    look.news |= message.family == MessageFamily::decision && draws.has_message_type(type_of(message));
  look.rests = movement_.way.empty();
  // Without its rule the run has two truths: neither replaces the other.
  look.hides = play_->hides() || told_.place == LessonPlace::rule_off;
  for (const LessonPlay::ToolLeft& tool : tools_.tools) look.timers |= tool.kind == ToolKind::fire;
  look.aim = tools_.picker.aim();
  return look;
}

/// Two runs side by side. Returns what is left below them for options, tools and offers; width 0: none are there.
Rect LessonScreen::draw_both(Context& context, const Rect& area, const LessonLook& look) {
  const bool phone = look.form == LessonForm::phone;
  const float wanted = side_height(look, area),
              width = phone ? area.width() : std::min(area.width() - px(48), px(told_.place == LessonPlace::end ? 640 : 1392));
  // The question, and its options in one row or in two.
  const float question = phone ? wanted - px(look.sizes.option_pitch) * static_cast<float>(asked_.options.size()) : px(44);
  const float options = question + px(look.sizes.option_pitch) * (width > px(1000) ? 1.0f : 2.0f);
  const float strip = told_.place == LessonPlace::end ? wanted : std::clamp(options, 0.0f, wanted);
  const float left = std::round((area.min.x + area.max.x - width) / 2);
  const Rect above{area.min, {area.max.x, area.max.y - strip}};
  // Logs have no room for crowns here.
  const LessonForm form = look.form == LessonForm::wide ? LessonForm::low : look.form;
  const Run& run = play_->run();
  LessonLook one = look_of(seen_, run.timeline(), form, side_sizes(look.form)),
             other = look_of(*beside_, run.beside()->timeline(), form, side_sizes(look.form));
  one.clients = other.clients = false;  // the bands speak of them
  draw_sides(context, lay_out_sides(look.form, above, seen_.servers.size()), names_of_sides(), {&one, &other});
  return strip > 0 ? Rect{{left, above.max.y}, {left + width, area.max.y}} : Rect{};
}

std::array<SideName, 2> LessonScreen::names_of_sides() const {
  return side_names(seen_, *beside_,
                    {play_->has_introduced(seen_.protocol, told_.step), play_->has_introduced(beside_->protocol, told_.step)});
}

bool LessonScreen::shows_bare_sides(LessonForm form) const {
  const bool has_own_layout = told_.place == LessonPlace::last_question || told_.place == LessonPlace::task || told_.place == LessonPlace::end;
  return beside_ && !has_own_layout && (form == LessonForm::lecture || form == LessonForm::phone);
}

LessonScreen::Wish LessonScreen::draw_bare_comparison(Context& context, const Rect& view, TopBarView& bar, const std::string& next_title) {
  const LessonForm form = lecture_ ? LessonForm::lecture : LessonForm::phone;
  const Run& run = play_->run();
  LessonLook left = look_of(seen_, run.timeline(), form, bare_comparison_sizes(form));
  LessonLook right = look_of(*beside_, run.beside()->timeline(), form, bare_comparison_sizes(form));
  left.clients = right.clients = false;  // the corners speak of them
  const bool asks = asked_.open && !asked_.words.empty();
  BareComparison shown{asks ? asked_.words : heading(), verdict(), names_of_sides(), {&left, &right}, foot(next_title)};
  if (side_height(left, view) > 0) shown.asked = &asked_;
  if (left.rests && !lecture_ && !said_.words.empty()) {
    shown.verdict = [&](ImVec2 at) { draw_verdict(context, at, left); };
    if (!said_.right && !said_.because.empty()) shown.because = concat("**", said_.words, "?** ", said_.because);
  }
  const BarePress press = ui::draw_bare_comparison(context, view, shown, terms_);
  if (press.option) choose(*press.option);
  Wish wish = take_press(press.foot);
  if (form == LessonForm::phone && draw_lesson_bar(context, press.bar, play_->lesson().track, bar) == BarPress::lab) wish = Wish::lab;
  return wish;
}

LessonScreen::Wish LessonScreen::take_press(FootPress press) {
  switch (press) {
    case FootPress::none: break;
    case FootPress::next: return press_next();
    case FootPress::back: go_back(); break;
    case FootPress::again: go_again(); break;
    case FootPress::code: return Wish::code;
    case FootPress::exit: set_lecture(false); break;
    case FootPress::what_if: begin_what_if(); break;
  }
  return Wish::none;
}

float LessonScreen::foot_faded() const { return static_cast<float>(std::clamp((now_s_ - pointer_s_ - kFootStays) / 0.4, 0.0, 1.0)); }

Figure LessonScreen::figure() const {
  const size_t servers = seen_.servers.size();
  const LessonSizes& sizes = beside_ ? side_sizes(LessonForm::wide) : sizes_of(LessonForm::wide, servers);
  const float logs = sizes.header + (one_value(seen_) ? 56 : sizes.pitch.y) * static_cast<float>(servers) + sizes.count;
  Figure figure{spoken(heading()), "", verdict(), spoken(verdict()), {beside_ ? 1400.0f : 1000.0f, 400 + logs}, sizes.legend, {}};
  const LessonLook present = look_of(seen_, play_->run().timeline(), LessonForm::wide, sizes);
  if (!beside_ && uses_shop_view(scenario(), seen_)) {
    Figure shop = shop_figure(cluster_style_of(present));
    figure.size = shop.size;
    figure.draw = std::move(shop.draw);
    return figure;
  }
  if (const FocusStyle focus = focus_style_of(*play_, present); !beside_ && has_focus_view(seen_, focus.focus)) {
    const std::vector<LessonStep> steps;
    const Figure view = focus_figure({{play_->scenario(), steps, shown_us_}, seen_, play_->run().timeline()}, focus);
    figure.size = {view.size.x, 400 + view.size.y};
    figure.draw = [this, &sizes, focus](Context& context, const Rect& area) {
      LessonLook look = look_of(seen_, play_->run().timeline(), LessonForm::wide, sizes);
      const float split = area.min.y + px(400);
      draw_lesson_stage(context, {area.min, {area.max.x, split}}, look);
      const Frame frame = frame_of(context, look);
      Context of_look = context.with(frame);
      look.drawn.bits |= draw_focus_view(of_look, {{area.min.x, split}, area.max}, focus).bits;
      return look.drawn;
    };
    return figure;
  }
  figure.draw = [this, &sizes, logs, servers](Context& context, const Rect& area) {
    const Run& run = play_->run();
    LessonLook look = look_of(seen_, run.timeline(), beside_ ? LessonForm::low : LessonForm::wide, sizes);
    if (beside_) {
      LessonLook other = look_of(*beside_, run.beside()->timeline(), look.form, sizes);
      look.clients = other.clients = false;
      draw_sides(context, lay_out_sides(LessonForm::wide, area, servers, false), names_of_sides(), {&look, &other});
      look.drawn.bits |= other.drawn.bits;
    } else {
      const float split = area.max.y - px(logs), margin = one_value(seen_) ? area.width() / 4 : 0;
      draw_lesson_stage(context, {area.min, {area.max.x, split}}, look);
      draw_lesson_logs(context, {{area.min.x + margin, split}, {area.max.x - margin, area.max.y}}, look);
    }
    return look.drawn;
  };
  return figure;
}

Rect LessonScreen::draw_ending(Context& context, const Rect& area, const LessonLook& look) {
  const std::vector<std::string>& summary = play_->lesson().summary;
  const float wanted = offers_height(look, offers().size());
  if (look.form == LessonForm::phone) {
    const float split = area.max.y - wanted;
    draw_lesson_summary(context, {{area.min.x + px(16), area.min.y}, {area.max.x - px(16), split - px(8)}}, look, summary);
    return wanted > 0 ? Rect{{area.min.x, split}, area.max} : Rect{};
  }
  const float width = std::min(area.width() - px(48), px(wanted > 0 ? 1160 : 800));
  const float left = std::round(area.middle().x - width / 2), split = left + (wanted > 0 ? std::round(width * 0.58f) : width);
  draw_lesson_summary(context, {{left, area.min.y}, {split, area.max.y}}, look, summary);
  const float top = area.min.y + std::max(0.0f, (area.height() - wanted + px(12)) / 2);
  return wanted > 0 ? Rect{{split + px(24), std::round(top)}, {left + width, area.max.y}} : Rect{};
}

LessonScreen::Wish LessonScreen::draw(Context& outer, const Rect& view, TopBarView& bar, const std::string& next_title) {
  Frame timed = outer.frame;
  timed.now_s = now_s_;
  Context context = outer.with(timed);
  scrolling_ = {};
  if (black_) return draw_black(context, view), Wish::none;
  if (what_if_) {
    if (what_if_->draw(context, view)) end_what_if();
    else scrolling_ = what_if_->scrolling();
    return Wish::none;
  }
  const LessonForm form = form_of(view.width() / scale(), view.height() / scale(), lecture_);
  if (shows_bare_sides(form)) return draw_bare_comparison(context, view, bar, next_title);
  LessonLook look = look_of(seen_, play_->run().timeline(), form, sizes_of(form, seen_.servers.size()));

  const float head = draw_head(context, head_of(form, view), look);
  const bool disks = told_.place == LessonPlace::task && form == LessonForm::wide && seen_.has_log && play_->scenario().world.disk.max_us > 0;
  const size_t rows = seen_.servers.size() * (disks ? 2 : 1);
  const float side = side_height(look, view);
  LessonLayout layout = lay_out_lesson(form, view, head, rows, side);
  if (form == LessonForm::phone && asked_.open && side > 0 && layout.stage.height() < px(std::max(190.0f, 56 + 24 * static_cast<float>(rows)))) {
    // Long text has squeezed the picture, so the options stand in two columns.
    const size_t rows_saved = asked_.options.size() / 2;
    layout = lay_out_lesson(form, view, head, rows, side - px(look.sizes.option_pitch) * static_cast<float>(rows_saved));
  }
  // One value needs no columns: what servers hold stands beside the stage, and below both what is chosen, or what is asked.
  const bool single = one_value(seen_) && form == LessonForm::wide;
  Rect below{};
  if (single) {
    below = {{view.min.x + px(32), layout.legend.min.y - px(132)}, {view.max.x - px(32), layout.legend.min.y - px(4)}};
    const float split = view.min.x + std::round(view.width() * 0.55f);
    layout.stage = {{view.min.x, head + px(8)}, {split, below.min.y - px(8)}};
    layout.logs = {{split + px(24), layout.stage.min.y}, {view.max.x - px(64), layout.stage.max.y}};
    if (layout.side.width() > 0) layout.side = asked_.open ? below : layout.logs;
    if (layout.side.width() > 0 && !asked_.open) layout.logs = {};
  }
  const bool about_logs = asked_.open || (lecture_ && reveals_here_) || (told_.place == LessonPlace::task && aim_at_servers(tools_));
  if (about_logs && layout.side.width() > 0 && layout.logs.width() <= 0 && logs_differ(seen_)) {
    // Options or tools have taken the place of the logs, which what is asked is about: they take the stage's.
    look.no_stage = told_.place == LessonPlace::task;
    const LessonSizes& s = look.sizes;
    const float wanted = px(s.header + 4 + s.pitch.y * static_cast<float>(seen_.servers.size()));
    layout.logs = grown(layout.stage, -px(8));
    layout.logs.min.y += std::max(0.0f, (layout.logs.height() - wanted) / 2);
    layout.stage = {};
  }
  Wish wish = Wish::none;
  if (told_.place == LessonPlace::last_question) {
    // The question is not about this run: its options stand alone.
    const float width = std::min(px(620), view.width());
    const float middle = view.middle().x;
    layout.side = {{middle - width / 2, head + px(24)}, {middle + width / 2, layout.foot.min.y - px(24)}};
  } else if (told_.place == LessonPlace::end && !play_->lesson().summary.empty()) {
    layout.side = draw_ending(context, {{view.min.x, head + px(12)}, {view.max.x, layout.foot.min.y - px(8)}}, look);
  } else if (told_.place == LessonPlace::task && uses_tray(tools_)) {
    layout.side = {};
    draw_traitor_task(context, {{view.min.x, head + px(8)}, {view.max.x, layout.foot.min.y - px(8)}}, look);
  } else if (beside_) {
    layout.side = draw_both(context, {{view.min.x, head + px(8)}, {view.max.x, layout.foot.min.y - px(form == LessonForm::phone ? 12 : form == LessonForm::lecture ? 6 : 0)}}, look);
  } else if (uses_shop_view(scenario(), seen_)) {
    layout.side = draw_shop_lesson(context, view, head, {side, told_.place == LessonPlace::task, told_.place == LessonPlace::hook}, look);
  } else if (const FocusStyle focus = focus_style_of(*play_, look); has_focus_view(seen_, focus.focus)) {
    const float wanted = form == LessonForm::phone ? layout.side.height() : side;
    layout.side = draw_focused_picture(context, {{view.min.x, head + px(8)}, {view.max.x, layout.legend.min.y}}, wanted, focus, look);
    draw_lesson_legend(context, layout.legend, look);
  } else {
    // In a lecture, a task's tools reach down into the legend's row.
    if (form == LessonForm::lecture && told_.place == LessonPlace::task && layout.side.width() > 0)
      layout.legend.max.x = layout.side.min.x;
    if (layout.stage.width() > 0) draw_lesson_stage(context, layout.stage, look);
    if (disks) draw_memory_and_disk(context, layout.logs, look);
    else if (layout.logs.width() > 0) find_builtin(scenario().id) != nullptr ? draw_lesson_logs(context, layout.logs, look) : draw_lesson_state(context, layout.logs, look);
    if (single && seen_.has_log && !look.hides && layout.side.width() <= 0) draw_chosen_value(context, below, look);
    draw_lesson_legend(context, layout.legend, look);
  }
  scrolling_ = look.scrolling;
  // What is pressed may change the run that this frame is drawn from: presses come after the picture.
  const bool lecture = lecture_;
  if (layout.side.width() > 0) wish = draw_side(context, layout, look);
  if (const Wish asked = take_press(draw_foot(context, layout.foot, look, foot(next_title))); asked != Wish::none) wish = asked;
  draw_terms(context, view, look, terms_);
  if (!lecture) {
    const BarPress pressed = draw_lesson_bar(context, layout.bar, play_->lesson().track, bar);
    if (pressed == BarPress::lecture) set_lecture(true);
    if (pressed == BarPress::lab) wish = Wish::lab;
  }
  return wish;
}

}  // namespace paxoscope::ui
