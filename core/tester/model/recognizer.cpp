#include "model/recognizer.h"

#include <algorithm>
#include <utility>

#include "model/one_way_messages.h"
#include "model/rpc_name.h"

namespace paxoscope::testing {

namespace {

bool is_marked_as_pre_vote(const Message& message, const RpcName& name, const BodyFields& fields) {
  if (name.says_pre_vote()) return true;
  if (fields.has(FieldRole::pre_vote) && fields.number(FieldRole::pre_vote) != 0) return true;
  return std::any_of(message.body.items.begin(), message.body.items.end(), [](const Value& field) {
    return field.kind == Value::Kind::text && RpcName(field.text).says_pre_vote();
  });
}

/// The fields decide. The name only settles what they leave open, as when all RPCs share one struct.
RaftType request_type(const Message& message, const RpcName& name, const BodyFields& fields) {
  // Some programs answer with an RPC of their own, which may echo the request's fields.
  if (name.says_reply() || fields.has(FieldRole::granted) || fields.has(FieldRole::success) ||
      fields.has(FieldRole::rejected))
    return RaftType::other;
  const bool prev = fields.has(FieldRole::prev_index);
  const bool last = fields.has(FieldRole::last_index) || fields.has(FieldRole::last_term);
  const bool entries = fields.has(FieldRole::entries);
  const bool snapshot = message.snapshot_index != 0 || fields.has(FieldRole::snapshot_index);
  if (name.says_vote()) return fields.has(FieldRole::term) ? RaftType::vote_request : RaftType::other;
  if (name.has({"snap"}) && (snapshot || last)) return RaftType::snapshot;
  if (name.says_append() && (prev || entries)) return RaftType::append;
  if (name.says_heartbeat()) {
    const bool from_leader = prev || fields.has(FieldRole::leader_id) || fields.has(FieldRole::leader_commit);
    return from_leader ? RaftType::append : RaftType::other;
  }
  if (prev) return entries && !last ? RaftType::append : RaftType::other;
  if (snapshot)
    return message.snapshot_index != 0 || fields.has(FieldRole::snapshot_term) ? RaftType::snapshot
                                                                               : RaftType::other;
  const bool only_last = fields.has(FieldRole::last_index) && fields.has(FieldRole::last_term) && !entries &&
                         !fields.has(FieldRole::leader_id) && !fields.has(FieldRole::leader_commit);
  return only_last ? RaftType::vote_request : RaftType::other;
}

RaftType reply_type(RaftType request) {
  if (request == RaftType::vote_request) return RaftType::vote_reply;
  if (request == RaftType::append) return RaftType::append_reply;
  return request == RaftType::snapshot ? RaftType::snapshot_reply : RaftType::other;
}

void note_position(RaftMessage& raft, RaftField field, const BodyFields& fields, FieldRole role) {
  raft.positions[static_cast<size_t>(field)] = fields.position(role);
}

std::optional<int64_t> take_number(RaftMessage& raft, RaftField field, const BodyFields& fields,
                                   FieldRole role) {
  note_position(raft, field, fields, role);
  return fields.number(role);
}

/// Returns what a code in words says: "OK" or "ErrOldTerm". An empty text may be a mere default value.
std::optional<bool> read_text_code(const std::string& text) {
  const std::string code = fold_name(text);
  for (std::string_view good : {"ok", "success", "granted", "accepted", "matched"})
    if (code == good) return true;
  if (RpcName(code).has({"reject", "refuse", "denied", "fail", "mismatch", "conflict", "stale"}))
    return false;
  return std::nullopt;
}

}  // namespace

Result<void> Recognizer::add_name(std::string_view assignment) {
  return names_.add(assignment);
}

void Recognizer::recognize(Message& message, const Transcript& transcript) {
  message.raft = {};
  collect_commands(message.body, message.raft.commands);
  const BodyFields fields(message.body, names_);
  if (transcript.front_end.one_way) {
    recognize_one_way(message, fields, transcript);
  } else if (message.reply_to == 0) {
    if (const RpcName name(message.name); !is_marked_as_pre_vote(message, name, fields))
      read_request(message, request_type(message, name, fields), fields, false);
  } else if (message.reply_to <= transcript.messages.size()) {
    recognize_reply(message, transcript.message(message.reply_to), fields);
  }
  senders_ |= server_bit(message.from);
  highest_term_ = std::max(highest_term_, message.raft.term.value_or(0));
  snapshot_seen_ |= message.snapshot_index != 0 || message.raft.type == RaftType::snapshot;
}

void Recognizer::recognize_one_way(Message& message, const BodyFields& fields, const Transcript& transcript) {
  const RpcName name(message.name);
  RaftMessage& raft = message.raft;
  if (is_relay(message, fields, transcript)) {
    raft = {.relays = true};
    return;
  }
  if (is_marked_as_pre_vote(message, name, fields)) {
    raft.pre_vote = pre_vote_seen_ = true;
    return;
  }
  // An error's code is Maelstrom's, and says nothing about the log.
  if (name.is_one_of({"error"})) return;

  const RaftType type =
      one_way_request_type(message, request_type(message, name, fields), fields, transcript);
  // A leader may send its next request "in reply to" a follower's answer.
  if (message.reply_to != 0 && transcript.message(message.reply_to).likely_request() != 0 &&
      type != RaftType::other)
    message.reply_to = 0;
  if (message.reply_to != 0) return recognize_reply(message, transcript.message(message.reply_to), fields);

  read_request(message, type, fields, true);
  if (type == RaftType::other) return recognize_unpaired_reply(message, fields, transcript);
  const auto lacks_term = [](const LogEntry& entry) { return !entry.term; };
  if (std::all_of(raft.entries.begin(), raft.entries.end(), lacks_term) && !raft.entries.empty())
    term_finder_.find_terms(*fields.find(FieldRole::entries), raft);
}

void Recognizer::recognize_unpaired_reply(Message& reply, const BodyFields& fields,
                                          const Transcript& transcript) {
  const Message* request = guess_request(reply, fields, transcript);
  if (request == nullptr) return;
  RaftMessage& raft = reply.raft;
  const FieldRole flag = fields.has(FieldRole::granted) ? FieldRole::granted : FieldRole::success;
  if (const Value* value = fields.find(flag); value != nullptr && value->kind == Value::Kind::boolean)
    raft.accepted = value->number != 0;
  // A granted PreVote may look just like a vote.
  if (request->raft.type == RaftType::vote_request && raft.accepted == true && raft.term && !pre_vote_seen_)
    if (const Message* first = first_vote_request(reply, *raft.term, transcript)) {
      reply.reply_to = first->id;
      return recognize_reply(reply, *first, fields);
    }
  raft.guessed_type = reply_type(request->raft.type);
  raft.guessed_request = request->id;
}

void Recognizer::read_request(Message& message, RaftType type, const BodyFields& fields, bool from_node) {
  RaftMessage& raft = message.raft;
  raft.type = type;
  raft.term = take_number(raft, RaftField::term, fields, FieldRole::term);
  const auto take_position = [&](FieldRole index, FieldRole term) {
    if (!raft.log_index) raft.log_index = take_number(raft, RaftField::log_index, fields, index);
    if (!raft.log_term) raft.log_term = take_number(raft, RaftField::log_term, fields, term);
  };
  if (raft.type == RaftType::vote_request) {
    take_position(FieldRole::last_index, FieldRole::last_term);
    if (!fields.has(FieldRole::last_index)) take_position(FieldRole::prev_index, FieldRole::prev_term);
  } else if (raft.type == RaftType::snapshot) {
    take_position(FieldRole::snapshot_index, FieldRole::snapshot_term);
    if (!fields.has(FieldRole::snapshot_index)) take_position(FieldRole::last_index, FieldRole::last_term);
  } else if (raft.type == RaftType::append) {
    take_position(FieldRole::prev_index, FieldRole::prev_term);
    raft.leader_commit = take_number(raft, RaftField::leader_commit, fields, FieldRole::leader_commit);
  }
  if (raft.type == RaftType::append || raft.type == RaftType::snapshot) {
    note_position(raft, RaftField::entries, fields, FieldRole::entries);
    raft.entries = fields.entries(names_, from_node);
  }
}

void Recognizer::recognize_reply(Message& reply, const Message& request, const BodyFields& fields) {
  RaftMessage& raft = reply.raft;
  raft.type = reply_type(request.raft.type);
  if (request.raft.term) raft.term = take_number(raft, RaftField::term, fields, FieldRole::term);
  if (raft.type == RaftType::other) return;

  const bool vote = raft.type == RaftType::vote_reply;
  const FieldRole flag = vote && fields.has(FieldRole::granted) ? FieldRole::granted : FieldRole::success;
  const bool same_term = raft.term && raft.term == request.raft.term;
  if (fields.has(flag)) {
    if (const auto value = take_number(raft, RaftField::accepted, fields, flag)) {
      // A server that has sent nothing yet has its vote to give, so its reply shows whether 1 means yes.
      const bool numeric = fields.find(flag)->kind == Value::Kind::number;
      one_means_granted_ |= numeric && value == 1 && !contains(senders_, reply.from);
      if (!numeric || (one_means_granted_ && (*value == 0 || *value == 1))) raft.accepted = *value != 0;
    }
  } else if (const auto rejected = take_number(raft, RaftField::accepted, fields, FieldRole::rejected)) {
    // A handler that returns early because of the term may leave the flag unset.
    if (*rejected != 0 || same_term) raft.accepted = *rejected == 0;
  } else if (const Value* code = fields.find(FieldRole::result_code)) {
    note_position(raft, RaftField::accepted, fields, FieldRole::result_code);
    if (raft.type == RaftType::append_reply)
      raft.accepted = read_append_code(*code, request.raft, raft);
    else if (same_term)
      raft.accepted = read_text_code(code->text);
  }
  if (raft.accepted != true || vote) return;

  const auto is_set = [&](FieldRole role) { return fields.has(role) && fields.number(role) != 0; };
  if (is_set(FieldRole::objection) || is_set(FieldRole::rejected))
    raft.accepted.reset();
  else if (fields.number(FieldRole::match_index) > 0)
    raft.log_index = take_number(raft, RaftField::log_index, fields, FieldRole::match_index);
}

std::optional<bool> Recognizer::read_append_code(const Value& code, const RaftMessage& request,
                                                 const RaftMessage& reply) {
  if (!request.term || !request.log_index) return std::nullopt;
  if (reply.term > request.term) return false;
  if (reply.term != request.term && highest_term_ > *request.term) return std::nullopt;

  const std::string value = code.kind == Value::Kind::text ? code.text : std::to_string(code.number);
  // Every follower accepts the first entries of the log from the leader of its term.
  const bool must_succeed =
      !request.entries.empty() && request.log_term && *request.log_term <= 0 && !snapshot_seen_;
  if (!success_code_ && (must_succeed || read_text_code(code.text) == true)) success_code_ = value;
  if (!success_code_ || request.entries.empty()) return std::nullopt;
  if (value != *success_code_) {
    if (must_succeed) return std::nullopt;
    code_varies_ = true;
    return false;
  }
  // Until the code has reported a mismatch, another field may be the one that reports mismatches.
  return must_succeed || code_varies_ ? std::optional(true) : std::nullopt;
}

bool is_heartbeat(const Message& message) {
  if (message.likely_request() != 0) return false;
  if (message.raft.type == RaftType::other) {
    const RpcName name(message.name);
    return name.says_heartbeat() && !name.says_result();
  }
  return message.raft.type == RaftType::append && message.raft.entries.empty() && message.snapshot_index == 0;
}

}  // namespace paxoscope::testing
