// The clients of the key/value lab. The test calls the student's Clerk, which calls the servers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/types.h"
#include "model/value.h"

namespace paxoscope::testing {

/// A position in Transcript::events.
using EventIndex = uint32_t;

enum class ClerkInterface : uint8_t {
  none,      ///< The program is no key/value lab.
  appends,   ///< Get, Put and Append, each of which takes effect exactly once.
  versions,  ///< Get and a conditional Put, which may return ErrMaybe.
};

/// Which part of a key/value solution is at fault. It is `none` for other programs.
enum class Layer : uint8_t { none, unknown, clerk, service, raft };

enum class ClerkAction : uint8_t { get, put, append };

/// The limits of the course's tests with snapshots, in bytes: for Raft's state, and for the snapshot of one
/// Clerk and one short key.
inline constexpr int64_t kMaxRaftStateBytes = 8'000, kMaxSmallSnapshotBytes = 500;

/// What a Clerk's method has returned. What it does not return is empty or 0.
struct ClerkResult {
  std::string value = {};
  int64_t version = 0;
  std::string error = {};
};

/// One call of a Clerk's method. Its events are set once the player has seen them.
struct ClerkOperation {
  enum class Outcome : uint8_t { unknown, ok, wrong_version };

  uint32_t clerk = 0;  ///< From 1.
  ClerkAction action = ClerkAction::get;
  std::string key = {};
  std::string value = {};     ///< What it writes. No value contains another, but an Append may be repeated.
  int64_t version = 0;        ///< What a conditional Put expects. An earlier result has shown this version.
  std::string replaces = {};  ///< The value that the key had at that version.
  EventIndex invoked = 0;
  std::optional<EventIndex> returned = {};
  ClerkResult result = {};

  [[nodiscard]] bool writes() const { return action != ClerkAction::get; }
  /// An open operation, ErrMaybe and any error that the lab does not define are all `unknown`.
  [[nodiscard]] Outcome outcome() const;
  /// "C2's Append(x, v7.)" or "C1's Put(x, v7., version 3)"
  [[nodiscard]] std::string text(ClerkInterface interface) const;
  /// `"v3.v7."`, `"v7." with version 4` or "ErrVersion". A long value keeps only its end.
  [[nodiscard]] std::string result_text(ClerkInterface interface) const;
};

/// An RPC from a Clerk to a server.
struct ClerkCall {
  size_t operation = 0;  ///< Its position in Transcript::clerk_operations.
  ServerId server = 0;
  std::string arguments = {};  ///< The values in the request.
  Value reply = {};
  EventIndex sent = 0;
  std::optional<EventIndex> delivered = {}, answered = {};
  std::optional<EventIndex> ended =
      {};               ///< When Call returned. The request may still be delivered afterwards.
  bool failed = false;  ///< Call returned false.

  /// Whether the reply plainly says that the server did not serve the request, as ErrWrongLeader does.
  [[nodiscard]] bool was_refused() const;
};

/// Returns the value of the write with this number, such as "v7.".
std::string clerk_value(size_t number);
std::string_view action_name(ClerkAction action);

}  // namespace paxoscope::testing
