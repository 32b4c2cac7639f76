// Tests an application's storage against its contract, by comparing it with a model. It is part of
// paxoscope::core. web/docs/testing-applications.md lists the duties.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "library/encoding.h"
#include "omnipaxos/log/storage_changes.h"
#include "raft/log/storage.h"
#include "testing/compared_value.h"
#include "testing/test_outcome.h"

namespace paxoscope {

struct StorageTestOptions {
  uint64_t seeds = 50;
  uint64_t first_seed = 1;
  bool compacts = true;  ///< Set it to false if the log is never trimmed and has no snapshots.
  bool leases = true;    ///< Set it to false if Raft never uses leases and its storage omits their promise.
};

/// What a program passes to omnipaxos::Driver::start(): the recovered storage, and one of the two callbacks.
template <class T>
struct DriverStorage {
  using WriteDone = std::function<void(Result<void>)>;

  omnipaxos::Storage<T> storage = {};
  std::function<void(omnipaxos::StorageChanges<T>, WriteDone)> write_changes = {};
  std::function<void(const omnipaxos::Storage<T>&, WriteDone)> write = {};
};

namespace detail {

/// Has no StateOf, so its snapshots hold only the protocol's members.
struct NoEntry {};

/// What each protocol stores besides its entries and its snapshot.
struct PaxosMetadata {
  using SnapshotRef = omnipaxos::SnapshotRef<NoEntry>;

  PaxosValues values;
  omnipaxos::AttemptLog shadow_log;
};
struct RaftMetadata {
  using SnapshotRef = raft::SnapshotRef<NoEntry>;

  raft::RaftValues values;
  raft::MarkLog marks;
};

template <class Metadata>
struct TestedSnapshot {
  typename Metadata::SnapshotRef members = {};  ///< Null if there is no snapshot.
  ComparedValue state = {};
};

/// An open storage of the user's, without the types of its entries and its snapshots.
template <class Metadata>
class TestedStorage {
 public:
  virtual ~TestedStorage() = default;

  [[nodiscard]] virtual LogIndex length() const = 0;
  [[nodiscard]] virtual LogIndex trimmed_to() const = 0;
  [[nodiscard]] virtual ComparedValue at(LogIndex index) const = 0;
  [[nodiscard]] virtual std::vector<ComparedValue> slice(LogIndex from, LogIndex to) const = 0;
  /// Appends `count` new entries, and returns them. `random` also chooses among the overloads.
  virtual std::vector<ComparedValue> append(uint32_t count, Rng& random) = 0;
  virtual void truncate(LogIndex length) = 0;
  virtual void trim(LogIndex index) = 0;
  virtual void reset_to(LogIndex index) = 0;

  [[nodiscard]] virtual Metadata metadata() const = 0;
  virtual void set_metadata(const Metadata& metadata) = 0;
  [[nodiscard]] virtual bool keeps_snapshots() const = 0;
  [[nodiscard]] virtual TestedSnapshot<Metadata> snapshot() const = 0;
  /// Makes up a snapshot that fits the metadata and the trimmed log.
  virtual void take_snapshot(Rng& random) = 0;

  /// Returns the write's number.
  virtual Result<uint64_t> commit(bool has_changed_log) = 0;
  [[nodiscard]] virtual uint64_t written() const = 0;
  [[nodiscard]] virtual uint64_t durable() const = 0;
};

struct StoredTypes {
  bool entry_has_equality = false;
  bool has_state = false;
  bool state_has_equality = false;
};

/// A StorageTest without its types.
template <class Metadata>
struct ErasedStorageTest {
  std::function<void()> erase;
  std::function<std::unique_ptr<TestedStorage<Metadata>>()> open;
  std::function<void()> sync;
  std::vector<std::string> files;
  StoredTypes types;
};

TestOutcome test_erased_storage(const ErasedStorageTest<PaxosMetadata>& test,
                                const StorageTestOptions& options);
TestOutcome test_erased_storage(const ErasedStorageTest<RaftMetadata>& test,
                                const StorageTestOptions& options);

/// The members that are the same for both protocols.
template <class Stored, class MetadataType>
class TypedStorageBase : public TestedStorage<MetadataType> {
 public:
  using Metadata = MetadataType;
  using Entry = typename decltype(Stored::log)::Entry;
  using Generate = std::function<Entry(Rng&)>;

  TypedStorageBase(Stored stored, const Generate& generate)
      : stored_(std::move(stored)), generate_(generate) {}

