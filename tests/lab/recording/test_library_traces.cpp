// The traces that the library's Paxos writes, read back as recordings.
#include "base/text.h"
#include "library/paxos.h"
#include "tests/files.h"
#include "tests/lab/recording/traces.h"
#include "tests/required.h"

namespace paxoscope::trace_tests {

TEST_SUITE("library traces") {
  TEST_CASE("a replica's trace has its labels, futures and configurations, and the host keeps its outcomes") {
    using Replica = omnipaxos::Paxos<Command>;
    constexpr uint32_t kEntries = 600;  // These take more than one line.
    const test::Scratch scratch;
    std::vector<Replica> cluster;
    for (const ServerId id : {1U, 2U, 3U}) {
      const auto config = required(omnipaxos::Config::with(1, id, {id % 3 + 1, (id + 1) % 3 + 1}));
      cluster.push_back(required(Replica::with(config, {}, {.resubmit = false, .report_settled = id == 3})));
      const auto label = [](const Command& entry) { return concat("#", entry.number); };
      CHECK(!cluster.back().trace_to("/dev/null/trace", label));
      REQUIRE(cluster.back().trace_to(scratch.file(concat(id)), label));
      CHECK(cluster.back().proposer().reports() == (id == 3));
    }
    const auto exchange = [&](ServerId isolated) {
      for (int round = 0; round < 100; ++round)
        for (Replica& replica : cluster) {
          replica.tick();
          for (const auto& message : replica.get_outgoing_msgs())
            if (message.from != isolated && message.to != isolated) cluster[message.to - 1].handle(message);
        }
    };
    const auto propose = [&](ServerId id, uint32_t number) {
      REQUIRE(cluster[id - 1].propose_normal(Command::make(1, number, "x=1")));
    };
    exchange(0);
    propose(3, 900);
    exchange(3);
    for (uint32_t number = 1; number <= kEntries; ++number) propose(1, number);
    exchange(3);
    exchange(0);
    REQUIRE(cluster[0].propose_reconfiguration({1, 2}));
    exchange(0);
    propose(1, 901);
    cluster[0].get_outgoing_msgs();
    CHECK(cluster[0].take_settled().empty());
    CHECK(cluster[2].take_settled().size() == 1);
    cluster.clear();

    const auto recording = open_traces(
        {read_file(scratch.file("1")), read_file(scratch.file("2")), read_file(scratch.file("3"))});
    CHECK(findings(*recording) == "");
    const Observation seen = recording->observe({kEntries, 2});
    CHECK(seen.servers.at(2).cells.at(0).label == "#600");
    CHECK(seen.servers.at(2).cells.at(1).label == "stop-sign");
    CHECK(seen.servers.at(2).role == Role::retired);
    for (const LaneChange& change : recording->timeline().changes)
      CHECK(change.membership != Membership::spare);
    CHECK(seen.configurations.at(1).members == std::vector<ServerId>{1, 2});
    CHECK(seen.futures.at(0).command == "#900");
    CHECK(seen.futures.at(0).state == FutureState::cancelled);
    CHECK(seen.futures.back().reason == "server A stopped");
  }

  TEST_CASE("a message whose send is missing does not wait for a later one with the same contents") {
    const std::string header = "{'trace':3,'repeats_ids':true}";
    const auto recording = open_traces({jsonl({header, "{'s':1,'t':2000,'k':'send','to':2,'m':'b'}",
                                               "{'s':1,'t':900000,'k':'send','to':2,'m':'a'}"}),
                                        jsonl({header, "{'s':2,'t':1000,'k':'receive','m':'a'}",
                                               "{'s':2,'t':3000,'k':'receive','m':'b'}"})});
    CHECK(recording->timeline().origins.at(1).server == 2);
    CHECK(recording->timeline().origins.at(4).server == 1);
  }
}

}  // namespace paxoscope::trace_tests
