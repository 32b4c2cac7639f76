// The Go adapter's files and the starters, which the build embeds in the program.
#pragma once

#include <span>
#include <string_view>

namespace paxoscope::testing {

struct EmbeddedFile {
  std::string_view directory;  ///< "adapter", "runtime" or a starter's language.
  std::string_view name;
  std::string_view text;
};

std::span<const EmbeddedFile> embedded_files();

}  // namespace paxoscope::testing
