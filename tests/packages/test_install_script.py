"""install.sh, with releases whose programs are stand-ins, from a server on loopback."""

import json
import os
import shutil
import signal
import subprocess
import tarfile
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from test_configure import SOURCE, ScratchTest

VERSION = json.loads((SOURCE / "package.json").read_text())["version"]
PACKAGING = SOURCE / "web/packaging"


def write_script(path, body):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


def make_release(directory, programs, url):
    """Packs a program for each system, given as a shell command."""
    if b"GNU tar" not in subprocess.check_output(["tar", "--version"]) or not shutil.which("sha256sum"):
        raise unittest.SkipTest("packing a release needs GNU tar and sha256sum")
    write_script(directory / "package/site/index.html", "")
    (directory / "package/notices.txt").write_text("")
    shutil.copy(SOURCE / "package.json", directory / "package")
    subprocess.run(["tar", "-czf", f"paxoscope-{VERSION}.tgz", "package"], cwd=directory, check=True)
    for system, body in programs.items():
        write_script(directory / "package/paxoscope", body)
        pack = [PACKAGING / "pack-command.sh", system, "package", "package/site", directory]
        subprocess.run(pack, cwd=directory, check=True)
    environment = os.environ | {"PAXOSCOPE_RELEASE_URL": url}
    subprocess.run([PACKAGING / "write-index.sh", directory], env=environment, check=True)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.answer(self, (self.server.root / self.path.lstrip("/")).read_bytes())

    def send(self, body, length=None, status=200):
        self.send_response(status)
        self.send_header("Content-Length", str(length or len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class InstallScriptTest(ScratchTest):
    @classmethod
    def setUpClass(cls):
        cls.releases = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.server = cls.enterClassContext(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        cls.server.root = cls.releases
        threading.Thread(target=cls.server.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.server.shutdown)
        url = f"http://127.0.0.1:{cls.server.server_port}"
        make_release(cls.releases / "old", {"linux-x64": "echo old", "darwin-arm64": "echo apple"}, f"{url}/old")
        make_release(cls.releases / "new", {"linux-x64": "echo new", "linux-arm64": "exit 126"}, f"{url}/new/")

    def setUp(self):
        super().setUp()
        self.server.answer = Handler.send
        self.home = self.directory / "Ada's home $HOME"
        self.home.mkdir()
        self.program = self.home / ".local/bin/paxoscope"
        # The system's directories stay off the PATH, because they may lack curl or hold an installed paxoscope.
        self.environment = {"HOME": str(self.home), "PATH": f"{self.directory}/bin", "SHELL": "/bin/bash"}
        self.pretend("Linux x86_64")
        self.provide("awk chmod curl cut gzip ln mkdir mktemp mv readlink rm sed sh sha256sum tar")

    def provide(self, tools):
        for tool in tools.split():
            (self.directory / "bin" / tool).symlink_to(shutil.which(tool))

    def pretend(self, machine, macos="14.2", apple_silicon=0):
        for name, answer in {"uname": machine, "sw_vers": macos, "sysctl": apple_silicon}.items():
            write_script(self.directory / "bin" / name, f"echo {answer}")

    def script(self, release):
        return (self.releases / release / "install.sh").read_text()

    def install(self, release, succeeds=True):
        return self.output("sh", input=self.script(release), env=self.environment, succeeds=succeeds)

    def assert_installed(self, text):
        self.assertEqual(self.output(self.program), text)
        (installation,) = (self.home / ".local/lib/paxoscope").iterdir()
        self.assertTrue((installation / "share/paxoscope/site/index.html").is_file())

    def test_it_installs_and_upgrades_and_its_advice_works_as_printed(self):
        advice = self.install("old")
        self.assert_installed("old")
        self.assertIn("is not on your PATH. Run this line now, and add it to the end of ~/.bashrc", advice)
        export = advice[advice.index("export PATH") : advice.index(" Then try")]
        self.assertEqual(self.output("sh", "-c", f"{export}; paxoscope", env=self.environment), "old")

        self.environment["PATH"] = f"{self.program.parent}:{self.environment['PATH']}"
        advice = self.install("new")
        self.assert_installed("new")
        self.assertNotIn("PATH", advice)
        self.output("sh", "-c", advice[advice.index("rm -r") : advice.index(" Try it")], env=self.environment)
        self.assertEqual(sorted(path.name for path in self.home.rglob("*")), [".local", "bin", "lib"])

    def test_a_bad_download_leaves_the_old_installation(self):
        self.install("old")
        answers = {
            "SHA-256 is wrong": lambda handler, body: handler.send(body[:-1] + b"x"),
            "damaged or incomplete": lambda handler, body: handler.send(body[:100]),
            "the download failed": lambda handler, body: handler.send(body[:100], len(body)),
            "404": lambda handler, _: handler.send(b"", status=404),
        }
        for error, self.server.answer in answers.items():
            with self.subTest(error):
                self.assertIn(error, self.install("new", succeeds=False))
                self.assert_installed("old")

    def test_an_interrupted_download_leaves_the_old_installation(self):
        self.install("old")
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        with subprocess.Popen("sh", stdin=subprocess.PIPE, env=self.environment, process_group=0, **quiet) as shell:
            self.server.answer = lambda *_: os.killpg(shell.pid, signal.SIGTERM)
            shell.communicate(self.script("new").encode())
        self.assertNotEqual(shell.returncode, 0)
        self.assert_installed("old")

    def test_a_script_that_is_cut_short_does_nothing(self):
        script = self.script("old").rstrip()
        for length in [*range(0, len(script), 500), *range(len(script) - 14, len(script))]:
            subprocess.run("sh", input=script[:length].encode(), env=self.environment, capture_output=True)
            self.assertEqual(list(self.home.iterdir()), [], length)

    def test_a_program_that_does_not_start_is_not_installed(self):
        self.install("old")
        self.pretend("Linux aarch64")
        self.assertIn("does not start on this machine", self.install("new", succeeds=False))
        self.assert_installed("old")

    def test_another_program_of_that_name_is_kept_or_pointed_out(self):
        write_script(self.program, "echo other")
        self.assertIn("was not installed by this script", self.install("old", succeeds=False))
        unpacked = self.home / ".local/lib/paxoscope/0.2.0/bin/paxoscope"
        unpacked.parent.mkdir(parents=True)
        self.program.rename(unpacked)
        self.program.symlink_to(unpacked)
        self.assertIn("was not installed by this script", self.install("old", succeeds=False))
        self.program.rename(self.directory / "bin/paxoscope")
        self.assertIn(f"{self.directory}/bin/paxoscope, comes first on your PATH", self.install("old"))

    @unittest.skipUnless(shutil.which("wget") and shutil.which("shasum"), "needs wget and shasum")
    def test_wget_and_shasum_will_do(self):
        for tool in ("curl", "sha256sum"):
            (self.directory / "bin" / tool).unlink()
        self.provide("wget shasum")
        self.install("old")
        self.assert_installed("old")

    def test_a_shell_under_rosetta_gets_the_program_for_apple_silicon(self):
        self.pretend("Darwin x86_64", apple_silicon=1)
        self.environment["SHELL"] = "/bin/zsh"
        self.assertIn("~/.zshrc", self.install("old"))
        self.assert_installed("apple")

    def test_an_unsupported_system_is_explained(self):
        for machine, macos, error in [
            ("MINGW64_NT-10.0 x86_64", "", "inside WSL"),
            ("Linux armv7l", "", "no program for Linux armv7l"),
            ("Darwin arm64", "11.7", "macOS 12 or later"),
            ("Darwin x86_64", "13.0", "has no program for this system (darwin-x64)"),
        ]:
            self.pretend(machine, macos)
            self.assertIn(error, self.install("old", succeeds=False))
        self.assertEqual(list(self.home.iterdir()), [])

    def test_a_withheld_program_leaves_every_index(self):
        release = shutil.copytree(self.releases / "old", self.directory / "release")
        for file in release.glob("*darwin*"):
            file.unlink()
        self.output(PACKAGING / "write-index.sh", release)
        with tarfile.open(release / f"registry/paxoscope-{VERSION}.tgz") as package:
            self.assertTrue(all(member.isfile() for member in package))
            manifest = json.load(package.extractfile("package/package.json"))
        self.assertEqual(manifest["optionalDependencies"], {"paxoscope-linux-x64": VERSION})
        self.assertNotIn("scripts", manifest)
        self.assertNotIn(f"{VERSION}-darwin", (release / "install.sh").read_text())
        self.output("sha256sum", "--check", "SHA256SUMS", cwd=release)
