// The reference pages agree with the protocols, and the manual's glossary with the app's.
#include <doctest/doctest.h>

#include <cctype>
#include <cstdlib>
#include <fstream>
#include <set>
#include <string>

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "protocols.h"
#include "reference/glossary.h"
#include "reference/page_html.h"
#include "tests/files.h"
#include "tests/lab/fixture.h"

namespace paxoscope::reference::pages_test {

const Section& messages_of(const Page& page) {
  REQUIRE(page.sections.at(2).kind == SectionKind::messages);
  return page.sections[2];
}

TEST_CASE("reference: every protocol has a sheet with all of its rules") {
  for (const auto* protocol : protocols()) {
    const std::string id = protocol->info().id;
    CAPTURE(id);
    REQUIRE(find_page(id) != nullptr);
    for (const Section& section : find_page(id)->sections) CHECK_FALSE(section.rows.empty());
    for (const RuleInfo& rule : protocol->info().rules) {
      const Row* row = find_rule(id, rule.id).row;
      REQUIRE(row != nullptr);
      CHECK(row->text == rule.text);
      CHECK_FALSE(row->heading.empty());
      CHECK(row->text.starts_with(row->published_name));
    }
  }
  CHECK(find_rule("raft", "F5").row == nullptr);
  CHECK(find_rule("unknown", "F5").page == nullptr);
}

TEST_CASE("reference: a sheet lists exactly its protocol's message types, under their displayed names") {
  const std::pair<std::string, std::string> name_sources[] = {
      {"omnipaxos", "core/protocols/omnipaxos/adapter/omnipaxos_message_view.cpp"},
      {"raft", "core/protocols/raft/adapter/raft_message_view.cpp"},
      {"paxos", "core/protocols/paxos/paxos_view.cpp"},
      {"multipaxos", "core/protocols/multipaxos/multipaxos_view.cpp"},
      {"2pc", "core/protocols/two_phase_commit/views.h"},
      {"3pc", "core/protocols/two_phase_commit/three_phase_views.h"},
      {"pbft", "core/protocols/pbft/message_view.h"},
      {"vr", "core/protocols/vr/vr_view.cpp"},
      {"register", "core/protocols/quorum_register/register_view.cpp"}};
  for (const auto& source : name_sources) {
    CAPTURE(source.first);
    const Section& messages = messages_of(*find_page(source.first));
    const std::string code = source_text(source.second);
    std::set<std::string> distinct;
    for (const Row& row : messages.rows) {
      distinct.insert(row.name);
      for (const std::string& name : row.aliases)
        CHECK_MESSAGE(code.find('"' + name + '"') != std::string::npos, name);
    }
    CHECK(distinct.size() == size_t{find_protocol(source.first)->info().message_kinds});
  }
}

TEST_CASE("reference: the messages that real runs send are on their protocol's sheet") {
  for (const char* id :
       {"replace-one", "chained-relay", "raft-snapshot", "follower-read", "paxos-roles", "paxos-one-prepare",
        "vr-view-change", "register", "byzantine-view-change", "byzantine-checkpoints"}) {
    const Scenario scenario = test::load_file(id);
    const auto run = test::start(scenario);
    run->run_to_end();
    std::set<std::string> listed, sent;
    for (const Row& row : messages_of(*find_page(scenario.protocols.at(0))).rows)
      listed.insert(row.aliases.begin(), row.aliases.end());
    for (const ArrowRecord& arrow : run->timeline().arrows) sent.insert(arrow.name);
    CHECK(sent.size() >= 4);
    for (const std::string& name : sent) CHECK_MESSAGE(listed.count(name) == 1, name);
  }
}

TEST_CASE("reference: a sheet shows and prints every pseudo-code line of every variant") {
  for (const auto* protocol : protocols()) {
    const Page& page = *find_page(protocol->info().id);
    const std::string html = page_html(page);
    std::set<std::string> shown;
    for (const Section& section : page.sections)
      for (const Row& row : section.rows)
        for (const CodeLine& line : row.code) shown.insert(line.id + line.text);
    for (const CodeHandler& handler : pseudo_code_of(protocol->info()).handlers)
      for (const CodeLine& line : handler.lines) {
        CHECK_MESSAGE(shown.count(line.id + line.text) == 1, line.text);
        CHECK_MESSAGE(html.find(xml_escaped(line.text)) != std::string::npos, line.text);
      }
  }
  CHECK(page_html(*find_page("raft")).find("Only in Raft + PreVote and Raft + both: lines 9–12.") !=
        std::string::npos);
}

TEST_CASE("reference: the printable page has every row, and text stays text") {
  for (const Page& page : pages()) {
    const std::string html = page_html(page);
    for (const Section& section : page.sections)
      for (const Row& row : section.rows) CHECK(html.find(xml_escaped(row.text)) != std::string::npos);
  }
  const std::string hostile = "<script>";
  const Section section{SectionKind::terms, hostile, hostile, {{hostile, hostile, hostile}}};
  CHECK(page_html({"id", hostile, hostile, hostile, {section}}).find(hostile) == std::string::npos);
}

TEST_CASE("reference: the glossary is alphabetical, and lessons get the meaning for their protocol") {
  CHECK(glossary().size() >= 80);
  std::string previous;
  for (const GlossaryTerm& term : glossary()) {
    std::string lowered(term.term);
    for (char& c : lowered) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    CHECK(previous < lowered);
    CHECK(term.sentence.ends_with('.'));
    previous = lowered;
  }
  REQUIRE(explain("term", "raft-prevote") != nullptr);
  CHECK(explain("term", "raft-prevote")->term == "Term");
  CHECK(explain("term", "paxos") == nullptr);
  CHECK(explain("server", "raft") == nullptr);
}

TEST_CASE("reference: the manual's glossary equals the app's") {
  const std::string path = "web/docs/glossary.md",
                    header = "| Term | Related terms | Definition |\n|---|---|---|\n";
  std::string rows;
  for (const GlossaryTerm& term : glossary())
    rows += concat("| **", term.term, "** | ", term.synonyms, " | ", term.sentence, " |\n");
  std::string manual = source_text(path);
  REQUIRE(manual.find(header) != std::string::npos);
  const size_t begin = manual.find(header) + header.size();
  const size_t length = manual.find("\n## ", begin) - begin;
  if (std::getenv("PAXOSCOPE_UPDATE_GOLDEN") != nullptr) {
    std::ofstream(source_path(path)) << manual.replace(begin, length, rows);
    return;
  }
  CHECK_MESSAGE((manual.substr(begin, length) == rows),
                "Run test-scenarios with PAXOSCOPE_UPDATE_GOLDEN=1 to update the manual.");
}

}  // namespace paxoscope::reference::pages_test
