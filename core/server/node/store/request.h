// What the servers of `paxoscope serve` replicate: commands of their clients.
#pragma once

#include <cstdint>
#include <string>

namespace paxoscope::native {

/// One command that writes, and what only the server that took it could know.
struct Request {
  std::string command;   ///< see command_entry.h
  uint64_t time_ms = 0;  ///< when it came, since 1970: sessions grow old by it, at all servers alike

  bool operator==(const Request&) const = default;
};

template <class A>
void fields(A& a, Request& m) {
  a(m.command, m.time_ms);
}

}  // namespace paxoscope::native
