// The keys that act on a run. They are the same in the lab, in an assignment and in "What if…".
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ui/chrome/help_card.h"
#include "ui/kit/action_picker.h"

namespace paxoscope::ui {

struct ActionKey {
  char letter;
  ActionKind kind;
  PickableAction action;  ///< Heal needs no server, and so has none.
};

/// Returns the action whose key is `character`, or null. With Shift, the letters are free for other uses.
const ActionKey* typed_action(unsigned character);
/// Returns the server that `character` chooses for the waiting action: B or 2 for the second.
std::optional<ServerId> typed_server(const ActionPicker& picker, const Observation& seen, unsigned character);
/// Returns whether Enter was pressed in this frame, and the picker has a partition to apply.
bool is_apply_key_pressed(const ActionPicker& picker, const Observation& seen);

/// Returns the tooltip that names the keys of `action`. PickableAction::none stands for Heal.
std::string action_key_hint(PickableAction action);
std::vector<KeyLine> action_key_lines();

/// Returns a letter as it is printed on its key, and any other character unchanged.
constexpr unsigned key_cap(unsigned character) {
  return character >= 'a' && character <= 'z' ? character - 'a' + 'A' : character;
}

}  // namespace paxoscope::ui
