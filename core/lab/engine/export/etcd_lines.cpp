#include "engine/export/etcd_lines.h"

#include <algorithm>
#include <string_view>

#include "base/text.h"
#include "trace/json_members.h"

namespace paxoscope::etcd {

namespace {

Json ids(const raft::Servers& servers) {
  Json list = Json::array();
  for (ServerId id : servers) list.push_back(concat(id));
  return list;
}

const char* role_name(raft::Role role) {
  switch (role) {
    case raft::Role::leader: return "StateLeader";
    case raft::Role::candidate: return "StateCandidate";
    default: return "StateFollower";
  }
}

/// With terms and indexes as in the lines.
TracedMessage raised(TracedMessage m) {
  const std::string_view type = m.type;
  const bool heartbeat = type == "MsgHeartbeat";
  const bool places = type == "MsgVote" || type == "MsgAppResp" || (type == "MsgApp" && !m.founds);
  ++m.term;
  if (places) ++m.index;
  if (places && (type != "MsgAppResp" || m.reject)) ++m.log_term;
  if (m.founds || type == "MsgSnap") ++m.entries;
  if (type == "MsgApp" || (heartbeat && !m.unheard)) ++m.commit;
  if (m.reject && type == "MsgAppResp") ++m.reject_hint;
  return m;
}

std::string message_json(const TracedMessage& own) {
  const TracedMessage m = raised(own);
  traces::JsonMembers out;
  out.string("type", m.type);
  out.number("term", m.term);
  out.string("from", concat(m.from));
  out.string("to", concat(m.to));
  out.number("entries", m.entries);
  out.number("logTerm", m.log_term);
  out.number("index", m.index);
  out.number("commit", m.commit);
  out.string("vote", "0");
  out.flag("reject", m.reject);
  out.number("rejectHint", m.reject_hint);
  return out.take_object();
}

}  // namespace

std::optional<TracedMessage> traced(const RaftMessage& message, const char** left_out) {
  using namespace raft;
  TracedMessage m;
  m.term = message.term;
  m.from = message.from;
  m.to = message.to;
  const auto named = [&](const char* about, const char* type) {
    m.about = about;
    m.type = type;
  };
  if (const auto* append = std::get_if<AppendEntries<Command>>(&message.body)) {
    named("AppendEntriesRequest", "MsgApp");
    m.entries = append->entries.size();
    m.index = append->previous;
    m.log_term = append->previous_term;
    m.commit = std::min(append->commit, m.index + m.entries);  // no receiver takes more from it (R6)
  } else if (const auto* answer = std::get_if<AppendAnswer>(&message.body)) {
    named("AppendEntriesResponse", "MsgAppResp");
    m.reject = !answer->taken;
    m.index = answer->taken ? answer->match : answer->previous;
    m.reject_hint = answer->hint;
    m.log_term = answer->hint_term;
  } else if (std::holds_alternative<Refused>(message.body)) {
    named("AppendEntriesResponse", "MsgAppResp");
    m.reject = true;
  } else if (const auto* heartbeat = std::get_if<Heartbeat>(&message.body)) {
    named("AppendEntriesRequest", "MsgHeartbeat");
    m.commit = heartbeat->commit;
  } else if (std::holds_alternative<HeartbeatAnswer>(message.body)) {
    named("AppendEntriesResponse", "MsgHeartbeatResp");
  } else if (const auto* request = std::get_if<VoteRequest>(&message.body)) {
    return vote_request(m.from, m.to, m.term, request->last_index, request->last_term);
  } else if (const auto* vote = std::get_if<VoteAnswer>(&message.body)) {
    named("RequestVoteResponse", "MsgVoteResp");
    m.reject = !vote->granted;
  } else if (const auto* part = std::get_if<InstallSnapshot<Command>>(&message.body)) {
    *left_out = "part of a snapshot";
    if (part->part + 1 < part->parts) return {};
    named("AppendEntriesRequest", "MsgSnap");
    m.entries = part->index;
  } else {
    *left_out = std::holds_alternative<TimeoutNow>(message.body)      ? "MsgTimeoutNow"
                : std::holds_alternative<PreVoteAnswer>(message.body) ? "MsgPreVoteResp"
                                                                      : "another message";
    return {};
  }
  return m;
}

TracedMessage vote_request(ServerId from, ServerId to, raft::Term term, LogIndex last_index, raft::Term last_term) {
  TracedMessage m{"RequestVoteRequest", "MsgVote", term, from, to};
  m.index = last_index;
  m.log_term = last_term;
  return m;
}

TracedMessage own_vote(ServerId server, raft::Term term) {
  return {"RequestVoteResponse", "MsgVoteResp", term, server, server};
}

TracedMessage own_ack(ServerId server, raft::Term term, LogIndex log) {
  TracedMessage m{"AppendEntriesResponse", "MsgAppResp", term, server, server};
  m.index = log;
  return m;
}

/// The counter is the first text that differs, so that a sort by text keeps the order: the published script sorts.
void Lines::write(const std::string& name, ServerId server, const TracedState& state, const TracedMessage* message,
                  const Json& prop) {
  const uint64_t first = state.founded ? 1 : 0;
  const uint64_t term = state.term == 0 ? first : uint64_t{state.term} + 1;
  std::string number = std::to_string(++number_);
  number.insert(0, number.size() < 9 ? 9 - number.size() : 0, '0');
  traces::JsonMembers hard_state, event, line;
  hard_state.number("term", term);
  hard_state.string("vote", concat(state.vote));
  hard_state.number("commit", state.commit + first);
  event.string("name", name);
  event.string("nid", concat(server));
  event.json("state", hard_state.take_object());
  event.string("role", role_name(state.role));
  event.number("log", state.log + first);
  event.json("conf", concat("[", json_line(ids(state.voters)), ",", json_line(ids(state.outgoing)), "]"));
  if (message != nullptr) event.json("msg", message_json(*message));
  if (!prop.is_null()) event.json("prop", json_line(prop));
  line.string("tag", "trace");
  line.string("line", number);
  line.number("time_us", time_us_);
  line.json("event", event.take_object());
  out_ << line.take_object() << '\n';
}

Json change_prop(const raft::Membership& from, const raft::Membership& to) {
  Json change;
  const auto add = [&](ServerId id, const char* action) { change["changes"].push_back(Json{{"nid", concat(id)}, {"action", action}}); };
  for (ServerId id : to.voters)
    if (!from.voters.contains(id)) add(id, "AddNewServer");
  for (ServerId id : to.learners)
    if (!from.has(id)) add(id, "AddLearner");
  for (ServerId id : from.everybody())
    if (from.joint() ? !to.has(id) && !from.outgoing.contains(id) : !to.voters.contains(id) && !to.listens(id))
      add(id, "RemoveServer");
  change["newconf"] = ids(to.voters);
  if (to.joint()) change["outgoing"] = ids(to.outgoing);
  return {{"cc", change}};
}

Json applied_prop(const raft::Servers& voters) { return {{"cc", {{"newconf", ids(voters)}}}}; }

}  // namespace paxoscope::etcd
