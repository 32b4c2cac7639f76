// Expands the include statements of a HOCON document before it is parsed. cpp-hocon's own includes ignore the
// including file's directory, lack required(), and do not detect cycles.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"

namespace paxoscope::native {

/// A HOCON document in which each include statement has been replaced by the fields of the included file.
struct HoconSource {
  struct Location {
    std::string file;
    uint32_t line = 0;
  };
  struct IncludedFile {
    std::string path;
    std::string fields;
    size_t first_line = 0;  ///< The index in `lines` at which `fields` starts.
  };

  std::string text;
  std::vector<Location> lines;         ///< Where each line of `text` comes from.
  std::vector<IncludedFile> included;  ///< Innermost first, to attribute a syntax error to its file.
  std::set<std::string> substituted;   ///< The top-level keys that substitutions refer to.
};

/// Expands `text`, the content of the file `path`. Relative includes start at the directory of the including
/// file. Fails on a missing required file, an include cycle, or a document that exceeds a size or nesting
/// limit.
Result<HoconSource> expand_hocon(const std::string& text, const std::string& path);

}  // namespace paxoscope::native
