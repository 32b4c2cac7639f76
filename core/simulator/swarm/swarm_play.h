// One case of the swarm while it is played. Part of check/swarm.cpp and its neighbours.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "check/checker.h"
#include "swarm/controlled_network.h"
#include "swarm/echo_watch.h"
#include "swarm/message_tap.h"
#include "swarm/server_variation.h"
#include "swarm/swarm.h"
#include "swarm/swarm_faults.h"
#include "world/world.h"

namespace paxoscope {

/// Sees what is sent, for the traps that are set and for the tap, which may be null.
class TrapRecorder final : public Recorder {
 public:
  struct Caught {
    uint64_t message_id;
    Trap trap;
  };

  TrapRecorder(std::vector<Trap>& traps, std::vector<Caught>& caught, const World& world, MessageTap* tap)
      : traps_(traps), caught_(caught), world_(world), tap_(tap) {}
  bool wants_events() const override { return false; }
  void sent(const FlightInfo& info, const Envelope& message) override {
    if (tap_ != nullptr) tap_->sent(world_, info, message);
    for (size_t i = 0; i < traps_.size(); ++i) {
      if (traps_[i].message_kind != message.kind) continue;
      caught_.push_back({info.id, traps_[i]});
      traps_.erase(traps_.begin() + static_cast<std::ptrdiff_t>(i));
      return;
    }
  }
  void released(const FlightInfo& info, const Envelope& message) override {
    if (tap_ != nullptr) tap_->sent(world_, info, message);
  }
  void lost(const FlightInfo& info, bool /*by_person*/) override {
    if (tap_ != nullptr) tap_->lost(world_, info);
  }
  void delivered(const FlightInfo& info) override { sent_event = info.sent_event; }

  uint64_t sent_event = 0;  ///< The event that sent the message which was delivered, or 0.

 private:
  std::vector<Trap>& traps_;
  std::vector<Caught>& caught_;
  const World& world_;
  MessageTap* tap_;
};

class SwarmPlay {
 public:
  /// A case has run away after so many events, and so many more for each operation that a client has completed.
  static constexpr uint64_t kMaxEvents = 400'000, kEventsPerOperation = 100;

  /// `explain`: as in World.
  SwarmPlay(const Protocol<Command>& protocol, const SwarmCase& drawn, const SwitchSet& switches, bool explain = false);

  SwarmResult play();
  /// Returns what has happened so far, also if an assertion has ended play(). Nothing can be played afterwards.
  SwarmResult take_result();
  const World& world() const { return world_; }

 private:
  struct Item {
    bool is_fault = false;
    Fault fault;
    Action action;
    bool for_good = false;  ///< a removed server stops
  };
  using Host = World::Host;
  /// The newest configuration that any server knows.
  struct Newest {
    ConfigurationId id = 1;
    ServerSet members = 0;
    bool open = false;  ///< not all members run it, or its own end is on the way
  };
  struct OwnProposal {
    uint64_t record = 0;  ///< in the table of futures
    uint32_t number = 0;
    ServerId server = 0;
  };
  /// A configuration that may still matter: the newest one, what may follow it, and back to one whose quorum holds all
  /// that came before it.
  struct Needed {
    ServerSet members = 0;
    uint32_t quorum = 0;
  };

  const ProtocolTraits& traits() const { return world_.traits(); }

  // --- playing
  /// Plays the safety phase and the liveness phase, up to the first failure.
  void play_phases();
  void run_until(TimeUs end_us);
  void step();
  /// False: it does not fit the state.
  bool perform(const Action& action);
  bool too_many_forget(const Action& crash) const;
  void strike(const Fault& fault);
  /// Plays the first rehearsed variant of a schedule that violates an invariant, or else an unrehearsed one.
  void strike_with_schedule(const Fault& fault);
  void run_schedule(FaultKind kind, uint64_t draw);
  /// Returns the means by which a schedule or a progress check acts on this run.
  ControlledNetwork::Simulation simulation();
  void spring_traps();
  /// Returns null unless the case needs a tap and is in its safety phase.
  MessageTap* tap() { return tap_ && result_.calm_us < 0 ? &*tap_ : nullptr; }
  /// Schedules the tap's actions ahead of everything else that is due at `at_us`.
  void schedule_message_faults(TimeUs at_us);
  void after_event(uint64_t sent_event = 0);
  void take_violation();
  void stop_removed(const Host& host);
  bool stopped(ServerId id) const { return contains(stopped_, id); }
  void fail(const char* check, std::string text) {
    if (!result_.failure) result_.failure = SwarmFailure{check, std::move(text), true, world_.now_us(), world_.event()};
  }

  // --- liveness without a log
  void serve_somewhere(Rng& rng);
  void serve_everywhere();
  size_t rounds_open(ServerSet servers, uint64_t last) const;
  bool rounds_end(ServerSet servers, uint64_t last);
  void ask_for_round(ServerSet servers);

  // --- liveness of atomic commit
  /// Checks that participants block only when they must, and that a healed cluster commits again.
  void finish_transactions(Rng& rng);

