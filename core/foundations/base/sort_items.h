// A stable sort whose code is shared by all types and orders. Each instance of std::sort or std::stable_sort
// adds nearly a kilobyte to the page's download, so those are for plain numbers and inner loops.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace paxoscope {

/// A list that is known only by comparing and swapping the items at two indexes.
struct SortableItems {
  size_t count;
  void* self;
  bool (*less)(void* self, uint32_t a, uint32_t b);
  void (*swap)(void* self, uint32_t a, uint32_t b);
};
void sort_items(const SortableItems& items);

/// Sorts `items` by `less`. Equal items keep their order.
template <class Item, class Less = std::less<>>
void sort_items(std::vector<Item>& items, const Less& less = {}) {
  struct List {
    Item* items;
    const Less& less;
  } list{items.data(), less};
  sort_items({items.size(), &list,
              [](void* self, uint32_t a, uint32_t b) -> bool {
                const List& sorted = *static_cast<List*>(self);
                return sorted.less(sorted.items[a], sorted.items[b]);
              },
              [](void* self, uint32_t a, uint32_t b) {
                const List& sorted = *static_cast<List*>(self);
                std::swap(sorted.items[a], sorted.items[b]);
              }});
}

}  // namespace paxoscope
