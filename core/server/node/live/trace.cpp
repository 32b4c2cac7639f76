#include "node/live/trace.h"

#include <fcntl.h>

#include "base/hash.h"
#include "base/text.h"
#include "node/platform/clock.h"
#include "node/live/private_trace.h"
#include "node/live/trace_file.h"
#include "node/live/trace_pipe.h"
#include "trace/events.h"
#include "trace/trace_writer.h"
#include "view/notes.h"

namespace paxoscope::native {

std::string trace_line(ServerId server, const ReportedEvent& event) {
  return traces::stamped_line({server, event.time_us, event.number}, event.members);
}

Trace::Trace(const Protocol<Payload>& protocol, ServerId own)
    : protocol_(protocol), own_(own), texts_(std::make_unique<traces::TextPool>()) {}
Trace::Trace(Trace&&) noexcept = default;
Trace::~Trace() { flush(); }

Result<void> Trace::begin_file(const std::string& path, traces::TraceHeader header, uint32_t incarnation, uint64_t directory) {
  // Every start gets at least half of the limit for itself.
  const Result<uint64_t> kept = prepare_trace_file(path, directory, incarnation, kMostBytes / 2);
  if (!kept) return fail("--trace: " + kept.error().text);
  bytes_ = *kept;
  header.directory = texts_->intern(hex16(directory));
  if (const Result<void> created = create_private_trace(path); !created) return fail("--trace: " + created.error().text);
  if (TracePipe::is_needed_for(path))
    pipe_ = std::make_unique<TracePipe>(path);
  else if (const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600); file >= 0)
    pipe_ = std::make_unique<TracePipe>(file);
  else
    return fail("--trace: cannot write to " + path);
  header.protocol = texts_->intern(protocol_.info().id);
  header.server = own_;
  header.incarnation = incarnation;
  header.utc_us = unix_time_us();
  append(traces::header_line(header, *texts_));
  return {};
}

bool Trace::append(const std::string& text) {
  return pipe_->add(text);
}

void Trace::flush() {
  if (pipe_) pipe_->flush();
}

uint64_t Trace::end_gap() {
  const uint64_t missed = pipe_ ? pipe_->end_gap() : 0;
  if (missed != 0) append(gap_line(time_us()));
  return missed;
}

uint64_t Trace::dropped_lines() const { return pipe_ ? pipe_->dropped_lines() : 0; }

bool Trace::finish() { return !pipe_ || pipe_->finish(); }

/// It has the number of the last event, which it replaces.
std::string Trace::gap_line(int64_t time_us) {
  traces::TraceLine gap = traces::plain_event(traces::LineKind::gap, own_);
  gap.time_us = time_us;
  return traces::event_line(gap, *texts_, lines_);
}

int64_t Trace::time_us() const { return simulated_clock ? simulated_clock() : now_us(); }

void Trace::line(const traces::TraceLine& event, ServerId sender, uint64_t message) {
  const ReportedEvent reported{++lines_, time_us(), sender, message, traces::event_members(event, *texts_)};
  texts_->clear();
  if (listener) listener(reported);
  if (!pipe_ || bytes_ > kMostBytes) return;
  const std::string text = trace_line(own_, reported);
  if (bytes_ + text.size() > kMostBytes ? append(gap_line(reported.time_us)) : append(text)) bytes_ += text.size();
}

void Trace::report(const traces::TraceLine& event) { line(event); }

void Trace::report(const traces::TraceLine& event, const Envelope& message, uint64_t number) { line(event, message.from, number); }

void Trace::report(traces::LineKind kind, uint64_t number) {
  traces::TraceLine event = traces::plain_event(kind);
  event.number = number;
  report(event);
}

traces::TraceLine Trace::message_event(const Envelope& message, uint64_t number) {
  const MessageLabel label = protocol_.label(message);
  const std::string id = concat(message.from, ".", number >> 40, ".", number & ((uint64_t{1} << 40) - 1));
  const traces::MessageIdentity identity{id, message.from, message.to, type_of(label), label.epoch};
  return message.from == own_ ? traces::send_event(identity, *texts_) : traces::receive_event(identity, *texts_);
}

void Trace::note(const Note& note) {
  const auto rules = protocol_.info().rules;
  report(traces::note_event(rules[note.rule].id, render_note(note, rules).sentence, *texts_));
}

void Trace::step(LogIndex applied) { report(traces::LineKind::step, applied); }

void Trace::forget_state() {
  promised_.reset();
  leads_.reset();
  decided_ = length_ = UINT64_MAX;
}

void Trace::add_changes(const Facts& facts, traces::StateReport& state) {
  if (std::exchange(promised_, facts.promised) != facts.promised) state.promised = facts.promised;
  if (std::exchange(leads_, facts.leads) != facts.leads || state.role) state.leads = facts.leads;
  if (std::exchange(length_, facts.length) != facts.length || !state.entries.empty()) state.length = facts.length;
  if (std::exchange(decided_, facts.decided) != facts.decided) state.decided = facts.decided;
}

void Trace::report_state(const Facts& facts, traces::StateReport changes) {
  add_changes(facts, changes);
  if (const auto event = traces::state_event(std::move(changes))) report(*event);
}

}  // namespace paxoscope::native
