#include "ui/screens/history/history_file.h"

#include <algorithm>
#include <utility>

#include "history/readers/history_reader.h"

namespace paxoscope::ui {
namespace {

/// The check blocks the interface, so the first attempt gets a tenth of the command line's steps.
constexpr uint64_t kFirstAttemptDivisor = 10;
constexpr uint64_t kMaxSearchEffort = 100;

Result<histories::RecordedHistory> read_allowing_collections(const std::string& name, const std::string& text,
                                                             histories::ReadOptions& options) {
  auto history = histories::read_history_text(text, name, options);
  // There is no command line to pass the flag on, so follow the error's advice. The screen says that it did.
  for (const bool independent : {false, true}) {
    if (history || options.independent ||
        history.error().id !=
            (independent ? histories::kNeedsIndependentYes : histories::kNeedsIndependentNo))
      continue;
    options.independent = independent;
    if (auto retried = histories::read_history_text(text, name, options)) return retried;
  }
  return history;
}

}  // namespace

Result<std::unique_ptr<HistoryFile>> HistoryFile::open(const std::string& name,
                                                       std::shared_ptr<const std::string> text,
                                                       HistorySettings settings) {
  auto history = read_allowing_collections(name, *text, settings.reading);
  if (!history) return tl::unexpected<Error>(history.error());
  LinearizabilityBudget budget = histories::default_budget(*history);
  budget.steps = budget.steps / kFirstAttemptDivisor * settings.effort;
  LinearizabilityResult result = history->check(history->initial, budget);
  std::optional<std::string> initial;
  if (result.verdict == Linearizable::no && !settings.reading.initial)
    initial = histories::suggest_initial_value(*history, result, budget);
  histories::CheckedHistory checked(name, std::move(*history), std::move(result), budget,
                                    settings.consistency);
  if (const Result<void> ordered = checked.check_program_order(); !ordered)
    return tl::unexpected<Error>(ordered.error());
  return std::make_unique<HistoryFile>(
      HistoryFile{std::move(text), std::move(settings), std::move(checked), std::move(initial)});
}

bool HistoryFile::can_search_longer() const {
  if (checked.sequential)
    return checked.holds() == ConsistencyVerdict::undecided && !checked.sequential->out_of_memory &&
           settings.effort < kMaxSearchEffort;
  return checked.result.verdict == Linearizable::undecided && checked.result.steps >= checked.budget.steps &&
         settings.effort < kMaxSearchEffort;
}

}  // namespace paxoscope::ui
