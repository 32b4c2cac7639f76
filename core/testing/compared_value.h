// Compares an application's values with their operator== if they have one, and otherwise by their encoding.
#pragma once

#include <concepts>
#include <memory>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include "library/encoding.h"

namespace paxoscope::detail {

/// A container declares operator== even if its elements have none, and that of a pointer compares addresses.
template <class T>
struct HasEquality : std::bool_constant<std::equality_comparable<T>> {};
template <class T>
struct HasEquality<std::shared_ptr<T>> : std::false_type {};
template <class First, class Second>
struct HasEquality<std::pair<First, Second>>
    : std::conjunction<HasEquality<std::remove_const_t<First>>, HasEquality<Second>> {};
template <class... Members>
struct HasEquality<std::tuple<Members...>> : std::conjunction<HasEquality<Members>...> {};
template <class... Alternatives>
struct HasEquality<std::variant<Alternatives...>> : std::conjunction<HasEquality<Alternatives>...> {};
template <class T>
requires(std::equality_comparable<T> && !std::same_as<T, typename T::value_type>) struct HasEquality<T>
    : HasEquality<typename T::value_type> {
};

template <class T>
bool are_equal(const T& one, const T& other) {
  if constexpr (HasEquality<T>::value)
    return one == other;
  else
    return to_bytes(one) == to_bytes(other);
}

/// A value without its type. Only values of one type may be compared.
struct ComparedValue {
  std::string bytes = {};
  std::shared_ptr<const void> value = {};
  bool (*equals)(const void*, const void*) = nullptr;  ///< Null if the bytes are compared.

  template <class T>
  static ComparedValue of(const T& value) {
    if constexpr (HasEquality<T>::value)
      return {to_bytes(value), std::make_shared<T>(value), [](const void* one, const void* other) {
                return are_equal(*static_cast<const T*>(one), *static_cast<const T*>(other));
              }};
    else
      return {to_bytes(value)};
  }

  bool operator==(const ComparedValue& other) const {
    return equals && other.equals ? equals(value.get(), other.value.get()) : bytes == other.bytes;
  }
};

}  // namespace paxoscope::detail
