// The rooms of the house: who may include whom, and the map for newcomers.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>

#include "tests/places.h"

namespace test_house {

namespace {

namespace fs = std::filesystem;

std::string content_of(const fs::path& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return text.str();
}

/// Calls with each source below `folder` and what it includes.
template <class Each>
void each_include(const std::string& folder, Each&& each) {
  static const std::regex kInclude("#include \"([^\"]+)\"");
  for (const auto& entry : fs::recursive_directory_iterator(source_path(folder))) {
    const std::string kind = entry.path().extension().string();
    if (kind != ".h" && kind != ".cpp") continue;
    const std::string text = content_of(entry.path());
    for (std::sregex_iterator found(text.begin(), text.end(), kInclude), end; found != end; ++found)
      each(fs::relative(entry.path(), source_path(folder)).generic_string(), (*found)[1].str());
  }
}

}  // namespace

TEST_CASE("core's rooms depend one way, and no protocol on another one") {
  // Whatever is not named is a protocol.
  const std::map<std::string, int> floors = {{"base", 0},  {"storage", 1}, {"replica", 2}, {"view", 3},  {"kinds", 4},  {"protocols.h", 6},
                                             {"world", 7}, {"notation", 8}, {"trace", 8}, {"history", 8}, {"check", 9}, {"fuzzing", 9},   {"explore", 10}, {"swarm", 10}, {"node", 10},
                                             {"library", 11}, {"server_sim", 11}, {"tester", 11}, {"testing", 12}, {"scenarios", 12}, {"ui", 12}};
  const auto floor = [&](const std::string& room) { return floors.count(room) != 0 ? floors.at(room) : 5; };
  size_t looked_at = 0;
  each_include("core", [&](const std::string& file, const std::string& included) {
    const std::string room = file.substr(0, file.find('/')), other = included.substr(0, included.find('/'));
    if (room == file || room == other) return;  // the table of protocols knows all
    CAPTURE(file);
    CAPTURE(included);
    CHECK(floor(other) < floor(room));
    ++looked_at;
  });
  CHECK(looked_at > 200);
}

TEST_CASE("the tester's directories depend one way, and no front end on another one") {
  const std::map<std::string, int> layers = {{"model", 0}, {"checks", 1}, {"play", 2}, {"embedded", 3}, {"process", 3},
                                             {"supervisor", 4}, {"go", 5}, {"maelstrom", 5}, {"session", 6}};
  each_include("core/tester", [&](const std::string& file, const std::string& included) {
    if (!included.starts_with("tester/")) return;
    const std::string below = included.substr(included.find('/') + 1);
    const std::string own = file.substr(0, file.find('/')), other = below.substr(0, below.find('/'));
    CAPTURE(file);
    CAPTURE(included);
    CHECK((other == own || layers.at(other) < layers.at(own)));
  });
}

TEST_CASE("the screen includes no protocol, and scenarios no screen") {
  each_include("ui", [](const std::string& file, const std::string& included) {
    if (file.starts_with("cli/")) return;  // The command line also runs the fuzzer and real servers.
    CAPTURE(file);
    CHECK_FALSE(std::regex_search(included, std::regex("^(omnipaxos|raft|quorum_register|paxos|multipaxos|vr|two_phase_commit|world|swarm|web)/")));
  });
  each_include("scenarios", [](const std::string& file, const std::string& included) {
    CAPTURE(file);
    CHECK_FALSE(std::regex_search(included, std::regex("^(ui|web)/")));
  });
}

TEST_CASE("the map for newcomers leads to what it names") {
  const std::string map = content_of(source_path("web/docs/architecture.md"));
  const std::regex row("\\| `([^`]+)` \\| `([^`]+)` \\|");
  size_t rows = 0;
  for (std::sregex_iterator found(map.begin(), map.end(), row), end; found != end; ++found, ++rows) {
    const std::string file = (*found)[1], name = (*found)[2];
    CAPTURE(file);
    CHECK(content_of(source_path(file)).find(name) != std::string::npos);
  }
  CHECK(rows >= 9);
}

}  // namespace test_house
