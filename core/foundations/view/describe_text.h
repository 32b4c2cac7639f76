// Small words that descriptions share.
#pragma once

#include <string>
#include <vector>

#include "base/types.h"
#include "view/observation.h"

namespace paxoscope {

/// "8", "8–9"; empty for no entries.
std::string range_text(LogIndex from, uint64_t count);
/// "ballot" → "Ballot"
std::string capital(std::string words);
/// The members of a set, ascending.
std::vector<ServerId> servers_of(ServerSet set);
/// "A, B": the labels of these servers; empty for none.
template <class Servers>
std::string labels_of(const Servers& servers, const char* between = ", ") {
  std::string text;
  for (ServerId id : servers) text += (text.empty() ? "" : between) + server_label(id);
  return text;
}
inline std::string labels_of(ServerSet servers, const char* between = ", ") { return labels_of(servers_of(servers), between); }
/// Returns "A", "A and B" or "A, B and C".
std::string listed_servers(ServerSet servers);

}  // namespace paxoscope
