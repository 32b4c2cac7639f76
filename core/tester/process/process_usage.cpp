#include "process/process_usage.h"

#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string>

#ifdef __linux__
#include <sys/syscall.h>
#endif
#ifdef __APPLE__
#include <libproc.h>
#include <mach/mach_time.h>
#endif

#include "base/text.h"
#include "base/words.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxTreeProcesses = 4096;

thread_local int64_t reaped_children_us = 0;

#ifdef __APPLE__
int64_t ticks_to_us(uint64_t ticks) {
  mach_timebase_info_data_t timebase = {};
  mach_timebase_info(&timebase);
  return static_cast<int64_t>(ticks * timebase.numer / timebase.denom / 1000);
}

/// macOS counts for how long a process's threads have been runnable, which includes the time that they ran.
std::optional<ThreadUsage> combined_thread_usage(pid_t process) {
  proc_taskinfo task = {};
  rusage_info_v4 times = {};
  if (proc_pidinfo(process, PROC_PIDTASKINFO, 0, &task, sizeof task) != sizeof task ||
      proc_pid_rusage(process, RUSAGE_INFO_V4, reinterpret_cast<rusage_info_t*>(&times)) != 0)
    return std::nullopt;
  const int64_t ran_us = ticks_to_us(times.ri_user_time + times.ri_system_time);
  const int64_t waited_us = std::max<int64_t>(0, ticks_to_us(times.ri_runnable_time) - ran_us);
  return ThreadUsage{
      .id = process, .ready = task.pti_numrunning > 0, .progress = ran_us, .run_queue_delay_us = waited_us};
}
#endif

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

void append_children([[maybe_unused]] pid_t parent, [[maybe_unused]] std::vector<pid_t>& ids) {
#if defined(__linux__)
  constexpr size_t kMaxChildListBytes = 4096;
  for (const pid_t thread : list_threads(parent)) {
    const std::string path = concat("/proc/", parent, "/task/", thread, "/children");
    const std::string list = read_proc_file(path).substr(0, kMaxChildListBytes);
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

std::string read_proc_file(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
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

std::optional<ProcessUsage> process_usage([[maybe_unused]] pid_t id, [[maybe_unused]] bool with_children) {
#if defined(__linux__)
  const std::string text = read_proc_file(concat("/proc/", id, "/stat"));
  if (text.empty()) return std::nullopt;
  // After the name in parentheses, which is field 2, fields 14 to 17 are the times, and 24 the resident
  // pages.
  const char* fields = text.c_str() + (text.rfind(')') + 1);
  long long user = 0, system = 0, children_user = 0, children_system = 0, pages = 0;
  if (std::sscanf(
          fields,
          "%*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %lld %lld %lld %lld %*s %*s %*s %*s %*s %*s %lld",
          &user, &system, &children_user, &children_system, &pages) != 5)
    return std::nullopt;
  if (with_children) {
    user += children_user;
    system += children_system;
  }
  const long ticks = sysconf(_SC_CLK_TCK);
  return ProcessUsage{user * 1000 / ticks, system * 1000 / ticks,
                      static_cast<uint64_t>(pages * sysconf(_SC_PAGESIZE))};
#elif defined(__APPLE__)
  proc_taskinfo task = {};
  if (proc_pidinfo(id, PROC_PIDTASKINFO, 0, &task, sizeof task) != sizeof task) return std::nullopt;
  return ProcessUsage{ticks_to_us(task.pti_total_user) / 1000, ticks_to_us(task.pti_total_system) / 1000,
                      task.pti_resident_size};
#else
  return std::nullopt;
#endif
}

std::vector<pid_t> process_tree(pid_t root) {
  std::vector<pid_t> ids = {root};
  for (size_t i = 0; i < ids.size() && ids.size() < kMaxTreeProcesses; ++i) append_children(ids[i], ids);
  return ids;
}

std::vector<pid_t> list_threads(pid_t process) {
  std::vector<pid_t> threads;
  DIR* directory = opendir(concat("/proc/", process, "/task").c_str());
  if (directory == nullptr) return threads;
  while (const dirent* entry = readdir(directory))
    if (const auto id = parse_integer<pid_t>(entry->d_name)) threads.push_back(*id);
  closedir(directory);
  return threads;
}

std::vector<ThreadUsage> thread_usages(pid_t process) {
  std::vector<ThreadUsage> threads;
#ifdef __APPLE__
  if (const auto combined = combined_thread_usage(process)) threads.push_back(*combined);
#else
  for (const pid_t id : list_threads(process))
    if (const auto thread = read_thread_usage(concat("/proc/", process, "/task/", id)))
      threads.push_back(*thread);
#endif
  return threads;
}

bool has_ready_thread(pid_t process) {
  const std::vector<ThreadUsage> threads = thread_usages(process);
  return std::any_of(threads.begin(), threads.end(), [](const ThreadUsage& thread) { return thread.ready; });
}

bool signal_busiest_thread([[maybe_unused]] pid_t process, [[maybe_unused]] int number) {
#if defined(__linux__)
  ThreadUsage busiest;
  for (const ThreadUsage& thread : thread_usages(process))
    if (std::pair(thread.ready, thread.progress) >= std::pair(busiest.ready, busiest.progress))
      busiest = thread;
  return busiest.id != 0 && syscall(SYS_tgkill, process, busiest.id, number) == 0;
#else
  return false;
#endif
}

int64_t own_run_queue_delay_us() {
  return read_thread_usage("/proc/thread-self").value_or(ThreadUsage{}).run_queue_delay_us;
}

void charge_reaped_child(const rusage& usage) {
  for (const timeval& used : {usage.ru_utime, usage.ru_stime})
    reaped_children_us += int64_t{used.tv_sec} * 1'000'000 + used.tv_usec;
}

std::chrono::microseconds own_processor_time() {
  timespec used = {};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) +
         std::chrono::microseconds(used.tv_nsec / 1000 + reaped_children_us);
}

}  // namespace paxoscope::testing
