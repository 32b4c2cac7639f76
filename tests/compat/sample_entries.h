// The entries that record_formats.cpp stores with a release's code, and that a later version must read back.
#pragma once

#include <cstdint>
#include <type_traits>

namespace paxoscope::compat {

/// A trivially copyable entry with padding, whose `fields` function has another order than its declaration.
/// Up to release 0.6.0, StorageFile stored such an entry as it lies in memory, and ignored `fields`.
struct Booking {
  uint8_t row = 0;
  uint32_t seat = 0;
  uint32_t price = 0;
  uint16_t passengers = 0;
  bool operator==(const Booking&) const = default;
};
static_assert(std::is_trivially_copyable_v<Booking> && sizeof(Booking) == 16);

template <class Archive>
void fields(Archive& archive, Booking& booking) {
  archive(booking.price, booking.passengers, booking.seat, booking.row);
}

/// No two numbers are equal, so a reader that swaps any of them is noticed.
inline constexpr Booking kSampleBookings[] = {
    {1, 7, 100, 2}, {3, 70'000, 250, 4}, {255, 9, 4'000'000'000, 600}};

}  // namespace paxoscope::compat
