// Counters of one server since its start.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <vector>

#include "base/types.h"

namespace paxoscope {

/// Counts durations by the smallest bound that they do not exceed.
struct LatencyHistogram {
  static constexpr std::array<uint64_t, 10> kBoundsUs = {250,    500,    1'000,  2'500,   5'000,
                                                         10'000, 25'000, 50'000, 250'000, 1'000'000};

  std::array<uint64_t, kBoundsUs.size() + 1> counts = {};  ///< The last bucket has no bound.
  uint64_t sum_us = 0;

  void add(uint64_t microseconds) {
    const auto* bound = std::lower_bound(kBoundsUs.begin(), kBoundsUs.end(), microseconds);
    ++counts[static_cast<size_t>(bound - kBoundsUs.begin())];
    sum_us += microseconds;
  }
};

/// Protocol messages for one peer.
struct PeerTraffic {
  uint64_t sent = 0;
  uint64_t dropped = 0;  ///< Not sent, because there was no connection or its queue was full.
  uint64_t queued = 0;   ///< How many of the last messages in `sent` the operating system has not taken yet.
};

enum class CertificateRole : uint8_t {
  server,           ///< The first certificate in cert.pem.
  intermediate,     ///< A certificate in cert.pem that links it to its authority.
  authority,        ///< A certificate in ca.pem that the server's own certificate depends on.
  other_authority,  ///< Any other certificate in ca.pem. Only the clients and peers that it signed need it.
};

struct CertificateExpiry {
  CertificateRole role = CertificateRole::server;
  int64_t expires_s = 0;     ///< In seconds since 1970.
  int64_t seconds_left = 0;  ///< At most 0 once it has expired.
};

struct NodeMetrics {
  std::array<uint64_t, 6> requests = {};  ///< Finished proposals and reads, indexed by Ending::Kind.
  uint64_t leader_changes = 0;
  uint64_t snapshots = 0;
  uint64_t wal_bytes = 0;
  LatencyHistogram wal_writes;  ///< From the start of a write until it is durable.
  bool disk_full = false;
  std::map<ServerId, PeerTraffic> peers;
  /// The loaded certificate of each role that expires first. Empty without TLS.
  std::vector<CertificateExpiry> certificates = {};
};

}  // namespace paxoscope
