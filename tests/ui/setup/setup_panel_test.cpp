// The Setup panel, regions in the cluster view, and the first and last seconds of the empty lab.
#include <algorithm>

#include "tests/required.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::setup_panel_test {

struct Lab : Shown {
  explicit Lab(const char* id = "empty-lab") : Shown(id, 0, 1440) { press("Setup"); }
  void fill(const char* field, const char* characters) {
    press(field);
    type_text(*this, characters);
  }
  const WorldConfig& world() { return app.run()->scenario().world; }
};

TEST_CASE("setup panel: typed logs grow the cluster, are checked, run, and can be undone") {
  Lab lab;
  lab.fill("Initial logs as terms", "A 1 3");
  press_key(lab, ImGuiKey_Enter);
  type_text(lab, "E 2 3");
  CHECK(lab.find("Initial log check") == nullptr);
  lab.press("Reveal: Can a real run produce this state?");
  CHECK(lab.value("Initial log check").starts_with("Line 2: impossible. Log Matching"));
  CHECK(lab.value("Servers") == "5");
  lab.press("Apply and rerun");
  CHECK(log_text(lab.app.run()->world(), 5) == "|23");
  lab.press("Undo: restore the previous run");
  CHECK(lab.world().servers.size() == 3);
  CHECK(lab.app.run()->scenario().edited_source.empty());
}

TEST_CASE("setup panel: typed logs shrink the cluster, and a server can start down") {
  Lab lab("three-regions");
  REQUIRE(lab.world().members.size() > 3);
  lab.fill("Initial logs as terms", "S1: 1, S2: 1 1, S3: 1 down");
  CHECK(lab.value("Servers") == "3");
  lab.press("Apply and rerun");
  CHECK(lab.world().members.size() == 3);
  CHECK(lab.app.run()->observe({1, 1}).servers[2].status == ServerStatus::down);
  REQUIRE(lab.app.run()->timeline().downs.size() == 1);
  CHECK(lab.app.run()->timeline().downs[0].from_us == 0);
}

TEST_CASE("setup panel: a pasted spreadsheet keeps its tabs, however long it is") {
  Lab lab;
  lab.press("Initial logs as terms");
  std::string remark;
  while (remark.size() < 5000) remark += "very ";
  const std::string table = "Server\t1\t2\tRemarks\r\nA\t1\t\t" + remark + "slow\r\nB\t1\t2\t\r\n";
  for (const char character : table) lab.app.paste(static_cast<char32_t>(character));
  lab.settle();
  lab.press("Apply and rerun");
  CHECK(lab.world().initial_logs == std::vector<InitialLog>{{1, {1}}, {2, {1, 2}}});
}

