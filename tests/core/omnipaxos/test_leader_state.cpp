// The LeaderState that programs read is a copy of the leader's own state.
#include <doctest/doctest.h>

#include "omnipaxos/omnipaxos.h"

namespace test_leader_state {

using namespace paxoscope;
using namespace paxoscope::omnipaxos;

TEST_CASE("a kept reference to the leader's state follows each event") {
  Config config;
  config.pid = 1;
  config.peers = {2, 3};
  auto server = *OmniPaxos<char>::with(config, {}, {.elect = false});
  const LeaderState& leader = server.paxos().leader_state();
  const auto check_copy = [&] {
    Hasher original;
    Hasher copy;
    omnipaxos::detail::hash_leader(original, server.paxos().leader_progress());
    leader.add_to(copy);
    CHECK(copy.value() == original.value());
  };
  CHECK(leader.followers.empty());

  const Ballot ballot{1, 0, 1};
  server.handle_leader(ballot);
  const Follower* follower = leader.find(2);
  REQUIRE(follower != nullptr);
  CHECK(follower->prepare_due);
  check_copy();

  Promise<char> promise;
  promise.ballot = ballot;
  promise.session = {1, 1};
  promise.suffix_from = 1;
  server.handle({2, 1, 1, promise});
  CHECK((follower->promised && follower->sync_due && !follower->synced));
  check_copy();

  REQUIRE(server.propose_normal('x').has_value());
  server.get_outgoing_msgs();
  CHECK((follower->synced && !follower->sync_due && !follower->sync_answered));
  check_copy();

  Accepted accepted;
  accepted.ballot = ballot;
  accepted.session = promise.session;
  accepted.length = 1;
  server.handle({2, 1, 1, accepted});
  CHECK((follower->sync_answered && leader.chosen == 1));
  check_copy();

  server.handle({3, 1, 1, Prepare{{2, 0, 3}, {}}});
  CHECK(leader.followers.empty());

  server = *OmniPaxos<char>::with(config, {}, {.elect = false});
  server.handle_leader(ballot);
  CHECK(leader.ballot == ballot);
}

}  // namespace test_leader_state
