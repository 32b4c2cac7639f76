#include "base/utf8.h"

#include <locale>

namespace paxoscope {
namespace {

// The standard library's converter, so that a program that builds our library needs no further package. C++20 deprecates it in
// favour of the one for char8_t, which Emscripten 3.1.6 lacks.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
struct Utf8Converter final : std::codecvt<char32_t, char, std::mbstate_t> {};
#pragma GCC diagnostic pop

}  // namespace

size_t decode_utf8(std::string_view text, uint32_t& code) {
  code = static_cast<unsigned char>(text[0]);
  if (code < 0x80) return 1;
  std::mbstate_t state = {};
  const char* read = text.data();
  char32_t character = 0;
  char32_t* written = nullptr;
  Utf8Converter().in(state, text.data(), text.data() + text.size(), read, &character, &character + 1, written);
  code = character;
  return is_code_point(code) ? static_cast<size_t>(read - text.data()) : 0;  // libstdc++ 12 accepts surrogates.
}

size_t encode_utf8(uint32_t code, char* out) {
  std::mbstate_t state = {};
  const char32_t character = code;
  const char32_t* read = nullptr;
  char* written = out;
  Utf8Converter().out(state, &character, &character + 1, read, out, out + 4, written);
  return static_cast<size_t>(written - out);
}

size_t valid_utf8_length(std::string_view bytes) {
  size_t length = 0;
  for (uint32_t code = 0; length < bytes.size();) {
    const size_t size = decode_utf8(bytes.substr(length), code);
    if (size == 0) break;
    length += size;
  }
  return length;
}

}  // namespace paxoscope
