// The Pending tool and the actions that wait for a click on a server.
#include <algorithm>

#include "tests/ui/input.h"
#include "tests/ui/shown.h"
#include "ui/views/tools/pending/pending_list.h"

namespace paxoscope::ui::pending_test {
namespace {

constexpr char kQuietRaft[] = R"(
title = "Five servers"
protocols = ["raft"]
duration = "1min"
[cluster]
servers = 5
election_timeout = "400ms"
[network]
latency = "10ms"
)";

struct Lab : Shown {
  Lab() : Shown(kQuietRaft) {}
  Observation seen() { return app.run()->observe({1, 4}); }
  Action last_action() { return app.run()->journal().back().action; }
  void act(const char* action, const char* server) {
    press(action);
    press(server);
  }
};

std::vector<uint64_t> ids_of(const PendingMessages& messages) {
  std::vector<uint64_t> ids;
  for (const MessageView* message : messages) ids.push_back(message->id);
  return ids;
}

TEST_CASE("controls: an action waits for one click on a server") {
  Lab lab;
  lab.act("Time out", "Server C");
  CHECK(lab.seen().servers[2].role == Role::candidate);
  lab.act("Crash", "Server B");
  CHECK(lab.seen().servers[1].status == ServerStatus::down);
  lab.press("Server D");
  CHECK(lab.app.run()->journal().size() == 2);
  lab.act("Crash", "Server B");
  CHECK(lab.seen().servers[1].status == ServerStatus::up);
  lab.act("Propose", "Server C");
  CHECK(format_action(lab.last_action()) == "propose C x=1");
}

TEST_CASE("controls: a cancelled action does nothing") {
  Lab lab;
  lab.press("Crash");
  SUBCASE("Cancel") {
    lab.press("Cancel");
  }
  SUBCASE("the same button") {
    lab.press("Crash");
  }
  SUBCASE("Escape") {
    press_key(lab, ImGuiKey_Escape);
  }
  lab.press("Server B");
  CHECK(lab.app.run()->journal().empty());
}

TEST_CASE("controls: a partition needs a server on each side, and Heal ends it") {
  Lab lab;
  CHECK(lab.value("Heal") == "unavailable");
  lab.press("Partition");
  CHECK(lab.value("Apply the partition") == "unavailable");
  for (const char* server : {"Server A", "Server B", "Server C", "Server D", "Server E"}) lab.press(server);
  CHECK(lab.value("Apply the partition") == "unavailable");
  for (const char* server : {"Server C", "Server D", "Server E"}) lab.press(server);
  lab.press("Apply the partition");
  CHECK(format_action(lab.last_action()) == "partition A,B|C,D,E");
  lab.press("Heal");
  CHECK(format_action(lab.last_action()) == "heal all");
}

TEST_CASE("controls: More faults pauses a server and cuts one direction") {
  Lab lab;
  for (const char* name : {"More faults", "Pause or resume a server…", "Pause D"}) lab.press(name);
  CHECK(format_action(lab.last_action()) == "pause D");
  for (const char* name : {"More faults", "Cut a link in one direction…", "From B…", "Cut B to E"})
    lab.press(name);
  CHECK(format_action(lab.last_action()) == "cut B>E");
}

TEST_CASE("pending: messages are delivered, dropped and filtered") {
  Lab lab;
  lab.press("Pending");
  lab.press("Time out: A's election timer");
  CHECK(lab.count("Deliver: ") == 4);
  lab.press("Drop: RequestVote from A to E");
  lab.press("Deliver: RequestVote from A to B");
  CHECK(lab.count("Deliver: ") == 3);
  lab.press("Messages from or to B");
  CHECK(lab.count("Deliver: ") == 1);
  lab.press("Messages of all servers");
  lab.press("Filter by kind");
  lab.press("Only RequestVote");
  CHECK(lab.count("Deliver: ") == 2);
}

TEST_CASE("pending: the keyboard chooses, delivers and drops") {
  Lab lab;
  lab.press("Pending");
  lab.press("Time out: A's election timer");
  const std::vector<MessageView> sent = lab.seen().messages;
  press_key(lab, ImGuiKey_Enter);
  CHECK(lab.app.run()->journal().size() == 1);
  press_key(lab, ImGuiKey_DownArrow);
  press_key(lab, ImGuiKey_DownArrow);
  press_key(lab, ImGuiKey_Delete);
  CHECK(lab.last_action() == Action{.kind = ActionKind::drop, .message_id = sent[2].id});
  press_key(lab, ImGuiKey_Enter);
  CHECK(lab.last_action() == Action{.kind = ActionKind::deliver, .message_id = sent[1].id});
}

TEST_CASE("pending: stale messages fold, and are dropped in one action that a link can hold") {
  Lab lab;
  lab.press("Pending");
  lab.press("Time out: A's election timer");
  lab.press("Time out: A's election timer");
  for (const char* name : {"Deliver: RequestVote from A to B", "Deliver: RequestVote from A to C"})
    lab.press(name);
  const size_t before = lab.seen().messages.size();
  const int listed = lab.count("Deliver: ");
  lab.press("2 are stale");
  CHECK(lab.count("Deliver: ") == listed + 2);
  lab.press("Drop stale");
  CHECK(lab.seen().messages.size() == before - 2);
  CHECK(lab.find("Drop stale") == nullptr);
  CHECK(parse_action(format_action(lab.last_action())) == lab.last_action());
  lab.press("Undo the last action");
  CHECK(lab.seen().messages.size() == before);
}

TEST_CASE("pending: messages for a server that is down wait for its restart") {
  Lab lab;
  lab.press("Pending");
  lab.act("Crash", "Server E");
  lab.press("Time out: A's election timer");
  CHECK(lab.count("Deliver: ") == 3);
  CHECK(lab.find("1 waits for E") != nullptr);
  lab.press("Restart E");
  CHECK(lab.count("Deliver: ") == 4);
}

TEST_CASE("pending: rows under the pointer keep their places") {
  std::vector<MessageView> messages(7);
  for (size_t i = 0; i < messages.size(); ++i) messages[i].id = i;
  PendingMessages rows = {&messages[6], &messages[5], &messages[3], &messages[1]};
  keep_rows(rows, {3, 2, 1});
  CHECK(ids_of(rows) == std::vector<uint64_t>{3, 6, 1, 5});
  rows = {&messages[5], &messages[1]};
  keep_rows(rows, {3, 6, 1, 5});
  CHECK(ids_of(rows) == std::vector<uint64_t>{1, 5});
}

TEST_CASE("pending: a long list of drops is divided into actions that can be read back") {
  std::vector<MessageView> messages(300);
  PendingMessages all;
  for (MessageView& message : messages) {
    message.id = 100'000 + all.size();
    all.push_back(&message);
  }
  std::vector<uint64_t> dropped;
  for (const Action& action : drop_actions(all)) {
    CHECK(parse_action(format_action(action)) == action);
    dropped.push_back(action.message_id);
    dropped.insert(dropped.end(), action.more_messages.begin(), action.more_messages.end());
  }
  CHECK(dropped == ids_of(all));
  for (const char* text : {"drop 4,4", "drop 4,", "drop 4,0", "deliver 4,5"})
    CHECK_FALSE(parse_action(text).has_value());
}

TEST_CASE("pending: a drop that names a message that is not in flight drops nothing") {
  Lab lab;
  lab.act("Time out", "Server A");
  const uint64_t first = lab.seen().messages.front().id;
  CHECK_FALSE(lab.app.run()
                  ->perform({.kind = ActionKind::drop, .message_id = first, .more_messages = {999}})
                  .has_value());
  CHECK(lab.seen().messages.size() == 4);
}

}  // namespace
}  // namespace paxoscope::ui::pending_test
