#include "node_simulation/machine/library_port.h"

#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/text.h"
#include "base/words.h"
#include "node/store/command_entry.h"
#include "node/store/requests.h"

namespace paxoscope::native::sim {

LibraryPort::LibraryPort(const ProcessContext& process, uint16_t port, NodeCore& node,
                         std::function<uint64_t()> wall_ms)
    : process_(process), node_(node), wall_ms_(std::move(wall_ms)) {
  process.network.listen(port, [this](SocketId /*socket*/) -> SocketHandler* { return this; });
}

/// What a client writes arrives in one piece.
void LibraryPort::on_received(SocketId socket, std::string_view bytes) {
  std::vector<std::string_view> words;
  resp::read_command(bytes, words);
  if (words.size() == 2) return propose(socket, words[1]);
  PAXO_ASSERT(words.size() == 1 || words.size() > 3);
  words.size() == 1 ? open_session(socket) : propose_once(socket, words);
}

void LibraryPort::open_session(SocketId socket) {
  node_.open_session([this, socket](const Ending& ending) {
    reply(socket, ending.kind == Ending::Kind::done ? concat(":", ending.text, "\r\n") : error_of(ending));
  });
}

void LibraryPort::propose(SocketId socket, std::string_view entry) {
  node_.propose(entry, [this, socket](const Ending& ending) {
    reply(socket, ending.kind == Ending::Kind::done
                      ? concat("$", ending.text.size(), "\r\n", ending.text, "\r\n")
                      : error_of(ending));
  });
}

void LibraryPort::propose_once(SocketId socket, resp::Words words) {
  std::string entry;
  encode_command_request(words.subspan(3), wall_ms_(), entry);
  const CommandId id{parse_integer<uint64_t>(words[1]).value_or(0),
                     parse_integer<uint64_t>(words[2]).value_or(0)};
  node_.propose_once(id, entry, [this, socket](const Ending& ending) {
    if (ending.cause == Ending::Cause::session_expired)
      return reply(socket, resp::error_reply("NOSESSION " + ending.text));
    reply(socket, ending.kind == Ending::Kind::done ? ending.text : error_of(ending));
  });
}

void LibraryPort::reply(SocketId socket, std::string bytes) {
  process_.trigger(Trigger::client_reply);
  process_.network.write(socket, std::move(bytes));
}

}  // namespace paxoscope::native::sim
