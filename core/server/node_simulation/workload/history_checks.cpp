#include "node_simulation/workload/history_checks.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "history/linearizability.h"

namespace paxoscope::native::sim::workload {

namespace {

using Verdict = std::optional<Failure>;

/// An access, together with the operation that it belongs to.
struct Use {
  const Operation* operation;
  const Access* access;

  [[nodiscard]] bool saw_value() const { return access->reads() && operation->ok(); }
  [[nodiscard]] bool is_linearizable_read() const {
    return access->kind == Access::Kind::read && operation->ok();
  }
  [[nodiscard]] bool is_acknowledged_write() const {
    return !access->reads() && operation->ok() && access->applied;
  }
  [[nodiscard]] bool is_refused_write() const {
    return !access->reads() && (operation->outcome == Operation::Outcome::failed || !access->applied);
  }
};

Failure proven_by(Check check, std::string text, std::initializer_list<const Operation*> operations) {
  Failure failure{check, std::move(text)};
  for (const Operation* operation : operations) {
    failure.operations.push_back(operation->number);
    if (operation->ended_us < failure.at_us) continue;
    failure.at_us = operation->ended_us;
    failure.server = operation->server;
  }
  return failure;
}

bool was_sent_before(const Operation& first, const Operation& second) {
  return first.connection != 0 && first.connection == second.connection && first.invoked < second.invoked;
}

Failure out_of_order(const Operation& first, const Operation& second) {
  return proven_by(Check::connection_order,
                   concat(describe(second), " took effect before ", describe(first),
                          ", which was sent earlier on the same connection"),
                   {&first, &second});
}

Failure refused_write_seen(const Operation& write, const Operation& read) {
  return proven_by(Check::no_effect,
                   concat(describe(write), " was refused, but ", describe(read), " saw its value"),
                   {&write, &read});
}

Failure write_missed(const Operation& write, const Operation& read) {
  return proven_by(read.is_final ? Check::lost_write : Check::linearizability,
                   concat(describe(read), " missed ", describe(write), ", which had been acknowledged"),
                   {&write, &read});
}

/// The order of a list's elements, as its longest read shows it.
class ListOrder {
 public:
  explicit ListOrder(const std::vector<Use>& uses) : uses_(uses) {
    for (const Use& use : uses)
      if (use.saw_value() && (!longest_ || use.access->value.size() > longest_->access->value.size()))
        longest_ = use;
  }

  Verdict check() {
    if (!longest_) return {};
    if (Verdict failure = find_elements()) return failure;
    if (Verdict failure = check_connection_order()) return failure;
    return check_reads();
  }

  /// Returns the length that the list had after this append, or 0 if no read shows the append.
  [[nodiscard]] size_t end_of(const Access& append) const {
    const auto found = ends_.find(append.value);
    return found == ends_.end() ? 0 : found->second;
  }

 private:
  Verdict find_elements() {
    const Operation& read = *longest_->operation;
    const std::string_view list = longest_->access->value;
    for (size_t begin = 0; begin < list.size();) {
      const size_t end = std::min(list.find(kElementEnd, begin), list.size() - 1) + 1;
      const std::string_view element = list.substr(begin, end - begin);
      if (!ends_.emplace(element, end).second)
        return proven_by(Check::exactly_once,
                         concat(describe(read), " saw the element ", quote(element), " twice"), {&read});
      begin = end;
    }
    for (const Use& use : uses_)
      if (use.is_refused_write() && end_of(*use.access) != 0) return refused_write_seen(*use.operation, read);
    return {};
  }

  /// Along a connection, the list must never be shorter than an earlier command left it or saw it.
  [[nodiscard]] Verdict check_connection_order() const {
    std::map<uint64_t, std::pair<size_t, const Operation*>> reached;
    for (const Use& use : uses_) {
      const Operation& operation = *use.operation;
      if (operation.connection == 0) continue;
      size_t before = use.access->value.size(), after = before;
      if (use.access->reads()) {
        if (!operation.ok()) continue;
      } else {
        after = end_of(*use.access);
        if (after == 0) continue;
        before = after - use.access->value.size();
      }
      auto& [length, earlier] = reached[operation.connection];
      if (before < length && earlier != &operation) return out_of_order(*earlier, operation);
      length = after;
      earlier = &operation;
    }
    return {};
  }

