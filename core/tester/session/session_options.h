// Which program a test runs, and how. Each field corresponds to an argument of `paxoscope test`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace paxoscope::testing {

inline constexpr uint64_t kDefaultTestSeeds = 500;
/// Each seed of a node starts several processes, so nodes get fewer.
inline constexpr uint64_t kDefaultNodeSeeds = 100;
/// An autograder has several cases and little time. A node needs 36 seeds to meet each schedule with three
/// and with five servers.
inline constexpr uint64_t kGradedTestSeeds = 100, kGradedNodeSeeds = 36;
/// After a failure, the survey counts the kinds of failure in a multiple of this many seeds.
inline constexpr uint64_t kSurveyTestSeeds = 40, kSurveyNodeSeeds = 12;

struct SessionOptions {
  std::string directory;
  std::vector<std::string> command;  ///< A Maelstrom node's command line.
  std::string replay;                ///< A saved case.
  std::optional<uint64_t> seeds;     ///< Unset: the default, or as many as fit into the time budget.
  uint64_t first_seed = 1;
  std::optional<uint64_t> seed;
  uint32_t servers = 0;  ///< 0: by seed.
  std::vector<std::string> skip;
  std::vector<std::string> fields;
  bool real_time = false;
  bool restarts = false;
  bool keep_going = false;
  bool no_shrink = false;
  bool no_survey = false;
  bool open = false;
  std::string out;    ///< Empty: see default_output_directory().
  uint32_t jobs = 0;  ///< 0: the program's default.
};

}  // namespace paxoscope::testing
