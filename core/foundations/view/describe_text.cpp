#include "view/describe_text.h"

#include "view/named_text.h"

namespace paxoscope {

std::string range_text(LogIndex from, uint64_t count) {
  if (count == 0) return "";
  if (count == 1) return std::to_string(from);
  return std::to_string(from) + "–" + std::to_string(from + count - 1);
}

std::string capital(std::string words) {
  if (!words.empty() && words[0] >= 'a' && words[0] <= 'z') words[0] = static_cast<char>(words[0] - 'a' + 'A');
  return words;
}

std::vector<ServerId> servers_of(ServerSet set) {
  std::vector<ServerId> servers;
  for (ServerId id : servers_in(set)) servers.push_back(id);
  return servers;
}

std::string name_list(const std::vector<std::string>& names, ServerSet servers, const char* separator) {
  return name_list(names, servers_of(servers), separator);
}

std::string listed_servers(ServerSet servers) { return listed_names({}, servers); }

std::string listed_names(const std::vector<std::string>& names, ServerSet servers) {
  std::string text;
  uint32_t left = count_of(servers);
  for (ServerId id : servers_in(servers)) {
    text += server_name(names, id);
    --left;
    text += left > 1 ? ", " : left == 1 ? " and " : "";
  }
  return text;
}

}  // namespace paxoscope
