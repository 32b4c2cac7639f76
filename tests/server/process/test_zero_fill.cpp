// Zero-filling ahead of the write-ahead log must never change what a file holds.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "node/files/folder.h"
#include "node/files/zero_fill.h"
#include "tests/server/process/processes.h"

namespace test_zero_fill {

using paxoscope::native::ZeroFill;
using paxoscope::test::Scratch;

TEST_CASE("zero fill: short writes fill ahead once, within the reservation and beyond all data") {
  constexpr uint64_t kReserved = ZeroFill::kAheadBytes * 3 / 2;
  ZeroFill fill;
  fill.reserve(kReserved);
  const ZeroFill::Range first = fill.after_write(0, 100);
  CHECK((first.begin == 100 && first.end == 100 + ZeroFill::kAheadBytes));
  const ZeroFill::Range inside = fill.after_write(100, 100);
  CHECK(inside.begin == inside.end);
  const ZeroFill::Range last = fill.after_write(first.end - 10, 20);
  CHECK((last.begin == first.end + 10 && last.end == kReserved));
  const ZeroFill::Range outside = fill.after_write(kReserved, 100);
  CHECK(outside.begin == outside.end);
}

TEST_CASE("zero fill: nothing follows a long write, or a write before the end of the data") {
  ZeroFill fill;
  fill.reserve(uint64_t{1} << 20);
  const ZeroFill::Range after_long = fill.after_write(0, ZeroFill::kMaxWriteBytes + 1);
  CHECK(after_long.begin == after_long.end);
  const ZeroFill::Range after_earlier = fill.after_write(0, 10);
  CHECK(after_earlier.begin == after_earlier.end);
}

TEST_CASE("zero fill: real files keep their data and their length") {
  const Scratch scratch;
  const auto opened = paxoscope::native::open_folder(scratch.file("data"));
  REQUIRE(opened.has_value());
  paxoscope::native::Folder& folder = **opened;
  // The second file is not preallocated, and reuses the first one's descriptor.
  for (const uint64_t reserved : {uint64_t{600'000}, uint64_t{0}}) {
    const std::string name = std::to_string(reserved);
    const auto file = folder.create(name);
    REQUIRE(file.has_value());
    if (reserved != 0) REQUIRE(folder.reserve(*file, reserved).has_value());
    std::string expected;
    for (size_t i = 0; i < 60; ++i) {
      const std::string bytes(i % 20 == 19 ? 50'000 : 5'000, static_cast<char>('A' + i));
      REQUIRE(folder.write(*file, expected.size(), bytes).has_value());
      expected += bytes;
    }
    folder.close(*file);
    CHECK(folder.size(name).value() == std::max<uint64_t>(reserved, expected.size()));
    const std::string content = folder.read(name, 0, SIZE_MAX).value();
    CHECK(content.starts_with(expected));
    CHECK(content.find_first_not_of('\0', expected.size()) == std::string::npos);
  }
}

}  // namespace test_zero_fill
