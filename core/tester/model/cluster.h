// The one interface through which a test sees the program under test, whatever its language.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "model/transcript.h"

namespace paxoscope::testing {

struct ClusterOptions {
  uint32_t servers = 3;
  uint64_t seed = 1;  ///< Determines every random choice of the program. Each server has its own stream.
  uint32_t snapshot_every = 0;  ///< The service takes a snapshot after this many entries; 0: never.
  TimeUs service_delay_us = 0;  ///< The service waits for up to this long before it handles an applied entry.
  /// A node gets `init` this long after its first start, as it may on a busy machine. Its clock runs
  /// meanwhile.
  TimeUs init_delay_us = 0;
};

/// A thread of the program that is waiting.
struct BlockedThread {
  enum class Reason : uint8_t {
    lock,
    channel_send,
    channel_receive,
    condition,
    select,
    timer,
    reply,
    locked_loop,
    busy_loop
  };
  ServerId server = 0;
  Reason reason = Reason::lock;
  std::string location = {};  ///< The innermost line of the program's own code, such as "raft.go:188".
  bool reads_applies =
      false;  ///< It is the service's thread that receives from applyCh, outside Raft's code.
  std::optional<size_t> call = {};  ///< The Clerk's call that it handles.
};

/// The servers of one run. They are all down at first.
///
/// The calls before run_until() only queue an input. The inputs take effect in order at the current time, in
/// the next run_until(). A Cluster injects no faults and makes no judgements.
class Cluster {
 public:
  Cluster() = default;
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  virtual ~Cluster() = default;

  /// Starts a server that is down, from what it had persisted.
  virtual void start(ServerId server) = 0;
  virtual void crash(ServerId server) = 0;
  /// Each message is delivered or lost at most once. A message is delivered only to a server that is up, and
  /// a reply only if the requester has not crashed since it sent the request.
  virtual void deliver(MessageId message) = 0;
  /// Delivers a copy of a one-way message. The message itself is still delivered or lost afterwards.
  virtual void deliver_copy(MessageId /*message*/) {}
  /// Tells the requester, if it still runs, that its call has failed. `message` is a request or a reply. A
  /// request that was delivered can also be lost, if its receiver crashes before it replies. Nobody is told
  /// about the loss of a one-way message.
  virtual void lose(MessageId message) = 0;
  /// Tells the requester that its call has timed out, although the request may still be delivered. Its reply
  /// will be lost.
  virtual void time_out(MessageId /*request*/) {}
  /// Makes the service of a server that is up take this long for each entry or snapshot, until the server
  /// crashes.
  virtual void delay_service(ServerId /*server*/, TimeUs /*delay_us*/) {}
  /// Submits a client command to a server that is up. A `proposed` event follows when the server has
  /// answered.
  virtual void propose(ServerId server, int64_t command) = 0;
  /// With FrontEnd::clients, replaces propose(): sends a request to `operation.server`, which is up. Each
  /// reply that any server addresses to that client and request becomes an `answered` event. The caller
  /// decides when the client gives up.
  virtual void request(const Operation& /*operation*/) {}
  /// With FrontEnd::clerks, replaces propose(): calls a method of an idle Clerk. `position` is the
  /// operation's in the transcript.
  virtual void invoke(size_t /*position*/, const ClerkOperation& /*operation*/) {}
  /// Delivers a Clerk's request to its server, which is up. That happens at most once, and may follow
  /// end_call().
  virtual void deliver_call(size_t /*call*/) {}
  /// Lets a Clerk's call return, once: with the server's reply, or as failed.
  virtual void end_call(size_t /*call*/, bool /*with_reply*/) {}

  /// Runs the program and appends what it does to `transcript`, numbering new messages consecutively. Returns
  /// the new current time: `deadline_us`, or the earlier instant at which the program sent a message,
  /// answered a client or aborted. In virtual time, every thread is then waiting, and each changed state has
  /// been reported. In real time too, no event is later than the returned time, and that is never later than
  /// `deadline_us`. An error means that the test itself has failed.
  virtual Result<TimeUs> run_until(TimeUs deadline_us, Transcript& transcript) = 0;

  /// Returns for how long the servers have had to wait for a processor so far. It is 0 in virtual time. A run
  /// that lags gets longer to make progress.
  [[nodiscard]] virtual TimeUs lag_us() const { return 0; }

  /// Lists the blocked threads of the servers that are up, to explain a stall. The run cannot continue
  /// afterwards.
  virtual std::vector<BlockedThread> blocked_threads() { return {}; }
};

/// Creates the cluster of one run. It may be called from several threads at once.
using ClusterFactory = std::function<Result<std::unique_ptr<Cluster>>(const ClusterOptions&)>;

}  // namespace paxoscope::testing
