// The world as a value: servers, disks, links, messages in flight, clients, random numbers, one virtual clock. Copy it
// to remember a moment, compare hashes to compare moments. Same configuration, seed and actions: the same run, bit for
// bit, with every compiler.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/address.h"
#include "base/copied.h"
#include "base/released_members.h"
#include "base/rng.h"
#include "base/shared.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/replica.h"
#include "view/client_history.h"
#include "view/futures.h"
#include "view/observation.h"
#include "world/action.h"
#include "world/disk.h"
#include "world/future_lives.h"
#include "world/recorder.h"
#include "world/world_config.h"

namespace paxoscope {

struct FaultBounds;    // replica/byzantine_support.h
class SigningClients;  // world/signing_clients.h
class Traitors;        // world/traitors.h

/// Servers of one protocol, and all that is around them.
class World {
 public:
  static constexpr size_t kMaxFlights = 20'000;  ///< beyond, the network drops what is sent
  static constexpr TimeUs kTickUs = 1'000;       ///< a protocol's tick
  static constexpr TimeUs kRetryUs = 1'000;      ///< from a cancellation to the next try
  static constexpr uint32_t kMostTries = 60'000;

  struct Flight {
    FlightInfo info;
    Envelope message;
  };
  struct Link {
    bool up = true;
    LatencyConfig latency;
    uint32_t loss_permille = 0;
    uint32_t duplication_permille = 0;
    TimeUs last_deliver_us = 0;
    TimeUs flap_us = 0;        ///< Unless 0, the link alternates between outages and working phases of this length.
    TimeUs flap_start_us = 0;  ///< When its first outage began.

    /// Returns whether flapping loses a message that is sent at `time_us`.
    bool is_in_outage(TimeUs time_us) const { return flap_us != 0 && (time_us - flap_start_us) / flap_us % 2 == 0; }

    PAXO_RELEASED_MEMBERS(up, latency, loss_permille, duplication_permille, last_deliver_us);
  };
  struct Host {
    Host(ServerId server_id, Copied<Durable<Command>> empty) : id(server_id), disk(std::move(empty)) {}

    ServerId id = 0;               ///< Its address, which differs from its identity if it is a twin.
    ServerStatus status = ServerStatus::up;
    bool state_lost = false;
    Copied<Replica<Command>> server;  ///< empty while down
    Facts facts = {};              ///< of the server, while there is one
    SimDisk disk;                  ///< its content counts where writes take time, or while down
    uint64_t scheduled_write = 0;
    TimeUs tick_base_us = 0;       ///< time up to which ticks are accounted
    TimeUs timer_due_us = 0;
    uint32_t timer_generation = 0;
    TimeUs clock_offset_us = 0;
    int32_t rate_ppm = 0;
    Shared<KeyValues> store;       ///< the state machine, on a disk of its own: what it has applied was decided
    LogIndex applied = 0;          ///< entries up to here are in it
    bool store_whole = true;       ///< false: entries were dropped without a snapshot before it could apply them
    std::vector<OpenFuture> futures;  ///< that it waits for, ascending by number
    uint32_t starts = 0;
    uint32_t forgotten_starts = 0;    ///< `starts` when its disk was last wiped

