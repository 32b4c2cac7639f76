#include "ui/desktop/edit_loop.h"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <fstream>
#include <utility>

#include "base/text.h"
#include "ui/desktop/files.h"

namespace paxoscope::ui {
namespace {

/// The first line of the stored run. The link, the scenario file's path, its hash and the breakpoints follow,
/// one on each line.
constexpr char kLastRunMark[] = "Paxoscope last run 1";

}  // namespace

EditLoop::EditLoop(App& app, Sharing& sharing, const DesktopOptions& options, std::function<void()> wake)
    : app_(app),
      sharing_(sharing),
      wake_(std::move(wake)),
      is_interactive_((options.screenshot + options.film).empty()) {
  if (options.restarts) program_.emplace(options.program, wake_);
}

Result<void> EditLoop::resume() {
  const std::string path = last_run_path();
  std::ifstream stored(path);
  if (!stored) return fail("There is no earlier run to resume.");
  const auto damaged = [&] {
    return fail(concat("Cannot resume: ", path, " is damaged, or from a newer version."));
  };
  std::string mark, link, file, hash;
  if (!std::getline(stored, mark) || mark != kLastRunMark || !std::getline(stored, link) ||
      !std::getline(stored, file) || !std::getline(stored, hash))
    return damaged();
  if (Result<void> opened = sharing_.resume(link, file, hash); !opened) return opened;
  for (std::string breakpoint; std::getline(stored, breakpoint);) {
    if (!parse_stop(breakpoint)) return damaged();
    app_.lab_screen().apply(cmd::ToggleBreakpoint{breakpoint});
  }
  return {};
}

bool EditLoop::save(bool always) {
  if (!is_interactive_ || app_.run() == nullptr || app_.run() != app_.lab_screen().player().simulator())
    return false;
  const std::string file = sharing_.scenario_file();
  std::string text =
      concat(kLastRunMark, "\n", sharing_.link(), "\n", file.find('\n') == std::string::npos ? file : "",
             "\n", sharing_.file_hash(), "\n");
  for (const Stop& stop : app_.run()->stepper().breakpoints()) text += format_stop(stop) + "\n";
  if (std::exchange(saved_, text) != text || always) replace_user_file(last_run_path(), text);
  return true;
}

bool EditLoop::update() {
  if (const std::string file = sharing_.scenario_file(); !file.empty()) {
    const bool is_first = !scenario_;
    if (is_first || scenario_->path() != file) scenario_.emplace(file, wake_);
    // The file may have been saved while the program started, or stood in a debugger.
    if (scenario_->take_change() || (is_first && sharing_.has_file_changed())) sharing_.reload();
  }
  return program_ && program_->take_change();
}

void restart_program(const DesktopOptions& options, char** arguments) {
  constexpr int kAttempts = 300;
  const char* program = options.program.c_str();
  const std::string scale = std::to_string(options.scale);
  // A linker that is still writing keeps the file from being executed.
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    if (arguments != nullptr)
      ::execv(program, arguments);
    else
      ::execl(program, program, "--resume", "--restart-on-rebuild", options.scale > 0 ? "--scale" : nullptr,
              scale.c_str(), nullptr);
    if (errno != ETXTBSY && errno != EACCES && errno != ENOENT) break;
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  std::perror("paxoscope-desktop: cannot restart");
}

}  // namespace paxoscope::ui
