// The numbers of the kinds of question that the screen tells apart. See exam::kinds().
#pragma once

#include <cstdint>

namespace paxoscope::ui::question_kind {

inline constexpr uint32_t kElections = 1, kReads = 3, kAcceptorReplies = 4, kChosenValues = 5, kHistories = 6,
                          kLogMatching = 7, kQuorumSizes = 9, kPartitions = 10, kBallotElections = 11,
                          kAdoptedLogs = 12, kFutures = 13, kByzantineQuorums = 14, kCertificates = 15,
                          kBroadcastOrders = 19, kTwoGenerals = 21, kTermination = 22, kCancellations = 24,
                          kStopSigns = 25, kJointConsensus = 26;

}  // namespace paxoscope::ui::question_kind
