// What the cluster and the logs say about Byzantine runs.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "tests/ui/certificates/byzantine_lab.h"
#include "ui/views/cluster/client_box.h"
#include "ui/views/cluster/gestures.h"
#include "ui/views/figures/pictures.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui::certificates_test {

#define CHECK_SAYS(words, part) CHECK_MESSAGE((words).find(part) != std::string::npos, (words))

TEST_CASE("certificates: an equivocating primary splits the votes") {
  ByzantineLab lab;
  lab.equivocate();
  CHECK(lab.value("In view") == "the certificates for index 1");
  CHECK(lab.value("A's log") ==
        "You proposed x=1 to B and C, and y=2 to D. The invariants do not cover a traitor's log.");
  CHECK_SAYS(lab.value("B's log"),
             "x=1 is prepared at index 1. Prepare: 2 of 2 for x=1, signed by B and C. Commit: 2 of 3");
  CHECK_SAYS(lab.value("D's log"),
             "y=2 is pre-prepared at index 1. Prepare: 1 of 2 for y=2, signed by D. Commit: 0 of 3");
  CHECK_SAYS(lab.value("D's log"), "B's and C's votes are for x=1, so they do not count.");
  CHECK_SAYS(lab.value("Server A"), "Traitor (you)");
  CHECK(lab.value("Server B").find("Traitor") == std::string::npos);

  lab.act(concat("send ", lab.message("Commit", 1, 2)));
  lab.wait_ms(50);
  lab.refresh();
  CHECK_SAYS(lab.value("B's log"), "x=1 is committed at index 1");
  CHECK_SAYS(lab.value("B's log"), "Commit: 3 of 3 for x=1, signed by A, B and C.");
  CHECK_SAYS(lab.value("C's log"), "x=1 is prepared");
  CHECK_SAYS(lab.value("Client k1"), "x=1: 1 of 2 replies. Replies from B");
  CHECK(lab.value("Client k2") == "y=2: 0 of 2 replies");
}

TEST_CASE("certificates: a request has the same colour in every view, also without a rival") {
  ByzantineLab honest;
  honest.act("propose A x=1");
  honest.act("propose A y=2");
  honest.wait_ms(35);
  const Observation calm = honest.observe();
  const RequestColours colours(calm, honest.app.run()->timeline());
  CHECK_FALSE(colours.competing());
  Epoch view = calm.servers[1].epoch;
  for (view.number = 1; view.number <= 3; ++view.number) {
    CHECK(colours.of(calm.byzantine.requests.at(0).request, view).stroke == ink.epochs[0].stroke);
    CHECK(colours.of(calm.byzantine.requests.at(1).request, view).stroke == ink.epochs[1].stroke);
    CHECK(colours.of(0, view).stroke == ink.neutral.stroke);
  }
}

TEST_CASE("certificates: a withheld vote that another server forwards is explained") {
  ByzantineLab lab;
  lab.equivocate();
  lab.act(concat("withhold ", lab.message("Commit", 1, 3)));
  lab.act(concat("send ", lab.message("Commit", 1, 2)));
  lab.wait_ms(30);
  lab.act("fire C resend");
  lab.wait_ms(50);
  lab.refresh();
  CHECK_SAYS(lab.value("C's log"), "signed by A, B and C. Another server forwarded A's signed Commit.");
  CHECK(lab.value("B's log").find("forwarded") == std::string::npos);
}

TEST_CASE("certificates: competing requests have colours of their own, and the view has none") {
  ByzantineLab lab;
  lab.equivocate();
  Observation seen = lab.observe();
  seen.byzantine.played = 0;  // The conflict alone must suffice.
  const RequestColours colours(seen, lab.app.run()->timeline());
  const Epoch view = seen.servers[1].epoch;
  CHECK(colours.of(seen.servers[1].cells.at(0).attempt_id, view).stroke == ink.epochs[0].stroke);
  CHECK(colours.of(seen.servers[3].cells.at(0).attempt_id, view).stroke == ink.epochs[1].stroke);
  CHECK(colours.of(0, view).stroke == ink.neutral.stroke);
}

TEST_CASE("certificates: held, withheld and forged messages say so, and a forged vote fills no slot") {
  ByzantineLab lab;
  lab.equivocate();
  lab.act(concat("withhold ", lab.message("Commit", 1, 3)));
  lab.act(concat("lie ", lab.message("Commit", 1, 2), " forge D"));
  lab.refresh();
  std::string notes;
  for (const SemanticItem& item : lab.app.semantics().items())
    if (label_of(lab.app.semantics(), item).starts_with("Commit "))
      notes += lab.app.semantics().text().substr(item.value_at, item.value_length) + "; ";
  for (const char* note : {"in the tray, your move", "in the tray, withheld", "in flight, bad signature"})
    CHECK_SAYS(notes, note);
  lab.wait_ms(30);
  lab.refresh();
  CHECK_SAYS(lab.value("B's log"), "Commit: 2 of 3");
  CHECK_SAYS(lab.value("B's log"), "Bad signature: D's vote is forged.");
}

