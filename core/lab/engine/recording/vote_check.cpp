#include "engine/recording/vote_check.h"

#include "base/text.h"
#include "engine/recording/proof.h"

namespace paxoscope::traces {

std::vector<VoteCheck::Vote> VoteCheck::votes_in(const TraceLine& line, const KnownState& state) {
  const ServerId own = line.server;
  if (line.state) {
    const Epoch on_disk = line.state->disk_promised.value_or(Epoch{});
    return {{own, line.state->voted_for, state.promised(), false},
            {own, on_disk.owner, on_disk, true},
            {own, own, state.leads(), true}};
  }
  if (line.claim) {
    // A refusal or an acknowledgement may also wait for its term to be on disk, but it grants no vote.
    if (line.claim->acks != 0 || line.family == MessageFamily::refusal ||
        line.family == MessageFamily::heartbeat)
      return {};
    if (line.kind == LineKind::receive) return {{line.peer, own, line.claim->promises, true}};
    return {{own, line.peer, line.claim->promises, true}};
  }
  const bool requests_vote = line.kind == LineKind::send && line.family == MessageFamily::request &&
                             state.campaigns() && line.epoch.number == state.promised().number;
  if (requests_vote) return {{own, own, state.promised(), false}};
  return {};
}

std::optional<Violation> VoteCheck::add(uint64_t event, const TraceLine& line, const KnownState& state) {
  for (const Vote& vote : votes_in(line, state))
    if (vote.candidate != 0 && vote.term.is_term)
      if (auto violation = add_vote(event, vote)) return violation;
  return {};
}

std::optional<Violation> VoteCheck::add_vote(uint64_t event, const Vote& vote) {
  const std::pair term(vote.term.configuration, vote.term.number);
  Witness first{vote.candidate, event};
  bool is_new = true;
  for (const VotesByTerm* votes : {&binding_[vote.voter], &volatile_[vote.voter]})
    if (const auto found = votes->find(term); found != votes->end()) {
      first = found->second;
      is_new = false;
    }
  votes_ += is_new ? 1 : 0;
  if (first.candidate == vote.candidate) {
    (vote.binding ? binding_ : volatile_)[vote.voter].try_emplace(term, first);
    return {};
  }
  const auto name = [&](ServerId candidate) {
    return candidate == vote.voter ? std::string("itself") : names_.of(candidate);
  };
  return Violation{kOneVote,
                   concat("Server ", names_.of(vote.voter), " voted for ", name(first.candidate), " and for ",
                          name(vote.candidate), " in term ", vote.term.number, "."),
                   proof(first.event, event)};
}

}  // namespace paxoscope::traces
