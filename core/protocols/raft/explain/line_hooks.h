// The explainer's helpers for the lines of pseudo_code.cpp and textbook.cpp.
#pragma once

#include <variant>

#include "raft/messages.h"
#include "raft/state/lease.h"
#include "replica/line_tracer.h"

namespace paxoscope::raft {

/// The ids of the lines that compare a message's term with currentTerm.
struct TermLines {
  const char* stale;
  const char* refuse;
  const char* newer;
  const char* adopt;
};

/// RequestVote and AppendEntries spell out the comparison in their own handlers; the others share one.
template <class T>
TermLines term_lines(const Message<T>& message) {
  switch (message.body.index()) {
    case kBodyIndex<VoteRequest, T>:
      return {"vote.stale", "", "vote.newer", "vote.adopt"};
    case kBodyIndex<AppendEntries<T>, T>:
      return {"append.stale", "append.refuse", "append.newer", "append.adopt"};
    default:
      return {"term.stale", "term.refuse", "term.newer", "term.adopt"};
  }
}

inline const char* entries_noun(size_t count) {
  return count == 1 ? "entry" : "entries";
}

/// Records the first line of the message's handler, with the message's fields. The debugger's Source tool
/// leaves these lines out, and recognizes them by this file's name.
template <class T>
[[gnu::cold]] void trace_arrival(const LineTracer& lines, const Message<T>& message) {
  const Body<T>* body = &message.body;
  const Term term = message.term;
  const LineValue from = line_server(message.from);
  if (const auto* request = std::get_if<VoteRequest>(body))
    return lines.statement("vote.on", "{}, {}\n{}, {}",
                           {term, from, request->last_index, request->last_term});
  if (const auto* request = std::get_if<PreVoteRequest>(body))
    return lines.statement("prevote.on", "{}, {}\n{}, {}",
                           {term, from, request->last_index, request->last_term});
  if (const auto* append = std::get_if<AppendEntries<T>>(body))
    return lines.statement("append.on", "{}, {}\n{}, {} {}, {}",
                           {term, append->previous, append->previous_term, append->entries.size(),
                            entries_noun(append->entries.size()), append->commit});
  if (const auto* forward = std::get_if<Forward<T>>(body))
    return lines.statement("request.forwarded", "{} from {}", {forward->entries.size(), from});
  if (std::holds_alternative<ReadRequest>(*body)) return lines.statement("read.forwarded", "from {}", {from});
  if (const auto* reply = std::get_if<ReadAnswer>(body))
    return lines.statement("read.reply-on", "{}", {reply->index});

  if (const auto* reply = std::get_if<VoteAnswer>(body)) {
    lines.statement("tally.on", "{}, {}", {term, reply->granted});
    lines.statement("tally.from", "v = {}", {from});
  }
  if (const auto* reply = std::get_if<PreVoteAnswer>(body))
    lines.statement("tally.prevote-on", "{}, {}", {term, reply->granted});
  if (const auto* reply = std::get_if<AppendAnswer>(body)) {
    const LogIndex refused = reply->has_hint ? reply->hint : reply->previous;
    lines.statement("ack.on", "{}, {}\n{}, {}",
                    {term, reply->taken, reply->taken ? reply->match : refused, from});
    lines.statement("ack.from", "f = {}", {from});
  }
  if (const auto* beat = std::get_if<Heartbeat>(body))
    lines.statement("heartbeat.on", "{}, {}\n{}, {}",
                    {term, beat->commit, RoundField(beat->round).short_round(), beat->match});
  if (const auto* reply = std::get_if<HeartbeatAnswer>(body))
    lines.statement("beat-reply.on", "{}, {}, {}\n{}",
                    {term, RoundField(reply->round).short_round(), reply->agreed, from});
  if (const auto* install = std::get_if<InstallSnapshot<T>>(body))
    lines.statement("install.on", "{}, {} of {}\n{}, {}",
                    {term, install->part + 1, install->parts, install->index, install->last_term});
  if (const auto* reply = std::get_if<SnapshotAnswer>(body))
    lines.statement("install.reply-on", "{}, {}", {term, reply->next + 1});
  if (std::holds_alternative<TimeoutNow>(*body)) lines.statement("transfer.timeout-now", "{}", {term});
  if (std::holds_alternative<Refused>(*body)) lines.statement("term.refused", "{}", {term});
  lines.statement("term.on", "{}", {term});
}

/// Returns the servers as a value for a hook.
inline LineValue line_value(const Servers& servers) {
  ServerSet set = 0;
  for (const ServerId id : servers) set |= server_bit(id);
  return line_servers(set);
}

}  // namespace paxoscope::raft
