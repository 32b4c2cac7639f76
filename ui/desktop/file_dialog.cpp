#include "ui/desktop/file_dialog.h"

#include <sys/wait.h>

#include <cstdio>

namespace paxoscope::ui {
namespace {

constexpr int kCommandNotFound = 127;

// Each prints one path per line.
constexpr const char* kDialogCommands[] = {
    "zenity --file-selection --multiple --separator='\n' --title='Open in Paxoscope' 2>/dev/null",
    "kdialog --getopenfilename . --multiple --separate-output 2>/dev/null",
    ("osascript -e 'set paths to \"\"' -e 'repeat with one in (choose file with multiple selections "
     "allowed)' "
     "-e 'set paths to paths & POSIX path of one & linefeed' -e 'end repeat' -e 'paths' 2>/dev/null"),
};

}  // namespace

Result<std::vector<std::string>> ask_for_files() {
  for (const char* command : kDialogCommands) {
    std::FILE* output = ::popen(command, "r");
    if (output == nullptr) continue;
    std::vector<std::string> paths(1);
    for (int character = std::fgetc(output); character != EOF; character = std::fgetc(output)) {
      if (character != '\n')
        paths.back() += static_cast<char>(character);
      else if (!paths.back().empty())
        paths.emplace_back();
    }
    if (paths.back().empty()) paths.pop_back();
    const int status = ::pclose(output);
    if (!WIFEXITED(status) || WEXITSTATUS(status) != kCommandNotFound) return paths;
  }
  return fail(
      "No file dialog was found. Install zenity or kdialog, drop the files onto this window, or pass them on "
      "the command line.");
}

}  // namespace paxoscope::ui
