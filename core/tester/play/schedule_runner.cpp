#include "play/schedule_runner.h"

namespace paxoscope::testing {
namespace {

constexpr uint32_t kTicksPerTimeout = 4;
/// A step that has waited for eight election timeouts is given up, and with it the strike.
constexpr uint32_t kMaxQuartersPerStep = 32;

}  // namespace

ScheduleRunner::ScheduleRunner(const TestCase& test_case, Testbed& testbed)
    : case_(test_case), testbed_(testbed), schedule_(find_schedule(test_case.schedule)) {
  if (schedule_ != nullptr) testbed_.after(0, [this] { tick(); });
}

void ScheduleRunner::tick() {
  if (stopped_ || finished()) return;
  testbed_.after(case_.election_timeout_us / kTicksPerTimeout, [this] { tick(); });
  if (strike_ != nullptr) {
    observe(nullptr);
    return;
  }
  stable_ticks_ = testbed_.status().leader() != 0 ? stable_ticks_ + 1 : 0;
  // Nodes are slow to run, so their strikes follow each other more closely.
  if (stable_ticks_ <= (testbed_.transcript().front_end.clients ? kTicksPerTimeout / 2 : kTicksPerTimeout))
    return;
  strike_ =
      std::make_unique<Strike>(testbed_, case_.election_timeout_us, hash_of(case_.seed, "strike", ++begun_));
  steps_ = schedule_->steps(*strike_);
  step_ = 0;
  begin_step();
}

void ScheduleRunner::begin_step() {
  reached_last_step_ = reached_last_step_ || step_ + 1 == steps_.size();
  strike_->begin_step();
  steps_[step_].begin(*strike_);
}

bool ScheduleRunner::observe(const Message* sent) {
  if (strike_ == nullptr) return false;
  if (outsiders() != 0) return sent != nullptr && strike_->intercept(*sent);
  // A condition may set the rule that catches its own message, and the next step begins only after that.
  bool holds = steps_[step_].until(*strike_, sent);
  const bool intercepted = sent != nullptr && strike_->intercept(*sent);
  while (holds && ++step_ < steps_.size()) {
    begin_step();
    holds = steps_[step_].until(*strike_, nullptr);
  }
  if (outsiders() == 0 && (step_ == steps_.size() || strike_->has_waited(kMaxQuartersPerStep))) end_strike();
  return intercepted;
}

void ScheduleRunner::end_strike() {
  strike_->end();
  earlier_faults_ += strike_->faults();
  strike_.reset();
  stable_ticks_ = 0;
}

void ScheduleRunner::stop() {
  stopped_ = true;
  if (strike_ != nullptr && outsiders() == 0) end_strike();
}

}  // namespace paxoscope::testing
