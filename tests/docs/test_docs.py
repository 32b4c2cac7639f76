"""The README and the manual match the product: their commands and samples run, and their links resolve.
The samples of the last release still run too.

Needs build/native/paxoscope, and the built site in build/web or $PAXOSCOPE_SITE. Put `<!-- not run: REASON -->` on the
line before a sample that cannot run here.
"""

import contextlib
import os
import re
import shutil
import socket
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path
from unittest import mock

from last_release import upgraded_files, upgraded_pages
from pages import DOCS, ROOT, SOURCE_DIRECTORIES, HtmlPage, Page, broken_links, markdown_pages
from shell import PORT_SHIFTS, PROGRAM, TIMEOUT_S, run_samples

SITE = Path(os.environ.get("PAXOSCOPE_SITE", ROOT / "build/web"))
PAGES = markdown_pages()
SAMPLED_PAGES = PAGES + upgraded_pages()
SCENARIOS = {path: tomllib.loads(path.read_text(encoding="utf-8")) for path in (ROOT / "scenarios").rglob("*.toml")}

# The files that embedding.md tells the reader to copy.
HEADLESS_MODULE = ("paxoscope.js", "engine.mjs", "engine.wasm", "loader.js", "simulation.js", "link.js")


def samples_in(language):
    """Returns each distinct sample, with the name of the first page that has it. Today's pages come first."""
    names = {code: page.name for page in reversed(SAMPLED_PAGES) for code in page.code(language)}
    return [(name, code) for code, name in names.items()]


def without_indentation(code):
    return "".join(f"\n{line.strip()}" for line in code.splitlines()) + "\n"


def keys_of(value):
    """Returns the keys of all values in a TOML document, at any depth."""
    if isinstance(value, list):
        return set().union(*map(keys_of, value))
    if isinstance(value, dict):
        return set().union(*(keys_of(inner) or {key} for key, inner in value.items()))
    return set()


class DocsTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        path = self.directory / name
        path.write_text(text, encoding="utf-8")
        return path

    def output_of(self, *command):
        result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return result.stdout


class Samples(DocsTest):
    def test_shell_commands_succeed(self):
        self.assertTrue(Page(ROOT / "README.md").code("sh"))
        scripts = []
        for page in SAMPLED_PAGES:
            script = "".join(page.code("sh"))
            if not script or any(earlier.startswith(script) for earlier in scripts):
                continue
            scripts.append(script)
            with self.subTest(page.name):
                if problem := run_samples(page.code("sh")):
                    self.fail(problem)

    def test_the_readme_quotes_the_real_odds(self):
        readme = Page(ROOT / "README.md")
        scenario = re.search(r"^paxoscope run (\S+) --odds", readme.text, re.M)[1]
        printed = without_indentation(self.output_of(PROGRAM, "run", scenario, "--odds"))
        (excerpt,) = readme.code("text")
        self.assertEqual([line for line in excerpt.splitlines() if without_indentation(line) not in printed], [])

    def test_javascript_runs(self):
        for name in HEADLESS_MODULE:
            shutil.copy(SITE / name, self.directory)
        self.write("package.json", '{"type": "module"}')
        self.assertTrue(samples_in("js"))
        for name, code in samples_in("js"):
            with self.subTest(name):
                self.output_of("node", self.write("sample.js", code))

    def test_toml_parses_and_scenarios_pass(self):
        self.assertTrue(samples_in("toml"))
        for name, code in samples_in("toml"):
            with self.subTest(name):
                document = tomllib.loads(code)
                if "title" in document:
                    self.output_of(PROGRAM, "lesson" if "lesson" in document else "run", self.write("s.toml", code))

    def test_cpp_and_cmake_are_quoted_from_files_that_are_built(self):
        files = [*(ROOT / "core/examples").iterdir(), *(ROOT / "tests").rglob("*.cpp")]
        files.append(ROOT / "tests/packages/fetch_content/CMakeLists.txt")
        files += (ROOT / "core/protocols" / f for f in ("omnipaxos/sequence_paxos/follower.h", "vr/view_change.cpp"))
        files += (file for file in (ROOT / "core/protocols/paxos").rglob("*") if file.suffix in (".h", ".cpp"))
        sources = [without_indentation(file.read_text(encoding="utf-8")) for file in files]
        released = [without_indentation(text) for path, text in upgraded_files().items() if path.startswith("core/")]
        current_pages = {page.name for page in PAGES}
        self.assertTrue(samples_in("cpp"))
        for name, code in samples_in("cpp") + samples_in("cmake"):
            with self.subTest(name):
                quotable = sources if name in current_pages else sources + released
                self.assertTrue(any(without_indentation(code) in source for source in quotable), code)

    def test_no_sample_is_overlooked(self):
        for page in PAGES:
            with self.subTest(page.name):
                self.assertNotIn("```", page.prose, "a code fence is indented or not closed")
                aliases = {"", "bash", "shell", "console", "javascript", "c++"}
                self.assertFalse(aliases & {sample.language for sample in page.samples}, "use sh, js, cpp or text")


