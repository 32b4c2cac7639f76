#include "node_simulation/workload/client_history.h"

#include <iterator>

#include "base/assert.h"
#include "base/text.h"

namespace paxoscope::native::sim::workload {

namespace {

std::string label_of_access(const Access& access) {
  const char* key = key_name(access.key);
  switch (access.kind) {
    case Access::Kind::read:
      return concat("GET ", key);
    case Access::Kind::stale_read:
      return concat("READONLY GET ", key);
    case Access::Kind::write:
      return access.value.empty() ? concat("DEL ", key) : concat("SET ", key, " ", access.value);
    case Access::Kind::compare_and_set:
      return concat("SET ", key, " ", access.value, access.expected.empty() ? " NX" : " IFEQ ",
                    access.expected);
    case Access::Kind::append:
      return concat("APPEND ", key, " ", access.value.substr(0, access.value.find(kElementEnd)));
  }
  return {};
}

}  // namespace

const char* key_name(Key key) {
  static constexpr const char* kNames[] = {"l1", "l2", "b1", "b2", "b3", "b4", "r1", "r2", "r3"};
  static_assert(std::size(kNames) == kKeys);
  PAXO_ASSERT(key < kKeys);
  return kNames[key];
}

std::string label_of(const Operation& operation) {
  constexpr size_t kShown = 3;
  std::string label;
  for (size_t i = 0; i < operation.accesses.size() && i < kShown; ++i)
    label += concat(i == 0 ? "" : "; ", label_of_access(operation.accesses[i]));
  return operation.accesses.size() > kShown ? label + "; …" : label;
}

std::string describe(const Operation& operation) {
  if (operation.is_backup) return "a backup";
  return concat("operation ", operation.number, " (", label_of(operation), " at server ", operation.server,
                ")");
}

}  // namespace paxoscope::native::sim::workload
