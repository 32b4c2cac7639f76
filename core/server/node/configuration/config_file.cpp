// Configurations in TOML, and in files of either syntax.
#include <strings.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "base/toml_document.h"
#include "node/configuration/hocon.h"
#include "node/configuration/settings.h"

namespace paxoscope::native {

using omnipaxos::Config;

namespace {

Setting setting_of(const TomlNode& node) {
  Setting setting;
  setting.key = node.key;
  setting.line = node.place.line;
  setting.number = node.number;
  setting.text = node.text;
  switch (node.type) {
    case TomlType::integer: setting.kind = Setting::Kind::number; break;
    case TomlType::boolean: setting.kind = Setting::Kind::boolean; break;
    case TomlType::string: setting.kind = Setting::Kind::text; break;
    case TomlType::array: setting.kind = Setting::Kind::list; break;
    case TomlType::table: setting.kind = Setting::Kind::table; break;
    case TomlType::fraction:
    case TomlType::date: break;
  }
  for (const TomlNode& item : node) setting.items.push_back(setting_of(item));
  return setting;
}

/// Returns whether line `number` has a colon and a port outside its strings and comment.
bool has_unquoted_address(std::string_view text, uint32_t number) {
  for (; number > 1; --number) text.remove_prefix(text.find('\n') + 1);
  char open_quote = '\0';
  char previous = '\0';
  for (const char c : text.substr(0, text.find('\n'))) {
    if (open_quote == '\0' && c == '#') break;
    if (open_quote == '\0' && previous == ':' && c >= '0' && c <= '9') return true;
    if (open_quote == '\0' && (c == '"' || c == '\''))
      open_quote = c;
    else if (c == open_quote)
      open_quote = '\0';
    previous = c;
  }
  return false;
}

Result<Setting> settings_from_toml(const std::string& text, const std::string& name) {
  TomlDocument document;
  if (const auto error = document.parse(text, kMaxConfigBytes)) {
    const char* hint = has_unquoted_address(text, error->place.line) ? "; an address needs double quotes" : "";
    return setting_error(name, error->place.line, error->text + hint);
  }
  return setting_of(document.root());
}

}  // namespace

Result<Config> config_from_toml(const std::string& text, const std::string& name) {
  const Result<Setting> root = settings_from_toml(text, name);
  return root ? config_of(*root, name) : fail(root.error().text);
}

Result<std::string> read_config_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) return fail("cannot open the configuration file " + path + ": " + std::strerror(errno));
  std::string text(kMaxConfigBytes + 1, '\0');
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (file.bad()) return fail("cannot read the configuration file " + path + ": " + std::strerror(errno));
  text.resize(static_cast<size_t>(file.gcount()));
  return text;
}

Result<Setting> read_settings_file(const std::string& path, const IsKey& is_key) {
  const Result<std::string> content = read_config_file(path);
  if (!content) return fail(content.error().text);
  const std::string& text = *content;
  const bool toml = path.size() > 5 && ::strcasecmp(path.c_str() + path.size() - 5, ".toml") == 0;
  return toml ? settings_from_toml(text, path) : settings_from_hocon(text, path, is_key);
}

Result<Config> with_hocon(const std::string& path) {
  const Result<Setting> root = read_settings_file(path, is_config_key);
  return root ? config_of(*root, path) : fail(root.error().text);
}

}  // namespace paxoscope::native
