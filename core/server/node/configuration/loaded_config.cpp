#include "node/configuration/loaded_config.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "node/configuration/rust_keys.h"

namespace paxoscope::native {

Result<HoconConfig> HoconConfig::load_file(const std::string& path) {
  Result<Setting> root = read_settings_file(path, is_config_key);
  if (!root) return tl::unexpected<Error>(root.error());
  HoconConfig config;
  config.root_ = std::move(*root);
  config.path_ = path;
  return config;
}

Result<omnipaxos::Config> HoconConfig::with_peers(std::vector<ServerId> peers) const {
  std::sort(peers.begin(), peers.end());
  // The peers join the file's settings before validation, because quorums and the first leader depend on
  // them.
  Setting root = without_rust_tables(root_);
  std::string key;
  for (const Setting& item : root.items)
    if (item.key == "peers" || item.key == "nodes") key = item.key;
  if (key.empty()) {
    Setting& list = root.items.emplace_back();
    list.kind = Setting::Kind::list;
    list.key = "peers";
    for (const ServerId peer : peers) {
      Setting& item = list.items.emplace_back();
      item.kind = Setting::Kind::number;
      item.number = peer;
    }
  }
  Result<omnipaxos::Config> config = config_of(root, path_);
  if (config && config->peers != peers)
    return setting_error(
        path_, 0, quote(key) + " differs from the peers passed in by the program; remove or correct it");
  return config;
}

}  // namespace paxoscope::native
