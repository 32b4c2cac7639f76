// The search index: what it finds, and in which order.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "lesson/play.h"
#include "reference/glossary.h"
#include "reference/search_index.h"
#include "tests/lab/fixture.h"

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
                       {"canceling a future", "Glossary: Cancellation"},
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
    if (!result.target.step) continue;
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

TEST_CASE("search: every word of the reference is found, including those of the listings and the notes") {
  std::set<std::string> words;
  const auto add_words = [&](const std::string& text) {
    for (const TextRange range : NormalizedText(text).word_ranges())
      if (range.end - range.begin >= 10) words.insert(text.substr(range.begin, range.end - range.begin));
  };
  for (const Page& page : pages()) {
    for (const Section& section : page.sections) {
      if (section.kind == SectionKind::invariants && page.id != kInvariantsPage) continue;
      for (const Row& row : section.rows) {
        add_words(row.name + " " + row.text + " " + row.detail);
        for (const CodeLine& line : row.code) add_words(line.text);
      }
    }
  }
  std::set<std::string> indexed;
  for (const SearchDocument& document : reference_documents()) {
    std::vector<NormalizedText> texts = document.names;
    for (const Passage& passage : document.passages) texts.push_back(passage.normalized);
    for (const NormalizedText& text : texts)
      for (size_t i = 0, count = text.word_ranges().size(); i < count; ++i) indexed.emplace(text.word(i));
  }
  REQUIRE(words.size() > 100);
  for (const std::string& word : words) CHECK_MESSAGE(indexed.contains(NormalizedText(word).letters()), word);
  CHECK_FALSE(results_in(ResultGroup::sheets, "wiped").empty());
  CHECK(first_result("leaderCommit") == "Messages and variables: AppendEntries");
  CHECK(first_result("embed") == "Features: Links and embedding");
}

TEST_CASE("search: a lesson is tagged with a protocol only if it is about that protocol") {
  CHECK(results_in(ResultGroup::lessons, "Vector clocks").at(0).context.empty());
  CHECK(results_in(ResultGroup::lessons, "Happened-before and Lamport clocks").at(0).context.empty());
  CHECK(results_in(ResultGroup::lessons, "Duelling proposers").at(0).context == "Paxos");
}

TEST_CASE("search: a passage keeps the sentences that refer back to it, and a question is not quoted") {
  std::vector<Passage> passages;
  add_sentences(passages,
                "Who wins? Press ? for help. It opens a card. A server that votes waits. **B** wins.");
  REQUIRE(passages.size() == 4);
  CHECK(quoted_passage(passages, 0).text == "Press ? for help. It opens a card.");
  CHECK(passages[2].kind == PassageKind::statement);
  CHECK(passages[3].kind == PassageKind::example);
}

TEST_CASE("search: no lesson has an excerpt that is a question or begins in mid-thought") {
  for (const BuiltinScenario& entry : all_scenarios()) {
    if (entry.minutes == 0) continue;
    const SearchDocument document = scenario_document(entry, {entry.toml, entry.size});
    for (size_t i = 0; i < document.passages.size(); ++i) {
      const std::string& excerpt = quoted_passage(document.passages, i).text;
      CHECK_MESSAGE(!excerpt.ends_with('?'), excerpt);
      for (const char* opening : {"It ", "That ", "This ", "They ", "So ", "Yes.", "No.", "Track: "})
        CHECK_MESSAGE(!excerpt.starts_with(opening), excerpt);
    }
  }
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
