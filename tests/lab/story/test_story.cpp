// What the story says about particular runs.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/facts/simulated_facts.h"
#include "analysis/story/suggestions.h"
#include "analysis/story/told_story.h"
#include "analysis/subjects/describe_subject.h"
#include "engine/link/link.h"
#include "engine/run/run_inputs.h"
#include "tests/lab/story/story_reader.h"

namespace paxoscope::story_test {

using Lines = std::vector<std::string>;

/// Starts five settled servers, of which A leads and has decided x=1.
StoryReader settled_cluster(const char* protocol, const char* more = "") {
  const std::string toml = concat(R"(title = "t"
protocols = ["omnipaxos", "raft", "multipaxos", "vr"]
duration = "1200ms"
[cluster]
servers = 5
first_leader = "A"
election_timeout = "400ms"
[network]
latency = "10ms"
[options]
resubmit = false
textbook = true
[[step]]
at = "500ms"
do = "propose A x=1"
)",
                                  more);
  std::unique_ptr<Run> run = required(Run::create(required(load_scenario(toml, "test")), {protocol, 1, {}}));
  run->run_until(1'003'000);
  return StoryReader(std::move(run));
}

Lines act_and_read(StoryReader& reader, std::initializer_list<const char*> actions) {
  for (const char* action : actions) REQUIRE_MESSAGE(reader.try_action(action), std::string(action));
  return reader.read_to_rest();
}

/// Checks that each of `parts` is in a line, and none in an earlier line than the part before it.
void check_tells(const Lines& lines, std::initializer_list<const char*> parts) {
  std::string all;
  for (const std::string& line : lines) all += line + "\n";
  size_t position = 0;
  for (const char* part : parts) {
    position = all.find(part, position);
    REQUIRE_MESSAGE(position != std::string::npos, std::string(part), " is missing in:\n", all);
    position = all.rfind('\n', position) + 1;
  }
}

Lines lines_of(const ToldStory& story) {
  Lines lines;
  for (const ToldStory::Step& step : story.steps) lines.push_back(concat(step.headline, " ", step.reason));
  return lines;
}

/// Tells the story of three servers, of which A leads at first. Each step is a time and an action.
Lines scripted_story(const char* protocol, uint64_t seed,
                     std::initializer_list<std::pair<int, const char*>> steps) {
  std::string toml = concat("title = \"t\"\nprotocols = [\"", protocol,
                            "\"]\nduration = \"5s\"\n[cluster]\nservers = 3\nfirst_leader = \"A\"\n");
  for (const auto& [time_ms, action] : steps)
    toml += concat("[[step]]\nat = \"", time_ms, "ms\"\ndo = \"", action, "\"\n");
  return StoryReader(required(Run::create(required(load_scenario(toml, "test")), {protocol, seed, {}})))
      .read_to_rest();
}

TEST_CASE("story: a request that the new leader appends again has not survived") {
  const char* again = "log with which B took over lacked x=1, but B has appended it again at index 1.";
  check_tells(
      scripted_story("vr", 26,
                     {{400, "crash A"}, {405, "restart A"}, {555, "cut A>C,A>B"}, {560, "propose B x=1"}}),
      {"A's links to B and C are cut in that direction.", again,
       concat("x=1 is deleted at A. The ", again).c_str()});
}

TEST_CASE("story: rest does not say that nothing more happens while a message is being resent") {
  StoryReader stuck = settled_cluster("multipaxos");
  check_tells({act_and_read(stuck, {"crash C", "crash D", "crash E", "propose A z=3"}).back()},
              {"Nothing new happens until you act."});
}

TEST_CASE("story: a request that a Multi-Paxos leader proposes again has neither survived nor gone") {
  check_tells(scripted_story("multipaxos", 1, {{400, "cut A>B,A>C"}, {430, "propose C y=2"}}),
              {"took over lacked y=2, but C has appended it again at index 1."});
  for (const std::string& line : scripted_story(
           "multipaxos", 1, {{400, "cut A>B,A>C"}, {401, "propose B x=1"}, {430, "propose C y=2"}}))
    CHECK_MESSAGE(line.find("lacks y=2") == std::string::npos, line);
}

