// Kind 6: is there an order that explains what clients saw?
#include <algorithm>
#include <numeric>

#include "base/text.h"
#include "history/live_history.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

constexpr uint32_t kServers = 3;

std::string operation_mark(size_t position) { return "(" + operation_letter(position) + ")"; }

struct Seen {
  ServerId server;
  std::string words;  ///< "B reads 1"
  bool open = true;
};

/// In the order of their beginnings, as whole_history has them.
std::vector<Seen> operations(const History& history) {
  std::vector<Seen> all;
  std::vector<uint32_t> numbers;
  for (uint64_t at = 1; at <= history.length(); ++at) {
    const HistoryEvent& event = history.at(at);
    const std::string label(event.command.label());
    const bool reads = is_read(event.command);
    if (event.kind == HistoryEventKind::invoked) {
      all.push_back({event.server, concat(server_label(event.server), reads ? " reads" : " writes " + label.substr(label.find('=') + 1))});
      numbers.push_back(event.command.number);
    }
    for (size_t i = 0; i < all.size(); ++i) {
      if (numbers[i] != event.command.number || !event.ends()) continue;
      all[i].open = event.kind != HistoryEventKind::ok;
      const std::string result(event.text.view());
      if (reads) all[i].words += result.empty() ? " no value" : " " + result;
    }
  }
  return all;
}

/// Time passes. Much of what is to be stored comes late or never: `known` is the newest message that was looked at.
void pass(Draft& run, Rng& rng, TimeUs length_us, uint64_t& known) {
  const TimeUs end_us = run.world().now_us() + length_us;
  do {
    std::vector<uint64_t> stores;
    uint64_t newest = known;
    for (const World::Flight* flight : run.world().flights()) {
      newest = std::max(newest, flight->info.id);
      if (flight->info.id > known && type_of(run.world().protocol().label(flight->message)) == "Store")
        stores.push_back(flight->info.id);
    }
    known = newest;
    for (uint64_t id : stores) {
      const uint64_t fate = rng.below(6);
      if (fate < 2) run.act(concat("drop ", id));
      else if (fate < 5) run.act(concat("delay ", id, " by ", 30 + 10 * rng.below(12), "ms"));
    }
  } while (run.step(end_us));
}

/// Writes and reads of one register, one at a time at each server, over links of different lengths.
Draft clients(Rng& rng, bool write_back, uint32_t count) {
  Draft run({"Is this history linearizable?", "register", kServers, "", write_back ? "" : "without = [\"A1.write_back\"]\n"}, 1);
  for (const char* link : {"A-B", "A-C", "B-C"}) run.act(concat("latency ", link, " ", 4 + 4 * rng.below(4), "ms"));
  uint32_t value = 0;
  uint64_t known = 0;
  for (uint32_t made = 0, tries = 0; made < count && tries < 30; ++tries) {
    const ServerId server = pick(rng, all_servers(kServers));
    const std::vector<Seen> before = operations(run.world().history());
    if (std::none_of(before.begin(), before.end(), [&](const Seen& one) { return one.server == server && one.open; })) {
      const bool writes = value == 0 || (value < 3 && rng.below(3) == 0);
      run.act(concat("propose ", server_label(server), writes ? " x=" : " get x", writes ? std::to_string(++value) : ""));
      ++made;
    }
    pass(run, rng, static_cast<TimeUs>(4'000 + rng.below(26'000)), known);
  }
  run.settle();
  return run;
}

bool has_order(const std::vector<HistoryOperation>& operations) {
  return check_linearizable(operations, initial_state(HistoryModel::kv)).verdict == Linearizable::yes;
}

/// As Question::order; there is one.
std::string fitting_order(const std::vector<HistoryOperation>& operations) {
  std::vector<uint32_t> order(operations.size());
  std::iota(order.begin(), order.end(), 0u);
  while (!order_explains(operations, order, initial_state(HistoryModel::kv))) {
    const bool more = std::next_permutation(order.begin(), order.end());
    PAXO_ASSERT(more);
  }
  std::string words;
  for (const uint32_t position : order) words += operation_letter(position);
  return words;
}

}  // namespace

int place_permille(uint64_t event, const std::vector<OperationView>& whole) {
  int passed = 0;
  for (const OperationView& operation : whole) passed += (operation.invoked_event <= event) + (operation.returned_event <= event);
  return 1000 * (passed - 1) / (2 * static_cast<int>(whole.size()) - 1);
}

bool draw_history(Rng& rng, Level level, Question& question) {
  const bool broken = wanted(question, 2) == 0;
  const uint32_t count = by_level(level, 4, rng.between(4, 5), 6);
  const Draft run = clients(rng, !broken && rng.below(2) == 0, count);
  const std::vector<Seen> seen = operations(run.world().history());
  const std::vector<HistoryOperation> history = whole_history(run.world().history()).operations;
  if (seen.size() != count || history.size() != count || std::any_of(seen.begin(), seen.end(), [](const Seen& one) { return one.open; }))
    return false;
  if (has_order(history) == broken) return false;
  // Who takes them in the order in which they began must be misled.
  std::vector<uint32_t> order(count);
  std::iota(order.begin(), order.end(), 0u);
  if (!broken && order_explains(history, order, initial_state(HistoryModel::kv))) return false;

  question.options.push_back({"Yes", !broken});
  size_t culprits = 0, culprit = 0;
  for (size_t i = 0; i < count; ++i) {
    std::vector<HistoryOperation> rest = history;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    const bool right = broken && has_order(rest);
    if (right) ++culprits, culprit = i;
    question.options.push_back({concat("Only if ", operation_mark(i), " is removed: ", seen[i].words), right});
  }
  if (broken && culprits != 1) return false;
  if (!broken) question.order = fitting_order(history);
  std::string in_order;
  for (const char letter : question.order) append_item(in_order, ", ", std::string(1, letter));
  question.text = "Is this history of a quorum register linearizable?";
  question.detail = "Time runs from left to right. Each operation must appear to take effect at a single point between its invocation and its response.";
  question.answer = broken ? concat("Only if ", operation_mark(culprit), " is removed: ", seen[culprit].words, ".")
                           : concat("Yes. One valid order is ", in_order, ".");
  question.rule = broken ? "Wherever this operation takes effect, some read fails to return the most recently written value."
                         : "Concurrent operations may take effect in either order, regardless of which was invoked first.";
  question.at = run.moment();
  question.proofs = {{broken ? "The violation" : "The linearization", run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
