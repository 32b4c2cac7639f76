#include "scenarios/recording/opened_files.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "base/text.h"

namespace paxoscope {
namespace {

constexpr size_t kSniffedBytes = size_t{1} << 20U;

/// Returns whether a line of `text` begins with a key that scenarios have, followed by an equals sign.
bool has_scenario_key(std::string_view text) {
  for (const std::string_view key : {"title", "protocols", "duration"})
    for (size_t at = text.find(key); at != std::string_view::npos; at = text.find(key, at + 1)) {
      if (at > 3 && text[at - 1] != '\n') continue;  // A byte order mark may precede the first line.
      const size_t next = text.find_first_not_of(" \t", at + key.size());
      if (next != std::string_view::npos && text[next] == '=') return true;
    }
  return false;
}

/// Reads until the end, or until the text has at least `max_bytes`.
Result<std::string> read_up_to(const std::string& path, size_t max_bytes) {
  std::FILE* file = path == "-" ? stdin : std::fopen(path.c_str(), "rb");
  if (file == nullptr) return fail(concat("cannot open ", path, ": ", std::strerror(errno)));
  std::string text, block(size_t{1} << 16U, '\0');
  while (text.size() < max_bytes) {
    const size_t count = std::fread(block.data(), 1, block.size(), file);
    if (count == 0) break;
    text.append(block, 0, count);
  }
  const int error = std::ferror(file) != 0 ? errno : 0;
  if (file != stdin) std::fclose(file);
  if (error != 0) return fail(concat("cannot read ", path, ": ", std::strerror(error)));
  return text;
}

/// Returns 0 for what is not a regular file.
uint64_t regular_file_size(const std::string& path) {
  struct stat status = {};
  return ::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) ? static_cast<uint64_t>(status.st_size)
                                                                       : 0;
}

}  // namespace

FileKind kind_of_file(std::string_view name, std::string_view text) {
  if (Recording::recognizes(text)) return FileKind::trace;
  return name.ends_with(".toml") || has_scenario_key(text.substr(0, kSniffedBytes)) ? FileKind::scenario
                                                                                    : FileKind::history;
}

Result<std::vector<NamedText>> read_named_files(std::span<const std::string> paths) {
  std::vector<NamedText> files;
  size_t room = kMaxTraceBytes;
  for (const std::string& path : paths) {
    if (regular_file_size(path) > room) return fail(concat(path, ": ", kTraceTooLarge));
    auto text = read_up_to(path, room + 1);
    if (!text) return fail(text.error().text);
    if (text->size() > room) return fail(concat(path, ": ", kTraceTooLarge));
    room -= text->size();
    files.push_back({path, std::move(*text)});
  }
  return files;
}

bool holds_recorded_data(const std::string& path) {
  if (regular_file_size(path) == 0) return false;  // Looking into a pipe would consume it.
  const auto head = read_up_to(path, kSniffedBytes);
  return head && kind_of_file(path, *head) != FileKind::scenario;
}

}  // namespace paxoscope
