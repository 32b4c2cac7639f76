// Mistakes on purpose: what Viewstamped Replication does in place of a rule that is switched off.
#include <algorithm>

#include "vr/vr.h"

namespace paxoscope::vr {

/// Without V1.status a server takes operations of the view that it is leaving.
bool Vr::still_serves(View view) const {
  return !on(Switch::V1_status) && status_ == Status::changing && view == values().last_normal;
}

/// Without V5.write, V6.view or V6.log a crash loses what the rule would have put on the disk.
void Vr::forget_what_was_not_kept() {
  if (!on(Switch::V5_write)) edit().last_normal = 1;
  if (!on(Switch::V6_view)) edit().view = values().last_normal;
  if (!on(Switch::V6_log)) edit_log().operations.truncate(std::max(values().commit, log().gone()));
}

/// Without V8.together a server takes up a newer view before that view's log has come.
void Vr::enter_without_log(View view) {
  edit().view = edit().last_normal = view;
  status_ = Status::normal;
}

}  // namespace paxoscope::vr
