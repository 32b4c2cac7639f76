// Test cases that a release saved (tests/compat/record_formats.cpp) still read the same.
#include <doctest/doctest.h>

#include <fstream>
#include <sstream>

#include "tests/compat/sample_cases.h"
#include "tests/places.h"

namespace released_case_tests {

using namespace paxoscope;
using namespace paxoscope::testing;

SavedCase read_released(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(source_path("tests/compat/" + name)).rdbuf();
  const Result<SavedCase> saved = read_case_file(text.str(), name);
  REQUIRE_MESSAGE(saved.has_value(), saved.error().text);
  return *saved;
}

TEST_CASE("cases that release 0.2.0 saved in formats 1 and 2 keep every value") {
  CHECK(read_released("a6b796cd/lab.case") == sample_lab_case());
  CHECK(read_released("a6b796cd/node.case") == sample_node_case());
}

TEST_CASE("cases that releases 0.3.0 and later saved in format 3 keep every value") {
  std::string release;
  SUBCASE("0.3.0") release = "4b5bd5d4";
  SUBCASE("0.4.0") release = "a58d9801";
  SUBCASE("0.5.0") release = "399863af";
  SUBCASE("0.6.0") release = "6a78ff73";
  SUBCASE("0.7.0") release = "b8a68595";
  CHECK(read_released(release + "/lab.case") == sample_lab_case());
  CHECK(read_released(release + "/node.case") == sample_node_case());
  CHECK(read_released(release + "/key-value.case") == sample_key_value_case());
}

}  // namespace released_case_tests
