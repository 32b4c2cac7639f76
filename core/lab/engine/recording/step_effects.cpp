#include "engine/recording/step_effects.h"

#include <algorithm>

#include "base/text.h"
#include "engine/recording/line_titles.h"
#include "view/message_text.h"

namespace paxoscope::traces {
namespace {

void append_effect(std::string& text, const std::string& sentence) {
  if (!sentence.empty()) append_item(text, " ", sentence, sentence.ends_with('.') ? "" : ".");
}

/// Returns "It sends AppendEntries (entry 4) to S1, S2", for the first few different messages of the event.
std::string sent_messages(const EventStore& store, uint64_t event) {
  constexpr size_t kMaxListed = 3;
  const std::vector<ArrowRecord>& arrows = store.timeline().timeline().arrows;
  std::vector<std::pair<std::string, ServerSet>> groups;
  for (auto arrow = std::partition_point(arrows.begin(), arrows.end(),
                                         [event](const ArrowRecord& one) { return one.sent_event < event; });
       arrow != arrows.end() && arrow->sent_event == event; ++arrow) {
    const std::string brief = brief_text(*arrow);
    const std::string message = brief.empty() ? arrow->name : concat(arrow->name, " (", brief, ")");
    const auto same = std::find_if(groups.begin(), groups.end(),
                                   [&message](const auto& group) { return group.first == message; });
    if (same != groups.end())
      same->second |= server_bit(arrow->to);
    else if (groups.size() < kMaxListed)
      groups.emplace_back(message, server_bit(arrow->to));
  }
  std::string text;
  for (const auto& [message, receivers] : groups)
    text += concat(text.empty() ? "It sends " : "; ", message, " to ", store.names().list(receivers));
  return text;
}

}  // namespace

std::string step_effects(const EventStore& store, uint64_t event) {
  std::string text;
  if (const TestedRun* test = store.test().run()) {
    if (const StoryEvent* step = test->story_at(event)) append_effect(text, step->detail);
    if (event == test->event)
      append_effect(text, test->rule.empty() && text.empty() ? test->verdict : test->rule);
  }
  const ServerId server = store.timeline().timeline().origins[event].server;
  if (!text.empty() || !store.test().from_test() || !store.servers().contains(server)) return text;
  const Versioned<ServerState>& state = store.servers().at(server).state();
  const std::string change =
      state_change(store.names().of(server), state.at(event - 1), state.at(event), store.words());
  if (change != store.title(event)) append_effect(text, change);
  append_effect(text, sent_messages(store, event));
  return text;
}

}  // namespace paxoscope::traces
