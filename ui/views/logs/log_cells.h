// One cell of a log.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

struct CellStyle {
  float text_size = 12;           ///< In CSS pixels. Text shrinks to fit the cell.
  bool shows_epoch = true;        ///< Shows the entry's term or ballot with its command.
  bool command_first = false;     ///< If only one of the two fits, shows the command instead of the term.
  bool large_epoch = false;       ///< Puts the term in large type above the command, if the cell is tall enough.
  bool shows_overwritten = true;  ///< Hatches an entry that contradicts what is decided, which its server cannot know.
  bool details = true;            ///< Marks entries that are not yet persisted, have a future or have just changed.
  bool shows_command = true;      ///< Otherwise a cell shows only its term or ballot.
  bool shows_future = true;       ///< With `details`: marks the corner of an entry that has a future.
  bool conflicts = false;         ///< Hatches the entry, or gives it a red outline if it is committed.
  const RequestColours* colours = nullptr;  ///< If null, the colour stands for the entry's term or ballot.
  bool lit = false;
  bool outlined = false;          ///< Leaves out the fill, for an entry that is only inferred.
  float fill = 1;  ///< Below 1 while the entry is being decided and fills from the left.
};

/// Draws the frame of an entry. Its bar is whole if it is committed, and half as long if it is only prepared.
void draw_phase_frame(const Rect& rect, const EpochColours& colours, AgreementPhase phase);
void draw_log_cell(const Context& context, const Rect& rect, const LogCell& cell, bool decided, const CellStyle& style = {});
/// Draws only the term and the command, for cells with a frame of their own. `names` are the servers' names.
void draw_cell_text(const Rect& rect, const LogCell& cell, const CellStyle& style,
                    const std::vector<std::string>& names = {});
/// Returns the command that a cell shows, which is empty for an entry of a typed log.
std::string_view cell_command(const LogCell& cell);
/// Returns an entry's term or ballot without its configuration, which the log shows by a boundary.
std::string cell_epoch_label(const LogCell& cell, const std::vector<std::string>& names = {});
/// The lower edge of a cell that a crash would lose: dashed.
void draw_memory_edge(const Rect& rect);
/// Entries up to `last` that are gone: stacked sheets when a snapshot stands for them, else a dot.
void draw_gone_cell(const Rect& rect, LogIndex last, bool snapshot);
/// The corner of a cell that a future of this server stands behind.
void draw_awaited(const Rect& rect, FutureState state, const EpochColours& colours);
void draw_missing_cell(const Rect& rect);
/// Draws the cell that stands for `entries` folded entries, with a second outline behind it.
void draw_folded_cell(const Rect& rect, LogIndex entries, bool decided);
/// Returns the width that such a cell needs for its text.
float folded_cell_width(LogIndex entries);

}  // namespace paxoscope::ui
