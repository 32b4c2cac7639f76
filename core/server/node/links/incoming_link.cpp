#include "node/links/incoming_link.h"

#include <utility>

#include "node/links/peer_links.h"
#include "replica/codec.h"

namespace paxoscope::native {

void IncomingLink::close() {
  if (!is_open()) return;
  disconnect();
  release();
}

void IncomingLink::release() {
  if (is_open()) std::exchange(links_, nullptr)->forget(*this);
}

void IncomingLink::on_hello_timeout() {
  if (from_ == 0) close();
}

size_t IncomingLink::on_received(std::string_view bytes) {
  if (is_open() && !answered_) acknowledge();
  size_t taken = 0;
  while (is_open() && !answered_) {
    const FoundRecord found =
        find_record(bytes.substr(taken), seed_, from_ != 0 ? kMostRecordBytes : kMaxHelloBytes);
    if (found.state == FoundRecord::State::unfinished) {
      if (from_ != 0 && taken != bytes.size() && links_->context().fragment)
        links_->context().fragment(from_);
      return taken;
    }
    if (found.state == FoundRecord::State::wrong || !take_record(found.record)) close();
    taken += found.bytes;
  }
  return bytes.size();
}

bool IncomingLink::take_record(const Record& record) {
  if (++records_ == 1 && record.kind == RecordKind::watch) {
    take_watcher(record.payload);
    return true;
  }
  if (record.number != records_) return false;
  if (from_ == 0) return record.kind == RecordKind::hello && take_hello(record.payload);
  const LinkContext& context = links_->context();
  switch (record.kind) {
    case RecordKind::messages:
      return take_messages(record.payload);
    case RecordKind::ask:
    case RecordKind::answer:
      context.receive_apart(from_, record.kind, record.payload);
      return true;
    case RecordKind::gossip:
      if (context.gossip) context.gossip(record.payload);
      return true;
    default:
      return false;
  }
}

bool IncomingLink::take_hello(std::string_view payload) {
  const LinkContext& context = links_->context();
  Hello hello;
  Reader in(payload);
  in.value(hello);
  if (!in.done() || hello.folder == 0) return false;
  std::string refusal = check_certificate(hello);
  if (refusal.empty() && hello.id == 0) {
    context.join(hello, [self = shared_from_this(), seed = hello.seed](
                            RecordKind kind, std::string_view text) { self->answer(seed, kind, text); });
    return true;
  }
  if (refusal.empty()) refusal = context.refuse(hello);
  if (!is_open()) return true;
  if (!refusal.empty()) {
    answer(hello.seed, RecordKind::refusal, refusal);
    return true;
  }
  // What the server's older connection still holds must not arrive after what this one brings.
  links_->hang_up(hello.id);
  from_ = hello.id;
  seed_ = hello.seed;
  send(seed_, RecordKind::welcome, {});
  next_acknowledgement_ms_ = context.now_ms() + kAcknowledgementIntervalMs;
  context.connected(from_);
  return true;
}

bool IncomingLink::take_messages(std::string_view payload) {
  Reader in(payload);
  while (is_open() && in.good() && !in.done()) {
    std::string_view message;
    in.value(message);
    if (in.good()) links_->context().receive(from_, message);
  }
  return in.good();
}

void IncomingLink::acknowledge() {
  const int64_t now_ms = links_->context().now_ms();
  if (now_ms < next_acknowledgement_ms_) return;
  next_acknowledgement_ms_ = now_ms + kAcknowledgementIntervalMs;
  send(seed_, RecordKind::welcome, {});
}

void IncomingLink::answer(uint64_t seed, RecordKind kind, std::string_view payload) {
  answered_ = true;
  if (is_open()) send(seed, kind, payload);
}

void IncomingLink::send(uint64_t seed, RecordKind kind, std::string_view payload) {
  std::string record;
  append_record(record, seed, {1, kind, payload});
  transmit(std::move(record));
}

}  // namespace paxoscope::native
