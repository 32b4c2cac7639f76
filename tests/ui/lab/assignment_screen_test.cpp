// The student's side of an assignment.
#include <random>

#include "assignment/ready_made.h"
#include "base/text.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::assignment_screen_test {

using assignment::Permission;

assignment::Assignment election_task() {
  return {.title = "Elect {B}",
          .description = "Make {B} the **leader**.",
          .protocol = "raft",
          .logs = {"A: 1 2", "B: 1 3", "C: 1"},
          .disabled_rules = {"R1.once"},
          .permissions = assignment::permission_bits({Permission::timeout}),
          .goal = {"role B leader"},
          .max_moves = 4,
          .has_variants = false};
}

struct StudentDesk : Shown {
  std::string task_text;

  explicit StudentDesk(const assignment::Assignment& task = election_task(), int width = 1440,
                       int height = 900)
      : Shown(App::Fixed{}, width, height), task_text(assignment::format_assignment(task)) {
    open("");
  }
  void open(const std::string& code, AssignmentMode mode = AssignmentMode::student) {
    const auto opened = app.open_assignment(task_text, code, mode);
    REQUIRE_MESSAGE(opened.has_value(), opened.error().text);
    settle();
  }
  void sign_in(const char* name = "Ada") {
    ImGui::GetIO().AddInputCharactersUTF8(name);
    settle();
    press("Start the assignment");
  }
  void elect_b() {
    for (const char* move : {"Time out: B's election timer", "Deliver: RequestVote from B to C",
                             "Deliver: RequestVote reply from C to B"})
      press(move);
  }
  [[nodiscard]] const StudentAttempt& attempt() const { return *app.shown_assignment()->attempt(); }
  bool says(std::string_view words) { return app.semantics().text().find(words) != std::string::npos; }
};

TEST_CASE("assignment screen: a student signs in, hands in too early, and then reaches the goal") {
  StudentDesk desk;
  desk.press("Start the assignment");
  CHECK(desk.says("Enter your name"));
  desk.press("Your name");
  desk.sign_in();
  CHECK(desk.says("The Task tool has the details."));
  CHECK(desk.value("Status") == "Not reached yet, 0 of 4 moves");
  desk.press("Hand in");
  CHECK(desk.find("You have not reached the goal") != nullptr);
  CHECK_FALSE(desk.app.shown_assignment()->handed_in().reached);
  desk.press("Keep working");
  desk.elect_b();
  CHECK(desk.value("Status") == "Goal reached, 3 of 4 moves");
  desk.press("Hand in");
  CHECK(desk.find("You reached the goal in 3 moves") != nullptr);
  ShareRequest saved;
  desk.app.platform().share = [&](const ShareRequest& request) { saved = request; };
  desk.press("Save as a file");
  CHECK(saved.text == desk.value("Hand-in code") + "\n");

  desk.press("Change my name or number");
  press_key(desk, ImGuiKey_Enter);  // Moves on to the student number.
  type_text(desk, "42");
  desk.press("Continue");
  const auto hand_in = assignment::parse_hand_in(desk.attempt().code());
  REQUIRE(hand_in.has_value());
  CHECK(hand_in->student == assignment::Student{"Ada", "42"});
  CHECK(hand_in->moves.size() == 3);
}

