#include "exam/lesson_practice.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope::exam {
namespace {

/// The lessons that a kind of question practises, in addition to its own Kind::lesson.
struct RelatedLessons {
  uint32_t kind;
  std::string_view lesson_ids;
};

constexpr RelatedLessons kRelatedLessons[] = {
    {1,
     "raft-leader-gone raft-two-candidates raft-request-vote raft-slow-disk raft-state raft-timing "
     "raft-figure-16 raft-return break-votes omni-behind"},
    {2, "raft-leader-gone raft-figure-7 raft-full-disk break-disk client-no-answer paxos-figure-8"},
    {3, "raft-read"},
    {4,
     "paxos-one-value paxos-three-roles paxos-second-proposer paxos-highest-ballot paxos-duel "
     "paxos-one-prepare omni-ballots"},
    {5, "paxos-one-value paxos-second-proposer paxos-highest-ballot paxos-figure-8"},
    {6, "cap-theorem register-first register-two-readers raft-read sequential-consistency"},
    {7, "raft-figure-7"},
    {8, "raft-one-entry raft-figure-8e"},
    {9, "majorities-and-quorums register-first paxos-quorum-sizes"},
    {10, "what-is-consensus cap-theorem safety-liveness-flp raft-one-entry raft-one-way omni-links-fail"},
    {11, "omni-links-fail omni-behind omni-chain failure-detectors cloudflare-outage"},
    {12, "omni-sequence-paxos omni-ballots break-longest vr-view-change"},
    {13, "omni-shadow-log omni-cleanup client-no break-no"},
    {14, "fault-model byzantine-raft byzantine-replies byzantine-traitor"},
    {15, "byzantine-commit byzantine-traitor"},
    {16, "byzantine-commit"},
    {17, "logical-clocks vector-clocks"},
    {18, "safety-liveness-flp"},
    {19, "replicated-state-machines"},
    {20, "causal-consistency"},
    {22, "two-phase-commit"},
    {23, "omni-sequence-paxos omni-fate break-longest"},
    {24, "client-no break-no"},
    {25, "omni-migration"},
    {26, "members-one-by-one"},
};

bool is_related_lesson(const Kind& kind, std::string_view lesson_id) {
  for (const RelatedLessons& row : kRelatedLessons) {
    if (row.kind != kind.number) continue;
    const auto ids = split_words(row.lesson_ids);
    return std::find(ids.begin(), ids.end(), lesson_id) != ids.end();
  }
  return false;
}

}  // namespace

std::vector<const Kind*> kinds_for_lesson(std::string_view lesson_id) {
  std::vector<const Kind*> found;
  for (const Kind& kind : kinds())
    if (kind.lesson == lesson_id) found.push_back(&kind);
  for (const Kind& kind : kinds())
    if (kind.lesson != lesson_id && is_related_lesson(kind, lesson_id)) found.push_back(&kind);
  return found;
}

Plan practice_for_lessons(std::span<const std::string_view> lesson_ids, uint64_t entropy) {
  constexpr uint64_t kPracticeSeeds = 100'000;
  constexpr uint32_t kMinQuestions = 5;
  Plan plan{.seed = 1 + entropy % kPracticeSeeds, .practice = true, .textbook = true};
  for (const std::string_view id : lesson_ids)
    for (const Kind* kind : kinds_for_lesson(id))
      if (std::find(plan.kinds.begin(), plan.kinds.end(), kind->number) == plan.kinds.end())
        plan.kinds.push_back(kind->number);
  PAXO_ASSERT(!plan.kinds.empty());
  plan.count = std::max(kMinQuestions, static_cast<uint32_t>(plan.kinds.size()));
  return plan;
}

}  // namespace paxoscope::exam
