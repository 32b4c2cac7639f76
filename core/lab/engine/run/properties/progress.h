// What a run has achieved up to a moment: entries decided, leader changes, stalls. A value, so that it can be kept in
// checkpoints; it sees each event once.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "base/types.h"
#include "view/observation.h"

namespace paxoscope {

struct ElectionCounts {
  uint32_t campaigns = 0;  ///< Rivals in one term or round count once.
  uint32_t takeovers = 0;
};

class Progress {
 public:
  /// A server's decided index grew to `index`; `epoch` is the ballot under which it did so.
  void decided(TimeUs now_us, ServerId server, LogIndex index, const Epoch& epoch);
  /// A Byzantine server's decided index grew to `index`, which is no progress for the cluster.
  void decided_alone(ServerId server, LogIndex index) { by_server_[server].decided = std::max(by_server_[server].decided, index); }
  /// `server` has lost its disk, and with it everything that it had decided. Those entries are old, so it counts as
  /// having lacked them since the start.
  void lost_state(ServerId server) {
    by_server_[server].decided = 0;
    by_server_[server].target = decided_;
    by_server_[server].target_since_us = 0;
  }
  /// Some client waits for an answer, or none does.
  void clients_wait(TimeUs now_us, bool wait);
  /// A link was cut, a server crashed…
  void fault(TimeUs now_us);
  /// Records a fault, or a link that has become lossy or slow. Expectations do not count the latter as faults.
  void disturb(TimeUs now_us) {
    last_disturbance_us_ = now_us;
    recent_elections_ = 0;
  }
  /// `number`: of its ballot or term.
  void leads(ServerId server, uint64_t number) {
    ++recent_elections_;
    ++elections_.takeovers;
    if (leader_ != 0 && leader_ != server) ++elected_leader_changes_;
    leader_ = server;
    if (number < 64) led_ |= uint64_t{1} << number;
  }
  /// A server has promised `epoch`.
  void joins(const Epoch& epoch) {
    const std::pair round(epoch.configuration, epoch.number);
    if (round > highest_round_) ++elections_.campaigns;
    highest_round_ = std::max(highest_round_, round);
  }
  /// `server` runs `configuration` (0: none), and `sealed` is the newest one that it knows to have ended.
  void runs(ServerId server, ConfigurationId configuration, ConfigurationId sealed) {
    by_server_[server].configuration = configuration;
    by_server_[server].sealed = sealed;
  }

  const ElectionCounts& elections() const { return elections_; }
  /// Highest decided index of any correct server.
  LogIndex decided_index() const { return decided_; }
  LogIndex decided_index(ServerId server) const { return server <= kMaxServers ? by_server_[server].decided : 0; }
  /// The configuration that `server` runs, 0: none. Without a server: the newest that any runs.
  ConfigurationId configuration(ServerId server) const { return newest(server, &ServerProgress::configuration); }
  /// The newest configuration that `server` (0: any) knows to have ended; 0: none.
  ConfigurationId sealed(ServerId server) const { return newest(server, &ServerProgress::sealed); }
  /// Entries were decided under a new ballot so many times (the first ballot is no change).
  uint32_t leader_changes() const { return leader_changes_; }
  /// How often a server was elected after a different one, whether or not it decided anything.
  uint32_t elected_leader_changes() const { return elected_leader_changes_; }
  /// The last server that was elected by a quorum; 0: none yet.
  ServerId leader() const { return leader_; }
  /// Somebody has led with this number, which is below 64.
  bool led(uint64_t number) const { return (led_ >> number & 1) != 0; }
  /// Longest time without a newly decided entry while a client waited, the present wait included.
  TimeUs longest_stall_us(TimeUs now_us) const;
  /// The same since the first fault; 0 without one.
  TimeUs longest_stall_since_fault_us(TimeUs now_us) const;
  bool is_disturbed() const { return last_disturbance_us_ >= 0; }
  TimeUs last_disturbance_us() const { return last_disturbance_us_; }
  /// Returns the number of elections since the last disturbance, or since the start.
  uint32_t recent_elections() const { return recent_elections_; }
  bool faulted() const { return first_fault_us_ >= 0; }
  /// A new entry was decided after the last fault.
  bool decided_since_fault() const { return last_decided_us_ > last_fault_us_; }
  /// When a new entry was last decided; -1: never.
  TimeUs last_decided_us() const { return last_decided_us_; }
  /// For how long `server` has lacked an entry that another one had decided.
  TimeUs behind_us(ServerId server, TimeUs now_us) const;

 private:
  struct ServerProgress {
    LogIndex decided = 0;
    LogIndex target = 0;        // what it lacks; 0: nothing known
    TimeUs target_since_us = 0;
    ConfigurationId configuration = 0;
    ConfigurationId sealed = 0;
  };

  TimeUs stall_us(TimeUs now_us, TimeUs not_before_us) const;
  ConfigurationId newest(ServerId server, ConfigurationId ServerProgress::*which) const;

  std::array<ServerProgress, kMaxServers + 1> by_server_;
  ElectionCounts elections_;
  std::pair<ConfigurationId, uint64_t> highest_round_ = {1, 0};
  LogIndex decided_ = 0;
  Epoch decided_epoch_;
  uint32_t leader_changes_ = 0;
  uint32_t elected_leader_changes_ = 0;
  ServerId leader_ = 0;
  uint64_t led_ = 0;  // bits by number
  bool waiting_ = false;
  TimeUs waiting_since_us_ = 0;
  TimeUs last_decided_us_ = -1;
  TimeUs last_disturbance_us_ = -1;
  uint32_t recent_elections_ = 0;
  TimeUs first_fault_us_ = -1;
  TimeUs last_fault_us_ = -1;
  TimeUs longest_stall_us_ = 0;
  TimeUs longest_stall_since_fault_us_ = 0;
};

}  // namespace paxoscope
