#include "ui/app/slides/slide_export.h"

#include <algorithm>

#include "base/address.h"
#include "base/hash.h"
#include "base/json_writer.h"
#include "base/text.h"
#include "engine/file/server_marks.h"
#include "ui/app/slides/comparison_moments.h"
#include "ui/app/slides/metrics_slide.h"
#include "ui/app/slides/strip_slide.h"
#include "ui/chrome/lms_package.h"
#include "ui/views/figures/figure.h"
#include "view/server_names.h"

namespace paxoscope::ui {
namespace {

/// The user can also choose this many events that the run has not reached yet.
constexpr uint64_t kSlideEventsAhead = 2000;
constexpr uint64_t kSlideEventsPerSlice = 256;

bool is_plot_slide(SlideKind kind) {
  return kind == SlideKind::metrics || kind == SlideKind::latency || kind == SlideKind::throughput;
}

}  // namespace

Result<std::unique_ptr<SlideExport>> SlideExport::create(App& app) {
  auto slides = std::make_unique<SlideExport>();
  LabScreen& lab = app.lab_screen();
  if (const Run* run = app.run()) {
    if (const auto copied = slides->copy_run(*run); !copied) return tl::unexpected<Error>(copied.error());
  } else if (const RunSource* recording = lab.player().source()) {
    slides->scenario_ = recording->scenario();
    slides->recorded_timeline_ = recording->timeline();
    slides->seen_ = recording->observe({1, 1});
  } else {
    return fail("Open a lesson or a run first.");
  }
  const Frame frame = slides->frame();
  if (const LessonScreen& lesson = app.lesson_screen(); lesson.in_front()) {
    const std::vector<LessonStep> steps = lesson.run()->lesson();
    const StepView shown = lesson.step() < steps.size() ? steps[lesson.step()].focus.view : StepView::logs;
    slides->view_.vector_clocks = shown == StepView::vector_clocks;
    slides->view_.clocks = slides->view_.vector_clocks || shown == StepView::lamport_clocks;
    // A package reports a score, and the animation would give the answers away.
    if (!in_lms_package()) slides->lesson_ = OpenLesson{lesson.scenario(), lesson.options(), lesson.steps()};
    slides->moments_.emplace(*lesson.run(), lesson.scenario(), lesson.options(), !in_lms_package());
  } else {
    if (const Run* run = app.run())
      slides->moments_.emplace(*run, run->scenario(), run->options(), !in_lms_package());
    bool animating = false;
    slides->view_ = lab.context_for(frame, animating).timeline_view;
    slides->hidden_kinds_ = slides->hidden_ = lab.model().run_menu.hidden;
  }
  uint64_t suggested = slides->seen_.event.number;
  // A comparison in the lab is about its outcome, which the latest messages do not explain.
  if (slides->is_comparison_ && !app.lesson_screen().in_front()) {
    suggested = decisive_event(*slides->run_).value_or(suggested);
    if (suggested > frame.timeline.last_event) slides->run_->seek(suggested);
  }
  slides->last_event_ = frame.timeline.last_event;
  slides->suggested_events_ = legible_events(frame, slides->view_, suggested);
  return slides;
}

Result<void> SlideExport::copy_run(const Run& run) {
  RunOptions options = run.options();
  options.right = RightSide{kNobody};
  auto copy = Run::create(run.scenario(), options);
  if (!copy) return tl::unexpected<Error>(copy.error());
  run_ = std::move(*copy);
  if (auto loaded = run_->load_journal(run.journal()); !loaded) return loaded;
  run_->seek(std::max(run.timeline().last_event, run.event() + kSlideEventsAhead));
  scenario_ = run.scenario();
  is_comparison_ = run.beside() != nullptr;
  seen_ = run.observe({1, 1});
  names_ = run_->names();
  for (const ServerView& server : run_->observe({1, 1}).servers) servers_ += is_twin(server.id) ? 0 : 1;
  experiment_.emplace(run, ExperimentOptions{});
  return {};
}

Frame SlideExport::frame() const {
  Frame frame{{scenario_, no_steps_, seen_.time_us}, seen_, run_ ? run_->timeline() : recorded_timeline_};
  frame.hidden = &hidden_kinds_;
  frame.run = run_.get();
  return frame;
}

bool SlideExport::offers(SlideKind kind) const {
  if (kind == SlideKind::lesson) return lesson_.has_value();
  return kind == SlideKind::diagram || run_ != nullptr;
}

SlideRange SlideExport::bounds(SlideKind kind) const {
  PAXO_ASSERT(offers(kind));
  return kind == SlideKind::lesson ? SlideRange{1, lesson_->steps} : SlideRange{0, last_event_};
}

SlideRange SlideExport::suggestion(SlideKind kind) const {
  return kind == SlideKind::lesson ? bounds(kind) : suggested_events_;
}

std::string SlideExport::typed_names() const {
  std::string typed;
  for (ServerId id = 1; id <= servers_; ++id) append_item(typed, " ", server_name(names_, id));
  return typed;
}

Result<void> SlideExport::rename_servers(std::string_view typed) {
  auto names = parse_server_names(typed, servers_);
  if (!names) return fail(concat("Server names: ", names.error().text, "."));
  names_ = std::move(*names);
  return {};
}

bool SlideExport::shows(const std::string& kind) const {
  return std::find(hidden_kinds_.begin(), hidden_kinds_.end(), kind) == hidden_kinds_.end();
}

void SlideExport::show(const std::string& kind, bool shown) {
  user_chose_kinds_ = true;
  std::erase(hidden_kinds_, kind);
  if (!shown) hidden_kinds_.push_back(kind);
}

StripMoment SlideExport::described(const StripMoment& moment) {
  const StripMoment marked = moments_->described(moment);
  return {moment.branch, moment.event, named_label(marked.heading, names_),
          named_text(marked.caption, names_)};
}

std::string SlideExport::run_key() const {
  return concat(scenario_.id, " ", scenario_.title, " ", seen_.protocol, " ",
                run_ ? run_->options().seed : 0);
}

std::string SlideExport::moments_json() const {
  using nlohmann::json;
  const auto position = [](const StripMoment& moment) {
    return json{{"branch", moment.branch}, {"event", moment.event}};
  };
  json branches = json::array(), choices = json::array(), suggested = json::array();
  for (const StripMoments::Source& branch : moments_->branches())
    branches.push_back(json{{"name", named_label(branch.name, names_)}, {"last", branch.last_event}});
  for (const StripMoments::Choice& choice : moments_->choices())
    choices.emplace_back(position(choice.moment))["label"] = named_label(choice.label, names_);
  for (const StripMoment& moment : moments_->suggestion()) suggested.push_back(position(moment));
  return json_line(json{{"limit", kMaxStripMoments},
                        {"branches", branches},
                        {"choices", choices},
                        {"suggestion", suggested},
                        {"current", position(moments_->current())}});
}

std::string SlideExport::description_json(const StripMoment& moment) {
  const StripMoment texts = described(moment);
  return json_line(nlohmann::json{{"heading", texts.heading},
                                  {"caption", texts.caption},
                                  {"state", hex16(moments_->fingerprint(moment))}});
}

bool SlideExport::prepare(SlideKind kind) {
  PAXO_ASSERT(offers(kind));
  if (kind == SlideKind::strip) return moments_->prepare();
  return is_plot_slide(kind) && experiment_->finished_seeds() == 0 &&
         experiment_->advance(kSlideEventsPerSlice);
}

Animation SlideExport::still(Slide slide) const {
  Animation figure{{Shot{}}, nullptr, slide.title};
  figure.draw = [this, slide = std::move(slide)](const Shot& /*shot*/, const SlideStyle& style) {
    return slide_svg(frame(), slide, style);
  };
  return figure;
}

Animation SlideExport::plan_diagram(SlideRange events) {
  if (run_) {
    run_->seek(events.last);  // Servers that have joined by then need a lane.
    seen_ = run_->observe({1, 1}, names_);
  }
  if (!user_chose_kinds_ && !view_.clocks) {
    hidden_kinds_ = hidden_;
    hidden_kinds_ = suggested_hidden_kinds(frame(), events);
  }
  kinds_ = diagram_kinds(frame(), view_, events);
  Slide slide = diagram_slide(frame(), view_, events);
  if (is_comparison_) {
    slide.caption.insert(0, "Left side: ");
    slide.caption_lines = 2;
  }
  return still(std::move(slide));
}

Result<Animation> SlideExport::plan_plots(SlideKind kind) const {
  PAXO_ASSERT(experiment_->finished_seeds() > 0);
  const std::vector<MetricsSeries>& series = experiment_->series();
  const auto completes = [](const MetricsSeries& side) { return side.runs.front().total.completed > 0; };
  if (std::none_of(series.begin(), series.end(), completes))
    return fail(
        "No operation completes in this run, so there is nothing to plot. Add clients in the lab's Setup "
        "tab.");
  std::vector<PlotKind> plots;
  if (kind != SlideKind::throughput) plots.push_back(PlotKind::latency);
  if (kind != SlideKind::latency) plots.push_back(PlotKind::throughput);
  return still(metrics_slide(figure_title(frame()), series, std::move(plots)));
}

Result<Animation> SlideExport::plan(SlideKind kind, SlideRange range, double speed) {
  PAXO_ASSERT(offers(kind) && speed > 0);
  if (is_plot_slide(kind)) return plan_plots(kind);
  if (kind == SlideKind::strip) return plan_strip(*moments_, strip_, names_);
  const char* unit = kind == SlideKind::lesson ? "step" : "event";
  if (const SlideRange all = bounds(kind); range.first < all.first || range.last > all.last)
    return fail(concat("Choose ", unit, "s from ", all.first, " to ", all.last, "."));
  if (range.first > range.last) return fail(concat("The first ", unit, " must not come after the last."));
  if (kind == SlideKind::lesson) return animate_lesson(lesson_->scenario, lesson_->options, range, speed);
  if (kind == SlideKind::run) return animate_run(*run_, range, speed, hidden_);
  if (range.last - range.first >= kMaxDiagramEvents)
    return fail(concat("A diagram can show at most ", kMaxDiagramEvents, " events. Choose a shorter range."));
  return plan_diagram(range);
}

Result<std::string> SlideExport::still_svg(SlideKind kind, const SlideStyle& style) {
  if (!offers(kind)) return fail("This figure needs a simulated run, and is not available for a recording.");
  while (prepare(kind)) continue;
  if (kind == SlideKind::strip) {
    strip_ = moments_->suggestion();
    for (StripMoment& moment : strip_) moment = described(moment);
  }
  return plan(kind, suggestion(kind), 1).map([&](const Animation& figure) {
    return figure.draw(Shot{}, style);
  });
}

}  // namespace paxoscope::ui
