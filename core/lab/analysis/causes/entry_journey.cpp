#include "analysis/causes/entry_journey.h"

#include <algorithm>
#include <optional>

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

/// A new leader adopts a log that any of this many latest messages to it may have carried.
constexpr size_t kMaxCarriers = 4 * kMaxServers;

/// Reads what the account says about one entry.
class JourneyTracer {
 public:
  JourneyTracer(const Account& account, LogIndex index, uint64_t identity)
      : timeline_(account.run().timeline()), identity_(identity) {
    for (const LogChange& change : account.log_changes())
      if (change.first <= index && index <= change.last) changes_.push_back(change);
  }

  /// Returns the step at which `server`, which holds the entry at event `last`, got it.
  [[nodiscard]] JourneyStep arrival_at(ServerId server, uint64_t last) const {
    JourneyStep step{.server = server, .event = held_since(server, last).value_or(0)};
    if (step.event == 0) return step;
    const ArrowRecord* carrier = carrier_to(server, step.event);
    step.kind = carrier != nullptr ? JourneyStep::Kind::received : JourneyStep::Kind::appended;
    step.message_id = carrier != nullptr ? carrier->message_id : timeline_.origins[step.event].message_id;
    step.source = carrier != nullptr ? carrier->from : 0;
    return step;
  }

  /// Returns the last event up to `last` at which `server` learned that the index is decided, or 0.
  [[nodiscard]] uint64_t decision_at(ServerId server, uint64_t last) const {
    uint64_t event = 0;
    for (const LogChange& change : changes_)
      if (change.server == server && change.event <= last && change.kind == LogChange::Kind::decided)
        event = change.event;
    return event;
  }

 private:
  /// Returns nothing unless `server` holds the entry after `event`.
  [[nodiscard]] std::optional<uint64_t> held_since(ServerId server, uint64_t event) const {
    std::optional<uint64_t> since;
    for (const LogChange& change : changes_) {
      if (change.server != server || change.event > event || change.kind == LogChange::Kind::decided)
        continue;
      // A server that has compacted the entry can still pass it on, in a snapshot.
      const bool holds = change.identity == identity_ || change.kind == LogChange::Kind::compacted;
      since = holds ? std::optional(since.value_or(change.event)) : std::nullopt;
    }
    return since;
  }

  /// Returns the latest message that `server` had received by `event` from a server with the entry, or null.
  [[nodiscard]] const ArrowRecord* carrier_to(ServerId server, uint64_t event) const {
    for (size_t seen = 0; event > changes_.front().event && seen < kMaxCarriers; --event) {
      const ArrowRecord* message = timeline_.arrow(timeline_.origins[event].message_id);
      if (message == nullptr || message->to != server || message->fate != MessageFate::delivered ||
          message->end_event != event || message->family == MessageFamily::heartbeat)
        continue;
      ++seen;
      if (message->from != server && held_since(message->from, message->sent_event)) return message;
    }
    return nullptr;
  }

  const Timeline& timeline_;
  uint64_t identity_;
  LogChanges changes_;
};

}  // namespace

std::vector<JourneyStep> entry_journey(const Account& account, ServerId server, LogIndex index) {
  const Simulation& simulation = *account.run().simulation();
  const World& world = simulation.state().world;
  const World::Host* host = world.host(server);
  const Command* command = host != nullptr ? host->storage().at(index) : nullptr;
  if (command == nullptr) return {};
  const Timeline& timeline = simulation.timeline();
  const JourneyTracer tracer(account, index, host->storage().identity(index));
  std::vector<JourneyStep> steps = {tracer.arrival_at(server, simulation.event())};
  while (steps.back().kind == JourneyStep::Kind::received)
    steps.push_back(
        tracer.arrival_at(steps.back().source, timeline.arrow(steps.back().message_id)->sent_event));

  const History& history = world.history();
  for (uint64_t at = history.length(); at > 0; --at) {
    const HistoryEvent& request = history.at(at);
    if (request.ends() || request.event > steps.back().event ||
        request.command.identity() != command->identity())
      continue;
    steps.push_back({JourneyStep::Kind::proposed, request.server, request.event});
    break;
  }
  std::reverse(steps.begin(), steps.end());

  if (host->storage().facts().decided < index) return steps;
  const uint64_t event = std::max(tracer.decision_at(server, simulation.event()), steps.back().event);
  steps.push_back({JourneyStep::Kind::decided, server, event, 0, timeline.origins[event].message_id});
  return steps;
}

std::string describe_journey_step(const Simulation& simulation, const JourneyStep& step) {
  const std::vector<std::string>& names = simulation.state().world.config().names;
  const ProtocolWords& words = simulation.protocol().info().words;
  const std::string server = server_name(names, step.server);
  std::string message;
  if (const ArrowRecord* arrow = simulation.timeline().arrow(step.message_id))
    message =
        concat(server_name(names, arrow->from), "'s ", arrow->name,
               arrow->epoch ? concat(" (", words.epoch, " ", ballot_name(names, arrow->epoch), ")") : "");
  switch (step.kind) {
    case JourneyStep::Kind::initial:
      return server + " had it when the run began";
    case JourneyStep::Kind::proposed:
      return "It was proposed at " + server;
    case JourneyStep::Kind::appended:
      return concat(server, " appended it", message.empty() ? "" : " after ", message);
    case JourneyStep::Kind::received:
      return concat(server, " got it in ", message);
    case JourneyStep::Kind::decided:
      break;
  }
  return concat(server, " learned that it is ", words.final, message.empty() ? "" : " from ", message);
}

}  // namespace paxoscope
