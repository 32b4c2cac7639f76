// libFuzzer target: any bytes as a history; what can be read is checked, and a monitor must agree.
// Seeds: tests/fuzz/corpus/history. Run: fuzz-history -max_len=4096 tests/fuzz/corpus/history
#include <algorithm>
#include <cstdlib>
#include <string>
#include <tuple>
#include <vector>

#include "history/history_monitor.h"
#include "history/readers/history_reader.h"

namespace {

using namespace paxoscope;

void require(bool holds) {
  if (!holds) std::abort();
}

/// Each key's order must explain every response before `before`.
void try_orders(const std::vector<HistoryOperation>& history, HistoryDigest initial, const LinearizabilityResult& result,
                uint64_t before) {
  for (const KeyOrder& key : result.keys) {
    if (key.verdict == Linearizable::undecided) continue;
    HistoryDigest state = initial;
    std::vector<bool> placed(history.size());
    uint64_t point = 0;
    for (uint32_t index : key.order) {
      HistoryOperation operation = history[index];
      point = std::max(point, operation.invoked);
      require(!placed[index] && operation.key == key.key && point <= operation.returned);
      if (operation.returned >= before) operation.applied = Applied::unknown;
      require(place(operation, state) != Step::refused);
      placed[index] = true;
    }
    for (size_t i = 0; i < history.size(); ++i)
      require(placed[i] || history[i].key != key.key || history[i].returned >= before);
  }
}

void try_monitor(const std::vector<HistoryOperation>& history, HistoryDigest initial, const LinearizabilityResult& result) {
  std::vector<std::tuple<uint64_t, bool, size_t>> events;
  for (size_t i = 0; i < history.size(); ++i) {
    events.push_back({history[i].invoked, false, i});
    if (!history[i].pending()) events.push_back({history[i].returned, true, i});
  }
  std::sort(events.begin(), events.end());
  HistoryMonitor monitor(initial);
  uint64_t failed_at = 0;
  for (const auto& [number, response, i] : events) {
    const HistoryOperation& operation = history[i];
    if (response) monitor.respond(i, {operation.value_seen, operation.value, operation.applied});
    else monitor.invoke(i, operation);
    if (failed_at == 0 && monitor.verdict() == Linearizable::no) failed_at = number;
    // Beyond its bounds it need not find what the search finds.
    if (monitor.verdict() == Linearizable::undecided) return;
  }
  if (result.verdict == Linearizable::undecided || !result.prefix_is_shortest) return;
  require(monitor.verdict() == result.verdict && failed_at == result.failing_event);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const histories::ReadOptions variants[] = {
      {},
      {.model = HistoryModel::register_, .independent = false, .initial = "0", .null_reads_match_any = true},
      {.model = HistoryModel::cas_register, .independent = true, .initial = std::string(text.substr(0, 16))},
      {.model = HistoryModel::kv, .failed_cas_is_mismatch = true},
  };
  for (const histories::ReadOptions& options : variants) {
    const auto history = histories::read_history_text(text, "fuzz", options);
    if (!history) {
      require(history.error().text.starts_with("fuzz:") && history.error().text.find('\n') == std::string::npos);
      continue;
    }
    require(history->records.size() == history->operations.size());
    for (size_t i = 0; i < history->records.size(); ++i)
      require(history->records[i].process < history->processes.size() && history->operations[i].key < history->keys.size());
    LinearizabilityBudget budget;
    budget.steps = 100'000;
    const auto result = history->check(history->initial, budget);
    const bool no = result.verdict == Linearizable::no;
    require(!no || !result.cannot_be_ordered.empty());
    if (!no || result.prefix_is_shortest)
      try_orders(history->operations, history->initial, result, no ? result.failing_event : kNever);
    try_monitor(history->operations, history->initial, result);
  }
  return 0;
}