TEST_CASE("assignment screen: only permitted actions and tools are offered or carried out") {
  StudentDesk desk;
  desk.sign_in();
  desk.press("Time out: B's election timer");
  for (const char* label : {"Crash", "Propose", "Partition", "More faults", "Run until", "Branches",
                            "Drop: RequestVote from B to C"})
    CHECK_MESSAGE(desk.find(label) == nullptr, std::string(label));
  for (const char* tool :
       {"Setup", "Model checker", "Answers", "Metrics", "Script", "Traitor", "Breakpoints"})
    CHECK_MESSAGE(!desk.offers_tool(tool), std::string(tool));
  press_key(desk, ImGuiKey_DownArrow);
  press_key(desk, ImGuiKey_Delete);
  CHECK(desk.says("does not permit 'drop"));
  desk.press(desk.beginning("Link "));
  CHECK(desk.says("does not permit 'cut"));
  for (const char key : std::string("/7rlxqjn ")) desk.type(key);
  for (const ImGuiKey key : {ImGuiKey_RightArrow, ImGuiKey_End}) press_key(desk, key);
  REQUIRE(desk.app.shown_assignment() != nullptr);
  CHECK(desk.app.run() == nullptr);
  CHECK(desk.attempt().run().simulation().last_event() == 1);

  desk.open_tool("Algorithm");
  CHECK(desk.find("Break a rule") == nullptr);
  CHECK(desk.count("Breakpoint on line") == 0);
  desk.open_tool("Task");
  CHECK(desk.find("Make B the **leader**.") != nullptr);
  desk.open_tool("Pending");
  for (int i = 0; i < 4; ++i) desk.press("Time out: A's election timer");
  CHECK(desk.says("allows at most 4 moves"));
  CHECK(desk.value("Status") == "Not reached yet, 4 of 4 moves");
}

TEST_CASE("assignment screen: the logs do not predict which entries will be overwritten") {
  StudentDesk desk;
  desk.sign_in();
  desk.elect_b();
  CHECK_FALSE(desk.says("lacks it"));
  CHECK_FALSE(desk.says("conflicts with"));
  desk.app.load(std::move(
      *assignment::start_attempt(desk.attempt().variant(), assignment::moves_of(desk.attempt().run()))));
  desk.settle();
  CHECK(desk.says("lacks it"));
}

TEST_CASE("assignment screen: Play replays the moves, and Undo restores whatever was replaced") {
  StudentDesk desk;
  desk.sign_in();
  desk.elect_b();
  const std::string solved = desk.attempt().code();
  desk.press("Step back");
  CHECK(desk.value("Move") == "2 / 3");
  desk.press("Play");
  desk.settle();
  CHECK(desk.value("Move") == "3 / 3");
  CHECK(desk.find("Pause") == nullptr);
  CHECK(desk.attempt().run().simulation().last_event() == 3);

  desk.press("Jump to start");
  desk.press("Time out: A's election timer");
  CHECK(desk.value("Status") == "Not reached yet, 1 of 4 moves");
  desk.open_tool("Task");
  desk.press("Start over");
  CHECK(desk.value("Move") == "0 / 0");
  for (int i = 0; i < 2; ++i) desk.press(desk.beginning("Undo"));
  CHECK(desk.attempt().code() == solved);
  desk.press(desk.beginning("Undo"));
  CHECK(desk.value("Status") == "Not reached yet, 2 of 4 moves");
}

TEST_CASE("assignment screen: links restore the moves, and damaged ones lose nothing") {
  StudentDesk desk;
  desk.sign_in();
  desk.elect_b();
  const std::string code = desk.attempt().code();
  CHECK_FALSE(desk.app.open_assignment(desk.task_text.substr(0, 40)).has_value());
  CHECK(desk.app.shown_assignment()->link_path() == desk.task_text + "/" + code);
  desk.open(code.substr(0, code.size() - 1));
  CHECK(desk.says("Your earlier moves could not be restored"));
  desk.sign_in();
  CHECK(desk.attempt().code() == code);
  desk.open("");
  desk.sign_in("Bob");
  CHECK(desk.value("Move") == "0 / 0");
  desk.open(code);
  desk.press("Home");
  desk.press("Show: Lab");
  CHECK(desk.value("Status") == "Goal reached, 3 of 4 moves");

  desk.open(code, AssignmentMode::review);
  CHECK(desk.find("Hand in") == nullptr);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, true);
  press_key(desk, ImGuiKey_Z);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, false);
  CHECK(desk.attempt().code() == code);
  desk.press("Back to the teachers' page");
  CHECK(desk.find("Teaching with Paxoscope") != nullptr);
}

