#include "node/live/private_trace.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "base/text.h"
#include "node/platform/private_file.h"

namespace paxoscope::native {

namespace {

void make_earlier_traces_private(const std::filesystem::path& file) {
  const std::string prefix = file.filename().string() + ".";
  std::error_code error;
  for (std::filesystem::directory_iterator entry(file.parent_path(), error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    const bool is_numbered = name.size() > prefix.size() && name.starts_with(prefix) &&
                             name.find_first_not_of("0123456789", prefix.size()) == std::string::npos;
    if (std::error_code ignored; is_numbered && !entry->is_symlink(ignored))
      platform::make_private(entry->path().string());
  }
}

}  // namespace

Result<void> create_private_trace(const std::string& path) {
  if (!platform::make_private(path))
    return fail(concat("cannot write to ", path, " as a private file: ", std::strerror(errno)));
  if (std::error_code error; std::filesystem::is_regular_file(path, error))
    make_earlier_traces_private(std::filesystem::canonical(path, error));
  return {};
}

}  // namespace paxoscope::native
