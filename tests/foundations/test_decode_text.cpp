#include <doctest/doctest.h>

#include "base/decode_text.h"
#include "base/text.h"
#include "base/utf8.h"

namespace paxoscope::test_decode_text {

using namespace std::string_view_literals;

std::string decoded(std::string_view bytes) {
  const auto text = decode_text(bytes);
  return text ? std::string(*text)
              : concat(text.error().line, ":", text.error().column, ": ", text.error().text);
}

TEST_CASE("decode_text: only a leading byte order mark is removed") {
  CHECK(decoded("").empty());
  CHECK(decoded("\uFEFFZoë\r\n\uFEFF😀") == "Zoë\r\n\uFEFF😀");
}

TEST_CASE("decode_text: other encodings are refused at their first byte") {
  CHECK(decoded("a\r\nb\rc\nŠo\xeb\n") == "4:3: the text is not UTF-8 (byte 0xeb); save the file as UTF-8");
  // UTF-16 with and without its mark, a surrogate, an overlong form, U+110000, and half a character.
  for (const std::string_view bytes :
       {"\xff\xfex\0"sv, "\0x"sv, "\xed\xa0\x80"sv, "\xc0\xaf"sv, "\xf4\x90\x80\x80"sv, "\xe2\x82"sv})
    CHECK(decoded(bytes).starts_with("1:1: the text "));
}

TEST_CASE("UTF-8: the first and last code point of each length are encoded and decoded") {
  for (const uint32_t code : {0U, 0x7fU, 0x80U, 0x7ffU, 0x800U, 0xffffU, 0x10000U, 0x10ffffU}) {
    char bytes[4];
    const size_t length = encode_utf8(code, bytes);
    uint32_t read = 1;
    CHECK(decode_utf8({bytes, length}, read) == length);
    CHECK(read == code);
  }
}

}  // namespace paxoscope::test_decode_text