    /// What the server holds, or left behind.
    const Durable<Command>& storage() const { return server ? server->durable() : disk.content(); }
    auto future(uint64_t number) const {
      const auto at = std::lower_bound(futures.begin(), futures.end(), number,
                                       [](const OpenFuture& future, uint64_t n) { return future.number < n; });
      return at != futures.end() && at->number == number ? at : futures.end();
    }
  };
  /// An operation that a client waits for.
  struct Waiting {
    Command command;               ///< its newest try
    ServerId at = 0;
    TimeUs due_us = 0;             ///< when this try is given up, or the next one begins
    bool asked = false;            ///< its server knows of it
    bool again = false;            ///< the next try begins then: this one was cancelled
    bool certain = true;           ///< no try before this one may take effect
  };
  struct Client {
    ClientConfig config;
    ServerId at = 0;               ///< the server it talks to
    uint32_t number = 0;           ///< of its newest operation
    uint32_t completed = 0;
    uint32_t given_up = 0;         ///< ended without a result: failed, or unknown
    std::vector<Waiting> open;     ///< ascending by number
    TimeUs next_us = 0;            ///< its next operation, < 0: none
    uint32_t generation = 0;
    bool gone = false;             ///< it asks nothing any more
    bool on_demand = false;        ///< It is a signing client that sends only what `propose` actions give it.
    std::array<ShortText, ClientConfig::kMaxKeys> seen;  ///< by key: the value that it knew last
    bool waiting() const { return !open.empty(); }
  };
  /// What a server found out about proposals of its own during the last event.
  struct Told {
    ServerId server = 0;
    News<Command> news;
  };
  /// A read that was answered beside the log during the last event, from the state after entry `index`. Without a log: any
  /// operation that came to an end at its coordinator, whether or not somebody still waited for it.
  struct ReadAt {
    Command command;
    LogIndex index = 0;
    uint64_t asked_event = 0;  ///< 0: too long ago to tell
    WriteStamp stamp = {};
  };
  /// A signed message as a participant's code produced it, or as a lie changed it.
  struct SignedMessage {
    ServerId from = 0;  ///< The address of a server, twin or client.
    Envelope message = {};
    LieKind lie = LieKind::none;
  };
  /// A result that a signing client has accepted.
  struct AcceptedResult {
    Command command = {};
    ShortText result = {};
    ServerSet computed_by = 0;  ///< The servers whose state machines have given this result for this request.
  };

  /// `explain`: servers keep notes, and tell where their proposals stand. It changes no run.
  World(const Protocol<Command>& protocol, const WorldConfig& config, const SwitchSet& switches, uint64_t seed,
        bool explain = false);
  // These are defined where Traitors and SigningClients are complete.
  World(const World&);
  World(World&&) noexcept;
  World& operator=(const World&);
  World& operator=(World&&) noexcept;
  ~World();

  /// Plays the next event, if there is one. Times never go back. `recorder` null: nobody watches.
  bool step(Recorder* recorder = nullptr);
  /// A person's (or a script's) action, as an event of its own at the present time. Errors change nothing.
  Result<void> perform(const Action& action, EventKind kind = EventKind::action, Recorder* recorder = nullptr);
  /// Servers report the pseudo-code lines that they execute to `recorder` until this is called with null. Copies made in
  /// between report to it too. Tracing changes no run.
  void trace_lines(LineRecorder* recorder);
  /// Lets virtual time pass up to `time_us`, before the next event.
  void advance_to(TimeUs time_us) {
    PAXO_ASSERT(time_us >= now_us_);
    now_us_ = time_us;
  }

