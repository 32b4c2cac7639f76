// Message labels in the cluster view: who gets one, what it covers, and how it moves.
#include <doctest/doctest.h>

#include <algorithm>
#include <cctype>
#include <memory>

#include "base/rng.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "tests/required.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/screen.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/cluster_view.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui::message_labels_test {

const Rect kSquare{{0, 0}, {456, 480}};

/// Invented messages among five servers.
struct Scene {
  Screen screen;
  Observation seen;
  Timeline timeline;
  Scenario scenario;
  std::vector<LessonStep> lesson;
  StageLayout layout = lay_out_stage(kSquare, first_servers(5), 1, {.title = 44});
  std::vector<Capsule> capsules;

  MessageView& send(ServerId from, ServerId to, uint64_t event = 0) {
    MessageView& message = seen.messages.emplace_back();
    message.id = seen.messages.size();
    message.from = from;
    message.to = to;
    message.name = "AppendEntries";
    message.value = std::to_string(message.id);
    message.summary = "term 4, entries 3–5";
    message.deliver_us = 10'000;
    ArrowRecord& arrow = timeline.arrows.emplace_back();
    arrow.message_id = message.id;
    arrow.sent_event = event;
    return message;
  }

  void place(TimeUs now, const MessageFocus& focus = {}, bool playing = false) {
    place_messages({{scenario, lesson, now, 0, playing}, seen, timeline}, layout, capsules, {}, {}, focus);
  }

  const Capsule& capsule(uint64_t id) const {
    const auto found =
        std::find_if(capsules.begin(), capsules.end(), [&](const Capsule& one) { return one.id == id; });
    REQUIRE(found != capsules.end());
    return *found;
  }

  void check_apart() const {
    for (const Capsule& one : capsules)
      for (const Capsule& other : capsules)
        if (one.id < other.id) CHECK_FALSE(overlap(capsule_rect(one), capsule_rect(other)));
  }
};

