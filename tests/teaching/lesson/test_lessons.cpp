// Lessons: those that there are keep the rules, and planted faults are refused, each with its sentence.
#include "tests/lab/calling.h"
#include "tests/lab/fixture.h"

#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "engine/file/writer.h"
#include "lesson/check.h"
#include "lesson/picture_check.h"
#include "tests/effort.h"

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

/// In the order in which they are taught.
const std::vector<std::string> kLessons = [] {
  std::vector<std::string> ids;
  for (const BuiltinScenario& builtin : all_builtins())
    if (builtin.minutes != 0) ids.emplace_back(builtin.id);
  return ids;
}();

std::string lesson_text(const std::string& id) { return source_text("scenarios/" + id + ".toml"); }

/// The lesson with `from` replaced by `to`, once.
std::string altered(const std::string& id, const std::string& from, const std::string& to) {
  std::string text = lesson_text(id);
  const size_t at = text.find(from);
  REQUIRE_MESSAGE(at != std::string::npos, from);
  return text.replace(at, from.size(), to);
}

struct Planted {
  const char* what;
  const char* lesson;
  const char* from;
  const char* to;
  const char* sentence;  ///< a part of it
};

const Planted kPlanted[] = {
    {"two steps at one moment", "raft-one-entry", "when = \"decided C 1\"", "when = \"operation op#1 ok\"",
     "step 5 (The followers catch up): it happens at the same time as the previous step"},
    {"a claim that does not hold", "raft-one-entry", "\"log A 1|\", \"log B |1\", \"log C |\", \"in flight",
     "\"log A |1\", \"in flight", "step 4 (The entry is committed): 'log A |1' does not hold at this step; the actual logs are A 1|"},
    {"a title that tells", "raft-one-entry", "say = \"The first acknowledgement\"", "say = \"Almost a majority\"",
     "the title of step 3 (Almost a majority) contains 'majority', which gives away the answer to the question of step 3"},
    {"a foreign word", "raft-one-entry", "so the entry is committed", "so the entry is decided",
     "step 4 (The entry is committed) uses 'decided', a term from another protocol"},
    {"a task that cannot be solved as it says", "raft-one-entry", "solution = \"cut A-B\"", "solution = \"cut A-C\"",
     "the task: 'solution' does not reach the goal"},
    {"a task beyond its budget", "raft-leader-gone", "budget = 3", "budget = 2",
     "the task: 'solution' does not reach the goal"},
    {"a task that solves itself", "raft-one-entry", "goal = [\"committed x=1\", \"lacks B x=1\"]", "goal = [\"committed x=1\", \"holds A x=1\"]",
     "the task: the goal is reached without any action"},
    {"a solution with a move too many", "raft-leader-gone", "goal = \"longest stall at least 2s\"",
     "goal = \"longest stall at least 100ms\"", "the task: 'solution' also works without 'crash"},
    {"a question with two right answers", "raft-one-entry", "None | lacks B x=1", "None | holds B x=1",
     "the question of step 3 (The first acknowledgement): 2 answers are correct"},
    {"a question without a right answer", "raft-one-entry", "'s | lacks C x=1", "'s | holds C x=1",
     "the question of step 3 (The first acknowledgement): none of the answers is correct"},
    {"a value that nothing shows", "raft-one-entry", "sends the write `x=1`", "sends the write `x=7`",
     "step 2 (AppendEntries) mentions 'x=7', which has not appeared on screen or in a 'shows' claim"},
    {"a value from a later step", "raft-one-entry", "sends the write `x=1`", "sends the write `x=2`",
     "step 2 (AppendEntries) mentions 'x=2'"},
    {"an index beyond the log", "raft-one-entry", "its log at index 1", "its log at index 9", "step 2 (AppendEntries) mentions '9'"},
    {"a ballot that nobody has", "paxos-one-value", "the ballot `1·A`", "the ballot `1·B`", "step 2 (Phase 1: Prepare) mentions '1"},
    {"a rule's name", "raft-one-entry", "and sends its reply.", "and sends its reply, as R3 requires.",
     "step 3 (The first acknowledgement) uses the rule code 'R3'"},
    {"a text too long", "raft-one-entry", "so the client keeps waiting.\"",
     "so the client keeps waiting and waiting and waiting and waiting and waiting and waiting and waiting and waiting and waiting "
     "and waiting and waiting and waiting and waiting and waiting and waiting and waiting and waiting.\"",
     "step 7 (No majority, no reply) has 57 words; the limit is 55"},
    {"a step that never comes", "raft-one-entry", "when = \"decided C 1\"", "when = \"decided C 9\"",
     "step 5 (The followers catch up): the run never reaches this step"},
    {"a step at which nothing changes", "raft-one-entry", "[[task]]",
     "[[step]]\nafter = \"300ms\"\nsay = \"Later\"\nshows = \"log A 11|\"\n"
     "[[step]]\nafter = \"10ms\"\nsay = \"Still\"\nshows = \"log A 11|\"\n[[task]]",
     "step 10 (Still): nothing on screen has changed"},
    {"a switch without consequence", "raft-figure-8", "switch = \"R5.term\"", "switch = \"R6.last_new\"",
     "with R6.last_new disabled, the script does not lead to 'violation decided-agree'"},
    {"a violation that is expected but not named", "cap-theorem", "\"right violation linearizable\", \"operation", "\"right violation\", \"operation",
     "an invariant is violated: "},
    {"a rule that is broken all the time", "raft-figure-8", "duration = \"3s\"", "duration = \"3s\"\nwithout = [\"R5.term\"]",
     "an invariant is violated: "},
};

