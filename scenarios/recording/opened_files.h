// Files that a user asks to open: reading them, and telling scenarios, traces and histories apart.
#pragma once

#include "scenarios/recording/recording.h"

namespace paxoscope {

enum class FileKind : uint8_t { scenario, trace, history };

/// Decides by a file's name and the first MiB of its text. What is neither a scenario nor a trace is taken
/// for a history.
FileKind kind_of_file(std::string_view name, std::string_view text);

/// Reads files whole; "-" is standard input. Fails before reading a file that would exceed
/// kMaxTraceBytes in all.
Result<std::vector<NamedText>> read_named_files(std::span<const std::string> paths);

/// Returns whether `path` can be read, and holds a trace or a history.
bool holds_recorded_data(const std::string& path);

}  // namespace paxoscope
