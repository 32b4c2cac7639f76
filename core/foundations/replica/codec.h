// One function per struct writes, reads, hashes and names it:
//   template <class A> void fields(A& a, Decide& m) { a.ballot("Ballot", m.ballot).index("Decided index", m.decided)(m.sync_decided); }
// What has a name is shown to a person; what stands in plain brackets is not. Whoever only writes, reads or hashes takes both the
// same way. Integers are little-endian, without padding; a count is held against the bytes that are left before memory is taken.
#pragma once

#include <algorithm>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash.h"
#include "storage/memory_sequence.h"

namespace paxoscope {

/// What all archives have. `Own::value(v)` takes one value; an archive that shows fields hides the named members below.
template <class Own>
class Archive {
 public:
  template <class... V>
  Own& operator()(V&... values) {
    (own().value(values), ...);
    return own();
  }
  /// The next named fields are only worth showing if this holds.
  Own& when(bool) { return own(); }
  template <class V>
  Own& count(const char*, V& v) { return (*this)(v); }
  template <class V>
  Own& index(const char*, V& v) { return (*this)(v); }
  template <class V>
  Own& flag(const char*, V& v) { return (*this)(v); }
  template <class V>
  Own& ballot(const char*, V& v) { return (*this)(v); }
  /// The id of a server, or 0.
  Own& id(ServerId& v) { return (*this)(v); }
  Own& server(const char*, ServerId& v) { return own().id(v); }
  Own& servers(const char*, ServerSet& v) { return (*this)(v); }
  /// That run together: at most kMaxServers.
  Own& members(const char* name, ServerSet& v) { return own().servers(name, v); }
  /// Entries from index `first` on.
  template <class V>
  Own& entries(LogIndex /*first*/, V& v) { return (*this)(v); }
  template <class V>
  Own& snapshot(V& v) { return (*this)(v); }

 private:
  Own& own() { return static_cast<Own&>(*this); }
};

class ByteWriter;

namespace detail {
template <class V> inline constexpr bool kList = false;
template <class V> inline constexpr bool kList<std::vector<V>> = true;
template <class V> inline constexpr bool kList<Entries<V>> = true;
template <class V> inline constexpr bool kSequence = false;
template <class V> inline constexpr bool kSequence<MemorySequence<V>> = true;
template <class V> inline constexpr bool kShared = false;
template <class V> inline constexpr bool kShared<std::shared_ptr<V>> = true;
template <class V> inline constexpr bool kVariant = false;
template <class... V> inline constexpr bool kVariant<std::variant<V...>> = true;
template <class V> inline constexpr bool kNumber = std::is_integral_v<V> || std::is_enum_v<V>;
template <class V> inline constexpr bool kOptional = false;
template <class V> inline constexpr bool kOptional<std::optional<V>> = true;
/// A map or set with unique keys. Pointers cannot be keys, because their order and equality depend on addresses.
template <class V>
concept Keyed = requires(V& v, typename V::value_type element) {
  requires !kShared<typename V::key_type>;
  v.insert(std::move(element)).second;
  v.clear();
};
template <class V>
concept Map = Keyed<V> && requires { typename V::mapped_type; };
template <class V>
concept HasOwnHash = requires(Hasher& hasher, const V& v) { add_to_hash(hasher, v); };

/// The codec's one error message. It is a class so that the compiler reports each type once.
template <class V>
struct CannotEncode {
  static_assert(sizeof(V) == 0,
                "Paxoscope cannot encode this type. Use integers, enums, bool, std::string, or vectors, maps, sets, optionals, "
                "variants and shared pointers of these. For a struct, define in its namespace: "
                "template <class A> void fields(A& a, MyStruct& m) { a(m.first, m.second); }");
};
}  // namespace detail

/// Goes through values field by field. `Own` has number(uint64_t, size_t bytes) and text(std::string_view).
template <class Own>
class Writing : public Archive<Own> {
 public:
  static constexpr bool kReads = false;

