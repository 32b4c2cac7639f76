// A lab whose servers have names shows no server's letter anywhere, and has room for the names.
#include "view/server_names.h"

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "base/text.h"
#include "tests/required.h"
#include "tests/server_letters.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/views/tools/panels.h"

namespace paxoscope::ui::server_names_layout_test {

bool has_server_letter(std::string_view text) {
  return test::has_server_letter(text, 'E');
}

/// A run of five servers with the longest names, a client, a crash and messages in flight.
struct NamedLab : Shown {
  std::set<std::string> listed;
  std::string findings;  ///< A line for each, after the place where it was first seen.

  NamedLab(const std::string& protocol, int width, int height) : Shown(App::Fixed(), width, height) {
    Scenario scenario = required(load_scenario(R"(title = "Named servers"
duration = "1s"
[cluster]
servers = 5
first_leader = "A"
[[client]]
server = "B"
think = "80ms"
)",
                                               "named"));
    scenario.world.names = required(parse_server_names("S11", 5));
    auto run = required(Run::create(scenario, {.protocol = protocol, .switches_off = {}}));
    run->seek_time(200'000);
    for (const char* action : {"crash E", "cut B-D", "propose A x=1"})
      REQUIRE(run->perform(required(parse_action(action))));
    run->step(StepUnit::change);
    app.load(std::move(run));
    app.frame(now += 0.02);
    activate("Dismiss the notice");
    check("start");
  }

  /// Returns false if there is no such control.
  bool activate(std::string_view label) {
    const SemanticItem* item = find_control(label);
    if (item == nullptr) return false;
    app.semantics().activate(item->id);
    app.frame(now += 0.02);
    return true;
  }

  void note(const std::string& place, const std::string& finding) {
    if (!finding.empty() && listed.insert(finding).second) findings += concat(place, ": ", finding);
  }

  /// A menu overlaps what is under it, so only its text is checked.
  void check(const std::string& place, bool has_menu = false) {
    const std::vector<LayoutBox> boxes = record_frame(*this);
    const auto look_at = [&](const char* kind, const std::string& words) {
      if (has_server_letter(words)) note(place, concat(kind, words, "\n"));
    };
    for (size_t i = 0; i < boxes.size(); ++i) {
      if (boxes[i].kind != LayoutBox::Kind::text) continue;
      // A paragraph is drawn word by word, which parts the article from its noun.
      const std::string phrase = concat("A ", i + 1 < boxes.size() ? boxes[i + 1].name : "");
      const bool continues = boxes[i].name == "A" && app.semantics().text().find(phrase) != std::string::npos;
      look_at("drawn: ", continues ? phrase : boxes[i].name);
    }
    for (const SemanticItem& item : app.semantics().items()) {
      look_at("label: ", label_of(app.semantics(), item));
      look_at("value: ", app.semantics().text().substr(item.value_at, item.value_length));
    }
    if (!has_menu) note(place, layout_faults(boxes, app.semantics(), {200, 12}));
  }

  void visit_panels() {
    if (find("More tools") == nullptr) press("Tools");
    const Observation seen = app.run()->observe({1, 1});
    for (const Panel& panel : panels()) {
      const std::string name = panel.id == PanelId::why          ? "Why?"
                               : panel.id == PanelId::invariants ? "Safe"
                                                                 : name_of(panel, seen);
      if (!activate(name) && activate("More tools")) {
        app.frame(now += 0.02);
        if (!activate(name)) activate("More tools");
      }
      check(name);
    }
  }
};

TEST_CASE("server names: the search for letters tells a server from the article") {
  CHECK(has_server_letter("ballot 5·A"));
  CHECK(has_server_letter("A sends Prepare"));
  CHECK(has_server_letter("to C"));
  CHECK_FALSE(has_server_letter("Rule B3. A crown marks A1."));
}

TEST_CASE("server names: no panel of any protocol shows a letter, and three characters fit") {
  for (const std::string& protocol : known_protocols()) {
    NamedLab lab(protocol, 1280, 720);
    lab.visit_panels();
    CHECK_MESSAGE(lab.findings.empty(), concat(protocol, "\n", lab.findings));
  }
}

TEST_CASE("server names: they fit on a phone") {
  NamedLab lab("omnipaxos", 390, 844);
  lab.visit_panels();
  CHECK_MESSAGE(lab.findings.empty(), lab.findings);
}

TEST_CASE("server names: menus and the traitor's tray use them") {
  NamedLab lab("pbft", 1440, 900);
  for (const char* entry : {"Isolate a server…", "Disk faults…", "Play as S11"}) {
    lab.press("More faults");
    lab.check("More faults", true);
    lab.press(entry);
    lab.check(entry, true);
    press_key(lab, ImGuiKey_Escape);
  }
  REQUIRE(lab.app.run()->perform(required(parse_action("propose A y=2"))));
  lab.to(260'000);
  lab.open_tool("Traitor");
  lab.check("Traitor");
  CHECK_MESSAGE(lab.findings.empty(), lab.findings);
}

}  // namespace paxoscope::ui::server_names_layout_test
