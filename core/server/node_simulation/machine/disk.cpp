#include "node_simulation/machine/disk.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope::native::sim {

class Disk::Directory final : public Folder {
 public:
  explicit Directory(Disk& disk) : disk_(disk), path_(concat("disk", disk.number_)) {}

  [[nodiscard]] const std::string& path() const override { return path_; }
  uint64_t draw_file_seed() override { return disk_.seeds_.next(); }

  Outcome<std::vector<std::string>> names() override {
    if (fails(FaultEffect::read_error)) return io_error();
    std::vector<std::string> names;
    names.reserve(disk_.names_.size());
    for (const auto& entry : disk_.names_) names.push_back(entry.first);
    return names;
  }
  Outcome<void> sync_names() override {
    if (halted() || fails(FaultEffect::sync_error)) return io_error();
    disk_.durable_names_ = disk_.names_;
    return {};
  }
  Outcome<void> remove(const std::string& name) override {
    if (halted() || fails(FaultEffect::write_error)) return io_error();
    if (disk_.names_.erase(name) == 0) return missing(name);
    return {};
  }
  Outcome<void> rename(const std::string& name, const std::string& new_name) override {
    if (halted() || fails(FaultEffect::write_error)) return io_error();
    const auto file = disk_.names_.extract(name);
    if (!file) return missing(name);
    PAXO_ASSERT(!disk_.names_.contains(new_name));
    disk_.names_[new_name] = file.mapped();
    return {};
  }

  Outcome<File> create(const std::string& name) override {
    if (halted() || fails(FaultEffect::write_error)) return io_error();
    // A full file system often still has a free inode.
    if (disk_.full_ && disk_.errors_.chance_permille(500)) return no_space();
    const auto [entry, added] = disk_.names_.emplace(name, std::make_shared<Disk::File>());
    PAXO_ASSERT(added);
    open_.push_back(entry->second);
    disk_.simulation_.record(disk_.number_, name);
    return static_cast<File>(open_.size() - 1);
  }
  Outcome<void> reserve(File file, uint64_t bytes) override {
    if (halted() || fails(FaultEffect::write_error)) return io_error();
    Disk::File& target = opened(file);
    if (disk_.full_ && bytes > target.reserved) return no_space();
    target.reserved = std::max(target.reserved, bytes);
    return {};
  }
  Outcome<void> write(File file, uint64_t at, std::string_view bytes) override {
    if (halted()) return io_error();
    Disk::File& target = opened(file);
    Outcome<void> outcome;
    if ((disk_.calls_left_ == 0U && disk_.errors_.chance_permille(500)) || fails(FaultEffect::write_error))
      outcome = io_error();
    else if (disk_.full_ && at + bytes.size() > target.reserved)
      outcome = no_space();
    if (!outcome) bytes = bytes.substr(0, disk_.errors_.below(bytes.size() + 1));
    if (bytes.empty()) return outcome;
    if (target.cached.size() < at) target.cached.resize(at);
    target.cached.replace(at, bytes.size(), bytes);
    target.dirty.push_back({at, at + bytes.size()});
    disk_.simulation_.record(disk_.number_, bytes);
    return outcome;
  }
  Outcome<void> sync(File file) override {
    if (halted()) return io_error();
    Disk::File& target = opened(file);
    if (fails(FaultEffect::sync_error)) {
      disk_.tear(target, disk_.errors_);
      return io_error();
    }
    for (const Extent& extent : target.dirty) target.persist(extent);
    target.dirty.clear();
    target.durable_reserved = target.reserved;
    return {};
  }
  void close(File file) override {
    PAXO_ASSERT(open_[file] != nullptr);
    open_[file] = nullptr;
  }

  Outcome<std::string> read(const std::string& name, uint64_t at, size_t bytes) override {
    if (fails(FaultEffect::read_error)) return io_error();
    const auto found = disk_.names_.find(name);
    if (found == disk_.names_.end()) return missing(name);
    const std::string& cached = found->second->cached;
    return at < cached.size() ? cached.substr(at, bytes) : std::string();
  }
  Outcome<uint64_t> size(const std::string& name) override {
    const auto found = disk_.names_.find(name);
    if (found == disk_.names_.end()) return missing(name);
    return std::max<uint64_t>(found->second->cached.size(), found->second->reserved);
  }

 private:
  using Failure = tl::unexpected<StorageError>;