  [[nodiscard]] LogIndex length() const override { return stored_.log.length(); }
  [[nodiscard]] LogIndex trimmed_to() const override { return stored_.log.trimmed_to(); }
  [[nodiscard]] ComparedValue at(LogIndex index) const override {
    return ComparedValue::of<Entry>(stored_.log.at(index));
  }
  [[nodiscard]] std::vector<ComparedValue> slice(LogIndex from, LogIndex to) const override {
    return encode(stored_.log.slice(from, to));
  }
  std::vector<ComparedValue> append(uint32_t count, Rng& random) override {
    const uint64_t overload = random.below(3);
    const auto skipped = static_cast<uint32_t>(overload == 2 ? random.below(3) : 0);
    std::vector<Entry> generated;
    while (generated.size() < count + skipped) generated.push_back(generate_(random));
    const auto entries = Entries<Entry>::copy_of(generated.begin(), generated.end());
    if (overload == 0)
      for (const Entry& entry : entries) stored_.log.append(entry);
    else if (overload == 1)
      stored_.log.append(entries);
    else
      stored_.log.append(entries, skipped);
    return encode(entries.after(skipped));
  }
  void truncate(LogIndex length) override { stored_.log.truncate(length); }
  void trim(LogIndex index) override { stored_.log.trim(index); }
  void reset_to(LogIndex index) override { stored_.log.reset_to(index); }
  [[nodiscard]] uint64_t written() const override { return stored_.state.written(); }
  [[nodiscard]] uint64_t durable() const override { return stored_.state.durable(); }

 protected:
  typename StateOf<Entry>::Type random_state(Rng& random) const {
    typename StateOf<Entry>::Type state{};
    for (LogIndex index = 1; index <= trimmed_to(); ++index)
      StateOf<Entry>::apply(state, index, generate_(random));
    return state;
  }

  Stored stored_;

 private:
  static std::vector<ComparedValue> encode(const Entries<Entry>& entries) {
    std::vector<ComparedValue> encoded;
    for (const Entry& entry : entries) encoded.push_back(ComparedValue::of(entry));
    return encoded;
  }

  const Generate& generate_;
};

/// Only the three kinds of storage that test_storage() takes have a definition.
template <class Stored>
class TypedStorage;

template <class Log, class State>
class TypedStorage<omnipaxos::Storage<Log, State>>
    : public TypedStorageBase<omnipaxos::Storage<Log, State>, PaxosMetadata> {
  using Base = TypedStorageBase<omnipaxos::Storage<Log, State>, PaxosMetadata>;

 protected:
  using Base::stored_;

 public:
  using Base::Base;

  [[nodiscard]] PaxosMetadata metadata() const override { return {stored_.state.values(), stored_.attempts}; }
  void set_metadata(const PaxosMetadata& metadata) override {
    stored_.state.edit() = metadata.values;
    stored_.attempts = metadata.shadow_log;
  }
  [[nodiscard]] bool keeps_snapshots() const override {
    return requires(State state) {
      state.set_snapshot(stored_.snapshot);
    };
  }
  [[nodiscard]] TestedSnapshot<PaxosMetadata> snapshot() const override {
    if (!stored_.snapshot) return {};
    const auto& kept = *stored_.snapshot;
    using Members = omnipaxos::Snapshot<NoEntry>;
    return {std::make_shared<Members>(
                Members{kept.index, kept.from, kept.has_state, {}, kept.proposers, kept.sealed}),
            ComparedValue::of(kept.state)};
  }
  void take_snapshot(Rng& random) override {
    using Entry = typename Base::Entry;
    auto taken = std::make_shared<omnipaxos::Snapshot<Entry>>();
    taken->index = this->trimmed_to();
    taken->has_state = StateOf<Entry>::exists;
    taken->state = this->random_state(random);
    const PaxosValues& values = stored_.state.values();
    taken->proposers.apply(
        {taken->index, 1, {1, values.incarnation, taken->index, values.accepted, taken->index}});
    for (const SealedConfiguration& sealed : values.sealed)
      if (sealed.sealed_length <= taken->index) taken->sealed.push_back(sealed);
    stored_.snapshot = std::move(taken);
  }
  Result<uint64_t> commit(bool /*has_changed_log*/) override { return stored_.commit(); }
};

template <class T>
class TypedStorage<DriverStorage<T>> final : public TypedStorage<omnipaxos::Storage<T>> {
 public:
  TypedStorage(DriverStorage<T> opened, const std::function<T(Rng&)>& generate)
      : TypedStorage<omnipaxos::Storage<T>>(opened.storage, generate),
        position_(opened.storage),
        opened_(std::move(opened)) {}

