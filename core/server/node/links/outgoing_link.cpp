#include "node/links/outgoing_link.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "replica/codec.h"

namespace paxoscope::native {

std::string hello_record(const Hello& hello) {
  ByteWriter payload;
  payload.value(hello);
  std::string record;
  append_record(record, 0, {1, RecordKind::hello, payload.bytes()});
  return record;
}

OutgoingLink::OutgoingLink(const LinkContext& context, Hello own, ServerAddress to)
    : context_(context), own_(std::move(own)), to_(std::move(to)) {
  own_.to = to_.id;
}

void OutgoingLink::close() {
  closed_ = true;
  reset();
}

void OutgoingLink::send(std::string_view message) {
  // The batch's largest message does not count towards the limit. Otherwise a large message that the protocol
  // keeps repeating would make the link drop the same successor every time.
  if (!connected_ || queue_.size() + batch_.size() - largest_in_batch_ > context_.max_queued_bytes) {
    ++traffic_.dropped;
    return;
  }
  ++traffic_.sent;
  ++traffic_.queued;
  constexpr size_t kSizeBytes = 4;
  for (size_t i = 0; i < kSizeBytes; ++i) batch_.push_back(static_cast<char>(message.size() >> 8 * i & 0xff));
  batch_.append(message);
  largest_in_batch_ = std::max(largest_in_batch_, message.size());
}

void OutgoingLink::flush() {
  if (batch_.empty()) return;
  append_record(queue_, own_.seed, {++records_, RecordKind::messages, batch_});
  batch_.clear();
  largest_in_batch_ = 0;
  write();
}

void OutgoingLink::send_apart(RecordKind kind, std::string_view payload) {
  flush();
  if (!connected_ || queue_.size() > context_.max_queued_bytes) return;
  append_record(queue_, own_.seed, {++records_, kind, payload});
  write();
}

bool OutgoingLink::replace_if_silent() {
  if (!awaits_answers_) return false;
  if (++silent_checks_ <= kMaxSilentChecks) {
    if (!writing_) send_apart(RecordKind::messages, {});
    return false;
  }
  retry();
  return !std::exchange(was_silent_, true);
}

void OutgoingLink::write() {
  if (writing_ || queue_.empty()) return;
  messages_in_write_ = traffic_.queued;
  writing_ = !transmit(std::exchange(queue_, {}));
  if (!writing_) traffic_.queued -= std::exchange(messages_in_write_, 0);
}

void OutgoingLink::on_writable() {
  writing_ = false;
  traffic_.queued -= std::exchange(messages_in_write_, 0);
  write();
}

void OutgoingLink::on_connected() {
  PAXO_ASSERT(!closed_ && !connected_);
  own_.seed = context_.draw_seed();
  if (context_.update_hello) context_.update_hello(own_);
  records_ = 1;
  queue_ = hello_record(own_);
  connected_ = awaits_answers_ = true;
  if (problem_.empty()) retry_ms_ = kFirstRetryMs;
  write();
  context_.connected(to_.id);
}

void OutgoingLink::on_unreachable() {
  problem_.clear();
  retry();
}

void OutgoingLink::on_broken(std::string problem) {
  if (!problem.empty()) {
    connected_ = false;
    problem_ = std::move(problem);
  }
  retry();
}

/// The server sends only a welcome or a refusal. It repeats the welcome as an acknowledgement.
void OutgoingLink::on_received(std::string_view bytes) {
  silent_checks_ = 0;
  was_silent_ = false;
  answer_.append(bytes);
  for (;;) {
    const FoundRecord found = find_record(answer_, own_.seed, kMaxHelloBytes);
    if (found.state == FoundRecord::State::unfinished) return;
    const bool whole = found.state == FoundRecord::State::whole;
    if (whole && found.record.kind == RecordKind::refusal) {
      connected_ = false;
      problem_ = found.record.payload;
      context_.refused(to_.id, problem_);
    }
    if (!whole || found.record.kind != RecordKind::welcome) return retry();
    welcomed_ = true;
    answer_.erase(0, found.bytes);
  }
}

void OutgoingLink::reset() {
  disconnect();
  connected_ = welcomed_ = writing_ = awaits_answers_ = false;
  silent_checks_ = 0;
  batch_.clear();
  largest_in_batch_ = 0;
  queue_.clear();
  traffic_.queued = messages_in_write_ = 0;
  answer_.clear();
}

void OutgoingLink::retry() {
  if (closed_) return;
  if (accepted()) {
    problem_.clear();
    retry_ms_ = kFirstRetryMs;
  }
  reset();
  dial_after(retry_ms_);
  retry_ms_ = std::min(2 * retry_ms_, kLastRetryMs);
}

}  // namespace paxoscope::native
