// Tells an interrupted last write from corruption when a record of a storage file fails its checksum.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string_view>

#include "base/hash.h"

namespace paxoscope::native {

/// What precedes the payload of every record in a storage file.
struct StorageRecordHeader {
  uint32_t payload_bytes = 0;
  uint32_t reserved = 0;  ///< Always 0.
  uint64_t checksum = 0;  ///< Covers the payload only.

  /// The header at the start of `bytes`, or nothing if `bytes` is too short.
  static std::optional<StorageRecordHeader> read(std::string_view bytes) {
    StorageRecordHeader header;
    if (bytes.size() < sizeof header) return std::nullopt;
    std::memcpy(&header, bytes.data(), sizeof header);
    return header;
  }

  /// Whether the first `size` bytes of `payload` exist and have this header's checksum.
  bool matches(std::string_view payload, size_t size) const {
    return size <= payload.size() && hash_of(payload.substr(0, size)) == checksum;
  }
};

/// What the counts inside a payload say about its size. They are an independent check on the header's length,
/// which the checksum does not cover.
struct StoragePayloadLayout {
  size_t entries_end = 0;  ///< The offset after the log entries.
  size_t min_bytes = 0;
  size_t max_bytes = 0;  ///< Equals `min_bytes` unless the file ends before the last count.
};

/// Whether `tail`, which extends from the first invalid record to the end of the file, can be the result of
/// an interrupted append. Each record is synced before the next is written, so any trace of a later write
/// proves that the invalid record was once complete.
///
/// `layout_of` maps a payload, possibly truncated or followed by other bytes, to an optional
/// StoragePayloadLayout.
template <class LayoutOf>
bool is_torn_write(std::string_view tail, const LayoutOf& layout_of) {
  constexpr size_t kHeaderBytes = sizeof(StorageRecordHeader);
  const std::optional<StorageRecordHeader> header = StorageRecordHeader::read(tail);
  if (!header) return true;
  const std::string_view payload = tail.substr(kHeaderBytes);
  const size_t declared = header->payload_bytes;
  // Bytes follow the record. Sectors that were never written read as zeros, so a zero field proves nothing.
  if (declared != 0 && declared < payload.size() && header->reserved == 0 && header->checksum != 0)
    return false;

  const std::optional<StoragePayloadLayout> layout = layout_of(payload);
  // The payload is intact, so the length field is what changed.
  if (layout && header->matches(payload, layout->min_bytes)) return false;

  // Log entries are arbitrary bytes that may look like a record. Skip them if header and payload agree on the
  // size.
  const bool agree = layout && layout->min_bytes <= declared && declared <= layout->max_bytes;
  for (size_t at = agree ? kHeaderBytes + layout->entries_end : 1; at + kHeaderBytes < tail.size(); ++at) {
    const StorageRecordHeader later =
        StorageRecordHeader::read(tail.substr(at)).value_or(StorageRecordHeader{});
    const std::string_view rest = tail.substr(at + kHeaderBytes);
    if (later.reserved != 0 || later.payload_bytes == 0 || later.payload_bytes > rest.size()) continue;
    // The layout is checked first because it is far cheaper than the checksum.
    const std::optional<StoragePayloadLayout> shape = layout_of(rest.substr(0, later.payload_bytes));
    if (shape && shape->min_bytes == later.payload_bytes && later.matches(rest, later.payload_bytes))
      return false;
  }
  return true;
}

}  // namespace paxoscope::native
