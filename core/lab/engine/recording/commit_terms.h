// The latest term in which each log index can have been committed.
#pragma once

#include <iterator>
#include <set>

#include "base/types.h"

namespace paxoscope::traces {

/// A server's commit index and its term at that moment. A server learns of commits only from leaders of its
/// own term or an earlier one, so all entries up to `index` were committed in `term` at the latest.
struct CommitReport {
  uint64_t term = 0;
  LogIndex index = 0;
  ServerId server = 0;
  uint64_t event = 0;
};

class CommitTerms {
 public:
  /// Returns false if the reports so far imply this one.
  bool add(const CommitReport& report) {
    if (const CommitReport* known = earliest_covering(report.index); known && known->term <= report.term)
      return false;
    auto next = reports_.lower_bound(Term{report.term});
    while (next != reports_.end() && next->index <= report.index) next = reports_.erase(next);
    reports_.insert(next, report);
    return true;
  }
  /// Returns the report with the lowest term among those that cover `index`, or null.
  [[nodiscard]] const CommitReport* earliest_covering(LogIndex index) const {
    const auto found = reports_.lower_bound(Index{index});
    return found == reports_.end() ? nullptr : &*found;
  }
  /// Returns the report with the highest index among those from before `term`, or null.
  [[nodiscard]] const CommitReport* highest_before(uint64_t term) const {
    const auto found = reports_.lower_bound(Term{term});
    return found == reports_.begin() ? nullptr : &*std::prev(found);
  }

 private:
  struct Term {
    uint64_t value;
  };
  struct Index {
    LogIndex value;
  };
  struct Order {
    using is_transparent = void;
    bool operator()(const CommitReport& a, const CommitReport& b) const { return a.term < b.term; }
    bool operator()(const CommitReport& report, Term term) const { return report.term < term.value; }
    bool operator()(const CommitReport& report, Index index) const { return report.index < index.value; }
  };

  /// No report implies another, so terms and indexes rise together, and either can be searched.
  std::set<CommitReport, Order> reports_;
};

}  // namespace paxoscope::traces
