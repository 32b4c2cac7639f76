// Every list of differences comes from TextbookInfo, and settings that have no effect are reported.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/debug/listings.h"
#include "engine/export/xml_text.h"
#include "engine/file/ignored_settings.h"
#include "engine/file/warnings.h"
#include "protocols.h"
#include "reference/page_html.h"
#include "tests/lab/fixture.h"

namespace paxoscope::reference::differences_test {

std::vector<Row> rows_of(const Page& page, SectionKind kind) {
  for (const Section& section : page.sections)
    if (section.kind == kind) return section.rows;
  return {};
}

Scenario scenario_with(const std::string& head, const std::string& tables) {
  return test::load(concat("title = 'Test'\nduration = '1s'\n", head, "\n[cluster]\nservers = 3\n", tables));
}

TEST_CASE("differences: a sheet lists exactly what its protocol's variants declare") {
  for (const Page& page : pages()) {
    CAPTURE(page.id);
    std::set<std::string> optimizations, differences;
    for (const auto* protocol : protocols()) {
      if (find_page(protocol->info().id) != &page) continue;
      const TextbookInfo* textbook = protocol->info().textbook;
      REQUIRE(textbook != nullptr);
      CHECK_FALSE(textbook->differences.empty());
      for (const OptimizationInfo& one : textbook->optimizations)
        optimizations.insert(concat(one.id, "Off: ", one.paper, " On: ", one.ours));
      for (const DifferenceInfo& one : textbook->differences)
        differences.insert(concat("Paper: ", one.paper, "Here: ", one.ours));
    }
    for (const Row& row : rows_of(page, SectionKind::optimizations))
      CHECK_MESSAGE(optimizations.erase(row.aliases.at(0) + row.text) == 1, row.name);
    for (const Row& row : rows_of(page, SectionKind::differences))
      CHECK_MESSAGE(differences.erase(row.name + row.text) == 1, row.name);
    CHECK(optimizations.empty());
    CHECK(differences.empty());
  }
}

TEST_CASE("differences: the manual's protocol pages keep no list of their own") {
  for (const char* name :
       {"omnipaxos", "raft", "paxos", "multipaxos", "vr", "register", "two-phase-commit", "pbft"}) {
    std::ifstream file(source_path(concat("web/docs/", name, ".md")));
    REQUIRE(file.is_open());
    bool in_section = false;
    for (std::string line; std::getline(file, line);) {
      if (line.starts_with("##")) in_section = line.find("ifferences") != std::string::npos;
      if (in_section && (line.starts_with("|") || line.starts_with("- ")))
        FAIL_CHECK(concat(name, ".md lists a difference by hand: ", line));
    }
  }
}

TEST_CASE("differences: every sheet begins with its textbook listing, which is legible on one page") {
  for (const auto* protocol : protocols()) {
    const Page& page = *find_page(protocol->info().id);
    CAPTURE(page.id);
    const Section& first = page.sections.front();
    REQUIRE(first.kind == SectionKind::textbook);
    CHECK(textbook_page_layout(first).font_size >= 60);
    const std::string html = page_html(page);
    const std::string first_page = html.substr(0, html.find("<main>"));
    for (const CodeHandler& handler : textbook_code_of(protocol->info()).handlers)
      CHECK_MESSAGE(first_page.find(xml_escaped(handler.title)) != std::string::npos, handler.title);
    for (const Row& row : first.rows)
      for (const CodeLine& line : row.code) CHECK(line.rule.empty());
  }
}

TEST_CASE("differences: a run says what it follows, and what it adds") {
  const TextbookInfo& raft = *find_protocol("raft")->info().textbook;
  const auto sentence = [](const std::string& protocol, const std::string& tables, size_t max_names) {
    return conformance_sentence(*test::start(scenario_with("", tables), 1, {}, protocol), max_names);
  };
  const std::string textbook = "[options]\ntextbook = true\n";
  CHECK(sentence("raft", textbook, 9) == concat("This run follows ", raft.source, "."));
  CHECK(sentence("raft-prevote", textbook, 9) ==
        concat("This run follows ", raft.source, ", as Raft + PreVote."));
  CHECK(sentence("raft", "", 2) == concat("This run goes beyond ", raft.source, ": ",
                                          raft.optimizations[0].name, " and ", raft.optimizations.size() - 1,
                                          " more."));
  for (const OptimizationInfo& one : raft.optimizations)
    CHECK(sentence("raft", "", SIZE_MAX).find(one.name) != std::string::npos);
}

TEST_CASE("differences: settings that have no effect are reported") {
  using Warnings = std::vector<std::string>;
  const std::string tables = "[options]\ntextbook = true\n[optimizations]\nno_op = true\n";
  const Scenario alone = scenario_with("", tables);
  CHECK(scenario_warnings(alone, "raft").empty());
  CHECK(scenario_warnings(alone, "omnipaxos") ==
        Warnings{"omnipaxos ignores 'no_op': it has no such optimization"});
  CHECK(scenario_warnings(alone, "register") ==
        Warnings{"register ignores 'textbook': it has no optimizations to turn off",
                 "register ignores 'no_op': it has no such optimization"});
  CHECK(scenario_warnings(
            scenario_with("protocols = ['register', 'raft']", tables + "[right]\nprotocol = 'raft'\n"),
            "register")
            .empty());
  const WorldConfig stripped = without_ignored_settings(alone.world, find_protocol("register")->info());
  CHECK((!stripped.textbook && stripped.optimizations.empty()));

  const std::string head = "protocols = ['raft']\nwithout = ['R17.backoff']";
  CHECK(scenario_warnings(scenario_with(head, tables + "adaptive_timeouts = true\n"), "raft").empty());
  CHECK(scenario_warnings(scenario_with(head, "[options]\ntextbook = true\n"), "raft") ==
        Warnings{"raft ignores 'without': the rule 'R17.backoff' belongs to an optimization that is off"});
}

}  // namespace paxoscope::reference::differences_test
