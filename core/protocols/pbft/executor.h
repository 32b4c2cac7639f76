// The state machine: it executes committed requests in index order, and replies to their clients (Z4).
#pragma once

#include "base/shared.h"
#include "pbft/checkpoints.h"
#include "pbft/context.h"

namespace paxoscope::pbft {

class Executor {
 public:
  /// After a restart, rebuilds the state and the unstable checkpoints from the snapshot and the log.
  void restore(const Context& context, Checkpoints& checkpoints);
  /// Executes what has committed. Returns whether that included a request that had not executed before.
  bool execute_committed(Context& context, Checkpoints& checkpoints);
  /// Replaces the state with a verified snapshot of a later index.
  void install(Context& context, LogIndex index, const KeyValues& state);

  /// Returns whether the request has executed, or can no longer do so because its client's next one has.
  bool has_executed(const Command& request) const;
  /// Sends the saved reply, if it is still the client's latest.
  void repeat_reply(Context& context, const Command& request) const;

 private:
  Shared<KeyValues> state_;  ///< It follows from the storage, so it is not hashed.
};

}  // namespace paxoscope::pbft
