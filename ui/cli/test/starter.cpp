#include "ui/cli/test/starter.h"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "embedded/embedded_files.h"
#include "node/platform/output_file.h"
#include "session/case_store.h"
#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {
namespace {

struct Starter {
  std::string_view language;  ///< Also the name of its directory in starters/.
  std::string_view edited_file;
  std::string_view build;  ///< Empty if there is nothing to build.
  std::string_view command;
};

constexpr Starter kStarters[] = {
    {"python", "raft.py", "", "python3 raft.py"},
    {"go", "raft.go", "go build -o raft .", "./raft"},
    {"cpp", "raft.cpp", "make", "./raft"},
};

}  // namespace

Result<void> write_starter(const std::string& language, const std::string& directory) {
  const auto* starter = std::ranges::find(kStarters, language, &Starter::language);
  if (starter == std::end(kStarters))
    return fail(concat("--init must be python, go or cpp, not ", quote(language)));
  if (directory.empty())
    return fail(concat("--init needs a directory for the files, such as 'paxoscope test --init ", language,
                       " my-raft'"));

  std::vector<testing::EmbeddedFile> files;
  for (const testing::EmbeddedFile& file : testing::embedded_files())
    if (file.directory == starter->language) files.push_back(file);
  const std::filesystem::path root = directory;
  std::error_code ignored;
  for (const testing::EmbeddedFile& file : files)
    if (std::filesystem::exists(std::filesystem::symlink_status(root / file.name, ignored)))
      return fail(concat((root / file.name).string(), " exists already; give --init a new directory"));
  std::string names;
  for (const testing::EmbeddedFile& file : files) {
    if (Result<void> saved = native::save_output("--init", (root / file.name).string(),
                                                 native::OutputKind::starter, file.text);
        !saved)
      return saved;
    names += concat(names.empty() ? "" : ", ", file.name);
  }

  say("Wrote ", names, " to ", directory, ". Your Raft goes into ", starter->edited_file, ". To test it:");
  say("");
  say("  cd ", testing::shell_argument(directory));
  if (!starter->build.empty()) say("  ", starter->build);
  say("  paxoscope test --part election -- ", starter->command);
  say("");
  say("That fails until the servers elect a leader. The manual's page \"Writing Raft from scratch\" leads "
      "you");
  say("through each stage: run 'paxoscope open', press ?, and choose 'Open the manual'.");
  return {};
}

}  // namespace paxoscope::command
