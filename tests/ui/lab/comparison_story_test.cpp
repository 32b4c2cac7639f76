// A comparison's story, a class's vote and a lesson from a story, as a lecturer uses them.
#include <doctest/doctest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "analysis/story/demonstrations.h"
#include "analysis/story/story_slides.h"
#include "lesson/draft.h"
#include "lesson/story_lesson.h"
#include "tests/ui/lab/lab_user.h"
#include "ui/screens/lab/lab_export.h"
#include "ui/screens/player/lesson_story.h"

namespace paxoscope::ui::subjects_test {

/// Presses the clicker until the closing sentence shows, and returns how often.
size_t click_to_closing(Lab& lab) {
  size_t presses = 0;
  for (; lab.check_layout(), lab.find("How the sides end") == nullptr; ++presses) {
    REQUIRE(presses < 40);
    press_key(lab, ImGuiKey_PageDown);
  }
  return presses;
}

TEST_CASE("comparison: each ready-made one is one click from the start, and a few more from its end") {
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    for (const ReadyMadeComparison& comparison : ready_made_comparisons()) {
      INFO(std::string(comparison.id), " at ", size.x);
      Lab lab(static_cast<int>(size.x), static_cast<int>(size.y));
      if (size.x == 1280) lab.press("Lecture mode");
      lab.press(comparison.title);
      const uint64_t opening = lab.app.run()->event();
      const size_t presses = click_to_closing(lab);
      CHECK(presses >= 3);
      CHECK(presses <= 13);
      for (size_t i = 0; i < presses; ++i) press_key(lab, ImGuiKey_PageUp);
      CHECK(lab.app.run()->event() == opening);
    }
  }
}

TEST_CASE(
    "comparison: Compare leads from an experiment to its story, in which an action reaches both sides") {
  Lab lab;
  lab.act_on("Crash", "A");
  lab.change(cmd::CompareWith{{"raft"}});
  CHECK(lab.find("Left: OmniPaxos: Server A crashes.") != nullptr);
  click_to_closing(lab);
  CHECK(lab.value("How the sides end").find("takes over; Raft") != std::string::npos);
  lab.change(cmd::Perform{required(parse_action("restart A"))});
  CHECK(lab.app.run()->beside()->world().host(1)->status == ServerStatus::up);
  CHECK(lab.find("How the sides end") == nullptr);
  lab.press("View: Everything");
  lab.choose("Step-by-step views");
  click_to_closing(lab);
}

TEST_CASE("comparison: a request that waits for ever is not blamed on the election") {
  Lab lab;
  for (const char* action : {"partition A,B|C,D,E", "propose A z=3"})
    lab.change(cmd::Perform{required(parse_action(action))});
  lab.change(cmd::CompareWith{{"raft"}});
  click_to_closing(lab);
  CHECK(lab.value("How the sides end").find("a request waits for the last 59") != std::string::npos);
}

TEST_CASE("comparison: the strip keeps a gap that healing has ended") {
  Lab lab;
  lab.press("Quorum loss");
  click_to_closing(lab);
  CHECK(lab.value("Decisions in Raft + PreVote").ends_with("no leader can decide"));
  CHECK(lab.find("Right: Raft + PreVote: Still down.") != nullptr);
  lab.press("Heal");
  click_to_closing(lab);
  const std::string lane = lab.value("Decisions in Raft + PreVote");
  CHECK(lane.find("no leader can decide for ") != std::string::npos);
  CHECK(lane.ends_with("C can decide"));
}

TEST_CASE("comparison: at rest, the headline, the strip and the sentence say which side has recovered") {
  Lab lab;
  for (const char* action : {"cut B>A", "cut C>A", "cut D>A"})
    lab.change(cmd::Perform{required(parse_action(action))});
  lab.change(cmd::CompareWith{{"raft"}});
  click_to_closing(lab);
  CHECK(lab.find("Left: OmniPaxos: Recovered after 1.20 s.") != nullptr);
  CHECK(lab.find("Right: Raft: Still down.") != nullptr);
  CHECK(lab.value("Decisions in OmniPaxos").find("no leader can decide for 1.20 s") != std::string::npos);
  CHECK(lab.value("How the sides end").starts_with("OmniPaxos cannot decide for 1.20 s, and D takes over;"));
}

