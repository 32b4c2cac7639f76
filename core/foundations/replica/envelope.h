// What one server sends to another, as the network sees it: only the protocol that wrote a message can read it.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "base/counted.h"
#include "base/types.h"

namespace paxoscope {

/// A message, which never changes and which copies share. All that a server sent at once lies in one block, so that no
/// message needs memory of its own.
class Letter {
 public:
  Letter() = default;
  /// `M` must be what the sender's protocol put there.
  template <class M>
  const M& as() const {
    return *static_cast<const M*>(message_);
  }

 private:
  template <class M>
  friend class Letters;
  struct Block {
    virtual ~Block() = default;
    /// Its last letter is gone.
    virtual void retire() = 0;
    static void destroy(Block* block) { block->retire(); }
    uint32_t holders = 0;
  };
  Letter(Block* block, const void* message) : block_(block), message_(message) {}

  CountedRef<Block> block_;
  const void* message_ = nullptr;
};

struct Envelope {
  ServerId from = 0;
  ServerId to = 0;
  uint8_t kind = 0;  ///< counted by the protocol, below ProtocolInfo::message_kinds
  Letter letter;
};

/// The messages of one protocol on their way into envelopes. A block whose letters are all gone is used again. Letters may
/// outlive this object. A copy begins empty.
template <class M>
class Letters {
 public:
  Letters() = default;
  Letters(const Letters&) {}
  Letters(Letters&&) noexcept = default;
  Letters& operator=(Letters&&) noexcept = default;

  /// To be filled. M has `from`, `to` and a variant `body`, whose index is the kind.
  std::vector<M>& open() {
    if (block_ == nullptr) block_ = next_block();
    return block_->messages;
  }
  void hand_out(std::vector<Envelope>& out) {
    if (block_ == nullptr || block_->messages.empty()) return;
    Own* block = block_.release();
    if (!spares_) spares_ = CountedRef<Spares>(new Spares);
    block->home = spares_;
    for (const M& message : block->messages)
      out.push_back({message.from, message.to, static_cast<uint8_t>(message.body.index()), Letter(block, &message)});
  }

 private:
  static constexpr size_t kUsual = 4;  ///< one for each of a few peers
  static constexpr size_t kMostSpares = 8;
  /// The memory of a larger burst is freed, because each checkpoint of a simulation would keep it.
  static constexpr size_t kMaxSpareCapacity = 512;
  struct Own;
  struct Spares {
    uint32_t holders = 0;
    uint32_t count = 0;
    std::unique_ptr<Own> blocks[kMostSpares];
  };
  struct Own final : Letter::Block {
    std::vector<M> messages;
    CountedRef<Spares> home;  ///< only while letters hold this block: a spare one would keep its own owner alive

    void retire() override {
      std::unique_ptr<Own> self(this);
      const CountedRef<Spares> spares = std::move(home);
      messages.clear();
      if (spares->count < kMostSpares && messages.capacity() <= kMaxSpareCapacity) spares->blocks[spares->count++] = std::move(self);
    }
  };

  [[gnu::noinline]] std::unique_ptr<Own> next_block() {
    if (spares_ && spares_->count > 0) return std::move(spares_->blocks[--spares_->count]);
    auto block = std::make_unique<Own>();
    block->messages.reserve(kUsual);
    return block;
  }

  std::unique_ptr<Own> block_;
  CountedRef<Spares> spares_;
};

}  // namespace paxoscope
