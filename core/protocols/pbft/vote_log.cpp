#include "pbft/vote_log.h"

#include <algorithm>

namespace paxoscope::pbft {
namespace {

/// Forged votes are a source of their own, so that they cannot displace the votes of the server they name.
bool has_same_source(const LoggedVote& a, const LoggedVote& b) {
  return a.vote.signature.signer() == b.vote.signature.signer() && a.phase == b.phase && a.defect == b.defect;
}

bool is_same_vote(const LoggedVote& a, const LoggedVote& b) {
  return has_same_source(a, b) && a.vote.view == b.vote.view && a.vote.request == b.vote.request;
}

}  // namespace

size_t VoteLog::position_of(LogIndex index) const {
  const auto is_earlier = [&](const IndexVotes& other) { return other.index < index; };
  return static_cast<size_t>(std::partition_point(indexes_.begin(), indexes_.end(), is_earlier) -
                             indexes_.begin());
}

std::span<const LoggedVote> VoteLog::at(LogIndex index) const {
  const size_t position = position_of(index);
  if (position == indexes_.size() || indexes_[position].index != index) return {};
  return indexes_[position].votes;
}

bool VoteLog::contains(const LoggedVote& vote) const {
  const std::span<const LoggedVote> votes = at(vote.vote.index);
  return std::any_of(votes.begin(), votes.end(),
                     [&](const LoggedVote& other) { return is_same_vote(vote, other); });
}

void VoteLog::add(const LoggedVote& vote, const PrePrepare* accepted) {
  const LogIndex index = vote.vote.index;
  auto bucket = indexes_.begin() + static_cast<std::ptrdiff_t>(position_of(index));
  if (bucket == indexes_.end() || bucket->index != index) {
    bucket = indexes_.insert(bucket, IndexVotes{index});
    bucket->votes.reserve(8);
  }
  std::vector<LoggedVote>& votes = bucket->votes;
  size_t from_source = 0;
  for (LoggedVote& other : votes) {
    if (!has_same_source(vote, other)) continue;
    ++from_source;
    if (!is_same_vote(vote, other)) continue;
    if (other.copies < kMaxServers) ++other.copies;
    return;
  }
  if (from_source >= kMaxVotesPerSigner)
    votes.erase(std::find_if(votes.begin(), votes.end(), [&](const LoggedVote& other) {
      return has_same_source(vote, other) && (accepted == nullptr || !other.is_for(*accepted));
    }));
  votes.push_back(vote);
}

uint32_t VoteLog::tally(Phase phase, const PrePrepare& proposal, bool any_request,
                        std::vector<Signature>* signatures) const {
  uint32_t count = 0;
  ServerSet signers = 0;
  for (const LoggedVote& logged : at(proposal.index)) {
    const Signature& signature = logged.vote.signature;
    if (logged.phase != phase || logged.defect != VoteDefect::none || logged.vote.view != proposal.view ||
        paxoscope::contains(signers, signature.signer()) || !(any_request || logged.is_for(proposal)))
      continue;
    signers |= server_bit(signature.signer());
    count += logged.copies;
    for (uint8_t copy = 0; signatures != nullptr && copy < logged.copies; ++copy)
      insert_by_signer(*signatures, signature);
  }
  return count;
}

void VoteLog::drop_through(LogIndex index) {
  std::erase_if(indexes_, [&](const IndexVotes& bucket) { return bucket.index <= index; });
}

void VoteLog::drop_views_below(View view) {
  for (IndexVotes& bucket : indexes_)
    std::erase_if(bucket.votes, [&](const LoggedVote& logged) { return logged.vote.view < view; });
  std::erase_if(indexes_, [](const IndexVotes& bucket) { return bucket.votes.empty(); });
}

void VoteLog::add_to(Hasher& hasher) const {
  // Only the order among one source's votes affects the server. Leaving out the rest of the order lets the
  // model checker see fewer different states.
  uint64_t sum = 0;
  for (const IndexVotes& bucket : indexes_)
    for (auto logged = bucket.votes.begin(); logged != bucket.votes.end(); ++logged) {
      const auto earlier = std::count_if(bucket.votes.begin(), logged, [&](const LoggedVote& other) {
        return has_same_source(*logged, other);
      });
      sum += hash_of(logged->vote.signature, logged->defect, logged->copies, earlier);
    }
  hasher.add(sum);
}

}  // namespace paxoscope::pbft
