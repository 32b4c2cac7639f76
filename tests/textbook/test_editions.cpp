// Links to a lesson that has two editions replay the text for which they were made.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/link/link.h"
#include "engine/link/url_text.h"
#include "engine/run/verdicts.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"

namespace paxoscope::editions_test {

std::vector<std::string> revised_ids() {
  std::vector<std::string> ids;
  for (const auto& entry : std::filesystem::directory_iterator(source_path("scenarios/released")))
    if (entry.path().extension() == ".toml") ids.push_back(entry.path().stem().string());
  REQUIRE_FALSE(ids.empty());
  return ids;
}

Link decoded(const std::string& text) {
  return required(decode_link(text));
}

/// Opens a link at its event, and returns the link that sharing that run gives.
std::string reshared(const std::string& text) {
  const Link link = decoded(text);
  const auto run = open_link(link);
  REQUIRE_MESSAGE(run.has_value(), run.error().text);
  (*run)->seek(link.at.value_or(0));
  return encode_link(link_to(**run, linked_text(link)));
}

/// Returns how a run ends, in the format of tests/web/module/runs.txt.
std::string ending_of(Run& run) {
  run.run_to_end();
  const RunSummary summary = summarize(run);
  std::string decided;
  for (const auto& server : summary.servers)
    decided += concat(" ", summary.has_log ? server.decided : server.held);
  return concat(summary.events, " events, decided", decided, ", ", summary.leader_changes,
                " leader changes, stall ", summary.longest_stall_us, " us");
}

size_t told_steps(const Scenario& scenario) {
  size_t count = 0;
  for (const ScenarioStep& step : scenario.steps) count += step.title.empty() ? 0 : 1;
  return count;
}

TEST_CASE("editions: a link without a mark means the released text only if it has actions or an event") {
  for (const std::string& id : revised_ids()) {
    CAPTURE(id);
    REQUIRE_FALSE(released_text(id).empty());
    REQUIRE(released_text(id) != builtin_text(id));
    for (const char* query : {"", "?step=3", "?seed=4&at=0", "?at=5&e=2", "?e=2&d=MCBjcmFzaCBCCg"})
      CHECK_MESSAGE((linked_text(decoded(concat("#v1/", id, query))) == builtin_text(id)), query);
    for (const char* query : {"?at=5", "?d=MCBjcmFzaCBCCg", "?e=1", "?step=3&e=1"})
      CHECK_MESSAGE((linked_text(decoded(concat("#v1/", id, query))) == released_text(id)), query);
  }
}

TEST_CASE("editions: sharing a run keeps its edition") {
  const std::string start = "#v1/vr-view-change/vr?seed=1";
  CHECK(reshared(start) == start + "&at=0&e=2");
  CHECK(reshared(start + "&at=5") == start + "&at=5&e=1");
  CHECK(reshared(start + "&at=5&e=2") == start + "&at=5&e=2");
  CHECK(reshared(start + "&e=1") == start + "&at=0&e=1");
  CHECK(reshared(start + "&at=3&d=MCBjcmFzaCBCCg") == start + "&at=3&e=1&d=MCBjcmFzaCBCCg");
  CHECK(reshared("#v1/quorum-loss/omnipaxos?at=5&e=1") == "#v1/quorum-loss/omnipaxos?seed=1&at=5");

  const std::string own = concat("# Mine\n", builtin_text("vr-view-change"));
  const Link link = link_to(*test::start(test::load(own, "vr-view-change")), own);
  CHECK(link.source == own);
  CHECK(link.edition == 0);
}

TEST_CASE("editions: a journal that names its edition can be a link's actions") {
  const std::string start = "#v1/vr-view-change/vr?seed=1&at=3";
  const auto with = [&start](const std::string& journal) { return start + "&d=" + to_base64url(journal); };
  CHECK(reshared(with("# edition 1\n0 crash B\n")) == start + "&e=1&d=MCBjcmFzaCBCCg");
  CHECK(reshared(with("# edition 2\n0 crash B\n")) == start + "&e=2&d=MCBjcmFzaCBCCg");
  CHECK(reshared(with("# edition 2\n0 crash B\n") + "&e=1") == start + "&e=1&d=MCBjcmFzaCBCCg");
  CHECK(reshared(with("# edition 2")) == start + "&e=2");
  CHECK(decode_link(with("# edition 3\n")).error().text.find("newer version") != std::string::npos);
  CHECK(open_link(decoded(with("# edition two\n"))).error().text.starts_with("Journal line 1"));
}

TEST_CASE("editions: a link's step and edition are read strictly") {
  CHECK(encode_link(decoded("#v1/a/raft?e=1&step=4")) == "#v1/a/raft?step=4&e=1");
  CHECK(decode_link("#v1/a/raft?e=3").error().text.find("newer version") != std::string::npos);
  CHECK(decode_link("#v1/a/raft?e=x").error().text == "The link is damaged: 'e' is not a whole number.");
  CHECK(decode_link("#v1/a/raft?step=-1").error().text ==
        "The link is damaged: 'step' is not a whole number.");
}

TEST_CASE("editions: each released copy ends as it did when it was released, and has its lesson's steps") {
  std::map<std::string, std::string> endings;
  std::ifstream file(source_path("tests/web/module/runs.txt"));
  for (std::string line; std::getline(file, line);)
    if (const size_t colon = line.find(": "); colon != std::string::npos)
      endings[line.substr(0, colon)] = line.substr(colon + 2);
  for (const std::string& id : revised_ids()) {
    CAPTURE(id);
    const auto run = open_link(decoded(concat("#v1/", id, "?at=1")));
    REQUIRE_MESSAGE(run.has_value(), run.error().text);
    CHECK(ending_of(**run) == endings[concat(id, "/", (*run)->options().protocol)]);
    const Scenario current = test::load_file(id);
    CHECK(told_steps(current) == told_steps((*run)->scenario()));
    // The page and the desktop program tell a lesson's editions apart by this setting.
    CHECK(current.world.textbook);
    CHECK_FALSE((*run)->scenario().world.textbook);
  }
}

}  // namespace paxoscope::editions_test
