#include "ui/views/common/progress_watch.h"

#include <algorithm>

namespace paxoscope::ui {
namespace {

/// The number of events that trials may play in one frame.
constexpr uint64_t kTrialEventsWhilePaused = 1000, kTrialEventsWhilePlaying = 400;
constexpr TimeUs kTimeoutsPerVerdict = 3;

}  // namespace

bool ProgressWatch::is_outdated() const {
  const auto [revision, event] = tried_;
  const TimeUs lasts_us = kTimeoutsPerVerdict * simulation_->scenario().world.election_timeout_us;
  if (revision != simulation_->revision() || event > simulation_->event() ||
      simulation_->now_us() - tried_us_ > lasts_us)
    return true;
  const auto origins = simulation_->timeline().origins.begin() + 1;
  return std::any_of(origins + static_cast<std::ptrdiff_t>(event),
                     origins + static_cast<std::ptrdiff_t>(simulation_->event()),
                     [](const OriginRecord& origin) {
                       return origin.kind == EventKind::action || origin.kind == EventKind::script;
                     });
}

bool ProgressWatch::update(bool playing, bool wants_repair) {
  const World& world = simulation_->state().world;
  const Moment now{simulation_->revision(), simulation_->event()};
  bool restarts = !playing && tried_ != now;
  if (seen_ != now) {
    Connectivity network(world);
    const bool is_new_network = !seen_ || network != lasting_network_;
    if (is_new_network || (!playing && is_outdated())) report_.reset();
    // While playing, a trial may finish before the next begins, or a fast run would never get a verdict.
    const bool is_recovering = report_ && report_->verdict == ProgressVerdict::recovering;
    restarts |= is_new_network || (!check_ && (is_recovering || is_outdated()));
    lasting_network_ = std::move(network);
    network_ = Connectivity(world, Flapping::as_now);
    seen_ = now;
    text_.reset();
    search_.reset();
    has_searched_ = false;
  }
  if (restarts) {
    check_.emplace(world);
    tried_ = now;
    tried_us_ = world.now_us();
  }
  uint64_t budget = playing ? kTrialEventsWhilePlaying : kTrialEventsWhilePaused;
  if (check_) {
    if (!check_->advance(budget)) return true;
    report_ = check_->report();
    text_.reset();
    check_.reset();
  }
  if (playing || !wants_repair || has_searched_ || !report_ || !report_->needs_repair()) return false;
  if (!search_) search_.emplace(world);
  has_searched_ = search_->advance(budget);
  return !has_searched_;
}

const char* ProgressWatch::word() const {
  return report_ ? verdict_word(*simulation_, *report_) : "Checking";
}

std::string ProgressWatch::summary() const {
  return report_ ? summarize_verdict(*simulation_, *report_) : "";
}

const ProgressText& ProgressWatch::text() const {
  if (!text_) text_ = explain_progress(*simulation_, *report_);
  return *text_;
}

const Repair* ProgressWatch::repair() const {
  return has_searched_ ? &search_->repair() : nullptr;
}

}  // namespace paxoscope::ui
