// A cluster on a simulated network, with the operations that faults, schedules and the client perform on it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/cluster.h"
#include "model/entry_numbers.h"
#include "model/recognizer.h"
#include "play/clerk_pool.h"
#include "play/client_pool.h"
#include "play/cluster_status.h"
#include "play/network.h"

namespace paxoscope::testing {

/// Records every operation in the transcript, and keeps the promises that Cluster asks of its caller.
class Testbed {
 public:
  using CutId = size_t;

  Testbed(const TestCase& test_case, Cluster& cluster, Recognizer recognizer, const FrontEnd& front_end = {});

  /// Runs the program until the next planned task is due, or until it sends a message. At least one task must
  /// be planned.
  Result<void> advance();
  /// Returns the next event that the caller has not seen, with its message recognized. The caller must pass
  /// each sent message to transmit(), hold() or drop(). After the program's last event it performs one task,
  /// if one is due, so that a task always finds the program idle and status() up to date.
  std::optional<EventIndex> next_event();

  /// Recognizes the remaining messages, and performs no more tasks.
  void finish();

  /// Plans a task. Tasks for the same instant run in the order in which they were planned.
  void after(TimeUs delay_us, std::function<void()> task);

  /// Hands a message to the network, which may lose or delay it.
  void transmit(MessageId message);
  void drop(MessageId message);
  void hold(MessageId message);
  /// If `message` is a request, makes its call fail after `delay_us`, whether or not the request arrives
  /// later. Otherwise a program that makes one call at a time would never be overtaken by its own next
  /// request.
  void time_out(MessageId message, TimeUs delay_us);
  /// Delivers a held message, whatever has happened to its link meanwhile.
  void release(MessageId message);

  CutId cut(const Cut& links);
  /// Does nothing if the cut has been healed already.
  void heal(CutId cut);
  /// Crashes the server, unless it is down or the front end has no restarts, and restarts it after
  /// `downtime_us`.
  void crash(ServerId server, TimeUs downtime_us);
  /// Submits a new command, unless the server is down. A node gets a write of key 0.
  void propose(ServerId server);
  /// Lets a client send a request to a node, unless that is down. A cas expects the key's last known value.
  /// Returns the operation's ID, or 0 if the run has used up its numbers.
  int64_t request(ServerId server, OperationKind kind, int64_t key);
  void delay_service(ServerId server, TimeUs delay_us);
  /// Heals every cut but `lasting`, restarts every server, and makes the network reliable.
  void stop_faults(std::optional<CutId> lasting = {});
  /// Makes every link fast, as in the course's tests with a reliable network.
  void speed_up_network();

  [[nodiscard]] TimeUs now_us() const { return now_us_; }
  [[nodiscard]] int64_t next_command() const { return next_command_; }
  [[nodiscard]] bool has_slowed_service() const { return has_slowed_service_; }
  [[nodiscard]] const ClusterStatus& status() const { return status_; }
  [[nodiscard]] const ClientPool& clients() const { return clients_; }
  [[nodiscard]] ClerkPool& clerks() { return clerks_; }
  [[nodiscard]] const Network& network() const { return network_; }
  [[nodiscard]] const Transcript& transcript() const { return transcript_; }
  Transcript take_transcript() { return std::move(transcript_); }

 private:
  static constexpr TimeUs kReleaseDelayUs = 1'000;

  void record(EventType type, ServerId server, MessageId message = 0, ServerId peer = 0);
  void start(ServerId server);
  void invoke(int64_t id);
  void deliver(MessageId id, TimeUs failure_delay_us);
  /// Delivers the first of the two arrivals of a duplicated message.
  void deliver_copy(MessageId id);
  [[nodiscard]] bool can_arrive(const Message& message) const;
  void lose(MessageId id, TimeUs failure_delay_us);
  void change_cuts(const Cut& links, int32_t count);
  /// Returns whether the incarnation that made the call to which `message` belongs still waits for it.
  [[nodiscard]] bool requester_waits(const Message& message) const;

  Cluster& cluster_;
  Recognizer recognizer_;
  Network network_;
  ClusterStatus status_;
  ClientPool clients_;
  Transcript transcript_;
  std::multimap<TimeUs, std::function<void()>> tasks_;
  std::vector<std::optional<Cut>> cuts_;
  std::set<MessageId>
      unanswered_;  ///< Requests that have been delivered, and whose handlers have not returned.
  std::set<MessageId> timed_out_;
  EventIndex next_event_ = 0;
  TimeUs now_us_ = 0;
  int64_t next_command_ = kFirstCommand;
  bool faulty_ = true;
  bool has_slowed_service_ = false;
  bool due_ = false;
  ClerkPool clerks_;
  EntryNumbers entry_numbers_;
};

}  // namespace paxoscope::testing
