#include <doctest/doctest.h>

#include "base/percent_decoding.h"

namespace paxoscope::test_percent_decoding {

TEST_CASE("percent-decoding: escapes become bytes once, and a stray sign is refused or kept") {
  CHECK(decode_percent("a+%2f%2F%2541%ff") == "a+//%41\xff");
  for (const std::string text : {"%", "a%4", "%4g", "%-1", "%+1", "% 1"}) {
    CHECK_FALSE(decode_percent(text).has_value());
    CHECK(decode_percent(text, StrayPercent::keep) == text);
  }
}

}  // namespace paxoscope::test_percent_decoding
