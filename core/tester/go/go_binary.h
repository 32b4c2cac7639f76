// A built solution, with what its runs need to know about it.
#pragma once

#include <filesystem>

#include "go/stack_dump.h"
#include "process/subprocess.h"

namespace paxoscope::testing {

struct GoBinary {
  TemporaryDirectory directory;
  std::filesystem::path executable = {};
  bool exact = false;  ///< It has the edited runtime.
  OwnSources sources = {};
  bool has_untested_go = false;
};

}  // namespace paxoscope::testing
