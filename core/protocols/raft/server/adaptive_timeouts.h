// Lengthens the election timeout while replies or disk writes keep arriving late (R17). The paper's is fixed.
#pragma once

#include <variant>
#include <vector>

#include "raft/server/server_state.h"

namespace paxoscope::raft::detail {

template <class Server>
bool adapts_to_slow_disk(const Server& server) {
  return server.backoff.disk_is_slow() && server.rules.has(Switch::R17_backoff) &&
         server.uses(Optimization::adaptive_timeouts);
}

/// Lengthens the timeout if `message` is yet another reply to an election or a quorum check that has timed
/// out.
template <class Server, class T>
void notice_late_reply(Server& server, const Message<T>& message) {
  if (!server.uses(Optimization::adaptive_timeouts)) return;
  const bool is_awaited =
      std::holds_alternative<VoteAnswer>(message.body) ||
      std::holds_alternative<HeartbeatAnswer>(message.body) ||
      (!server.uses(Optimization::heartbeat_message) && std::holds_alternative<AppendAnswer>(message.body));
  ElectionBackoff& backoff = server.backoff;
  if (!is_awaited || !backoff.reply_arrived(message.term)) return;
  const uint32_t previous = backoff.min_timeout();
  const bool lengthens = backoff.replies_are_slow() && server.rules.has(Switch::R17_backoff);
  if (lengthens) backoff.lengthen(server.now);
  server.observer.report(LateReplyReceived{message.from, message.term, backoff.replies_are_slow(), lengthens,
                                           previous, backoff.min_timeout(), backoff.stretch(1)});
}

/// Shortens the timeout again if the leader, which is known to be alive, has lasted long enough.
template <class Server>
void relax_timeout(Server& server) {
  if (server.backoff.relax(server.now))
    server.observer.report(TimeoutHalved{server.backoff.min_timeout(), server.backoff.stretch(1)});
}

/// Returns whether an election would only supersede a vote that a slow disk is still writing.
template <class Server>
bool waits_for_own_vote(const Server& server) {
  return adapts_to_slow_disk(server) && server.log.voted_for() != 0 &&
         !server.log.is_durable(server.log.term_write());
}

/// With a slow disk, the election timeout counts from when the vote is on disk and its messages leave.
template <class Server>
void notice_disk_progress(Server& server) {
  const bool has_written_term =
      server.backoff.disk_reached(server.log.last_durable(), server.log.term_write().number());
  if (has_written_term && adapts_to_slow_disk(server) && server.log.voted_for() != 0 &&
      server.role != Role::leader)
    server.election_timer.restart();
}

/// Drops the messages of earlier terms that still wait for the disk. A server with a slow disk refuses the
/// old candidates instead: they cannot tell silence from a crash, but a late reply makes them wait longer.
template <class Server>
void drop_superseded_messages(Server& server) {
  if (!server.log.is_durable(server.log.term_write()))
    server.backoff.abandon_write(server.log.term_write().number());
  const auto is_superseded = [&](const auto& message) {
    return message.term != 0 && message.term < server.term();
  };
  std::erase_if(server.outbox.waiting, [&](const auto& waiting) {
    return is_superseded(waiting.message) &&
           !(adapts_to_slow_disk(server) && std::holds_alternative<VoteAnswer>(waiting.message.body));
  });
  for (auto& waiting : server.outbox.waiting)
    if (is_superseded(waiting.message)) waiting.message.body = VoteAnswer{false};
}

}  // namespace paxoscope::raft::detail
