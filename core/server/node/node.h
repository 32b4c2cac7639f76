// A real server: a replica of any protocol with a disk, a clock, sockets to the other servers, and your state beside it.
//
//   auto node = Node<Entry>::open(server_protocols(), options, machine);    // protocols.h
//   (*node)->run();    // until stop(), or until the disk fails
//
// Everything but stop(), post() and the calls that return a future is called on the thread of run(), or before it; and so is what
// a node calls.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "node/awaitable.h"
#include "node/awaited_temporary.h"
#include "node/address.h"
#include "node/empty_state_check.h"
#include "node/node_metrics.h"
#include "node/storage.h"
#include "node/whole_state.h"
#include "replica/codec.h"
#include "replica/payload.h"
#include "replica/replica.h"

namespace boost::asio {
class io_context;
}

namespace paxoscope {

namespace native {
class Reporter;  // node/live/reporter.h
}

/// The state that all servers agree on: each applies the same entries in the same order, so apply() must depend on nothing
/// else. T has `fields` (replica/codec.h).
template <class T>
class StateMachine {
 public:
  virtual ~StateMachine() = default;
  /// `position` rises, with gaps, and jumps far ahead after a restore, so it can serve as a unique ID. The answer goes to whoever
  /// proposed the entry; other servers drop it.
  virtual std::string apply(LogIndex position, const T& entry) = 0;
  /// The state as it is now. It is read later, between calls of apply(), which must not show in it. One at a time.
  virtual std::unique_ptr<Parts> snapshot() = 0;
  /// The state becomes what snapshot() gave, here or at another server. Fails where the parts are not of this kind.
  virtual Result<void> restore(Parts& parts) = 0;

  /// Returns false for an entry that try_apply() would reject. The node refuses such a proposal before it reaches the log.
  virtual bool is_well_formed(const T&) const { return true; }
  /// Applies a committed entry, or fails without changing the state. A failure stops the node, because skipping an entry that
  /// other servers applied would let their states diverge.
  virtual Result<std::string> try_apply(LogIndex position, const T& entry) { return apply(position, entry); }

  /// Lets a derived class default its operator==, which would otherwise be deleted. It compares no derived class itself.
  template <std::same_as<StateMachine> Base>
  friend bool operator==(const Base& /*one*/, const Base& /*other*/) { return true; }

 private:
  friend detail::EmptyStateCheck;
  detail::EmptyStateCheck empty_state_check_;
};

/// How a proposal or a read ended.
struct Ending {
  enum class Kind : uint8_t {
    done,       ///< applied; a read: now, during this call, the state may be read
    never,      ///< certainly without effect
    unknown,    ///< it may have taken effect, and may still do so
    full,       ///< there is no room for it here; without effect
    no_leader,  ///< nobody led in time; without effect
    refused,    ///< it could never be done; without effect
  };
  /// Tells apart the refusals that a program may want to handle.
  enum class Cause : uint8_t {
    other,
    session_expired,  ///< The session has expired or never existed. Open a new one.
    stale_sequence,   ///< The session has already applied a later command.
    stopped,          ///< This server has stopped. Another one may take the request.
  };
  Kind kind = Kind::done;
  std::string text;  ///< done: the machine's answer; otherwise the reason, for a person
  Cause cause = Cause::other;
};

/// Names one command of a client, so that it takes effect at most once however often it is proposed.
struct CommandId {
  uint64_t session = 0;   ///< From Node::open_session().
  uint64_t sequence = 0;  ///< 1, 2, 3… within the session. Propose a number only after the previous one has ended.
};
template <class A>
void fields(A& a, CommandId& m) {
  a(m.session, m.sequence);
}

/// What error messages call the fields of NodeOptions. A program that has flags or keys for them can supply its own names.
struct OptionNames {
  std::string protocol = "NodeOptions::protocol";
  std::string id = "NodeOptions::id";
  std::string servers = "NodeOptions::servers";
  std::string join = "NodeOptions::join";
  std::string at = "NodeOptions::at";
  std::string learner = "NodeOptions::learner";
  std::string trace = "NodeOptions::trace";
  std::string tls = "NodeOptions::tls";
  std::string enable_tls = "NodeOptions::tls";                   ///< Completes "start with …".
  std::string disable_tls = "NodeOptions::allow_tls_downgrade";  ///< Completes "start with …".
  std::string trust_network = "NodeOptions::require_tls = false";  ///< Completes "start with …". Empty if there is no such option.
  std::string read_quorum = "RegisterSettings::read_quorum";
  std::string write_quorum = "RegisterSettings::write_quorum";
  std::string found_without = "NodeOptions::found_without";

