// What hosts propose to protocols that keep registers and no log, and what they are told, as the bytes of a Payload.
#pragma once

#include <string>

#include "base/types.h"

namespace paxoscope {

struct RegisterRequest {
  bool writes = false;
  std::string key;
  std::string value;
  uint64_t client = 0;  ///< ≠ 0: this client's write with this number is stored once, however often it is asked for
  uint64_t number = 0;
};
template <class A> void fields(A& a, RegisterRequest& m) { a(m.writes, m.key, m.value, m.client, m.number); }

struct RegisterAnswer {
  uint64_t timestamp = 0;  ///< 0: nothing was ever written
  ServerId writer = 0;
  bool repeated = false;   ///< a write that was stored before
  std::string value;       ///< of a read
};
template <class A> void fields(A& a, RegisterAnswer& m) { a(m.timestamp, m.writer, m.repeated, m.value); }

}  // namespace paxoscope
