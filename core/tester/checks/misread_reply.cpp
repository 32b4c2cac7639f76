#include "checks/misread_reply.h"

#include <algorithm>
#include <vector>

namespace paxoscope::testing::checks {

namespace {

struct ArrivedReply {
  const Message* message = nullptr;
  EventIndex event = 0;
  TimeUs time_us = 0;

  [[nodiscard]] bool refuses() const { return message->raft.accepted == false; }
};

/// What a leader has heard since its election.
struct LeaderInput {
  std::vector<ArrivedReply> replies = {};  ///< To anything but vote requests, in the order of arrival.
  TimeUs uncommitted_us = 0;               ///< When its leaderCommit last showed the entry as uncommitted.
};

LeaderInput read_leader_input(const Moment& now, EventIndex elected, const EarlyCommit& commit) {
  LeaderInput input;
  for (EventIndex i = std::max(elected, now.evidence.server(now.server()).started); i < now.index; ++i) {
    const Event& event = now.transcript.events[i];
    if (event.type != EventType::delivered && event.type != EventType::sent) continue;
    const Message& message = now.transcript.message(event.message);
    const RaftMessage& raft = message.raft;
    if (event.type == EventType::sent) {
      if (message.from == now.server() && raft.leader_commit && raft.leader_commit < commit.index)
        input.uncommitted_us = event.time_us;
    } else if (message.to == now.server() && message.likely_request() != 0 &&
               message.likely_type() != RaftType::vote_reply) {
      input.replies.push_back({&message, i, event.time_us});
    }
  }
  return input;
}

/// Returns the replies of which one has advanced the leader's commit index.
std::vector<ArrivedReply> possible_triggers(const Moment& now, const LeaderInput& input,
                                            const EarlyCommit& commit) {
  const CommandFacts& facts = now.evidence.commands().facts(commit.command);
  const EventIndex created = std::min(facts.proposed, now.evidence.operation(commit.command).invoked);
  std::vector<ArrivedReply> replies = input.replies;
  std::erase_if(replies,
                [&](const ArrivedReply& reply) { return created != kNever && reply.event < created; });
  // Few leaders count a refusal, so one is suspected only if no other reply can have been miscounted.
  if (std::ranges::any_of(replies, [&](const ArrivedReply& reply) {
        return !reply.refuses() && !contains(commit.holders, reply.message->from);
      }))
    std::erase_if(replies, [](const ArrivedReply& reply) { return reply.refuses(); });
  const bool at_once = !replies.empty() && replies.back().time_us == now.event.time_us;
  const TimeUs since_us = at_once ? now.event.time_us : input.uncommitted_us;
  std::erase_if(replies, [&](const ArrivedReply& reply) { return reply.time_us < since_us; });
  return replies;
}

void add_exchange_steps(const Moment& now, FailureBuilder& failure, const ArrivedReply& reply,
                        const EarlyCommit& commit) {
  const Message& request = now.request_of(*reply.message);
  const std::string leader = now.name(request.from), follower = now.name(request.to);
  const bool old_term = request.raft.term && request.raft.term < now.evidence.server(now.server()).led_term;
  const bool carries = std::ranges::count(request.raft.commands, commit.command) != 0;
  const char* relation = request.raft.type == RaftType::snapshot ? "The snapshot does not include "
                         : carries                               ? "The request carries "
                                                                 : "The request does not carry ";
  failure.step(
      request.sent, concat(leader, " sends ", payload_text(request), " to ", follower),
      old_term ? concat("This is in term ", *request.raft.term, ".") : concat(relation, commit.name, "."));
  failure.step(reply.event,
               concat(leader, " receives ", follower, reply.refuses() ? "'s refusal" : "'s reply"),
               old_term ? "It answers a request of an earlier term."
                        : concat("It does not acknowledge ", commit.name, "."));
}

}  // namespace

const Message* add_misread_reply(const Moment& now, FailureBuilder& failure, const EarlyCommit& commit) {
  const int64_t term = now.evidence.server(now.server()).led_term;
  if (term == 0) return nullptr;
  const EventIndex elected = now.evidence.leader_of(term)->event;
  const LeaderInput input = read_leader_input(now, elected, commit);
  if (input.replies.empty() && elected != now.index)
    failure.leadership_step(elected, now.server(), term, "No follower replies to it after this.");

  const std::vector<ArrivedReply> triggers = possible_triggers(now, input, commit);
  if (triggers.empty()) return nullptr;
  const ArrivedReply& last = triggers.back();
  const auto is_like_last = [&](const ArrivedReply& reply) {
    const Message& message = *reply.message;
    // Only a recognized reply is certain to have a request.
    return message.raft.type != RaftType::other && message.raft.type == last.message->raft.type &&
           !contains(commit.holders, message.from) &&
           now.request_of(message).raft.term == now.request_of(*last.message).raft.term;
  };
  if (!std::ranges::all_of(triggers, is_like_last)) return nullptr;
  add_exchange_steps(now, failure, last, commit);
  return &now.request_of(*last.message);
}

}  // namespace paxoscope::testing::checks