TEST_CASE("story: an action on several links is about the server that they share") {
  for (const auto& [action, servers] :
       {std::pair{"cut B>A,C>A,D>A", server_bit(1)}, std::pair{"cut A-C,B-D", ServerSet{0}}}) {
    StoryReader reader = settled_cluster("raft");
    REQUIRE(reader.try_action(action));
    CHECK(reader.current()->find(Stage::action)->servers == servers);
  }
}

TEST_CASE("story: one-way links are counted as such") {
  check_tells(scripted_story("raft", 1, {{400, "cut B>A,C>A"}}), {"2 one-way links are cut."});
  check_tells(scripted_story("raft", 1, {{400, "cut A-B,C>A"}}), {"1 link and 1 one-way link are cut."});
}

TEST_CASE("story: a step explains what would otherwise seem to contradict it") {
  check_tells(scripted_story("vr", 1, {{400, "pause C"}, {900, "resume C"}}), {"C has only just resumed"});
  check_tells(scripted_story("raft", 1, {{400, "cut A>C,B>C"}}), {"of A and B have not reached it."});
  check_tells(
      scripted_story("multipaxos", 1, {{400, "crash B"}, {450, "fire C election"}, {1500, "restart B"}}),
      {"B follows without a new promise, so its promise is still 1·A."});
}

TEST_CASE("story: a stuck entry's holders that do not count are named") {
  StoryReader reader = settled_cluster("raft");
  check_tells(act_and_read(reader, {"partition A,B,C|D,E", "reconfigure B,C,D,E"}),
              {"only A, B and C have it. A majority is 3. A is not a voter in the leader's configuration."});
}

TEST_CASE("story: rest names the servers that an abandoned change has left outside") {
  StoryReader reader = settled_cluster("raft");
  act_and_read(reader, {"isolate A", "spare F", "spare G", "reconfigure A,B,C,D,E,F,G"});
  check_tells({act_and_read(reader, {"heal all"}).back()}, {"F and G are not in "});
}

TEST_CASE("story: a step borrows no cause that it does not have") {
  const auto check_omits = [](const Lines& lines, const char* words) {
    for (const std::string& line : lines) CHECK_MESSAGE(line.find(words) == std::string::npos, line);
  };
  check_omits(scripted_story("raft", 1, {{400, "pause B"}, {401, "resume B"}, {402, "fire B election"}}),
              "just resumed");
  check_omits(scripted_story("raft", 1, {{1, "propose A x=1"}}), "leader change");
  check_omits(scripted_story("vr", 1, {{400, "cut A>C,B>C"}}), "C gives up taking over. It was in");
  StoryReader reader = settled_cluster("raft");
  act_and_read(reader, {"partition A,B|C,D,E", "propose A p=1"});
  check_omits(act_and_read(reader, {"wipe B"}), "not on its disk");
}

TEST_CASE("story: a server that outbids the ballot that it has promised is said to") {
  check_tells(
      scripted_story("omnipaxos", 3, {{400, "pause A"}}),
      {"C had promised ballot 2·B, but its own is higher.", "C takes over, and finds no entry to adopt."});
}

TEST_CASE("story: crashing the leader leads to rest in a few steps, beyond the scenario's end") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    const Lines lines = act_and_read(reader, {"crash A"});
    CHECK(lines.size() <= 8);
    CHECK(reader.run().now_us() > 1'200'000);
    check_tells({lines.back()}, {"happens until you act.", "follow it", "A is down."});
  }
}

