// A storage in a file: what was written comes back, whole records only.
#include <doctest/doctest.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#ifdef __linux__
#include <sys/syscall.h>
#endif
#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <filesystem>
#include <fstream>

#include "node/storage_file/storage_file.h"
#include "omnipaxos/omnipaxos.h"
#include "tests/files.h"

using namespace paxoscope;
using File = native::StorageFile<char>;
using FileServer = omnipaxos::OmniPaxos<char>;

#ifdef __linux__  // macOS syncs with fcntl instead.
namespace {

std::atomic<uint32_t> folders_synced = 0;  // the disk threads of other tests call fsync too

}  // namespace

/// Takes the C library's place in this program, to see whether folders are synced.
extern "C" int fsync(int descriptor) {
  struct stat about = {};
  if (::fstat(descriptor, &about) == 0 && S_ISDIR(about.st_mode)) ++folders_synced;
  return static_cast<int>(::syscall(SYS_fsync, descriptor));
}
#endif

namespace {

/// No file grows beyond `bytes` while this stands: the disk is full.
class FullDisk {
 public:
  explicit FullDisk(rlim_t bytes) : handler_(::signal(SIGXFSZ, SIG_IGN)) {
    REQUIRE(::getrlimit(RLIMIT_FSIZE, &before_) == 0);
    const rlimit limit{bytes, before_.rlim_max};
    REQUIRE(::setrlimit(RLIMIT_FSIZE, &limit) == 0);
  }
  ~FullDisk() {
    ::setrlimit(RLIMIT_FSIZE, &before_);
    ::signal(SIGXFSZ, handler_);
  }

 private:
  rlimit before_ = {};
  void (*handler_)(int);
};

/// A file that is gone afterwards.
struct ScratchFile {
  std::string path = (std::filesystem::temp_directory_path() / ("paxoscope-storage-" + std::to_string(::getpid()))).string();
  ScratchFile() { std::filesystem::remove(path); }
  ~ScratchFile() { std::filesystem::remove(path); }
};

/// The only server of its cluster, and its file.
struct Alone {
  explicit Alone(const std::string& path) : file(*(std::filesystem::exists(path) ? File::open(path) : File::create(path))) {
    omnipaxos::Config config;
    config.pid = 1;
    config.peers = {};
    File::StorageType storage{file.storage().log, file.storage().attempts, MemoryState(false), {}};
    storage.state.edit() = file.storage().state.values();
    server.emplace(*FileServer::with(config, std::move(storage), {.elect = false}));
    save();
  }
  void save() {
    do {
      REQUIRE(file.write(server->paxos().storage()));
      server->paxos().storage().state.set_durable(server->paxos().storage().state.written());
      server->storage_progress();
      server->get_outgoing_msgs();
    } while (server->paxos().storage().state.durable() != server->paxos().storage().state.written());
  }
  void decide(uint32_t n, const std::string& entries) {
    server->handle_leader({n, 0, 1});
    save();
    for (char entry : entries) {
      REQUIRE(server->propose_normal(entry));
      save();
    }
  }
  std::string decided() const {
    const auto entries = server->get_decided_entries(1);
    return {entries.begin(), entries.end()};
  }

  File file;
  std::optional<FileServer> server;
};

void write_bytes(const std::string& path, const std::string& bytes) {
  std::ofstream(path, std::ios::binary | std::ios::trunc) << bytes;
}

}  // namespace

TEST_CASE("a server goes on from its file: log, attempts, promise, decided index and incarnation") {
  ScratchFile scratch;
  {
    Alone first(scratch.path);
    first.decide(1, "abc");
    CHECK(first.decided() == "abc");
  }
  Alone second(scratch.path);
  CHECK(second.decided() == "abc");
  CHECK(second.server->paxos().values().incarnation == 2);
  CHECK(second.server->paxos().values().promised == Ballot{1, 0, 1});
  CHECK(second.server->paxos().storage().attempts.at(2).counter == 2);
  second.decide(2, "de");
  CHECK(second.decided() == "abcde");
}

TEST_CASE("a record that is torn at any byte is left out, and the one before it stands") {
  ScratchFile scratch;
  size_t whole = 0;
  {
    Alone server(scratch.path);
    server.decide(1, "ab");
    whole = read_file(scratch.path).size();
    server.decide(1, "c");
  }
  const std::string all = read_file(scratch.path);
  REQUIRE(all.size() > whole);
  for (size_t size = whole; size < all.size(); ++size) {
    write_bytes(scratch.path, all.substr(0, size));
    const auto file = File::open(scratch.path);
    REQUIRE(file.has_value());
    CHECK(file->storage().log.length() >= 2);
    CHECK(read_file(scratch.path).size() <= size);
  }
  write_bytes(scratch.path, all.substr(0, whole));
  CHECK(Alone(scratch.path).decided() == "ab");
}

TEST_CASE("a damaged last record is truncated; a file of something else is refused and left as it is") {
  ScratchFile scratch;
  {
    Alone server(scratch.path);
    server.decide(1, "abc");
  }
  std::string all = read_file(scratch.path);
  all[all.size() - 3] = static_cast<char>(all[all.size() - 3] ^ 1);
  write_bytes(scratch.path, all);
  CHECK(File::open(scratch.path)->storage().state.values().decided <= 3);
  CHECK(read_file(scratch.path).size() < all.size());
  const std::string other = "this is no storage of a server, whatever it is";
  write_bytes(scratch.path, other);
  CHECK_FALSE(File::open(scratch.path));
  CHECK(read_file(scratch.path) == other);
  CHECK_FALSE(File::open("/no/such/folder/file"));
}

