// test_storage() with torn writes, on storages that keep files.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "testing/storage_test.h"
#include "tests/files.h"

#ifdef __linux__

namespace paxoscope::torn_writes_test {

namespace fs = std::filesystem;
using Stored = DriverStorage<std::string>;
using Changes = omnipaxos::StorageChanges<std::string>;

enum class Design : uint8_t {
  // These are correct.
  checksummed_log,
  rename,
  data_then_pointer,
  two_slots,
  undo_journal,
  // These are not.
  no_checksum,
  keeps_torn_tail,
  refuses_torn_tail,
  accepts_zeros,
  overwrite,
  appends_to_temporary,
  two_renames,
};

void write_file(const std::string& path, const std::string& bytes,
                std::ios::openmode mode = std::ios::trunc) {
  std::ofstream(path, std::ios::binary | std::ios::out | mode) << bytes;
}

void replace_file(const std::string& path, const std::string& bytes,
                  std::ios::openmode mode = std::ios::trunc) {
  write_file(path + ".new", bytes, mode);
  fs::rename(path + ".new", path);
}

/// Every design stores the list of all changes.
class FileStorage {
 public:
  FileStorage(Design design, std::string path) : design_(design), path_(std::move(path)) {}

  Stored open() {
    Stored stored;
    records_ = recover();
    for (const std::string& record : records_)
      from_bytes<Changes>(record).value().apply_to(stored.storage).value();
    stored.write_changes = [this](const Changes& changes, const auto& done) {
      records_.push_back(to_bytes(changes));
      write();
      done({});
    };
    return stored;
  }

 private:
  using Records = std::vector<std::string>;

  [[nodiscard]] uint64_t checksum(const std::string& payload) const {
    return design_ == Design::accepts_zeros && payload.empty() ? 0 : hash_of(payload);
  }
  [[nodiscard]] std::string frame(const std::string& payload) const {
    return to_bytes(checksum(payload)) + to_bytes(payload);
  }
  /// Returns the valid records at the start of `bytes`.
  [[nodiscard]] Records unframe(const std::string& bytes) const {
    Records records;
    for (Reader reader(bytes);;) {
      uint64_t sum = 0;
      std::string payload;
      if (!reader(sum, payload).good() || (design_ != Design::no_checksum && sum != checksum(payload)))
        return records;
      records.push_back(payload);
    }
  }
  static Records decode(const std::string& bytes) {
    return bytes.empty() ? Records() : from_bytes<Records>(bytes).value();
  }
  [[nodiscard]] std::string slot(size_t count) const { return concat(path_, count % 2); }

  void write() const {
    const std::string all = to_bytes(records_);
    switch (design_) {
      case Design::rename:
        return replace_file(path_, all);
      case Design::appends_to_temporary:
        return replace_file(path_, all, std::ios::app);
      case Design::overwrite:
        return write_file(path_, frame(all));
      case Design::two_slots:
        return write_file(slot(records_.size()), frame(all));
      case Design::two_renames:
        replace_file(path_, all);
        break;
      case Design::data_then_pointer:
        write_file(path_, frame(records_.back()), std::ios::app);
        break;
      case Design::undo_journal:
        replace_file(path_ + "-journal", read_file(path_));
        write_file(path_, all);
        return void(fs::remove(path_ + "-journal"));
      default:
        return write_file(path_, frame(records_.back()), std::ios::app);
    }
    replace_file(path_ + "-count", to_bytes<uint64_t>(records_.size()));
  }

  [[nodiscard]] Records recover() const {
    if (fs::exists(path_ + "-journal")) fs::rename(path_ + "-journal", path_);
    const std::string bytes = read_file(path_);
    const uint64_t count = from_bytes<uint64_t>(read_file(path_ + "-count")).value_or(0);
    const auto decode_frame = [this](const std::string& path) {
      const Records frames = unframe(read_file(path));
      return frames.empty() ? Records() : decode(frames[0]);
    };
    switch (design_) {
      case Design::rename:
      case Design::appends_to_temporary:
      case Design::undo_journal:
        return decode(bytes);
      case Design::two_renames:
        if (decode(bytes).size() != count) throw std::runtime_error("the files disagree");
        return decode(bytes);
      case Design::overwrite:
        return decode_frame(path_);
      case Design::two_slots:
        return std::ranges::max(decode_frame(slot(0)), decode_frame(slot(1)), {}, &Records::size);
      default:
        break;
    }
    Records records = unframe(bytes);
    if (design_ == Design::data_then_pointer) records.resize(count);
    size_t valid = 0;
    for (const std::string& record : records) valid += frame(record).size();
    if (valid == bytes.size() || design_ == Design::keeps_torn_tail) return records;
    if (design_ == Design::refuses_torn_tail) throw std::runtime_error("the log is corrupt");
    fs::resize_file(path_, valid);
    return records;
  }

