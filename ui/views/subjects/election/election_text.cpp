#include "ui/views/subjects/election/election_text.h"

#include <algorithm>

#include "analysis/subjects/ballot_table.h"
#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

std::string reply_words(const ServerView& server, const Epoch& ballot, bool quorum_connected) {
  return concat("ballot ", ballot_name(server.names, ballot),
                quorum_connected ? ", quorum-connected" : ", not quorum-connected");
}

std::string code(const ServerView& server, const Epoch& ballot) {
  return concat("`", ballot_name(server.names, ballot), "`");
}

/// Returns the highest ballot that the server could elect after its last round, or none.
Epoch highest_candidate(const ElectionView& election) {
  Epoch highest = election.ballot.number > 0 ? election.ballot : Epoch{};
  for (const HeartbeatReplyView& reply : election.last_round)
    if (reply.quorum_connected && reply.ballot.number > 0 && (!highest || reply.ballot > highest))
      highest = reply.ballot;
  return highest;
}

/// Says how the round's replies led to the elected ballot, at a quorum-connected server.
std::string choice_words(const ServerView& server, const ElectionView& election) {
  const Epoch& elected = election.elected;
  const Epoch highest = highest_candidate(election);
  // Without immediate takeover, a ballot is raised one round before it can be elected.
  if (highest == election.ballot && highest > elected)
    return concat("No reply carried ",
                  elected ? "the leader's ballot, " + code(server, elected) : "a candidate",
                  ", so it has raised its own ballot to ", code(server, highest),
                  ". The next round elects the highest ballot.");
  if (!elected) return "There is no candidate for it to elect.";
  if (highest != elected)
    return concat("No reply carried a ballot above ", code(server, elected),
                  ", so it keeps that leader for now.");
  const bool won_by_priority = std::any_of(
      election.last_round.begin(), election.last_round.end(), [&](const HeartbeatReplyView& reply) {
        return reply.ballot.number == elected.number && reply.ballot.priority < elected.priority;
      });
  return concat("It elects ", code(server, elected), ", the highest ballot of a quorum-connected server",
                won_by_priority ? " (its priority breaks the tie)." : ".");
}

std::string hand_over_words(const ServerView& server, const ElectionView& election) {
  switch (election.hand_over) {
    case HandOver::none:
      return {};
    case HandOver::preparing:
      return " In Sequence Paxos, it is collecting promises.";
    case HandOver::leading:
      return concat(" In Sequence Paxos, it is the leader in ballot ", code(server, election.promised), ".");
    case HandOver::awaiting_prepare:
      return " In Sequence Paxos, it is waiting for a Prepare.";
    case HandOver::awaiting_sync:
      return concat(" In Sequence Paxos, it has promised ", code(server, election.promised),
                    " and is waiting for the leader's log.");
    case HandOver::following:
      return concat(" In Sequence Paxos, it follows ", code(server, election.promised), ".");
    case HandOver::preempted:
      return " In Sequence Paxos, it has stepped down, because a follower promised a higher ballot.";
  }
  return {};
}

}  // namespace

std::string election_summary(const ServerView& server) {
  if (lacks_election_report(server)) return "It has not reported its election";
  if (!server.election) return concat(server.role_text, ": it takes no part in the election");
  const ElectionView& election = *server.election;
  std::string words =
      concat("Its replies carry ", reply_words(server, election.ballot, election.quorum_connected), ". ");
  if (election.round > 0) {
    words += concat("In round ", election.round - 1, " it heard from ",
                    election.last_round.empty() ? "nobody" : "");
    for (const HeartbeatReplyView& reply : election.last_round)
      words +=
          concat(&reply == &election.last_round.front() ? "" : "; ", server_name(server.names, reply.from),
                 " with ", reply_words(server, reply.ballot, reply.quorum_connected));
    words += ". ";
  }
  return concat(
      words, "Round ", election.round, " has ", election.open_round.size(), " of ", count_of(election.peers),
      " replies. Elected: ", election.elected ? ballot_name(server.names, election.elected) : "nobody",
      ". Sequence Paxos: ", hand_over_summary(server.names, election), ".");
}

std::string election_explanation(const ServerView& server) {
  const std::string name = concat("Server **", server_name(server.names, server.id), "**");
  if (lacks_election_report(server)) return name + " has not reported its election.";
  if (!server.election)
    return concat(name, server.status == ServerStatus::down ? " is down" : " is not in any configuration",
                  ", so it takes no part in the election.");
  const ElectionView& election = *server.election;
  if (election.round == 0)
    return concat(name,
                  " has sent heartbeat requests to its peers. Each reply carries the sender's own ballot and "
                  "whether the sender is "
                  "quorum-connected. It elects a leader when the round ends.");
  ServerSet heard = 0;
  for (const HeartbeatReplyView& reply : election.last_round) heard |= server_bit(reply.from);
  const std::string count =
      concat(name, " heard from ", heard == 0 ? "nobody" : name_list(server.names, heard), " in round ",
             election.round - 1, ". Counting itself, that makes ", count_of(heard) + 1, ", and a quorum is ",
             election.quorum);
  if (!election.quorum_connected)
    return concat(count, ", so it is not quorum-connected: it can neither elect a leader nor be elected.",
                  hand_over_words(server, election));
  return concat(count, ", so it is quorum-connected. ", choice_words(server, election),
                hand_over_words(server, election));
}

}  // namespace paxoscope::ui
