"""Mistakes in a protocol, or in the simulator's clients and store, that `paxoscope fuzz` must catch."""

from mutant import (
    Edit,
    Mutant,
    false_in_mutant,
    inserted_in_mutant,
    replaced_in_mutant,
    true_in_mutant,
    unless_mutant,
)

OMNIPAXOS = "core/omnipaxos/"
PAXOS = OMNIPAXOS + "sequence_paxos"


def mistake(
    fault: str, *edits: Edit, protocol: str = "omnipaxos", profile: str = "default", max_seeds: int = 5000
) -> Mutant:
    return Mutant(fault, protocol, set(), list(edits), ("--profile", profile), max_seeds)


PROTOCOL_MUTANTS = {
    "promise-and": mistake(
        "A ballot is refused only if number and server are both lower.",
        replaced_in_mutant(
            PAXOS + "_prepare.h",
            "m.ballot < values().promised && on(Switch::P1_order)",
            "m.ballot.n < values().promised.n && m.ballot.server < values().promised.server",
        ),
        replaced_in_mutant(
            OMNIPAXOS + "omnipaxos.h",
            "prepare->ballot < promised",
            "prepare->ballot.n < promised.n && prepare->ballot.server < promised.server",
        ),
    ),
    "first-promise": mistake(
        "The log of the first promise is adopted, not the best one.",
        false_in_mutant(
            PAXOS + "_prepare.h", 'better("promise.rank", m.accepted, m.length, best_.accepted, best_.length)'
        ),
    ),
    "decided-back": mistake(
        "An AcceptSync sets the decided index, even to a lower one.",
        false_in_mutant(PAXOS + "_accept.h", "on(Switch::P5_decided)", after='"accept-sync.decided", '),
    ),
    "sync-past-log": mistake(
        "The sync index is the leader's length, even past the end of the follower's log.",
        Edit(
            PAXOS + "_accept.h",
            "return follower.length;",
            "return MUTANT ? storage_.log.length() : follower.length;",
        ),
    ),
    "remainder": mistake(
        "If a donor sends only part of a range, the rest is never requested again.",
        Edit(
            OMNIPAXOS + "migration.h",
            "if (end < rest_to)\n",
            "if (MUTANT && end < rest_to) piece.done = false;\nelse if (end < rest_to)\n",
        ),
        max_seeds=20_000,
    ),
    "outsider-counts": mistake(
        "A removed server that reports a complete log counts toward the next configuration's quorum.",
        true_in_mutant(OMNIPAXOS + "service_migration.h", "contains(successor_->next.members, from)"),
        replaced_in_mutant(
            OMNIPAXOS + "service_configurations.h",
            "count_of(successor_->complete & successor_->next.members)",
            "count_of(successor_->complete)",
        ),
        max_seeds=20_000,
    ),
    "delta-alone": mistake(
        "A delta replaces the follower's state instead of adding to it.",
        Edit(
            PAXOS + "_compact.h",
            "complete = merged(*summed_up(values.decided, true), *snapshot, config_.switches);",
            "if (MUTANT) {\n"
            "auto alone = std::make_shared<Snapshot<T>>(*snapshot); alone->from = 0; complete = alone;\n"
            "} else complete = merged(*summed_up(values.decided, true), *snapshot, config_.switches);",
        ),
    ),
    "accept-any-ballot": mistake(
        "An Accept is taken whatever its ballot.",
        replaced_in_mutant(
            PAXOS + "_accept.h", '!is_promised("accept.ballot", from, m.ballot)', "m.ballot.server != from"
        ),
        false_in_mutant(OMNIPAXOS + "omnipaxos.h", "accept->ballot < promised"),
    ),
    "replies-twice": mistake(
        "A repeated heartbeat reply counts as another server's.",
        Edit(OMNIPAXOS + "ballot_leader_election.h", "bool replied = false;", "uint32_t replied = 0;"),
        Edit(
            OMNIPAXOS + "ballot_leader_election.cpp",
            "this_round_[static_cast<size_t>(position)] = {true, ",
            "this_round_[static_cast<size_t>(position)] = "
            "{MUTANT ? this_round_[static_cast<size_t>(position)].replied + 1 : 1, ",
        ),
        Edit(
            OMNIPAXOS + "ballot_leader_election.cpp",
            "heard_count_ += heard.replied ? 1 : 0;",
            "heard_count_ += heard.replied;",
        ),
        max_seeds=20_000,
    ),
    "applied-twice": mistake(
        "The store applies an operation without checking whether it has already done so.",
        unless_mutant("core/replica/key_value.cpp", "return {state.answers[at].result, false};"),
    ),
    "sessions-lost": mistake(
        "A restarted server has forgotten its sessions.",
        Edit(
            "core/world/world.cpp",
            "}\n\nvoid World::trace_lines(",
            "if (MUTANT && !first) host.store.own().answers.clear();\n}\n\nvoid World::trace_lines(",
        ),
    ),
    "own-reads": mistake(
        "A read is answered at once, from the state of the server that was asked.",
        inserted_in_mutant(
            "core/world/world_clients.cpp",
            "if (parse_operation(waiting.command.label()).kind == OperationKind::get) {\n"
            "KeyValues copy = *host.store;\n"
            "return void(answer(host, waiting.command, apply_command(copy, 1, waiting.command).result));\n}",
            before="waiting.asked = propose_at(host, waiting.command);",
        ),
    ),
    "undurable-accept": mistake(
        "A follower acknowledges entries before they are durable.",
        Edit(
            PAXOS + "_send.h",
            "session_, durable_length_, values().decided,",
            "session_, MUTANT ? storage_.log.length() : durable_length_, values().decided,",
        ),
    ),
    "after-stop": mistake(
        "A forwarded proposal is appended after a stop-sign.",
        false_in_mutant(PAXOS + "_propose.h", "stopped()", after='"forward.stopped", '),
    ),
    "old-leader-goes-on": mistake(
        "The leader of a configuration that has ended keeps working in it.",
        Edit(
            OMNIPAXOS + "service_configurations.h",
            "if (instance_ && values().stop) seal_if_decided(out);",
            "if (instance_ && values().stop && !(MUTANT && instance_->paxos().leading())) seal_if_decided(out);",
        ),
        false_in_mutant(PAXOS + "_propose.h", "stopped()", after="!leading_ || phase_ != Phase::accept || "),
    ),
    "any-session-answers": mistake(
        "An Accepted of an older session counts as the answer to the newest AcceptSync.",
        Edit(
            PAXOS + "_accept.h",
            "if (m.session == follower->session) follower->sync_answered = true;",
            "if (MUTANT || m.session == follower->session) follower->sync_answered = true;",
        ),
        max_seeds=20_000,
    ),
    "trims-after-promise": mistake(
        "A follower trims its log between its promise and the AcceptSync, so the delta has no base.",
        false_in_mutant(PAXOS + "_compact.h", "phase_ == Phase::prepare", after='"compact-request.phase", '),
        # C10 would refuse the same trim.
        Edit(PAXOS + "_compact.h", "discards_log && (", "discards_log && !(MUTANT && phase_ == Phase::prepare) && ("),
        profile="compaction",
        max_seeds=60_000,
    ),
    "trimmed-donor-silent": Mutant(
        "A donor that has trimmed its log does not answer a removed server, whose futures then never settle.",
        "omnipaxos",
        {"stall-settle"},
        [false_in_mutant(OMNIPAXOS + "service_migration.h", "is_removed(from, m)")],
        (),
    ),
    "given-up-is-failed": mistake(
        "A client reports that its operation failed, although an earlier attempt went unanswered.",
        unless_mutant("core/world/world_clients.cpp", "late.certain = false;"),
    ),
    "votes-after-start": mistake(
        "A restarted server votes at once, although its leader's lease relies on its silence.",
        Edit(
            "core/raft/raft_serve.h",
            "promises_.inherit(config_.election_ticks);",
            "promises_.inherit(MUTANT ? 0 : config_.election_ticks);",
        ),
        protocol="raft-both",
    ),
}
