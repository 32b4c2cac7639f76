// Mistakes on purpose: what Viewstamped Replication does in place of a rule that is switched off.
#include <algorithm>

#include "vr/vr.h"

namespace paxoscope::vr {

/// Without V5.write, V6.view or V6.log a crash loses what the rule would have put on the disk.
void Vr::forget_what_was_not_kept() {
  if (!PAXO_STEP(lines_, "restart.normal", on(Switch::V5_write), values().last_normal != 1, "{}",
                 values().last_normal))
    edit().last_normal = 1;
  if (!PAXO_STEP(lines_, "restart.view", on(Switch::V6_view), values().view != values().last_normal, "{}",
                 values().view))
    edit().view = values().last_normal;
  const LogIndex committed = std::max(values().commit, log().gone());
  if (!PAXO_STEP(lines_, "restart.log", on(Switch::V6_log), log().length() > committed, "op-number {}",
                 log().length()))
    edit_log().operations.truncate(committed);
}

/// Without V8.together a server takes up a newer view before that view's log has come.
void Vr::enter_without_log(View view) {
  edit().view = edit().last_normal = view;
  status_ = Status::normal;
}

}  // namespace paxoscope::vr
