#include "analysis/causes/leader_text.h"

#include <algorithm>

#include "analysis/availability/verdict_text.h"
#include "base/quantity.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

constexpr size_t kMaxNamedFutures = 3;

/// Fills in the cause and its effect.
void describe_cause(const ObservedRun& run, const LeaderChange& change, LeaderChangeText& text) {
  const Timeline& timeline = run.timeline();
  const std::vector<std::string> names = run.names();
  const ProtocolWords words = run.protocol() != nullptr ? run.protocol()->words : ProtocolWords();
  const char* leader = words.leader;
  const std::string previous = concat(leader, ", ", server_name(names, change.previous));
  text.cause = run.beginning(change.cause_event);
  // A server's name keeps its case.
  if (!text.cause.starts_with(server_name(names, timeline.origins[change.cause_event].server)))
    text.cause = capital(text.cause);
  switch (change.cause) {
    case LeaderChange::Cause::start:
      text.cause = run.simulation() != nullptr ? "The run starts" : "The recording starts";
      text.effect = concat("There was no ", run.simulation() != nullptr ? "" : "known ", leader, " yet");
      return;
    case LeaderChange::Cause::reconfiguration:
      text.cause = "Reconfiguration";
      text.effect = change.epoch.configuration > 1
                        ? concat("Configuration ", change.epoch.configuration, " needed a ", leader)
                        : concat("It removed the ", previous);
      return;
    case LeaderChange::Cause::leader_stopped:
      text.effect = concat("The ", previous, ", stopped");
      return;
    case LeaderChange::Cause::leader_cut_off:
      text.effect = concat("The ", previous, ", lost its quorum");
      return;
    case LeaderChange::Cause::missed_message:
      text.effect = describe_timeout_cause(*change.timeout, timeline, names);
      return;
    case LeaderChange::Cause::failed_election:
      text.effect = concat(server_name(names, change.disturber), "'s failed election in ", words.epoch, " ",
                           change.failed_epoch.number, " deposed the ", previous);
      return;
    case LeaderChange::Cause::rejoined:
      text.effect =
          concat(server_name(names, change.disturber), " missed the ", previous, ", and later disrupted it");
      return;
    case LeaderChange::Cause::removed_server:
      text.cause = "Reconfiguration";
      text.effect =
          concat(server_name(names, change.disturber), " had been removed, and disrupted the ", previous);
      return;
    case LeaderChange::Cause::action:
      text.effect = "This action started the election";
      return;
    case LeaderChange::Cause::messages_lost:
      text.cause = "Messages are lost";
      text.effect = concat(server_name(names, change.leader), " no longer heard the ", previous);
      return;
    case LeaderChange::Cause::unknown:
      if (text.cause.empty() || run.simulation() == nullptr) text.cause = "An election begins";
      text.effect = "No fault is known to have caused it";
  }
}

std::string describe_log(const AdoptedLog& log, const std::string& leader,
                         const std::vector<std::string>& names) {
  const std::string entries = quantity(log.length, "entry", "entries");
  if (log.donors == 0) return log.length == 0 ? "Its log was empty" : concat("Kept its own log of ", entries);
  return concat("Adopted the log held by ", listed_names(names, log.donors), ": ", entries, " (", leader,
                " had ", log.own_length, ")");
}

std::string describe_futures(const LeaderChange& change, const World& world) {
  static constexpr const char* kOutcomes[] = {"still open", "still open", "resolved", "cancelled", "unknown"};
  const auto outcome = [](const FutureRecord& future) {
    const bool is_retried = future.state == FutureState::resolved && future.again > 0;
    return concat(kOutcomes[static_cast<size_t>(future.state)], is_retried ? " after a retry" : "");
  };
  const auto futures = futures_open_at(change, world);
  if (!futures) return "Open futures: no longer recorded";
  std::string text;
  for (auto future = futures->begin(); future != futures->end(); ++future) {
    const auto is_alike = [&](const FutureRecord& other) { return outcome(other) == outcome(*future); };
    if (futures->size() <= kMaxNamedFutures)
      append_item(text, ", ", future->command.label(), " ", outcome(*future));
    else if (std::none_of(futures->begin(), future, is_alike))
      append_item(text, ", ", std::count_if(future, futures->end(), is_alike), " ", outcome(*future));
  }
  return "Open futures: " + (text.empty() ? "none" : text);
}

}  // namespace

LeaderChangeText describe_leader_change(LeaderHistory& history, size_t position, bool hides_later_events) {
  const LeaderChange& change = history.changes()[position];
  const ObservedRun& run = history.run();
  const std::vector<std::string> names = run.names();
  const ProtocolTraits traits = run.protocol() != nullptr ? run.protocol()->traits : ProtocolTraits();
  LeaderChangeText text;
  describe_cause(run, change, text);
  text.supporters =
      count_of(change.supporters) == 1
          ? (run.simulation() != nullptr ? "It needed no other server's support"
                                         : "The traces show no other server's support")
          : concat(traits.has_ballot_election ? "Had the highest ballot, and promises from " : "Elected by ",
                   name_list(names, change.supporters));
  text.log = describe_log(history.adopted_log(position), server_name(names, change.leader), names);
  text.gap = change.gap_us == 0 ? concat("At ", rounded_seconds(change.elected_us),
                                         change.previous == 0 ? "" : ", without a gap")
                                : concat("At ", rounded_seconds(change.elected_us), ", after a gap of ",
                                         rounded_seconds(change.gap_us));
  if (const Simulation* simulation = run.simulation(); simulation != nullptr && !traits.signs_messages)
    text.futures =
        describe_futures(change, (hides_later_events ? simulation->state() : simulation->last_state()).world);
  return text;
}

}  // namespace paxoscope
