// Raft follows Figure 2 in textbook mode, and each optimization changes just what it describes.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "replica/textbook.h"
#include "tests/lab/fixture.h"
#include "view/fields.h"

namespace paxoscope::raft_textbook_test {

using Texts = std::vector<std::string>;

/// A textbook cluster whose timers are so slow that only the test's actions start anything.
class Cluster {
 public:
  /// `settings` are keys of a scenario. `optimization` is turned on, unless it is empty.
  explicit Cluster(const std::string& settings, const std::string& optimization = "", Texts disabled = {})
      : run_(test::start(
            test::load(concat("title = 'Raft'\nprotocols = ['raft']\nduration = '60s'\n",
                              "cluster.election_timeout = '10s'\nnetwork.latency = '10ms'\n",
                              "options.textbook = true\n", settings, "\n",
                              optimization.empty() ? "" : concat("optimizations.", optimization, " = true"))),
            1, std::move(disabled))) {}

  Run& run() { return *run_; }
  /// Performs the actions, and then plays for `then_ms`.
  void act(const Texts& actions, TimeUs then_ms = 0) {
    for (const std::string& action : actions)
      REQUIRE_MESSAGE(run_->perform(test::action(action)).has_value(), action);
    if (then_ms == 0) return;
    const TimeUs until_us = run_->now_us() + then_ms * 1000;
    while (run_->now_us() < until_us && run_->run_until(until_us)) continue;
  }
  bool shows(const std::string& claim) { return claim_holds(*run_, *parse_expectation(claim, 1)); }
  Observation seen() { return run_->observe({1, 16}); }
  /// Plays up to the next event that executes `line`, and returns that line's values.
  std::string step_to(const std::string& line) {
    REQUIRE_MESSAGE(run_->step(Stop(StepUnit::line, line)), line);
    const ExecutedLine* found = executed(line);
    REQUIRE(found != nullptr);
    return found->values;
  }
  const ExecutedLine* executed(const std::string& id, Listing listing = Listing::implementation) {
    const std::vector<ExecutedLine>& lines = run_->code().executed_lines(listing);
    const auto found =
        std::find_if(lines.begin(), lines.end(), [&](const auto& line) { return line.id == id; });
    return found == lines.end() ? nullptr : &*found;
  }
  /// Describes the messages in flight on one link, oldest first.
  Texts messages(ServerId from, ServerId to) {
    Texts texts;
    for (const MessageView& message : seen().messages)
      if (message.from == from && message.to == to)
        texts.push_back(concat(type_of(message), ": ", message.summary));
    return texts;
  }

