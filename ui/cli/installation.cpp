#include "ui/cli/installation.h"

#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

#include <climits>
#include <cstdlib>

#include "base/text.h"
#include "scenarios/build_info.h"

namespace paxoscope::command {

namespace {

bool holds_site(const std::filesystem::path& directory) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(directory / "index.html", ignored);
}

}  // namespace

const char* program_version() {
  return build_info::kVersion;
}

std::filesystem::path program_path() {
#ifdef __APPLE__
  char program[PATH_MAX] = {};
  uint32_t size = sizeof program;
  _NSGetExecutablePath(program, &size);
#else
  const char* program = "/proc/self/exe";
#endif
  std::error_code ignored;
  return std::filesystem::canonical(program, ignored);
}

Result<std::filesystem::path> find_site() {
  if (const char* chosen = std::getenv("PAXOSCOPE_SITE"); chosen != nullptr && *chosen != '\0') {
    if (holds_site(chosen)) return std::filesystem::path(chosen);
    return fail(concat("PAXOSCOPE_SITE is set to ", chosen, ", which has no index.html"));
  }
  const std::filesystem::path directory = program_path().parent_path();
  auto installed = (directory / build_info::kSiteFromProgram).lexically_normal();
  auto built = directory.parent_path() / "web";
  if (holds_site(installed)) return installed;
  if (holds_site(built)) return built;
  return fail(concat("the site was not found in ", installed.string(), " or ", built.string(),
                     "; build it with web/run.sh --build, or set PAXOSCOPE_SITE to its directory"));
}

}  // namespace paxoscope::command