  // --- liveness
  /// Cancels the faults and repairs that are still to come.
  void end_faults();
  /// From now on nothing is lost or slow; what is cut or down stays so, and what is repeated hurts nobody.
  void calm();
  bool remember_all();
  void decide_somewhere(Rng& rng);
  void settle_everywhere();
  /// Runs one of the checks in availability_drills.h, in some seeds.
  void drill_availability(Rng& rng);
  /// Runs the check in idle_drill.h.
  void drill_idle_history();
  /// Returns how many of a configuration's members must be connected for it to elect a leader and decide.
  uint32_t election_quorum(ConfigurationId id, ServerSet members) const;
  void hand_over();
  /// Returns the servers that the newest leader's configuration leaves out; none if there is no leader.
  ServerSet outside_leaders_configuration() const;
  /// Cuts the links of `servers` and heals all others, unless `isolated` says that this has been done.
  void isolate_only(ServerSet servers, ServerSet& isolated);
  /// Returns the servers that have no vote in the latest configuration, but campaign in an older one without PreVote.
  ServerSet outdated_candidates() const;
  /// Keeps those servers down whenever there is no leader, as an operator must. Returns whether the reconfiguration then ends.
  bool finish_without_outdated_candidates();
  /// Returns whether one of `servers` has yet to decide entries that some server has trimmed without a snapshot.
  bool lacks_trimmed_entries(ServerSet servers) const;
  void hand_over_with_few(Rng& rng);
  std::vector<Needed> needed() const;
  ServerSet needed_servers() const;
  bool holds_start(const Host& host, ConfigurationId id) const;
  ServerSet next_members(const Host& host) const;
  void draw_links(Rng& rng, ServerSet hubs, ServerSet members);
  void link_only(ServerSet members);
  void start_some(Rng& rng, ServerSet wanted);
  void stop_left_behind();
  void heal_everything();
  void start_wanted();
  ServerSet heard_members() const;
  std::vector<Configuration> known_configurations() const;
  Newest newest() const;
  /// Proposes at each of `servers` that is up. Returns the number of the first of these proposals.
  uint32_t propose_at(ServerSet servers);
  /// Plays until `holds()`, at most for `bound_us`. False: it did not come to hold.
  bool wait(TimeUs bound_us, const std::function<bool()>& holds);
  TimeUs bound_us() const {
    const WorldConfig& config = world_.config();
    // A joining server waits two resends for each donor that is gone.
    const auto donors = static_cast<TimeUs>(newest().id == 1 ? 0 : world_.hosts().size());
    return 2 * donors * config.resend_us + 24 * longest_election_timeout_us(config) + 8 * config.resend_us +
           120 * config.latency.max_us + 60 * longest_write_us(config) + 6 * lengthened_timeout_us() + stepwise_repair_us();
  }
  /// The time that the logs need to converge if an optimization is off and each entry may take a round trip, or 0.
  TimeUs stepwise_repair_us() const;
  /// Without a no-op, older entries, reads and proposals wait for an entry of the leader's term. Sends each such leader one write.
  void write_at_new_leaders();
  /// The longest election timeout that late replies have lengthened beyond its configured range, or 0.
  TimeUs lengthened_timeout_us() const;
  /// Without resubmission a person proposes again what was cancelled. Returns how many of the proposals from `first` on
  /// were cancelled.
  uint32_t propose_again(uint32_t first);
  bool ended_without(const FutureRecord& record) const;
  /// How many of the proposals from `first` on `host` has decided, by number; `from`: the log up to there is older.
  uint32_t decided_proposals(const Host& host, LogIndex from, uint32_t first) const;
  bool clients_done() const;
  /// What was asked before now, and how long its clients may still try.
  struct Asked {
    std::vector<uint32_t> numbers;  ///< by client: its newest operation
    uint64_t futures = 0;           ///< made so far
    TimeUs patience_us = 0;
  };
  Asked asked_so_far() const;
  TimeUs tries_us(const ClientConfig& client) const;
  void end_what_was(const Asked& before);
  std::string open_operation(const Asked& before) const;
  /// Returns whether every future of `host` must be resolved or cancelled. `members` are the newest configuration's.
  bool must_settle_futures(const Host& host, ServerSet members) const;
  bool futures_open(const Asked& before) const;
  bool settled() const;
  /// The opening words of a report on a stall that persists after all faults were repaired.
  static std::string healed_but_within(TimeUs bound_us);
  std::string describe_servers() const;

  const SwarmCase& case_;
  World world_;
  Checker checker_;
  EchoWatch echoes_;
  std::multimap<TimeUs, Item> later_;
  std::vector<Trap> traps_;
  std::vector<TrapRecorder::Caught> caught_;
  std::optional<MessageTap> tap_;
  std::vector<Deed> deeds_;
  uint32_t proposals_ = 0;
  std::vector<OwnProposal> own_proposals_;  ///< that may still be decided
  uint32_t again_first_ = 0;                ///< from this number on, so many ended without being decided
  uint32_t ended_without_ = 0;
  std::set<uint64_t> terms_written_to_;     ///< By write_at_new_leaders().
  ServerSet stopping_ = 0;  ///< removed, about to stop
  ServerSet stopped_ = 0;   ///< removed and stopped; nobody starts them again until they are wanted again
  SwarmResult result_;
};

}  // namespace paxoscope
