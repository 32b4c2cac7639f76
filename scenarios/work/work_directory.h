// Stores My work in a directory, with one file for each item. Several programs may use it at once.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <utility>

#include "scenarios/work/work_library.h"

namespace paxoscope {

class WorkDirectory {
 public:
  /// The directory is created by the first write. With an empty `path`, every write fails.
  explicit WorkDirectory(std::filesystem::path path) : path_(std::move(path)) {}

  /// Carries out the library's writes, and then tells it what other programs have added or removed.
  void synchronize(WorkLibrary& library);

 private:
  /// Returns a sentence if the write has failed.
  [[nodiscard]] std::string write(const WorkWrite& change) const;
  [[nodiscard]] std::filesystem::path file_of(const std::string& key) const;

  std::filesystem::path path_;
  std::set<std::string> known_keys_;  ///< The files at the last synchronization.
};

}  // namespace paxoscope
