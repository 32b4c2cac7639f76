// The lab in which two Paxos proposers duel.
#pragma once

#include <cstdint>

namespace paxoscope::ui {

/// Accepts are slow and backoff is disabled, so that two proposals start a duel. P2 is just slow enough for
/// P1's retry to overtake P2's first Accept, even if both propose at once.
inline constexpr char kTwoProposersLab[] = R"(protocols = ["paxos"]
title = "Two proposers"
duration = "1min"
without = ["S6.backoff"]
[cluster]
servers = 5
names = "P1 P2 A1 A2 A3"
proposers = ["A", "B"]
acceptors = ["C", "D", "E"]
learners = []
election_timeout = "400ms"
[network]
latency = "10ms"
[options]
textbook = true
[optimizations]
refusal_replies = true
[[step]]
at = "0s"
do = ["delay Accept 150ms", "latency B>C,B>D,B>E 21ms"]
say = "Stage a duel"
text = """**Propose** at **A** and at **B**, then press **Play**. Accepts are slow, and backoff is disabled, \
so each proposer retries as soon as it is refused, and preempts the other. **B** is a little slower, so the duel ends after several rounds."""
)";
/// The event by which that lab has slowed its messages, and says how to stage a duel.
inline constexpr uint64_t kTwoProposersStart = 2;

}  // namespace paxoscope::ui
