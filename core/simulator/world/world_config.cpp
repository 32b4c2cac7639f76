#include "world/world_config.h"

#include "base/text.h"

namespace paxoscope {

namespace {
constexpr const char* kReadPaths[] = {"log", "read-index", "lease"};
}

const char* read_path_name(ReadPath path) { return kReadPaths[static_cast<size_t>(path)]; }

Result<ReadPath> parse_read_path(std::string_view text) {
  for (size_t i = 0; i < 3; ++i)
    if (text == kReadPaths[i]) return static_cast<ReadPath>(i);
  return fail("unknown read mode " + quote(text) + "; use read-index, lease or log");
}

bool WorldConfig::writes_take_time() const {
  for (const ServerSettings& server : server_settings)
    if (server.disk_latency && server.disk_latency->max_us > 0) return true;
  return disk.max_us > 0;
}

}  // namespace paxoscope
