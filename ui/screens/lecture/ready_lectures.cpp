#include "ui/screens/lecture/ready_lectures.h"

#include <string>
#include <string_view>

#include "base/words.h"
#include "ui/screens/lecture/lecture_parts.h"

namespace paxoscope::ui {
namespace {

constexpr const char* kSequencePaxosParts[] = {
    "Sequence Paxos\nHow can servers agree on a growing log, and not just on one value?",
    "omni-sequence-paxos",
    "omni-ballots",
    "Ballot leader election\nWho leads next, and how does the new leader learn what may have been decided?",
    "omni-election",
    "omni-silence",
    "Reconfiguration\nHow can a cluster replace its servers without ever having two logs?",
    "members-replace",
    "omni-migration",
    "compare-three-to-five",
    ("What to remember\nA leader first adopts the most recent log of a majority. Election needs only links "
     "to "
     "a majority. A decided stop-sign ends one configuration before the next begins.")};

constexpr const char* kRaftParts[] = {
    "Raft\nHow can several servers keep the same log while some of them crash?",
    "raft-one-entry",
    "Electing a leader\nWhat happens when the leader falls silent, and who may replace it?",
    "raft-leader-gone",
    "raft-two-candidates",
    "raft-five-logs",
    "Repairing the logs\nWhich entries may a new leader overwrite, and when may it call one committed?",
    "raft-log-repair",
    "raft-figure-8",
    ("What to remember\nA term has at most one leader. Only a server with an up-to-date log can win. A "
     "leader "
     "counts replicas only for entries of its own term.")};

constexpr const char* kConnectivityParts[] = {
    "Partial connectivity\nEvery server runs, but some links are down. Can the cluster still decide?",
    "omni-links-fail",
    "omni-behind",
    "omni-chain",
    "Raft's remedies\nWhich of these faults do PreVote and CheckQuorum cure?",
    "raft-return",
    "raft-one-way",
    "In production\nThese faults are not just textbook cases.",
    "cloudflare-outage",
    "compare-calm-takeover",
    ("What to remember\nA leader can be running and still not reach a majority. Progress needs one "
     "quorum-connected server, and an election that lets it win and keeps it in place.")};

constexpr ReadyLecture kReadyLectures[] = {
    {"Sequence Paxos, elections and reconfiguration", false, kSequencePaxosParts},
    {"Raft", true, kRaftParts},
    {"Partial connectivity across protocols", false, kConnectivityParts}};

}  // namespace

std::span<const ReadyLecture> ready_lectures() {
  return kReadyLectures;
}

Lecture lecture_of(const ReadyLecture& ready) {
  Lecture lecture{.title = ready.title, .shows_futures = ready.shows_futures};
  for (std::string_view part : ready.parts) {
    const BuiltinScenario* builtin = find_builtin(part);
    const std::string_view title = take_until(part, '\n');
    lecture.parts.push_back(builtin != nullptr
                                ? builtin_part(*builtin)
                                : LecturePart{.title = std::string(title), .remark = std::string(part)});
  }
  return lecture;
}

}  // namespace paxoscope::ui
