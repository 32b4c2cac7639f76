#include "ui/screens/common/revision.h"

#include "exam/lesson_practice.h"

namespace paxoscope::ui {
namespace {

constexpr std::string_view kRaftRoute[] = {"raft-one-entry", "raft-leader-gone", "raft-five-logs",
                                           "raft-log-repair", "raft-figure-8"};
constexpr std::string_view kPaxosRoute[] = {"paxos-three-roles", "paxos-second-proposer",
                                            "paxos-highest-ballot", "paxos-three-hold", "paxos-duel"};
constexpr std::string_view kMultiPaxosRoute[] = {"paxos-three-roles", "paxos-highest-ballot",
                                                 "paxos-one-prepare", "paxos-figure-8"};
constexpr std::string_view kOmniPaxosRoute[] = {"omni-sequence-paxos", "omni-election", "omni-silence",
                                                "omni-links-fail", "members-replace"};
constexpr std::string_view kVrRoute[] = {"replicated-state-machines", "majorities-and-quorums",
                                         "vr-view-change"};
constexpr std::string_view kRegisterRoute[] = {"register-first", "register-two-readers", "history-order",
                                               "break-quorums"};
constexpr std::string_view kAtomicCommitRoute[] = {"two-generals", "two-phase-commit", "three-phase-commit"};
constexpr std::string_view kPbftRoute[] = {"byzantine-quorums", "byzantine-equivocation", "byzantine-commit",
                                           "byzantine-replies", "byzantine-view-change"};

constexpr RevisionRoute kRevisionRoutes[] = {{"Raft", kRaftRoute},
                                             {"Paxos", kPaxosRoute},
                                             {"Multi-Paxos", kMultiPaxosRoute},
                                             {"OmniPaxos", kOmniPaxosRoute},
                                             {"VR", kVrRoute},
                                             {"ABD", kRegisterRoute},
                                             {"2PC and 3PC", kAtomicCommitRoute},
                                             {"PBFT", kPbftRoute}};

}  // namespace

std::span<const RevisionRoute> revision_routes() {
  return kRevisionRoutes;
}

Command practise_lessons(std::span<const std::string_view> lesson_ids, double now_s) {
  return cmd::LoadScenario{
      exam::plan_id(exam::practice_for_lessons(lesson_ids, static_cast<uint64_t>(now_s * 1000)))};
}

}  // namespace paxoscope::ui
