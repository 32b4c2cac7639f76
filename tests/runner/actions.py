"""The commands of the suites. A function that takes no SuiteRun returns an action."""

import json
import os
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

import sanitizers
from counting import SuiteRun
from process import ROOT

Action = Callable[[SuiteRun], None]
PROGRAM = "build/native/paxoscope"


def matching(pattern: str) -> list[str]:
    """Returns the paths that match `pattern`, from the project's root."""
    return sorted(str(path.relative_to(ROOT)) for path in ROOT.glob(pattern))


def doctest(program: str, *arguments: str, preset: str = "native") -> Action:
    def run_program(run: SuiteRun) -> None:
        run.doctest(*sanitizers.launcher(preset), f"build/{preset}/{program}", *arguments)

    return run_program


def unittest(directory: str, preset: str = "native") -> Action:
    def run_directory(run: SuiteRun) -> None:
        run.shell.environment["PAXOSCOPE_PROGRAM"] = f"build/{preset}/paxoscope"
        run.unittest(directory)

    return run_directory


def script(*command: str) -> Action:
    return lambda run: run.script(*command)


def servers(run: SuiteRun) -> None:
    """In the deep run, the chaos tests are long and have suites of their own."""
    run.doctest("build/native/test-native", *(["--test-suite-exclude=serve chaos"] if run.deep else []))


def sanitized_servers(run: SuiteRun) -> None:
    """The deep run adds UBSan's vptr check, which opens a pipe. It rejects valid objects if no descriptor is free."""
    excluded = ["--test-case-exclude=a connection that could not be accepted*"] if run.deep else []
    doctest("test-native", *excluded, preset="asan")(run)


def threaded_servers(run: SuiteRun) -> None:
    """Runs the tests that need no `paxoscope` process. The deep run builds that too, and tests whole servers."""
    files = "*/test_node*,*/library/*,*/live/test_event*,*/live/test_trace_file*,*/test_log_files*,*/test_page*"
    usual = f"--source-file={files}"
    doctest("test-native", "--test-suite-exclude=serve chaos" if run.deep else usual, preset="tsan")(run)


def scenario_runs(preset: str) -> Action:
    def run_files(run: SuiteRun) -> None:
        for file in matching("scenarios/*.toml"):
            run.expect_exit(0, f"build/{preset}/paxoscope", "run", file, "--json")
        for file in ("no-such-file.toml", "README.md"):
            run.expect_exit(2, f"build/{preset}/paxoscope", "run", file)

    return run_files


def swarm(protocols: str, *options: str, seeds: int, deep_seeds: int) -> Action:
    """Each seed that neither violates an invariant nor stalls has passed."""

    def fuzz(run: SuiteRun) -> None:
        wanted = deep_seeds if run.deep else seeds
        for protocol in protocols.split():
            command = (PROGRAM, "fuzz", "--protocol", protocol, "--seeds", wanted, *options, "--keep-going", "--json")
            last_line = run.shell.run(*command, "--out", run.shell.log.parent)[1].rstrip().rpartition("\n")[2]
            if not last_line.startswith(f'{{"seeds":{wanted},'):
                run.check(False, f"the fuzzer ended early for {protocol}")
                continue
            totals = json.loads(last_line)
            failed = totals["violations"] + totals["stalls"]
            run.count(0, wanted - failed, failed)

    return fuzz


def desktop_window(run: SuiteRun) -> None:
    picture = run.shell.log.parent / "desktop.png"
    picture.unlink(missing_ok=True)
    display = ("xvfb-run", "-a", "-s", "-screen 0 1600x1000x24 -noreset")  # A reset would undo setxkbmap.
    command = (*display, "build/native/paxoscope-desktop", "--screenshot", picture)
    run.expect_exit(0, *command)
    run.check(picture.exists() and picture.stat().st_size > 20_000, f"{picture} is missing or nearly empty")
    run.expect_exit(0, *command, "#v1/exam-1-7-3")  # What Share copies of an exam opens it again.
    for wrong in ("--size 319x240", "--size 800x239", "--seed -1", "--drag 1,2,3", "--scale nan", "--resume chained"):
        run.expect_exit(2, *command, *wrong.split())
    for script in ("edit_loop", "desktop_input", "desktop_live"):
        run.expect_exit(0, *display, "python3", "-IB", f"tests/runner/{script}.py", "build/native/paxoscope-desktop")

    def reference_picture(glossary: str | None) -> bytes:
        with tempfile.TemporaryDirectory() as data_home:
            if glossary is not None:
                directory = Path(data_home, "paxoscope/reference")
                directory.mkdir(parents=True)
                (directory / "glossary.txt").write_text(glossary)
            presses = ("--press", "Show: Reference", "--press", "Reference: Glossary")
            run.expect_exit(0, "env", f"XDG_DATA_HOME={data_home}", *command, *presses)
        return picture.read_bytes()

    built_in = (ROOT / "scenarios/teaching/reference/data/glossary.txt").read_text()
    original = reference_picture(built_in)
    run.check(reference_picture(None) == original, "an unchanged copy of the glossary changes the reference")
    corrected = built_in.replace('name = "ABD"', 'name = "Abacus"')
    run.check(reference_picture(corrected) != original, "a corrected glossary is ignored")


def fuzz_targets() -> list[str]:
    return [source.stem for source in sorted(ROOT.glob("tests/fuzz/*.cpp"))]


def input_samples(preset: str) -> Action:
    def play_corpora(run: SuiteRun) -> None:
        for target in fuzz_targets():
            run.expect_exit(0, f"build/{preset}/sample-{target}", f"tests/fuzz/corpus/{target}", 200)

    return play_corpora


def libfuzzer(run: SuiteRun) -> None:
    for target in fuzz_targets():
        found = ROOT / f"build/fuzz/found-{target}"
        found.mkdir(exist_ok=True)
        options = ["-seed=1", "-runs=30000", "-timeout=120", "-rss_limit_mb=2048", "-verbosity=0"]
        options.append(f"-artifact_prefix={run.shell.log.parent}/fuzz-{target}-")
        run.expect_exit(0, f"build/fuzz/fuzz-{target}", *options, found, f"tests/fuzz/corpus/{target}")


def mutations(run: SuiteRun) -> None:
    run.python_script("tests/mutations/run.py", *([] if run.deep else ["--check"]))


def lint(run: SuiteRun) -> None:
    has_go = shutil.which("go", path=run.shell.environment["PAXOSCOPE_GO_BIN"])
    run.python_script("tests/lint/lint.py", *([] if has_go else ["--skip", "gofmt", "--skip", "go-vet"]))


def module(run: SuiteRun) -> None:
    run.node_test(*matching("tests/web/module/*.test.mjs"))


def page(run: SuiteRun) -> None:
    run.node_test(*(f"tests/web/browser/{name}.test.mjs" for name in ("home", "lesson", "book", "solve")))


def browser(run: SuiteRun) -> None:
    """A browser that does not paint waits half of its time, so four run at once. In the deep run they do paint."""
    run.node_test(f"--test-concurrency={2 if run.deep else 4}", *matching("tests/web/browser/shards/*.test.mjs"))


def browser_engines(run: SuiteRun) -> None:
    run.node_test(*matching("tests/web/browser/engines/*.test.mjs"), launcher=("xvfb-run", "-a"))


def other_systems(run: SuiteRun) -> None:
    if os.geteuid() != 0:
        run.shell.write("# | Skipped the builds in clean Debian roots, because they require root privileges.")
    run.script("tests/packages/systems.sh", *(["bookworm", "trixie"] if os.geteuid() == 0 else []), "conda")
