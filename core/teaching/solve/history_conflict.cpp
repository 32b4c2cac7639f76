#include "solve/history_conflict.h"

#include <bit>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "history/sequential_search.h"

namespace paxoscope::solve::history {
namespace {

// The steps for each attempt to drop an operation from a conflict.
constexpr uint64_t kNarrowingSteps = 10'000;
constexpr uint64_t kCausalNarrowingSteps = 40;
/// A reason lists at most this many operations.
constexpr size_t kMaxListed = 8;

uint32_t first_of(Set set) {
  return static_cast<uint32_t>(std::countr_zero(set));
}

enum class Rule : uint8_t {
  program_order,
  real_time,
  reads_from,
  stale_read,   ///< A read precedes a write that follows every write it could have seen.
  write_order,  ///< A write that precedes a read also precedes the only write which that read could have
                ///< seen.
};

struct Ordering {
  uint32_t from = 0;
  uint32_t to = 0;
  Rule rule = Rule::program_order;
  uint32_t read = 0;  ///< For write_order: the read that forces it.
};

/// What each read of a history could have seen.
struct Sources {
  explicit Sources(const History& history)
      : same_variable(history.operations.size()), same_value(same_variable) {
    const std::vector<Operation>& operations = history.operations;
    for (size_t i = 0; i < operations.size(); ++i) {
      if (operations[i].phrase.is_write) continue;
      reads |= bit(i);
      for (size_t write = 0; write < operations.size(); ++write) {
        if (!operations[write].phrase.is_write || operations[write].variable != operations[i].variable)
          continue;
        same_variable[i] |= bit(write);
        if (history.have_same_value(i, write)) same_value[i] |= bit(write);
      }
      const int count = std::popcount(same_value[i]) + (operations[i].has_initial_value ? 1 : 0);
      if (count == 0) unwritten |= bit(i);
      if (count > 1) ambiguous |= bit(i);
      if (count == 1 && same_value[i] != 0) from_one_write |= bit(i);
    }
  }

  /// Returns `kept` with every write that one of its reads could have seen.
  [[nodiscard]] Set closed(Set kept) const {
    for (Set rest = kept & reads; rest != 0; rest &= rest - 1) kept |= same_value[first_of(rest)];
    return kept;
  }

  std::vector<Set> same_variable;  ///< For each read, the writes to its variable.
  std::vector<Set> same_value;     ///< Those of them that wrote its value.
  Set reads = 0;
  Set unwritten = 0;
  Set ambiguous = 0;
  Set from_one_write = 0;
};

/// The orderings that a model forces on some operations of a history.
class ForcedOrder {
 public:
  /// Begins with program order, reads-from and, for linearizability, real time.
  ForcedOrder(const History& history, const Sources& sources, Model model, Set kept)
      : sources_(&sources), kept_(kept), direct_(history.operations.size()), before_(direct_) {
    for (Set later = kept; later != 0; later &= later - 1)
      for (Set earlier = kept; earlier != 0; earlier &= earlier - 1) {
        const uint32_t from = first_of(earlier), to = first_of(later);
        const Operation &a = history.operations[from], &b = history.operations[to];
        if ((sources.from_one_write & bit(to)) != 0 && sources.same_value[to] == bit(from))
          add({from, to, Rule::reads_from});
        else if (a.process == b.process && from < to)
          add({from, to, Rule::program_order});
        else if (model == Model::linearizable && a.returned() < b.invoked())
          add({from, to, Rule::real_time});
      }
    close();
  }

  /// Applies the rules once to `reads`. Returns whether that adds an ordering.
  bool derive(Set reads, bool orders_reads, bool orders_writes) {
    const size_t known = orderings_.size();
    for (reads &= kept_ & sources_->reads; reads != 0; reads &= reads - 1) {
      const uint32_t read = first_of(reads);
      const Set seen = sources_->same_value[read];
      for (Set rivals = sources_->same_variable[read] & kept_ & ~seen; rivals != 0; rivals &= rivals - 1) {
        const uint32_t rival = first_of(rivals);
        if (orders_reads && (seen & ~before_[rival]) == 0 && !precedes(read, rival))
          add({read, rival, Rule::stale_read});
        if (orders_writes && std::has_single_bit(seen) && precedes(rival, read) &&
            !precedes(rival, first_of(seen)))
          add({rival, first_of(seen), Rule::write_order, read});
      }
    }
    close();
    return orderings_.size() > known;
  }

