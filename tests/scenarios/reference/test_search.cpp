// The search index: what it finds, and in which order.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/file/glossary.h"
#include "scenarios/lesson/play.h"
#include "scenarios/reference/search_index.h"
#include "tests/scenarios/fixture.h"

namespace paxoscope::reference::search_test {

std::vector<BuiltinScenario> all_scenarios() {
  return {all_builtins().begin(), all_builtins().end()};
}

const SearchIndex& full_index() {
  static const SearchIndex kIndex(all_scenarios());
  return kIndex;
}

/// Returns "group: title" of the first result.
std::string first_result(std::string_view query, const SearchIndex& index = full_index()) {
  const auto groups = index.search(query);
  if (groups.empty()) return "no results";
  return std::string(group_title(groups.front().group)) + ": " + groups.front().results.front().title.text;
}

std::vector<SearchResult> results_in(ResultGroup group, std::string_view query,
                                     const SearchIndex& index = full_index()) {
  for (const SearchResultGroup& found : index.search(query))
    if (found.group == group) return found.results;
  return {};
}

void check_first_results(std::initializer_list<std::pair<std::string, std::string>> cases) {
  for (const auto& entry : cases) {
    CAPTURE(entry.first);
    CHECK(first_result(entry.first) == entry.second);
  }
}

TEST_CASE("search: the field's standard terms give a fitting first result") {
  check_first_results({{"consensus", "Glossary: Consensus"},
                       {"leader election", "Glossary: Leader election"},
                       {"partition", "Glossary: Network partition"},
                       {"split brain", "Glossary: Split brain"},
                       {"quorum", "Glossary: Quorum"},
                       {"RequestVote", "Messages and variables: RequestVote"},
                       {"nextIndex", "Messages and variables: nextIndex[]"},
                       {"election timeout", "Glossary: Election timeout"},
                       {"acceptor", "Glossary: Acceptor"},
                       {"ballot leader election", "Glossary: Ballot leader election"},
                       {"shadow log", "Glossary: Shadow log"},
                       {"stop-sign", "Glossary: Stop-sign"},
                       {"reconfiguration", "Glossary: Reconfiguration"},
                       {"joint consensus", "Glossary: Joint consensus"},
                       {"linearizability", "Glossary: Linearizability"},
                       {"prevLogTerm", "Glossary: Consistency check"},
                       {"broadcast time", "Glossary: Broadcast time"},
                       {"shadow entry", "Glossary: Shadow log"},
                       {"fault model", "Glossary: Fault model"},
                       {"snapshot", "Glossary: Snapshot"}});
}

TEST_CASE("search: every glossary term and synonym finds its own definition first") {
  size_t terms = 0;
  for (const Section& section : find_page(kGlossaryPage)->sections) {
    for (const Row& row : section.rows) {
      ++terms;
      CHECK(first_result(row.name) == "Glossary: " + row.name);
      for (const std::string& synonym : row.aliases)
        check_first_results({{synonym, "Glossary: " + row.name}});
    }
  }
  CHECK(terms == glossary().size());
}

TEST_CASE("search: every lesson and experiment is the first of its group for its own title") {
  for (const BuiltinScenario& entry : all_scenarios()) {
    const std::string title = entry.title;
    CAPTURE(title);
    const auto results =
        results_in(entry.minutes != 0 ? ResultGroup::lessons : ResultGroup::experiments, title);
    REQUIRE_FALSE(results.empty());
    CHECK(results.front().target.scenario == entry.id);
  }
}

TEST_CASE("search: case, hyphens, plurals, spelling variants and question words do not matter") {
  check_first_results({{"STOP SIGN", "Glossary: Stop-sign"},
                       {"stopsigns", "Glossary: Stop-sign"},
                       {"linearisability", "Glossary: Linearizability"},
                       {"dueling proposer", "Glossary: Duelling proposers"},
                       {"canceling a future", "Lessons: Resolving and cancelling futures"},
                       {"pre-vote", "Glossary: PreVote"},
                       {"append entries", "Messages and variables: AppendEntries"},
                       {"match_index", "Messages and variables: matchIndex[]"},
                       {"What is a quorum?", "Glossary: Quorum"},
                       {"lineariz", "Glossary: Linearizability"},
                       {"quiz", "Practice: Practice questions"}});
}

TEST_CASE("search: a short query matches whole words only") {
  const auto occurrences = [](const char* text, const char* query) {
    return NormalizedText(text).find(NormalizedText(query), true).size();
  };
  CHECK(occurrences("durable and stable", "BLE") == 0);
  CHECK(occurrences("a blend", "BLE") == 0);
  CHECK(occurrences("BLE, or ble", "BLE") == 2);
  CHECK(occurrences("a blend", "blen") == 1);
  CHECK(occurrences("not every", "note") == 0);
  CHECK(first_result("BLE") == "Glossary: Ballot leader election");
}

TEST_CASE("search: a synonym finds the lessons that use the other name") {
  const auto lessons = results_in(ResultGroup::lessons, "membership change");
  CHECK(std::any_of(lessons.begin(), lessons.end(), [](const SearchResult& result) {
    return result.target.scenario == "members-replace" && !result.title.matches.empty();
  }));
}

TEST_CASE("search: a rule's code and its switches lead to the rule") {
  CHECK(first_result("f5") == "Rules and invariants: Cancellation by a higher ballot");
  CHECK(first_result("r12.round") == "Rules and invariants: Linearizable reads");
  CHECK(results_in(ResultGroup::rules, "F5").at(0).target.location.row == find_rule("omnipaxos", "F5").row);
  CHECK_FALSE(results_in(ResultGroup::experiments, "r12.round").empty());
}

TEST_CASE("search: groups keep their order, and matches are marked") {
  const auto groups = full_index().search("stop-sign");
  REQUIRE(groups.size() >= 4);
  CHECK(std::is_sorted(groups.begin(), groups.end(),
                       [](const auto& a, const auto& b) { return a.group < b.group; }));
  const HighlightedText& title = groups[1].results.front().title;
  REQUIRE(title.matches.size() == 1);
  CHECK(title.text.substr(title.matches[0].begin, title.matches[0].end - title.matches[0].begin) ==
        "stop-sign");
}

TEST_CASE("search: a caption leads to the step that shows it") {
  size_t captions = 0;
  for (const SearchResult& result : results_in(ResultGroup::lessons, "restart")) {
    if (!result.snippet.text.starts_with("Step ")) continue;
    ++captions;
    CAPTURE(result.target.scenario);
    const auto play = LessonPlay::create(test::load_file(result.target.scenario), {});
    REQUIRE(play.has_value());
    REQUIRE((*play)->go_to(result.target.step.value()));
    CHECK_FALSE(NormalizedText((*play)->title() + " " + (*play)->text())
                    .find(NormalizedText("restart"), true)
                    .empty());
  }
  CHECK(captions >= 2);
}

TEST_CASE("search: without the scenario texts, titles and questions are still found") {
  std::vector<BuiltinScenario> scenarios = all_scenarios();
  for (BuiltinScenario& entry : scenarios) entry.size = 0;
  const SearchIndex index(scenarios);
  CHECK(first_result("why reads write back", index) == "Lessons: Why reads write back");
  const auto by_question = results_in(ResultGroup::lessons, scenarios.front().question, index);
  REQUIRE_FALSE(by_question.empty());
  CHECK(by_question.front().target.scenario == scenarios.front().id);
}

TEST_CASE("search: a misspelled query suggests the nearest terms, and nonsense finds nothing") {
  CHECK(first_result("qourum") == "no results");
  CHECK(full_index().nearest_terms("qourum").at(0) == "Quorum");
  CHECK(full_index().nearest_terms("concensus").at(0) == "Consensus");
  for (const std::string& query :
       std::vector<std::string>{"", "  ", "?!", "\xff\xfe", "合意", std::string(100'000, 'x')}) {
    CHECK(first_result(query) == "no results");
    CHECK(full_index().nearest_terms(query).empty());
  }
}

}  // namespace paxoscope::reference::search_test
