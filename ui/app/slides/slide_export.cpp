#include "ui/app/slides/slide_export.h"

#include <algorithm>

#include "base/text.h"
#include "ui/app/slides/metrics_slide.h"
#include "ui/chrome/lms_package.h"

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
  } else {
    bool animating = false;
    slides->view_ = lab.context_for(frame, animating).timeline_view;
    slides->hidden_ = lab.hidden_messages();
  }
  slides->last_event_ = frame.timeline.last_event;
  slides->suggested_events_ = legible_events(frame, slides->view_, slides->seen_.event.number);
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
  seen_ = run.observe({1, 1});
  experiment_.emplace(run, ExperimentOptions{});
  return {};
}

Frame SlideExport::frame() const {
  Frame frame{{scenario_, no_steps_, seen_.time_us}, seen_, run_ ? run_->timeline() : recorded_timeline_};
  frame.hidden = &hidden_;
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

bool SlideExport::prepare(SlideKind kind) {
  PAXO_ASSERT(offers(kind));
  return is_plot_slide(kind) && experiment_->finished_seeds() == 0 &&
         experiment_->advance(kSlideEventsPerSlice);
}

Animation SlideExport::still(Slide slide) const {
  return {{Shot{}}, [this, slide = std::move(slide)](const Shot& /*shot*/, const SlideStyle& style) {
            return slide_svg(frame(), slide, style);
          }};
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
  return still(metrics_slide(scenario_.title, series, std::move(plots)));
}

Result<Animation> SlideExport::plan(SlideKind kind, SlideRange range, double speed) {
  PAXO_ASSERT(offers(kind) && speed > 0);
  if (is_plot_slide(kind)) return plan_plots(kind);
  const char* unit = kind == SlideKind::lesson ? "step" : "event";
  if (const SlideRange all = bounds(kind); range.first < all.first || range.last > all.last)
    return fail(concat("Choose ", unit, "s from ", all.first, " to ", all.last, "."));
  if (range.first > range.last) return fail(concat("The first ", unit, " must not come after the last."));
  if (kind == SlideKind::lesson) return animate_lesson(lesson_->scenario, lesson_->options, range, speed);
  if (kind == SlideKind::run) return animate_run(*run_, range, speed, hidden_);
  if (range.last - range.first >= kMaxDiagramEvents)
    return fail(concat("A diagram can show at most ", kMaxDiagramEvents, " events. Choose a shorter range."));
  if (run_) {
    run_->seek(range.last);  // Servers that have joined by then need a lane.
    seen_ = run_->observe({1, 1});
  }
  return still(diagram_slide(frame(), view_, range));
}

Result<std::string> SlideExport::still_svg(SlideKind kind, const SlideStyle& style) {
  while (prepare(kind)) continue;
  return plan(kind, suggestion(kind), 1).map([&](const Animation& figure) {
    return figure.draw(Shot{}, style);
  });
}

}  // namespace paxoscope::ui
