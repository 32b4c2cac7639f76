#include "node/live/trace_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "base/hash.h"
#include "base/text.h"
#include "node/platform/output_file.h"
#include "node/platform/private_file.h"
#include "trace/limits.h"

namespace paxoscope::native {

namespace {

constexpr uint64_t kTraceBlockBytes = uint64_t{1} << 16U;

/// Returns 0 for a missing file, a pipe or a device.
uint64_t trace_file_size(const std::string& path) {
  std::error_code error;
  const uint64_t size = std::filesystem::file_size(path, error);
  return error ? 0 : size;
}

std::string read_trace_block(std::ifstream& file, uint64_t offset, uint64_t size) {
  std::string block(size, '\0');
  file.seekg(static_cast<std::streamoff>(offset));
  file.read(block.data(), static_cast<std::streamsize>(size));
  return block;
}

/// Searches for the two members as header_line() writes them, so that tracing needs no JSON parser.
bool is_header_of_earlier_start(std::string_view line, uint64_t directory, uint32_t incarnation) {
  for (uint32_t age = 1; age <= incarnation && age < traces::kMaxStartsPerFile; ++age) {
    const std::string members =
        concat(R"("incarnation":)", incarnation - age, trace_directory_member(directory));
    if (line.find(members) != std::string_view::npos) return true;
  }
  return false;
}

/// Returns the size of the file's whole lines if it can be continued, and otherwise 0.
uint64_t continued_trace_bytes(const std::string& path, uint64_t size, uint64_t directory,
                               uint32_t incarnation) {
  std::ifstream file(path, std::ios::binary);
  const uint64_t block_size = std::min(size, kTraceBlockBytes);
  const std::string head = read_trace_block(file, 0, block_size);
  const size_t last_end = read_trace_block(file, size - block_size, block_size).rfind('\n');
  if (!file || last_end == std::string::npos ||
      !is_header_of_earlier_start(std::string_view(head).substr(0, head.find('\n')), directory, incarnation))
    return 0;
  return size - block_size + last_end + 1;
}

}  // namespace

std::string trace_directory_member(uint64_t directory) {
  return concat(R"(,"directory":")", hex16(directory), "\"");
}

Result<std::string> set_trace_aside(const std::string& path) {
  if (trace_file_size(path) == 0) return std::string();
  if (const Result<void> is_trace = check_output_kind(path, OutputKind::server_trace); !is_trace)
    return tl::unexpected<Error>(is_trace.error());
  if (!platform::make_private(path))
    return fail(concat("cannot make the earlier trace ", path, " private: ", std::strerror(errno),
                       "; move or delete it"));
  std::error_code error;
  const std::string file =
      std::filesystem::is_symlink(path, error) ? std::filesystem::canonical(path, error).string() : path;
  uint64_t number = 1;
  while (std::filesystem::exists(std::filesystem::symlink_status(concat(file, ".", number), error))) ++number;
  std::string name = concat(file, ".", number);
  std::filesystem::rename(file, name, error);
  if (error)
    return fail(concat("cannot rename the earlier trace ", path, " to ", name, ": ", error.message(),
                       "; move or delete it"));
  return name;
}

Result<uint64_t> prepare_trace_file(const std::string& path, uint64_t directory, uint32_t incarnation,
                                    uint64_t max_bytes) {
  const uint64_t size = trace_file_size(path);
  const uint64_t kept =
      size == 0 || size >= max_bytes ? 0 : continued_trace_bytes(path, size, directory, incarnation);
  if (kept == 0) return set_trace_aside(path).map([](const std::string&) { return uint64_t{0}; });
  std::error_code error;
  if (kept != size) std::filesystem::resize_file(path, kept, error);
  if (error) return fail(concat("cannot write to ", path, ": ", error.message()));
  return kept;
}

}  // namespace paxoscope::native