  template <class V>
  void value(const V& v) {
    if constexpr (detail::kNumber<V>) {
      own().number(static_cast<uint64_t>(v), sizeof v);
    } else if constexpr (std::is_convertible_v<V, std::string_view>) {
      own().text(v);
    } else if constexpr (std::is_same_v<V, std::vector<bool>>) {  // With libc++, its elements are proxies.
      own().number(v.size(), 4);
      for (const bool one : v) value(one);
    } else if constexpr (detail::kList<V>) {
      own().number(v.size(), 4);
      for (const auto& one : v) value(one);
    } else if constexpr (detail::kSequence<V>) {
      own().number(v.trimmed_to(), 8);
      own().number(v.length() - v.trimmed_to(), 4);
      for (LogIndex i = v.trimmed_to() + 1; i <= v.length(); ++i) value(v.at(i));
    } else if constexpr (detail::kShared<V>) {
      own().number(v != nullptr, 1);
      if (v) value(*v);
    } else if constexpr (detail::kVariant<V>) {
      own().number(v.index(), 1);
      std::visit([&](const auto& one) { value(one); }, v);
    } else if constexpr (requires { fields(own(), const_cast<V&>(v)); }) {
      fields(own(), const_cast<V&>(v));  // which changes nothing where kReads is false
    } else if constexpr (requires { own().hasher(); } && (!(detail::kOptional<V> || detail::Keyed<V>) || detail::HasOwnHash<V>)) {
      own().hasher().add(v);  // a value that is only ever hashed needs no `fields`
    } else if constexpr (detail::kOptional<V>) {
      own().number(v.has_value(), 1);
      if (v) value(*v);
    } else if constexpr (detail::Keyed<V>) {
      own().number(v.size(), 4);
      if constexpr (requires { typename V::key_compare; })
        for (const auto& one : v) element<V>(one);
      else
        sorted_elements(v);
    } else {
      static_cast<void>(sizeof(detail::CannotEncode<V>));
    }
  }

 private:
  Own& own() { return static_cast<Own&>(*this); }

  template <class V>
  void element(const typename V::value_type& one) {
    if constexpr (detail::Map<V>)
      (*this)(one.first, one.second);
    else
      value(one);
  }
  /// A hash table's order depends on its history and on the platform, so it is written in the order of its keys' bytes.
  template <class V, class KeyWriter = ByteWriter>
  void sorted_elements(const V& v) {
    std::vector<std::pair<std::string, const typename V::value_type*>> sorted;
    sorted.reserve(v.size());
    for (const auto& one : v) {
      KeyWriter key;
      if constexpr (detail::Map<V>)
        key.value(one.first);
      else
        key.value(one);
      sorted.emplace_back(key.take(), &one);
    }
    std::sort(sorted.begin(), sorted.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    for (const auto& one : sorted) element<V>(*one.second);
  }
};

/// Keeps the bytes.
class ByteWriter final : public Writing<ByteWriter> {
 public:
  void number(uint64_t value, size_t size) {
    char bytes[8];
#pragma GCC unroll 8  // Unrolled, the loop becomes one store.
    for (size_t i = 0; i < 8; ++i) bytes[i] = static_cast<char>(value >> 8 * i & 0xff);
    bytes_.append(bytes, size);
  }
  void text(std::string_view text) {
    number(text.size(), 4);
    bytes_.append(text);
  }
  const std::string& bytes() const { return bytes_; }
  std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

class HashWriter final : public Writing<HashWriter> {
 public:
  explicit HashWriter(Hasher& hasher) : hasher_(hasher) {}
  void number(uint64_t value, size_t) { hasher_.add(value); }
  void text(std::string_view text) { hasher_.add(text); }
  Hasher& hasher() { return hasher_; }

 private:
  Hasher& hasher_;
};

/// Lets Hasher::add() take a type that has `fields` and no `add_to`.
template <class V>
  requires(requires(HashWriter& writer, V& v) { fields(writer, v); } && !requires(const V& v, Hasher& hasher) { v.add_to(hasher); })
void add_to_hash(Hasher& hasher, const V& v) {
  HashWriter(hasher).value(v);
}

/// Takes bytes from anybody. After the first thing that does not fit it gives default values; ask good() or done() in the end.
class Reader final : public Archive<Reader> {
 public:
  static constexpr bool kReads = true;

