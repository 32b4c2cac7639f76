// Finds the file that an include names, as the build does. All paths are relative to the checkout.
#pragma once

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/places.h"

namespace test_includes {

/// Returns the directories of core/'s groups.
inline const std::vector<std::string>& include_roots() {
  static const std::vector<std::string> kRoots = [] {
    std::vector<std::string> roots;
    std::ifstream list(source_path("core/cmake/include-roots.txt"));
    for (std::string line; std::getline(list, line);)
      if (line.starts_with("core/")) roots.push_back(line.substr(0, line.find(' ')));
    return roots;
  }();
  return kRoots;
}

/// Returns the path between the quotes of an #include, or an empty string for any other line.
inline std::string spelling_in(const std::string& line) {
  if (!line.starts_with("#include \"")) return {};
  const size_t begin = line.find('"') + 1;
  return line.substr(begin, line.find('"', begin) - begin);
}

/// Returns the files that have this spelling. There is none for a header that is generated, third-party, or
/// named relative to the including file.
inline std::vector<std::string> files_spelled(const std::string& spelling) {
  std::vector<std::string> files = {spelling};
  for (const std::string& root : include_roots()) files.push_back(std::filesystem::path(root) / spelling);
  std::erase_if(files, [](const std::string& file) { return !std::filesystem::exists(source_path(file)); });
  return files;
}

}  // namespace test_includes
