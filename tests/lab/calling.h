// Calls the headless command as a person does.
#pragma once

#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "tests/files.h"
#include "tests/places.h"

namespace paxoscope::test {

struct Outcome {
  int exit = -1;
  std::string out, err;
};

using Folder = Scratch;

/// Runs `paxoscope ARGUMENTS` through the shell.
inline Outcome call(const Folder& folder, const std::string& arguments) {
  const std::string out = folder.file("out");
  const std::string err = folder.file("err");
  const int status =
      std::system(("'" + command_path() + "' " + arguments + " >'" + out + "' 2>'" + err + "' </dev/null").c_str());
  return {WIFEXITED(status) ? WEXITSTATUS(status) : -1, read_file(out), read_file(err)};
}

inline std::vector<std::string> keys(const nlohmann::json& json) {
  std::vector<std::string> names;
  for (const auto& [key, value] : json.items()) names.push_back(key);
  return names;
}

inline size_t lines(const std::string& text) { return static_cast<size_t>(std::count(text.begin(), text.end(), '\n')); }

}  // namespace paxoscope::test
