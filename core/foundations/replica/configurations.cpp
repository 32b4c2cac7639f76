#include "replica/configurations.h"

#include <algorithm>

namespace paxoscope {

void merge_configurations(const std::vector<Configuration>& own, std::vector<Configuration>& known) {
  for (const Configuration& one : own) {
    const auto at = std::find_if(known.begin(), known.end(), [&](const Configuration& other) { return other.id >= one.id; });
    if (at == known.end() || at->id != one.id)
      known.insert(at, one);
    else if (one.committed)
      *at = one;
  }
}

size_t successor_of(const std::vector<Configuration>& known, size_t position) {
  do ++position;
  while (position < known.size() && !known[position].committed);
  return position;
}

}  // namespace paxoscope
