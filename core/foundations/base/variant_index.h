// The position of an alternative in a variant type, for use as a case label.
#pragma once

#include <cstddef>
#include <type_traits>
#include <variant>

namespace paxoscope {

/// Requires that `Wanted` is one of the alternatives. The pointer only carries the variant's type.
template <class Wanted, class... Alternatives>
constexpr size_t variant_index(const std::variant<Alternatives...>*) {
  constexpr bool kMatches[] = {std::is_same_v<Wanted, Alternatives>...};
  size_t position = 0;
  while (!kMatches[position]) ++position;
  return position;
}

}  // namespace paxoscope
