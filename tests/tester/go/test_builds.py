"""Solutions of every shape are built without touching their trees, and the others get a clear error."""

import subprocess
import sys
import zipfile

from command import CommandTest, load_tests, tree_state  # noqa: F401
from layouts import LAB, LOG_SHAPES, PORCUPINE, YEARS, lab_files, substitute, write_files

LIBRARY = {
    "go.mod": "module example.com/pause\n\ngo 1.15\n",
    "pause.go": "package pause\n\nconst Milliseconds = 20\n",
}
USES_TESTER = """package raft

import "6.5840/tester1"

func init() {
	tester.Annotate("tag", "summary", "details")
	println(tester.GetAnnotateTimestamp(), SnapShotInterval)
}
"""
# Stands in for a future Go. With $OTHER_ROOT, our edits find none of their places in its runtime.
FUTURE_GO = """#!/bin/sh
unset GOROOT
[ "$1" = env ] || exec "$PRESENT_GO" "$@"
"$PRESENT_GO" "$@" | sed -e '1s/.*/go1.99.0/' -e "2s|.*|${OTHER_ROOT:-&}|"
"""


def with_library(requirements):
    """Returns the 2025 layout with a Raft that imports LIBRARY."""
    files = lab_files(2025)
    files["go.mod"] += f"\nrequire example.com/pause v1.0.0\n{requirements}\n"
    files["raft1/pause.go"] = 'package raft\n\nimport "example.com/pause"\n\nconst pauseMs = pause.Milliseconds\n'
    return files


