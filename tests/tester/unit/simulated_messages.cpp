#include "tests/tester/unit/simulated_messages.h"

#include <algorithm>

#include "base/overloaded.h"
#include "raft/messages.h"
#include "replica/key_value.h"
#include "tests/tester/unit/values.h"

namespace paxoscope::testing {

namespace {

using OwnMessage = raft::Message<Command>;
using OwnAppend = raft::AppendEntries<Command>;
using OwnSnapshot = raft::InstallSnapshot<Command>;

template <class Body>
const Body* body_as(const OwnMessage& message) {
  return std::get_if<Body>(&message.body);
}

bool append_answer_fits(const raft::AppendAnswer& answer, const OwnMessage& request) {
  if (const auto* snapshot = body_as<OwnSnapshot>(request))
    return answer.taken && snapshot->index <= answer.match;
  const auto* append = body_as<OwnAppend>(request);
  if (append == nullptr) return false;
  return answer.taken ? append->previous + append->entries.size() <= answer.match
                      : answer.match == 0 && append->previous == answer.previous;
}

bool answer_fits(const OwnMessage& answer, const OwnMessage& request) {
  if (request.from != answer.to) return false;
  const bool same_term = request.term == answer.term;
  const bool from_leader = body_as<OwnAppend>(request) != nullptr ||
                           body_as<OwnSnapshot>(request) != nullptr ||
                           body_as<raft::Heartbeat>(request) != nullptr;
  if (const auto* vote = body_as<raft::VoteAnswer>(answer))
    return body_as<raft::VoteRequest>(request) != nullptr &&
           (vote->granted ? same_term : request.term <= answer.term);
  if (body_as<raft::PreVoteAnswer>(answer) != nullptr)
    return body_as<raft::PreVoteRequest>(request) != nullptr;
  if (body_as<raft::HeartbeatAnswer>(answer) != nullptr)
    return body_as<raft::Heartbeat>(request) != nullptr && same_term;
  if (body_as<raft::Refused>(answer) != nullptr) return from_leader && request.term < answer.term;
  const auto* append = body_as<raft::AppendAnswer>(answer);
  if (append == nullptr) return false;
  return same_term ? append_answer_fits(*append, request)
                   : from_leader && !append->taken && request.term < answer.term;
}

Value entries_of(const OwnAppend& append) {
  std::vector<LogEntry> entries;
  append.for_each_run([&](const raft::Mark& mark, LogIndex first, LogIndex end) {
    for (LogIndex index = first; index < end; ++index)
      entries.push_back(
          {mark.term, command_number(append.entries[static_cast<uint32_t>(index - append.previous - 1)])});
  });
  return values::entry_list("Entries", entries);
}

void write_body(const OwnMessage& own, bool disguise_pre_votes, Message& message) {
  message.body = values::body({values::number("Term", own.term)});
  const auto add = [&](const char* name, uint64_t value) {
    message.body.items.push_back(values::number(name, static_cast<int64_t>(value)));
  };
  const auto answer = [&](const char* rpc, const char* flag, bool value) {
    message.name = rpc;
    message.body.items.push_back(values::flag(flag, value));
  };
  const auto ask = [&](bool pre_vote, LogIndex last_index, raft::Term last_term) {
    message.name = pre_vote && !disguise_pre_votes ? "PreVote" : "RequestVote";
    add("LastLogIndex", last_index);
    add("LastLogTerm", last_term);
    if (disguise_pre_votes) message.body.items.push_back(values::flag("Soft", pre_vote));
  };
  std::visit(
      Overloaded{
          [&](const raft::PreVoteRequest& body) { ask(true, body.last_index, body.last_term); },
          [&](const raft::VoteRequest& body) { ask(false, body.last_index, body.last_term); },
          [&](const raft::PreVoteAnswer& body) { answer("PreVoteReply", "VoteGranted", body.granted); },
          [&](const raft::VoteAnswer& body) { answer("RequestVoteReply", "VoteGranted", body.granted); },
          [&](const raft::Refused&) { answer("AppendEntriesReply", "Success", false); },
          [&](const raft::HeartbeatAnswer&) { message.name = "HeartbeatReply"; },
          [&](const raft::AppendAnswer& body) {
            answer("AppendEntriesReply", "Success", body.taken);
            add("MatchIndex", body.match);
          },
          [&](const raft::Heartbeat& body) {
            message.name = "Heartbeat";
            add("LeaderCommit", body.commit);
          },
          [&](const OwnAppend& body) {
            message.name = "AppendEntries";
            add("PrevLogIndex", body.previous);
            add("PrevLogTerm", body.previous_term);
            message.body.items.push_back(entries_of(body));
            add("LeaderCommit", body.commit);
          },
          [&](const OwnSnapshot& body) {
            message.name = "InstallSnapshot";
            message.snapshot_index = body.index;
            add("LastIncludedIndex", body.index);
            add("LastIncludedTerm", body.last_term);
          },
          [&](const auto&) { message.name = "Other"; }},
      own.body);
}

std::string snake_case(const std::string& name) {
  std::string text;
  for (const char c : name) {
    const bool capital = c >= 'A' && c <= 'Z';
    if (capital && !text.empty()) text += '_';
    text += capital ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return text;
}

/// The entry has lost the request's `msg_id`, so a cas shows two numbers and neither is marked as its own.
Value node_entry(const Value& entry, const NodeDialect& dialect, const std::vector<Operation>& operations) {
  const int64_t term = entry.items[0].number, command = entry.items[1].number;
  std::vector<Value> parts;
  if (command != 0) {
    const Operation& operation = operations.at(command - kFirstCommand);
    parts.push_back(values::number("key", operation.key));
    if (operation.kind == OperationKind::cas) parts.push_back(values::number("from", operation.from));
    parts.push_back(values::number("value", command));
  }
  if (dialect.entries_are_lists) return values::list("", {values::body(parts), values::number("", term)});
  return values::body({values::number("term", term), values::record("op", parts)});
}

}  // namespace

void rewrite_for_node(Message& message, const NodeDialect& dialect,
                      const std::vector<Operation>& operations) {
  message.name = snake_case(message.name);
  if (!dialect.pairs_replies) message.reply_to = 0;
  for (Value& field : message.body.items) {
    field.name = snake_case(field.name);
    if (field.name.ends_with("_index") || field.name == "leader_commit") field.number += dialect.index_shift;
    for (Value& entry : field.items) entry = node_entry(entry, dialect, operations);
  }
  message.body.items.insert(message.body.items.begin(), values::text("type", message.name));
}

Message translate_message(const Envelope& envelope, std::vector<OpenRequest>& requests,
                          bool disguise_pre_votes) {
  const auto& own = envelope.letter.as<OwnMessage>();
  Message message{.from = own.from, .to = own.to};
  write_body(own, disguise_pre_votes, message);

  const auto fits = [&](const OpenRequest& request) {
    return answer_fits(own, request.envelope.letter.as<OwnMessage>());
  };
  // Votes wait for the disk and leave in order. Any other answer is about the latest request that it fits.
  auto request = std::find_if(requests.begin(), requests.end(), fits);
  if (request != requests.end() && body_as<raft::VoteAnswer>(own) == nullptr)
    request = std::prev(std::find_if(requests.rbegin(), requests.rend(), fits).base());
  if (request != requests.end()) {
    message.reply_to = request->id;
    requests.erase(request);
  }
  // Many requests are never answered, because one answer covers several.
  constexpr size_t kMaxOpenRequests = 32;
  if (requests.size() > kMaxOpenRequests) requests.erase(requests.begin(), requests.end() - kMaxOpenRequests);
  return message;
}

}  // namespace paxoscope::testing
