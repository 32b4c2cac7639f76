#include "checks/stale_term_check.h"

#include "checks/failure_builder.h"
#include "view/observation.h"

namespace paxoscope::testing::checks {

namespace {

Failure accepted_stale_request(const Moment& now, const Message& reply, const TermProof& proof) {
  const Message& request = now.request_of(reply);
  const int64_t term = *request.raft.term;
  const std::string name = now.name(reply.from);
  const bool vote = request.raft.type == RaftType::vote_request;
  const bool restarted = now.evidence.server(reply.from).restarted_since(proof.event);

  FailureBuilder failure(now.transcript, RaftCheck::stale_term, reply.from);
  failure.verdict(name, vote ? " granted " : " accepted ", now.name(request.from), "'s ", rpc_text(request),
                  " of term ", term, ", although it had reached term ", proof.term,
                  restarted ? " before it restarted." : ".");
  if (restarted) {
    failure.rule(
        "A server's term never decreases, so it persists currentTerm before it replies to any request (Raft "
        "paper, "
        "Figure 2).");
    failure.advice(
        "Persist wherever currentTerm changes, also when a reply or a refused request reveals a higher "
        "term.");
    failure.lesson(lessons::kPersistingVotes);
    failure.same_bug_as("R1.durable");
    failure.restart_steps(now.evidence, reply.from, concat("It must still be in term ", proof.term, "."));
  } else {
    failure.rule(
        "A server refuses every request whose term is below its currentTerm (Raft paper, Figure 2 and "
        "§5.1).");
    failure.advice(
        "Compare the terms first in every handler, and return false at once. Never assign a lower term to "
        "currentTerm, not even from a late reply.");
    failure.lesson(vote ? lessons::kRequestVote : lessons::kElection);
  }
  const Event& sign = now.transcript.events[proof.event];
  std::string how = "It reports that term.";
  if (sign.type == EventType::sent) {
    const Message& message = now.transcript.message(sign.message);
    how = message.reply_to != 0 ? concat("Its reply to ", now.name(message.to), " shows it.")
                                : concat("It sends ", rpc_text(message), " with that term.");
  }
  failure.step(proof.event, concat(name, " is in term ", proof.term), how);
  failure.step(now.arrival(request), concat(name, " receives a request of term ", term),
               concat("It is ", now.name(request.from), "'s ", rpc_text(request), ", sent at ",
                      time_label(now.transcript.events[request.sent].time_us), "."));
  failure.step(now.index, concat(name, vote ? " grants its vote" : " replies with success"),
               "It had to refuse.");
  failure.blame(request);
  failure.remark(RaftField::term, concat("below ", name, "'s term ", proof.term), true);
  return failure.finish();
}

}  // namespace

std::optional<Failure> StaleTermCheck::observe(const Moment& now) {
  const Event& event = now.event;
  if (event.type == EventType::started) {
    terms_[event.server - 1].current = terms_[event.server - 1].persisted;
  } else if (event.type == EventType::state && event.state->term) {
    raise(event.server, {*event.state->term, now.index}, false);
  } else if (event.type == EventType::delivered) {
    add_delivered(now, now.transcript.message(event.message));
  } else if (event.type == EventType::sent) {
    const Message& message = now.transcript.message(event.message);
    if (message.reply_to != 0) return add_reply(now, message);
    if (const auto term = now.evidence.claimed_term()) raise(message.from, {*term, now.index}, true);
  }
  return std::nullopt;
}

void StaleTermCheck::raise(ServerId server, TermProof proof, bool persisted) {
  Terms& terms = terms_[server - 1];
  if (proof.term > terms.current.term) terms.current = proof;
  if (persisted && proof.term > terms.persisted.term) terms.persisted = proof;
}

void StaleTermCheck::add_delivered(const Moment& now, const Message& message) {
  const RaftMessage& raft = message.raft;
  if (!(raft.term > 0)) return;
  const bool vote = now.evidence.vote_kinds().is_binding(message);
  // Only its delivery shows that a vote request is no PreVote.
  if (vote && !now.evidence.server(message.from).restarted_since(message.sent))
    raise(message.from, {*raft.term, message.sent}, false);
  const TermProof& current = terms_[message.to - 1].current;
  if ((vote || (raft.type == RaftType::append && raft.log_index)) && *raft.term < current.term)
    stale_requests_[message.id] = current;
}

std::optional<Failure> StaleTermCheck::add_reply(const Moment& now, const Message& reply) {
  const Message& request = now.request_of(reply);
  if (reply.raft.type == RaftType::other || !request.raft.term) return std::nullopt;
  const bool real = reply.raft.type != RaftType::vote_reply || now.evidence.vote_kinds().is_binding(request);
  const bool accepted = real && reply.raft.accepted == true;
  if (const auto stale = stale_requests_.extract(request.id); stale && accepted)
    return accepted_stale_request(now, reply, stale.mapped());
  if (accepted) raise(reply.from, {*request.raft.term, now.index}, true);
  // A refusal promises nothing, so it is safe to send before the term is on disk. If it has the request's own
  // term, it may only echo it.
  if (real && reply.raft.term > request.raft.term) raise(reply.from, {*reply.raft.term, now.index}, false);
  return std::nullopt;
}

}  // namespace paxoscope::testing::checks
