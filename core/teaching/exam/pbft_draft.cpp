#include "exam/pbft_draft.h"

#include <utility>

#include "base/text.h"
#include "view/lookup.h"
#include "world/describe.h"

namespace paxoscope::exam {

std::vector<MessageView> messages_in_flight(const Draft& run) {
  std::vector<MessageView> messages;
  for (const World::Flight* flight : run.world().flights()) messages.push_back(seen(run.world(), *flight));
  return messages;
}

void deliver_matching(Draft& run, const MessageFilter& filter) {
  for (bool delivered = true; delivered;) {
    delivered = false;
    for (const MessageView& message : messages_in_flight(run))
      if (filter(message)) delivered |= run.act(concat("deliver ", message.id));
  }
}

void drop_matching(Draft& run, const MessageFilter& filter) {
  // One action drops many messages, which keeps the question's link short.
  constexpr size_t kMaxListBytes = kMaxActionLength - 32;
  std::string ids;
  for (const MessageView& message : messages_in_flight(run)) {
    if (filter(message)) append_item(ids, ",", message.id);
    if (ids.size() > kMaxListBytes) run.act("drop " + std::exchange(ids, {}));
  }
  if (!ids.empty()) run.act("drop " + ids);
}

void drop_everything(Draft& run) {
  drop_matching(run, [](const MessageView&) { return true; });
}

void sign_without_sending(Draft& run, std::string_view command) {
  run.act(concat("propose A ", command));
  run.act(concat("drop ", messages_in_flight(run).back().id));
}

ServerView view_of_server(const Draft& run, ServerId id) {
  constexpr LogWindow kWholeLog{1, 16};
  return *server_of(describe(run.world(), kWholeLog), id);
}

}  // namespace paxoscope::exam
