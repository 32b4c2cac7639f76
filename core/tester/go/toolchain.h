// The user's Go installation.
#pragma once

#include <filesystem>
#include <string>

#include "base/result.h"
#include "go/go_mod.h"

namespace paxoscope::testing {

struct GoToolchain {
  std::string program = {};  ///< The path of `go`.
  std::string version = {};  ///< "go1.26.3"
  GoVersion number = {};
  /// As `go env` reports them.
  std::string goroot = {}, gomodcache = {}, gopath = {}, gocache = {}, host_os = {}, host_arch = {};
};

/// Returns the `go` on the PATH. If that is older than `required_version`, and so would switch to another
/// toolchain in `directory`, returns the other one.
Result<GoToolchain> find_go_toolchain(const std::filesystem::path& directory,
                                      std::string_view required_version);

/// The first version, 1.22, that can replay exactly. The course also asks for it.
inline constexpr int kRecommendedGo = 22;
inline constexpr int kNewestTestedGo = 26;

/// Says how to select a supported Go. GOTOOLCHAIN would not do, because it installs into the module cache.
inline constexpr const char* kSupportedGoAdvice =
    "Use a Go from 1.22 to 1.26. To add one beside yours, run `go run golang.org/dl/go1.26.3@latest "
    "download`, "
    "and put ~/sdk/go1.26.3/bin first on the PATH.";

/// Returns the sentences that say how to install Go `version` or later on this system.
std::string go_installation_advice(std::string_view version = "1.22");

/// Keeps `go` from starting a telemetry process, which would leave the process group and outlive the command.
inline constexpr const char* kNoGoTelemetryProcess = "GO_TELEMETRY_CHILD=2";
/// Replaces the user's GOFLAGS, in which -race or -trimpath would break the test. An empty value would not.
inline constexpr const char* kPlainGoFlags = "GOFLAGS=-trimpath=false";

}  // namespace paxoscope::testing
