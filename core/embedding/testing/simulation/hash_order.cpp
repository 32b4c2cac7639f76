#include "testing/simulation/hash_order.h"

#include <unordered_map>

namespace paxoscope::simulation {
namespace {

thread_local HashShuffler* thread_shuffler = nullptr;

}  // namespace

ShuffledHashOrder::ShuffledHashOrder(HashShuffler* shuffler) {
  thread_shuffler = shuffler;
}

ShuffledHashOrder::~ShuffledHashOrder() {
  thread_shuffler = nullptr;
}

bool can_shuffle_hash_order() {
  HashShuffler shuffler(1);
  const ShuffledHashOrder order(&shuffler);
  std::unordered_map<int, int> probe;
  probe.emplace(0, 0);
  return shuffler.insertions != 0;
}

}  // namespace paxoscope::simulation

#if defined(__linux__) && defined(__LP64__) && defined(__GLIBCXX__)

#include <dlfcn.h>

// Before each insertion, libstdc++'s containers ask this function of its ABI whether to rehash, and to how
// many buckets. A program's definition takes precedence over the shared library's. It is weak, so that the
// static library's wins, and nothing is shuffled then.
#define PAXOSCOPE_NEED_REHASH "_ZNKSt8__detail20_Prime_rehash_policy14_M_need_rehashEmmm"

namespace paxoscope::simulation {

using RehashPolicy = std::__detail::_Prime_rehash_policy;

[[gnu::weak]] std::pair<bool, size_t> need_rehash(const RehashPolicy* policy, size_t buckets, size_t size,
                                                  size_t inserted) __asm__(PAXOSCOPE_NEED_REHASH);

std::pair<bool, size_t> need_rehash(const RehashPolicy* policy, size_t buckets, size_t size,
                                    size_t inserted) {
  static const auto real = reinterpret_cast<decltype(&need_rehash)>(dlsym(RTLD_NEXT, PAXOSCOPE_NEED_REHASH));
  if (thread_shuffler != nullptr) {
    ++thread_shuffler->insertions;
    thread_shuffler->second_insertions += size == 1 ? 1 : 0;
    thread_shuffler->third_insertions += size == 2 ? 1 : 0;
    Rng& random = thread_shuffler->random;
    // A large container is rehashed less often, so an insertion still takes constant time on average.
    constexpr size_t kSmallSize = 8, kMaxSpareBuckets = 32;
    // A new element comes first unless it shares a bucket, so there must often be too few buckets.
    const bool crowds = random.chance_permille(500);
    if (random.below(size + 2 * kSmallSize) < kSmallSize) {
      const size_t needed = policy->_M_bkt_for_elements(size + inserted);
      return {true, policy->_M_next_bkt(crowds ? 2 + needed / 4 + random.below(needed / 2 + 1)
                                               : needed + 1 + random.below(needed + kMaxSpareBuckets))};
    }
    if (crowds && size < kSmallSize) return {false, 0};
  }
  if (real != nullptr) return real(policy, buckets, size, inserted);
  // This code is in a shared object that was loaded after libstdc++.
  const size_t least = policy->_M_bkt_for_elements(size + inserted);
  return least > buckets ? std::pair(true, policy->_M_next_bkt(2 * least)) : std::pair(false, size_t{0});
}

}  // namespace paxoscope::simulation

#endif
