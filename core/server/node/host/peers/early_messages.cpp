#include "node/host/peers/early_messages.h"

#include <algorithm>
#include <utility>

namespace paxoscope::native {

bool EarlyMessages::redeliver(Replica<Payload>& replica, const Facts& facts, int64_t now_ms) {
  if (now_ms >= expires_ms_) messages_.clear();
  expires_ms_ = messages_.empty() ? kNoDeadline : std::min(expires_ms_, now_ms + kMaxAgeMs);
  if (facts.runs <= started_) return false;
  // The designated leader of a configuration takes proposals only once its start is durable.
  const Aims aims = replica.aims();
  if (!facts.leads && aims.stands && aims.stands == aims.follows) return false;
  started_ = facts.runs;
  expires_ms_ = kNoDeadline;
  const std::vector<Envelope> early = std::exchange(messages_, {});
  for (const Envelope& message : early) replica.deliver(message);
  return !early.empty();
}

}  // namespace paxoscope::native