TEST_CASE("story: a write in a minority gets stuck, and has an ending once the network heals") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    check_tells(act_and_read(reader, {"partition A,B|C,D,E", "propose B z=3"}),
                {"only A and B have it. A majority is 3. A's links to C, D and E are cut.", "log lacks z=3",
                 "z=3 waits in the logs of A and B"});
    act_and_read(reader, {"propose C w=4"});
    check_tells(act_and_read(reader, {"heal all"}), {"z=3 is overwritten", "and A, B"});
  }
}

TEST_CASE("story: without a majority, the last step says who runs and what a majority is") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    check_tells({act_and_read(reader, {"crash B", "crash C", "crash D"}).back()},
                {"Only A and E are running, and a majority is 3."});
    check_tells(act_and_read(reader, {"restart B"}), {"happens until you act."});
  }
}

TEST_CASE("story: a restarted server catches up") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    act_and_read(reader, {"crash E", "propose A y=2"});
    check_tells(act_and_read(reader, {"restart E"}), {"E has caught up with A.", "B, C, D and E follow it"});
  }
}

TEST_CASE("story: a stop-sign in a minority is cancelled, and no configuration is blamed for the takeover") {
  StoryReader reader = settled_cluster("omnipaxos");
  const Lines lines = act_and_read(reader, {"partition A,B|C,D,E", "spare F", "reconfigure A,B,D,E,F"});
  check_tells(lines, {"The stop-sign cannot be chosen for now", "E takes over",
                      "The stop-sign waits in the logs of A and B"});
  for (const StoryStep& step : reader.story().steps()) {
    if (step.find(Stage::leader_established) == nullptr) continue;
    reader.run().seek(step.event);
    const ToldStep told =
        tell_step(reader.story(), step, {reader.run().observe({}), {}, Subject::reconfiguration});
    CHECK(told.reason.find("configuration") == std::string::npos);
  }
  reader.read_to_rest();
  act_and_read(reader, {"propose C w=4"});
  check_tells(act_and_read(reader, {"heal all"}), {"A cancels its future for the stop-sign."});
}

TEST_CASE("story: servers that join together are told together") {
  StoryReader reader = settled_cluster("omnipaxos");
  check_tells(act_and_read(reader, {"spare F", "spare G", "reconfigure A,B,C,D,E,F,G"}),
              {"F and G fetch the log", "F and G have the whole log"});
}

TEST_CASE("story: a membership change that a new leader lacks is told again when it is retried") {
  StoryReader reader = settled_cluster("raft");
  REQUIRE(reader.try_action("isolate A"));
  check_tells(act_and_read(reader, {"spare F", "reconfigure A,B,C,D,F", "crash A"}), {"wins term 2"});
  act_and_read(reader, {"propose C w=4"});
  REQUIRE(reader.try_action("reconfigure B,C,D,E,F"));
  CHECK(reader.tell(reader.run().observe({})).headline == "F becomes a learner.");
}

TEST_CASE("story: in the quorum-loss scenario, A hears from C that C has lost its quorum") {
  const std::unique_ptr<Run> run = required(start_run(builtin_text("quorum-loss"), {}));
  check_tells(lines_of(required(tell_story(*run, run->end_us()))),
              {"A hears from C that C has lost its quorum.", "A takes over", "A is the leader"});
}

TEST_CASE("story: elections that never end are told once, and the last step says that they repeat") {
  StoryReader reader = settled_cluster("raft");
  const Lines lines = act_and_read(reader, {"isolate E"});
  CHECK(lines.size() <= 3);
  check_tells(lines, {"E becomes a candidate", "E's links to A, B, C and D are cut.", "again and again",
                      "E keeps starting elections that fail."});
}

TEST_CASE("story: a script's remark comes with its action") {
  StoryReader reader = settled_cluster(
      "raft",
      "[[step]]\nat = \"1100ms\"\ndo = \"crash E\"\nsay = \"One is gone\"\ntext = \"Four are left.\"\n");
  reader.next();
  const ToldStep told = reader.tell(reader.run().observe({}));
  CHECK(told.headline == "Server E crashes.");
  CHECK(told.remark == "One is gone. Four are left.");
}

