// What every part of a host uses: its settings, the outside world, and the way to ask for a round or to
// reply.
#pragma once

#include <utility>

#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/common/round_scheduler.h"
#include "node/node.h"

namespace paxoscope::native {

/// State that belongs to one of the host's jobs does not go here.
struct HostContext {
  /// Ends a request in the next round.
  void reply_later(NodeCore::Done done, Ending ending) {
    replies.push(std::move(done), std::move(ending));
    scheduler.wake();
  }
  void refuse_after_stop(NodeCore::Done done) {
    reply_later(std::move(done), {Ending::Kind::refused, kShuttingDown, Ending::Cause::stopped});
  }

  const NodeOptions options;
  const Protocol<Payload>& protocol;
  const ProtocolTraits& traits;
  HostRuntime& runtime;
  PeerNetwork& network;
  HostObserver* observer;  ///< Never null.
  RoundScheduler scheduler;
  ReplyQueue replies = {};
  PathCounters paths = {};
  bool running = true;  ///< Only Host::stop() changes it.
};

}  // namespace paxoscope::native
