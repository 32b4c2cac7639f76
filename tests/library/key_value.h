// The entry type of the library's tests. All of them share it, so the protocol's templates compile once.
#pragma once

#include <string>

#include "library/paxos.h"

namespace test_library {

struct KeyValue {
  std::string key;
  uint64_t value = 0;
};
template <class A>
void fields(A& a, KeyValue& m) {
  a(m.key, m.value);
}

}  // namespace test_library

/// The state is every applied key in brackets, so that a missing, repeated or spurious entry shows.
template <>
struct paxoscope::StateOf<test_library::KeyValue> {
  using Type = std::string;
  static constexpr bool exists = true;
  static void apply(Type& state, LogIndex, const test_library::KeyValue& entry) {
    state += "[" + entry.key + "]";
  }
  template <class Visit>
  static Type changes(const Type&, Visit&& visit) {
    Type added;
    visit([&](LogIndex index, const test_library::KeyValue& entry) { apply(added, index, entry); });
    return added;
  }
  static void merge(Type& state, const Type& added) { state += added; }
  static void add_to(const Type& state, Hasher& hasher) { hasher.add(state); }
};

namespace test_library {

using namespace paxoscope;
using omnipaxos::Decided;
namespace decided = omnipaxos::decided;

/// Trims as a replica does whose entries have no StateOf, or as 0.6.0 did in spite of one.
inline Result<void> trim_without_state(omnipaxos::Paxos<KeyValue>& replica, LogIndex index = 0) {
  (void)replica.snapshot(UINT64_MAX);  // It fails, but buffers the undelivered entries as Paxos::trim() does.
  return replica.Service::trim(index);
}

/// Formats a decided entry as "3:key", "4:stop(2:1,2,4)" or "5:snapshot[a][b]".
inline std::string describe(const Decided<KeyValue>& entry) {
  if (const auto* normal = std::get_if<decided::Normal<KeyValue>>(&entry))
    return concat(normal->index, ":", normal->data.key);
  if (const auto* snapshot = std::get_if<decided::Snapshot<KeyValue>>(&entry))
    return concat(snapshot->index, ":", snapshot->state ? "snapshot" + *snapshot->state : "trimmed");
  const auto& stop = std::get<decided::StopSign>(entry);
  std::string nodes;
  for (const ServerId node : stop.nodes) nodes += concat(nodes.empty() ? "" : ",", node);
  return concat(stop.index, ":stop(", stop.config_id, ":", nodes, ")");
}

}  // namespace test_library
