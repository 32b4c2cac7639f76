// The fuzzer's progress check for atomic commit, which may block for as long as the coordinator is down.
#include <algorithm>

#include "base/text.h"
#include "swarm/swarm_play.h"

namespace paxoscope {
namespace {

/// Transactions run one at a time, so the check allows this many timeouts for the coordinator's queue to
/// drain.
constexpr TimeUs kBacklogTimeouts = 64;

bool is_in_doubt(const World::Host& host) {
  return host.facts.length > host.facts.decided;
}

/// Returns whether no participant is in doubt, or all are in doubt about the same transaction.
bool participants_finished_or_blocked(const World& world, ServerId coordinator) {
  std::vector<LogIndex> in_doubt;
  for (const World::Host& host : world.hosts())
    if (host.id != coordinator && is_in_doubt(host)) in_doubt.push_back(host.facts.length);
  if (in_doubt.empty()) return true;
  const auto alike = static_cast<size_t>(std::count(in_doubt.begin(), in_doubt.end(), in_doubt.front()));
  return alike == world.hosts().size() - 1;
}

}  // namespace

void SwarmPlay::finish_transactions(Rng& rng) {
  const auto& hosts = world_.hosts();
  const ServerId coordinator = first_of(set_of(world_.config().servers));
  const TimeUs bound = bound_us() + kBacklogTimeouts * longest_election_timeout_us(world_.config());
  for (size_t client = 1; client <= world_.clients().size(); ++client)
    perform(*parse_action(concat("client remove k", client)));
  heal_everything();

  if (rng.chance_permille(500)) {
    perform(server_action(ActionKind::crash, coordinator));
    if (!wait(bound, [&] { return participants_finished_or_blocked(world_, coordinator); }))
      return fail(kStallDecide,
                  concat("a participant stayed in doubt for ", time_label(bound),
                         " although another one could have told it the outcome: ", describe_servers()));
    heal_everything();
  }

  const auto is_idle = [](const Host& host) { return !is_in_doubt(host) && host.facts.waiting == 0; };
  if (!wait(bound, [&] { return std::all_of(hosts.begin(), hosts.end(), is_idle); }))
    return fail(kStallSettle,
                healed_but_within(bound) + "some transactions did not finish: " + describe_servers());
  if (result_.failure) return;

  const LogIndex from = checker_.chosen_length();
  const uint32_t first = propose_at(server_bit(hosts[rng.below(hosts.size())].id));
  const auto has_committed = [&](const Host& host) { return decided_proposals(host, from, first) > 0; };
  const bool committed = wait(bound, [&] {
    propose_again(first);
    return std::all_of(hosts.begin(), hosts.end(), has_committed);
  });
  if (!committed)
    fail(kStallCatchUp,
         healed_but_within(bound) + "no new transaction committed everywhere: " + describe_servers());
}

}  // namespace paxoscope
