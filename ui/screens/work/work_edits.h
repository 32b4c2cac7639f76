// Renames, duplicates and deletes the items of My work, and takes these changes back.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "work/work_library.h"

namespace paxoscope::ui {

class WorkEdits {
 public:
  /// One item has taken another's place. Either key may be empty.
  struct Change {
    std::string removed_key = {};
    std::string removed_text = {};
    std::string added_key = {};
  };

  explicit WorkEdits(WorkLibrary& library) : library_(library) {}

  /// Returns the item's new key. An error changes nothing.
  Result<std::string> rename(const std::string& key, const std::string& typed_name);
  Result<void> duplicate(const std::string& key, uint64_t now_ms);
  void remove(const std::string& key);

  [[nodiscard]] bool can_undo() const { return !changes_.empty(); }
  /// Takes back the latest change, and returns it. can_undo() must hold.
  Change undo();

 private:
  WorkLibrary& library_;
  std::vector<Change> changes_;
};

}  // namespace paxoscope::ui