  uint64_t event() const { return event_; }
  TimeUs now_us() const { return now_us_; }
  /// When the next event happens; < 0: never.
  TimeUs next_event_us();
  /// Adds a client without an event, and beyond kMaxClients. Unlike an action, that cannot be replayed, so it is for copies.
  void add_client(const ClientConfig& config);
  /// Draws all later latencies and losses from another seed. It is for copies too.
  void reseed(uint64_t seed) { rng_ = Rng(seed); }
  /// The server or twin that the last event touched (0: none, as for an event at a signing client).
  ServerId touched() const { return is_client(touched_) ? 0 : touched_; }
  /// Returns the address of the server, twin or signing client at which the last event happened, or 0.
  ServerId actor() const { return touched_; }
  const Protocol<Command>& protocol() const { return *protocol_; }
  const ProtocolTraits& traits() const { return protocol_->info().traits; }
  const ProtocolKind& kind() const { return *kind_; }
  const WorldConfig& config() const { return config_; }
  const SwitchSet& switches() const { return switches_; }
  /// The configured servers, and then the twins in the order of their creation. A host never changes its position.
  const std::vector<Host>& hosts() const { return hosts_; }
  /// Null: there is no such server or twin. A client has no host.
  const Host* host(ServerId id) const { return position_of(id) < 0 ? nullptr : &hosts_[static_cast<size_t>(position_of(id))]; }
  /// What a crash of this server now would leave.
  const Durable<Command>& disk_of(const Host& host) const {
    return config_.disk.max_us == 0 ? host.storage() : host.disk.content();
  }
  /// Returns how long a write that starts now takes at this server.
  LatencyConfig disk_latency(const Host& host) const;
  const std::vector<Client>& clients() const { return clients_; }
  /// Returns whether this address belongs to a server, a twin or a signing client.
  bool has_participant(ServerId address) const {
    return is_client(address) ? bool(signing_clients_) && client_number(address) <= clients_.size() : position_of(address) >= 0;
  }
  /// Both ends must be participants, and at most one of them a client.
  const Link& link(ServerId from, ServerId to) const { return links_[link_position(from, to)]; }
  /// Messages in flight, ascending by id. Those that a Byzantine server holds back are in traitors().
  std::vector<const Flight*> flights() const;
  /// Returns null unless a message with this ID is in flight.
  const Flight* flight(uint64_t message_id) const {
    const int slot = slot_of(message_id);
    return slot < 0 ? nullptr : &*slots_[static_cast<size_t>(slot)];
  }
  size_t flight_count() const { return flight_count_; }
  /// What clients and persons asked and saw.
  const History& history() const { return history_; }
  const FutureTable& futures() const { return futures_; }
  /// Empty unless the world explains its steps and the protocol has a shadow log.
  const FutureLives& lives() const { return lives_; }
  /// What became of proposals and reads during the last event.
  const std::vector<Told>& told() const { return told_; }
  const std::vector<ReadAt>& reads() const { return reads_; }

  /// Returns the servers that are marked as Byzantine.
  ServerSet marked() const { return marked_; }
  /// Returns false for a Byzantine server and for its twin.
  bool is_correct(ServerId address) const { return !contains(marked_, address); }
  /// Returns the Byzantine servers whose messages wait in the tray.
  ServerSet played() const;
  /// Returns how many messages in the tray wait for the user's choice.
  size_t waiting_in_tray() const;
  /// Returns the tray and the standing lies, or null while no server is marked.
  const Traitors* traitors() const;
  /// Returns f and the quorum size. A protocol without signatures tolerates no Byzantine server.
  FaultBounds fault_bounds() const;
  /// Returns the clients' state machines and recent requests, or null unless traits().signs_messages.
  const SigningClients* signing_clients() const;
  /// Returns whether a signing client has signed exactly this command.
  bool was_signed(const Command& command) const;
  /// Returns the messages that the last event produced, whether they were sent, lost or held, and every altered version.
  /// Empty unless traits().signs_messages.
  std::span<const SignedMessage> signed_messages() const;
  /// Returns the result that a signing client accepted in the last event, or null.
  const AcceptedResult* accepted_result() const;

  /// Everything but journal, history, checks and notes, field by field.
  uint64_t state_hash() const;
  /// Of one server: equal where it answers the same in the same way if time and chance play no part. Clocks, random numbers, and
  /// the numbers of events and messages are left out.
  uint64_t server_situation(size_t position) const;
  /// Returns the same kind of hash for the signing client at this position in clients().
  uint64_t client_situation(size_t position) const;

 private:
  friend class SigningClients;
  friend class TraitorControl;  // world/traitor_control.h

  /// A decided operation whose result its server cannot compute yet, because only a relay has the entries before it.
  struct AwaitedResult {
    ServerId server = 0;
    LogIndex index = 0;
    Command command;
    bool answered = false;
  };

  enum class KeyKind : uint8_t { flight, timer, client, disk };
  struct Key {
    TimeUs time_us;
    uint64_t order;
    KeyKind kind;
    uint32_t where;       ///< flight slot, host or client position
    uint64_t generation;  ///< flight id, timer or client generation, disk write
    /// By time, then by order; without a branch, which a heap would mispredict.
    bool operator>(const Key& other) const { return time_us + (order > other.order ? 1 : 0) > other.time_us; }
  };

