// Saved cases: what is written is read back, and anything else is refused with its place.
#include <doctest/doctest.h>

#include "play/case_file.h"

namespace case_file_tests {

using namespace paxoscope;
using namespace paxoscope::testing;

std::string error_after_replacing(const std::string& from, const std::string& to) {
  std::string text = write_case_file({.program = "/raft", .test_case = draw_case(2, {})});
  const size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  const Result<SavedCase> read = read_case_file(text.replace(at, from.size(), to), "case.toml");
  REQUIRE(!read.has_value());
  return read.error().text;
}

TEST_CASE("every drawn case survives being saved") {
  for (uint64_t seed = 0; seed < 200; ++seed) {
    const TestPlan plan{.part = static_cast<Part>(seed % 4),
                        .election_timeout_us = seed % 3 == 0 ? 5'000'000 : 100'000};
    SavedCase saved{.program = "/home/a \"b\"\\c\td\x1b/é",
                    .found_by_seed = UINT64_MAX - seed,
                    .check = "ack-kept",
                    .skipped_checks = {"stall", "one-vote"},
                    .field_names = {"prevlogindex=Before"},
                    .test_case = seed % 5 == 0 ? draw_small_case(seed, plan) : draw_case(seed, plan),
                    .architecture = "arm64",
                    .go_version = "go1.26.3"};
    saved.test_case.message_faults = {{1, 3, 17, 0}, {3, 2, 1, 640'000}};
    const Result<SavedCase> read = read_case_file(write_case_file(saved), "case.toml");
    REQUIRE_MESSAGE(read.has_value(), read.error().text);
    CHECK(*read == saved);
  }
}

TEST_CASE("a damaged case is refused with the place and the remedy") {
  CHECK(error_after_replacing("test_case_format = 3", "test_case_format = 4") ==
        "case.toml has format 4, but this version of Paxoscope reads only formats 1 to 3");
  CHECK(error_after_replacing("test_case_format = 3", "title = \"x\"").find("is not a case") !=
        std::string::npos);
  CHECK(error_after_replacing("part = \"snapshot\"", "part = \"E\"") ==
        "case.toml:8:8: 'part' must be one of election, log, persist, snapshot, store");
  CHECK(error_after_replacing("servers = ", "servers = 9").find("servers") != std::string::npos);
  CHECK(error_after_replacing("schedule = \"", "schedule = \"x").find("unknown schedule") !=
        std::string::npos);
  CHECK(error_after_replacing("\nseed = \"", "\nseed = \"-").find("whole number") != std::string::npos);
  CHECK(error_after_replacing("max_commands", "commands").find("commands") != std::string::npos);
}

TEST_CASE("an oversized case is refused with the limit, and no claim about its size") {
  std::string text = write_case_file({.program = "/raft", .test_case = draw_case(2, {})});
  text.resize(kMaxCaseFileBytes, '\n');
  CHECK(read_case_file(text, "case.toml").has_value());
  const Result<SavedCase> read = read_case_file(text + "\n", "case.toml");
  REQUIRE(!read.has_value());
  CHECK(read.error().text.starts_with("case.toml is larger than 256 KiB, the limit for a saved case;"));
}

}  // namespace case_file_tests
