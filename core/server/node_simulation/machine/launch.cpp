#include "node_simulation/machine/launch.h"

#include "base/text.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim {

ServerSettings draw_settings(Rng& random, bool leases) {
  ServerSettings settings;
  settings.election_ms = one_of<uint32_t>(random, {100, 150, 150, 200, 300, 600});
  settings.timeout_ms = one_of<uint32_t>(random, {300, 600, 1'000, 2'000});
  settings.reads = random.chance_permille(300) ? ReadPath::log : ReadPath::read_index;
  if (random.chance_permille(850) && leases) settings.reads = ReadPath::lease;
  settings.snapshot_bytes = one_of<uint64_t>(random, {1'500, 4'000, 10'000, 40'000});
  settings.retained_bytes = settings.snapshot_bytes * random.below(4) / 6;
  settings.peer_queue_bytes = one_of<uint64_t>(random, {2'000, 64'000, 1'000'000});
  return settings;
}

void allow_for_large_values(ServerSettings& settings) {
  settings.snapshot_bytes = 200'000 + 10 * settings.snapshot_bytes;
  settings.retained_bytes *= 10;
  settings.timeout_ms += 6'000;
}

std::string describe(const ServerSettings& settings) {
  const char* reads = settings.reads == ReadPath::log     ? "log"
                      : settings.reads == ReadPath::lease ? "lease"
                                                          : "quorum";
  return concat("--election-ms ", settings.election_ms, " --timeout-ms ", settings.timeout_ms, " --reads ",
                reads, " (a snapshot every ", settings.snapshot_bytes, " bytes, compaction ",
                settings.retained_bytes, " bytes later, peer queues of ", settings.peer_queue_bytes,
                " bytes)");
}

}  // namespace paxoscope::native::sim
