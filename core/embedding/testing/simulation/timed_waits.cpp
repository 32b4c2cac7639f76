// Lets a timed wait return under the simulated clock. The user's code computes its deadline from that clock,
// but the kernel would compare it with the real one, and might wait for decades.
//
// These definitions take precedence over the C library's, as those in wall_clock.cpp do. Under the simulated
// clock they poll, and otherwise they call the C library's.
#if defined(__linux__) && defined(__LP64__)

#include <dlfcn.h>
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <ctime>
#include <string>

#include "testing/simulation/wall_clock.h"

namespace paxoscope::simulation {

#pragma GCC visibility push(default)
int wait_on_clock(pthread_cond_t*, pthread_mutex_t*, clockid_t,
                  const timespec*) __asm__("pthread_cond_clockwait");
int wait_until(pthread_cond_t*, pthread_mutex_t*, const timespec*) __asm__("pthread_cond_timedwait");
int lock_on_clock(pthread_mutex_t*, clockid_t, const timespec*) __asm__("pthread_mutex_clocklock");
int lock_until(pthread_mutex_t*, const timespec*) __asm__("pthread_mutex_timedlock");
int read_lock_on_clock(pthread_rwlock_t*, clockid_t, const timespec*) __asm__("pthread_rwlock_clockrdlock");
int read_lock_until(pthread_rwlock_t*, const timespec*) __asm__("pthread_rwlock_timedrdlock");
int write_lock_on_clock(pthread_rwlock_t*, clockid_t, const timespec*) __asm__("pthread_rwlock_clockwrlock");
int write_lock_until(pthread_rwlock_t*, const timespec*) __asm__("pthread_rwlock_timedwrlock");
int acquire_on_clock(sem_t*, clockid_t, const timespec*) __asm__("sem_clockwait");
int acquire_until(sem_t*, const timespec*) __asm__("sem_timedwait");
int sleep_on_clock(clockid_t, int, const timespec*, timespec*) __asm__("clock_nanosleep");
#if defined(__x86_64__) || defined(__aarch64__)
long call_kernel(long, long, long, long, long, long, long) __asm__("syscall");
#endif
#pragma GCC visibility pop

namespace {

constexpr timespec kPollInterval = {0, 50'000};

/// Returns a sanitizer's or the C library's definition, or null in a statically linked program.
template <class Function>
Function* next_definition(Function& /*ours*/, const char* name) {
  void* next = dlsym(RTLD_DEFAULT, (std::string("__interceptor_") + name).c_str());
#ifdef __GLIBC__
  // Before glibc 2.36, dlsym() would return the version for the obsolete layout of a condition variable.
  if (next == nullptr) next = dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2");
#endif
  return reinterpret_cast<Function*>(next != nullptr ? next : dlsym(RTLD_NEXT, name));
}

bool has_passed(clockid_t clock, const timespec& deadline) {
  SimulatedWallClock::let_run();
  timespec now{};
  clock_gettime(clock, &now);
  return now.tv_sec != deadline.tv_sec ? now.tv_sec > deadline.tv_sec : now.tv_nsec >= deadline.tv_nsec;
}

/// Repeats `attempt` while it returns EBUSY.
template <class Attempt>
int poll_until(clockid_t clock, const timespec& deadline, const Attempt& attempt) {
  for (;; nanosleep(&kPollInterval, nullptr)) {
    if (const int result = attempt(); result != EBUSY) return result;
    if (has_passed(clock, deadline)) return ETIMEDOUT;
  }
}

/// Waits for a notification for a moment only. Callers must allow for a spurious wake-up anyway.
int poll_condition(pthread_mutex_t* mutex, clockid_t clock, const timespec& deadline) {
  if (has_passed(clock, deadline)) return ETIMEDOUT;
  pthread_mutex_unlock(mutex);
  nanosleep(&kPollInterval, nullptr);
  return pthread_mutex_lock(mutex);
}

int poll_semaphore(sem_t* semaphore, clockid_t clock, const timespec& deadline) {
  const int error = poll_until(clock, deadline, [&] {
    if (sem_trywait(semaphore) == 0) return 0;
    return errno == EAGAIN ? EBUSY : errno;
  });
  if (error != 0) errno = error;
  return error == 0 ? 0 : -1;
}

}  // namespace

/// Returns from the function `ours` through the definition that it replaces, unless the clock is simulated.
#define PAXO_FORWARD_UNLESS_SIMULATED(ours, name, ...)   \
  static auto* const next = next_definition(ours, name); \
  if (next != nullptr && !SimulatedWallClock::is_active()) return next(__VA_ARGS__)

int wait_on_clock(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                  const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(wait_on_clock, "pthread_cond_clockwait", condition, mutex, clock, deadline);
  return poll_condition(mutex, clock, *deadline);
}

int wait_until(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(wait_until, "pthread_cond_timedwait", condition, mutex, deadline);
  return poll_condition(mutex, CLOCK_REALTIME, *deadline);
}

int lock_on_clock(pthread_mutex_t* mutex, clockid_t clock, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(lock_on_clock, "pthread_mutex_clocklock", mutex, clock, deadline);
  return poll_until(clock, *deadline, [&] { return pthread_mutex_trylock(mutex); });
}

int lock_until(pthread_mutex_t* mutex, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(lock_until, "pthread_mutex_timedlock", mutex, deadline);
  return poll_until(CLOCK_REALTIME, *deadline, [&] { return pthread_mutex_trylock(mutex); });
}

int read_lock_on_clock(pthread_rwlock_t* lock, clockid_t clock, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(read_lock_on_clock, "pthread_rwlock_clockrdlock", lock, clock, deadline);
  return poll_until(clock, *deadline, [&] { return pthread_rwlock_tryrdlock(lock); });
}

int read_lock_until(pthread_rwlock_t* lock, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(read_lock_until, "pthread_rwlock_timedrdlock", lock, deadline);
  return poll_until(CLOCK_REALTIME, *deadline, [&] { return pthread_rwlock_tryrdlock(lock); });
}

int write_lock_on_clock(pthread_rwlock_t* lock, clockid_t clock, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(write_lock_on_clock, "pthread_rwlock_clockwrlock", lock, clock, deadline);
  return poll_until(clock, *deadline, [&] { return pthread_rwlock_trywrlock(lock); });
}

int write_lock_until(pthread_rwlock_t* lock, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(write_lock_until, "pthread_rwlock_timedwrlock", lock, deadline);
  return poll_until(CLOCK_REALTIME, *deadline, [&] { return pthread_rwlock_trywrlock(lock); });
}

int acquire_on_clock(sem_t* semaphore, clockid_t clock, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(acquire_on_clock, "sem_clockwait", semaphore, clock, deadline);
  return poll_semaphore(semaphore, clock, *deadline);
}

int acquire_until(sem_t* semaphore, const timespec* deadline) {
  PAXO_FORWARD_UNLESS_SIMULATED(acquire_until, "sem_timedwait", semaphore, deadline);
  return poll_semaphore(semaphore, CLOCK_REALTIME, *deadline);
}

int sleep_on_clock(clockid_t clock, int flags, const timespec* time, timespec* remaining) {
  PAXO_FORWARD_UNLESS_SIMULATED(sleep_on_clock, "clock_nanosleep", clock, flags, time, remaining);
  if (flags != TIMER_ABSTIME) return nanosleep(time, remaining) == 0 ? 0 : errno;
  poll_until(clock, *time, [] { return EBUSY; });
  return 0;
}

#undef PAXO_FORWARD_UNLESS_SIMULATED

#if defined(__x86_64__) || defined(__aarch64__)
// std::future and std::counting_semaphore wait through syscall(). This one enters the kernel itself, because
// a statically linked program has no other definition to fall back on.
long call_kernel(long number, long first, long second, long third, long fourth, long fifth, long sixth) {
  long result = 0;
  if (number == SYS_futex && (second & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET && fourth != 0 &&
      SimulatedWallClock::is_active()) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): syscall() takes pointers as integers.
    if (has_passed(CLOCK_MONOTONIC, *reinterpret_cast<const timespec*>(fourth)))
      result = -ETIMEDOUT;
    else
      nanosleep(&kPollInterval, nullptr);  // The caller sees a spurious wake-up.
  } else {
#ifdef __x86_64__
    __asm__ volatile("mov %5, %%r10; mov %6, %%r8; mov %7, %%r9; syscall"
                     : "=a"(result)
                     : "a"(number), "D"(first), "S"(second), "d"(third), "rm"(fourth), "rm"(fifth),
                       "rm"(sixth)
                     : "rcx", "r8", "r9", "r10", "r11", "memory");
#else
    __asm__ volatile(
        "mov x8, %1; mov x0, %2; mov x1, %3; mov x2, %4; mov x3, %5; mov x4, %6; mov x5, %7;"
        "svc 0; mov %0, x0"
        : "=r"(result)
        : "r"(number), "r"(first), "r"(second), "r"(third), "r"(fourth), "r"(fifth), "r"(sixth)
        : "x0", "x1", "x2", "x3", "x4", "x5", "x8", "memory");
#endif
  }
  constexpr long kMaxErrno = 4095;
  if (result >= 0 || result < -kMaxErrno) return result;
  errno = static_cast<int>(-result);
  return -1;
}
#endif

}  // namespace paxoscope::simulation

#endif
