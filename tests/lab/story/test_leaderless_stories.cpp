// What the stories of Paxos and the register say about particular runs.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "analysis/story/story_player.h"
#include "analysis/subjects/describe_subject.h"
#include "engine/link/link.h"
#include "tests/lab/story/story_reader.h"

namespace paxoscope::leaderless_story_test {

using story_test::StoryReader;

StoryReader idle_cluster(const char* protocol, const char* cluster = "servers = 5") {
  const std::string toml = concat("title = \"t\"\nprotocols = [\"", protocol, "\"]\nduration = \"1s\"\n",
                                  "\n[cluster]\n", cluster, "\n[network]\nlatency = \"10ms\"\n");
  return StoryReader(required(Run::create(required(load_scenario(toml, "test")), {protocol, 1, {}})));
}

void act(StoryReader& reader, std::initializer_list<const char*> actions, int presses = 0) {
  for (const char* action : actions) REQUIRE_MESSAGE(reader.try_action(action), std::string(action));
  for (; presses > 0; --presses) reader.next();
}

/// Presses Next until rest, and checks that `parts` are told in this order. Returns the number of steps.
size_t check_reads(StoryReader& reader, std::initializer_list<const char*> parts) {
  const std::vector<std::string> lines = reader.read_to_rest();
  std::string all;
  for (const std::string& line : lines) all += line + "\n";
  size_t position = 0;
  for (const char* part : parts) {
    position = all.find(part, position);
    REQUIRE_MESSAGE(position != std::string::npos, std::string(part), " is missing in:\n", all);
  }
  return lines.size();
}

/// Returns the table's headings, and then each row.
std::vector<std::string> table_of(StoryReader& reader) {
  const Observation seen = reader.run().observe(StoryReader::kWindow);
  const PictureTable table =
      describe_subject({reader.story().run(), reader.story().catalogue(), seen, Subject::logs}).servers;
  std::vector<std::string> lines(1);
  for (const PictureTable::Column& column : table.columns) lines[0] += column.heading + "|";
  for (const PictureTable::Row& row : table.rows) {
    lines.emplace_back();
    for (const PictureLine& cell : row.cells) lines.back() += plain_text(cell) + "|";
  }
  return lines;
}

TEST_CASE("story of Paxos: a value is chosen before anybody knows it") {
  StoryReader reader = idle_cluster("paxos");
  act(reader, {"propose A x=1"});
  CHECK(check_reads(reader, {"have promised ballot 1·A.", "A proposes its own value, x=1, in ballot 1·A.",
                             "x=1 is chosen. A, B and C have accepted it", "No server knows that yet.",
                             "A tells its client that x=1 is chosen.",
                             "x=1 is chosen, and A, B, C, D and E know that."}) <= 6);
}

TEST_CASE("story of Paxos: a proposer adopts the value of one that has crashed, and its client is told") {
  StoryReader reader = idle_cluster("paxos");
  act(reader, {"propose A x=1"}, 2);
  act(reader, {"partition A,B|C,D,E"});
  check_reads(reader, {"A hears of too few acceptances of x=1", "only A and B, and needs 3",
                       "No value is chosen, although A and B have accepted x=1.", "x=1 waits at A."});
  act(reader, {"crash A", "heal all", "propose C y=2"});
  check_reads(reader,
              {"C must propose x=1 in ballot 2·C, instead of its own y=2.",
               "B had accepted x=1 in ballot 1·A", "C tells its client that y=2 has lost", "A is down."});
}

TEST_CASE("story of Paxos: roles and quorum sizes are those of the scenario") {
  StoryReader reader = idle_cluster("paxos", R"(servers = 6
proposers = ["A"]
acceptors = ["B", "C", "D", "E"]
learners = ["F"]
read_quorum = 4
write_quorum = 1)");
  act(reader, {"propose A x=1"});
  check_reads(reader, {"It has promises from B, C, D and E",
                       "B has accepted it in ballot 1·A, and a quorum is 1.", "A and F know that."});
  const std::vector<std::string> table = table_of(reader);
  CHECK(table[0] == "|Promised|Accepted in|Value|Learned||");
  CHECK(table[1] == "A||||x=1||");
  CHECK(table[2] == "B|1·A|1·A|x=1|||");
}

TEST_CASE("story of Paxos: an endless duel takes a few steps") {
  StoryReader reader(required(Run::create(required(load_scenario(builtin_text("paxos-duel"), "test")), {})));
  CHECK(check_reads(reader, {"B refuses to accept tea in ballot 1·A.", "A tries again with ballot 2·A.",
                             "A and C duel", "again and again", "No value is chosen"}) <= 18);
}

TEST_CASE("story of the register: a read finishes a write whose coordinator has crashed") {
  StoryReader reader = idle_cluster("register");
  act(reader, {"propose A x=1"}, 1);
  act(reader, {"partition A,B|C,D,E"});
  check_reads(reader,
              {"x=1 waits at A, without a quorum.", "The write is half finished: only A and B hold x=1"});
  CHECK(table_of(reader)[0] == "|Timestamp|Value of x||");
  CHECK(table_of(reader)[1] == "A|1·A|1|Stores|");
  CHECK(table_of(reader)[3] == "C|–|–||");
  act(reader, {"crash A", "heal all", "propose C get x"});
  check_reads(reader, {"C finds x=1 with timestamp 1·A, and writes it back.", "A, B and C hold x=1",
                       "C answers get x with 1. That is not stale", "No read was stale."});
}

TEST_CASE("story of the register: a server that is cut off waits, unless it reads locally") {
  for (const std::string protocol : {"register", "register-local"}) {
    StoryReader reader = idle_cluster(protocol.c_str());
    act(reader, {"isolate E", "propose A x=1"});
    check_reads(reader,
                {"A gives x=1 the timestamp 1·A.", "A acknowledges the write x=1.", "E does not have it."});
    act(reader, {"propose E get x"});
    if (protocol == "register")
      check_reads(reader, {"get x waits at E.", "E cannot exchange messages with a quorum of 3."});
    else
      check_reads(reader, {"E's answer to get x was stale."});
  }
}

TEST_CASE("story: a comparison is told only if both sides have a leader") {
  const Scenario scenario =
      required(load_scenario("title = \"t\"\nprotocols = [\"raft\", \"vr\", \"register\"]\nduration = "
                             "\"1s\"\n[cluster]\nservers = 3\n",
                             "test"));
  for (const std::string right : {"vr", "register"}) {
    const std::unique_ptr<Run> run = required(Run::create(scenario, {"raft", 1, {}}));
    REQUIRE(run->stand_beside({right}));
    CHECK((subjects_of(run.get()) != nullptr) == (right == "vr"));
  }
}

}  // namespace paxoscope::leaderless_story_test
