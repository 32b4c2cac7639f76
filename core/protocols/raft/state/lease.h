// What a follower promises so that its leader may hold a lease (rule R12), and how the promise travels.
#pragma once

#include <algorithm>
#include <cstdint>

namespace paxoscope::raft {

/// A follower's promise neither to vote nor to start an election for `ticks` after it received a heartbeat.
/// All servers of a cluster must use the same tick length.
struct LeasePromise {
  uint32_t ticks = 0;           ///< 0: the follower promises nothing.
  uint32_t drift_permille = 0;  ///< How much the follower assumes that one clock may gain on another.
};

/// Returns how long a leader may rely on a promise, counted from when it sent the heartbeat. Besides the
/// drift, two ticks are lost, because the heartbeat may arrive just before either server's clock ticks.
constexpr uint32_t usable_ticks(const LeasePromise& promise) {
  const uint64_t lost = (uint64_t{promise.ticks} * promise.drift_permille + 999) / 1000 + 2;
  return lost < promise.ticks ? static_cast<uint32_t>(promise.ticks - lost) : 0;
}

/// The `round` field of a heartbeat and of its reply.
///
/// Without leases the field is the round number. A leader that uses leases sets the top bit and sends the
/// low 32 bits of the round; the follower writes its promise into the bits between them.
class RoundField {
 public:
  explicit constexpr RoundField(uint64_t bits) : bits_(bits) {}

  /// The field of a heartbeat that asks for a promise.
  static constexpr RoundField requesting_promise(uint64_t round) {
    return RoundField(kRequest | (round & kRoundMask));
  }

  constexpr uint64_t bits() const { return bits_; }
  constexpr bool requests_promise() const { return (bits_ & kRequest) != 0; }
  /// The round as it was transmitted, for display.
  constexpr uint64_t short_round() const { return requests_promise() ? bits_ & kRoundMask : bits_; }
  /// The full round number, given the newest round that the leader has sent.
  constexpr uint64_t round(uint64_t newest) const {
    return requests_promise() ? newest - ((newest - bits_) & kRoundMask) : bits_;
  }

  /// The field of the reply. A promise that does not fit is understated, which is safe.
  constexpr RoundField with_promise(const LeasePromise& promise) const {
    if (!requests_promise()) return *this;
    const uint64_t ticks = std::min<uint64_t>(promise.ticks, kMaxTicks);
    const uint64_t drift = std::min<uint64_t>(promise.drift_permille, kMaxDrift);
    return RoundField(kRequest | drift << kDriftShift | ticks << kTicksShift | (bits_ & kRoundMask));
  }
  constexpr LeasePromise promise() const {
    if (!requests_promise()) return {};
    return {static_cast<uint32_t>(bits_ >> kTicksShift & kMaxTicks),
            static_cast<uint32_t>(bits_ >> kDriftShift & kMaxDrift)};
  }

 private:
  static constexpr uint64_t kRoundMask = UINT32_MAX;
  static constexpr uint64_t kTicksShift = 32;
  static constexpr uint64_t kMaxTicks = (uint64_t{1} << 21) - 1;
  static constexpr uint64_t kDriftShift = 53;
  static constexpr uint64_t kMaxDrift = (uint64_t{1} << 10) - 1;  ///< Above 100%, so it leaves no lease.
  static constexpr uint64_t kRequest = uint64_t{1} << 63;

  uint64_t bits_;
};

}  // namespace paxoscope::raft
