#include "node/host/peer_formats.h"

#include "base/assert.h"
#include "node/host/peer_notices.h"

namespace paxoscope::native {

void PeerFormats::record(const Hello& hello) {
  PAXO_ASSERT(hello.id != 0 && hello.id != self_);
  const ServerSet bit = server_bit(hello.id);
  with_format_2_ = hello.has_format_2() ? with_format_2_ | bit : with_format_2_ & ~bit;
  without_format_2_ &= ~with_format_2_;
  before_0_4_ = hello.is_since_0_4() ? before_0_4_ & ~bit : before_0_4_ | bit;
  record_older(bit);
  if (contains(without_format_3_, hello.id) == hello.has_format_3()) {
    without_format_3_ ^= bit;
    changed_ = true;
  }
  PAXO_ASSERT((with_format_2_ & without_format_2_) == 0);
}

void PeerFormats::record_older(ServerSet servers) {
  const ServerSet added = servers & ~(with_format_2_ | without_format_2_ | server_bit(self_));
  without_format_2_ |= added;
  needs_checkpoint_ = needs_checkpoint_ || (added != 0 && !requires_format_2_);
}

void PeerFormats::report_older(ServerSet members, ServerSet recipients) {
  const ServerSet older = without_format_2_ & members;
  if (older == 0 || requires_format_2_) return;
  for (const ServerId id : servers_in(recipients & ~without_format_2_ & ~server_bit(self_)))
    send_notice(network_, id, PeerNotice::older_members, older);
}

void PeerFormats::require_format_2() {
  if (std::exchange(requires_format_2_, true)) return;
  for (const ServerId id : servers_in(without_format_2_)) network_.hang_up(id);
}

void PeerFormats::enforce_format_3() {
  if (without_format_3_ == 0 || !options_.requires_format_3()) return;
  for (const ServerId id : servers_in(without_format_3_)) network_.hang_up(id);
}

bool PeerFormats::is_too_old(const Hello& hello) const {
  return (requires_format_2_ && !hello.has_format_2()) ||
         (!hello.has_format_3() && options_.requires_format_3());
}

bool PeerFormats::may_number_writes(ServerSet members) const {
  if (requires_format_2_) return true;
  if (!options_.number_writes) return false;
  for (const ServerId id : servers_in(without_format_2_))
    if (network_.accepted(id)) return false;
  return (members & ~server_bit(self_) & ~with_format_2_) == 0;
}

}  // namespace paxoscope::native
