// The explainer: it turns the roles' reports into pseudo-code lines and notes, and never decides anything.
// Lines that show a value depend on its type, so they are written here. The others are in explainer.cpp.
#pragma once

#include <cstdint>

#include "quorum_register/reports.h"
#include "quorum_register/safety_rules.h"
#include "replica/report_writers.h"

namespace paxoscope::quorum_register {

/// Returns the value as the pseudo-code shows it. A value type can overload this in its own namespace.
template <class V>
const char* traced_value(const V& /*value*/) {
  return "value";
}

/// Returns a timestamp's number and writer, which the pseudo-code shows like a ballot.
inline Ballot traced_stamp(const Stamp& stamp) {
  return {static_cast<uint32_t>(stamp.number), 0, stamp.writer.server};
}

namespace detail {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

/// Returns an operation ID without its incarnation.
inline uint32_t counter_of(uint64_t id) {
  return static_cast<uint32_t>(id);
}

// ---- The coordinator

template <class V>
void write_lines(const LineWriter& lines, const RequestReceived<V>& request) {
  if (request.value != nullptr)
    lines.run("request.on", "write {}", {traced_value(*request.value)});
  else
    lines.run("request.on", "read");
  lines.run("request.id", "{}, {}", {request.id >> 32, counter_of(request.id)});
  if (request.reads == Reads::local) lines.test("request.local", request.value == nullptr);
}

template <class V>
void write_lines(const LineWriter& lines, const QueryReplyReceived<V>& reply) {
  lines.run("found.on", "{}, {}, {}",
            {counter_of(reply.id), traced_stamp(reply.reported.stamp), traced_value(reply.reported.value)});
  lines.step("found.operation", Switch::A3_operation,
             reply.matched_id != 0 && !is_reply_to(reply.matched_id, reply.id, {}));
  lines.test("found.none", reply.matched_id == 0);
}

template <class V>
void write_lines(const LineWriter& lines, const StoreSent<V>& store) {
  const auto& value = traced_value(store.written.value);
  if (store.is_new_write) lines.run("stamp.value", "{}", {value});
  lines.run("begin.reset");
  lines.run("begin.send", "{}, {}", {traced_stamp(store.written.stamp), value});
}

template <class V>
void write_lines(const LineWriter& lines, const OperationCompleted<V>& completed) {
  lines.run("stored.answer", "{}", {traced_value(completed.value)});
}

void write_lines(const LineWriter&, const OperationStarted&);
void write_lines(const LineWriter&, const TimestampsCompared&);
void write_lines(const LineWriter&, const SenderChecked&);
void write_lines(const LineWriter&, const QueryRepliesCounted&);
void write_lines(const LineWriter&, const QueryPhaseEnded&);
void write_notes(const NoteWriter&, const QueryPhaseEnded&);
void write_lines(const LineWriter&, const StoreReplyReceived&);
void write_lines(const LineWriter&, const StoreRepliesCounted&);
void write_notes(const NoteWriter&, const StoreRepliesCounted&);
void write_lines(const LineWriter&, const ResendTimedOut&);

// ---- The responder and the disk

template <class V>
void write_lines(const LineWriter& lines, const QueryAnswered<V>& query) {
  lines.run("query.on", "{}", {counter_of(query.id)});
  lines.run("query.reply", "{}, {}", {traced_stamp(query.stored.stamp), traced_value(query.stored.value)});
}

template <class V>
void write_lines(const LineWriter& lines, const StoreReceived<V>& store) {
  lines.run("store.on", "{}, {}, {}",
            {counter_of(store.id), traced_stamp(store.written.stamp), traced_value(store.written.value)});
}

void write_lines(const LineWriter&, const StoreChecked&);
void write_notes(const NoteWriter&, const StoreChecked&);
void write_lines(const LineWriter&, const MessageHeld&);

}  // namespace detail
}  // namespace paxoscope::quorum_register