  /// Derives orderings from `reads` until they form a cycle, and returns whether they do. It stops at the
  /// first cycle, because anything would follow from it.
  bool derive_cycle(Set reads) {
    // A read of an old value makes the clearest argument, unless it first takes an order of writes to show
    // that the value is old.
    ForcedOrder reads_only = *this;
    while (!reads_only.is_cyclic() && reads_only.derive(reads, true, false)) {
    }
    if (reads_only.is_cyclic()) *this = reads_only;
    while (!is_cyclic() && derive(reads, true, true)) {
    }
    return is_cyclic();
  }

  [[nodiscard]] bool is_cyclic() const {
    for (uint32_t i = 0; i < before_.size(); ++i)
      if (precedes(i, i)) return true;
    return false;
  }

  /// Returns a shortest chain of at least one ordering, or nothing if there is none.
  [[nodiscard]] std::vector<Ordering> shortest_path(uint32_t from, uint32_t to) const {
    std::vector<Ordering> path;
    if (!precedes(from, to)) return path;
    // The operations that lead to `to` in exactly 0, 1, 2… steps.
    std::vector<Set> layers;
    for (Set layer = bit(to); layers.empty() || (layer & bit(from)) == 0;) {
      layers.push_back(std::exchange(layer, 0));
      for (Set rest = layers.back(); rest != 0; rest &= rest - 1) layer |= direct_[first_of(rest)];
    }
    for (; !layers.empty(); layers.pop_back())
      for (const Ordering& ordering : orderings_)
        if (ordering.from == from && (layers.back() & bit(ordering.to)) != 0) {
          path.push_back(ordering);
          from = ordering.to;
          break;
        }
    return path;
  }

  /// Returns a shortest cycle, which begins at a write.
  [[nodiscard]] std::vector<Ordering> shortest_cycle() const {
    std::vector<Ordering> shortest;
    for (Set writes = kept_ & ~sources_->reads; writes != 0; writes &= writes - 1) {
      std::vector<Ordering> cycle = shortest_path(first_of(writes), first_of(writes));
      if (!cycle.empty() && (shortest.empty() || cycle.size() < shortest.size())) shortest = std::move(cycle);
    }
    return shortest;
  }

 private:
  [[nodiscard]] bool precedes(uint32_t from, uint32_t to) const { return (before_[to] & bit(from)) != 0; }

  void add(const Ordering& ordering) {
    if ((direct_[ordering.to] & bit(ordering.from)) == 0) orderings_.push_back(ordering);
    direct_[ordering.to] |= bit(ordering.from);
  }

  void close() {
    before_ = direct_;
    for (size_t middle = 0; middle < before_.size(); ++middle)
      for (Set& earlier : before_)
        if ((earlier & bit(middle)) != 0) earlier |= before_[middle];
  }

