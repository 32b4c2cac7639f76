#include "two_phase_commit/rules.h"

#include <iterator>

namespace paxoscope::two_phase_commit {
namespace {

constexpr RuleInfo kRules[] = {
    {"T1",
     "A participant votes Yes only after the prepared transaction is on its disk. Until then it may abort "
     "on its own; afterwards it must wait to be told the outcome.",
     "Bernstein, Hadzilacos and Goodman, chapter 7"},
    {"T2",
     "The coordinator commits only if every participant votes Yes, and it persists a commit record before it "
     "sends Commit. A single No vote, or a timeout while waiting for votes, aborts the transaction.",
     "Bernstein, Hadzilacos and Goodman, chapter 7"},
    {"T3",
     "Presumed abort: a transaction without a commit record has aborted. The coordinator therefore keeps the "
     "record, and resends Commit, until every participant has replied Done.",
     "Mohan, Lindsay and Obermarck, presumed abort"},
    {"T4",
     "A participant that is in doubt keeps its locks and asks the other servers. One that knows the outcome "
     "reports it, and one that has not voted aborts and then answers Abort. If all are in doubt, they block.",
     "Bernstein, Hadzilacos and Goodman, chapter 7"},
};
static_assert(std::size(kRules) == static_cast<size_t>(Rule::count));

constexpr SwitchInfo kSwitches[] = {
    {"T1.durable", SwitchKind::safety, "A participant votes Yes before the transaction is on its disk."},
    {"T1.alone", SwitchKind::safety, "A participant that has voted Yes aborts when its timeout expires."},
    {"T2.all", SwitchKind::safety, "The coordinator commits as soon as a majority has voted Yes."},
    {"T2.durable", SwitchKind::safety, "The coordinator sends Commit before its commit record is on disk."},
    {"T3.done", SwitchKind::safety, "The coordinator discards its commit record after the first Done."},
    {"T4.first", SwitchKind::safety,
     "A participant that has not voted answers Abort without aborting, so it can still vote Yes."},
    {"T4.guess", SwitchKind::safety,
     "A participant commits when it finds that all participants are in doubt."},
};
static_assert(std::size(kSwitches) == static_cast<size_t>(Switch::count));

}  // namespace

std::span<const RuleInfo> rules() {
  return kRules;
}
std::span<const SwitchInfo> switches() {
  return kSwitches;
}

}  // namespace paxoscope::two_phase_commit
