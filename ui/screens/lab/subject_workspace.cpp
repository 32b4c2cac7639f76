#include "ui/screens/lab/subject_workspace.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/chrome/control_bar.h"
#include "ui/chrome/subject_bars.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/magnified.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/demonstrations.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/progress/progress_watch.h"
#include "ui/views/subjects/subject_view.h"

namespace paxoscope::ui {
namespace {

/// Draws `content` as large as fits into `area`, from `style`'s size down. Returns its height.
float draw_fitted_text(const Rect& area, TextStyle style, const std::string& content) {
  constexpr float kMinSize = 12, kLinePitch = 1.25f;
  for (;; --style.size) {
    style.line_height = std::round(style.size * kLinePitch);
    if (style.size <= kMinSize || wrapped_text(nullptr, {}, area.width(), style, content) <= area.height())
      break;
  }
  return wrapped_text(&canvas(), area.min, area.width(), style, content);
}

}  // namespace

const SubjectCatalogue* subjects_of(const Run* run) {
  return run != nullptr && run->beside() == nullptr ? subjects_of(run->simulation().protocol().info())
                                                    : nullptr;
}

void SubjectWorkspace::open(std::optional<Subject> subject) {
  subject_ = catalogue_ != nullptr ? subject : std::nullopt;
  sheet_ = PhoneSheet::none;
  if (!subject_) return;
  has_opened_ = true;
  if (find_subject(*catalogue_, *subject_) == nullptr) subject_ = catalogue_->subjects.front().subject;
}

void SubjectWorkspace::close() {
  open(std::nullopt);
  has_opened_ = false;
}

void SubjectWorkspace::attach(const Run* run) {
  run_ = run;
  catalogue_ = subjects_of(run);
  is_start_ = run != nullptr && find_demonstration(run->scenario()) == &demonstrations().front();
  index_.reset();
  described_.reset();
  open(subject_);
}

MilestoneIndex& SubjectWorkspace::index() {
  const Simulation& simulation = run_->simulation();
  if (std::exchange(indexed_revision_, simulation.revision()) != simulation.revision() || !index_)
    return index_.emplace(simulation, *catalogue_);
  return *index_;
}

bool SubjectWorkspace::invites() const {
  const Demonstration& start = demonstrations().front();
  if (!is_start_ || subject_ != start.subject || !run_->journal().empty()) return false;
  const World& world = run_->world();
  if (world.futures().made() < run_->scenario().steps.size()) return false;
  return std::all_of(world.hosts().begin(), world.hosts().end(), [&](const World::Host& host) {
    return host.facts.waiting == 0 && host.facts.decided == host.facts.length;
  });
}

void SubjectWorkspace::refresh(const RunPlayer& player) {
  if (!subject_) return;
  const Simulation& simulation = run_->simulation();
  const Moment moment{simulation.revision(), simulation.event(), *subject_, player.window().first,
                      player.window().count};
  if (std::exchange(described_, moment) == moment) return;
  picture_ = describe_subject(
      {simulation, *catalogue_, player.observation(), player.window(), *subject_, invites()}, index());
  strip_ = stage_strip(simulation, *find_subject(*catalogue_, *subject_), index().passed(*subject_));
  is_at_last_milestone_ = false;
}

std::optional<uint64_t> SubjectWorkspace::find_milestone(bool backwards) {
  if (!subject_) return std::nullopt;
  if (!backwards) {
    const std::optional<Milestone> next = index().next(*subject_);
    is_at_last_milestone_ = !next;
    return next ? std::optional(next->event) : std::nullopt;
  }
  std::span<const Milestone> passed = index().passed(*subject_);
  if (!passed.empty() && passed.back().event == run_->event()) passed = passed.first(passed.size() - 1);
  return passed.empty() ? 0 : passed.back().event;
}

Layout SubjectWorkspace::layout(const Rect& view) const {
  return lay_out_subject(view.width(), view.height(), sheet_ == PhoneSheet::actions);
}

void SubjectWorkspace::draw_tabs(Context& context, const Rect& row) const {
  canvas().AddRectFilled(row.min, row.max, ink.bg0);
  hairline(canvas(), {row.min.x, row.max.y - px(1)}, {row.max.x, row.max.y - px(1)}, ink.line);
  const float half = px(phone() ? 22 : 14);
  const Rect buttons{{row.min.x, row.middle().y - half},
                     {row.max.x - px(phone() ? 4 : 16), row.middle().y + half}};
  const float right = subject_ ? draw_verdict_buttons(context, buttons) : row.max.x;
  draw_subject_tabs(context, {row.min, {right, row.max.y}}, *catalogue_, subject_);
}

void SubjectWorkspace::draw_tab_menu(Context& context, const Rect& view) const {
  draw_subject_menu(context, view, *catalogue_, subject_);
}

void SubjectWorkspace::draw(Context& context, const Layout& layout, const Observation& cluster,
                            RunMenu& menu) {
  if (!layout.phone) sheet_ = PhoneSheet::none;
  {
    const Magnified magnified(layout.zoom);
    draw_headline(context, layout.run.step);
    const Frame frame = context.frame.with(cluster, context.frame.timeline);
    Context lagging = context.with(frame);
    draw_stage(lagging, layout.run.cluster);
    if (sheet_ == PhoneSheet::none) {
      const Rect& area = layout.stage;
      const float height = draw_subject_view(context, area, picture_);
      if (invites())
        draw_invitations(context, {{area.min.x, area.min.y + height + px(phone() ? 6 : 16)}, area.max});
    }
  }
  if (sheet_ == PhoneSheet::actions)
    draw_subject_act_sheet(context, layout.actions);
  else
    draw_stage_strip(context, layout.scrubber, strip_);
  const bool toggles_sheet =
      draw_subject_controls(context, layout.controls, menu, sheet_ == PhoneSheet::actions);
  if (toggles_sheet) sheet_ = sheet_ == PhoneSheet::none ? PhoneSheet::actions : PhoneSheet::none;
  context.animating |= toggles_sheet;
}

void SubjectWorkspace::draw_headline(Context& context, const Rect& area) const {
  std::string reason = picture_.reason;
  if (invites()) reason = "Choose something to try, or use the buttons below. Click a link to cut it.";
  if (is_at_last_milestone_) {
    const ProgressWatch* progress = context.frame.progress;
    const bool is_blocked = progress != nullptr && progress->report() != nullptr &&
                            progress->report()->verdict >= ProgressVerdict::unstable;
    reason = is_blocked ? concat("No further step comes by itself. ", progress->summary())
                        : "No further step comes by itself. Propose a command, or cause a fault.";
  }
  const float margin = px(phone() ? 12 : 22);
  const Rect box{{area.min.x + margin, area.min.y + px(phone() ? 4 : 10)}, {area.max.x - margin, area.max.y}};
  const float height = draw_fitted_text(
      {box.min, {box.max.x, box.min.y + box.height() * 0.45f}},
      {.face = Font::semibold, .size = phone() ? 17.0f : 26.0f, .colour = ink.text}, picture_.headline);
  draw_fitted_text({{box.min.x, box.min.y + height + px(2)}, box.max},
                   {.size = phone() ? 14.0f : 18.0f, .colour = is_at_last_milestone_ ? ink.accent : ink.body},
                   reason);
  context.semantics.add("stage title", SemanticRole::heading, picture_.headline, reason, box);
}

void SubjectWorkspace::draw_invitations(Context& context, Rect area) const {
  const std::span<const Demonstration> all = demonstrations();
  const float gap = px(phone() ? 4 : 10);
  const float height = std::min(px(76), std::floor(area.height() / static_cast<float>(all.size() - 1)) - gap);
  for (size_t i = 1; i < all.size(); ++i) {
    if (find_subject(*catalogue_, all[i].subject) == nullptr) continue;
    const Rect card{area.min, {area.max.x, area.min.y + height}};
    rounded_rect(canvas(), card, px(8), hovered(card) ? ink.bg3 : ink.bg2, ink.line2, px(1));
    const float x = card.min.x + px(phone() ? 12 : 18), room = card.max.x - x - px(8),
                size = phone() ? 14 : 18;
    elided_text({x, card.middle().y - px(size * 0.66f)}, Font::semibold, size, ink.text, all[i].title, room);
    elided_text({x, card.middle().y + px(size * 0.66f)}, Font::regular, size - 2, ink.body, all[i].invitation,
                room);
    if (hot_area(context, concat("demonstration ", i), card, all[i].title, all[i].invitation))
      ask(context, cmd::Demonstrate{i});
    area.min.y += height + gap;
  }
}

}  // namespace paxoscope::ui
