"""Checks of the build scripts that compile nothing. The other scripts in this directory belong to the deep run."""

import itertools
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
IMGUI = SOURCE / "build/fetched/imgui-1.90.1"


class ScratchTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def output(self, *command, succeeds=True, **options):
        """Returns a command's output with its white space collapsed, because CMake wraps its messages."""
        options.setdefault("cwd", self.directory)
        result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
        self.assertEqual(result.returncode == 0, succeeds, result.stdout)
        return " ".join(result.stdout.split())


class SubprojectTest(ScratchTest):
    def test_builds_only_the_library_and_leaves_the_parent_alone(self):
        (self.directory / "main.cpp").write_text("#include <paxoscope/protocols.h>\n")
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(parent CXX)
            add_subdirectory("{SOURCE}" paxoscope)
            add_executable(parent main.cpp)
            target_link_libraries(parent paxoscope::core paxoscope::node paxoscope::native)""")
        self.output("cmake", "-G", "Ninja", "-B", "build", "-DPAXOSCOPE_HOCON=OFF")
        self.assertRegex((self.directory / "build/CMakeCache.txt").read_text(), r"(?m)^CMAKE_BUILD_TYPE:STRING=$")
        targets = self.output("ninja", "-C", "build", "-t", "targets", "all")
        commands = self.output("ninja", "-C", "build", "-t", "commands", "all")
        libraries = set(re.findall(r"libpaxoscope_(\w+)\.a", commands))
        self.assertCountEqual(libraries, ["core", "node", "native"])
        self.assertEqual(re.findall(r"(\S+): CXX_EXECUTABLE", targets), ["parent"])
        self.assertNotIn("Installing", self.output("cmake", "--install", "build", "--prefix", "prefix"))

        main = "CMakeFiles/parent.dir/main.cpp.o"
        command = self.output("ninja", "-C", "build", "-t", "commands", "-s", main).split()
        self.assertNotIn(f"-I{SOURCE}", command)
        self.assertEqual([word for word in command if word.startswith(("-O", "-W", "-f", "-D"))], [])
        self.output(*command, "-E", cwd=self.directory / "build")

    def configure_parent(self, parent: Path, *options: str, before: str = "", after: str = "") -> None:
        parent.mkdir(parents=True)
        (parent / "paxoscope").symlink_to(SOURCE)
        (parent / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(parent C CXX)
            {before}
            add_subdirectory(paxoscope)
            {after}""")
        self.output("cmake", "-G", "Ninja", "-B", "build", *options, cwd=parent)

    def test_its_path_does_not_change_what_is_compiled(self):
        def compiled(parent):
            options = ["-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"]
            if IMGUI.is_dir():
                options += ["-DPAXOSCOPE_PARTS=programs", f"-DPAXOSCOPE_FETCH_DIR={IMGUI.parent}"]
            self.configure_parent(parent, *options)
            commands = json.loads((parent / "build/compile_commands.json").read_text())
            units = {unit.name: unit.read_text() for unit in (parent / "build/paxoscope/joined").iterdir()}
            return sorted(entry["file"].removeprefix(str(parent)) for entry in commands), units

        expected = compiled(self.directory / "plain")
        our_directories = "core/server/node/configuration/core/simulator/history/readers/core/protocols/ui/cli/serve"
        for path in (f"{our_directories}/core/lab/engine/link", "c++ (copy) [1] {2} ^a.b", "p*", "pl?in"):
            with self.subTest(path):
                self.assertEqual(compiled(self.directory / path), expected)
                # The include tree of a neighbour whose name matches the path as a pattern is left alone.
                self.assertTrue((self.directory / "plain/build/paxoscope/public-include/paxoscope/node").is_dir())

    def test_the_parent_keeps_its_job_pools(self):
        pools = ("set_property(GLOBAL PROPERTY JOB_POOLS links=1)", "set(CMAKE_JOB_POOLS links=1)")
        for number, (when, pool) in enumerate(itertools.product(("before", "after"), pools)):
            with self.subTest(when=when, pool=pool):
                parent = self.directory / str(number)
                self.configure_parent(parent, "-DCMAKE_JOB_POOL_LINK=links", **{when: pool})
                self.output("ninja", "-C", "build", "-t", "targets", cwd=parent)  # An undeclared pool is an error.