TEST_CASE("setup panel: a bad number blocks Apply, and applying keeps the user's faults") {
  Lab lab;
  lab.to(100'000);
  REQUIRE(lab.app.run()->perform({.kind = ActionKind::crash, .a = 2}));
  lab.fill("Election timeout", "2");
  CHECK(lab.value("Setup error") == "Election timeout must be a number from 5 to 60000 ms.");
  type_text(lab, "50.5");
  CHECK(lab.find("Setup error") == nullptr);
  lab.fill("Clients", "12");
  lab.press("Chain");
  lab.press("Protocol: Raft");
  lab.press("OmniPaxos");
  lab.press("Apply and rerun");
  CHECK(lab.world().election_timeout_us == 250'500);
  CHECK(lab.world().clients.size() == 12);
  CHECK(lab.world().topology == Topology::chain);
  CHECK(lab.app.run()->options().protocol == "omnipaxos");
  CHECK(lab.app.run()->event() == 0);
  lab.to(2'000'000);
  CHECK(lab.app.run()->observe({1, 1}).servers[1].status == ServerStatus::down);
}

TEST_CASE("setup panel: fields, menus and buttons react to the mouse") {
  Lab lab;
  lab.start(2400, 1440);  // All of these fields are then in view.
  lab.settle();
  for (const char* control : {"Protocol: Raft", "Multi-Paxos", "Add a server", "Clients"})
    click_item(lab, control);
  type_text(lab, "3");
  click_item(lab, "Initial logs as terms");
  type_text(lab, "A 1 1");
  click_item(lab, "Apply and rerun");
  CHECK(lab.app.run()->options().protocol == "multipaxos");
  CHECK(lab.world().servers.size() == 4);
  CHECK(lab.world().clients.size() == 3);
  CHECK(log_text(lab.app.run()->world(), 1) == "|11");
}

TEST_CASE("regions: one click partitions a region, and a latency can be typed") {
  Lab lab("three-regions");
  CHECK(lab.value("Latency between Europe and Asia") == "110 ms");
  lab.press("Partition US East");
  CHECK(lab.value("Links between US East and Europe") == "cut");
  CHECK(lab.value("Links between Europe and Asia") == "up");
  CHECK(lab.value("Region US East") == "no quorum");
  lab.press("Reconnect US East");
  CHECK(lab.value("Links between US East and Asia") == "up");
  REQUIRE(lab.app.run()->perform({.kind = ActionKind::flap, .a = 1, .b = 3, .amount = 100'000}));
  lab.app.run_changed();
  lab.refresh();
  CHECK(lab.value("Links between US East and Asia") == "up, flapping");
  lab.press("Latency between US East and Europe");
  type_text(lab, "55");
  press_key(lab, ImGuiKey_Enter);
  CHECK(lab.value("Latency between US East and Europe") == "55 ms");
}

TEST_CASE("regions: a server can be dragged into another region") {
  Lab lab("three-regions");
  lab.point("Server B");
  ImGui::GetIO().MouseDown[0] = true;
  lab.settle();
  lab.point("Server D");
  CHECK(lab.value("On release") == "Move B to Europe and rerun");
  ImGui::GetIO().MouseDown[0] = false;
  lab.settle();
  CHECK(contains(lab.world().regions.at(1).servers, 2));
  CHECK(lab.app.run()->journal().empty());
}

TEST_CASE(
    "setup panel: the verdict on typed logs, and the whole text box, stay above Apply in a low window") {
  Lab lab;
  lab.start(1366, 768);
  lab.settle();
  lab.fill("Initial logs as terms", "A 1 3");
  for (const char* line : {"B 1", "C 1", "D 1", "E 2 3", "F 1"}) {
    press_key(lab, ImGuiKey_Enter);
    type_text(lab, line);
  }
  lab.press("Reveal: Can a real run produce this state?");
  const SemanticItem *box = lab.find("Initial logs as terms"), *verdict = lab.find("Initial log check");
  REQUIRE((box != nullptr && verdict != nullptr));
  CHECK(static_cast<float>(box->height) >= 7 * font(Font::mono, 13)->FontSize);
  CHECK(verdict->height >= 18);
  CHECK(verdict->y >= box->y + box->height);
  CHECK(verdict->y + verdict->height <= lab.find("Apply and rerun")->y);
}

TEST_CASE("setup panel: a Paxos cluster's roles can be chosen, and it needs no learner") {
  Lab lab;
  CHECK(lab.count("Roles of server") == 0);
  lab.press("Protocol");
  lab.press("Paxos");
  const auto assign = [&](const char* server, const char* roles) {
    lab.press(lab.beginning(std::string("Roles of server ") + server));
    lab.press(roles);
  };
  for (const char* server : {"A", "B", "C"}) assign(server, "Acceptor");
  CHECK(lab.value("Setup error") == "The cluster needs at least one proposer and one acceptor.");
  assign("A", "Proposer");
  lab.press("Apply and rerun");
  CHECK(lab.world().roles.proposers == server_bit(1));
  CHECK(lab.world().roles.acceptors == (server_bit(2) | server_bit(3)));
  CHECK(lab.find("Roles of server A: Proposer") != nullptr);
}

TEST_CASE("layout: regions") {
  Lab lab("three-regions");
  lab.to(1'500'000);
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    CAPTURE(size.x);
    lab.start(static_cast<int>(size.x), static_cast<int>(size.y));
    lab.settle();
    CHECK(layout_faults_of(lab, {240, 12}) == "");
    CHECK(lab.find("Partition Asia") != nullptr);
  }
}

TEST_CASE("empty lab: OmniPaxos has a leader within five seconds of Play") {
  Shown shown("empty-lab", 0, 1440);
  shown.app.load(
      required(Run::create(shown.app.run()->scenario(), {.protocol = "omnipaxos", .switches_off = {}})));
  shown.settle();
  shown.app.semantics().activate(shown.find("Play")->id);
  for (int frame = 0; frame < 100; ++frame) shown.app.frame(shown.now += 0.05);
  const Observation seen = shown.app.run()->observe({1, 1});
  CHECK(std::any_of(seen.servers.begin(), seen.servers.end(),
                    [](const ServerView& server) { return server.role == Role::leader; }));
}

TEST_CASE("empty lab: the end is announced, and Play extends the run") {
  Shown shown("empty-lab", 0, 1440);
  press_key(shown, ImGuiKey_End);
  CHECK(shown.app.semantics().live().find("reached its set length of 60 s") != std::string::npos);
  shown.press("Play");
  CHECK(shown.app.run()->now_us() > 60'000'000);
  CHECK(shown.app.run()->end_us() == 120'000'000);
}

TEST_CASE("setup panel: a text box that is higher than the panel fills it while the user types") {
  Lab lab;
  lab.start(1366, 600);
  lab.settle();
  lab.fill("Initial logs as terms", "A 1");
  const int fitting = lab.find("Initial logs as terms")->height;
  std::string more;
  for (int i = 0; i < 16; ++i) more += "\n# a remark";
  ImGui::GetIO().AddInputCharactersUTF8((more + "\nB is slow").c_str());
  for (int i = 0; i < 4; ++i) lab.settle();
  CHECK(lab.find("Initial logs as terms")->height > fitting);
}

}  // namespace paxoscope::ui::setup_panel_test
