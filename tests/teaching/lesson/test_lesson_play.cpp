// Going through a lesson: where one stands, what is hidden, what is asked, and tasks that the run judges.
#include "tests/lab/fixture.h"

#include <string>
#include <vector>

#include "lesson/draft.h"
#include "lesson/play.h"

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

using Judged = LessonPlay::Judged;

std::unique_ptr<LessonPlay> play(const std::string& id, uint64_t seed = 1) {
  RunOptions options;
  options.seed = seed;
  auto play = LessonPlay::create(load_file(id), options);
  REQUIRE_MESSAGE(play, play.error().text);
  return std::move(*play);
}

std::vector<std::string> logs(const LessonPlay& play) {
  std::vector<std::string> logs;
  for (ServerId id : play.run().scenario().world.servers) logs.push_back(log_text(play.run().world(), id));
  return logs;
}

}  // namespace

TEST_SUITE("going through a lesson") {
  TEST_CASE("Next alone leads from the hook to the end, and each step stands at its own event") {
    auto lesson = play("raft-one-entry");
    CHECK(lesson->place() == LessonPlace::hook);
    CHECK(claim_holds(lesson->run(), *parse_expectation("holds A x=1", 1)));
    CHECK(claim_holds(lesson->run(), *parse_expectation("holds B x=2", 1)));
    std::vector<LessonPlace> places;
    uint64_t before = 0;
    while (lesson->next()) {
      places.push_back(lesson->place());
      CHECK(lesson->run().event() == lesson->moment());
      if (places.size() <= lesson->steps()) CHECK(lesson->moment() > before);
      before = lesson->moment();
    }
    using P = LessonPlace;
    CHECK(places == std::vector<P>{P::step, P::step, P::question, P::step, P::step, P::question, P::step, P::step,
                                   P::last_question, P::hook_again, P::recall, P::end});
    CHECK(lesson->title() == "When can a leader tell a client that its write has succeeded?");
    CHECK(lesson->text().starts_with("As soon as a majority"));
    REQUIRE(lesson->back());
    CHECK(lesson->title() == "When can a leader tell a client that its write has succeeded?");  // asked before it is answered
    CHECK(lesson->text().find("majority") == std::string::npos);
    REQUIRE(lesson->back());
    CHECK(claim_holds(lesson->run(), *parse_expectation("holds B x=2", 1)));
    CHECK(lesson->text() == lesson->lesson().hook->answer);
    for (size_t i = 0; i < 10; ++i) CHECK(lesson->back());
    CHECK(lesson->place() == LessonPlace::hook);
    CHECK_FALSE(lesson->back());
  }

  TEST_CASE("a question that was passed over is open again for whoever goes back, an answered one is not") {
    auto lesson = play("raft-one-entry");
    REQUIRE(lesson->go_to(2));
    REQUIRE(lesson->next());
    REQUIRE(lesson->back());
    CHECK(lesson->place() == LessonPlace::question);
    lesson->answer(1);
    REQUIRE(lesson->next());
    REQUIRE(lesson->back());
    CHECK(lesson->place() == LessonPlace::step);
    CHECK(lesson->given() == 1);
  }

  TEST_CASE("where something is to be broken the last step leads to the task, once") {
    auto lesson = play("break-votes");
    while (lesson->place() != LessonPlace::task) REQUIRE(lesson->next());
    CHECK(lesson->step() + 1 == lesson->steps());
    lesson->leave_task();
    for (int i = 0; i < 6 && lesson->place() != LessonPlace::end; ++i) {
      REQUIRE(lesson->next());
      CHECK(lesson->place() != LessonPlace::task);
    }
    CHECK(lesson->place() == LessonPlace::end);
  }

  TEST_CASE("an open question hides what comes, and the next step shows it beside the answer") {
    auto lesson = play("raft-one-entry");
    REQUIRE(lesson->go_to(2));
    CHECK(lesson->place() == LessonPlace::question);
    CHECK(lesson->hides());
    CHECK_FALSE(lesson->right().has_value());
    const uint64_t moment = lesson->moment();
    lesson->answer(0);
    CHECK(lesson->moment() == moment);
    CHECK(lesson->place() == LessonPlace::step);
    CHECK_FALSE(lesson->hides());
    CHECK(lesson->given() == std::optional<size_t>(0));
    CHECK(lesson->right() == std::optional<size_t>(1));
    REQUIRE(lesson->next());
    REQUIRE(lesson->asked() != nullptr);
    CHECK(lesson->asked()->answers[*lesson->given()].because == "If only A had the entry, a single crash could lose an acknowledged write.");
    REQUIRE(lesson->next());
    CHECK(lesson->asked() == nullptr);
  }

  TEST_CASE("a question that a later step reveals is spoken of there, not before") {
    auto lesson = play("raft-figure-7");
    REQUIRE(lesson->go_to(1));
    lesson->answer(0);
    REQUIRE(lesson->next());
    CHECK(lesson->asked() == nullptr);
    REQUIRE(lesson->next());
    CHECK(lesson->given() == std::optional<size_t>(0));
    CHECK(lesson->right() == std::optional<size_t>(1));
  }

  TEST_CASE("on the way only that is shown at which something happens") {
    auto lesson = play("raft-leader-gone");
    REQUIRE(lesson->go_to(2));
    REQUIRE(lesson->next());
    TimeUs shown = 0, before = 0;
    for (const LessonPlay::Stretch& stretch : lesson->stretches()) {
      CHECK(stretch.from_us >= before);
      CHECK(stretch.to_us > stretch.from_us);
      shown += stretch.to_us - stretch.from_us;
      before = stretch.to_us;
    }
    CHECK(before == lesson->run().now_us());
    CHECK(shown > 0);
    CHECK(shown < 50'000);  // of 300 ms in which nobody says anything
    REQUIRE(lesson->go_to(4));
    CHECK(lesson->stretches().empty());
    CHECK(lesson->again());
    CHECK_FALSE(lesson->stretches().empty());
  }

  TEST_CASE("what a person does in the lab becomes a branch, and Next goes on in the lesson") {
    auto lesson = play("raft-one-entry");
    auto untouched = play("raft-one-entry");
    for (auto* one : {lesson.get(), untouched.get()}) REQUIRE(one->go_to(1));
    CHECK_FALSE(lesson->strayed());
    REQUIRE(lesson->run().perform(action("crash A")));
    lesson->run().run_until(500'000);
    CHECK(lesson->strayed());
    for (auto* one : {lesson.get(), untouched.get()}) REQUIRE(one->next());
    CHECK_FALSE(lesson->strayed());
    CHECK(lesson->run().state_hash() == untouched->run().state_hash());
    CHECK(lesson->run().branches().size() == 2);
  }

  TEST_CASE("a scenario without [lesson] is none") {
    const auto none = LessonPlay::create(load_file("figure-8"), {});
    REQUIRE_FALSE(none);
    CHECK(none.error().text.ends_with("' is not a lesson: it has no [lesson] table"));
  }
}

TEST_SUITE("tasks of lessons") {
  TEST_CASE("each is missed by doing nothing and reached by the stored solution, and leaves the lesson as it was") {
    for (const char* id :
         {"raft-one-entry", "raft-leader-gone", "raft-two-candidates", "raft-five-logs", "raft-figure-7", "raft-figure-8"}) {
      INFO(std::string(id));
      auto lesson = play(id);
      REQUIRE(lesson->go_to(1));
      const uint64_t hash = lesson->run().state_hash();
      REQUIRE(lesson->begin_task());
      CHECK(lesson->place() == LessonPlace::task);
      CHECK(lesson->judged() == Judged::open);
      REQUIRE(lesson->next());
      CHECK(lesson->judged() == Judged::missed);
      CHECK_FALSE(lesson->lacked().empty());
      lesson->show_one_way();
      CHECK(lesson->judged() == Judged::reached);
      REQUIRE(lesson->next());
      CHECK(lesson->place() != LessonPlace::task);
      CHECK(lesson->step() == 1);
      CHECK(lesson->run().state_hash() == hash);
    }
  }

  TEST_CASE("a puzzle's stations are not behind whoever begins, and the stored solution passes them all") {
    for (const char* id : {"break-disk", "break-longest", "break-no", "break-quorums", "break-votes"}) {
      INFO(std::string(id));
      auto lesson = play(id);
      REQUIRE(lesson->begin_task());
      CHECK_FALSE(lesson->stations().empty());
      for (const LessonPlay::Station& station : lesson->stations()) CHECK_MESSAGE(!station.passed, station.words);
      lesson->show_one_way();
      for (const LessonPlay::Station& station : lesson->stations()) CHECK_MESSAGE(station.passed, station.words);
    }
  }

  TEST_CASE("tools are counted, what was taken back is not, and healing is free") {
    auto lesson = play("raft-one-entry");
    CHECK(lesson->use(action("cut A-B")).error().text == "no task is in progress");
    REQUIRE(lesson->begin_task());
    CHECK(lesson->use(action("crash B")).error().text == "this action is not available in this task");
    CHECK(lesson->tools()[0].left == 1);
    REQUIRE(lesson->use(action("cut A-C")));
    CHECK(lesson->tools()[0].left == 0);
    CHECK(lesson->use(action("cut A-B")).error().text == "no uses of this action are left; undo a move or restart the task");
    REQUIRE(lesson->use(action("heal all")));
    REQUIRE(lesson->undo());
    REQUIRE(lesson->undo());
    CHECK_FALSE(lesson->can_undo());
    CHECK(lesson->tools()[0].left == 1);
    REQUIRE(lesson->use(action("cut A-B")));
    REQUIRE(lesson->wait());
    CHECK(lesson->judged() == Judged::open);
    REQUIRE(lesson->next());
    CHECK(lesson->judged() == Judged::reached);
    CHECK(logs(*lesson) == std::vector<std::string>{"1|", "|", "|1"});
    CHECK_FALSE(lesson->wait());
  }

  TEST_CASE("the judgement does not depend on where a screen has moved the run to, and waiting comes to an end") {
    auto lesson = play("raft-one-entry");
    REQUIRE(lesson->begin_task());
    REQUIRE(lesson->use(action("cut A-B")));
    REQUIRE(lesson->next());
    REQUIRE(lesson->judged() == Judged::reached);
    const uint64_t moment = lesson->moment();
    lesson->run().seek(moment - 3);
    CHECK(lesson->judged() == Judged::reached);
    REQUIRE(lesson->undo());  // that it was let run
    CHECK(lesson->moment() < moment);
    CHECK(lesson->judged() == Judged::open);
    CHECK(lesson->tools()[0].left == 0);
    REQUIRE(lesson->undo());
    CHECK(lesson->tools()[0].left == 1);
    int waits = 0;
    while (lesson->wait() && waits < 1000) ++waits;
    CHECK(waits < 1000);
    CHECK(lesson->judged() == Judged::missed);
  }

  TEST_CASE("without its rule the same script goes on past the first alarm, to two logs that differ") {
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      auto lesson = play("raft-figure-8", seed);
      REQUIRE(lesson->go_to(lesson->steps() - 1));
      REQUIRE(lesson->without_rule());
      CHECK(lesson->place() == LessonPlace::rule_off);
      const std::vector<Violation> found = lesson->run().violations();
      CHECK(found.front().check == "leader-complete");
      CHECK(logs(*lesson)[0] == "|124");
      CHECK(logs(*lesson)[4] == "13|");
      CHECK_FALSE(lesson->stretches().empty());
      REQUIRE(lesson->next());
      CHECK(lesson->place() == LessonPlace::last_question);
      CHECK_FALSE(lesson->run().violated());
    }
    CHECK_FALSE(play("raft-one-entry")->without_rule());
  }
}

TEST_CASE("the editor keeps a lesson's summary, and its task while the task's first step remains") {
  const Scenario original = load_file("raft-one-entry");
  const auto run = start(original);
  run->run_to_end();
  Draft draft = Draft::of(*run);
  draft.cards.erase(draft.cards.begin());  // The task starts from step 2, which becomes step 1.
  const auto edited = draft.lesson(*run);
  REQUIRE(edited);
  CHECK(edited->lesson->summary == original.lesson->summary);
  REQUIRE(edited->lesson->task);
  CHECK(edited->lesson->task->from == 1);
  CHECK(edited->lesson->task->solved == original.lesson->task->solved);
  const auto played = LessonPlay::create(*edited, {});
  REQUIRE(played);
  (*played)->show_one_way();
  CHECK((*played)->judged() == Judged::reached);

  draft.cards.erase(draft.cards.begin());
  CHECK_FALSE(draft.lesson(*run)->lesson->task);
}

TEST_CASE("the editor drops a task that belongs to a side it does not show") {
  RunOptions options;
  options.right = RightSide{kNobody};
  const auto run = Run::create(load_file("omni-links-fail"), options);
  REQUIRE(run);
  (*run)->run_to_end();
  const Draft draft = Draft::of(**run);
  REQUIRE(draft.task);
  const auto edited = draft.lesson(**run);
  REQUIRE(edited);
  CHECK_FALSE(edited->lesson->task);
}

TEST_CASE("an author is offered answers in the protocol's own words, and about elections only where votes go by logs") {
  const auto offered = [](const std::string& protocol) {
    const auto run = start(load_file("leader-crash"), 1, {}, protocol);
    run->run_until(300'000);
    Draft draft;
    std::string all;
    for (const Meaning& meaning : draft.meanings(draft.capture(*run))) all += meaning.words + "\n";
    return std::pair(all.find(" is committed\n") != std::string::npos, all.find("can win an election") != std::string::npos);
  };
  CHECK(offered("raft-both") == std::pair(true, true));
  CHECK(offered("vr") == std::pair(true, false));
  CHECK(offered("omnipaxos") == std::pair(false, false));
}
