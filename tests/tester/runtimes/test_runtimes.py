"""A threaded node in each runtime repeats exactly, and does as much work as in real time."""

import json
import shlex
import shutil
import unittest

from runs import DEEP, PROGRAMS, PYTHON_NODE, RuntimeTest, deep

NODE_NODE = ["node", PROGRAMS / "store.mjs"]
IDLE_REAL_TIME_RATE = 19 / 5.5  # The answers per second of seed 1, in real time on an idle machine.


class Runtimes(RuntimeTest):
    def check_store(self, node):
        virtual = self.assert_repeats(node)
        self.assertEqual(virtual.failures, [])
        self.assertGreaterEqual(virtual.answered / virtual.summary["simulated_s"], 0.7 * IDLE_REAL_TIME_RATE)
        self.assertGreaterEqual(virtual.answered, 10)
        if DEEP:  # Real time treats all runtimes alike, and test_supervisor.py runs Python in it.
            self.assert_works_in_real_time(self.finish(self.start(node, "--seed", 1, "--real-time")))

    def test_python(self):
        self.check_store(PYTHON_NODE)

    def test_go(self):
        self.build("go", "build", "-buildvcs=false", "-o", self.scratch / "store", directory=PROGRAMS / "go")
        self.check_store([self.scratch / "store"])

    def test_node(self):
        self.check_store(NODE_NODE)

    @deep
    def test_ruby(self):
        self.check_store(["ruby", PROGRAMS / "store.rb"])

    @deep
    def test_java(self):
        self.build("javac", "-d", self.scratch / "classes", "Store.java")
        self.check_store(["java", "-cp", self.scratch / "classes", "Store"])

    @deep
    def test_cpp(self):
        self.build("c++", "-pthread", "-o", self.scratch / "ticks-cpp", "ticks.cc")
        self.assert_repeats([self.scratch / "ticks-cpp"])

    @deep
    @unittest.skipUnless(shutil.which("rustc"), "needs rustc")
    def test_rust(self):
        self.build("rustc", "-o", self.scratch / "ticks-rust", "ticks.rs")
        self.assert_repeats([self.scratch / "ticks-rust"])

    def test_another_seed_gives_other_random_numbers(self):
        runs = [self.finish(self.start(PYTHON_NODE, "--seed", seed)) for seed in (1, 2)]
        identifiers = [{rest.split()[2] for _, rest in run.prints("tick")} for run in runs]
        self.assertTrue(all(identifiers))
        self.assertEqual(identifiers[0] & identifiers[1], set())

    def test_concurrent_jobs_give_the_same_runs(self):
        runs = [self.finish(self.start(PYTHON_NODE, "--seeds", 4, "--jobs", jobs)) for jobs in (1, 4)]
        self.assertEqual([run.code for run in runs], [0, 0])
        self.assertEqual(runs[0].summary["fingerprint"], runs[1].summary["fingerprint"])


class Wrappers(RuntimeTest):
    def check_wrapper(self, node, **options):
        self.assertEqual(self.assert_repeats(node, **options).failures, [])

    def check_script(self, shell, text):
        script = self.scratch / f"{self._testMethodName}.sh"
        script.write_text(f"#!{shell}\n{text.replace('NODE', shlex.join(map(str, PYTHON_NODE)))}\n")
        script.chmod(0o755)
        self.check_wrapper([script])

    def test_exec(self):
        self.check_script("/bin/sh", 'echo "starting at $(date +%N) as $$" >&2; exec NODE')

    def test_without_exec(self):
        self.check_script("/bin/bash", 'echo "$RANDOM" >&2; sleep 0.1; NODE; echo ended >&2')

    def test_pipeline_in_the_background(self):
        self.check_script("/bin/sh", "exec 3<&0; cat <&3 | NODE | tee /dev/null & wait")

    @deep
    def test_go_run_works_in_virtual_time(self):
        # It may not repeat: the go command reads the clock a varying number of times before the node starts.
        self.build("go", "run", ".", directory=PROGRAMS / "go")  # This fills the build cache.
        run = self.finish(self.start(["go", "run", "."], "--seed", 1, directory=PROGRAMS / "go"))
        self.assertFalse(run.summary["exact"])
        self.assertIn("starts through the go command", run.summary["inexact_reason"])
        self.assertEqual(run.failures, [])
        self.assertGreaterEqual(run.answered, 10)

    def test_a_wrapper_that_calls_go_is_not_said_to_repeat(self):
        node = ["/bin/sh", "-c", 'go version >&2; exec "$@"', "sh", *PYTHON_NODE]
        run = self.finish(self.start(node, "--seed", 1))
        self.assertFalse(run.summary["exact"])
        self.assertIn("starts through the go command", run.summary["inexact_reason"])

    @deep
    def test_npm_start(self):
        package = self.scratch / "package"
        package.mkdir()
        (package / "package.json").write_text(json.dumps({"scripts": {"start": shlex.join(map(str, NODE_NODE))}}))
        options = ["--silent", "--offline", "--no-update-notifier", "--cache=cache"]
        self.check_wrapper(["npm", "start", *options], directory=package)
