// Keeps an item of My work up to date with what the user is editing.
#pragma once

#include <cstdint>
#include <string>

#include "work/work_library.h"

namespace paxoscope {

/// Follows one editor. Nothing is added to the library until the user changes what they have opened.
class Autosave {
 public:
  /// How the editor's contents relate to what it had at the last update.
  enum class Lineage : uint8_t {
    edited,   ///< The new contents take the place of the old.
    derived,  ///< The old contents are worth keeping, so they stay in their item and the new ones get
              ///< another.
  };

  /// Starts to follow `opened`. If the library has an item with the same contents, changes go to that one.
  void begin(const WorkItem& opened);
  /// Saves `current` if it has changed. A change of position alone only updates an existing item.
  void update(WorkItem current, Lineage lineage, uint64_t now_ms, WorkLibrary& library);
  /// Leaves the present item as it is. The next change makes a copy, and later ones go to that.
  void work_on_copy() { owns_item_ = false; }
  [[nodiscard]] bool works_on_copy() const { return !owns_item_; }
  /// Returns the key of the contents that were seen last, which the library need not have.
  [[nodiscard]] const std::string& key() const { return key_; }

 private:
  std::string key_;
  uint64_t body_hash_ = 0;
  /// False also after edits that happen to lead to the contents of another item.
  bool owns_item_ = false;
};

}  // namespace paxoscope
