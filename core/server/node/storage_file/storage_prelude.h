// Formats 3 to 6 of a storage file. Each payload is a StorageFormat payload, preceded by a prelude that
// names the file's owner and can hold a snapshot. The prelude is empty in a record that changes neither.
#pragma once

#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "base/result.h"
#include "node/storage_file/storage_format.h"
#include "omnipaxos/log/storage_changes.h"

namespace paxoscope::native {

/// Returns whether the codec can write a V. It trusts the members that a `fields` function lists.
template <class V>
constexpr bool is_encodable() {
  if constexpr (paxoscope::detail::kList<V>)
    return is_encodable<std::iter_value_t<decltype(std::declval<V>().begin())>>();
  else if constexpr (paxoscope::detail::kShared<V>)
    return is_encodable<std::remove_const_t<typename V::element_type>>();
  else if constexpr (requires(ByteWriter & writer, V & value) { fields(writer, value); })
    return true;
  else if constexpr (paxoscope::detail::Map<V>)
    return is_encodable<typename V::key_type>() && is_encodable<typename V::mapped_type>();
  else if constexpr (paxoscope::detail::Keyed<V> || paxoscope::detail::kOptional<V>)
    return is_encodable<typename V::value_type>();
  else if constexpr (paxoscope::detail::kVariant<V>)
    return []<class... Alternatives>(std::variant<Alternatives...>*) {
      return (is_encodable<Alternatives>() && ...);
    }(static_cast<V*>(nullptr));
  else
    return paxoscope::detail::kNumber<V> || paxoscope::detail::kSequence<V> || std::is_same_v<V, std::string>;
}

/// Encodes and decodes the payloads of formats 3 to 6. They differ in `kEncoding`, and in that only the
/// values of formats 5 and 6 can have an identity.
template <class T, EntryEncoding kEncoding = EntryEncoding::codec>
class PreludeFormat {
 public:
  using StorageType = omnipaxos::Storage<T>;

  /// Returns a prelude. `snapshot` is null if an earlier record holds the current one.
  static Result<std::string> prelude(ServerId owner, const std::string& cluster,
                                     const omnipaxos::SnapshotRef<T>& snapshot) {
    if (snapshot && snapshot->has_state && !kStoresState)
      return fail("a storage file cannot hold this snapshot; give StateOf<T>::Type a `fields` function");
    const bool has_snapshot = snapshot != nullptr;
    ByteWriter writer;
    writer(owner, cluster, has_snapshot);
    if (snapshot) visit_snapshot(writer, *snapshot);
    return writer.take();
  }

  /// Returns a payload that keeps the log up to index `keep` and then appends the entries up to `last`.
  static RecordWriter encode(std::string_view prelude, const StorageType& storage, LogIndex keep,
                             LogIndex last) {
    RecordWriter record;
    record.put(uint64_t{prelude.size()});
    record.put_bytes(prelude);
    const RecordWriter body = Body::encode(storage, keep, last);
    record.put_bytes({body.bytes().data(), body.bytes().size()});
    return record;
  }

  /// Applies a payload. Returns false if it is not in this format; `storage` is then unusable.
  static bool decode(std::string_view payload, StorageType& storage, std::string& cluster) {
    const std::optional<size_t> body = body_offset(payload);
    if (!body || *body > payload.size()) return false;
    const std::string_view prelude = payload.substr(kSizeBytes, *body - kSizeBytes);
    if (!prelude.empty() && !decode_prelude(prelude, storage, cluster)) return false;
    return Body::decode(payload.substr(*body), storage);
  }

  /// Like StorageFormat::layout_of().
  static std::optional<StoragePayloadLayout> layout_of(std::string_view payload) {
    const std::optional<size_t> body = body_offset(payload);
    if (!body) return std::nullopt;
    const auto layout = *body <= payload.size() ? Body::layout_of(payload.substr(*body)) : std::nullopt;
    if (!layout) return StoragePayloadLayout{*body, *body, kMaxStorageRecordBytes};
    return StoragePayloadLayout{*body + layout->entries_end, *body + layout->min_bytes,
                                *body + layout->max_bytes};
  }

 private:
  using Body = StorageFormat<T, ServerSet, kEncoding>;
  static constexpr size_t kSizeBytes = sizeof(uint64_t);
  /// A log whose state cannot be encoded can still be stored and trimmed.
  static constexpr bool kStoresState = is_encodable<typename StateOf<T>::Type>();

  static std::optional<size_t> body_offset(std::string_view payload) {
    uint64_t prelude_bytes = 0;
    if (!RecordReader(payload.data(), payload.size()).take(prelude_bytes) ||
        prelude_bytes > kMaxStorageRecordBytes)
      return std::nullopt;
    return kSizeBytes + prelude_bytes;
  }

  template <class A, class Snapshot>
  static void visit_snapshot(A& archive, Snapshot& snapshot) {
    archive(snapshot.index, snapshot.has_state, snapshot.proposers, snapshot.sealed);
    if constexpr (kStoresState)
      if (snapshot.has_state) archive(snapshot.state);
  }

  static bool decode_prelude(std::string_view prelude, StorageType& storage, std::string& cluster) {
    paxoscope::Reader reader(prelude);
    bool has_snapshot = false;
    reader.id(storage.owner.server)(cluster, has_snapshot);
    storage.owner.recorded = true;
    if (!has_snapshot) return reader.done();
    const auto snapshot = std::make_shared<omnipaxos::Snapshot<T>>();
    visit_snapshot(reader, *snapshot);
    if (!reader.done() || snapshot->index < storage.log.trimmed_to() ||
        (snapshot->has_state && !kStoresState))
      return false;
    omnipaxos::install_snapshot<T>(storage, snapshot);
    return true;
  }
};

}  // namespace paxoscope::native
