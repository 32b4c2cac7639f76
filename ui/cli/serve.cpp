// paxoscope serve
#include "ui/cli/command.h"

#include <cstdio>

#include "base/words.h"
#include "node/tls/certificates.h"
#include "node/io/clients.h"
#include "node/http/page.h"
#include "node/files/state_files.h"
#include "node/http/live_site.h"
#include "node/live/reporting_commands.h"
#include "node/platform/clock.h"
#include "node/register/register_frontend.h"
#include "node/store/client_memory.h"
#include "node/store/store_service.h"
#include "protocols.h"
#include "ui/cli/installation.h"
#include "ui/cli/serve/hangup.h"
#include "ui/cli/serve_log.h"

#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <functional>
#include <sstream>

namespace paxoscope::command {

namespace {

/// Warns of each option that the protocol does not obey.
void warn_of_unused_options(ServeLog& log, const ServeArguments& arguments, const ProtocolInfo& protocol) {
  const ProtocolTraits& traits = protocol.traits;
  const bool log_only = traits.has_log && !traits.reads_beside_log;
  const std::string used = log_only ? "log" : "quorum";
  const bool supported = arguments.reads == used || (arguments.reads == "log" && traits.has_log) ||
                         (arguments.reads == "lease" && traits.leader_keeps_quorum);
  if (!arguments.reads.empty() && !supported)
    log.warn(concat("--reads ", arguments.reads, " is ignored: ", protocol.id, " does not support it, so ",
                         log_only ? "reads go through the log" : "each read queries a quorum"));
  if (!traits.has_log && arguments.election_ms != ServeArguments().election_ms)
    log.warn(concat("--election-ms does not set an election timeout: ", protocol.id, " has no leader and uses it only as its resend interval"));
}

/// Without certificates whoever reaches a server can pass for another one, or for a client.
Result<void> must_be_local(const ServerAddress& address, const std::string& tls) {
  if (!tls.empty() || native::is_loopback(address.host)) return {};
  return fail(native::text_of(address) + " is not a loopback address, so anyone on the network could act as a server or client; use --tls DIR");
}

/// With `trusted_network`, peers may have any address although there is no TLS.
Result<NodeOptions> node_options(ServeLog& log, const ServeArguments& arguments, bool trusted_network) {
  NodeOptions options;
  options.data = arguments.data;
  options.tls = arguments.tls;
  options.trace = arguments.trace;
  options.id = arguments.id;
  options.protocol = arguments.protocol;
  options.election_ms = arguments.election_ms;
  options.patience_ms = arguments.timeout_ms;
  options.reads = arguments.reads == "log" ? ReadPath::log : arguments.reads == "lease" ? ReadPath::lease : ReadPath::read_index;
  options.tell = [&log](const std::string& line) { log.tell(line); };
  options.warn = [&log](const std::string& text) { log.warn(text); };
  options.require_tls = !trusted_network;
  options.names = OptionNames::flags();
  if (arguments.register_options) options.names.trust_network = "--tls off";
  options.learner = arguments.learner;
  options.explain = arguments.explain;
  options.reports_clients = arguments.restore.empty() && !arguments.register_options;  // serve-register may import a value or read locally.
  if (!arguments.join.empty() && arguments.at.empty()) return fail("--join requires --at, the address at which peers reach this server");
  std::vector<ServerAddress> named;
  for (const auto& [text, address] : {std::pair(&arguments.join, &options.join), std::pair(&arguments.at, &options.at)}) {
    if (text->empty()) continue;
    const Result<ServerAddress> parsed = native::parse_address(*text);
    if (!parsed) return fail((text == &arguments.join ? "--join: " : "--at: ") + parsed.error().text);
    named.push_back(*address = *parsed);
  }
  if (!arguments.peers.empty()) {
    Result<std::vector<ServerAddress>> servers = native::parse_addresses(arguments.peers);
    if (!servers) return fail("--peers: " + servers.error().text);
    options.servers = std::move(*servers);
    named.insert(named.end(), options.servers.begin(), options.servers.end());
  }
  std::istringstream absent(arguments.found_without);
  for (std::string text; std::getline(absent, text, ',');) {
    const std::optional<ServerId> id = parse_integer<ServerId>(text);
    if (!id || *id == 0 || *id > kMaxServerId) return fail(concat("--found-without: ", quote(text), " is not a server ID"));
    options.found_without.push_back(*id);
  }
  for (const ServerAddress& address : named) {
    const Result<void> local = must_be_local(address, arguments.tls);
    if (!local && !trusted_network) return fail(local.error().text + (arguments.register_options ? ", or --tls off on a trusted network" : ""));
  }
  return options;
}

/// Returns the settings of serve-register, and fills in its defaults for the other arguments.
RegisterSettings register_settings(ServeArguments& arguments) {
  if (!arguments.register_options) return {};
  const ServeRegisterArguments& own = *arguments.register_options;
  const std::string default_file = concat("paxoscope-register-", arguments.id, ".json");
  const std::string file = own.file.empty() ? default_file : own.file;
  arguments.protocol = "register";
  if (arguments.data.empty()) arguments.data = register_directory_for(file);
  return {own.read_quorum, own.write_quorum, own.read_local, own.one_at_a_time, std::chrono::milliseconds(own.io_timeout_ms), file};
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

/// Opens the port that `option` gives or that lies `above` the peer port. Returns its address, whose port is 0 if it stays closed.
/// A plain-text serve-register is usable through its peer port alone, so there a default port that is not available is no error.
Result<ServerAddress> open_port(ServeLog& log, const ServeArguments& arguments, const NodeStatus& status, const std::string& option, const std::string& given,
                                int above, const std::function<Result<void>(const ServerAddress&)>& listen) {
  const bool optional = arguments.register_options && arguments.tls.empty() && given.empty();
  ServerAddress own = status.own;
  if (option == "--page" || (arguments.tls.empty() && !native::is_loopback(own.host))) own.host = "127.0.0.1";
  const Result<ServerAddress> opened = address_of(option, given, own, above).and_then([&](const ServerAddress& address) -> Result<ServerAddress> {
    for (const NodeStatus::Member& member : status.members)
      if (optional && member.address.port == address.port) return fail(concat("port ", address.port, " is a peer port"));
    const Result<void> listens = address.port != 0 ? listen(address) : Result<void>();
    if (!listens) return tl::unexpected<Error>(listens.error());
    return address;
  });
  if (opened || !optional) return opened;
  log.warn(concat(option, " is off: ", opened.error().text));
  return ServerAddress{};
}

/// Lets clients come in. The value says where.
Result<std::string> open_doors(ServeLog& log, const ServeArguments& arguments, const NodeStatus& status, native::Clients& clients, native::Page& page,
                               native::Page& monitoring, native::Reporter& reporter) {
  std::string where;
  const auto for_clients = open_port(log, arguments, status, "--clients", arguments.clients, 1'000, [&](const ServerAddress& address) {
    const Result<void> local = must_be_local(address, arguments.tls);
    return local ? clients.listen(address) : local;
  });
  if (!for_clients) return tl::unexpected<Error>(for_clients.error());
  if (for_clients->port != 0) where += "; redis-cli -p " + std::to_string(for_clients->port);
  const auto for_page = open_port(log, arguments, status, "--page", arguments.page, 2'000, [&](const ServerAddress& address) -> Result<void> {
    if (!native::is_loopback(address.host)) return fail("--page must be a loopback address, because the HTTP port has no TLS");
    return page.listen(address);
  });
  if (!for_page) return tl::unexpected<Error>(for_page.error());
  const std::string url = "http://" + native::text_of(*for_page);
  if (for_page->port != 0) where += arguments.tls.empty() ? concat("; curl ", url, "/keys/NAME; live view at ", url, "/") : concat("; curl ", url, "/health");
  if (arguments.tls.empty() && for_page->host == "127.0.0.1") reporter.program.page_port = for_page->port;
  const auto for_metrics = open_port(log, arguments, status, "--metrics", arguments.metrics.empty() ? "off" : arguments.metrics, 0,
                                     [&](const ServerAddress& address) { return monitoring.listen_for_monitoring(address); });
  if (!for_metrics) return tl::unexpected<Error>(for_metrics.error());
  if (for_metrics->port != 0) where += "; curl http://" + native::text_of(*for_metrics) + "/metrics";
  return where;
}

/// Scripts wait for the first line.
void say_ready(ServeLog& log, const ServeArguments& arguments, const NodeStatus& status, const std::string& where) {
  log.say("server ", status.id, " is at ", native::text_of(status.own), where);
  if (arguments.register_options && arguments.tls.empty()) log.say("listening on http://", native::text_of(status.own));
}

void add_client_metrics(const native::Clients& clients, native::PrometheusText& out) {
  const native::ClientCounts& counts = clients.counts();
  const native::ClientMemory& memory = *clients.memory();
  out.metric("client_memory_bytes", "gauge", "Memory that the clients' commands and replies hold, including reservations for replies to writes.")
      .sample(memory.used_bytes());
  out.metric("clients_evicted_total", "counter", "Clients disconnected because they did not read their replies while memory was short.")
      .sample(memory.evictions());
  out.metric("redis_connections", "gauge", "Open connections on the Redis port.").sample(counts.connected);
  out.metric("redis_connections_rejected_total", "counter", "Connections refused because of the client limit.").sample(counts.rejected);
  out.metric("redis_commands_total", "counter", "Commands received on the Redis port.").sample(counts.commands);
}

void add_store_metrics(const native::KeyValues& store, native::PrometheusText& out) {
  out.metric("keys", "gauge", "Keys in this server's copy of the store.").sample(store.state().values.size());
  out.metric("store_bytes", "gauge", "Approximate memory used by the store.").sample(store.bytes());
}

/// Shuts the server down at a signal.
class Leaving {
 public:
  explicit Leaving(NodeCore& node) : node_(node), signals_(node.context(), SIGINT, SIGTERM), patience_(node.context()) {
    if (!ignores_hangup()) signals_.add(SIGHUP);
    signals_.async_wait([this](boost::system::error_code error, int) {
      if (!error) leave();
    });
  }

