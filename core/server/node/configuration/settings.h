// A configuration file as a tree, whatever its syntax; and a server's configuration out of it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "omnipaxos/config/config.h"

namespace paxoscope::native {

struct Setting {
  enum class Kind : uint8_t { number, boolean, text, list, table, other };

  Kind kind = Kind::other;
  std::string key;      ///< in its table; empty in a list
  uint32_t line = 0;    ///< 0: unknown
  int64_t number = 0;   ///< kind number; boolean: 0 or 1
  std::string text;     ///< kind text
  std::vector<Setting> items;  ///< kind list, in order; kind table, by line
  std::string file = {};  ///< The included file that `line` refers to; empty for the main file.
  bool is_null = false;
  bool converts = false;  ///< HOCON's automatic type conversions apply. `text` then holds any scalar as written.
};

/// Says whether a top-level key is a setting. In HOCON, any other key that a substitution refers to is a variable.
using IsKey = std::function<bool(std::string_view)>;
/// Parses a file into its root table, without variables: TOML if its name ends in ".toml", otherwise HOCON.
Result<Setting> read_settings_file(const std::string& path, const IsKey& is_key);
/// The same for HOCON text. Errors cite `name`, and includes are relative to its directory.
Result<Setting> settings_from_hocon(const std::string& text, const std::string& name, const IsKey& is_key);

/// `root` is a table; `name` stands before the line in errors.
Result<omnipaxos::Config> config_of(const Setting& root, const std::string& name);

/// One line that names the place.
tl::unexpected<Error> setting_error(const std::string& name, uint32_t line, const std::string& text);
/// Puts a table's items in the order of the file.
void sort_by_line(Setting& table);

/// Whether `key` is a top-level key that `config_of` reads.
bool is_config_key(std::string_view key);
/// Reads a file, but only up to one byte past the size limit, which is enough for the parsers to refuse it.
Result<std::string> read_config_file(const std::string& path);

}  // namespace paxoscope::native
