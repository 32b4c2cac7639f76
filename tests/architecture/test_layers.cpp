// The include rules that the build cannot enforce. It enforces the order of core/'s groups.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/architecture/includes.h"
#include "tests/places.h"

namespace layers_test {

namespace fs = std::filesystem;

struct Include {
  std::string file, spelling;
  std::string header;  ///< Empty if the spelling names no file of the checkout, or several.

  std::string text() const { return file + " includes " + spelling; }
};

/// For each directory or file, the others that it includes from, each with one example.
using IncludeGraph = std::map<std::string, std::map<std::string, std::string>>;

std::vector<Include> read_includes() {
  std::vector<Include> includes;
  std::map<std::string, std::vector<std::string>> found;
  for (const char* top : {"core", "ui", "web"})
    for (const auto& entry : fs::recursive_directory_iterator(source_path(top))) {
      if (entry.path().extension() != ".h" && entry.path().extension() != ".cpp") continue;
      const std::string file = top / entry.path().lexically_relative(source_path(top));
      std::ifstream stream(entry.path());
      for (std::string line; std::getline(stream, line);) {
        const std::string spelling = test_includes::spelling_in(line);
        if (spelling.empty()) continue;
        if (!found.contains(spelling)) found[spelling] = test_includes::files_spelled(spelling);
        includes.push_back({file, spelling, found[spelling].size() == 1 ? found[spelling][0] : ""});
      }
    }
  return includes;
}

const std::vector<Include>& all_includes() {
  static const std::vector<Include> kIncludes = read_includes();
  return kIncludes;
}

/// Returns the directory of the protocol that `file` belongs to, with its slash, or an empty string.
std::string protocol_of(const std::string& file) {
  const std::string group = "core/protocols/";
  return file.starts_with(group) ? file.substr(0, file.find('/', group.size()) + 1) : "";
}

/// Returns the part of its common directory with `other` that `file` belongs to. That is a subdirectory, or
/// else the directory's own files together. In a protocol each of those counts alone, because they are both
/// its entry points and its shared types.
std::string part_of(const std::string& file, const std::string& other) {
  const auto difference = std::mismatch(file.begin(), file.end(), other.begin(), other.end()).first;
  const size_t slash = file.find('/', difference - file.begin());
  const std::string part = file.substr(0, (slash == std::string::npos ? file.rfind('/') : slash) + 1);
  return slash == std::string::npos && part == protocol_of(file) ? file : part;
}

/// Returns the includes of one cycle, a line each; empty if there is no cycle.
std::string find_cycle(IncludeGraph graph) {
  // Removing directories that include nothing that is left leaves only cycles and what leads to them.
  const auto first_remaining = [&](const std::string& directory) {
    const auto& edges = graph.at(directory);
    return std::find_if(edges.begin(), edges.end(),
                        [&](const auto& edge) { return graph.contains(edge.first); });
  };
  while (std::erase_if(
             graph, [&](const auto& node) { return first_remaining(node.first) == node.second.end(); }) > 0) {
  }
  if (graph.empty()) return {};
  std::string start = graph.begin()->first;
  for (size_t step = 0; step < graph.size(); ++step) start = first_remaining(start)->first;
  std::string report, directory = start;
  do {
    report += first_remaining(directory)->second + "\n";
    directory = first_remaining(directory)->first;
  } while (directory != start);
  return report;
}

TEST_CASE("layers: the cycle finder reports a cycle and nothing that only leads to it") {
  IncludeGraph graph = {{"a", {{"b", "a>b"}}}, {"b", {{"c", "b>c"}}}, {"c", {{"d", "c>d"}}}};
  CHECK(find_cycle(graph).empty());
  graph["c"]["b"] = "c>b";
  CHECK(find_cycle(graph) == "b>c\nc>b\n");
}

TEST_CASE("layers: an include is an edge between two parts of the directory that holds both files") {
  CHECK(part_of("ui/views/logs/legend/legend.h", "ui/views/log_column/log_grid.h") == "ui/views/logs/");
  CHECK(part_of("ui/views/logs/log_view.h", "ui/views/logs/legend/legend.h") == "ui/views/logs/");
  CHECK(part_of("core/lab/notation/tokens.h", "ui/kit/view.h") == "core/");
  CHECK(part_of("core/protocols/vr/vr.h", "core/protocols/vr/explain/explainer.h") ==
        "core/protocols/vr/vr.h");
  CHECK(part_of("core/protocols/vr/vr.h", "core/protocols/protocols.cpp") == "core/protocols/vr/");
}

TEST_CASE("layers: an include names one file, and does not reach around the include roots") {
  REQUIRE(all_includes().size() > 5000);
  for (const Include& include : all_includes()) {
    const bool is_ambiguous =
        include.header.empty() && !test_includes::files_spelled(include.spelling).empty();
    const std::string& path = include.spelling;
    if (is_ambiguous || path.starts_with("core/") || path.starts_with("tests/") || path.starts_with("../"))
      FAIL_CHECK(include.text());
  }
}

TEST_CASE("layers: no directories form a cycle, at any depth") {
  IncludeGraph graph;
  for (const Include& include : all_includes()) {
    if (include.header.empty()) continue;
    const std::string from = part_of(include.file, include.header),
                      to = part_of(include.header, include.file);
    // Handlers report to the explainer, which calls their rules. The next test covers its files.
    if (from != to && !from.ends_with("/explain/")) graph[from][to] = include.text();
  }
  REQUIRE(graph["ui/"].contains("core/"));
  REQUIRE(graph["ui/views/"].contains("ui/kit/"));
  REQUIRE(graph["core/teaching/"].contains("core/lab/"));
  CHECK(find_cycle(graph) == "");
}

TEST_CASE("layers: no protocol includes another, and the files of one form no cycle") {
  IncludeGraph graph;
  for (const Include& include : all_includes()) {
    if (protocol_of(include.file).empty() || protocol_of(include.header).empty()) continue;
    if (protocol_of(include.file) != protocol_of(include.header)) FAIL_CHECK(include.text());
    graph[include.file][include.header] = include.text();
  }
  REQUIRE(graph.contains("core/protocols/raft/server/follower.h"));
  CHECK(find_cycle(graph) == "");
}

TEST_CASE("layers: the screen includes no simulator, and shares only ui/arguments with the command line") {
  for (const Include& include : all_includes()) {
    if (!include.file.starts_with("ui/")) continue;
    const std::string& header = include.header;
    const bool is_command = include.file.starts_with("ui/cli/");
    const bool is_simulator =
        header.starts_with("core/simulator/world/") || header.starts_with("core/simulator/swarm/");
    const bool crosses = header.starts_with("ui/") && !header.starts_with("ui/arguments/") &&
                         header.starts_with("ui/cli/") != is_command;
    if (crosses || (is_simulator && !is_command)) FAIL_CHECK(include.text());
  }
}

TEST_CASE("layers: the user interface's directories are in the order that their README gives") {
  for (const std::string parent : {"ui/", "ui/views/"}) {
    std::vector<std::string> order;
    std::ifstream readme(source_path(parent + "README.md"));
    for (std::string line; std::getline(readme, line);)
      if (const size_t slash = line.find("/`"); line.starts_with("| ") && slash != std::string::npos)
        order.push_back(parent + line.substr(line.find('`') + 1, slash - line.find('`')));
    REQUIRE(order.size() >= 7);
    const auto layer = [&](const std::string& file) {
      return std::find_if(order.begin(), order.end(), [&](const auto& one) { return file.starts_with(one); });
    };
    for (const Include& include : all_includes())
      if (layer(include.header) != order.end() && layer(include.header) > layer(include.file))
        FAIL_CHECK(include.text());
  }
}

TEST_CASE("layers: directories that share a target, but must not use each other, do not") {
  using Pair = std::pair<const char*, const char*>;
  for (const auto& [one, other] :
       {Pair{"core/teaching/", "core/lab/analysis/"}, Pair{"core/teaching/", "core/protocols/"},
        Pair{"core/tester/go/", "core/tester/maelstrom/"}}) {
    REQUIRE((fs::is_directory(source_path(one)) && fs::is_directory(source_path(other))));
    for (const Include& include : all_includes())
      if ((include.file.starts_with(one) && include.header.starts_with(other)) ||
          (include.file.starts_with(other) && include.header.starts_with(one)))
        FAIL_CHECK(include.text());
  }
}

}  // namespace layers_test
