// Figure strips, the space-time diagram's filter, and the titles of exported figures.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "analysis/story/demonstrations.h"
#include "base/text.h"
#include "lesson/play.h"
#include "scenarios/builtin.h"
#include "tests/required.h"
#include "tests/ui/shown.h"
#include "ui/app/slides/slide_export.h"
#include "ui/app/slides/strip_slide.h"
#include "ui/chrome/lms_package.h"
#include "ui/kit/svg/svg.h"
#include "ui/views/figures/figure.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui::strip_test {

bool has_text(const std::string& svg, std::string_view text) {
  return svg.find(concat(">", svg_escaped(text), "</text>")) != std::string::npos;
}

/// Returns the words of all text elements, separated by single spaces.
std::string words_of(const std::string& svg) {
  std::string words;
  for (size_t end = svg.find("</text>"); end != std::string::npos; end = svg.find("</text>", end + 1)) {
    const size_t begin = svg.rfind('>', end) + 1;
    append_item(words, " ", svg.substr(begin, end - begin));
  }
  return words;
}

bool says(const std::string& svg, std::string_view words) {
  return words_of(svg).find(words) != std::string::npos;
}

/// Returns each log as its terms, with a star after each entry that has a bar: "1*2 1*2 1*".
std::string logs_of(const Observation& seen) {
  std::string logs;
  for (const ServerView& server : seen.servers) {
    append_separator(logs, " ");
    for (const LogCell& cell : server.cells)
      logs += concat(cell.epoch.number, is_decided(server, cell) ? "*" : "");
  }
  return logs;
}

std::unique_ptr<SlideExport> prepared(Shown& shown) {
  auto slides = required(SlideExport::create(shown.app));
  while (slides->prepare(SlideKind::strip)) continue;
  return slides;
}

std::string strip_of(SlideExport& slides, std::vector<StripMoment> moments, const SlideStyle& style = {}) {
  slides.strip() = std::move(moments);
  const auto figure = slides.plan(SlideKind::strip, {}, 1);
  return figure ? figure->draw({}, style) : figure.error().text;
}

void open_as_lesson(Shown& shown) {
  shown.app.open(required(Run::create(shown.app.run()->scenario(), {})));
  shown.settle();
  REQUIRE(shown.app.lesson_screen().in_front());
}

TEST_CASE("strip: the Figure 8 lesson suggests the paper's five panels, under the user's names") {
  Shown shown("raft-figure-8", 0, 1440);
  SUBCASE("in the lab") {}
  SUBCASE("in the lesson") {
    open_as_lesson(shown);
  }
  const auto slides = prepared(shown);
  std::vector<std::string> logs;
  logs.reserve(kMaxStripMoments);
  for (const StripMoment& moment : slides->moments().suggestion())
    logs.push_back(logs_of(slides->moments().observe(moment)));
  CHECK(logs == std::vector<std::string>{"1*2 1*2 1* 1* 1*", "1*2 1*2 1* 1* 1*3", "1*24 1*2 1*2 1* 1*3",
                                         "1*3 1*3 1*3 1*3 1*3", "1*2*4* 1*2*4* 1*2*4* 1* 1*3"});

  CHECK(slides->typed_names() == "A B C D E");
  REQUIRE(slides->rename_servers("S1").has_value());
  CHECK_FALSE(slides->rename_servers("Server1").has_value());
  const std::string svg = required(slides->still_svg(SlideKind::strip, {}));
  for (const std::string_view words :
       {"(a) Two replicas", "(b) S5 takes over", "(e) S1 commits up to index 3", "Server S1 crashes.",
        "(d) The entry is overwritten", "S5 overwrites index 2",
        "Raft, 5 servers. (d) and (e) both continue from (c)."})
    CHECK_MESSAGE(says(svg, words), words, " is not in ", words_of(svg));
  for (const char* letter : {"B", "C", "D", "E"}) CHECK_FALSE(has_text(svg, letter));
  CHECK(shown.app.run()->branches().size() == 1);
}

