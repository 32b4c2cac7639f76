// A lesson's picture shows what its step emphasizes, and stays in place from step to step.
#include <algorithm>
#include <string_view>

#include "scenarios/builtin.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::emphasis_test {

struct AtStep : Shown {
  AtStep(const char* lesson, size_t step, int width = 1440, int height = 900)
      : Shown(App::Fixed(), width, height) {
    const BuiltinScenario* builtin = find_builtin(lesson);
    app.open(required(Run::create(required(load_scenario({builtin->toml, builtin->size}, lesson)), {})));
    settle();
    go_to(step);
  }
  void go_to(size_t step) {
    REQUIRE(app.lesson_screen().go_to(step));
    settle();
  }
  bool says(std::string_view words) { return app.semantics().text().find(words) != std::string::npos; }
  /// Returns where the first box of this kind is, of those whose name begins with `words`.
  Rect place_of(LayoutBox::Kind kind, std::string_view words = "") {
    for (const LayoutBox& box : record_frame(*this))
      if (box.kind == kind && box.name.starts_with(words)) return box.rect;
    FAIL("not drawn: ", std::string(words));
    return {};
  }
  /// Returns how many drawn texts begin with `words`.
  std::ptrdiff_t drawn(std::string_view words) {
    return std::ranges::count_if(record_frame(*this), [&](const LayoutBox& box) {
      return box.kind == LayoutBox::Kind::text && box.name.starts_with(words);
    });
  }
};

TEST_CASE("emphasis: Figure 8 counts the replicas of the entry that its text discusses") {
  CHECK(AtStep("raft-figure-8", 5).drawn("3 of 5") == 1);
  // By the last step, the other four servers have x=3 at that index.
  CHECK(AtStep("raft-figure-8", 8).drawn("x=2: 1 of 5") == 1);
}

TEST_CASE("emphasis: promised ballots are written on the servers") {
  AtStep shown("omni-ballots", 4);
  CHECK(shown.drawn("promised 2") == 2);
  CHECK(shown.drawn("promised 1") == 1);
}

TEST_CASE("emphasis: voters show their last entries, and the request its fields") {
  AtStep shown("raft-five-logs", 4);
  CHECK(shown.drawn("x=4") == 2);  // It is in A's log, and beside A.
  CHECK(shown.says("Last index = 3"));
}

TEST_CASE("emphasis: the cluster keeps its side whether or not a step asks a question") {
  AtStep shown("omni-futures", 3);
  for (const size_t step : {3, 4, 5, 6}) {
    shown.go_to(step);
    CHECK(std::ranges::any_of(record_frame(shown), [](const LayoutBox& box) {
      return box.kind == LayoutBox::Kind::cluster && box.rect.min.x > 720;
    }));
  }
}

TEST_CASE("emphasis: a lost message is drawn only at the step that names it") {
  AtStep shown("two-generals", 4);
  CHECK(shown.says("Commit (lost) from A to B"));
  shown.go_to(5);
  CHECK_FALSE(shown.says("(lost)"));
}

TEST_CASE("emphasis: a step prints the state around the protocol") {
  CHECK(AtStep("raft-full-disk", 1).says("B: Disk = full."));
  CHECK(AtStep("raft-lease", 4).says("A: Clock rate = 800 ms per second."));
  CHECK(AtStep("client-again", 3).says("B: Request = sequence number 1 of k1."));
  CHECK(AtStep("client-again", 5).says("B: State = {x=a}, Remembered = sequence number 1 of k1."));
  CHECK(AtStep("omni-cleanup", 4).says("B: Low-water mark = 3."));
}

TEST_CASE("emphasis: only a lesson that points to the low-water mark draws it") {
  CHECK_FALSE(AtStep("omni-futures", 7).says("low-water mark"));
  CHECK(AtStep("omni-cleanup", 5).says("B's low-water mark 3"));
}

TEST_CASE("emphasis: a printed value is never read as markup") {
  Shown shown(App::Fixed(), 1440, 900);
  shown.app.open(required(Run::create(required(load_scenario(R"(title = "t"
protocols = ["raft"]
duration = "1s"
cluster = {servers = 3, first_leader = "A"}
lesson = {track = "t", minutes = 1, learnt = "Why?", answer = "Because."}
step = [{when = "leader A", do = "propose A x=2**`3"},
        {after = "200ms", say = "One", text = "Look.", emphasize = "server A: state_machine"}]
)",
                                                             "t")),
                                      {})));
  shown.settle();
  CHECK(std::ranges::any_of(record_frame(shown),
                            [](const LayoutBox& box) { return box.name.ends_with("{x=2**`3}."); }));
}

TEST_CASE("emphasis: the message that arrives first is drawn ahead") {
  AtStep shown("paxos-one-prepare", 2);  // The sender is at the top.
  CHECK(shown.place_of(LayoutBox::Kind::text, "ballot 1\u00b7A, x=1").min.y >
        shown.place_of(LayoutBox::Kind::text, "ballot 1\u00b7A, x=3").min.y);
}

TEST_CASE("emphasis: a comparison does not repeat an earlier step's success") {
  AtStep shown("omni-behind", 1);
  CHECK(shown.drawn("Succeeded") == 2);
  shown.go_to(4);
  CHECK(shown.drawn("Succeeded") == 0);
}

TEST_CASE("emphasis: printed values do not move the cluster") {
  const auto cluster = [](const char* lesson, size_t step) {
    return AtStep(lesson, step).place_of(LayoutBox::Kind::cluster);
  };
  CHECK(cluster("raft-log-full", 5).min.y == cluster("raft-log-full", 6).min.y);
}

TEST_CASE("emphasis: a comparison marks the side that has violated safety") {
  AtStep shown("cap-theorem", 2);
  CHECK(shown.drawn("Safety violated") == 0);
  shown.go_to(4);
  CHECK(shown.drawn("Safety violated") == 1);
  CHECK(shown.place_of(LayoutBox::Kind::text, "Safety violated").min.x > 720);
}

TEST_CASE("emphasis: a question on a phone keeps the emphasized message") {
  CHECK(AtStep("raft-return", 3, 390, 844).says("PreVote (lost) from C to A"));
}

TEST_CASE("emphasis: a label makes room for the emphasized message behind it") {
  CHECK(AtStep("omni-migration", 2).drawn("SegmentRequest") == 5);
}

TEST_CASE("emphasis: a label keeps its distance where there is room") {
  AtStep shown("client-again", 4);
  CHECK_FALSE(overlap(grown(shown.place_of(LayoutBox::Kind::label, "Accept"), 4),
                      shown.place_of(LayoutBox::Kind::label, "Client at B")));
}

TEST_CASE("emphasis: a question does not move a comparison's logs beside the cluster") {
  for (const int height : {830, 860, 880, 900}) {
    CAPTURE(height);
    AtStep shown("omni-behind", 1, 1440, height);
    const float width = shown.place_of(LayoutBox::Kind::cluster).width();
    shown.go_to(2);
    CHECK(shown.place_of(LayoutBox::Kind::cluster).width() == width);
  }
}

TEST_CASE("emphasis: a Promise says what it carries") {
  CHECK(AtStep("omni-silence", 5).drawn("accepted 1\u00b7A, length 2") == 1);
}

TEST_CASE("emphasis: a task counts the copies of the entry that its goal names") {
  AtStep shown("raft-figure-7", 5);
  for (const char* name : {"Next", "Show the answer", "Next", "Show the answer", "Your turn"})
    shown.press(name);
  CHECK(shown.drawn("3 of 7") == 1);
}

}  // namespace paxoscope::ui::emphasis_test
