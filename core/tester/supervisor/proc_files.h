// What /proc says about a traced thread or process. Every ID here is a real one.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

#include "process/process_usage.h"

namespace paxoscope::testing::supervisor {

/// A set of signals as the kernel stores it: bit 0 is signal 1.
using SignalSet = uint64_t;

inline constexpr SignalSet signal_bit(int number) {
  return SignalSet{1} << (number - 1);
}

struct SignalStatus {
  SignalSet pending = 0;  ///< For the thread or for its process.
  SignalSet blocked = 0, ignored = 0, caught = 0;
};

std::string proc_path(pid_t id, const std::string& name);

SignalStatus read_signal_status(pid_t thread);

/// Returns true if the thread is a zombie or no longer exists.
bool has_exited(pid_t thread);

/// Returns what fcntl(F_GETFL) would return in the thread.
std::optional<int> read_descriptor_flags(pid_t thread, int descriptor);

/// Returns the last part of the path to which a link such as "exe" or "fd/3" leads.
std::string linked_file_name(pid_t thread, const std::string& link);

}  // namespace paxoscope::testing::supervisor
