// What the simulated servers of a protocol without a leader hold, and whether they still expect anything.
#pragma once

#include <string_view>

#include "analysis/facts/cluster_facts.h"
#include "replica/ballot_facts.h"

namespace paxoscope {

/// The protocol's storyline must be Storyline::one_value, and the server must exist.
BallotFacts ballot_facts_of(const World& world, ServerId id);
/// Returns the servers, running or not, that hold for `key` what the round stores. With `on_disk`, a
/// crash must leave it there.
ServerSet holders_of_round(const World& world, std::string_view key, const RoundView& round,
                           bool on_disk = false);
/// Returns whether nothing that is under way can bring server `id` a reply: no message from it or to it will
/// arrive, and no disk write will complete.
bool expects_no_reply(const RunReplay& replay, ServerId id);

}  // namespace paxoscope
