#!/usr/bin/env python3
"""Plants one mistake at a time in a copy of core/ and shows that the swarm finds it.

    tests/mutations/run.py [NAME…]            all, or only these
    tests/mutations/run.py --check [NAME…]    only whether they can still be planted: no compiler, no swarm

Each must be found within its number of seeds, in the default profile unless it names another, by the swarm on OmniPaxos
or on the four kinds of Raft in turn. A search text that is not
there exactly once means that the code has changed: the mistake must be planted anew. Prints a line per mistake; the last
line is "N passed, N failed". Work happens in build/mutations/.

The mutants of the real server, in server_mutants.py, are chosen and checked in the same way. `paxoscope fuzz --target server`
must catch each of them within 2,000 seeds."""
import functools
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

sys.dont_write_bytecode = True
import server_runner
from server_mutants import MUTANTS

ROOT = Path(__file__).resolve().parents[2]
WORK = ROOT / "build" / "mutations"
PAXOS = "core/omnipaxos/sequence_paxos"

# name: (sentence, [(file, search text, replacement)…], seeds, profile[, "raft"])
MISTAKES = {
    "promise-and": ("A ballot is refused only if number and server are both lower.", [
        (PAXOS + "_prepare.h", "if (m.ballot < values().promised && on(Switch::P1_order)) return;",
         "if (m.ballot.n < values().promised.n && m.ballot.server < values().promised.server) return;"),
        ("core/omnipaxos/omnipaxos.h", "prepare->ballot < promised,",
         "prepare->ballot.n < promised.n && prepare->ballot.server < promised.server,")], 5000, "default"),
    "first-promise": ("The log of the first promise is adopted, not the best one.", [
        (PAXOS + "_prepare.h", '!has_best_ || better("promise.rank", m.accepted, m.length, best_.accepted, best_.length)',
         "!has_best_")], 5000, "default"),
    "decided-back": ("An AcceptSync sets the decided index, also to a lower one.", [
        (PAXOS + "_accept.h", '"accept-sync.decided", on(Switch::P5_decided),', '"accept-sync.decided", false,')], 5000, "default"),
    "sync-past-log": ("The sync index is the leader's length, also past the follower's log.", [
        (PAXOS + "_accept.h", "    return follower.length;", "    return storage_.log.length();")], 5000, "default"),
    "remainder": ("What a donor gave only in part is never asked for again.", [
        ("core/omnipaxos/migration.h", "if (end < rest_to)\n", "if (end < rest_to) piece.done = false;\n      if (false)\n")],
        20000, "default"),
    "outsider-counts": ("A removed server's word that it is complete counts for the next configuration.", [
        ("core/omnipaxos/service_migration.h",
         "if (contains(successor_->next.members, from)) successor_->complete |= server_bit(from);",
         "successor_->complete |= server_bit(from);"),
        ("core/omnipaxos/service_configurations.h", "count_of(successor_->complete & successor_->next.members) >",
         "count_of(successor_->complete) >")], 20000, "default"),
    "delta-alone": ("A delta replaces the follower's state instead of adding to it.", [
        (PAXOS + "_compact.h", "complete = merged(*summed_up(values.decided, true), *snapshot, config_.switches);",
         "auto alone = std::make_shared<Snapshot<T>>(*snapshot);\n    alone->from = 0;\n    complete = alone;")],
        5000, "default"),
    "accept-any-ballot": ("An Accept is taken whatever its ballot.", [
        (PAXOS + "_accept.h", 'if (!is_promised("accept.ballot", from, m.ballot)) return;',
         "if (m.ballot.server != from) return;"),
        ("core/omnipaxos/omnipaxos.h", "return accept->ballot < promised;", "return false;")], 5000, "default"),
    "replies-twice": ("A repeated heartbeat reply counts as another server's.", [
        ("core/omnipaxos/ballot_leader_election.h", "bool replied = false;", "uint32_t replied = 0;"),
        ("core/omnipaxos/ballot_leader_election.cpp", "this_round_[static_cast<size_t>(position)] = {true, ",
         "this_round_[static_cast<size_t>(position)] = {this_round_[static_cast<size_t>(position)].replied + 1, "),
        ("core/omnipaxos/ballot_leader_election.cpp", "heard_count_ += heard.replied ? 1 : 0;",
         "heard_count_ += heard.replied;")], 20000, "default"),
    "applied-twice": ("A state machine does not look whether an operation is in it already.", [
        ("core/replica/key_value.cpp",
         "    return {state.answers[at].result, false};\n", "    {}\n")],
        5000, "default"),
    "sessions-lost": ("A server that starts again has forgotten its sessions.", [
        ("core/world/world.cpp", "  host.timer_due_us = -1;\n}\n\nvoid World::trace_lines(",
         "  host.timer_due_us = -1;\n  if (!first) host.store.own().answers.clear();\n}\n\nvoid World::trace_lines(")],
        5000, "default"),
    "own-reads": ("A read is answered at once, from the state of the server that was asked.", [
        ("core/world/world_clients.cpp", "  waiting.asked = propose_at(host, waiting.command);\n",
         "  if (parse_operation(waiting.command.label()).kind == OperationKind::get) {\n"
         "    KeyValues copy = *host.store;\n"
         "    return void(answer(host, waiting.command, apply_command(copy, 1, waiting.command).result));\n  }\n"
         "  waiting.asked = propose_at(host, waiting.command);\n")], 5000, "default"),
    "undurable-accept": ("A follower reports what it has accepted before that is durable.", [
        (PAXOS + "_send.h", "values().promised, session_, durable_length_, values().decided,",
         "values().promised, session_, storage_.log.length(), values().decided,")], 5000, "default"),
    "after-stop": ("A forwarded proposal is appended behind a stop-sign.", [
        (PAXOS + "_propose.h", '"forward.stopped", stopped(),', '"forward.stopped", false,')], 5000, "default"),
    "old-leader-goes-on": ("The leader of a configuration that has ended goes on in it.", [
        ("core/omnipaxos/service_configurations.h", "if (instance_ && values().stop) seal_if_decided(out);",
         "if (instance_ && values().stop && !instance_->paxos().leading()) seal_if_decided(out);"),
        (PAXOS + "_propose.h", "phase_ != Phase::accept || stopped(),", "phase_ != Phase::accept,")], 5000, "default"),
    "any-session-answers": ("An Accepted of an older session stands for the answer to the newest AcceptSync.", [
        (PAXOS + "_accept.h", "if (m.session == follower->session) follower->sync_answered = true;",
         "follower->sync_answered = true;")], 20000, "default"),
    "trims-after-promise": ("A follower trims its log between its promise and the AcceptSync, whose delta then rests on nothing.", [
        (PAXOS + "_compact.h", '"compact-request.phase", phase_ == Phase::prepare,', '"compact-request.phase", false,')], 5000, "compaction"),
    "given-up-is-failed": ("A client that heard nothing of an earlier try says that its operation has failed.", [
        ("core/world/world_clients.cpp", "    late.certain = false;\n", "")], 5000, "default"),
    "votes-after-start": ("A server that starts again votes at once, though its leader's lease rests on it.", [
        ("core/raft/raft_serve.h", "quiet_until_ = config_.election_ticks;", "quiet_until_ = 0;")], 5000, "default", "raft"),
}

