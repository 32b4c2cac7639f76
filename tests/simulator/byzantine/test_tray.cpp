// Playing a Byzantine server: the tray, lies about single messages, and standing lies.
#include <set>

#include "base/text.h"
#include "traitor_bench.h"

namespace test_tray {

using namespace paxoscope;
using namespace paxoscope::traitor_bench;

constexpr uint64_t kFirstRequest = uint64_t{1} << 32 | 1, kSecondRequest = uint64_t{2} << 32 | 1;

/// The played primary A has a PrePrepare for x=1 waiting for each backup. A second client has signed y=2.
Bench played_primary() {
  Bench bench("pbft", cluster_of(4));
  bench.act({"play A", "propose A x=1", "propose A y=2", "lose Request k2>A", "deliver Request k1>A"});
  return bench;
}

TrayEntry tray_entry(const Bench& bench, uint64_t message_id) {
  for (const TrayEntry& entry : bench.seen().byzantine.tray)
    if (entry.message_id == message_id) return entry;
  FAIL("message ", message_id, " is not in the tray");
  return {};
}

TEST_CASE("tray: a played server's messages wait until they are sent, withheld or altered") {
  Bench bench = played_primary();
  const std::vector<MessageView> held = bench.messages("PrePrepare");
  REQUIRE(held.size() == 3);
  CHECK(bench.world.waiting_in_tray() == 3);
  CHECK(bench.world.played() == server_bit(kA));
  CHECK(bench.refusal("deliver PrePrepare A>B") ==
        concat("message ", held[0].id, " is still in the tray; send it first with: send ", held[0].id));

  bench.act({"send PrePrepare A>B", "withhold PrePrepare A>C", "lie PrePrepare A>D request"});
  const std::vector<MessageView> after = bench.messages("PrePrepare");
  REQUIRE(after.size() == 3);
  for (size_t i = 0; i < 3; ++i) CHECK(after[i].id == held[i].id);
  CHECK(after[0].tray == TrayState::sent);
  CHECK(after[1].tray == TrayState::withheld);
  CHECK(after[2].lie == LieKind::other_request);
  CHECK(after[2].slot.request == kSecondRequest);
  const TrayEntry altered = tray_entry(bench, held[2].id);
  CHECK(altered.slot.request == kFirstRequest);
  CHECK(altered.told.request.view() == "y=2");
  CHECK(altered.sent_event == bench.world.event());

  bench.act("send all");
  bench.run_ms(15);
  CHECK(tray_entry(bench, held[0].id).state == TrayState::delivered);
  CHECK(tray_entry(bench, held[1].id).state == TrayState::withheld);
  bench.act({"cut A>C", "send PrePrepare A>C"});
  CHECK(tray_entry(bench, held[1].id).state == TrayState::lost);
}

TEST_CASE("tray: leaving a server sends what waits, and later messages flow again") {
  Bench bench = played_primary();
  bench.act({"withhold PrePrepare A>D", "play A off"});
  CHECK(bench.world.waiting_in_tray() == 0);
  bench.run_ms(60);
  CHECK(bench.value(kB, "x") == "1");
  CHECK(bench.value(kD, "x").empty());
  CHECK_FALSE(bench.world.is_correct(kA));
}

TEST_CASE("tray: a duplicate lets one receiver get an honest and an altered copy") {
  for (const bool from_tray : {true, false}) {
    Bench bench = played_primary();
    if (!from_tray) bench.act("send all");
    bench.act({"duplicate PrePrepare A>B", "lie PrePrepare A>B request y=2", "send all"});
    const std::vector<MessageView> copies = bench.messages("PrePrepare", kA, kB);
    REQUIRE(copies.size() == 2);
    CHECK(copies[0].slot.request == kFirstRequest);
    CHECK(copies[1].slot.request == kSecondRequest);
    for (const MessageView& copy : copies) CHECK(copy.tray == TrayState::sent);
  }
}

TEST_CASE("tray: a message in flight can be altered on time, or withheld and sent later") {
  Bench bench = played_primary();
  bench.act("play A off");
  const MessageView before = bench.messages("PrePrepare", kA, kB).at(0);
  bench.act({"lie PrePrepare A>B next-index", "withhold PrePrepare A>C"});
  const MessageView after = bench.messages("PrePrepare", kA, kB).at(0);
  CHECK(after.id == before.id);
  CHECK(after.deliver_us == before.deliver_us);
  CHECK(after.slot.index == 2);
  bench.run_ms(30);
  CHECK(bench.messages("PrePrepare", kA, kC).at(0).tray == TrayState::withheld);
  bench.act({"send PrePrepare A>C", "deliver PrePrepare A>C"});
  CHECK(bench.messages("Prepare", kC).size() == 3);
}

TEST_CASE("tray: a forged message is delivered, and earns no vote") {
  Bench bench = played_primary();
  bench.act("lie PrePrepare A>B forge C");
  CHECK(bench.messages("PrePrepare", kA, kB).at(0).slot.forged_name == kC);
  REQUIRE(bench.world.signed_messages().size() == 1);
  CHECK(bench.world.signed_messages()[0].lie == LieKind::forge);
  bench.act("deliver PrePrepare A>B");
  CHECK(bench.world.touched() == kB);
  CHECK(bench.messages("Prepare").empty());
}

TEST_CASE("tray: heartbeats do not wait, and a retransmission repeats the earlier choice") {
  Bench bench("raft", cluster_of(3));
  bench.act("fire A election");
  bench.run_ms(200);
  bench.act("play A");
  const Epoch term = bench.world.host(kA)->facts.leads;
  bench.run_ms(1000);
  CHECK(bench.world.waiting_in_tray() == 0);
  CHECK(bench.world.host(kA)->facts.leads == term);

  Bench replier("pbft", cluster_of(4));
  replier.act({"propose A x=1", "cut A>k1,C>k1,D>k1", "play B"});
  for (int round = 0; round < 5; ++round) {
    replier.act("send all");
    replier.run_ms(12);
    if (!replier.messages("Reply", kB).empty()) break;
  }
  REQUIRE(replier.messages("Reply", kB).size() == 1);
  replier.act({"fire k1 timeout", "deliver Request k1>B"});
  CHECK(replier.messages("Reply", kB).size() == 1);
  replier.act({"lie Reply B>k1 wrong-reply", "fire k1 timeout", "deliver Request k1>B"});
  const std::vector<MessageView> replies = replier.messages("Reply", kB);
  REQUIRE(replies.size() == 2);
  CHECK(replies[1].tray == TrayState::sent);
  CHECK(replies[1].lie == LieKind::wrong_reply);
}

TEST_CASE("standing lies: the newest one that applies is used, until the server is honest again") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"byzantine A", "lie every message A>all next-view", "lie every PrePrepare A>C next-index",
             "withhold every PrePrepare A>D", "lie every message A>B wrong-reply", "propose A x=1",
             "deliver Request k1>A"});
  CHECK(bench.messages("PrePrepare", kA, kB).at(0).lie == LieKind::next_view);
  CHECK(bench.messages("PrePrepare", kA, kC).at(0).lie == LieKind::next_index);
  CHECK(bench.messages("PrePrepare", kA, kD).at(0).tray == TrayState::withheld);
  CHECK(bench.seen().byzantine.standing_lies.size() == 4);

  bench.act({"honest A", "propose A y=2", "deliver Request k2>A"});
  for (const ServerId backup : {kB, kC, kD}) {
    const MessageView newest = bench.messages("PrePrepare", kA, backup).back();
    CHECK(newest.slot.request == kSecondRequest);
    CHECK(newest.lie == LieKind::none);
    CHECK(newest.tray == TrayState::sent);
  }
}

