#include "history/sequential_search.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "base/assert.h"
#include "base/hash.h"
#include "base/sort_indexes.h"

namespace paxoscope {
namespace {

/// A depth-first search that visits each combination of placed operations and key states once.
class InterleavingSearch {
 public:
  explicit InterleavingSearch(const ProcessHistory& history);
  SequentialResult run(LinearizabilityBudget& budget);

 private:
  static constexpr uint32_t kNoNode = UINT32_MAX;
  /// Stands for all states that no appends can turn into an observed value. No text has this digest.
  static constexpr HistoryDigest kUnobservedState{UINT64_MAX, 0};

  /// An operation, or the head of a process's circular list of unplaced operations in order of invocation.
  struct Node {
    uint32_t previous = 0;
    uint32_t next = 0;
    uint32_t key = 0;
    uint32_t written = kNoNode;   ///< The value that it may write, as an index into `values_`.
    uint32_t expected = kNoNode;  ///< The value that it read, or that its cas expects.
  };
  /// Counts the unplaced operations that involve one value of one key.
  struct ValueUse {
    int32_t writers = 0;
    int32_t required_by = 0;
    int32_t wanted_by = 0;  ///< Includes each cas whose result is unknown.

    [[nodiscard]] bool irreplaceable() const { return required_by > 0 && writers == 0; }
  };
  struct KeyState {
    HistoryDigest state{};
    uint32_t value = 0;   ///< The state as an index into `values_`. Meaningless if the key has appends.
    int32_t results = 0;  ///< The number of unplaced operations with a known result.
    bool has_appends = false;
    bool has_mismatches = false;  ///< A completed cas did not, or may not, find its expected value.
  };
  struct Move {
    uint32_t operation = kNoNode;
    bool forced = false;  ///< If it leads to no valid order, then no other move does.
    HistoryDigest previous_state{};
    uint32_t previous_value = 0;
  };

  void index_values(const std::vector<uint32_t>& operations);
  void count_uses(uint32_t operation, int32_t change);
  [[nodiscard]] bool reads_unwritten_value() const;
  [[nodiscard]] Step try_operation(uint32_t operation, HistoryDigest& state) const;
  [[nodiscard]] bool is_unobserved(uint32_t operation) const;
  [[nodiscard]] bool tried_before(uint32_t a, uint32_t b) const;
  [[nodiscard]] uint32_t key_awaiting_use() const;
  Move next_move(uint32_t after);
  void apply(Move move);
  Move undo();
  void toggle_fingerprint(const Move& move);

