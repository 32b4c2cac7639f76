// The entry type of real servers: bytes that only their host can read. So every protocol is compiled for two types alone,
// this one and the worlds' Command, whatever a host's own entries are.
#pragma once

#include <cstdint>
#include <cstring>
#include <new>
#include <string>
#include <string_view>

#include "base/counted.h"
#include "base/hash.h"
#include "storage/state_of.h"

namespace paxoscope {

/// Bytes that never change and that copies share.
class Payload {
 public:
  /// Empty: a no-op, which no host proposes.
  Payload() = default;
  explicit Payload(std::string_view bytes) : block_(bytes.empty() ? nullptr : Block::make(bytes)) {}
  std::string_view bytes() const {
    return !block_ ? std::string_view() : std::string_view(reinterpret_cast<const char*>(block_.get() + 1), block_->size);
  }
  /// For those who look at a server; what the bytes say, they cannot know.
  std::string_view label() const { return block_ ? "entry" : ""; }
  uint64_t identity() const {
    Hasher hasher;
    hasher.add(bytes());
    return hasher.value();
  }
  void add_to(Hasher& hasher) const { hasher.add(bytes()); }
  bool operator==(const Payload& other) const { return bytes() == other.bytes(); }

 private:
  struct Block {
    uint32_t holders;
    uint32_t size;

    static Block* make(std::string_view bytes) {
      auto* block = new (::operator new(sizeof(Block) + bytes.size())) Block{0, static_cast<uint32_t>(bytes.size())};
      std::memcpy(block + 1, bytes.data(), bytes.size());
      return block;
    }
    static void destroy(Block* block) { ::operator delete(block); }
  };
  CountedRef<Block> block_;
};

template <class A> void fields(A& a, Payload& m) {
  std::string_view bytes = m.bytes();
  a(bytes);
  if constexpr (A::kReads) m = Payload(bytes);
}

/// Stands for the state after entry `position`, which the host keeps in a file: it does so before a replica drops entries, and
/// carries the file to whoever gets this in a message.
struct StateName {
  LogIndex position = 0;

  bool operator==(const StateName&) const = default;
};
template <class A> void fields(A& a, StateName& m) { a(m.position); }
inline std::string text_of(const StateName& state) { return "the snapshot file at index " + std::to_string(state.position); }

template <>
struct StateOf<Payload> {
  static constexpr bool exists = true;
  using Type = StateName;

  static void apply(StateName& state, LogIndex index, const Payload&) { state.position = index; }
  template <class Visit>
  static StateName changes(const StateName& at_end, Visit&&) {
    return at_end;
  }
  static void merge(StateName& into, const StateName& changes) { into = changes; }
  static void add_to(const StateName& state, Hasher& hasher) { hasher.add(state.position); }
};

}  // namespace paxoscope
