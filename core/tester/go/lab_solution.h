// Finds a solution to the Raft lab or the key/value lab, and reads its layout. Students mix years and rename
// modules, so each feature is detected by itself.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "go/go_source.h"
#include "model/clerks.h"

namespace paxoscope::testing {

struct LabSolution {
  /// How the solution imports labrpc: "6.5840/labrpc", "labrpc" or "../labrpc".
  enum class Imports : uint8_t { module, gopath, relative };

  std::filesystem::path directory =
      {};  ///< Of its Raft, or of its key/value service. Like all paths here, it is absolute.
  Imports imports = Imports::module;
  std::filesystem::path root = {};         ///< The directory that import paths start from.
  std::string module = {};                 ///< The import path of `root`, for Imports::module.
  std::optional<std::string> go_mod = {};  ///< The text of root/go.mod, if it declares that module.

  std::vector<GoFile> files = {};                ///< The student's files in `directory`.
  ClerkInterface clerks = ClerkInterface::none;  ///< Of a key/value service.
  std::vector<GoFile> raft = {};                 ///< The files of the Raft that such a service imports.
  std::vector<GoFile> labrpc = {};
  std::string labrpc_import = {};
  std::string persister_import = {};  ///< Empty if the Raft package has the Persister.
  bool has_make_persister = false;
  bool has_persister = true;  ///< False: Make takes none.
  /// The go.mod files of packages below `root`, which the build hides if `root` has none of its own.
  std::vector<std::filesystem::path> inner_go_mods = {};
  /// The course's tester, which needs Porcupine, the real network or several processes.
  std::vector<GoFile> tester = {};
  /// The packages that the Raft consists of, without the course's.
  std::vector<std::filesystem::path> own_directories = {};

  bool replicates = false, persists = false, has_snapshots = false;
  bool asks_before_restoring = false;  ///< Its tester calls CondInstallSnapshot.
  bool imports_crypto_rand = false;

  /// Returns the path by which a package in a subdirectory of `directory` imports it.
  [[nodiscard]] std::string own_import() const;
};

/// Returns `path` if it holds a key/value service, and otherwise the Raft directory in or below it. It may
/// also name a file there.
Result<std::filesystem::path> find_lab_directory(const std::string& path);

Result<LabSolution> read_lab_solution(const std::filesystem::path& directory);

}  // namespace paxoscope::testing
