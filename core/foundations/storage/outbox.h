// What a server has to say: at once, or once the disk holds what it rests on.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "base/types.h"

namespace paxoscope {

/// A numbered write. Only committing makes one, and numbers are never used again.
class Write {
 public:
  template <class State>
  static Write commit(State& state) {
    return Write(state.commit());
  }
  static Write later(Write a, Write b) { return a.number_ > b.number_ ? a : b; }
  uint64_t number() const { return number_; }
  bool done(uint64_t durable) const { return number_ <= durable; }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(number_)); }

 private:
  explicit Write(uint64_t number) : number_(number) {}
  uint64_t number_;
};

/// At most `kMost` messages wait while a disk stands still; more are lost, as on a network.
template <class Message, size_t kMost>
struct Outbox {
  struct Waiting {
    uint64_t write;  ///< it leaves once this one is durable
    Message message;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(message), add_clock(write)); }
  };
  std::vector<Message> at_once;
  std::vector<Waiting> waiting;

  void send_after(uint64_t write, Message message) {
    if (waiting.size() < kMost) waiting.push_back({write, std::move(message)});
  }
  /// Moves what may leave by now. `durable_of(message)`: the newest write that counts as durable for it.
  template <class DurableOf>
  void release(std::vector<Message>& out, DurableOf&& durable_of) {
    if (out.empty()) out.swap(at_once);
    for (Message& message : at_once) out.push_back(std::move(message));
    at_once.clear();
    std::erase_if(waiting, [&](Waiting& next) {
      if (next.write > durable_of(next.message)) return false;
      out.push_back(std::move(next.message));
      return true;
    });
    // The memory of a burst is freed, because each checkpoint of a simulation would keep it.
    constexpr size_t kMaxSpareCapacity = 512;
    if (waiting.capacity() > kMaxSpareCapacity && waiting.empty()) waiting = std::vector<Waiting>();
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(at_once, waiting)); }
};

/// Adds what a server has to say to others; what it says to itself it hears at once. `take(out)` adds all that it sends now.
template <class Message, class Take, class Hear>
void take_for_others(ServerId self, std::vector<Message>& out, Take&& take, Hear&& hear) {
  std::vector<Message> own;
  do {
    own.clear();
    size_t kept = out.size();
    take(out);
    for (size_t i = kept; i < out.size(); ++i) {
      if (out[i].to == self) {
        own.push_back(std::move(out[i]));
      } else {
        if (kept != i) out[kept] = std::move(out[i]);
        ++kept;
      }
    }
    out.resize(kept);
    for (const Message& message : own) hear(message);
  } while (!own.empty());
}

}  // namespace paxoscope
