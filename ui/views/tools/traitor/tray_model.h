// What the Traitor tool offers for the messages in the tray, and the action behind each offer. It draws
// nothing.
#pragma once

#include <string>
#include <vector>

#include "engine/run/run_types.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// Returns whether the message has not left its sender yet.
inline bool is_held(TrayState state) {
  return state == TrayState::waiting || state == TrayState::withheld;
}

/// The copies of one message that a played server has addressed to different receivers.
struct TrayGroup {
  std::vector<const TrayEntry*> rows;  ///< Never empty. They point into the observation.

  [[nodiscard]] const TrayEntry& first() const { return *rows.front(); }
  [[nodiscard]] uint64_t id() const { return first().message_id; }
  [[nodiscard]] size_t count(TrayState state) const;
};

/// Returns the tray's groups, oldest first.
std::vector<TrayGroup> group_tray(const ByzantineView& byzantine);
/// Returns the ID of the newest message that waits for the user's choice, or 0.
uint64_t newest_waiting(const ByzantineView& byzantine);

/// Returns whether the tray is the user's to empty. It is not while a script that does so runs undisturbed.
bool user_empties_tray(const Run& run);

/// Returns "view 1, index 1". A message without an index is placed by its request, if it names one.
std::string tray_position(const Observation& seen, const TrayEntry& entry);
/// Returns "2 to choose", "1 withheld" or "all sent".
std::string tray_progress(const TrayGroup& group);

/// One of the buttons in a receiver's row.
struct TrayOption {
  std::string word;
  uint64_t request = 0;  ///< The request whose colour the button takes, or 0.
  Lie lie = {};
  bool withholds = false;

  /// Returns whether this is what the user did with `entry`.
  [[nodiscard]] bool describes(const TrayEntry& entry) const;
  [[nodiscard]] Action action_for(const TrayEntry& entry) const;
};

/// Returns the honest message, then the most natural lie if there is one, and then Withhold.
std::vector<TrayOption> tray_options(const Observation& seen, const TrayEntry& entry);

/// Returns what a lie does to a message, as in "name y=2 instead".
std::string lie_phrase(const Lie& lie, const Observation& seen);
/// Returns "A withholds every Commit to C."
std::string standing_lie_sentence(const StandingLie& standing, const Observation& seen);
/// Returns "A is exempt" or "A and B are exempt" for the Byzantine servers, or else an empty string.
std::string exemption_phrase(const ByzantineView& byzantine, const std::vector<std::string>& names = {});
/// Returns a warning if more servers are Byzantine than the protocol tolerates, or else an empty string.
std::string tolerance_warning(const Observation& seen);

}  // namespace paxoscope::ui
