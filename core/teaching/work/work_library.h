// The items of My work as this window knows them, and the writes that bring the storage up to date. It does
// no I/O: the platform reports what is stored, and carries out the writes.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "work/work_item.h"

namespace paxoscope {

/// One change to the storage. The obsolete keys must be removed only if the text could be stored.
struct WorkWrite {
  std::string key = {};  ///< Empty if the write only removes.
  std::string text = {};
  std::vector<std::string> obsolete = {};
};

class WorkLibrary {
 public:
  enum class State : uint8_t { stored, queued, writing, failed };
  struct Entry {
    std::string key = {};
    std::string text = {};
    Result<WorkSummary> summary = {};  ///< An error if the item is damaged. Such an item is kept as it is.
    State state = State::stored;
    std::vector<std::string> replaces = {};  ///< Earlier versions, which stay stored until this one is.
  };

  // --- Reading

  /// Returns null if there is no such item.
  [[nodiscard]] const Entry* find(std::string_view key) const;
  [[nodiscard]] Result<WorkItem> read(std::string_view key) const;
  /// Returns all items, the most recently changed first and the damaged ones last.
  [[nodiscard]] std::vector<const Entry*> list() const;
  /// Returns WorkSummary::namesakes for an item called `name` that takes the place of `replaced`, if that
  /// exists.
  [[nodiscard]] uint32_t namesakes_for(std::string_view name, std::string_view replaced) const;
  /// Returns how many items could not be stored.
  [[nodiscard]] size_t failed_count() const;
  /// Returns why storing fails, or "" if it does not.
  [[nodiscard]] const std::string& error() const { return error_; }

  // --- Editing

  /// Adds an item's text, or updates the item with that key. It replaces the item `replaced`, if any.
  void put(const std::string& key, std::string text, const std::string& replaced = {});
  void put(WorkItem item, const std::string& replaced = {});
  /// Also retries the failed writes, for which there may now be room.
  void remove(const std::string& key);
  void retry();

  // --- The platform

  /// These report the storage's contents at the start, and what other windows change.
  void note_stored(const std::string& key, std::string text);
  void note_removed(std::string_view key);
  /// Returns the writes that are due. Carry them out in order, and pass each to finish_write().
  std::vector<WorkWrite> take_writes();
  /// `error` is a sentence, or empty after a success. A write without a key can also report a failed read.
  void finish_write(std::string_view key, std::string error);

 private:
  /// Removes an entry, and adds the keys under which its versions may be stored to `keys`.
  void take_out(const std::string& key, std::vector<std::string>& keys);

  std::map<std::string, Entry, std::less<>> entries_;
  std::vector<std::string> removed_;  ///< Keys that are still to be removed from the storage.
  std::string error_;
};

}  // namespace paxoscope
