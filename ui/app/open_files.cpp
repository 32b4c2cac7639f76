#include "ui/app/open_files.h"

#include "base/text.h"
#include "scenarios/export/plain_line.h"
#include "ui/app/app.h"

namespace paxoscope::ui {

Result<Recording*> open_recorded_files(App& app, std::span<const NamedText> files) {
  auto recording = Recording::open(files);
  if (!recording) return fail(recording.error().text);
  Recording* opened = recording->get();
  if (opened->servers() == 0)
    return fail(concat(plain_line(files.front().name), " has no events of any server"));
  app.load_source(std::move(*recording));
  return opened;
}

}  // namespace paxoscope::ui
