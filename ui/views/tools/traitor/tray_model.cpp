#include "ui/views/tools/traitor/tray_model.h"

#include <algorithm>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/draw.h"
#include "ui/kit/names.h"
#include "ui/kit/view.h"
#include "ui/views/logs/request_colours.h"
#include "view/describe_text.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

bool are_copies(const TrayEntry& a, const TrayEntry& b) {
  return a.from == b.from && a.held_event == b.held_event && type_of(a) == type_of(b) && a.epoch == b.epoch &&
         a.slot == b.slot;
}

bool allows_lie(const TrayEntry& entry, LieKind kind) {
  return std::find(entry.lies.begin(), entry.lies.end(), kind) != entry.lies.end();
}

/// Returns the signed request that the row offers instead of the message's own: the one that the user has
/// sent, or else the newest. Null if clients have signed no other.
const SignedRequestView* rival_request(const ByzantineView& byzantine, const TrayEntry& entry) {
  const SignedRequestView* rival = nullptr;
  for (const SignedRequestView& request : byzantine.requests) {
    if (request.request == entry.slot.request) continue;
    rival = &request;
    if (entry.told.kind == LieKind::other_request && entry.told.request.view() == request.command) break;
  }
  return rival;
}

}  // namespace

size_t TrayGroup::count(TrayState state) const {
  return static_cast<size_t>(
      std::count_if(rows.begin(), rows.end(), [state](const TrayEntry* row) { return row->state == state; }));
}

std::vector<TrayGroup> group_tray(const ByzantineView& byzantine) {
  std::vector<TrayGroup> groups;
  for (const TrayEntry& entry : byzantine.tray) {
    auto group = groups.rbegin();
    while (group != groups.rend() && group->first().held_event == entry.held_event &&
           !are_copies(group->first(), entry))
      ++group;
    if (group != groups.rend() && are_copies(group->first(), entry))
      group->rows.push_back(&entry);
    else
      groups.push_back({{&entry}});
  }
  return groups;
}

uint64_t newest_waiting(const ByzantineView& byzantine) {
  uint64_t newest = 0;
  for (const TrayEntry& entry : byzantine.tray)
    if (entry.state == TrayState::waiting) newest = entry.message_id;
  return newest;
}

bool user_empties_tray(const Run& run) {
  if (!run.journal().empty()) return true;
  for (const ScenarioStep& step : run.scenario().steps) {
    for (const Action& action : step.actions) {
      const bool chooses = action.kind == ActionKind::send_held || action.kind == ActionKind::withhold ||
                           action.kind == ActionKind::lie;
      if (chooses && !action.standing) return false;
    }
  }
  return true;
}

std::string tray_position(const Observation& seen, const TrayEntry& entry) {
  std::string position = entry.epoch ? epoch_chip_text(entry.epoch, seen.words, seen.names) : "";
  if (entry.slot.index != 0)
    append_item(position, ", ", "index ", entry.slot.index);
  else if (entry.slot.request != 0)
    append_item(position, ", ", request_name(seen, entry.slot.request));
  return position;
}

std::string tray_progress(const TrayGroup& group) {
  if (const size_t waiting = group.count(TrayState::waiting)) return concat(waiting, " to choose");
  if (const size_t withheld = group.count(TrayState::withheld)) return concat(withheld, " withheld");
  return group.rows.size() == 1 ? "sent" : "all sent";
}

bool TrayOption::describes(const TrayEntry& entry) const {
  if (is_held(entry.state)) return withholds && entry.state == TrayState::withheld;
  return !withholds && lie.kind == entry.told.kind &&
         (lie.kind != LieKind::other_request || lie.request == entry.told.request);
}

Action TrayOption::action_for(const TrayEntry& entry) const {
  const ActionKind kind = withholds                   ? ActionKind::withhold
                          : lie.kind == LieKind::none ? ActionKind::send_held
                                                      : ActionKind::lie;
  return {.kind = kind, .message_id = entry.message_id, .lie = lie};
}

std::vector<TrayOption> tray_options(const Observation& seen, const TrayEntry& entry) {
  std::vector<TrayOption> options = {{.word = "Send", .request = entry.slot.request}};
  if (allows_lie(entry, LieKind::wrong_reply)) {
    options.push_back({.word = "Falsify", .lie = {.kind = LieKind::wrong_reply}});
  } else if (allows_lie(entry, LieKind::corrupt_snapshot)) {
    options.push_back({.word = "Corrupt", .lie = {.kind = LieKind::corrupt_snapshot}});
  } else if (allows_lie(entry, LieKind::other_request) && entry.slot.request != 0) {
    options.front().word = "Send " + request_name(seen, entry.slot.request);
    if (const SignedRequestView* rival = rival_request(seen.byzantine, entry))
      options.push_back({.word = "Send " + rival->command,
                         .request = rival->request,
                         .lie = {.kind = LieKind::other_request, .request = ShortText(rival->command)}});
  }
  options.push_back({.word = "Withhold", .withholds = true});
  return options;
}

std::string lie_phrase(const Lie& lie, const Observation& seen) {
  const std::string_view request = lie.request.view().empty() ? "another request" : lie.request.view();
  switch (lie.kind) {
    case LieKind::none:
      return "change nothing";
    case LieKind::other_request:
      return concat("name ", request, " instead");
    case LieKind::next_view:
      return concat("use the next ", seen.words.epoch);
    case LieKind::previous_view:
      return concat("use the previous ", seen.words.epoch);
    case LieKind::next_index:
      return "use the next index";
    case LieKind::previous_index:
      return "use the previous index";
    case LieKind::far_index:
      return "use an index above the high watermark";
    case LieKind::wrong_reply:
      return "report a false result";
    case LieKind::omit_certificate:
      return "omit a certificate";
    case LieKind::invent_certificate:
      return concat("invent a certificate for ", request);
    case LieKind::corrupt_snapshot:
      return "corrupt the snapshot";
    case LieKind::forge:
      return concat("forge it in ", server_name(seen, lie.in_name_of), "'s name");
  }
  return {};
}

std::string standing_lie_sentence(const StandingLie& standing, const Observation& seen) {
  const std::string receiver = standing.to == 0                    ? ""
                               : standing.to == kClientAddressBase ? " to a client"
                                                                   : " to " + server_name(seen, standing.to);
  const std::string messages =
      concat("every ", standing.type.view().empty() ? "message" : standing.type.view(), receiver);
  if (standing.lie.kind == LieKind::none)
    return concat(server_name(seen, standing.from), " withholds ", messages, ".");
  return concat(server_name(seen, standing.from), " alters ", messages, ": ", lie_phrase(standing.lie, seen),
                ".");
}

std::string exemption_phrase(const ByzantineView& byzantine, const std::vector<std::string>& names) {
  if (byzantine.marked == 0) return {};
  return concat(listed_names(names, byzantine.marked), count_of(byzantine.marked) == 1 ? " is" : " are",
                " exempt");
}

std::string tolerance_warning(const Observation& seen) {
  const ByzantineView& byzantine = seen.byzantine;
  const uint32_t marked = count_of(byzantine.marked);
  if (marked <= byzantine.tolerated) return {};
  if (!byzantine.is_signed)
    return concat(protocol_name(seen.protocol),
                  " tolerates no Byzantine server, so its invariants can fail.");
  return concat(quantity(marked, "server is", "servers are"),
                " Byzantine, but this cluster tolerates only f = ", byzantine.tolerated,
                ". Its invariants can fail.");
}

}  // namespace paxoscope::ui
