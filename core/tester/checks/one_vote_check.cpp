#include "checks/one_vote_check.h"

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

namespace {

bool is_certain_vote(const Moment& now, const Vote& vote) {
  if (vote.request == 0) return true;
  if (!now.evidence.vote_kinds().is_binding(now.transcript.message(vote.request))) return false;
  // A candidate need not persist its own vote before it asks for others: a crash ends the candidacy anyway.
  return vote.candidate != now.server() || !now.evidence.server(now.server()).restarted_since(vote.event);
}

/// Whether the voter's first state after its restart still shows the vote.
bool remembered_vote(const Moment& now, int64_t term, const Vote& vote) {
  for (EventIndex i = now.evidence.server(now.server()).started; i < now.index; ++i) {
    const Event& event = now.transcript.events[i];
    if (event.type == EventType::state && event.server == now.server())
      return event.state->term == term && event.state->voted_for == vote.candidate;
  }
  return false;
}

void add_vote_step(const Moment& now, FailureBuilder& failure, int64_t term, const Vote& vote,
                   const std::string& detail) {
  const std::string voter = now.name(now.server());
  if (vote.request == 0)
    failure.leadership_step(vote.event, now.server(), term, "It has voted for itself.");
  else if (vote.candidate == now.server())
    failure.step(vote.event, concat(voter, " asks for votes in term ", term),
                 "A candidate votes for itself.");
  else
    failure.step(vote.event, concat(voter, " votes for ", now.name(vote.candidate), " in term ", term),
                 detail);
}

Failure voted_twice(const Moment& now, int64_t term, const Vote& first, const Vote& second) {
  const ServerId voter = now.server();
  const auto whom = [&](const Vote& vote) {
    return vote.candidate == voter ? "itself" : now.name(vote.candidate);
  };
  const bool restarted = now.evidence.server(voter).restarted_since(first.event);
  const bool forgot = restarted && !remembered_vote(now, term, first);

  FailureBuilder failure(now.transcript, RaftCheck::one_vote, voter);
  // A vote request only implies its sender's own vote, so the verdict says what was seen.
  const auto deed = [&](const Vote& vote) {
    if (vote.candidate != voter) return concat("voted for ", whom(vote));
    return std::string(vote.request != 0 ? "asked for votes" : "acted as leader");
  };
  const char* then = restarted ? " and, after a restart, " : " and then ";
  if (first.candidate != voter && second.candidate != voter)
    failure.verdict(now.name(voter), " voted twice in term ", term, ": for ", whom(first), then, "for ",
                    whom(second), ".");
  else
    failure.verdict(now.name(voter), " ", deed(first), " in term ", term, then, deed(second),
                    " in the same term.");
  if (forgot) {
    failure.rule(
        "A server votes for at most one candidate in a term, so it persists currentTerm and votedFor before "
        "it "
        "replies (Raft paper, Figure 2).");
    failure.advice(
        "Persist after every change to currentTerm or votedFor, before the reply leaves. At startup, restore "
        "both "
        "and do not reset votedFor afterwards.");
    failure.lesson(lessons::kPersistingVotes);
    failure.same_bug_as("R1.durable");

  } else if (second.candidate == voter) {
    failure.rule(
        "A candidate starts a new term and votes for itself, and a server votes only once in a term (Raft "
        "paper, §5.2).");
    failure.advice(
        "Increment currentTerm, vote and build the requests in one critical section. A thread that reads "
        "currentTerm later may find that the server has moved on.");
    failure.lesson(lessons::kElection);
  } else {
    failure.rule(
        "A server votes for at most one candidate in a term, and a candidate votes for itself (Raft paper, "
        "§5.2).");
    failure.advice(
        "Reset votedFor only when currentTerm increases, never when the role changes or a heartbeat arrives. "
        "Test "
        "and set it in one critical section.");
    failure.lesson(lessons::kVotingTwice);
    failure.same_bug_as("R1.once");
  }
  if (restarted)
    failure.restart_steps(now.evidence, voter, concat("It must remember its vote in term ", term, "."));
  add_vote_step(now, failure, term, first, "That is its one vote in this term.");
  add_vote_step(now, failure, term, second, concat("It has already voted for ", whom(first), "."));
  if (second.candidate != voter) {
    const Message& request = now.transcript.message(second.request);
    failure.step(now.arrival(request),
                 concat(now.name(voter), " receives ", now.name(second.candidate), "'s vote request"),
                 concat("It is for term ", term, " too."));
    failure.blame(now.transcript.message(now.event.message));
    failure.remark(RaftField::accepted, concat("its second vote in term ", term), true);
  }
  return failure.finish();
}

}  // namespace

std::optional<Failure> OneVoteCheck::observe(const Moment& now) {
  if (const auto term = now.evidence.claimed_term();
      term && now.evidence.leader_of(*term)->event == now.index)
    return add(now, *term, {now.server(), now.index, 0});
  if (const Message* request = now.sent(RaftType::vote_request); request != nullptr && request->raft.term)
    return add(now, *request->raft.term, {request->from, now.index, request->id});

  const Message* reply = now.sent(RaftType::vote_reply);
  if (reply == nullptr || reply->raft.accepted != true) return std::nullopt;
  const Message& request = now.request_of(*reply);
  // A vote for the server that has already won the term cannot change anything.
  if (!request.raft.term || now.evidence.leads(request.from, *request.raft.term)) return std::nullopt;
  return add(now, *request.raft.term, {request.from, now.index, request.id});
}

std::optional<Failure> OneVoteCheck::add(const Moment& now, int64_t term, const Vote& vote) {
  std::vector<Vote>& votes = votes_[{term, now.server()}];
  // The latest vote comes first, so that a restart is blamed only if no vote has followed it.
  for (auto earlier = votes.rbegin(); earlier != votes.rend(); ++earlier)
    if (earlier->candidate != vote.candidate && is_certain_vote(now, *earlier) && is_certain_vote(now, vote))
      return voted_twice(now, term, *earlier, vote);
  votes.push_back(vote);
  return std::nullopt;
}

}  // namespace paxoscope::testing::checks
