// The payload of a record in a storage file: the small values, the length of the log prefix to keep, and the
// entries and shadow entries that follow it.
#pragma once

#include <cstring>
#include <memory>
#include <optional>
#include <string_view>
#include <type_traits>
#include <vector>

#include "node/storage_file/storage_recovery.h"
#include "omnipaxos/log/storage.h"
#include "replica/codec.h"

namespace paxoscope::native {

inline constexpr uint32_t kMaxStorageRecordBytes = 1u << 30;

/// Copies values into a record byte for byte.
class RecordWriter {
 public:
  template <class V>
  void put(const V& value) {
    static_assert(std::is_trivially_copyable_v<V>);
    const auto* first = reinterpret_cast<const char*>(&value);
    bytes_.insert(bytes_.end(), first, first + sizeof value);
  }
  template <class V>
  void put_all(const std::vector<V>& values) {
    put(static_cast<uint32_t>(values.size()));
    for (const V& value : values) put(value);
  }
  void put_bytes(std::string_view bytes) { bytes_.insert(bytes_.end(), bytes.begin(), bytes.end()); }
  const std::vector<char>& bytes() const { return bytes_; }
  void clear() { bytes_.clear(); }

 private:
  std::vector<char> bytes_;
};

/// Reads what a RecordWriter wrote.
class RecordReader {
 public:
  RecordReader(const char* first, size_t size) : at_(first), end_(first + size) {}
  /// Returns false if the record is too short.
  template <class V>
  bool take(V& value) {
    static_assert(std::is_trivially_copyable_v<V>);
    if (static_cast<size_t>(end_ - at_) < sizeof value) return false;
    std::memcpy(&value, at_, sizeof value);
    at_ += sizeof value;
    return true;
  }
  template <class V>
  bool take_all(std::vector<V>& values) {
    uint32_t count = 0;
    if (!take(count) || static_cast<size_t>(end_ - at_) / sizeof(V) < count) return false;
    values.resize(count);
    for (V& value : values)
      if (!take(value)) return false;
    return true;
  }
  /// The number of bytes that have not been read yet.
  size_t remaining() const { return static_cast<size_t>(end_ - at_); }

 private:
  const char* at_;
  const char* end_;
};

/// How the entries in a payload are stored.
enum class EntryEncoding : uint8_t {
  codec,   ///< Through the codec, preceded by their total size.
  memory,  ///< As they lay in memory. Formats 1 to 3 and 6 store trivially copyable entries that way.
};

/// The encoding of T's entries in formats 1 to 3.
template <class T>
inline constexpr EntryEncoding kEarlierEncoding =
    std::is_trivially_copyable_v<T> ? EntryEncoding::memory : EntryEncoding::codec;

/// Encodes and decodes payloads. `Members` is the integer type of a set of servers on disk.
template <class T, class Members, EntryEncoding kEncoding = EntryEncoding::codec>
class StorageFormat {
 public:
  using StorageType = omnipaxos::Storage<T>;

  /// Returns a payload that keeps the log up to index `keep` and then appends the entries up to `last`.
  static RecordWriter encode(const StorageType& storage, LogIndex keep, LogIndex last) {
    RecordWriter record;
    put_values(record, storage.state.values());
    record.put(keep);
    record.put(last - keep);
    if constexpr (kFixedSize) {
      for (LogIndex index = keep + 1; index <= last; ++index) record.put(storage.log.at(index));
    } else {
      ByteWriter entries;
      for (LogIndex index = keep + 1; index <= last; ++index) entries.value(storage.log.at(index));
      record.put(uint64_t{entries.bytes().size()});
      record.put_bytes(entries.bytes());
    }
    std::vector<omnipaxos::AttemptRun> runs;
    storage.attempts.each(keep + 1, last + 1, [&](const omnipaxos::AttemptRun& run) { runs.push_back(run); });
    record.put_all(runs);
    return record;
  }

  /// Returns the size of an entry within a payload.
  static size_t entry_bytes(const T& entry) {
    if constexpr (kFixedSize) {
      return sizeof entry;
    } else {
      ByteWriter writer;
      writer.value(entry);
      return writer.bytes().size();
    }
  }

  /// Applies a payload to `storage`. Returns false if it is not in this format; `storage` is then unusable.
  static bool decode(std::string_view payload, StorageType& storage) {
    const std::optional<Prefix> prefix = read_prefix(payload);
    if (!prefix || prefix->keep > storage.log.length() || prefix->keep < storage.log.trimmed_to() ||
        prefix->entry_bytes > prefix->rest.size())
      return false;
    storage.state.edit() = prefix->values;
    storage.log.truncate(prefix->keep);
    storage.attempts.truncate(prefix->keep);
    if (!decode_entries(prefix->rest.substr(0, prefix->entry_bytes), prefix->count, storage.log))
      return false;
    RecordReader reader(prefix->rest.data() + prefix->entry_bytes, prefix->rest.size() - prefix->entry_bytes);
    std::vector<omnipaxos::AttemptRun> runs;
    if (!reader.take_all(runs) || reader.remaining() != 0) return false;
    for (const omnipaxos::AttemptRun& run : runs) {
      if (run.first != storage.attempts.length() + 1) return false;
      storage.attempts.append(run);
    }
    return storage.attempts.length() == storage.log.length();
  }

