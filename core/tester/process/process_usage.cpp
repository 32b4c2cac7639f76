#include "tester/process/process_usage.h"

#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <string>

#ifdef __APPLE__
#include <libproc.h>
#include <mach/mach_time.h>
#endif

#include "base/text.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxTreeProcesses = 4096;

#ifdef __linux__
/// Returns the beginning of a file in /proc, or an empty string if its process has ended.
std::string read_proc_file(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return "";
  std::array<char, 4096> text = {};
  const ssize_t size = read(file, text.data(), text.size());
  close(file);
  return {text.data(), static_cast<size_t>(std::max<ssize_t>(size, 0))};
}

/// Returns the directory in /proc of each of a process's threads.
std::vector<std::string> thread_directories(pid_t id) {
  std::vector<std::string> threads;
  const std::string parent = concat("/proc/", id, "/task/");
  DIR* directory = opendir(parent.c_str());
  if (directory == nullptr) return threads;
  while (const dirent* entry = readdir(directory))
    if (entry->d_name[0] != '.') threads.push_back(parent + entry->d_name);
  closedir(directory);
  return threads;
}

std::optional<ThreadUsage> read_thread_usage(const std::string& directory) {
  const std::string text = read_proc_file(directory + "/stat");
  int id = 0;
  char state = 0;
  long long user = 0, system = 0, ran_ns = 0, waited_ns = 0;
  if (std::sscanf(text.c_str(), "%d", &id) != 1 ||
      std::sscanf(text.c_str() + (text.rfind(')') + 1),
                  " %c %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %lld %lld", &state, &user, &system) != 3)
    return std::nullopt;
  // Some kernels and sandboxes lack this file, which leaves only the coarser times of "stat".
  if (std::sscanf(read_proc_file(directory + "/schedstat").c_str(), "%lld %lld", &ran_ns, &waited_ns) != 2)
    ran_ns = waited_ns = 0;
  return ThreadUsage{.id = id,
                     .ready = state == 'R' || state == 'T',
                     .stopped = state == 'T',
                     .in_disk_wait = state == 'D',
                     .progress = user + system + ran_ns,
                     .run_queue_delay_us = waited_ns / 1000};
}
#endif

void append_children([[maybe_unused]] pid_t parent, [[maybe_unused]] std::vector<pid_t>& ids) {
#if defined(__linux__)
  for (const std::string& thread : thread_directories(parent)) {
    const std::string list = read_proc_file(thread + "/children");
    // A space follows each ID, unless the list was cut inside it.
    for (size_t start = 0, end = 0; (end = list.find(' ', start)) != std::string::npos; start = end + 1)
      if (const long id = std::strtol(list.c_str() + start, nullptr, 10); id > 0)
        ids.push_back(static_cast<pid_t>(id));
  }
#elif defined(__APPLE__)
  std::array<pid_t, 256> children = {};
  proc_listpids(PROC_PPID_ONLY, static_cast<uint32_t>(parent), children.data(), sizeof children);
  for (const pid_t id : children)
    if (id > 0) ids.push_back(id);
#endif
}

}  // namespace

std::optional<ProcessUsage> process_usage([[maybe_unused]] pid_t id) {
#if defined(__linux__)
  const std::string text = read_proc_file(concat("/proc/", id, "/stat"));
  if (text.empty()) return std::nullopt;
  // After the name in parentheses, which is field 2, fields 14 and 15 are the times, and 24 the resident
  // pages.
  const char* fields = text.c_str() + (text.rfind(')') + 1);
  long long user = 0, system = 0, pages = 0;
  if (std::sscanf(
          fields,
          "%*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %lld %lld %*s %*s %*s %*s %*s %*s %*s %*s %lld", &user,
          &system, &pages) != 3)
    return std::nullopt;
  const long ticks = sysconf(_SC_CLK_TCK);
  return ProcessUsage{user * 1000 / ticks, system * 1000 / ticks,
                      static_cast<uint64_t>(pages * sysconf(_SC_PAGESIZE))};
#elif defined(__APPLE__)
  proc_taskinfo task = {};
  mach_timebase_info_data_t timebase = {};
  if (proc_pidinfo(id, PROC_PIDTASKINFO, 0, &task, sizeof task) != sizeof task ||
      mach_timebase_info(&timebase) != 0)
    return std::nullopt;
  const auto to_ms = [&](uint64_t ticks) {
    return static_cast<int64_t>(ticks * timebase.numer / timebase.denom / 1'000'000);
  };
  return ProcessUsage{to_ms(task.pti_total_user), to_ms(task.pti_total_system), task.pti_resident_size};
#else
  return std::nullopt;
#endif
}

std::vector<pid_t> process_tree(pid_t root) {
  std::vector<pid_t> ids = {root};
  for (size_t i = 0; i < ids.size() && ids.size() < kMaxTreeProcesses; ++i) append_children(ids[i], ids);
  return ids;
}

std::vector<ThreadUsage> thread_usages([[maybe_unused]] pid_t process) {
  std::vector<ThreadUsage> threads;
#ifdef __linux__
  for (const std::string& directory : thread_directories(process))
    if (const std::optional<ThreadUsage> thread = read_thread_usage(directory)) threads.push_back(*thread);
#endif
  return threads;
}

bool has_ready_thread(pid_t process) {
  const std::vector<ThreadUsage> threads = thread_usages(process);
  return std::any_of(threads.begin(), threads.end(), [](const ThreadUsage& thread) { return thread.ready; });
}

int64_t own_run_queue_delay_us() {
#ifdef __linux__
  return read_thread_usage("/proc/thread-self").value_or(ThreadUsage{}).run_queue_delay_us;
#else
  return 0;
#endif
}

}  // namespace paxoscope::testing
