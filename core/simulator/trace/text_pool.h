// Stores each distinct string of a trace once, so that lines hold and compare numbers.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>

namespace paxoscope::traces {

/// Identifies a string in a TextPool. Equal strings have equal ids, and 0 is the empty string.
using TextId = uint32_t;

class TextPool {
 public:
  static constexpr size_t kMaxLabelBytes = 200;
  static constexpr size_t kMaxNoteBytes = 1000;

  TextPool() : texts_(1) {}
  TextPool(const TextPool&) = delete;
  TextPool& operator=(const TextPool&) = delete;

  TextId intern(std::string_view text);
  /// Invalidates every id but 0. A writer calls it after each event, so that its memory stays bounded.
  void clear();
  /// Returns the bytes as they were in the trace.
  [[nodiscard]] const std::string& raw(TextId id) const { return texts_[id]; }
  /// Returns the text for display: one line of valid UTF-8, shortened after `max_bytes`.
  [[nodiscard]] std::string shown(TextId id, size_t max_bytes = kMaxLabelBytes) const;
  /// Returns one more than the highest id.
  [[nodiscard]] size_t size() const { return texts_.size(); }

 private:
  std::deque<std::string> texts_;  ///< A deque, because the keys of `ids_` point into its elements.
  std::unordered_map<std::string_view, TextId> ids_;
};

/// Returns `text` with look-alikes for the characters that the lab's paragraphs read as bold or code marks.
std::string without_markup(std::string_view text);

}  // namespace paxoscope::traces
