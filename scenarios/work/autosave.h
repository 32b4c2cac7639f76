// Keeps an item of My work up to date with what the user is editing.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/work/work_library.h"

namespace paxoscope {

/// Follows one editor. Nothing is added to the library until the user changes what they have opened.
class Autosave {
 public:
  /// How the editor's contents relate to what it had at the last update.
  enum class Lineage : uint8_t {
    edited,     ///< The same thing, whether or not it has changed.
    continued,  ///< A replacement that has all of the user's work, such as the same run with another
                ///< protocol.
    replaced,   ///< A replacement that lacks some of that work, which therefore keeps its own item.
  };

  /// Starts to follow `opened`. If the library has an item with the same contents, changes go to that one.
  void begin(const WorkItem& opened);
  /// Saves `current` if it has changed. A change of position alone only updates an existing item.
  void update(WorkItem current, Lineage lineage, uint64_t now_ms, WorkLibrary& library);
  /// Returns the key of the contents that were seen last, which the library need not have.
  [[nodiscard]] const std::string& key() const { return key_; }

 private:
  std::string key_;
  uint64_t body_hash_ = 0;
  /// False if the user's edits have led to the contents of another item, which further edits must not
  /// replace.
  bool owns_item_ = false;
};

}  // namespace paxoscope
