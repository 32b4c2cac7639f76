// Sees this server's requests for a membership change or a leadership transfer through to their outcome.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/membership/membership_plan.h"
#include "node/host/peers/peer_liveness.h"
#include "node/host/peers/quorum_probe.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

/// The configuration that the replica has reached.
struct CurrentMembership {
  ServerSet members = 0;
  ServerSet learners = 0;
  bool changing = false;
  ServerId leader = 0;
};

class MembershipRequests {
 public:
  /// Calls its argument once this server has applied every entry that was committed before.
  using CatchUp = std::function<void(NodeCore::Done)>;

  /// A joiner that has just been given its ID may not be listening yet, so it gets this long to answer.
  static constexpr int64_t kJoinerWaitMs = QuorumProbe::kMaxWaitMs;

  struct Timeouts {
    int64_t probe_ms = 0;
    int64_t completion_ms = 0;  ///< Counts from the commit of the request's entry.
  };

  MembershipRequests(const Roster& roster, Timeouts timeouts, ProposeEntry propose, CatchUp catch_up,
                     SendProbe send_probe, HostRuntime& runtime, ReplyQueue& replies, PathCounters& paths)
      : roster_(roster),
        timeouts_(timeouts),
        propose_(std::move(propose)),
        catch_up_(std::move(catch_up)),
        send_probe_(std::move(send_probe)),
        runtime_(runtime),
        replies_(replies),
        paths_(paths) {}

  /// The request's entry is conditional on `roster_version`, if there is one.
  void start(const MembershipPlan& plan, std::optional<uint64_t> roster_version, NodeCore::Done done);
  /// Records an answer to the probe with this number.
  void probe_answered(ServerId from, uint64_t number);
  /// Reports a message from `from`. It keeps a joiner whose probe is queued after the entries that it lacks.
  void heard_from(ServerId from);
  /// Makes every transition that is due.
  void advance(const CurrentMembership& current, int64_t now_ms);
  /// Completes the requests that remove this server, which may never see the configuration without it.
  void confirm_own_removal();
  /// Ends the requests that are not waiting for a read or an entry, whose outcome arrives by itself.
  void shut_down();

  bool empty() const { return requests_.empty(); }
  int64_t deadline_ms() const;

 private:
  enum class State : uint8_t {
    probing,      ///< It waits for the joiners and a majority of the new voters to answer.
    catching_up,  ///< It waits for this server to apply the changes that it may have missed.
    replicating,  ///< It waits for its entry to be applied.
    completing,   ///< It waits for the leader to carry out the entry.
    ended,
  };

  struct Request {
    State state;
    MembershipPlan plan;
    std::optional<uint64_t> roster_version;
    NodeCore::Done done;
    ServerSet answered;        ///< Includes this server.
    ServerSet heard;           ///< The servers from which any message has arrived since the request began.
    ServerSet silent_joiners;  ///< The request has stopped waiting for these.
    uint64_t probe_number;
    ServerSet wanted_before;  ///< The change was planned for this roster.
    ServerSet learners_before;
    int64_t began_ms;
    int64_t timeout_ms;  ///< When the current state ends without success.
    int64_t wake_ms;     ///< When advance() has something else to do.
  };

  void advance_probe(uint64_t id, Request& request, int64_t now_ms);
  [[nodiscard]] QuorumProbe quorum_of(const Request& request) const;
  [[nodiscard]] bool has_majority(const Request& request) const;
  [[nodiscard]] static ServerSet awaited_joiners(const Request& request);
  void skip_silent_joiners(Request& request);
  [[nodiscard]] bool is_superseded(const Request& request) const;
  void catch_up(uint64_t id, Request& request);
  void caught_up(uint64_t id, Ending ending);
  void replicate(uint64_t id, Request& request);
  void entry_ended(uint64_t id, Ending ending);
  void advance_completion(Request& request, const CurrentMembership& current, int64_t now_ms);
  bool is_complete(const Request& request, const CurrentMembership& current) const;
  void end(Request& request, Ending ending);
  void forget_ended();

  const Roster& roster_;
  Timeouts timeouts_;
  ProposeEntry propose_;
  CatchUp catch_up_;
  SendProbe send_probe_;
  HostRuntime& runtime_;
  ReplyQueue& replies_;
  PathCounters& paths_;
  std::map<uint64_t, Request> requests_;
  uint64_t next_id_ = 0;
  ServerSet members_ = 0;  ///< As of the last advance().
};

}  // namespace paxoscope::native
