// Asking about an experiment in the lab: Was it luck?, What would have changed it? and Vary.
#include <doctest/doctest.h>

#include <string>

#include "tests/ui/lab/experimenter.h"

namespace paxoscope::ui::subjects_test {

/// The tools work for a time in each frame, so a slow machine needs more frames.
void wait_for_tools(Experimenter& lab) {
  do lab.settle();
  while (lab.find("Progress") != nullptr);
  lab.check_layout();
}

TEST_CASE("questions: a future that ends otherwise plays beside the run, and asking changes nothing") {
  for (const int width : {1280, 390}) {
    Experimenter lab(width, width == 390 ? 844 : 720);
    lab.perform({"cut A-C,A-D,A-E", "propose A z=3"});
    lab.to(lab.app.run()->now_us() + 15'000);
    lab.perform({"crash A"});
    const uint64_t hash = lab.app.run()->state_hash();
    lab.change(cmd::ShowExperiment{});
    lab.press("Was it luck?");
    wait_for_tools(lab);
    CHECK(lab.headline().find(". That was luck until") != std::string::npos);
    CHECK(lab.app.run()->state_hash() == hash);
    lab.press("Watch a run that ends otherwise");
    const Run& both = *lab.app.run();
    REQUIRE(both.beside() != nullptr);
    CHECK(both.state_hash() == both.beside()->state_hash());
    lab.app.run()->run_to_end();
    CHECK(both.simulation().state().progress.decided_index() !=
          both.beside()->simulation().state().progress.decided_index());
    lab.press("Back to your run");
    CHECK(lab.app.run()->state_hash() == hash);
  }
}

TEST_CASE("questions: another one is chosen, and an offered change opens as an edit") {
  Experimenter lab;
  lab.lose_write();
  lab.press_all({"Experiment", "Was it luck?", "Question", "Does A's future for z=3 resolve?"});
  wait_for_tools(lab);
  CHECK(lab.headline() == "A's future for z=3 does not resolve, and that was not luck.");
  lab.press_all({"Question", "Does z=3 survive?"});
  wait_for_tools(lab);
  lab.press_all({"z=3 survives if “Partition A,B|C,D,E” comes"});
  CHECK(lab.value("z=3") == "Before your edit: lost. Now: decided at index 3");
}

TEST_CASE("questions: a point of the curve opens its run, and the curve stays meanwhile") {
  Experimenter lab;
  lab.perform({"crash A"});
  const uint64_t hash = lab.app.run()->state_hash();
  lab.press_all({"Experiment", "Vary"});
  wait_for_tools(lab);
  CHECK(lab.headline() == "Downtime is lowest when the election timeout is 25 ms.");
  const std::string figures = lab.value("OmniPaxos at 50 ms");
  lab.press_all({"OmniPaxos at 50 ms", "Watch the median run"});
  CHECK(lab.app.run()->scenario().world.election_timeout_us == 50'000);
  CHECK(lab.headline().starts_with("Server A crashes"));
  lab.press_all({"OmniPaxos at 100 ms", "Watch the highest"});
  CHECK(lab.app.run()->scenario().world.election_timeout_us == 100'000);
  lab.check_layout();
  lab.press("Back to your run");
  CHECK(lab.app.run()->state_hash() == hash);
  CHECK(lab.value("OmniPaxos at 50 ms") == figures);
}

}  // namespace paxoscope::ui::subjects_test