TEST_CASE("strip: the user's branches are suggested, and the note follows the order of the moments") {
  Shown shown("lab", 0, 1440);
  Run& run = *shown.app.run();
  run.seek_time(1'500'000);
  REQUIRE(run.perform(required(parse_action("propose A x=1"))).has_value());
  run.seek_time(1'700'000);
  const uint64_t fork = run.event();
  for (const char* action : {"crash B", "crash C"}) {
    run.seek(fork);
    REQUIRE(run.perform(required(parse_action(action))).has_value());
  }
  const auto slides = prepared(shown);
  const std::string svg = required(slides->still_svg(SlideKind::strip, {}));
  for (const std::string_view words : {"with 5 servers", "B is down.", "C is down.",
                                       "x=1 is on 5 of 5 servers", "(b) and (c) both continue from (a)."})
    CHECK_MESSAGE(says(svg, words), words, " is not in ", words_of(svg));

  const StripMoment before{0, fork}, b_down{0, fork + 1}, c_down{1, fork + 1};
  CHECK_FALSE(says(strip_of(*slides, {before, c_down}), "continue"));
  CHECK_FALSE(says(strip_of(*slides, {before, {1, fork}}), "follow"));
  CHECK(says(strip_of(*slides, {c_down, before}), "(a) continues from (b)."));
  CHECK(says(strip_of(*slides, {b_down, c_down}), "(a) and (b) do not follow from each other."));

  CHECK(strip_of(*slides, {}) == "Choose from 1 to 6 moments.");
  CHECK(strip_of(*slides, std::vector<StripMoment>(7)) == "Choose from 1 to 6 moments.");
  CHECK(strip_of(*slides, {{0, 99'999}}) == "The run does not reach event 99999.");
  const std::string edited = strip_of(*slides, {{0, fork, "<h>", "<c>&"}}, {.title = "<t>"});
  for (const char* text : {"<t>", "<h>", "<c>&"}) CHECK(has_text(edited, text));
}

TEST_CASE("strip: the scenario's names are the default, and other names replace them") {
  Shown shown("lab", 0, 1440);
  Scenario scenario = shown.app.run()->scenario();
  scenario.world.names = {"S1", "S2", "S3", "S4", "S5"};
  ScenarioStep& step = scenario.steps.emplace_back();
  step.when.kind = ConditionKind::event;
  step.when.value = 1;
  step.title = "**S1** tells S2 and C of S11";
  step.text = "C follows Plan B.";
  shown.app.load(required(Run::create(scenario, {})));
  const auto slides = prepared(shown);
  CHECK(slides->typed_names() == "S1 S2 S3 S4 S5");
  CHECK(has_text(strip_of(*slides, {{}}), "S5"));
  REQUIRE(slides->rename_servers("S0").has_value());
  CHECK(slides->described({0, 1}).heading == "S0 tells S1 and S2 of S11");
  CHECK(slides->described({0, 1}).caption == "**S2** follows Plan B.");

  REQUIRE(shown.app.run()->perform(required(parse_action("propose E x=S2"))).has_value());
  const auto acted = required(SlideExport::create(shown.app));
  REQUIRE(acted->rename_servers("n1").has_value());
  CHECK(says(required(acted->still_svg(SlideKind::diagram, {})), "x=S2 to n5"));

  shown.app.run()->seek(0);
  REQUIRE(shown.app.run()->perform(required(parse_action("crash B"))).has_value());
  const auto forked = required(SlideExport::create(shown.app));
  REQUIRE(forked->rename_servers("n1").has_value());
  while (forked->prepare(SlideKind::strip)) continue;
  CHECK(forked->moments_json().find("Branch “n2 crashes”") != std::string::npos);
}

TEST_CASE("strip: a deposed leader's entry gets no bar from a snapshot that covers its index") {
  Shown shown("lab", 0, 1440);
  shown.app.load(required(Run::create(shown.app.run()->scenario(), {"raft", 1, {}})));
  Run& run = *shown.app.run();
  const auto leader = [&] {
    for (const ServerView& server : run.observe({1, 1}).servers)
      if (server.role == Role::leader) return server.id;
    return ServerId{0};
  };
  const auto act = [&](const char* verb, ServerId server, const char* rest = "") {
    REQUIRE(run.perform(required(parse_action(concat(verb, " ", server_label(server), rest)))).has_value());
  };
  run.seek_time(1'500'000);
  const ServerId deposed = leader();
  act("isolate", deposed);
  act("propose", deposed, " x=1");
  run.seek_time(3'000'000);
  act("propose", leader(), " x=2");
  run.seek_time(3'500'000);
  for (ServerId server = 1; server <= 5; ++server)
    if (server != deposed) act("snapshot", server);
  run.seek_time(3'600'000);

  const auto slides = prepared(shown);
  const StripMoment now = slides->moments().current();
  const Observation seen = slides->moments().observe(now);
  const ServerView& stale = seen.servers[deposed - 1];
  REQUIRE(stale.cells.back().label == "x=1");
  REQUIRE(seen.servers[leader() - 1].snapshot_to >= stale.cells.back().index);
  CHECK_FALSE(is_decided(stale, stale.cells.back()));
  CHECK(slides->described(now).caption == "`x=1` is on 1 of 5 servers, and is not committed.");
}

TEST_CASE("strip: a lesson's comparison shows both sides, under the names that its narration uses") {
  Shown shown("paxos-figure-8", 0, 1440);
  const std::string svg = required(prepared(shown)->still_svg(SlideKind::strip, {}));
  for (const char* name : {"Left: Multi-Paxos", "Right: Raft"}) CHECK(has_text(svg, name));
  CHECK(says(svg, "becomes leader"));
}

TEST_CASE("strip: a comparison's figures show the steps that decide it, wherever the user stands") {
  Shown shown("compare-quorum-loss", 0, 1440);
  SUBCASE("at the start") {}
  SUBCASE("at the end") {
    shown.to(3'000'000);
  }
  const auto slides = prepared(shown);
  REQUIRE(slides->rename_servers("S1").has_value());
  const std::string svg = required(slides->still_svg(SlideKind::strip, {}));
  for (const char* name : {"OmniPaxos", "Raft + PreVote"}) CHECK(has_text(svg, name));
  for (const std::string_view words : {"(a) Cut every link that avoids S1", "Raft + PreVote: S4 gets too few",
                                       "OmniPaxos: S1 takes over", "(d) How it ends"})
    CHECK_MESSAGE(says(svg, words), words, " is not in ", words_of(svg));
  const std::string diagram = required(slides->still_svg(SlideKind::diagram, {}));
  for (const char* words : {"Left side: OmniPaxos", "Prepare", "Promise"}) CHECK(says(diagram, words));
}

TEST_CASE("strip: every ready-made comparison has a strip of both sides") {
  for (const ReadyMadeComparison& comparison : ready_made_comparisons()) {
    CAPTURE(std::string(comparison.id));
    Shown shown(comparison.id, 0, 1440);
    const auto slides = prepared(shown);
    const std::vector<StripMoment> moments = slides->moments().suggestion();
    CHECK(moments.size() >= 3);
    for (const StripMoment& moment : moments) CHECK(slides->moments().observe_right(moment).has_value());
    const std::string svg = required(slides->still_svg(SlideKind::strip, {}));
    CHECK(says(svg, "How it ends"));
  }
}

TEST_CASE("strip: a moment keeps its fingerprint when its branch moves up the list") {
  Shown shown("lab", 0, 1440);
  Run& run = *shown.app.run();
  for (const char* action : {"crash A", "crash B", "crash C"}) {
    run.seek(0);
    REQUIRE(run.perform(required(parse_action(action))).has_value());
  }
  const std::string description = prepared(shown)->description_json({2, 1});
  CHECK(description.find(R"("caption":"**C** is down. The logs are empty.")") != std::string::npos);
  REQUIRE(run.branches().remove(1));
  const auto slides = prepared(shown);
  CHECK(slides->description_json({1, 1}) == description);
  CHECK(slides->moments().fingerprint({0, 1}) != slides->moments().fingerprint({1, 1}));
  CHECK(slides->moments_json().find(R"("current":{"branch":1,"event":1})") != std::string::npos);
}

TEST_CASE("strip: a long log shows where a server fell behind, and where the log ends") {
  Shown shown("steady-replication", 0, 1440);
  Run& run = *shown.app.run();
  play_past(run, 500'000);
  REQUIRE(run.perform(required(parse_action("crash C"))).has_value());
  play_past(run, 1'200'000);
  const Observation seen = run.observe({1, 1});
  const LogIndex behind = seen.servers[2].log_length;
  REQUIRE(behind + 6 < longest_log(seen));
  const std::string svg = strip_of(*prepared(shown), std::vector<StripMoment>(5, {1, run.event()}));
  CHECK(says(svg, concat("Accepted ", behind + 1, " … ", longest_log(seen) - 1, " ", longest_log(seen))));
  CHECK(says(svg, "Some indexes are left out."));
}

TEST_CASE("strip: a protocol without a log shows its state table, or says that it has no strip") {
  Shown shown("paxos-one-value", 0, 1440);
  CHECK(has_text(required(prepared(shown)->still_svg(SlideKind::strip, {})), "Promised"));
  shown.app.load(
      required(Run::create(required(load_scenario(find_builtin("lab")->toml, "lab")), {"register", 1, {}})));
  CHECK(strip_of(*prepared(shown), {{}}).starts_with("This protocol has no log"));
}

TEST_CASE("strip: an LMS package offers neither later steps nor the task's solution") {
  Shown shown("raft-figure-8", 0, 1440);
  open_as_lesson(shown);
  use_lms_package(true);
  const auto slides = prepared(shown);
  use_lms_package(false);
  REQUIRE(slides->moments().branches().size() == 1);
  CHECK(slides->moments().branches()[0].last_event == shown.app.run()->timeline().last_event);
}

TEST_CASE("strip: the lab and a lesson ask the platform for it") {
  Shown shown("raft-figure-8", 0, 1440);
  std::string asked;
  shown.app.platform().share = [&](const ShareRequest& request) {
    append_item(asked, ", ", share_id(request), ":", request.text);
  };
  for (const char* label : {"Share", "Export a figure strip", "Share", "Copy embed code"}) shown.press(label);
  open_as_lesson(shown);
  for (const char* label : {"Export a figure", "Export a figure strip"}) shown.press(label);
  CHECK(asked == "slides:strip, embed:, slides:strip");
}

TEST_CASE("slides: a crowded diagram starts without replies, and then shows what the user chooses") {
  Shown shown("raft-figure-8", 0, 1440);
  const auto slides = required(SlideExport::create(shown.app));
  const auto diagram = [&](bool captions = false) {
    return required(slides->plan(SlideKind::diagram, slides->bounds(SlideKind::diagram), 1))
        .draw({}, {captions});
  };
  CHECK(has_text(diagram(), "RequestVote"));
  CHECK_FALSE(has_text(diagram(), "RequestVote reply"));
  CHECK_FALSE(slides->shows(kHeartbeats));
  CHECK_FALSE(has_text(diagram(), "lost message"));
  for (const std::string& kind : slides->kinds()) slides->show(kind, kind == "RequestVote reply");
  const std::string replies = diagram();
  CHECK(has_text(replies, "RequestVote reply"));
  CHECK_FALSE(has_text(replies, "RequestVote"));
  CHECK_FALSE(has_text(replies, "AppendEntries"));
  CHECK(says(diagram(true), "Not shown: RequestVote,"));
  REQUIRE(slides->rename_servers("S1").has_value());
  slides->show(kActionLabels, true);
  CHECK(has_text(diagram(), "S5"));
  CHECK(says(required(slides->plan(SlideKind::diagram, {0, 24}, 1)).draw({}, {}), "x=1 to S3"));
}

TEST_CASE("slides: the ballots on a diagram's arrows have the servers' names") {
  Shown shown("paxos-one-value", 0, 1440);
  const auto slides = required(SlideExport::create(shown.app));
  REQUIRE(slides->rename_servers("S1").has_value());
  const std::string svg = required(slides->still_svg(SlideKind::diagram, {}));
  CHECK(says(svg, "Prepare ballot 1·S1"));
  CHECK_FALSE(says(svg, "·A"));
}

TEST_CASE("slides: no figure is titled after the empty lab, and a title can be replaced") {
  for (const char* id : {"lab", "empty-lab"}) {
    Shown shown(id, 0, 1440);
    std::string figures;
    shown.app.platform().share = [&](const ShareRequest& request) { figures += request.text; };
    for (const char* label : {"Export the cluster view", "Export the logs", "Export the timeline"})
      for (const char* press : {"Share", "Save a picture…", label}) shown.press(press);
    const auto slides = required(SlideExport::create(shown.app));
    for (const SlideKind kind : {SlideKind::diagram, SlideKind::strip}) {
      figures += required(slides->still_svg(kind, {}));
      CHECK(has_text(required(slides->still_svg(kind, {.title = "Week 3"})), "Week 3"));
    }
    CHECK(figures.find("Empty lab") == std::string::npos);
    CHECK(figures.find(" servers</title>") != std::string::npos);
  }
}

}  // namespace paxoscope::ui::strip_test
