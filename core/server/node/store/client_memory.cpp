#include "node/store/client_memory.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "node/store/resp.h"

namespace paxoscope::native {

namespace {

constexpr std::array<MemoryPool, kMemoryPools> kAllMemoryPools = {
    MemoryPool::input, MemoryPool::commands, MemoryPool::small_replies, MemoryPool::large_replies};

size_t bytes_beyond(size_t bytes, size_t threshold) {
  return bytes - std::min(bytes, threshold);
}

}  // namespace

size_t ClientMemory::used_bytes() const {
  size_t bytes = 0;
  for (const Pool& pool : pools_) bytes += pool.used;
  return bytes;
}

MemoryAccount::MemoryAccount(std::shared_ptr<ClientMemory> memory, std::function<void()> wake)
    : memory_(std::move(memory)), wake_(std::move(wake)) {
  PAXO_ASSERT(memory_ != nullptr && wake_ != nullptr);
}

MemoryAccount::~MemoryAccount() {
  stop_waiting();
  for (const MemoryPool pool : kAllMemoryPools) hold(pool, 0);
}

// --- holding

void MemoryAccount::hold(MemoryPool pool, size_t bytes) {
  const size_t allowance = memory_->limits_.allowance;
  const size_t before = bytes_beyond(std::exchange(held_[static_cast<size_t>(pool)], bytes), allowance);
  const size_t after = bytes_beyond(bytes, allowance);
  if (before == after) return;
  PAXO_ASSERT(state(pool).used >= before);
  state(pool).used = state(pool).used - before + after;
  if (after < before) wake_first(pool);
}

/// An account stays in the pool of large replies until they have been sent. If it moved back earlier, the
/// other pool would grow without having been asked.
void MemoryAccount::hold_replies(size_t bytes) {
  const ClientMemoryLimits& limits = memory_->limits_;
  const bool is_large =
      bytes > limits.allowance &&
      (bytes > limits.max_small_bytes || held(MemoryPool::large_replies) != 0 ||
       (bytes > held(MemoryPool::small_replies) && !is_open(MemoryPool::small_replies, false) &&
        is_open(MemoryPool::large_replies, false)));
  hold(MemoryPool::small_replies, is_large ? 0 : bytes);
  hold(MemoryPool::large_replies, is_large ? bytes : 0);
}

// --- asking

bool MemoryAccount::is_open(MemoryPool pool, bool ahead) const {
  const ClientMemory::Pool& shared = state(pool);
  if (ahead) return shared.used < limit(pool) / 4 * 3;
  return shared.used < limit(pool) && (shared.waiting.empty() || shared.waiting.begin()->second == this);
}

bool MemoryAccount::may_keep_spare_input() const {
  return state(MemoryPool::input).used < limit(MemoryPool::input) / 4;
}

size_t MemoryAccount::reply_room(bool ahead) const {
  if (is_open(MemoryPool::large_replies, ahead)) return SIZE_MAX;
  if (held(MemoryPool::large_replies) != 0) return 0;
  const ClientMemoryLimits& limits = memory_->limits_;
  return bytes_beyond(is_open(MemoryPool::small_replies, ahead) ? limits.max_small_bytes : limits.allowance,
                      held(MemoryPool::small_replies));
}

bool MemoryAccount::may_overdraw(size_t bytes) const {
  const MemoryPool small = MemoryPool::small_replies, large = MemoryPool::large_replies;
  return held(small) + held(large) + bytes <= memory_->limits_.allowance ||
         state(small).used + state(large).used + bytes <= limit(small) + limit(large) + resp::kMaxReplyBytes;
}

bool MemoryAccount::request_command(size_t bytes, bool ahead) {
  const MemoryPool pool = MemoryPool::commands;
  if (held(pool) + bytes <= memory_->limits_.allowance || is_open(pool, ahead)) return true;
  if (!ahead) refused_ = Refusal{pool, bytes};
  return false;
}

bool MemoryAccount::request_reply(size_t bytes, bool ahead) {
  if (bytes <= reply_room(ahead)) return true;
  const bool is_small = held(MemoryPool::large_replies) == 0 &&
                        held(MemoryPool::small_replies) + bytes <= memory_->limits_.max_small_bytes;
  if (!ahead) refused_ = Refusal{is_small ? MemoryPool::small_replies : MemoryPool::large_replies, bytes};
  return false;
}

// --- waiting

void MemoryAccount::begin_turn() {
  refused_.reset();
  has_turn_ = ticket_ && is_open(ticket_->pool, false);
  if (!has_turn_) return;
  ClientMemory::Pool& pool = state(ticket_->pool);
  pool.clock += 1 + ticket_->bytes / pool.waiting.size();
}

void MemoryAccount::end_turn(size_t requests) {
  constexpr size_t kMaxCountedRequests = 64;
  if (ticket_ && (has_turn_ || !refused_ || refused_->pool != ticket_->pool)) leave_queue();
  if (!refused_ || ticket_) return;
  ClientMemory::Pool& pool = state(refused_->pool);
  const size_t bytes = std::max(refused_->bytes, memory_->limits_.allowance) *
                       std::clamp<size_t>(requests, 1, kMaxCountedRequests);
  ticket_ = Ticket{refused_->pool, bytes, pool.waiting.emplace(pool.clock + bytes, this)};
  wake_first(refused_->pool);
}

void MemoryAccount::stop_waiting() {
  refused_.reset();
  if (ticket_) leave_queue();
}

void MemoryAccount::leave_queue() {
  const Ticket ticket = *std::exchange(ticket_, std::nullopt);
  state(ticket.pool).waiting.erase(ticket.place);
  wake_first(ticket.pool);
}

void MemoryAccount::wake_first(MemoryPool pool) const {
  const ClientMemory::Pool& shared = state(pool);
  if (!shared.waiting.empty() && shared.used < limit(pool)) shared.waiting.begin()->second->wake_();
}

bool MemoryAccount::must_evict(int64_t stalled_ms, bool held_up) const {
  return std::ranges::any_of(kAllMemoryPools, [&](MemoryPool pool) {
    const bool is_reply = pool == MemoryPool::small_replies || pool == MemoryPool::large_replies;
    if (held(pool) <= memory_->limits_.allowance || (!is_reply && !held_up) || is_open(pool, true))
      return false;
    return stalled_ms >= (state(pool).waiting.empty() ? kPatienceMs : kUrgentPatienceMs);
  });
}

}  // namespace paxoscope::native
