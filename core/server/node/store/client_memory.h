// Bounds the memory that all clients of a server hold together.
//
// Each connection has an account. Whatever it holds beyond a small allowance counts toward a pool. A
// connection asks before it starts a command or builds a reply, and waits if the pool is full. There are
// separate pools so that clients that hoard large replies cannot delay writes or small replies.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace paxoscope::native {

enum class MemoryPool : uint8_t {
  input,     ///< Input buffers. Only reading ahead is refused, so a command can always be completed.
  commands,  ///< Commands in flight that have no reply reserved.
  small_replies,
  large_replies,
};
inline constexpr size_t kMemoryPools = 4;

struct ClientMemoryLimits {
  /// What each connection may hold in each pool without being counted.
  size_t allowance = size_t{16} << 10;
  /// A connection with more replies than this belongs to the pool of large replies. It is enough for one
  /// command that carries the largest value and returns another.
  size_t max_small_bytes = (size_t{2} << 20) + (size_t{64} << 10);
  /// The size at which each pool is full. The last grant can exceed it by one command or reply.
  std::array<size_t, kMemoryPools> pools = {size_t{128} << 20, size_t{32} << 20, size_t{128} << 20,
                                            size_t{160} << 20};
};

class MemoryAccount;

/// The pools of one server. They and their accounts belong to one thread.
class ClientMemory {
 public:
  explicit ClientMemory(const ClientMemoryLimits& limits = {}) : limits_(limits) {}

  /// Returns the bytes that count toward the pools, including reservations.
  [[nodiscard]] size_t used_bytes() const;
  /// Returns how many connections were closed to make room.
  [[nodiscard]] uint64_t evictions() const { return evictions_; }
  void count_eviction() { ++evictions_; }

 private:
  friend class MemoryAccount;

  /// Fair queueing: an account's key is the pool's clock plus the size of its requests. Small demands go
  /// first, but cannot starve a large one.
  using Queue = std::multimap<uint64_t, MemoryAccount*>;
  struct Pool {
    size_t used = 0;
    Queue waiting = {};
    uint64_t clock = 0;  ///< What each waiting account would have had if every turn were shared equally.
  };

  ClientMemoryLimits limits_;
  std::array<Pool, kMemoryPools> pools_;
  uint64_t evictions_ = 0;
};

/// What one connection holds, and its place in the queue of a full pool.
///
/// A request is made `ahead` if the client has earlier replies to read, or the reply would have to wait for
/// earlier ones. Such a request leaves the last quarter of a pool to clients that need memory to make
/// progress. It joins no queue, because the connection tries again when its own output moves.
class MemoryAccount {
 public:
  /// How long a client may read nothing while others wait for the memory that it holds.
  static constexpr int64_t kUrgentPatienceMs = 2'000;
  /// How long it may read nothing while that memory only keeps others from working ahead.
  static constexpr int64_t kPatienceMs = 10'000;

  /// A client that leaves more than this unacknowledged in its socket has earlier replies to read.
  static constexpr size_t kMaxUnreadBytes = size_t{64} << 10;
  /// Returns when to look again at such a socket, which reports nothing when it has drained.
  static int64_t socket_poll_ms(int64_t waited_ms) { return std::clamp<int64_t>(waited_ms / 4, 1, 1'000); }

  /// `wake` asks the connection to take a turn later. It must not use any account before it returns.
  MemoryAccount(std::shared_ptr<ClientMemory> memory, std::function<void()> wake);
  MemoryAccount(const MemoryAccount&) = delete;
  MemoryAccount& operator=(const MemoryAccount&) = delete;
  ~MemoryAccount();

  // Each of these reports the total that the connection holds now.
  void hold_input(size_t bytes) { hold(MemoryPool::input, bytes); }
  void hold_commands(size_t bytes) { hold(MemoryPool::commands, bytes); }
  void hold_replies(size_t bytes);

  /// Returns whether the connection may buffer input behind a command that cannot start.
  [[nodiscard]] bool may_read_ahead() const { return is_open(MemoryPool::input, true); }
  /// Returns whether the connection may keep a large input buffer that it does not need at the moment.
  [[nodiscard]] bool may_keep_spare_input() const;
  /// Returns whether it matters if a reply is requested `ahead`.
  [[nodiscard]] bool are_replies_crowded() const { return !is_open(MemoryPool::large_replies, true); }
  /// Returns the size of the largest reply that the connection may add now.
  [[nodiscard]] size_t reply_room(bool ahead) const;
  /// Returns whether the connection may keep `bytes` of a reply that was built without having been granted.
  /// Together, the pools of replies may be overdrawn by the size of the largest reply.
  [[nodiscard]] bool may_overdraw(size_t bytes) const;

  /// Requests are made between these two calls. If the last one was refused, the account waits in that
  /// pool's queue until it is woken. A turn without a refusal leaves the queue.
  void begin_turn();
  /// `requests` is about how many the connection has waiting. A client that wants less in all goes first.
  void end_turn(size_t requests);
  [[nodiscard]] bool request_command(size_t bytes, bool ahead);
  [[nodiscard]] bool request_reply(size_t bytes, bool ahead);
  /// Returns whether the account is in a queue, or joins one at the end of this turn.
  [[nodiscard]] bool is_waiting() const { return refused_.has_value(); }
  void stop_waiting();

  /// Returns whether a client that has read nothing for `stalled_ms` must be disconnected to make room. Its
  /// input and commands count against it only if they are `held_up` until it reads.
  [[nodiscard]] bool must_evict(int64_t stalled_ms, bool held_up) const;
  void count_eviction() { memory_->count_eviction(); }

 private:
  struct Refusal {
    MemoryPool pool;
    size_t bytes;
  };
  struct Ticket {
    MemoryPool pool;
    size_t bytes;
    ClientMemory::Queue::iterator place;
  };

  [[nodiscard]] ClientMemory::Pool& state(MemoryPool pool) const {
    return memory_->pools_[static_cast<size_t>(pool)];
  }
  [[nodiscard]] size_t limit(MemoryPool pool) const {
    return memory_->limits_.pools[static_cast<size_t>(pool)];
  }
  [[nodiscard]] size_t held(MemoryPool pool) const { return held_[static_cast<size_t>(pool)]; }
  [[nodiscard]] bool is_open(MemoryPool pool, bool ahead) const;
  void hold(MemoryPool pool, size_t bytes);
  void leave_queue();
  void wake_first(MemoryPool pool) const;

  std::shared_ptr<ClientMemory> memory_;
  std::function<void()> wake_;
  std::array<size_t, kMemoryPools> held_ = {};  ///< At most one of the two pools of replies is not 0.
  std::optional<Refusal> refused_;
  std::optional<Ticket> ticket_;
  bool has_turn_ = false;  ///< This turn began at the front of a queue whose pool had room.
};

}  // namespace paxoscope::native
