// A run that a test drives by hand, one action at a time.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <vector>

#include "base/text.h"
#include "tests/lab/fixture.h"

namespace paxoscope::byzantine_tests {

inline std::string cluster_toml(std::string_view protocol, uint32_t servers, std::string_view more = {}) {
  return concat("title = 'Test'\nduration = '3s'\nprotocols = ['", protocol,
                "']\n[cluster]\nservers = ", servers, "\n", more);
}

class PlayedRun {
 public:
  explicit PlayedRun(std::string_view protocol = "pbft", uint32_t servers = 4,
                     std::vector<std::string> disabled = {}, std::string_view more = {})
      : run_(test::start(test::load(cluster_toml(protocol, servers, more)), 1, std::move(disabled))) {}

  Run* operator->() const { return run_.get(); }
  Run& operator*() const { return *run_; }

  void act(std::initializer_list<std::string> actions) const {
    for (const std::string& text : actions) {
      const Result<void> done = run_->perform(test::action(text));
      REQUIRE_MESSAGE(done, text, ": ", done.error().text);
    }
  }
  /// Plays on for this long, past any violation.
  void wait_ms(TimeUs duration_ms) const {
    const TimeUs until_us = run_->now_us() + duration_ms * 1000;
    for (uint64_t before = UINT64_MAX; run_->event() != before; run_->run_until(until_us))
      before = run_->event();
  }

  [[nodiscard]] Observation seen() const { return run_->observe({}); }
  [[nodiscard]] bool holds(const std::string& claim) const {
    const Result<Expectation> parsed = parse_expectation(claim, 100'000);
    REQUIRE_MESSAGE(parsed, parsed.error().text);
    return claim_holds(*run_, *parsed);
  }
  /// Returns the text of the first violation of an invariant, or of any invariant; empty if there is none.
  [[nodiscard]] std::string violation(std::string_view check = {}) const {
    for (const Violation& one : run_->violations())
      if (check.empty() || one.check == check) return one.text;
    return {};
  }

 private:
  std::unique_ptr<Run> run_;
};

inline bool has_text(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

/// Makes the primary A propose x=1 to B and C, and y=2 to D, for index 1. A's later messages wait in the
/// tray.
inline void equivocate(const PlayedRun& run) {
  run.act({"play A", "propose A x=1", "propose A y=2", "drop Request k2>A", "deliver Request k1>A",
           "send PrePrepare A>B", "send PrePrepare A>C", "lie PrePrepare A>D request y=2"});
}

/// Lets B vote on both sides of a partition of three servers, and gives each side's leader a write.
inline void split_with_twin(const PlayedRun& run) {
  run.act({"byzantine B", "twin B", "partition A,B|B',C", "fire A election", "fire C election"});
  run.wait_ms(600);
  run.act({"propose A x=1", "propose C y=2"});
  run.wait_ms(600);
}

}  // namespace paxoscope::byzantine_tests
