#include "ui/views/cluster/quorum_status.h"

#include "base/quantity.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/views/common/progress_watch.h"

namespace paxoscope::ui {

QuorumStatus quorum_status(const Frame& frame, const ServerView& server) {
  QuorumStatus status;
  if (server.status == ServerStatus::down) return status;
  if (server.has_quorum_mark) status.belief = server.quorum_connected;
  // A participant of an atomic commit needs no quorum of its own.
  if (kind_of(frame.observation).has_fixed_coordinator && server.id != frame.observation.servers.front().id)
    return status;
  if (frame.progress != nullptr && frame.progress->network().quorum_for(server.id).members != 0)
    status.fact = frame.progress->network().reaches_quorum(server.id);
  return status;
}

std::string quorum_fact_text(const Frame& frame, const ServerView& server) {
  const std::optional<bool> fact = quorum_status(frame, server).fact;
  if (!fact) return "";
  return concat(", reaches ", quantity(count_of(frame.progress->network().peers_of(server.id)), "server"),
                *fact ? ", which is a quorum" : ", which is not a quorum");
}

std::string quorum_belief_text(const ServerView& server) {
  if (!server.has_quorum_mark || server.status != ServerStatus::up) return "";
  // A server counts when its election timer expires.
  std::string age;
  for (const TimerView& timer : server.timers)
    if (timer.kind == TimerKind::election)
      age = concat(" ", (timer.period_us - timer.remaining_us) / 1000, " ms ago");
  return concat(", believes it is ", server.quorum_connected ? "" : "not ", "quorum-connected (it counted ",
                server.heard, " of ", server.members, " servers", age, ")");
}

}  // namespace paxoscope::ui
