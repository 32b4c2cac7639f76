// The spellings that programs use for the fields of Raft's messages.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "base/result.h"

namespace paxoscope::testing {

enum class FieldRole : uint8_t {
  none,
  term,
  prev_index,
  prev_term,
  last_index,
  last_term,
  snapshot_index,
  snapshot_term,
  leader_commit,
  leader_id,
  entries,
  entry_terms,  ///< The terms of the entries: a field of each entry, or a list beside the entries.
  match_index,
  granted,
  success,
  rejected,     ///< A flag that is set on every refusal.
  objection,    ///< A flag that is set on some refusals, such as "Conflict".
  result_code,  ///< A number or text that stands in for a flag.
  pre_vote,
};
inline constexpr size_t kFieldRoleCount = static_cast<size_t>(FieldRole::pre_vote) + 1;

struct FieldMeaning {
  /// If two fields have the same role, the one with the higher rank wins.
  enum class Rank : uint8_t { variant, paper, user };
  FieldRole role = FieldRole::none;
  Rank rank = Rank::variant;
};

/// Returns `name` in lower case, with only its letters and digits.
std::string fold_name(std::string_view name);

class FieldNames {
 public:
  /// Adds a spelling, given as "prevlogindex=NAME".
  Result<void> add(std::string_view assignment);

  /// Looks a field's name up. It caches the answer, since a run repeats a few names many times.
  FieldMeaning meaning(std::string_view name);

 private:
  std::map<std::string, FieldRole> user_roles_;  ///< By folded name.
  std::map<std::string, FieldMeaning, std::less<>> cache_;
};

}  // namespace paxoscope::testing