  [[nodiscard]] Verdict check_reads() const {
    for (const Use& read : uses_) {
      if (!read.saw_value()) continue;
      for (const Use& write : uses_) {
        if (!read.is_linearizable_read() || !write.is_acknowledged_write() ||
            write.operation->returned > read.operation->invoked)
          continue;
        const size_t end = end_of(*write.access);
        if (end == 0 || end > read.access->value.size())
          return write_missed(*write.operation, *read.operation);
      }
      if (!longest_->access->value.starts_with(read.access->value))
        return proven_by(Check::linearizability,
                         concat(describe(*read.operation), " and ", describe(*longest_->operation),
                                " saw the list's elements in different orders"),
                         {read.operation, longest_->operation});
    }
    for (const Use& write : uses_) {
      const size_t end = write.is_acknowledged_write() ? end_of(*write.access) : 0;
      if (end != 0 && end != write.access->length)
        return proven_by(Check::reply,
                         concat(describe(*write.operation), " returned the length ", write.access->length,
                                ", but its element ends at ", end),
                         {write.operation, longest_->operation});
    }
    return {};
  }

  const std::vector<Use>& uses_;
  std::optional<Use> longest_;
  std::map<std::string_view, size_t> ends_;
};

/// Checks one read of a register, given the write whose value it returned.
Verdict check_register_read(const std::vector<Use>& uses, const Use& read, const Use& source) {
  const Operation &reader = *read.operation, &writer = *source.operation;
  if (source.is_refused_write()) return refused_write_seen(writer, reader);
  if (!read.is_linearizable_read()) return {};
  if (was_sent_before(reader, writer)) return out_of_order(reader, writer);
  for (const Use& other : uses) {
    if (!other.is_acknowledged_write()) continue;
    const Operation& overwriter = *other.operation;
    const bool acknowledged = overwriter.returned < reader.invoked;
    if (!acknowledged && !was_sent_before(overwriter, reader)) continue;
    if (writer.returned < overwriter.invoked)
      return acknowledged ? write_missed(overwriter, reader) : out_of_order(overwriter, reader);
    if (was_sent_before(writer, overwriter))
      return proven_by(Check::connection_order,
                       concat(describe(reader), " saw ", describe(writer), " after ", describe(overwriter),
                              ", which was sent later on the same connection"),
                       {&writer, &overwriter, &reader});
  }
  return {};
}

/// A missing key has no unique source, so such reads are left to the search for a linearization.
Verdict check_register(const std::vector<Use>& uses) {
  std::map<std::string_view, Use> writes;
  for (const Use& use : uses)
    if (!use.access->reads() && !use.access->value.empty()) writes.emplace(use.access->value, use);
  for (const Use& read : uses) {
    const auto source = read.saw_value() ? writes.find(read.access->value) : writes.end();
    if (source == writes.end()) continue;
    if (Verdict failure = check_register_read(uses, read, source->second)) return failure;
  }
  return {};
}

/// An operation that reads both lists must see all or none of an operation that appends to both.
Verdict check_atomicity(const ClientHistory& history, const std::vector<ListOrder>& lists) {
  using Lengths = std::array<size_t, kListKeys>;
  std::vector<std::pair<const Operation*, Lengths>> reads, writes;
  for (const Operation& operation : history.operations) {
    Lengths read{}, written{};
    uint32_t lists_read = 0, lists_written = 0;
    for (const Access& access : operation.accesses) {
      if (!is_list(access.key)) continue;
      ++(access.reads() ? lists_read : lists_written);
      if (access.reads())
        read[access.key] = access.value.size();
      else
        written[access.key] = lists[access.key].end_of(access);
    }
    if (lists_read == kListKeys && operation.ok()) reads.emplace_back(&operation, read);
    if (lists_written == kListKeys) writes.emplace_back(&operation, written);
  }
  for (const auto& [write, ends] : writes) {
    for (const auto& [read, lengths] : reads) {
      uint32_t seen = 0;
      for (Key key = 0; key < kListKeys; ++key) seen += ends[key] != 0 && ends[key] <= lengths[key] ? 1 : 0;
      if (seen != 0 && seen != kListKeys)
        return proven_by(Check::atomicity, concat(describe(*read), " saw only a part of ", describe(*write)),
                         {write, read});
    }
  }
  return {};
}

HistoryOperation history_operation(const Use& use) {
  const Access& access = *use.access;
  HistoryOperation converted;
  converted.key = access.key;
  converted.value = HistoryValue::of(access.value);
  converted.invoked = use.operation->invoked;
  converted.returned = use.operation->returned;
  if (access.kind == Access::Kind::read) converted.value_seen = true;
  if (access.kind == Access::Kind::write) converted.kind = HistoryKind::write;
  if (access.kind == Access::Kind::append) converted.kind = HistoryKind::append;
  if (access.kind == Access::Kind::compare_and_set) {
    converted.kind = HistoryKind::cas;
    converted.expected = HistoryValue::of(access.expected);
    if (use.operation->ok()) converted.applied = access.applied ? Applied::yes : Applied::no;
  }
  return converted;
}

/// A list needs no search: its operations can only be linearized in the order of the lengths that they saw.
Verdict check_list_order_in_time(const std::vector<Use>& uses, const ListOrder& list) {
  std::vector<std::pair<size_t, const Operation*>> order;  // An append comes before the reads of its result.
  for (const Use& use : uses) {
    if (use.is_linearizable_read()) order.emplace_back(2 * use.access->value.size() + 1, use.operation);
    if (use.access->reads()) continue;
    const size_t end = use.is_acknowledged_write() ? use.access->length : list.end_of(*use.access);
    if (end != 0) order.emplace_back(2 * end, use.operation);
  }
  std::sort(order.begin(), order.end(), [](const auto& a, const auto& b) {
    return std::pair(a.first, a.second->invoked) < std::pair(b.first, b.second->invoked);
  });
  const Operation* latest = nullptr;
  for (const auto& [place, operation] : order) {
    if (latest != nullptr && operation->returned < latest->invoked)
      return proven_by(Check::linearizability,
                       concat(describe(*latest), " took effect before ", describe(*operation),
                              ", which had already returned when it was sent"),
                       {operation, latest});
    if (latest == nullptr || operation->invoked > latest->invoked) latest = operation;
  }
  return {};
}

/// Every element of a list must come from an append, or from the backup.
Verdict check_list_sources(const std::vector<Use>& uses, const ListOrder& list, std::string_view initial) {
  size_t explained = initial.size();
  for (const Use& use : uses)
    if (!use.access->reads() && list.end_of(*use.access) != 0) explained += use.access->value.size();
  for (const Use& use : uses) {
    if (!use.saw_value()) continue;
    const Operation& read = *use.operation;
    if (use.is_linearizable_read() && !use.access->value.starts_with(initial))
      return proven_by(Check::lost_write, concat(describe(read), " missed elements that were restored"),
                       {&read});
    if (use.access->value.size() > explained)
      return proven_by(Check::linearizability, concat(describe(read), " saw an element that nobody appended"),
                       {&read});
  }
  return {};
}

HistoryVerdict linearize_register(const std::vector<Use>& uses, std::string_view initial) {
  constexpr LinearizabilityBudget kBudget{.steps = 5'000'000};
  std::vector<HistoryOperation> operations;
  std::vector<const Operation*> sources;
  for (const Use& use : uses) {
    if (use.access->reads() ? !use.is_linearizable_read()
                            : use.operation->outcome == Operation::Outcome::failed)
      continue;
    operations.push_back(history_operation(use));
    sources.push_back(use.operation);
  }
  const LinearizabilityResult result =
      check_linearizable(operations, HistoryValue::of(initial).digest, kBudget);
  if (result.verdict != Linearizable::no) return {{}, result.verdict == Linearizable::undecided};
  const Operation& failing = *sources[result.failing_operation];
  return {proven_by(failing.is_final ? Check::lost_write : Check::linearizability,
                    concat("no order of the operations on ", key_name(uses.front().access->key),
                           " explains the reply to ", describe(failing)),
                    {&failing})};
}

}  // namespace

HistoryVerdict check_client_history(const ClientHistory& history) {
  std::array<std::vector<Use>, kKeys> uses;
  for (const Operation& operation : history.operations)
    for (const Access& access : operation.accesses) uses[access.key].push_back({&operation, &access});
  const auto initial = [&history](Key key) {
    const auto found = history.initial.find(key);
    return found == history.initial.end() ? std::string_view() : std::string_view(found->second);
  };

  std::vector<ListOrder> lists;
  for (Key key = 0; key < kListKeys; ++key) {
    ListOrder& list = lists.emplace_back(uses[key]);
    if (Verdict failure = list.check()) return {failure};
    if (Verdict failure = check_list_sources(uses[key], list, initial(key))) return {failure};
    if (Verdict failure = check_list_order_in_time(uses[key], list)) return {failure};
  }
  if (Verdict failure = check_atomicity(history, lists)) return {failure};

  HistoryVerdict verdict;
  for (Key key = kListKeys; key < kKeys; ++key) {
    if (Verdict failure = check_register(uses[key])) return {failure};
    HistoryVerdict searched = linearize_register(uses[key], initial(key));
    if (searched.failure) return searched;
    verdict.undecided = verdict.undecided || searched.undecided;
  }
  return verdict;
}

}  // namespace paxoscope::native::sim::workload
