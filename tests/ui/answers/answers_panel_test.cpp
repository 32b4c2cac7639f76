// The Answers tool.
#include "base/text.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::answers_panel_test {

void type_logs(Shown& lab, const char* logs) {
  lab.press("Setup");
  lab.press("Initial logs as terms");
  type_text(lab, logs);
}

TEST_CASE("answers tool: it opens after logs are typed, and plays each proof as a branch") {
  Shown lab("empty-lab", 0, 1440);
  type_logs(lab, "S1: 1 2 4, S2: 1 2, S3: 1 2, S4: 1, S5: 1 3");
  lab.press("Reveal: Can a real run produce this state?");
  CHECK(lab.value("Server names") == "S1 S2 S3 S4 S5");
  lab.press("Apply and rerun");
  const Run& run = *lab.app.run();
  CHECK(run.scenario().world.textbook);
  CHECK(lab.app.semantics().text().find("cannot win") == std::string::npos);
  lab.press("Reveal: Who can win an election?");
  CHECK(lab.count("Entry 2.2") == 0);
  lab.press("Reveal: Which entries are safe?");
  CHECK(lab.value("S4").starts_with("cannot win"));
  CHECK(lab.find("Reason for S4") == nullptr);
  lab.press("Votes for S4");
  CHECK(lab.value("Reason for S4") == "S1 refuses: its last term is 4, and S4's is 1.");

  lab.press("Show that S5 can win");
  CHECK(lab.value("Proof") == "This branch shows that S5 can win.");
  CHECK(run.world().host(5)->facts.leads.number == 5);
  CHECK(run.branches().size() == 2);
  CHECK(lab.value("Moment of the answers") == "For the initial state");
  lab.press("Show that entry 2.2 can be lost");
  CHECK(run.branches().size() == 2);
  CHECK(lab.value("Proof") == "This branch shows that entry 2.2 can be lost.");
  CHECK(log_text(run.world(), 2).find('2') == std::string::npos);

  lab.press("Back to the question");
  CHECK(run.event() == 0);
  CHECK(lab.find("Proof") == nullptr);
  CHECK(lab.count("Hide: ") == 2);
  lab.to(run.end_us());
  CHECK(lab.count("Hide: ") == 0);
  CHECK(lab.value("Moment of the answers") == concat("For event ", run.event()));
}

TEST_CASE("answers tool: nothing says that the logs are impossible until an answer is revealed") {
  Shown lab("empty-lab", 0, 1440);
  type_logs(lab, "A: 1 2, B: 2 2");
  lab.press("Apply and rerun");
  CHECK(lab.app.semantics().text().find("typed state") == std::string::npos);
  lab.press("Reveal: Who can win an election?");
  CHECK(lab.value("Warning").starts_with("No run can produce the typed state"));
}

TEST_CASE("answers tool: it fits every window, and is offered only where it applies") {
  Shown lab("empty-lab", 0, 1440);
  lab.press("Setup");
  lab.press("Protocol");
  lab.press("Paxos");
  lab.press("Initial logs as terms");
  type_text(lab, "A: promised 4 (1, x), B: promised 4 accepted 2 y, C: empty");
  lab.press("Apply and rerun");
  CHECK(lab.value(lab.beginning("The run starts")).starts_with("The acceptors start with"));
  lab.press("Reveal: Which values can be chosen?");
  CHECK(lab.value("Any new value").starts_with("cannot be chosen"));
  lab.press("Show that value x can be chosen");
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    CAPTURE(size.x);
    lab.start(static_cast<int>(size.x), static_cast<int>(size.y));
    lab.settle();
    lab.open_tool("Answers");
    CHECK(layout_faults_of(lab) == "");
    CHECK(lab.value("Value x").starts_with("can be chosen"));
  }
}

TEST_CASE("answers tool: a register has no answers") {
  Shown lab("register", 0, 1440);
  CHECK_FALSE(lab.offers_tool("Answers"));
}

}  // namespace paxoscope::ui::answers_panel_test
