#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "supervisor/proc_files.h"

namespace paxoscope::testing::supervisor {
namespace {

std::optional<uint64_t> number_after(const std::string& text, const std::string& label, int base) {
  const size_t start = text.find(label);
  if (start == std::string::npos) return std::nullopt;
  return std::strtoull(text.c_str() + start + label.size(), nullptr, base);
}

/// Returns the fields of "stat" from the third, the state. The second is a name that may contain anything.
std::string stat_fields(pid_t id) {
  const std::string text = read_proc_file(proc_path(id, "stat"));
  const size_t name_end = text.rfind(") ");
  return name_end == std::string::npos ? "" : text.substr(name_end + 2);
}

}  // namespace

std::string proc_path(pid_t id, const std::string& name) {
  return "/proc/" + std::to_string(id) + "/" + name;
}

SignalStatus read_signal_status(pid_t thread) {
  const std::string text = read_proc_file(proc_path(thread, "status"));
  const auto set = [&](const char* label) { return number_after(text, label, 16).value_or(0); };
  return {set("\nSigPnd:") | set("\nShdPnd:"), set("\nSigBlk:"), set("\nSigIgn:"), set("\nSigCgt:")};
}

bool has_exited(pid_t thread) {
  const std::string fields = stat_fields(thread);
  if (fields.empty()) return access(proc_path(thread, "stat").c_str(), F_OK) != 0;
  return fields[0] == 'Z' || fields[0] == 'X';
}

std::optional<int> read_descriptor_flags(pid_t thread, int descriptor) {
  const auto flags =
      number_after(read_proc_file(proc_path(thread, "fdinfo/" + std::to_string(descriptor))), "flags:", 8);
  if (!flags) return std::nullopt;
  return static_cast<int>(*flags);
}

std::string linked_file_name(pid_t thread, const std::string& link) {
  std::error_code ignored;
  return std::filesystem::read_symlink(proc_path(thread, link), ignored).filename().string();
}

}  // namespace paxoscope::testing::supervisor

#endif