  /// `links_` holds a square of the hosts' links, and then each signing client's links to and from every host.
  size_t link_position(ServerId from, ServerId to) const {
    const int source = position_of(from), target = position_of(to);
    if ((source | target) < 0) return client_link_position(from, to);
    return static_cast<size_t>(source) * hosts_.size() + static_cast<size_t>(target);
  }
  size_t client_link_position(ServerId from, ServerId to) const;
  int position_of(ServerId id) const { return id - 1 < kLastTwinAddress ? positions_[id - 1] : -1; }
  void push(TimeUs time_us, KeyKind kind, uint32_t where, uint64_t generation);
  bool stale(const Key& key) const;
  void drop_stale();
  /// Advances the time by `duration_us` and postpones everything that is scheduled by as much.
  void hold(TimeUs duration_us);

  void deliver(uint32_t slot, Recorder* recorder);
  /// Takes a message out of the network and gives it to its receiver, within an event that has begun.
  void arrive(uint32_t slot, Recorder* recorder);
  void fire_timer(uint32_t position, Recorder* recorder);
  void client_acts(uint32_t position, Recorder* recorder);
  void disk_done(uint32_t position, Recorder* recorder);
  /// An event begins at `server`. `fill` adds what else an EventInfo says, and is only called where somebody watches.
  template <class Fill>
  void begin(EventKind kind, ServerId server, Recorder* recorder, Fill&& fill) {
    touched_ = server;
    told_.clear();
    reads_.clear();
    if (recorder == nullptr || !recorder->wants_events()) return;
    EventInfo info{event_, now_us_, kind, server, 0, 0, {}, {}};
    fill(info);
    recorder->event_begins(info);
  }
  void begin(EventKind kind, ServerId server, Recorder* recorder) {
    begin(kind, server, recorder, [](EventInfo&) {});
  }
  /// After anything happened at a server: its messages leave, writes start, timers are set, clients are answered.
  void pump(uint32_t position, Recorder* recorder);
  /// Sends a message from the participant at address `from` to every instance of its receiver.
  void route(ServerId from, const Envelope& message, Recorder* recorder);
  /// Returns the record of a message that is created now, with the next ID.
  FlightInfo next_flight(ServerId from, ServerId to) { return {next_message_++, from, to, now_us_, now_us_, event_}; }
  /// Puts a message on its link, which may lose or duplicate it. `was_held`: it comes from the tray.
  void send(FlightInfo info, Envelope&& message, Recorder* recorder, bool was_held = false);
  void launch(const FlightInfo& info, Envelope&& message);
  void remove_flight(uint32_t slot, bool by_person, Recorder* recorder);
  void free_slot(uint32_t slot);
  int slot_of(uint64_t message_id) const;
  /// Of the message that a person speaks of, by its number or as the newest of its name on a link; < 0: there is none.
  int slot_of(const Action& action) const;
  /// What messages of this name take longer than others.
  TimeUs extra_us(const Envelope& message) const;
  void start_writes(Host& host, uint32_t position, uint64_t newest);
  void resume_writes(Host& host, uint32_t position);
  /// Makes instant disks asynchronous, with a negligible latency, so that one of them can become slow.
  void defer_writes();
  void schedule_timer(Host& host, uint32_t position);
  /// What happens now may start a timer, which counts from now on.
  bool counts_ticks() const { return traits().timers_restart || config_.batch_entries > 1; }
  /// A server's clock went on while it stood still.
  void catch_up_ticks(Host& host);
  void account_ticks(Host& host);
  TimeUs ticks_to_us(const Host& host, uint64_t ticks) const;