 private:
  void leave() {
    native::shut_down(node_);
    patience_.expires_after(std::chrono::milliseconds(native::kShutdownTimeoutMs));
    patience_.async_wait([this](boost::system::error_code) { node_.stop(); });
  }

  NodeCore& node_;
  boost::asio::signal_set signals_;
  boost::asio::steady_timer patience_;
};

int failed(ServeLog& log, const NodeFailure& failure) {
  log.bad_input(failure.text);
  return failure.disk ? kNotHeld : kBadInput;
}

int run_server(const ServeArguments& given, ServeLog& log) {
  if (const std::string error = simulator_only_error(given.protocol); !error.empty()) return log.bad_input(error);
  ServeArguments arguments = given;
  const bool tls_off = arguments.tls == "off" && !std::filesystem::is_directory("off");
  if (tls_off) arguments.tls.clear();
  const RegisterSettings settings = register_settings(arguments);
  const auto register_protocol = native::ConfiguredRegister::open(settings, [&log](const std::string& text) { log.warn(text); });
  if (!register_protocol) return log.bad_input(register_protocol.error().text);
  const bool trusted_network = arguments.register_options && tls_off;
  Result<NodeOptions> options = node_options(log, arguments, trusted_network);
  if (!options) return log.bad_input(options.error().text);
  (*register_protocol)->configure(*options);
  options->allow_tls_downgrade = tls_off;
  // A bad snapshot is reported before a data directory is created. An existing one may not need the file any more.
  Result<std::unique_ptr<Parts>> saved = nullptr;
  if (!arguments.restore.empty()) saved = native::open_saved_state(arguments.restore);
  std::error_code no_directory;
  if (!saved && (std::filesystem::is_empty(arguments.data, no_directory) || no_directory)) return log.bad_input("--restore: " + saved.error().text);
  native::StoreService store(native::unix_time_ms);
  const auto protocols = (*register_protocol)->replace_in(server_protocols());
  const auto node = NodeCore::open(protocols, *options, store.machine(), nullptr);
  if (!node) return failed(log, node.error());
  NodeCore& core = **node;
  const Leaving leaving(core);
  const NodeStatus status = core.status();
  if (trusted_network && !std::ranges::all_of(status.members, [](const auto& member) { return native::is_loopback(member.address.host); }))
    log.warn("there is no TLS, so anyone who can reach a peer port can read and write the register");
  native::Tls tls;
  if (!arguments.tls.empty()) {
    const Result<native::Tls> opened = native::open_tls(arguments.tls, options->tell);
    if (!opened) return log.bad_input(opened.error().text);
    tls = *opened;
  }
  native::RegisterFrontend registers(core, **register_protocol);
  const ProtocolInfo& protocol = (*std::ranges::find(protocols, status.protocol, [](const auto* one) { return one->info().id; }))->info();
  warn_of_unused_options(log, arguments, protocol);
  const bool has_log = protocol.traits.has_log;
  native::Reporter& reporter = *core.reporter();
  native::ReportingCommands commands(has_log ? store.attach(core) : registers.requests(), reporter, !has_log);
  native::LiveSite live(find_site(), {.servers = {status.own}, .require_tls = options->require_tls});
  reporter.program = {.label_entry = native::label_of_request, .on_viewer = [&live](const std::string& origin) { live.allow_origin(origin); }};
  native::Clients clients(core.context(), commands, tls);
  const native::Monitor monitor(
      core, [&](NodeCore::Done done) { has_log ? core.read(std::move(done)) : registers.check_quorum(std::move(done)); },
      [&](native::PrometheusText& out) {
        add_client_metrics(clients, out);
        out.metric("log_lines_dropped_total", "counter", "Log lines that were not read or could not be written.").sample(log.dropped_lines());
        if (has_log) add_store_metrics(store.values(), out);
      });
  native::Page page(core.context(), commands, has_log ? nullptr : &registers.page(), settings.http_timeout);
  native::Page monitoring(core.context(), commands, nullptr);
  page.set_monitor(monitor);
  tls ? page.withhold_data() : page.set_live_site(live);
  page.share_memory(clients.memory());
  monitoring.set_monitor(monitor);
  if (arguments.register_options) registers.serve_peer_port(monitor, settings.http_timeout);
  const Result<std::string> where = open_doors(log, arguments, status, clients, page, monitoring, reporter);
  if (!where) return log.bad_input(where.error().text);
  say_ready(log, arguments, status, *where);
  std::string refused;
  const auto report_restore = [&](const Result<native::RestoreOutcome>& outcome) {
    if (!outcome)
      refused = outcome.error().text;
    else if (*outcome == native::RestoreOutcome::restored)
      log.say("restored the snapshot ", arguments.restore);
    else
      log.say("--restore is ignored: this cluster has already been restored from it");
  };
  if (!arguments.restore.empty())
    native::restore_once(core, std::filesystem::path(arguments.restore).filename().string(), std::move(saved), report_restore);
  log.flush_briefly();
  const Result<void, NodeFailure> ended = core.run();
  if (!ended) return failed(log, ended.error());
  if (!refused.empty()) return log.bad_input("cannot restore " + arguments.restore + ": " + refused);
  return kHeld;
}

}  // namespace

int serve(const ServeArguments& arguments) {
  std::signal(SIGPIPE, SIG_IGN);
  ServeLog log;
  try {
    return run_server(arguments, log);
  } catch (const std::bad_alloc&) {
    return log.bad_input("out of memory");
  }
}

int certificates(const CertificatesArguments& arguments) {
  if (arguments.hosts.empty() && arguments.clients.empty()) return bad_input("name at least one host, or a client with --client");
  const Result<bool> upgraded = native::upgrade_authority(arguments.folder);
  if (!upgraded) return bad_input(upgraded.error().text);
  if (*upgraded)
    print_safe_line(stderr, "paxoscope: warning: " + arguments.folder +
                                "/ca.pem was upgraded to pass strict verification. Its key is unchanged, so existing certificates stay valid.");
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