class BuildTest(CommandTest):
    def passes_untouched(self, lab, directory=".", seeds=1, **variables):
        before = tree_state(lab)
        summary = self.passes(lab / directory, "--seeds", seeds, **variables).summary
        self.assertEqual(tree_state(lab), before)
        self.assertTrue(summary["exact"], summary["inexact_reason"])
        return summary

    def test_each_year_builds_from_any_directory(self):
        directories = dict(zip(YEARS, [".", "src/raft", "src", "src/raft/raft.go", ".", "src/raft1"], strict=True))

        def check(year):
            summary = self.passes_untouched(self.new_lab(lab_files(year)), directories[year], seeds=6)
            self.assertEqual(summary["part"], "snapshot" if year >= 2021 else "persist")
            skipped = {skipped["check"] for skipped in summary["skipped"]}
            self.assertEqual(skipped, {"linearizable"} if year >= 2021 else {"linearizable", "snapshots-agree"})

        self.for_each(YEARS, check)

    def test_the_2021_service_asks_before_it_restores_a_snapshot(self):
        failure = self.first_failure(self.new_lab(lab_files(2021)), "--seeds", 50, bug="refuses-snapshots")
        self.assertEqual(failure["check"], "apply-order")

    def test_a_tree_without_src_or_go_mod_builds(self):
        def check(year):
            files = {path: text for path, text in lab_files(year).items() if path != "go.mod"}
            self.passes_untouched(write_files(self.new_directory() / 'my "labs"', files))

        self.for_each([2018, 2025], check)

    def test_a_solution_may_use_parts_of_the_tester(self):
        additions = {
            2023: {"raft/extra.go": 'package raft\n\nvar name = padded("raft")\n'},
            2025: {
                "raft1/extra.go": USES_TESTER,
                "raft1/config.go": "package raft\n\nconst ownSetting = 1\n",
                "raft1/setting.go": "package raft\n\nconst derivedSetting = ownSetting\n",
            },
        }
        self.for_each(additions, lambda year: self.passes_untouched(self.new_lab(lab_files(year) | additions[year])))

    def test_the_true_log_is_found_however_it_is_stored(self):
        def check(shape):
            lab = self.new_lab(lab_files(2025) | {"raft1/entry_list.go": "package raft\n" + LOG_SHAPES[shape]})
            self.assertEqual(states(lab), expected)

        def states(lab):
            return [line for line in self.passes(lab, "--seed", 1).trace if line.get("k") == "state"]

        expected = states(LAB)
        self.assertTrue(any("entries" in state for state in expected))
        self.assertFalse(any(state.get("inferred") for state in expected))
        self.for_each(LOG_SHAPES, check)

    def test_the_part_follows_from_what_is_implemented(self):
        def check(part):
            files = lab_files(2025)
            substitute(files, r"\trf\.persister\.Save", "\t// rf.persister.Save")
            if part == "election":
                skeleton = r"\1\n\t// Append the command here.\n\treturn -1, -1, true\n}"
                substitute(files, r"(?s)(Start\(command interface\{\}\) \(int, int, bool\) \{).*?\n\}", skeleton)
            self.assertEqual(self.passes(self.new_lab(files), "--seeds", 2).summary["part"], part)

        self.for_each(["election", "log"], check)

    def test_a_replaced_module_builds_without_porcupine(self):
        lab = self.new_lab(with_library("replace example.com/pause => ../pause"))
        write_files(lab / "pause", LIBRARY)
        self.passes_untouched(lab)

    def test_a_vendored_module_builds(self):
        files = with_library("") | {"vendor/example.com/pause/pause.go": LIBRARY["pause.go"]}
        modules = "# example.com/pause v1.0.0\n## explicit; go 1.15\nexample.com/pause\n"
        files["vendor/modules.txt"] = f"{modules}# {PORCUPINE} v1.0.0\n## explicit\n"
        self.passes_untouched(self.new_lab(files))

    def test_a_module_comes_from_the_proxy_or_the_module_cache(self):
        proxy = write_files(self.new_directory(), {"example.com/pause/@v/v1.0.0.mod": LIBRARY["go.mod"]})
        versions = write_files(proxy / "example.com/pause/@v", {"v1.0.0.info": '{"Version": "v1.0.0"}'})
        with zipfile.ZipFile(versions / "v1.0.0.zip", "w") as archive:
            for name, text in LIBRARY.items():
                archive.writestr(f"example.com/pause@v1.0.0/{name}", text)
        variables = {"GOPROXY": proxy.as_uri(), "GOSUMDB": "off", "GOMODCACHE": str(self.new_directory())}

        # The student's `go get` has written go.sum, on another machine.
        other = write_files(self.new_directory(), {"go.mod": "module other\nrequire example.com/pause v1.0.0\n"})
        elsewhere = self.environment() | variables | {"GOMODCACHE": str(self.new_directory())}
        subprocess.run(["go", "mod", "download", "example.com/pause"], cwd=other, env=elsewhere, check=True)
        lab = self.new_lab(with_library("") | {"go.sum": (other / "go.sum").read_text()})

        self.assertRegex(self.refusal(lab, **variables | {"GOPROXY": "off"}), r"pause\.go:3:.*GOPROXY=off")
        self.passes_untouched(lab, **variables)
        self.passes_untouched(lab, **variables | {"GOPROXY": "off"})

    def test_a_build_error_has_the_file_and_line(self):
        files = lab_files(2025) | {"raft1/extra.go": "package raft\n\nvar broken = missing\n"}
        errors = self.refusal(self.new_lab(files))
        self.assertIn("does not compile", errors)
        self.assertRegex(errors, r"(?m)^ +extra\.go:3:\d+: undefined: missing$")

    def test_a_syntax_error_has_the_file_and_line(self):
        files = lab_files(2023)
        substitute(files, r"func \(rf \*Raft\) Kill\(\) \{(.*)\}", r"func (rf *Raft) Kill() {\1")
        self.assertRegex(self.refusal(self.new_lab(files)), r"raft\.go:\d+:\d+: syntax error")

    def test_the_layouts_of_other_courses_pass(self):
        older, named, forgetful, divided = (lab_files(year) for year in (2018, 2025, 2018, 2025))
        substitute(older, r"CommandValid(: true)?, ", "")
        substitute(older, "CommandIndex", "Index")
        substitute(named, r"Start\(command interface\{\}\) \(index", "Start(command Command) (index")
        substitute(named, r"Start\(command interface\{\}\)", "Start(command raftapi.Command)")
        named["raftapi/raftapi.go"] += "\ntype Command interface{}\n"
        substitute(forgetful, r"persister \*Persister, (applyCh.*\n)", r"\1persister := new(Disk)\n")
        substitute(forgetful, r"(Make)?Persister", r"\1Disk")
        del divided["go.mod"]
        divided |= {f"{name}/go.mod": f"module 6.5840/{name}\n" for name in ("labgob", "labrpc", "raftapi", "raft1")}
        labs = {"older": older, "named": named, "forgetful": forgetful, "divided": divided}

        def check(name):
            summary = self.passes(self.new_lab(labs[name]), "--seeds", 2).summary
            self.assertEqual(summary["part"], {"older": "persist", "forgetful": "log"}.get(name, "snapshot"))

        self.for_each(labs, check)

    def test_an_unknown_apply_message_is_no_verdict(self):
        files = lab_files(2025)
        substitute(files, "CommandIndex", "Position")
        self.assertIn("either CommandIndex or Index", self.refusal(self.new_lab(files)))

    def test_a_go_mod_that_needs_a_newer_go_gets_that_version_as_advice(self):
        lab = self.new_lab(lab_files(2025) | {"go.mod": "module 6.5840\n\ngo 1.99.0\n"})
        self.assertIn("Install Go 1.99.0 or later", self.refusal(lab, GOTOOLCHAIN="auto"))

    def test_a_future_go_gets_the_way_to_a_supported_one(self):
        future = write_files(self.new_directory(), {"go": FUTURE_GO}) / "go"
        future.chmod(0o755)
        variables = {"REAL_GO": str(future), "PRESENT_GO": self.environment()["REAL_GO"]}
        lab = self.new_lab(lab_files(2025))
        summary = self.passes(lab, "--seeds", 1, OTHER_ROOT=str(self.scratch), **variables).summary
        self.assertRegex(summary["inexact_reason"], r"^The runtime of go1\.99\.0 differs.*go run golang\.org/dl/")
        self.assertEqual(self.first_failure(lab, bug="exits", **variables)["kind"], "crash")
        write_files(lab, {"src/labgob/broken.go": 'package labgob\n\nfunc init() { panic("broken") }\n'})
        self.assertRegex(self.refusal(lab, **variables), r"outside your code \(broken\).*go run golang\.org/dl/")

    def test_what_is_missing_is_named(self):
        self.assertRegex(self.refusal(self.new_directory()), r"(?s)No Raft was found in.*Maelstrom node")
        self.assertIn("Cannot open", self.refusal(self.scratch / "nowhere"))
        files = lab_files(2023)
        without_go = self.refusal(self.new_lab(files), PATH=str(self.new_directory()), WSL_DISTRO_NAME="Ubuntu")
        advice = "brew install go" if sys.platform == "darwin" else r"inside WSL.*linux-a\w+64\.tar\.gz"
        self.assertRegex(without_go, f"Go was not found.*{advice}")
        without_labrpc = {path: text for path, text in files.items() if not path.startswith("labrpc/")}
        self.assertIn('"6.5840/labrpc", which was not found', self.refusal(self.new_lab(without_labrpc)))
        twice = files | {f"old/{path}": text for path, text in files.items()}
        self.assertRegex(self.refusal(self.new_lab(twice)), r"(?s)more than one Raft.*src/old/raft.*src/raft")
