// The number of each kind of question. Links, result codes and saved progress store them, so they never
// change.
#pragma once

#include <cstdint>

namespace paxoscope::exam {

inline constexpr uint32_t kElectionsKind = 1;
inline constexpr uint32_t kUncommittedEntriesKind = 2;
inline constexpr uint32_t kReadsKind = 3;
inline constexpr uint32_t kAcceptorRepliesKind = 4;
inline constexpr uint32_t kChosenValuesKind = 5;
inline constexpr uint32_t kHistoriesKind = 6;
inline constexpr uint32_t kLogMatchingKind = 7;
inline constexpr uint32_t kCommitIndexKind = 8;
inline constexpr uint32_t kQuorumSizesKind = 9;
inline constexpr uint32_t kPartitionsKind = 10;
inline constexpr uint32_t kBallotElectionsKind = 11;
inline constexpr uint32_t kAdoptedLogsKind = 12;
inline constexpr uint32_t kFuturesKind = 13;
inline constexpr uint32_t kByzantineQuorumsKind = 14;
inline constexpr uint32_t kCertificatesKind = 15;
inline constexpr uint32_t kNewViewKind = 16;
inline constexpr uint32_t kLogicalClocksKind = 17;
inline constexpr uint32_t kFailureDetectorsKind = 18;
inline constexpr uint32_t kBroadcastOrdersKind = 19;
inline constexpr uint32_t kConsistencyModelsKind = 20;
inline constexpr uint32_t kTwoGeneralsKind = 21;
inline constexpr uint32_t kTerminationKind = 22;
inline constexpr uint32_t kSurvivingEntriesKind = 23;
inline constexpr uint32_t kCancellationsKind = 24;
inline constexpr uint32_t kStopSignsKind = 25;
inline constexpr uint32_t kJointConsensusKind = 26;

}  // namespace paxoscope::exam
