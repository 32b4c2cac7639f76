#include "exam/exam.h"

#include <algorithm>

#include "base/text.h"
#include "exam/kind_numbers.h"
#include "exam/kinds.h"
#include "exam/timeline_questions.h"
#include "base/words.h"

namespace paxoscope::exam {

namespace {

constexpr const char* kQuorums = "Quorums and partitions";
constexpr const char* kReplication = "Log replication";
constexpr const char* kLeaderChanges = "Leader changes";
constexpr const char* kBallots = "Ballots and promises";
constexpr const char* kFutures = "Shadow-log futures";
constexpr const char* kConsistency = "Reads and consistency";
constexpr const char* kByzantine = "Byzantine faults";
constexpr const char* kTimeAndFailures = "Time, order and failures";
constexpr const char* kAtomicCommit = "Atomic commit";
constexpr const char* kReconfiguration = "Reconfiguration";
constexpr const char* kTopics[] = {kQuorums,      kReplication,     kLeaderChanges, kBallots,
                                   kFutures,      kReconfiguration, kConsistency,   kTimeAndFailures,
                                   kAtomicCommit, kByzantine};

constexpr const char* kFuturesOrigin =
    "The shadow log and its futures come from a design proposal for the OmniPaxos library, not from the "
    "paper.";

constexpr Kind kKinds[] = {
    {kElectionsKind, "Leader election", "Who can win?", "Raft", draw_election, kLeaderChanges, "raft-five-logs"},
    {kUncommittedEntriesKind, "Uncommitted entries", "Can the entry be lost?", "Raft", draw_lost_entry, kReplication, "raft-figure-8"},
    {kReadsKind, "Reads and leases", "Can the leader serve the read?", "Raft", draw_read, kConsistency, "raft-lease"},
    {kAcceptorRepliesKind, "Acceptor replies", "How does the acceptor reply?", "Paxos", draw_acceptor, kBallots, "paxos-lost-prepare"},
    {kChosenValuesKind, "Accepted and chosen", "Can the value still be chosen?", "Paxos", draw_old_request, kBallots, "paxos-three-hold"},
    {kHistoriesKind, "Linearizability", "Is this history linearizable?", "Quorum register", draw_history, kConsistency, "history-order"},
    {kLogMatchingKind, "Log Matching", "Which log is possible?", "Raft", draw_log, kReplication, "raft-log-repair"},
    {kCommitIndexKind, "Commit index", "How far can the leader commit?", "Raft", draw_commit, kReplication, "raft-figure-8"},
    {kQuorumSizesKind, "Quorum sizes", "How many servers may fail?", "Quorum register", draw_quorums, kQuorums, "break-quorums"},
    {kPartitionsKind, "Network partitions", "Which group can commit?", "Raft", draw_partition, kQuorums, "majorities-and-quorums"},
    {kBallotElectionsKind, "Ballot leader election", "Who is elected?", "OmniPaxos", draw_ballot_election, kLeaderChanges, "omni-election"},
    {kAdoptedLogsKind, "Adopting a log", "Which log is adopted?", "OmniPaxos", draw_adopted_log, kLeaderChanges, "omni-silence"},
    {kFuturesKind, "Futures", "Resolved, cancelled or unsettled?", "OmniPaxos", draw_future, kFutures, "omni-futures",
     kFuturesOrigin},
    {kByzantineQuorumsKind, "Byzantine quorums", "Which quorum is safe?", "PBFT", draw_byzantine_quorums, kByzantine,
     "byzantine-quorums"},
    {kCertificatesKind, "Certificates", "Prepared or committed?", "PBFT", draw_certificate, kByzantine,
     "byzantine-equivocation"},
    {kNewViewKind, "New views", "What must the new view propose?", "PBFT", draw_new_view, kByzantine,
     "byzantine-view-change"},
    {kLogicalClocksKind, "Logical clocks", "Which event happened before?", "Quorum register",
     draw_logical_clocks, kTimeAndFailures, "vector-clocks"},
    {kFailureDetectorsKind, "Failure detectors", "Complete, accurate or both?", "OmniPaxos",
     draw_failure_detectors, kTimeAndFailures, "failure-detectors"},
    {kBroadcastOrdersKind, "Broadcast orders", "Which orders are allowed?", "Raft", draw_broadcast_order, kTimeAndFailures,
     "total-order-broadcast"},
    {kConsistencyModelsKind, "Consistency models", "Is it sequentially consistent?", "Quorum register", draw_consistency_models,
     kConsistency, "sequential-consistency"},
    {kTwoGeneralsKind, "The two generals", "What can a general know?", "Two generals", draw_two_generals, kTimeAndFailures,
     "two-generals"},
    {kTerminationKind, "Commit termination", "Commit, abort or split?", "Three-phase commit", draw_termination,
     kAtomicCommit, "three-phase-commit"},
    {kSurvivingEntriesKind, "Surviving entries", "Is the entry adopted?", "OmniPaxos", draw_surviving_entry, kLeaderChanges,
     "omni-silence"},
    {kCancellationsKind, "Cancelling a future", "May it be cancelled yet?", "OmniPaxos", draw_cancellation, kFutures,
     "omni-futures", kFuturesOrigin},
    {kStopSignsKind, "Stop-signs", "Which configuration decides?", "OmniPaxos", draw_stop_sign, kReconfiguration,
     "members-replace"},
    {kJointConsensusKind, "Joint consensus", "Which majorities are needed?", "Raft", draw_joint_configuration,
     kReconfiguration, "members-three-to-five"},
};

constexpr uint32_t kMostDraws = 200'000;

/// Follows the number of the clock questions in an ID, if they have separate events.
constexpr std::string_view kSeparateEvents = "b";

bool has_separate_events(const Plan& plan, uint32_t kind) { return kind == kLogicalClocksKind && plan.textbook && !plan.joined_clock_events; }

bool same(const Question& a, const Question& b) {
  return a.kind == b.kind && a.text == b.text && a.detail == b.detail && a.at.source == b.at.source && a.at.journal == b.at.journal;
}

constexpr std::string_view kExam = "exam-", kPractice = "practice-", kTextbook = "textbook-";
/// Precedes a kind's further turns in an ID: "9.22.10.r22". A number that is merely listed twice counts once.
constexpr std::string_view kRepeated = "r";

}  // namespace

std::span<const Kind> kinds() { return kKinds; }

std::span<const char* const> topics() { return kTopics; }

const Kind* find_kind(uint32_t number) {
  const auto* found = std::find_if(std::begin(kKinds), std::end(kKinds), [&](const Kind& kind) { return kind.number == number; });
  return found == std::end(kKinds) ? nullptr : found;
}

const char* level_id(Level level) { return level == Level::easy ? "easy" : level == Level::medium ? "medium" : "hard"; }

bool is_correct(const Question& question, uint32_t ticked) {
  uint32_t key = 0;
  for (size_t i = 0; i < question.options.size(); ++i) {
    if (question.options[i].also_accepted && ticked == 1U << i) return true;
    if (question.options[i].right) key |= 1U << i;
  }
  return ticked == key;
}

Question make_question(uint32_t kind, uint64_t seed, Level level, bool textbook) {
  return next_question({.kinds = {kind}, .seed = seed, .level = level, .textbook = textbook}, {});
}

std::string plan_id(const Plan& plan) {
  std::string text(plan.practice ? kPractice : kExam);
  if (plan.textbook) text += kTextbook;
  if (plan.level != Level::medium) text += concat(level_id(plan.level), "-");
  for (auto kind = plan.kinds.begin(); kind != plan.kinds.end(); ++kind)
    text += concat(kind == plan.kinds.begin() ? "" : ".", std::find(plan.kinds.begin(), kind, *kind) == kind ? "" : kRepeated, *kind,
                   has_separate_events(plan, *kind) ? kSeparateEvents : "");
  return text + concat("-", plan.seed, "-", plan.count);
}

bool names_plan(std::string_view id) { return id.starts_with(kExam) || id.starts_with(kPractice); }

Result<Plan> read_plan(std::string_view id) {
  const auto bad = [&] { return fail(concat("There is no exam ", quote(id), ". An exam ID looks like exam-1.9-7-10: question kinds 1 and 9, seed 7, 10 questions.")); };
  if (!names_plan(id)) return bad();
  Plan plan;
  plan.practice = id.starts_with(kPractice);
  std::string_view rest = id.substr(plan.practice ? kPractice.size() : kExam.size());
  plan.textbook = rest.starts_with(kTextbook);
  if (plan.textbook) rest.remove_prefix(kTextbook.size());
  std::string_view list = take_until(rest, '-');
  const Level* level = std::find_if(std::begin(kLevels), std::end(kLevels), [&](Level one) { return list == level_id(one); });
  if (level != std::end(kLevels)) {
    plan.level = *level;
    list = take_until(rest, '-');
  }
  while (!list.empty()) {
    const bool repeated = list.starts_with(kRepeated) && plan.kinds.size() < kMostQuestions;
    if (repeated) list.remove_prefix(kRepeated.size());
    std::string_view word = take_until(list, '.');
    // One mark counts for every turn of the kind, as in "17b.9.r17".
    const std::string marked = concat(kLogicalClocksKind, kSeparateEvents);
    if (plan.textbook && word == marked)
      word.remove_suffix(kSeparateEvents.size());
    else if (plan.textbook && read_number(word, 99) == kLogicalClocksKind && id.find(marked) == std::string_view::npos)
      plan.joined_clock_events = true;
    const auto kind = read_number(word, 99);
    if (!kind || find_kind(static_cast<uint32_t>(*kind)) == nullptr) return bad();
    const auto number = static_cast<uint32_t>(*kind);
    if (repeated || std::find(plan.kinds.begin(), plan.kinds.end(), number) == plan.kinds.end()) plan.kinds.push_back(number);
  }
  const auto seed = read_number(take_until(rest, '-'), 1'000'000'000), count = read_number(take_until(rest, '-'), kMostQuestions);
  if (plan.kinds.empty() || !seed || !count || *count == 0 || !rest.empty()) return bad();
  plan.seed = *seed;
  plan.count = static_cast<uint32_t>(*count);
  return plan;
}

Drawer::Drawer(Plan plan, std::vector<Question> asked) : plan_(std::move(plan)), asked_(std::move(asked)) { begin_next(); }

void Drawer::begin_next() {
  kind_ = find_kind(plan_.kinds[asked_.size() % plan_.kinds.size()]);
  PAXO_ASSERT(kind_ != nullptr);
  const auto last = std::find_if(asked_.rbegin(), asked_.rend(), [&](const Question& one) { return one.kind == kind_->number; });
  begin(last == asked_.rend() ? plan_.seed : last->seed + 1);
}

void Drawer::begin(uint64_t seed) {
  seed_ = seed;
  draws_ = 0;
  rng_ = Rng(seed * 64 + kind_->number);
}

bool Drawer::draw() {
  Question question;
  question.kind = kind_->number;
  question.seed = seed_;
  question.textbook = plan_.textbook;
  question.draws = ++draws_;
  PAXO_ASSERT(draws_ <= kMostDraws);
  const auto draw_question = has_separate_events(plan_, kind_->number) ? draw_separate_clock_events : kind_->draw;
  if (!draw_question(rng_, plan_.level, question)) return false;
  if (std::any_of(asked_.begin(), asked_.end(), [&](const Question& before) { return same(before, question); })) {
    begin(seed_ + 1);
    return false;
  }
  asked_.push_back(std::move(question));
  begin_next();
  return true;
}

Question next_question(const Plan& plan, const std::vector<Question>& asked) {
  Drawer drawer(plan, asked);
  while (!drawer.draw()) continue;
  return drawer.asked().back();
}

}  // namespace paxoscope::exam
