// The memory that this process shares with the adapter. adapter/channel.go describes the same layout.
//
// Inputs and records are sequences of zigzag varints. A text is its length and then its bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace paxoscope::testing::adapter {

inline constexpr size_t kInputOffset = 4096;
inline constexpr size_t kOutputOffset = size_t{4} << 20;
inline constexpr size_t kMemorySize = size_t{68} << 20;

struct Header {
  uint64_t servers, seed, snapshot_every, service_delay_us;
  uint64_t first_command, command_count;
  int64_t deadline_us;
  uint64_t input_size, output_size;  ///< The output consists of whole records, even if the adapter has died.
  int64_t now_us;
  uint64_t running_server;  ///< Whose goroutine ran last. Only the edited runtime sets it.
};

/// The byte with which the adapter hands the memory back.
enum class Response : uint8_t { done, more };

/// An input is its kind, a server, message, Clerk or call, and a number such as a command. `invoke` continues
/// with its operation.
enum class Input : uint8_t {
  start,
  crash,
  deliver,
  lose,
  propose,
  list_goroutines,
  delay_service,
  invoke,
  deliver_call,
  end_call
};

/// A record is its kind, the time, a server, and then the kind's own fields.
enum class Record : uint8_t {
  sent,
  proposed,
  applied,
  snapshot_taken,
  snapshot_restored,
  state,
  print,
  aborted,
  made,
  goroutines,
  unusable,
  call_sent,
  call_answered,
  returned,
  received,
  sizes,
  service_snapshot,
  busy_loop
};

/// What a goroutine of the key/value lab does: it reads applyCh, or handles the Clerk's call at
/// kFirstHandlerJob plus its position.
inline constexpr int64_t kApplierJob = 1, kFirstHandlerJob = 2;

/// The first number of a value in a message body.
enum class ValueTag : uint8_t { null, boolean, number, text, bytes, list, record, map };

inline void append_number(std::string& bytes, int64_t number) {
  uint64_t bits = static_cast<uint64_t>(number) << 1 ^ static_cast<uint64_t>(number >> 63);
  for (; bits >= 0x80; bits >>= 7) bytes += static_cast<char>(bits | 0x80);
  bytes += static_cast<char>(bits);
}

inline void append_text(std::string& bytes, std::string_view text) {
  append_number(bytes, static_cast<int64_t>(text.size()));
  bytes += text;
}

/// Reads records. After a read beyond the end, it returns zeros and is `damaged`.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : rest_(bytes) {}

  [[nodiscard]] bool at_end() const { return rest_.empty(); }
  [[nodiscard]] bool damaged() const { return damaged_; }
  void mark_damaged() {
    damaged_ = true;
    rest_ = {};
  }

  int64_t number() {
    uint64_t bits = 0;
    for (int shift = 0; shift < 64 && !rest_.empty(); shift += 7) {
      const auto byte = static_cast<uint8_t>(rest_.front());
      rest_.remove_prefix(1);
      bits |= uint64_t{byte & 0x7FU} << shift;
      if (byte < 0x80) return static_cast<int64_t>(bits >> 1) ^ -static_cast<int64_t>(bits & 1);
    }
    mark_damaged();
    return 0;
  }

  bool flag() { return number() != 0; }

  /// Reads a number from 0 to `max`.
  size_t up_to(size_t max) {
    const auto value = static_cast<uint64_t>(number());
    if (value <= max) return value;
    mark_damaged();
    return 0;
  }

  /// Reads the number of items that follow, each of at least one byte.
  size_t count() { return up_to(rest_.empty() ? 0 : rest_.size() - 1); }

  std::string_view text() {
    const size_t size = count();
    const std::string_view value = rest_.substr(0, size);
    rest_.remove_prefix(value.size());
    return value;
  }

 private:
  std::string_view rest_;
  bool damaged_ = false;
};

}  // namespace paxoscope::testing::adapter
