// What entries and memberships of Raft are called.
#pragma once

#include <string>
#include <string_view>

#include "base/epoch.h"
#include "raft/messages.h"

namespace paxoscope {

/// A term as an epoch, and whose it is: its leader's, or the candidate's that was voted for; 0: not known.
inline Epoch term_epoch(raft::Term term, ServerId owner) { return term == 0 ? Epoch{} : Epoch{1, term, 0, owner, true}; }
/// What an entry with this label is called, be it a command or something else.
std::string entry_label(const raft::Mark& mark, std::string_view label);
/// "A B C", and while it is joint "A B → A C".
std::string named_membership(const std::vector<std::string>& names, const raft::Membership& membership);
/// Ties an entry of the log to views: a command's identity, or one of its own.
template <class T>
uint64_t entry_identity(const raft::Mark& mark, const T& entry, LogIndex index) {
  if (mark.kind == raft::EntryKind::normal) return entry.identity();
  // Above any client's number and try.
  return UINT64_C(0xffff) << 48 | (static_cast<uint64_t>(mark.term) & 0xffffff) << 24 | (index & 0xffffff);
}

}  // namespace paxoscope
