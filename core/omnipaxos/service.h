// One server through all its configurations (Omni-Paxos §6, rules C1–C10): runs one configuration at a time, seals it when
// its stop-sign is decided, tells the next one's members, and pulls the sealed log where it is missing. One log whose
// indexes go on across configurations.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "omnipaxos/migration.h"
#include "omnipaxos/omnipaxos.h"

namespace paxoscope::omnipaxos {

/// Why a reconfiguration that adds members is refused after a trim (C10).
inline constexpr const char* kTrimmedLogRefusal =
    "cannot add a member: the log was trimmed without a snapshot, so a new member could never catch up";

/// `Service<T, State>`, or `Service<T, Log, State, Observer>` with a custom Sequence.
template <class T, class Log = MemoryState, class... Rest>
class Service;

template <class T, PaxosState State>
class Service<T, State> {
 public:
  static constexpr bool kTalksToItself = false;
  using Entry = T;
  using Instance = OmniPaxos<T, State>;
  using StorageType = typename Instance::StorageType;
  using MessageType = Message<T>;
  using Outbox = std::vector<MessageType>;

  /// What it is pulling to join a configuration (C4): the next one that it is a member of, on the way to the newest one it
  /// was told of.
  struct Joining {
    NewConfiguration next;
    Migration<T> migration;
    NewConfiguration newest;
  };
  /// The configuration after the newest sealed one, and who is known to hold the sealed log (C3, C5).
  struct Successor {
    NewConfiguration next;
    ServerSet complete = 0;
  };

  /// `config` names the first configuration; `member` false: a spare server that waits to be added. Storage that was
  /// used before makes it a restart.
  static Result<Service> with(const Config& config, bool member, StorageType storage, const Options& options = {});

  void tick(uint32_t ticks = 1);
  uint32_t ticks_to_next_timer() const;
  void pass_quiet_ticks(uint32_t ticks);
  void fire_election() {
    if (instance_) instance_->fire_election();
  }
  void fire_resend();
  void handle(const MessageType& message);
  void reconnected(ServerId peer) {
    if (instance_) instance_->reconnected(peer);
  }
  void storage_progress() {
    if (instance_) instance_->storage_progress();
  }
  void completed(uint64_t write) {
    storage().state.set_durable(write);
    storage_progress();
  }
  Result<uint64_t, ProposeError<T>> propose_normal(const T& entry);
  /// Proposes that `members` go on alone (C1). `named_leader` ≠ 0: it leads them first, without a prepare (C6).
  Result<uint64_t, ProposeError<T>> propose_reconfiguration(const T& placeholder, ServerSet members, ServerId named_leader,
                                                            std::string metadata = {});
  /// The same with flexible quorums, or with metadata that every member keeps. All members must run 0.4.0 or later.
  Result<uint64_t, ProposeError<T>> propose_configuration(const T& placeholder, ServerSet members, ServerId named_leader,
                                                          ConfigurationOptions options);
  /// As in OmniPaxos. The priority also holds in later configurations, but not after a restart.
  void set_priority(uint32_t priority) {
    config_.priority = priority;
    if (instance_) instance_->set_priority(priority);
  }
  Result<void> take_over() {
    return instance_ ? instance_->take_over() : fail("this server is not a member of any configuration");
  }
  /// Queues messages for the next take_outgoing().
  void send(Outbox messages) {
    for (MessageType& message : messages) ready_.push_back(std::move(message));
  }
  /// As in OmniPaxos; only while a configuration runs here. A log that new members may still have to fetch is not trimmed.
  Result<void> snapshot(LogIndex index, bool local_only);
  Result<void> trim(LogIndex index);
  void take_outgoing(Outbox& out);
  /// Returns each decided entry once, in order, across all configurations, with stop-signs marked. It also works on a
  /// server that has been removed, and shares its position with instance()->get_latest_decided_entries().
  std::vector<DecidedEntry<T>> take_decided() {
    return instance_ ? instance_->take_decided() : read_decided(*idle_storage_, read_index_);
  }
  /// Tells a server that it ran before and lost its disk. The others may believe that it still holds the log, so it
  /// asks for the current configuration and for an AcceptSync. Its incarnation must exceed all earlier ones. Losing
  /// promises is unsafe (C8): this is for simulators, and a real cluster replaces the server.
  void recover_from_lost_disk() { lost_disk_ = true; }
  /// Changes Options::resubmit for attempts that are cancelled from now on.
  void set_resubmit(bool resubmit) {
    options_.resubmit = resubmit;
    (instance_ ? instance_->paxos().proposer() : *idle_proposer_).set_resubmit(resubmit);
  }