TEST_CASE("tray: memory stays bounded, and a silent server does not displace what the user withheld") {
  WorldConfig config = cluster_of(4);
  config.clients.push_back({.server = kA, .think_us = 1000});
  Bench bench("pbft", config);
  bench.act("play D");
  bench.run_ms(35);
  const uint64_t kept = bench.messages("Prepare", kD, kA).at(0).id;
  bench.act({"withhold Prepare D>A", "withhold every message D>all"});
  const size_t earlier = bench.world.traitors()->tray().size();
  bench.run_ms(1500);
  CHECK(bench.world.traitors()->tray().size() == earlier + Traitors::kMaxWithheldByStandingLies);
  CHECK(tray_entry(bench, kept).state == TrayState::withheld);

  bench.act("honest D");
  bench.run_ms(3000);
  CHECK(bench.world.waiting_in_tray() == Traitors::kMaxHeld);
  bench.act("send all");
  CHECK(bench.world.traitors()->tray().size() == Traitors::kMaxSent + Traitors::kMaxWithheldByStandingLies);
}

TEST_CASE("tray: every choice gives another state hash and another situation") {
  std::set<uint64_t> hashes, situations;
  const auto choices = {
      "clock B +0ms",        "send PrePrepare A>B",        "withhold PrePrepare A>B",
      "play A off",          "withhold PrePrepare A>C",    "withhold every Commit A>B",
      "drop PrePrepare A>B", "lie PrePrepare A>B request", "lie every Commit A>B next-view"};
  for (const char* choice : choices) {
    Bench bench = played_primary();
    bench.act(choice);
    hashes.insert(bench.world.state_hash());
    situations.insert(bench.world.server_situation(0));
  }
  CHECK(hashes.size() == choices.size());
  // A dropped message and a sent one differ only in the network, which is no part of a server's situation.
  CHECK(situations.size() == choices.size() - 1);
}

}  // namespace test_tray
