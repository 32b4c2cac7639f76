// The search's answers to questions in plain English. The expected results are model-labelled.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "reference/search_index.h"
#include "reference/search_topics.h"

namespace paxoscope::reference::plain_questions_test {

std::vector<BuiltinScenario> builtins(bool with_texts) {
  std::vector<BuiltinScenario> scenarios(all_builtins().begin(), all_builtins().end());
  if (!with_texts)
    for (BuiltinScenario& entry : scenarios) entry.size = 0;
  return scenarios;
}

const SearchIndex& index_with_texts() {
  static const SearchIndex kIndex(builtins(true));
  return kIndex;
}

/// Returns the first result's scenario, or else its title.
std::string answer_to(std::string_view question, const SearchIndex& index = index_with_texts()) {
  const auto groups = index.search(question);
  if (groups.empty()) return "no results";
  const SearchResult& first = groups.front().results.front();
  return first.target.scenario.empty() ? first.title.text : first.target.scenario;
}

std::string stems_in(std::string_view text) {
  std::string stems;
  for (const SearchTerm& term : search_terms(text)) stems += term.stem + " ";
  return stems;
}

TEST_CASE("plain questions: forms of a word and everyday words give the same terms") {
  CHECK(stems_in("What if the master's machine goes down?") == "leader server crash ");
  CHECK(stems_in("committed elections, agreed, retried") == stems_in("committing elected agreement retries"));
  CHECK(stems_in("linearizability, consistency") == stems_in("linearisable consistent"));
  CHECK(stems_in("2-phase commit") == stems_in("2PC"));
  CHECK(stems_in("next index, append entries") == stems_in("nextIndex AppendEntries"));
  CHECK(stems_in("voted for") != stems_in("votedFor"));
  CHECK(stems_in("acceptor") != stems_in("accepted"));
}

TEST_CASE("plain questions: an incident, a data centre and a variable are found by their usual names") {
  for (const char* query : {"cloudflare", "Cloudflare outage", "what happened at cloudflare"})
    CHECK_MESSAGE(answer_to(query) == "cloudflare-outage", std::string(query));
  for (const char* query : {"datacentre", "datacenter", "data center", "data centres"})
    CHECK_MESSAGE(answer_to(query) == "three-regions", std::string(query));
  const auto groups = index_with_texts().search("n_prom");
  REQUIRE(groups.size() == 1);
  CHECK(groups.front().results.size() == 1);
  CHECK(answer_to("n_prom") == "promisedRnd");
  CHECK(answer_to("voted_for") == answer_to("votedFor"));
  CHECK(answer_to("voted_for") != "no results");
  CHECK(answer_to("What if the datacenter loses power?") == answer_to("What if all servers crash?"));
}

TEST_CASE("plain questions: the first result answers them, even before the page has fetched the texts") {
  const std::pair<std::string, std::string> cases[] = {
      {"what happens if the leader dies", "raft-leader-gone"},
      {"why an odd number of nodes", "majorities-and-quorums"},
      {"my professor said that five servers can survive two crashes, why not three",
       "majorities-and-quorums"},
      {"how does a node that was offline get the stuff it missed", "raft-log-repair"},
      {"can a hacked server break raft", "byzantine-raft"},
      {"whats the diference between paxos and raft", "Raft, Multi-Paxos, VR and OmniPaxos compared"},
      {"what if the coordinator goes down", "two-phase-commit"},
      {"leader elec", "Leader election"},
      {"what's a term in raft", "Term"},
      {"ordering events when there is no shared clock", "logical-clocks"},
      {"lamport vs vector clocks", "vector-clocks"},
      {"why can the armies never attack together", "two-generals"},
      {"how can you tell if a node is slow or dead", "failure-detectors"},
      {"causal versus fifo", "total-order-broadcast"},
      {"is sequential consistency weaker than linearizability", "sequential-consistency"},
      {"can a history be causal but not sequentially consistent", "causal-consistency"},
      {"why doesn't three phase commit get stuck", "three-phase-commit"},
      {"how do I set homework for my class", "Assignments"},
      {"grading submissions", "Marking results"},
      {"download a gif for powerpoint", "Figures and animations"},
      {"what should i study for my raft exam", "Revision routes"}};
  const SearchIndex without_texts(builtins(false));
  for (const auto& entry : cases) {
    CAPTURE(entry.first);
    CHECK(answer_to(entry.first) == entry.second);
    CHECK(answer_to(entry.first, without_texts) == entry.second);
  }
}

TEST_CASE("plain questions: a comparison is answered by a document on all of its protocols") {
  const std::string comparison = "Raft, Multi-Paxos, VR and OmniPaxos compared";
  const std::pair<std::string, std::string> cases[] = {
      {"why does OmniPaxos survive where Raft does not", "omni-links-fail"},
      {"why does omnipaxos keep working when raft gets stuck", "omni-links-fail"},
      {"what can pbft handle that raft cannot", "byzantine-raft"},
      {"how is leader election different in raft and omnipaxos", comparison},
      {"raft or paxos", comparison},
      // These name two protocols without comparing them.
      {"how do raft and paxos get around flp", "safety-liveness-flp"},
      {"what should I study for my raft and paxos exam", "Revision routes"}};
  for (const auto& entry : cases) CHECK_MESSAGE(answer_to(entry.first) == entry.second, entry.first);
}

TEST_CASE("plain questions: asking why or how to finds the lesson that answers that kind of question") {
  const std::pair<std::string, std::string> cases[] = {
      {"how to add a server", "members-three-to-five"},
      {"how to remove a node", "members-three-to-five"},
      {"does adding servers help", "majorities-and-quorums"},
      {"why are election timeouts random", "raft-two-candidates"},
      {"how to pick the election timeout", "raft-timing"},
      {"why do we need prevote", "raft-return"},
      {"what is prevote", "PreVote"},
      {"when can a future be cancelled", "omni-futures"}};
  for (const auto& entry : cases) CHECK_MESSAGE(answer_to(entry.first) == entry.second, entry.first);
}

TEST_CASE("plain questions: the snippet is the passage that answers, with the question's words marked") {
  const SearchResult result = index_with_texts().search("why an odd number of nodes").at(0).results.at(0);
  std::string marked;
  for (const TextRange range : result.snippet.matches)
    marked += result.snippet.text.substr(range.begin, range.end - range.begin) + "|";
  CHECK(marked.ends_with("odd number|servers|"));
  CHECK_FALSE(result.target.step.has_value());
}

TEST_CASE("plain questions: the snippet begins with the answer") {
  const std::pair<std::string, std::string> cases[] = {
      {"two leaders at the same time",
       "There can be two leaders at the same time, but only in different terms."},
      {"how many messages does PBFT send", "The number of messages that PBFT sends is quadratic"},
      {"how do followers detect leader failure", "A follower whose election timeout expires"},
      {"what if a server crashes and loses its disk", "A server whose disk is wiped"},
      {"how do i crash a server", "In the lab, right-click a server"}};
  for (const auto& entry : cases) {
    const std::string snippet = index_with_texts().search(entry.first).at(0).results.at(0).snippet.text;
    CHECK_MESSAGE(snippet.starts_with(entry.second), snippet);
  }
}

TEST_CASE("plain questions: every reference to an answer leads to one") {
  for (const CommonQuestions& row : common_questions()) {
    CAPTURE(std::string(row.scenario));
    const BuiltinScenario& entry = *find_builtin(row.scenario);
    const SearchDocument document = scenario_document(entry, {entry.toml, entry.size});
    const auto is_answer = [&](size_t passage) {
      return passage != 0 && document.passages[passage].kind == PassageKind::statement;
    };
    const auto has_point = [](const CommonQuestion& question) { return question.point.has_value(); };
    const auto has_own_answer = [](const CommonQuestion& question) { return question.point == 0U; };
    CHECK(std::count_if(document.answers.begin(), document.answers.end(), is_answer) ==
          std::count_if(row.questions.begin(), row.questions.end(), has_point));
    CHECK(row.answer.empty() == std::none_of(row.questions.begin(), row.questions.end(), has_own_answer));
  }
}

TEST_CASE("plain questions: another subject gets neither results nor suggestions") {
  for (const std::string question :
       {"what is consistent hashing", "sharding", "how does tcp congestion control work",
        "what is virtual memory", "who won the 2020 presidential election", "how do I bake bread",
        "compilers"}) {
    CAPTURE(question);
    CHECK(answer_to(question) == "no results");
    CHECK(index_with_texts().nearest_terms(question).empty());
  }
  CHECK(uncovered_topic("how does Bitcoin work?") == "blockchains");
}

TEST_CASE("plain questions: a neighbouring subject or a partial match gets the nearest lesson") {
  CHECK(answer_to("linearizability vs serializability") == "history-order");
  CHECK(answer_to("Chandy-Lamport snapshots") == "logical-clocks");
  CHECK(answer_to("vector clocks with zebra giraffe walrus aardvark") == "vector-clocks");
  const auto groups = index_with_texts().search("how does bitcoin reach consensus");
  REQUIRE(groups.size() == 1);
  REQUIRE(groups[0].results.size() == 1);
  CHECK(groups[0].results[0].snippet.text.starts_with("The course does not cover blockchains"));
}

TEST_CASE("plain questions: the tables agree with the course") {
  const std::vector<BuiltinScenario> scenarios = builtins(false);
  for (const CommonQuestions& row : common_questions()) {
    CAPTURE(std::string(row.scenario));
    CHECK(std::any_of(scenarios.begin(), scenarios.end(),
                      [&](const BuiltinScenario& entry) { return row.scenario == entry.id; }));
    for (const CommonQuestion& question : row.questions) CHECK(uncovered_topic(question.text).empty());
  }
  for (const BuiltinScenario& entry : scenarios) {
    CAPTURE(std::string(entry.id));
    CHECK(uncovered_topic(entry.title).empty());
    CHECK(uncovered_topic(entry.question).empty());
  }
  for (const SearchDocument& document : reference_documents())
    CHECK_MESSAGE(uncovered_topic(document.title).empty(), document.title);
}

}  // namespace paxoscope::reference::plain_questions_test
