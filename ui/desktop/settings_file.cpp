#include "ui/desktop/files.h"

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "base/text.h"
#include "reference/data_files.h"

namespace paxoscope::ui {
namespace {

/// Returns paxoscope/`name` in the directory that `variable` names, or else in ~/`usual`. It is empty if neither is known.
std::filesystem::path user_path(const char* variable, const char* usual, const char* name) {
  const char* chosen = std::getenv(variable);
  const char* home = std::getenv("HOME");
  // A relative path there counts as none.
  if (chosen != nullptr && *chosen == '/') return std::filesystem::path(chosen) / "paxoscope" / name;
  if (home != nullptr && *home == '/') return std::filesystem::path(home) / usual / "paxoscope" / name;
  return {};
}

std::filesystem::path place() { return user_path("XDG_CONFIG_HOME", ".config", "settings"); }

}  // namespace

std::string work_directory_path() { return user_path("XDG_DATA_HOME", ".local/share", "work"); }

std::string last_run_path() { return user_path("XDG_STATE_HOME", ".local/state", "last-run"); }

Result<void> use_own_reference_files() {
  const std::filesystem::path directory = user_path("XDG_DATA_HOME", ".local/share", "reference");
  std::string errors;
  for (size_t i = 0; i < reference::kDataFileNames.size() && !directory.empty(); ++i) {
    const std::filesystem::path path = directory / reference::kDataFileNames[i];
    if (std::error_code error; !std::filesystem::exists(path, error)) continue;
    std::ifstream file(path, std::ios::binary);
    std::string text(reference::kMaxDataFileBytes + 1, '\0');
    text.resize(static_cast<size_t>(file.read(text.data(), static_cast<std::streamsize>(text.size())).gcount()));
    if (!file.is_open() || file.bad()) {
      append_item(errors, "; ", concat(path.string(), " could not be read"));
    } else if (const Result<void> used = reference::supply_data_file(static_cast<reference::DataFile>(i), text); !used) {
      append_item(errors, "; ", concat(directory.string(), "/", used.error().text));
    }
  }
  if (!errors.empty()) return fail(errors);
  return {};
}

bool write_file(const std::string& path, const std::string& content) {
  std::FILE* file = std::fopen(path.c_str(), "wb");
  if (file == nullptr) return false;
  const bool written = std::fwrite(content.data(), 1, content.size(), file) == content.size();
  return std::fclose(file) == 0 && written;
}

std::optional<Settings> read_settings_file() {
  const std::filesystem::path path = place();
  std::FILE* file = path.empty() ? nullptr : std::fopen(path.c_str(), "rb");
  if (file == nullptr) return {};
  std::string text(kMaxSettingsBytes, 0);
  text.resize(std::fread(text.data(), 1, text.size(), file));
  std::fclose(file);
  if (text.empty()) return {};
  return read_settings(text);
}

bool write_settings_file(const Settings& settings) { return replace_user_file(place(), write_settings(settings)); }

bool replace_user_file(const std::string& file, const std::string& content) {
  const std::filesystem::path path = file;
  if (path.empty()) return false;
  // Beside it first: another window that starts meanwhile never reads half of it.
  std::filesystem::path fresh = path;
  fresh += ".new";
  std::error_code error;
  std::filesystem::create_directories(path.parent_path(), error);
  if (!error && write_file(fresh, content)) std::filesystem::rename(fresh, path, error);
  else if (!error) error = std::make_error_code(std::errc::io_error);
  if (error) std::fprintf(stderr, "paxoscope-desktop: cannot write %s: %s\n", path.c_str(), error.message().c_str());
  return !error;
}

}  // namespace paxoscope::ui
