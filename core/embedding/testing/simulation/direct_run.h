// Shrinks and records a failing run in which the test applies the entries itself, without servers.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "testing/simulation/application_case.h"

namespace paxoscope::simulation {

/// Applies some entries at the indexes 1, 2, 3 and so on, adds them to the empty ledger, and returns the
/// first failure.
using DirectTest = std::function<std::optional<Finding>(Ledger&, std::span<const EntryNumber>)>;

/// A failure, and the entries up to it.
struct DirectFailure {
  Finding finding = {};
  std::vector<EntryNumber> entries = {};
};

class DirectRuns {
 public:
  /// Both arguments must outlive this object.
  DirectRuns(const detail::TestedApplication& application, const std::vector<detail::GeneratedEntry>& entries)
      : application_(application), entries_(entries) {}

  /// Runs `test` on all the entries.
  [[nodiscard]] std::optional<DirectFailure> run(const DirectTest& test) const;
  /// Removes entries for as long as `test` fails the same check, or until a fixed amount of work is done.
  [[nodiscard]] DirectFailure shrink(DirectFailure failure, const DirectTest& test) const;
  /// Returns the failure as a run with a trace. One idle server of `drawn` stands for the state machine.
  [[nodiscard]] ApplicationRun record(const DirectFailure& failure, const ServerCase& drawn,
                                      const std::string& replay) const;

 private:
  [[nodiscard]] std::optional<DirectFailure> run(const DirectTest& test,
                                                 std::span<const EntryNumber> numbers) const;

  const detail::TestedApplication& application_;
  const std::vector<detail::GeneratedEntry>& entries_;
};

}  // namespace paxoscope::simulation
