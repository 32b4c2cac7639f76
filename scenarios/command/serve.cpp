// paxoscope serve
#include "scenarios/command/command.h"

#ifdef PAXOSCOPE_SERVERS

#include <cstdio>

#include "node/certificates.h"
#include "node/clients/clients.h"
#include "node/clients/page.h"
#include "node/files/state_files.h"
#include "protocols.h"

#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <chrono>
#include <csignal>

namespace paxoscope::command {

namespace {

/// Without certificates whoever reaches a server can pass for another one, or for a client.
Result<void> must_be_local(const ServerAddress& address, const std::string& tls) {
  if (!tls.empty() || native::is_loopback(address.host)) return {};
  return fail(native::text_of(address) + " can be reached from outside, where anybody could pass for a server or a client: say --tls");
}

Result<NodeOptions> node_options(const ServeArguments& arguments) {
  NodeOptions options;
  options.data = arguments.data;
  options.tls = arguments.tls;
  options.trace = arguments.trace;
  options.id = arguments.id;
  options.protocol = arguments.protocol;
  options.election_ms = arguments.election_ms;
  options.patience_ms = arguments.timeout_ms;
  options.reads = arguments.reads == "log" ? ReadPath::log : arguments.reads == "lease" ? ReadPath::lease : ReadPath::read_index;
  options.tell = [](const std::string& line) { say(line); };
  if (!arguments.join.empty()) {
    if (arguments.at.empty()) return fail("--join needs --at: where the other servers will reach this one");
    for (const auto& [text, address] : {std::pair(&arguments.join, &options.join), std::pair(&arguments.at, &options.at)}) {
      const Result<ServerAddress> parsed = native::parse_address(*text);
      if (!parsed) return tl::unexpected<Error>(parsed.error());
      if (const Result<void> local = must_be_local(*parsed, arguments.tls); !local) return tl::unexpected<Error>(local.error());
      *address = *parsed;
    }
  }
  if (arguments.peers.empty()) return options;
  Result<std::vector<ServerAddress>> servers = native::parse_addresses(arguments.peers);
  if (!servers) return fail("--peers: " + servers.error().text);
  for (const ServerAddress& server : *servers)
    if (const Result<void> local = must_be_local(server, arguments.tls); !local) return tl::unexpected<Error>(local.error());
  options.servers = std::move(*servers);
  return options;
}

/// Where an option says, or so many ports above the one for servers. Port 0: nowhere.
Result<ServerAddress> address_of(const std::string& option, const std::string& given, ServerAddress own, int above) {
  if (given == "off") return ServerAddress{};
  if (!given.empty()) {
    const Result<ServerAddress> address = native::parse_address(given);
    if (!address) return fail(option + ": " + address.error().text);
    return address;
  }
  if (own.port + above > UINT16_MAX)
    return fail("there is no port " + std::to_string(above) + " above that of " + native::text_of(own) + ": say " + option);
  own.port = static_cast<uint16_t>(own.port + above);
  return own;
}

/// Lets clients come in. The value says where.
Result<std::string> open_doors(const ServeArguments& arguments, ServerAddress own, native::Clients& clients, native::Page& page) {
  std::string where;
  const Result<ServerAddress> for_clients = address_of("--clients", arguments.clients, own, 1'000);
  if (!for_clients) return tl::unexpected<Error>(for_clients.error());
  if (for_clients->port != 0) {
    if (const Result<void> local = must_be_local(*for_clients, arguments.tls); !local) return tl::unexpected<Error>(local.error());
    if (const Result<void> listens = clients.listen(*for_clients); !listens) return tl::unexpected<Error>(listens.error());
    where += "; redis-cli -p " + std::to_string(for_clients->port);
  }
  own.host = "127.0.0.1";
  const Result<ServerAddress> for_page = address_of("--page", arguments.page, own, 2'000);
  if (!for_page) return tl::unexpected<Error>(for_page.error());
  if (for_page->port != 0) {
    if (!native::is_loopback(for_page->host)) return fail("--page: HTTP knows no certificates here, so it stays on the loopback");
    if (const Result<void> listens = page.listen(*for_page); !listens) return tl::unexpected<Error>(listens.error());
    where += "; curl http://" + native::text_of(*for_page) + "/keys/NAME";
  }
  return where;
}

/// Ends the server at a signal. A leader hands over first, so that the others need not find out that it is gone.
class Leaving {
 public:
  explicit Leaving(Node<native::Request>& node) : node_(node), signals_(node.context(), SIGINT, SIGTERM), patience_(node.context()) {
    signals_.async_wait([this](boost::system::error_code error, int) {
      if (!error) leave();
    });
  }

 private:
  void leave() {
    const NodeStatus status = node_.status();
    ServerId next = 0;
    for (const NodeStatus::Member& member : status.members)
      if (member.connected) next = member.address.id;
    if (status.leader != status.id || next == 0) return node_.stop();
    node_.hand_over(next, [this](const Ending&) { node_.stop(); });
    patience_.expires_after(std::chrono::seconds(1));
    patience_.async_wait([this](boost::system::error_code) { node_.stop(); });
  }

  Node<native::Request>& node_;
  boost::asio::signal_set signals_;
  boost::asio::steady_timer patience_;
};

int failed(const NodeFailure& failure) {
  bad_input(failure.text);
  return failure.disk ? kNotHeld : kBadInput;
}

}  // namespace

int serve(const ServeArguments& arguments) {
  std::signal(SIGPIPE, SIG_IGN);
  const Result<NodeOptions> options = node_options(arguments);
  if (!options) return bad_input(options.error().text);
  native::KeyValues machine;
  const auto node = Node<native::Request>::open(server_protocols(), *options, machine);
  if (!node) return failed(node.error());
  const NodeStatus status = (*node)->status();
  native::Tls tls;
  if (!arguments.tls.empty()) {
    const Result<native::Tls> opened = native::open_tls(arguments.tls);
    if (!opened) return bad_input(opened.error().text);
    tls = *opened;
  }
  native::Requests requests(**node, machine);
  native::RegisterRequests registers((*node)->core());
  const native::RegisterPage register_page((*node)->core(), registers);
  const bool has_log = std::ranges::any_of(server_protocols(), [&](const Protocol<Payload>* protocol) {
    return status.protocol == protocol->info().id && protocol->info().traits.has_log;
  });
  native::Commands& commands = has_log ? static_cast<native::Commands&>(requests) : registers;
  native::Clients clients((*node)->context(), commands, tls);
  native::Page page((*node)->context(), commands, has_log ? nullptr : &register_page);
  const Result<std::string> where = open_doors(arguments, status.own, clients, page);
  if (!where) return bad_input(where.error().text);
  say("server ", status.id, " is at ", native::text_of(status.own), *where);
  std::string refused;
  if (!arguments.restore.empty()) {
    Result<std::unique_ptr<Parts>> saved = native::open_saved_state(arguments.restore);
    if (!saved) return bad_input(saved.error().text);
    (*node)->bring_state(std::move(*saved), [&](const Ending& ending) {
      refused = ending.text;
      refused.empty() ? say("all servers have what ", arguments.restore, " holds") : (*node)->stop();
    });
  }
  const Leaving leaving(**node);
  const Result<void, NodeFailure> ended = (*node)->run();
  if (!refused.empty()) return bad_input(arguments.restore + " was not restored: " + refused);
  return ended ? kHeld : failed(ended.error());
}

int certificates(const CertificatesArguments& arguments) {
  for (const std::string& hosts : arguments.hosts) {
    const Result<std::string> made = native::make_certificate(arguments.folder, hosts);
    if (!made) return bad_input(made.error().text);
    say("paxoscope serve --tls ", *made);
  }
  return kHeld;
}

}  // namespace paxoscope::command

#else

namespace paxoscope::command {

namespace {

int left_out() {
  return bad_input("this build has no servers: Boost.Asio, xxHash or OpenSSL was not found (apt-get install libboost-dev libxxhash-dev libssl-dev)");
}

}  // namespace

int serve(const ServeArguments&) { return left_out(); }
int certificates(const CertificatesArguments&) { return left_out(); }

}  // namespace paxoscope::command

#endif
