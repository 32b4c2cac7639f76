#include "session/case_store.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>

#include "base/text.h"

namespace paxoscope::testing {
namespace {

/// Returns the solution's repository, or else the directory that holds `src`, or else its module or itself.
std::filesystem::path solution_root(const std::filesystem::path& raft_directory) {
  constexpr int kMaxLevels = 3;  // a repository further up is probably the user's whole home directory
  std::error_code ignored;
  std::filesystem::path root = raft_directory, directory = raft_directory;
  for (int level = 0; level <= kMaxLevels; ++level, directory = directory.parent_path()) {
    if (std::filesystem::exists(directory / ".git", ignored)) return directory;
    if (level == 1 && std::filesystem::exists(directory / "go.mod", ignored)) root = directory;
    if (level == 1 && directory.filename() == "src") root = directory.parent_path();
  }
  return root;
}

std::filesystem::path user_cache_directory() {
  if (const char* cache = std::getenv("XDG_CACHE_HOME"); cache != nullptr && cache[0] == '/') return cache;
  if (const char* home = std::getenv("HOME"); home != nullptr && home[0] == '/')
    return std::filesystem::path(home) / ".cache";
  return {};
}

}  // namespace

std::filesystem::path default_output_directory(const std::filesystem::path& raft_directory) {
  std::error_code ignored;
  const std::filesystem::path root =
      solution_root(std::filesystem::weakly_canonical(raft_directory, ignored));
  const std::filesystem::path here = std::filesystem::current_path(ignored);
  if (std::mismatch(root.begin(), root.end(), here.begin(), here.end()).first != root.end()) return {};
  const std::filesystem::path cache = user_cache_directory();
  return (cache.empty() ? root.parent_path() : cache) / "paxoscope" / "test";
}

Result<SavedCase> load_case(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored))
    return fail(concat("--replay takes a saved case, such as seed-17.toml, but ", path, " is a directory"));
  if (path.ends_with(".jsonl"))
    return fail(
        concat(path, " is a trace, which 'paxoscope open' shows; --replay takes the .toml file beside it"));
  std::ifstream file(path, std::ios::binary);
  if (!file) return fail(concat("cannot open ", path, ": ", std::strerror(errno)));
  std::string text(kMaxCaseFileBytes + 1, '\0');
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (file.bad()) return fail(concat("cannot read ", path, ": ", std::strerror(errno)));
  text.resize(static_cast<size_t>(file.gcount()));
  return read_case_file(text, path);
}

std::string shell_argument(const std::string& path) {
  constexpr const char* kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./=:,";
  if (!path.empty() && path.find_first_not_of(kPlain) == std::string::npos) return path;
  std::string quoted = "'";
  for (const char c : path) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + "'";
}

std::string shell_command(const std::vector<std::string>& words) {
  std::string command;
  for (const std::string& word : words) command += concat(command.empty() ? "" : " ", shell_argument(word));
  return command;
}

}  // namespace paxoscope::testing
