"""Writes the Raft in lab/ in the layout of each year of the course.

layouts.py YEAR DIRECTORY writes one, for trying things by hand.
"""

import re
import sys
from pathlib import Path

LAB = Path(__file__).resolve().parent / "lab"
KV_APPENDS, KV_VERSIONS = LAB / "src/kvraft", LAB / "src/kvraft1"
YEARS = (2018, 2020, 2021, 2023, 2025, 2026)

# Stand-ins for the course's tester. They cannot be compiled, so a build succeeds only if it leaves them out.
PORCUPINE = "github.com/anishathalye/porcupine"
OLD_TESTER = """package raft

import (
	"strings"
	"testing"
)

func make_config(t *testing.T) { needsTheRealNetwork() }

func padded(text string) string { return text + strings.Repeat(" ", padding) }

const padding = 2
"""
NEW_TESTER = {
    "raft1/test.go": 'package raft\n\nimport "testing"\n\nfunc makeTest(t *testing.T) { needsTheRealNetwork() }\n',
    "raft1/server.go": """package raft

import "6.5840/tester1"

const SnapShotInterval = 10

type rfsrv struct{ config *tester.Config }
""",
    "tester1/config.go": "package tester\n\ntype Config struct{ network realNetwork }\n",
    "tester1/annotation.go": f"""package tester

import "{PORCUPINE}"

var annotations []porcupine.Annotation

func Annotate(tag, summary, details string) {{ annotations = append(annotations, porcupine.Annotation{{}}) }}

func GetAnnotateTimestamp() int64 {{ return int64(len(annotations)) }}
""",
}
PROXY = 'package raft\n\nimport "6.5840/tester1"\n\ntype Rfproxy struct{ client *tester.DaemonClnt }\n'
STORE_TESTER = {
    "kvraft1/test.go": 'package kvraft\n\nimport "testing"\n\nconst Gid = 0\n\nvar _ = realNetwork(testing.T{})\n',
    "kvraft1/rsm/server.go": "package rsm\n\ntype rsmSrv struct{ realNetwork }\n",
    "kvtest1/kvtest.go": f'package kvtest\n\nimport "{PORCUPINE}"\n\ntype IKVClerk any\n\nvar _ porcupine.Model\n',
    "tester1/group.go": "package tester\n\ntype Tgid int\n\nvar MaxRaftState int\n\ntype Clnt struct{ realNetwork }\n",
}
COND_INSTALL_SNAPSHOT = """
func (rf *Raft) CondInstallSnapshot(term int, index int, snapshot []byte) bool { return %s }
"""

# Other ways to store the log, as replacements for entry_list.go.
LOG_SHAPES = {
    "pointers": """
type entryList []*Entry

func (l entryList) size() int             { return len(l) }
func (l entryList) at(position int) Entry { return *l[position] }
func (l *entryList) add(entry Entry)      { *l = append(*l, &entry) }
func (l *entryList) shorten(size int)     { *l = (*l)[:size] }
""",
    "parallel slices": """
type entryList struct {
	commands []interface{}
	terms    []uint64
}

func (l entryList) size() int             { return len(l.terms) }
func (l entryList) at(position int) Entry { return Entry{int(l.terms[position]), l.commands[position]} }
func (l *entryList) shorten(size int)     { l.commands, l.terms = l.commands[:size], l.terms[:size] }
func (l *entryList) add(entry Entry) {
	l.commands, l.terms = append(l.commands, entry.Command), append(l.terms, uint64(entry.Term))
}
""",
    "nested, beside a queue": """
type entryList struct{ storage *storage }
type storage struct{ pending, entries []Entry }

func (l entryList) size() int             { return len(l.storage.entries) }
func (l entryList) at(position int) Entry { return l.storage.entries[position] }
func (l *entryList) add(entry Entry) {
	l.storage.pending, l.storage.entries = []Entry{entry}, append(l.storage.entries, entry)
}
func (l *entryList) shorten(size int) {
	if l.storage == nil {
		l.storage = new(storage)
	}
	l.storage.entries = l.storage.entries[:size]
}
""",
    "map": """
type entryList map[int]Entry

func (l entryList) size() int             { return len(l) }
func (l entryList) at(position int) Entry { return l[position] }
func (l entryList) add(entry Entry)       { l[len(l)] = entry }
func (l *entryList) shorten(size int) {
	kept := entryList{}
	for position := 0; position < size; position++ {
		kept[position] = (*l)[position]
	}
	*l = kept
}
""",
}


def substitute(files: dict[str, str], pattern: str, replacement: str) -> None:
    """Replaces a regular expression in all files. It must occur, so that an edit to lab/ cannot disable it."""
    assert any(re.search(pattern, text) for text in files.values()), pattern
    for path, text in files.items():
        files[path] = re.sub(pattern, replacement, text)


