// diagnose_elections() of stall_scene.h.
#include <algorithm>
#include <utility>

#include "checks/stall_scene.h"
#include "checks/unrecognized_requests.h"

namespace paxoscope::testing::checks {

namespace {

/// With this many terms that had a leader in half of the calm period, no leader counts as stable.
constexpr size_t kUnstableLeaderCount = 3;

struct ElectionTally {
  const Message* request = nullptr;  ///< The first one.
  const Message* last_vote = nullptr;
  const Message* last_refusal = nullptr;
  ServerSet voters = 0;
};

void add_tally_steps(const StallScene& scene, FailureBuilder& failure, const ElectionTally& tally) {
  const Message& request = *tally.request;
  const std::string candidate = scene.name(request.from);
  failure.step(
      request.sent, concat(candidate, " asks for votes in term ", *request.raft.term),
      request.raft.log_index && request.raft.log_term
          ? concat("Its log ends at index ", *request.raft.log_index, " (term ", *request.raft.log_term, ").")
          : "");
  if (const Message* refusal = tally.last_refusal) {
    failure.step(refusal->sent, concat(scene.name(refusal->from), " refuses ", candidate, " its vote"));
    failure.blame(scene.transcript.message(refusal->likely_request()));
  }
  if (const Message* vote = tally.last_vote)
    failure.step(scene.evidence.message(vote->id).delivered,
                 concat(candidate, " receives ", scene.name(vote->from), "'s vote"),
                 concat("It has the votes of ", names_text(scene.transcript, tally.voters), "."));
}

Failure nobody_campaigns(const StallScene& scene) {
  const bool silent =
      scene.transcript.messages.empty() || scene.transcript.messages.back().sent < scene.settled;
  FailureBuilder failure = scene.begin(
      0, silent ? "there is no leader, and no server starts an election" : "no server becomes leader");
  const std::string unrecognized = silent ? "" : unrecognized_votes_advice(scene.transcript, 0);
  failure.advice(!unrecognized.empty() ? unrecognized
                                       : "Every follower and candidate needs an election timer that keeps "
                                         "running, also after the server has "
                                         "stepped down or lost an election.");
  failure.lesson(lessons::kElection);
  for (const EventIndex state : scene.states) {
    if (state == kNever) continue;
    const Event& event = scene.transcript.events[state];
    if (event.state->term)
      failure.step(state, concat(scene.name(event.server), " is in term ", *event.state->term),
                   state < scene.settled ? "Its state never changes again." : "");
  }
  return failure.finish();
}

Failure nobody_is_elected(const StallScene& scene) {
  std::map<std::pair<int64_t, ServerId>, ElectionTally> tallies;
  const std::vector<const Message*> requests = scene.requests(RaftType::vote_request);
  for (auto position = requests.begin(); position != requests.end(); ++position) {
    const Message* request = *position;
    if (!request->raft.term) continue;
    ElectionTally& tally = tallies[{*request->raft.term, request->from}];
    if (tally.request == nullptr) tally = {.request = request, .voters = server_bit(request->from)};
    const Message* reply = scene.reply_to(*request);
    if (reply == nullptr) continue;
    // A reply no longer counts once the candidate has begun its next election.
    const auto next = std::find_if(position, requests.end(), [request](const Message* later) {
      return later->from == request->from && later->raft.term > request->raft.term;
    });
    if (scene.evidence.message(reply->id).delivered >= (next != requests.end() ? (*next)->sent : kNever))
      continue;
    if (reply->raft.accepted == false) tally.last_refusal = reply;
    if (reply->raft.accepted != true) continue;
    tally.last_vote = reply;
    tally.voters |= server_bit(reply->from);
  }
  if (tallies.empty()) return nobody_campaigns(scene);

  const ElectionTally* best = &tallies.begin()->second;
  size_t contested = 0;
  for (const auto& entry : tallies) {
    if (count_of(entry.second.voters) > count_of(best->voters)) best = &entry.second;
    const auto first_of_term = tallies.lower_bound({entry.first.first, 0});
    if (first_of_term->first != entry.first) ++contested;
  }
  const ServerId candidate = best->request->from;
  if (scene.evidence.is_majority(best->voters)) {
    FailureBuilder failure = scene.begin(
        candidate,
        concat(scene.name(candidate), " receives a majority of the votes, but does not become leader"));
    failure.advice(
        "Count the candidate's own vote, and become leader as soon as more than half of the servers have "
        "voted. Do not "
        "wait for the remaining replies.");
    failure.lesson(lessons::kElection);
    add_tally_steps(scene, failure, *best);
    return failure.finish();
  }
  const bool split = 2 * contested >= tallies.size() && contested > 1;
  FailureBuilder failure =
      scene.begin(0, split ? "the servers keep starting elections at once, and split the vote"
                           : "no candidate receives a majority of the votes");
  failure.advice(
      split ? "Draw a new random election timeout for every election, from a range that is much wider than a "
              "round trip."
            : "Reset votedFor whenever currentTerm increases, and check the up-to-date test. Restart the "
              "election timer only when you grant a vote, start an election or hear from the leader, or else "
              "outdated candidates keep the others from standing.");
  failure.lesson(split ? lessons::kSplitVote : lessons::kRequestVote);
  add_tally_steps(scene, failure, *best);
  return failure.finish();
}

Failure leaders_keep_changing(const StallScene& scene) {
  FailureBuilder failure = scene.begin(0, concat("leaders keep changing, through ", scene.leaders.size(),
                                                 " terms in the last ", span_text(scene.waited_us / 2)));
  failure.advice(
      "Send heartbeats at once after winning, and several times per election timeout. A follower restarts "
      "its timer on "
      "every AppendEntries from the current leader, even one that it refuses.");
  failure.lesson(lessons::kTiming);
  const auto last = std::prev(scene.leaders.end());
  const auto previous = std::prev(last);
  failure.leadership_step(previous->second.event, previous->second.server, previous->first);
  for (const Message* request : scene.requests(RaftType::vote_request)) {
    if (!(request->raft.term > previous->first)) continue;
    std::string detail = concat("It has not heard from the leader of term ", previous->first, ".");
    for (const Message* append : scene.requests(RaftType::append, previous->second.server, request->from))
      if (const EventIndex heard = scene.evidence.message(append->id).delivered;
          heard < request->sent && append->raft.term == previous->first)
        detail = concat("It heard from the leader ",
                        span_text(scene.transcript.events[request->sent].time_us -
                                  scene.transcript.events[heard].time_us),
                        " ago.");
    failure.step(request->sent,
                 concat(scene.name(request->from), " starts an election for term ", *request->raft.term),
                 detail);
    break;
  }
  failure.leadership_step(last->second.event, last->second.server, last->first);
  return failure.finish();
}

/// Explains why a server does not share the stable leader's term, if there is such a server.
std::optional<Failure> terms_differ(const StallScene& scene) {
  const int64_t term = scene.leaders.rbegin()->first;
  const Leadership& leader = scene.leaders.rbegin()->second;
  for (const EventIndex state : scene.states) {
    if (state == kNever) continue;
    const Event& event = scene.transcript.events[state];
    const int64_t own = event.state->term.value_or(term);
    // In a term that has only just begun, the others may not have heard of it yet.
    if (own == term || (scene.leaders.size() > 1 && event.state->leads != true)) continue;
    const std::string name = scene.name(event.server);
    FailureBuilder failure = scene.begin(
        own < term ? event.server : leader.server,
        concat(scene.name(leader.server), " leads term ", term, ", but ", name, " is in term ", own));
    failure.advice(
        "Whenever a request or a reply has a higher term, adopt it and become a follower. Put currentTerm in "
        "every "
        "reply, and send heartbeats to every server.");
    failure.lesson(lessons::kElection);
    failure.leadership_step(leader.event, leader.server, term);
    failure.step(state, concat(name, " is in term ", own));
    return failure.finish();
  }
  return std::nullopt;
}

}  // namespace

std::optional<Failure> diagnose_elections(const StallScene& scene) {
  if (scene.leaders.empty()) return nobody_is_elected(scene);
  if (scene.leaders.size() >= kUnstableLeaderCount) return leaders_keep_changing(scene);
  if (std::optional<Failure> failure = terms_differ(scene)) return failure;

  const int64_t term = scene.leaders.rbegin()->first;
  const Leadership& leader = scene.leaders.rbegin()->second;
  const EventIndex state = scene.states[leader.server - 1];
  const bool denies = state != kNever && scene.transcript.events[state].state->leads == false &&
                      scene.transcript.events[state].state->term == term;
  if (!denies && !scene.elections_only) return std::nullopt;
  FailureBuilder failure = scene.begin(
      leader.server,
      denies ? concat(scene.name(leader.server), " acts as leader, but does not report that it is") : "");
  failure.advice(
      "Check that every server reports its current term, and that exactly the leader reports that it leads.");
  failure.lesson(lessons::kElection);
  failure.leadership_step(leader.event, leader.server, term);
  return failure.finish();
}

}  // namespace paxoscope::testing::checks
