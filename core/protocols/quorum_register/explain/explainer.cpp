#include "quorum_register/explain/explainer.h"

namespace paxoscope::quorum_register::detail {

// ---- The coordinator

void write_lines(const LineWriter& lines, const OperationStarted& start) {
  lines.run("request.start");
  lines.step("request.query", Switch::A2_highest, start.is_write);
  if (needs_query_phase(start.is_write, lines.rules()))
    lines.run("request.send", "{}", {line_servers(start.members)});
}

void write_lines(const LineWriter& lines, const TimestampsCompared& stamps) {
  if (!lines.test("found.newer", replaces_highest(stamps.reported, stamps.highest, {}), "{} > {}",
                  {traced_stamp(stamps.reported), traced_stamp(stamps.highest)}))
    lines.step("found.older", Switch::A1_highest, stamps.reported != stamps.highest);
}

void write_lines(const LineWriter& lines, const SenderChecked& check) {
  lines.guard(check.phase == Phase::query ? "found.repeat" : "stored.repeat", Switch::A3_once,
              is_duplicate_reply(check.from, check.replied, {}), "{}, {}",
              {line_server(check.from), line_servers(check.replied)});
}

void write_lines(const LineWriter& lines, const QueryRepliesCounted& count) {
  const Config& config = count.config;
  const uint32_t replies = count.replies, servers = count_of(config.members);
  lines.run("found.count", "{}", {replies});
  if (lines.test("found.quorum", !has_read_quorum(replies, config), "{} < {}", {replies, config.to_read()}))
    return;
  // This rule acts on the quorum sizes, when the server starts.
  lines.step("found.intersect", Switch::A4_intersect, replies + config.to_write() <= servers, "{} + {} > {}",
             {replies, config.to_write(), servers});
  if (!lines.test("found.write", count.is_write)) lines.step("found.write-back", Switch::A1_write_back, true);
}

void write_lines(const LineWriter& lines, const QueryPhaseEnded& end) {
  lines.run("begin.on");
  lines.test("begin.write", end.writer != nullptr);
  if (end.writer == nullptr) return;
  const auto [number, writer] = next_timestamp(end.highest, *end.writer, {});
  lines.run("stamp.number", "{} → {}", {end.highest.number, number});
  lines.step("stamp.server", Switch::A2_server, true, "{}", {line_server(writer.server)});
  lines.step("stamp.incarnation", Switch::A2_incarnation, true, "{}", {writer.incarnation});
  lines.step("stamp.counter", Switch::A2_counter, true, "{}", {writer.counter});
}

void write_notes(const NoteWriter& notes, const QueryPhaseEnded& end) {
  const auto values = {note_count("highest", end.highest.number), note_count("answers", end.replies)};
  if (end.writer != nullptr)
    notes.add(Rule::A2,
              "{s} picks a timestamp above {0}: that is the highest one reported by a quorum of {1}", values);
  else if (end.is_adopted)
    notes.add(
        Rule::A2,
        "{s} keeps timestamp {0} from another attempt of this write: a quorum of {1} reported none as high",
        values);
  else
    notes.add(
        Rule::A1,
        "{s} writes back the value with timestamp {0}: that is the highest one reported by a quorum of {1}",
        values);
}

void write_lines(const LineWriter& lines, const StoreReplyReceived& reply) {
  lines.run("stored.on", "{}", {counter_of(reply.id)});
  lines.step("stored.operation", Switch::A3_operation,
             reply.matched_id != 0 && !is_reply_to(reply.matched_id, reply.id, {}));
  lines.test("stored.none", reply.matched_id == 0);
}

void write_lines(const LineWriter& lines, const StoreRepliesCounted& count) {
  const bool too_few = !has_write_quorum(count.replies, count.quorum, count.is_write, {});
  const LineWriter::Values values = {count.is_write ? "write" : "read", count.replies, count.quorum};
  lines.run("stored.count", "{}", {count.replies});
  if (!lines.test("stored.read", !count.is_write && too_few, "{}\n{} < {}", values))
    lines.guard("stored.quorum", Switch::A2_majority, count.is_write && too_few, "{}\n{} < {}", values);
}

void write_notes(const NoteWriter& notes, const StoreRepliesCounted& count) {
  if (!count.has_quorum) return;
  notes.add(Rule::A4, "{s} has stored timestamp {0} on a quorum of {1}: every later read quorum will see it",
            {note_count("timestamp", count.stamp.number), note_count("answers", count.replies)});
}

void write_lines(const LineWriter& lines, const ResendTimedOut& timeout) {
  lines.run("resend.on", "{}", {counter_of(timeout.id)});
  lines.step("resend.send", Switch::A3_resend, true, "\n{}", {line_servers(timeout.unanswered)});
}

// ---- The responder and the disk

void write_lines(const LineWriter& lines, const StoreChecked& check) {
  if (!lines.test("store.newer", replaces_stored(check.received, check.stored, {}), "{} > {}",
                  {traced_stamp(check.received), traced_stamp(check.stored)}))
    lines.step("store.older", Switch::A3_order, check.received != check.stored);
}

void write_notes(const NoteWriter& notes, const StoreChecked& check) {
  if (!check.replaces) return;
  notes.add(
      Rule::A3, "{s} stores {1}'s write with timestamp {0}",
      {note_count("timestamp", check.received.number), note_server("writer", check.received.writer.server)});
}

void write_lines(const LineWriter& lines, const MessageHeld& message) {
  const char* const state = message.is_durable ? "on disk" : "not yet";
  if (message.is_store_reply) {
    const bool is_enabled = lines.step("store.wait", Switch::A2_durable, !message.is_durable, state);
    if (message.is_durable || !is_enabled) lines.run("store.reply", "to {}", {line_server(message.to)});
  } else if (message.is_query || !message.is_durable) {
    lines.step("request.wait", Switch::A2_start, !message.is_durable, state);
  }
}

}  // namespace paxoscope::quorum_register::detail
