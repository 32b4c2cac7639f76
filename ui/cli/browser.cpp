#include "ui/cli/browser.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <cstdlib>
#include <sstream>
#include <vector>

#ifdef __APPLE__
extern char** environ;
#endif

namespace paxoscope::command {

namespace {

using BrowserCommand = std::vector<std::string>;

/// The commands to try, in order. The URL is appended to each.
std::vector<BrowserCommand> browser_commands() {
  std::vector<BrowserCommand> commands;
  // By convention, $BROWSER is a list of programs separated by colons.
  const char* chosen = std::getenv("BROWSER");
  std::istringstream programs(chosen != nullptr ? chosen : "");
  for (std::string program; std::getline(programs, program, ':');) commands.push_back({program});
#ifdef __APPLE__
  commands.push_back({"open"});
#else
  if (std::getenv("WSL_DISTRO_NAME") != nullptr) {
    commands.push_back({"wslview"});
    commands.push_back({"rundll32.exe", "url.dll,FileProtocolHandler"});
  }
  // Without a display, xdg-open would start a text-mode browser.
  if (std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr)
    commands.push_back({"xdg-open"});
#endif
  return commands;
}

/// Starts a program away from the terminal and in its own process group, so that Ctrl-C does not reach it.
bool spawn_detached(BrowserCommand command) {
  std::vector<char*> words;
  words.reserve(command.size() + 1);
  for (std::string& word : command) words.push_back(word.data());
  words.push_back(nullptr);

  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    posix_spawn_file_actions_addopen(&files, stream, "/dev/null", O_RDWR, 0);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);

  pid_t child = 0;
  const int error = posix_spawnp(&child, words.front(), &files, &attributes, words.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return error == 0;
}

}  // namespace

bool launch_browser(const std::string& url) {
  for (BrowserCommand& command : browser_commands()) {
    command.push_back(url);
    if (spawn_detached(std::move(command))) return true;
  }
  return false;
}

}  // namespace paxoscope::command