  /// Returns the flags of `paxoscope serve`.
  static OptionNames flags() {
    return {"--protocol", "--id", "--peers", "--join", "--at", "--learner", "--trace", "--tls", "--tls DIR", "--tls off",
            "", "--read-quorum", "--write-quorum", "--found-without"};
  }
};

/// The data folder keeps protocol, id and servers of its first start: later ones may leave them out.
struct NodeOptions {
  std::string protocol;                ///< empty: the folder's, or "raft-both"
  ServerId id = 0;
  std::vector<ServerAddress> servers;  ///< the first members, this one included
  ServerAddress join;                  ///< port ≠ 0: of a server whose cluster a new one joins, in place of `id` and `servers`…
  ServerAddress at;                    ///< …and where others will reach it. Another address at a restart moves the server.
  std::string data;                    ///< a folder, made if it is not there
  std::string tls;                     ///< a folder with ca.pem, cert.pem and key.pem; empty: plain text, on loopback only
  std::string trace;                   ///< a file for what this server does (trace.h); empty: none
  uint32_t election_ms = 300;          ///< ≥ 50
  uint32_t patience_ms = 2'000;        ///< every proposal and every read ends within this time
  ReadPath reads = ReadPath::read_index;
  std::function<void(const std::string&)> tell = [](const std::string&) {};  ///< a line for a person
  /// Receives warnings: about options and the WAL at startup, and later about expiring certificates and dropped trace lines.
  std::function<void(const std::string&)> warn = [](const std::string&) {};
  /// Without `tls`, use only loopback addresses, and refuse to start if the last start used TLS. Set it to false only on a trusted
  /// network: whoever reaches a peer port can then read and change all data.
  bool require_tls = true;
  /// With `require_tls`, allow a data directory that was last used with TLS to start without it.
  bool allow_tls_downgrade = false;
  /// With `join`: become a learner, which receives the log but does not vote until it is promoted. Raft only.
  bool learner = false;
  /// Tell watchers the rule behind each step, which costs time even while nobody watches. `trace` implies it.
  bool explain = false;
  /// The program reports every client operation to NodeCore::reporter(), and a new server starts with an empty state.
  bool reports_clients = false;
  OptionNames names = {};
  /// A register's quorum sizes, which RegisterNode takes from RegisterSettings. 0: the data directory's, or else a majority.
  uint32_t read_quorum = 0;
  uint32_t write_quorum = 0;
  /// A new cluster serves only once all of `servers` have met. To found it without a minority of them, list their IDs here at each of
  /// the others. They can start later. Ignored once this server's cluster has been founded.
  std::vector<ServerId> found_without = {};
};

struct NodeStatus {
  ServerId id = 0;
  ServerAddress own;        ///< where the other servers reach it
  ServerId leader = 0;      ///< as far as known here; 0: none
  Epoch epoch;              ///< the leader's; none: no leader
  uint32_t incarnation = 0;  ///< +1 per start
  LogIndex applied = 0;
  LogIndex length = 0;      ///< of the log
  LogIndex begins = 0;      ///< entries up to here are gone, and a state on the disk stands for them
  uint64_t waiting = 0;     ///< proposals and reads without an end
  uint32_t ids_left = 0;    ///< so many servers can still join: no id is given twice
  std::string protocol;     ///< "raft-both"
  struct Member {
    ServerAddress address;
    bool connected = false;  ///< this server can send to it
    std::string problem = {};  ///< Why one of the two servers refuses the other; empty if neither does.
  };
  std::vector<Member> members;  ///< ascending by id, this one included
  std::vector<Member> learners = {};  ///< The non-voting members, ascending by id. They are not in `members`.
  bool restored = false;              ///< The cluster began with another cluster's snapshot (bring_state).
};

/// Why a server cannot start or go on.
struct NodeFailure {
  std::string text;
  bool disk = false;  ///< it failed, or what it holds is damaged; otherwise the input is wrong
};

/// The same for all entry types, which are bytes here.
class NodeCore {
 public:
  using Done = std::function<void(Ending)>;
  /// Takes over a connection: its file descriptor, and the bytes that have been read from it.
  using HttpHandler = std::function<void(int socket, std::string_view received)>;
  using Machine = StateMachine<std::string_view>;
  using Protocols = std::span<const Protocol<Payload>* const>;

