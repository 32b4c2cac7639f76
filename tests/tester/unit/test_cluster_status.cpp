// The roles and terms that a test infers from the messages of nodes.
#include <doctest/doctest.h>

#include "play/cluster_status.h"
#include "tests/tester/unit/handmade_run.h"

namespace paxoscope::testing::cluster_status_tests {
namespace {

using export_tests::HandmadeRun;

ClusterStatus status_after(HandmadeRun& run) {
  run.transcript.front_end = node_front_end(false, true);
  ClusterStatus status(run.transcript.servers);
  for (EventIndex index = 0; index <= run.last(); ++index) status.observe(run.transcript, index);
  return status;
}

void send_vote_message(HandmadeRun& run, RaftType type, ServerId from, ServerId to, int64_t term) {
  run.send({.from = from, .to = to, .raft = {.type = type, .term = term}});
}

TEST_CASE("cluster status: a node that asked for votes is back in the old term once it accepts a heartbeat") {
  HandmadeRun run(3);
  send_vote_message(run, RaftType::vote_request, 2, 3, 2);
  const MessageId heartbeat = run.append(1, 2, 1, 0, 0, {});
  run.deliver(heartbeat);
  CHECK(status_after(run)[2].term == 2);
  run.reply(heartbeat, false);
  CHECK(status_after(run)[2].term == 2);
  run.reply(heartbeat);
  CHECK(status_after(run)[2].term == 1);
}

TEST_CASE("cluster status: a leader that echoed a PreVote's term leads again with its next heartbeat") {
  HandmadeRun run(3);
  run.append(1, 2, 1, 0, 0, {});
  send_vote_message(run, RaftType::vote_reply, 1, 2, 2);
  CHECK(status_after(run).leader() == 0);
  run.append(1, 2, 1, 0, 0, {});
  CHECK(status_after(run).leader() == 1);
}

TEST_CASE("cluster status: a leader that has heard from its successor does not lead again") {
  HandmadeRun run(3);
  run.deliver(run.append(2, 1, 2, 0, 0, {}));
  run.append(1, 3, 1, 0, 0, {});
  CHECK_FALSE(status_after(run)[1].leads);
}

}  // namespace
}  // namespace paxoscope::testing::cluster_status_tests
