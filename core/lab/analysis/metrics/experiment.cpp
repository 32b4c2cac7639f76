#include "analysis/metrics/experiment.h"

#include <algorithm>

#include "analysis/metrics/measured_run.h"
#include "base/text.h"

namespace paxoscope {

struct Experiment::Workload {
  std::vector<MeasuredInputs> sides;
  std::vector<std::vector<ScheduledAction>> actions;  ///< By side; known once its own seed has been played.
  TimeUs end_us = 0;
  std::vector<RunMetrics> current_seed;  ///< The sides that have finished the seed in progress.
  std::optional<MeasuredRun> playing;    ///< The next side.
};

namespace {

TimeUs measured_end_us(const Run& run, const ExperimentOptions& options) {
  return std::min(run.end_us(), options.until_us.value_or(run.end_us()));
}

std::string variant_of(const RunOptions& side, const RunOptions& other) {
  if (side.protocol != other.protocol) return {};
  if (side.switches_off == other.switches_off) return side.plays == Side::left ? "left" : "right";
  std::string variant;
  for (const std::string& rule : side.switches_off)
    variant += concat(variant.empty() ? "without " : " ", rule);
  return variant;
}

bool has_inputs(const Run& run, const MeasuredInputs& inputs) {
  const RunOptions& options = run.options();
  return options.protocol == inputs.options.protocol && options.seed == inputs.options.seed &&
         options.switches_off == inputs.options.switches_off && run.end_us() == inputs.scenario.duration_us &&
         run.journal() == inputs.journal;
}

}  // namespace

Result<void> check_experiment_options(const Run& run, const ExperimentOptions& options) {
  if (options.seeds < 1 || options.seeds > kMaxMetricsSeeds)
    return fail(concat("the number of seeds must be from 1 to ", kMaxMetricsSeeds));
  if (options.window_us < 1'000 || options.window_us % 1'000 != 0)
    return fail("the window must be a whole number of milliseconds, at least 1");
  if (static_cast<uint64_t>(measured_end_us(run, options) / options.window_us) * options.seeds >
      kMaxMetricsWindows)
    return fail(concat("there would be more than ", kMaxMetricsWindows,
                       " windows; choose a longer window or fewer seeds"));
  return {};
}

Experiment::Experiment(const Run& run, const ExperimentOptions& options)
    : options_(options), work_(std::make_unique<Workload>()) {
  work_->end_us = measured_end_us(run, options);
  work_->sides.emplace_back(run);
  series_.push_back({run.options().protocol, {}, {}});
  if (const Run* right = run.beside()) {
    work_->sides.emplace_back(*right);
    series_.front().variant = variant_of(run.options(), right->options());
    series_.push_back({right->options().protocol, variant_of(right->options(), run.options()), {}});
  }
  work_->actions.resize(series_.size());
}

Experiment::~Experiment() = default;

bool Experiment::advance(uint64_t max_events) {
  const uint32_t seed_offset = finished_seeds();
  if (seed_offset >= options_.seeds) return false;
  Workload& work = *work_;
  const size_t side = work.current_seed.size();
  const MeasuredInputs& inputs = work.sides[side];
  if (!work.playing && seed_offset == 0) work.playing.emplace(inputs, work.end_us);
  if (!work.playing)
    work.playing.emplace(inputs, work.end_us, inputs.options.seed + seed_offset, work.actions[side]);
  if (work.playing->advance(max_events)) return true;

  if (seed_offset == 0) work.actions[side] = work.playing->actions();
  work.current_seed.push_back(work.playing->metrics(options_.window_us));
  work.playing.reset();
  if (work.current_seed.size() < series_.size()) return true;
  for (size_t i = 0; i < series_.size(); ++i) series_[i].runs.push_back(std::move(work.current_seed[i]));
  work.current_seed.clear();
  return finished_seeds() < options_.seeds;
}

double Experiment::progress() const {
  auto runs = static_cast<double>(finished_seeds() * series_.size() + work_->current_seed.size());
  if (work_->playing && work_->end_us > 0)
    runs += static_cast<double>(work_->playing->now_us()) / static_cast<double>(work_->end_us);
  return runs / static_cast<double>(options_.seeds * series_.size());
}

bool Experiment::matches(const Run& run) const {
  if ((run.beside() != nullptr) != (series_.size() == 2) || !has_inputs(run, work_->sides.front()))
    return false;
  return run.beside() == nullptr || has_inputs(*run.beside(), work_->sides.back());
}

}  // namespace paxoscope
