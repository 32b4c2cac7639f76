// A condition on a server's variable, such as "A decidedIdx > 1" or "A promisedRnd < B promisedRnd".
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope {

/// A variable, or on the right of the operator also a value. The kind of the left variable decides which.
struct ComparedWord {
  ServerId server = 0;  ///< 0 if none is named.
  std::string word;
};

/// An operator, as the outcomes for which it is true.
struct ComparisonOperator {
  std::string_view symbol;
  bool if_less = false, if_equal = false, if_greater = false;

  [[nodiscard]] bool accepts(std::strong_ordering order) const {
    return std::is_lt(order) ? if_less : std::is_gt(order) ? if_greater : if_equal;
  }
  [[nodiscard]] bool needs_order() const { return if_less != if_greater; }
};

struct VariableComparison {
  ComparedWord left;
  ComparisonOperator comparing;
  ComparedWord right;
};

/// Returns nothing if `text` has no operator.
std::optional<Result<VariableComparison>> parse_variable_comparison(std::string_view text);
std::string format_variable_comparison(const VariableComparison& comparison);

}  // namespace paxoscope
