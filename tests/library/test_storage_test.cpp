// test_storage() on our own storages, and on one with a planted bug at a time.
#include <doctest/doctest.h>

#include <filesystem>
#include <map>

#include "node/storage_file/storage_file.h"
#include "testing/storage_test.h"
#include "tests/files.h"
#include "tests/required.h"

namespace paxoscope::storage_test_test {

enum class Bug : uint8_t {
  none,
  late_sync,         // This one is harmless.
  syncs_on_request,  // So is this one.
  never_syncs,
  trims_backwards,
  loses_rare_value,
  loses_promise,
  keeps_truncated,
  forgets_trim,
  writes_through,
  ignores_skipped,
  loses_metadata,
  loses_snapshot,
};

std::string random_entry(Rng& random) {
  return concat("entry ", random.next());
}

template <class Values>
struct Disk {
  struct Tables {
    MemorySequence<std::string> log;
    Values values;
    std::string metadata, snapshot;
  };
  Bug bug = Bug::none;
  Tables open = {}, committed = {}, synced = {};
  uint64_t written = 0, durable = 0;

  void sync() {
    synced = committed;
    durable = written;
  }
};

template <class Values>
class DiskSequence {
 public:
  using Entry = std::string;
  explicit DiskSequence(Disk<Values>& disk) : disk_(&disk), log_(disk.open.log) {}

  [[nodiscard]] LogIndex length() const { return log_.length(); }
  [[nodiscard]] LogIndex trimmed_to() const { return log_.trimmed_to(); }
  [[nodiscard]] const Entry& at(LogIndex index) const { return log_.at(index); }
  [[nodiscard]] Entries<Entry> slice(LogIndex from, LogIndex to) const { return log_.slice(from, to); }
  void append(const Entry& entry) {
    log_.append(entry);
    store();
  }
  void append(const Entries<Entry>& entries, uint32_t skipped = 0) {
    log_.append(entries, disk_->bug == Bug::ignores_skipped ? 0 : skipped);
    store();
  }
  void truncate(LogIndex length) {
    log_.truncate(length);
    if (disk_->bug != Bug::keeps_truncated) store();
  }
  void trim(LogIndex index) {
    disk_->bug == Bug::trims_backwards&& index < trimmed_to() ? log_.reset_to(index) : log_.trim(index);
    if (disk_->bug != Bug::forgets_trim) store();
  }
  void reset_to(LogIndex index) {
    log_.reset_to(index);
    store();
  }

 private:
  void store() {
    disk_->open.log = log_;
    if (disk_->bug == Bug::writes_through) disk_->synced.log = log_;
  }

  Disk<Values>* disk_;
  MemorySequence<Entry> log_;
};

template <class Values>
class DiskState {
 public:
  explicit DiskState(Disk<Values>& disk) : disk_(&disk) {}

  [[nodiscard]] const Values& values() const { return disk_->open.values; }
  Values& edit() { return disk_->open.values; }
  uint64_t commit() {
    if (disk_->bug == Bug::late_sync) disk_->sync();
    disk_->committed = disk_->open;
    ++disk_->written;
    if (disk_->bug != Bug::late_sync && disk_->bug != Bug::syncs_on_request && disk_->bug != Bug::never_syncs)
      disk_->sync();
    return disk_->written;
  }
  [[nodiscard]] uint64_t written() const { return disk_->written; }
  [[nodiscard]] uint64_t durable() const { return disk_->durable; }

  template <class Metadata>
  void set_shadow_log(const Metadata& metadata) {
    if (disk_->bug != Bug::loses_metadata) disk_->open.metadata = to_bytes(metadata);
  }
  template <class Snapshot>
  void set_snapshot(const std::shared_ptr<const Snapshot>& snapshot) {
    if (disk_->bug != Bug::loses_snapshot) disk_->open.snapshot = to_bytes(snapshot);
  }
  void stage(const raft::MarkLog& marks, const raft::SnapshotRef<std::string>& snapshot) {
    set_shadow_log(marks);
    set_snapshot(snapshot);
  }

