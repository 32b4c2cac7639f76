#include "ui/chrome/lms_package.h"

namespace paxoscope::ui {
namespace {

bool runs_from_lms_package = false;

}  // namespace

void use_lms_package(bool on) {
  runs_from_lms_package = on;
}

bool in_lms_package() {
  return runs_from_lms_package;
}

}  // namespace paxoscope::ui
