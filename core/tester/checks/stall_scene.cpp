#include "checks/stall_scene.h"

#include <algorithm>

#include "checks/deadlock.h"
#include "checks/endings.h"

namespace paxoscope::testing {

namespace checks {

StallScene::StallScene(const Transcript& run, TimeUs calm_since_us, TimeUs calm_us, bool only_elections,
                       ServerSet connected_servers)
    : transcript(run),
      evidence(run.servers),
      waited_us(calm_us),
      elections_only(only_elections),
      connected(connected_servers & evidence.all_servers()),
      states(run.servers, kNever),
      lagging(evidence.all_servers()) {
  int64_t first_calm_command = INT64_MAX;
  for (EventIndex i = 0; i < run.events.size(); ++i) {
    const Event& event = run.events[i];
    evidence.add(run, i);
    if (event.time_us < calm_since_us) calm = i + 1;
    if (event.time_us < calm_since_us + calm_us / 2) settled = i + 1;
    if (const auto term = evidence.claimed_term(); term && i >= settled && contains(connected, event.server))
      leaders.try_emplace(*term, Leadership{event.server, i});

    int64_t newest_command = event.type == EventType::applied ? event.command : 0;
    if (event.type == EventType::snapshot_restored)
      for (const int64_t command : event.snapshot->commands)
        newest_command = std::max(newest_command, command);
    if (newest_command >= first_calm_command) lagging &= ~server_bit(event.server);
    if (event.type == EventType::state && !run.front_end.clients && contains(connected, event.server))
      states[event.server - 1] = i;
    if (event.type != EventType::proposed || i < calm) continue;
    first_calm_command = std::min(first_calm_command, event.command);
    if (i >= settled && event.accepted) first_accepted = std::min(first_accepted, i);
    if (i >= settled && !event.accepted) last_refused = i;
  }
  for (const EventIndex last : states)
    if (last != kNever && run.events[last].state->leads == true)
      leaders.try_emplace(run.events[last].state->term.value_or(0),
                          Leadership{run.events[last].server, last});
}

FailureBuilder StallScene::begin(ServerId culprit, const std::string& diagnosis) const {
  FailureBuilder failure(transcript, FailureKind::stall, culprit);
  std::string what = symptom.empty() ? "The servers agreed on no leader" : symptom;
  if (symptom.empty() && !elections_only)
    what = lagging == evidence.all_servers() || lagging == 0
               ? "No new command was applied"
               : concat(names_text(transcript, lagging), " applied no new command");
  const ServerSet outsiders = evidence.all_servers() & ~connected;
  failure.verdict(what, " in the ", span_text(waited_us),
                  outsiders == 0 ? " after the last fault"
                                 : concat(" in which only ", names_text(transcript, outsiders),
                                          count_of(outsiders) == 1 ? " was" : " were", " cut off"),
                  diagnosis.empty() ? "" : ": ", diagnosis, ".");
  return failure;
}

std::vector<const Message*> StallScene::requests(RaftType type, ServerId from, ServerId to) const {
  std::vector<const Message*> found;
  for (const Message& message : transcript.messages)
    if (message.sent >= settled && message.reply_to == 0 && message.raft.type == type &&
        contains(connected, message.from) && contains(connected, message.to) &&
        (from == 0 || message.from == from) && (to == 0 || message.to == to))
      found.push_back(&message);
  return found;
}

const Message* StallScene::reply_to(const Message& request) const {
  const MessageId reply = evidence.message(request.id).reply;
  return reply != 0 ? &transcript.message(reply) : nullptr;
}

}  // namespace checks

Failure describe_stall(const Transcript& transcript, TimeUs calm_since_us,
                       const std::vector<BlockedThread>& blocked, bool elections_only, TimeUs waited_us) {
  std::optional<Failure> failure = checks::find_deadlock(transcript, blocked, calm_since_us + waited_us);
  const checks::StallScene scene(transcript, calm_since_us, waited_us, elections_only);
  if (!failure) failure = checks::diagnose_elections(scene);
  if (!failure) failure = checks::diagnose_replication(scene);
  if (failure->story.empty() && !transcript.events.empty())
    failure->story.push_back(
        {static_cast<EventIndex>(transcript.events.size() - 1), "Nothing happens after this"});
  failure->stack = checks::waiting_places(transcript, blocked);
  return std::move(*failure);
}

}  // namespace paxoscope::testing
