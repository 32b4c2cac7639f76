#include "ui/desktop/opening.h"

#include <cstdio>
#include <filesystem>
#include <fstream>

#include "base/plain_line.h"
#include "base/text.h"
#include "engine/recording/opened_files.h"
#include "ui/app/app.h"
#include "ui/sample_failure.h"
#include "work/work_file.h"

namespace paxoscope::ui {
namespace {

std::vector<std::string> paths_in(const DesktopOptions& options) {
  std::vector<std::string> paths = options.more_files;
  paths.insert(paths.begin(), options.scenario);
  return paths;
}

}  // namespace

bool are_recorded_files(const std::vector<std::string>& paths) {
  return paths.size() > 1 || (holds_recorded_data(paths.front()) && !holds_exported_work(paths.front()));
}

bool holds_exported_work(const std::string& path) {
  constexpr std::streamsize kHeadBytes = 64;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  std::string head(kHeadBytes, '\0');
  std::ifstream(path, std::ios::binary).read(head.data(), kHeadBytes);
  return is_work_file(path, head);
}

Result<void> import_work_path(App& app, const std::string& path) {
  std::error_code error;
  const uintmax_t size = std::filesystem::file_size(path, error);
  if (Result<void> fits = check_work_file_size(error ? 0 : size); !fits) return fits;
  const auto files = read_named_files({&path, 1});
  if (!files) return fail(files.error().text);
  return app.import_work(files->front().text);
}

Result<Recording*> open_recorded_paths(App& app, Following& following,
                                       const std::vector<std::string>& paths) {
  auto files = read_named_files(paths);
  if (!files) return fail(files.error().text);
  for (NamedText& file : *files) file.name.erase(0, file.name.rfind('/') + 1);
  const Result<Recording*> opened = open_recorded_files(app, *files);
  if (opened && *opened != nullptr) following.follow_files(**opened, paths, std::move(*files));
  return opened;
}

Result<void> open_sample_failure(App& app) {
  const NamedText file{"sample-failure.jsonl", kSampleFailure};
  const auto opened = open_recorded_files(app, {&file, 1});
  if (!opened) return fail(opened.error().text);
  return {};
}

bool names_recorded_files(const DesktopOptions& options) {
  return are_recorded_files(paths_in(options));
}

bool add_breakpoints(App& app, const DesktopOptions& options) {
  for (const std::string& breakpoint : options.breakpoints) {
    const auto added = app.add_breakpoint(breakpoint);
    if (added) continue;
    std::fprintf(stderr, "paxoscope-desktop: --break: %s\n", plain_line(added.error().text).c_str());
    return false;
  }
  return true;
}

void report_error(App& app, const std::string& message) {
  std::fprintf(stderr, "paxoscope-desktop: %s\n", plain_line(message).c_str());
  app.show_error(message);
}

bool open_live_argument(App& app, Following& following, const DesktopOptions& options) {
  const bool has_more = !options.more_files.empty() || options.seed || options.step > 0 ||
                        options.at_event >= 0 || options.at_us >= 0 || options.select != 0 ||
                        !options.breakpoints.empty() || !options.debug_event.empty();
  const Result<void> begun = has_more
                                 ? fail(
                                       "The URL of a live cluster cannot be combined with files, --seed, "
                                       "--step, --at-event, --at-us, --select, --break or --debug-event.")
                                 : following.open_cluster(options.scenario);
  if (!begun) report_error(app, begun.error().text);
  return begun.has_value();
}

bool open_recorded_arguments(App& app, Following& following, const DesktopOptions& options) {
  const auto recording = open_recorded_paths(app, following, paths_in(options));
  if (!recording) {
    report_error(app, recording.error().text);
    return false;
  }
  const bool names_moment = options.at_event >= 0 || options.at_us >= 0 || options.select != 0;
  const char* needless = options.seed                            ? "--seed"
                         : options.step > 0                      ? "--step"
                         : *recording == nullptr && names_moment ? "--at-event, --at-us or --select"
                                                                 : nullptr;
  if (needless != nullptr) {
    report_error(app,
                 concat(needless, " does not apply to a ", *recording != nullptr ? "recording" : "history"));
    return false;
  }
  if (!add_breakpoints(app, options)) return false;
  if (*recording == nullptr) return true;
  if (options.at_event >= 0) (*recording)->seek(static_cast<uint64_t>(options.at_event));
  if (options.at_us >= 0) (*recording)->seek_time(options.at_us);
  app.run_changed();
  if (options.select != 0) app.select_server(options.select);
  return true;
}

}  // namespace paxoscope::ui