  explicit Reader(std::string_view bytes) : left_(bytes) {}
  void refuse() { good_ = false; }
  bool good() const { return good_; }
  Reader& id(ServerId& v) {
    value(v);
    if (v > kMaxServerId) refuse();
    return *this;
  }
  Reader& members(const char*, ServerSet& v) {
    value(v);
    if (count_of(v) > kMaxServers) refuse();
    return *this;
  }
  /// Nothing is left over.
  bool done() const { return good_ && left_.empty(); }

  template <class V>
  void value(V& v) {
    if (!good_) return;
    if constexpr (detail::kNumber<V>) {
      v = static_cast<V>(number(sizeof v));
      if constexpr (std::is_same_v<V, bool>) v = v != 0;
    } else if constexpr (std::is_same_v<V, std::string>) {
      const size_t size = list_size();
      v.assign(left_.substr(0, size));
      left_.remove_prefix(size);
    } else if constexpr (std::is_same_v<V, std::string_view>) {  // into the bytes that are read
      const size_t size = list_size();
      v = left_.substr(0, size);
      left_.remove_prefix(size);
    } else if constexpr (std::is_same_v<V, std::vector<bool>>) {
      v.clear();
      for (size_t left = list_size(); left > 0; --left) v.push_back(number(1) != 0);
    } else if constexpr (detail::kList<V>) {
      std::vector<std::decay_t<decltype(v[0])>> all;
      for (size_t left = list_size(); good_ && left > 0; --left) value(all.emplace_back());
      if constexpr (requires { V::copy_of(all.begin(), all.end()); })
        v = V::copy_of(all.begin(), all.end());
      else
        v = std::move(all);
    } else if constexpr (detail::kSequence<V>) {
      v.reset_to(number(8));
      for (size_t left = list_size(); good_ && left > 0; --left) {
        typename V::Entry entry;
        value(entry);
        v.append(entry);
      }
    } else if constexpr (detail::kShared<V>) {
      if (number(1) == 0) return v.reset();
      auto own = std::make_shared<std::remove_const_t<typename V::element_type>>();
      value(*own);
      v = std::move(own);
    } else if constexpr (detail::kVariant<V>) {
      take_variant<0>(number(1), v);
    } else if constexpr (requires { fields(*this, v); }) {
      fields(*this, v);
    } else if constexpr (detail::kOptional<V>) {
      const uint64_t present = number(1);
      v.reset();
      if (present > 1) refuse();
      if (present == 1) value(v.emplace(typename V::value_type()));
    } else if constexpr (detail::Keyed<V>) {
      v.clear();
      for (size_t left = list_size(); good_ && left > 0; --left) take_element(v);
    } else {
      static_cast<void>(sizeof(detail::CannotEncode<V>));
    }
  }

 private:
  /// Accepts keys in any order, but each only once.
  template <class V>
  void take_element(V& v) {
    auto key = typename V::key_type();
    value(key);
    if (!good_) return;
    if constexpr (detail::Map<V>) {
      const auto [place, is_new] = v.try_emplace(std::move(key));
      is_new ? value(place->second) : refuse();
    } else if (!v.insert(std::move(key)).second) {
      refuse();
    }
  }
  uint64_t number(size_t size) {
    if (left_.size() < size) good_ = false;
    uint64_t value = 0;
    for (size_t i = size; good_ && i > 0; --i) value = value << 8 | static_cast<unsigned char>(left_[i - 1]);
    if (good_) left_.remove_prefix(size);
    return value;
  }
  /// Each thing has a byte at least.
  size_t list_size() {
    const uint64_t size = number(4);
    if (size > left_.size()) good_ = false;
    return good_ ? static_cast<size_t>(size) : 0;
  }
  template <size_t I, class V>
  void take_variant(uint64_t index, V& v) {
    if constexpr (I == std::variant_size_v<V>)
      good_ = false;
    else if (index == I)
      value(v.template emplace<I>());
    else
      take_variant<I + 1>(index, v);
  }

  std::string_view left_;
  bool good_ = true;
};

}  // namespace paxoscope
