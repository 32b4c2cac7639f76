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
#include <filesystem>

namespace paxoscope::command {

namespace {

/// Log lines can quote other servers, whose control characters must not reach the terminal.
std::string as_log_line(std::string text) {
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' ' || c == 0x7f; }, '?');
  return text;
}

void warn_operator(const std::string& text) { std::fprintf(stderr, "paxoscope: warning: %s\n", as_log_line(text).c_str()); }

/// Warns of each option that the protocol does not obey.
void warn_of_unused_options(const ServeArguments& arguments, const ProtocolInfo& protocol) {
  const ProtocolTraits& traits = protocol.traits;
  const bool log_only = traits.has_log && !traits.reads_beside_log;
  const std::string used = log_only ? "log" : "quorum";
  const bool supported = arguments.reads == used || (arguments.reads == "log" && traits.has_log) ||
                         (arguments.reads == "lease" && traits.leader_keeps_quorum);
  if (!arguments.reads.empty() && !supported)
    warn_operator(concat("--reads ", arguments.reads, " is ignored: ", protocol.id, " does not support it, so ",
                         log_only ? "reads go through the log" : "each read asks a quorum"));
  if (!traits.has_log && arguments.election_ms != ServeArguments().election_ms)
    warn_operator(concat("--election-ms does not set an election timeout: ", protocol.id, " has no leader and uses it only as its resend interval"));
}

/// Without certificates whoever reaches a server can pass for another one, or for a client.
Result<void> must_be_local(const ServerAddress& address, const std::string& tls) {
  if (!tls.empty() || native::is_loopback(address.host)) return {};
  return fail(native::text_of(address) + " is not a loopback address, so anyone on the network could act as a server or client; use --tls DIR");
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
  options.tell = [](const std::string& line) { say(as_log_line(line)); };
  options.warn = warn_operator;
  options.require_tls = true;
  if (!arguments.join.empty()) {
    if (arguments.at.empty()) return fail("--join requires --at, the address at which peers reach this server");
    for (const auto& [text, address] : {std::pair(&arguments.join, &options.join), std::pair(&arguments.at, &options.at)}) {
      const Result<ServerAddress> parsed = native::parse_address(*text);
      if (!parsed) return fail((text == &arguments.join ? "--join: " : "--at: ") + parsed.error().text);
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
    return fail(concat("the default port for ", option, " (", own.port, " + ", above, ") exceeds 65535; set ", option));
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
    if (!native::is_loopback(for_page->host)) return fail("--page must be a loopback address, because the HTTP port has no TLS");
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

int serve(const ServeArguments& given) {
  std::signal(SIGPIPE, SIG_IGN);
  ServeArguments arguments = given;
  const bool tls_off = arguments.tls == "off" && !std::filesystem::is_directory("off");
  if (tls_off) arguments.tls.clear();
  Result<NodeOptions> options = node_options(arguments);
  if (!options) return bad_input(options.error().text);
  options->allow_tls_downgrade = tls_off;
  // A bad snapshot is reported before the data directory is touched.
  Result<std::unique_ptr<Parts>> saved = nullptr;
  if (!arguments.restore.empty()) saved = native::open_saved_state(arguments.restore);
  if (!saved) return bad_input("--restore: " + saved.error().text);
  native::KeyValues machine;
  const auto node = Node<native::Request>::open(server_protocols(), *options, machine);
  if (!node) return failed(node.error());
  const NodeStatus status = (*node)->status();
  native::Tls tls;
  if (!arguments.tls.empty()) {
    const Result<native::Tls> opened = native::open_tls(arguments.tls, options->tell);
    if (!opened) return bad_input(opened.error().text);
    tls = *opened;
  }
  native::Requests requests(**node, machine);
  native::RegisterRequests registers((*node)->core());
  const native::RegisterPage register_page((*node)->core(), registers);
  const auto protocols = server_protocols();
  const ProtocolInfo& protocol = (*std::ranges::find(protocols, status.protocol, [](const auto* one) { return one->info().id; }))->info();
  warn_of_unused_options(arguments, protocol);
  const bool has_log = protocol.traits.has_log;
  native::Commands& commands = has_log ? static_cast<native::Commands&>(requests) : registers;
  native::Clients clients((*node)->context(), commands, tls);
  native::Page page((*node)->context(), commands, has_log ? nullptr : &register_page);
  const Result<std::string> where = open_doors(arguments, status.own, clients, page);
  if (!where) return bad_input(where.error().text);
  say("server ", status.id, " is at ", native::text_of(status.own), *where);
  std::string refused;
  if (!arguments.restore.empty()) {
    (*node)->bring_state(std::move(*saved), [&](const Ending& ending) {
      refused = ending.text;
      refused.empty() ? say("restored the snapshot ", arguments.restore) : (*node)->stop();
    });
  }
  const Leaving leaving(**node);
  const Result<void, NodeFailure> ended = (*node)->run();
  if (!ended) return failed(ended.error());
  if (!refused.empty()) return bad_input("cannot restore " + arguments.restore + ": " + refused);
  return kHeld;
}

int certificates(const CertificatesArguments& arguments) {
  if (arguments.hosts.empty() && arguments.clients.empty()) return bad_input("name at least one host, or a client with --client");
  const Result<bool> upgraded = native::upgrade_authority(arguments.folder);
  if (!upgraded) return bad_input(upgraded.error().text);
  if (*upgraded)
    warn_operator(arguments.folder + "/ca.pem was upgraded to pass strict verification. Its key is unchanged, so existing certificates stay valid.");
  for (const std::string& hosts : arguments.hosts) {
    const Result<std::string> made = native::make_certificate(arguments.folder, hosts);
    if (!made) return bad_input(made.error().text);
    say("paxoscope serve --tls ", *made);
  }
  for (const std::string& name : arguments.clients) {
    const Result<std::string> made = native::make_client_certificate(arguments.folder, name);
    if (!made) return bad_input(made.error().text);
    say("redis-cli --tls --cacert ", *made, "/ca.pem --cert ", *made, "/cert.pem --key ", *made, "/key.pem");
  }
  return kHeld;
}

}  // namespace paxoscope::command

#else

namespace paxoscope::command {

namespace {

int left_out() {
  return bad_input("this build does not include servers, because Boost.Asio, xxHash or OpenSSL was not found (apt-get install libboost-dev libxxhash-dev libssl-dev)");
}

}  // namespace

int serve(const ServeArguments&) { return left_out(); }
int certificates(const CertificatesArguments&) { return left_out(); }

}  // namespace paxoscope::command

#endif
