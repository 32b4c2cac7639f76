#include "go/toolchain.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <optional>

#include "base/text.h"
#include "base/words.h"
#include "go/go_mod.h"
#include "go/go_source.h"
#include "process/architecture.h"
#include "process/subprocess.h"

namespace paxoscope::testing {
namespace {

constexpr int kOldestGo = 17;
constexpr int kFirstGoThatSwitches = 21;

std::optional<std::string> go_on_path() {
  const char* variable = std::getenv("PATH");
  for (const std::string& directory : split_at(variable != nullptr ? variable : "", ':')) {
    std::error_code error;
    const std::filesystem::path program =
        std::filesystem::absolute(std::filesystem::path(directory) / "go", error);
    if (std::filesystem::is_regular_file(program, error) && access(program.c_str(), X_OK) == 0)
      return program.string();
  }
  return std::nullopt;
}

Result<GoToolchain> ask_go_toolchain(const std::string& program, const std::filesystem::path& directory,
                                     bool may_switch) {
  GoToolchain go{.program = program};
  Launch launch{.arguments = {program, "env", "GOVERSION", "GOROOT", "GOMODCACHE", "GOPATH", "GOCACHE",
                              "GOHOSTOS", "GOHOSTARCH"},
                .environment = {kNoGoTelemetryProcess, kPlainGoFlags, "GOWORK=off"}};
  const auto answers = {&go.version, &go.goroot,  &go.gomodcache, &go.gopath,
                        &go.gocache, &go.host_os, &go.host_arch};
  if (!may_switch) launch.environment.emplace_back("GOTOOLCHAIN=local");
  const Result<CommandOutput> output = run_in_directory(directory, launch);
  if (!output) return tl::unexpected(output.error());
  const std::vector<std::string_view> lines = text_lines(output->text);
  if (!output->succeeded || lines.size() < answers.size()) {
    std::string text = may_switch ? "The solution's go.mod requires a newer Go than " + program +
                                        ", which could not get one."
                                  : "Go does not work: `" + program + " env` failed.";
    for (const std::string_view line : lines) text.append("\n  ").append(line);
    return fail(text);
  }
  // Any warnings come first.
  for (size_t line = lines.size() - answers.size(); std::string * answer : answers) *answer = lines[line++];
  go.number = parse_go_version(go.version);
  if (may_switch) go.program = go.goroot + "/bin/go";
  return go;
}

}  // namespace

std::string go_installation_advice(std::string_view version) {
#ifdef __APPLE__
  return concat("Install Go ", version,
                " or later with `brew install go`, or with the file that ends in darwin-", kArchitecture,
                ".pkg at https://go.dev/dl/. Then open a new terminal, and check `go version`.");
#else
  const bool in_wsl = std::getenv("WSL_DISTRO_NAME") != nullptr;
  return concat(
      "Install Go ", version, " or later", in_wsl ? " inside WSL, where Go for Windows does not work" : "",
      ": unpack the file that ends in linux-", kArchitecture,
      ".tar.gz from https://go.dev/dl/, put its go/bin first on the PATH, and check `go version`. Your "
      "distribution's package may be too old.");
#endif
}

Result<GoToolchain> find_go_toolchain(const std::filesystem::path& directory,
                                      std::string_view required_version) {
  const std::optional<std::string> program = go_on_path();
  if (!program) return fail("Go was not found on the PATH. " + go_installation_advice());
  Result<GoToolchain> go = ask_go_toolchain(*program, "/", false);
  if (!go) return go;
  if (go->number.minor < kOldestGo)
    return fail(*program + " is older than Go 1.17. " + go_installation_advice());
  if (go->number.minor < kFirstGoThatSwitches || !(go->number < parse_go_version(required_version)))
    return go;
  go = ask_go_toolchain(*program, directory, true);
  if (!go) return fail(go.error().text + "\n" + go_installation_advice(required_version));
  return go;
}

}  // namespace paxoscope::testing
