// What programs may pass to Raft as its entry type.
#include <doctest/doctest.h>

#include <vector>

#include "raft/raft.h"

namespace paxoscope::raft::library_types_test {

struct ExplicitEntry {
  explicit ExplicitEntry(int number = 0) : value(number) {}
  int value;
};

TEST_CASE("raft library: an entry type may have an explicit constructor") {
  Config config;
  config.id = 1;
  config.initial.voters = {1};
  auto raft = *Raft<ExplicitEntry>::with(config, {{}, {}, MemoryRaftState(), {}});
  std::vector<Message<ExplicitEntry>> out;

  raft.fire_election();
  REQUIRE(raft.propose(ExplicitEntry(7)).has_value());
  raft.take_outgoing(out);
  const Entries<ExplicitEntry> committed = raft.get_committed_entries(2);
  REQUIRE(committed.size() == 1);
  CHECK(committed[0].value == 7);
}

}  // namespace paxoscope::raft::library_types_test
