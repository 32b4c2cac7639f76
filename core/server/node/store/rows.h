// A hash table that can be read slice by slice as it was at one moment, while it goes on changing.
#pragma once

#include <cstdint>
#include <iterator>
#include <list>
#include <map>
#include <string>
#include <string_view>
#include <type_traits>
#include <unordered_map>
#include <utility>

#include "base/assert.h"
#include "base/hash.h"

namespace paxoscope::native {

/// Rows stand in the order of their last change, and a reader goes through them in this order. What changes before the reader
/// has come to it stays in place as it was, and goes on at the end as a new row.
template <class Key, class Value>
class Rows {
 public:
  using KeyView = std::conditional_t<std::is_same_v<Key, std::string>, std::string_view, Key>;

  Rows() = default;
  Rows(const Rows&) = delete;
  Rows& operator=(const Rows&) = delete;

  size_t size() const { return index_.size(); }
  /// Of memory, about; without what only a reader still needs.
  size_t bytes() const { return bytes_; }
  /// Null: there is none.
  const Value* find(KeyView key) const {
    const auto found = index_.find(key);
    return found == index_.end() ? nullptr : &found->second->value;
  }
  /// The key that has not changed for longest. There must be one.
  KeyView oldest() const {
    PAXO_ASSERT(size() != 0);
    auto row = rows_.begin();
    while (row->gone) ++row;
    return row->key;
  }
  /// Adds, or replaces.
  void put(KeyView key, Value value) {
    rows_.push_back({Key(key), std::move(value), ++changes_, false, scan_order_.end()});
    if constexpr (kScannable) enter_scan_order(rows_.back());
    erase(key);
    bytes_ += bytes_of(rows_.back());
    index_.emplace(rows_.back().key, std::prev(rows_.end()));
  }
  /// Like put(), for string values. Overwriting a key allocates nothing if the old value has a similar size and no reader needs it.
  void assign(KeyView key, std::string_view value) {
    const auto found = index_.find(key);
    if (found == index_.end() || reader_needs(*found->second)) return put(key, Value(value));
    const auto row = found->second;
    bytes_ = bytes_ - row->value.size() + value.size();
    row->value.assign(value);
    // bytes() counts sizes, so spare capacity must stay small.
    if (row->value.capacity() > value.size() + value.size() / 4 + sizeof(Value)) row->value.shrink_to_fit();
    row->changed = ++changes_;
    rows_.splice(rows_.end(), rows_, row);
  }
  /// False: there is none.
  bool erase(KeyView key) {
    const auto found = index_.find(key);
    if (found == index_.end()) return false;
    const auto row = found->second;
    index_.erase(found);
    if (row->scan_entry != scan_order_.end()) scan_order_.erase(row->scan_entry);
    bytes_ -= bytes_of(*row);
    if (reader_needs(*row))
      row->gone = true;
    else
      rows_.erase(row);
    return true;
  }

  /// Calls visit(key) for about `count` keys, starting at `cursor`. Returns the next cursor, or 0 after the last key.
  /// Keys are visited in the order of a fixed hash, so a scan from 0 to 0 sees every key that exists throughout exactly once,
  /// whatever is written meanwhile, and a cursor is valid in every copy of the table. Only string keys can be scanned.
  template <class Visit>
  uint64_t scan(uint64_t cursor, size_t count, Visit&& visit) const {
    static_assert(kScannable);
    PAXO_ASSERT(count != 0);
    auto entry = scan_order_.lower_bound(cursor);
    // A cursor cannot point between keys with the same hash, so they are visited together.
    for (size_t visited = 0; entry != scan_order_.end() && (visited < count || entry->first == cursor); ++entry, ++visited) {
      cursor = entry->first;
      visit(*entry->second);
    }
    return entry == scan_order_.end() ? 0 : cursor + 1;
  }

  /// From now on read_next() goes through the rows of this moment. One reader at a time.
  void start_reading() {
    PAXO_ASSERT(!reading_ && rows_.size() == index_.size());  // No erased row returns in a snapshot.
    next_ = rows_.begin();
    read_to_ = changes_;
    reading_ = next_ != rows_.end();
  }
  /// Calls see(key, value) for the next row; false: that was all.
  template <class See>
  bool read_next(See&& see) {
    if (!reading_) return false;
    PAXO_ASSERT(next_->changed <= read_to_);  // No later change leaks into a snapshot.
    see(std::as_const(next_->key), std::as_const(next_->value));
    next_ = next_->gone ? rows_.erase(next_) : std::next(next_);
    reading_ = next_ != rows_.end() && next_->changed <= read_to_;
    return true;
  }
  /// Also before the end.
  void stop_reading() {
    while (read_next([](const Key&, const Value&) {})) {
    }
  }

 private:
  static constexpr bool kScannable = std::is_same_v<Key, std::string>;
  using ScanOrder = std::multimap<uint64_t, const Key*>;

  struct Row {
    Key key;
    Value value;
    uint64_t changed;  ///< rises from row to row
    bool gone;         ///< only the reader still needs it
    typename ScanOrder::iterator scan_entry;
  };

  bool reader_needs(const Row& row) const { return reading_ && row.changed >= next_->changed && row.changed <= read_to_; }

  /// A row that replaces another takes over its entry, so overwriting a key costs no search in the tree.
  void enter_scan_order(Row& row) {
    if (const auto old = index_.find(row.key); old != index_.end()) {
      row.scan_entry = std::exchange(old->second->scan_entry, scan_order_.end());
      row.scan_entry->second = &row.key;
      return;
    }
    Hasher hasher;
    hasher.add(row.key);
    // Some JavaScript clients keep the cursor in a double, which holds 53 bits.
    row.scan_entry = scan_order_.emplace(hasher.value() >> 12, &row.key);
  }

  static size_t bytes_of(const Row& row) {
    constexpr size_t kIndexed = 64;
    const auto outside = [](const auto& part) {
      if constexpr (requires { part.size(); })
        return part.size();
      else
        return size_t{0};
    };
    return sizeof(Row) + kIndexed + outside(row.key) + outside(row.value);
  }

  std::list<Row> rows_;
  std::unordered_map<KeyView, typename std::list<Row>::iterator> index_;
  ScanOrder scan_order_;
  size_t bytes_ = 0;
  uint64_t changes_ = 0;
  typename std::list<Row>::iterator next_;  ///< while reading_
  uint64_t read_to_ = 0;
  bool reading_ = false;
};

}  // namespace paxoscope::native
