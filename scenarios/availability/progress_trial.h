// Finds out whether a cluster would answer requests, by playing a copy of it forward with trial proposals and
// without further faults.
#pragma once

#include <array>
#include <cstdint>

#include "world/connectivity.h"
#include "world/world.h"

namespace paxoscope {

enum class ProgressVerdict : uint8_t {
  available,   ///< A request is answered promptly, and the leader, if there is one, settles.
  recovering,  ///< The same, but only after an election or a longer wait.
  unstable,    ///< Requests are answered, but the leader keeps changing.
  stuck,       ///< The trial ends with a long time without any answer.
};

/// Returns the enumerator's name, as JSON and JavaScript spell it.
const char* verdict_id(ProgressVerdict verdict);

/// Returns whether proposals compete, and the losers are cancelled for good.
bool has_one_winner(const ProtocolKind& kind);

/// Times count from the start of the trial.
struct TrialOutcome {
  ProgressVerdict verdict = ProgressVerdict::available;
  TimeUs length_us = 0;
  TimeUs first_answer_us = -1;  ///< Negative if no request was answered.
  TimeUs last_answer_us = -1;
  ServerSet answering = 0;  ///< The servers at which requests were still being answered near the end.
  Epoch first_leader;       ///< The last leader that was elected before the first answer, if one was.
  uint32_t elections = 0;
  bool is_stable = false;  ///< It ended with a long time of answers and without an election, not at a limit.
  bool has_outages = false;  ///< Some link flaps.

  /// Returns for how long no request had been answered at the end.
  [[nodiscard]] TimeUs silence_us() const { return length_us - std::max<TimeUs>(last_answer_us, 0); }
};

/// What a server did after the first part of a trial, in which the cluster reacts to the latest fault.
struct TrialActivity {
  uint32_t campaigns = 0;        ///< How often it ran for leader, or started a ballot.
  uint32_t deaf_campaigns = 0;   ///< Those in which it could not hear the latest leader.
  uint32_t elections = 0;        ///< How often it became leader.
  uint32_t interruptions = 0;    ///< How often a message moved it to a higher epoch.
  ServerSet interrupted_by = 0;  ///< The senders of those messages.
  bool decided = false;          ///< Its decided index grew.
};

/// The trial depends only on the state that it starts from. Its lengths are multiples of one period: the
/// election timeout, or longer if links, disks or retransmissions are slow.
class ProgressTrial {
 public:
  static constexpr TimeUs kStuckPeriods = 30;  ///< This long without an answer is a stall.
  static constexpr TimeUs kCalmPeriods = 15;   ///< This long with answers and without an election is stable.
  static constexpr TimeUs kMaxPeriods = 90;
  static constexpr uint64_t kMaxEvents = 60'000;

  /// Each `timing` begins with other requests. That shifts the later random latencies, and so may change who
  /// wins a race.
  explicit ProgressTrial(World world, uint32_t timing = 0);

  /// Plays events until the trial ends or `budget`, which it counts down, is 0. Returns whether it has ended.
  bool advance(uint64_t& budget);

  /// Requires that the trial has ended.
  [[nodiscard]] const TrialOutcome& outcome() const { return outcome_; }
  [[nodiscard]] const World& world() const { return world_; }
  [[nodiscard]] const Connectivity& initial_network() const { return network_; }
  [[nodiscard]] const TrialActivity& activity(ServerId server) const { return servers_[server].activity; }

 private:
  struct Server {
    Facts facts = {};
    Epoch candidacy;
    uint64_t last_old_request = 0;  ///< Requests with higher numbers are the trial's.
    TimeUs answered_us = -1;
    TrialActivity activity;
  };

  [[nodiscard]] TimeUs elapsed_us() const { return world_.now_us() - start_us_; }
  void propose_everywhere();
  [[nodiscard]] ServerSet servers_to_ask() const;
  /// Takes in the event that has just been played. `sender` sent the message that it delivered, or is 0.
  void observe(ServerId sender);
  void observe_server(const World::Host& host, ServerId sender);
  void record_answer(ServerSet servers, bool is_trial_request);
  /// Returns whether the trial had no client to sign a request, no other request is open, and the network
  /// allows progress.
  [[nodiscard]] bool lacks_only_requests() const;
  /// Sets the outcome if the trial has shown enough.
  void conclude_if_possible();

  World world_;
  Connectivity network_;
  TimeUs start_us_;
  uint64_t start_event_;
  TimeUs period_us_ = 0;
  TimeUs prompt_us_ = 0;  ///< An answer that needs no timeout arrives within this time.
  TimeUs wave_interval_us_ = 0;
  TimeUs next_wave_us_;
  TimeUs last_election_us_ = 0;
  ServerId last_leader_ = 0;
  std::array<Server, kMaxServers + 1> servers_;
  TrialOutcome outcome_;
  Rng spacing_{1};  ///< Draws the time between waves of requests while a link flaps.
  bool flaps_ = false;
  bool has_asked_ = false;
  bool awaits_signed_result_ = false;
  bool ended_ = false;
};

}  // namespace paxoscope
