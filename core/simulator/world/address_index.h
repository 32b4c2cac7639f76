// Numbers the servers and twins of a simulation, so that tables about them can be vectors.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/address.h"
#include "base/assert.h"

namespace paxoscope {

/// Maps addresses to the positions 0, 1, 2… in the order in which they were added. A position never changes.
class AddressIndex {
 public:
  AddressIndex() { positions_.fill(-1); }

  uint32_t size() const { return size_; }
  /// Returns -1 for an address that was not added, which includes 0 and every client's address.
  int position_of(ServerId address) const {
    return address - 1 < kLastTwinAddress ? positions_[address - 1] : -1;
  }
  /// Returns all addresses, by position.
  std::vector<ServerId> addresses() const {
    std::vector<ServerId> all(size_);
    for (ServerId address = 1; address <= kLastTwinAddress; ++address)
      if (const int position = position_of(address); position >= 0)
        all[static_cast<size_t>(position)] = address;
    return all;
  }

  /// Adds the new address of a server or twin, and returns its position.
  uint32_t add(ServerId address) {
    PAXO_ASSERT(address - 1 < kLastTwinAddress && position_of(address) < 0);
    positions_[address - 1] = static_cast<int8_t>(size_);
    return size_++;
  }

 private:
  std::array<int8_t, kLastTwinAddress> positions_;
  uint32_t size_ = 0;
};

}  // namespace paxoscope
