#include "world/describe_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "view/describe_text.h"
#include "view/server_names.h"
#include "world/initial_logs.h"

namespace paxoscope {

std::vector<std::string> names_in_logs(const WorldConfig& config) {
  const std::vector<InitialLog>& logs = config.initial_logs;
  if (std::all_of(logs.begin(), logs.end(), [](const InitialLog& log) { return log.name.empty(); }))
    return {};
  std::vector<std::string> names(config.servers.back());
  for (ServerId id = 1; id <= names.size(); ++id) {
    std::string& name = names[id - 1] = name_in_series(logs, id);
    const auto is_own = [id](const InitialLog& log) { return log.server == id; };
    if (name.empty() || std::any_of(logs.begin(), logs.end(), is_own)) name = typed_name(logs, id);
    if (is_ascii_digit(name[0])) return {};
  }
  if (!check_server_names(names)) names.clear();
  return names;
}

std::string display_name(const WorldConfig& config, ServerId id) {
  return config.names.empty() ? typed_name(config.initial_logs, id) : server_name(config.names, id);
}

std::string action_sentence(const Action& action, const std::vector<std::string>& names) {
  const std::string text = describe_action(action, names);
  const bool begins_with_server = describe_action(action).starts_with(server_label(action.a));
  return (begins_with_server && !is_client(action.a) ? text : capital(text)) + ".";
}

std::string with_server_letters(std::string_view text, const std::vector<std::string>& names,
                                bool (*is_valid)(std::string_view)) {
  std::string lettered(text);
  if (names.empty() || is_valid(text)) return lettered;
  for (size_t at = 0; at < lettered.size(); ++at) {
    size_t end = at;
    while (end < lettered.size() && is_ascii_alphanumeric(lettered[end])) ++end;
    const auto name = std::find(names.begin(), names.end(), lettered.substr(at, end - at));
    // Paxos has rules called S1 to S6.
    if (name == names.end() || lettered.substr(0, at).ends_with("rule ")) {
      at = end;
      continue;
    }
    lettered.replace(at, end - at, server_label(static_cast<ServerId>(name - names.begin() + 1)));
    if (is_valid(lettered)) break;
  }
  return lettered;
}

Result<ServerId> parse_server(std::string_view text, const std::vector<std::string>& names) {
  return parse_server(
      with_server_letters(text, names, [](std::string_view word) { return parse_server(word).has_value(); }));
}

}  // namespace paxoscope
