// The participants of a simulation besides its servers: twins of Byzantine servers, and clients that send
// messages of their own. Each has an address, a ServerId above kMaxServerId, which links and events carry.
#pragma once

#include <cstdint>

#include "base/types.h"

namespace paxoscope {

inline constexpr ServerId kClientAddressBase = 128;

/// Returns the address of A′, the second instance of a Byzantine server A. Replicas never see it: both
/// instances send and receive under A's identity.
constexpr ServerId twin_address(ServerId server) {
  return kMaxServerId + server;
}
constexpr bool is_twin(ServerId address) {
  return address > kMaxServerId && address <= kLastTwinAddress;
}
/// Returns A for A′, and any other address unchanged.
constexpr ServerId identity_of(ServerId address) {
  return is_twin(address) ? address - kMaxServerId : address;
}

/// Returns the address of client `number`, where k1 has the number 1.
constexpr ServerId client_address(uint32_t number) {
  return kClientAddressBase + number;
}
constexpr bool is_client(ServerId address) {
  return address > kClientAddressBase;
}
constexpr uint32_t client_number(ServerId address) {
  return address - kClientAddressBase;
}

/// A set of server instances, in which A and A′ are different members. A ServerSet holds identities.
struct InstanceSet {
  ServerSet originals = 0;
  ServerSet twins = 0;

  constexpr bool has(ServerId address) const {
    return contains(is_twin(address) ? twins : originals, address);
  }
  constexpr void add(ServerId address) { (is_twin(address) ? twins : originals) |= server_bit(address); }
  bool operator==(const InstanceSet&) const = default;
};

}  // namespace paxoscope
