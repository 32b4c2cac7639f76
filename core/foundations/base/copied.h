// An object behind an interface, held as a value: who changes a copy changes only that.
#pragma once

#include <memory>

#include "base/counted.h"

namespace paxoscope {

/// Empty, or an object that copies share until one of them may write to it. `T` has `std::unique_ptr<T> copy() const`.
template <class T>
class Copied {
 public:
  Copied() = default;
  Copied(std::unique_ptr<T> own) : node_(own ? new Node{0, std::move(own)} : nullptr) {}

  explicit operator bool() const { return bool(node_); }
  const T& operator*() const { return *node_->object; }
  const T* operator->() const { return node_->object.get(); }
  /// For writing: an object of its own from here on.
  T& operator*() { return own(); }
  T* operator->() { return &own(); }
  void reset() { node_ = {}; }

 private:
  struct Node {
    uint32_t holders;
    std::unique_ptr<T> object;
  };
  T& own() {
    if (node_.shared()) unshare();
    return *node_->object;
  }
  [[gnu::noinline]] void unshare() { node_ = CountedRef<Node>(new Node{0, node_->object->copy()}); }

  CountedRef<Node> node_;
};

}  // namespace paxoscope
