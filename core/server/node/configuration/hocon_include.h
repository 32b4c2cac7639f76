// HOCON's include statement: its syntax, and the files that it names.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope::native {

struct HoconInclude {
  std::string name;       ///< A file path, absolute or relative to the including file.
  bool required = false;  ///< A missing file is an error. Otherwise it counts as empty.
  size_t length = 0;      ///< The number of bytes that the statement occupies.
};

/// Rewrites a quoted string so that cpp-hocon can read it: it accepts non-ASCII characters only as escapes or
/// in triple quotes.
std::string parseable_string(std::string_view quoted);

/// Whether `text`, which starts where a key may start, begins with the keyword `include`.
bool starts_with_include(std::string_view text);

/// Parses the include statement at the start of `text`. Classpath resources and URLs other than `file:` are
/// refused.
Result<HoconInclude> parse_include(std::string_view text);

/// The existing files that `include` names, in the order in which they are merged.
Result<std::vector<std::string>> find_included_files(const HoconInclude& include,
                                                     const std::string& including_path);

}  // namespace paxoscope::native
