#include "ui/desktop/file_tail.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

namespace paxoscope::ui {

FileTail::FileTail(std::string path, std::string_view known)
    : path_(std::move(path)), exhausted_size_(known.size()) {
  advance(known);
}

void FileTail::advance(std::string_view bytes) {
  constexpr size_t kRecognizedBytes = 1024;
  offset_ += bytes.size();
  last_bytes_ += bytes.substr(bytes.size() - std::min(bytes.size(), kRecognizedBytes));
  last_bytes_.erase(0, last_bytes_.size() - std::min(last_bytes_.size(), kRecognizedBytes));
}

Result<std::string> FileTail::read() {
  constexpr size_t kBatchBytes = size_t{1} << 20U;
  std::error_code error;
  const uint64_t size = std::filesystem::file_size(path_, error);
  if (error) return fail("The file has been moved or removed.");
  if (size == exhausted_size_) return std::string();
  std::ifstream file(path_, std::ios::binary);
  std::string before(last_bytes_.size(), '\0');
  file.seekg(static_cast<std::streamoff>(offset_ - before.size()));
  if (!file.read(before.data(), static_cast<std::streamsize>(before.size())) || before != last_bytes_)
    return fail("The file has been replaced. Open it again.");
  std::string lines;
  for (std::string line; lines.size() < kBatchBytes && std::getline(file, line) && !file.eof();)
    lines.append(line).push_back('\n');
  if (file.eof()) exhausted_size_ = size;
  advance(lines);
  return lines;
}

}  // namespace paxoscope::ui
