// The entries that a host puts into the replicated log.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/types.h"
#include "node/host/common/identity.h"
#include "node/storage.h"
#include "replica/codec.h"

namespace paxoscope::native {

// The first byte of an entry says what follows.
inline constexpr char kHostEntry = 'e';      ///< Followed by the state machine's entry.
inline constexpr char kReadMark = 'r';       ///< A read that goes through the log, where it has no effect.
inline constexpr char kWish = 'w';           ///< Followed by a Wish.
inline constexpr char kNewcomer = 'n';       ///< Followed by a Newcomer.
inline constexpr char kBrought = 'b';        ///< Followed by a BroughtPart, then by its PartOrigin.
inline constexpr char kNumberedEntry = 'o';  ///< Followed by a WriteHeader, then by another entry.
inline constexpr char kNewLearner = 'l';     ///< Like kNewcomer, for a server that joins without a vote.
inline constexpr char kLearnerChange = 'p';  ///< Followed by a LearnerChange.
inline constexpr char kNewSession = 's';
inline constexpr char kSessionEntry = 'x';  ///< Followed by a CommandId, then by the state machine's entry.

/// The encoded size of a WriteHeader.
inline constexpr size_t kWriteHeaderBytes = sizeof(ServerId) + sizeof(uint32_t) + 2 * sizeof(uint64_t);

/// Ends a server's time as a learner.
struct LearnerChange {
  ServerId server = 0;
  bool promote = false;  ///< True: it becomes a voter. False: it is removed.
};
template <class A>
void fields(A& a, LearnerChange& m) {
  a.id(m.server)(m.promote);
}

/// Names the servers that are to be members. With a leader, it asks for a leadership transfer instead.
struct Wish {
  ServerSet members = 0;
  ServerId leader = 0;
};
template <class A>
void fields(A& a, Wish& m) {
  a(m.members).id(m.leader);
}

/// A server that asks for an ID.
struct Newcomer {
  Identity::Server server;
};
template <class A>
void fields(A& a, Newcomer& m) {
  a(m.server);
}

/// One part of a backup that is being restored.
struct BroughtPart {
  uint64_t number = 0;
  std::string_view bytes;  ///< Empty after the last part.
};
template <class A>
void fields(A& a, BroughtPart& m) {
  a(m.number, m.bytes);
}

/// Says whose part that is. Entries in WALs before version 5 lack it.
struct PartOrigin {
  BackupId backup;
  ServerId sender = 0;
};
template <class A>
void fields(A& a, PartOrigin& m) {
  a(m.backup).id(m.sender);
}

/// Returns the entry that consists of `kind` and the encoded values.
template <class... Values>
std::string encode_entry(char kind, const Values&... values) {
  ByteWriter entry;
  entry.number(static_cast<uint8_t>(kind), 1);
  entry(values...);
  return entry.take();
}

/// Returns false unless `bytes` are exactly the encoding of these values.
template <class... Values>
bool decode_exactly(std::string_view bytes, Values&... values) {
  Reader in(bytes);
  in(values...);
  return in.done();
}

}  // namespace paxoscope::native
