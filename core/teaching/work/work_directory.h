// Stores My work in a directory, with one file for each item. Several programs may use it at once.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <utility>

#include "work/work_library.h"

namespace paxoscope {

class WorkDirectory {
 public:
  /// The directory is created by the first write. With an empty `path`, every write fails.
  explicit WorkDirectory(std::filesystem::path path) : path_(std::move(path)) {}

  /// Carries out the library's writes, and returns whether there were any.
  bool store_changes(WorkLibrary& library);
  /// Tells the library which items have been added or removed since the last call.
  void load_changes(WorkLibrary& library);

 private:
  /// Returns a sentence if the write has failed.
  [[nodiscard]] std::string write(const WorkWrite& change) const;
  [[nodiscard]] std::filesystem::path file_of(const std::string& key) const;

  std::filesystem::path path_;
  std::set<std::string> known_keys_;  ///< The items that the library knows to be stored.
};

}  // namespace paxoscope