TEST_CASE("story: a proposal that cannot be forwarded says so, and so does its ending") {
  StoryReader reader = settled_cluster("vr");
  REQUIRE(reader.try_action("crash A"));
  REQUIRE(reader.try_action("propose E z=3"));
  CHECK(reader.tell(reader.run().observe({})).reason.ends_with("But A is down."));
  check_tells(reader.read_to_rest(), {"E had received the request before the primary change."});
  StoryReader isolated = settled_cluster("raft");
  act_and_read(isolated, {"isolate C"});
  check_tells(act_and_read(isolated, {"propose C z=3"}), {"what became of z=3. It has stopped waiting"});
}

TEST_CASE("story: an entry that its proposer sends again to the new leader is appended again") {
  StoryReader reader = settled_cluster("multipaxos");
  act_and_read(reader, {"partition A,B|C,D,E", "propose A z=3"});
  check_tells(act_and_read(reader, {"heal all"}), {"A had received the request before", "have accepted z=3"});
}

TEST_CASE("story: a write at an old leader has not waited for the new one") {
  StoryReader reader = settled_cluster("omnipaxos");
  check_tells(act_and_read(reader, {"cut A-B"}),
              {"no message has told it of ballot 2·B. A heartbeat reply has only"});
  REQUIRE(reader.try_action("propose A z=3"));
  CHECK(reader.tell(reader.run().observe({})).reason.find("waited") == std::string::npos);
}

TEST_CASE("story: odd clusters come to rest, and say why") {
  const auto last_step = [](const char* protocol, const char* cluster, const char* actions) {
    const std::string toml = concat("title = \"t\"\nprotocols = [\"", protocol,
                                    "\"]\nduration = \"6s\"\n[cluster]\nservers = 3\nfirst_leader = \"A\"\n",
                                    cluster, "\n[[step]]\nat = \"400ms\"\ndo = [", actions, "]\n");
    const std::unique_ptr<Run> run = required(start_run(toml, {}));
    const ToldStory::Step last = required(tell_story(*run, run->end_us())).steps.back();
    CHECK_MESSAGE(last.is_at_rest, toml);
    return last.reason;
  };
  CHECK(last_step("raft", R"(members = ["A"])", R"("wipe A")")
            .starts_with("No server knows who the members are."));
  CHECK(last_step("omnipaxos", R"(members = ["A", "B"])", R"("crash A", "crash B")")
            .starts_with("No member is running."));
  CHECK(last_step("omnipaxos-calm", "", R"("flap C-A 150ms")").find("A link keeps failing") !=
        std::string::npos);
  StoryReader reader = settled_cluster("raft");
  act_and_read(reader, {"crash A"});
  act_and_read(reader, {"byzantine A", "twin A"});
}

/// Returns the story of three servers of which A leads first. Each of `steps` is a time and a list of
/// actions.
Lines scripted_story(const char* protocol, std::initializer_list<std::pair<const char*, const char*>> steps,
                     const char* more = "") {
  std::string toml = concat("title = \"t\"\nprotocols = [\"", protocol,
                            "\"]\nduration = \"8s\"\n[cluster]\nservers = 3\nfirst_leader = \"A\"\n", more);
  for (const auto& [time, actions] : steps)
    toml += concat("\n[[step]]\nat = \"", time, "\"\ndo = [", actions, "]\n");
  const std::unique_ptr<Run> run = required(start_run(toml, {}));
  return lines_of(required(tell_story(*run, run->end_us())));
}

void check_never_tells(const Lines& lines, const char* part) {
  for (const std::string& line : lines) CHECK_MESSAGE(line.find(part) == std::string::npos, line);
}