  const Sources* sources_;
  Set kept_;
  std::vector<Ordering> orderings_;
  std::vector<Set> direct_;  ///< For each operation, those with an ordering that leads to it.
  std::vector<Set> before_;  ///< The transitive closure of direct_.
};

struct Cycle {
  std::vector<Ordering> orderings = {};
  uint32_t viewer = 0;  ///< For causal consistency: the process in whose order the cycle lies.
};

/// Under causal consistency, only one process's reads constrain that process's order.
Cycle find_cycle(const History& history, const Sources& sources, Model model, Set kept) {
  const ForcedOrder given(history, sources, model, kept);
  for (uint32_t viewer = 0; viewer < (model == Model::causal ? history.processes.size() : 1); ++viewer) {
    Set reads = 0;
    for (size_t i = 0; i < history.operations.size(); ++i)
      if (model != Model::causal || history.operations[i].process == viewer) reads |= bit(i);
    if (ForcedOrder order = given; order.derive_cycle(reads & ~sources.unwritten))
      return {order.shortest_cycle(), viewer};
  }
  return {};
}

bool violates(const History& history, const Sources& sources, Model model, Set kept) {
  if (!history.has_appends() && !find_cycle(history, sources, model, kept).orderings.empty()) return true;
  const ProcessHistory part = checkable(history, kept);
  LinearizabilityBudget budget{kNarrowingSteps};
  return (model == Model::causal ? check_causal(part, kCausalNarrowingSteps).verdict
          : model == Model::sequential
              ? search_sequential_order(part, budget).verdict
              : check_linearizable(part.operations, part.initial, budget).verdict) == ConsistencyVerdict::no;
}

/// Drops reads and then writes, the latest first, for as long as the rest is a violation.
Set narrow(const History& history, const Sources& sources, Model model) {
  Set kept = all_operations(history);
  for (Set untried : {sources.reads, kept & ~sources.reads})
    while (untried != 0) {
      uint32_t latest = first_of(untried);
      for (Set rest = untried; rest != 0; rest &= rest - 1)
        if (history.operations[first_of(rest)].start >= history.operations[latest].start)
          latest = first_of(rest);
      untried &= ~bit(latest);
      const Set smaller = sources.closed(kept & ~bit(latest));
      if (smaller != kept && violates(history, sources, model, smaller)) kept = smaller;
    }
  return kept;
}

/// An append's result depends on every earlier write, so only reads can be left out of the conflict.
void explain_with_appends(const History& history, const Sources& sources, Model model, Answer& answer) {
  Set kept = all_operations(history);
  for (Set reads = sources.reads; reads != 0; reads &= reads - 1)
    if (violates(history, sources, model, kept & ~bit(first_of(reads)))) kept &= ~bit(first_of(reads));
  Set marked = kept & sources.reads;
  std::string list;
  for (Set reads = marked; reads != 0; reads &= reads - 1) {
    append_item(list, ", ", history.name(first_of(reads)));
    marked |= sources.same_variable[first_of(reads)];
  }
  for (; marked != 0; marked &= marked - 1)
    answer.evidence.marks.push_back({first_of(marked), AnswerTone::no});
  answer.reason = concat(
      "No order that respects ", model == Model::linearizable ? "real time" : "each process's own order",
      " explains ", list, ". A read returns the latest write, followed by every later append.");
}

/// Returns "P1's W(x)a → P2's R(x)a".
std::string chain_of(const History& history, const std::vector<Ordering>& path) {
  std::string chain = history.name(path[0].from);
  for (const Ordering& ordering : path) append_item(chain, " → ", history.name(ordering.to));
  return chain;
}

std::string arrow_label(const History& history, const Ordering& ordering) {
  const auto process = [&](uint32_t operation) -> const std::string& {
    return history.processes[history.operations[operation].process];
  };
  switch (ordering.rule) {
    case Rule::program_order:
      return "program order";
    case Rule::real_time:
      return concat("ends before ", process(ordering.to), " begins");
    case Rule::reads_from:
      return concat(process(ordering.to), " reads this write");
    case Rule::stale_read:
      return concat(process(ordering.from), " still sees the old value");
    case Rule::write_order:
      break;
  }
  return concat(process(ordering.read), " later reads ", history.operations[ordering.read].phrase.value);
}

/// Returns the sentence that justifies a stale_read or a write_order.
std::string justify(const History& history, const Sources& sources, const ForcedOrder& given,
                    const Ordering& ordering) {
  const Operation& from = history.operations[ordering.from];
  const std::string claim =
      concat(history.name(ordering.from), " must come before ", history.name(ordering.to));
  if (ordering.rule == Rule::write_order) {
    const Operation& read = history.operations[ordering.read];
    return concat(claim, ", because ", history.processes[read.process], " reads ", read.phrase.value,
                  " after ", from.phrase.value, " has been written.");
  }
  const Set seen = sources.same_value[ordering.from];
  if (seen == 0) return concat(claim, ", which overwrites the initial value.");
  if ((sources.ambiguous & bit(ordering.from)) != 0)
    return concat(claim, ", which follows every write of ", from.phrase.value, ".");
  const std::vector<Ordering> path = given.shortest_path(first_of(seen), ordering.to);
  return path.size() > 1
             ? concat(claim, ", which is the newer write (", chain_of(history, path), ").")
             : concat(claim, ", which follows and overwrites ", history.name(first_of(seen)), ".");
}

}  // namespace

Set all_operations(const History& history) {
  return bit(history.operations.size()) - 1;
}

ProcessHistory checkable(const History& history, Set kept) {
  ProcessHistory part;
  // No typed value is empty, and appending to the empty text gives the appended one.
  const HistoryValue initial = HistoryValue::of("");
  part.initial = initial.digest;
  for (; kept != 0; kept &= kept - 1) {
    const Operation& operation = history.operations[first_of(kept)];
    HistoryOperation& checked = part.operations.emplace_back();
    checked.kind = operation.phrase.is_append  ? HistoryKind::append
                   : operation.phrase.is_write ? HistoryKind::write
                                               : HistoryKind::read;
    checked.value_seen = !operation.phrase.is_write;
    checked.key = operation.variable;
    checked.value = operation.has_initial_value ? initial : HistoryValue::of(operation.phrase.value);
    checked.invoked = operation.invoked();
    checked.returned = operation.returned();
    part.processes.push_back(operation.process);
  }
  return part;
}

bool has_forced_cycle(const History& history, Model model) {
  return !history.has_appends() &&
         !find_cycle(history, Sources(history), model, all_operations(history)).orderings.empty();
}

void explain_violation(const History& history, Model model, Answer& answer) {
  const Sources sources(history);
  if (history.has_appends()) return explain_with_appends(history, sources, model, answer);
  if (sources.unwritten != 0) {
    const uint32_t read = first_of(sources.unwritten), variable = history.operations[read].variable;
    answer.evidence.marks.push_back({read, AnswerTone::no});
    answer.reason =
        concat(history.name(read), " returns a value that is never written, and ",
               history.variable_name(variable), " starts at ", history.initial_values[variable], ".");
    return;
  }
  const Set conflict = narrow(history, sources, model);
  PAXO_ASSERT(conflict != 0);
  std::string list;
  for (Set rest = conflict; rest != 0; rest &= rest - 1) {
    answer.evidence.marks.push_back({first_of(rest), AnswerTone::no});
    append_item(list, ", ", history.name(first_of(rest)));
  }
  const Cycle cycle = find_cycle(history, sources, model, conflict);
  if (cycle.orderings.empty()) {
    const size_t count = answer.evidence.marks.size();
    answer.reason = concat("Whichever write each read saw, no order explains these ", count, " operations",
                           count > kMaxListed ? "." : concat(": ", list, "."));
    if (count > kMaxListed) answer.details.push_back(list);
    return;
  }
  const ForcedOrder given(history, sources, model, conflict);
  std::vector<std::string> reasons;
  for (const Ordering& ordering : cycle.orderings) {
    answer.evidence.arrows.push_back({ordering.from, ordering.to, arrow_label(history, ordering)});
    if (ordering.rule >= Rule::stale_read) reasons.push_back(justify(history, sources, given, ordering));
  }
  answer.reason = concat(
      model == Model::causal && !reasons.empty()
          ? concat("In ", history.processes[cycle.viewer], "'s view, each")
          : "Each",
      " of these must come before the next, so no order fits: ", chain_of(history, cycle.orderings), ".");
  // A causal answer keeps its third sentence for the definition.
  if (reasons.size() > (model == Model::causal ? 1U : 2U))
    answer.details = std::move(reasons);
  else
    for (const std::string& reason : reasons) append_item(answer.reason, " ", reason);
}

std::string other_definitions(const History& history, bool is_causal_memory) {
  const Sources sources(history);
  const ForcedOrder causal_order(history, sources, Model::causal, all_operations(history));
  if (is_causal_memory) {
    ForcedOrder converged = causal_order;
    converged.derive(sources.reads, false, true);
    return converged.is_cyclic()
               ? "The processes disagree about the order of concurrent writes, which definitions "
                 "that require convergence (causal+) forbid."
               : "";
  }
  if ((sources.ambiguous | sources.unwritten) != 0 || causal_order.is_cyclic()) return {};
  for (Set reads = sources.reads; reads != 0; reads &= reads - 1) {
    ForcedOrder alone = causal_order;
    alone.derive(bit(first_of(reads)), true, false);
    if (alone.is_cyclic()) return {};
  }
  return "Causal memory forbids a process to change its mind about the order of concurrent writes, but "
         "weaker definitions allow that and answer Yes.";
}

}  // namespace paxoscope::solve::history
