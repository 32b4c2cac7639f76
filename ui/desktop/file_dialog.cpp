#include "ui/desktop/file_dialog.h"

#include <chrono>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "ui/desktop/other_program.h"
#include "ui/desktop/portal_dialog.h"

namespace paxoscope::ui {
namespace {

/// Each command prints one path per line, and exits with 1 if the user cancels.
std::vector<std::vector<std::string>> dialog_commands(const FileQuestion& question) {
  const std::string start = question.directory + "/" + question.saved_name;
  if (!question.saved_name.empty())
    return {{"zenity", "--file-selection", "--save", "--confirm-overwrite", "--title=Save from Paxoscope",
             "--filename=" + start},
            {"kdialog", "--getsavefilename", start},
            {"osascript", "-e", "on run names", "-e",
             "POSIX path of (choose file name default name (item 1 of names))", "-e", "end run", "--",
             question.saved_name}};
  return {{"zenity", "--file-selection", "--multiple", "--separator=\n", "--title=Open in Paxoscope",
           "--filename=" + start},
          {"kdialog", "--getopenfilename", start, "--multiple", "--separate-output"},
          {"osascript", "-e", "set paths to \"\"", "-e",
           "repeat with one in (choose file with multiple selections allowed)", "-e",
           "set paths to paths & POSIX path of one & linefeed", "-e", "end repeat", "-e", "paths"}};
}

Result<FileAnswer> show_dialog(const FileQuestion& question, size_t kind) {
  if (kind == 0) return ask_portal_for_files(question);
  const std::vector<std::string> command = dialog_commands(question).at(kind - 1);
  const std::optional<ProgramResult> result = run_other_program(command, true);
  if (!result) return FileAnswer();
  if (result->exit_status > 1)
    return fail(concat("The file dialog of ", command.front(), " failed with exit status ",
                       result->exit_status, "."));
  std::vector<std::string> paths = split_at(result->output, '\n');
  std::erase(paths, "");
  return FileAnswer(std::move(paths));
}

}  // namespace

Result<FileAnswer> ask_for_files(const FileQuestion& question, size_t kind) {
  // zenity without a display, and a portal without a backend, report a cancellation. No user is that fast.
  constexpr std::chrono::milliseconds kFastestCancellation(400);
  const auto start = std::chrono::steady_clock::now();
  Result<FileAnswer> answer = show_dialog(question, kind);
  if (answer && *answer && (*answer)->empty() &&
      std::chrono::steady_clock::now() - start < kFastestCancellation)
    return fail("A file dialog closed as soon as it was opened.");
  return answer;
}

}  // namespace paxoscope::ui
