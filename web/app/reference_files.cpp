// The page's definition of embedded_data_file(), with which the linker leaves out the copies that other
// programs embed.
#include <emscripten/bind.h>

#include <string>

#include "base/text.h"
#include "reference/data_files.h"
#include "web/app/screen.h"

std::string_view paxoscope::reference::embedded_data_file(DataFile file) {
  emscripten::val::module_property("onReferenceWanted")(static_cast<unsigned>(file));
  return {};
}

namespace paxoscope::web {
namespace {

void fail_reference(const std::string& reason) {
  Screen::instance().app().set_reference_failure(reason);
}

void supply_reference(unsigned file, const std::string& text) {
  if (file >= reference::kDataFileNames.size()) return;
  const Result<void> supplied = reference::supply_data_file(static_cast<reference::DataFile>(file), text);
  if (supplied) return;
  reference::do_without_data_file(static_cast<reference::DataFile>(file));
  static std::string errors;  // A new message replaces the last, so it repeats the other files' errors.
  append_item(errors, "; ", supplied.error().text);
  Screen::instance().app().show_error(concat("This site's reference has an error: ", errors));
}

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_reference) {
  emscripten::function("supplyReference", &supply_reference);
  emscripten::function("failReference", &fail_reference);
}

}  // namespace paxoscope::web
