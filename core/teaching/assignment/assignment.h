// A task in which a student constructs a run by hand, and its text form for links.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "world/action.h"

namespace paxoscope::assignment {

inline constexpr uint32_t kMinClusterSize = 2;
inline constexpr uint32_t kMaxClusterSize = 7;
inline constexpr uint32_t kMaxMoves = 200;
inline constexpr size_t kMaxActions = 600;  ///< Moves and drops together.
inline constexpr uint32_t kMaxProposals = 12;
inline constexpr size_t kMaxOpeningActions = 32;
inline constexpr size_t kMaxGoalClaims = 4;
inline constexpr size_t kMaxTitleBytes = 80;
inline constexpr size_t kMaxDescriptionBytes = 600;
inline constexpr size_t kMaxAssignmentBytes = 8000;  ///< The limit on the text form.

/// What a teacher can permit; delivering a message is always permitted. `partition` covers cutting and
/// healing links. The order is part of the text form.
enum class Permission : uint8_t { drop, timeout, propose, crash, restart, partition, duplicate };
inline constexpr Permission kPermissions[] = {
    Permission::drop,    Permission::timeout,   Permission::propose,  Permission::crash,
    Permission::restart, Permission::partition, Permission::duplicate};

/// Returns a value for Assignment::permissions.
constexpr uint32_t permission_bits(std::initializer_list<Permission> permissions) {
  uint32_t bits = 0;
  for (const Permission permission : permissions) bits |= 1U << static_cast<uint32_t>(permission);
  return bits;
}
/// Returns a label such as "Crash servers".
const char* permission_label(Permission permission);

/// What the teacher sets. Show a student the texts of their Variant, in which the servers are renamed.
struct Assignment {
  std::string title = {};  ///< Here and in `description`, "{A}" stands for the server that has A's part.
  std::string description = {};
  std::string protocol = {};
  uint32_t servers = 3;
  bool textbook = true;
  std::vector<std::string> logs = {};     ///< Initial logs as in Setup: "A: 1 1 2".
  std::vector<std::string> opening = {};  ///< Actions that are played before the student's first move.
  std::vector<std::string> disabled_rules = {};
  uint32_t permissions = 0;
  std::vector<std::string> goal = {};  ///< Claims that must all hold at one moment; see goal.h.
  uint32_t max_moves = 40;
  uint32_t max_crashes = 2;
  bool has_variants = true;  ///< Each student gets a variant of their own.

  [[nodiscard]] bool permits(Permission permission) const {
    return (permissions & permission_bits({permission})) != 0;
  }
  /// Returns whether the student's screen should offer this kind of action at all.
  [[nodiscard]] bool permits(ActionKind kind) const;
  bool operator==(const Assignment&) const = default;
};

/// Fails if a field is outside its limits. make_variant() checks what the fields mean.
Result<void> check_limits(const Assignment& assignment);

/// Returns "task1.<base64url>.<checksum>", which needs no escaping in a URL, XML or JSON.
std::string format_assignment(const Assignment& assignment);
/// Reads what format_assignment() wrote, and checks its limits.
Result<Assignment> parse_assignment(std::string_view text);
/// Reads the first assignment in `text`, which is usually a link.
Result<Assignment> find_assignment(std::string_view text);
/// Returns eight hexadecimal digits that depend on every field.
std::string assignment_id(const Assignment& assignment);

/// Returns the labels of the permitted actions, beginning with "Deliver messages".
std::vector<std::string> permitted_actions(const Assignment& assignment);
/// Returns the limits as sentences: "Use at most 30 moves, including at most 1 crash. Drops are free."
std::string describe_limits(const Assignment& assignment);

}  // namespace paxoscope::assignment
