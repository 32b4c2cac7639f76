#include "history/readers/text_input.h"

#include <algorithm>

#include "base/decode_text.h"
#include "base/text.h"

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
    const size_t old_size = undecoded_.size();
    read_chunk();
    decode_chunk(old_size);
  }
  return buffer_.size() - at_ >= count;
}

/// Appends a chunk of the source to `undecoded_`.
void TextInput::read_chunk() {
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
  append_normalized(chunk);
}

/// Moves text from `undecoded_` to `buffer_`. Its first `old_size` bytes were left by the previous call.
void TextInput::decode_chunk(size_t old_size) {
  size_t end = undecoded_.size();
  if (!exhausted_) {
    // A cut before an ASCII character splits no character, and makes no U+FEFF look like a byte order mark.
    while (end > old_size && static_cast<unsigned char>(undecoded_[end - 1]) >= 0x80) --end;
    if (end == old_size) return;
    --end;
  }
  const auto text = decode_text(std::string_view(undecoded_).substr(0, end));
  if (text) {
    buffer_ += *text;
    undecoded_.erase(0, end);
    return;
  }
  exhausted_ = true;
  if (!error_.empty()) return;
  const bool is_gzip = offset() == 0 && undecoded_.starts_with("\x1f\x8b");
  error_ = is_gzip ? "the file is compressed with gzip; unpack it with gunzip first" : text.error().text;
  const auto buffered_lines = static_cast<uint32_t>(std::count(buffer_.begin(), buffer_.end(), '\n'));
  undecodable_line_ = line_ + buffered_lines + text.error().line - 1;
}

void TextInput::append_normalized(std::string_view text) {
  if (!after_carriage_return_ && text.find('\r') == std::string_view::npos) {
    undecoded_ += text;
    return;
  }
  for (const char c : text) {
    if (c != '\n' || !after_carriage_return_) undecoded_ += c == '\r' ? '\n' : c;
    after_carriage_return_ = c == '\r';
  }
}

}  // namespace paxoscope::histories
