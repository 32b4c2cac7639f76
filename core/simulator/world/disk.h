// A simulated disk: what a crash leaves, and the writes that are on their way to it. A value, like the world it is in.
#pragma once

#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/copied.h"
#include "base/hash_members.h"
#include "base/rng.h"
#include "base/types.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/replica.h"

namespace paxoscope {

enum class DiskState : uint8_t {
  ok,
  full,  ///< nothing is written; what waits goes on when there is room again
  lies,  ///< it reports writes that it has not made
};
/// Returns the word for a state in an action, as in "disk A full".
constexpr const char* disk_state_name(DiskState state) {
  return state == DiskState::full ? "full" : state == DiskState::lies ? "lies" : "ok";
}

/// Each write carries all of a server's storage, so a later one makes the earlier ones real, and a crash leaves the storage as
/// of some write, never a mixture: a batch that is torn fails its checksum.
class SimDisk {
 public:
  /// Writes that wait; beyond, new ones join the last of them and become durable with it (group commit).
  static constexpr size_t kMaxQueued = 64;

  struct Write {
    uint64_t number = 0;  ///< of the newest commit in it
    TimeUs due_us = 0;
    Copied<Durable<Command>> content;
    uint64_t event = 0;   ///< that made the newest commit in it; for those who watch

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher, add(number, due_us, content), skip(event));
    }
  };

  explicit SimDisk(Copied<Durable<Command>> content) : content_(std::move(content)) {}

  /// What a crash leaves, a torn tail aside.
  const Durable<Command>& content() const { return *content_; }
  /// For what does not go through the queue.
  Durable<Command>& content() { return *content_; }
  void replace_content(Copied<Durable<Command>> content) {
    content_ = std::move(content);
    ++version_;
  }
  /// Grows whenever a write reaches the disk, or its content is replaced.
  uint64_t version() const { return version_; }
  DiskState state() const { return state_; }
  /// On their way, oldest first; their due times ascend.
  const std::vector<Write>& queue() const { return queue_; }
  /// It has reported writes that it does not hold.
  bool owes() const { return owes_; }
  /// The write that is done next; null: none, or none can be.
  const Write* next() const { return queue_.empty() || state_ == DiskState::full ? nullptr : &queue_.front(); }

  /// Another write starts; it is done at `due_us`, and not before those ahead of it. Returns when.
  TimeUs write(uint64_t number, TimeUs due_us, Copied<Durable<Command>> content, uint64_t event = 0) {
    if (!queue_.empty() && due_us < queue_.back().due_us) due_us = queue_.back().due_us;
    if (queue_.size() < kMaxQueued) {
      queue_.push_back({number, due_us, std::move(content), event});
    } else {
      queue_.back() = {number, due_us, std::move(content), event};
    }
    return due_us;
  }
  /// The oldest write is done, or said to be. `keep_decided`: the decided index is in a file of its own, so that an older
  /// write of everything else does not take it back. Returns the write's number.
  uint64_t complete(bool keep_decided) {
    PAXO_ASSERT(next() != nullptr);
    const uint64_t number = queue_.front().number;
    owes_ = state_ == DiskState::lies;
    if (!owes_) reach(queue_.front(), keep_decided);
    queue_.erase(queue_.begin());
    return number;
  }
  /// What waits is not done before `now_us`: the disk, or its server, has stood still.
  void delay_until(TimeUs now_us) {
    for (Write& write : queue_)
      if (write.due_us < now_us) write.due_us = now_us;
  }
  void set_state(DiskState state) { state_ = state; }
  /// Returns how long each write takes while the disk is slow, or else 0.
  TimeUs slow_us() const { return slow_us_; }
  /// Applies to writes that start from now on.
  void slow_down(TimeUs write_us) { slow_us_ = write_us; }
  /// Ends slow_down(). The slow writes that wait become due at `now_us`.
  void speed_up(TimeUs now_us) {
    if (std::exchange(slow_us_, 0) == 0) return;
    for (Write& write : queue_) write.due_us = now_us;
  }

  /// The writes that wait are lost. With `torn`, a prefix of them had reached a disk that works: as many as `torn` draws.
  void crash(Rng* torn, bool keep_decided) {
    if (torn != nullptr && state_ == DiskState::ok && !queue_.empty()) {
      const uint64_t reached = torn->below(queue_.size() + 1);
      if (reached > 0) reach(queue_[reached - 1], keep_decided);
    }
    queue_.clear();
    owes_ = false;
  }
  /// An empty disk in its place, which works.
  void replace(Copied<Durable<Command>> content) {
    const uint64_t version = version_ + 1;
    *this = SimDisk(std::move(content));
    version_ = version;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(content_, queue_, state_, owes_, slow_us_), skip(version_));
  }

 private:
  void reach(Write& write, bool keep_decided) {
    if (keep_decided) write.content->learn_decided(*content_);
    replace_content(std::move(write.content));
  }

  Copied<Durable<Command>> content_;
  std::vector<Write> queue_;
  DiskState state_ = DiskState::ok;
  bool owes_ = false;
  TimeUs slow_us_ = 0;
  uint64_t version_ = 1;
};

}  // namespace paxoscope
