#include "engine/recording/opened_files.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "base/decode_text.h"
#include "base/text.h"

namespace paxoscope {
namespace {

constexpr size_t kSniffedBytes = size_t{1} << 20U;

/// Returns whether a line of `text` begins with a key that scenarios have, followed by an equals sign.
bool has_scenario_key(std::string_view text) {
  for (const std::string_view key : {"title", "protocols", "duration"})
    for (size_t at = text.find(key); at != std::string_view::npos; at = text.find(key, at + 1)) {
      if (at > 0 && text[at - 1] != '\n') continue;
      const size_t next = text.find_first_not_of(" \t", at + key.size());
      if (next != std::string_view::npos && text[next] == '=') return true;
    }
  return false;
}

constexpr size_t kFileBlockBytes = size_t{1} << 20U;

/// Passes at most `max_bytes` to `take`, from `offset` on. Standard input continues where it stands.
Result<void> read_blocks(const std::string& path, uint64_t offset, uint64_t max_bytes,
                         const std::function<Result<void>(std::string_view)>& take) {
  std::FILE* file = path == "-" ? stdin : std::fopen(path.c_str(), "rb");
  if (file == nullptr) return fail(concat("cannot open ", path, ": ", std::strerror(errno)));
  const bool positioned =
      file == stdin || offset == 0 || ::fseeko(file, static_cast<off_t>(offset), SEEK_SET) == 0;
  std::string block(kFileBlockBytes, '\0');
  Result<void> result;
  while (positioned && result && max_bytes != 0) {
    const size_t count =
        std::fread(block.data(), 1, static_cast<size_t>(std::min<uint64_t>(block.size(), max_bytes)), file);
    if (count == 0) break;
    max_bytes -= count;
    result = take(std::string_view(block).substr(0, count));
  }
  if (!positioned || std::ferror(file) != 0)
    result = fail(concat("cannot read ", path, ": ", std::strerror(errno)));
  if (file != stdin) std::fclose(file);
  return result;
}

Result<std::string> read_up_to(const std::string& path, uint64_t max_bytes) {
  std::string text;
  const Result<void> read = read_blocks(path, 0, max_bytes, [&text](std::string_view block) {
    text += block;
    return Result<void>();
  });
  if (!read) return fail(read.error().text);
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
  text = without_byte_order_mark(text);
  return name.ends_with(".toml") || has_scenario_key(text.substr(0, kSniffedBytes)) ? FileKind::scenario
                                                                                    : FileKind::history;
}

Result<std::vector<NamedText>> read_named_files(std::span<const std::string> paths) {
  std::vector<NamedText> files;
  std::vector<uint64_t> sizes;
  for (const std::string& path : paths) sizes.push_back(regular_file_size(path));
  const uint64_t share = std::min<uint64_t>(share_per_file(sizes, kMaxTraceBytes), kMaxTraceBytes);
  for (const std::string& path : paths) {
    auto text = read_up_to(path, share + 1);
    if (!text) return fail(text.error().text);
    const bool is_whole = text->size() <= share;
    files.push_back({path, std::move(*text), is_whole});
  }
  return files;
}

Result<void> read_whole_file(NamedText start, const std::function<Result<void>(std::string_view)>& take) {
  const size_t size = start.text.size();
  for (size_t offset = 0; offset < size; offset += kFileBlockBytes)
    if (auto taken = take(std::string_view(start.text).substr(offset, kFileBlockBytes)); !taken) return taken;
  std::string().swap(start.text);
  if (start.is_whole) return {};
  if (start.name != "-" && regular_file_size(start.name) == 0)
    return fail(start.name +
                " is a pipe that is too long to hold in memory; pass it as standard input, with -");
  return read_blocks(start.name, size, UINT64_MAX, take);
}

bool holds_recorded_data(const std::string& path) {
  if (regular_file_size(path) == 0) return false;  // Looking into a pipe would consume it.
  const auto head = read_up_to(path, kSniffedBytes);
  return head && kind_of_file(path, *head) != FileKind::scenario;
}

}  // namespace paxoscope
