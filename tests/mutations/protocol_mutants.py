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

OMNIPAXOS = "core/protocols/omnipaxos/"
PAXOS = OMNIPAXOS + "sequence_paxos/"
ELECTION = OMNIPAXOS + "election/"
RECONFIGURATION = OMNIPAXOS + "reconfiguration/"


def mistake(
    fault: str, *edits: Edit, protocol: str = "omnipaxos", profile: str = "default", max_seeds: int = 5000
) -> Mutant:
    return Mutant(fault, protocol, set(), list(edits), ("--profile", profile), max_seeds)


PROTOCOL_MUTANTS = {
    "promise-and": mistake(
        "A ballot is refused only if number and server are both lower.",
        replaced_in_mutant(
            PAXOS + "prepare_rules.h",
            "in.ballot < in.promised",
            "in.ballot.n < in.promised.n && in.ballot.server < in.promised.server",
        ),
    ),
    "first-promise": mistake(
        "The log of the first promise is adopted, not the best one.",
        false_in_mutant(PAXOS + "prepare_rules.h", "is_more_up_to_date(in.log, *in.best_log, rules)"),
    ),
    "decided-back": mistake(
        "An AcceptSync sets the decided index, even to a lower one.",
        true_in_mutant(PAXOS + "follower.h", "server.rules.is_disabled(Switch::P5_decided)"),
    ),
    "sync-past-log": mistake(
        "The sync index is the leader's length, even past the end of the follower's log.",
        Edit(
            PAXOS + "prepare_rules.h",
            "{SyncCase::leader_ballot, in.follower.length}",
            "{SyncCase::leader_ballot, MUTANT ? in.leader_length : in.follower.length}",
        ),
    ),
    "remainder": mistake(
        "If a donor sends only part of a range, the rest is never requested again.",
        Edit(
            RECONFIGURATION + "migration.h",
            "if (end < rest_to)\n",
            "if (MUTANT && end < rest_to) piece.done = false;\nelse if (end < rest_to)\n",
        ),
        max_seeds=20_000,
    ),
    "outsider-counts": mistake(
        "A removed server that reports a complete log counts toward the next configuration's quorum.",
        true_in_mutant(RECONFIGURATION + "handover.h", "contains(successor_->next.members, from)"),
        max_seeds=20_000,
    ),
    "delta-alone": mistake(
        "A delta replaces the follower's state instead of adding to it.",
        inserted_in_mutant(
            PAXOS + "compaction.h",
            "auto alone = std::make_shared<Snapshot<T>>(*received); alone->from = 0; snapshot = alone;",
            before="server.observer.report(DeltaMerged",
        ),
    ),
    "accept-any-ballot": mistake(
        "An Accept is taken whatever its ballot.",
        Edit(
            PAXOS + "accept_rules.h",
            "if (in.ballot != in.promised) return AcceptOutcome::",
            "if (!MUTANT && in.ballot != in.promised) return AcceptOutcome::",
        ),
        false_in_mutant(ELECTION + "election_bridge.h", "accept->ballot < promised"),
    ),
    "replies-twice": mistake(
        "A repeated heartbeat reply counts as another server's.",
        Edit(ELECTION + "ballot_leader_election.h", "bool replied = false;", "uint32_t replied = 0;"),
        Edit(
            ELECTION + "ballot_leader_election.cpp",
            "open_round_[*position] = {true,",
            "open_round_[*position] = {MUTANT ? open_round_[*position].replied + 1 : 1,",
        ),
        Edit(
            ELECTION + "ballot_leader_election.cpp",
            "heard_count_ = count_of(repliers(last_round_)) + 1;",
            "heard_count_ = 1; for (const Heard& peer : last_round_) heard_count_ += peer.replied;",
        ),
        max_seeds=20_000,
    ),
    "applied-twice": mistake(
        "The store applies an operation without checking whether it has already done so.",
        unless_mutant("core/foundations/replica/key_value.cpp", "return {state.answers[at].result, false};"),
    ),
    "sessions-lost": mistake(
        "A restarted server has forgotten its sessions.",
        inserted_in_mutant(
            "core/simulator/world/hosts.cpp",
            "if (!is_first) host.store.own().answers.clear();",
            before="++host.starts;",
        ),
    ),
    "own-reads": mistake(
        "A read is answered at once, from the state of the server that was asked.",
        inserted_in_mutant(
            "core/simulator/world/world_clients.cpp",
            "if (parse_operation(waiting.command.label()).kind == OperationKind::get) {\n"
            "KeyValues copy = *host.store;\n"
            "const ShortText result = apply_command(copy, 1, waiting.command).result;\n"
            "return void(requests_.answer(host, waiting.command, result, request_context()));\n}",
            before="clients_.set_accepted(position, which, propose_at(host, waiting.command));",
        ),
    ),
    "undurable-accept": mistake(
        "A follower acknowledges entries before they are durable.",
        Edit(
            PAXOS + "follower.h",
            "ballot, session_, length,",
            "ballot, session_, MUTANT ? server.log.length() : length,",
        ),
    ),
    "after-stop": mistake(
        "A forwarded proposal is appended after a stop-sign.",
        false_in_mutant(OMNIPAXOS + "shadow_log/forwarding_rules.h", "in.stop.is_log_stopped"),
    ),
    "old-leader-goes-on": mistake(
        "The leader of a configuration that has ended keeps working in it.",
        Edit(
            RECONFIGURATION + "service.h",
            "if (instance_ && values().stop) seal_if_decided(out);",
            "if (instance_ && values().stop && !(MUTANT && instance_->paxos().leading())) seal_if_decided(out);",
        ),
        false_in_mutant(PAXOS + "sequence_paxos.h", "server_.log.is_stopped()", after="is_accepting_leader() && !"),
    ),
    "any-session-answers": mistake(
        "An Accepted of an older session counts as the answer to the newest AcceptSync.",
        true_in_mutant(PAXOS + "leader.h", "accepted.session == follower.promise.session"),
        max_seeds=20_000,
    ),
    "trims-after-promise": mistake(
        "A follower trims its log between its promise and the AcceptSync, so the delta has no base.",
        false_in_mutant(PAXOS + "accept_rules.h", "in.phase == Phase::prepare"),
        # C10 would refuse the same trim.
        Edit(PAXOS + "accept_rules.h", "&& in.may_add_members", "&& in.may_add_members && in.phase != Phase::prepare"),
        profile="compaction",
        max_seeds=60_000,
    ),
    "trimmed-donor-silent": Mutant(
        "A donor that has trimmed its log does not answer a removed server, whose futures then never settle.",
        "omnipaxos",
        {"stall-settle"},
        [false_in_mutant(RECONFIGURATION + "migration_rules.h", "in.is_removed")],
        (),
    ),
    "given-up-is-failed": mistake(
        "A client reports that its operation failed, although an earlier attempt went unanswered.",
        unless_mutant("core/simulator/world/clients.cpp", "late.certain = false;"),
    ),
    "votes-after-start": mistake(
        "A restarted server votes at once, although its leader's lease relies on its silence.",
        Edit(
            "core/protocols/raft/raft.h",
            "own_promises.inherit(config().election_ticks);",
            "own_promises.inherit(MUTANT ? 0 : config().election_ticks);",
        ),
        protocol="raft-both",
    ),
}
