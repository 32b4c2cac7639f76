// Links to Solve that a release wrote (tests/compat/record_formats.cpp) still ask the same questions.
#include <doctest/doctest.h>

#include <sstream>
#include <string>

#include "solve/question_link.h"
#include "tests/compat/sample_questions.h"
#include "tests/files.h"

namespace solve_links_test {

TEST_CASE("Solve links that a release wrote keep their kind, protocol and text") {
  std::string release;
  auto questions = paxoscope::solve::sample_linked_questions();
  SUBCASE("0.3.0") release = "4b5bd5d4";
  SUBCASE("0.4.0") {
    release = "a58d9801";
    questions = paxoscope::solve::sample_linked_questions_since_040();
  }
  SUBCASE("0.5.0") {
    release = "399863af";
    questions = paxoscope::solve::sample_linked_questions_since_050();
  }
  SUBCASE("0.6.0") {
    release = "6a78ff73";
    questions = paxoscope::solve::sample_linked_questions_since_060();
  }
  SUBCASE("0.7.0") {
    release = "b8a68595";
    questions = paxoscope::solve::sample_linked_questions_since_060();
  }
  std::istringstream links(source_text("tests/compat/" + release + "/solve-links.txt"));
  for (const auto& expected : questions) {
    std::string link;
    std::getline(links, link);
    CAPTURE(link);
    const auto question = paxoscope::solve::read_question_link(link);
    REQUIRE_MESSAGE(question.has_value(), question.error().text);
    CHECK(question->kind == expected.kind);
    CHECK(question->protocol == expected.protocol);
    CHECK(question->text == expected.text);
  }
}

}  // namespace solve_links_test
