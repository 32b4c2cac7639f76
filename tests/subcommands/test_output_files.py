"""No subcommand destroys a file that it did not make. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import resource
import subprocess
import tempfile
import unittest
from pathlib import Path

from test_fuzz_server import CASE, PROGRAM

NOTES = "My only copy\n"
HISTORY = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n"
# This node exits before it answers `init`.
EXITING_NODE = "--part election --seeds 1 --no-shrink -- true"
# This one answers it first.
CRASHING_NODE = r"""read -r init
field() { echo "$init" | sed "s/.*\"$1\": *\([^,}]*\).*/\1/"; }
echo "{\"src\":$(field dest),\"dest\":$(field src),\"body\":{\"type\":\"init_ok\",\"in_reply_to\":$(field msg_id)}}"
exit 1
"""
RUN = "run steady-replication --protocol raft --until 100ms"
FUZZ_SERVER = "fuzz --target server --replay case.toml"
# Each command line, and a file that it writes.
OUTPUTS = (
    *((f"{RUN} --trace out --trace-format {name}", "out") for name in ("paxoscope", "live", "etcd", "shiviz")),
    (f"{RUN} --metrics out", "out"),
    ("check-history history.edn --html out", "out"),
    ("exam --kind 9 --count 1 --sheet out", "out"),
    ("rules --pages .", "raft.md"),
    ("fuzz --protocol raft --without R1.once --seeds 1", "swarm-1-R1.once.toml"),
    (FUZZ_SERVER, "server-raft-both-5.jsonl"),
    (FUZZ_SERVER, "server-raft-both-5.log"),
    (f"test --junit out {EXITING_NODE}", "out"),
    (f"test --gradescope out {EXITING_NODE}", "out"),
)
# Files that a user or another program has written in the format of one of these outputs.
OWN_TRACE = '{"trace":4,"title":"Mine","servers":[1,2,3],"complete":true%s}\n{"e":0,"s":1,"t":0,"k":"start"}\n'
LOOKALIKES = (
    (f"{RUN} --trace out", "out", OWN_TRACE % ""),
    (f"{RUN} --trace out", "out", '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nA {"A":1}\nsends Prepare to B\n'),
    (f"{RUN} --metrics out", "out", "time_s,protocol,seed,completed_ops,ops_per_s,p50_ms,p99_ms,remark\n"),
    ("rules --pages .", "raft.md", "# Notes\n\n`paxoscope rules --pages .` writes a page.\n"),
    (FUZZ_SERVER, "server-raft-both-5.jsonl", OWN_TRACE % ',"test":{"seed":"5","replay":"make replay"}'),
    (
        f"test --gradescope out {EXITING_NODE}",
        "out",
        json.dumps({"execution_time": 1, "output": "", "output_format": "text", "tests": []}, indent=2),
    ),
)


class OutputFilesTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.directory / "history.edn").write_text(HISTORY)
        (self.directory / "case.toml").write_text(CASE.replace("TIMEOUT", "1000"))
        self.out = self.directory / "out"

    def call(self, line, **options):
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True} | options
        return subprocess.run([PROGRAM, *line.split()], cwd=self.directory, **options)

    def assert_refused(self, line, file):
        before = file.read_bytes()
        result = self.call(line)
        self.assertEqual(file.read_bytes(), before)
        self.assertEqual(result.returncode, 2)
        self.assertRegex(result.stderr, f"--[a-z]+: .*{file.name} .*choose another path")
        return result

    def test_an_output_replaces_an_empty_file_and_itself_but_nothing_else(self):
        for line, name in OUTPUTS:
            with self.subTest(line, name=name):
                file = self.directory / name
                file.write_text("")
                self.call(line)
                file.write_bytes(file.read_bytes() + b"stale ending")
                result = self.call(line)
                self.assertNotIn(b"stale ending", file.read_bytes(), result.stderr)
                file.write_text(NOTES)
                self.assert_refused(line, file)
                file.unlink()

    def test_a_failing_node_is_still_reported_if_its_files_cannot_be_saved(self):
        (self.directory / "node.sh").write_text(CRASHING_NODE)
        line = "test --part election --seed 1 --no-shrink --out . -- sh node.sh"
        files = [self.directory / name for name in ("seed-1.toml", "seed-1.jsonl")]
        self.call(line)
        for file in files:
            file.write_text(file.read_text() + "stale ending")
        self.call(line)
        for file in files:
            self.assertNotIn("stale ending", file.read_text())
            file.write_text(NOTES)
        result = self.call(line)
        self.assertEqual([file.read_text() for file in files], [NOTES, NOTES])
        self.assertEqual((result.returncode, result.stderr.count("is not an earlier output")), (1, 2))

    def test_a_refusal_comes_before_the_work(self):
        (self.directory / "other.edn").write_text(HISTORY)
        refused = self.assert_refused("check-history --html history.edn other.edn", self.directory / "history.edn")
        self.assertEqual(refused.stdout, "")
        self.out.write_text(NOTES)
        self.assert_refused(f"{RUN} --trace trace --metrics out", self.out)
        self.assertFalse((self.directory / "trace").exists())

    def test_an_output_does_not_replace_one_of_another_kind(self):
        self.call(f"{RUN} --metrics out")
        self.assert_refused(f"{RUN} --trace out", self.out)
        self.out.write_text('{"trace":1,"protocol":"raft","server":1,"incarnation":1,"complete":true}\n')
        self.assert_refused(f"{RUN} --trace out --trace-format live", self.out)

    def test_an_output_does_not_replace_what_others_wrote_in_its_format(self):
        for line, name, text in LOOKALIKES:
            with self.subTest(line, text=text):
                (self.directory / name).write_text(text)
                self.assert_refused(line, self.directory / name)

    def test_the_file_size_limit_is_reported(self):
        def limit_file_size():
            resource.setrlimit(resource.RLIMIT_FSIZE, (50, 50))

        lines = (f"{RUN} --trace trace", f"{RUN} --metrics out", "rules --pages .", "list")
        for line in lines:
            with self.subTest(line), (self.directory / "printed").open("w") as printed:
                stdout = printed if line == "list" else subprocess.PIPE
                result = self.call(line, stdout=stdout, preexec_fn=limit_file_size)
                self.assertEqual(result.returncode, 2)
                self.assertRegex(result.stderr, "cannot write .*file size limit")

    def test_two_outputs_cannot_share_a_file(self):
        for line in (f"{RUN} --trace out --metrics ./out", f"test --junit out --gradescope ./out {EXITING_NODE}"):
            with self.subTest(line):
                self.assertIn("is also an input or another output", self.call(line).stderr)
                self.assertFalse(self.out.exists())

    def test_a_link_and_a_device_are_written_through(self):
        self.out.symlink_to("history.edn")
        self.assert_refused(f"{RUN} --metrics out", self.out)
        (self.directory / "history.edn").write_text("")
        self.assertEqual(self.call(f"{RUN} --metrics out").returncode, 0)
        self.assertTrue(self.out.is_symlink())
        self.assertIn("time_s,protocol", self.call(f"{RUN} --metrics /dev/stdout").stdout)

    def test_a_link_that_appears_during_the_work_is_replaced(self):
        (self.directory / "node.sh").write_text(f"ln -sf history.edn '{self.out}'\n")
        self.call("test --junit out --part election --seeds 1 --no-shrink -- sh node.sh")
        self.assertEqual((self.directory / "history.edn").read_text(), HISTORY)
        self.assertIn("<testsuites", self.out.read_text())

    def test_temporary_files_take_no_name_that_is_in_use(self):
        names = ("out.partial", "out.partial-1", "server-raft-both-5.log.new", "paxoscope-bench-0")
        for name in names:
            (self.directory / name).write_text(NOTES)
        for line in (f"test --junit out {EXITING_NODE}", FUZZ_SERVER, "bench --quick --files ."):
            self.call(line)
        self.assertEqual([name for name in names if not (self.directory / name).exists()], [])
        self.assertEqual({(self.directory / name).read_text() for name in names}, {NOTES})


if __name__ == "__main__":
    unittest.main()