  const ProcessHistory& history_;
  std::vector<Node> nodes_;  ///< The operations, followed by one head per process.
  std::vector<KeyState> keys_;
  std::vector<ValueUse> values_;
  std::vector<Move> path_;
  Fingerprint fingerprint_{};
  int64_t unplaced_ = 0;  ///< Counts completed operations only.
  uint64_t steps_ = 0;
};

InterleavingSearch::InterleavingSearch(const ProcessHistory& history)
    : history_(history), nodes_(history.operations.size()), steps_(history.operations.size()) {
  const std::vector<HistoryOperation>& operations = history.operations;
  std::vector<uint32_t> sorted;
  for (uint32_t i = 0; i < operations.size(); ++i)
    if (!operations[i].pending() || operations[i].kind != HistoryKind::read) sorted.push_back(i);
  sort_indexes(sorted, [&](uint32_t a, uint32_t b) {
    return std::tie(history.processes[a], operations[a].invoked, a) <
           std::tie(history.processes[b], operations[b].invoked, b);
  });
  uint32_t head = 0;
  for (size_t i = 0; i < sorted.size(); ++i) {
    const uint32_t index = sorted[i];
    if (i == 0 || history.processes[index] != history.processes[sorted[i - 1]]) {
      head = static_cast<uint32_t>(nodes_.size());
      nodes_.push_back({head, head});
    }
    nodes_[index] = {nodes_[head].previous, head};
    nodes_[nodes_[head].previous].next = index;
    nodes_[head].previous = index;
  }
  index_values(sorted);
}

void InterleavingSearch::index_values(const std::vector<uint32_t>& operations) {
  std::map<std::array<uint64_t, 3>, uint32_t> key_indexes, value_indexes;
  for (const uint32_t index : operations) {
    const HistoryOperation& operation = history_.operations[index];
    const auto intern = [&](auto& indexes, const HistoryDigest& digest) {
      const auto next = static_cast<uint32_t>(indexes.size());
      return indexes.try_emplace({operation.key, digest[0], digest[1]}, next).first->second;
    };
    Node& node = nodes_[index];
    node.key = intern(key_indexes, {});
    if (node.key == keys_.size())
      keys_.push_back({history_.initial, intern(value_indexes, history_.initial)});
    const bool cas = operation.kind == HistoryKind::cas, may_swap = cas && operation.applied != Applied::no;
    if (operation.kind == HistoryKind::write || may_swap)
      node.written = intern(value_indexes, operation.value.digest);
    if (may_swap) node.expected = intern(value_indexes, operation.expected.digest);
    if (operation.kind == HistoryKind::read && operation.value_seen)
      node.expected = intern(value_indexes, operation.value.digest);
    keys_[node.key].has_appends |= operation.kind == HistoryKind::append;
    keys_[node.key].has_mismatches |= cas && !operation.pending() && operation.applied != Applied::yes;
    values_.resize(value_indexes.size());
    count_uses(index, 1);
  }
}

void InterleavingSearch::count_uses(uint32_t operation, int32_t change) {
  const Node& node = nodes_[operation];
  const bool known = has_known_result(history_.operations[operation]);
  if (!history_.operations[operation].pending()) unplaced_ += change;
  if (known) keys_[node.key].results += change;
  if (node.written != kNoNode) values_[node.written].writers += change;
  if (node.expected == kNoNode) return;
  values_[node.expected].wanted_by += change;
  if (known) values_[node.expected].required_by += change;
}

bool InterleavingSearch::reads_unwritten_value() const {
  return std::any_of(nodes_.begin(), nodes_.end(), [&](const Node& node) {
    return node.expected != kNoNode && !keys_[node.key].has_appends &&
           node.expected != keys_[node.key].value && values_[node.expected].irreplaceable();
  });
}

/// Like place(), but merges the states that nobody observes.
Step InterleavingSearch::try_operation(uint32_t operation, HistoryDigest& state) const {
  const bool appends = history_.operations[operation].kind == HistoryKind::append;
  if (appends && state == kUnobservedState) return Step::moved;
  const Step step = place(history_.operations[operation], state);
  if (appends && history_.observed != nullptr && !history_.observed->may_contain(state))
    state = kUnobservedState;
  return step;
}

/// Returns whether no remaining result can depend on when the operation takes effect.
bool InterleavingSearch::is_unobserved(uint32_t operation) const {
  const Node& node = nodes_[operation];
  const KeyState& key = keys_[node.key];
  if (key.results == 0) return true;
  return history_.operations[operation].kind == HistoryKind::write && !key.has_appends &&
         !key.has_mismatches && values_[key.value].wanted_by == 0 && values_[node.written].wanted_by == 0;
}

/// Operations are tried in order of completion, because a real store's order is usually close to that.
bool InterleavingSearch::tried_before(uint32_t a, uint32_t b) const {
  return std::tie(history_.operations[a].returned, a) < std::tie(history_.operations[b].returned, b);
}

/// An operation with an unknown outcome can always wait until just before one that uses its effect. Returns
/// its key if the last move placed such an operation.
uint32_t InterleavingSearch::key_awaiting_use() const {
  const bool pending = !path_.empty() && history_.operations[path_.back().operation].pending();
  return pending ? nodes_[path_.back().operation].key : kNoNode;
}

/// Returns a forced move, or else the move to try after the operation `after`, or else an empty move.
InterleavingSearch::Move InterleavingSearch::next_move(uint32_t after) {
  const uint32_t awaited = key_awaiting_use();
  uint32_t best = kNoNode;
  for (size_t head = history_.operations.size(); head < nodes_.size(); ++head) {
    ++steps_;
    uint64_t first_response = kNever;
    for (uint32_t index = nodes_[head].next; index != head; index = nodes_[index].next) {
      const HistoryOperation& operation = history_.operations[index];
      if (operation.invoked > first_response) break;
      first_response = std::min(first_response, operation.returned);
      ++steps_;
      const uint32_t key = nodes_[index].key;
      if (awaited != kNoNode && (key != awaited || operation.kind == HistoryKind::write)) continue;
      HistoryDigest state = keys_[key].state;
      const Step step = try_operation(index, state);
      if (step == Step::refused || (operation.pending() && state == keys_[key].state)) continue;
      if (!operation.pending() && (step == Step::settled || is_unobserved(index))) return {index, true};
      if (after != kNoNode && !tried_before(after, index)) continue;
      if (best == kNoNode || tried_before(index, best)) best = index;
    }
  }
  return {best};
}

void InterleavingSearch::toggle_fingerprint(const Move& move) {
  const uint32_t key = nodes_[move.operation].key;
  for (size_t lane = 0; lane < fingerprint_.size(); ++lane) {
    fingerprint_[lane] ^= hash_of(lane, move.operation);
    for (const HistoryDigest& state : {move.previous_state, keys_[key].state})
      fingerprint_[lane] ^= hash_of(lane, key, state[0], state[1]);
  }
}

void InterleavingSearch::apply(Move move) {
  const Node& node = nodes_[move.operation];
  KeyState& key = keys_[node.key];
  move.previous_state = key.state;
  move.previous_value = key.value;
  const Step step = try_operation(move.operation, key.state);
  PAXO_ASSERT(step != Step::refused);
  if (key.state != move.previous_state && !key.has_appends) key.value = node.written;
  nodes_[node.previous].next = node.next;
  nodes_[node.next].previous = node.previous;
  count_uses(move.operation, -1);
  toggle_fingerprint(move);
  path_.push_back(move);
}

InterleavingSearch::Move InterleavingSearch::undo() {
  const Move move = path_.back();
  path_.pop_back();
  const Node& node = nodes_[move.operation];
  toggle_fingerprint(move);
  count_uses(move.operation, 1);
  nodes_[node.previous].next = move.operation;
  nodes_[node.next].previous = move.operation;
  keys_[node.key].state = move.previous_state;
  keys_[node.key].value = move.previous_value;
  return move;
}

SequentialResult InterleavingSearch::run(LinearizabilityBudget& budget) {
  FingerprintSet visited;
  Move undone;  // The last move that failed from the current position.
  bool exhausted = reads_unwritten_value();
  while (!exhausted && unplaced_ > 0 && steps_ < budget.steps && visited.bytes() <= budget.cache_bytes) {
    const Move move = undone.forced ? Move() : next_move(undone.operation);
    if (move.operation == kNoNode) {
      exhausted = path_.empty();
      if (!exhausted) undone = undo();
      continue;
    }
    apply(move);
    const uint32_t previous = path_.back().previous_value;
    const bool loses_value =
        previous != keys_[nodes_[move.operation].key].value && values_[previous].irreplaceable();
    const bool promising =
        !loses_value && visited.insert({fingerprint_[0], fingerprint_[1] ^ key_awaiting_use()});
    undone = promising ? Move() : undo();
  }
  SequentialResult result;
  if (exhausted) {
    result.verdict = ConsistencyVerdict::no;
  } else if (unplaced_ == 0) {
    result.verdict = ConsistencyVerdict::yes;
    for (const Move& move : path_) result.order.push_back(move.operation);
  } else {
    result.out_of_memory = steps_ < budget.steps;
  }
  budget.steps -= std::min(steps_, budget.steps);
  return result;
}

}  // namespace

SequentialResult search_sequential_order(const ProcessHistory& history, LinearizabilityBudget& budget) {
  PAXO_ASSERT(history.processes.size() == history.operations.size());
  return InterleavingSearch(history).run(budget);
}

}  // namespace paxoscope
