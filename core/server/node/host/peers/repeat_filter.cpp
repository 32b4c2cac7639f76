#include "node/host/peers/repeat_filter.h"

namespace paxoscope::native {

void RepeatFilter::record(uint8_t kind, const Payload& first_entry, const PeerTraffic& link) {
  messages_.push_back({link.sent, kind, first_entry});
}

void RepeatFilter::update(const PeerTraffic& link) {
  // A link to a new address counts from 0 again, which the second condition catches.
  const auto has_left = [&](const Message& message) {
    return message.number <= link.sent - link.queued || message.number > link.sent;
  };
  for (; !messages_.empty() && has_left(messages_.front()); messages_.pop_front()) {
    if (indexed_ == 0) continue;
    --indexed_;
    keys_.erase(key_of(messages_.front().kind, messages_.front().first_entry));
  }
  for (; indexed_ < messages_.size(); ++indexed_)
    keys_.insert(key_of(messages_[indexed_].kind, messages_[indexed_].first_entry));
}

}  // namespace paxoscope::native
