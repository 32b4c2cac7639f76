// Bindings through which public/files.js hands over the files that the user opens.
#include <emscripten/bind.h>

#include "engine/recording/opened_files.h"
#include "ui/app/open_files.h"
#include "web/app/screen.h"

namespace paxoscope::web {
namespace {

std::vector<NamedText>& added_files() {
  static std::vector<NamedText> files;
  return files;
}

bool is_scenario_file(const std::string& name, const std::string& head) {
  return kind_of_file(name, head) == FileKind::scenario;
}

void add_file(std::string name, std::string bytes) {
  added_files().push_back({std::move(name), std::move(bytes)});
}

/// Returns an error message, or "" if the files are shown.
std::string open_added_files() {
  const auto opened = ui::open_recorded_files(Screen::instance().app(), std::exchange(added_files(), {}));
  return opened ? "" : opened.error().text;
}

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_files) {
  emscripten::function("isScenarioFile", &is_scenario_file);
  emscripten::function("addFile", &add_file);
  emscripten::function("openAddedFiles", &open_added_files);
}

}  // namespace paxoscope::web
