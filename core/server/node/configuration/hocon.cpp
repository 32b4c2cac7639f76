#include "node/configuration/hocon.h"

#include <boost/variant/get.hpp>
#include <charconv>
#include <hocon/config.hpp>
#include <hocon/config_parse_options.hpp>

#include "node/configuration/hocon_source.h"
#include "node/configuration/settings.h"

namespace paxoscope::native {

using omnipaxos::Config;

namespace {

Setting setting_of(const hocon::config_value& value, std::string key) {
  Setting setting;
  setting.key = std::move(key);
  const int line = value.origin()->line_number();
  setting.line = line > 0 ? static_cast<uint32_t>(line) : 0;
  setting.converts = true;
  setting.is_null = value.value_type() == hocon::config_value::type::CONFIG_NULL;
  if (value.value_type() == hocon::config_value::type::NUMBER || value.value_type() == hocon::config_value::type::BOOLEAN)
    setting.text = value.transform_to_string();
  switch (value.value_type()) {
    case hocon::config_value::type::NUMBER: {
      const hocon::unwrapped_value number = value.unwrapped();
      if (const auto* wide = boost::get<int64_t>(&number)) {
        setting.number = *wide;
      } else if (const auto* narrow = boost::get<int>(&number)) {
        setting.number = *narrow;
      } else {
        return setting;  // a fraction
      }
      setting.kind = Setting::Kind::number;
      return setting;
    }
    case hocon::config_value::type::BOOLEAN: {
      const hocon::unwrapped_value flag = value.unwrapped();
      const bool* set = boost::get<bool>(&flag);
      setting.kind = Setting::Kind::boolean;
      setting.number = set != nullptr && *set ? 1 : 0;
      return setting;
    }
    case hocon::config_value::type::STRING: {
      const hocon::unwrapped_value text = value.unwrapped();
      if (const auto* string = boost::get<std::string>(&text)) setting.text = *string;
      setting.kind = Setting::Kind::text;
      return setting;
    }
    case hocon::config_value::type::LIST:
      setting.kind = Setting::Kind::list;
      for (const hocon::shared_value& item : dynamic_cast<const hocon::config_list&>(value))
        setting.items.push_back(setting_of(*item, {}));
      return setting;
    case hocon::config_value::type::OBJECT:
      setting.kind = Setting::Kind::table;
      for (const auto& [name, item] : dynamic_cast<const hocon::config_object&>(value))
        setting.items.push_back(setting_of(*item, name));
      sort_by_line(setting);
      return setting;
    default:
      return setting;
  }
}

/// cpp-hocon calls text that comes from no file "string", and gives a line for some errors only. `first_line` is the index in
/// `source.lines` at which the parsed text starts.
Result<Setting> parse_error(const std::string& name, std::string_view what, const HoconSource& source, size_t first_line) {
  constexpr std::string_view kPrefix = "string: ";
  constexpr std::string_view kLine = "Line ";
  if (what.starts_with(kPrefix)) what.remove_prefix(kPrefix.size());
  if (what.starts_with("A delayed merge should not contain another one"))
    return setting_error(name, 0, "the parser cannot resolve this many += or self-references to one key; write its value in a single field");
  size_t line = 0;
  if (what.starts_with(kLine)) std::from_chars(what.data() + kLine.size(), what.data() + what.size(), line);
  if (line == 0 || first_line + line > source.lines.size()) return setting_error(name, 0, std::string(what));
  const HoconSource::Location& location = source.lines[first_line + line - 1];
  return setting_error(location.file, location.line, std::string(what.substr(what.find(' ', kLine.size()) + 1)));
}

/// Maps line numbers in the expanded text back to the files that the lines come from.
void locate(Setting& setting, const HoconSource& source) {
  if (setting.line > 0 && setting.line <= source.lines.size()) {
    const HoconSource::Location& location = source.lines[setting.line - 1];
    setting.file = location.file;
    setting.line = location.line;
  }
  for (Setting& item : setting.items) locate(item, source);
}

}  // namespace

Result<Setting> settings_from_hocon(const std::string& text, const std::string& name, const IsKey& is_key) {
  const Result<HoconSource> source = expand_hocon(text, name);
  if (!source) return fail(source.error().text);
  for (const HoconSource::IncludedFile& file : source->included) {
    try {
      hocon::config::parse_string(file.fields);
    } catch (const std::exception& error) {
      return parse_error(file.path, error.what(), *source, file.first_line);
    }
  }
  try {
    const hocon::shared_config parsed = hocon::config::parse_string(source->text)->resolve();
    Setting root = setting_of(*parsed->root(), {});
    // A key that a substitution refers to is a variable, not a misspelled setting.
    std::erase_if(root.items, [&](const Setting& item) { return source->substituted.contains(item.key) && !is_key(item.key); });
    locate(root, *source);
    root.file = name;
    root.line = 1;
    return root;
  } catch (const std::exception& error) {
    return parse_error(name, error.what(), *source, 0);
  }
}

Result<Config> config_from_hocon(const std::string& text, const std::string& name) {
  const Result<Setting> root = settings_from_hocon(text, name, is_config_key);
  return root ? config_of(*root, name) : fail(root.error().text);
}

}  // namespace paxoscope::native
