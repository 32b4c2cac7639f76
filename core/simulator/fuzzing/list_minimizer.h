// Removes ever smaller chunks from one list of a failing case, for as long as the case still fails.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace paxoscope {

/// The order in which chunks are tried. It decides which minimal case is found, so changing it changes
/// reports.
struct ChunkOrder {
  size_t first_size = 0;   ///< Each pass halves the size, down to single elements.
  bool rounds_up = false;  ///< An odd size is halved upwards.
  bool from_end = false;   ///< Each pass starts at the end, which leaves the run before the chunk as it was.
};

/// `try_case(candidate, chunk_size)` plays a copy of `best` without one chunk. If that still fails, it
/// assigns it to `best` and returns true. Returns whether anything was removed.
template <class Case, class Element, class TryCase, class MayContinue>
bool minimize_list(const Case& best, std::vector<Element> Case::*list, const ChunkOrder& order,
                   const TryCase& try_case, const MayContinue& may_continue) {
  bool removed = false;
  const auto try_without = [&](size_t first, size_t end, size_t chunk_size) {
    Case candidate = best;
    std::vector<Element>& elements = candidate.*list;
    elements.erase(elements.begin() + static_cast<std::ptrdiff_t>(first),
                   elements.begin() + static_cast<std::ptrdiff_t>(std::min(end, elements.size())));
    const bool still_fails = try_case(std::move(candidate), chunk_size);
    removed = removed || still_fails;
    return still_fails;
  };
  for (size_t size = order.first_size; size != 0;
       size = (order.rounds_up && size > 1 ? size + 1 : size) / 2) {
    if (order.from_end) {
      for (size_t end = (best.*list).size(); end != 0 && may_continue(); end -= std::min(end, size))
        try_without(end - std::min(end, size), end, size);
    } else {
      for (size_t first = 0; first < (best.*list).size() && may_continue();)
        if (!try_without(first, first + size, size)) first += size;
    }
  }
  return removed;
}

}  // namespace paxoscope