  /// The maximum size of an encoded entry. A larger one would delay heartbeats until followers start an election.
  static constexpr size_t kMaxEntryBytes = size_t{8} << 20;

  static Result<std::unique_ptr<NodeCore>, NodeFailure> open(Protocols protocols, const NodeOptions& options, Machine& machine,
                                                             std::unique_ptr<Storage> storage);
  virtual ~NodeCore() = default;

  virtual boost::asio::io_context& context() = 0;
  virtual Result<void, NodeFailure> run() = 0;
  virtual void stop() = 0;
  virtual void post(std::function<void()> job) = 0;
  virtual void propose(std::string_view entry, Done done) = 0;
  virtual void read(Done done) = 0;
  virtual void change_members(const std::vector<ServerId>& members, Done done) = 0;
  virtual void hand_over(ServerId to, Done done) = 0;
  virtual void save_state(Done done) = 0;
  virtual void bring_state(std::shared_ptr<Parts> parts, Done done) = 0;
  virtual NodeStatus status() const = 0;
  /// Like propose(), but proposals with the same `stream` take effect in the order of the calls even if the protocol has no log.
  /// There, each one starts when the previous one has finished, and its timeout starts then.
  virtual void propose_in_order(uint64_t /*stream*/, std::string_view entry, Done done) { propose(entry, std::move(done)); }

  /// Done: the text is the new session's id, in decimal.
  virtual void open_session(Done done) { done({Ending::Kind::refused, kUnsupported}); }
  /// Like propose(), but a repeat of `id` gets the first reply and is not applied again.
  virtual void propose_once(CommandId /*id*/, std::string_view /*entry*/, Done done) { done({Ending::Kind::refused, kUnsupported}); }
  virtual void promote_learner(ServerId, Done done) { done({Ending::Kind::refused, kUnsupported}); }
  virtual void remove_learner(ServerId, Done done) { done({Ending::Kind::refused, kUnsupported}); }
  /// Like change_members() and promote_learner(), but without the check for a reachable majority.
  virtual void force_change_members(const std::vector<ServerId>& members, Done done) { change_members(members, std::move(done)); }
  virtual void force_promote_learner(ServerId id, Done done) { promote_learner(id, std::move(done)); }
  /// From any thread: runs `start` on the thread of run(). The future resolves when `start` calls its argument, when run() returns,
  /// or when the node is destroyed.
  std::future<Ending> submit(std::function<void(Done)> start) {
    const auto promise = std::make_shared<std::promise<Ending>>();
    std::future<Ending> future = promise->get_future();
    submit_then(std::move(start), [promise](Ending ending) { promise->set_value(std::move(ending)); });
    return future;
  }
  virtual NodeMetrics metrics() const { return {}; }
  /// Passes each connection to the peer port that begins with an HTTP request to `handler`, unless the node uses TLS.
  virtual void serve_http_on_peer_port(const HttpHandler& /*handler*/) {}
  /// Returns what writes this server's trace and feeds its watchers; null if there is no such thing.
  virtual native::Reporter* reporter() { return nullptr; }
  /// If this server leads, passes the leadership to a voter that answers. Ends within about a second. Done: this server does not lead.
  virtual void resign(Done done) { done({Ending::Kind::refused, kUnsupported}); }
  /// Drops a server that is joining or being added again. If it becomes a member first, it is removed.
  virtual void cancel_join(ServerId, Done done) { done({Ending::Kind::refused, kUnsupported}); }
  virtual void save_local_state(Done done) { done({Ending::Kind::refused, kUnsupported}); }
  /// Returns the outcome for every client while the cluster waits for its founders or a backup. Whoever reads the state without read() must ask.
  virtual std::optional<Ending> restore_refusal() const { return std::nullopt; }
  /// Returns the backup that the cluster was restored from.
  virtual BackupId restored_from() const { return {}; }
  /// Sets the function that labels encoded entries in the trace and in the live view.
  virtual void label_entries(const std::function<std::string(std::string_view)>& /*label*/) {}
  /// Like submit(), but calls `done` where that resolves its future.
  virtual void submit_then(std::function<void(Done)> start, Done done) {
    const auto open = std::make_shared<OpenRequest>();
    open->done = std::move(done);
    post([open, start = std::move(start)] { start([open](Ending ending) { open->resolve(std::move(ending)); }); });
  }

