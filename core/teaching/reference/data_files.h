// The data files of the reference. Programs embed them, and the page fetches each when it is first needed.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "base/result.h"

namespace paxoscope::reference {

enum class DataFile : uint8_t { glossary, sheets, search_topics };
/// The file names, indexed by DataFile. The files are TOML, but end in .txt, which every web host and LMS
/// serves and most compress.
inline constexpr std::array<const char*, 3> kDataFileNames = {"glossary.txt", "sheets.txt",
                                                              "search-topics.txt"};
inline constexpr size_t kMaxDataFileBytes = 1 << 20;

/// Returns the program's own copy. The page has none: its definition starts the download, and returns
/// nothing.
std::string_view embedded_data_file(DataFile file);

/// Returns what is wrong with `text`, with the file's name and the line.
Result<void> check_data_file(DataFile file, std::string_view text);
/// Uses `text` instead of the embedded copy. It fails if `text` is wrong, and does nothing once the file has
/// been read, because the reference refers to its text.
Result<void> supply_data_file(DataFile file, std::string_view text);
/// Treats a file as empty, so that the reference and the search work without it.
void do_without_data_file(DataFile file);
/// Returns whether the file's content is available, and reads the embedded copy if none has been supplied.
bool has_data_file(DataFile file);
/// The same for all files.
bool has_all_data_files();

}  // namespace paxoscope::reference
