// The Redis protocol, versions 2 and 3 (redis.io/docs/reference/protocol-spec), as functions over bytes: commands in,
// replies out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::resp {

/// A command's words, its name first. They point into the bytes that they were read from.
using Words = std::span<const std::string_view>;

inline constexpr size_t kMostWords = 1'024;
inline constexpr size_t kMostCommandBytes = 4u << 20;
/// The maximum size of one reply. A command whose reply would be larger gets kReplyTooLarge instead.
inline constexpr size_t kMaxReplyBytes = size_t{64} << 20;
inline constexpr std::string_view kReplyTooLarge = "ERR reply is too large: the limit is 64 MiB; request fewer keys at a time";

struct Parsed {
  enum class State : uint8_t {
    whole,
    partial,
    wrong,  ///< nothing that follows can be read
  };
  State state = State::partial;
  size_t bytes = 0;          ///< whole: it is so long; partial: it has so many at least, more than are there
  const char* reason = "";   ///< wrong: for who sent it
};
/// The command that `bytes` begin with: an array of strings, as all client libraries send it. `words` gets what was read.
Parsed read_command(std::string_view bytes, std::vector<std::string_view>& words);
/// What read_command() reads.
std::string command(Words words);
/// Like command(), but appends to `out`.
void append_command(Words words, std::string& out);

/// Compares a command name or an option with `keyword`, ignoring ASCII case.
bool equals_keyword(std::string_view word, std::string_view keyword);
/// Returns `word` with its ASCII letters in lower case.
std::string lower_case(std::string_view word);
/// Encodes an error reply. `line` starts with an error code such as ERR.
std::string error_reply(std::string_view line);
/// Removes the first reply, with any nested replies, from well-formed RESP2 `replies` and returns it.
std::string_view take_reply(std::string_view& replies);

/// Writes replies one behind the other.
class Replies {
 public:
  /// `version` 2 or 3: of the protocol, as the client wants it.
  explicit Replies(std::string& out, int version = 2) : out_(out), version_(version) {}
  void speak(int version) { version_ = version; }

  void status(std::string_view text);
  /// A line: a word in capitals, then the reason.
  void error(std::string_view line);
  void number(int64_t value);
  void text(std::string_view bytes);
  void null();
  /// The reply to an EXEC whose watched keys have changed.
  void null_list();
  /// So many replies follow, and belong together.
  void list(size_t count);
  /// Twice as many follow: names and what they stand for.
  void map(size_t pairs);
  /// A whole reply that was written for version 2.
  void copy(std::string_view reply);
  /// Returns whether `bytes` more bytes keep the output within kMaxReplyBytes.
  bool fits(size_t bytes) const { return size() + bytes <= kMaxReplyBytes; }
  /// Once the output would exceed `bytes`, strings are only measured. The output is then of no use, but size() is still right.
  void measure_beyond(size_t bytes) { room_ = bytes; }
  /// Returns the size of the output, including what was only measured.
  size_t size() const { return out_.size() + measured_; }

 private:
  void head(char mark, int64_t value);
  void line(char mark, std::string_view text);

  std::string& out_;
  int version_;
  size_t room_ = SIZE_MAX;
  size_t measured_ = 0;
};

}  // namespace paxoscope::resp