def with_one_package(files: dict[str, str]) -> dict[str, str]:
    """Before 2025, ApplyMsg and Persister were in package raft, and Make returned *Raft."""
    moved = {re.sub(r"^(raft1|raftapi|tester1)/", "raft/", path): text for path, text in files.items()}
    substitute(moved, r"(?s)// Raft is one server\.\ntype Raft interface \{.*?\n\}\n", "")
    substitute(moved, r"package (raftapi|tester)", "package raft")
    substitute(moved, r'.*"6\.5840/(raftapi|tester1)"\n', "")
    substitute(moved, r"raftapi\.Raft", "*Raft")
    substitute(moved, r"\b(raftapi|tester)\.(?=[A-Z])", "")
    return moved | {"raft/config.go": OLD_TESTER}


def fixture_files() -> dict[str, str]:
    source = LAB / "src"
    return {path.relative_to(source).as_posix(): path.read_text() for path in source.rglob("*") if path.is_file()}


def lab_files(year: int) -> dict[str, str]:
    """Returns the files below src/, by their paths."""
    files = fixture_files()
    files = {path: text for path, text in files.items() if not path.startswith(("kvraft", "tester1/clients.go"))}
    if year >= 2025:
        files |= NEW_TESTER | {"go.mod": f"{files['go.mod']}\nrequire {PORCUPINE} v1.0.0\n"}
        if year >= 2026:
            substitute(files, r"func \(rf \*Raft\) Kill.*\n", "")
            substitute(files, r"\bCopy\b", "Checkpoint")
            files["raft1/proxy.go"] = PROXY
        return files

    files = with_one_package(files) | {"go.mod": "module 6.5840\n\ngo 1.15\n"}
    if year >= 2023:
        # A leftover from an earlier year, which this year's tester never calls.
        files["raft/snapshot.go"] += COND_INSTALL_SNAPSHOT % 'rf.entry(-1).Command != "panics"'
        return files
    substitute(files, r"\bSave\b", "SaveStateAndSnapshot")
    if year >= 2021:
        substitute(files, r"6\.5840", "6.824")
        files["raft/snapshot.go"] += COND_INSTALL_SNAPSHOT % 'bug != "refuses-snapshots"'
        files["raft/config.go"] += "\nfunc restore(rf *Raft) bool { return rf.CondInstallSnapshot(0, 0, nil) }\n"
        return files
    del files["go.mod"]
    substitute(files, r'"6\.5840/', '"../' if year >= 2020 else '"')
    substitute(files, "SnapshotValid", "UseSnapshot")  # Snapshots were each student's own design.
    return files


def course_store_files() -> dict[str, str]:
    """Returns the lab of 2026 with the key/value service, which uses some declarations of the course's tester."""
    files = lab_files(2026) | STORE_TESTER
    files |= {f"kvraft1/{name}": (KV_VERSIONS / name).read_text() for name in ("kvraft.go", "rsm/rsm.go")}
    substitute(files, r"(MakeClerk\(.*\)) \*Clerk", r"\1 kvtest.IKVClerk")
    substitute(files, r'"6\.5840/kvraft1/rsm"', r'\g<0>; "6.5840/kvtest1"')
    files["raftapi/raftapi.go"] += "\ntype Sized interface{ PersistBytes() int }\n"
    files["kvraft1/kvraft.go"] += "\nfunc NewServer(*tester.TesterClnt) int { return Gid + tester.MaxRaftState }\n"
    return files


def store_variant(*edits: tuple[str, str]) -> dict[str, str]:
    """Returns the service with Append, in kvraft/, after each edit has replaced a text. \\g<0> stands for that text."""
    files = fixture_files()
    del files["kvraft1/kvraft.go"]
    for text, replacement in edits:
        substitute(files, re.escape(text), replacement)
    return files


# Edits for store_variant(): each handler spins until a timer has fired.
SPINS = (
    ('raft "6.5840/raft1"', r'\g<0>; "sync/atomic"'),
    (
        "op := Op{ID:",
        r"""var fired int32
        time.AfterFunc(time.Millisecond, func() { atomic.StoreInt32(&fired, 1) })
        for atomic.LoadInt32(&fired) == 0 {} // spins
        \g<0>""",
    ),
)


def write_files(directory: Path, files: dict[str, str]) -> Path:
    for path, text in files.items():
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
        (directory / path).write_text(text)
    return directory


if __name__ == "__main__":
    write_files(Path(sys.argv[2], "src"), lab_files(int(sys.argv[1])))