TEST_CASE("story: a server has missed only the entries that its log lacked") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    act_and_read(reader, {"crash E"});
    check_never_tells(act_and_read(reader, {"restart E"}), "had missed");
    act_and_read(reader, {"crash E", "propose A y=2", "propose A z=3"});
    check_tells(act_and_read(reader, {"restart E"}), {"E had missed 2 "});
  }
}

TEST_CASE("story: a server that catches up by a snapshot is said to") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    act_and_read(reader, {"crash E", "propose A y=2"});
    act_and_read(reader, {"snapshot A"});
    check_tells(act_and_read(reader, {"restart E"}), {"has installed a snapshot from A"});
  }
}

TEST_CASE("story: a repair says who has sent what, and after how many refusals") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    act_and_read(reader, {"crash E", "propose A y=2", "propose A z=3"});
    check_tells(act_and_read(reader, {"restart E"}), {"A has sent E 2 entries, from index 2."});
  }
  StoryReader growing = settled_cluster("raft");
  check_tells(act_and_read(growing, {"spare F", "reconfigure A,B,C,D,E,F"}),
              {"F is a new server. F has refused ", "A has sent F 2 entries, from index 1."});
  StoryReader lagging = settled_cluster("raft");
  act_and_read(lagging, {"crash D", "crash E", "crash C", "restart C"});
  act_and_read(lagging, {"propose A y=2"});
  check_tells(act_and_read(lagging, {"crash A", "restart E"}),
              {" wins term ", "E has refused ", " has sent E 1 entry, for index 2."});
}

TEST_CASE("story: a new server reaches both sides of a partition, and brings the far side the news") {
  StoryReader reader = settled_cluster("omnipaxos");
  act_and_read(reader, {"partition A,B,C|D,E"});
  for (const char* action : {"spare F", "reconfigure A,B,C,D,F"}) REQUIRE(reader.try_action(action));
  check_tells({reader.tell(reader.run().observe({})).reason}, {"the partition does not cut its links"});
  check_tells(reader.read_to_rest(),
              {"D has heard of the membership change. The news has reached D through F.",
               "D and E have heard of the membership change."});
  StoryReader bridged = settled_cluster("omnipaxos");
  for (const char* action : {"cut A-B", "spare F"}) REQUIRE(bridged.try_action(action));
  CHECK(bridged.current()->find(Stage::partition_bridged) == nullptr);
}

TEST_CASE("story: a follower that keeps an entry which its leader lacks has not caught up") {
  StoryReader reader = settled_cluster("raft");
  act_and_read(reader, {"partition A,B|C,D,E", "propose B z=3"});
  const Lines lines = act_and_read(reader, {"heal all"});
  check_tells(lines, {"z=3 at index 2, and", "A follower keeps such an entry until"});
  check_never_tells(lines, "caught up");
}

TEST_CASE("story: a membership change that the new leader lacks is not announced again") {
  StoryReader reader = settled_cluster("raft");
  act_and_read(reader, {"isolate A", "spare F", "reconfigure A,B,C,D,E,F"});
  check_never_tells(act_and_read(reader, {"heal all"}), "becomes a learner");
  const Observation seen = reader.run().observe({});
  const SubjectPicture picture = describe_subject(
      {reader.story().run(), reader.story().catalogue(), seen, Subject::reconfiguration, nullptr});
  for (const PictureTable::Row& row : picture.summary.rows)
    CHECK(plain_text(row.cells.front()) != "Learners");
}

TEST_CASE("story: only a server that a change removes can be shut down") {
  StoryReader reader = settled_cluster("raft");
  check_never_tells(act_and_read(reader, {"spare F", "reconfigure A,B,C,D,E,F"}), "shut down");
  check_tells(act_and_read(reader, {"reconfigure A,B,C,D,F"}),
              {"E is no longer a member, and can be shut down."});
}

