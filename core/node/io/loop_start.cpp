// How a server starts: from what its storage holds, or as a new one.
#include "node/io/loop.h"

#include <algorithm>

#include "base/text.h"
#include "node/platform/clock.h"
#include "node/files/file_storage.h"
#include "node/io/join.h"
#include "node/files/records.h"
#include "node/tls/tls_checks.h"

namespace paxoscope {

Result<std::unique_ptr<NodeCore>, NodeFailure> NodeCore::open(Protocols protocols, const NodeOptions& options, Machine& machine,
                                                              std::unique_ptr<Storage> storage) {
  if (!storage) {
    auto opened = native::open_storage(options.data);
    if (!opened) return tl::unexpected<NodeFailure>({opened.error().text, false});
    storage = std::move(*opened);
  }
  auto loop = std::make_unique<native::Loop>(options, machine, std::move(storage));
  if (auto started = loop->start(protocols); !started) return tl::unexpected<NodeFailure>(started.error());
  return loop;
}

namespace native {

namespace {

tl::unexpected<NodeFailure> bad_input(std::string text) { return tl::unexpected<NodeFailure>({std::move(text), false}); }

const Protocol<Payload>* find_in(NodeCore::Protocols protocols, std::string_view id) {
  for (const Protocol<Payload>* protocol : protocols)
    if (protocol->info().id == id) return protocol;
  return nullptr;
}

/// The same at all servers that were given the same list. Addresses may differ: not everybody sees a server at the same one.
uint64_t name_cluster(const std::string& protocol, const std::vector<ServerAddress>& servers) {
  Hasher hasher;
  hasher.add(protocol);
  for (const ServerAddress& server : servers) hasher.add(server.id);
  return hasher.value();
}

std::string name_of(ServerId server) { return "server " + std::to_string(server); }

}  // namespace

Identity::Server* Identity::find(ServerId server) {
  for (Server& one : servers)
    if (one.address.id == server) return &one;
  return nullptr;
}

Result<void, NodeFailure> Loop::start(Protocols protocols) {
  if (!options_.tls.empty()) {
    const Result<Tls> tls = open_tls(options_.tls, options_.tell);
    if (!tls) return bad_input(tls.error().text);
    tls_ = *tls;
    const auto warnings = inspect_certificates(tls_->native_handle(), options_.tls);
    if (!warnings) return bad_input(warnings.error().text);
    for (const std::string& warning : *warnings) options_.warn(warning);
  }
  if (auto loaded = load(protocols); !loaded) return loaded;
  if (auto identified = identify(protocols); !identified) return identified;
  settle_own_address();
  if (auto secure = check_tls_is_kept(); !secure) return secure;
  warn_of_ignored_options();
  if (auto started = start_replica(); !started) return started;
  if (auto started = start_reporter(); !started) return started;
  return start_peers();
}

Result<void, NodeFailure> Loop::load(Protocols protocols) {
  const auto loaded = storage_->load([&](std::string_view bytes, bool everything) -> Result<void> {
    Reader in(bytes);
    bool of_itself = everything;
    if (!everything) in(of_itself);
    if (of_itself) in(identity_);
    std::string_view of_replica;
    in(of_replica);
    // Format 1 ends here. A server that wrote it had peers of the same release, as far as it knew.
    if (everything && in.done()) older_format_ = identity_.wanted & ~server_bit(identity_.id);
    if (everything && !in.done()) in(used_tls_, older_format_);
    if (of_itself && !in.done()) in(contacts_);
    // Format 2 ends here. A server that wrote it knew of no peer that reads format 3.
    if (of_itself) without_format_3_ = identity_.wanted & ~server_bit(identity_.id);
    if (of_itself && !in.done()) in(without_format_3_);
    if (!in.done()) return fail("a record cannot be decoded");
    if (!everything) return kept_ ? kept_->apply(of_replica) : fail("its first record is missing");
    protocol_ = find_in(protocols, identity_.protocol);
    if (protocol_ == nullptr) return fail("it was written by the protocol " + identity_.protocol + ", which this program does not support");
    auto durable = protocol_->read(of_replica);
    if (!durable) return tl::unexpected<Error>(durable.error());
    kept_ = std::move(*durable);
    return {};
  });
  if (!loaded) return tl::unexpected<NodeFailure>({loaded.error().text, true});
  return {};
}

/// What the options say must not contradict the folder: a server that answered under another name has promised things there.
Result<void, NodeFailure> Loop::identify(Protocols protocols) {
  std::sort(options_.servers.begin(), options_.servers.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  if (kept_) {
    previous_address_ = identity_.find(identity_.id)->address;
    const std::string own = "the data directory " + options_.data + " belongs to " + name_of(identity_.id);
    if (options_.id != 0 && options_.id != identity_.id) return bad_input(own + ", not to " + name_of(options_.id) + "; correct or omit --id");
    if (!options_.protocol.empty() && options_.protocol != identity_.protocol)
      return bad_input(own + " of a cluster that runs " + identity_.protocol + ", not " + options_.protocol + "; correct or omit --protocol");
    for (const ServerAddress& server : options_.servers) {
      Identity::Server* known = identity_.find(server.id);
      if (known == nullptr) return bad_input(own + " of a cluster that has no " + name_of(server.id) + "; correct or omit --peers");
      known->address = server;  // it may have moved
    }
    return {};
  }
  return options_.join.port != 0 ? join_cluster(protocols) : begin_cluster(protocols);
}

Result<void, NodeFailure> Loop::begin_cluster(Protocols protocols) {
  const std::string id = options_.protocol.empty() ? "raft-both" : options_.protocol;
  protocol_ = find_in(protocols, id);
  if (protocol_ == nullptr) {
    std::string choices;
    for (const Protocol<Payload>* protocol : protocols) choices += concat(choices.empty() ? "" : ", ", protocol->info().id);
    return bad_input(concat("--protocol: real servers cannot run ", quote(id), "; choose one of ", choices));
  }
  if (options_.learner) return bad_input("--learner requires --join, because a learner joins a running cluster");
  const auto self = std::find_if(options_.servers.begin(), options_.servers.end(), [&](const auto& one) { return one.id == options_.id; });
  if (options_.id == 0 || options_.servers.empty())
    return bad_input("the data directory " + options_.data + " is new; give --id and --peers to create a cluster, or --join and --at to join one");
  if (self == options_.servers.end()) return bad_input("--peers must include this server, but it does not list " + name_of(options_.id));
  identity_ = {options_.id, id, name_cluster(id, options_.servers), draw_seed(), 0, 0, 0, 0, {}};
  for (const ServerAddress& server : options_.servers) {
    if (server.id == 0 || server.id > kMaxServerId) return bad_input("server IDs must be between 1 and " + std::to_string(kMaxServerId));
    if (contains(identity_.first, server.id)) return bad_input(name_of(server.id) + " is listed twice");
    identity_.first |= server_bit(server.id);
    identity_.servers.push_back({server, 0});
  }
  if (count_of(identity_.first) > kMaxServers) return bad_input("a cluster can have at most " + std::to_string(kMaxServers) + " servers at a time");
  identity_.wanted = identity_.first;
  return {};
}

Result<void, NodeFailure> Loop::join_cluster(Protocols protocols) {
  if (options_.id != 0 || !options_.servers.empty() || !options_.protocol.empty())
    return bad_input("--join cannot be combined with --id, --peers or --protocol; the cluster supplies them");
  Hello hello;
  hello.folder = draw_seed();
  hello.address = options_.at;
  if (options_.learner) hello.version = Hello::kJoinAsLearner;
  hello.incarnation = Hello::kFormat3 | (options_.number_writes ? Hello::kFormat2 : 0);
  const Result<std::string> answer = ask_to_join(options_.join, hello, tls_);
  if (!answer) return bad_input(answer.error().text);
  Reader in(*answer);
  in.value(identity_);
  if (!in.done() || identity_.find(identity_.id) == nullptr) return bad_input("the server named by --join runs an incompatible version");
  without_format_3_ = identity_.wanted & ~server_bit(identity_.id);
  protocol_ = find_in(protocols, identity_.protocol);
  if (protocol_ == nullptr) return bad_input("the cluster runs " + identity_.protocol + ", which this program does not support");
  return {};
}

Result<void, NodeFailure> Loop::start_replica() {
  Start start;
  start.id = identity_.id;
  start.members = identity_.first;
  start.seed = draw_seed();
  start.synchronous = false;
  start.explain = options_.explain || !options_.trace.empty();
  start.options.tick_us = kTickMs * 1000;
  start.options.election_ticks = std::max<uint32_t>(options_.election_ms / kTickMs, 5);
  start.options.resend_ticks = start.options.election_ticks;
  start.options.reads = options_.reads;
  start.options.resubmit = false;  // The loop retries proposals itself, in order and only until they time out.
  constexpr int64_t kReturnGraceMs = 3'000;
  if (!contains(identity_.wanted, identity_.id)) stays_until_ms_ = now_ms() + kReturnGraceMs;
  auto replica = protocol_->start(start, kept_ ? *kept_ : *protocol_->empty());
  if (!replica) return bad_input(replica.error().text);
  replica_ = std::move(*replica);
  if (const auto snapshot = kept_ ? kept_->snapshot() : Durable<Payload>::Snapshot{}; snapshot.state != nullptr) {
    if (auto restored = restore_state(snapshot.state->position); !restored) return restored;
    applied_ = std::max(applied_, snapshot.index);
  }
  kept_ = nullptr;
  sent_ = uint64_t{++identity_.incarnation} << 40;
  told_ms_ = now_ms();
  wake();
  return {};
}

Result<void, NodeFailure> Loop::start_reporter() {
  const auto members = [this] {
    std::vector<ServerAddress> all;
    for (const Identity::Server& server : identity_.servers)
      if (contains(identity_.wanted, server.address.id) || server.address.id == identity_.id) all.push_back(server.address);
    return all;
  };
  reporter_.emplace(Reporter::Server{{identity_.id, identity_.cluster, identity_.protocol, identity_.incarnation, identity_.folder},
                                     *protocol_, *replica_, members, [this] { return writing_ ? nullptr : kept_.get(); }});
  if (options_.trace.empty()) return {};
  const bool founds_cluster = identity_.incarnation == 1 && contains(identity_.first, identity_.id);
  const Result<void> opened = reporter_->open_file(options_.trace, options_.reports_clients && founds_cluster);
  if (!opened) return bad_input(opened.error().text);
  return {};
}

Result<void, NodeFailure> Loop::start_peers() {
  Peers::Host host;
  host.receive = [this](ServerId from, std::string_view bytes) {
    constexpr size_t kNumberBytes = 8;
    uint64_t number = 0;
    Reader(bytes.substr(0, kNumberBytes)).value(number);
    auto message = protocol_->read_message(bytes.substr(std::min(bytes.size(), kNumberBytes)));
    if (!message) return options_.tell(name_of(from) + " sent a message that cannot be decoded: " + message.error().text);
    if (message->from != from || message->to != identity_.id) return options_.tell(name_of(from) + " sent a message with the wrong sender or recipient");
    received_.push_back({std::move(*message), number});
    wake();
  };
  host.hear_apart = [this](ServerId from, RecordKind kind, std::string_view bytes) { hear_apart(from, kind, bytes); };
  host.gossip = [this](std::string_view message) {
    if (!address_book_->receive(message)) return;
    contacts_ = address_book_->contacts();
    identity_changed_ = true;
    wake();
  };
  host.takes_http = [this] { return gateway_ != nullptr; };
  host.http = [this](int socket, std::string_view received) { gateway_->adopt(socket, received); };
  host.join = [this](const Hello& hello, auto answer) { take_newcomer(hello, std::move(answer)); };
  host.connected = [this](ServerId other) {
    replica_->reconnected(other);
    if (numbering_ && other == leader() && !protocol_->info().traits.tells_outcome) retry_writes_ = true;
    wake();
  };
  host.refuse = [this](const Hello& hello) { return refuse(hello); };
  host.update_hello = [this](Hello& hello) { update_hello(hello); };
  host.refused = [this](ServerId by, const std::string& reason) { refused(by, reason); };
  host.host_of = [this](const Hello& hello) {
    const Identity::Server* known = identity_.find(hello.id);
    return known != nullptr ? known->address.host : hello.address.host;
  };
  host.rejected = [this](ServerId id, const std::string& reason) { reject(id, reason); };
  host.watch = [this](std::shared_ptr<Channel> channel, const WatchRequest& request) { return reporter_->add_watcher(std::move(channel), request); };
  peers_ = std::make_unique<Peers>(context_, std::move(host), tls_);
  if (const Result<void> listens = peers_->listen(identity_.find(identity_.id)->address); !listens)
    return bad_input(listens.error().text);
  return {};
}

std::vector<ServerAddress> Loop::addresses() const {
  std::vector<ServerAddress> all;
  for (const Identity::Server& server : identity_.servers) all.push_back(server.address);
  for (const auto& [id, server] : strangers_) all.push_back(server.address);
  return all;
}

Hello Loop::hello() const {
  Hello hello;
  hello.cluster = identity_.cluster;
  hello.protocol = identity_.protocol;
  hello.id = identity_.id;
  hello.incarnation = Hello::kFormat3 | (options_.number_writes ? Hello::kFormat2 : 0);
  hello.folder = identity_.folder;
  hello.address = identity_.find(identity_.id)->address;
  return hello;
}

/// The data directory supplies addresses that the command line does not, so they are checked at every start.
Result<void, NodeFailure> Loop::check_tls_is_kept() const {
  if (tls_ || !options_.require_tls) return {};
  for (const Identity::Server& server : identity_.servers)
    if (!may_dial(server.address))
      return bad_input(concat(name_of(server.address.id), " is at ", native::text_of(server.address),
                              ", which is not a loopback address; start with --tls DIR"));
  if (used_tls_ && !options_.allow_tls_downgrade)
    return bad_input("the data directory " + options_.data + " was last used with TLS; start with --tls DIR, or with --tls off to serve in plain text");
  return {};
}

void Loop::warn_of_ignored_options() const {
  // A server that joined may keep --join on its command line. For a founding member it suggests a wrong directory.
  if (kept_ && options_.join.port != 0 && contains(identity_.first, identity_.id))
    options_.warn(concat("--join is ignored: the data directory ", options_.data, " already belongs to ", name_of(identity_.id),
                         ", a founding member of its cluster"));
}

void Loop::settle_own_address() {
  ServerAddress& own = identity_.find(identity_.id)->address;
  const ServerAddress known_to_peers = previous_address_.value_or(own);
  if (options_.at.port != 0) own = {identity_.id, options_.at.host, options_.at.port};
  address_book_.emplace(own, own != known_to_peers, contacts_);
  contacts_ = address_book_->contacts();
}

}  // namespace native
}  // namespace paxoscope
