#!/usr/bin/python3
"""The samples and example programs of the last release's manual, as a user has them after the upgrade steps.

    last_release.py record COMMIT         copies them from git to last-release.json, so that the tests need no history
    last_release.py examples DIRECTORY    writes the example programs that differ from today's, for tests/library.sh
"""

import json
import re
import subprocess
import sys
import tomllib
from pathlib import Path

from pages import FENCE, ROOT, Page

HERE = Path(__file__).resolve().parent
RECORD = HERE / "last-release.json"
STEPS = tomllib.loads((HERE / "upgrade-steps.toml").read_text(encoding="utf-8")).get("step", [])
RECORDED_PATH = re.compile(r"README\.md|web/docs/.*\.md|(core|tests)/examples/.*")
LANGUAGES = ("cmake", "cpp", "js", "sh", "toml")


def git(*arguments):
    return subprocess.check_output(["git", "-C", ROOT, *arguments], encoding="utf-8")


def record(commit):
    """Keeps the example programs with their expected output, and of each page only its samples."""
    files = {}
    for path in filter(RECORDED_PATH.fullmatch, git("ls-tree", "-r", "--name-only", commit).splitlines()):
        text = git("show", f"{commit}:{path}")
        if path.endswith(".md"):
            text = "".join(f"{sample[0]}\n" for sample in FENCE.finditer(text) if sample["language"] in LANGUAGES)
        if text:
            files[path] = text
    version = json.loads(git("show", f"{commit}:package.json"))["version"]
    RECORD.write_text(json.dumps({"version": version, "files": files}, indent=1) + "\n")


def recorded():
    return json.loads(RECORD.read_text())


def upgraded_files():
    """Returns the text of each recorded file by its path, after the upgrade steps."""
    files = recorded()["files"]
    for step in STEPS:
        files = {path: text.replace(step["old"], step["new"]) for path, text in files.items()}
    return files


def upgraded_pages():
    pages = [Page(ROOT / path, text) for path, text in upgraded_files().items() if path.endswith(".md")]
    for page in pages:
        page.name += " of the last release"
    return pages


def write_examples(directory):
    """Leaves out a program if today's tests already build and run it, from the same files and for the same output."""
    files = {Path(path): text for path, text in upgraded_files().items() if not path.endswith(".md")}
    changed = [path for path, text in files.items() if not (ROOT / path).exists() or (ROOT / path).read_text() != text]
    unchanged = {path.stem for path in files if path.suffix == ".cpp"}
    # Any other file, such as CMakeLists.txt, concerns all programs.
    changed_stems = {path.stem for path in changed}
    unchanged = unchanged - changed_stems if changed_stems <= unchanged else set()
    for path, text in files.items():
        if path.stem not in unchanged:
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_text(text)


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["record", commit]:
            record(commit)
        case ["examples", directory]:
            write_examples(Path(directory))
        case _:
            sys.exit(__doc__)
