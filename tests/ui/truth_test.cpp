// What the screen says of a run is so: counts, ballots, marks.
#include <algorithm>
#include <cctype>
#include <functional>

#include "base/text.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {
namespace {

constexpr std::string_view kNone = "\xe2\x80\x93";  // how a value is shown that there is none of

/// Calls `look` at every event of a scenario under this protocol.
void at_each_event(const char* id, const char* protocol,
                   const std::function<void(const Observation&)>& look) {
  Shown shown(id, 0, 1440);
  RunOptions options;
  options.protocol = protocol;
  const auto run = Run::create(shown.app.run()->scenario(), options);
  REQUIRE(run);
  do look((*run)->observe({1, 1}));
  while ((*run)->step(StepUnit::event));
}

/// "A adopts the log of – up to 0": a sentence has words for what there is none of. "A – B" is a link.
bool speaks_of_nothing(std::string_view sentence) {
  for (size_t at = sentence.find(kNone); at != std::string_view::npos; at = sentence.find(kNone, at + 1)) {
    const std::string_view rest = sentence.substr(at + kNone.size());
    const bool alone = at > 0 && sentence[at - 1] == ' ';
    if (alone && (rest.size() < 2 || std::islower(static_cast<unsigned char>(rest[1])) != 0)) return true;
  }
  return false;
}

/// "3 of 2".
bool has_more_than_all(std::string_view text) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  for (size_t at = text.find(" of "); at != std::string_view::npos; at = text.find(" of ", at + 1)) {
    size_t from = at;
    while (from > 0 && is_digit(text[from - 1])) --from;
    if (from == at || at + 4 == text.size() || !is_digit(text[at + 4])) continue;
    if (std::stoul(std::string(text.substr(from))) > std::stoul(std::string(text.substr(at + 4))))
      return true;
  }
  return false;
}

struct Played {
  const char* scenario;
  const char* protocol;
};

TEST_CASE("no event speaks of a ballot that there is none of") {
  for (const char* id : {"steady-replication", "replace-one", "joiner-crash"}) {
    std::string wrong;
    at_each_event(id, "omnipaxos", [&](const Observation& seen) {
      for (const std::string* text : {&seen.event.title, &seen.event.cause_text})
        if (speaks_of_nothing(*text)) wrong = *text;
      for (const NoteView& note : seen.event.notes)
        if (speaks_of_nothing(note.sentence)) wrong = note.sentence;
    });
    CHECK(wrong == "");
  }
}

TEST_CASE("no server has more of something than all of it") {
  for (const Played& one : {Played{"steady-replication", "omnipaxos"},
                          {"raft-replace-one", "raft-both"},
                          {"register-quorums", "register"}}) {
    std::string wrong;
    at_each_event(one.scenario, one.protocol, [&](const Observation& seen) {
      for (const ServerView& server : seen.servers) {
        if (server.heard > server.members) wrong = concat("hears ", server.heard, " of ", server.members);
        if (has_more_than_all(server.activity)) wrong = server.activity;
        for (const Field& field : server.fields)
          if (has_more_than_all(field.value.text)) wrong = concat(field.name, ": ", field.value.text);
      }
    });
    CHECK(wrong == "");
  }
}

TEST_CASE("the quorum mark stands once a server has counted whom it hears, and beside that count") {
  for (const Played& one : {Played{"steady-replication", "omnipaxos"},
                          {"replace-one", "omnipaxos"},
                          {"raft-replace-one", "raft-both"}}) {
    CAPTURE(one.scenario);
    std::string wrong;
    int marked = 0;
    at_each_event(one.scenario, one.protocol, [&](const Observation& seen) {
      for (const ServerView& server : seen.servers) {
        if (!server.has_quorum_mark || server.status != ServerStatus::up) continue;
        ++marked;
        // No link fails in these scenarios.
        if (!server.quorum_connected || server.heard <= server.members / 2)
          wrong = concat(seen.event.number, ": ", server_label(server.id),
                         server.quorum_connected ? " QC" : " no QC", ", hears ", server.heard, " of ",
                         server.members);
      }
    });
    CHECK(wrong == "");
    CHECK(marked > 0);
  }
}

TEST_CASE("a follower does not take a leader that is down for one that it is in line with") {
  Shown shown("leader-crash", 2, 1440);
  const Observation seen = shown.app.run()->observe({1, 1});
  REQUIRE(seen.servers[2].status == ServerStatus::down);
  CHECK(seen.servers[1].activity == "Follower, accepting entries in ballot " + epoch_label({1, 1, 0, 3}));
}

TEST_CASE("what a person hid stays hidden with the eyes of a server") {
  Shown shown("quorum-loss", 0, 1440);
  shown.app.run()->step(Stop(StepUnit::message, "Prepare"));
  const ServerId sender = shown.app.run()->observe({1, 1}).event.server;
  shown.app.select_server(sender);
  shown.refresh();
  ImGui::GetIO().AddInputCharacter('y');
  shown.settle();
  REQUIRE(shown.find(concat(server_label(sender), "'s point of view")) != nullptr);
  REQUIRE(shown.count("Prepare ") > 0);
  shown.press("Branches");
  shown.press("Filter messages\xe2\x80\xa6");
  shown.press("Prepare");
  CHECK(shown.count("Prepare ") == 0);
}

TEST_CASE("on the timeline a candidate has no crown, and is not said to lead") {
  const auto crowned = [](bool has_followers) {
    App::Fixed fixed = main_fixture();
    for (LeaderSpan& span : fixed.timeline.leaders)
      if (span.epoch.number == 5) span.has_followers = has_followers;
    Shown shown(std::move(fixed));
    CHECK((shown.beginning("Candidate A, ballot 5") != "nothing") == !has_followers);
    return shown.drawn(ink.text);
  };
  const auto without = [] {
    App::Fixed fixed = main_fixture();
    std::erase_if(fixed.timeline.leaders, [](const LeaderSpan& span) { return span.epoch.number == 5; });
    Shown shown(std::move(fixed));
    return shown.drawn(ink.text);
  };
  constexpr int kCorners = 4;  // of each letter in "Candidate, 5·A" or "Leader, 5·A"
  CHECK(crowned(false) == without() + 13 * kCorners);
  CHECK(crowned(true) > without() + 10 * kCorners);
}

}  // namespace
}  // namespace paxoscope::ui
