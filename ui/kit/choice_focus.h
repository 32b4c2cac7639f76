// Lets the keyboard's focus follow a choice that takes two steps, such as Crash and then a server.
#pragma once

#include <cstdint>

namespace paxoscope::ui {

/// A bit in the state of each button among which the user is to choose next. When such buttons appear while
/// an item has the focus, the platform moves it to the first of them.
inline constexpr uint32_t kIsNextChoice = 1U << 30U;

}  // namespace paxoscope::ui
