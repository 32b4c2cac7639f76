#include "analysis/causes/entry_journey.h"

#include <algorithm>
#include <functional>

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

/// A new leader adopts a log that any of this many latest messages to it may have carried.
constexpr size_t kMaxCarriers = 4 * kMaxServers;

using WorldCondition = std::function<bool(const World&)>;

/// Returns an event up to `last` at which `holds` became true, or 0 if it may always have been. It must hold
/// at `last`. Bisection replays little, and an entry is rarely removed from a log and then restored.
uint64_t event_that_made_true(const Simulation& simulation, const WorldCondition& holds, uint64_t last) {
  uint64_t first = 0;
  while (first < last) {
    const uint64_t middle = first + (last - first) / 2;
    if (holds(simulation.state_at(middle).world))
      last = middle;
    else
      first = middle + 1;
  }
  return last;
}

class JourneyTracer {
 public:
  JourneyTracer(const Simulation& simulation, LogIndex index, uint64_t identity)
      : simulation_(simulation), timeline_(simulation.timeline()), index_(index), identity_(identity) {}

  /// Returns the step at which `server`, which holds the entry at event `last`, got it.
  [[nodiscard]] JourneyStep arrival_at(ServerId server, uint64_t last) const {
    JourneyStep step{.server = server};
    step.event = event_that_made_true(
        simulation_, [&](const World& world) { return has_entry(world, server); }, last);
    if (step.event == 0) return step;
    const ArrowRecord* carrier = carrier_to(server, step.event);
    step.kind = carrier != nullptr ? JourneyStep::Kind::received : JourneyStep::Kind::appended;
    step.message_id = carrier != nullptr ? carrier->message_id : timeline_.origins[step.event].message_id;
    step.source = carrier != nullptr ? carrier->from : 0;
    return step;
  }

 private:
  [[nodiscard]] bool has_entry(const World& world, ServerId server) const {
    const World::Host* host = world.host(server);
    if (host == nullptr) return false;
    // A server that has compacted the entry can still pass it on, in a snapshot.
    return host->storage().identity(index_) == identity_ || host->storage().facts().gone >= index_;
  }

  /// Returns the latest message that `server` had received by `event` from a server with the entry, or null.
  [[nodiscard]] const ArrowRecord* carrier_to(ServerId server, uint64_t event) const {
    const RunState before = simulation_.state_at(event - 1);
    const auto& hosts = before.world.hosts();
    if (std::none_of(hosts.begin(), hosts.end(),
                     [&](const World::Host& host) { return has_entry(before.world, host.id); }))
      return nullptr;
    for (size_t seen = 0; event > 0 && seen < kMaxCarriers; --event) {
      const ArrowRecord* message = timeline_.arrow(timeline_.origins[event].message_id);
      if (message == nullptr || message->to != server || message->fate != MessageFate::delivered ||
          message->end_event != event || message->family == MessageFamily::heartbeat)
        continue;
      ++seen;
      if (message->from != server &&
          has_entry(simulation_.state_at(message->sent_event).world, message->from))
        return message;
    }
    return nullptr;
  }

  const Simulation& simulation_;
  const Timeline& timeline_;
  LogIndex index_;
  uint64_t identity_;
};

}  // namespace

std::vector<JourneyStep> entry_journey(const Simulation& simulation, ServerId server, LogIndex index) {
  const World& world = simulation.state().world;
  const World::Host* host = world.host(server);
  const Command* command = host != nullptr ? host->storage().at(index) : nullptr;
  if (command == nullptr) return {};
  const Timeline& timeline = simulation.timeline();
  const JourneyTracer tracer(simulation, index, host->storage().identity(index));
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

  const auto knows_decided = [&](const World& moment) {
    return moment.host(server) != nullptr && moment.host(server)->storage().facts().decided >= index;
  };
  if (!knows_decided(world)) return steps;
  const uint64_t event =
      std::max(event_that_made_true(simulation, knows_decided, simulation.event()), steps.back().event);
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
