// Raft explains a refused vote by the values that decided it, and shows a candidate's step-down.
#include <doctest/doctest.h>

#include <string>

#include "tests/lab/fixture.h"

namespace paxoscope::raft_explanations_test {

std::unique_ptr<Run> start_with(const std::string& protocol, const std::string& cluster) {
  return test::start(test::load("title = \"Votes\"\nprotocols = [\"" + protocol +
                                "\"]\nduration = \"1s\"\n[cluster]\nelection_timeout = \"10s\"\n" + cluster));
}

/// Lets C campaign, and returns the names of the values by which the first refusal is explained.
std::string values_of_refusal(const std::string& protocol, const std::string& logs) {
  const auto run = start_with(protocol, "logs = [" + logs + "]\n");
  REQUIRE(run->perform(test::action("fire C election")).has_value());
  REQUIRE(run->step(*parse_stop("delivery")));
  const Observation seen = run->observe({});
  std::string names;
  for (const NoteView& note : seen.event.notes)
    if (note.rule == "R2")
      for (const Field& value : note.values) names += value.name + ";";
  return names;
}

TEST_CASE("why: a vote is refused by the last terms, and by the last indexes only if those are equal") {
  for (const char* protocol : {"raft", "raft-prevote"}) {
    CAPTURE(protocol);
    CHECK(values_of_refusal(protocol, R"("A: 1 1 3", "B: 1 1 3", "C: 1 1 2 2 2")") ==
          "candidate;candidate's last term;own last term;");
    CHECK(values_of_refusal(protocol, R"("A: 1 1 1", "B: 1 1 1", "C: 1 1")") ==
          "candidate;candidate's last term;own last term;candidate's last index;own last index;");
  }
}

TEST_CASE("pseudo-code: a candidate steps down when the leader of its own term contacts it") {
  const auto run = start_with("raft", "");
  for (const char* action : {"cut B-C", "fire A election", "fire B election"})
    REQUIRE(run->perform(test::action(action)).has_value());
  REQUIRE(run->step(*parse_stop("line append.yield.then")));
  for (const ExecutedLine& line : run->code().executed_lines()) {
    CHECK(line.server == 2);
    CHECK(line.id != "append.adopt");
  }
}

TEST_CASE("pseudo-code: plain Raft shows the PreVote lines if one server uses PreVote") {
  CHECK(start_with("raft", "")->code().pseudo_code().find("timeout.prevote") == nullptr);
  const auto run = start_with("raft", "[[server]]\nname = \"B\"\npre_vote = true\n");
  REQUIRE(run->perform(test::action("fire B election")).has_value());
  CHECK(run->code().executed_lines().back().id == "timeout.prevote");
}

}  // namespace paxoscope::raft_explanations_test
