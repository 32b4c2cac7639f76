// What has changed of a storage since an earlier moment, as bytes: so a disk gets the new entries of a log and not all of it.
// Logs that share structure tell at once where they part.
#pragma once

#include <utility>
#include <vector>

#include "replica/codec.h"

namespace paxoscope {

namespace detail {
/// Only these are long enough to be worth comparing; all else is written whole.
template <class V>
inline constexpr bool kCompared = kSequence<V> || kShared<V>;
template <class V>
inline constexpr bool kWhole = kNumber<V> || kList<V> || kVariant<V> || std::is_convertible_v<V, std::string_view> ||
                               ((kOptional<V> || Keyed<V>) && !requires(ByteWriter& writer, V& v) { fields(writer, v); });
}  // namespace detail

/// Where the compared parts of a value are, in the order of its fields.
class ComparedParts final : public Archive<ComparedParts> {
 public:
  static constexpr bool kReads = false;

  template <class V>
  void value(const V& v) {
    if constexpr (detail::kCompared<V>)
      parts_.push_back(&v);
    else if constexpr (!detail::kWhole<V>)
      fields(*this, const_cast<V&>(v));
  }
  template <class V>
  const V& next() {
    PAXO_ASSERT(next_ < parts_.size());
    return *static_cast<const V*>(parts_[next_++]);
  }

 private:
  std::vector<const void*> parts_;
  size_t next_ = 0;
};

/// Writes a value as what differs from an earlier moment of it.
class ChangeWriter final : public Archive<ChangeWriter> {
 public:
  static constexpr bool kReads = false;

  template <class V>
  ChangeWriter(const V& before, const V& now) {
    before_.value(before);
    value(now);
  }
  std::string take() { return out_.take(); }

  template <class V>
  void value(const V& v) {
    if constexpr (detail::kSequence<V>) {
      const LogIndex kept = std::max(v.shared_with(before_.next<V>()), v.trimmed_to());
      out_.number(kept, 8);
      out_.number(v.trimmed_to(), 8);
      out_.number(v.length() - kept, 4);
      for (LogIndex i = kept + 1; i <= v.length(); ++i) out_.value(v.at(i));
    } else if constexpr (detail::kShared<V>) {
      const bool same = v == before_.next<V>();
      out_.number(same, 1);
      if (!same) out_.value(v);
    } else if constexpr (detail::kWhole<V>) {
      out_.value(v);
    } else {
      fields(*this, const_cast<V&>(v));
    }
  }

 private:
  ComparedParts before_;
  ByteWriter out_;
};

/// Makes the earlier moment into the later one. Takes bytes from anybody, as Reader does.
class ChangeReader final : public Archive<ChangeReader> {
 public:
  static constexpr bool kReads = true;

  explicit ChangeReader(std::string_view bytes) : in_(bytes) {}
  void refuse() { in_.refuse(); }
  ChangeReader& id(ServerId& v) {
    in_.id(v);
    return *this;
  }
  ChangeReader& members(const char* name, ServerSet& v) {
    in_.members(name, v);
    return *this;
  }
  bool done() const { return in_.done(); }

  template <class V>
  void value(V& v) {
    if constexpr (detail::kSequence<V>) {
      LogIndex kept = 0, trimmed = 0;
      std::vector<typename V::Entry> added;
      in_(kept, trimmed, added);
      if (kept < trimmed || (kept > trimmed && (kept > v.length() || trimmed < v.trimmed_to()))) in_.refuse();
      if (!in_.good()) return;
      if (kept == trimmed) {
        v.reset_to(trimmed);
      } else {
        v.truncate(kept);
        v.trim(trimmed);
      }
      for (const auto& entry : added) v.append(entry);
    } else if constexpr (detail::kShared<V>) {
      bool same = false;
      in_(same);
      if (!same) in_.value(v);
    } else if constexpr (detail::kWhole<V>) {
      in_.value(v);
    } else {
      fields(*this, v);
    }
  }

 private:
  Reader in_;
};

}  // namespace paxoscope
