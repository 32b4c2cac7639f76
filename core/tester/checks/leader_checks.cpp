#include "checks/leader_checks.h"

#include "base/quantity.h"
#include "checks/failure_builder.h"
#include "checks/unrecognized_requests.h"

namespace paxoscope::testing::checks {

namespace {

/// What a server's election for one term looked like from outside.
struct Campaign {
  const Message* request = nullptr;     ///< Its first vote request.
  const Message* stale_vote = nullptr;  ///< The last vote for another term that arrived after that request.
  const Message* refusal = nullptr;     ///< The last refusal that arrived.
  EventIndex told_term = kNever;        ///< When another server's message first showed it the term.
};

Campaign find_campaign(const Moment& now, ServerId server, int64_t term) {
  Campaign campaign;
  for (EventIndex i = 0; i < now.index; ++i) {
    const Event& event = now.transcript.events[i];
    if (event.type != EventType::sent && event.type != EventType::delivered) continue;
    const Message& message = now.transcript.message(event.message);
    if (event.type == EventType::sent) {
      if (campaign.request == nullptr && message.from == server &&
          message.raft.type == RaftType::vote_request && message.raft.term == term)
        campaign.request = &message;
      continue;
    }
    if (message.to != server) continue;
    if (campaign.told_term == kNever && message.raft.term == term) campaign.told_term = i;
    if (campaign.request == nullptr || message.raft.type != RaftType::vote_reply) continue;
    const std::optional<int64_t>& asked = now.request_of(message).raft.term;
    if (asked && asked != term && message.raft.accepted == true) campaign.stale_vote = &message;
    if (asked == term && message.raft.accepted == false) campaign.refusal = &message;
  }
  return campaign;
}

constexpr const char* kDeposedSenderAdvice =
    "Typically a former leader's loop goes on sending after the server has stepped down, and reads the new "
    "currentTerm. Check the role and build the request in one critical section.";

void add_campaign_start(const Moment& now, FailureBuilder& failure, const Campaign& campaign, ServerId server,
                        int64_t term) {
  if (campaign.request != nullptr) {
    failure.step(campaign.request->sent, concat(now.name(server), " asks for votes in term ", term),
                 "It votes for itself.");
  } else if (campaign.told_term != kNever) {
    const Message& message = now.transcript.message(now.transcript.events[campaign.told_term].message);
    failure.step(campaign.told_term,
                 concat(now.name(server), " gets a message of term ", term, " from ", now.name(message.from)),
                 "It never asks for votes in this term.");
  }
}

Failure too_few_votes(const Moment& now, int64_t term, ServerSet voters) {
  const ServerId server = now.server();
  const std::string name = now.name(server);
  const uint32_t needed = now.evidence.server_count() / 2 + 1;
  const Campaign campaign = find_campaign(now, server, term);
  FailureBuilder failure(now.transcript, RaftCheck::leader_majority, server);
  failure.rule(
      "A candidate becomes leader only when a majority of the servers have voted for it in that same term "
      "(Raft "
      "paper, §5.2).");
  failure.lesson(lessons::kElection);
  add_campaign_start(now, failure, campaign, server, term);
  if (campaign.stale_vote != nullptr) {
    failure.blame(*campaign.stale_vote);
    failure.remark(RaftField::accepted,
                   concat("a vote for term ", *now.request_of(*campaign.stale_vote).raft.term), true);
  } else if (now.event.type == EventType::sent) {
    failure.blame(now.transcript.message(now.event.message));
    failure.remark(RaftField::term, concat(name, " has not won this term"), true);
  }
  if (campaign.request == nullptr) {
    failure.verdict(name, " acted as leader of term ", term, " without holding an election for that term.");
    failure.advice(concat(kDeposedSenderAdvice,
                          " A late vote can do the same: ignore it unless the server is still a "
                          "candidate in the term of its request."));
    if (const int64_t earlier = term - 1; now.evidence.leads(server, earlier))
      failure.leadership_step(now.evidence.leader_of(earlier)->event, server, earlier);
    failure.leadership_step(now.index, server, term);
    return failure.finish();
  }

  failure.verdict(name, " became leader of term ", term, " with ", quantity(count_of(voters), "vote"),
                  " of the ", needed, " that it needs.");
  failure.advice(
      "Count each server's vote once, start from 1 in every election, and require more than half of all "
      "servers.");
  if (campaign.stale_vote != nullptr) {
    const Message& vote = *campaign.stale_vote;
    const int64_t asked = *now.request_of(vote).raft.term;
    failure.step(vote.sent, concat(now.name(vote.from), " votes for ", name, " in term ", asked),
                 "The reply is delayed.");
    failure.step(now.arrival(vote), concat(name, " receives the vote for term ", asked),
                 concat("It does not count in term ", term, "."));
    failure.advice(
        "A vote from an earlier election arrived late. Before you count a vote, check that the server is "
        "still a "
        "candidate and that currentTerm still equals the term of the request.");
  } else if (campaign.refusal != nullptr) {
    failure.step(now.arrival(*campaign.refusal),
                 concat(name, " receives ", now.name(campaign.refusal->from), "'s refusal"),
                 "This is not a vote.");
  }
  failure.leadership_step(now.index, server, term,
                          concat("It has only the ", count_of(voters) == 1 ? "vote" : "votes", " of ",
                                 names_text(now.transcript, voters), "."));
  return failure.finish();
}

}  // namespace

std::optional<Failure> check_one_leader(const Moment& now) {
  const std::optional<int64_t> term = now.evidence.claimed_term();
  if (!term || now.evidence.leads(now.server(), *term)) return std::nullopt;
  const Leadership& first = *now.evidence.leader_of(*term);
  const ServerId second = now.server();
  const Campaign campaign = find_campaign(now, second, *term);

  FailureBuilder failure(now.transcript, RaftCheck::one_leader, second);
  failure.verdict(now.name(first.server), " and ", now.name(second), " both acted as leader of term ", *term,
                  ".");
  failure.rule("At most one leader can be elected in a term (Raft paper, Figure 3 and §5.2).");
  const std::string unrecognized = unrecognized_votes_advice(now.transcript, second);
  if (!unrecognized.empty())
    failure.advice(
        concat("A server may have voted twice, a candidate may have miscounted its votes, or a former "
               "leader may have kept sending with the new term. ",
               unrecognized));
  else if (campaign.request == nullptr)
    failure.advice(concat(now.name(second), " held no election for this term. ", kDeposedSenderAdvice));
  else
    failure.advice(
        "Either a server voted twice in this term, or a candidate counted a reply that was no vote for "
        "this term. Check where votedFor is reset and persisted, and how votes are counted.");
  failure.lesson(lessons::kVotingTwice);
  failure.leadership_step(first.event, first.server, *term);
  if (unrecognized.empty()) add_campaign_start(now, failure, campaign, second, *term);
  failure.leadership_step(now.index, second, *term);
  if (now.event.type == EventType::sent) {
    failure.blame(now.transcript.message(now.event.message));
    failure.remark(RaftField::term, concat(now.name(first.server), " leads this term"), true);
  }
  return failure.finish();
}

std::optional<Failure> LeaderMajorityCheck::observe(const Moment& now) {
  if (const Message* reply = now.sent(RaftType::vote_reply);
      reply != nullptr && !votes_recognized_ && reply->raft.accepted == true) {
    granted_request_ = reply->reply_to;
    votes_recognized_ = now.evidence.vote_kinds().is_binding(now.request_of(*reply));
  }
  if (now.event.type == EventType::delivered) add_delivered(now, now.transcript.message(now.event.message));

  const std::optional<int64_t> term = now.evidence.claimed_term();
  if (!term || now.evidence.leader_of(*term)->event != now.index) return std::nullopt;
  // This election may be the one that shows which requests are real.
  if (!votes_recognized_ && granted_request_ != 0)
    votes_recognized_ = now.evidence.vote_kinds().is_binding(now.transcript.message(granted_request_));
  if (!votes_recognized_) return std::nullopt;
  const ServerSet voters = voters_[{*term, now.server()}] | server_bit(now.server());
  if (now.evidence.is_majority(voters)) return std::nullopt;
  return too_few_votes(now, *term, voters);
}

void LeaderMajorityCheck::add_delivered(const Moment& now, const Message& message) {
  std::optional<int64_t> term;
  if (message.raft.type == RaftType::vote_reply && message.raft.accepted != false)
    term = now.request_of(message).raft.term;
  else if (message.raft.type == RaftType::other && message.raft.accepted != false)  // It may be a vote.
    term = message.reply_to != 0 ? now.request_of(message).raft.term : message.raft.term;
  if (term) voters_[{*term, message.to}] |= server_bit(message.from);
}

}  // namespace paxoscope::testing::checks
