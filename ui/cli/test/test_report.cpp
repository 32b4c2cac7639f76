#include "ui/cli/test/test_report.h"

#include "base/quantity.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

void TestReport::show_seeds(const testing::TestTotals& totals, uint64_t planned, double elapsed_s) {
  if (!status_.is_due()) return;
  status_.show(concat(totals.seeds, planned == 0 ? "" : concat(" of ", planned), " seeds, ",
                      static_cast<uint64_t>(static_cast<double>(totals.seeds) * 60 / elapsed_s),
                      " a minute, ", quantity(totals.failures, "failure")));
}

void TestReport::show_shrinking(uint64_t seed, std::chrono::seconds limit) {
  status_.show(concat("Seed ", seed, " fails. Searching for a smaller case, for up to ", limit.count(),
                      " s of work…"));
}

void TestReport::show_survey(uint64_t played, uint64_t planned) {
  status_.show(concat("Counting the kinds of failure: ", played, " of ", planned, " seeds…"));
}

void TestReport::cannot_save(const Error& error) {
  bad_input(error.text);
}

}  // namespace paxoscope::command
