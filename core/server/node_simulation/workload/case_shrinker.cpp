#include "node_simulation/workload/case_shrinker.h"

#include <algorithm>
#include <utility>

#include "fuzzing/list_minimizer.h"

namespace paxoscope::native::sim::workload {

namespace {

class CaseShrinker {
 public:
  CaseShrinker(ServerCase failing, Check check, const ShrinkOptions& options)
      : smallest_(std::move(failing)), check_(check), options_(options) {}

  ServerCase run() {
    do {
      progressed_ = false;
      remove_elements(&ServerCase::tasks);
      remove_elements(&ServerCase::faults);
      remove_elements(&ServerCase::requests);
      remove_elements(&ServerCase::servers, 1);
      shorten();
    } while (progressed_);
    return std::move(smallest_);
  }

 private:
  [[nodiscard]] bool may_continue() const { return spent_us_ < options_.budget_us && !options_.cancelled(); }

  /// Keeps the candidate if it still fails.
  bool try_case(ServerCase candidate) {
    constexpr TimeUs kCostOfStart = 100'000;
    if (!may_continue()) return false;
    const CaseResult result = options_.play(candidate);
    spent_us_ += result.simulated_us + kCostOfStart;
    if (!result.failure || result.failure->check != check_) return false;
    smallest_ = std::move(candidate);
    progressed_ = true;
    return true;
  }

  template <class Element>
  void remove_elements(std::vector<Element> ServerCase::*list, size_t keep = 0) {
    const auto try_smaller = [&](ServerCase candidate, size_t /*chunk_size*/) {
      return (candidate.*list).size() >= keep && try_case(std::move(candidate));
    };
    minimize_list(smallest_, list, {.first_size = (smallest_.*list).size(), .from_end = true}, try_smaller,
                  [this] { return may_continue(); });
  }

  /// Stops the faults soon after the last thing in the case has begun.
  void shorten() {
    constexpr TimeUs kMinGain = 100'000;
    TimeUs last = 0;
    for (const CaseStep& step : smallest_.requests) last = std::max(last, step.at);
    for (const CaseStep& step : smallest_.tasks) last = std::max(last, step.at);
    for (const Fault& fault : smallest_.faults) last = std::max(last, fault.at);
    while (smallest_.duration - last > 2 * kMinGain) {
      ServerCase candidate = smallest_;
      candidate.duration = (last + candidate.duration) / 2;
      if (!try_case(std::move(candidate))) return;
    }
  }

  ServerCase smallest_;
  Check check_;
  const ShrinkOptions& options_;
  TimeUs spent_us_ = 0;
  bool progressed_ = false;
};

}  // namespace

ServerCase shrink_server_case(ServerCase failing, Check check, const ShrinkOptions& options) {
  return CaseShrinker(std::move(failing), check, options).run();
}

}  // namespace paxoscope::native::sim::workload