  // --- state machines, clients and futures
  void apply_decided(Host& host);
  /// Applies the entry after `host.applied`. Null stands for a trimmed one.
  void apply_next(Host& host, const Command* command, LogIndex decided);
  /// Applies what the server has fetched for `awaited_`, and asks for the rest. Returns true if it has a request to send.
  bool fetch_results(Host& host);
  /// Ends the wait for this server's results up to `index`.
  void forget_awaited(const Host& host, LogIndex index);
  void adopt_snapshot(Host& host, LogIndex index, const KeyValues& state);
  /// A server has applied this command: whoever asked it for it gets the result. False: nobody waits for it.
  bool answer(Host& host, const Command& command, const ShortText& result);
  /// What its own state answers, without an entry in the log.
  void answer_beside_log(Host& host, const News<Command>& news);
  void settle_future(Host& host, const News<Command>& news);
  void future_resolved(const Host& host, const OpenFuture& future, LogIndex index);
  void future_cancelled(const Host& host, const OpenFuture& future);
  void lose_futures(Host& host);
  /// Where a proposal waits, for views.
  void note_placed(const Host& host, const News<Command>& news);
  bool propose_at(Host& host, const Command& command);
  /// `operation`: somebody waits for what it gives.
  void add_future(Host& host, uint64_t number, const Command& command, bool operation);
  void schedule_client(uint32_t position);
  /// What it still waits for may take effect at any later time, or never.
  void remove_client(uint32_t position);
  ShortText next_text(Client& client, uint32_t position);
  /// A proposal of a person's, under the next number.
  Command persons(std::string_view text);
  void end_operation(uint32_t position, size_t which, HistoryEventKind end, ServerId server, const ShortText& text);
  bool may_try(const Client& client, const Waiting& waiting) const {
    return waiting.command.attempt + 1u < (client.config.tries == 0 ? kMostTries : client.config.tries);
  }
  void move_on(Client& client, ServerId from);
  void retry_later(uint32_t position, size_t which);
  void ask(uint32_t position, size_t which, Recorder* recorder);
  void ask_next(uint32_t position, Recorder* recorder);
  void record(HistoryEventKind kind, ServerId server, const Command& command, const ShortText& text = {}) {
    history_.add({kind, server, command, text, now_us_, event_});
  }
  void boot(Host& host, uint32_t position, bool first);
  void add_spare(ServerId id, Recorder* recorder);
  void add_twin(ServerId server, bool empty, Recorder* recorder);
  /// Appends a host and its links, and returns its position.
  uint32_t add_host(Host host);
  Start start_of(uint32_t position);

  Result<void> act_on_server(const Action& action, Recorder* recorder);
  Result<void> act_on_message(const Action& action, Recorder* recorder);
  void set_link(ServerId from, ServerId to, bool up, Recorder* recorder);
  void act_on_links(const Action& action, Recorder* recorder);
  Result<void> check_action(const Action& action) const;
  int reconfigurer() const;
  /// The value is the future's number where there is one.
  Result<uint64_t> ask_server(const Action& action);

  const Protocol<Command>* protocol_;
  const ProtocolKind* kind_;
  WorldConfig config_;
  SwitchSet switches_;
  bool explain_;
  LineRecorder* line_recorder_ = nullptr;
  Rng rng_;
  TimeUs now_us_ = 0;
  uint64_t event_ = 0;
  uint64_t next_order_ = 1;
  uint64_t next_message_ = 1;
  uint32_t next_proposal_ = 1;
  ServerId touched_ = 0;
  ServerSet marked_ = 0;
  std::vector<Host> hosts_;
  std::vector<Client> clients_;
  std::vector<Link> links_;
  int8_t positions_[kLastTwinAddress];
  std::vector<std::optional<Flight>> slots_;
  std::vector<uint32_t> free_slots_;
  size_t flight_count_ = 0;
  struct SlowKind {
    ShortText name;
    TimeUs by_us;
  };
  std::vector<SlowKind> slow_kinds_;  ///< each name once
  std::vector<Key> queue_;            ///< a heap; keys of what was cancelled are skipped when they surface
  Output<Command> output_;            ///< used again
  std::vector<Told> told_;
  std::vector<ReadAt> reads_;
  std::vector<AwaitedResult> awaited_;
  History history_;
  FutureTable futures_;
  FutureLives lives_;
  Copied<Traitors> traitors_;               ///< Empty while no server is marked.
  Copied<SigningClients> signing_clients_;  ///< Empty unless the protocol signs messages.
};

}  // namespace paxoscope

PAXO_RELEASED_MEMBER_COUNT(paxoscope::World::Link, 5);
