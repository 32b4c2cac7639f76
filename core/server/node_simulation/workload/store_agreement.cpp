#include "node_simulation/workload/store_agreement.h"

#include <string_view>

#include "base/hash.h"
#include "base/text.h"
#include "node/store/commands.h"
#include "node_simulation/workload/client_history.h"

namespace paxoscope::native::sim::workload {

namespace {

/// The sessions' contents show in the replies to repeated writes, so their number is enough here.
uint64_t digest_of_store(const StoreState& store) {
  constexpr size_t kUniquePrefix = 16;
  Hasher hasher;
  hasher.add(store.values.size(), store.sessions.size(), store.time_ms);
  for (Key key = 0; key < kKeys; ++key) {
    const std::string* value = store.values.find(key_name(key));
    const std::string_view text = value != nullptr ? std::string_view(*value) : std::string_view();
    hasher.add(text.size(), is_list(key) ? text : text.substr(0, kUniquePrefix));
  }
  return hasher.value();
}

}  // namespace

std::optional<std::string> StoreAgreement::observe(ServerId server, const StoreState& store) {
  const uint64_t digest = digest_of_store(store);
  const auto& [expected, witness] = digests_.try_emplace(store.position, digest, server).first->second;
  if (digest == expected) return std::nullopt;
  return concat("server ", server, "'s store differs from server ", witness, "'s at position ",
                store.position);
}

}  // namespace paxoscope::native::sim::workload
