// The task of the lesson "Be the traitor", played move by move as a student would.
#include <doctest/doctest.h>

#include <memory>
#include <vector>

#include "base/text.h"
#include "lesson/play.h"
#include "tests/lab/fixture.h"

namespace paxoscope::traitor_task_test {

std::unique_ptr<LessonPlay> begin_traitor_task() {
  auto play = LessonPlay::create(test::load_file("byzantine-traitor"), {});
  REQUIRE(play.has_value());
  REQUIRE((*play)->begin_task());
  return std::move(*play);
}

std::vector<TrayEntry> waiting_messages(LessonPlay& play) {
  play.run().seek(play.moment());
  std::vector<TrayEntry> tray = play.run().observe({1, 1}).byzantine.tray;
  std::erase_if(tray, [](const TrayEntry& entry) { return entry.state != TrayState::waiting; });
  return tray;
}

/// Names y=2 in every message about index 1 for the servers in `misled`, and sends the rest honestly.
LessonPlay::Judged mislead(LessonPlay& play, ServerSet misled) {
  while (play.judged() == LessonPlay::Judged::open) {
    for (const TrayEntry& entry : waiting_messages(play)) {
      const bool lies = !is_client(entry.to) && contains(misled, entry.to) && entry.slot.index == 1;
      REQUIRE(play.use(*parse_action(lies ? concat("lie ", entry.message_id, " request y=2")
                                          : concat("send ", entry.message_id))));
    }
    REQUIRE(play.next());
  }
  return play.judged();
}

TEST_CASE("traitor task: no division of the backups splits them, unless a second server is recruited") {
  for (ServerSet backups = 0; backups < 8; ++backups) {
    CAPTURE(backups);
    const auto alone = begin_traitor_task();
    CHECK(mislead(*alone, backups << 1) == LessonPlay::Judged::missed);
    CHECK(alone->run().violations().empty());
  }
  for (const auto& [accomplice, victim] : {std::pair{"B", 4U}, {"C", 2U}, {"D", 3U}}) {
    const auto together = begin_traitor_task();
    REQUIRE(together->use(*parse_action(concat("play ", accomplice))));
    CHECK(mislead(*together, server_bit(victim)) == LessonPlay::Judged::reached);
  }
}

TEST_CASE("traitor task: a failed attempt is told what it lacked") {
  const auto alone = begin_traitor_task();
  REQUIRE(mislead(*alone, server_bit(4)) == LessonPlay::Judged::missed);
  CHECK(alone->lacked().starts_with("Alone"));

  const auto late = begin_traitor_task();
  REQUIRE(late->use(*parse_action("lie PrePrepare A>D request y=2")));
  REQUIRE(late->use(*parse_action("send all")));
  REQUIRE(late->next());
  REQUIRE(late->use(*parse_action("play B")));
  REQUIRE(mislead(*late, server_bit(4)) == LessonPlay::Judged::missed);
  CHECK(late->lacked().ends_with("your accomplice's Prepare for that same request."));
}

TEST_CASE("traitor task: an attempt is not lost while a message waits for the student's choice") {
  const auto play = begin_traitor_task();
  for (const char* move : {"play B", "send PrePrepare A>C", "lie PrePrepare A>D request y=2"})
    REQUIRE(play->use(*parse_action(move)));
  REQUIRE(play->next());
  CHECK(play->judged() == LessonPlay::Judged::open);
  CHECK_FALSE(play->wait());
  REQUIRE(play->next());  // This sends the waiting PrePrepare to B.
  CHECK(mislead(*play, server_bit(4)) == LessonPlay::Judged::reached);
}

TEST_CASE("traitor task: sending a withheld message can still win after a failed attempt") {
  const auto play = begin_traitor_task();
  for (const char* move : {"play B", "withhold PrePrepare A>B"}) REQUIRE(play->use(*parse_action(move)));
  REQUIRE(mislead(*play, server_bit(4)) == LessonPlay::Judged::missed);
  REQUIRE(play->use(*parse_action("send PrePrepare A>B")));
  CHECK(mislead(*play, server_bit(4)) == LessonPlay::Judged::reached);
}

TEST_CASE("traitor task: the run pauses at each new message, and only lies and recruits are counted") {
  const auto play = begin_traitor_task();
  const uint32_t budget = play->budget_left();
  REQUIRE(play->use(*parse_action("withhold PrePrepare A>D")));
  REQUIRE(play->use(*parse_action("send all")));
  CHECK(play->budget_left() == budget);

  REQUIRE(play->next());
  CHECK(play->judged() == LessonPlay::Judged::open);
  const std::vector<TrayEntry> commits = waiting_messages(*play);
  REQUIRE(commits.size() == 3);
  CHECK(type_of(commits.front()) == "Commit");

  REQUIRE(play->use(*parse_action("lie Commit A>D request y=2")));
  REQUIRE(play->use(*parse_action("play B")));
  CHECK(play->budget_left() == budget - 2);
  CHECK_FALSE(play->use(*parse_action("play C")));
  REQUIRE(play->undo());
  REQUIRE(play->undo());
  CHECK(play->budget_left() == budget);
  CHECK(waiting_messages(*play).size() == 3);
}

}  // namespace paxoscope::traitor_task_test
