#include "model/one_way_messages.h"

#include <algorithm>

#include "model/rpc_name.h"

namespace paxoscope::testing {
namespace {

/// A node answers at once, so its request arrived within this many events, most of which are prints.
constexpr EventIndex kMaxReplyDistance = 2'000;

bool has_result_flag(const BodyFields& fields) {
  return fields.has(FieldRole::granted) || fields.has(FieldRole::success) || fields.has(FieldRole::rejected);
}

/// Returns whether the message names another node than its sender as the leader.
bool names_other_leader(const Message& message, const BodyFields& fields, const Transcript& transcript) {
  const Value* leader = fields.find(FieldRole::leader_id);
  return leader != nullptr && leader->kind == Value::Kind::text &&
         leader->text != transcript.name(message.from);
}

/// Returns whether the message has an AppendEntries' fields, but no entries, as an encoder that omits empty
/// lists writes a heartbeat. A follower's refusal may echo the position, so it must speak as the leader.
bool is_append_without_entries(const BodyFields& fields) {
  const Value* commit = fields.find(FieldRole::leader_commit);
  const Value* leader = fields.find(FieldRole::leader_id);
  return commit != nullptr && fields.has(FieldRole::term) && fields.has(FieldRole::prev_index) &&
         fields.has(FieldRole::prev_term) && !fields.has(FieldRole::last_index) &&
         !fields.has(FieldRole::last_term) &&
         ((leader != nullptr && leader->kind == Value::Kind::text) ||
          fold_name(commit->name).starts_with("leader"));
}

/// Returns the message that `event` delivers in the direction opposite to `reply`, or null.
const Message* delivered_to_sender(const Event& event, const Message& reply, const Transcript& transcript) {
  if (event.type != EventType::delivered || event.server != reply.from) return nullptr;
  const Message& message = transcript.message(event.message);
  return message.from == reply.to ? &message : nullptr;
}

}  // namespace

bool is_relay(const Message& message, const BodyFields& fields, const Transcript& transcript) {
  const RpcName name(message.name);
  if (name.is_one_of({"read", "write", "cas", "readok", "writeok", "casok"}))
    return !fields.has(FieldRole::entries);
  if (message.reply_to != 0 && transcript.message(message.reply_to).raft.relays) return true;
  return name.has({"forward", "fwd", "proxy", "relay", "redirect", "client"}) &&
         !fields.has(FieldRole::entries);
}

RaftType one_way_request_type(const Message& message, RaftType type, const BodyFields& fields,
                              const Transcript& transcript) {
  const RpcName name(message.name);
  if (name.says_result() || has_result_flag(fields)) return RaftType::other;
  if (type == RaftType::vote_request) {
    // A bare "vote" is the reply.
    const bool asks = name.has({"req", "ask", "solicit"}) || fields.has(FieldRole::last_index) ||
                      fields.has(FieldRole::last_term);
    return asks ? type : RaftType::other;
  }
  if (names_other_leader(message, fields, transcript)) return RaftType::other;
  // Before a node has a log, its heartbeat is an AppendEntries with little more than a term.
  const bool bare_heartbeat =
      type == RaftType::other && message.reply_to == 0 && fields.has(FieldRole::term) &&
      !fields.has(FieldRole::result_code) && !fields.has(FieldRole::match_index) &&
      (name.is_one_of({"appendentries", "appendentry", "appendentriesreq", "appendentriesrequest"}) ||
       is_append_without_entries(fields));
  return bare_heartbeat ? RaftType::append : type;
}

const Message* guess_request(const Message& reply, const BodyFields& fields, const Transcript& transcript) {
  const RpcName name(reply.name);
  const bool vote = name.says_vote() || fields.has(FieldRole::granted);
  if (!vote && !has_result_flag(fields) &&
      !(name.says_result() && (name.says_append() || name.says_heartbeat())))
    return nullptr;
  const RaftType wanted = vote                 ? RaftType::vote_request
                          : name.has({"snap"}) ? RaftType::snapshot
                                               : RaftType::append;
  const auto end = std::min(reply.sent, static_cast<EventIndex>(transcript.events.size()));
  for (EventIndex i = end; i-- > end - std::min(end, kMaxReplyDistance);)
    if (const Message* request = delivered_to_sender(transcript.events[i], reply, transcript);
        request != nullptr && request->raft.type == wanted)
      return request;
  return nullptr;
}

const Message* first_vote_request(const Message& vote, int64_t term, const Transcript& transcript) {
  const auto end = std::min(vote.sent, static_cast<EventIndex>(transcript.events.size()));
  for (EventIndex i = 0; i < end; ++i)
    if (const Message* request = delivered_to_sender(transcript.events[i], vote, transcript);
        request != nullptr && request->raft.type == RaftType::vote_request && request->raft.term == term)
      return request;
  return nullptr;
}

}  // namespace paxoscope::testing
