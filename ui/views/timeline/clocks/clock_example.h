// The run that the Clocks mode offers in an untouched lab. A first election among three servers has short
// vectors, and few enough events to ask a class about.
#pragma once

#include <cstdint>

namespace paxoscope::ui {

inline constexpr char kClockExample[] = R"(title = "A first election"
protocols = ["raft"]
duration = "1min"

[cluster]
servers = 3
first_leader = "A"
election_timeout = "400ms"

[network]
latency = "10ms"

[options]
textbook = true
)";
/// The example is played up to the first event, and then asks about the second, in which C votes.
inline constexpr uint64_t kClockExampleEnd = 6, kClockExampleQuestion = 2;

}  // namespace paxoscope::ui
