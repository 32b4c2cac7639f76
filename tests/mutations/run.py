#!/usr/bin/env python3
"""Shows that `paxoscope fuzz` catches each deliberate fault within its number of seeds.

    tests/mutations/run.py [NAME…]            all mutants, or only these
    tests/mutations/run.py --check [NAME…]    only whether their edits still apply, without compiling

An edit stops applying when the code that it changes is rewritten; adapt the mutant then. The output ends with
"N passed, N failed", which counts mutants, except that --check is one test case. The mutated program is built in
build/mutations/.
"""

import sys
from pathlib import Path

sys.dont_write_bytecode = True
from mutated_program import MUTANTS, build, mutated_files, try_mutant

ROOT = Path(__file__).resolve().parents[2]


def check_edits(names: list[str], problems: dict[str, str]) -> int:
    stale = [name for name in names if name in problems]
    for name in stale:
        print(f"FAIL {name}: {MUTANTS[name].fault} {problems[name]}")
    applying = len(names) - len(stale)
    print(f"# | The edits of {applying} of {len(names)} mutants still apply. No mutant was built or run.")
    print("0 passed, 1 failed" if stale else "1 passed, 0 failed")
    return 1 if stale else 0


def main() -> int:
    check_only = sys.argv[1:2] == ["--check"]
    names = sys.argv[2 if check_only else 1 :] or list(MUTANTS)
    for name in names:
        if name not in MUTANTS:
            sys.exit(f"no such mutant: {name}")
    problems = mutated_files(ROOT)[1]
    if check_only:
        return check_edits(names, problems)
    program = build(ROOT, ROOT / "build" / "mutations")
    failed = 0
    for name in names:
        passed, seen = (False, problems[name]) if name in problems else try_mutant(program, name)
        failed += not passed
        print(f"{'ok  ' if passed else 'FAIL'} {name}: {MUTANTS[name].fault} {seen}", flush=True)
    print(f"{len(names) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