 private:
  /// A callback that is called even if its request is dropped.
  struct OpenRequest {
    ~OpenRequest() { resolve({Ending::Kind::unknown, "the server has stopped"}); }
    void resolve(Ending ending) {
      if (const Done once = std::exchange(done, nullptr)) once(std::move(ending));
    }
    Done done;
  };

  static constexpr const char* kUnsupported = "this node does not support the request";
};

/// A server whose log has entries of type T.
template <class T>
class Node {
 public:
  using Done = NodeCore::Done;

  /// `protocols`: to choose from. `machine` outlives the node and is empty: what the disk holds is applied to it first.
  /// `storage` null: files, in the folder that the options name.
  static Result<std::unique_ptr<Node>, NodeFailure> open(NodeCore::Protocols protocols, const NodeOptions& options,
                                                         StateMachine<T>& machine, std::unique_ptr<Storage> storage = nullptr) {
    if (const Result<void> empty = detail::EmptyStateCheck::check(machine); !empty)
      return tl::unexpected<NodeFailure>({empty.error().text});
    std::unique_ptr<Node> node(new Node(machine));
    auto core = NodeCore::open(protocols, options, node->machine_, std::move(storage));
    if (!core) return tl::unexpected<NodeFailure>(core.error());
    node->core_ = std::move(*core);
    node->requested_ = node->core_.get();
    return node;
  }

  /// What it is for all types of entries.
  NodeCore& core() { return *core_; }
  /// Connections of clients live on the same loop and thread.
  boost::asio::io_context& context() { return core_->context(); }
  /// Serves until stop(); fails when the disk does.
  Result<void, NodeFailure> run() { return core_->run(); }
  /// From any thread. Who still waits gets an end first.
  void stop() { core_->stop(); }
  /// From any thread: `job` runs on that of run(), where the node may be asked and the state looked at.
  void post(std::function<void()> job) { core_->post(std::move(job)); }