  Disk::File& opened(File file) {
    PAXO_ASSERT(file >= 0 && open_[file] != nullptr);
    return *open_[file];
  }
  /// Counts a call that changes something, and returns whether the process ended before it.
  bool halted() {
    if (!disk_.calls_left_) return false;
    if (*disk_.calls_left_ == 0) return true;
    --*disk_.calls_left_;
    return false;
  }
  bool fails(FaultEffect effect) {
    const bool failing = disk_.failing_ || (disk_.failing_reads_ && effect == FaultEffect::read_error);
    if (!failing || !disk_.errors_.chance_permille(200)) return false;
    disk_.has_failed_ = true;
    disk_.simulation_.count(effect);
    return true;
  }
  [[nodiscard]] Failure io_error() const {
    return Failure({"cannot access " + path_ + ": Input/output error", false});
  }
  Failure no_space() {
    disk_.simulation_.count(FaultEffect::no_space);
    return Failure({"cannot write to " + path_ + ": No space left on device", true});
  }
  [[nodiscard]] Failure missing(const std::string& name) const {
    return Failure({concat("cannot find ", path_, "/", name), false});
  }

  Disk& disk_;
  std::string path_;
  std::vector<std::shared_ptr<Disk::File>> open_;  ///< By descriptor; null once closed.
};

Disk::Disk(Simulation& simulation, uint32_t number)
    : simulation_(simulation),
      number_(number),
      seeds_(simulation.stream("file seeds", number)),
      errors_(simulation.stream("disk errors", number)) {}

std::unique_ptr<Folder> Disk::open() {
  calls_left_.reset();
  has_failed_ = false;
  return std::make_unique<Directory>(*this);
}

void Disk::File::persist(Extent extent) {
  if (durable.size() < extent.begin) durable.resize(extent.begin);
  durable.replace(extent.begin, extent.end - extent.begin, cached, extent.begin, extent.end - extent.begin);
  // A journaling file system commits an allocation before the data that is written into it.
  durable_reserved = reserved;
}

void Disk::tear(File& file, Rng& random) {
  if (file.dirty.empty()) return;
  // A sector is written as a whole, so all extents in it share its fate.
  std::map<size_t, bool> survives;
  const uint32_t permille = one_of<uint32_t>(random, {0, 500, 500, 1'000});
  size_t kept = 0;
  size_t lost = 0;
  for (const Extent& extent : std::exchange(file.dirty, {})) {
    for (size_t sector = extent.begin / kSectorBytes; sector * kSectorBytes < extent.end; ++sector) {
      const bool survived = survives.try_emplace(sector, random.chance_permille(permille)).first->second;
      ++(survived ? kept : lost);
      if (!survived) continue;
      file.persist(
          {std::max(extent.begin, sector * kSectorBytes), std::min(extent.end, (sector + 1) * kSectorBytes)});
    }
  }
  if (lost != 0) simulation_.count(kept == 0 ? FaultEffect::write_lost : FaultEffect::write_torn);
}

void Disk::lose_power(Rng& random) {
  std::erase_if(names_, [&](const auto& entry) {
    if (durable_names_.contains(entry.first) || random.chance_permille(500)) return false;
    simulation_.count(FaultEffect::name_lost);
    return true;
  });
  for (const auto& entry : durable_names_) {
    if (names_.contains(entry.first) || random.chance_permille(500)) continue;
    simulation_.count(FaultEffect::removal_undone);
    names_.insert(entry);
  }
  for (const auto& entry : names_) {
    File& file = *entry.second;
    tear(file, random);
    file.cached = file.durable;
    file.reserved = file.durable_reserved;
  }
  durable_names_ = names_;
}

void Disk::wipe() {
  names_.clear();
  durable_names_.clear();
  other_names_.clear();
}

void Disk::copy_directory() {
  other_names_.clear();
  for (const auto& [name, file] : names_)
    other_names_[name] =
        std::make_shared<File>(File{file->cached, file->cached, file->reserved, file->reserved, {}});
}

std::optional<std::string> Disk::peek(const std::string& name) const {
  const auto found = names_.find(name);
  if (found == names_.end()) return std::nullopt;
  return found->second->cached;
}

void Disk::put(const std::string& name, const std::string& bytes) {
  const auto file = std::make_shared<File>();
  file->cached = file->durable = bytes;
  names_[name] = durable_names_[name] = file;
}

}  // namespace paxoscope::native::sim
