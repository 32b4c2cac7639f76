#include "base/decode_text.h"

#include "base/hex.h"
#include "base/text.h"
#include "base/utf8.h"

namespace paxoscope {
namespace {

DecodingError decoding_error_at(std::string_view bytes, size_t offset) {
  DecodingError error;
  const auto byte = static_cast<unsigned char>(bytes[offset]);
  error.text = byte == 0 ? "the text has a NUL byte, as UTF-16 and binary files do"
                         : concat("the text is not UTF-8 (byte 0x", to_hex(byte, 2), ")");
  error.text += "; save the file as UTF-8";
  for (size_t at = 0; at < offset;) {
    const bool ends_line = bytes[at] == '\n' || (bytes[at] == '\r' && bytes[at + 1] != '\n');
    error.line += ends_line ? 1 : 0;
    error.column = ends_line ? 1 : error.column + 1;
    uint32_t code = 0;
    at += decode_utf8(bytes.substr(at), code);
  }
  return error;
}

}  // namespace

Result<std::string_view, DecodingError> decode_text(std::string_view bytes) {
  const std::string_view text = without_byte_order_mark(bytes);
  const size_t length = valid_utf8_length(text.substr(0, text.find('\0')));
  if (length < text.size()) return tl::unexpected<DecodingError>(decoding_error_at(text, length));
  return text;
}

std::string_view without_byte_order_mark(std::string_view bytes) {
  constexpr std::string_view kMark = "\uFEFF";
  return bytes.substr(bytes.starts_with(kMark) ? kMark.size() : 0);
}

std::string replace_invalid_utf8(std::string_view bytes) {
  std::string text(bytes.substr(0, valid_utf8_length(bytes)));
  bytes.remove_prefix(text.size());
  for (uint32_t code = 0; !bytes.empty();) {
    const size_t size = decode_utf8(bytes, code);
    text += size == 0 ? "\uFFFD" : bytes.substr(0, size);
    bytes.remove_prefix(size == 0 ? 1 : size);
  }
  return text;
}

}  // namespace paxoscope
