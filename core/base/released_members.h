// Lets a released struct gain members without breaking programs that write `auto [a, b] = value`.
#pragma once

#include <cstddef>
#include <tuple>
#include <type_traits>
#include <utility>

/// Lists, inside the struct, the members that a structured binding names.
#define PAXO_RELEASED_MEMBERS(...)             \
  template <size_t I>                          \
  auto& get() {                                \
    return std::get<I>(std::tie(__VA_ARGS__)); \
  }                                            \
  template <size_t I>                          \
  const auto& get() const {                    \
    return std::get<I>(std::tie(__VA_ARGS__)); \
  }                                            \
  static_assert(true)

/// Goes with PAXO_RELEASED_MEMBERS, outside all namespaces. `count` is the number of listed members.
// NOLINTBEGIN(bugprone-macro-parentheses): a type cannot stand in parentheses.
#define PAXO_RELEASED_MEMBER_COUNT(Type, count)                            \
  template <>                                                              \
  struct std::tuple_size<Type> : std::integral_constant<size_t, count> {}; \
  template <size_t I>                                                      \
  struct std::tuple_element<I, Type>                                       \
      : std::remove_reference<decltype(std::declval<std::add_lvalue_reference_t<Type>>().get<I>())> {}
// NOLINTEND(bugprone-macro-parentheses)