class Surroundings(DocsTest):
    SERVER = """paxoscope serve --id 1 --peers 1=7141 --data store &
        until redis-cli -p 8141 PING; do kill -0 $!; sleep 0.1; done
        id=1; curl -sS "http://127.0.0.1:914$id/health"
    """

    def test_samples_run_while_other_programs_listen_on_their_ports(self):
        for port in (9141, 8141 + PORT_SHIFTS[0]):
            with contextlib.suppress(OSError):  # Another program has it already.
                self.enterContext(socket.create_server(("127.0.0.1", port)))
        self.assertIsNone(run_samples([self.SERVER]))

    def test_samples_bypass_a_proxy(self):
        proxy = self.enterContext(socket.socket())  # It refuses every connection.
        proxy.bind(("127.0.0.1", 0))
        address = f"http://127.0.0.1:{proxy.getsockname()[1]}"
        with mock.patch.dict(os.environ, http_proxy=address, no_proxy="", NO_PROXY=""):
            self.assertIsNone(run_samples([self.SERVER]))


class Links(DocsTest):
    def test_markdown_links_resolve(self):
        self.assertEqual({page.name: links for page in PAGES if (links := broken_links(page))}, {})

    def test_named_source_files_exist(self):
        path = re.compile(rf"`((?:{'|'.join(SOURCE_DIRECTORIES)})/[a-z0-9_./-]*)`")
        named = {(page.name, name) for page in PAGES for name in path.findall(page.prose)}
        self.assertEqual(sorted(entry for entry in named if not (ROOT / entry[1]).exists()), [])

    def test_the_map_for_newcomers_leads_to_what_it_names(self):
        rows = re.findall(r"\| `([^`]+)` \| `([^`]+)` \|", Page(DOCS / "architecture.md").prose)
        self.assertGreaterEqual(len(rows), 9)
        self.assertEqual([row for row in rows if row[1] not in (ROOT / row[0]).read_text(encoding="utf-8")], [])

    def test_the_index_lists_every_page(self):
        pages = {path.name for path in DOCS.glob("*.md")} - {"index.md"}
        self.assertEqual(pages - {Path(link).name for link in Page(DOCS / "index.md").links()}, set())

    def test_html_links_resolve_and_need_no_inline_code(self):
        self.assertIn("docs/index.html", HtmlPage(SITE / "index.html").links())
        files = sorted(SITE.glob("docs/*.html"))
        self.assertEqual(len(files), len([*DOCS.glob("*.md"), *ROOT.glob("core/rules/*.md")]))
        pages = [HtmlPage(file) for file in files]
        self.assertEqual({link for page in pages for link in broken_links(page)}, set())
        for page in pages:
            with self.subTest(page.path.name):
                self.assertEqual(page.attribute_values("style"), [])
                self.assertFalse({"script", "style"} & {tag for tag, _ in page.elements})

    def test_the_book_has_every_lesson_and_no_broken_link_or_inline_code(self):
        pages = [HtmlPage(file) for file in sorted(SITE.glob("book/*.html"))]
        lessons = {path.stem for path, scenario in SCENARIOS.items() if "lesson" in scenario}
        self.assertEqual(lessons - {page.path.stem for page in pages}, set())
        self.assertEqual({link for page in pages for link in broken_links(page)}, set())
        for page in pages:
            with self.subTest(page.path.name):
                self.assertEqual(page.attribute_values("style"), [])
                self.assertFalse({"script", "style"} & {tag for tag, _ in page.elements})
                self.assertEqual([link for link in page.links() if link.startswith("/")], [])


class Completeness(DocsTest):
    def test_every_scenario_key_in_use_is_documented(self):
        text = Page(DOCS / "scenarios.md").prose + Page(DOCS / "authoring.md").prose
        # A region's latency table is keyed by the names of other regions.
        regions = {region["name"] for scenario in SCENARIOS.values() for region in scenario.get("region", [])}
        keys = keys_of(list(SCENARIOS.values())) - regions
        self.assertEqual({key for key in keys if f"`{key}`" not in text}, set())

    def test_readme_counts_the_lessons(self):
        # scenarios/released holds the earlier editions of the same lessons.
        lessons = [path for path, file in SCENARIOS.items() if "lesson" in file and path.parent.name != "released"]
        self.assertIn(f"{len(lessons)} short lessons", Page(ROOT / "README.md").prose)


class ChecksCanFail(DocsTest):
    def test_broken_links_are_found(self):
        self.write("b.md", "# The `b` page\n")
        page = Page(self.write("a.md", "[1](b.md#the-b-page) [2](b.md#other) [3](c.md) ![4](d.png) [5](#top)\n"))
        self.assertEqual(broken_links(page), ["b.md#other", "c.md", "d.png", "#top"])
        html = HtmlPage(self.write("a.html", '<a id="x" href="#x"></a><a href="a.html#y"></a><img src="d.png">'))
        self.assertEqual(broken_links(html), ["a.html#y", "d.png"])
        app = HtmlPage(self.write("app.html", '<a href="#v1/raft-read/raft"></a><a href="#v1/none/raft"></a>'))
        self.assertEqual(broken_links(app), ["#v1/none/raft"])

    def test_a_failing_command_is_found_unless_it_is_marked(self):
        failing, passing = "```sh\npaxoscope run --no-such-flag\n```\n", "```sh\npaxoscope --help\n```\n"
        problem = run_samples(Page(self.write("a.md", failing + passing)).code("sh"))
        self.assertIn("failed: paxoscope run --no-such-flag", problem)
        marked = Page(self.write("b.md", "<!-- not run: it fails -->\n" + failing + passing))
        self.assertEqual(marked.code("sh"), ["paxoscope --help\n"])
        self.assertIsNone(run_samples(marked.code("sh")))

    def test_a_command_that_never_ends_is_found(self):
        self.assertIn("no end", run_samples(["sleep 600\n"], timeout_s=0.2))