  /// The configuration that runs here; 0: none.
  ConfigurationId configuration() const { return values().configuration; }
  const Instance* instance() const { return instance_ ? &*instance_ : nullptr; }
  Instance* instance() { return instance_ ? &*instance_ : nullptr; }
  const Joining* joining() const { return joining_ ? &*joining_ : nullptr; }
  const Successor* successor() const { return successor_ ? &*successor_ : nullptr; }
  /// It was removed, and a quorum of the next configuration holds the sealed log (C5).
  bool may_stop() const;
  const StorageType& storage() const { return instance_ ? instance_->paxos().storage() : *idle_storage_; }
  StorageType& storage() { return instance_ ? instance_->paxos().storage() : *idle_storage_; }
  const PaxosValues& values() const { return storage().state.values(); }
  uint64_t written() const { return storage().state.written(); }
  LogIndex decided_index() const { return values().decided; }
  LogIndex log_length() const { return storage().log.length(); }
  bool is_leader() const { return instance_ && instance_->is_leader(); }
  const Proposer<T>& proposer() const { return instance_ ? instance_->paxos().proposer() : *idle_proposer_; }
  void take_settled(std::vector<Settled>& into) {
    instance_ ? instance_->take_settled(into) : idle_proposer_->take_settled(into);
  }
  std::vector<Settled> take_settled() {
    std::vector<Settled> settled;
    take_settled(settled);
    return settled;
  }
  std::vector<Note> take_notes();
  Notes& observer() { return notes_; }
  /// Reports executed pseudo-code lines to `lines`, in this configuration and in later ones.
  void trace_lines(LineTracer lines) {
    lines_ = config_.lines = lines;
    instance_ ? instance_->trace_lines(lines) : idle_proposer_->trace_lines(lines);
  }
  uint32_t service_elapsed_ticks() const { return elapsed_; }
  const Config& config() const { return config_; }
  const char* broken_fact() const {
    return broken_fact_ != nullptr ? broken_fact_ : instance_ ? instance_->paxos().broken_fact() : nullptr;
  }
  void add_to(Hasher& hasher) const;

 protected:
  void report_for_trace() { (instance_ ? instance_->paxos().proposer() : *idle_proposer_).report_for_trace(); }

 private:
  Service(const Config& config, bool member, StorageType storage, const Options& options);

  /// Returns the settings of the configuration that `values` runs.
  static Config config_for(const Config& own, const PaxosValues& values);
  Result<uint64_t, ProposeError<T>> propose_stop(const T& placeholder, ServerId named_leader, StopSign stop);
  /// Requires a running configuration whose log ends with a stop-sign.
  void seal_if_decided(Outbox& out);
  void seal(LogIndex sealed_length);
  void start(const NewConfiguration& next, StorageType storage, Proposer<T> proposer);
  void idle(StorageType storage, Proposer<T> proposer);
  void handle_new_configuration(ServerId from, const NewConfiguration& m);
  void handle_complete(ServerId from, const Complete& m);
  void handle_segment_request(ServerId from, const SegmentRequest& m);
  void handle_segment(ServerId from, const Segment<T>& m);
  void join(const NewConfiguration& newest, ConfigurationId at_least = 0);
  NewConfiguration next_step(const NewConfiguration& newest, ConfigurationId at_least) const;
  void install();
  void append_fetched(const Migration<T>& fetched, StorageType& storage, Proposer<T>& proposer) const;
  void ask_donors();
  void announce(ServerSet to);
  void know_successor(const PaxosValues& values);
  std::vector<Note> take_instance_notes();
  void answer_complete(ServerId to, ConfigurationId configuration);
  ServerSet members_since_trim() const;
  bool is_removed(ServerId server, const SegmentRequest& m) const;
  void ask_whether_sealed();
  bool active() const;
  bool successor_has_quorum() const;
  void resend_migration();
  ServerSet unfinished() const;
  bool on(Switch which) const { return omnipaxos::on(config_.switches, which); }
  template <class BodyType>
  void send_to(ServerId to, ConfigurationId configuration, BodyType&& body) {
    ready_.push_back({config_.pid, to, configuration, std::forward<BodyType>(body)});
  }
  void note(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
    if (config_.explain) notes_.add(static_cast<uint8_t>(rule), config_.pid, sentence, values);
  }

  Config config_;
  [[no_unique_address]] LineTracerFor<T> lines_ = config_.lines;
  Options options_;
  std::optional<Instance> instance_;
  std::optional<StorageType> idle_storage_;    ///< while no configuration runs here
  std::optional<Proposer<T>> idle_proposer_;
  std::optional<Joining> joining_;
  std::optional<Successor> successor_;
  std::vector<std::pair<ServerId, ConfigurationId>> complete_due_;
  uint64_t complete_write_ = 0;
  uint32_t elapsed_ = 0;
  LogIndex read_index_ = 0;  ///< Carries OmniPaxos::read_index() from one instance to the next.
  bool lost_disk_ = false;
  Outbox ready_;
  const char* broken_fact_ = nullptr;
  Notes notes_;
};

template <class T, class Log, class... Rest>
class Service : public Service<T, typename detail::LongForm<T, Log, Rest...>::StateType> {
  using Form = detail::LongForm<T, Log, Rest...>;
  using Base = Service<T, typename Form::StateType>;

 public:
  Service(Base server) : Base(std::move(server)) {}
  static Result<Service> with(const Config& config, bool member, typename Base::StorageType storage,
                              const Options& options = {}) {
    return detail::as_subclass<Service>(Base::with(Form::with_observer(config), member, std::move(storage), options));
  }
};

}  // namespace paxoscope::omnipaxos

#include "omnipaxos/service_configurations.h"
#include "omnipaxos/service_migration.h"