TEST_CASE("story: reads and compare-and-sets are told with their results") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    StoryReader reader = settled_cluster(protocol);
    check_tells(act_and_read(reader, {"propose B get x"}), {"B answers get x with 1."});
    check_tells(act_and_read(reader, {"propose A get y"}), {"A answers get y: y has no value."});
    check_tells(act_and_read(reader, {"propose B cas x 7 8"}), {"it has failed, because x was not 7."});
    check_tells(act_and_read(reader, {"propose B cas x 1 8"}), {"B answers cas x 1 8: it has succeeded."});
  }
}

TEST_CASE("story: a cancelled read has its own reason, and not a heartbeat's") {
  const Lines lines = scripted_story("raft", {{"500ms", R"("isolate A", "propose A get x")"}});
  check_tells(lines, {"A cancels get x. A reports that no leader could confirm the read in time."});
}

TEST_CASE("story: a client's retry and its answer come before rest") {
  const char* client =
      "[[client]]\nserver = \"A\"\nstart = \"500ms\"\nmix = \"append\"\noperations = 1\ntimeout = "
      "\"900ms\"\ntries = 0";
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    check_tells(scripted_story(protocol, {{"501ms", R"("crash A")"}}, client),
                {"Client k1 times out, and resends", "B answers client k1's", "happens until you act"});
  }
}

TEST_CASE("story: a fault says what keeps the leader from deciding") {
  check_tells(scripted_story("raft", {{"500ms", R"("cut B>A,C>A")"}}),
              {"Its messages still reach B and C, but the replies are lost."});
  check_tells(scripted_story("raft", {{"500ms", R"("disk A full", "crash B")"}}, "[disk]\nlatency = \"3ms\""),
              {"still reaches C, and a majority is 2. But A has a full disk."});
}

TEST_CASE("story: restarts make servers forget, but undo no commit") {
  const auto restart_all = [](const char* protocol) {
    return scripted_story(protocol,
                          {{"400ms", R"("propose A x=1")"},
                           {"800ms", R"("crash A", "crash B", "crash C")"},
                           {"1s", R"("restart A", "restart B", "restart C")"}},
                          "[options]\ntextbook = true");
  };
  check_tells({restart_all("raft").back()}, {"x=1 was committed earlier"});
  check_tells({restart_all("vr-diskless").back()}, {"A, B and C have lost their state"});
}

TEST_CASE("story: a deposed leader's refusal has its reason") {
  check_tells(scripted_story("raft", {{"400ms", R"("isolate C", "propose A x=1")"},
                                      {"450ms", R"("heal A-C", "fire C election")"}}),
              {"which is higher, from C. Now in term 2, A refuses its vote: C's log is less up-to-date."});
}

TEST_CASE("story: a leader that has led from the start has no first commit") {
  check_never_tells(scripted_story("vr", {}, "[[client]]\nserver = \"B\""), "first new commit");
}

TEST_CASE("story: a campaign is told before its promises, even if a rival's follows") {
  const std::unique_ptr<Run> run = required(start_run(R"(title = "t"
protocols = ["multipaxos"]
duration = "5s"
[cluster]
servers = 3
logs = ["A: 1 1", "B: 1 1", "C: 1 1"]
[[step]]
at = "0ms"
do = "crash A"
)",
                                                      {}));
  check_tells(lines_of(required(tell_story(*run, run->end_us()))), {"B starts phase 1", "have promised 2·B"});
}

TEST_CASE("story: a delayed message's arrival is told") {
  check_tells(scripted_story("raft", {{"505ms", R"("propose A x=1", "delay AppendEntries A>B by 60ms")"}}),
              {"is delayed", "A's late AppendEntries reaches B."});
}

TEST_CASE("story: nothing is called safe in a run that is not") {
  const std::unique_ptr<Run> run = required(Run::create(
      required(load_scenario(builtin_text("one-step-change"), "test")), {"raft", 1, {"R7.joint"}}));
  const Lines lines = lines_of(required(tell_story(*run, run->end_us())));
  check_tells(lines, {"is violated"});
  for (const std::string& line : lines) CHECK(line.find("That is safe") == std::string::npos);
}

