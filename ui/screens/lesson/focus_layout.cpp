#include "ui/screens/lesson/focus_layout.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/stage.h"

namespace paxoscope::ui {
namespace {

constexpr float kNetworkLine = 24;  ///< On a phone, a line about the links stands in for a hidden cluster.

/// One way to share the picture's area.
struct FocusPlan {
  enum class Cluster : uint8_t { above, beside, hidden };
  Cluster cluster = Cluster::hidden;
  Rect room;  ///< The most that the view may take.
};

/// Returns the plans for this form, best first. The last one always leaves the view some room.
std::vector<FocusPlan> focus_plans(const Rect& body, float side_height, LessonForm form, float left_share) {
  using Cluster = FocusPlan::Cluster;
  if (form == LessonForm::phone) {
    const Rect above_side{body.min, {body.max.x, body.max.y - side_height}};
    return {{Cluster::above, {{body.min.x, body.min.y + px(190)}, above_side.max}},
            {Cluster::hidden, {{body.min.x, body.min.y + px(kNetworkLine)}, above_side.max}}};
  }
  const float margin = std::max(px(20), (body.width() - px(1240)) / 2);
  const Rect whole{{body.min.x + margin, body.min.y}, {body.max.x - margin, body.max.y}};
  // The view keeps the left side whether the cluster or a question's options stand beside it.
  const Rect left{{body.min.x + px(12), body.min.y},
                  {body.min.x + std::round(body.width() * left_share) - px(8), body.max.y}};
  // On a wide screen the options shrink to fit, so that a question does not move the view.
  const float above = std::max(px(270), form == LessonForm::wide ? 0 : side_height + px(8));
  std::vector<FocusPlan> plans = {{Cluster::above, {{whole.min.x, body.min.y + above}, whole.max}},
                                  {side_height > 0 ? Cluster::hidden : Cluster::beside, left}};
  if (side_height <= 0) plans.push_back({Cluster::hidden, whole});
  return plans;
}

/// Lowers `style.zoom` from `largest` to `smallest` until the view fits into `room`. Returns whether it does.
bool fit_zoom(const Context& context, const Rect& room, float smallest, float largest, FocusStyle& style) {
  constexpr float kStep = 1.0f / 12;  // Body text has 12 pixels, so each step is a whole font size.
  const auto steps = static_cast<int>(std::lround((largest - smallest) / kStep));
  for (int step = steps; step >= 0; --step) {
    style.zoom = smallest + kStep * static_cast<float>(step);
    if (focus_view_height(context, room.width(), style) <= room.height()) return true;
  }
  return false;
}

/// Returns `style`, followed by versions of it that leave out more and more.
std::vector<FocusStyle> reduced_styles(FocusStyle style) {
  std::vector<FocusStyle> styles = {style};
  if (style.focus.view != StepView::shadow_log) return styles;
  style.merges_logs = true;
  styles.push_back(style);
  style.verdict = false;
  styles.push_back(style);
  return styles;
}

/// Returns the first plan into which the view fits legibly, and adjusts `style` to it. If there is none, the
/// view takes the cluster's place at the smallest size, and scrolls.
FocusPlan choose_plan(const Context& context, const Rect& body, float side_height, LessonForm form,
                      FocusStyle& style) {
  const bool lecture = form == LessonForm::lecture;
  // These views change their height, so they would fit under the cluster at some steps and not at others.
  const bool grows = style.focus.view == StepView::shadow_log ||
                     style.focus.view == StepView::configurations ||
                     style.focus.view == StepView::leader_change || shows_history(style.focus.view) ||
                     shows_other_runs(style.focus.view);
  const float largest = form == LessonForm::phone                          ? 1
                        : lecture || grows || subject_of(style.focus.view) ? 1.5f
                                                                           : 7.0f / 6;
  // Beside a history, the cluster needs room for its registers.
  const std::vector<FocusPlan> plans =
      focus_plans(body, side_height, form, shows_history(style.focus.view) ? 0.54f : 0.62f);
  const FocusStyle whole = style;
  for (const FocusPlan& plan : plans) {
    if (grows && plan.cluster == FocusPlan::Cluster::above && form != LessonForm::phone) continue;
    std::vector<FocusStyle> styles = reduced_styles(whole);
    // Above the view, the cluster is not worth leaving anything out for: it can stand beside it instead.
    if (plan.cluster == FocusPlan::Cluster::above && form != LessonForm::phone) styles.resize(1);
    for (const FocusStyle& reduced : styles) {
      style = reduced;
      if (fit_zoom(context, plan.room, lecture ? 1.25f : 1, largest, style)) return plan;
    }
  }
  fit_zoom(context, plans.back().room, 1, largest, style);
  return plans.back();
}

/// Draws the cluster without log cells, which the view shows, and smaller where it has little room.
void draw_focus_cluster(Context& context, const Rect& stage, LessonLook& look) {
  ClusterStyle cluster = cluster_style_of(look);
  cluster.cell_count = 0;
  // A crowd of messages that the step is not about would draw the eye away from the view.
  constexpr std::ptrdiff_t kMaxMessages = 6;
  const std::vector<MessageView>& messages = look.seen.messages;
  const auto is_emphasized = [&](const MessageView& message) {
    return look.emphasis->find(message) != nullptr;
  };
  const auto is_drawn = [](const MessageView& message) { return message.family != MessageFamily::heartbeat; };
  cluster.messages = !look.rests || look.emphasis == nullptr ||
                     std::any_of(messages.begin(), messages.end(), is_emphasized) ||
                     std::count_if(messages.begin(), messages.end(), is_drawn) <= kMaxMessages;
  // No view shows what the registers hold.
  for (const ServerView& server : look.seen.servers)
    if (look.form == LessonForm::wide && stage.width() >= px(640))
      cluster.cell_count = std::max(cluster.cell_count, static_cast<uint32_t>(server.registers.size()));
  if (look.form != LessonForm::phone && look.form != LessonForm::lecture &&
      (stage.width() < px(640) || stage.height() < px(320))) {
    const ClusterStyle small = teaching_cluster_style(30, 14);
    cluster.max_radius = small.max_radius;
    cluster.min_radius = small.min_radius;
    cluster.label_size = small.label_size;
    cluster.message_size = small.message_size;
  }
  draw_lesson_cluster(context, stage, cluster, look);
}

}  // namespace

StepFocus shown_focus(const LessonPlay& play) {
  const LessonPlace place = play.place();
  if (place == LessonPlace::task || place == LessonPlace::hook || place == LessonPlace::hook_again) return {};
  const std::vector<ScenarioStep>& steps = play.scenario().steps;
  size_t told = 0;
  for (size_t position = 0; position < steps.size(); ++position)
    if (!steps[position].title.empty() && told++ == play.step()) return step_focus(steps, position);
  return {};
}

FocusStyle focus_style_of(const LessonPlay& play, const LessonLook& look) {
  // Low-water marks appear from the first step that points to one.
  FocusStyle style{.focus = shown_focus(play), .hides = look.hides, .verdict = !play.hides()};
  size_t told = 0;
  for (const ScenarioStep& step : play.scenario().steps) {
    if (step.title.empty() || told++ > play.step()) continue;
    style.shows_own_mark = false;
    for (const StepSubject& subject : step.picture.emphasis.subjects)
      style.shows_own_mark |=
          std::find(subject.fields.begin(), subject.fields.end(), "own_mark") != subject.fields.end();
    style.shows_marks |= style.shows_own_mark;
  }
  return with_picture(std::move(style), play.run(), look.seen, look.emphasis);
}

Rect draw_focused_picture(Context& context, const Rect& body, float side_height, FocusStyle style,
                          LessonLook& look) {
  using Cluster = FocusPlan::Cluster;
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const bool lecture = look.form == LessonForm::lecture;
  const bool on_phone = look.form == LessonForm::phone;
  // In a lecture the step's own text says why, and the room goes to larger type.
  style.verdict = style.verdict && !lecture;
  const FocusPlan plan = choose_plan(of_look, body, side_height, look.form, style);
  if (plan.cluster == Cluster::hidden && side_height == 0 && look.aim != Aim::nothing) {
    draw_focus_cluster(context, body, look);
    return {};
  }

  const float height = focus_view_height(of_look, plan.room.width(), style);
  const float spare = std::max(0.0f, plan.room.height() - height);
  Rect view = plan.room;
  view.min.y += std::round(plan.cluster == Cluster::above ? spare : std::min(spare / 2, px(32)));
  Rect stage = plan.cluster == Cluster::beside ? Rect{{view.max.x, body.min.y}, body.max}
                                               : Rect{body.min, {body.max.x, view.min.y - px(4)}};
  Rect side{};
  if (side_height > 0 && on_phone) {
    side = {{body.min.x, body.max.y - side_height}, body.max};
  } else if (side_height > 0) {
    const float bottom = plan.cluster == Cluster::above ? stage.max.y : body.max.y;
    stage.max.x = body.min.x + std::round(body.width() * 0.62f);
    side = {{stage.max.x, body.min.y + std::max(0.0f, (bottom - body.min.y - side_height) / 2)},
            {body.max.x - px(32), bottom}};
  }
  if (plan.cluster != Cluster::hidden) {
    draw_focus_cluster(context, stage, look);
  } else if (on_phone) {
    const Rect line{{body.min.x + px(12), view.min.y - px(kNetworkLine)}, {body.max.x - px(12), view.min.y}};
    const std::string links = network_headings(frame).front();
    const bool is_cut = std::any_of(look.seen.links.begin(), look.seen.links.end(),
                                    [](const LinkView& link) { return !link.up; });
    elided_text({line.min.x, line.middle().y}, Font::semibold, 14, is_cut ? ink.danger : ink.text2, links,
                line.width());
    context.semantics.add("network", SemanticRole::text, "Links", links, line);
  } else if (side_height > 0 && body.height() - side_height >= px(270)) {
    // Short options leave room for the cluster above them.
    side.min.y = body.max.y - side_height;
    draw_focus_cluster(context, {{side.min.x, body.min.y}, {body.max.x - px(12), side.min.y - px(8)}}, look);
  }
  auto& scroll = context.memory.of<Scroll>("lesson focus");
  scroll.begin(context, view, height);
  {
    const Within within(context, view);
    look.drawn.bits |=
        draw_focus_view(of_look, {{view.min.x, scroll.top()}, {view.max.x, scroll.top() + height}}, style)
            .bits;
  }
  scroll.end(height);
  if (height > view.height() + 1) look.scrolling = view;
  return side;
}

}  // namespace paxoscope::ui
