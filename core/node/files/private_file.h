// Keeps other users of the machine from reading a file that holds keys or values.
#pragma once

#include <filesystem>
#include <system_error>

#include "base/result.h"
#include "base/text.h"

namespace paxoscope::native {

/// Takes all rights to the regular file at `path` away from its group and from others. A missing file, a pipe
/// and a device are left alone.
inline Result<void> make_file_private(const std::filesystem::path& path) {
  namespace fs = std::filesystem;
  constexpr fs::perms kShared = fs::perms::group_all | fs::perms::others_all;
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (!fs::is_regular_file(status) || (status.permissions() & kShared) == fs::perms::none) return {};
  fs::permissions(path, kShared, fs::perm_options::remove, error);
  if (error) return fail(concat("cannot make ", path.string(), " private to its owner: ", error.message()));
  return {};
}

}  // namespace paxoscope::native
