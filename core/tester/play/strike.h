// One attempt at an aimed schedule: the servers that it has chosen, and its standing rules for the network.
#pragma once

#include <functional>
#include <vector>

#include "base/rng.h"
#include "play/testbed.h"

namespace paxoscope::testing {

class Strike;

/// Begins with an action, and then waits for a condition.
struct ScheduleStep {
  std::function<void(Strike&)> begin;
  /// Is asked after every event, and at short intervals. `sent` is the message that has just been sent, or
  /// null.
  std::function<bool(Strike&, const Message* sent)> until;
};

using MessageFilter = std::function<bool(const Message&)>;

class Strike {
 public:
  /// Chooses the current leader, and one of its followers at random. There must be a leader.
  Strike(Testbed& testbed, TimeUs election_timeout_us, uint64_t seed);

  /// Holds or drops a message if a standing rule says so. Returns false if none does.
  bool intercept(const Message& sent);
  /// Heals its cut, ends its rules, releases its held messages and speeds the services up again.
  void end();

  /// Separates `servers` from the others, in place of any earlier separation by this strike. 0 heals it.
  void separate(ServerSet servers);
  /// Cuts the links to `server` but not those from it, in place of any earlier separation.
  void deafen(ServerId server);
  /// Ends the run's faults, but keeps this strike's cut and rules. All servers but `servers` must then make
  /// progress.
  void leave_out(ServerSet servers) { outsiders_ = servers; }
  /// Each of these replaces the earlier rule of its kind; a null filter ends it.
  void hold(MessageFilter filter);
  void hold_one(const Message& sent);  ///< Its call also times out.
  void drop(MessageFilter filter);
  /// Drops every other server's vote requests, since a test cannot fire a timer.
  void favor(ServerId candidate);
  void release(MessageId id);
  void release_all();
  /// Crashes the server and restarts it at once.
  void restart(ServerId server);
  /// Makes the server's service take this long for each entry.
  void slow_down(ServerId server, TimeUs delay_us);
  void propose(ServerId server, uint32_t count);
  /// Sends a node a client's request for key 0, and returns the operation's ID.
  int64_t request(ServerId server, OperationKind kind) { return testbed_.request(server, kind, 0); }

  [[nodiscard]] const ClusterStatus& status() const { return testbed_.status(); }
  [[nodiscard]] const Transcript& transcript() const { return testbed_.transcript(); }
  [[nodiscard]] const ClientPool& clients() const { return testbed_.clients(); }
  /// end() also ends their rule, and releases their held requests.
  [[nodiscard]] ClerkPool& clerks() { return testbed_.clerks(); }
  [[nodiscard]] TimeUs election_timeout_us() const { return election_timeout_us_; }
  [[nodiscard]] ServerSet outsiders() const { return outsiders_; }
  [[nodiscard]] std::optional<Testbed::CutId> cut() const { return cut_; }
  [[nodiscard]] const std::vector<MessageId>& held() const { return held_; }
  /// Returns how many faults it has injected. A standing rule counts once, when it first affects a message.
  [[nodiscard]] uint32_t faults() const { return faults_; }
  /// Returns whether the current step has lasted this many quarters of an election timeout.
  [[nodiscard]] bool has_waited(uint32_t quarters) const;
  void begin_step() { step_began_us_ = testbed_.now_us(); }

  // The schedule's own variables.
  Rng rng;
  ServerId leader = 0, follower = 0, rival = 0;
  int64_t term = 0;  ///< At first, the leader's.
  int64_t index = 0;
  MessageId message = 0;
  int64_t operation = 0;
  bool pauses_client = false;

 private:
  struct Rule {
    MessageFilter filter = {};
    bool counted = false;
  };
  bool matches(Rule& rule, const Message& sent);
  void replace_cut(const std::optional<Cut>& links);

  Testbed& testbed_;
  TimeUs election_timeout_us_;
  TimeUs step_began_us_ = 0;
  std::optional<Testbed::CutId> cut_;
  Rule holds_, drops_;
  std::vector<MessageId> held_;
  ServerSet slowed_ = 0;
  ServerSet outsiders_ = 0;
  uint32_t faults_ = 0;
};

}  // namespace paxoscope::testing
