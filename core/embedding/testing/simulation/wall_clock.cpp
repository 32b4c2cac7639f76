#include "testing/simulation/wall_clock.h"

namespace paxoscope::simulation {
namespace {

struct ThreadClock {
  int64_t unix_us = 0;        ///< 0 while the real clock applies.
  int64_t first_read_us = 0;  ///< On the real monotonic clock; 0 before the first read.
  bool runs = false;
};
thread_local ThreadClock thread_clock;

}  // namespace

SimulatedWallClock::SimulatedWallClock(int64_t unix_us) {
  thread_clock = {unix_us};
}

SimulatedWallClock::~SimulatedWallClock() {
  thread_clock = {};
}

bool SimulatedWallClock::is_active() {
  return thread_clock.unix_us != 0;
}

void SimulatedWallClock::let_run() {
  thread_clock.runs = true;
}

}  // namespace paxoscope::simulation

#if defined(__linux__) && defined(__LP64__)

#include <dlfcn.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <ctime>

// A program's definitions take precedence over the C library's, also for the C++ library's calls. They must
// not be weak, or a statically linked sanitizer's would win. They have other names here, because C libraries
// differ in how they declare them. The C++ library sees them only if they are exported.
namespace paxoscope::simulation {

#pragma GCC visibility push(default)
int read_clock(clockid_t clock, timespec* now) __asm__("clock_gettime");
int read_time_of_day(timeval* now, struct timezone* zone) __asm__("gettimeofday");
time_t read_seconds(time_t* seconds) __asm__("time");
int read_timespec(timespec* now, int base) __asm__("timespec_get");
#pragma GCC visibility pop

namespace {

int read_real_clock(clockid_t clock, timespec* now) {
  // A statically linked program has no next definition.
  static const auto real = reinterpret_cast<decltype(&read_clock)>(dlsym(RTLD_NEXT, "clock_gettime"));
  return real != nullptr ? real(clock, now) : static_cast<int>(syscall(SYS_clock_gettime, clock, now));
}

int64_t simulated_now_us() {
  constexpr int64_t kStoppedForUs = 10'000;
  timespec real{};
  read_real_clock(CLOCK_MONOTONIC, &real);
  const int64_t real_us = real.tv_sec * 1'000'000 + real.tv_nsec / 1'000;
  if (thread_clock.first_read_us == 0) thread_clock.first_read_us = real_us;
  const int64_t elapsed_us = real_us - thread_clock.first_read_us;
  return thread_clock.unix_us + (thread_clock.runs || elapsed_us > kStoppedForUs ? elapsed_us : 0);
}

}  // namespace

int read_clock(clockid_t clock, timespec* now) {
  if (!SimulatedWallClock::is_active() ||
      (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE && clock != CLOCK_MONOTONIC))
    return read_real_clock(clock, now);
  const int64_t now_us = simulated_now_us();
  *now = {now_us / 1'000'000, now_us % 1'000'000 * 1'000};
  return 0;
}

int read_time_of_day(timeval* now, struct timezone* zone) {
  timespec precise{};
  const int result = read_clock(CLOCK_REALTIME, &precise);
  if (now != nullptr) *now = {precise.tv_sec, precise.tv_nsec / 1'000};
  if (zone != nullptr) *zone = {};
  return result;
}

time_t read_seconds(time_t* seconds) {
  timespec precise{};
  read_clock(CLOCK_REALTIME, &precise);
  if (seconds != nullptr) *seconds = precise.tv_sec;
  return precise.tv_sec;
}

// The C library's own would not call clock_gettime() through its symbol.
int read_timespec(timespec* now, int base) {
  return base == TIME_UTC && read_clock(CLOCK_REALTIME, now) == 0 ? base : 0;
}

}  // namespace paxoscope::simulation

#endif
