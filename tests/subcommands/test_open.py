"""`paxoscope open`, on a small stand-in for the site. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import html
import http.client
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from real_servers import PATIENCE_SECONDS, PROGRAM, SOURCE

OPENERS = ("BROWSER", "DISPLAY", "WAYLAND_DISPLAY", "WSL_DISTRO_NAME")


def request(url, path, method="GET", **headers):
    """Returns the status, the headers with lower-case names, and the body."""
    connection = http.client.HTTPConnection(urlsplit(url).netloc, timeout=PATIENCE_SECONDS)
    connection.request(method, path, headers={name.replace("_", "-"): value for name, value in headers.items()})
    response = connection.getresponse()
    result = response.status, {name.lower(): value for name, value in response.getheaders()}, response.read()
    connection.close()
    return result


class OpenTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = self.directory / "site"
        (self.site / "docs").mkdir(parents=True)
        for name in ("index.html", "docs/index.html", "app.wasm", "app.wasm.gz", "app.wasm.br", "a b.txt", "app.o"):
            (self.site / name).write_text(name)
        self.environment = {name: value for name, value in os.environ.items() if name not in OPENERS}
        self.environment["PAXOSCOPE_SITE"] = str(self.site)

    @contextmanager
    def serving(self, *command):
        """Yields the URL that the command prints."""
        options = {"cwd": self.directory, "env": self.environment, "stdout": subprocess.PIPE, "text": True}
        with subprocess.Popen(command, **options) as server:
            try:
                yield re.search(r"running at (\S+)", server.stdout.readline())[1]
            finally:
                server.send_signal(signal.SIGINT)
        if command[0] != "node":
            self.assertEqual(server.returncode, 0)

    def opened(self, *arguments, program=PROGRAM):
        return self.serving(program, "open", *arguments, "--port", "0", "--no-browser")

    def refusal(self, *arguments, program=PROGRAM):
        options = {"cwd": self.directory, "env": self.environment, "capture_output": True, "text": True}
        result = subprocess.run([program, "open", *arguments], timeout=PATIENCE_SECONDS, **options)
        self.assertEqual(result.returncode, 2, result.stderr)
        return result.stderr

    def test_serves_traces_to_the_page(self):
        traces = {f"{server}.jsonl": f'{{"trace":1,"server":{server}}}\n{{"k":"start"}}\n' for server in (1, 2)}
        for name, text in traces.items():
            (self.directory / name).write_text(text)
        with self.opened("1.jsonl", str(self.directory / "2.jsonl")) as url:
            query = re.fullmatch(r".*/(\?token=[0-9a-f]{32})#opened", url)[1]
            self.assertEqual(json.loads(request(url, "/opened" + query)[2]), list(traces))
            self.assertEqual(request(url, "/opened/1" + query)[2].decode(), traces["2.jsonl"])
            self.assertEqual(request(url, "/opened/2" + query)[0], 404)
            for path in ("/opened", "/opened/0"):
                for wrong in ("?", "?token=", "?token=" + "0" * 32, query[:-1], query + "0"):
                    self.assertEqual(request(url, path + wrong)[0], 403, path + wrong)
            self.assertEqual(request(url, "/opened/0")[0], 403)
        (self.directory / "2.jsonl").write_text('{"trace":1}\nnonsense\n')
        self.assertIn("2.jsonl:2: expected one JSON object", self.refusal("1.jsonl", "2.jsonl"))
        (self.directory / "h.edn").write_text("{:process 0}")
        os.truncate(self.directory / "h.edn", 257 << 20)
        self.assertIn("at most 256 MiB", self.refusal("h.edn"))

    def test_serves_files_as_the_development_server_does(self):
        (self.directory / "outside.txt").write_text("not part of the site")
        requests = [(path, {}) for path in ("/", "/docs/", "/?x=1", "/a%20b.txt", "/app.wasm")]
        requests += [("/app.wasm", {"accept_encoding": accepted}) for accepted in ("gzip", "gzip, br")]
        requests += [("/app.wasm", {"method": "HEAD"})]
        # One file of every type that web/serve.mjs knows.
        for suffix in re.findall(r"'(\.[a-z]+)': '", (SOURCE / "web/serve.mjs").read_text()):
            (self.site / f"file{suffix}").write_text(suffix)
            requests.append((f"/file{suffix}", {}))
        missing = ("/none.js", "/app.o", "/docs", "/../outside.txt", "/%2e%2e%2foutside.txt", "/%", "/a%00.txt")
        missing += (f"/{self.directory}/outside.txt",)

        with self.opened() as url, self.serving("node", SOURCE / "web/serve.mjs", self.site, "0") as reference:
            self.assertRegex(url, r"^http://127\.0\.0\.1:\d+/$")
            for path, options in requests:
                with self.subTest(path, **options):
                    ours, theirs = request(url, path, **options), request(reference, path, **options)
                    for name in ("etag", "date", "connection", "keep-alive"):
                        ours[1].pop(name, None), theirs[1].pop(name, None)
                    self.assertEqual(ours[0], 200)
                    self.assertEqual(ours, theirs)
            for path in missing:
                self.assertEqual(request(url, path)[0], 404, path)

    def test_revalidates_and_ignores_stale_compressed_files(self):
        with self.opened() as url:
            etag = request(url, "/app.wasm")[1]["etag"]
            self.assertEqual(request(url, "/app.wasm", if_none_match=etag)[::2], (304, b""))
            os.utime(self.site / "app.wasm", (time.time() + 10,) * 2)
            changed = request(url, "/app.wasm", if_none_match=etag, accept_encoding="br")
            self.assertEqual(changed[::2], (200, b"app.wasm"))

    def test_both_servers_honour_weights_and_lists_in_headers(self):
        encodings = {
            "br;q=0": None,
            "gzip, br;q=0": "gzip",
            "br;q=0.000, gzip ; Q=0.1": "gzip",
            "br;q=0.5, gzip;q=0.8": "gzip",
            "br;q=0.5, gzip;q=0.5": "br",
            "identity, br;q=0.9": None,
            "identity, gzip": "gzip",
            "BR": "br",
            "*": "br",
            "*, br;q=0": "gzip",
            "*;q=0": None,
            "br;q=2": None,
            "brotli, not-gzip": None,
        }
        with self.opened() as native, self.serving("node", SOURCE / "web/serve.mjs", self.site, "0") as node:
            for url in (native, node):
                for header, encoding in encodings.items():
                    headers = request(url, "/app.wasm", accept_encoding=header)[1]
                    self.assertEqual(headers.get("content-encoding"), encoding, (url, header))
                etag = request(url, "/")[1]["etag"]
                for header, status in {f'"other", {etag}': 304, etag[2:]: 304, "*": 304, '"other"': 200}.items():
                    self.assertEqual(request(url, "/", if_none_match=header)[0], status, (url, header))

    def test_refuses_other_host_names_and_methods(self):
        with self.opened() as url:
            self.assertEqual(request(url, "/", host="localhost:9")[0], 200)
            self.assertEqual(request(url, "/", host="other.test")[0], 403)
            self.assertEqual(request(url, "/", method="PUT")[0], 405)

    def test_targets_become_links(self):
        own = (SOURCE / "scenarios/quorum-loss.toml").read_text()
        (self.directory / "own#1.toml").write_text(re.sub(r"(?m)^title = .*", 'title = "Mine"', own, count=1))
        with self.opened("own#1.toml") as url:
            self.assertIn("/#v1/~/omnipaxos?s=", url)
        replayed = subprocess.run([PROGRAM, "run", "--link", url], capture_output=True, text=True)
        self.assertIn("Mine", replayed.stdout)
        for target, fragment in {
            "quorum-loss": "v1/quorum-loss/omnipaxos",
            "https://example.test/lab/#v1/figure-8/raft?seed=3&at=9": "v1/figure-8/raft?seed=3&at=9",
        }.items():
            with self.subTest(target), self.opened(target) as url:
                self.assertEqual(urlsplit(url).fragment, fragment)

    @contextmanager
    def launched(self, target):
        """Yields the URL that the command prints, and what it passes to the browser."""
        pipe = self.directory / "url"
        os.mkfifo(pipe)
        browser = self.directory / "browser"
        browser.write_text('#!/bin/sh\necho "$1" >url\n')
        browser.chmod(0o755)
        self.environment["BROWSER"] = f"no-such-browser:{browser}"
        with self.serving(PROGRAM, "open", target, "--port", "0") as url:
            yield url, subprocess.check_output(["cat", pipe], text=True, timeout=PATIENCE_SECONDS).strip()
        pipe.unlink()

    def test_starts_the_first_browser_that_exists(self):
        with self.launched("quorum-loss") as (url, received):
            self.assertEqual(received, url)

    def test_the_command_line_of_the_browser_gives_no_access_to_a_file(self):
        (self.directory / "trace.jsonl").write_text('{"trace":1,"server":1}\n{"k":"start"}\n')
        (self.directory / "own.toml").write_text('title = "Mine"\nduration = "1s"\n')
        for target in ("trace.jsonl", "own.toml"):
            with self.subTest(target), self.launched(target) as (url, received):
                redirect = Path(received)
                self.assertEqual(redirect.stat().st_mode & 0o777, 0o600)
                self.assertEqual(html.unescape(re.search(r'"0;url=([^"]*)"', redirect.read_text())[1]), url)
            self.assertFalse(Path(received).parent.exists())

    def test_finds_the_site_beside_a_linked_program(self):
        del self.environment["PAXOSCOPE_SITE"]
        prefix = self.directory / "prefix"
        (prefix / "bin").mkdir(parents=True)
        shutil.copy(PROGRAM, prefix / "bin")
        link = self.directory / "link"
        link.symlink_to(prefix / "bin/paxoscope")
        self.assertIn("web/run.sh --build", self.refusal(program=link))
        shutil.copytree(self.site, prefix / "share/paxoscope/site")
        with self.opened(program=link) as url:
            self.assertEqual(request(url, "/")[2], b"index.html")

    def test_bad_input_is_refused_before_serving(self):
        (self.directory / "bad.toml").write_text("title = ")
        self.assertIn("bad.toml:1:", self.refusal("bad.toml"))
        self.assertIn("paxoscope list", self.refusal("quorum-los"))
        self.assertIn("'at'", self.refusal("#v1/quorum-loss/omnipaxos?at=x"))
        self.assertIn("space", self.refusal("#v1/a b"))
        self.assertIn("--port", self.refusal("--port", "70000"))
        with socket.create_server(("127.0.0.1", 0)) as taken:
            self.assertIn("in use", self.refusal("--port", str(taken.getsockname()[1])))
        self.environment["PAXOSCOPE_SITE"] = str(self.directory)
        self.assertIn("PAXOSCOPE_SITE", self.refusal())


class OutsideTheCheckoutTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def output(self, arguments, exit_code=0):
        result = subprocess.run([PROGRAM, *arguments.split()], cwd=self.directory, capture_output=True, text=True)
        self.assertEqual(result.returncode, exit_code, result.stderr)
        return result.stdout + result.stderr

    def test_version_and_unknown_words(self):
        version = json.loads((SOURCE / "package.json").read_text())["version"]
        self.assertEqual(self.output("--version"), f"paxoscope {version}\n")
        self.assertRegex(self.output("opne", 2), "unknown subcommand .opne")
        self.assertRegex(self.output("--verison", 2), "unknown option .--verison")

    def test_list_names_every_scenario(self):
        ids = [path.stem for path in SOURCE.glob("scenarios/*.toml")]
        self.assertCountEqual([json.loads(line)["id"] for line in self.output("list --json").splitlines()], ids)
        self.assertCountEqual(re.findall(r"(?m)^  (\S+)  ", self.output("list")), ids)

    def test_an_id_runs_the_built_in_scenario_unless_a_file_has_that_name(self):
        from_file = self.output(f"run {SOURCE}/scenarios/ack-lost.toml --json --print-link")
        self.assertEqual(self.output("run ack-lost --json --print-link"), from_file)
        (self.directory / "ack-lost").mkdir()
        self.assertEqual(self.output("run ack-lost --json --print-link"), from_file)
        (self.directory / "vote-lost").write_text("title = ")
        self.assertIn("vote-lost:1:", self.output("run vote-lost", 2))

    def test_results_do_not_depend_on_the_number_of_jobs(self):
        for command, exit_code in {
            "fuzz --protocol paxos --seeds 12 --json": 0,
            "fuzz --protocol paxos --without S3.own --seeds 100000 --json": 1,
            "table --protocol raft --seeds 3 --shard 1/8 --json": 0,
        }.items():
            with self.subTest(command):
                outputs = [self.output(f"{command} --jobs {jobs}", exit_code) for jobs in (1, 3)]
                one, three = (re.sub(r'"real_s":[^,]+', "", output) for output in outputs)
                self.assertIn('"seeds"', one)
                self.assertEqual(one, three)
        self.assertIn("--jobs", self.output("fuzz --jobs 0", 2))
