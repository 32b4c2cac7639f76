// Buffered character input for the history parsers.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace paxoscope::histories {

/// Copies up to `capacity` bytes into `buffer` and returns their number, which is 0 only at the end.
using ByteSource = std::function<Result<size_t>(char* buffer, size_t capacity)>;

/// The error message for input that exceeds `max_bytes`.
std::string too_large_message(uint64_t max_bytes);

/// Streams a source through decode_text(), with "\n" line endings, holding only a small window in memory.
class TextInput {
 public:
  static constexpr int kEnd = -1;

  TextInput(ByteSource source, uint64_t max_bytes) : source_(std::move(source)), max_bytes_(max_bytes) {}
  /// Reads `text` as it is, without decoding.
  explicit TextInput(std::string_view text) : buffer_(text), exhausted_(true) {}

  /// The next byte, or kEnd at the end of the input and after an error.
  int peek() { return at_ < buffer_.size() || refill(1) ? static_cast<unsigned char>(buffer_[at_]) : kEnd; }
  /// Like peek(), but consumes the byte.
  int get() {
    const int c = peek();
    if (c != kEnd) ++at_;
    if (c == '\n') ++line_;
    return c;
  }
  /// The next `count` bytes, or fewer at the end. Valid until the next call on this object.
  std::string_view lookahead(size_t count);

  uint32_t line() const { return line_; }
  /// The number of bytes consumed so far.
  uint64_t offset() const { return dropped_ + at_; }
  /// Why the input ended early; empty if it did not.
  const std::string& error() const { return error_; }
  /// The line to which error() refers.
  uint32_t error_line() const { return undecodable_line_.value_or(line_); }

 private:
  bool refill(size_t count);
  void read_chunk();
  void decode_chunk(size_t old_size);
  void append_normalized(std::string_view text);

  ByteSource source_;
  uint64_t max_bytes_ = 0;
  uint64_t source_bytes_ = 0;
  std::string undecoded_;
  std::string buffer_;
  size_t at_ = 0;
  uint64_t dropped_ = 0;
  uint32_t line_ = 1;
  std::optional<uint32_t> undecodable_line_;
  bool after_carriage_return_ = false;
  bool exhausted_ = false;
  std::string error_;
};

}  // namespace paxoscope::histories
