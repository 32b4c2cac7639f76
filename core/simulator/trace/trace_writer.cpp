#include "trace/trace_writer.h"

#include <algorithm>
#include <span>

#include "base/plain_line.h"
#include "base/text.h"
#include "trace/json_members.h"

namespace paxoscope::traces {
namespace {

std::string epoch_json(const Epoch& epoch) {
  if (!epoch) return "null";
  const bool is_number = epoch.is_term && epoch.owner == 0 && epoch.configuration == 1 && epoch.priority == 0;
  return is_number ? concat(epoch.number) : ballot_json(epoch);
}

/// Returns whether `text` is a JSON number that a double holds exactly.
bool is_small_number(std::string_view text) {
  constexpr size_t kMaxExactDigits = 15;
  return !text.empty() && text.size() <= kMaxExactDigits && text.front() != '0' &&
         text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Adds the types of value that a TraceLine has.
class MemberList : public JsonMembers {
 public:
  explicit MemberList(const TextPool& texts) : texts_(texts) {}

  void text(std::string_view key, TextId value) { string(key, texts_.raw(value)); }
  void text_if_set(std::string_view key, TextId value) {
    if (value != 0) text(key, value);
  }
  void epoch(std::string_view key, const Epoch& value) { json(key, epoch_json(value)); }
  void epoch_if_set(std::string_view key, const Epoch& value) {
    if (value) epoch(key, value);
  }
  /// Writes an identifier, as a number if it is one.
  void id_if_set(std::string_view key, TextId value) {
    if (const std::string& id = texts_.raw(value); is_small_number(id))
      json(key, id);
    else
      text_if_set(key, value);
  }
  template <class Enum>
  void choice(std::string_view key, std::span<const std::string_view> names, Enum value) {
    string(key, names[static_cast<size_t>(value)]);
  }

  [[nodiscard]] const TextPool& texts() const { return texts_; }

 private:
  const TextPool& texts_;
};

/// Collects a JSON array of objects, none of which is empty.
class ObjectList {
 public:
  explicit ObjectList(const TextPool& texts) : open_(texts) {}

  /// Ends the previous object, and returns the next.
  MemberList& add() {
    if (const std::string members = open_.take(); !members.empty())
      append_item(objects_, ",", "{", members, "}");
    return open_;
  }
  [[nodiscard]] std::string take() {
    add();
    return concat("[", std::exchange(objects_, {}), "]");
  }

 private:
  MemberList open_;
  std::string objects_;
};

/// Returns what `to_json` makes of each item, separated by commas.
template <class Items, class ToJson>
std::string joined_json(const Items& items, const ToJson& to_json) {
  std::string json;
  for (const auto& item : items) json.append(json.empty() ? "" : ",").append(to_json(item));
  return json;
}

std::string attempt_json(const AttemptName& attempt) {
  return concat("[", attempt.proposer, ",", attempt.incarnation, ",", attempt.counter, "]");
}

std::string server_set_json(ServerSet servers) {
  return concat("[", joined_json(servers_in(servers), [](ServerId id) { return concat(id); }), "]");
}

std::string replies_json(const std::vector<HeartbeatReplyView>& replies, const TextPool& texts) {
  ObjectList list(texts);
  for (const HeartbeatReplyView& reply : replies) {
    MemberList& out = list.add();
    out.number("from", reply.from);
    out.epoch("ballot", reply.ballot);
    out.flag_if_set("connected", reply.quorum_connected);
  }
  return list.take();
}

void write_detail_report(const DetailReport& details, MemberList& out) {
  if (details.accepted) out.epoch("accepted", *details.accepted);
  if (details.membership) out.json("membership", detail_json(*details.membership, out.texts()));
  if (details.election) out.json("election", detail_json(*details.election, out.texts()));
  if (details.shadow_log) out.json("shadow_log", detail_json(*details.shadow_log, out.texts()));
  ObjectList list(out.texts());
  for (const FutureReport& future : details.futures) {
    MemberList& members = list.add();
    members.number("future", future.number);
    members.json("shadow", attempt_json(future.attempt));
    members.epoch_if_set("epoch", future.ballot);
    members.choice("state", kFutureStateNames, future.state);
    members.number_if_set("index", future.index);
    members.text_if_set("label", future.label);
    members.epoch_if_set("by", future.ended_by);
    members.text_if_set("rule", future.rule);
    members.flag_if_set("retried", future.retried);
  }
  if (!details.futures.empty()) out.json("futures", list.take());
}

void write_entry(const ReportedEntry& entry, MemberList& out) {
  out.text("label", entry.label);
  out.epoch("epoch", entry.epoch);
  out.text_if_set("id", entry.id);
  out.flag_if_set("stop_sign", entry.stop_sign);
  out.flag_if_set("decided", entry.decided);
  if (entry.shadow.proposer != 0) out.json("shadow", attempt_json(entry.shadow));
  out.number_if_set("mark", entry.low_water_mark);
}

void write_entries(const std::vector<ReportedEntry>& entries, MemberList& out) {
  const TextPool& texts = out.texts();
  const auto entry_json = [&texts](const ReportedEntry& entry) -> std::string {
    if (entry.kind != ReportedEntry::Kind::entry) return "null";
    MemberList members(texts);
    write_entry(entry, members);
    return members.take_object();
  };
  out.json("entries", concat("[", joined_json(entries, entry_json), "]"));
}

void write_fields(const std::vector<std::pair<TextId, TextId>>& fields, MemberList& out) {
  const TextPool& texts = out.texts();
  const auto field_json = [&texts](const std::pair<TextId, TextId>& field) {
    return concat(json_string_literal(texts.raw(field.first)), ":",
                  field.second != 0 ? json_string_literal(texts.raw(field.second)) : "null");
  };
  if (!fields.empty()) out.json("fields", concat("{", joined_json(fields, field_json), "}"));
}

void write_state_lists(const StateReport& state, MemberList& out) {
  const TextPool& texts = out.texts();
  const auto register_json = [&texts](const std::pair<TextId, ReportedEntry>& cell) {
    MemberList members(texts);
    members.text("key", cell.first);
    if (cell.second.kind == ReportedEntry::Kind::entry) write_entry(cell.second, members);
    return members.take_object();
  };
  if (!state.entries.empty()) {
    out.number("first", state.first);
    write_entries(state.entries, out);
  }
  if (!state.registers.empty())
    out.json("registers", concat("[", joined_json(state.registers, register_json), "]"));
  write_fields(state.fields, out);
}

void write_state(const StateReport& state, MemberList& out) {
  if (state.role) out.choice("role", kRoleNames, *state.role);
  if (state.role_text) out.text("role_text", *state.role_text);
  if (state.activity) out.text("activity", *state.activity);
  if (state.promised) out.epoch("promised", *state.promised);
  if (state.leads) out.epoch("leads", *state.leads);
  out.number_if_set("voted_for", state.voted_for);
  if (state.length) out.number("length", *state.length);
  if (state.decided) out.number("decided", *state.decided);
  if (state.snapshot) out.number("snapshot", *state.snapshot);
  if (state.trimmed) out.number("trimmed", *state.trimmed);
  if (state.disk_promised) out.epoch("disk_promised", *state.disk_promised);
  if (state.disk_length) out.number("disk_length", *state.disk_length);
  write_state_lists(state, out);
  out.number_if_set("removed", state.removed);
  out.flag_if_set("inferred", state.inferred);
  if (state.details) write_detail_report(*state.details, out);
}

void write_contents(const MessageReport& message, MemberList& out) {
  out.text_if_set("method", message.method);
  out.id_if_set("reply_to", message.reply_to);
  write_fields(message.fields, out);
  out.number_if_set("first", message.first);
  out.epoch_if_set("previous", message.previous);
  if (!message.entries.empty()) write_entries(message.entries, out);
}

void write_failure(const TraceLine& event, MemberList& out) {
  const FailureReport& failure = *event.failure;
  out.choice("type", kFailureTypeNames, failure.type);
  out.text_if_set("check", event.name);
  out.text_if_set("name", failure.check_name);
  out.text_if_set("text", event.text);
  out.text_if_set("rule", failure.rule);
  out.text_if_set("advice", failure.advice);
  out.id_if_set("m", event.id);
  const auto remark_json = [&out](const FailureReport::Remark& remark) {
    MemberList members(out.texts());
    members.text("field", remark.field);
    members.text("text", remark.text);
    members.flag_if_set("offending", remark.offending);
    return members.take_object();
  };
  if (!failure.remarks.empty())
    out.json("remarks", concat("[", joined_json(failure.remarks, remark_json), "]"));
  const auto cell_json = [&out](TextId cell) { return json_string_literal(out.texts().raw(cell)); };
  const auto row_json = [&](const auto& row) { return concat("[", joined_json(row, cell_json), "]"); };
  if (!failure.states.empty()) out.json("states", concat("[", joined_json(failure.states, row_json), "]"));
  out.text_if_set("location", failure.location);
  out.text_if_set("stack", failure.stack);
  out.text_if_set("lesson", failure.lesson);
  out.text_if_set("switch", failure.switch_id);
}

/// Returns an element of a header's `servers`: an id, or an object if the server has an address or a name.
std::string listed_server_json(ServerId id, const TraceHeader& header, const TextPool& texts) {
  MemberList out(texts);
  const auto add = [&](std::string_view key, const std::vector<std::pair<ServerId, TextId>>& values) {
    const auto own =
        std::find_if(values.begin(), values.end(), [id](const auto& one) { return one.first == id; });
    if (own != values.end()) out.text(key, own->second);
  };
  add("at", header.addresses);
  add("name", header.names);
  const std::string members = out.take();
  return members.empty() ? concat(id) : concat("{\"id\":", id, ",", members, "}");
}

std::string test_json(const TestReport& test, const TextPool& texts) {
  MemberList out(texts);
  out.text_if_set("program", test.program);
  out.id_if_set("seed", test.seed);
  out.text_if_set("replay", test.replay);
  out.text_if_set("provenance", test.provenance);
  return out.take_object();
}

void write_message(const TraceLine& event, MemberList& out) {
  out.number_if_set(is_send(event.kind) ? "to" : "from", event.peer);
  out.id_if_set("m", event.id);
  out.text_if_set("name", event.name);
  if (event.states_family) out.choice("family", kFamilyNames, event.family);
  out.epoch_if_set("epoch", event.epoch);
  out.text_if_set("value", event.text);
  if (event.message) write_contents(*event.message, out);
  if (!event.claim) return;
  out.epoch_if_set("promises", event.claim->promises);
  out.number_if_set("acks", event.claim->acks);
  out.number_if_set("write", event.claim->write);
}

void write_operation(const TraceLine& event, MemberList& out) {
  const OperationReport& operation = *event.operation;
  out.text("op", event.id);
  if (event.kind == LineKind::answer) {
    out.choice("result", kOperationEndNames, operation.end);
  } else {
    out.number("client", operation.client);
    if (operation.type == OperationType::other && event.name != 0)
      out.text("f", event.name);
    else
      out.choice("f", kOperationTypeNames, operation.type);
  }
  out.text_if_set("key", operation.key);
  if (operation.key_missing)
    out.json("value", "null");
  else if (operation.has_value)
    out.text("value", event.text);
  if (operation.type == OperationType::cas) out.text("expected", operation.expected);
  out.text_if_set("label", operation.label);
  out.flag_if_set("cut", operation.cut);
}

void write_details(const TraceLine& event, MemberList& out) {
  switch (event.kind) {
    case LineKind::start:
      return out.text_if_set("at", event.text);
    case LineKind::stop:
      out.choice("why", kStopReasonNames, event.why);
      return out.text_if_set("text", event.text);
    case LineKind::state:
      return write_state(*event.state, out);
    case LineKind::send:
    case LineKind::late_send:
    case LineKind::receive:
    case LineKind::drop:
      return write_message(event, out);
    case LineKind::link:
      out.number("to", event.peer);
      return out.flag("up", event.up);
    case LineKind::write:
    case LineKind::durable:
      return out.number_if_set("write", event.number);
    case LineKind::timer:
      return out.text_if_set("name", event.name);
    case LineKind::step:
      out.number("applied", event.number);
      return out.text_if_set("label", event.text);
    case LineKind::ask:
    case LineKind::answer:
      return write_operation(event, out);
    case LineKind::note:
      out.text_if_set("rule", event.name);
      out.text("text", event.text);
      return out.flag_if_set("reasons", event.reasons);
    case LineKind::print:
    case LineKind::hold:
    case LineKind::story:
    case LineKind::passed:
      out.id_if_set("m", event.id);
      return out.text_if_set("text", event.text);
    case LineKind::violation:
      return write_failure(event, out);
    case LineKind::resume:
    case LineKind::gap:
    case LineKind::action:
    case LineKind::event:
    case LineKind::byzantine:
    case LineKind::other:
      return;
  }
}

}  // namespace

std::string header_line(const TraceHeader& header, const TextPool& texts, std::string_view more) {
  MemberList out(texts);
  out.number("trace", header.version);
  out.text_if_set("protocol", header.protocol);
  out.text_if_set("title", header.title);
  out.number_if_set("server", header.server);
  if (header.server != 0 || header.incarnation != 0) out.number("incarnation", header.incarnation);
  out.text_if_set("directory", header.directory);
  const auto listed = [&](ServerId id) { return listed_server_json(id, header, texts); };
  if (header.servers != 0)
    out.json("servers", concat("[", joined_json(servers_in(header.servers), listed), "]"));
  if (header.utc_us) out.json("utc_us", concat(*header.utc_us));
  if (header.time_us) out.json("t", concat(*header.time_us));
  out.text_if_set("clock", header.clock);
  if (header.states_terms) out.flag("terms", header.terms);
  out.flag_if_set("complete", header.complete);
  out.flag_if_set("repeats_ids", header.repeats_ids);
  if (header.test) out.json("test", test_json(*header.test, texts));
  return concat("{", out.take(), more, "}\n");
}

std::string event_line(const TraceLine& event, const TextPool& texts, uint64_t count,
                       std::optional<uint64_t> step) {
  return stamped_line({event.server, event.time_us, count, step}, event_members(event, texts));
}

std::string event_members(const TraceLine& event, const TextPool& texts) {
  MemberList out(texts);
  if (event.kind == LineKind::other)
    out.text("k", event.name);
  else
    out.choice("k", kLineKindNames, event.kind);
  write_details(event, out);
  out.text_if_set("title", event.title);
  return out.take();
}

std::string stamped_line(const LineStamp& stamp, std::string_view members) {
  return concat("{", stamp.step ? concat("\"e\":", *stamp.step, ",") : "", "\"s\":", stamp.server,
                stamp.count != 0 ? concat(",\"n\":", stamp.count) : "", ",\"t\":", stamp.time_us, ",",
                members, "}\n");
}

std::string detail_json(const MembershipReport& membership, const TextPool& texts) {
  MemberList out(texts);
  out.number_if_set("runs", membership.runs);
  out.number_if_set("joins", membership.joins);
  out.number_if_set("quorum", membership.quorum);
  if (membership.next != 0) out.json("next", server_set_json(membership.next));
  ObjectList list(texts);
  for (const Configuration& configuration : membership.configurations) {
    MemberList& members = list.add();
    members.number("id", configuration.id);
    members.json("members", server_set_json(configuration.members));
    if (configuration.outgoing != 0) members.json("outgoing", server_set_json(configuration.outgoing));
    if (configuration.learners != 0) members.json("learners", server_set_json(configuration.learners));
    members.number_if_set("after", configuration.begins);
    members.flag_if_set("committed", configuration.committed);
  }
  out.json("configurations", list.take());
  for (const CatchUpPiece& piece : membership.fetching) {
    MemberList& members = list.add();
    members.number("first", piece.from);
    members.number("count", piece.to - piece.from);
    members.number_if_set("from", piece.donor);
    members.flag_if_set("done", piece.done);
  }
  if (!membership.fetching.empty()) out.json("fetching", list.take());
  return out.take_object();
}

std::string detail_json(const ElectionView& election, const TextPool& texts) {
  MemberList out(texts);
  out.number("round", election.round);
  out.number("quorum", election.quorum);
  out.json("peers", server_set_json(election.peers));
  out.epoch("ballot", election.ballot);
  out.flag_if_set("connected", election.quorum_connected);
  out.epoch_if_set("elected", election.elected);
  out.choice("phase", kHandOverNames, election.hand_over);
  out.json("last_round", replies_json(election.last_round, texts));
  out.json("open_round", replies_json(election.open_round, texts));
  return out.take_object();
}

std::string detail_json(const ShadowLogView& shadow_log, const TextPool& texts) {
  MemberList out(texts);
  const auto mark_json = [](const LowWaterMark& mark) {
    return attempt_json({mark.proposer, mark.incarnation, mark.counter});
  };
  out.json("marks", concat("[", joined_json(shadow_log.marks, mark_json), "]"));
  out.flag_if_set("synchronized", shadow_log.synchronized);
  return out.take_object();
}

std::string ballot_json(const Epoch& epoch) {
  const bool is_plain = epoch.configuration == 1 && epoch.priority == 0;
  return concat("[", epoch.number, ",", epoch.owner,
                is_plain ? "" : concat(",", epoch.configuration, ",", epoch.priority), "]");
}

}  // namespace paxoscope::traces
