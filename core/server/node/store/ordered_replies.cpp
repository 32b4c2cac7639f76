#include "node/store/ordered_replies.h"

#include <utility>

#include "base/assert.h"

namespace paxoscope::native {

uint64_t OrderedReplies::reserve(size_t bound, const CommandCharge& charge) {
  Place& place = places_.emplace_back();
  place.bound = bound;
  place.charge = charge;
  charged_.command_bytes += charge.command_bytes;
  charged_.reply_bytes += charge.reply_bytes;
  ++unanswered_;
  reserved_bytes_ += bound;
  return first_number_ + places_.size() - 1;
}

void OrderedReplies::fill(uint64_t number, std::string&& reply) {
  PAXO_ASSERT(number >= first_number_ + collected_ && number < first_number_ + places_.size());
  Place& place = places_[number - first_number_];
  PAXO_ASSERT(!place.filled);
  --unanswered_;
  reserved_bytes_ -= place.bound;
  charged_.command_bytes -= place.charge.command_bytes;
  charged_.reply_bytes -= place.charge.reply_bytes;
  unsent_bytes_ += reply.size();
  place.reply = std::move(reply);
  place.filled = true;
}

void OrderedReplies::collect(const std::function<void(std::string&, bool)>& amend_error) {
  // The transport may be reading from a buffer that output() has already returned.
  const bool sending_is_in_use = !sending_.empty();
  for (; collected_ < places_.size() && places_[collected_].filled; ++collected_) {
    std::string reply = std::move(places_[collected_].reply);
    if (reply.starts_with('-')) {
      unsent_bytes_ -= reply.size();
      amend_error(reply, collected_ + 1 == places_.size());
      unsent_bytes_ += reply.size();
    }
    std::string* last = !backlog_.empty() ? &backlog_.back() : sending_is_in_use ? nullptr : &sending_;
    if (last != nullptr && last->size() + reply.size() <= kChunkBytes)
      *last += reply;
    else if (sending_.empty())
      sending_ = std::move(reply);
    else if (!reply.empty())
      backlog_.push_back(std::move(reply));
  }
  if (2 * collected_ >= places_.size()) {
    places_.erase(places_.begin(), places_.begin() + static_cast<std::ptrdiff_t>(collected_));
    first_number_ += std::exchange(collected_, 0);
  }
  check_invariants();
}

void OrderedReplies::consume(size_t bytes) {
  PAXO_ASSERT(bytes <= output().size());
  unsent_bytes_ -= bytes;
  sent_bytes_ += bytes;
  if (sent_bytes_ < sending_.size()) return;
  sent_bytes_ = 0;
  sending_.clear();
  if (sending_.capacity() > kMaxKeptBytes) sending_.shrink_to_fit();
  if (!backlog_.empty()) {
    sending_ = std::move(backlog_.front());
    backlog_.pop_front();
  }
  check_invariants();
}

void OrderedReplies::discard() {
  for (Place& place : places_) std::string().swap(place.reply);
  backlog_.clear();
  unsent_bytes_ = sending_.size() - sent_bytes_;
  check_invariants();
}

void OrderedReplies::check_invariants() const {
  PAXO_ASSERT(unanswered_ <= places());
  PAXO_ASSERT(unanswered_ != 0 || reserved_bytes_ + charged_.command_bytes + charged_.reply_bytes == 0);
  PAXO_ASSERT(sending_.empty() ? backlog_.empty() && sent_bytes_ == 0 : sent_bytes_ < sending_.size());
  PAXO_ASSERT(unsent_bytes_ >= sending_.size() - sent_bytes_);
  PAXO_ASSERT(!empty() || unsent_bytes_ == 0);
}

}  // namespace paxoscope::native
