#include "ui/cli/serve/serve_config.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <set>

#include "base/text.h"
#include "node/configuration/duration.h"
#include "node/configuration/settings.h"

namespace paxoscope::command {

namespace {

using native::Setting;

/// Returns null if no flag has this name. A key may have underscores in place of hyphens.
CLI::Option* option_for_key(CLI::App& command, std::string_view key) {
  std::string name(key);
  std::ranges::replace(name, '_', '-');
  if (name == "config" || name == "help") return nullptr;
  for (CLI::Option* option : command.get_options())
    if (option->check_lname(name)) return option;
  return nullptr;
}

std::string list_config_keys(CLI::App& command) {
  std::string keys;
  for (const CLI::Option* option : command.get_options()) {
    const std::string& name = option->get_lnames().front();
    if (option_for_key(command, name) != nullptr) keys.append(keys.empty() ? "" : ", ").append(name);
  }
  std::ranges::replace(keys, '-', '_');
  return keys;
}

Result<std::string> scalar_setting_text(const Setting& setting) {
  if (setting.kind == Setting::Kind::number) return std::to_string(setting.number);
  if (setting.kind != Setting::Kind::text) return fail("expected a string or a whole number");
  if (setting.text.empty()) return fail("the value is empty");
  return setting.text;
}

/// Accepts the flag's own syntax, a list of its items, or a table from ids to addresses.
Result<std::string> servers_setting_text(const Setting& peers) {
  if (peers.items.empty()) return scalar_setting_text(peers);
  std::string text;
  for (const Setting& peer : peers.items) {
    Result<std::string> address = scalar_setting_text(peer);
    if (!address) return address;
    text += concat(text.empty() ? "" : ",", peer.key, peer.key.empty() ? "" : "=", *address);
  }
  return text;
}

Result<std::string> switch_setting_text(const Setting& setting) {
  if (setting.kind == Setting::Kind::boolean) return setting.number != 0 ? "true" : "false";
  const std::set<std::string> hocon_booleans = {"true", "yes", "on", "false", "no", "off"};
  if (setting.converts && hocon_booleans.contains(setting.text)) return setting.text;
  return fail("expected true or false");
}

/// Converts a duration such as "5s" for a flag that takes milliseconds. A number without a unit is unchanged.
Result<std::string> milliseconds_setting_text(const Setting& setting) {
  Result<std::string> text = scalar_setting_text(setting);
  if (!text || text->find_first_not_of("-0123456789") == std::string::npos) return text;
  const auto duration = native::parse_duration(*text);
  if (!duration)
    return fail(concat("expected a number of milliseconds or a duration such as \"5s\", not ", quote(*text)));
  const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(*duration);
  if (milliseconds != *duration) return fail(quote(*text) + " is not a whole number of milliseconds");
  return std::to_string(milliseconds.count());
}

/// Returns the setting as it would be written on the command line.
Result<std::string> setting_as_argument(const Setting& setting, const CLI::Option& option,
                                        const std::string& path) {
  const std::string& name = option.get_lnames().front();
  if (option.get_expected_min() == 0) return switch_setting_text(setting);
  if (name == "peers" || name == "found-without") return servers_setting_text(setting);
  if (name.ends_with("-ms")) return milliseconds_setting_text(setting);
  Result<std::string> text = scalar_setting_text(setting);
  const std::set<std::string> paths = {"data", "restore", "trace", "file", "tls"};
  if (!text || !paths.contains(name) || (name == "tls" && *text == "off")) return text;
  return (std::filesystem::path(path).parent_path() / *text).string();
}

Result<void> apply_setting(const Setting& setting, CLI::Option& option, const std::string& path) {
  const Result<std::string> argument = setting_as_argument(setting, option, path);
  if (!argument) return fail(argument.error().text);
  if (option.count() != 0) return {};
  try {
    option.add_result(*argument)->run_callback();
  } catch (const CLI::Error& error) {
    return fail(error.what());
  }
  return {};
}

}  // namespace

Result<void> apply_config_file(CLI::App& command, const std::string& path) {
  const Result<Setting> root = native::read_settings_file(
      path, [&command](std::string_view key) { return option_for_key(command, key) != nullptr; });
  if (!root) return fail(root.error().text);
  std::set<const CLI::Option*> seen;
  for (const Setting& setting : root->items) {
    const auto error = [&](const std::string& text) {
      return native::setting_error(setting.file.empty() ? path : setting.file, setting.line, text);
    };
    CLI::Option* option = option_for_key(command, setting.key);
    if (option == nullptr)
      return error(concat("unknown key ", quote(setting.key), "; the keys are ", list_config_keys(command)));
    if (!seen.insert(option).second)
      return error(quote(setting.key) + " is set twice, under different spellings");
    if (setting.is_null) continue;
    if (const Result<void> applied = apply_setting(setting, *option, path); !applied)
      return error(concat(quote(setting.key), ": ", applied.error().text));
  }
  return {};
}

}  // namespace paxoscope::command
