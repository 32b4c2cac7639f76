// A 64-bit hash over values, fed field by field: the same number with every compiler, 32 or 64 bit.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

#include "base/hex.h"

namespace paxoscope {

/// Accumulates 64-bit words. Order matters. Not cryptographic.
class Hasher {
 public:
  /// Returns the model checker's hasher, which leaves out what add_clock() is given.
  static Hasher timeless() {
    Hasher hasher;
    hasher.timeless_ = true;
    return hasher;
  }
  /// Adds values that only say when something happens: times, random timeouts and the numbers of disk writes. In the model
  /// checker no time passes, a timer fires at any moment and writes complete at once, so they make no difference there.
  template <class... Values>
  void add_clock(const Values&... values) {
    if (!timeless_) add(values...);
  }
  /// Adds nothing. In PAXO_HASH_MEMBERS it lists the members that are no state, or that the function hashes
  /// in its own way.
  template <class... Values>
  void skip(const Values&...) {}
  /// Adds numbers, texts, what has `add_to` or `add_to_hash`, and pointers, optionals, pairs and ordered containers of these.
  template <class... Values>
  void add(const Values&... values) {
    (add_one(values), ...);
  }
  uint64_t value() const {
    uint64_t x = state_;
    x ^= x >> 30;
    x *= 0xbf58476d1ce4e5b9ull;
    x ^= x >> 27;
    x *= 0x94d049bb133111ebull;
    return x ^ (x >> 31);
  }

 private:
  template <class Value>
  void add_one(const Value& value) {
    if constexpr (std::is_convertible_v<Value, std::string_view>) {
      add_text(value);
    } else if constexpr (!std::is_class_v<Value> && !std::is_pointer_v<Value>) {
      add_word(static_cast<uint64_t>(value));
    } else if constexpr (requires { value->add_to(*this); }) {
      add_word(value ? 1 : 0);
      if (value) value->add_to(*this);
    } else if constexpr (requires { value.add_to(*this); }) {
      value.add_to(*this);
    } else if constexpr (requires { add_to_hash(*this, value); }) {
      add_to_hash(*this, value);  // a free function beside the type
    } else if constexpr (requires { *value; }) {
      add_word(value ? 1 : 0);
      if (value) add_one(*value);
    } else if constexpr (requires { value.second; }) {
      add(value.first, value.second);
    } else {
      static_assert(requires { value.begin(); }, "Paxoscope cannot hash this type. Give it add_to(), add_to_hash() or fields().");
      static_assert(!requires { typename Value::hasher; }, "The order of a hash table depends on the platform.");
      add_word(value.size());
      for (const auto& element : value) add_one(element);
    }
  }
  void add_word(uint64_t value) {
    state_ ^= value;
    state_ *= 0x9fb21c651e98df25ull;
    state_ ^= state_ >> 32;
  }
  void add_text(std::string_view text) {
    add_word(text.size());
    uint64_t word = 0xcbf29ce484222325ull;
    for (char c : text) {
      word ^= static_cast<unsigned char>(c);
      word *= 0x100000001b3ull;
    }
    add_word(word);
  }

  uint64_t state_ = 0x9e3779b97f4a7c15ull;
  bool timeless_ = false;
};

/// Of these values, as Hasher::add takes them.
template <class... Values>
uint64_t hash_of(const Values&... values) {
  Hasher hasher;
  hasher.add(values...);
  return hasher.value();
}

/// Adds a value that has `add_to`, or a pointer to one. A type without that member overloads this function instead.
template <class Value>
  requires(requires(const Value& value, Hasher& hasher) { value.add_to(hasher); } ||
           requires(const Value& value, Hasher& hasher) { value->add_to(hasher); })
void add_to_hash(Hasher& hasher, const Value& value) {
  hasher.add(value);
}

/// 16 lower-case hex digits: the form in which hashes and seeds travel in JSON.
inline std::string hex16(uint64_t value) { return to_hex(value, 16); }

}  // namespace paxoscope
