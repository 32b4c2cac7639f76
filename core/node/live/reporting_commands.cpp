#include "node/live/reporting_commands.h"

#include "base/text.h"
#include "node/clients/command_entry.h"
#include "node/live/json_text.h"

namespace paxoscope::native {

namespace {

bool is_plain_set(resp::Words words) {
  return words.size() == 3 && resp::equals_keyword(words[0], "SET");
}

/// Shows the command's name and its first argument, which is a key or a session.
std::string label_of_command(resp::Words words) {
  if (is_plain_set(words)) return concat(abbreviated(words[1]), "=", abbreviated(words[2]));
  std::string label = abbreviated(words[0]);
  for (char& c : label) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  if (words.size() > 1) label += " " + abbreviated(words[1]);
  return words.size() > 2 ? label + " …" : label;
}

/// Returns the members of an `answer` event for a reply in the Redis protocol.
std::string answer_members(std::string_view reply, bool has_value) {
  if (reply.starts_with('-'))
    return reply.starts_with("-UNKNOWN") ? R"(,"result":"unknown")" : R"(,"result":"failed")";
  if (!has_value) return R"(,"result":"ok")";
  if (!reply.starts_with('$') || reply.starts_with("$-")) return R"(,"result":"ok","value":null)";
  const size_t begin = reply.find('\n') + 1;
  return R"(,"result":"ok","value":)" +
         json_string(fingerprinted(reply.substr(begin, reply.size() - begin - 2)));
}

}  // namespace

void ReportingCommands::take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) {
  if (!reporter_.active() || (command.read == nullptr && command.write == nullptr))
    return inner_.take(client, command, words, std::move(answer));
  const bool has_one_key = command.first_key == 1 && (command.last_key == 1 || words.size() == 2);
  std::string_view function = command.write != nullptr && command.name != "SESSION" ? "other" : "none";
  if (command.name == "GET" && !client.reads_here) function = "get";
  if (command.name == "DEL" && has_one_key) function = "del";
  if (is_plain_set(words)) function = "put";
  // The register's JSON route writes this key without passing through here.
  if (is_register_ && has_one_key && words[1] == "register") function = "other";
  const std::string members =
      concat(has_one_key ? R"(,"key":)" + json_string(fingerprinted(words[1])) : "",
             function == "put" ? R"(,"value":)" + json_string(fingerprinted(words[2])) : "", R"(,"label":)",
             json_string(label_of_command(words)));
  inner_.take(client, command, words, report(client, function, members, std::move(answer)));
}

void ReportingCommands::execute(Client& client, const Transaction& transaction, const Answer& answer) {
  if (!reporter_.active()) return inner_.execute(client, transaction, answer);
  inner_.execute(client, transaction,
                 report(client, transaction.writes ? "other" : "none", R"(,"label":"exec")", answer));
}

Commands::Answer ReportingCommands::report(const Client& client, std::string_view function,
                                           const std::string& members, Answer answer) {
  // Each server numbers its connections from 1, and a lane per connection would make thousands.
  constexpr uint64_t kLanesPerServer = 10;
  const uint64_t lane = reporter_.server() * kLanesPerServer + client.id % kLanesPerServer;
  std::string operation =
      reporter_.asked(concat(R"(,"client":)", lane, R"(,"f":")", function, "\"", members));
  return [&reporter = reporter_, operation = std::move(operation), has_value = function == "get",
          answer = std::move(answer)](std::string reply) {
    if (reporter.active()) reporter.answered(operation, answer_members(reply, has_value));
    answer(std::move(reply));
  };
}

std::string label_of_request(std::string_view entry) {
  std::string_view command;
  Reader(entry).value(command);
  const Result<CommandEntry> decoded = decode_command_entry(command);
  return decoded && !decoded->words.empty() ? label_of_command(decoded->words) : "entry";
}

}  // namespace paxoscope::native
