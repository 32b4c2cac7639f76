// What a recording offers beyond stepping: lost messages, causes, views, watches and the history of leaders.
#include "analysis/causes/leader_text.h"
#include "analysis/story/step_text.h"
#include "analysis/subjects/describe_subject.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/debug/breakpoints.h"
#include "library/paxos.h"
#include "tests/files.h"
#include "tests/lab/recording/traces.h"
#include "tests/required.h"

namespace paxoscope::trace_tests {

/// Three library replicas decide x. Then C, their leader, is cut off with y, and is later removed.
std::unique_ptr<Recording> record_partition() {
  using Replica = omnipaxos::Paxos<std::string>;
  const test::Scratch scratch;
  std::vector<Replica> cluster;
  for (const ServerId id : {1U, 2U, 3U}) {
    const auto config = required(omnipaxos::Config::with(1, id, {id % 3 + 1, (id + 1) % 3 + 1}));
    cluster.push_back(required(Replica::with(config, {}, {.resubmit = false})));
    REQUIRE(
        cluster.back().trace_to(scratch.file(concat(id)), [](const std::string& entry) { return entry; }));
  }
  const auto exchange = [&](ServerId isolated) {
    for (int round = 0; round < 100; ++round)
      for (Replica& replica : cluster) {
        replica.tick();
        for (const auto& message : replica.get_outgoing_msgs())
          if (message.from != isolated && message.to != isolated) cluster[message.to - 1].handle(message);
      }
  };
  exchange(0);
  REQUIRE(cluster[2].propose_normal("x"));
  exchange(0);
  REQUIRE(cluster[2].propose_normal("y"));
  exchange(3);
  exchange(0);
  REQUIRE(cluster[0].propose_reconfiguration({1, 2}));
  exchange(0);
  cluster.clear();

  // The times come from the real clock, so they are replaced by their order.
  std::vector<std::pair<std::string, std::string>> lines;
  for (const char* name : {"1", "2", "3"}) {
    const std::string file = read_file(scratch.file(name));
    std::string_view text = file;
    take_until(text, '\n');
    while (!text.empty()) {
      std::string line(take_until(text, '\n'));
      const size_t first = line.find(R"(,"t":)") + 5, length = line.find(',', first) - first;
      const std::string time = std::string(20 - length, '0') + line.substr(first, length);
      lines.emplace_back(time, line.replace(first, length, "TIME"));
    }
  }
  std::stable_sort(lines.begin(), lines.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::string trace = jsonl({"{'trace':4,'protocol':'omnipaxos','repeats_ids':true}"});
  for (size_t i = 0; i < lines.size(); ++i)
    trace += lines[i].second.replace(lines[i].second.find("TIME"), 4, concat(100 * i)) + "\n";
  return open_traces({trace});
}

std::string headlines_of(Recording& recording, Subject subject) {
  const SubjectCatalogue& catalogue = *ObservedRun(recording).protocol()->subjects;
  Story story(recording, catalogue);
  story.advance();
  std::string headlines;
  for (const StoryStep& step : story.steps()) {
    if (!concerns(catalogue, step, subject)) continue;
    recording.seek(step.event);
    headlines += tell_step(story, step, {recording.observe({1, 8}), {}, subject}).headline + "\n";
  }
  return headlines;
}

TEST_SUITE("debugging a recording") {
  TEST_CASE("a library's recording has the five views, the leaders, watches and reasons") {
    const auto recording = record_partition();
    const std::pair<Subject, const char*> expected[] = {
        {Subject::election, "B has had no heartbeat reply from the leader, C, in this round."},
        {Subject::leader_change, "B takes over, and keeps its own log.\nC steps down.\ny is deleted at C."},
        {Subject::logs, "have accepted x, so it is chosen."},
        {Subject::futures, "C cancels its future for y."},
        {Subject::reconfiguration, "B appends a stop-sign that names A and B."},
        {Subject::reconfiguration, "have accepted the stop-sign."}};
    for (const auto& [subject, headline] : expected) {
      const std::string headlines = headlines_of(*recording, subject);
      CHECK_MESSAGE(headlines.find(headline) != std::string::npos, headlines);
    }

    LeaderHistory history(*recording);
    REQUIRE(history.changes().size() == 3);
    CHECK(describe_leader_change(history, 1, false).effect == "B no longer heard the leader, C");
    CHECK(history.changes()[2].cause == LeaderChange::Cause::reconfiguration);

    recording->seek(history.changes()[1].elected_event);
    const EventView elected = recording->observe({1, 1}).event;
    CHECK(!elected.notes.empty());
    CHECK(elected.cause_text == "B receives Promise from A");
    const std::vector<CauseStep> causes = causes_of(recording->timeline(), elected.number);
    REQUIRE(causes.size() >= 5);
    CHECK(!recording->contents(causes[1].message->message_id).fields.empty());

    const Stop watch = required(parse_breakpoint("watch A acceptedRnd", *recording));
    recording->seek(recording->find(watch, false).value_or(0));
    CHECK(breakpoint_reason(watch, *recording) == "A's acceptedRnd changes from `1·C` to `2·B`.");
    for (const char* refused : {"watch A noSuchVariable", "watch D role", "line vote.log-term",
                                "when decided A 1", "watch A future op#1", "message Vote", "invariant none"})
      CHECK_MESSAGE(!parse_breakpoint(refused, *recording), refused);
  }

  TEST_CASE("a message that never arrives is lost, unless its receiver's trace has nothing for that time") {
    const auto fate_with = [](std::initializer_list<std::string> lines) {
      return open_traces({jsonl({"{'trace':1}", "{'s':2,'t':0,'k':'start'}",
                                 "{'s':1,'t':10,'k':'send','to':2,'m':1}"}) +
                          jsonl(lines)})
          ->timeline()
          .arrows.front()
          .fate;
    };
    const std::string later = "{'s':1,'t':9000,'k':'timer'}", alive = "{'s':2,'t':9000,'k':'timer'}";
    CHECK(fate_with({alive}) == MessageFate::lost);
    CHECK(fate_with({"{'s':2,'t':20,'k':'stop'}", later}) == MessageFate::lost);
    CHECK(fate_with({later}) == MessageFate::unknown);
    CHECK(fate_with({"{'s':2,'t':20,'k':'gap'}", alive}) == MessageFate::unknown);
    CHECK(fate_with({"{'s':2,'t':20,'k':'timer'}"}) == MessageFate::flying);
    CHECK(fate_with({"{'s':1,'t':20,'k':'send','to':2,'m':1}", "{'s':2,'t':30,'k':'receive','m':1}",
                     "{'s':2,'t':40,'k':'receive','m':1}", alive}) == MessageFate::delivered);

    const auto live = open_traces({jsonl({"{'trace':1}", "{'s':2,'t':0,'k':'start'}"})});
    REQUIRE(
        live->append(jsonl({"{'s':1,'t':10,'k':'send','to':2,'m':1}", "{'s':2,'t':2000000,'k':'timer'}"})));
    CHECK(live->timeline().arrows.front().fate == MessageFate::lost);
    REQUIRE(live->append(jsonl({"{'s':2,'t':2000001,'k':'receive','m':1}"})));
    CHECK(live->timeline().arrows.front().fate == MessageFate::delivered);
  }

  TEST_CASE("a recorded event's title is a sentence in the story") {
    const auto recording = record_partition();
    const SubjectCatalogue& catalogue = *ObservedRun(*recording).protocol()->subjects;
    Story story(*recording, catalogue);
    story.advance();
    int quoting = 0;
    for (const StoryStep& step : story.steps()) {
      recording->seek(step.event);
      const Observation seen = recording->observe({1, 8});
      const std::string reason = tell_step(story, step, {seen, {}, {}}).reason;
      if (!reason.starts_with(seen.event.title)) continue;
      ++quoting;
      CHECK_MESSAGE(reason.starts_with(seen.event.title + "."), reason);
    }
    CHECK(quoting > 0);
  }

  TEST_CASE("a candidate supports itself before its vote is on its disk") {
    const auto recording = open_traces({jsonl(
        {"{'trace':1,'protocol':'raft'}", "{'s':1,'t':0,'k':'state','role':'candidate','promised':2}"})});
    recording->seek(recording->last_event());
    const SubjectCatalogue& catalogue = *ObservedRun(*recording).protocol()->subjects;
    const Observation seen = recording->observe({1, 8});
    const SubjectPicture picture = describe_subject({*recording, catalogue, seen, Subject::election});
    REQUIRE(picture.servers.columns.at(3).heading == "Supports");
    CHECK(picture.servers.rows.at(0).cells.at(3).at(0).text == "A");
  }

  TEST_CASE("one slow message does not hide a later loss") {
    std::string trace = jsonl({"{'trace':1}", "{'s':1,'t':0,'k':'send','to':2,'m':100}",
                               "{'s':2,'t':10000000,'k':'receive','m':100}"});
    for (int id = 1; id <= 20; ++id)
      trace += jsonl({concat("{'s':1,'t':", 10'000'000 + id * 100, ",'k':'send','to':2,'m':", id, "}"),
                      concat("{'s':2,'t':", 10'000'050 + id * 100, ",'k':'receive','m':", id, "}")});
    trace += jsonl({"{'s':1,'t':10010000,'k':'send','to':2,'m':101}", "{'s':2,'t':11000000,'k':'timer'}"});
    CHECK(open_traces({trace})->timeline().arrows.back().fate == MessageFate::lost);
  }

  TEST_CASE(
      "a live recording learns the cause of a leader change later, and a long unknown log costs nothing") {
    const auto live = open_traces(
        {jsonl({"{'trace':1,'protocol':'raft'}",
                "{'s':1,'t':0,'k':'state','role':'leader','promised':1,'length':1000000000000}",
                "{'s':2,'t':0,'k':'state','role':'follower','promised':1,'length':1000000000000}"})});
    REQUIRE(live->append(jsonl({"{'s':1,'t':10,'k':'send','to':2,'m':1}",
                                "{'s':2,'t':300000,'k':'state','role':'leader','promised':2}"})));
    LeaderHistory history(*live);
    REQUIRE(history.changes().size() == 2);
    CHECK(history.changes()[1].cause == LeaderChange::Cause::unknown);
    REQUIRE(live->append(jsonl({"{'s':2,'t':2000000,'k':'timer'}"})));
    CHECK(history.changes()[1].cause == LeaderChange::Cause::messages_lost);
    CHECK(!describe_leader_change(history, 1, false).effect.empty());
    history.adopted_log(1);
  }

  TEST_CASE("an incarnation that falls is a warning") {
    const auto warnings_with = [](int first, int second) {
      const auto part = [](int incarnation, int utc_us) {
        return jsonl({concat("{'trace':1,'server':1,'incarnation':", incarnation, ",'utc_us':", utc_us, "}"),
                      "{'t':0,'k':'start'}"});
      };
      return open_traces({part(first, 1'000'000), part(second, 9'000'000)})->warnings();
    };
    CHECK(warnings_with(2, 1).size() == warnings_with(1, 2).size() + 1);
  }

  TEST_CASE("a promise, a term or a vote that a restart forgets is a violation") {
    const auto restart = [](const char* protocol, const char* before, const char* sent, const char* after) {
      return findings_of(
          {concat("{'s':1,'k':'state',", before, "}"), concat("{'s':1,'k':'send','to':2,", sent, "}"),
           "{'s':1,'k':'start'}", concat("{'s':1,'k':'state',", after, "}")},
          concat("{'trace':3,'protocol':'", protocol, "'}"));
    };
    const char *promise = "'name':'Promise','epoch':[2,2]", *vote = "'family':'reply','epoch':5,'promises':5";
    const char* found = "promise-kept@4";
    CHECK(restart("omnipaxos", "'promised':[2,2]", promise, "'promised':[1,3]") == found);
    CHECK(restart("omnipaxos", "'promised':[2,2]", promise, "'role':'recovering','promised':null") == found);
    CHECK(restart("raft", "'promised':5", vote, "'promised':4") == found);
    CHECK(restart("raft", "'promised':[5,2]", vote, "'promised':5") == found);
    CHECK(restart("raft", "'promised':[5,2]", vote, "'promised':[5,3]") == found);
    CHECK(restart("mine", "'promised':5,'disk_promised':5", "'name':'Ping'", "'promised':0") == found);

    CHECK(restart("omnipaxos", "'promised':[2,2]", promise, "'promised':[2,2]") == "");
    CHECK(restart("omnipaxos", "'promised':[2,2]", "'name':'Heartbeat'", "'promised':[1,3]") == "");
    CHECK(restart("omnipaxos", "'promised':[2,2]", promise, "'role':'retired','promised':null") == "");
    CHECK(restart("omnipaxos", "'promised':[2,2]", promise, "'role':'retired','promised':[1,2]") == "");
    CHECK(restart("omnipaxos", "'promised':[2,2]", promise, "'promised':[1,1,2,0]") == "");
    CHECK(restart("raft", "'promised':5", vote, "'promised':5") == "");
    CHECK(restart("raft", "'promised':[5,2]", "'family':'reply','epoch':5", "'promised':5") == "");
    CHECK(restart("vr-diskless", "'promised':5", "'family':'reply','epoch':5", "'promised':0") == "");
  }

  TEST_CASE("a large batch and a long label each stay within one line's limits") {
    const test::Scratch scratch;
    {
      auto replica = required(omnipaxos::Paxos<std::string>::with(1, 1, {}, {}));
      replica.handle_leader({.n = 1, .server = 1});
      REQUIRE(replica.trace_to(scratch.file("trace"), [](const std::string& entry) { return entry; }));
      REQUIRE(replica.propose_normal(std::string(1'000'000, 'v')));
      for (int i = 0; i < 5'000; ++i) REQUIRE(replica.propose_normal("v"));
      replica.get_outgoing_msgs();
    }
    const std::string trace = read_file(scratch.file("trace"));
    for (std::string_view rest = trace; !rest.empty();) REQUIRE(take_until(rest, '\n').size() < 200'000);
    CHECK(open_traces({trace})->observe({1, 1}).servers.front().decided_index == 5'001);
  }
}

}  // namespace paxoscope::trace_tests