std::string all_of(const std::vector<std::string>& faults) {
  std::string text;
  for (const std::string& fault : faults) text += fault + "\n";
  return text;
}

}  // namespace

TEST_SUITE("lessons") {
  TEST_CASE("all lessons keep the rules, with seeds 1 to 20 and one new tool at a time") {
    std::set<ToolKind> tools;
    CHECK(kLessons.size() >= 35);
    for (const std::string& id : kLessons) {
      const Scenario lesson = load_file(id);
      REQUIRE_MESSAGE(lesson.lesson, id);
      CHECK_MESSAGE(all_of(check_lesson(lesson, effort(20, 20, 2))) == "", id);
      CHECK_MESSAGE(all_of(check_pictures(lesson)) == "", id);
      CHECK_MESSAGE(check_new_tools(lesson, tools) == "", id);
    }
  }

  TEST_CASE("the picture of a leader change has only its refused message, and those in flight") {
    const Scenario lesson = load(altered("omni-ballots", "has ignored the Accept.", "has ignored the Prepare."));
    CHECK(all_of(check_pictures(lesson)).find("'Prepare', but the picture draws no such message") != std::string::npos);
  }

  TEST_CASE("every built-in lesson ends with a summary, and every task explains its solution") {
    for (const std::string& id : kLessons) {
      INFO(id);
      const Lesson lesson = *load_file(id).lesson;
      CHECK(lesson.summary.size() >= 2);
      if (lesson.task) CHECK_FALSE(lesson.task->solved.empty());
    }
  }

  TEST_CASE("the checker allows durations, another protocol's terms when it is named, and a title that states the topic") {
    const auto faults = [](const std::string& from, const std::string& to) {
      return all_of(check_lesson(load(altered("raft-one-entry", from, to)), 1));
    };
    CHECK(faults("is slow, so", "takes 40 ms, so") == "");
    CHECK(faults("is slow, so", "takes 40 steps, so") != "");
    CHECK(faults("so the entry is committed", "so the entry is committed (decided, in OmniPaxos)") == "");
    CHECK(faults("Log replication", "Replicating to a majority") == "");
  }

  TEST_CASE("the example in the authoring guide passes the checker") {
    const std::string readme = source_text("web/docs/authoring.md");
    const size_t begin = readme.find("```toml\n"), end = readme.find("```", begin + 8);
    REQUIRE(end != std::string::npos);
    CHECK(all_of(check_lesson(load(readme.substr(begin + 8, end - begin - 8)))) == "");
  }

  TEST_CASE("planted faults are refused, each with its sentence") {
    for (const Planted& fault : kPlanted) {
      INFO(std::string(fault.what));
      const std::string said = all_of(check_lesson(load(altered(fault.lesson, fault.from, fault.to)), 1));
      CHECK_MESSAGE(said.find(fault.sentence) != std::string::npos, said);
    }
    std::set<ToolKind> none;
    CHECK(check_new_tools(load_file("raft-figure-8"), none) ==
          "the task introduces the tools crash and fire; introduce at most one new tool per lesson");
  }

  TEST_CASE("a step that is told of one seed alone, and what follows it, are left out with others") {
    const std::string chance =
        altered("raft-two-candidates", "after = \"80ms\"\ndo = \"fire A election\"", "when = \"message RequestVote\"\nseeds = 1");
    CHECK(all_of(check_lesson(load(altered("raft-two-candidates", "after = \"80ms\"\ndo = \"fire A election\"",
                                           "when = \"message RequestVote\"")))) != "");
    const std::string said = all_of(check_lesson(load(chance)));
    CHECK_MESSAGE(said.find("(seed 2)") == std::string::npos, said);
  }

  TEST_CASE("the command says yes, no, or what is wrong with the file") {
    const Folder folder;
    std::string files;
    const auto ids = some_of<std::string>(kLessons);
    for (const std::string& id : ids) files += " '" + source_path("scenarios/" + id + ".toml") + "'";
    const Outcome good = call(folder, "lesson --seeds " + std::to_string(effort(20, 20, 1)) + files);
    CHECK_MESSAGE(good.exit == 0, good.out);
    CHECK(lines(good.out) == ids.size());
    const std::string bad = folder.write(
        "bad.toml", altered("raft-one-entry", "**A** and **B** are a majority", "**A** and **E** are a majority"));
    const Outcome refused = call(folder, "lesson --seeds 2 '" + bad + "'");
    CHECK(refused.exit == 1);
    CHECK(refused.out ==
          "bad: Log replication, 8 steps, seeds 1 to 2: 1 problem\n  step 4 (The entry is committed) mentions 'E', which has not "
          "appeared on screen or in a 'shows' claim\n");
    CHECK(call(folder, "lesson '" + source_path("scenarios/figure-8.toml") + "'").exit == 2);
    CHECK(call(folder, "lesson '" + folder.file("none.toml") + "'").exit == 2);
    CHECK(call(folder, "lesson").exit == 2);
  }
}

