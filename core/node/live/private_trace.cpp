#include "node/live/private_trace.h"

#include <fcntl.h>
#include <unistd.h>

#include <filesystem>

#include "node/files/private_file.h"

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
      (void)make_file_private(entry->path());
  }
}

}  // namespace

Result<void> create_private_trace(const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_other(path, error)) return {};
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) return fail("cannot write to " + path);
  ::close(file);
  make_earlier_traces_private(std::filesystem::canonical(path, error));
  if (const Result<void> made = make_file_private(path); !made)
    return fail(made.error().text + "; choose another file");
  return {};
}

}  // namespace paxoscope::native
