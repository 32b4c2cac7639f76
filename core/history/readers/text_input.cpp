#include "history/readers/text_input.h"

#include "base/text.h"
#include "base/utf8.h"

namespace paxoscope::histories {

std::string too_large_message(uint64_t max_bytes) {
  constexpr uint64_t kGiB = uint64_t{1} << 30;
  const std::string limit =
      max_bytes % kGiB == 0 ? concat(max_bytes / kGiB, " GiB") : concat(max_bytes, " bytes");
  return concat("the history exceeds the limit of ", limit,
                "; split it by key and check the parts separately");
}

std::string_view TextInput::lookahead(size_t count) {
  refill(count);
  return std::string_view(buffer_).substr(at_, count);
}

/// Reads until `count` unconsumed bytes are buffered. Returns false if the input ends first.
bool TextInput::refill(size_t count) {
  while (buffer_.size() - at_ < count && !exhausted_) {
    buffer_.erase(0, at_);
    dropped_ += at_;
    at_ = 0;
    const std::string bytes = read_chunk();
    std::string_view chunk = bytes;
    if (encoding_ == Encoding::undetected) detect_encoding(chunk);
    if (encoding_ == Encoding::utf8)
      append_normalized(chunk);
    else
      append_normalized(decode_utf16(chunk));
  }
  return buffer_.size() - at_ >= count;
}

/// Every chunk but the last is full, so neither a byte order mark nor a UTF-16 code unit is ever split.
std::string TextInput::read_chunk() {
  constexpr size_t kChunkBytes = size_t{1} << 16;
  std::string chunk(kChunkBytes, '\0');
  size_t size = 0;
  while (size < kChunkBytes && !exhausted_) {
    const Result<size_t> count = source_(chunk.data() + size, kChunkBytes - size);
    if (!count) error_ = count.error().text;
    exhausted_ = count.value_or(0) == 0;
    size += count.value_or(0);
  }
  source_bytes_ += size;
  if (source_bytes_ > max_bytes_) {
    error_ = too_large_message(max_bytes_);
    exhausted_ = true;
  }
  chunk.resize(size);
  return chunk;
}

void TextInput::detect_encoding(std::string_view& chunk) {
  encoding_ = Encoding::utf8;
  if (chunk.starts_with("\xef\xbb\xbf")) {
    chunk.remove_prefix(3);
  } else if (chunk.starts_with("\xff\xfe") || chunk.starts_with("\xfe\xff")) {
    encoding_ = chunk.starts_with("\xff") ? Encoding::utf16le : Encoding::utf16be;
    chunk.remove_prefix(2);
  }
}

std::string TextInput::decode_utf16(std::string_view chunk) {
  const size_t high_byte = encoding_ == Encoding::utf16le ? 1 : 0;
  std::string text;
  for (size_t i = 0; i + 1 < chunk.size(); i += 2) {
    uint32_t code = static_cast<unsigned char>(chunk[i + high_byte]) * 256U +
                    static_cast<unsigned char>(chunk[i + 1 - high_byte]);
    if (code >= 0xd800 && code < 0xdc00) {
      high_surrogate_ = code;
      continue;
    }
    if (!is_code_point(code))
      code = high_surrogate_ == 0 ? 0xfffd : 0x10000 + ((high_surrogate_ - 0xd800) << 10) + (code - 0xdc00);
    high_surrogate_ = 0;
    char bytes[4];
    text.append(bytes, encode_utf8(code, bytes));
  }
  return text;
}

void TextInput::append_normalized(std::string_view text) {
  if (!after_carriage_return_ && text.find('\r') == std::string_view::npos) {
    buffer_ += text;
    return;
  }
  for (const char c : text) {
    if (c != '\n' || !after_carriage_return_) buffer_ += c == '\r' ? '\n' : c;
    after_carriage_return_ = c == '\r';
  }
}

}  // namespace paxoscope::histories