  [[nodiscard]] bool keeps_snapshots() const override { return true; }
  [[nodiscard]] uint64_t written() const override { return writes_; }
  [[nodiscard]] uint64_t durable() const override { return writes_; }
  Result<uint64_t> commit(bool /*has_changed_log*/) override {
    omnipaxos::Storage<T>& storage = this->stored_;
    storage.owner.server = 1;
    storage.commit();
    const auto promise = std::make_shared<std::promise<Result<void>>>();
    std::future<Result<void>> result = promise->get_future();
    const auto done = [promise](Result<void> written) { promise->set_value(std::move(written)); };
    if (opened_.write_changes)
      opened_.write_changes(omnipaxos::StorageChanges<T>::of(storage, position_), done);
    else if (opened_.write)
      opened_.write(storage, done);
    else
      return fail("DriverStorage has neither write_changes nor write");
    position_ = omnipaxos::WritePosition(storage);
    if (result.wait_for(std::chrono::seconds(30)) != std::future_status::ready)
      return fail("`done` was not called within 30 s");
    return result.get().map([this] { return ++writes_; });
  }

 private:
  omnipaxos::WritePosition position_;
  DriverStorage<T> opened_;
  uint64_t writes_ = 0;
};

template <class Log, class State>
class TypedStorage<raft::Storage<Log, State>> final
    : public TypedStorageBase<raft::Storage<Log, State>, RaftMetadata> {
  using Base = TypedStorageBase<raft::Storage<Log, State>, RaftMetadata>;
  using Base::stored_;

 public:
  using Base::Base;

  [[nodiscard]] RaftMetadata metadata() const override { return {stored_.state.values(), stored_.marks}; }
  void set_metadata(const RaftMetadata& metadata) override {
    stored_.state.edit() = metadata.values;
    stored_.marks = metadata.marks;
  }
  [[nodiscard]] bool keeps_snapshots() const override { return true; }
  [[nodiscard]] TestedSnapshot<RaftMetadata> snapshot() const override {
    if (!stored_.snapshot) return {};
    const auto& kept = *stored_.snapshot;
    using Members = raft::Snapshot<NoEntry>;
    return {
        std::make_shared<Members>(Members{kept.index, kept.term, kept.membership, kept.membership_index, {}}),
        ComparedValue::of(kept.state)};
  }
  void take_snapshot(Rng& random) override {
    const LogIndex index = this->trimmed_to();
    using Snapshot = raft::Snapshot<typename Base::Entry>;
    stored_.snapshot = std::make_shared<Snapshot>(
        Snapshot{index, stored_.marks.term_at(index), stored_.state.values().initial, random.below(index + 1),
                 this->random_state(random)});
  }
  Result<uint64_t> commit([[maybe_unused]] bool has_changed_log) override {
    if constexpr (requires { stored_.state.stage(stored_.marks, stored_.snapshot); }) {
      if (has_changed_log) stored_.state.stage(stored_.marks, stored_.snapshot);
    }
    return stored_.state.commit();
  }
};

}  // namespace detail

/// What test_storage() needs to know. `Stored` is an omnipaxos::Storage, a raft::Storage or a DriverStorage.
template <class Stored>
struct StorageTest {
  /// Returns a random entry. It must draw all its choices from the argument, or a seed cannot be repeated.
  std::function<typename detail::TypedStorage<Stored>::Entry(Rng&)> generate = {};
  /// Deletes everything that is stored. No storage is open during the call.
  std::function<void()> erase = {};
  /// Returns what a restart after a crash would find. The previous result has been destroyed by then.
  std::function<Stored()> open = {};
  /// For a storage whose durable() lags behind: returns when all committed writes are durable.
  std::function<void()> sync = {};
  /// Optional. All files of the storage, or their directories. Some crashes then tear the last write. The
  /// test rewrites and removes these files, and no others.
  std::vector<std::string> files = {};
};

/// Writes, truncates, trims and reopens the storage at random, until a seed fails. The outcome's `check`
/// names the duty that was broken, and its report lists the fewest steps that break it.
template <class Stored>
[[nodiscard]] TestOutcome test_storage(const StorageTest<Stored>& test,
                                       const StorageTestOptions& options = {}) {
  if (!test.generate || !test.erase || !test.open)
    return {"usage", "StorageTest needs all of generate, erase and open."};
  using Typed = detail::TypedStorage<Stored>;
  const auto open = [&test] { return std::make_unique<Typed>(test.open(), test.generate); };
  using Of = StateOf<typename Typed::Entry>;
  const detail::StoredTypes types{detail::HasEquality<typename Typed::Entry>::value, Of::exists,
                                  detail::HasEquality<typename Of::Type>::value};
  return detail::test_erased_storage(
      detail::ErasedStorageTest<typename Typed::Metadata>{test.erase, open, test.sync, test.files, types},
      options);
}

}  // namespace paxoscope
