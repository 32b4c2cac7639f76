#include "node_simulation/workload/client_connections.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "node/store/resp.h"

namespace paxoscope::native::sim::workload {

ConnectionId ClientConnections::open(MachineId machine, bool inline_commands, FrontEnd front_end) {
  const ConnectionId connection = cluster_.connect(machine, front_end);
  connections_.emplace(connection, Connection{machine, inline_commands});
  return connection;
}

void ClientConnections::send(ConnectionId connection, const CommandWords& words, OnReply on_reply) {
  PAXO_ASSERT(is_open(connection));
  Connection& state = connections_.find(connection)->second;
  if (state.output.empty()) unflushed_.push_back(connection);
  if (state.inline_commands) {
    for (const std::string& word : words) state.output.append(word).append(" ");
    state.output += "\r\n";
  } else {
    state.output += resp::command(std::vector<std::string_view>(words.begin(), words.end()));
  }
  state.waiting.push_back(std::move(on_reply));
}

void ClientConnections::flush() {
  for (const ConnectionId connection : unflushed_) {
    const auto found = connections_.find(connection);
    if (found == connections_.end()) continue;
    cluster_.send(connection, found->second.output);
    found->second.output.clear();
  }
  unflushed_.clear();
}

void ClientConnections::close(ConnectionId connection) {
  if (!is_open(connection)) return;
  cluster_.disconnect(connection);
  closed(connection);
}

void ClientConnections::close_all() {
  while (!connections_.empty()) close(connections_.begin()->first);
}

bool ClientConnections::awaits_reply_from(MachineId machine) const {
  return std::any_of(connections_.begin(), connections_.end(), [machine](const auto& entry) {
    return entry.second.machine == machine && !entry.second.waiting.empty();
  });
}

Result<void> ClientConnections::receive(ConnectionId connection, std::string_view bytes) {
  auto found = connections_.find(connection);
  if (found != connections_.end()) found->second.input += bytes;
  // A callback may close the connection.
  for (; found != connections_.end(); found = connections_.find(connection)) {
    Connection& state = found->second;
    std::string_view rest = state.input;
    ServerReply reply;
    const ReplyParse parsed = parse_reply(rest, reply);
    if (parsed == ReplyParse::incomplete) break;
    if (parsed == ReplyParse::malformed) return fail(concat("a reply is not RESP: ", quote(state.input)));
    if (state.waiting.empty()) return fail(concat("a client got ", describe(reply), " without a command"));
    state.input.erase(0, state.input.size() - rest.size());
    const OnReply on_reply = std::move(state.waiting.front());
    state.waiting.pop_front();
    on_reply(reply);
  }
  return {};
}

void ClientConnections::closed(ConnectionId connection) {
  const auto ended = connections_.extract(connection);
  if (!ended) return;
  for (const OnReply& on_reply : ended.mapped().waiting) on_reply({});
}

}  // namespace paxoscope::native::sim::workload
