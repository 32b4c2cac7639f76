// The text that a reader has passed over. Every other word is understood, or causes an error.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace paxoscope::notation {

struct SkippedText {
  uint32_t line = 0;      ///< From 1.
  std::string text = {};  ///< In plain characters: the whole line, or some of its words.

  bool operator==(const SkippedText&) const = default;
};

/// Inserts `text` after everything that is on its line or an earlier one, unless it is empty.
void add_skipped(std::vector<SkippedText>& skipped, uint32_t line, std::string text);
/// Returns "other text on lines 1, 4 was skipped", or nothing if `skipped` is empty. It must be in order.
std::string describe_skipped(std::span<const SkippedText> skipped);

}  // namespace paxoscope::notation