  /// Follows the counts in a payload without reading its entries. Returns nothing if they are implausible or
  /// cut off.
  static std::optional<StoragePayloadLayout> layout_of(std::string_view payload) {
    const std::optional<Prefix> prefix = read_prefix(payload);
    if (!prefix) return std::nullopt;
    constexpr size_t kRunBytes = sizeof(omnipaxos::AttemptRun);
    uint32_t runs = 0;
    const size_t entries_end = payload.size() - prefix->rest.size() + prefix->entry_bytes;
    const size_t runs_begin = entries_end + sizeof runs;
    if (runs_begin > payload.size())
      return StoragePayloadLayout{entries_end, runs_begin, runs_begin + prefix->count * kRunBytes};
    std::memcpy(&runs, payload.data() + entries_end, sizeof runs);
    return StoragePayloadLayout{entries_end, runs_begin + runs * kRunBytes, runs_begin + runs * kRunBytes};
  }

  /// Whether the counts in a complete payload add up to its size in this format.
  static bool fits(std::string_view payload) {
    const std::optional<StoragePayloadLayout> layout = layout_of(payload);
    return layout && layout->min_bytes == payload.size();
  }

 private:
  static constexpr bool kFixedSize = kEncoding == EntryEncoding::memory;

  /// A SealedConfiguration on disk, including the padding between these members.
  struct Sealed {
    ConfigurationId id;
    Members members;
    LogIndex sealed_length;
    Ballot named;
  };

  /// Everything that precedes the entries.
  struct Prefix {
    PaxosValues values;
    LogIndex keep = 0;
    LogIndex count = 0;
    uint64_t entry_bytes = 0;
    std::string_view rest;  ///< The payload from the first entry on.
  };

  /// Takes the place of the number of sealed configurations if the codec's encoding of the values follows. No
  /// record holds that many, so a reader can tell the two forms apart.
  static constexpr uint32_t kCodecMark = UINT32_MAX;

  /// Returns whether `values` has members for which the fixed layout has no place.
  static bool needs_codec(const PaxosValues& values) {
    return !values.identity.empty() || !values.options.empty() ||
           (values.stop && !values.stop->options.is_default());
  }

  static void put_values(RecordWriter& record, const PaxosValues& values) {
    static_assert(std::is_same_v<Members, ServerSet>, "Narrower member sets are only read.");
    record.put(values.promised);
    record.put(values.accepted);
    record.put(values.named);
    record.put(values.decided);
    record.put(values.incarnation);
    record.put(values.configuration);
    record.put(values.members);
    if (needs_codec(values)) {
      ByteWriter encoded;
      encoded(values);
      record.put(kCodecMark);
      return record.put_all(std::vector<char>(encoded.bytes().begin(), encoded.bytes().end()));
    }
    record.put(static_cast<uint32_t>(values.sealed.size()));
    for (const SealedConfiguration& sealed : values.sealed)
      record.put(Sealed{sealed.id, sealed.members, sealed.sealed_length, sealed.named});
    record.put(static_cast<uint32_t>(values.stop ? 1 : 0));
    if (!values.stop) return;
    record.put(values.stop->next);
    record.put(values.stop->members);
    record.put(values.stop->named);
    record.put_all(std::vector<char>(values.stop->metadata.begin(), values.stop->metadata.end()));
  }

  static bool take_values(RecordReader& reader, PaxosValues& values) {
    Members members = 0;
    std::vector<Sealed> sealed;
    uint32_t stop_signs = 0;
    if (!(reader.take(values.promised) && reader.take(values.accepted) && reader.take(values.named) &&
          reader.take(values.decided) && reader.take(values.incarnation) &&
          reader.take(values.configuration) && reader.take(members)))
      return false;
    values.members = members;
    RecordReader ahead = reader;
    if (uint32_t mark = 0; ahead.take(mark) && mark == kCodecMark) {
      reader = ahead;
      std::vector<char> bytes;
      if (!reader.take_all(bytes)) return false;
      return paxoscope::Reader({bytes.data(), bytes.size()})(values).done();
    }
    if (!reader.take_all(sealed) || !reader.take(stop_signs)) return false;
    for (const Sealed& one : sealed)
      values.sealed.push_back({one.id, one.members, one.sealed_length, one.named});
    if (stop_signs == 0) return true;
    auto stop = std::make_shared<StopSign>();
    std::vector<char> metadata;
    if (!(reader.take(stop->next) && reader.take(members) && reader.take(stop->named) &&
          reader.take_all(metadata)))
      return false;
    stop->members = members;
    stop->metadata.assign(metadata.begin(), metadata.end());
    values.stop = std::move(stop);
    return true;
  }

  static std::optional<Prefix> read_prefix(std::string_view payload) {
    RecordReader reader(payload.data(), payload.size());
    Prefix prefix;
    if (!take_values(reader, prefix.values) || !reader.take(prefix.keep) || !reader.take(prefix.count))
      return std::nullopt;
    if (prefix.count > kMaxStorageRecordBytes) return std::nullopt;
    prefix.entry_bytes = prefix.count * sizeof(T);
    if (!kFixedSize && !reader.take(prefix.entry_bytes)) return std::nullopt;
    if (prefix.entry_bytes > kMaxStorageRecordBytes) return std::nullopt;
    prefix.rest = payload.substr(payload.size() - reader.remaining());
    return prefix;
  }

  static bool decode_entries(std::string_view bytes, LogIndex count, MemorySequence<T>& log) {
    paxoscope::Reader reader(bytes);
    for (LogIndex position = 0; position < count && reader.good(); ++position) {
      T entry{};
      if constexpr (kFixedSize)
        std::memcpy(&entry, bytes.data() + position * sizeof(T), sizeof(T));
      else
        reader.value(entry);
      log.append(entry);
    }
    return kFixedSize || reader.done();
  }
};

}  // namespace paxoscope::native
