// What a recording calls its servers: the names in its headers, or else their letters.
#pragma once

#include <algorithm>
#include <array>
#include <string>

#include "trace/trace_line.h"

namespace paxoscope::traces {

class ServerNames {
 public:
  /// A server keeps its first name, and no two servers share one.
  void add(const TraceHeader& header, const TextPool& texts) {
    for (const auto& [server, name] : header.names)
      if (server != 0 && names_[server].empty() &&
          std::find(names_.begin(), names_.end(), texts.raw(name)) == names_.end())
        names_[server] = texts.raw(name);
  }

  /// Returns the name that a header gives the server, or "".
  [[nodiscard]] const std::string& given(ServerId server) const {
    return names_[server <= kMaxServerId ? server : 0];
  }
  [[nodiscard]] std::string of(ServerId server) const {
    return given(server).empty() ? server_label(server) : names_[server];
  }
  /// Returns "S0, S2".
  [[nodiscard]] std::string list(ServerSet servers) const {
    std::string text;
    for (const ServerId server : servers_in(servers))
      text.append(text.empty() ? "" : ", ").append(of(server));
    return text;
  }

 private:
  std::array<std::string, kMaxServerId + 1> names_;
};

}  // namespace paxoscope::traces
