// Sends Status, and answers a peer's Status with whatever that peer is missing (Z10).
#pragma once

#include <vector>

#include "base/hash_members.h"
#include "pbft/checkpoints.h"
#include "pbft/context.h"
#include "pbft/view_changer.h"

namespace paxoscope::pbft {

/// A Status often crosses the messages that it seems to be missing. So a server repeats only what it already
/// had when the peer's previous Status arrived, and a run without faults has no retransmissions.
class Retransmitter {
 public:
  static void send_status(Context& context, const ViewChanger& views, bool urgent);
  void handle(Context& context, const Status& status, const ViewChanger& views,
              const Checkpoints& checkpoints);
  void add_to(Hasher& hasher) const;

 private:
  /// How far this server had got at some moment.
  struct Progress {
    View view = 0;
    View entered = 0;
    LogIndex low_watermark = 0;
    LogIndex executed = 0;
    LogIndex last_index = 0;

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher, add(view, entered, low_watermark, executed, last_index));
    }
  };

  static void repeat_view_change(Context& context, const Status& status, const Progress& due,
                                 const ViewChanger& views);
  /// Returns the index up to which the peer will have executed once the Transfer has arrived.
  static LogIndex send_transfer(Context& context, const Status& status, const Progress& due);
  static void repeat_votes(Context& context, const Status& status, const Progress& due, LogIndex after,
                           const Checkpoints& checkpoints);

  std::vector<Progress> at_previous_status_;  ///< By the peer's position among the members.
};

}  // namespace paxoscope::pbft
