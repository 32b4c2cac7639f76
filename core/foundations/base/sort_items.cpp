#include "base/sort_items.h"

#include <numeric>

#include "base/sort_indexes.h"

namespace paxoscope {

void sort_items(const SortableItems& items) {
  if (items.count < 2) return;
  std::vector<uint32_t> source(items.count);  // For each place, the index of the item that belongs there.
  std::iota(source.begin(), source.end(), 0U);
  sort_indexes(source, [&](uint32_t a, uint32_t b) {
    return a < b ? !items.less(items.self, b, a) : items.less(items.self, a, b);
  });
  // Follow each cycle of the permutation. Every swap puts one item in its final place.
  for (uint32_t first = 0; first < source.size(); ++first) {
    uint32_t place = first;
    while (source[place] != first) {
      items.swap(items.self, place, source[place]);
      place = std::exchange(source[place], place);
    }
    source[place] = place;
  }
}

}  // namespace paxoscope
