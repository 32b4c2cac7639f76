// The lab names the scenario keys that a protocol ignores.
#include "engine/file/setup_edit.h"
#include "protocols.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::warnings_test {

constexpr const char* kFlexibleQuorums = R"(title = "Flexible quorums"
protocols = ["omnipaxos"]
duration = "1s"
[cluster]
servers = 3
read_quorum = 2
write_quorum = 3
)";

TEST_CASE("a key that the chosen protocol ignores is named until the user moves on") {
  Shown shown(kFlexibleQuorums);
  CHECK(shown.find("Notice") == nullptr);
  SUBCASE("after changing the protocol") {
    shown.press("Protocol");
  }
  SUBCASE("on the right of a comparison") {
    shown.press("Compare side by side");
  }
  shown.press("Raft");
  CHECK(shown.value("Notice").find("raft ignores 'write_quorum'") != std::string::npos);
  shown.press(shown.app.lab_view() ? "Next" : "Step forward");
  CHECK(shown.find("Notice") == nullptr);
}

TEST_CASE("a file's ignored keys are named when it is opened") {
  Shown shown(
      "title = \"Quorum\"\nprotocols = [\"raft\"]\nduration = \"1s\"\n[cluster]\nservers = 3\nwrite_quorum = "
      "3\n");
  CHECK(shown.value("Notice").find("'write_quorum'") != std::string::npos);
}

TEST_CASE("the empty lab does not warn about its own settings when the protocol changes") {
  Shown shown("lab", 0, 1440);
  const Scenario lab = shown.app.run()->scenario();
  for (const char* protocol : {"raft", "raft-both", "3pc"}) {
    const Scenario edited = required(load_scenario(required(rewrite_setup(lab, lab.world, "omnipaxos")), ""));
    shown.app.load(required(Run::create(edited, {protocol, 1, {}})));
    shown.settle();
    CHECK((shown.find("Notice") == nullptr || shown.value("Notice").find("resubmit") == std::string::npos));
  }
}

TEST_CASE("a link to an edited empty lab does not warn about the keys that it has inherited") {
  Shown shown("lab", 0, 1440);
  const Scenario lab = shown.app.run()->scenario();
  for (const std::string& protocol : known_protocols()) {
    const std::string source = required(rewrite_setup(lab, lab.world, protocol));
    shown.app.load(required(Run::create(required(load_scenario(source, "")), {})));
    shown.settle();
    CHECK_MESSAGE(shown.value("Notice") == "nothing", protocol);
  }
}

}  // namespace paxoscope::ui::warnings_test
