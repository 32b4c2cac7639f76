// Small histories in Jepsen's log format, for the tests of their pictures.
#pragma once

#include <string>

#include "base/text.h"

namespace paxoscope::test {

/// While the write of 2 is pending, process 1 reads 2 and then process 2 reads 1. Process 3 is a bystander.
inline constexpr char kInversionHistory[] = R"(0 :invoke :write 1
0 :ok :write 1
3 :invoke :read nil
3 :ok :read 1
:nemesis :info :start nil
:nemesis :info :start "partitioned"
0 :invoke :write 2
1 :invoke :read nil
1 :ok :read 2
2 :invoke :read nil
3 :invoke :read nil
2 :ok :read 1
:nemesis :info :stop nil
:nemesis :info :stop "healed"
3 :ok :read 2
0 :ok :write 2
)";

/// Each process writes one key and then misses the other's write. Either key alone is sequentially
/// consistent.
inline constexpr char kCrossedWritesHistory[] = R"(0 :invoke :write [:x 1]
0 :ok :write [:x 1]
1 :invoke :write [:y 1]
1 :ok :write [:y 1]
0 :invoke :read [:y nil]
0 :ok :read [:y nil]
1 :invoke :read [:x nil]
1 :ok :read [:x nil]
)";

/// Returns a linearizable history over independent keys. In each round, a write and a read of one key
/// overlap.
inline std::string overlapping_rounds(int rounds, int keys) {
  std::string text;
  for (int round = 0; round < rounds; ++round) {
    const std::string pair = concat("[", round % keys, " ", round, "]\n");
    text += concat(round % 3, " :invoke :write ", pair, "3 :invoke :read [", round % keys,
                   " nil]\n3 :ok :read ", pair, round % 3, " :ok :write ", pair);
  }
  return text;
}

}  // namespace paxoscope::test
