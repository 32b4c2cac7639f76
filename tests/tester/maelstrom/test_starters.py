"""Each starter builds, answers init, and is enough to pass the tutorial's first stage."""

import os
import shlex
import shutil
import subprocess
import sys

from command import DEEP, PROGRAMS, NodeTest

ELECTIONS = PROGRAMS.parent / "elections"


class StarterTest(NodeTest):
    def write_starter(self, language):
        """Returns the directory, and the commands that --init prints for building and for running the node."""
        directory = self.new_directory() / "my raft"
        outcome = self.run_plain([], "--init", language, directory)
        self.assertEqual(outcome.code, 0, outcome.errors)
        change, *build, test = (shlex.split(line) for line in outcome.output.splitlines() if line.startswith("  "))
        self.assertEqual(change, ["cd", str(directory)])
        self.assertEqual(test[:5], ["paxoscope", "test", "--part", "election", "--"])
        return directory, build, test[5:]

    def play(self, directory, build, command):
        path = os.pathsep.join(filter(None, [os.environ.get("PAXOSCOPE_GO_BIN"), os.environ["PATH"]]))
        for step in build:
            built = subprocess.run(step, cwd=directory, env=os.environ | {"PATH": path}, capture_output=True, text=True)
            self.assertEqual((built.returncode, built.stderr), (0, ""))
        # The python3 on the PATH may be a version manager's script, which is many times slower to start.
        programs = self.new_directory()
        (programs / "python3").symlink_to(sys.executable)
        flags = ("--part", "election", "--seeds", 2, "--servers", 3, "--jobs", 1)
        return self.run_json(command, *flags, directory=directory, PATH=f"{programs}{os.pathsep}{path}")

    def check_starter(self, language):
        directory, build, command = self.write_starter(language)
        if language != "cpp" or DEEP:  # A C++ build takes ten seconds.
            untouched = self.play(directory, build, command)
            self.assertEqual([failure["kind"] for failure in untouched.failures], ["stall"])
            self.assertIn("election timeout in term 0", untouched.prints)
        (solution,) = (ELECTIONS / language).glob("raft.*")
        self.assertTrue((directory / solution.name).exists())
        shutil.copy(solution, directory)
        solved = self.play(directory, build, command)
        self.assertEqual(solved.code, 0, solved.output)
        self.assertNotIn("one-vote", [skipped["check"] for skipped in solved.summary["skipped"]])

    def test_python(self):
        self.check_starter("python")

    def test_go(self):
        if not os.path.isdir(os.environ.get("PAXOSCOPE_GO_BIN", "")):
            self.skipTest("PAXOSCOPE_GO_BIN names no directory")
        self.check_starter("go")

    def test_cpp(self):
        self.check_starter("cpp")

    def test_nothing_is_overwritten(self):
        directory = self.new_directory()
        (directory / "raft.py").write_text("my work")
        self.assertIn("raft.py exists already", self.refusal([], "--init", "python", directory))
        self.assertEqual([(path.name, path.read_text()) for path in directory.iterdir()], [("raft.py", "my work")])

    def test_bad_arguments_are_explained(self):
        self.assertIn("python, go or cpp", self.refusal([], "--init", "cobol", self.scratch))
        self.assertIn("needs a directory", self.refusal([], "--init", "go"))
        self.assertIn("cannot write", self.refusal([], "--init", "go", self.new_script("") / "inside"))
