// Work, run memos, links and traces that a release wrote (tests/compat/record_app.cpp) still open with every
// value.
#include "tests/compat/contents.h"

#include <doctest/doctest.h>

#include <span>
#include <sstream>
#include <string>
#include <vector>

#include "analysis/experiment/action_track.h"
#include "engine/link/link.h"
#include "engine/run/experiment_script.h"
#include "tests/files.h"
#include "tests/required.h"
#include "tests/ui/shown.h"
#include "ui/screens/lecture/lecture_parts.h"
#include "work/work_directory.h"
#include "work/work_file.h"

namespace contents_test {

using namespace paxoscope;
using compat::contents_of;

const std::string kRelease040 = "tests/compat/a58d9801/", kRelease050 = "tests/compat/399863af/",
                  kRelease060 = "tests/compat/6a78ff73/", kRelease070 = "tests/compat/b8a68595/";

/// Makes the calling test case run once for each release from 0.4.0 on, and returns its directory.
std::string each_release() {
  std::string release;
  SUBCASE("0.4.0") release = kRelease040;
  SUBCASE("0.5.0") release = kRelease050;
  SUBCASE("0.6.0") release = kRelease060;
  SUBCASE("0.7.0") release = kRelease070;
  return release;
}

/// Reports the first line in which `contents` differs from the fixture at `path`.
void check_contents(const std::string& contents, const std::string& path) {
  std::istringstream current_lines(contents), released_lines(source_text(path));
  REQUIRE_FALSE(released_lines.str().empty());
  while (current_lines || released_lines) {
    std::string current, released;
    std::getline(current_lines, current);
    std::getline(released_lines, released);
    REQUIRE(current == released);
  }
}

/// An edit that changes nothing must replay the run's events.
void check_editable(Run& run) {
  const PlacedActions actions = place_actions(run.simulation());
  const auto edited = required(run_like(run, required(with_script(run.scenario(), actions)), false));
  run.seek(actions.empty() ? 100 : actions.back().after_event + 100);
  edited->seek(run.event());
  CHECK(edited->state_hash() == run.state_hash());
}

std::string contents_of_item(const WorkItem& item) {
  const std::string summary = contents_of(item.summary);
  if (item.summary.kind == WorkKind::assignment)
    return summary + contents_of(required(open_saved_assignment(item)));
  if (item.summary.kind == WorkKind::lecture)
    return summary + contents_of(required(open_saved_lecture(item)));
  const OpenedRun opened = required(open_saved_run(item));
  if (opened.draft) {
    const Scenario lesson = required(load_scenario(required(saved_lesson_text(opened)), "lesson"));
    CHECK((lesson.lesson && (lesson.lesson->task || lesson.lesson->tells_story)));
  }
  const std::string contents = summary + contents_of(*opened.run, opened.draft ? &*opened.draft : nullptr);
  if (!opened.draft) check_editable(*opened.run);
  return contents;
}

/// Imports the fixture `stem`.paxoscope, checks it against `stem`-contents.txt, and returns its items.
std::vector<WorkItem> import_whole(const std::string& stem) {
  const std::string file = source_text(stem + ".paxoscope");
  CHECK(is_work_file("renamed.txt", file));
  WorkLibrary library;
  CHECK(required(import_work(file, library)).unreadable == 0);
  std::vector<WorkItem> items;
  std::string contents;
  for (const WorkLibrary::Entry* entry : library.list())
    contents += contents_of_item(items.emplace_back(required(library.read(entry->key))));
  check_contents(contents, stem + "-contents.txt");
  return items;
}

TEST_CASE("work that a release exported keeps its assignment, experiment and lesson whole") {
  CHECK(import_whole(each_release() + "work").size() == 3);
}

/// Checks the `samples` of a release that are in `group`-work.paxoscope, `group`-links.txt and files of their
/// own. A file's playback is listed under `file_suffix`.
void check_each_form(const std::string& release, const std::string& group,
                     std::span<const char* const> samples, const std::string& file_suffix) {
  const std::vector<WorkItem> items = import_whole(release + group + "-work");
  REQUIRE(items.size() == samples.size());
  std::istringstream links(source_text(release + group + "-links.txt"));
  for (size_t i = 0; i < items.size(); ++i) {
    const std::string stem = release + samples[i];
    const auto check_playback = [&](const std::string& form, const std::unique_ptr<Run>& run,
                                    const std::string& suffix = "") {
      INFO(stem, " as ", form);
      check_contents(compat::playback_of(*run), stem + suffix + "-contents.txt");
    };
    OpenedRun opened = required(open_saved_run(items[i]));
    if (opened.draft) opened.run = required(start_run(required(saved_lesson_text(opened)), {}));
    check_playback("a work item", opened.run);
    check_playback("a file", required(start_run(source_text(stem + ".toml"), {})), file_suffix);
    std::string link;
    std::getline(links, link);
    check_playback("a link", required(open_link(required(decode_link(link)))));
  }
}

TEST_CASE("story lessons and a comparison of a release play the same as a work item, a file and a link") {
  std::string release;
  SUBCASE("0.6.0") release = kRelease060;
  SUBCASE("0.7.0") release = kRelease070;
  check_each_form(release, "story", compat::kStorySamples, "");
}

TEST_CASE("edited experiments of release 0.7.0 keep their runs as a work item, a file and a link") {
  // A saved file runs for longer after its last action.
  check_each_form(kRelease070, "edited", compat::kEditedSamples, "-file");
}

TEST_CASE("a lecture of release 0.7.0 keeps every part as a work item, a file and a link") {
  const std::vector<WorkItem> items = import_whole(kRelease070 + "lecture-work");
  REQUIRE(items.size() == 1);
  const std::string text = source_text(kRelease070 + "lecture.txt");
  const Lecture lecture = required(read_lecture(text));
  check_contents(contents_of(items[0].summary) + contents_of(lecture),
                 kRelease070 + "lecture-work-contents.txt");
  for (const LecturePart& part : lecture.parts)
    if (!part.source.empty()) CHECK(required(ui::part_lesson(part, lecture.shows_futures, {})).lesson);

  std::string address;
  std::istringstream(source_text(kRelease070 + "lecture-link.txt")) >> address;
  const Link link = required(decode_link(address));
  CHECK(link.source == text);
  CHECK(link.step == 3);
  CHECK(link.at == 2);
}

TEST_CASE("a work directory of a release keeps its item") {
  const std::string release = each_release();
  WorkLibrary library;
  WorkDirectory(source_path(release + "work")).load_changes(library);
  REQUIRE(library.list().size() == 1);
  const WorkItem item = required(library.read(library.list().front()->key));
  CHECK(item.summary.key == library.list().front()->key);
  CHECK(source_text(release + "work-contents.txt").starts_with(contents_of_item(item)));
}

TEST_CASE("a run memo of a release keeps its branches and its draft") {
  const std::string release = each_release();
  const std::optional<RunMemo> memo = read_run_memo(source_text(release + "run-memo.txt"));
  REQUIRE(memo);
  check_contents(contents_of(*memo), release + "run-memo-contents.txt");
}

TEST_CASE("traces of a release keep their configurations, elections, shadow logs and futures") {
  const std::string release = each_release();
  for (const std::string name : {"trace-omnipaxos", "trace-raft"}) {
    const NamedText file{name, source_text(release + name + ".jsonl")};
    const auto recording = required(Recording::open({&file, 1}));
    CHECK(recording->warnings().empty());
    check_contents(contents_of(*recording), release + name + "-contents.txt");
    if (release != kRelease040)
      check_contents(compat::accepted_ballots_of(*recording), release + name + "-accepted.txt");
  }
}

TEST_CASE("links of release 0.5.0 or later that name a view open in it, at the same event") {
  std::string release;
  SUBCASE("0.5.0") release = kRelease050;
  SUBCASE("0.6.0") release = kRelease060;
  SUBCASE("0.7.0") release = kRelease070;
  std::istringstream links(source_text(release + "view-links.txt"));
  std::string contents;
  for (std::string text; std::getline(links, text);) {
    const Link link = required(decode_link(text));
    REQUIRE((link.at && link.view));
    std::unique_ptr<Run> run = required(open_link(link));
    run->seek(*link.at);
    ui::Shown shown("lab", 0, 1280);
    shown.app.load(std::move(run));
    shown.app.show_lab_view(*link.view);
    shown.settle();
    contents += compat::row("view", shown.app.lab_view().value_or(Subject::count)) +
                compat::contents_of_side(*shown.app.run());
    check_editable(*shown.app.run());
  }
  check_contents(contents, release + "view-links-contents.txt");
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