TEST_CASE("assignment screen: a typed command cannot spoil the code") {
  assignment::Assignment task = election_task();
  task.permissions = assignment::permission_bits({Permission::propose});
  for (const std::string command : {" ", " x=1  ", "x = 1", "get  x", "x=é;#"}) {
    CAPTURE(command);
    auto attempt = StudentAttempt::create(task, {"Ada"}, {});
    REQUIRE(attempt.has_value());
    const bool played = attempt->play({.kind = ActionKind::propose, .a = 1, .text = command}).has_value();
    const auto replayed = StudentAttempt::from_code(task, attempt->code());
    REQUIRE(replayed.has_value());
    CHECK(replayed->status().used.moves == (played ? 1 : 0));
    CHECK(replayed->run().state_hash() == attempt->run().state_hash());
  }
}

TEST_CASE("assignment screen: after any presses, the code replays to the run that the student has") {
  std::mt19937 random(1);
  size_t replayed_actions = 0;
  for (const assignment::ReadyMadeTask& task : assignment::ready_made_tasks()) {
    CAPTURE(std::string(task.id));
    StudentDesk desk(task.assignment);
    desk.sign_in();
    for (int press = 0; press < 120; ++press) {
      std::vector<uint32_t> controls;
      for (const SemanticItem& item : desk.app.semantics().items()) {
        const std::string label = label_of(desk.app.semantics(), item);
        const bool makes_progress =
            label == "Pending" || label.starts_with("Deliver") || label.starts_with("Time out: ");
        if (label != "Home" && label != "Hand in")
          controls.insert(controls.end(), makes_progress ? 6 : 1, item.id);
      }
      desk.app.semantics().activate(controls[random() % controls.size()]);
      for (int frame = 0; frame < 2; ++frame) desk.app.frame(desk.now += 0.1);
      REQUIRE(desk.app.shown_assignment() != nullptr);
      REQUIRE(desk.attempt().run().simulation().last_event() == desk.attempt().last_event());
    }
    const auto replayed = StudentAttempt::from_code(task.assignment, desk.attempt().code());
    REQUIRE(replayed.has_value());
    CHECK(replayed->run().state_hash() == desk.attempt().run().simulation().last_state().world.state_hash());
    replayed_actions += replayed->status().used.actions;
  }
  CHECK(replayed_actions > 30);
}

TEST_CASE("assignment screen: after handing in, Lab leads to the lab") {
  StudentDesk desk;
  desk.sign_in();
  desk.elect_b();
  for (const char* label : {"Hand in", "Home", "Show: Lab"}) desk.press(label);
  CHECK(desk.app.shown_assignment() == nullptr);
  CHECK(desk.find("More faults") != nullptr);
}

TEST_CASE("assignment screen: the layout holds at every size, and no tool runs ahead") {
  for (const auto& size : {std::pair{1440, 900}, {1280, 720}, {800, 700}, {390, 844}}) {
    StudentDesk desk(election_task(), size.first, size.second);
    const auto check_layout = [&](std::string_view where) {
      CHECK_MESSAGE(layout_faults_of(desk) == "", concat(where, " at width ", size.first));
    };
    check_layout("signing in");
    desk.sign_in();
    desk.press("Hand in");
    check_layout("handing in");
    desk.open(desk.value("Hand-in code"), AssignmentMode::review);
    check_layout("review");
    for (const assignment::ReadyMadeTask& task : assignment::ready_made_tasks()) {
      desk.task_text = assignment::format_assignment(task.assignment);
      desk.open("", AssignmentMode::preview);
      check_layout(task.id);
      desk.open_tool("Task");
      check_layout(concat("Task of ", task.id));
      if (size.first != 1280) continue;
      for (const char* tool : {"State", "Algorithm", "History", "Timeline", "Why?"}) desk.open_tool(tool);
      CHECK(desk.attempt().run().simulation().last_event() == desk.attempt().last_event());
    }
  }
}

}  // namespace paxoscope::ui::assignment_screen_test
