// A trial run: one copy of a cluster, played forward without further faults.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "engine/run/properties/trial_pace.h"
#include "world/world.h"

namespace paxoscope {

/// Returns whether proposals compete, and the losers are cancelled for good.
bool has_one_winner(const ProtocolKind& kind);

/// Returns whether a reply from `peer` can take longer to reach `server` than its election timeout lasts.
bool is_slow_link(const World& world, ServerId server, ServerId peer);

struct TrialPlan {
  enum class Load : uint8_t {
    none,         ///< Nothing is added, so sample 0 is the run's own future.
    one_request,  ///< A client sends one write to `server`, and repeats it there until it is answered.
    steady,       ///< Each running server gets a client that keeps writing.
  };

  Load load = Load::none;
  ServerId server = 0;
  /// Each sample but 0 draws other latencies and losses, and its client begins a little later.
  uint32_t sample = 0;
  uint64_t max_events = UINT64_MAX;  ///< A lower limit than TrialPace's.
  bool keeps_clients = true;         ///< Otherwise the run's own clients are removed.
  ServerSet stops_once_removed = 0;  ///< Each of these is stopped as soon as its removal is settled.
};

/// Times count from the start of the trial, and are negative for what did not happen.
struct TrialOutcome {
  TimeUs length_us = 0;
  uint64_t events = 0;  ///< An event at a server with a long backlog counts as several.
  bool has_reached_limit = false;
  /// It reached its limit of events too early to show calm or silence.
  bool is_inconclusive = false;
  bool is_unreliable = false;  ///< See TrialPace.

  uint32_t elections = 0;
  TimeUs last_election_us = -1;
  ServerId last_elected = 0;
  ServerId leader = 0;       ///< The established leader at the end, or 0.
  bool is_unstable = false;  ///< The elections, or a duel of proposers, went on until the end.
  /// Somebody was elected, or a server's leadership or configuration is not what it was.
  bool has_changed = false;

  TimeUs answer_us = -1;   ///< The wait for the first answer that an added client got.
  bool is_prompt = false;  ///< That answer needed no election, and took no longer than TrialPace::prompt_us.

  TimeUs first_completion_us = -1;   ///< When an operation of any client first completed.
  bool has_waiting_clients = false;  ///< At the end.
  bool serves_writes = false;        ///< Clients' writes were still completing at the end.
  ServerSet unanswered = 0;  ///< The servers at which a client repeated one request in vain throughout.
};

/// What a server did after the first part of a trial, in which the cluster reacts to the latest fault.
struct TrialActivity {
  uint32_t campaigns = 0;        ///< How often it ran for leader, or started a ballot.
  uint32_t deaf_campaigns = 0;   ///< Those in which it could not hear the latest leader.
  uint32_t late_campaigns = 0;   ///< Those in which its link to that leader was slow.
  uint32_t elections = 0;        ///< How often it became leader.
  uint32_t interruptions = 0;    ///< How often a message moved it to a higher epoch.
  ServerSet interrupted_by = 0;  ///< The senders of those messages.
  bool decided = false;          ///< Its decided index grew.
};

/// The trial depends only on its plan and on the state that it starts from. Its lengths are in periods
/// (TrialPace).
class ProgressTrial {
 public:
  static constexpr TimeUs kCalmPeriods = 15;   ///< A leader that lasts this long has settled.
  static constexpr TimeUs kStuckPeriods = 30;  ///< This long without an answer is a stall.
  static constexpr TimeUs kMaxPeriods = 90;

  ProgressTrial(World world, const TrialPlan& plan);

  /// Plays events until the trial ends or `budget`, which it counts down, is 0. Returns whether it has ended.
  bool advance(uint64_t& budget);

  /// Requires that the trial has ended.
  [[nodiscard]] const TrialOutcome& outcome() const { return outcome_; }
  [[nodiscard]] const World& world() const { return world_; }
  [[nodiscard]] const TrialActivity& activity(ServerId server) const { return servers_[server].activity; }

 private:
  struct Server {
    Facts initial = {};
    Facts facts = {};
    Epoch candidacy;
    TrialActivity activity;
  };
  /// What a client had done when it was last seen.
  struct ClientCounts {
    uint32_t answers = 0;
    uint32_t initial_number = 0;  ///< The operation that was open when the trial began, or 0.
  };

  [[nodiscard]] TimeUs elapsed_us() const { return world_.now_us() - start_us_; }
  [[nodiscard]] uint32_t answers_of(const World::Client& client) const;
  void add_clients();
  // Each takes one step, and returns what that cost, in ordinary events.
  uint64_t look();
  uint64_t play_event();
  /// `sender` sent the message that the last event delivered, or is 0.
  void observe_server(const World::Host& host, ServerId sender);
  void observe_clients();
  /// Returns whether the trial has shown enough, if a period lasts `period_us`.
  [[nodiscard]] bool has_shown_enough(TimeUs period_us) const;
  /// Returns the proposers that reach a quorum and compete for the one value, if there are several.
  [[nodiscard]] ServerSet duellists() const;
  /// Returns whether the cluster has long been calm at its usual pace, so that a slow link or disk does not
  /// matter.
  [[nodiscard]] bool has_outlasted_slow_parts() const;
  void conclude(TimeUs period_us);
  void conclude_at_limit();

  World world_;
  TrialPlan plan_;
  TrialPace pace_;
  TimeUs start_us_;
  size_t own_clients_;   ///< The clients at later positions are the trial's.
  TimeUs next_look_us_;  ///< When has_shown_enough() is asked next.
  TimeUs last_completion_us_ = -1;
  TimeUs last_write_us_ = -1;
  std::array<Server, kMaxServers + 1> servers_;
  std::vector<ClientCounts> clients_;
  TrialOutcome outcome_;
  bool ended_ = false;
};

/// Charges `budget` for a copy of `world`, which takes about as long as that many events.
void charge_for_copy(const World& world, uint64_t& budget);

}  // namespace paxoscope
