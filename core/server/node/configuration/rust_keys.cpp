#include "node/configuration/rust_keys.h"

#include <array>
#include <utility>

namespace paxoscope::native {

std::string_view canonical_key(std::string_view key) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 8> kAliases = {{
      {"configuration_id", "config_id"},
      {"election_tick_timeout", "election_timeout"},
      {"resend_message_tick_timeout", "resend_timeout"},
      {"flush_batch_tick_timeout", "batch_timeout"},
      {"leader_priority", "priority"},
      {"logger_file_path", "log_file_path"},
      {"read_quorum_size", "read_quorum"},
      {"write_quorum_size", "write_quorum"},
  }};
  for (const auto& [rust, ours] : kAliases)
    if (key == rust) return ours;
  return key;
}

bool is_rust_table(std::string_view key) {
  return key == "cluster_config" || key == "server_config" || key == "flexible_quorum";
}

Setting without_rust_tables(const Setting& root) {
  Setting flat = root;
  flat.items.clear();
  for (const Setting& item : root.items) {
    if (item.kind == Setting::Kind::table && is_rust_table(item.key)) {
      const Setting table = without_rust_tables(item);
      flat.items.insert(flat.items.end(), table.items.begin(), table.items.end());
    } else {
      flat.items.push_back(item);
    }
  }
  return flat;
}

}  // namespace paxoscope::native
