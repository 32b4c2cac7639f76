// How much a test does. `tests/run.sh --deep` does everything, the usual run a sample that still can fail.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <initializer_list>
#include <vector>

/// Returns how many cases to play: `usual` in the usual run, and `deep` in the deep run. Sanitizers make each case some ten times
/// slower, so under them the deep run plays `deep_sanitized`.
inline uint64_t effort([[maybe_unused]] uint64_t deep, [[maybe_unused]] uint64_t deep_sanitized, uint64_t usual) {
  if (std::getenv("PAXOSCOPE_DEEP") == nullptr) return usual;
#ifdef __SANITIZE_ADDRESS__
  return deep_sanitized;
#else
  return deep;
#endif
}

/// Where each of many cases needs a search of its own: all of them, but in the usual run every fifth.
template <class Item, class Cases = std::initializer_list<Item>>
std::vector<Item> some_of(const Cases& cases) {
  std::vector<Item> some;
  uint64_t number = 0;
  for (const Item& item : cases)
    if (number++ % effort(1, 1, 5) == 0) some.push_back(item);
  return some;
}
