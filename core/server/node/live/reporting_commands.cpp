#include "node/live/reporting_commands.h"

#include "base/text.h"
#include "node/live/abbreviation.h"
#include "node/store/register_requests.h"
#include "trace/events.h"

namespace paxoscope::native {

namespace {

/// Reports a reply in the Redis protocol. `reads`: it answers a GET.
void report_reply(Reporter& reporter, const std::string& operation, std::string_view reply, bool reads) {
  traces::ClientResponse response;
  std::string value;
  if (reply.starts_with('-')) {
    response.end = reply.starts_with("-UNKNOWN") ? OperationEnd::unknown : OperationEnd::failed;
  } else if (reads && (!reply.starts_with('$') || reply.starts_with("$-"))) {
    response.key_missing = true;
  } else if (reads) {
    const size_t begin = reply.find('\n') + 1;
    value = fingerprinted(reply.substr(begin, reply.size() - begin - 2));
    response.value = value;
  }
  reporter.report_response(operation, response);
}

}  // namespace

void ReportingCommands::take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) {
  if (!reporter_.active() || (command.read == nullptr && command.write == nullptr))
    return inner_.take(client, command, words, std::move(answer));
  const bool has_one_key = command.first_key == 1 && (command.last_key == 1 || words.size() == 2);
  using traces::OperationType;
  OperationType type =
      command.write != nullptr && command.name != "SESSION" ? OperationType::other : OperationType::none;
  if (command.name == "GET" && !client.reads_here) type = OperationType::get;
  if (command.name == "DEL" && has_one_key) type = OperationType::del;
  if (is_plain_set(words)) type = OperationType::put;
  // The register's JSON route writes this key without passing through here.
  if (is_register_ && has_one_key && words[1] == kRegisterKey) type = OperationType::other;
  const std::string key = has_one_key ? fingerprinted(words[1]) : "", label = label_of_command(words);
  const std::string value = type == OperationType::put ? fingerprinted(words[2]) : "";
  traces::ClientRequest request{.type = type, .key = key, .label = label};
  if (type == OperationType::put) request.value = value;
  inner_.take(client, command, words, report(client, request, std::move(answer)));
}

void ReportingCommands::execute(Client& client, const Transaction& transaction, const Answer& answer) {
  if (!reporter_.active()) return inner_.execute(client, transaction, answer);
  const auto type = transaction.writes ? traces::OperationType::other : traces::OperationType::none;
  inner_.execute(client, transaction, report(client, {.type = type, .label = "exec"}, answer));
}

Commands::Answer ReportingCommands::report(const Client& client, traces::ClientRequest request,
                                           Answer answer) {
  // Each server numbers its connections from 1, and a lane per connection would make thousands.
  constexpr uint32_t kLanesPerServer = 10;
  request.client = reporter_.server() * kLanesPerServer + static_cast<uint32_t>(client.id % kLanesPerServer);
  return [&reporter = reporter_, operation = reporter_.report_request(request),
          reads = request.type == traces::OperationType::get, answer = std::move(answer)](std::string reply) {
    if (reporter.active()) report_reply(reporter, operation, reply, reads);
    answer(std::move(reply));
  };
}

}  // namespace paxoscope::native