@unittest.skipUnless(IMGUI.is_dir(), "the build did not download Dear ImGui")
class ImGuiTest(ScratchTest):
    def setUp(self):
        super().setUp()
        self.copy = self.directory / "imgui-copy"
        self.archive = self.directory / "imgui.tar.gz"
        self.fetched = self.directory / "build/fetched/imgui-1.90.1"
        shutil.copytree(IMGUI, self.copy, ignore=shutil.ignore_patterns("examples", "docs", "misc"))
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(fetch NONE)
            set(CMAKE_MODULE_PATH "{SOURCE}/core/cmake" "{SOURCE}/ui/cmake")
            include(Download)
            include(Notices)
            include(ImGuiSource)""")

    def configure(self, *options: str, succeeds: bool = True, given: str = "") -> str:
        """`given` is the environment variable's value. The URL is a local file, so no test uses the network."""
        command = ("cmake", "-G", "Ninja", "-B", "build", f"-DPAXOSCOPE_IMGUI_URL=file://{self.archive}", *options)
        return self.output(*command, succeeds=succeeds, env=os.environ | {"PAXOSCOPE_IMGUI_DIR": given})

    def download(self, succeeds: bool = True) -> str:
        self.output("tar", "-czf", self.archive, self.copy.name)
        return self.configure(succeeds=succeeds)

    def test_a_changed_file_is_an_error_in_a_download_and_a_warning_in_a_given_directory(self):
        with (self.copy / "imgui_draw.cpp").open("a") as file:
            file.write("\n")
        users_directory = self.fetched / "imgui-master"
        users_directory.mkdir(parents=True)
        self.assertIn("checksums of Dear ImGui 1.90.1: imgui_draw.cpp.", self.download(succeeds=False))
        self.assertEqual(list(self.fetched.iterdir()), [users_directory])
        warnings = self.configure(f"-DPAXOSCOPE_IMGUI_DIR={self.copy}")
        self.assertIn("differ from Dear ImGui 1.90.1: imgui_draw.cpp", warnings)

    def test_a_download_that_is_no_archive_does_not_block_the_next(self):
        self.archive.write_text("<html>Log in to this network</html>")
        users_file = self.fetched / "imgui-master/imgui.h"
        users_file.parent.mkdir(parents=True)
        users_file.touch()
        self.assertRegex(self.configure(succeeds=False), "cannot be unpacked .* Check the network")
        self.assertTrue(users_file.exists())
        self.download()
        self.assertTrue((self.fetched / "imgui.cpp").is_file())

    def test_both_remedies_for_a_failed_download_work(self):
        errors = self.configure(succeeds=False)
        self.assertIn("environment variable PAXOSCOPE_IMGUI_DIR", errors)
        self.assertIn(f"{self.fetched}/imgui.h", errors)
        self.configure(given=self.copy.name)
        self.copy.rename(self.fetched)
        self.configure()

    def test_a_wrong_directory_in_the_environment_is_not_remembered(self):
        errors = self.configure(given="missing", succeeds=False)
        self.assertIn(f"{self.directory}/missing lacks imgui.h or imgui.cpp. Set the environment variable", errors)
        self.download()


@unittest.skipUnless(IMGUI.is_dir(), "the build did not download Dear ImGui")
class OptionalPartsTest(ScratchTest):
    def test_the_programs_configure_without_any_optional_package(self):
        absent = ["-Dheader_doctest_dir=OFF", "-DRAPIDCHECK_DIR=OFF", "-DPAXOSCOPE_HOCON=OFF"]
        absent += [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("benchmark", "glfw3", "OpenGL", "OpenSSL")]
        self.output("cmake", "-G", "Ninja", "-S", SOURCE, "-B", "build", f"-DPAXOSCOPE_IMGUI_DIR={IMGUI}", *absent)
        left_out = (self.directory / "build/left-out.txt").read_text()
        for target in ("test-ui", "paxoscope-desktop", "paxoscope-bench"):
            self.assertRegex(left_out, rf"(?m)^{target} ")
        self.assertNotRegex(left_out, r"(?m)^paxoscope ")


class ToolchainTest(ScratchTest):
    def test_emsdk_is_used_or_reported(self):
        script = ("cmake", "-P", SOURCE / "core/cmake/EmscriptenToolchain.cmake")
        environment = {**os.environ, "EMSDK": str(self.directory)}
        self.assertIn("Emscripten was not found", self.output(*script, succeeds=False, env=environment))
        toolchain = self.directory / "upstream/emscripten/cmake/Modules/Platform/Emscripten.cmake"
        toolchain.parent.mkdir(parents=True)
        toolchain.write_text("message(loaded)")
        self.assertEqual(self.output(*script, env=environment), "loaded")