TEST_CASE("a label's second line is the summary, or the value if there is none") {
  Scene scene;
  scene.send(1, 3);
  scene.place(5'000);
  CHECK(scene.capsule(1).form == CapsuleForm::full);
  CHECK(scene.capsule(1).details == "term 4, entries 3–5");
  scene.seen.messages[0].summary.clear();
  scene.place(5'000);
  CHECK(scene.capsule(1).details == "1");
}

TEST_CASE("the chosen message gets a label first, then the current step's, and the rest are dots") {
  Scene scene;
  scene.seen.event.number = 9;
  for (const uint64_t event : {3, 4, 9, 5}) scene.send(3, 4, event);  // This link has room for one label.
  scene.place(5'000);
  CHECK(scene.capsule(3).labelled());
  CHECK(scene.capsule(2).form == CapsuleForm::dot);
  scene.check_apart();
  scene.place(5'000, {.labelled = 2});
  CHECK(scene.capsule(2).labelled());
  scene.check_apart();
}

TEST_CASE("of earlier steps only the four newest messages get labels, and no stale one") {
  Scene scene;
  scene.seen.event.number = 9;
  for (ServerId from = 1; from <= 5; ++from)
    for (ServerId to = from + 1; to <= 5; ++to) scene.send(from, to).summary = "term 4";
  scene.seen.messages.back().stale = true;
  scene.place(5'000);
  for (const Capsule& capsule : scene.capsules)
    CHECK(capsule.labelled() == (capsule.id >= 6 && capsule.id <= 9));
}

TEST_CASE("a broadcast has two labels, and a dot for each other message") {
  Scene scene;
  for (ServerId from = 1; from <= 5; ++from)
    for (ServerId to = from + 1; to <= 5; ++to) scene.send(from, to).value = "7";
  scene.place(0);
  CHECK(scene.capsules.size() == 10);
  CHECK(std::count_if(scene.capsules.begin(), scene.capsules.end(),
                      [](const Capsule& one) { return one.labelled(); }) == 2);
  scene.check_apart();
}

TEST_CASE("while playing, dots that cover each other are stacked, and heartbeats stay apart") {
  Scene scene;
  for (int i = 0; i < 9; ++i) scene.send(3, 4);
  for (int i = 0; i < 2; ++i) scene.send(3, 4).family = MessageFamily::heartbeat;
  scene.place(5'000, {}, true);
  uint32_t messages = 0;
  for (const Capsule& capsule : scene.capsules) messages += capsule.count;
  CHECK(messages == 11);
  CHECK(std::count_if(scene.capsules.begin(), scene.capsules.end(),
                      [](const Capsule& one) { return one.form == CapsuleForm::dot; }) == 1);
  CHECK(scene.capsule(10).form == CapsuleForm::heartbeat);
  CHECK(scene.capsule(11).form == CapsuleForm::heartbeat);
}

TEST_CASE("numbered messages of one instant hide each other nowhere, whichever has the label") {
  Scene scene;
  MessageFocus focus;
  for (ServerId from = 1; from <= 5; ++from)
    for (ServerId to = 1; to <= 5; ++to)
      if (from != to) focus.numbered.insert(focus.numbered.begin(), scene.send(from, to).id);
  for (int i = 0; i < 8; ++i) focus.numbered.push_back(scene.send(1, 2).id);
  scene.seen.messages.back().family = MessageFamily::heartbeat;
  scene.send(2, 3);  // Not numbered, so not drawn.
  for (size_t row = 0; row < focus.numbered.size(); ++row) {
    CAPTURE(row);
    focus.labelled = focus.numbered[row];
    scene.place(0, focus);
    REQUIRE(scene.capsules.size() == focus.numbered.size());
    CHECK(scene.capsule(focus.labelled).number == row + 1);
    for (const Capsule& capsule : scene.capsules) CHECK(capsule.labelled() == (capsule.id == focus.labelled));
    scene.check_apart();
  }
}

TEST_CASE("if there are too many numbered messages, the last become plain dots") {
  Scene scene;
  MessageFocus focus;
  for (int i = 0; i < 200; ++i) focus.numbered.push_back(scene.send(1, 2).id);
  scene.place(0, focus);
  REQUIRE(scene.capsules.size() == 200);
  CHECK(scene.capsule(1).number == 1);
  CHECK(scene.capsule(200).number == 0);
  std::erase_if(scene.capsules, [](const Capsule& capsule) { return capsule.number == 0; });
  scene.check_apart();
}

/// Draws the cluster view on its own, frame after frame.
struct View {
  Screen screen;
  Selection selection;
  TimelineView timeline_view;
  Memory memory;
  Semantics semantics;
  std::vector<Command> commands;

  std::vector<LayoutBox> draw(const Frame& frame, const Rect& area) {
    bool animating = false;
    Context context{frame, selection, timeline_view, memory, semantics, commands, animating};
    ImGui::NewFrame();
    begin_pointer_frame();
    semantics.begin_frame();
    const LayoutRecorder recorder;
    draw_cluster(context, area, {.top_margin = 44});
    ImGui::EndFrame();
    return recorder.boxes;
  }
};

TEST_CASE("hovering over a label or a dot shows the message's summary and all its fields") {
  Observation seen;
  for (const ServerId id : first_servers(5)) seen.servers.emplace_back().id = id;
  for (uint64_t id = 1; id <= 5; ++id) {
    MessageView& message = seen.messages.emplace_back();
    message.id = id;
    message.from = 3;
    message.to = 4;
    message.name = "Accept";
    message.summary = concat("entry ", id);
    message.fields = {{"Index", index_value(id)}, {"Session", text_value(concat("s", id))}};
  }
  const Scenario scenario;
  const std::vector<LessonStep> lesson;
  const Timeline timeline;
  const Frame frame{{scenario, lesson}, seen, timeline};
  View view;
  view.draw(frame, kSquare);
  const std::vector<SemanticItem> items = view.semantics.items();
  const std::string names = view.semantics.text();
  std::string cards;
  for (const SemanticItem& item : items) {
    if (names.compare(item.label_at, 6, "Accept") != 0) continue;
    ImGui::GetIO().MousePos = {static_cast<float>(item.x + item.width * 0.5),
                               static_cast<float>(item.y + item.height * 0.5)};
    for (const LayoutBox& box : view.draw(frame, kSquare))
      if (box.on_overlay) cards += box.name + "|";
  }
  for (int id = 1; id <= 5; ++id)
    CHECK(cards.find(concat("Accept from C to D|entry ", id, "|Index|", id, "|Session|s", id, "|")) !=
          std::string::npos);
}

std::unique_ptr<Run> start_run(const char* protocol, ServerId servers, uint64_t seed) {
  const auto scenario =
      load_scenario(concat("title = \"Labels\"\nprotocols = [\"", protocol,
                           "\"]\nduration = \"10s\"\n[cluster]\nservers = ", servers,
                           "\nelection_timeout = \"100ms\"\n[network]\nlatency = [\"6ms\", \"24ms\"]\n"
                           "[[client]]\nserver = \"B\"\nstart = \"0ms\"\nthink = \"10ms\"\n"),
                    "labels");
  REQUIRE(scenario.has_value());
  return required(Run::create(*scenario, {.protocol = protocol, .seed = seed, .switches_off = {}}));
}

/// Returns whether the run accepted the action; it refuses to crash a server that is down, for example.
bool act_at_random(Run& run, ServerId servers, Rng& rng) {
  const auto server = [&] { return server_label(static_cast<ServerId>(1 + rng.next() % servers)); };
  const std::string a = server();
  const std::string b = server();
  const std::string actions[] = {"crash " + a,   "restart " + a,
                                 "isolate " + a, concat("cut ", a, "-", b),
                                 "heal all",     concat("propose ", a, " x=1")};
  const auto action = parse_action(actions[rng.next() % std::size(actions)]);
  return action.has_value() && run.perform(*action).has_value();
}

/// Heals all links and restarts all servers, so that messages flow again.
void repair(Run& run) {
  CHECK(run.perform(*parse_action("heal all")).has_value());
  for (const ServerView& server : run.observe({1, 1}).servers)
    if (server.status == ServerStatus::down)
      CHECK(run.perform(*parse_action("restart " + server_label(server.id))).has_value());
}

TEST_CASE("in randomized runs no label covers a server or another label, at rest or while playing") {
  const std::vector<LessonStep> lesson;
  for (const char* protocol : {"omnipaxos", "raft"}) {
    for (const ServerId servers : {3U, 5U, 7U, 16U}) {
      View view;
      Rng rng(servers);
      const std::unique_ptr<Run> run = start_run(protocol, servers, rng.next());
      size_t labels = 0;
      for (int round = 0; round < 12; ++round) {
        if (round % 4 == 0) repair(*run);
        if (round % 4 > 1) act_at_random(*run, servers, rng);
        const TimeUs start = round * 80'000 + static_cast<TimeUs>(rng.next() % 70'000);
        const Rect area = round % 3 == 2 ? Rect{{0, 0}, {320, 320}} : kSquare;
        view.selection.server = static_cast<ServerId>(rng.next() % (servers + 1));
        for (int tick = 0; tick < 5; ++tick) {
          const TimeUs now = start + tick * 2'000;
          INFO(std::string(protocol), " with ", servers, " servers at ", now, " us, width ", area.width());
          run->run_until(now);
          const Observation seen = run->observe({1, 1});
          const std::vector<LayoutBox> boxes =
              view.draw({{run->scenario(), lesson, now, 0, tick > 0}, seen, run->timeline()}, area);
          CHECK(layout_faults(boxes, view.semantics, {320, 12}) == "");
          for (const LayoutBox& box : boxes) {
            if (box.kind != LayoutBox::Kind::label) continue;
            CHECK(inside(box.rect, area));
            labels += std::isupper(static_cast<unsigned char>(box.name[0])) != 0 ? 1 : 0;
          }
        }
      }
      INFO(std::string(protocol), " with ", servers, " servers");
      CHECK(labels >= 20);
    }
  }
}

TEST_CASE("while a randomized run plays, a label stays with its message and only moves forward, smoothly") {
  const Screen screen;
  const std::vector<LessonStep> lesson;
  for (const ServerId servers : {3U, 5U, 7U, 16U}) {
    Rng rng(servers);
    const std::unique_ptr<Run> run = start_run(servers % 4 == 3 ? "omnipaxos" : "raft", servers, rng.next());
    const StageLayout layout = lay_out_stage(kSquare, first_servers(servers), 1, {.title = 44});
    std::vector<Capsule> capsules;
    size_t moves = 0;
    for (TimeUs now = 250'000; now < 400'000; now += 500) {
      if (now % 50'000 == 0) act_at_random(*run, servers, rng);
      run->run_until(now);
      const Observation seen = run->observe({1, 1});
      const std::vector<Capsule> before = capsules;
      place_messages({{run->scenario(), lesson, now, 0, true}, seen, run->timeline()}, layout, capsules);
      for (const Capsule& old : before) {
        const auto in_flight = [&](const MessageView& message) { return message.id == old.id; };
        if (!old.labelled() || std::none_of(seen.messages.begin(), seen.messages.end(), in_flight)) continue;
        INFO(servers, " servers at ", now, " us, message ", old.id);
        const auto label = std::find_if(capsules.begin(), capsules.end(),
                                        [&](const Capsule& one) { return one.id == old.id; });
        REQUIRE(label != capsules.end());
        CHECK(label->form == old.form);
        CHECK(label->aside == old.aside);
        CHECK(label->behind >= old.behind - 0.01f);
        // At most twice as fast as the message itself.
        CHECK(label->behind - old.behind <=
              2 * (label->progress - old.progress) * (old.behind + old.ahead) + 0.01f);
        moves += label->behind > old.behind ? 1 : 0;
      }
    }
    CAPTURE(servers);
    CHECK(moves >= 50);
  }
}

}  // namespace paxoscope::ui::message_labels_test
