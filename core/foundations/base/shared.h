// A value that copies share until one of them is written to: copying costs one reference count.
#pragma once

#include "base/counted.h"

namespace paxoscope {

template <class T>
class Shared {
 public:
  Shared() : node_(new Node) {}
  explicit Shared(T value) : node_(new Node{0, std::move(value)}) {}
  // Moving copies, so that there always is a value.
  Shared(const Shared&) = default;
  Shared& operator=(const Shared&) = default;

  const T& operator*() const { return node_->value; }
  const T* operator->() const { return &node_->value; }
  /// For writing: a copy of its own from here on.
  T& own() {
    if (node_.shared()) node_ = CountedRef<Node>(new Node{0, node_->value});
    return node_->value;
  }

 private:
  struct Node {
    uint32_t holders = 0;
    T value{};
  };
  CountedRef<Node> node_;
};

}  // namespace paxoscope
