// The replies that every MachineDriver keeps for their proposers, which may skip the commands by a snapshot.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "library/encoding.h"
#include "library/machine_entry.h"
#include "node/host/state/session_table.h"

namespace paxoscope::omnipaxos::detail {

/// Keeps each reply until a later entry of its proposer acknowledges it. No command's effect depends on this
/// table, so servers may differ in what they keep.
class KeptReplies {
 public:
  using Reply = native::SessionTable::Outcome;
  using RepliesByIndex = std::map<LogIndex, Reply>;

  /// Beyond this size, a proposer's oldest replies are dropped. Its newest one is kept in any case.
  static constexpr size_t kMaxBytesPerProposer = native::SessionTable::kMaxReplyBytes;

  /// Keeps the reply to the entry at `index`, and drops those that the entry acknowledges.
  void add(LogIndex index, const MachineEntry& entry, Reply reply) {
    // A proposer that lags by more than the mask seems to acknowledge more than it has.
    const LogIndex lag = (index - entry.acknowledged) & MachineEntry::kAcknowledgedMask;
    RepliesByIndex& replies = replies_[entry.proposer];
    size_t& bytes = bytes_[entry.proposer];
    bytes += size_of(reply);
    while (!replies.empty() && (replies.begin()->first + lag <= index || bytes > kMaxBytesPerProposer))
      bytes -= size_of(replies.extract(replies.begin()).mapped());
    replies.emplace_hint(replies.end(), index, std::move(reply));
  }

  [[nodiscard]] RepliesByIndex of(ServerId proposer) const {
    const auto found = replies_.find(proposer);
    return found == replies_.end() ? RepliesByIndex() : found->second;
  }

  [[nodiscard]] std::string encode() const { return std::string(kMark) + to_bytes(replies_); }

  /// Reverses encode().
  static Result<KeptReplies> decode(std::string_view bytes) {
    KeptReplies kept;
    if (!bytes.starts_with(kMark) || !Reader(bytes.substr(kMark.size()))(kept.replies_).done())
      return fail("its replies have an unknown format; use the release that wrote it, or a later one");
    for (const auto& [proposer, replies] : kept.replies_)
      for (const auto& indexed : replies) kept.bytes_[proposer] += size_of(indexed.second);
    return kept;
  }

 private:
  static constexpr std::string_view kMark = "replies 2\n";

  static size_t size_of(const Reply& reply) { return sizeof(RepliesByIndex::value_type) + reply.text.size(); }

  std::map<ServerId, RepliesByIndex> replies_;
  std::map<ServerId, size_t> bytes_;
};

}  // namespace paxoscope::omnipaxos::detail