 private:
  Disk<Values>* disk_;
};

template <class Stored, class Values, class Metadata>
TestOutcome test_disk(Bug bug, Metadata Stored::*metadata, void (*lose_promise)(Values&),
                      void (*lose_rare_value)(Values&)) {
  Disk<Values> disk;
  const auto open = [&] {
    disk.open = disk.committed = disk.synced;
    disk.written = disk.durable = 0;
    if (bug == Bug::loses_rare_value) lose_rare_value(disk.open.values);
    if (bug == Bug::loses_promise) lose_promise(disk.open.values);
    Stored stored{DiskSequence<Values>(disk), {}, DiskState<Values>(disk)};
    stored.*metadata = from_bytes<Metadata>(disk.open.metadata).value_or(Metadata());
    stored.snapshot = from_bytes<decltype(stored.snapshot)>(disk.open.snapshot).value_or(nullptr);
    return stored;
  };
  StorageTest<Stored> test{random_entry, [&] { disk = {bug}; }, open};
  if (bug == Bug::syncs_on_request) test.sync = [&] { disk.sync(); };
  return test_storage(test);
}

TEST_SUITE("test_storage") {
  TEST_CASE("each planted bug is named by its duty, for both protocols") {
    using PaxosStored = omnipaxos::Storage<DiskSequence<PaxosValues>, DiskState<PaxosValues>>;
    using RaftStored = raft::Storage<DiskSequence<raft::RaftValues>, DiskState<raft::RaftValues>>;
    struct Expected {
      Bug bug;
      const char* paxos;
      const char* raft = paxos;
    };
    for (const Expected& expected : {Expected{Bug::none, ""},
                                     {Bug::late_sync, ""},
                                     {Bug::syncs_on_request, ""},
                                     {Bug::never_syncs, "usage"},
                                     {Bug::trims_backwards, "trim"},
                                     {Bug::loses_rare_value, "membership"},
                                     {Bug::loses_promise, "promise", "vote"},
                                     {Bug::keeps_truncated, "truncate"},
                                     {Bug::forgets_trim, "trim"},
                                     {Bug::writes_through, "atomicity"},
                                     {Bug::ignores_skipped, "append"},
                                     {Bug::loses_metadata, "shadow-log", "marks"},
                                     {Bug::loses_snapshot, "snapshot"}}) {
      const TestOutcome paxos = test_disk<PaxosStored, PaxosValues>(
          expected.bug, &PaxosStored::attempts,
          [](PaxosValues& values) { values.promised = values.accepted; },
          [](PaxosValues& values) { values.named = {}; });
      CHECK_MESSAGE(paxos.check == expected.paxos, paxos.report);
      const TestOutcome raft = test_disk<RaftStored, raft::RaftValues>(
          expected.bug, &RaftStored::marks, [](raft::RaftValues& values) { values.vote = 0; },
          [](raft::RaftValues& values) { values.initial = nullptr; });
      CHECK_MESSAGE(raft.check == expected.raft, raft.report);
      if (expected.bug == Bug::loses_rare_value)
        CHECK_MESSAGE(raft.report.find("RaftValues::initial is null instead of set") != std::string::npos,
                      raft.report);
      CHECK_MESSAGE(paxos.report.find("\n  9. ") == std::string::npos, paxos.report);
    }
  }

  TEST_CASE("by default, Raft's storage must keep the lease promise, as the codec does") {
    using Values = raft::RaftValues;
    using Stored = raft::Storage<DiskSequence<Values>, DiskState<Values>>;
    const auto check_of = [](void (*reload)(Values&)) {
      return test_disk<Stored, Values>(Bug::loses_promise, &Stored::marks, reload, nullptr).check;
    };
    CHECK(check_of([](Values& values) { values.lease_promise_ticks = 0; }) == "lease");
    CHECK(check_of([](Values& values) { values = from_bytes<Values>(to_bytes(values)).value(); }) == "");
  }

  TEST_CASE("StorageFile passes with both callbacks, and so does a journal of changes") {
    using Stored = DriverStorage<std::string>;
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    for (const bool writes_changes : {true, false}) {
      const auto open = [&] {
        const auto file = std::make_shared<native::StorageFile<std::string>>(
            required(native::StorageFile<std::string>::open(path)));
        const auto write = [file](const auto& written, const auto& done) { done(file->write(written)); };
        return writes_changes ? Stored{file->storage(), write} : Stored{file->storage(), {}, write};
      };
      const auto erase = [&] {
        std::filesystem::remove(path);
        required(native::StorageFile<std::string>::create(path));
      };
      const TestOutcome outcome =
          test_storage<Stored>({random_entry, erase, open, {}, {scratch.file("")}}, {.seeds = 8});
      CHECK_MESSAGE(outcome.check.empty(), outcome.report);
    }

    std::vector<std::string> journal;
    const auto open = [&] {
      Stored stored;
      for (const std::string& record : journal)
        required(from_bytes<omnipaxos::StorageChanges<std::string>>(record)).apply_to(stored.storage).value();
      stored.write_changes = [&](const auto& changes, const auto& done) {
        journal.push_back(to_bytes(changes));
        done({});
      };
      return stored;
    };
    const TestOutcome outcome = test_storage<Stored>({random_entry, [&] { journal.clear(); }, open});
    CHECK_MESSAGE(outcome.check.empty(), outcome.report);
  }
}

}  // namespace paxoscope::storage_test_test
