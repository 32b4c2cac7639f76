// An attempt as a RunSource that ends at its last action, so that the simulator never continues by itself.
#pragma once

#include <algorithm>
#include <vector>

#include "engine/run/run_source.h"
#include "ui/screens/assignment/student_attempt.h"

namespace paxoscope::ui {

class AttemptSource final : public RunSource {
 public:
  explicit AttemptSource(const StudentAttempt& attempt) : attempt_(attempt), run_(attempt.run()) {}

  [[nodiscard]] const Scenario& scenario() const override { return run_.scenario(); }
  [[nodiscard]] uint64_t event() const override { return run_.event(); }
  [[nodiscard]] TimeUs now_us() const override { return run_.now_us(); }
  [[nodiscard]] TimeUs end_us() const override { return timeline().event_times_us[attempt_.last_event()]; }

  bool step(const Stop& /*to*/) override { return seek(event() + 1); }
  bool step_back(const Stop& /*to*/) override { return event() > 0 && seek(event() - 1); }
  bool seek(uint64_t target) override { return run_.seek(std::min(target, attempt_.last_event())); }
  bool seek_time(TimeUs time_us) override {
    uint64_t target = attempt_.last_event();
    while (target > 0 && timeline().event_times_us[target] > time_us) --target;
    return seek(target);
  }

  /// Does not mark the entries that will be overwritten, because that would predict the outcome.
  [[nodiscard]] Observation observe(const LogWindow& window) const override {
    Observation seen = run_.observe(window);
    for (ServerView& server : seen.servers)
      for (LogCell& cell : server.cells) cell.will_be_overwritten = false;
    return seen;
  }
  [[nodiscard]] const Timeline& timeline() const override { return run_.timeline(); }
  [[nodiscard]] std::vector<Violation> violations() const override { return run_.violations(); }
  /// A violation is often the goal, so it does not pause a replay.
  [[nodiscard]] bool violated() const override { return false; }
  [[nodiscard]] Run* simulator() const override { return &run_; }

 private:
  const StudentAttempt& attempt_;
  Run& run_;
};

}  // namespace paxoscope::ui
