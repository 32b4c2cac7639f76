// The file to which My work is exported: a version mark, the number of items, and one line for each item.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "work/work_library.h"

namespace paxoscope {

inline constexpr size_t kMaxWorkFileBytes = size_t{64} * 1024 * 1024;
inline constexpr size_t kMaxWorkFileItems = 5000;
inline constexpr char kWorkFileExtension[] = ".paxoscope";

/// Decides by a file's name, or else by the beginning of its text.
bool is_work_file(std::string_view name, std::string_view text);
/// Fails if a file of this size is too large. Call it before reading the file.
Result<void> check_work_file_size(uint64_t bytes);

/// Fails if import_work() would refuse the file. Damaged items are exported as they are.
Result<std::string> export_work(std::span<const WorkLibrary::Entry* const> entries);

struct ImportedWork {
  size_t added = 0;
  size_t known = 0;                 ///< The library had these already, and keeps its own.
  size_t unreadable = 0;            ///< Damaged, missing from a truncated file, or from a newer version.
  bool has_other_encoding = false;  ///< An unreadable item is not UTF-8.
};
/// Adds the file's intact items to `library`, unless it has their contents already. Another version of an
/// item is added beside it, and numbered if it has the same name. An error changes nothing.
Result<ImportedWork> import_work(std::string_view text, WorkLibrary& library);

}  // namespace paxoscope
