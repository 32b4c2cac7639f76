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
#include "base/rng.h"
#include "base/shared.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/replica.h"
#include "view/client_history.h"
#include "view/futures.h"
#include "view/observation.h"
#include "world/action.h"
#include "world/clients.h"
#include "world/disk.h"
#include "world/event_queue.h"
#include "world/future_lives.h"
#include "world/hosts.h"
#include "world/network.h"
#include "world/recorder.h"
#include "world/request_tracker.h"
#include "world/world_config.h"

namespace paxoscope {

struct FaultBounds;    // replica/byzantine_support.h
class SigningClients;  // world/signing_clients.h
class Traitors;        // world/traitors.h

/// Servers of one protocol, and all that is around them. The state is in five values that know nothing of the World:
/// EventQueue, SimNetwork, SimHosts, SimClients and RequestTracker. The World checks actions, and passes each event from one
/// value to the next.
class World {
 public:
  static constexpr TimeUs kTickUs = SimHosts::kTickUs;
  static constexpr TimeUs kRetryUs = SimClients::kRetryUs;

  using Flight = SimFlight;
  using Link = SimLink;
  using Host = SimHost;
  using Waiting = SimOperation;
  using Client = SimClient;
  using Told = ProposalOutcome;
  using ReadAt = UnloggedRead;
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
  void advance_to(TimeUs time_us) { queue_.advance_to(time_us); }

  uint64_t event() const { return queue_.event(); }
  TimeUs now_us() const { return queue_.now_us(); }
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
  const std::vector<Host>& hosts() const { return hosts_.all(); }
  /// Null: there is no such server or twin. A client has no host.
  const Host* host(ServerId id) const { return hosts_.find(id); }
  /// What a crash of this server now would leave.
  const Durable<Command>& disk_of(const Host& host) const {
    return config_.disk.max_us == 0 ? host.storage() : host.disk.content();
  }
  /// Returns how long a write that starts now takes at this server.
  LatencyConfig disk_latency(const Host& host) const;
  const std::vector<Client>& clients() const { return clients_.all(); }
  uint64_t client_timeouts() const { return clients_.timeouts(); }
  /// Returns a hash of the timestamps that a register's coordinators have given the clients' writes.
  uint64_t timestamps_hash() const { return clients_.timestamps_hash(); }
  /// Returns whether this address belongs to a server, a twin or a signing client.
  bool has_participant(ServerId address) const { return network_.has_endpoint(address); }
  /// Both ends must be participants, and at most one of them a client.
  const Link& link(ServerId from, ServerId to) const { return network_.link(from, to); }
  /// Messages in flight, ascending by id. Those that a Byzantine server holds back are in traitors().
  std::vector<const Flight*> flights() const;
  /// Returns null unless a message with this ID is in flight.
  const Flight* flight(uint64_t message_id) const {
    const std::optional<Slot> slot = network_.find(message_id);
    return slot ? &network_.flight(*slot) : nullptr;
  }
  size_t flight_count() const { return network_.flight_count(); }
  /// What clients and persons asked and saw.
  const History& history() const { return clients_.history(); }
  const FutureTable& futures() const { return requests_.futures(); }
  /// Empty unless the world explains its steps and the protocol has a shadow log.
  const FutureLives& lives() const { return lives_; }
  /// What became of proposals and reads during the last event.
  const std::vector<Told>& told() const { return requests_.outcomes(); }
  const std::vector<ReadAt>& reads() const { return requests_.reads(); }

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

  using Slot = SimNetwork::Slot;

  // --- events (world.cpp)
  bool stale(const ScheduledEvent& event) const;
  void drop_stale();
  void deliver(Slot slot, Recorder* recorder);
  /// Takes a message out of the network and gives it to its receiver, within an event that has begun.
  void arrive(Slot slot, Recorder* recorder);
  void fire_timer(uint32_t position, Recorder* recorder);
  void disk_done(uint32_t position, Recorder* recorder);
  /// An event begins at `server`. `fill` adds what else an EventInfo says, and is only called where somebody watches.
  template <class Fill>
  void begin(EventKind kind, ServerId server, Recorder* recorder, Fill&& fill) {
    touched_ = server;
    requests_.begin_event();
    if (recorder == nullptr || !recorder->wants_events()) return;
    EventInfo info{event(), now_us(), kind, server, 0, 0, {}, {}};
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
  /// Puts a message on its link, which may lose or duplicate it. `was_held`: it comes from the tray.
  void send(const FlightInfo& info, Envelope&& message, Recorder* recorder, bool was_held = false);
  /// Tells the recorder and the tray that a message in flight is lost.
  void report_loss(const FlightInfo& info, bool by_person, Recorder* recorder);
  void remove_flight(Slot slot, bool by_person, Recorder* recorder);
  void boot(uint32_t position, bool first);
  /// What happens now may start a timer, which counts from now on.
  bool counts_ticks() const { return traits().timers_restart || config_.batch_entries > 1; }
  RequestTracker::Context request_context() { return {config_, traits(), kind_->clients, queue_, clients_, signing_clients_, line_recorder_}; }

  // --- requests on their way from clients to servers (world_clients.cpp)
  void client_acts(uint32_t position, Recorder* recorder);
  void ask_next(uint32_t position, Recorder* recorder);
  void ask(uint32_t position, size_t which, Recorder* recorder);
  void share_timestamp(const ChosenTimestamp& chosen);
  bool propose_at(Host& host, const Command& command);
  /// `operation`: somebody waits for what it gives.
  void add_future(Host& host, uint64_t number, const Command& command, bool operation);

  // --- actions (world_actions.cpp)
  Result<void> check_action(const Action& action) const;
  /// The value is the future's number where there is one.
  Result<uint64_t> ask_server(const Action& action);
  /// Advances the time by `duration_us` and postpones everything that is scheduled by as much.
  void hold(TimeUs duration_us);
  /// Draws the latencies and timeouts that have not ended yet from `seed`, and all later ones.
  void redraw(uint64_t seed, Recorder* recorder);
  void act_on_server(const Action& action, Recorder* recorder);
  void act_on_message(const Action& action, Recorder* recorder);
  void crash(uint32_t position, bool wipes, Recorder* recorder);
  void add_spare(ServerId id, Recorder* recorder);
  void add_twin(ServerId server, bool empty, Recorder* recorder);

  const Protocol<Command>* protocol_;
  const ProtocolKind* kind_;
  WorldConfig config_;
  SwitchSet switches_;
  bool explain_;
  LineRecorder* line_recorder_ = nullptr;
  Rng rng_;
  ServerId touched_ = 0;
  ServerSet marked_ = 0;
  EventQueue queue_;
  SimNetwork network_;
  SimHosts hosts_;
  SimClients clients_;
  RequestTracker requests_;
  Output<Command> output_;  ///< used again
  FutureLives lives_;
  Copied<Traitors> traitors_;               ///< Empty while no server is marked.
  Copied<SigningClients> signing_clients_;  ///< Empty unless the protocol signs messages.
};

}  // namespace paxoscope
