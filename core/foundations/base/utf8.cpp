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
  std::mbstate_t state = {};
  const int length = Utf8Converter().length(state, bytes.data(), bytes.data() + bytes.size(), bytes.size());
  const std::string_view text = bytes.substr(0, static_cast<size_t>(length));
  // libstdc++ 12 accepts surrogates, which begin with the bytes ED A0 to ED BF.
  for (size_t at = text.find('\xed'); at != std::string_view::npos; at = text.find('\xed', at + 1))
    if (static_cast<unsigned char>(text[at + 1]) >= 0xa0) return at;
  return text.size();
}

}  // namespace paxoscope