TEST_CASE("comparison: a script for the other protocol causes no warning, and Undo returns to it") {
  Shown shown("quorum-loss", 0, 1440);
  shown.app.lab_screen().apply(cmd::CompareWith{{"raft-prevote"}});
  shown.settle();
  CHECK(shown.app.lab_view());
  CHECK(shown.app.semantics().text().find("Warning") == std::string::npos);
  shown.app.lab_screen().apply(cmd::Undo{});
  CHECK(shown.app.run()->beside() == nullptr);
}

TEST_CASE("vote: the tally stays from the question until the step after its answer") {
  Lab lab;
  for (const char* label : {"Lecture mode", "Crash the leader"}) lab.press(label);
  lab.type('k');
  type_text(lab, "1121!");
  REQUIRE(lab.find("If nobody acts, what becomes of the entry z=3?") != nullptr);
  lab.check_layout();
  CHECK(lab.value("Votes for It is decided") == "2");
  CHECK_FALSE(lab.find_ending("more steps"));
  while (lab.value("Answer: It is decided") != "correct") {
    REQUIRE(lab.find("Answer: It is decided") != nullptr);
    lab.press("Next");
    lab.check_layout();
  }
  CHECK(lab.value("Answer: It is decided") == "correct");
  CHECK(lab.value("Votes for It is deleted or replaced") == "1");
  lab.press("Next");
  CHECK(lab.find("Answer: It is decided") == nullptr);
}

TEST_CASE("vote: a comparison asks which side recovers, and an action ends the vote") {
  Lab lab;
  for (const char* label : {"Lecture mode", "Quorum loss", "Ask the class"}) lab.press(label);
  click_to_closing(lab);
  CHECK(lab.value("Answer: Only OmniPaxos") == "correct");
  lab.press("Heal");
  CHECK(lab.find("Answer: Only OmniPaxos") == nullptr);
}

TEST_CASE("vote: a lesson keeps the tally until an answer that is two steps later") {
  Shown shown("cloudflare-outage", 0, 1280);
  shown.app.open(required(Run::create(shown.app.run()->scenario(), {})));
  shown.settle();
  shown.type('q');
  REQUIRE(shown.app.lesson_screen().go_to(2));
  shown.settle();
  type_text(shown, "33");
  for (int press = 0; press < 2; ++press) press_key(shown, ImGuiKey_PageDown);
  CHECK(shown.value("Answer: Only OmniPaxos") == "correct");
  CHECK(shown.value("Votes for Only OmniPaxos") == "2");
}

TEST_CASE("vote: a lesson keeps each question's hands when the lecturer goes back") {
  Shown shown("cloudflare-outage", 0, 1280);
  shown.app.open(required(Run::create(shown.app.run()->scenario(), {})));
  shown.settle();
  shown.type('q');
  REQUIRE(shown.app.lesson_screen().go_to(2));
  shown.settle();
  type_text(shown, "33");
  for (const ImGuiKey key : {ImGuiKey_PageUp, ImGuiKey_PageDown}) press_key(shown, key);
  CHECK(shown.value("Votes for Only OmniPaxos") == "2");
}

TEST_CASE("vote: the lab keeps the hands when the lecturer goes back, or closes the vote") {
  Lab lab(1440, 900);
  const char* votes = "Votes for It is decided";
  for (const char* label : {"Lecture mode", "Crash the leader", "Ask the class"}) lab.press(label);
  type_text(lab, "11");
  press_key(lab, ImGuiKey_PageUp);  // At a demonstration's first step, this returns to the previous run.
  CHECK(lab.find(votes) == nullptr);
  for (const char* label : {"Crash the leader", "Ask the class"}) lab.press(label);
  CHECK(lab.value(votes) == "2");
  press_key(lab, ImGuiKey_Escape);
  CHECK(lab.find(votes) == nullptr);
  lab.type('k');
  CHECK(lab.value(votes) == "2");

  press_key(lab, ImGuiKey_Escape);
  press_key(lab, ImGuiKey_PageDown);
  lab.type('k');
  const std::string later_votes = lab.beginning("Votes for ");
  lab.type('1');
  press_key(lab, ImGuiKey_PageUp);
  CHECK(lab.find(later_votes) == nullptr);
  press_key(lab, ImGuiKey_PageDown);
  CHECK(lab.value(later_votes) == "1");
}

