// The Algorithm panel's two listings and its footer, and Setup's choice of optimizations.
#include "engine/debug/listings.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::textbook_listing_test {

/// C misses an entry and then campaigns, so its RequestVote meets the election restriction.
constexpr char kTextbookVote[] = R"(
title = "Test"
protocols = ["raft"]
duration = "1s"
[cluster]
servers = 3
first_leader = "A"
election_timeout = "400ms"
[network]
latency = "10ms"
[options]
textbook = true
[[step]]
at = "100ms"
do = ["isolate C", "propose A x=1"]
[[step]]
at = "200ms"
do = ["heal all", "fire C election"]
)";

struct Vote : Shown {
  Vote() : Shown(kTextbookVote) {
    to(210'000);
    press("Algorithm");
  }

  [[nodiscard]] const ProtocolInfo& protocol() const { return app.run()->simulation().protocol().info(); }
  [[nodiscard]] const WorldConfig& world() const { return app.run()->scenario().world; }
  /// Returns the number of the textbook line that a hook executes.
  [[nodiscard]] std::string number(const char* hook) const {
    const CodeLine* line = app.run()->code().pseudo_code(Listing::textbook).find(hook);
    REQUIRE(line != nullptr);
    return std::to_string(line->number);
  }
};

TEST_CASE("textbook listing: it comes first in a textbook run, and switching changes only the listing") {
  Vote shown;
  const uint64_t hash = shown.app.run()->state_hash();
  CHECK(shown.find("Textbook")->state == 1);
  CHECK(shown.value("In this event") == "on server B");
  CHECK(shown.value(shown.beginning("Line " + shown.number("vote.on") + ":")).starts_with("executed"));
  CHECK(shown.value(shown.beginning("Line " + shown.number("vote.grant") + ":")) == "not executed");
  CHECK(shown.count("Open R") == 0);
  const int textbook_lines = shown.count("Line ");

  shown.press("Implementation");
  CHECK(shown.value("Handler") == "RequestVote handler");
  CHECK(shown.count("Open R") > 0);
  CHECK(shown.count("Line ") > textbook_lines);
  CHECK(shown.app.run()->state_hash() == hash);
  CHECK(shown.world().textbook);
}

TEST_CASE("textbook listing: the menu starts with Follow the run, and groups the handlers by phase") {
  Vote shown;
  shown.press("Handler");
  const SemanticItem* follow = shown.find("Follow the run");
  REQUIRE(follow != nullptr);
  CHECK(follow->state == 1);
  size_t phases = 0;
  for (const CodeHandler& handler : shown.app.run()->code().pseudo_code(Listing::textbook).handlers) {
    REQUIRE(shown.find_control(handler.title) != nullptr);
    if (handler.phase.empty()) continue;
    ++phases;
    const SemanticItem* heading = shown.find(handler.phase + " group");
    REQUIRE(heading != nullptr);
    CHECK(follow->y < heading->y);
    CHECK(heading->y < shown.find_control(handler.title)->y);
  }
  CHECK(phases > 0);
}

TEST_CASE("textbook listing: Break a rule shows the checkboxes, and a disabled line stays marked") {
  Vote shown;
  CHECK(shown.count("Rule R") == 0);
  shown.press("Break a rule");
  shown.press(shown.beginning("Rule R2.uptodate on line"));
  CHECK(shown.app.run()->options().switches_off == std::vector<std::string>{"R2.uptodate"});
  CHECK(shown.count("Disabled: would have refused here") == 1);
  CHECK(shown.count("Find counterexample") == 1);
  CHECK(shown.value("Name of the disabled rule") == "Election restriction");
  CHECK(shown.value("Relation to the paper").ends_with("but 1 rule is disabled."));
  for (const std::pair<int, int>& size : {std::pair{1280, 720}, {390, 844}, {1440, 900}}) {
    shown.start(size.first, size.second);
    shown.app.wake();
    shown.settle();
    CHECK_MESSAGE(layout_faults_of(shown, {}) == "", size.first);
  }

  shown.press("Break a rule");
  CHECK(shown.count("Rule R") == 0);
  CHECK(shown.count("Find counterexample") == 0);
  CHECK(shown.count("Disabled: would have refused here") == 1);
}

TEST_CASE("textbook listing: a breakpoint stops at its line, and is reported with that line's number") {
  Vote shown;
  const std::string handler = shown.value("Handler");
  shown.press("Breakpoint on line " + shown.number("vote.on"));
  shown.to(195'000);
  shown.app.play(true);
  shown.settle();
  CHECK(!shown.app.playing());
  CHECK(
      shown.value("Notice").ends_with("reached line " + shown.number("vote.on") + " of “" + handler + "”."));
  CHECK(shown.find("Textbook")->state == 1);
}

TEST_CASE("textbook setup: the footer leads to Setup, where one optimization can be turned on") {
  Vote shown;
  const TextbookInfo& textbook = *shown.protocol().textbook;
  const OptimizationInfo& first = textbook.optimizations.front();
  CHECK(shown.value("Relation to the paper") == std::string("This run follows ") + textbook.source + ".");
  shown.press("Change that in Setup");
  CHECK(shown.find("As in the paper")->state == 1);
  CHECK(shown.count("Optimization: ") == 0);
  shown.press("Optimizations");
  CHECK(static_cast<size_t>(shown.count("Optimization: ")) == textbook.optimizations.size());
  CHECK(layout_faults_of(shown, {}) == "");
  shown.press(std::string("Optimization: ") + first.name);
  CHECK(shown.find("As in the paper")->state == 0);
  shown.press("Apply and rerun");
  CHECK(shown.world().textbook);
  CHECK(shown.world().optimizations == std::vector<OptimizationChoice>{{first.id, true}});
  shown.press("Algorithm");
  CHECK(shown.value("Relation to the paper") ==
        std::string("This run goes beyond ") + textbook.source + ": " + first.name + ".");

  shown.press("Setup");
  shown.press("As in the paper");
  shown.press("Apply and rerun");
  CHECK(shown.world().optimizations.empty());
  shown.press("As in the paper");
  shown.press("Apply and rerun");
  CHECK_FALSE(shown.world().textbook);
  shown.press("Algorithm");
  CHECK(shown.find("Implementation")->state == 1);
}

TEST_CASE("textbook setup: typing the first logs selects As in the paper, unless the user has chosen") {
  for (const bool chosen : {false, true}) {
    Shown shown("empty-lab", 0, 1440);
    shown.press("Setup");
    REQUIRE(shown.find("As in the paper")->state == 0);
    for (int presses = chosen ? 2 : 0; presses > 0; --presses) shown.press("As in the paper");
    shown.press("Initial logs as terms");
    type_text(shown, "A 1 1");
    shown.press("Apply and rerun");
    CHECK(shown.app.run()->scenario().world.textbook != chosen);
  }
}

TEST_CASE("textbook setup: the choice survives another protocol, another size and a comparison") {
  Vote shown;
  shown.press("Setup");
  for (const char* control : {"Protocol: Raft", "Multi-Paxos", "Add a server", "Apply and rerun"})
    shown.press(control);
  CHECK(shown.find("As in the paper") == nullptr);
  for (const char* control : {"Protocol: Multi-Paxos", "OmniPaxos", "Apply and rerun"}) shown.press(control);
  CHECK(shown.find("As in the paper")->state == 1);
  CHECK(shown.world().servers.size() == 4);
  shown.press("Compare with: Nothing");
  shown.press("Raft");
  REQUIRE(shown.app.run()->beside() != nullptr);
  CHECK(shown.app.run()->beside()->scenario().world.textbook);
  CHECK(load_scenario(shown.app.run()->scenario().edited_source, "link").value().world.textbook);
}

}  // namespace paxoscope::ui::textbook_listing_test
