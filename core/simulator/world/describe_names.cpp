#include "world/describe_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "view/describe_text.h"
#include "view/server_names.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace {

/// Returns the letter of the one server that `word` names in any case, or the empty string.
std::string letter_ignoring_case(const std::string& word, const std::vector<std::string>& names) {
  const auto matches = [&](const std::string& name) {
    return ascii_lowercase(name) == ascii_lowercase(word);
  };
  const auto exact = std::find(names.begin(), names.end(), word);
  const auto name = exact != names.end() ? exact : std::find_if(names.begin(), names.end(), matches);
  if (name == names.end()) return word.size() == 1 && parse_server(capital(word)) ? capital(word) : "";
  if (name != exact && std::count_if(names.begin(), names.end(), matches) > 1) return "";
  return server_label(static_cast<ServerId>(name - names.begin() + 1));
}

/// Corrects the case of the servers, and perhaps of the other words. It works from the left and stops as soon
/// as `is_valid` accepts the text, so a command keeps its case.
std::string with_usual_case(std::string_view text, const std::vector<std::string>& names,
                            bool changes_keywords, bool (*is_valid)(std::string_view)) {
  std::string corrected(text);
  for (size_t at = 0; at < corrected.size(); ++at) {
    size_t end = at;
    while (end < corrected.size() && is_ascii_alphanumeric(corrected[end])) ++end;
    const std::string word = corrected.substr(at, end - at);
    std::string usual = letter_ignoring_case(word, names);
    if (usual.empty()) usual = changes_keywords ? ascii_lowercase(word) : word;
    corrected.replace(at, word.size(), usual);
    at += usual.size();
    if (usual != word && is_valid(corrected)) break;
  }
  return corrected;
}

}  // namespace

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
  if (is_valid(text)) return lettered;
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
    if (is_valid(lettered)) return lettered;
  }
  // If nothing helps, the error is about the text with its servers corrected.
  std::string with_servers = with_usual_case(text, names, false, is_valid);
  if (is_valid(with_servers)) return with_servers;
  if (std::string with_keywords = with_usual_case(text, names, true, is_valid); is_valid(with_keywords))
    return with_keywords;
  return with_servers;
}

Result<ServerId> parse_server(std::string_view text, const std::vector<std::string>& names) {
  return parse_server(
      with_server_letters(text, names, [](std::string_view word) { return parse_server(word).has_value(); }));
}

}  // namespace paxoscope