TEST_CASE("story: rest says whether the cluster has recovered, and otherwise what would repair it") {
  check_tells(
      {scripted_story("raft", {{"500ms", R"("crash B", "crash C")"}, {"1700ms", R"("restart B")"}}).back()},
      {"Recovered after 1.20 s. Nothing more happens", "No leader could commit for 1.20 s."});
  check_tells({scripted_story("raft", {{"500ms", R"("crash B", "crash C")"}}).back()},
              {"Still stuck.", "To repair the cluster, restart "});
  check_never_tells(scripted_story("raft", {{"500ms", R"("crash B")"}}), "Recovered");
  StoryReader reader = settled_cluster("omnipaxos");
  check_tells({act_and_read(reader, {"crash A"}).back()}, {"Recovered after"});
  check_never_tells(act_and_read(reader, {"propose B y=2"}), "Recovered");
}

TEST_CASE("story: rest names a removed server that keeps running for leader, and suggests stopping it") {
  StoryReader reader = settled_cluster("raft");
  check_tells({act_and_read(reader, {"spare F", "reconfigure A,B,C,D,F"}).back()},
              {"E is no longer a member, but does not know that. It can be shut down."});
  const SimulatedFacts facts(reader.run().world());
  const Suggestion first =
      suggest_actions(phrases_of(reader.story().run()), facts, ClusterStanding(facts), "w=9").front();
  CHECK(first.title == "Stop the removed server E");
  check_tells({act_and_read(reader, {format_action(first.actions.front()).c_str()}).back()},
              {"Nothing more happens"});
}

TEST_CASE("story: an entry without a command is named by its index and its term") {
  const Lines lines = scripted_story("raft", {}, R"(logs = ["A: 1 3", "B: 1 3", "C: 1 2"])");
  check_tells(lines, {"Entry 2 (term 2) is overwritten at C.", "has entry 2 (term 3) instead."});
}

TEST_CASE("story: in a fuzzer's failure, the event at which the disabled rule cancels a future is a step") {
  const std::unique_ptr<Run> run = required(Run::create(required(load_scenario(R"(title = "t"
protocols = ["omnipaxos"]
duration = "676ms"
without = ["F5.sync"]
client = [
  {server = "D", start = "73397us", think = "483448us", timeout = "105894us", operations = 8, keys = 1},
  {server = "D", start = "37770us", think = "12843us", timeout = "446439us", stay = true, operations = 1, keys = 1},
]
step = [
  {at = "204ms", do = "isolate D"}, {at = "210ms", do = "latency B>C 231.756ms"},
  {at = "248ms", do = "latency B>C 7.476ms"}, {at = "293ms", do = "heal all"},
  {at = "312ms", do = "only D"}, {at = "463ms", do = "heal all"},
]
network = {latency = ["4859us", "7476us"], loss = "14.5%"}
disk = {latency = ["626us", "6965us"]}
[cluster]
servers = 4
election_timeout = "65041us"
resend = "305692us"
priorities = [1, 2, 2, 0]
delta_after = 1
read_quorum = 2
write_quorum = 3
)",
                                                                               "test")),
                                                        {}));
  check_tells(lines_of(required(tell_story(*run, run->end_us()))),
              {"B cancels its attempt to get x=7 decided", "Safe Cancellation is violated"});
}

TEST_CASE("story: a protocol without subjects has none, and says which have one") {
  const std::unique_ptr<Run> run =
      required(Run::create(required(load_scenario(builtin_text("lab"), "lab")), {"pbft", 1, {}}));
  const Result<ToldStory> told = tell_story(*run, run->end_us());
  REQUIRE_FALSE(told);
  CHECK(told.error().text.find("only OmniPaxos, Raft, Paxos, Multi-Paxos, VR and Register") !=
        std::string::npos);
}

}  // namespace paxoscope::story_test
