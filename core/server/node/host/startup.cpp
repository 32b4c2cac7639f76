#include "node/host/startup.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/assert.h"
#include "base/hash.h"
#include "base/text.h"
#include "default_protocols.h"
#include "node/host/peers/peer_dialer.h"
#include "node/host/state/log_entries.h"

namespace paxoscope::native {

namespace {

template <class... Pieces>
tl::unexpected<NodeFailure> bad_input(const Pieces&... pieces) {
  return tl::unexpected<NodeFailure>({concat(pieces...), false});
}

/// Returns the same value at all servers that were given the same IDs. Addresses do not count, because two
/// servers may know a third one under different addresses.
uint64_t cluster_id_of(const std::string& protocol, const std::vector<ServerAddress>& servers) {
  Hasher hasher;
  hasher.add(protocol);
  for (const ServerAddress& server : servers) hasher.add(server.id);
  return hasher.value();
}

/// Returns the end of an error about an address that is not allowed without TLS.
std::string explain_not_loopback(const ServerAddress& address, const OptionNames& names) {
  return concat(
      text_of(address), ", which is not a loopback address; start with ", names.enable_tls,
      names.trust_network.empty() ? "" : concat(", or on a trusted network with ", names.trust_network));
}

/// Directory ID 0 stands for a server that has never been met.
uint64_t draw_directory_id(HostRuntime& runtime) {
  return std::max<uint64_t>(runtime.random(), 1);
}

}  // namespace

std::string rename_option(std::string error, std::string_view flag, std::string_view name) {
  const size_t at = error.starts_with(flag) ? 0 : error.rfind(flag);
  return at == std::string::npos ? error : error.replace(at, flag.size(), name);
}

Startup::Startup(NodeCore::Protocols protocols, const NodeOptions& options, bool uses_tls)
    : protocols_(protocols), state_{options, {}, uses_tls} {
  std::ranges::stable_sort(state_.options.servers, {}, &ServerAddress::id);
}

Result<Startup, NodeFailure> Startup::load(NodeCore::Protocols protocols, const NodeOptions& options,
                                           bool uses_tls, Storage& storage, HostRuntime& runtime) {
  Startup startup(protocols, options, uses_tls);
  RecoveredState& stored = startup.state_.stored;
  const auto loaded = storage.load([&](std::string_view record, bool is_checkpoint) {
    return stored.replay(record, is_checkpoint, protocols);
  });
  if (!loaded)
    return tl::unexpected<NodeFailure>(
        {rename_option(loaded.error().text, " --join ", concat(" ", options.names.join, " ")), true});
  if (stored.durable && stored.durable->facts().gone < stored.metadata.omitted_to)
    return tl::unexpected<NodeFailure>(
        {concat("the data directory ", options.data,
                " is corrupt: the WAL file with the entries up to index ", stored.metadata.omitted_to,
                " is missing; keep the directory, and replace this server if the others have a majority, or "
                "else restore a backup"),
         true});
  if (const std::string warning = storage.load_warning(); !warning.empty()) options.warn(warning);
  const auto identified = stored.durable           ? startup.resume()
                          : options.join.port != 0 ? startup.prepare_join(draw_directory_id(runtime))
                                                   : startup.found_cluster(draw_directory_id(runtime));
  if (!identified) return tl::unexpected<NodeFailure>(identified.error());
  return startup;
}

/// The options must not contradict the data directory, whose promises were made under its ID and protocol.
Result<void, NodeFailure> Startup::resume() {
  const NodeOptions& options = state_.options;
  Identity& identity = state_.stored.metadata.identity;
  const Identity::Server* self = identity.find(identity.id);
  PAXO_ASSERT(self != nullptr);
  stored_address_ = self->address;
  const std::string owner = concat("the data directory ", options.data, " belongs to server ", identity.id);
  if (options.id != 0 && options.id != identity.id)
    return bad_input(owner, ", not to server ", options.id, "; correct or omit ", options.names.id);
  if (!options.protocol.empty() && options.protocol != identity.protocol)
    return bad_input(owner, " of a cluster that runs ", identity.protocol, ", not ", options.protocol,
                     "; correct or omit ", options.names.protocol);
  for (const ServerAddress& server : options.servers) {
    Identity::Server* known = identity.find(server.id);
    if (known == nullptr)
      return bad_input(owner, " of a cluster that has no server ", server.id, "; correct or omit ",
                       options.names.servers);
    known->address = server;  // It may have moved.
  }
  return {};
}

Result<void, NodeFailure> Startup::found_cluster(uint64_t directory) {
  const NodeOptions& options = state_.options;
  const std::string protocol = options.protocol.empty() ? kDefaultServerProtocol : options.protocol;
  state_.stored.protocol = find_server_protocol(protocols_, protocol);
  if (state_.stored.protocol == nullptr) {
    std::string choices;
    for (const Protocol<Payload>* one : protocols_)
      choices += concat(choices.empty() ? "" : ", ", one->info().id);
    return bad_input(options.names.protocol, ": real servers cannot run ", quote(protocol),
                     "; choose one of ", choices);
  }
  if (options.learner)
    return bad_input(options.names.learner, " requires ", options.names.join,
                     ", because a learner joins a running cluster");
  if (options.id == 0 || options.servers.empty())
    return bad_input("the data directory ", options.data, " is new; give ", options.names.id, " and ",
                     options.names.servers, " to create a cluster, or ", options.names.join, " and ",
                     options.names.at, " to join one");
  if (std::ranges::find(options.servers, options.id, &ServerAddress::id) == options.servers.end())
    return bad_input(options.names.servers, " must include this server, but it does not list server ",
                     options.id);

  Identity& identity = state_.stored.metadata.identity;
  identity.id = options.id;
  identity.protocol = protocol;
  identity.cluster = cluster_id_of(protocol, options.servers);
  identity.folder = directory;
  for (const ServerAddress& server : options.servers) {
    if (server.id == 0 || server.id > kMaxServerId)
      return bad_input("server IDs must be between 1 and ", kMaxServerId);
    if (contains(identity.first, server.id)) return bad_input("server ", server.id, " is listed twice");
    identity.first |= server_bit(server.id);
    identity.servers.push_back({server, 0});
  }
  if (count_of(identity.first) > kMaxServers)
    return bad_input("a cluster can have at most ", kMaxServers, " servers at a time");
  identity.wanted = identity.first;
  state_.stored.metadata.founding.status.pending = true;
  return {};
}

Result<void, NodeFailure> Startup::prepare_join(uint64_t directory) {
  const NodeOptions& options = state_.options;
  if (options.id != 0 || !options.servers.empty() || !options.protocol.empty())
    return bad_input(options.names.join, " cannot be combined with ", options.names.id, ", ",
                     options.names.servers, " or ", options.names.protocol, "; the cluster supplies them");
  // The request is sent before finish() checks the cluster's addresses.
  if (!may_dial(options, state_.uses_tls, options.join))
    return bad_input(options.names.join, " is ", explain_not_loopback(options.join, options.names));
  if (!may_dial(options, state_.uses_tls, options.at))
    return bad_input(options.names.at, " is ", explain_not_loopback(options.at, options.names));
  Hello& hello = join_request_.emplace();
  hello.folder = directory;
  hello.address = options.at;
  if (options.learner) hello.version = Hello::kJoinAsLearner;
  return {};
}

const Hello& Startup::join_request() const {
  PAXO_ASSERT(must_join());
  return *join_request_;
}

Result<void, NodeFailure> Startup::accept_join(std::string_view answer) {
  PAXO_ASSERT(must_join());
  Identity identity;
  if (!decode_exactly(answer, identity) || identity.find(identity.id) == nullptr)
    return bad_input("the server named by ", state_.options.names.join, " runs an incompatible version");
  state_.stored.protocol = find_server_protocol(protocols_, identity.protocol);
  if (state_.stored.protocol == nullptr)
    return bad_input("the cluster runs ", identity.protocol, ", which this program does not support");
  state_.stored.metadata.identity = std::move(identity);
  join_request_.reset();
  return {};
}

Result<InitialHostState, NodeFailure> Startup::finish() && {
  PAXO_ASSERT(!must_join() && state_.stored.protocol != nullptr);
  const NodeOptions& options = state_.options;
  Identity& identity = state_.stored.metadata.identity;
  ServerAddress& own = identity.find(identity.id)->address;
  const ServerAddress known_to_peers = stored_address_.value_or(own);
  if (options.at.port != 0) own = {identity.id, options.at.host, options.at.port};
  state_.moved = own != known_to_peers;
  if (auto secure = check_tls_is_kept(); !secure) return tl::unexpected<NodeFailure>(secure.error());
  if (auto valid = check_absent_founders(); !valid) return tl::unexpected<NodeFailure>(valid.error());
  const Result<RegisterQuorums> quorums = RegisterQuorums::choose(state_.stored, options);
  if (!quorums) return bad_input(quorums.error().text);
  state_.quorums = *quorums;
  // A server that joined may keep --join on its command line. For a founder it suggests a wrong directory.
  if (state_.stored.durable && options.join.port != 0 && contains(identity.first, identity.id))
    options.warn(concat(options.names.join, " is ignored: the data directory ", options.data,
                        " already belongs to server ", identity.id, ", a founding member of its cluster"));
  ++identity.incarnation;
  return std::move(state_);
}

/// Two minorities could each found a cluster of their own.
Result<void, NodeFailure> Startup::check_absent_founders() const {
  const NodeOptions& options = state_.options;
  const ServerMetadata& metadata = state_.stored.metadata;
  if (options.found_without.empty()) return {};
  if (!metadata.founding.status.pending) {
    options.warn(
        concat(options.names.found_without,
               " is ignored, because the cluster has been founded; remove it, so that a start in the "
               "wrong directory cannot found another one"));
    return {};
  }
  // A late founder may have to do without a server that has joined, which it does not know yet.
  for (const ServerId id : options.found_without)
    if (id == metadata.identity.id || id == 0 || id > kMaxServerId)
      return bad_input(options.names.found_without, " names server ", id,
                       ", but it may name only other servers, with IDs from 1 to ", kMaxServerId);
  const ServerSet founders = metadata.identity.first;
  if (count_of(founders & ~set_of(options.found_without)) >= majority_of(founders)) return {};
  return bad_input(options.names.found_without, " must leave a majority: at least ", majority_of(founders),
                   " of the ", count_of(founders), " servers");
}

/// The data directory supplies addresses that the command line does not, so they are checked at every start.
Result<void, NodeFailure> Startup::check_tls_is_kept() const {
  const NodeOptions& options = state_.options;
  if (state_.uses_tls || !options.require_tls) return {};
  for (const Identity::Server& server : state_.stored.metadata.identity.servers)
    if (!may_dial(options, false, server.address))
      return bad_input("server ", server.address.id, " is at ",
                       explain_not_loopback(server.address, options.names));
  if (state_.stored.metadata.used_tls && !options.allow_tls_downgrade)
    return bad_input("the data directory ", options.data, " was last used with TLS; start with ",
                     options.names.enable_tls, ", or with ", options.names.disable_tls,
                     " to serve in plain text");
  return {};
}

}  // namespace paxoscope::native
