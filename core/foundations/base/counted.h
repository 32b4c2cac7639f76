// A pointer to what counts its holders: copies of a value share it.
#pragma once

#include <cstdint>
#include <utility>

namespace paxoscope {

/// `Node` has `uint32_t holders`, 0 when it is made, and is deleted with its last holder: by `static void destroy(Node*)` where it
/// has that. The count is not atomic: a value and its copies belong to one thread.
template <class Node>
class CountedRef {
 public:
  CountedRef() = default;
  explicit CountedRef(Node* node) : node_(node) {
    if (node_ != nullptr) ++node_->holders;
  }
  CountedRef(const CountedRef& other) : CountedRef(other.node_) {}
  CountedRef(CountedRef&& other) noexcept : node_(std::exchange(other.node_, nullptr)) {}
  CountedRef& operator=(CountedRef other) noexcept {
    std::swap(node_, other.node_);
    return *this;
  }
  ~CountedRef() {
    if (node_ != nullptr && --node_->holders == 0) destroy(node_);
  }

  Node* get() const { return node_; }
  Node* operator->() const { return node_; }
  explicit operator bool() const { return node_ != nullptr; }
  /// Somebody else holds it, too: whoever wants to write needs a copy.
  bool shared() const { return node_ != nullptr && node_->holders > 1; }

 private:
  // Out of line, so that what is left of the destructor is small enough to be inlined.
  [[gnu::noinline]] static void destroy(Node* node) {
    if constexpr (requires { Node::destroy(node); })
      Node::destroy(node);
    else
      delete node;
  }

  Node* node_ = nullptr;
};

}  // namespace paxoscope
