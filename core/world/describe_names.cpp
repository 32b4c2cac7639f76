#include "world/describe_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "view/server_names.h"
#include "world/initial_logs.h"
#include "world/world.h"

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

ServerSet letters_in(std::string_view text) {
  ServerSet letters = 0;
  for (size_t i = 0; i < text.size(); ++i)
    if (text[i] >= 'A' && text[i] <= 'Z' && (i == 0 || !is_ascii_alphanumeric(text[i - 1])) &&
        (i + 1 == text.size() || !is_ascii_alphanumeric(text[i + 1])))
      letters |= server_bit(static_cast<ServerId>(text[i] - 'A' + 1));
  return letters;
}

ServerSet letters_used_as_values(const World& world) {
  ServerSet letters = 0;
  for (const InitialLog& log : world.config().initial_logs) letters |= letters_in(log.value);
  const History& history = world.history();
  for (uint64_t at = 1; at <= history.length(); ++at) letters |= letters_in(history.at(at).command.label());
  return letters;
}

std::string with_server_names(std::string_view text, const World& world) {
  const std::vector<std::string>& names = world.config().names;
  return with_server_names(text, names, names.empty() ? 0 : letters_used_as_values(world));
}

std::string describe_action(const Action& action, const std::vector<std::string>& names) {
  if (names.empty()) return describe_action(action);
  if (action.kind != ActionKind::propose)
    return with_server_names(describe_action(action), names, letters_in(action.lie.request.view()));
  // The command is put in afterwards, in place of a character that no command can contain.
  Action blank = action;
  blank.text = "\n";
  std::string text = with_server_names(describe_action(blank), names);
  return text.replace(text.find('\n'), 1, action.text);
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
