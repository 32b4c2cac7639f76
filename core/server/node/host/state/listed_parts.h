// A snapshot whose parts are all in memory.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "node/storage.h"

namespace paxoscope::native {

class ListedParts final : public Parts {
 public:
  /// Skips the parts before position `first`.
  explicit ListedParts(std::vector<std::string> parts, size_t first = 0)
      : parts_(std::move(parts)), next_(first) {}

  std::string next() override { return next_ < parts_.size() ? std::move(parts_[next_++]) : std::string(); }

 private:
  std::vector<std::string> parts_;
  size_t next_;
};

}  // namespace paxoscope::native
