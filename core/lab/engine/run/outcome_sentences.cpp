#include "engine/run/outcome_sentences.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "check/invariant_text.h"
#include "view/named_text.h"
#include "view/spoken.h"

namespace paxoscope {
namespace {

/// Returns whether one of the entry's acceptors holds another value in the same ballot. That takes two
/// proposers with one ballot, which a disabled rule allows.
bool has_dissenter(const World& world, const ChosenLog::Entry& entry, LogIndex index) {
  return std::any_of(world.hosts().begin(), world.hosts().end(), [&](const World::Host& host) {
    const Durable<Command>& disk = world.disk_of(host);
    return contains(entry.by, host.id) && disk.accepted_in(index) == entry.ballot &&
           disk.identity(index) != entry.identity;
  });
}

/// Returns the entry's value from any disk, or null. Its last acceptor may hold a higher ballot's instead.
const Command* stored_value(const World& world, const ChosenLog::Entry& entry, LogIndex index) {
  for (const World::Host& host : world.hosts())
    if (world.disk_of(host).identity(index) == entry.identity) return world.disk_of(host).at(index);
  return nullptr;
}

/// A value is chosen when the last acceptor of a quorum has stored it, usually before anybody learns that.
void announce_choice(EventView& event, const RunState& after, const std::vector<std::string>& names) {
  const World& world = after.world;
  const ProtocolTraits& traits = world.traits();
  const World::Host* host = world.host(world.touched());
  // Views and transactions also settle one slot at a time, but they are not ballots.
  const bool has_ballots = !traits.epochs_are_terms && !traits.signs_messages;
  const bool accepts_slots = traits.decides_one_value || (traits.has_gaps && has_ballots);
  if (!accepts_slots || host == nullptr) return;
  for (LogIndex index = host->facts.decided + 1; index <= after.chosen.length(); ++index) {
    const ChosenLog::Entry& entry = after.chosen.at(index);
    if (entry.event != world.event() || entry.by == 0 || has_dissenter(world, entry, index)) continue;
    const Command* value = stored_value(world, entry, index);
    if (value == nullptr) continue;
    event.title += traits.decides_one_value ? concat(" The value ", value->label(), " is now chosen.")
                                            : concat(" Slot ", index, " is now chosen.");
    event.reasons +=
        concat(" In ballot ", ballot_name(names, entry.ballot), " it has been accepted by ",
               spoken_servers(entry.by, names), ", which is a quorum, whether or not any server knows that.");
    return;
  }
}

/// Names the first invariant that held before the event. The checker reports a lasting violation again at
/// later events, which did not cause it. A new violation replaces the title, which may be about something
/// else.
void announce_violation(EventView& event, const RunState& before, const RunState& after,
                        const std::vector<std::string>& names) {
  const std::vector<Violation>& earlier = before.checker.violations();
  const std::vector<Violation>& all = after.checker.violations();
  if (all.size() == earlier.size()) return;
  const auto is_first = [&](const Violation& violation) {
    return std::none_of(earlier.begin(), earlier.end(),
                        [&](const Violation& other) { return other.check == violation.check; });
  };
  const auto first = std::find_if(all.begin(), all.end(), is_first);
  const std::string& check = (first != all.end() ? *first : all[earlier.size()]).check;
  const auto invariant = find_invariant(check, after.world.protocol().info());
  const std::string& title = invariant ? invariant->title : check;
  if (first == all.end()) {
    event.title += concat(" The violation of ", title, " continues.");
    return;
  }
  event.reasons = concat(event.title, event.title.ends_with('.') ? "" : ".", event.reasons.empty() ? "" : " ",
                         event.reasons);
  event.title =
      concat(title, " is violated: ",
             after.checker.named_violations(names)[static_cast<size_t>(first - all.begin())].text, ".");
}

}  // namespace

void add_global_outcomes(EventView& event, const RunState& before, const RunState& after,
                         const std::vector<std::string>& names) {
  announce_choice(event, after, names);
  announce_violation(event, before, after, names);
}

}  // namespace paxoscope
