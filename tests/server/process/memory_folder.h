// A disk in memory that forgets at a crash what was not synced.
#pragma once

#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "node/files/folder.h"

namespace paxoscope::test {

struct MemoryDisk {
  struct File {
    std::string bytes, synced;
  };
  using Names = std::map<std::string, std::shared_ptr<File>>;

  Names names, synced_names;
  uint64_t calls = 0;
  uint64_t dies_at = 0;   ///< this call, and all after it, do nothing; 0: none
  uint64_t room = 0;      ///< bytes that may be reserved; 0: any number
  bool lies = false;      ///< it says that it has synced
  std::vector<std::shared_ptr<File>> open;

  /// What is left: all that was synced, and of the rest what chance has written already, sector by sector.
  void crash(std::mt19937& random) {
    constexpr size_t kSector = 512;
    Names left;
    for (const auto& [name, file] : synced_names)
      if (names.count(name) != 0 || random() % 2 == 0) left[name] = file;
    for (const auto& [name, file] : names)
      if (synced_names.count(name) == 0 && random() % 2 == 0) left[name] = file;
    for (const auto& [name, file] : left) {
      std::string& now = file->synced;
      if (now.size() < file->bytes.size() && random() % 2 == 0) now.resize(file->bytes.size());
      for (size_t at = 0; at < now.size(); at += kSector)
        if (random() % 2 == 0) now.replace(at, kSector, file->bytes, at, std::min(kSector, now.size() - at));
      file->bytes = now;
    }
    names = synced_names = left;
    open.clear();
    calls = dies_at = 0;
  }
};

class MemoryFolder final : public native::Folder {
 public:
  explicit MemoryFolder(std::shared_ptr<MemoryDisk> disk) : disk_(std::move(disk)) {}

  const std::string& path() const override { return path_; }
  Outcome<std::vector<std::string>> names() override {
    if (dead()) return failed();
    std::vector<std::string> names;
    for (const auto& [name, file] : disk_->names) names.push_back(name);
    return names;
  }
  Outcome<void> sync_names() override {
    if (dead()) return failed();
    if (!disk_->lies) disk_->synced_names = disk_->names;
    return {};
  }
  Outcome<void> remove(const std::string& name) override {
    if (dead()) return failed();
    disk_->names.erase(name);
    return {};
  }
  Outcome<void> rename(const std::string& name, const std::string& new_name) override {
    if (dead() || !disk_->names.contains(name)) return failed();
    disk_->names[new_name] = disk_->names.extract(name).mapped();
    return {};
  }
  Outcome<File> create(const std::string& name) override {
    if (dead() || disk_->names.count(name) != 0) return failed();
    disk_->open.push_back(disk_->names[name] = std::make_shared<MemoryDisk::File>());
    return static_cast<File>(disk_->open.size() - 1);
  }
  Outcome<void> reserve(File file, uint64_t bytes) override {
    if (dead()) return failed();
    if (disk_->room != 0 && bytes > disk_->room) return tl::unexpected<StorageError>({"the disk is full", true});
    if (disk_->open[file]->bytes.size() < bytes) disk_->open[file]->bytes.resize(bytes);
    return {};
  }
  Outcome<void> write(File file, uint64_t at, std::string_view bytes) override {
    if (dead()) return failed();
    std::string& content = disk_->open[file]->bytes;
    if (content.size() < at + bytes.size()) content.resize(at + bytes.size());
    content.replace(at, bytes.size(), bytes);
    return {};
  }
  Outcome<void> sync(File file) override {
    if (dead()) return failed();
    if (!disk_->lies) disk_->open[file]->synced = disk_->open[file]->bytes;
    return {};
  }
  void close(File) override {}
  Outcome<std::string> read(const std::string& name, uint64_t at, size_t bytes) override {
    const auto file = disk_->names.find(name);
    if (dead() || file == disk_->names.end()) return failed();
    return at < file->second->bytes.size() ? file->second->bytes.substr(at, bytes) : std::string();
  }

 private:
  bool dead() { return ++disk_->calls >= disk_->dies_at && disk_->dies_at != 0; }
  static tl::unexpected<StorageError> failed() { return tl::unexpected<StorageError>({"the disk has died", false}); }

  std::shared_ptr<MemoryDisk> disk_;
  std::string path_ = "memory";
};

}  // namespace paxoscope::test
