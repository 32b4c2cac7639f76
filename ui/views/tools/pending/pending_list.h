// Which messages in flight the Pending tool lists, and in what order. It draws nothing.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/run/run_types.h"
#include "view/observation.h"

namespace paxoscope::ui {

struct PendingFilter {
  ServerId server = 0;  ///< Not 0: only messages from or to this server.
  std::string kind;     ///< Not empty: only messages with this type ID.
};

using PendingMessages = std::vector<const MessageView*>;

/// Messages whose receiver is down. They can be delivered once it has restarted.
struct WaitingMessages {
  ServerId receiver = 0;
  PendingMessages messages;
};

/// Every message that passes the filter is in exactly one list. Each list is newest first, and points into
/// the observation.
struct PendingGroups {
  PendingMessages current;
  std::vector<WaitingMessages> waiting;  ///< Ascending by receiver.
  PendingMessages stale;
  PendingMessages held;  ///< They have not left a played server's tray.
};

PendingGroups group_pending(const Observation& observation, const PendingFilter& filter);

/// Reorders `messages` so that those in `shown_ids` keep their rows as far as possible: a new message takes
/// the row of one that has gone, or else goes to the end.
void keep_rows(PendingMessages& messages, const std::vector<uint64_t>& shown_ids);

/// Returns the fewest actions that drop all of `messages` without exceeding kMaxActionLength.
std::vector<Action> drop_actions(const PendingMessages& messages);

}  // namespace paxoscope::ui
