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

template <class T>
struct HasEquality;

// Overloads also match a class that is derived from one of these types.
std::true_type parts_have_equality(const void*);
template <class T>
std::false_type parts_have_equality(const std::shared_ptr<T>*);
template <class First, class Second>
std::conjunction<HasEquality<std::remove_const_t<First>>, HasEquality<Second>> parts_have_equality(
    const std::pair<First, Second>*);
template <class... Members>
std::conjunction<HasEquality<Members>...> parts_have_equality(const std::tuple<Members...>*);
template <class... Alternatives>
std::conjunction<HasEquality<Alternatives>...> parts_have_equality(const std::variant<Alternatives...>*);

/// A container declares operator== even if its elements have none, and that of a pointer compares addresses.
template <class T>
struct HasEquality : std::bool_constant<std::equality_comparable<T>&& decltype(detail::parts_have_equality(
                         std::declval<T*>()))::value> {};
template <class T>
requires(std::equality_comparable<T> && !std::same_as<T, typename T::value_type>) struct HasEquality<T>
    : HasEquality<typename T::value_type> {
};

template <class T>
bool are_equal(const T& one, const T& other) {
  if constexpr (HasEquality<T>::value) {
    if (one == other) return true;
    // An operator== that tells two decodings of the same bytes apart compares a pointer or a NaN.
    const std::string bytes = to_bytes(one);
    const Result<T> first = from_bytes<T>(bytes), second = from_bytes<T>(bytes);
    if (!first || !second || *first == *second) return false;
  }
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
