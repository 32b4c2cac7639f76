// SIGHUP, which a process gets when its terminal closes.
#pragma once

#include <csignal>

namespace paxoscope::command {

/// Returns whether the program was started with SIGHUP ignored, as by nohup. It must then install no handler.
inline bool ignores_hangup() {
  struct sigaction action = {};
  return ::sigaction(SIGHUP, nullptr, &action) == 0 && action.sa_handler == SIG_IGN;
}

}  // namespace paxoscope::command
