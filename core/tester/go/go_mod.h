// Reads a solution's go.mod, and writes the versions of it that the build tries.
#pragma once

#include <compare>
#include <string>
#include <string_view>

namespace paxoscope::testing {

/// Returns the argument of a directive such as "module" or "go", or an empty string.
std::string go_mod_value(std::string_view go_mod, std::string_view directive);

/// Keeps only the module's name and the directives that decide how loop variables and timers behave.
std::string go_mod_without_requirements(std::string_view go_mod);

/// Removes the linearizability checker that only the course's tester needs.
std::string go_mod_without_porcupine(std::string_view go_mod);

struct GoVersion {
  int minor = 0, patch = 0;
  auto operator<=>(const GoVersion&) const = default;
};

/// Reads a version such as "go1.22.3" or "1.22". What is missing is 0.
GoVersion parse_go_version(std::string_view text);

}  // namespace paxoscope::testing
