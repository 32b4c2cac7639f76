// A queue that can be copied, searched and walked through.
#pragma once

#include <cstddef>
#include <vector>

#include "base/assert.h"

namespace paxoscope {

/// First in, first out. Unlike with a vector, taking the first of many costs no more than taking the last.
template <class Item>
class Fifo {
 public:
  bool empty() const { return items_.empty(); }
  size_t size() const { return items_.size() - taken_; }
  const Item& front() const { return items_[taken_]; }
  auto begin() { return items_.begin() + static_cast<std::ptrdiff_t>(taken_); }
  auto end() { return items_.end(); }
  auto begin() const { return items_.begin() + static_cast<std::ptrdiff_t>(taken_); }
  auto end() const { return items_.end(); }
  void push(const Item& item) { items_.push_back(item); }
  void pop() {
    PAXO_ASSERT(!empty());
    if (++taken_ * 2 < items_.size()) return;
    items_.erase(items_.begin(), begin());
    taken_ = 0;
  }

 private:
  std::vector<Item> items_;
  size_t taken_ = 0;
};

}  // namespace paxoscope