  /// `done` is called once, within NodeOptions::patience_ms, and never before this returns. What ended without effect is
  /// proposed again until that time is up. The proposals of one node that take effect do so in the order of the calls. An entry
  /// whose encoding exceeds NodeCore::kMaxEntryBytes is refused.
  void propose(const T& entry, Done done) { core_->propose(encode(entry), std::move(done)); }
  /// Linearizable: when `done` is told so, the state holds all that was acknowledged before this call. As for propose().
  void read(Done done) { core_->read(std::move(done)); }
  /// From now on these replicate together: those of status(), and servers that have joined or have left. Done: so it is.
  /// Ends as `never` unless a majority of the new members responds, because the cluster could not undo the change without one.
  void change_members(const std::vector<ServerId>& members, Done done) { core_->change_members(members, std::move(done)); }
  /// Like change_members(), but without that check. The cluster may stop until enough of the new members are running.
  void force_change_members(const std::vector<ServerId>& members, Done done) { core_->force_change_members(members, std::move(done)); }
  /// Done: `to` leads.
  void hand_over(ServerId to, Done done) { core_->hand_over(to, std::move(done)); }
  /// Takes a backup, which has every write that any server acknowledged before this call. Like read(), it needs a quorum.
  /// Done: the text is the file's path. It stays there until a newer one takes its place.
  void save_state(Done done) { core_->save_state(std::move(done)); }
  /// Like save_state(), but saves only what this server has applied. It rescues the data of a cluster that has lost its majority.
  void save_local_state(Done done) { core_->save_local_state(std::move(done)); }
  /// All servers begin with a state that others have saved (open_saved_state in state_files.h). Ends as `refused` if they reject it.
  /// Call it before run(), at one server or at all: from then on, requests end as `never` until a backup has been restored.
  void bring_state(std::shared_ptr<Parts> parts, Done done) { core_->bring_state(std::move(parts), std::move(done)); }
  NodeStatus status() const { return core_->status(); }
  /// Sets the function that labels entries in NodeOptions::trace and in the live view. Call it before run(), with the same
  /// function on all servers.
  void label_entries(std::function<std::string(const T&)> label) {
    core_->label_entries([label = std::move(label)](std::string_view bytes) {
      T entry{};
      return label && Machine::decode(bytes, entry) ? label(entry) : "entry";
    });
  }
  /// Makes a learner a voter once it has caught up with the log. Done: it votes. Checked like change_members().
  void promote_learner(ServerId id, Done done) { core_->promote_learner(id, std::move(done)); }
  /// Like promote_learner(), but without checking that the learner or a majority is reachable.
  void force_promote_learner(ServerId id, Done done) { core_->force_promote_learner(id, std::move(done)); }
  /// Done: the learner has left the cluster.
  void remove_learner(ServerId id, Done done) { core_->remove_learner(id, std::move(done)); }
  /// Done: a server that was joining, or was being added again, is not to be a member any more.
  void cancel_join(ServerId id, Done done) { core_->cancel_join(id, std::move(done)); }

  // --- From any thread. Never wait for one of these futures on the thread of run(), which has to resolve it.

  /// Replicates a command. Done: it was applied, and the text is the state machine's reply.
  std::future<Ending> propose_command(T command) { return core_->submit(proposal(*core_, command)); }
  /// Replicates a command that takes effect at most once: a retry with the same `id`, at any server, gets the first reply. Refused:
  /// the session has expired or has applied a later command, so this attempt had no effect. Ending::cause says which.
  std::future<Ending> propose_command(CommandId id, const T& command) { return core_->submit(proposal(*core_, id, command)); }
  /// Starts a session. Done: the text is its id, in decimal. Beyond 10,000 sessions or 16 MiB of remembered replies, the least recently
  /// used session expires.
  std::future<Ending> open_session() {
    return core_->submit([this](Done done) { core_->open_session(std::move(done)); });
  }
  /// Takes a backup, as save_state() does. Done: it is durable, and the text is its path.
  std::future<Ending> perform_snapshot() {
    return core_->submit([this](Done done) { save_state(std::move(done)); });
  }
  /// A linearizable read. `query` runs on the thread of run() once the state is up to date. Done: the text is its result.
  std::future<Ending> query(std::function<std::string()> query) { return core_->submit(reading(*core_, std::move(query))); }

  /// The requests above, for coroutines: `co_await node.async().propose_command(entry)` gives the Ending. Any thread may call them,
  /// and each one starts at once. It completes on the thread of run(), before run() returns; in the destructor of a node that never
  /// ran; or at once, as `refused`, if the node has stopped.
  class AsyncRequests {
   public:
    using Request = Awaitable<Ending>;

