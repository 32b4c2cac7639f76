// Checks that the servers of one cluster hold the same store whenever they have applied the same entries.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/types.h"

namespace paxoscope::native {
struct StoreState;
}

namespace paxoscope::native::sim::workload {

class StoreAgreement {
 public:
  /// Remembers the store's contents at its position. Returns a failure's text if they were different before.
  std::optional<std::string> observe(ServerId server, const StoreState& store);

 private:
  std::map<LogIndex, std::pair<uint64_t, ServerId>> digests_;
};

}  // namespace paxoscope::native::sim::workload
