#include "ui/desktop/editor.h"

#include <spawn.h>
#include <sys/wait.h>
#include <wordexp.h>

#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <thread>
#include <vector>

#include "base/text.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): macOS declares it in no header.

namespace paxoscope::ui {
namespace {

/// Returns an empty path if neither `start` nor a directory above it has the file.
std::filesystem::path find_above(const std::filesystem::path& start, const std::string& file) {
  std::error_code error;
  for (auto directory = std::filesystem::absolute(start, error); directory.has_relative_path();
       directory = directory.parent_path())
    if (std::filesystem::is_regular_file(directory / file, error))
      return (directory / file).lexically_normal();
  return {};
}

/// Returns the editor and its own arguments, split as a shell would.
std::vector<std::string> editor_command() {
  std::vector<std::string> words;
  for (const char* variable : {"VISUAL", "EDITOR"}) {
    const char* command = std::getenv(variable);
    wordexp_t split;
    if (!words.empty() || command == nullptr || ::wordexp(command, &split, WRDE_NOCMD) != 0) continue;
    words.assign(split.we_wordv, split.we_wordv + split.we_wordc);
    ::wordfree(&split);
  }
  return words;
}

std::vector<std::string> position_arguments(const std::string& editor, const std::string& path, int line) {
  if (editor == "code" || editor == "codium" || editor == "cursor")
    return {"--goto", concat(path, ":", line)};
  if (editor == "subl" || editor == "zed") return {concat(path, ":", line)};
  if (editor == "clion" || editor == "kate") return {"--line", concat(line), path};
  return {concat("+", line), path};
}

}  // namespace

Result<void> open_in_editor(const std::string& file, int line, const std::string& program) {
  std::filesystem::path path = find_above(program, file);
  if (path.empty()) path = find_above(".", file);
  if (path.empty()) return fail(concat("Cannot find ", file, ". Start the app in a checkout of Paxoscope."));
  std::vector<std::string> command = editor_command();
  if (command.empty()) return fail("Set VISUAL or EDITOR to your editor's command, and start the app again.");
  for (std::string& argument :
       position_arguments(std::filesystem::path(command.front()).filename(), path, line))
    command.push_back(std::move(argument));
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (std::string& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  pid_t child = 0;
  if (const int error =
          ::posix_spawnp(&child, arguments.front(), nullptr, nullptr, arguments.data(), environ);
      error != 0)
    return fail(concat("Cannot start the editor ", quote(command.front()), ": ", std::strerror(error),
                       ". Check VISUAL and EDITOR."));
  std::thread([child] { ::waitpid(child, nullptr, 0); }).detach();
  return {};
}

}  // namespace paxoscope::ui
