// The output of `paxoscope test`, as text or as JSON lines.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "session/test_session.h"
#include "ui/cli/reports/status_line.h"

namespace paxoscope::command {

/// Everything that comes from the program under test is printed with its control characters escaped.
class TestReport : public testing::SessionObserver {
 public:
  virtual void begin(const testing::TestSetting& setting) = 0;

  // Every format writes its progress and errors to standard error.
  void show_seeds(const testing::TestTotals& totals, uint64_t planned, double elapsed_s) final;
  void show_shrinking(uint64_t seed, std::chrono::seconds limit) final;
  void show_survey(uint64_t played, uint64_t planned) final;
  void clear_progress() final { status_.clear(); }
  void cannot_save(const Error& error) final;

 private:
  StatusLine status_;
};

/// Receives one line of a report, with its control characters not yet escaped.
using LineWriter = std::function<void(const std::string& line)>;

/// Returns a report that prints to standard output. Only a command's first report explains why runs may not
/// repeat.
std::unique_ptr<TestReport> make_text_report(bool is_first = true);
std::unique_ptr<TestReport> make_recorded_text_report(LineWriter write_line);
std::unique_ptr<TestReport> make_json_report();

}  // namespace paxoscope::command
