"""Faults that real servers have had, as edits that put them back."""

from mutant import Edit, Mutant, false_in_mutant, inserted_in_mutant, replaced_in_mutant, true_in_mutant, unless_mutant

HOST = "core/server/node/host/"
STORE = "core/server/node/store/"

SERVER_MUTANTS = {
    "pipelined-order": Mutant(
        "Writes are not numbered, and a cancelled one is proposed again after later ones.",
        "raft-both",
        {"connection-order"},
        [
            Edit(
                HOST + "requests/host_requests.cpp",
                "add_ordered(std::move(tagged), std::move(done));",
                "if (MUTANT) return add_unordered(std::move(tagged), std::move(done));\n"
                "add_ordered(std::move(tagged), std::move(done));",
            ),
            Edit(HOST + "host.cpp", "start.options.resubmit =", "start.options.resubmit = MUTANT ||"),
        ],
    ),
    "register-order": Mutant(
        "A register runs the pipelined requests of one connection concurrently.",
        "register",
        {"connection-order"},
        [false_in_mutant(HOST + "requests/host_requests.cpp", "!context_.traits.has_log && stream != 0")],
    ),
    "read-order": Mutant(
        "A read that is retried is answered after a later read of the same connection.",
        "raft-both",
        {"connection-order"},
        [
            Edit(
                STORE + "requests.cpp",
                "const bool confirmed = ending.kind == Ending::Kind::done;",
                "const bool confirmed = !MUTANT && ending.kind == Ending::Kind::done;",
            )
        ],
    ),
    "join-after-compaction": Mutant(
        "A joining server exits when it passes through an old configuration that lacks it.",
        "raft-both",
        {"membership"},
        [
            inserted_in_mutant(
                HOST + "host.cpp",
                "if (replica_.last_facts().left != 0) return leave();",
                "storage_.maintain_snapshots(",
            )
        ],
    ),
    "missed-join": Mutant(
        "A server that was down during a join refuses the new server, even as its leader.",
        "raft-both",
        {"progress"},
        [true_in_mutant(HOST + "peers/peer_admission.cpp", "!dialer_.dial_stranger(hello)")],
    ),
    "joiner-dropped": Mutant(
        "A membership change also removes the servers that are still joining.",
        "raft-both",
        {"membership"},
        [replaced_in_mutant(HOST + "membership/membership_plan.cpp", "named | (roster.wanted() & ~members)", "named")],
    ),
    "restored-session-ids": Mutant(
        "A restored cluster continues at its backup's position, and so issues session IDs again.",
        "raft-both",
        {"exactly-once", "lost-write"},
        [unless_mutant(HOST + "requests/backup_sender.cpp", "header.positions_from += restore_gap(")],
    ),
    "stale-backup": Mutant(
        "SNAPSHOT saves what its server happens to have applied.",
        "omnipaxos",
        {"lost-write"},
        [
            Edit(
                HOST + "requests/host_requests.cpp",
                "if (!context_.traits.has_log) return save_snapshot(",
                "if (MUTANT || !context_.traits.has_log) return save_snapshot(",
            )
        ],
    ),
    "answers-before-restore": Mutant(
        "A server answers clients from its empty store while its backup is being restored.",
        "raft-both",
        {"backup"},
        [true_in_mutant(HOST + "state/restore_gate.h", "!record_.awaited")],
    ),
    "second-cluster": Mutant(
        "A server with a new data directory takes part without waiting for the other founders.",
        "raft-both",
        {"agreement", "exactly-once", "linearizability", "lost-write"},
        [unless_mutant(HOST + "startup.cpp", "state_.stored.metadata.founding.status.pending = true;")],
    ),
    "segment-dropped-early": Mutant(
        "A WAL file is deleted although the log still has its entries.",
        "raft-both",
        {"recovery"},
        [false_in_mutant(HOST + "storage/wal_scheduler.cpp", "base_->facts().gone < segment_ends_.front()")],
    ),
    "lease": Mutant(
        "A leader's lease rests on its own options, not on promises of its followers.",
        "raft-both",
        {"linearizability"},
        [
            Edit(
                "core/protocols/raft/server/read_server.h",
                "server.rules.is_disabled(Switch::R12_promise)",
                "MUTANT || server.rules.is_disabled(Switch::R12_promise)",
            ),
            Edit(
                "core/protocols/raft/server/server_state.h",
                "return rules.has(Switch::R9_sticky) && promises.binds(now);",
                "return !MUTANT && rules.has(Switch::R9_sticky) && promises.binds(now);",
            ),
            unless_mutant("core/protocols/raft/raft.h", "own_promises.inherit(own_promises.stored_ticks());"),
        ],
    ),
    "lease-after-pause": Mutant(
        "A leader that was paused answers reads before it learns how much time has passed.",
        "raft-both",
        {"linearizability"},
        [
            unless_mutant(HOST + "host.cpp", "replica_.advance_clock(now_ms);"),
            Edit(
                HOST + "common/local_replica.cpp",
                "  replica_->take(output_);\n",
                "  replica_->take(output_);\n"
                "  if (MUTANT && clock_runs_ && now_ms >= clock_.time_after(1))\n"
                "    advance_clock(now_ms), context_.scheduler.wake();\n",
            ),
        ],
    ),
    "rewritten-slots": Mutant(
        "Multi-Paxos repeats every undecided slot in each WAL record.",
        "multipaxos",
        {"progress"},
        [true_in_mutant("core/protocols/multipaxos/slot_changes.h", "!same_entry")],
    ),
    "removal-guard": Mutant(
        "A membership change is made although no majority of the new voters is reachable.",
        "raft-both",
        {"membership"},
        [true_in_mutant(HOST + "membership/membership_requests.cpp", "request.plan.voters_to_probe == 0")],
    ),
    "removal-unconfirmed": Mutant(
        "A removal is not confirmed if a server has joined right after it.",
        "raft-both",
        {"progress"},
        [replaced_in_mutant(HOST + "membership/membership_requests.cpp", "(roster_.wanted() ^ wish->members)", "0")],
    ),
    "torn-snapshot": Mutant(
        "SNAPSHOT names a torn file that a crash has left at the same index.",
        "raft-both",
        {"backup"},
        [
            false_in_mutant("core/server/node/files/state_files.cpp", "other.seed != name_.seed"),
            Edit(
                "core/server/node/files/state_files.cpp",
                "  // Callers ask for a snapshot that they have written or read",
                "  if (MUTANT && !files.empty()) return files.back().name(kStateEnding);\n"
                "  // Callers ask for a snapshot that they have written or read",
            ),
            true_in_mutant(HOST + "storage/snapshot_manager.cpp", "storage_.read_state(index)"),
        ],
    ),
    "torn-transfer": Mutant(
        "A snapshot that its sender cannot read to the end arrives as a shorter, complete one.",
        "raft-both",
        {"agreement", "exactly-once", "lost-write", "recovery"},
        [false_in_mutant(HOST + "storage/snapshot_sender.cpp", "transfer.parts->broke_off()")],
    ),
    "one-way-links": Mutant(
        "OmniPaxos servers keep promising ballots over one-way links, and outbid each other for ever.",
        "omnipaxos",
        {"progress"},
        [false_in_mutant("core/protocols/omnipaxos/election/election_bridge.h", "election_.is_one_way(from)")],
        max_seeds=20_000,
    ),
    "relayed-results": Mutant(
        "A server behind a relay never applies its own writes, and so answers none.",
        "omnipaxos",
        {"progress"},
        [false_in_mutant(HOST + "requests/host_requests.cpp", "context_.protocol.info().supports.relay")],
    ),
    "startup-grace": Mutant(
        "The members of a new configuration depose its designated leader while they are starting.",
        "omnipaxos",
        {"progress"},
        [
            false_in_mutant("core/protocols/omnipaxos/election/startup_grace.h", "leader == designated_"),
            false_in_mutant(
                "core/protocols/omnipaxos/reconfiguration/service.h", "message.configuration > configuration()"
            ),
        ],
    ),
    "failed-watch": Mutant(
        "A failed WATCH aborts a later, unrelated transaction.",
        "raft-both",
        {"reply"},
        [unless_mutant(STORE + "client_connection.cpp", "transaction_.forget_failed_watch();")],
    ),
}
