#include "node/files/records.h"

#include <sys/random.h>

#include <random>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/assert.h"

namespace paxoscope::native {

namespace {

void put(char* to, uint64_t value, size_t size) {
#pragma GCC unroll 8
  for (size_t i = 0; i < size; ++i) to[i] = static_cast<char>(value >> 8 * i & 0xff);
}
uint64_t read_integer(const char* from, size_t size) {
  uint64_t value = 0;
#pragma GCC unroll 8
  for (size_t i = 0; i < size; ++i) value |= uint64_t{static_cast<unsigned char>(from[i])} << 8 * i;
  return value;
}

constexpr size_t kSumBytes = 8;

/// Everybody finds out at once whether a number is one, without summing up what follows.
uint64_t masked(uint64_t number, uint64_t seed) { return number ^ (seed * 0x9e3779b97f4a7c15ull | uint64_t{1} << 63); }

}  // namespace

uint64_t draw_seed() {
  // getentropy needs no file descriptor, which std::random_device may.
  if (uint64_t seed = 0; ::getentropy(&seed, sizeof seed) == 0) return seed;
  std::random_device random;
  const uint64_t high = random();
  return high << 32 | random();
}

void append_record(std::string& to, uint64_t seed, const Record& record) {
  PAXO_ASSERT(record.number != 0 && record.number <= kMostRecords && record.payload.size() <= kMostRecordBytes);
  const size_t at = to.size();
  to.reserve(at + record_bytes(record.payload.size()));
  char head[kRecordHeadBytes];
  put(head + 8, masked(record.number, seed), 8);
  put(head + 16, record.payload.size(), 4);
  put(head + 20, static_cast<uint32_t>(record.kind), 4);
  to.append(head, sizeof head).append(record.payload);
  put(to.data() + at, XXH3_64bits_withSeed(to.data() + at + kSumBytes, to.size() - at - kSumBytes, seed), kSumBytes);
  to.resize(at + record_bytes(record.payload.size()));
}

FoundRecord find_record(std::string_view bytes, uint64_t seed, size_t most) {
  using State = FoundRecord::State;
  if (bytes.size() < kRecordHeadBytes) return {State::unfinished, kRecordHeadBytes, {}};
  const uint64_t number = masked(read_integer(bytes.data() + 8, 8), seed);
  const size_t size = read_integer(bytes.data() + 16, 4);
  if (number == 0 || number > kMostRecords || size > most) return {State::wrong, 0, {}};
  if (bytes.size() < record_bytes(size)) return {State::unfinished, record_bytes(size), {}};
  if (XXH3_64bits_withSeed(bytes.data() + kSumBytes, kRecordHeadBytes - kSumBytes + size, seed) != read_integer(bytes.data(), kSumBytes))
    return {State::wrong, 0, {}};
  const auto kind = static_cast<RecordKind>(read_integer(bytes.data() + 20, 4));
  return {State::whole, record_bytes(size), {number, kind, bytes.substr(kRecordHeadBytes, size)}};
}

}  // namespace paxoscope::native
