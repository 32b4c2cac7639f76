// The disk of a toy protocol that has neither a log nor registers.
#pragma once

#include "replica/coded.h"
#include "replica/key_value.h"
#include "view/futures.h"

namespace paxoscope {

/// `Storage` has the field `members` and the function `describe(ServerView&)`.
template <class Storage>
struct LoglessDurable final : CodedDurable<Command, LoglessDurable<Storage>, Storage> {
  using CodedDurable<Command, LoglessDurable, Storage>::CodedDurable;
  void describe(const LogWindow&, ServerView& view) const override { this->storage().describe(view); }
  ServerSet members() const { return this->storage().members; }
  DiskFacts facts() const override { return {{}, {}, 0, 0, 0, 1, 1, members(), 0, UINT32_MAX}; }
  const Command* at(LogIndex) const override { return nullptr; }
  uint64_t identity(LogIndex) const override { return 0; }
  AttemptName attempt(LogIndex) const override { return {}; }
  Durable<Command>::Snapshot snapshot() const override { return {}; }
  AcceptedLog accepted() const override { return {}; }
  void configurations(std::vector<Configuration>& out) const override {
    if (members() != 0) out.push_back({1, members(), 0, 0, 0, true});
  }
  void registers(std::vector<HeldValue>& held) const override { held.clear(); }
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(this->storage()); }
  void learn_decided(const Durable<Command>&) override {}
};

}  // namespace paxoscope
