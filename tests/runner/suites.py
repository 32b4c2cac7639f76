"""The table of suites. Of those that are ready, the runner starts the first, so long ones come early."""

from dataclasses import replace

import actions
from actions import doctest, script, swarm, unittest
from sanitizers import canary, sanitized
from suite import Stage, Suite

PROGRAM = "native/paxoscope"
SERVERS = f"{PROGRAM} native/paxoscope_node"  # The command with the servers, which CMake may leave out.
LIBRARIES = f"{SERVERS} native/paxoscope_simulation"  # Everything that installing the library needs.
NATIVE_TOOLS = "redis curl npm"
RAFT_VARIANTS = "raft raft-prevote raft-checkquorum raft-both"
SIMULATED_PROTOCOLS = f"omnipaxos omnipaxos-calm {RAFT_VARIANTS} paxos register 2pc multipaxos vr pbft"
SERVED_PROTOCOLS = f"{RAFT_VARIANTS} omnipaxos omnipaxos-calm multipaxos register"


def in_stage(stage: Stage, *suites: Suite) -> list[Suite]:
    return [replace(suite, stage=stage) for suite in suites]


def doctest_suite(name: str, summary: str, preset: str, also_needs: str = "", **fields) -> Suite:
    """Returns the suite that runs the program test-NAME of one build."""
    targets = " ".join(f"{preset}/{target}" for target in (f"test-{name}", *also_needs.split()))
    return Suite(name, summary, doctest(f"test-{name}", preset=preset), targets, **fields)


def portable_suites(preset: str) -> dict[str, Suite]:
    """Returns the suites that run both in the optimized build and under AddressSanitizer, by name."""
    suites = [
        doctest_suite("native", "Real servers, the library's hosts and storage", preset, "paxoscope",
                      optional_targets=f"{preset}/paxoscope_node {preset}/hocon-support",
                      tools=NATIVE_TOOLS, real_time=True),
        Suite("subcommands", "Every subcommand, once", unittest("tests/subcommands", preset),
              f"{preset}/paxoscope {preset}/paxoscope_node", tools="redis node", real_time=True),
        doctest_suite("ui", "The user interface and its layout, without a window", preset),
        doctest_suite("scenarios", "Scenario files, lessons, exams, links and exports", preset, "paxoscope"),
        doctest_suite("protocols", "Each protocol, rule by rule", preset),
        doctest_suite("core", "Storage, the simulator, the checkers and the fuzzer", preset),
        doctest_suite("textbook", "Textbook mode, and the answers for typed logs", preset),
        doctest_suite("testing", "The checks and the shrinker of `paxoscope test`", preset),
        doctest_suite("server-sim", "Whole servers in virtual time", preset),
        Suite("inputs", "Each parser, with its corpus and damaged copies", actions.input_samples(preset),
              f"{preset}/samples"),
        Suite("scenario-runs", "Every built-in scenario, on the command line", actions.scenario_runs(preset),
              f"{preset}/paxoscope"),
    ]
    return {suite.name: suite for suite in suites}


def module_suite(name: str, summary: str, site: str) -> Suite:
    return Suite(name, summary, actions.module, f"{site}/site {PROGRAM} native/replay",
                 deep_targets="asan/replay fuzz/replay", tools="node", real_time=True)


def under_asan(names: str) -> list[Suite]:
    suites = [portable_suites("asan")[name] for name in names.split()]
    summary = "`{}` under AddressSanitizer and UBSan"
    return [
        replace(suite, name=f"{suite.name}-asan", summary=summary.format(suite.name), action=sanitized(suite.action))
        for suite in suites
    ]


NATIVE = portable_suites("native")
FUNCTIONAL = [
    Suite("page", "The home screen, a lesson, the book and Solve in headless Chromium", actions.page,
          f"web/site {PROGRAM}", tools="chromium npm", real_time=True),
    replace(NATIVE.pop("native"), action=actions.servers),
    Suite("compatibility", "What the releases stored, and a rolling upgrade", unittest("tests/compat"),
          SERVERS, tools="redis", real_time=True),
    Suite("manual", "The manual's links, samples and claims, and the last release's samples", unittest("tests/docs"),
          f"web/site {SERVERS}", optional_targets="native/paxoscope-desktop", tools="redis curl node", real_time=True),
    Suite("reference", "The library's reference matches the public headers", unittest("tests/reference"),
          tools="doxygen"),
    *NATIVE.values(),
    module_suite("module", "The JavaScript module", "web"),
    Suite("swarm", "Randomized fault testing of each protocol",
          swarm(SIMULATED_PROTOCOLS, seeds=500, deep_seeds=20_000), PROGRAM, repeats="fuzz seeds"),
    Suite("swarm-server", "The same for whole servers",
          swarm(SERVED_PROTOCOLS, "--target", "server", seeds=100, deep_seeds=20_000), SERVERS,
          repeats="server fuzz seeds"),
    Suite("swarm-textbook", "The same in textbook mode",
          swarm("omnipaxos raft paxos vr", "--textbook", seeds=500, deep_seeds=20_000), PROGRAM,
          repeats="textbook fuzz seeds"),
    Suite("swarm-optimizations", "The same with mixed optimizations",
          swarm("omnipaxos raft paxos vr", "--profile", "optimizations", seeds=250, deep_seeds=10_000), PROGRAM,
          repeats="fuzz seeds with mixed optimizations"),
    doctest_suite("toy", "A minimal protocol, kind and panel", "native", "paxoscope-toy"),
    doctest_suite("scramble", "The same facts with all display text scrambled", "native", "paxoscope-facts"),
    Suite("desktop", "The desktop app's window", actions.desktop_window,
          "native/paxoscope-desktop native/paxoscope-pictures", tools="xvfb"),
    Suite("mutations", "Deliberate bugs: each still applies, and in the deep run is caught", actions.mutations,
          deep_tools="compiler", deep_repeats="mutants"),
    Suite("build-scripts", "CMake's packages, web/run.sh and install.sh", unittest("tests/packages"),
          f"{LIBRARIES} native/site-alone", tools="npm curl wget?"),
    Suite("runner", "This test runner", unittest("tests/runner"), tools="compiler"),
    Suite("unique-names", "No name is defined twice", lambda run: run.python_script("tests/unique_names.py")),
]

