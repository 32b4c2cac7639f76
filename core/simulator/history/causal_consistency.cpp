// Once each read has a source, a process's view exists exactly if one rule closes no cycle: a write that
// precedes a read of the same key also precedes that read's source (Bouajjani, Enea, Guerraoui and Hamza,
// "On verifying causal consistency", 2017). Choosing among sources is NP-complete, so it is a bounded search.
#include "history/causal_consistency.h"

#include <algorithm>
#include <array>
#include <bit>

namespace paxoscope {
namespace {

class CausalSearch {
 public:
  /// A set of operations has one bit for each.
  using Set = uint64_t;
  static constexpr uint32_t kMaxOperations = 64;

  explicit CausalSearch(uint64_t max_steps) : steps_(max_steps) {}

  CausalResult run(const ProcessHistory& history) {
    Precedence program_order{};
    if (!load(history, program_order)) return {};
    result_.verdict = ConsistencyVerdict::no;
    search(std::vector<Precedence>(readers_.size(), program_order), reads_);
    return result_;
  }

 private:
  /// Each operation's predecessors in one process's view, closed under transitivity.
  using Precedence = std::array<Set, kMaxOperations>;
  /// The source of a read that returns the initial value.
  static constexpr uint32_t kInitial = kMaxOperations;
  static constexpr uint32_t kNoRead = kMaxOperations;

  struct Read {
    Set key_writes = 0;  ///< The writes to its key.
    Set sources = 0;     ///< Those that wrote the value it returned.
    bool may_be_initial = false;
    uint32_t reader = 0;  ///< An index into readers_.
    uint32_t source = 0;  ///< The current choice.
  };

  static Set bit(uint32_t index) { return Set{1} << index; }
  static uint32_t first(Set set) { return static_cast<uint32_t>(std::countr_zero(set)); }

  /// Returns false unless the history is small enough, consists of completed reads and writes, and has no
  /// process whose operations overlap.
  bool load(const ProcessHistory& history, Precedence& program_order) {
    if (history.operations.size() > kMaxOperations) return false;
    size_ = static_cast<uint32_t>(history.operations.size());
    for (uint32_t i = 0; i < size_; ++i) {
      const HistoryOperation& operation = history.operations[i];
      const bool is_read = operation.kind == HistoryKind::read && operation.value_seen;
      if (operation.pending() || (!is_read && operation.kind != HistoryKind::write)) return false;
      (is_read ? reads_ : writes_) |= bit(i);
      read_[i].may_be_initial = operation.value.digest == history.initial;
      for (uint32_t j = 0; j < size_; ++j) {
        const HistoryOperation& other = history.operations[j];
        if (other.kind == HistoryKind::write && other.key == operation.key) {
          read_[i].key_writes |= bit(j);
          if (other.value == operation.value) read_[i].sources |= bit(j);
        }
        if (j == i || history.processes[j] != history.processes[i]) continue;
        if (other.returned < operation.invoked)
          program_order[i] |= bit(j);
        else if (operation.returned >= other.invoked)
          return false;
      }
      const auto place = std::lower_bound(readers_.begin(), readers_.end(), history.processes[i]);
      if (is_read && (place == readers_.end() || *place != history.processes[i]))
        readers_.insert(place, history.processes[i]);
    }
    for (Set rest = reads_; rest != 0; rest &= rest - 1) {
      Read& read = read_[first(rest)];
      while (readers_[read.reader] != history.processes[first(rest)]) ++read.reader;
      reads_of_[read.reader] |= bit(first(rest));
    }
    return true;
  }

  /// Puts `earlier` before `later`. Returns false if that closes a cycle.
  bool add_edge(Precedence& before, uint32_t earlier, uint32_t later) const {
    const Set past = before[earlier] | bit(earlier);
    if ((past & bit(later)) != 0) return false;
    if ((past & ~before[later]) == 0) return true;
    for (uint32_t i = 0; i < size_; ++i)
      if (i == later || (before[i] & bit(later)) != 0) before[i] |= past;
    return true;
  }

  /// Applies the rule to `reads`, which have their sources, until it adds nothing. Returns false on a cycle.
  bool saturate(Precedence& before, Set reads) const {
    for (Set rest = reads; rest != 0;) {
      const Read& read = read_[first(rest)];
      Set rivals = before[first(rest)] & read.key_writes;
      if (read.source != kInitial) rivals &= ~(before[read.source] | bit(read.source));
      rest = rivals == 0 ? rest & (rest - 1) : reads;
      for (; rivals != 0; rivals &= rivals - 1)
        if (read.source == kInitial || !add_edge(before, first(rivals), read.source)) return false;
    }
    return true;
  }

