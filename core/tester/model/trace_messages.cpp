#include "model/trace_messages.h"

#include <algorithm>
#include <string>

#include "base/quantity.h"
#include "base/text.h"
#include "model/trace_states.h"
#include "trace/line_decoder.h"
#include "view/message_text.h"

namespace paxoscope::testing {
namespace {

/// A leader resends long tails, so a longer list shows only its beginning.
constexpr size_t kMaxTracedItems = 3;
constexpr size_t kMaxTracedFieldBytes = 200;

/// Appends a value as Go's %v prints it, and stops once the text is too long to show. A node's value keeps
/// the names of its members, as in JSON.
void append_traced_value(const Value& value, bool from_node, std::string& text) {
  switch (value.kind) {
    case Value::Kind::null:
      return append_piece(text, from_node ? "null" : "nil");
    case Value::Kind::boolean:
      return append_piece(text, value.number != 0 ? "true" : "false");
    case Value::Kind::number:
      return append_piece(text, value.number);
    case Value::Kind::text:
      return append_piece(text, value.text.empty() ? "\"\"" : value.text.substr(0, kMaxTracedFieldBytes));
    case Value::Kind::bytes:
      return append_piece(text, quantity(static_cast<uint64_t>(value.number), "byte"));
    case Value::Kind::list:
    case Value::Kind::record:
      break;
  }
  const bool is_list = value.kind == Value::Kind::list;
  // The transcript may have only the first items of a list, and its full length in `number`.
  const size_t count = std::max(value.items.size(), static_cast<size_t>(is_list ? value.number : 0));
  const size_t shown =
      std::min(value.items.size(), is_list && count > kMaxTracedItems ? kMaxTracedItems - 1 : count);
  text += is_list ? '[' : '{';
  for (size_t i = 0; i < shown && text.size() <= kMaxTracedFieldBytes; ++i) {
    if (i > 0) text += from_node ? ", " : " ";
    if (from_node && !is_list) text += concat(value.items[i].name.substr(0, kMaxTracedFieldBytes), ": ");
    append_traced_value(value.items[i], from_node, text);
  }
  if (shown < count) text += concat(" and ", count - shown, " more");
  text += text.size() > kMaxTracedFieldBytes ? "…" : is_list ? "]" : "}";
}

const RaftMessage* traced_request(const Message& message, const Transcript& transcript) {
  return message.likely_request() != 0 ? &transcript.message(message.likely_request()).raft : nullptr;
}

MessageFamily traced_family(const Message& message, bool in_story, const Transcript& transcript) {
  const RaftMessage* request = traced_request(message, transcript);
  if (request != nullptr && !message.raft.accepted.value_or(true)) return MessageFamily::refusal;
  const RaftMessage& asked = request != nullptr ? *request : message.raft;
  if (asked.type == RaftType::append && asked.entries.empty() && !in_story) return MessageFamily::heartbeat;
  if (request != nullptr) return MessageFamily::reply;
  return asked.type == RaftType::snapshot ? MessageFamily::transfer : MessageFamily::request;
}

/// Returns what the message's label says beside its name and term, such as "entries 7–9".
std::string traced_summary(const Message& message, const Transcript& transcript, const LogPlacer& placer) {
  const RaftMessage& raft = message.raft;
  const RaftMessage* request = traced_request(message, transcript);
  if (raft.accepted && !*raft.accepted) return "refused";
  if (message.likely_type() == RaftType::vote_reply && raft.accepted) return "granted";
  const RaftMessage& about = request != nullptr ? *request : raft;
  if (!about.log_index) return {};
  const int64_t index = placer.from_wire(*about.log_index),
                count = static_cast<int64_t>(about.entries.size());
  if (raft.type == RaftType::append_reply && raft.accepted) return concat("success up to ", index + count);
  if (raft.type == RaftType::snapshot) return concat("up to index ", index);
  if (raft.type != RaftType::append || index < 0) return {};
  return count == 0 ? concat("after index ", index)
                    : entry_range_text(static_cast<LogIndex>(index) + 1, about.entries.size());
}

void add_traced_entries(const RaftMessage& append, const Transcript& transcript, const LogPlacer& placer,
                        traces::TextPool& texts, traces::MessageReport& report) {
  if (append.type != RaftType::append || !append.log_index || placer.from_wire(*append.log_index) < 0) return;
  // Of a long tail, the end is kept, because that is where the log stops matching.
  const size_t skipped = append.entries.size() - std::min(append.entries.size(), traces::kMaxMessageParts);
  report.first = static_cast<LogIndex>(placer.from_wire(*append.log_index)) + 1 + skipped;
  report.previous = traced_term(skipped == 0 ? append.log_term : append.entries[skipped - 1].term);
  for (size_t i = skipped; i < append.entries.size(); ++i)
    report.entries.push_back(traced_entry(append.entries[i], transcript, texts));
}

}  // namespace

traces::TraceLine traced_send(const Message& message, bool in_story, const Transcript& transcript,
                              const LogPlacer& placer, traces::TextPool& texts) {
  const bool from_node = transcript.front_end.one_way;
  const std::string name = from_node ? message.name
                                     : concat(message.name.substr(message.name.rfind('.') + 1),
                                              message.reply_to != 0 ? " reply" : "");
  traces::TraceLine line;
  line.kind = traces::LineKind::send;
  line.server = message.from;
  line.peer = message.to;
  line.id = texts.intern(std::to_string(message.id));
  line.name = texts.intern(name);
  line.family = traced_family(message, in_story, transcript);
  line.states_family = line.family != traces::guess_family(name);
  line.epoch = traced_term(message.raft.term);
  line.text = texts.intern(traced_summary(message, transcript, placer));
  line.message = std::make_unique<traces::MessageReport>();
  traces::MessageReport& report = *line.message;
  if (message.reply_to != 0) report.reply_to = texts.intern(std::to_string(message.reply_to));
  const auto add_field = [&](const std::string& field, const Value& value) {
    std::string text;
    append_traced_value(value, from_node, text);
    if (report.fields.size() < traces::kMaxMessageParts)
      report.fields.emplace_back(texts.intern(field), texts.intern(text));
  };
  if (message.body.kind == Value::Kind::record) {
    for (const Value& field : message.body.items) {
      if (!from_node || field.name != "type") add_field(field.name, field);
    }
  } else if (message.body.kind != Value::Kind::null) {
    add_field("value", message.body);
  }
  if (in_story) {
    report.method = texts.intern(message.name);
    add_traced_entries(message.raft, transcript, placer, texts, report);
  }
  return line;
}

}  // namespace paxoscope::testing
