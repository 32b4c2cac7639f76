// Lists as one would read them aloud.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "base/types.h"
#include "view/observation.h"

namespace paxoscope {

/// Returns "x", "x and y" or "x, y and z", however long the list is.
std::string list_in_words(const std::vector<std::string>& items, const char* last_separator = " and ");
/// Returns "x", "x and y" or "x, y and z". A longer list ends with a count: "x, y and 3 more".
std::string spoken_list(const std::vector<std::string>& items);
/// Returns spoken_list() as a text value whose number is the length of the list.
FieldValue list_value(const std::vector<std::string>& items);
/// Returns "A, B and D". Five or more in a row are "C to G", and any other set of over six is "9 servers".
std::string spoken_servers(ServerSet servers, const std::vector<std::string>& names);
/// Returns "Prepare to B and C", or "Accepted to A and Decide to B and C". Leaves out heartbeats, unless
/// there is nothing else. Returns "" for no messages.
std::string spoken_messages(std::span<const MessageView> messages, const std::vector<std::string>& names);

}  // namespace paxoscope
