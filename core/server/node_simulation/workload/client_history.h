// What the simulated clients sent to one cluster, and what they were told.
//
// Every written value is unique, so a read identifies the write that it saw. Lists are only appended to, so
// the longest value that a list was seen to have gives the order of all its writes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/types.h"
#include "history/history.h"

namespace paxoscope::native::sim::workload {

/// Keys are numbered: first the lists, then the registers with large values, then the other registers.
using Key = uint32_t;
inline constexpr Key kListKeys = 2, kLargeKeys = 4, kRegisterKeys = 3;
inline constexpr Key kFirstLargeKey = kListKeys, kFirstRegisterKey = kFirstLargeKey + kLargeKeys;
inline constexpr Key kKeys = kFirstRegisterKey + kRegisterKeys;
/// Ends each element of a list.
inline constexpr char kElementEnd = ',';

constexpr bool is_list(Key key) {
  return key < kListKeys;
}
const char* key_name(Key key);

/// What an operation does to one key. The empty string stands for a missing key.
struct Access {
  enum class Kind : uint8_t {
    read,
    stale_read,  ///< A read after READONLY.
    write,
    compare_and_set,
    append,
  };
  Kind kind = Kind::read;
  Key key = 0;
  std::string value = {};     ///< What is written or appended, or what was read.
  std::string expected = {};  ///< For compare_and_set.
  bool applied = true;        ///< False if a compare_and_set found another value.
  uint64_t length = 0;        ///< The reply to an append: the list's new length in bytes.

  [[nodiscard]] bool reads() const { return kind == Kind::read || kind == Kind::stale_read; }
};

/// A command, a transaction, or all attempts at a write in a session. Its accesses are atomic.
struct Operation {
  enum class Outcome : uint8_t {
    unknown,
    ok,
    failed,  ///< The reply promised that it had no effect.
  };
  uint32_t number = 0;      ///< Unique in a run.
  uint64_t connection = 0;  ///< 0 if it may be sent on several connections.
  ServerId server = 0;      ///< Where it was sent first.
  std::vector<Access> accesses = {};
  Outcome outcome = Outcome::unknown;
  bool is_final = false;   ///< A read after the faults have stopped, or a backup.
  bool is_backup = false;  ///< It stands for what a backup holds.
  /// Order numbers, as in HistoryOperation. An operation with an unknown outcome never returns.
  uint64_t invoked = 0, returned = kNever;
  TimeUs ended_us = 0;

  [[nodiscard]] bool ok() const { return outcome == Outcome::ok; }
};

/// Returns the commands without their values read, such as "SET r1 17".
std::string label_of(const Operation& operation);
/// Returns a phrase such as "operation 9 (SET r1 17 at server 2)".
std::string describe(const Operation& operation);

struct ClientHistory {
  std::map<Key, std::string> initial = {};  ///< What a restored cluster began with.
  std::vector<Operation> operations = {};   ///< Those of one connection are in the order of sending.
};

}  // namespace paxoscope::native::sim::workload