FLAGS = ["-std=c++20", "-O1", "-DNDEBUG", "-ffp-contract=off", "-w"]


def plant(root, edits):
    """Returns (path: text with the mistake, what is wrong)."""
    texts = {}
    for name, search, replacement in edits:
        path = root / name
        text = texts.get(path) or path.read_text()
        if text.count(search) != 1:
            return {}, f"{name} holds {text.count(search)} times: {search}"
        texts[path] = text.replace(search, replacement)
    return texts, ""


def build(copy, protocol):
    """Everything is compiled each time; ccache knows what did not change."""
    compiler = (["ccache"] if shutil.which("ccache") else []) + [os.environ.get("CXX", "g++")]
    sources = [s for s in sorted((copy / "core").glob("**/*.cpp")) if not {"node", "examples", "server_protocols.cpp"} & set(s.parts)] + [copy / "swarm.cpp"]
    objects = []
    for source in sources:
        target = WORK / "objects" / (str(source.relative_to(copy)).replace("/", "_") + ".o")
        target.parent.mkdir(parents=True, exist_ok=True)
        defines = [f'-DPAXOSCOPE_PROTOCOL="{protocol}"'] if source.name == "swarm.cpp" else []
        done = subprocess.run([*compiler, *FLAGS, *defines, "-I", str(copy / "core"), "-c", str(source), "-o", str(target)],
                              capture_output=True, text=True)
        if done.returncode != 0:
            return done.stderr
        objects.append(str(target))
    done = subprocess.run([compiler[-1], *objects, "-o", str(WORK / "swarm")], capture_output=True, text=True)
    return done.stderr if done.returncode != 0 else ""


def try_one(edits, seeds, profile, protocol="omnipaxos"):
    """Returns (found, what was seen)."""
    copy = WORK / "copy"
    shutil.rmtree(copy, ignore_errors=True)
    shutil.copytree(ROOT / "core", copy / "core")
    shutil.copy(ROOT / "tests" / "mutations" / "swarm.cpp", copy / "swarm.cpp")
    texts, wrong = plant(copy, edits)
    for path, text in texts.items():
        path.write_text(text)
    wrong = wrong or build(copy, protocol)
    if wrong:
        return None, wrong[-2000:]
    start = time.monotonic()
    run = subprocess.run([str(WORK / "swarm"), profile, "1", str(seeds)], capture_output=True, text=True)
    seconds = time.monotonic() - start
    first = run.stdout.splitlines()[0] if run.stdout else ""
    if run.returncode < 0:
        return True, f"the program ended with signal {-run.returncode} after {seconds:.1f} s"
    seed = re.match(r"seed (\d+), [^:]*: ([^:]*):", first)
    if seed:
        return True, f"seed {seed.group(1)}, {seconds:.1f} s, {seed.group(2)}"
    return False, first


@functools.cache
def server_program():
    return server_runner.build(ROOT, WORK / "server")


def try_server(name, check):
    """Returns (passed, what was seen)."""
    problem = server_runner.mutated_files(ROOT)[1].get(name, "")
    if check or problem:
        return not problem, problem
    return server_runner.try_mutant(server_program(), name)


def main():
    check = sys.argv[1:2] == ["--check"]
    known = MISTAKES if check else {"none": ("Nothing is planted.", [], 1000, "default"), **MISTAKES}
    names = sys.argv[2 if check else 1:] or [*known, *MUTANTS]
    passed = failed = 0
    for name in names:
        if name not in known and name not in MUTANTS:
            sys.exit(f"no such mistake: {name}")
        sentence, edits, *played = known.get(name) or (MUTANTS[name].fault, [])
        if name in MUTANTS:
            good, seen = try_server(name, check)
        elif check:
            seen = plant(ROOT, edits)[1]
            good = not seen
        else:
            found, seen = try_one(edits, *played)
            good = found is (name != "none")
        passed, failed = passed + good, failed + (not good)
        print(f"{'ok  ' if good else 'FAIL'} {name}: {sentence} {seen}", flush=True)
    print(f"{passed} passed, {failed} failed")
    return 0 if failed == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
