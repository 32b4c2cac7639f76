#include "view/spoken.h"

#include <algorithm>
#include <utility>

#include "base/address.h"
#include "base/text.h"

namespace paxoscope {

std::string list_in_words(const std::vector<std::string>& items, const char* last_separator) {
  std::string text;
  for (size_t i = 0; i < items.size(); ++i)
    text += concat(i == 0 ? "" : i + 1 == items.size() ? last_separator : ", ", items[i]);
  return text;
}

std::string spoken_list(const std::vector<std::string>& items) {
  if (items.size() <= 3) return list_in_words(items);
  return concat(items[0], ", ", items[1], " and ", items.size() - 2, " more");
}

FieldValue list_value(const std::vector<std::string>& items) {
  FieldValue value = text_value(spoken_list(items));
  value.number = static_cast<int64_t>(items.size());
  return value;
}

std::string spoken_servers(ServerSet servers, const std::vector<std::string>& names) {
  const uint32_t count = count_of(servers);
  std::vector<std::string> items;
  ServerId last = 0;
  for (const ServerId id : servers_in(servers)) items.push_back(server_name(names, last = id));
  if (count >= 5 && last - first_of(servers) + 1 == count) return concat(items.front(), " to ", items.back());
  return count > 6 ? concat(count, " servers") : list_in_words(items);
}

std::string spoken_messages(std::span<const MessageView> messages, const std::vector<std::string>& names) {
  const auto is_heartbeat = [](const MessageView& message) {
    return message.family == MessageFamily::heartbeat;
  };
  const bool only_heartbeats = std::all_of(messages.begin(), messages.end(), is_heartbeat);
  struct Group {
    const MessageView* first;
    ServerSet servers = 0;  ///< A twin counts as its server, because a message is addressed to an identity.
    std::vector<std::string> clients = {};
  };
  std::vector<Group> groups;
  for (const MessageView& message : messages) {
    if (is_heartbeat(message) && !only_heartbeats) continue;
    auto group = std::find_if(groups.begin(), groups.end(),
                              [&](const auto& other) { return type_of(*other.first) == type_of(message); });
    if (group == groups.end()) group = groups.insert(group, {&message});
    group->servers |= server_bit(message.to);
    if (is_client(message.to) &&
        std::count(group->clients.begin(), group->clients.end(), server_label(message.to)) == 0)
      group->clients.push_back(server_label(message.to));
  }
  std::string text;
  for (size_t i = 0; i < groups.size(); ++i) {
    const char* separator = i == 0 ? "" : i + 1 == groups.size() ? ", and " : ", ";
    std::vector<std::string> receivers = std::move(groups[i].clients);
    if (groups[i].servers != 0) receivers.insert(receivers.begin(), spoken_servers(groups[i].servers, names));
    text += concat(separator, groups[i].first->name, " to ", spoken_list(receivers));
  }
  return text;
}

}  // namespace paxoscope
