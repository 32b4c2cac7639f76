"""The build's downloads from npm and from a distribution's archive, with stand-ins for npm and apt-get."""

import hashlib
import os
import re
from pathlib import Path

from test_configure import SOURCE, ScratchTest
from test_install_script import write_script


class DownloadTest(ScratchTest):
    def pack(self, name: str, *files: str) -> tuple[Path, str]:
        """Returns an archive with these empty files in its one directory, and the archive's SHA-256."""
        (self.directory / "package").mkdir()
        for file in files:
            (self.directory / "package" / file).touch()
        self.output("tar", "-czf", name, "package")
        return self.directory / name, hashlib.sha256((self.directory / name).read_bytes()).hexdigest()

    def stand_in(self, name: str, body: str) -> None:
        write_script(self.directory / "bin" / name, body)

    def run_command(self, *command: str | Path, succeeds: bool) -> str:
        environment = os.environ | {"PATH": f"{self.directory}/bin:{os.environ['PATH']}"}
        return self.output(*command, succeeds=succeeds, env=environment)


class NpmTest(DownloadTest):
    def setUp(self) -> None:
        super().setUp()
        self.archive, sha256 = self.pack("codes-1.0.tgz", "package.json")
        self.fetched = self.directory / "build/fetched"
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(fetch NONE)
            include("{SOURCE}/core/cmake/Download.cmake")
            paxoscope_npm_package(directory codes@1.0 {sha256} node-codes)""")

    def configure(self, npm: str, succeeds: bool = True) -> str:
        self.stand_in("npm", npm)
        npm_option = f"-DPAXOSCOPE_NPM={self.directory}/bin/npm"
        output = self.run_command("cmake", "-G", "Ninja", "-B", "build", npm_option, succeeds=succeeds)
        self.assertEqual((self.fetched / "codes-1.0/package.json").exists(), succeeds)
        return output

    def test_the_remedy_for_a_failed_download_works(self) -> None:
        failing = "echo 'npm error ENOTFOUND' >&2; exit 1"
        errors = self.configure(failing, succeeds=False)
        self.assertRegex(errors, "ENOTFOUND .* npm could not download codes@1.0")
        self.assertIn(f"copy the file to {self.fetched}/codes-1.0.tgz, or install node-codes (apt)", errors)
        self.archive.rename(self.fetched / self.archive.name)
        self.configure(failing)

    def test_the_users_archive_survives_a_failure_to_unpack_it(self) -> None:
        self.fetched.mkdir(parents=True)
        copy = self.fetched / self.archive.name
        copy.write_text("no archive")
        script = self.directory / "CMakeLists.txt"
        script.write_text(re.sub(r"\b[0-9a-f]{64}\b", hashlib.sha256(b"no archive").hexdigest(), script.read_text()))
        self.assertIn("cannot be unpacked", self.configure("exit 1", succeeds=False))
        self.assertTrue(copy.exists())

    def test_a_damaged_download_is_refused_and_tried_again(self) -> None:
        self.assertRegex(self.configure("echo other >codes-1.0.tgz", succeeds=False), "was deleted. Check the network")
        self.configure(f'cp "{self.archive}" .')

    def test_what_an_interrupted_attempt_left_is_replaced(self) -> None:
        (self.fetched / "codes-1.0").mkdir(parents=True)
        (self.fetched / self.archive.name).write_bytes(self.archive.read_bytes()[:20])
        self.configure(f'cp "{self.archive}" .')


class FontTest(DownloadTest):
    def test_a_font_that_cannot_be_decompressed_names_the_module_and_is_tried_again(self) -> None:
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(fonts NONE)
            set(PAXOSCOPE_FONTS "{self.directory}/no-fonts")
            set(PAXOSCOPE_PYTHON "{self.directory}/bin/python3")
            function(paxoscope_npm_package variable)
              set(${{variable}} "{self.directory}/package" PARENT_SCOPE)
            endfunction()
            function(paxoscope_add_notice)
            endfunction()
            include("{SOURCE}/ui/cmake/FontFiles.cmake")""")
        configure = ("cmake", "-G", "Ninja", "-B", "build")
        write_font = 'mkdir -p "${5%/*}" && echo $font >"$5"'
        self.stand_in("python3", f"font=partial; {write_font}; echo 'No module named brotli' >&2; exit 1")
        self.assertRegex(self.run_command(*configure, succeeds=False), "install python3-brotli .* No module named")
        self.stand_in("python3", f"font=interrupted; {write_font}; kill $PPID")
        self.run_command(*configure, succeeds=False)
        self.stand_in("python3", f"font=complete; {write_font}")
        self.run_command(*configure, succeeds=True)
        self.assertEqual((self.directory / "package/web/Inter-Regular.ttf").read_text(), "complete\n")

    def find_fonts(self, *files: str, succeeds: bool = True) -> str:
        """Looks for the fonts among these files, each of which contains its own name. npm fails."""
        for file in ("fonts/Inter-Regular.otf", "fonts/Inter-SemiBold.otf", "fonts/JetBrainsMono-Medium.ttf", *files):
            path = self.directory / "[usr]/share" / file
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(file)
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(fonts NONE)
            set(CMAKE_MODULE_PATH "{SOURCE}/core/cmake" "{SOURCE}/ui/cmake")
            set(PAXOSCOPE_FONTS "{self.directory}/[usr]/share/fonts")
            include(Download)
            include(Notices)
            include(FontFiles)
            paxoscope_write_notices(notices.txt)""")
        self.stand_in("npm", "exit 1")
        npm_option = f"-DPAXOSCOPE_NPM={self.directory}/bin/npm"  # CMake prefers a conda environment to the PATH.
        return self.run_command("cmake", "-G", "Ninja", "-B", "build", npm_option, succeeds=succeeds)

    def test_the_icons_get_the_notice_of_the_package_that_has_version_4(self) -> None:
        current, legacy = "doc/fonts-font-awesome/copyright", "doc/fonts-font-awesome-legacy/copyright"
        for notice in (current, legacy):
            self.find_fonts("fonts/fontawesome-webfont.ttf", notice)
            self.assertIn(notice, (self.directory / "build/notices.txt").read_text())

    def test_no_package_is_advised_if_the_systems_fonts_are_not_searched(self) -> None:
        errors = self.find_fonts(succeeds=False)
        self.assertIn("npm could not download font-awesome@4.7.0", errors)
        self.assertNotIn("(apt)", errors)


class SourcePackageTest(DownloadTest):
    def setUp(self) -> None:
        super().setUp()
        self.archive, self.sha256 = self.pack("imgui_1.orig.tar.gz", "imgui.h")
        self.root = self.directory / "root"
        for directory in ("etc", "usr/share/keyrings"):
            (self.root / directory).mkdir(parents=True)

    def describe_system(self, os_release: str, vendor: str, own_suite: str, source_suite: str) -> None:
        """The second of two mirrors has the package, in `source_suite` and signed by `vendor`."""
        (self.root / "etc/os-release").write_text(os_release.replace(" ", "\n"))
        keyring = self.root / f"usr/share/keyrings/{vendor}-archive-keyring.gpg"
        keyring.touch()
        self.stand_in("apt-get", f"""
            case $* in
              indextargets*) printf '%s {own_suite} main\\n' file:/other/ file:/mirror/ ;;
              *update) grep -qxF 'deb-src [signed-by={keyring}] file:/mirror/ {source_suite}' "${{2#*=}}" ||
                {{ echo 'E: no Release file' >&2; exit 100; }} ;;
              *'source --download-only imgui') cp "{self.archive}" . ;;
            esac""")

    def fetch(self, succeeds: bool = True) -> str:
        folder = self.directory / "fetched/imgui"
        script = SOURCE / "ui/cmake/fetch-source.sh"
        output = self.run_command("sh", script, "imgui", self.sha256, folder, self.root, succeeds=succeeds)
        left = [path.name for path in folder.parent.rglob("*")]
        self.assertEqual(left, ["imgui", "imgui.h"] if succeeds else [])
        return output

    def test_each_distribution_asks_its_own_mirror(self) -> None:
        for system in (
            ("ID=debian VERSION_CODENAME=bookworm", "debian", "bookworm", "trixie main"),
            ("ID=ubuntu VERSION_CODENAME=resolute UBUNTU_CODENAME=resolute", "ubuntu", "resolute", "noble universe"),
            ("ID=linuxmint VERSION_CODENAME=wilma UBUNTU_CODENAME=noble", "ubuntu", "noble", "noble universe"),
        ):
            with self.subTest(system[0]):
                self.describe_system(*system)
                self.fetch()

    def test_each_failure_has_a_reason_and_leaves_nothing_behind(self) -> None:
        self.assertIn("neither Debian nor Ubuntu", self.fetch(succeeds=False))
        self.describe_system("UBUNTU_CODENAME=noble", "debian", "noble", "noble universe")
        self.assertIn("ubuntu-archive-keyring.gpg does not exist", self.fetch(succeeds=False))
        self.describe_system("UBUNTU_CODENAME=noble", "ubuntu", "noble", "noble main")
        self.assertRegex(self.fetch(succeeds=False), "no Release file .* no mirror among apt's sources")
        self.describe_system("UBUNTU_CODENAME=noble", "ubuntu", "noble", "noble universe")
        self.archive.write_text("no archive")
        self.assertIn("has another checksum", self.fetch(succeeds=False))
        self.sha256 = hashlib.sha256(b"no archive").hexdigest()
        self.assertIn("tar could not unpack it", self.fetch(succeeds=False))
