#include "engine/file/unused_keys.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "protocols.h"

namespace paxoscope {
namespace {

/// Returns null if the file does not state `key`, because its value follows from another key.
const TomlNode* find_setup_key(const TomlNode& root, std::string_view key) {
  for (const char* name : {"cluster", "options", "optimizations", "disk", "byzantine"})
    if (const TomlNode* table = root.get(name); table != nullptr && table->contains(key))
      return table->get(key);
  if (const TomlNode* servers = root.get("server"))
    for (const TomlNode& table : *servers)
      if (table.contains(key)) return table.get(key);
  return nullptr;
}

bool has_saved_setup(const Scenario& scenario, std::string text) {
  Scenario setup;
  setup.world = scenario.world;
  setup.world.clients.clear();
  const std::string written = write_scenario(setup).value_or("");
  const size_t start = written.find("[cluster]");
  std::erase(text, '\r');
  return start != std::string::npos && text.find(written.substr(start)) != std::string::npos;
}

}  // namespace

std::optional<TomlError> find_unused_key(const Scenario& scenario, const TomlNode& root,
                                         std::string_view text) {
  for (const IgnoredKey& ignored : ignored_keys(scenario, scenario.protocols.front())) {
    const auto uses_key = [&](std::string_view protocol) {
      const std::vector<IgnoredKey> keys = ignored_keys(scenario, protocol);
      return std::none_of(keys.begin(), keys.end(),
                          [&](const IgnoredKey& other) { return other.key == ignored.key; });
    };
    const TomlNode* node = find_setup_key(root, ignored.key);
    if (node == nullptr || std::any_of(scenario.protocols.begin(), scenario.protocols.end(), uses_key))
      continue;
    if (has_saved_setup(scenario, std::string(text))) break;
    std::string users;
    for (const Protocol<Command>* protocol : protocols())
      if (uses_key(protocol->info().id)) append_item(users, ", ", protocol->info().id);
    return TomlError{
        node->key_place,
        concat("no protocol in 'protocols' uses ", quote(ignored.key), " (", ignored.message,
               "); remove the key", users.empty() ? "" : ", or list a protocol that uses it: ", users)};
  }
  return std::nullopt;
}

}  // namespace paxoscope
