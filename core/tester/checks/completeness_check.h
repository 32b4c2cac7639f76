// leader-complete: the leaders of later terms have every committed entry.
#pragma once

#include <map>
#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

class CompletenessCheck {
 public:
  std::optional<Failure> observe(const Moment& now);

 private:
  [[nodiscard]] std::optional<Failure> check_entries(const Moment& now, const Message& append) const;

  std::map<int64_t, int64_t> applied_commands_;  ///< By the index that AppendEntries gave them.
};

}  // namespace paxoscope::testing::checks