TEST_CASE("cluster: a silent traitor's withheld messages are drawn once on each link") {
  ByzantineLab lab;
  lab.act("byzantine A");
  lab.act("withhold every PrePrepare A>all");
  for (const char* write : {"propose A x=1", "propose A x=2", "propose A x=3"}) lab.act(write);
  lab.wait_ms(30);
  lab.refresh();
  const Observation seen = lab.observe();
  CHECK(std::count_if(seen.messages.begin(), seen.messages.end(), is_in_tray) == 9);
  CHECK(lab.count("PrePrepare 3 x=3") == 3);
  CHECK(lab.count("PrePrepare 1 x=1") == 0);
  CHECK(lab.value("In view") == "the certificates for index 1");
}

TEST_CASE("certificates: the view follows the index that changed last, until the user picks one") {
  ByzantineLab lab;
  const auto write = [&](const char* command) {
    lab.act(concat("propose A ", command));
    lab.wait_ms(100);
    lab.refresh();
  };
  write("x=1");
  write("x=2");
  CHECK(lab.value("In view") == "the certificates for index 2");
  lab.press("Certificates for index 1");
  write("x=3");
  CHECK_SAYS(lab.value("B's log"), "x=1 is committed at index 1");
  lab.press("Certificates for index 1");
  CHECK(lab.value("In view") == "the certificates for index 3");
  write("x=4");
  CHECK_SAYS(lab.value("Note on the logs"), "checkpoint 4 is stable, so it accepts only indexes 5–12.");
}

TEST_CASE("certificates: during a view change the rows collect ViewChange messages") {
  ByzantineLab lab;
  lab.act("crash A");
  lab.act("fire C election");
  lab.act("fire D election");
  lab.refresh();
  CHECK_SAYS(lab.value("C's log"), "ViewChange: 1 of 3 for view 2, signed by C.");
  CHECK(lab.value("In view") == "the ViewChange messages for view 2");
  lab.wait_ms(200);
  lab.act("propose B x=1");
  lab.wait_ms(100);
  lab.refresh();
  CHECK_SAYS(lab.value("C's log"), "x=1 is committed at index 1. Prepare: 2 of 2");
}

TEST_CASE("certificates: they are exported in place of the logs") {
  ByzantineLab lab;
  lab.equivocate();
  const Run& run = *lab.app.run();
  const Observation seen = lab.observe();
  const std::vector<LessonStep> steps;
  const Frame frame{{run.scenario(), steps, run.now_us(), run.end_us()}, seen, run.timeline()};
  const std::string logs = logs_svg(frame);
  for (const char* words : {">signed by<", ">2 of 2 for x=1<", ">pre-prepared<"})
    CHECK_MESSAGE(logs.find(words) != std::string::npos, words);
  const std::string cluster = stage_svg(frame);
  for (const char* words : {">Traitor (you)<", ">x=1: 0 of 2 replies<", ">your move<"})
    CHECK_MESSAGE(cluster.find(words) != std::string::npos, words);
}

TEST_CASE("clients' box: replies are grouped by their result") {
  const ClientProgress progress{.request = 1,
                                .command = "get x",
                                .replies = {{1, "9"}, {2, "1"}, {3, "1"}},
                                .matching = 2,
                                .needed = 3};
  CHECK(request_progress(progress) == "get x: 2 of 3 match");
  CHECK(replies_by_result(progress) == "A: 9; B, C: 1");
}

TEST_CASE("twins: clicks put a server and its twin on different sides, and each has an exempt log") {
  ByzantineLab lab(3, "raft");
  lab.act("byzantine B");
  lab.act("twin B");
  lab.refresh();
  CHECK(lab.value("Links") == "All links are up");
  CHECK(lab.find("Link B–B′") == nullptr);
  CHECK_SAYS(lab.beginning("B′'s log"), "Byzantine, so the invariants do not cover it");
  CHECK(lab.beginning("C's log").find("Byzantine") == std::string::npos);
  CHECK(lab.find(lab.beginning("B′'s log"))->y < lab.find(lab.beginning("C's log"))->y);

  lab.press(lab.beginning("Partition"));
  lab.press("Server B′");
  lab.press("Server C");
  lab.press(lab.beginning("Apply"));
  CHECK(lab.value("Links") == "Partition A, B | B′, C");
  CHECK(lab.value("Link A–B′") == "cut");
  CHECK(lab.value("Link A–B") == "up");
}

TEST_CASE("twins: a loop around a twin leaves its server outside") {
  set_scale(1);
  const ServerId twin = twin_address(1);
  const StageLayout layout = lay_out_stage({{0, 0}, {480, 480}}, {1, twin, 2, 3}, 1);
  std::vector<ImVec2> loop;
  for (int i = 0; i <= 40; ++i) {
    const float angle = static_cast<float>(i) * 0.155f;
    loop.push_back(along(layout.node(twin)->centre, {std::cos(angle), std::sin(angle)}, 45));
  }
  const StrokeMeaning meaning = read_stroke(loop, layout, {{2, twin, true, true}}, false);
  CHECK(words_of(meaning) == "Partition A′ from A, B, C");
  CHECK(action_of(meaning) == *parse_action("partition A'|A,B,C"));
  const LinkPlace* link = layout.link(twin, 2);
  REQUIRE(link != nullptr);
  CHECK(distance(link->from, layout.node(2)->centre) < distance(link->to, layout.node(2)->centre));
}

#undef CHECK_SAYS

}  // namespace paxoscope::ui::certificates_test