  /// The writes that a read may still have as its source: neither after it nor overwritten before it.
  Set open_sources(const Precedence& before, uint32_t index) const {
    Set sources = read_[index].sources;
    for (Set rest = read_[index].key_writes; rest != 0; rest &= rest - 1) {
      const uint32_t write = first(rest);
      if ((before[index] & bit(write)) != 0) sources &= ~before[write];
      if ((before[write] & bit(index)) != 0) sources &= ~bit(write);
    }
    return sources;
  }

  /// Chooses sources for the `open` reads, the most constrained one first. Returns true to end the search.
  bool search(const std::vector<Precedence>& views, Set open) {
    if (open == 0) {
      write_views(views);
      return true;
    }
    uint32_t next = 0;
    Set sources = 0;
    bool initial = false;
    int fewest = INT32_MAX;
    for (Set rest = open; rest != 0; rest &= rest - 1) {
      const Read& read = read_[first(rest)];
      const Precedence& before = views[read.reader];
      const Set writes = open_sources(before, first(rest));
      const bool unwritten = read.may_be_initial && (before[first(rest)] & read.key_writes) == 0;
      int count = std::popcount(writes) + (unwritten ? 1 : 0);
      if (first(rest) == stuck_) count = std::min(count, 1);
      if (count >= fewest) continue;
      fewest = count;
      next = first(rest);
      sources = writes;
      initial = unwritten;
    }
    if (initial && try_source(views, open, next, kInitial)) return true;
    while (sources != 0) {
      // A write that already precedes the read constrains the least.
      const Set known = sources & views[read_[next].reader][next];
      const uint32_t source = first(known != 0 ? known : sources);
      if (try_source(views, open, next, source)) return true;
      sources &= ~bit(source);
    }
    if (stuck_ == kNoRead) stuck_ = next;
    return false;
  }

  bool try_source(std::vector<Precedence> views, Set open, uint32_t index, uint32_t source) {
    Read& read = read_[index];
    if (std::popcount(read.sources) + (read.may_be_initial ? 1 : 0) > 1 && steps_-- == 0) {
      result_.verdict = ConsistencyVerdict::undecided;
      return true;
    }
    read.source = source;
    open &= ~bit(index);
    for (size_t reader = 0; reader < views.size(); ++reader) {
      if (source != kInitial && !add_edge(views[reader], source, index)) return false;
      if (!saturate(views[reader], reads_of_[reader] & ~open)) return false;
    }
    if (stuck_ == index) stuck_ = kNoRead;
    return search(views, open);
  }

  /// Appends the `wanted` operations that are still `unplaced`, each after its predecessors.
  static void append(const Precedence& before, Set wanted, Set& unplaced, std::vector<uint32_t>& order) {
    while ((wanted & unplaced) != 0) {
      uint32_t next = first(wanted & unplaced);
      while ((before[next] & unplaced) != 0) next = first(before[next] & unplaced);
      unplaced &= ~bit(next);
      order.push_back(next);
    }
  }

  /// Places each write as late as possible, so that a read follows only the writes that must precede it.
  void write_views(const std::vector<Precedence>& views) {
    result_.verdict = ConsistencyVerdict::yes;
    result_.views.resize(views.size());
    for (size_t reader = 0; reader < views.size(); ++reader) {
      CausalView& view = result_.views[reader];
      view.process = readers_[reader];
      Set unplaced = writes_ | reads_of_[reader];
      while (const Set reads = unplaced & reads_) {
        uint32_t next = first(reads);
        while ((views[reader][next] & reads) != 0) next = first(views[reader][next] & reads);
        append(views[reader], bit(next), unplaced, view.order);
      }
      append(views[reader], writes_, unplaced, view.order);
    }
  }

  uint64_t steps_;
  uint32_t size_ = 0;
  /// The read that last ran out of sources. It is retried first, which skips choices unrelated to its
  /// failure.
  uint32_t stuck_ = kNoRead;
  Set reads_ = 0;
  Set writes_ = 0;
  std::array<Read, kMaxOperations> read_{};     ///< By operation.
  std::vector<uint32_t> readers_;               ///< The processes that read, ascending.
  std::array<Set, kMaxOperations> reads_of_{};  ///< By index into readers_.
  CausalResult result_;
};

}  // namespace

CausalResult check_causal(const ProcessHistory& history, uint64_t max_steps) {
  return CausalSearch(max_steps).run(history);
}

}  // namespace paxoscope