TEST_CASE("story lesson: an action after the last step leaves an earlier vote marked") {
  Lab lab(1440, 900);
  for (const char* label : {"Crash the leader", "Make a lesson of this story", "Ask the class"})
    lab.press(label);
  press_key(lab, ImGuiKey_End);
  for (const char* label : {"Crash", "Server B", "Jump to start", "Step 1"}) lab.press(label);
  CHECK(lab.find("Mark as correct: answer 1")->state == 1);
}

TEST_CASE("story lesson: one click makes a step of each, and another one adds a vote") {
  Lab lab(1440, 900);
  for (const char* label : {"Crash the leader", "Make a lesson of this story"}) lab.press(label);
  CHECK(lab.value("Title of step 1") == "Server A crashes");
  lab.press("Ask the class");
  CHECK(lab.value("Question") == "If nobody acts, what becomes of the entry z=3?");
  CHECK(lab.find("Mark as correct: answer 1")->state == 1);
  for (const char* label : {"Crash", "Server B", "Step 1"}) lab.press(label);
  CHECK(lab.find("Mark as correct: answer 1")->state == 0);
  lab.press("Undo the last change");
  CHECK(lab.find("Mark as correct: answer 1")->state == 1);
  lab.press("Back to the lab");
  CHECK(lab.headline() == "Server A crashes.");
}

TEST_CASE(
    "story lesson: a vote is judged at the step that shows its answer, and another vote at another step") {
  Lab lab(1440, 900);
  for (const char* label : {"Crash the leader", "Make a lesson of this story", "Ask the class", "Step 2",
                            "Ask the class", "Try it"})
    lab.press(label);
  const std::vector<LessonStep> steps = lab.app.run()->lesson();
  const auto judging = [&](size_t asked) {
    REQUIRE(steps[asked].question != nullptr);
    return asked + steps[asked].question->judged;
  };
  CHECK(steps[judging(0)].title.find("decides") != std::string::npos);
  CHECK(judging(1) != judging(0));

  // The question takes the heading in a lecture, so the step's title begins its text.
  lab.press("Lecture");
  for (int presses = 0; !lab.says("E decides z=3 at index 3."); press_key(lab, ImGuiKey_PageDown))
    REQUIRE(++presses < 20);
  CHECK(lab.headline() == "If nobody acts, what becomes of the entry z=3?");
}

TEST_CASE("story lesson: a vote is revealed at the step at which the lab reveals it") {
  Lab lab(1440, 900);
  lab.press("A longer log loses");
  lab.press("Lecture mode");
  lab.type('k');
  size_t presses = 0;
  for (; lab.value("Answer: It is deleted or replaced") != "correct"; ++presses) {
    REQUIRE(presses < 20);
    press_key(lab, ImGuiKey_PageDown);
  }
  for (size_t i = 0; i < presses; ++i) press_key(lab, ImGuiKey_PageUp);
  lab.type('q');
  for (const char* label : {"Make a lesson of this story", "Ask the class", "Try it"}) lab.press(label);
  const std::vector<LessonStep> steps = lab.app.run()->lesson();
  REQUIRE(steps[0].question != nullptr);
  CHECK(steps[0].question->judged == presses);
}

TEST_CASE("story lesson: it begins where its demonstration opens, with the introduction") {
  for (const Demonstration& demonstration : demonstrations().subspan(1)) {
    INFO(std::string(demonstration.title));
    Lab lab;
    lab.press(demonstration.title);
    const std::string headline = lab.headline();
    lab.app.open(required(Run::create(required(make_story_lesson(lab.app.lab_screen().model())), {})));
    lab.settle();
    CHECK(lab.headline() + "." == headline);
    CHECK(lab.says(demonstration.script(5).introduction.c_str()));
  }
}

