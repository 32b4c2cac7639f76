// Playing a traitor in a run: the timeline, pauses, sentences, undo, links, comparisons and metrics.
#include "analysis/metrics/experiment.h"
#include "engine/answers/answers.h"
#include "engine/run/journal_text.h"
#include "engine/run/pending.h"
#include "engine/run/run_inputs.h"
#include "tests/lab/byzantine/played_run.h"
#include "view/knowledge.h"
#include "view/lookup.h"

namespace paxoscope::byzantine_tests {
namespace {

const ArrowRecord& first_arrow(const Run& run, std::string_view type, ServerId to) {
  const std::vector<ArrowRecord>& arrows = run.timeline().arrows;
  const auto found = std::ranges::find_if(
      arrows, [&](const ArrowRecord& one) { return type_of(one) == type && one.to == to; });
  REQUIRE(found != arrows.end());
  return *found;
}

std::string arrows_text(const Timeline& timeline) {
  std::string text;
  for (const ArrowRecord& one : timeline.arrows)
    text += concat(one.message_id, " ", static_cast<int>(one.tray), static_cast<int>(one.fate),
                   static_cast<int>(one.lie), one.held ? " held " : " ", one.end_us, " ", one.released_event,
                   " ", one.slot.request, "\n");
  return text;
}

}  // namespace

TEST_SUITE("Byzantine runs") {
  TEST_CASE("the timeline follows a message through the tray, and undo takes each choice back") {
    const PlayedRun run;
    run.act({"play A", "propose A x=1", "propose A y=2", "deliver Request k1>A"});
    const uint64_t produced = run->event();
    CHECK(first_arrow(*run, "Request", 1).from == client_address(1));
    CHECK(first_arrow(*run, "PrePrepare", 4).tray == TrayState::waiting);
    std::vector<std::string> before;
    for (const char* choice :
         {"withhold PrePrepare A>D", "lie PrePrepare A>D request y=2", "send PrePrepare A>B",
          "withhold PrePrepare A>B", "drop PrePrepare A>C", "deliver PrePrepare A>D"}) {
      before.push_back(arrows_text(run->timeline()));
      run.act({choice});
      CHECK_MESSAGE(arrows_text(run->timeline()) != before.back(), choice);
    }
    const ArrowRecord& altered = first_arrow(*run, "PrePrepare", 4);
    CHECK(altered.fate == MessageFate::delivered);
    CHECK(altered.lie == LieKind::other_request);
    CHECK(altered.slot.request == Command::make(2, 1, "y=2").identity());
    CHECK(std::pair(altered.sent_event, altered.released_event) == std::pair(produced, produced + 2));
    CHECK(first_arrow(*run, "PrePrepare", 2).tray == TrayState::withheld);
    for (; !before.empty(); before.pop_back()) {
      REQUIRE(run->undo());
      CHECK(arrows_text(run->timeline()) == before.back());
    }
  }

  TEST_CASE("playing pauses when a message begins to wait in the tray, if it is asked to") {
    const PlayedRun run;
    run.act({"play A", "withhold every Commit A>all", "propose A x=1"});
    run->pause_at_tray(true);
    CHECK_FALSE(run->run_until(90'000));
    CHECK(run->at_pause());
    CHECK(run->world().waiting_in_tray() == 3);
    run.act({"send all"});
    run->run_until(90'000);
    CHECK(run.holds("held Reply A>k1"));  // The withheld Commits did not pause it.
    const uint64_t paused = run->event();
    run->seek(0);
    run->pause_at_tray(false);
    CHECK(run->run_until(90'000));
    CHECK(run->event() > paused);
  }

  TEST_CASE("each choice has a sentence of its own") {
    const PlayedRun run;
    const std::pair<const char*, const char*> steps[] = {
        {"play A", "You play as A, which is Byzantine."},
        {"propose A x=1", "Client k1 signs x=1 and sends it to A."},
        {"propose A y=2", "Client k2 signs y=2 and sends it to A."},
        {"deliver Request k1>A", ""},
        {"send PrePrepare A>B", "A sends PrePrepare to B."},
        {"lie PrePrepare A>D request", "A alters its PrePrepare to D, which now names y=2."},
        {"withhold PrePrepare A>C", "A withholds its PrePrepare to C."},
        {"duplicate PrePrepare A>C", "A's PrePrepare to C is duplicated."},
        {"drop PrePrepare A>C", "A's PrePrepare to C is dropped."},
        {"send all", "No message is waiting in the tray."},
        {"withhold every Commit A>C", "From now on, every Commit from A to C is withheld."},
        {"honest A", "Server A stops lying."},
        {"fire k1 timeout", "Client k1 times out, and resends x=1 to A, B, C and D."},
        {"isolate k2", "Client k2 is cut off from every server."},
        {"twin A", "Server A gets a twin, A′, which starts as its copy."},
        {"partition A,B|A',C,D", "The network is partitioned: A, B | C, D, A′."},
        {"play A off", "You stop playing as A."},
        {"byzantine B", "Server B becomes Byzantine."}};
    for (const auto& [action, title] : steps) {
      run.act({action});
      const EventView event = run.seen().event;
      if (*title != '\0')
        CHECK(event.title == title);
      else
        CHECK(has_text(event.reasons, "but A holds the PrePrepare to B, C and D in the tray."));
      CHECK_MESSAGE(!has_text(event.reasons, "The network loses"), event.reasons);
    }
    CHECK(has_text(run.seen().event.reasons, "safety is no longer guaranteed"));
    CHECK(run.seen().event.subtitle.ends_with("A and B are Byzantine"));
  }

  TEST_CASE("a script's step without an action is played although the first server has a twin") {
    const auto run = test::start(test::load_file("raft-one-way"));
    for (const char* action : {"byzantine A", "twin A"}) REQUIRE(run->perform(test::action(action)));
    run->seek(500);
    CHECK(run->now_us() > 500'000);
  }

  TEST_CASE("every event of a run with twins and lies can be observed, whatever the protocol") {
    for (const std::string& protocol : known_protocols()) {
      CAPTURE(protocol);
      const PlayedRun run(protocol, 3, {}, "[disk]\nlatency = '1ms'\n");
      run.act({"byzantine A", "twin A", "byzantine B", "twin B empty", "partition A,B|A',B',C",
               "propose A x=1", "propose A' y=2", "play B"});
      run.wait_ms(150);
      run.act({"send all", "crash A'", "heal all", "play B off", "restart A'"});
      run.wait_ms(60);
      for (uint64_t event = 0, last = run->event(); event <= last; ++event) {
        run->seek(event);
        const Observation seen = run.seen();
        REQUIRE_MESSAGE(seen.event.title.ends_with('.'), seen.event.title);
        CHECK_MESSAGE(!has_text(seen.event.title + seen.event.reasons, " to ."), seen.event.title,
                      seen.event.reasons);
      }
      run.act({"cut A'-C"});
      CHECK(pending_items(run->world()).back().text == "Messages from A′ to C");
      CHECK(summarize(*run).servers.size() == 5);
    }
  }

  TEST_CASE("a vote is marked as new only at the event that adds it") {
    const PlayedRun run;
    run.act({"propose A x=1", "deliver Request k1>A", "deliver PrePrepare A>B", "deliver PrePrepare A>C"});
    const auto new_votes = [&] {
      std::string text;
      for (const ServerView& server : run.seen().servers)
        for (const CertificateView& certificate : server.certificates)
          for (const VoteView& vote : certificate.votes)
            if (vote.changed)
              text +=
                  concat(server_label(server.id), ":", certificate.name, ":", server_label(vote.signer), " ");
      return text;
    };
    run.act({"deliver Prepare C>B"});
    CHECK(new_votes() == "B:Prepare:C B:Commit:B ");
    run.act({"heal all"});
    CHECK(new_votes() == "");
  }

  TEST_CASE("the pending list offers the held messages and the client's timeout") {
    const PlayedRun run;
    run.act({"play A", "propose A x=1", "deliver Request k1>A", "withhold PrePrepare A>B"});
    std::string held;
    for (const PendingItem& item : pending_items(run->world())) {
      if (item.action.kind == ActionKind::send_held) held += item.reason + "; ";
      if (item.possible) CHECK_MESSAGE(World(run->world()).perform(item.action), item.text);
      if (item.id == "client k1") CHECK(format_action(item.action) == "fire k1 timeout");
    }
    CHECK(held == "A has withheld it; it waits in the tray; it waits in the tray; ");
  }

  TEST_CASE("a correct server sees one server in place of two twins, and no marks") {
    const PlayedRun run;
    run.act(
        {"play A", "twin A", "propose A x=1", "deliver Request k1>A", "send all", "deliver PrePrepare A>B"});
    const Observation known = as_seen_by(run.seen(), run->timeline(), 2);
    CHECK(known.servers.size() == 4);
    CHECK(known.links.size() == 12);
    CHECK(known.byzantine.marked == 0);
    CHECK(known.byzantine.tray.empty());
    REQUIRE_FALSE(known.messages.empty());
    for (const MessageView& message : known.messages) CHECK(server_of(known, message.to) != nullptr);
    const Observation twin = as_seen_by(run.seen(), run->timeline(), twin_address(1));
    CHECK(server_of(twin, 1) == nullptr);
    CHECK(server_of(twin, twin_address(1)) != nullptr);
  }

  TEST_CASE("a journal with tray actions replays to the same state, and repeats on the other side") {
    const PlayedRun run;
    equivocate(run);
    run.wait_ms(30);
    run.act({"twin A", "cut A'-B", "lie every Commit A'>all forge D", "send all"});
    run.wait_ms(100);
    RunInputs inputs;
    inputs.journal = format_journal(run->journal());
    const auto replayed = start_run(cluster_toml("pbft", 4), inputs);
    REQUIRE_MESSAGE(replayed, replayed.error().text);
    (*replayed)->seek(run->event());
    CHECK((*replayed)->state_hash() == run->state_hash());

    const PlayedRun compared;
    REQUIRE(compared->stand_beside({"pbft", {"Z3.digest"}}));
    compared.act({"play A", "propose A x=1", "propose A y=2", "deliver Request k1>A"});
    compared.act({concat("lie ", first_arrow(*compared, "PrePrepare", 4).message_id, " request y=2")});
    CHECK(first_arrow(*compared->beside(), "PrePrepare", 4).lie == LieKind::other_request);
  }

  TEST_CASE("replaying without a rule repeats the choice for the older of two similar messages") {
    const PlayedRun run;
    run.act({"play A", "propose A x=1", "propose A y=2", "deliver Request k1>A", "deliver Request k2>A"});
    run.act({concat("send ", first_arrow(*run, "PrePrepare", 2).message_id)});
    run.wait_ms(20);
    const auto skipped = run->branch_with_rules({"Z3.digest"}, "without");
    REQUIRE(skipped);
    CHECK(skipped->empty());
    CHECK(run.holds("entry B 1 x=1"));
    CHECK(run.holds("lacks B y=2"));
  }

  TEST_CASE("acting in the past gives another choice a branch of its own") {
    const PlayedRun run;
    equivocate(run);
    run.wait_ms(20);
    REQUIRE(run.holds("entry D 1 y=2"));
    run->seek(first_arrow(*run, "PrePrepare", 4).released_event - 1);
    run.act({"send PrePrepare A>D"});
    run.wait_ms(20);
    CHECK(run.holds("entry D 1 x=1"));
    CHECK(first_arrow(*run, "PrePrepare", 4).lie == LieKind::none);
    REQUIRE(run->undo());
    CHECK(first_arrow(*run, "PrePrepare", 4).lie == LieKind::other_request);
  }

  TEST_CASE("exam answers are refused where logs do not determine what can happen") {
    const auto answers = [](const PlayedRun& run) {
      return exam_answers(run->world(), run->simulation().state().chosen);
    };
    CHECK_FALSE(answers(PlayedRun()));
    const PlayedRun raft("raft", 3);
    CHECK(answers(raft));
    raft.act({"byzantine A"});
    CHECK(has_text(answers(raft).error().text, "Byzantine"));
  }

  TEST_CASE("metrics give PBFT five message delays, and its quadratic number of messages") {
    const std::string workload =
        "[network]\nlatency = '10ms'\n[byzantine]\ncheckpoint_interval = 100\n[[client]]\nserver = "
        "'A'\noperations = 5\n";
    for (const auto& [servers, messages] : {std::pair(4U, 24U), std::pair(7U, 84U), std::pair(10U, 180U)}) {
      const PlayedRun run("pbft", servers, {}, workload);
      Experiment experiment(*run, {.until_us = 700'000});
      experiment.finish();
      const RunMetrics& metrics = experiment.series().front().runs.front();
      CHECK(metrics.total.completed == 5);
      CHECK(metrics.total.max_us == 50'000);
      CHECK(metrics.peer_messages == 5 * messages);
      CHECK(spread_of(metric_definitions().back(), {&metrics, 1}).median == messages);
    }
  }

  TEST_CASE("metrics repeat the traitor's choices for other seeds, and label the fault") {
    const PlayedRun run;
    run.act({"play A", "propose A x=1", "deliver Request k1>A"});
    for (const ServerId backup : {2, 3, 4})
      run.act({concat("send ", first_arrow(*run, "PrePrepare", backup).message_id)});
    Experiment experiment(*run, {.seeds = 3, .until_us = 90'000});
    experiment.finish();
    for (const RunMetrics& metrics : experiment.series().front().runs) {
      CHECK(metrics.total.completed == 1);
      CHECK(metrics.faults.at(0).label == "A Byzantine");
    }
  }
}

}  // namespace paxoscope::byzantine_tests