TEST_SUITE("the format of lessons") {
  const std::string kStart = "title = \"t\"\nduration = \"1s\"\nprotocols = [\"raft\"]\n";
  const std::string kLesson = kStart + "[lesson]\ntrack = \"T\"\nminutes = 5\nlearnt = \"?\"\nanswer = \"!\"\n";

  std::string refusal(const std::string& text) {
    const auto scenario = load_scenario(text, "l.toml");
    return scenario ? "" : scenario.error().text;
  }

  TEST_CASE("a lesson is written as it was read") {
    for (const std::string& id : kLessons) {
      INFO(id);
      const Scenario lesson = load_file(id);
      const auto written = write_scenario(lesson);
      REQUIRE(written);
      const Scenario again = load(*written, id + ".toml");
      CHECK(*write_scenario(again) == *written);
      auto one = start(lesson), other = start(again);
      one->run_to_end();
      other->run_to_end();
      CHECK(one->state_hash() == other->state_hash());
      CHECK(again.lesson->summary == lesson.lesson->summary);
      REQUIRE(again.lesson->task.has_value() == lesson.lesson->task.has_value());
      if (lesson.lesson->task) {
        CHECK(again.lesson->task->solution.size() == lesson.lesson->task->solution.size());
        CHECK(again.lesson->task->solved == lesson.lesson->task->solved);
      }
      CHECK(again.lesson->hook.has_value() == lesson.lesson->hook.has_value());
    }
  }

  TEST_CASE("a summary is optional, and has at most three lines of plain text") {
    CHECK(load(kLesson).lesson->summary.empty());
    CHECK(load(kLesson + "summary = [\"a\", \"b\"]\n").lesson->summary == std::vector<std::string>{"a", "b"});
    CHECK(refusal(kLesson + "summary = [\"a\", \"b\", \"c\", \"d\"]\n").starts_with("l.toml:9:27: 'summary'"));
    CHECK(refusal(kLesson + "summary = [\"a\\tb\"]\n") == "l.toml:9:12: 'summary' contains a control character");
    for (const std::string& line : {std::string(), std::string(301, 'a')})
      CHECK(refusal(kLesson + "summary = [\"" + line + "\"]\n") == "l.toml:9:12: each line of 'summary' must be 1 to 300 bytes long");
  }

  TEST_CASE("what is wrong is named with its place") {
    CHECK(refusal(kStart + "[lesson]\ntrack = \"T\"\nminutes = 5\n") == "l.toml:4:1: 'learnt' is missing in [lesson]");
    CHECK(refusal(kLesson + "switch = \"R5.term\"\n") == "l.toml:9:10: 'switch' needs 'ends'");
    CHECK(refusal(kLesson + "switch = \"R5.term\"\nends = \"no violation\"\n") ==
          "l.toml:10:8: 'ends' must be one claim that holds with the rule disabled, such as \"violation decided-agree\" or \"role A follower\"");
    CHECK(refusal(kStart + "[[concept]]\nask = \"?\"\nanswers = [\"a | right\", \"b\"]\n") ==
          "l.toml:4:1: [[concept]] needs a [lesson]");
    CHECK(refusal(kLesson + "[[concept]]\nask = \"?\"\nanswers = [\"a\", \"b\"]\n") ==
          "l.toml:11:11: exactly one answer of a [[concept]] must be marked 'right'");
    for (const char* other : {"b | right", "b | no violation"})
      CHECK(refusal(concat(kLesson, "[[step]]\nat = \"1ms\"\nsay = \"s\"\nask = \"?\"\nanswers = [\"a | right\", \"", other, "\"]\n")) ==
            "l.toml:13:11: either mark exactly one answer as 'right', or give conditions and mark none");
    CHECK(refusal(kLesson + "[[step]]\nat = \"1ms\"\nsay = \"s\"\nshows = \"log A 12\"\n").substr(0, 54) ==
          "l.toml:12:9: '12' needs a '|' after the committed entr");
    CHECK(refusal(kLesson + "[[step]]\nat = \"1ms\"\nsay = \"s\"\nshows = \"role D leader\"\n") ==
          "l.toml:12:9: there is no server D in this scenario (its servers are A, B, C)");
    CHECK(refusal(kLesson + "[[step]]\nat = \"1ms\"\nthen = \"1ms\"\nsay = \"s\"\n") == "l.toml:11:8: 'then' requires 'when'");
    CHECK(refusal(kLesson + "[lesson.hook]\ntext = \"t\"\nanswer = \"a\"\nstep = []\n") ==
          "l.toml:9:1: [lesson.hook] needs at least one [[lesson.hook.step]]");
    const std::string task =
        "[[task]]\nsay = \"s\"\nbudget = 1\ngoal = \"no violation\"\nwithin = \"1s\"\nsolution = \"crash A\"\n";
    CHECK(refusal(kLesson + task + "tools = \"hammer\"\n") ==
          "l.toml:15:9: unknown tool 'hammer'; the tools are: cut, isolate, crash, fire, propose, lose, delay, full disk, lie, recruit");
    CHECK(refusal(kLesson + task + "tools = \"crash\"\nfrom = 1\nservers = 5\n") ==
          "l.toml:17:11: 'servers' starts a new run, so it cannot be combined with 'from'");
  }

  TEST_CASE("in a lesson each step has an event of its own, also when nothing happens at its time") {
    const std::string steps =
        "[[step]]\nat = \"100ms\"\nsay = \"One\"\n[[step]]\nafter = \"123us\"\nsay = \"Two\"\n"
        "[[step]]\nwhen = \"decided 1\"\nsay = \"Three\"\n[[step]]\nwhen = \"decided 1\"\nthen = \"7ms\"\nsay = \"Four\"\n";
    const std::string lead = "[cluster]\nfirst_leader = \"A\"\n";
    auto run = start(load(kLesson + lead + steps));
    run->run_to_end();
    const std::vector<LessonStep> lesson = run->lesson();
    const auto& times = run->timeline().event_times_us;
    REQUIRE(lesson.back().reached);
    CHECK(times[lesson[0].event] == 100'000);
    CHECK(times[lesson[1].event] == 100'123);
    CHECK(lesson[2].event == lesson[1].event + 1);
    CHECK(times[lesson[3].event] == 107'123);
    run->seek(lesson[1].event);
    CHECK(run->observe({}).event.title == "Time passes.");
    // Elsewhere steps wait for what happens, and share it.
    auto other = start(load(kStart + lead + steps));
    other->run_to_end();
    CHECK(other->timeline().event_times_us[other->lesson()[1].event] > 100'123);
    CHECK(other->lesson()[2].event == other->lesson()[1].event);
  }
}