TEST_CASE("after a failed write every later one is refused, and the file keeps what was written before") {
  ScratchFile scratch;
  {
    Alone server(scratch.path);
    server.decide(1, "ab");
    File::StorageType more = server.server->paxos().storage();
    for (char entry : std::string("cdefgh")) more.log.append(entry);
    {
      const FullDisk full(read_file(scratch.path).size() + 9);
      CHECK_FALSE(server.file.write(more));
    }
    const auto later = server.file.write(more);
    REQUIRE_FALSE(later);
    CHECK(later.error().text.find("start it again") != std::string::npos);
  }
  CHECK(Alone(scratch.path).decided() == "ab");
}

#ifdef __linux__
TEST_CASE("the name of a new file is on the disk before anything is promised") {
  ScratchFile scratch;
  const uint32_t before = folders_synced;
  const auto file = File::create(scratch.path);
  REQUIRE(file.has_value());
  CHECK(folders_synced > before);
}
#endif

namespace {

/// The bytes of a file with several records, and the offset at which each record starts.
struct RecordedFile {
  explicit RecordedFile(const std::string& path) {
    Alone(path).decide(1, "abc");
    bytes = read_file(path);
    for (size_t at = File::kMark.size(); at < bytes.size();) {
      starts.push_back(at);
      at += sizeof(native::StorageRecordHeader) + native::StorageRecordHeader::read(bytes.substr(at))->payload_bytes;
    }
    REQUIRE(starts.size() >= 4);
  }
  std::string bytes;
  std::vector<size_t> starts;
};

/// Whether a file with these bytes is reported as corrupt and left unchanged.
bool is_refused_as_corrupt(const std::string& path, const std::string& bytes) {
  write_bytes(path, bytes);
  const auto file = File::open(path);
  return !file && file.error().text.find("is corrupt") != std::string::npos && read_file(path) == bytes;
}

}  // namespace

TEST_CASE("storage file: a flipped bit in the length, checksum or payload of any record but the last is refused") {
  ScratchFile scratch;
  const RecordedFile recorded(scratch.path);
  for (size_t record = 0; record + 1 < recorded.starts.size(); ++record)
    for (size_t at = recorded.starts[record]; at < recorded.starts[record + 1]; ++at) {
      const size_t offset = at - recorded.starts[record];
      if (offset >= 4 && offset < 8) continue;  // the reserved field carries no data
      for (size_t bit = 0; bit < 8; ++bit) {
        if (offset >= 4 && bit != at % 8) continue;  // every bit of the length, one bit of each other byte
        std::string damaged = recorded.bytes;
        damaged[at] = static_cast<char>(damaged[at] ^ (1 << bit));
        CHECK_MESSAGE(is_refused_as_corrupt(scratch.path, damaged), "byte ", at, ", bit ", bit);
      }
    }
}

TEST_CASE("storage file: overwritten ranges, and corruption in front of a torn write, are refused") {
  ScratchFile scratch;
  const RecordedFile recorded(scratch.path);
  for (const char filler : {'\0', '\xff', 'x'})
    for (const size_t length : {size_t{4}, size_t{16}, size_t{60}, recorded.starts[2] - recorded.starts[1] + 20}) {
      std::string damaged = recorded.bytes;
      damaged.replace(recorded.starts[1], length, length, filler);
      CHECK(is_refused_as_corrupt(scratch.path, damaged));
    }
  const size_t last_complete = recorded.starts[recorded.starts.size() - 2];
  for (const size_t offset : {2u, 9u, 20u}) {
    std::string damaged = recorded.bytes.substr(0, recorded.starts.back() + 5);
    damaged[last_complete + offset] = static_cast<char>(damaged[last_complete + offset] ^ 1);
    CHECK(is_refused_as_corrupt(scratch.path, damaged));
  }
}

TEST_CASE("storage file: a last record with unwritten sectors is truncated") {
  ScratchFile scratch;
  const RecordedFile recorded(scratch.path);
  const std::string before = recorded.bytes.substr(0, recorded.starts.back());
  const std::string last = recorded.bytes.substr(recorded.starts.back());
  for (size_t split = 1; split < last.size(); split += split < 20 ? 1 : 13)
    for (const std::string& torn : {last.substr(0, split) + std::string(last.size() - split, '\0'),
                                    std::string(std::max<size_t>(split, 16), '\0') + last.substr(std::max<size_t>(split, 16))}) {
      if (torn == last) continue;
      write_bytes(scratch.path, before + torn);
      const auto file = File::open(scratch.path);
      REQUIRE_MESSAGE(file.has_value(), "split at ", split);
      CHECK(file->truncated_bytes() == last.size());
      CHECK(read_file(scratch.path) == before);
    }
}

TEST_CASE("storage file: a torn record whose entries look like records is truncated") {
  ScratchFile scratch;
  const RecordedFile recorded(scratch.path);
  {
    Alone server(scratch.path);
    server.decide(2, "");
    for (const char entry : recorded.bytes) REQUIRE(server.server->propose_normal(entry));
    REQUIRE(server.file.write(server.server->paxos().storage()));
  }
  const std::string all = read_file(scratch.path);
  const size_t embedded = all.rfind(recorded.bytes);
  REQUIRE(embedded > 0);
  write_bytes(scratch.path, all.substr(0, embedded + recorded.bytes.size() - 1));
  CHECK(Alone(scratch.path).decided() == "abc");
}

TEST_CASE("storage file: a file cannot be opened twice at the same time") {
  ScratchFile scratch;
  {
    Alone first(scratch.path);
    const auto second = File::open(scratch.path);
    REQUIRE_FALSE(second.has_value());
    CHECK(second.error().text.find("locked by another server") != std::string::npos);
    first.decide(1, "a");
  }
  CHECK(Alone(scratch.path).decided() == "a");
}
