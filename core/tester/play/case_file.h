// The file in which `paxoscope test` saves a failing case. web/docs/own-code.md describes its keys.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "play/test_case.h"

namespace paxoscope::testing {

inline constexpr size_t kMaxCaseFileBytes = 256 * 1024;

struct SavedCase {
  std::string program = {};    ///< The solution's directory, or the working directory of `command`.
  uint64_t found_by_seed = 0;  ///< The seed that failed. Shrinking may have given the case another one.
  std::string check = {};      ///< The check that failed.
  std::vector<std::string> skipped_checks = {};  ///< As given with --skip.
  std::vector<std::string> field_names = {};     ///< As given with --field.
  TestCase test_case = {};
  std::vector<std::string> command = {};  ///< A node's command line. It is empty for a lab solution.
  bool restarts = false;                  ///< As given with --restarts.
  bool real_time = false;                 ///< The node failed in real time.
  std::string architecture = {};          ///< Such as "arm64". It is empty in formats 1 and 2.
  std::string go_version = {};            ///< Such as "go1.26.3". It is also empty for a node.
  bool operator==(const SavedCase&) const = default;
};

std::string write_case_file(const SavedCase& saved);
/// `name` appears in errors: "seed-17.toml:4:1: …".
Result<SavedCase> read_case_file(std::string_view text, std::string_view name);

}  // namespace paxoscope::testing
