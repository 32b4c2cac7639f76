// The Source tool leads to the conditions that decide, and not to the calls that report them.
#include <doctest/doctest.h>

#include <map>
#include <string>

#include "base/text.h"
#include "base/words.h"
#include "engine/debug/condition_finder.h"
#include "engine/debug/source_lines.h"
#include "tests/files.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::source_tool_test {

/// Returns the lines that the first events of a built-in scenario run, by their pseudo-code and report.
std::map<std::string, SourceLine> lines_run_in(const char* id) {
  const auto run =
      required(Run::create(required(load_scenario(source_text(concat("scenarios/", id, ".toml")), id)), {}));
  std::map<std::string, SourceLine> lines;
  for (uint64_t event = 1; event < 400 && run->seek(event); ++event)
    for (const SourceLine& line : source_lines(*run)) lines.emplace(concat(line.code, line.hook_line), line);
  return lines;
}

TEST_CASE("source tool: in every protocol, conditions lead to the statements that decide them") {
  for (const char* id :
       {"raft-figure-8", "quorum-loss", "replace-one", "paxos-duel", "paxos-figure-8", "vr-view-change",
        "byzantine-view-change", "register", "two-phase-commit", "three-phase-commit"}) {
    CAPTURE(std::string(id));
    size_t conditions = 0, found = 0;
    for (const auto& [key, line] : lines_run_in(id)) {
      const bool is_condition =
          (line.values.ends_with("true") || line.values.ends_with("false")) && line.code.starts_with("if");
      conditions += is_condition ? 1 : 0;
      if (line.condition.empty()) continue;
      found += is_condition ? 1 : 0;
      CHECK(line.file.find("/explain/") == std::string::npos);
    }
    CHECK(conditions > 0);
    CHECK(4 * found >= 3 * conditions);
  }
}

/// Returns the statement that decides `hook`, for the first report of `type` in `file` of `protocol`.
std::string deciding(const char* protocol, const char* file, const char* type, const char* hook) {
  const std::string directory = concat("core/protocols/", protocol), path = concat(directory, "/", file);
  int number = 1;
  for (const std::string& line : split_at(source_text(path), '\n')) {
    if (line.find(concat(type, "{")) != std::string::npos) break;
    ++number;
  }
  const ConditionFinder finder(source_path(""), directory);
  const SourceStatement* statement = finder.find(path, number, hook);
  return statement != nullptr ? statement->text : "";
}

TEST_CASE("source tool: a condition is found by its outcome, its switch or its variable") {
  CHECK(deciding("raft", "server/voter.h", "VoteChecked", "vote.lease")
            .starts_with("if (in.is_bound_by_lease"));
  CHECK(deciding("raft", "server/voter.h", "VoteChecked", "vote.once")
            .starts_with("if (rules.has(Switch::R1_once)"));
  CHECK(deciding("raft", "server/voter.h", "VoteChecked", "vote.shorter")
            .starts_with("if (rules.has(Switch::R2_uptodate)"));
  CHECK(deciding("pbft", "agreement.cpp", "IndexAssigned", "propose.full")
            .starts_with("const bool is_window_full ="));
  CHECK(deciding("raft", "server/voter.h", "VoteChecked", "vote.grant").empty());
  CHECK(deciding("raft", "server/voter.h", "NoSuchReport", "vote.once").empty());
  CHECK(deciding("no-such-protocol", "voter.h", "VoteChecked", "vote.once").empty());
}

TEST_CASE("source tool: a row shows and opens the condition, and debugs at its report") {
  Shown shown("raft-figure-8", 0, 1440);
  shown.app.platform().use_source_line = [](const cmd::UseSourceLine&) {};
  Run& run = *shown.app.run();
  SourceLine vote;
  while (vote.file.empty() && run.seek(run.event() + 1))
    for (const SourceLine& line : source_lines(run))
      if (line.condition.find("R2_uptodate") != std::string::npos) vote = line;
  REQUIRE(vote.file == "core/protocols/raft/rules/election_rules.h");
  shown.refresh();
  shown.app.lab_screen().apply(cmd::ShowPanel{PanelId::source});
  shown.settle();
  CHECK(shown.value(concat("Open ", vote.file, ":", vote.line)).ends_with(vote.condition));
  CHECK(shown.find(concat("Debug at core/protocols/raft/server/voter.h:", vote.hook_line)) != nullptr);
}

}  // namespace paxoscope::ui::source_tool_test
