// Files that a user asks to open: reading them, and telling scenarios, traces and histories apart.
#pragma once

#include <functional>

#include "engine/recording/recording.h"

namespace paxoscope {

enum class FileKind : uint8_t { scenario, trace, history };

/// Decides by a file's name and the first MiB of its text. What is neither a scenario nor a trace is taken
/// for a history.
FileKind kind_of_file(std::string_view name, std::string_view text);

/// Reads files; "-" is standard input. If they exceed kMaxTraceBytes in all, it reads one byte more of each
/// than a recording holds: see share_per_file().
Result<std::vector<NamedText>> read_named_files(std::span<const std::string> paths);

/// Passes all of a file to `take`, block by block. `start` is what read_named_files() returned for it.
Result<void> read_whole_file(NamedText start, const std::function<Result<void>(std::string_view)>& take);

/// Returns whether `path` can be read, and holds a trace or a history.
bool holds_recorded_data(const std::string& path);

}  // namespace paxoscope