 private:
  std::unique_ptr<Run> run_;
};

constexpr ServerId kA = 1, kB = 2, kC = 3;
constexpr const char* kSlowDisk = "disk.latency = '5ms'";

Cluster led_by_a(const std::string& optimization, const std::string& settings = "") {
  Cluster cluster(settings, optimization);
  cluster.act({"fire A election"}, 200);
  REQUIRE(cluster.shows("role A leader"));
  return cluster;
}

TEST_CASE("raft textbook: every variant has the same optimizations") {
  for (const char* id : {"raft", "raft-prevote", "raft-checkquorum", "raft-both"}) {
    const TextbookInfo* textbook = find_protocol(id)->info().textbook;
    REQUIRE(textbook != nullptr);
    CHECK(textbook == find_protocol("raft")->info().textbook);
    CHECK(textbook->optimizations.size() == 13);
  }
}

TEST_CASE("raft textbook: no_op") {
  const std::string logs = "cluster.logs = ['A: 1', 'B: 1', 'C: 1']";
  CHECK(led_by_a("no_op", logs).shows("log A 12|"));

  Cluster cluster = led_by_a("", logs);
  cluster.act({}, 5000);
  CHECK(cluster.shows("log A,B,C |1"));
  cluster.act({"propose A get x"}, 100);
  CHECK(cluster.shows("log A 12|"));
  CHECK(cluster.shows("operation op#1 ok"));
}

TEST_CASE("raft textbook: a membership change gets the entry that it waits for") {
  Cluster cluster = led_by_a("", "cluster.servers = 4");
  cluster.act({"reconfigure A,B,C"}, 200);
  CHECK(cluster.shows("log A 11|"));
  CHECK(cluster.shows("members are A,B,C"));
}

TEST_CASE("raft textbook: rejection_hint") {
  const std::string logs = "cluster.logs = ['A: 1 1 1 1', 'B: 1', 'C: 1 1 1 1']";
  Cluster plain(logs), hinted(logs, "rejection_hint");
  for (Cluster* cluster : {&plain, &hinted}) cluster->act({"fire A election"});
  CHECK(hinted.step_to("ack.back") == "5 → 2");
  CHECK(plain.step_to("ack.back") == "5 → 4");
  CHECK(plain.seen().event.title == "B refused, so A lowers nextIndex[B] from 5 to 4 and tries again.");
  CHECK(plain.step_to("ack.back") == "4 → 3");
  CHECK(plain.step_to("ack.back") == "3 → 2");
}

TEST_CASE("raft textbook: pipelining") {
  Cluster plain = led_by_a(""), pipelined = led_by_a("pipelining");
  for (Cluster* cluster : {&plain, &pipelined}) cluster->act({"propose A x=1", "propose A x=2"});
  CHECK(pipelined.shows("nextIndex B 3"));
  CHECK(pipelined.messages(kA, kB) ==
        Texts{"AppendEntries: term 1, entry 1", "AppendEntries: term 1, entry 2"});
  CHECK(plain.shows("nextIndex B 1"));
  CHECK(plain.messages(kA, kB) ==
        Texts{"AppendEntries: term 1, entry 1", "AppendEntries: term 1, entries 1–2"});
  plain.act({"lose AppendEntries A>B", "lose AppendEntries A>B"}, 100);
  CHECK(plain.shows("nextIndex B 1"));
  plain.act({"fire A heartbeat"}, 100);
  CHECK(plain.shows("nextIndex B 3"));
}

TEST_CASE("raft textbook: heartbeat_message") {
  Cluster separate = led_by_a("heartbeat_message");
  separate.act({"fire A heartbeat"});
  CHECK(separate.messages(kA, kB) == Texts{"Heartbeat: term 1"});

  Cluster cluster = led_by_a("");
  cluster.act({"fire A heartbeat"});
  CHECK(cluster.messages(kA, kB) == Texts{"AppendEntries: term 1, no entries"});
  // The requests and their replies are drawn as heartbeats, and Step skips them.
  for (int event = 0; event < 4; ++event) {
    for (const MessageView& message : cluster.seen().messages)
      CHECK(message.family == MessageFamily::heartbeat);
    REQUIRE(cluster.run().step(StepUnit::event));
    CHECK(cluster.seen().event.heartbeat);
  }
  // An empty AppendEntries that brings a new commit index is no mere heartbeat.
  cluster.act({"propose A x=1"}, 100);
  cluster.act({"fire A heartbeat"});
  CHECK(cluster.seen().messages.at(0).family != MessageFamily::heartbeat);
}

TEST_CASE("raft textbook: commit_notice") {
  Cluster plain = led_by_a(""), eager = led_by_a("commit_notice");
  for (Cluster* cluster : {&plain, &eager}) cluster->act({"propose A x=1"}, 100);
  CHECK(eager.shows("log A,B,C 1|"));
  CHECK(plain.shows("log B,C |1"));
  plain.act({"fire A heartbeat"}, 100);
  CHECK(plain.shows("log A,B,C 1|"));
}

TEST_CASE("raft textbook: stored_commit_index, without which a restarted follower applies its log again") {
  for (const bool stored : {false, true}) {
    CAPTURE(stored);
    Cluster cluster = led_by_a(stored ? "stored_commit_index" : "");
    cluster.act({"propose A x=1", "propose A y=2"}, 100);
    cluster.act({"fire A heartbeat"}, 100);
    for (const char* id : {field_id::kDecidedIndex, field_id::kAppliedIndex})
      CHECK(find_field(cluster.seen().servers[1], id)->durable == stored);

    cluster.act({"crash B"});
    CHECK((find_field(cluster.seen().servers[1].discarded, field_id::kDecidedIndex) == nullptr) == stored);
    cluster.act({"restart B"});
    const Observation restarted = cluster.seen();
    for (const char* id : {field_id::kDecidedIndex, field_id::kAppliedIndex})
      CHECK(find_field(restarted.servers[1], id)->value.number == (stored ? 2 : 0));
    CHECK(restarted.stores[1].rows.size() == (stored ? 2 : 0));
    CHECK((restarted.event.reasons.find("both start at 0") == std::string::npos) == stored);

    cluster.act({"fire A heartbeat", "deliver AppendEntries A>B"});
    CHECK((cluster.executed("apply.next", Listing::textbook) == nullptr) == stored);
    CHECK(cluster.seen().event.title ==
          (stored ? "B hears A's heartbeat and restarts its election timer."
                  : "B learns that entries 1–2 are committed. It applies its log from index 1."));
    CHECK(cluster.seen().stores[1].rows.size() == 2);
    CHECK_FALSE(cluster.run().violated());
  }
}

TEST_CASE("raft textbook: a restart resumes from the snapshot") {
  Cluster cluster = led_by_a("");
  cluster.act({"propose A x=1"}, 100);
  cluster.act({"snapshot A", "propose A y=2"}, 100);
  REQUIRE(cluster.shows("committed y=2 at A"));
  cluster.act({"crash A", "restart A"});
  const Observation seen = cluster.seen();
  CHECK(seen.servers[0].decided_index == 1);
  CHECK(seen.stores[0].applied == 1);
  CHECK(seen.stores[0].rows.size() == 1);
}

TEST_CASE("raft textbook: a running server's commit index may still never fall") {
  Cluster cluster("", "", {"R13.commit"});
  cluster.act({"fire A election"}, 200);
  cluster.act({"cut A-C", "propose A x=1"}, 100);
  cluster.act({"snapshot A", "heal all", "fire A heartbeat", "delay InstallSnapshot A>C by 1s",
               "fire A heartbeat", "deliver InstallSnapshot A>C", "propose A x=2"},
              100);
  cluster.act({"fire A heartbeat", "deliver AppendEntries A>C"});
  REQUIRE(cluster.shows("committed x=2 at C"));
  cluster.act({"deliver InstallSnapshot A>C"});
  CHECK(cluster.shows("violation decided-grow"));
}

TEST_CASE("raft textbook: cumulative_ack") {
  for (const bool cumulative : {false, true}) {
    Cluster cluster = led_by_a(cumulative ? "cumulative_ack" : "");
    // The newer request overtakes the older one.
    cluster.act({"propose A x=1", "propose A x=2", "deliver AppendEntries A>B", "deliver AppendEntries A>B"});
    CHECK(cluster.messages(kB, kA).back() ==
          concat("AppendEntries reply: term 1, up to index ", cumulative ? 2 : 1));
  }
}

TEST_CASE("raft textbook: parallel_write") {
  Cluster plain = led_by_a("", kSlowDisk), parallel = led_by_a("parallel_write", kSlowDisk);
  for (Cluster* cluster : {&plain, &parallel}) cluster->act({"disk A full", "propose A x=1"}, 30'000);
  CHECK(parallel.shows("committed x=1 at A"));
  CHECK(parallel.shows("role A leader"));
  // A leader that waits for its disk falls silent, and is replaced.
  CHECK(plain.shows("lacks B,C x=1"));
  CHECK((plain.shows("role B leader") || plain.shows("role C leader")));
}

TEST_CASE("raft textbook: refused_message") {
  for (const bool refused : {false, true}) {
    Cluster cluster = led_by_a(refused ? "refused_message" : "");
    cluster.act({"fire B election", "lose RequestVote B>A", "fire A heartbeat", "deliver AppendEntries A>B"});
    const std::string type = refused ? "Refused" : "AppendEntries reply";
    CHECK(cluster.messages(kB, kA) == Texts{type + ": term 2, refused"});
    cluster.act({concat("deliver ", type, " B>A")});
    CHECK(cluster.shows("role A follower"));
  }
}

TEST_CASE("raft textbook: early_concession") {
  const std::string logs = "cluster.logs = ['B: 1', 'C: 1']";
  Cluster plain(logs), conceding(logs, "early_concession");
  for (Cluster* cluster : {&plain, &conceding}) cluster->act({"fire A election"}, 100);
  CHECK(conceding.shows("role A follower"));
  CHECK(plain.shows("role A candidate"));
  const EventView refusal = plain.seen().event;
  CHECK(refusal.title == "C refused, and A can no longer get a majority.");
  CHECK(refusal.reasons.ends_with("C's last term is 1, but A's is only 0."));
}

TEST_CASE("raft textbook: known_leader_refusal") {
  for (const bool refuses : {false, true}) {
    Cluster cluster("cluster.servers = 5", refuses ? "known_leader_refusal" : "");
    cluster.act({"fire A election", "fire B election", "deliver RequestVote A>C", "deliver RequestVote A>D",
                 "deliver RequestVote reply C>A", "deliver RequestVote reply D>A",
                 "deliver AppendEntries A>E", "deliver RequestVote B>E"});
    CHECK(cluster.shows("refused E to B") == refuses);
  }
}

TEST_CASE("raft textbook: step_down_restart") {
  for (const bool restarts : {false, true}) {
    Cluster cluster("cluster.logs = ['A: 1']", restarts ? "step_down_restart" : "");
    cluster.act({"isolate A"});
    REQUIRE(cluster.run().perform(test::action("fire A election"), 5'000'000).has_value());
    REQUIRE(cluster.run().perform(test::action("heal all"), 9'000'000).has_value());
    cluster.act({"fire B election", "fire B election", "deliver RequestVote B>A"});
    REQUIRE(cluster.shows("role A follower"));
    REQUIRE(cluster.shows("refused A to B"));
    const TimerView timer = cluster.seen().servers[0].timers.at(0);
    CHECK((timer.period_us - timer.remaining_us < 10'000) == restarts);
  }
}

TEST_CASE("raft textbook: adaptive_timeouts") {
  for (const bool adapts : {false, true}) {
    const auto run = test::start(test::load(
        concat("title = 'Slow'\nprotocols = ['raft']\nduration = '20s'\ncluster.election_timeout = '100ms'\n",
               "network.latency = '150ms'\noptions.textbook = true\noptimizations.adaptive_timeouts = ",
               adapts ? "true" : "false")));
    run->step(Stop(StepUnit::line, "lead.become"));
    const std::vector<World::Host>& hosts = run->world().hosts();
    CHECK(std::any_of(hosts.begin(), hosts.end(),
                      [](const World::Host& host) { return static_cast<bool>(host.facts.leads); }) == adapts);
  }
}

TEST_CASE("raft textbook: Figure 7's logs are repaired one entry at a time") {
  Cluster cluster(R"(cluster.servers = 7
cluster.logs = ["A: 1 1 1 4 4 5 5 6 6 6", "B: 1 1 1 4 4 5 5 6 6", "C: 1 1 1 4", "D: 1 1 1 4 4 5 5 6 6 6 6",
  "E: 1 1 1 4 4 5 5 6 6 6 7 7", "F: 1 1 1 4 4 4 4", "G: 1 1 1 2 2 2 3 3 3 3 3"])");
  cluster.act({"fire A election"}, 1000);
  std::vector<int> refusals(8);
  for (const ArrowRecord& arrow : cluster.run().timeline().arrows)
    if (type_of(arrow) == "AppendEntries reply" && arrow.traits.reply == ReplyKind::negative)
      ++refusals[arrow.from];
  CHECK(refusals == std::vector<int>{0, 0, 1, 6, 0, 0, 5, 7});
  // Entries after the end of the leader's log conflict with nothing, so they stay until it appends one.
  for (const char* claim : {"log A,B,C,F,G |1114455666", "log D |11144556666", "log E |111445566677"})
    CHECK_MESSAGE(cluster.shows(claim), claim);
  cluster.act({"propose A x=1"}, 100);
  cluster.act({"fire A heartbeat"}, 100);
  CHECK(cluster.shows("log A,B,C,D,E,F,G 11144556668|"));
}

TEST_CASE("raft textbook: in Figure 8, an old entry on a majority is not committed and can be overwritten") {
  Cluster cluster(R"(cluster.servers = 5
cluster.logs = ["A: 1 2", "B: 1 2", "C: 1", "D: 1", "E: 1 3"])");
  cluster.act({"partition A,B,C|D|E", "fire A election"}, 200);
  CHECK(cluster.shows("log A,B,C |12"));
  CHECK(cluster.shows("matchIndex B,C 2"));
  SUBCASE("(d)") {
    cluster.act({"crash A", "heal all", "fire E election", "fire E election"}, 200);
    CHECK(cluster.shows("log B,C,D,E |13"));
  }
  SUBCASE("(e)") {
    cluster.act({"propose A x=1"}, 100);
    CHECK(cluster.shows("log A 124|"));
    cluster.act({"crash A", "heal all", "fire E election", "fire E election"}, 200);
    CHECK(cluster.shows("role E candidate"));
  }
  CHECK_FALSE(cluster.run().violated());
}

TEST_CASE("raft textbook: a split vote is called one, and a pending election is not") {
  Cluster cluster("cluster.servers = 4");
  cluster.act(
      {"fire A election", "fire B election", "deliver RequestVote A>B", "deliver RequestVote reply B>A"});
  CHECK(cluster.seen().event.reasons.ends_with("B has voted for itself in this term."));
  cluster.act({"deliver RequestVote A>C", "deliver RequestVote B>D"}, 100);
  cluster.act({"fire A election"});
  CHECK(cluster.seen().event.reasons.starts_with("Term 1 ended in a split vote: A and B share the votes"));
}

TEST_CASE("raft textbook: an executed line shows a candidate step down in an equal term") {
  for (const std::string message : {"AppendEntries", "Heartbeat", "InstallSnapshot"}) {
    CAPTURE(message);
    Cluster cluster("", message == "Heartbeat" ? "heartbeat_message" : "");
    cluster.act({"isolate C", "fire C election", "fire A election"}, 100);
    cluster.act({"propose A x=1"}, 100);
    if (message == "InstallSnapshot") cluster.act({"snapshot A"});
    cluster.act({"heal all", "fire A heartbeat", concat("deliver ", message, " A>C")});
    const char* id = message == "Heartbeat"       ? "heartbeat.yield"
                     : message == "AppendEntries" ? "append.yield"
                                                  : "install.yield";
    const ExecutedLine* line = cluster.executed(id);
    REQUIRE(line != nullptr);
    CHECK(line->condition == true);
    CHECK(cluster.seen().event.reasons.find("which ends C's candidacy") != std::string::npos);
  }
}

TEST_CASE("raft textbook: a follower that lost its disk is repaired") {
  Cluster cluster = led_by_a("");
  cluster.act({"propose A x=1", "propose A x=2"}, 100);
  cluster.act({"wipe C", "restart C", "fire A heartbeat"}, 200);
  CHECK(cluster.shows("log C 11|"));
  CHECK(cluster.messages(kA, kC).empty());
}

}  // namespace paxoscope::raft_textbook_test