  Design design_;
  std::string path_;
  Records records_;
};

/// The storage is in the scratch directory's "data".
TestOutcome test_design(Design design, const test::Scratch& scratch, const std::vector<std::string>& named,
                        uint64_t seeds = 20) {
  fs::create_directory(scratch.file("data"));
  FileStorage storage(design, scratch.file("data/log"));
  StorageTest<Stored> test{.generate = [](Rng& random) { return concat("entry ", random.next()); },
                           .open = [&] { return storage.open(); }};
  test.erase = [&] {
    for (const char* suffix : {"", "0", "1", ".new", "-count", "-count.new"})
      fs::remove(scratch.file(concat("data/log", suffix)));
  };
  for (const std::string& name : named) test.files.push_back(scratch.file(name));
  return test_storage(test, {.seeds = seeds});
}

bool says(const TestOutcome& outcome, const char* text) {
  return outcome.report.find(text) != std::string::npos;
}

TEST_SUITE("test_storage") {
  TEST_CASE("correct file formats survive torn writes") {
    for (const Design design :
         {Design::checksummed_log, Design::rename, Design::data_then_pointer, Design::two_slots}) {
      const TestOutcome outcome = test_design(design, {}, {"data/"});
      INFO(static_cast<int>(design), ": ", outcome.report);
      CHECK(outcome.check.empty());
      CHECK(says(outcome, "with a torn write"));
      CHECK(!says(outcome, "Not torn"));
      CHECK(says(outcome, "compaction that waits for a file of more than "));
      CHECK(!says(outcome, "more than 0 bytes"));
    }
  }

  TEST_CASE("naive file formats fail only once their files are named") {
    for (const Design design :
         {Design::no_checksum, Design::keeps_torn_tail, Design::refuses_torn_tail, Design::accepts_zeros,
          Design::overwrite, Design::appends_to_temporary, Design::two_renames}) {
      const TestOutcome unnamed = test_design(design, {}, {}, 3);
      const TestOutcome named = test_design(design, {}, {"data"});
      INFO(static_cast<int>(design), ": ", unnamed.report, named.report);
      CHECK(says(unnamed, "Not tested: torn writes"));
      CHECK(named.check == "torn-write");
      CHECK(says(named, "crash during that write"));
    }
  }

  TEST_CASE("a write that uses a journal is not torn, and the report says so") {
    for (const char* named : {"data", "data/log"}) {
      const TestOutcome outcome = test_design(Design::undo_journal, {}, {named}, 3);
      INFO(outcome.report);
      CHECK(outcome.check.empty());
      CHECK(says(outcome, "\nWARNING: no write was torn"));
    }
  }

  TEST_CASE("files that the storage does not write are a usage error") {
    CHECK(test_design(Design::checksummed_log, {}, {"data/other"}, 3).check == "usage");
  }

  TEST_CASE("tearing changes no file that is not named") {
    const test::Scratch scratch;
    // This design fails if a temporary file is left behind.
    CHECK(test_design(Design::appends_to_temporary, scratch, {"data/log"}).check.empty());

    // The storage's file is outside the named directory, which has only a link to it.
    fs::create_directory(scratch.file("links"));
    fs::create_symlink(scratch.file("data/log"), scratch.file("links/log"));
    fs::create_directory_symlink(scratch.file("data"), scratch.file("links/data"));
    CHECK(test_design(Design::no_checksum, scratch, {"links"}).check == "usage");
  }
}

}  // namespace paxoscope::torn_writes_test

#endif
