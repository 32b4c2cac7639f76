// The search and the reference, as they are used from the course map.
#include <string>
#include <string_view>

#include "tests/ui/input.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/views/tools/panels.h"

namespace paxoscope::ui::reference_test {

void search_from_map(Shown& shown, std::string_view query) {
  shown.open_course();
  shown.press("Search");
  type_text(shown, query);
}

TEST_CASE("search screen: results are grouped, three each, until a group is expanded") {
  Shown shown("quorum-loss", 0, 1440);
  search_from_map(shown, "shadow log");
  CHECK(shown.value("Search") == "shadow log");
  CHECK(shown.value("Glossary") != "nothing");
  CHECK(shown.value("Shadow log").find("design proposal") != std::string::npos);
  CHECK(shown.find("Log replication") == nullptr);  // The map is hidden from screen readers meanwhile.
  CHECK(shown.app.semantics().live().ends_with(" results"));
  CHECK(shown.count("Rule ") == 3);
  shown.press("Show all: Rules and invariants");
  CHECK(shown.count("Rule ") > 3);
  type_text(shown, "s");
  CHECK(shown.value("Search") == "shadow logs");
}

TEST_CASE("search screen: the arrow keys select, Enter opens and Escape closes") {
  Shown shown("quorum-loss", 0, 1440);
  search_from_map(shown, "joint");
  press_key(shown, ImGuiKey_Escape);
  CHECK(shown.find("Log replication") != nullptr);
  shown.press("Search");
  CHECK(shown.value("Search").empty());
  type_text(shown, "why reads write back");
  press_key(shown, ImGuiKey_DownArrow);
  press_key(shown, ImGuiKey_UpArrow);
  CHECK(shown.app.semantics().live().starts_with("Why reads write back"));
  press_key(shown, ImGuiKey_Enter);
  REQUIRE(shown.app.lesson_screen().in_front());
  CHECK(shown.app.lesson_screen().scenario().id == "register-two-readers");
}

TEST_CASE("search screen: a caption opens its lesson at that step") {
  Shown shown("quorum-loss", 0, 1440);
  search_from_map(shown, "the logs converge");
  const std::string snippet = shown.value("Leader election");
  click_item(shown, "Leader election");
  REQUIRE(shown.app.lesson_screen().in_front());
  CHECK(shown.app.lesson_screen().step() > 0);
  CHECK(snippet.starts_with("Raft, step " + std::to_string(shown.app.lesson_screen().step() + 1) + ". "));
}

TEST_CASE("search screen: a query without results offers the nearest terms") {
  Shown shown("quorum-loss", 0, 390);
  search_from_map(shown, "qourum");
  CHECK(shown.find("No results for “qourum”") != nullptr);
  shown.press("Search for Quorum");
  CHECK(shown.value("Search") == "Quorum");
  CHECK(shown.find("Quorum") != nullptr);
  shown.press("Close the search");
  CHECK(shown.find("What is consensus?") != nullptr);
}

TEST_CASE("search screen: a topic that is not covered is named, and nothing else is suggested") {
  Shown shown("quorum-loss", 0, 390);
  search_from_map(shown, "sharding consensus");
  CHECK(shown.count("The course does not cover sharding.") == 1);
  CHECK(shown.count("Search for ") == 0);
}

TEST_CASE("search screen: a search that merely finds nothing does not blame the course") {
  Shown shown("quorum-loss", 0, 390);
  search_from_map(shown, "zebra crossing");
  CHECK(shown.count("Try other words") == 1);
  CHECK(shown.count("The course does not") == 0);
}

TEST_CASE("search screen: the lab's tools are found by their names") {
  SearchModel model;
  for (const Panel& panel : panels()) {
    if (panel.name == nullptr || panel.place == PanelPlace::unlisted) continue;
    const std::string title = std::string(panel.name) + " tool";
    model.set_query(title);
    CHECK(model.items().at(0).result->title.text == title);
  }
}

TEST_CASE("search screen: a teacher's question opens the teachers' page") {
  Shown shown("quorum-loss", 0, 1440);
  search_from_map(shown, "set homework");
  press_key(shown, ImGuiKey_Enter);
  CHECK(shown.find("Variants") != nullptr);
}

TEST_CASE("search screen: a click beside the results closes them and opens nothing") {
  Shown shown("quorum-loss", 0, 1440);
  search_from_map(shown, "ballot");
  click_at(shown, {150, 200});
  CHECK(shown.find("Close this page") != nullptr);
  CHECK_FALSE(shown.app.lesson_screen().in_front());
}

TEST_CASE("search screen: a rule opens its sheet with the rule in view") {
  for (const int width : {1440, 390}) {
    Shown shown("quorum-loss", 0, width);
    search_from_map(shown, "R12");
    press_key(shown, ImGuiKey_Enter);
    CHECK(shown.find("Raft") != nullptr);
    CHECK(in_view(shown, "R12"));
    CHECK_FALSE(in_view(shown, "currentTerm"));
  }
}

TEST_CASE("search screen: a supplied scenario text is searched from then on") {
  SearchModel model;
  model.set_query("zebra");
  CHECK(model.result_count() == 0);
  model.add_scenario_text("no-such-scenario", "ignored");
  model.add_scenario_text("split-vote", "title = \"t\"\nsummary = \"A zebra votes.\"\nduration = \"1s\"\n");
  CHECK(model.set_query("zebra"));
  REQUIRE(model.result_count() == 1);
  CHECK(model.items().front().result->target.scenario == "split-vote");
}

TEST_CASE("reference screen: pages are reached from the map and scroll by keyboard") {
  Shown shown("quorum-loss", 0, 1440);
  shown.open_course();
  shown.press("Reference: Raft");
  CHECK(shown.value("votedFor").ends_with("Persistent"));
  shown.press("Go to Differences from the paper");
  CHECK(in_view(shown, "Paper: A follower redirects a client to the leader."));
  shown.press("Reference: Glossary");
  CHECK(in_view(shown, "Acceptor"));
  press_key(shown, ImGuiKey_End);
  CHECK(in_view(shown, "Write-back"));
  CHECK_FALSE(in_view(shown, "Acceptor"));
  press_key(shown, ImGuiKey_Home);
  CHECK(in_view(shown, "Acceptor"));
}

TEST_CASE("course map: a lesson that receives the keyboard focus scrolls into view") {
  Shown shown("quorum-loss", 0, 1440);
  shown.start(1280, 500);
  shown.open_course();
  REQUIRE_FALSE(in_view(shown, "Cancelling on AcceptSync"));
  shown.app.semantics().focus(shown.find("Cancelling on AcceptSync")->id);
  shown.settle();
  CHECK(in_view(shown, "Cancelling on AcceptSync"));
}

TEST_CASE("wrapped text grows in height instead of being cut, even without spaces") {
  const Screen screen;
  const TextStyle style;
  const std::string title = "Committing entries from earlier terms";
  const float width = text_width(style.face, style.size, title);
  CHECK(wrapped_text(nullptr, {}, width + 1, style, title) == style.line_height);
  CHECK(wrapped_text(nullptr, {}, width - 1, style, title) == 2 * style.line_height);
  CHECK(wrapped_text(nullptr, {}, 1, style, "aéb") == 3 * style.line_height);
  CHECK(wrapped_text(nullptr, {}, width, style, "") == 0);
}

}  // namespace paxoscope::ui::reference_test