# These start many processes, or need the published site.
LONG = in_stage(
    Stage.LONG,
    Suite("browser", "The whole published page in headless Chromium, and its download budget", actions.browser,
          f"published/site {SERVERS}", tools="chromium npm ffmpeg? redis", real_time=True),
    Suite("nodes", "`paxoscope test` with Maelstrom nodes", unittest("tests/tester/maelstrom"), PROGRAM,
          tools="go? old-go? make", real_time=True),
    Suite("own-code", "`paxoscope test` with a Go Raft", unittest("tests/tester/go"), PROGRAM,
          tools="go", real_time=True),
    Suite("own-code-fallback", "The same with a Go that is too old for virtual time",
          unittest("tests/tester/go/fallback"), PROGRAM,
          tools="old-go", real_time=True),
    Suite("runtimes", "Virtual time for each language's runtime", unittest("tests/tester/runtimes"), PROGRAM,
          tools="go? old-go? node", deep_tools="ruby? java?", real_time=True),
    Suite("library", "The library when installed, fetched or in a subdirectory, with the example programs",
          script("tests/library.sh"), LIBRARIES, tools="git", real_time=True),
    module_suite("module-published", "The published JavaScript module", "published"),
)

SANITIZE = in_stage(
    Stage.SANITIZE,
    replace(under_asan("native")[0], action=sanitized(actions.sanitized_servers)),
    *under_asan("subcommands protocols core testing server-sim inputs"),
    Suite("native-tsan", "The threaded tests of `native` under ThreadSanitizer", sanitized(actions.threaded_servers),
          "tsan/test-native", deep_targets="tsan/paxoscope", tools=NATIVE_TOOLS, real_time=True),
    Suite("canary-asan", "Deliberate mistakes are reported", canary("asan", "use-after-free", "overflow"),
          "asan/sanitizer-canary"),
    Suite("canary-tsan", "A deliberate data race is reported", canary("tsan", "data-race"), "tsan/sanitizer-canary"),
)

# clang-tidy needs the build's flags and generated headers, but no object file.
LINT = in_stage(
    Stage.LINT,
    Suite("lint", "All code but that of release 0.0.2", actions.lint, "native/generated-headers",
          tools="linters emscripten npm go?"),
    Suite("lint-can-fail", "Each linter rejects a deliberate error", unittest("tests/lint"), "native/generated-headers",
          tools="linters npm go"),
)

DEEP = in_stage(
    Stage.DEEP,
    *(Suite(f"faults-{protocol}", f"2,500 faults (or $PAXOSCOPE_FAULTS) in a real cluster: {protocol}",
            doctest("test-native", "--test-suite=serve chaos", f"--test-case={protocol}"),
            f"native/test-native {SERVERS}", tools=NATIVE_TOOLS, real_time=True)
      for protocol in ("Raft", "OmniPaxos", "Multi-Paxos", "Registers")),
    *under_asan("scenarios ui textbook scenario-runs"),
    Suite("fuzzing", "libFuzzer on each parser", actions.libfuzzer, "fuzz/fuzzers"),
    Suite("benchmarks", "The benchmarks build and start",
          lambda run: run.expect_exit(0, "build/native/paxoscope-bench", "--benchmark_list_tests"),
          "native/paxoscope-bench native/frames-bench", tools="benchmark"),
    Suite("page-benchmark", "The page's benchmark runs",
          lambda run: run.expect_exit(0, "node", "tests/bench/page.mjs", "build/site"), "published/site",
          tools="chromium npm", real_time=True),
    Suite("engines", "A lesson, gestures and a video in Firefox or WebKit", actions.browser_engines,
          "published/site", tools="other-browsers? xvfb ffmpeg npm", real_time=True),
    Suite("installs", "Each package installs and runs", script("tests/packages/installs.sh"), "published/site",
          tools="compiler emscripten packaging chromium xvfb npm curl debootstrap? go? qemu?", real_time=True),
    Suite("bundlers", "The npm module runs in webpack, esbuild and Vite", script("tests/packages/bundlers.sh"),
          "published/site", tools="chromium npm", real_time=True),
    Suite("unjoined", "Each source file compiles alone", script("tests/packages/unjoined.sh"),
          tools="compiler clang benchmark?"),
    Suite("other-systems", "Both commands pass on Debian 13, and with conda-forge's newest GCC", actions.other_systems,
          tools="debootstrap conda chromium npm curl"),
    Suite("libcxx", "Each file compiles with Clang and libc++, for macOS and Linux", script("tests/packages/libcxx.sh"),
          tools="compiler conda"),
    Suite("minimal-root", "Both commands and the linters install all that they use",
          script("tests/packages/minimal_root.sh"), tools="debootstrap", needs_root=True),
    Suite("editing", "The builds for editing work, with gdb and lldb", script("tests/packages/editing.sh"),
          tools="compiler emscripten gdb lldb chromium xvfb npm"),
    Suite("workflow", "actionlint accepts the hosted workflows", script("tests/packages/workflow.sh"), tools="conda"),
)

SUITES = LONG + FUNCTIONAL + SANITIZE + LINT + DEEP