    Request propose_command(const T& command) const { return submit(proposal(*core_, command)); }
    Request propose_command(CommandId id, const T& command) const { return submit(proposal(*core_, id, command)); }
    FutureFor<Request, T> propose_command(T&& command) const { return propose_command(command); }
    FutureFor<Request, T> propose_command(CommandId id, T&& command) const { return propose_command(id, command); }
    Request open_session() const { return call(&NodeCore::open_session); }
    template <class Query>
    FutureFor<Request, Query> query(Query&& query) const { return submit(reading(*core_, std::forward<Query>(query))); }
    /// Only for a coroutine that is already on the thread of run(): any other one may continue on its own thread, and needs query().
    Request read() const { return call(&NodeCore::read); }
    Request perform_snapshot() const { return call(&NodeCore::save_state); }
    Request bring_state(std::shared_ptr<Parts> parts) const { return call(&NodeCore::bring_state, std::move(parts)); }
    Request change_members(const std::vector<ServerId>& members) const { return call(&NodeCore::change_members, members); }
    Request force_change_members(const std::vector<ServerId>& members) const { return call(&NodeCore::force_change_members, members); }
    Request promote_learner(ServerId id) const { return call(&NodeCore::promote_learner, id); }
    Request force_promote_learner(ServerId id) const { return call(&NodeCore::force_promote_learner, id); }
    Request remove_learner(ServerId id) const { return call(&NodeCore::remove_learner, id); }
    Request cancel_join(ServerId id) const { return call(&NodeCore::cancel_join, id); }
    Request hand_over(ServerId to) const { return call(&NodeCore::hand_over, to); }
    Request resign() const { return call(&NodeCore::resign); }

   private:
    friend Node;
    explicit AsyncRequests(NodeCore* core) : core_(core) {}

    template <class Method, class... Arguments>
    Request call(Method method, Arguments... arguments) const {
      return submit([core = core_, method, arguments...](Done done) { (core->*method)(arguments..., std::move(done)); });
    }
    Request submit(std::function<void(Done)> start) const { return Node::submit(*core_, std::move(start)); }

    NodeCore* core_;
  };
  AsyncRequests async() { return AsyncRequests(requested_); }

 private:
  /// Starts a request on the thread of run().
  using Start = std::function<void(Done)>;

  static Start proposal(NodeCore& core, const T& command) {
    return [&core, entry = encode(command)](Done done) { core.propose(entry, std::move(done)); };
  }
  static Start proposal(NodeCore& core, CommandId id, const T& command) {
    return [&core, id, entry = encode(command)](Done done) { core.propose_once(id, entry, std::move(done)); };
  }
  static Start reading(NodeCore& core, std::function<std::string()> query) {
    return [&core, query = std::move(query)](Done done) {
      core.read([query, done = std::move(done)](Ending ending) {
        if (ending.kind == Ending::Kind::done) ending.text = query();
        done(std::move(ending));
      });
    };
  }
  static std::string encode(const T& entry) {
    ByteWriter bytes;
    bytes.value(entry);
    return bytes.take();
  }
  static Awaitable<Ending> submit(NodeCore& core, Start start) {
    Awaitable<Ending> request;
    core.submit_then(std::move(start), [request](Ending ending) { request.complete(std::move(ending)); });
    return request;
  }

  /// Reads the entries out of their bytes.
  class Machine final : public NodeCore::Machine {
   public:
    explicit Machine(StateMachine<T>& machine) : machine_(machine) {}
    std::string apply(LogIndex position, const std::string_view& bytes) override { return try_apply(position, bytes).value_or(""); }
    bool is_well_formed(const std::string_view& bytes) const override {
      T entry{};
      return decode(bytes, entry) && machine_.is_well_formed(entry);
    }
    Result<std::string> try_apply(LogIndex position, const std::string_view& bytes) override {
      T entry{};
      if (!decode(bytes, entry)) return fail("it cannot be decoded as this program's entry type");
      return machine_.try_apply(position, entry);
    }
    std::unique_ptr<Parts> snapshot() override { return machine_.snapshot(); }
    Result<void> restore(Parts& parts) override { return machine_.restore(parts); }

    static bool decode(std::string_view bytes, T& entry) {
      Reader in(bytes);
      in.value(entry);
      return in.done();
    }

   private:
    StateMachine<T>& machine_;
  };

  explicit Node(StateMachine<T>& machine) : machine_(machine) {}

  Machine machine_;
  /// Unlike `core_`, it stays valid while the core is destroyed, when a resumed coroutine may call async().
  NodeCore* requested_ = nullptr;
  std::unique_ptr<NodeCore> core_;
};

}  // namespace paxoscope
