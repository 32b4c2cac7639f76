// Records: what log files, state files and connections between servers are made of. Each has a sum, so that a reader knows what is
// whole, and a number, so that nothing is missing in between.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace paxoscope::native {

enum class RecordKind : uint32_t {
  begins = 1,  ///< the first one: what kind of stream this is, and its version
  everything,  ///< a log: all of it, as of now
  changes,     ///< a log: what is new since the record before
  rest,        ///< nothing new; a damaged record before it cannot pass for one that was never finished
  part,        ///< of a state
  end,         ///< of a state: all parts are there
  hello,       ///< between servers: who speaks
  messages,
  refusal,     ///< why the other side hangs up
  ask,         ///< for a state
  answer,
  welcome,     ///< Accepts a hello.
  gossip,      ///< The addresses of servers that have moved.
  watch,       ///< Takes the place of a hello when a watcher connects. This and the next three are in live/watch_protocol.h.
  events,
  probe,
  gap,
  outline,     ///< Takes the place of `everything` in a log that continues another one.
  unknown_outcome,  ///< Says why a request to join is unsettled. Earlier releases take it for a refusal.
};

struct Record {
  uint64_t number = 0;  ///< 1, 2, 3… within a stream, up to kMostRecords
  RecordKind kind = RecordKind::begins;
  std::string_view payload;
};

/// In a stream: sum, masked number, size and kind; the payload; zeros up to a multiple of eight bytes.
inline constexpr size_t kRecordHeadBytes = 24;
inline constexpr uint64_t kMostRecords = uint64_t{1} << 40;
inline constexpr uint32_t kMostRecordBytes = 3u << 30;  ///< of a payload; a checkpoint may hold a whole backup
constexpr size_t record_bytes(size_t payload) { return (kRecordHeadBytes + payload + 7) / 8 * 8; }

/// A stream's own random number. Whoever does not know it can make nothing that looks like a record of the stream: not a client
/// with its values, and not what another file has left in the same place.
uint64_t draw_seed();
void append_record(std::string& to, uint64_t seed, const Record& record);

/// What stands at the front of `bytes`.
struct FoundRecord {
  enum class State : uint8_t { whole, unfinished, wrong };
  State state = State::wrong;
  size_t bytes = 0;  ///< whole: that it takes; unfinished: that are needed to go on
  Record record;     ///< whole: its payload points into the bytes
};
/// `most`: a longer payload is wrong.
FoundRecord find_record(std::string_view bytes, uint64_t seed, size_t most = kMostRecordBytes);

}  // namespace paxoscope::native
