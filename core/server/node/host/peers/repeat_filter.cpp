#include "node/host/peers/repeat_filter.h"

namespace paxoscope::native {

bool RepeatFilter::is_repeat(uint8_t kind, const Payload& first_entry, size_t bytes) const {
  const auto original = newest_.find(key_of(kind, first_entry));
  if (original == newest_.end()) return false;
  return bytes <= original->second.bytes || original->second.bytes >= kShortBytes;
}

void RepeatFilter::record(uint8_t kind, const Payload& first_entry, size_t bytes, const PeerTraffic& link) {
  messages_.push_back({link.sent, kind, first_entry, bytes});
}

void RepeatFilter::update(const PeerTraffic& link) {
  // A link to a new address counts from 0 again, which the second condition catches.
  const auto has_left = [&](const Message& message) {
    return message.number <= link.sent - link.queued || message.number > link.sent;
  };
  for (; !messages_.empty() && has_left(messages_.front()); messages_.pop_front()) {
    if (indexed_ == 0) continue;
    --indexed_;
    const Message& oldest = messages_.front();
    const auto newest = newest_.find(key_of(oldest.kind, oldest.first_entry));
    if (newest != newest_.end() && newest->second.number == oldest.number) newest_.erase(newest);
  }
  for (; indexed_ < messages_.size(); ++indexed_) {
    const Message& message = messages_[indexed_];
    newest_.insert_or_assign(key_of(message.kind, message.first_entry), message);
  }
}

}  // namespace paxoscope::native
