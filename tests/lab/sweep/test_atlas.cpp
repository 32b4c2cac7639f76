// The partition atlas: its enumeration, and whether its published data is up to date.
#include <doctest/doctest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "analysis/atlas/atlas.h"
#include "analysis/atlas/networks.h"
#include "tests/effort.h"
#include "tests/places.h"

namespace paxoscope::test_atlas {

/// Counts graphs by writing each as an adjacency matrix under every naming, and keeping the smallest.
size_t count_by_brute_force(size_t servers, size_t fixed, bool two_way) {
  std::vector<std::pair<size_t, size_t>> edges;
  for (size_t a = 0; a < servers; ++a)
    for (size_t b = two_way ? a : 0; b < servers; ++b)
      if (a != b) edges.emplace_back(a, b);
  std::set<std::string> classes;
  std::vector<size_t> names(servers);
  std::iota(names.begin(), names.end(), 0);
  for (size_t subset = 0; subset < size_t{1} << edges.size(); ++subset) {
    std::string smallest = "z";
    do {
      std::string matrix(servers * servers, '0');
      for (size_t i = 0; i < edges.size(); ++i) {
        if ((subset >> i & 1) == 0) continue;
        const size_t a = names[edges[i].first], b = names[edges[i].second];
        matrix[a * servers + b] = '1';
        if (two_way) matrix[b * servers + a] = '1';
      }
      smallest = std::min(smallest, matrix);
    } while (std::next_permutation(names.begin() + static_cast<std::ptrdiff_t>(fixed), names.end()));
    classes.insert(smallest);
  }
  return classes.size();
}

std::vector<std::string> published_lines() {
  std::ifstream file(source_path("public/atlas.jsonl"));
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  return lines;
}

TEST_CASE("atlas: the enumeration agrees with a brute-force count") {
  const std::vector<atlas::Case> cases = atlas::all_cases();
  const auto count = [&](std::string_view family, uint32_t servers) {
    std::set<std::string> faults;
    for (const atlas::Case& one : cases)
      if (one.family == family && one.servers == servers) CHECK(faults.insert(one.fault).second);
    return faults.size();
  };
  for (const uint32_t servers : {3U, 4U, 5U}) {
    CHECK(count("two-way", servers) == count_by_brute_force(servers, 1, true));
    CHECK(count("lagging", servers) == count_by_brute_force(servers, 2, true));
  }
  CHECK(count("sample", 5) == 300);
  CHECK(count("one-way", 3) == count_by_brute_force(3, 1, false));
  CHECK(atlas::all_networks(4).size() == count_by_brute_force(4, 1, false));
}

TEST_CASE("atlas: a sample of the published data replays") {
  INFO("To update the data, run: paxoscope table --atlas > public/atlas.jsonl");
  const std::vector<atlas::Case> cases = atlas::all_cases();
  const std::vector<std::string> lines = published_lines();
  REQUIRE(lines.size() == cases.size() + 1);
  CHECK(lines[0] == atlas::header_line(atlas::kAtlasSeeds));
  const size_t stride = effort(10, 1000, 270);
  for (size_t i = 1; i < cases.size(); i += stride)
    CHECK(lines[i + 1] == atlas::case_line(cases[i], atlas::kAtlasSeeds));
}

TEST_CASE("atlas: the paper's three scenarios agree with the paper, or say why not") {
  std::set<std::string> scripts;
  for (const std::string& line : published_lines()) {
    if (line.find("\"paper\"") == std::string::npos) continue;
    const auto network = nlohmann::json::parse(line);
    scripts.insert(network["paper"]["script"].get<std::string>());
    for (size_t i = 0; i < network["results"].size(); ++i) {
      const auto& claim = network["paper"]["claims"][i];
      if (claim.is_null() || !claim["difference"].get<std::string>().empty()) continue;
      CHECK_MESSAGE((network["results"][i][0] == 0) == claim["recovers"].get<bool>(), line);
    }
  }
  CHECK(scripts.size() == 3);
}

}  // namespace paxoscope::test_atlas
