// A scenario for any protocol, with clients, slow disks, lost messages, a crash and a partition.
#pragma once

#include "base/text.h"
#include "engine/file/scenario.h"
#include "protocols.h"

namespace paxoscope {

inline Result<Scenario> busy_scenario(const ProtocolInfo& protocol) {
  return load_scenario(concat("title = 'Busy'\nduration = '1500ms'\nprotocols = ['", protocol.id, "']\n", R"(
[cluster]
servers = 3
election_timeout = "100ms"
[network]
latency = ["2ms", "12ms"]
loss = "5%"
)",
                              protocol.traits.keeps_disks ? "[disk]\nlatency = ['1ms', '3ms']\n" : "", R"(
[[client]]
server = "A"
think = "40ms"
mix = "put 1, get 1"
[[client]]
server = "B"
think = "60ms"
[[step]]
at = "400ms"
do = "crash C"
[[step]]
at = "600ms"
do = ["restart C", "isolate A"]
[[step]]
at = "1s"
do = "heal all"
)"),
                       protocol.id);
}

}  // namespace paxoscope
