// A simulated data directory, with a page cache that a power loss empties.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/files/folder.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim {

/// It promises no more than POSIX does. After a power loss, each unsynced sector and each unsynced change of
/// a name is there or not, independently of the others.
class Disk {
 public:
  static constexpr size_t kSectorBytes = 512;

  /// `number` tells the disks of a simulation apart.
  Disk(Simulation& simulation, uint32_t number);

  /// Opens the directory for a new process. The disk must outlive the result.
  std::unique_ptr<Folder> open();
  /// Ends the process after `calls` more calls that change something: later ones fail and have no effect. A
  /// write that meets the end may be cut short.
  void halt_after(uint32_t calls) { calls_left_ = calls; }
  void lose_power(Rng& random);
  void wipe();
  /// Replaces the second directory with a copy of this one, as a snapshot of the file system would.
  void copy_directory();
  /// Exchanges the directory with a second one, which is empty at first. Nothing may be unsynced.
  void switch_directory() {
    std::swap(names_, other_names_);
    durable_names_ = names_;
  }

  /// While the disk is full, only reserved space can be written.
  void set_full(bool full) { full_ = full; }
  /// While the disk is failing, some calls fail with EIO. A failed sync loses data but leaves it in the
  /// cache, and the next sync succeeds, as on Linux.
  void set_failing(bool failing) { failing_ = failing; }
  void set_failing_reads(bool failing) { failing_reads_ = failing; }
  [[nodiscard]] bool is_full() const { return full_; }
  /// Returns whether a call has failed with an injected EIO since open().
  [[nodiscard]] bool has_failed() const { return has_failed_; }

  /// Returns a file's bytes, without causing a fault or drawing a random number.
  [[nodiscard]] std::optional<std::string> peek(const std::string& name) const;
  /// Returns whether a power loss would leave the file as peek() shows it.
  [[nodiscard]] bool is_durable(const std::string& name) const {
    const auto found = durable_names_.find(name);
    return found != durable_names_.end() && found->second->durable == peek(name);
  }
  /// Returns how many files have a name that ends with `ending`.
  [[nodiscard]] size_t count_files(std::string_view ending) const {
    return std::ranges::count_if(names_, [&](const auto& file) { return file.first.ends_with(ending); });
  }
  /// Creates a durable file.
  void put(const std::string& name, const std::string& bytes);

 private:
  class Directory;
  struct Extent {
    size_t begin;
    size_t end;
  };
  struct File {
    std::string cached;  ///< Reserved space takes no memory until it is written.
    std::string durable;
    uint64_t reserved = 0;
    uint64_t durable_reserved = 0;
    std::vector<Extent> dirty;

    void persist(Extent extent);
  };
  using Names = std::map<std::string, std::shared_ptr<File>>;

  /// Persists some of the dirty sectors, and marks all of them clean.
  void tear(File& file, Rng& random);

  Simulation& simulation_;
  uint32_t number_;
  Rng seeds_;
  Rng errors_;
  Names names_;
  Names durable_names_;
  Names other_names_;
  std::optional<uint32_t> calls_left_;
  bool full_ = false;
  bool failing_ = false;
  bool failing_reads_ = false;
  bool has_failed_ = false;
};

}  // namespace paxoscope::native::sim
