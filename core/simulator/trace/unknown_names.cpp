#include "trace/unknown_names.h"

#include <algorithm>

#include "base/plain_line.h"
#include "base/text.h"

namespace paxoscope::traces {

void UnknownNames::add(Category category, std::string_view name) {
  Names& names = names_.at(static_cast<size_t>(category));
  if (names.first_lines.contains(name)) return;
  if (names.first_lines.size() == kMaxNames)
    names.has_more = true;
  else
    names.first_lines.emplace(name, here_);
}

void UnknownNames::add_unread_keys(const JsonValue& object) {
  if (object.type != JsonType::object) return;
  for (const JsonValue& member : object) {
    if (!member.looked_up)
      add(Category::key, member.key);
    else if (member.type == JsonType::array)
      for (const JsonValue& element : member) add_unread_keys(element);
  }
}

bool UnknownNames::empty() const {
  return std::all_of(names_.begin(), names_.end(),
                     [](const Names& names) { return names.first_lines.empty(); });
}

std::vector<std::string> UnknownNames::warnings(const Locator& locate) const {
  static constexpr std::array kSentences = {
      "Events of an unknown kind are shown, but not checked: ", "Unknown keys are ignored: ",
      "Operations of an unknown kind end the check of their key for linearizability: ",
      "Only the state is read from etcd/raft events with an unknown name: ",
      "Keys with a malformed value are ignored: "};
  std::vector<std::string> sentences;
  for (size_t category = 0; category < names_.size(); ++category) {
    std::string list;
    for (const auto& [name, first] : names_[category].first_lines)
      list += concat(list.empty() ? "" : ", ", plain_line(quote(name)), " (",
                     locate(first.first, first.second), ")");
    if (!list.empty())
      sentences.push_back(
          concat(kSentences.at(category), list, names_[category].has_more ? ", and more." : "."));
  }
  return sentences;
}

}  // namespace paxoscope::traces
