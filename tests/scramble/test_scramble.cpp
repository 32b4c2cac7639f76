// No logic reads display text: with every label and sentence scrambled, the same runs give the same facts.
// This program has scrambled protocols, and compares its reports with those of paxoscope-facts.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdio>
#include <sstream>
#include <string>
#include <vector>

#include "base/text.h"
#include "tests/places.h"
#include "tests/scramble/report/report.h"
#include "tests/scramble/scrambled_protocol.h"

namespace paxoscope::scramble {
namespace {

struct Reports {
  std::vector<std::string> plain;
  std::vector<std::string> scrambled;
};

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

Reports both_reports(const char* name) {
  const std::string command = concat("'", command_path(), "-facts' ", name, " '", source_path(""), "'");
  FILE* plain_program = popen(command.c_str(), "r");
  REQUIRE(plain_program != nullptr);
  const std::string own = report(name, {source_path(""), scrambled});
  std::string plain;
  char buffer[4096];
  while (const size_t size = fread(buffer, 1, sizeof buffer, plain_program)) plain.append(buffer, size);
  REQUIRE(pclose(plain_program) == 0);
  return {lines_of(plain), lines_of(own)};
}

/// Returns the items of a line, which semicolons separate, that `other` lacks.
std::string items_not_in(const std::string& line, const std::string& other) {
  const std::string others = concat(";", other, ";");
  std::string missing;
  std::istringstream stream(line);
  for (std::string item; std::getline(stream, item, ';');)
    if (others.find(concat(";", item, ";")) == std::string::npos) missing += item + ";";
  return missing;
}

/// Also requires a line that contains each of `landmarks`, so that an empty report cannot pass.
void check_same_facts(const char* name, const std::vector<std::string>& landmarks) {
  constexpr int kMaxShownDifferences = 20;
  const Reports reports = both_reports(name);
  CHECK(reports.plain.size() == reports.scrambled.size());
  std::string heading;
  int differences = 0;
  for (size_t i = 0; i < std::min(reports.plain.size(), reports.scrambled.size()); ++i) {
    const std::string& plain = reports.plain[i];
    const std::string& own = reports.scrambled[i];
    if (plain.starts_with("== ")) heading = plain;
    if (plain != own && ++differences <= kMaxShownDifferences)
      FAIL_CHECK(heading, "\nplain:     ", items_not_in(plain, own),
                 "\nscrambled: ", items_not_in(own, plain));
  }
  CHECK(differences == 0);
  for (const std::string& landmark : landmarks) {
    const auto has_landmark = [&](const std::string& line) {
      return line.find(landmark) != std::string::npos;
    };
    CHECK_MESSAGE(std::any_of(reports.plain.begin(), reports.plain.end(), has_landmark), landmark);
  }
}

TEST_SUITE("scrambled text") {
  TEST_CASE("every protocol's text is really scrambled") {
    const Reports reports = both_reports("text");
    REQUIRE(reports.plain.size() == 5 * protocols().size());
    REQUIRE(reports.scrambled.size() == reports.plain.size());
    for (size_t i = 0; i < reports.plain.size(); ++i) {
      CHECK(reports.scrambled[i] != reports.plain[i]);
      CHECK(scrambled(reports.scrambled[i]) == reports.plain[i]);
    }
  }
  TEST_CASE("runs have the same verdicts, claims, states and observations") {
    check_same_facts("runs",
                     {"violations decided-agree", "claim nextIndex C 2 holds", "message Promise", "table ("});
  }
  TEST_CASE("exam questions have the same states and answers") {
    check_same_facts("exams", {" right", " wrong"});
  }
  TEST_CASE("traces pass and fail the same checks") {
    check_same_facts("traces", {"== raft:", "== 2pc:", "verdict one-leader 0"});
  }
  TEST_CASE("the lab's figures have the same shapes") {
    check_same_facts("pictures", {"== omnipaxos at event 250", " circle"});
  }
  TEST_CASE("lessons have the same answers and figures") {
    check_same_facts("lessons", {"== raft-log-repair", "answer 0", " circle"});
  }
}

}  // namespace
}  // namespace paxoscope::scramble
