#include "tester/supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "tester/supervisor/proc_files.h"

namespace paxoscope::testing::supervisor {
namespace {

std::string read_proc_file(pid_t id, const std::string& name) {
  const int file = open(proc_path(id, name).c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return "";
  std::string text;
  std::array<char, 4096> buffer = {};
  for (ssize_t size = buffer.size(); size == static_cast<ssize_t>(buffer.size());) {
    size = read(file, buffer.data(), buffer.size());
    if (size > 0) text.append(buffer.data(), static_cast<size_t>(size));
  }
  close(file);
  return text;
}

std::optional<uint64_t> number_after(const std::string& text, const std::string& label, int base) {
  const size_t start = text.find(label);
  if (start == std::string::npos) return std::nullopt;
  return std::strtoull(text.c_str() + start + label.size(), nullptr, base);
}

/// Returns the fields of "stat" from the third, the state. The second is a name that may contain anything.
std::string stat_fields(pid_t id) {
  const std::string text = read_proc_file(id, "stat");
  const size_t name_end = text.rfind(") ");
  return name_end == std::string::npos ? "" : text.substr(name_end + 2);
}

}  // namespace

std::string proc_path(pid_t id, const std::string& name) {
  return "/proc/" + std::to_string(id) + "/" + name;
}

SignalStatus read_signal_status(pid_t thread) {
  const std::string text = read_proc_file(thread, "status");
  const auto set = [&](const char* label) { return number_after(text, label, 16).value_or(0); };
  return {set("\nSigPnd:") | set("\nShdPnd:"), set("\nSigBlk:"), set("\nSigIgn:"), set("\nSigCgt:")};
}

ProcessUsage read_usage(pid_t process) {
  long long user = 0, system = 0, children_user = 0, children_system = 0, pages = 0;
  if (std::sscanf(
          stat_fields(process).c_str(),
          "%*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %lld %lld %lld %lld %*s %*s %*s %*s %*s %*s %lld",
          &user, &system, &children_user, &children_system, &pages) != 5)
    return {};
  const long ticks = sysconf(_SC_CLK_TCK);
  return {(user + children_user) * 1000 / ticks, (system + children_system) * 1000 / ticks,
          static_cast<uint64_t>(pages * sysconf(_SC_PAGESIZE))};
}

bool has_exited(pid_t thread) {
  const std::string fields = stat_fields(thread);
  if (fields.empty()) return access(proc_path(thread, "stat").c_str(), F_OK) != 0;
  return fields[0] == 'Z' || fields[0] == 'X';
}

std::vector<pid_t> list_threads(pid_t process) {
  std::vector<pid_t> threads;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(proc_path(process, "task"), error), end;
       !error && entry != end; entry.increment(error))
    threads.push_back(static_cast<pid_t>(std::strtol(entry->path().filename().c_str(), nullptr, 10)));
  return threads;
}

std::optional<int> read_descriptor_flags(pid_t thread, int descriptor) {
  const auto flags =
      number_after(read_proc_file(thread, "fdinfo/" + std::to_string(descriptor)), "flags:", 8);
  if (!flags) return std::nullopt;
  return static_cast<int>(*flags);
}

std::string linked_file_name(pid_t thread, const std::string& link) {
  std::error_code ignored;
  return std::filesystem::read_symlink(proc_path(thread, link), ignored).filename().string();
}

}  // namespace paxoscope::testing::supervisor

#endif