TEST_CASE("story lesson: a comparison keeps the chosen tab, also after the editor has saved it") {
  for (const Subject subject : {Subject::election, Subject::logs}) {
    const std::unique_ptr<Run> run =
        start_demonstration(demonstrations()[3], {.protocol = "raft", .seed = 1, .switches_off = {}});
    RunOptions options = run->options();
    options.right = RightSide{"vr"};
    const std::unique_ptr<Run> both = required(Run::create(run->scenario(), options));
    const Scenario made =
        required(story_lesson(*both, required(story_slides(*both, {.subject = subject}, {"Raft", "VR"}))));
    const std::unique_ptr<Run> edited = required(Run::create(made, {}));
    const std::unique_ptr<Run> saved =
        required(Run::create(required(Draft::of(*edited).lesson(*edited)), {}));
    const std::unique_ptr<LessonStory> story = LessonStory::of(*saved);
    REQUIRE(story != nullptr);
    CHECK(story->view().player().choice().subject == subject);
  }
}

/// Returns the accessible text of the logs, of the table's rows, and of what the step has changed in them.
std::string picture_of(Lab& lab) {
  std::string picture;
  for (const SemanticItem& item : lab.app.semantics().items()) {
    const std::string label = label_of(lab.app.semantics(), item);
    if (static_cast<SemanticRole>(item.role) == SemanticRole::heading) continue;
    if (label.starts_with("Row ") || label.ends_with("'s log") || label == "Changed in this step")
      picture += concat(label, ": ", lab.value(label), "\n");
  }
  return picture;
}

TEST_CASE("story lesson: What if… shows the story's scene, and steps through its stops") {
  for (const std::string& title : {std::string(demonstrations()[1].title), std::string("Quorum loss")}) {
    INFO(title);
    Lab lab(1280, 720);
    lab.press(title);
    lab.app.open(required(Run::create(required(make_story_lesson(lab.app.lab_screen().model())), {})));
    lab.app.lesson_screen().go_to(3);
    lab.app.lesson_screen().set_lecture(true);
    lab.settle();
    const std::string side = lab.app.run()->beside() != nullptr ? "Right: " : "";
    lab.type('w');
    CHECK(lab.find(side + "Server B") != nullptr);
    for (const std::string& label : {std::string("Crash"), side + "Server B"}) lab.press(label);
    CHECK(lab.value("Your changes") == "Crash B");
    CHECK(lab.value(side + "Server B").starts_with("down"));
    size_t steps = 0;
    for (; steps < 40 && lab.find("Nothing more happens until you change something.") == nullptr; ++steps)
      lab.press("Step");
    CHECK(steps >= 2);
    CHECK(steps < 40);
    for (size_t i = 0; i < steps; ++i) press_key(lab, ImGuiKey_PageUp);
    CHECK(lab.value("Your changes") == "None yet");
    CHECK(lab.headline() == "The script is paused");
  }
}

TEST_CASE("story lesson: each step of a demonstration has the picture that it has in the lab") {
  for (const Demonstration& demonstration : demonstrations().subspan(1)) {
    INFO(std::string(demonstration.title));
    Lab lab;
    lab.press(demonstration.title);
    const Scenario lesson = required(make_story_lesson(lab.app.lab_screen().model()));
    std::map<std::string, std::string> pictures;
    for (; lab.find_ending("more step") || lab.find_ending("more steps"); lab.press("Next"))
      pictures.emplace(lab.headline(), picture_of(lab));
    REQUIRE(pictures.size() >= 4);

    lab.app.open(required(Run::create(lesson, {})));
    lab.settle();
    for (; lab.headline() != "How it ends"; lab.press("Next")) {
      // A lesson's title has no full stop.
      const auto in_lab = pictures.find(lab.headline() + ".");
      if (in_lab == pictures.end()) continue;
      CHECK(picture_of(lab) == in_lab->second);
      pictures.erase(in_lab);
    }
    CHECK(pictures.empty());
  }
}

}  // namespace paxoscope::ui::subjects_test
