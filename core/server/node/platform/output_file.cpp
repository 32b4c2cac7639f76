#include "node/platform/output_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "base/text.h"
#include "node/platform/file_size_limit.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {
namespace {

/// Every kind of output identifies itself within this many bytes.
constexpr size_t kOutputHeadBytes = 65'536;

/// Returns whether `head` begins a PNG file whose header is followed by our name.
bool begins_screenshot(std::string_view head) {
  using namespace std::string_view_literals;
  constexpr size_t kSecondChunkOffset = 37;
  return head.starts_with("\x89PNG") && head.size() > kSecondChunkOffset &&
         head.substr(kSecondChunkOffset).starts_with("tEXtSoftware\0Paxoscope"sv);
}

/// Returns whether a file that begins with `head` is an output of this kind. Where users or other
/// programs write the same format, the test must look for something that only Paxoscope writes.
bool begins_output(std::string_view head, OutputKind kind) {
  constexpr std::string_view kTraceStart = R"({"trace":)";
  constexpr size_t kSectorBytes = 512;
  const auto has = [&](std::string_view text) { return head.find(text) != std::string_view::npos; };
  const auto trace_header_has = [&](std::string_view text) {
    return head.starts_with(kTraceStart) && head.find(text) < head.find('\n');
  };
  switch (kind) {
    case OutputKind::simulated_trace:
      return trace_header_has(R"(,"clock":"Paxoscope simulation")") ||
             head.starts_with(R"({"event":0,"time_us":)") ||
             head.starts_with(R"({"tag":"trace","line":"000000001","time_us":)") ||
             head.starts_with(R"((?<host>\S*) (?<clock>{.*})\n(?<event>.*)(?:Paxoscope){0})");
    case OutputKind::server_trace:
      // The server must start even if a power failure has cut the header short or left zeros in its place,
      // or if log rotation has emptied the file, which then begins with an event.
      return kTraceStart.starts_with(head.substr(0, kTraceStart.size())) ||
             head.substr(0, kSectorBytes).find_first_not_of('\0') == std::string_view::npos ||
             ((head.starts_with(R"({"s":)") || head.starts_with(R"({"e":)")) && has(R"(,"k":")"));
    case OutputKind::test_trace:
      // A run that passed has no replay command, but its title names the seed.
      return trace_header_has(R"("test":{)") &&
             trace_header_has(trace_header_has(R"("replay":)") ? R"("replay":"paxoscope )" : ", seed ");
    case OutputKind::metrics:
      return head.starts_with("time_s,protocol,seed,completed_ops,ops_per_s,p50_ms,p99_ms\n");
    case OutputKind::history_picture:
      return head.starts_with("<!doctype html>") && has("--bad-bar:") && has(".conflict rect");
    case OutputKind::exam_sheets:
      return head.starts_with(
          "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>Exam</title><style>");
    case OutputKind::rule_page:
      return head.starts_with("# ") &&
             has(" rules\n\n`paxoscope rules --pages core/rules` generates this page");
    case OutputKind::fuzz_scenario:
      return has("\nsummary = ") &&
             (has("Found by fuzzing with seed ") || has("Found by the swarm with seed "));
    case OutputKind::server_case:
      return head.starts_with("# Replay this case with: paxoscope fuzz ");
    case OutputKind::server_log:
      return head.substr(std::min(head.find_first_not_of("0123456789."), head.size()))
          .starts_with(" s, machine ");
    case OutputKind::test_case:
      return head.starts_with("# A failing case. Run it again with: paxoscope test ");
    case OutputKind::junit_report:
      return head.starts_with("<?xml ") && has("\n<testsuites name=\"paxoscope test\"");
    case OutputKind::gradescope_report:
      return head.starts_with("{\n  \"execution_time\": ") && has(R"("generator": "paxoscope test")");
    case OutputKind::starter:
      return false;
    case OutputKind::screenshot:
      return begins_screenshot(head);
  }
  return false;
}

/// Returns whether both paths lead to one regular file, or will once it has been created.
bool name_same_file(const std::string& one, const std::string& other) {
  std::error_code error;
  if (std::filesystem::exists(one, error))
    return std::filesystem::is_regular_file(one, error) && std::filesystem::equivalent(one, other, error);
  const auto resolved = [&](const std::string& path) {
    return std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  };
  return !other.empty() && resolved(one) == resolved(other) && !error;
}

bool can_write_output(const std::string& path, OutputFile::Directory directory) {
  std::error_code error;
  if (std::filesystem::exists(path, error))
    return !std::filesystem::is_directory(path, error) && ::access(path.c_str(), W_OK) == 0;
  std::filesystem::path parent = std::filesystem::absolute(path, error).parent_path();
  while (directory == OutputFile::Directory::create && parent.has_relative_path() &&
         !std::filesystem::exists(parent, error))
    parent = parent.parent_path();
  return std::filesystem::is_directory(parent, error) && ::access(parent.c_str(), W_OK) == 0;
}

tl::unexpected<Error> refuse_unwritable_output(std::string_view flag, const std::string& path) {
  return fail(concat("cannot write ", path, "; choose a writable directory with ", flag));
}

Result<void> write_output_in_place(const std::string& path, std::string_view contents) {
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  file.write(contents.data(), static_cast<std::streamsize>(contents.size()));
  file.close();
  if (file.fail()) return fail(platform::describe_file_error(errno));
  return {};
}

/// Creates an empty file beside `path` under a name that no file had. Returns that name, or "" on failure.
std::string create_output_draft(const std::string& path) {
  for (uint64_t number = 1;; ++number) {
    std::string draft = concat(path, ".partial-", number);
    if (const int file = ::open(draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666); file >= 0) {
      ::close(file);
      return draft;
    }
    if (errno != EEXIST) return {};
  }
}

}  // namespace

Result<void> check_output_kind(const std::string& path, OutputKind kind) {
  std::error_code error;
  // A missing file, a pipe and a device have no size. An empty file, such as mktemp makes, has nothing to
  // lose.
  if (std::filesystem::file_size(path, error) == 0 || error) return {};
  std::ifstream file(path, std::ios::binary);
  if (!file)
    return fail(concat(path, " exists and cannot be read: ", std::strerror(errno),
                       "; move it, or choose another path"));
  std::string head(kOutputHeadBytes, '\0');
  head.resize(
      static_cast<size_t>(file.read(head.data(), static_cast<std::streamsize>(head.size())).gcount()));
  if (!head.empty() && begins_output(head, kind)) return {};
  return fail(
      concat(path, " exists and is not an earlier output of this kind; move it, or choose another path"));
}

Result<OutputFile> OutputFile::claim(std::string_view flag, const std::string& path, OutputKind kind,
                                     const std::vector<std::string>& other_paths, Directory directory) {
  for (const std::string& other : other_paths)
    if (name_same_file(path, other))
      return fail(concat(flag, ": ", path, " is also an input or another output; choose another path"));
  if (const Result<void> replaceable = check_output_kind(path, kind); !replaceable)
    return fail(concat(flag, ": ", replaceable.error().text));
  if (!can_write_output(path, directory)) return refuse_unwritable_output(flag, path);
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::symlink_status(path, error);
  return OutputFile(flag, path, std::filesystem::exists(status) && !std::filesystem::is_regular_file(status));
}

Result<void> OutputFile::write(std::string_view contents) const {
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(path_).parent_path(), error);
  const auto name_output = [this](const Error& reason) {
    return Error{concat(flag_, ": cannot write ", path_, ": ", reason.text)};
  };
  const std::filesystem::file_status earlier = std::filesystem::symlink_status(path_, error);
  const std::string draft = writes_through_ ? "" : create_output_draft(path_);
  if (!draft.empty()) {
    if (std::filesystem::is_regular_file(earlier))
      std::filesystem::permissions(draft, earlier.permissions(), error);
    const Result<void> written = write_output_in_place(draft, contents);
    if (written) std::filesystem::rename(draft, path_, error);
    if (written && !error) return {};
    std::filesystem::remove(draft, error);
    if (!written) return written.map_error(name_output);
  }
  // A file in a read-only directory, or one that is mounted into a container, can be written but not
  // replaced.
  return write_output_in_place(path_, contents).map_error(name_output);
}

Result<void> save_output(std::string_view flag, const std::string& path, OutputKind kind,
                         std::string_view contents) {
  return OutputFile::claim(flag, path, kind, {}, OutputFile::Directory::create)
      .and_then([&](const OutputFile& file) { return file.write(contents); });
}

}  // namespace paxoscope::native
