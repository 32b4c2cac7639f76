#include "work/work_directory.h"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <fstream>

#include "base/text.h"
#include "work/work_file.h"

namespace paxoscope {
namespace {

constexpr char kItemExtension[] = ".item";

std::error_code write_and_flush(const std::filesystem::path& path, const std::string& text) {
  std::FILE* file = std::fopen(path.c_str(), "wb");
  if (file == nullptr) return {errno, std::generic_category()};
  const bool written = std::fwrite(text.data(), 1, text.size(), file) == text.size() &&
                       std::fflush(file) == 0 && ::fsync(::fileno(file)) == 0;
  const std::error_code error(written ? 0 : errno, std::generic_category());
  std::fclose(file);
  return error;
}

/// Returns "" for a file that is unreadable or too large, which is then listed as damaged.
std::string read_item_file(const std::filesystem::path& path) {
  std::error_code error;
  const uintmax_t size = std::filesystem::file_size(path, error);
  if (error || size > kMaxWorkFileBytes) return {};
  std::string text(size, '\0');
  std::ifstream(path, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size));
  return text;
}

}  // namespace

std::filesystem::path WorkDirectory::file_of(const std::string& key) const {
  return path_ / (key + kItemExtension);
}

std::string WorkDirectory::write(const WorkWrite& change) const {
  if (path_.empty()) return "Neither XDG_DATA_HOME nor HOME names a directory.";
  std::error_code error, ignored;
  if (!change.key.empty()) {
    // The rename keeps a crash, or another program, from seeing half a file.
    const std::filesystem::path fresh = path_ / concat(::getpid(), ".new");
    std::filesystem::create_directories(path_, error);
    if (!error) error = write_and_flush(fresh, change.text);
    if (!error) std::filesystem::rename(fresh, file_of(change.key), error);
    if (error) std::filesystem::remove(fresh, ignored);
  }
  for (const std::string& key : change.obsolete)
    if (!error) std::filesystem::remove(file_of(key), error);
  return error ? concat("The directory ", path_.string(), " cannot be written: ", error.message(), ".") : "";
}

bool WorkDirectory::store_changes(WorkLibrary& library) {
  const std::vector<WorkWrite> changes = library.take_writes();
  for (const WorkWrite& change : changes) {
    const std::string error = write(change);
    library.finish_write(change.key, error);
    if (!error.empty()) continue;
    if (!change.key.empty()) known_keys_.insert(change.key);
    for (const std::string& key : change.obsolete) known_keys_.erase(key);
  }
  return !changes.empty();
}

void WorkDirectory::load_changes(WorkLibrary& library) {
  std::set<std::string> keys;
  std::error_code error;
  for (std::filesystem::directory_iterator file(path_, error), end; !error && file != end;
       file.increment(error))
    if (file->path().extension() == kItemExtension) keys.insert(file->path().stem().string());
  if (error) return;
  for (const std::string& key : keys)
    if (!known_keys_.contains(key)) library.note_stored(key, read_item_file(file_of(key)));
  for (const std::string& key : known_keys_)
    if (!keys.contains(key)) library.note_removed(key);
  known_keys_ = std::move(keys);
}

}  // namespace paxoscope
