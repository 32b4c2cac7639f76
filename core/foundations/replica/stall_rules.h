// Which of a protocol's rules can keep a cluster from deciding, and in what state.
#pragma once

#include <cstdint>

namespace paxoscope {

/// A state that generic code can recognize in a trial run. Each concerns some servers that could otherwise
/// lead, and most concern others that are in their way.
enum class Obstacle : uint8_t {
  no_quorum,       ///< No server that may lead reaches a quorum.
  no_read_quorum,  ///< Some do, but none reaches the larger quorum that phase 1 needs.
  in_doubt,        ///< The servers hold an undecided entry, and reach nobody who knows its outcome.
  full_disks,      ///< The servers have no quorum without the others, whose disks are full.
  catching_up,     ///< The servers wait for a log before they take part.
  outdated_log,    ///< The others have more up-to-date logs, which leaves too few possible voters.
  futile_leader,   ///< The servers keep following the others, which reach no quorum.
  loyal_voters,    ///< The others support a leader that reaches no quorum, which leaves too few voters.
  few_connected,   ///< Too few of the servers' peers are quorum-connected themselves.
  abandoned_view,  ///< The others wait for a new epoch, and too few servers remain in the current one.
  interrupted,     ///< The others keep moving the servers to higher epochs.
  duel,            ///< The servers keep starting higher ballots in turn.
  unheard_leader,  ///< The servers lead in turn, because the others cannot hear them and run for leader.
  removed_server,  ///< The servers are no longer members, but keep running for leader.
  missed_configuration,  ///< The servers would reach a quorum, but have not heard of their configuration.
  slow_quorum,           ///< The servers have no quorum without the others, whose replies outlast a timeout.
  late_leader,           ///< The servers lead in turn, because the others hear them late and run for leader.
};

struct StallRule {
  Obstacle obstacle;
  const char* rule;  ///< The ID of the rule that turns the obstacle into a stall.
  const char* text;  ///< One sentence that states the relevant part of that rule.
};

}  // namespace paxoscope
