#include "node/platform/file_size_limit.h"
#include "ui/desktop/window.h"

int main(int count, char** arguments) {
  paxoscope::native::platform::survive_file_size_limit();
  return paxoscope::ui::run_desktop(count, arguments);
}
