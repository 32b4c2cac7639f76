// Lines up the entries of the message that a failure's story is about with the logs.
#pragma once

#include <algorithm>
#include <optional>

#include "engine/recording/tested_run.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {

/// The height that a message takes under the logs, in CSS pixels.
inline constexpr float kLineupHeight = 96;

/// A request that has a place in the log.
struct LinedUpMessage {
  const ArrowRecord* arrow = nullptr;
  MessageContents contents = {};

  /// Returns the index of the entry that the message expects before its own, or else of its first.
  [[nodiscard]] LogIndex first() const { return std::max<LogIndex>(contents.first - 1, 1); }
  [[nodiscard]] LogIndex last() const { return contents.first + contents.entries.size() - 1; }
};

/// Returns the message of the story's current event, or the request that it answers, if that has a place in
/// the log.
std::optional<LinedUpMessage> lined_up_message(const Frame& frame);

/// Draws the message under the grid if `room`, the height that is free there, allows. Otherwise it brackets
/// the message's range in its receiver's row.
void draw_message_lineup(Context& context, const LogGrid& grid, const LinedUpMessage& message,
                         const CellStyle& style, float room);

}  // namespace paxoscope::ui
