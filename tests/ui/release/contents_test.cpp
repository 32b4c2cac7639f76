// Work, run memos and traces that a release wrote (tests/compat/record_app.cpp) still open with every value.
#include "tests/compat/contents.h"

#include <doctest/doctest.h>

#include <sstream>
#include <string>

#include "scenarios/teaching/work/work_directory.h"
#include "scenarios/teaching/work/work_file.h"
#include "tests/files.h"
#include "tests/required.h"

namespace contents_test {

using namespace paxoscope;
using compat::contents_of;

const std::string kRelease040 = "tests/compat/a58d9801/";

/// Reports the first line in which `contents` differs from the fixture `name`.
void check_contents(const std::string& contents, const std::string& name) {
  std::istringstream current_lines(contents), released_lines(source_text(kRelease040 + name));
  REQUIRE_FALSE(released_lines.str().empty());
  while (current_lines || released_lines) {
    std::string current, released;
    std::getline(current_lines, current);
    std::getline(released_lines, released);
    REQUIRE(current == released);
  }
}

std::string contents_of_item(const WorkItem& item) {
  const std::string summary = contents_of(item.summary);
  if (item.summary.kind == WorkKind::assignment)
    return summary + contents_of(required(open_saved_assignment(item)));
  const OpenedRun opened = required(open_saved_run(item));
  if (opened.draft) {
    const Scenario lesson = required(load_scenario(required(saved_lesson_text(opened)), "lesson"));
    CHECK((lesson.lesson && lesson.lesson->task));
  }
  return summary + contents_of(*opened.run, opened.draft ? &*opened.draft : nullptr);
}

TEST_CASE("work that release 0.4.0 exported keeps its assignment, experiment and lesson whole") {
  const std::string file = source_text(kRelease040 + "work.paxoscope");
  CHECK(is_work_file("renamed.txt", file));
  WorkLibrary library;
  CHECK(required(import_work(file, library)).unreadable == 0);
  std::string contents;
  for (const WorkLibrary::Entry* entry : library.list())
    contents += contents_of_item(required(library.read(entry->key)));
  check_contents(contents, "work-contents.txt");
}

TEST_CASE("a work directory of release 0.4.0 keeps its item") {
  WorkLibrary library;
  WorkDirectory(source_path(kRelease040 + "work")).load_changes(library);
  REQUIRE(library.list().size() == 1);
  const WorkItem item = required(library.read(library.list().front()->key));
  CHECK(item.summary.key == library.list().front()->key);
  CHECK(source_text(kRelease040 + "work-contents.txt").starts_with(contents_of_item(item)));
}

TEST_CASE("a run memo of release 0.4.0 keeps its branches and its draft") {
  const std::optional<RunMemo> memo = read_run_memo(source_text(kRelease040 + "run-memo.txt"));
  REQUIRE(memo);
  check_contents(contents_of(*memo), "run-memo-contents.txt");
}

TEST_CASE(
    "traces of release 0.4.0 keep the configurations, elections, shadow logs and futures of version 3") {
  std::string name;
  SUBCASE("OmniPaxos") name = "trace-omnipaxos";
  SUBCASE("Raft") name = "trace-raft";
  const NamedText file{name, source_text(kRelease040 + name + ".jsonl")};
  const auto recording = required(Recording::open({&file, 1}));
  CHECK(recording->warnings().empty());
  check_contents(contents_of(*recording), name + "-contents.txt");
}

// The ballot appears only in a sentence, whose wording may change, so the list of contents lacks it.
TEST_CASE("a trace of release 0.4.0 still names the ballot that cancelled a future") {
  const NamedText file{"trace", source_text(kRelease040 + "trace-omnipaxos.jsonl")};
  const auto recording = required(Recording::open({&file, 1}));
  recording->seek(recording->last_event());
  const Observation seen = recording->observe({1, 0});
  const LifeStage& stage = seen.lives.at(1).attempts.at(0).stages.back();
  CHECK(stage.kind == LifeStageKind::cancelled);
  CHECK(stage.detail.find("2·C") != std::string::npos);
}

}  // namespace contents_test
