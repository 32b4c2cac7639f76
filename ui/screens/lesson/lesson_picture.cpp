#include "ui/screens/lesson/lesson_picture.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "ui/chrome/layout.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/lesson_words.h"
#include "ui/screens/lesson/run_picture.h"
#include "ui/screens/lesson/traitor_tools.h"
#include "ui/screens/player/scene_painter.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/figures/focus_figure.h"

namespace paxoscope::ui {
namespace {

/// Returns the height that options, tools or offers need in `view`; 0 if there are none.
float lesson_side_height(const ShownLesson& lesson, const LessonLook& look, const Rect& view) {
  const Asked& asked = lesson.question.asked();
  if (lesson.playhead.moving() && !lesson.lecture) return 0;
  if (lesson.is_at(LessonPlace::task)) return tools_height(look, lesson.task.tools());
  if (lesson.is_at(LessonPlace::end)) return offers_height(look, lesson_offers(lesson).size());
  const bool shown =
      !asked.options.empty() && (asked.open || lesson.lecture || lesson.is_at(LessonPlace::last_question));
  if (shown && look.is_compact && look.form == LessonForm::phone) {
    const size_t rows = (asked.options.size() + 1) / 2;
    return px(look.sizes.option_pitch) * static_cast<float>(rows);
  }
  const float width = view.width() * (look.form == LessonForm::phone ? 1 : 0.36f);
  return shown ? options_height(look, asked, width) : 0;
}

/// Gives `area` to a picture that takes the whole width, except for a strip with the options, tools or
/// offers. Returns how much more a question would take at another step.
float place_strip(const ShownLesson& lesson, const Rect& area, const LessonLook& look, LessonLayout& layout) {
  const Asked& asked = lesson.question.asked();
  const bool phone = look.form == LessonForm::phone;
  const float wanted = lesson_side_height(lesson, look, area),
              width = phone
                          ? area.width()
                          : std::min(area.width() - px(48), px(lesson.is_at(LessonPlace::end) ? 640 : 1392));
  // The question, and its options in one row or in two.
  const float question =
      phone ? wanted - px(look.sizes.option_pitch) * static_cast<float>(asked.options.size()) : px(44);
  const float options = question + px(look.sizes.option_pitch) * (width > px(1000) ? 1.0f : 2.0f);
  float strip =
      lesson.is_at(LessonPlace::end) || look.is_compact ? wanted : std::clamp(options, 0.0f, wanted);
  // A comparison keeps that row free at every step, so that its clusters stay where they are.
  if (lesson.lecture && (look.is_compact || (lesson.story != nullptr && lesson.is_at_step() && strip > 0)))
    strip = lecture_option_row(lesson.story != nullptr);
  const float left = std::round((area.min.x + area.max.x - width) / 2), split = area.max.y - strip;
  layout.stage = {area.min, {area.max.x, split}};
  layout.side =
      wanted > 0 ? Rect{{left, split + px(look.is_compact ? 2 : 0)}, {left + width, area.max.y}} : Rect{};
  return std::max(0.0f, options - strip);
}

RunPicture picture_of(const ShownLesson& lesson, const LessonLook& look) {
  RunPicture picture{lesson.play.scenario()};
  if (lesson.story != nullptr) {
    picture.scene = addresses_of(lesson.story->sides());
  } else if (lesson.playhead.beside() != nullptr) {
    const Asked& asked = lesson.question.asked();
    picture.sides = {look.form, lesson_side_names(lesson), {}, asked.open && look.rests ? &asked : nullptr};
    // Logs have no room for crowns here.
    const LessonForm form = look.form == LessonForm::wide ? LessonForm::low : look.form;
    for (const bool right : {false, true})
      picture.sides.looks.push_back(lesson_look(lesson, form, side_sizes(look.form), right));
  } else {
    picture.focus = focus_style_of(lesson.play, look);
  }
  return picture;
}

/// Draws the summary in place of the picture. Returns the area that is left for the offers.
Rect draw_lesson_ending(Context& context, const ShownLesson& lesson, const Rect& area,
                        const LessonLook& look) {
  const std::vector<std::string>& summary = lesson.play.lesson().summary;
  const float wanted = offers_height(look, lesson_offers(lesson).size());
  if (look.form == LessonForm::phone) {
    const float split = area.max.y - wanted;
    draw_lesson_summary(context, {{area.min.x + px(16), area.min.y}, {area.max.x - px(16), split - px(8)}},
                        look, summary);
    return wanted > 0 ? Rect{{area.min.x, split}, area.max} : Rect{};
  }
  const float width = std::min(area.width() - px(48), px(wanted > 0 ? 1160 : 800));
  const float left = std::round(area.middle().x - width / 2),
              split = left + (wanted > 0 ? std::round(width * 0.58f) : width);
  draw_lesson_summary(context, {{left, area.min.y}, {split, area.max.y}}, look, summary);
  const float top = area.min.y + std::max(0.0f, (area.height() - wanted + px(12)) / 2);
  return wanted > 0 ? Rect{{split + px(24), std::round(top)}, {left + width, area.max.y}} : Rect{};
}

/// Returns whether a comparison's last request had already ended alike on both sides at the previous step.
/// Its outcome would then be mistaken for the result of this one.
bool is_outcome_stale(const ShownLesson& lesson) {
  const Observation* right = lesson.playhead.beside();
  const Observation& left = lesson.playhead.seen();
  if (right == nullptr || !lesson.is_at_step() || left.operations.empty() || right->operations.empty())
    return false;
  const OperationView &one = left.operations.back(), &other = right->operations.back();
  if (one.end == OperationEnd::open || one.end != other.end || one.result != other.result) return false;
  size_t steps = 0;
  for (const MarkRecord& mark : lesson.play.run().timeline().marks)
    if (mark.kind == MarkKind::narration && ++steps == lesson.told.step)
      return std::max(one.returned_us, other.returned_us) <= mark.time_us;
  return false;
}

/// Returns the first entry that a task's goal names and that is in a log, or else the first undecided one.
EntryInQuestion entry_of_goal(const Observation& seen, const LessonTask& task) {
  for (const Expectation& goal : task.goal)
    if (const EntryInQuestion named = entry_named(seen, goal.state.text); named.index != 0) return named;
  return entry_in_question(seen);
}

}  // namespace

LessonLook lesson_look(const ShownLesson& lesson, LessonForm form, const LessonSizes& sizes,
                       bool right_side) {
  const Asked& asked = lesson.question.asked();
  const Observation& seen = right_side ? *lesson.playhead.beside() : lesson.playhead.seen();
  const Timeline& timeline =
      right_side ? lesson.play.run().beside()->timeline() : lesson.play.run().timeline();
  LessonLook look{seen, timeline, lesson.playhead.shown_us(), lesson.playhead.still(),
                  form, sizes,    entry_in_question(seen)};
  if (const EntryInQuestion named = entry_named(seen, asked.open ? asked.entry : std::string());
      named.index != 0)
    look.entry = named;
  look.emphasis = lesson.play.emphasis();
  if (look.emphasis != nullptr && !one_value(seen))
    look.entry = lesson.is_at(LessonPlace::task) ? entry_of_goal(seen, *lesson.play.lesson().task)
                                                 : emphasized_entry(seen, *look.emphasis);
  // While the run moves from one step to the next, the picture has the topics of both.
  Topics draws = lesson.play.draws();
  draws.add_all(lesson.told.draws);
  look.ballots = draws.has(Topic::ballots);
  look.heartbeats = draws.has(Topic::heartbeats);
  look.clients = draws.has(Topic::clients);
  look.client_status =
      look.emphasis == nullptr || lesson.told.draws.has(Topic::clients) || !is_outcome_stale(lesson);
  look.waits = draws.has(Topic::waiting);
  look.timers = draws.has(Topic::timers);
  look.news = draws.has(Topic::decisions);
  for (const MessageView& message : seen.messages)
    look.news |= message.family == MessageFamily::decision && draws.has_message_type(type_of(message));
  look.rests = !lesson.playhead.moving();
  // Without its rule the run has two truths: neither replaces the other.
  look.hides = lesson.play.hides() || lesson.is_at(LessonPlace::rule_off);
  for (const LessonPlay::ToolLeft& tool : lesson.task.tools().tools)
    look.timers |= tool.kind == ToolKind::fire;
  look.aim = lesson.task.tools().picker.aim();
  return look;
}

SideNames lesson_side_names(const ShownLesson& lesson) {
  return names_of_sides(
      lesson.play.run(),
      std::array{lesson.play.has_introduced(lesson.playhead.seen().protocol, lesson.told.step),
                 lesson.play.has_introduced(lesson.playhead.beside()->protocol, lesson.told.step)});
}

LessonLook screen_look(const ShownLesson& lesson, LessonForm form) {
  const bool compact = is_compact(form) && lesson.playhead.beside() != nullptr && lesson.story == nullptr &&
                       !lesson.is_at(LessonPlace::last_question) && !lesson.is_at(LessonPlace::task) &&
                       !lesson.is_at(LessonPlace::end);
  LessonLook look = lesson_look(
      lesson, form, compact ? compact_sizes(form) : sizes_of(form, lesson.playhead.seen().servers.size()));
  look.is_compact = compact;
  return look;
}

Rect lesson_head_area(const ShownLesson& lesson, const LessonLook& look, const Rect& view) {
  constexpr float kLectureHead = 124, kMinPhoneClusters = 456;
  Rect head = head_of(look.form, view);
  if (!look.is_compact) return head;
  head.min.y -= px(look.form == LessonForm::lecture ? 12 : 8);
  head.max.y = look.form == LessonForm::lecture ? view.min.y + px(kLectureHead)
                                                : view.max.y - px(look.sizes.foot + kMinPhoneClusters) -
                                                      lesson_side_height(lesson, look, view);
  return head;
}

LessonLayout draw_lesson_picture(Context& context, const Rect& view, float head, const ShownLesson& lesson,
                                 LessonLook& look) {
  const Asked& asked = lesson.question.asked();
  const Observation& seen = lesson.playhead.seen();
  const LessonForm form = look.form;
  const bool disks = lesson.is_at(LessonPlace::task) && form == LessonForm::wide && seen.has_log &&
                     lesson.play.scenario().world.disk.max_us > 0;
  const size_t rows = seen.servers.size() * (disks ? 2 : 1);
  const float side = lesson_side_height(lesson, look, view);
  LessonLayout layout = lay_out_lesson(form, view, head, rows, side);
  if (form == LessonForm::phone && asked.open && side > 0 &&
      layout.stage.height() < px(std::max(190.0f, 56 + 24 * static_cast<float>(rows)))) {
    // Long text has squeezed the picture, so the options stand in two columns.
    const size_t rows_saved = asked.options.size() / 2;
    layout = lay_out_lesson(form, view, head, rows,
                            side - px(look.sizes.option_pitch) * static_cast<float>(rows_saved));
  }
  if (look.is_compact) layout.foot.min.y = view.max.y - px(look.sizes.foot);
  // One value needs no columns: what servers hold stands beside the stage, and below both what is chosen, or
  // what is asked.
  const bool single = one_value(seen) && form == LessonForm::wide;
  Rect below{};
  if (single) {
    below = {{view.min.x + px(32), layout.legend.min.y - px(132)},
             {view.max.x - px(32), layout.legend.min.y - px(4)}};
    const float split = view.min.x + std::round(view.width() * 0.55f);
    layout.stage = {{view.min.x, head + px(8)}, {split, below.min.y - px(8)}};
    layout.logs = {{split + px(24), layout.stage.min.y}, {view.max.x - px(64), layout.stage.max.y}};
    if (layout.side.width() > 0) layout.side = asked.open ? below : layout.logs;
    if (layout.side.width() > 0 && !asked.open) layout.logs = {};
  }
  const bool about_logs = asked.open || lesson.reveals_here() ||
                          (lesson.is_at(LessonPlace::task) && aim_at_servers(lesson.task.tools()));
  if (about_logs && layout.side.width() > 0 && layout.logs.width() <= 0 && logs_differ(seen)) {
    // Options or tools have taken the place of the logs, which what is asked is about: they take the stage's.
    look.no_stage = lesson.is_at(LessonPlace::task);
    const LessonSizes& s = look.sizes;
    const float wanted = px(s.header + 4 + s.pitch.y * static_cast<float>(seen.servers.size()));
    if (form == LessonForm::low && asked.open) {
      // The logs stay on the right, where the other steps have them.
      layout.stage.min.x = layout.side.min.x - px(8);
      layout.stage.max.x = layout.side.max.x + px(8);
      layout.side.min.x = view.min.x + px(48);
      layout.side.max.x = layout.stage.min.x - px(32);
    }
    layout.logs = grown(layout.stage, -px(8));
    layout.logs.min.y += std::max(0.0f, (layout.logs.height() - wanted) / 2);
    layout.stage = {};
  }
  if (lesson.is_at(LessonPlace::last_question)) {
    // The question is not about this run: its options stand alone.
    const float width = std::min(px(620), view.width());
    const float middle = view.middle().x;
    layout.side = {{middle - width / 2, head + px(24)}, {middle + width / 2, layout.foot.min.y - px(24)}};
  } else if (lesson.is_at(LessonPlace::end) && !lesson.play.lesson().summary.empty()) {
    layout.side = draw_lesson_ending(
        context, lesson, {{view.min.x, head + px(12)}, {view.max.x, layout.foot.min.y - px(8)}}, look);
  } else if (lesson.is_at(LessonPlace::task) && uses_tray(lesson.task.tools())) {
    layout.side = {};
  } else {
    using Kind = RunPicture::Kind;
    RunPicture picture = picture_of(lesson, look);
    const Kind kind = picture.kind(seen);
    PictureCompanion companion{side, 0, lesson.is_at(LessonPlace::task), lesson.is_at(LessonPlace::hook),
                               disks};
    const Rect area = wide_picture_area(view, head, layout, form, kind == Kind::story);
    if (kind == Kind::story || kind == Kind::comparison)
      companion.reserve = place_strip(lesson, area, look, layout);
    if (kind == Kind::story) {
      // Servers share rows as they would without a question, so that the table stays the same.
      lesson.story->refresh(context.frame.now_s, !look.still,
                            lay_out_scene(area, phone()).table.height() / scale());
      context.animating |= lesson.story->view().is_moving();
    }
    layout.side = draw_run_picture(context, view, head, layout, picture, look, companion);
    if (kind == Kind::logs) {
      // In a lecture, a task's tools reach down into the legend's row.
      if (form == LessonForm::lecture && companion.is_task && layout.side.min.x > view.min.x)
        layout.legend.max.x = layout.side.min.x;
      if (single && seen.has_log && !look.hides && layout.side.width() <= 0)
        draw_chosen_value(context, below, look);
    }
    if (kind == Kind::logs || kind == Kind::focus) draw_lesson_legend(context, layout.legend, look);
    if (look.is_compact && lesson.lecture)
      look.foot_legend = lecture_legend(context, layout.foot, picture.sides, look);
  }
  return layout;
}

Figure lesson_figure(const ShownLesson& lesson) {
  const Observation& seen = lesson.playhead.seen();
  const bool compares = lesson.playhead.beside() != nullptr;
  const size_t servers = seen.servers.size();
  const LessonSizes& sizes = compares ? side_sizes(LessonForm::wide) : sizes_of(LessonForm::wide, servers);
  const float logs =
      sizes.header + (one_value(seen) ? 56 : sizes.pitch.y) * static_cast<float>(servers) + sizes.count;
  Figure figure{spoken(lesson_heading(lesson)),
                "",
                lesson_sentence(lesson),
                spoken(lesson_sentence(lesson)),
                {compares ? 1400.0f : 1000.0f, 400 + logs},
                sizes.legend,
                {}};
  const LessonLook present = lesson_look(lesson, LessonForm::wide, sizes);
  const RunPicture picture = picture_of(lesson, present);
  switch (picture.kind(seen)) {
    case RunPicture::Kind::story:
      return with_scene(std::move(figure), lesson.story->sides(), compares ? 1280 : 1000);
    case RunPicture::Kind::shop: {
      Figure shop = shop_figure(cluster_style_of(present));
      figure.size = shop.size;
      figure.draw = std::move(shop.draw);
      return figure;
    }
    case RunPicture::Kind::focus: {
      const std::vector<LessonStep> steps;
      const Figure view = focus_figure(
          {{lesson.play.scenario(), steps, lesson.playhead.shown_us()}, seen, lesson.play.run().timeline()},
          picture.focus);
      figure.size = {view.size.x, 400 + view.size.y};
      break;
    }
    default:
      break;
  }
  // A figure has the cluster above the step's view or the logs.
  figure.draw = [lesson, &sizes, logs](Context& context, const Rect& area) {
    LessonLook look = lesson_look(lesson, LessonForm::wide, sizes);
    RunPicture shown = picture_of(lesson, look);
    const RunPicture::Kind kind = shown.kind(look.seen);
    if (kind == RunPicture::Kind::comparison) {
      draw_lesson_sides(context, area, shown.sides, look, false);
      return look.drawn;
    }
    const float split = kind == RunPicture::Kind::focus ? area.min.y + px(400) : area.max.y - px(logs);
    draw_lesson_stage(context, {area.min, {area.max.x, split}}, look);
    if (kind == RunPicture::Kind::focus) {
      const Frame frame = frame_of(context, look);
      Context of_look = context.with(frame);
      look.drawn.bits |= draw_focus_view(of_look, {{area.min.x, split}, area.max}, shown.focus).bits;
    } else {
      const float margin = one_value(look.seen) ? area.width() / 4 : 0;
      draw_lesson_logs(context, {{area.min.x + margin, split}, {area.max.x - margin, area.max.y}}, look);
    }
    return look.drawn;
  };
  return figure;
}

}  // namespace paxoscope::ui
