#include "ui/views/tools/pending/pending_list.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "view/lookup.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

bool passes_filter(const MessageView& message, const PendingFilter& filter) {
  return (filter.server == 0 || message.from == filter.server || message.to == filter.server) &&
         (filter.kind.empty() || type_of(message) == filter.kind);
}

PendingMessages& waiting_for(std::vector<WaitingMessages>& waiting, ServerId receiver) {
  auto group = std::find_if(waiting.begin(), waiting.end(),
                            [&](const WaitingMessages& one) { return one.receiver >= receiver; });
  if (group == waiting.end() || group->receiver != receiver) group = waiting.insert(group, {receiver, {}});
  return group->messages;
}

}  // namespace

PendingGroups group_pending(const Observation& observation, const PendingFilter& filter) {
  PendingGroups groups;
  for (auto message = observation.messages.rbegin(); message != observation.messages.rend(); ++message) {
    if (!passes_filter(*message, filter)) continue;
    const ServerView* receiver = server_of(observation, message->to);
    if (message->tray == TrayState::waiting || message->tray == TrayState::withheld)
      groups.held.push_back(&*message);
    else if (message->stale)
      groups.stale.push_back(&*message);
    else if (receiver != nullptr && receiver->status == ServerStatus::down)
      waiting_for(groups.waiting, message->to).push_back(&*message);
    else
      groups.current.push_back(&*message);
  }
  return groups;
}

void keep_rows(PendingMessages& messages, const std::vector<uint64_t>& shown_ids) {
  PendingMessages rows(shown_ids.size(), nullptr), arrived;
  for (const MessageView* message : messages) {
    const auto shown = std::find(shown_ids.begin(), shown_ids.end(), message->id);
    if (shown == shown_ids.end())
      arrived.push_back(message);
    else
      rows[static_cast<size_t>(std::distance(shown_ids.begin(), shown))] = message;
  }
  auto next = arrived.begin();
  for (const MessageView*& row : rows)
    if (row == nullptr && next != arrived.end()) row = *next++;
  rows.insert(rows.end(), next, arrived.end());
  std::erase(rows, nullptr);
  messages = std::move(rows);
}

std::vector<Action> drop_actions(const PendingMessages& messages) {
  std::vector<Action> actions;
  for (const MessageView* message : messages) {
    if (!actions.empty()) {
      actions.back().more_messages.push_back(message->id);
      if (format_action(actions.back()).size() <= kMaxActionLength) continue;
      actions.back().more_messages.pop_back();
    }
    actions.push_back({.kind = ActionKind::drop, .message_id = message->id});
  }
  return actions;
}

}  // namespace paxoscope::ui
