#include "ui/screens/work/storage_text.h"

#include "base/text.h"

namespace paxoscope::ui {

std::string storage_status(const std::string& error, const Platform& platform) {
  if (!error.empty())
    return concat("Your latest work is not saved. ", error, " Export a copy before you leave.");
  if (!platform.work_directory.empty()) return concat("Saved in ", platform.work_directory, " as you work.");
  if (platform.has_embedded_storage)
    return "This lab is embedded in another site, so the browser keeps its work apart and may erase it. To "
           "keep a copy, export it here and import it into Paxoscope in its own tab.";
  return "Saved in this browser as you work. Clearing the browser's data erases it, so export a copy.";
}

std::string empty_work_advice(const Platform& platform) {
  return concat(
      "Nothing is saved yet. Your experiments, lessons and assignments appear here as soon as you change "
      "something in them. Choose New to start one.",
      platform.work_directory.empty() && !platform.has_embedded_storage
          ? " Work from a lab embedded in another site is kept apart: export it there and import it here."
          : "");
}

}  // namespace paxoscope::ui
