#include "ui/chrome/action_keys.h"

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr ActionKey kActionKeys[] = {{'V', ActionKind::propose, PickableAction::propose},
                                     {'C', ActionKind::crash, PickableAction::crash},
                                     {'R', ActionKind::restart, PickableAction::restart},
                                     {'X', ActionKind::partition, PickableAction::partition},
                                     {'H', ActionKind::heal_all, PickableAction::none},
                                     {'E', ActionKind::fire, PickableAction::time_out}};

}  // namespace

const ActionKey* typed_action(unsigned character) {
  if (ImGui::GetIO().KeyShift) return nullptr;
  for (const ActionKey& key : kActionKeys)
    if (key_cap(character) == static_cast<unsigned>(key.letter)) return &key;
  return nullptr;
}

std::optional<ServerId> typed_server(const ActionPicker& picker, const Observation& seen,
                                     unsigned character) {
  if (!picker.waits()) return std::nullopt;
  const unsigned key = key_cap(character);
  for (const ServerView& server : seen.servers)
    if (!is_twin(server.id) && (key == 'A' + server.id - 1 || (server.id <= 9 && key == '0' + server.id)))
      return server.id;
  return std::nullopt;
}

bool is_apply_key_pressed(const ActionPicker& picker, const Observation& seen) {
  return key_pressed(ImGuiKey_Enter) && picker.can_apply(seen);
}

std::string action_key_hint(PickableAction action) {
  const char* rest = action == PickableAction::none        ? ""
                     : action == PickableAction::partition ? ", then the letters of one side, then Enter"
                                                           : ", then a server's letter";
  for (const ActionKey& key : kActionKeys)
    if (key.action == action) return concat("Key: ", std::string_view(&key.letter, 1), rest);
  return {};
}

std::vector<KeyLine> action_key_lines() {
  return {{"V  C  R", "propose, crash, restart"},
          {"X  H  E", "partition, heal, time out"},
          {"A–I, 1–9", "choose the action's server"},
          {"Enter", "apply the partition"}};
}

}  // namespace paxoscope::ui
