// The part of the server that the simulator runs must not reach a clock, a socket, a thread or a random
// source. Nor may the part of the tester that plays and judges a run.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "tests/architecture/includes.h"
#include "tests/places.h"

namespace test_deterministic_host {

namespace fs = std::filesystem;

struct Scan {
  std::set<std::string> files;      ///< Relative to the checkout.
  std::vector<std::string> faults;  ///< Each names a line and the includes that lead to it.
};

bool is_nondeterministic(const std::string& line) {
  static const std::regex kInclude(
      R"(#include (<(boost/|openssl/|sys/|netinet/|(chrono|ctime|time\.h|thread|random|unistd\.h)>)|"node/platform/|"(go|maelstrom|process|supervisor)/))");
  if (line.starts_with("#include")) return std::regex_search(line, kInclude);
  // These are reachable through <future>, which the public API needs.
  const std::string code = line.substr(0, line.find("//"));
  for (const char* name : {"_clock::now", "std::thread", "std::async", "this_thread", "random_device"})
    if (code.find(name) != std::string::npos) return true;
  return false;
}

/// Scans `file` and the headers of the server and of fuzzing/ that it includes, directly or not.
void scan_file(const std::string& file, const std::string& included_by, Scan& scan) {
  if (!scan.files.insert(file).second) return;
  const std::string chain = included_by + file + ": ";
  std::ifstream stream(source_path(file));
  if (!stream) scan.faults.push_back(chain + "no such file");
  for (std::string line; std::getline(stream, line);) {
    const std::string spelling = test_includes::spelling_in(line);
    if (is_nondeterministic(line)) {
      scan.faults.push_back(chain + line);
    } else if (spelling.starts_with("node/") || spelling.starts_with("fuzzing/")) {
      scan_file(test_includes::files_spelled(spelling).at(0), chain, scan);
    }
  }
}

TEST_CASE("deterministic host: the scan finds the shell's sockets and clock, also through other headers") {
  for (const char* file : {"core/server/node/io/clients.h", "core/server/node/platform/clock.h",
                           "core/server/node/io/disk_thread.cpp", "core/simulator/fuzzing/ordered_jobs.h",
                           "core/tester/go/overlay.cpp"}) {
    REQUIRE(fs::exists(source_path(file)));
    Scan scan;
    scan_file(file, "", scan);
    CHECK_MESSAGE(!scan.faults.empty(), file);
  }
  CHECK(is_nondeterministic("  return std::chrono::steady_clock::now();"));
  CHECK_FALSE(is_nondeterministic("  return now_ms;  // not steady_clock::now()"));
}

TEST_CASE(
    "deterministic host: host, store, links, simulator and tester use no clock, socket, thread or Asio") {
  Scan scan;
  for (const char* directory :
       {"core/server/node/host", "core/server/node/store", "core/server/node/links",
        "core/server/node_simulation", "core/tester/model", "core/tester/play", "core/tester/checks"})
    for (const auto& entry : fs::recursive_directory_iterator(source_path(directory)))
      if (entry.is_regular_file() && entry.path().extension() != ".txt")
        scan_file(directory / entry.path().lexically_relative(source_path(directory)), "", scan);
  CHECK(scan.files.size() >= 50);
  for (const std::string& fault : scan.faults) FAIL_CHECK(fault);
}

}  // namespace test_deterministic_host
