"""The flags and units with which CMake would compile a small project that uses our modules."""

import json
import os
import re
import shutil
import unittest
from pathlib import Path

from test_configure import SOURCE, ScratchTest


class SmallProjectTest(ScratchTest):
    def configure(self, *options, hot="hot.cpp", rest="", succeeds=True):
        for name in ("a", "b", "c", "hot"):
            (self.directory / f"{name}.cpp").touch()
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(small CXX)
            set(CMAKE_MODULE_PATH "{SOURCE}/core/cmake")
            set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
            include(Settings)
            include(Optimization)
            include(Units)
            file(GLOB sources *.cpp)
            paxoscope_join(sources hot {hot} OPTIMIZE -O3)
            paxoscope_join(sources rest {rest})
            paxoscope_library(small ${{sources}})
            paxoscope_small(small)""")
        return self.output("cmake", "-G", "Ninja", "-B", "build", "-DCMAKE_CXX_FLAGS=", *options, succeeds=succeeds)


class UnitsTest(SmallProjectTest):
    def levels(self, *options, rest=""):
        """Returns each unit's last -O flag and last -g flag, which are the ones that the compiler obeys."""
        self.configure(*options, rest=rest)
        levels = {}
        for entry in json.loads((self.directory / "build/compile_commands.json").read_text()):
            flags = {word[:2]: word for word in entry["command"].split() if word.startswith(("-O", "-g"))}
            levels[Path(entry["file"]).stem] = " ".join(sorted(flags.values()))
        return levels

    def test_a_listed_file_keeps_its_optimization_in_units_of_any_size(self):
        self.assertEqual(self.levels(), {"hot": "-O3", "rest": "-O1"})
        self.assertEqual(self.levels("-DPAXOSCOPE_FILES_PER_UNIT=2"), {"hot": "-O3", "rest_1": "-O1", "rest_2": "-O1"})
        self.assertEqual(self.levels("-DPAXOSCOPE_JOIN=OFF"), {"hot": "-O3", "a": "-O1", "b": "-O1", "c": "-O1"})

    def test_the_first_list_wins_without_joining_too(self):
        levels = self.levels("-DPAXOSCOPE_JOIN=OFF", rest=". OPTIMIZE -Os")
        self.assertEqual(levels, {"hot": "-O3", "a": "-Os", "b": "-Os", "c": "-Os"})

    def test_a_listed_file_must_exist(self):
        self.assertIn("renamed.cpp does not exist", self.configure(hot="hot.cpp renamed.cpp", succeeds=False))

    def test_a_debug_build_is_unoptimized_and_has_full_debug_information(self):
        self.assertEqual(self.levels("-DCMAKE_BUILD_TYPE=Debug"), {"hot": "-g", "rest": "-g"})

    def test_one_build_types_default_is_a_choice_in_another(self):
        self.assertEqual(self.levels("-DCMAKE_CXX_FLAGS_RELEASE=-g"), {"hot": "-g", "rest": "-g"})

    def test_the_users_flags_win(self):
        for options in (
            ["-DCMAKE_CXX_FLAGS=-O0 -g3"],
            ["-DCMAKE_CXX_FLAGS_RELEASE=-O0 -g3"],
            ["-DCMAKE_CXX_FLAGS=-O0 -g3", "-DCMAKE_BUILD_TYPE=Debug", "-DPAXOSCOPE_SANITIZE=address"],
        ):
            with self.subTest(options):
                self.assertEqual(self.levels("--fresh", *options), {"hot": "-O0 -g3", "rest": "-O0 -g3"})

    def test_every_size_of_unit_limits_the_compilers_to_the_memory(self):
        for option in ("-DPAXOSCOPE_FILES_PER_UNIT=0", "-DPAXOSCOPE_FILES_PER_UNIT=8", "-DPAXOSCOPE_JOIN=OFF"):
            with self.subTest(option):
                self.configure("--fresh", option)
                self.assertIn("pool = paxoscope_compilers", (self.directory / "build/build.ninja").read_text())


class WarningsTest(SmallProjectTest):
    def build(self, *options, succeeds=True):
        """Builds a file that has a warning."""
        (self.directory / "a.cpp").write_text("void f() { int unused; }\n")
        self.configure("-DPAXOSCOPE_JOIN=OFF", *options)
        environment = os.environ | {"CCACHE_DIR": str(self.directory / "cache")}
        self.assertIn("unused-variable]", self.output("ninja", "-C", "build", succeeds=succeeds, env=environment))
        return environment

    def test_a_warning_is_an_error_only_with_a_named_compiler(self):
        name, major = re.search(r"CXX compiler identification is (\w+) (\d+)", self.configure()).groups()
        self.build("-DCCACHE=OFF")
        self.build(f"-DPAXOSCOPE_WERROR_WITH={name}-{int(major) - 1} {name}-{major[:-1]} Other-{major}")
        self.build(f"-DPAXOSCOPE_WERROR_WITH=Other-1 {name}-{major}", succeeds=False)

    @unittest.skipUnless(shutil.which("ccache"), "needs ccache")
    def test_a_warning_is_an_error_even_if_its_object_comes_from_the_cache(self):
        self.build()
        environment = self.build("-DPAXOSCOPE_WERROR=ON", succeeds=False)
        self.assertRegex(self.output("ccache", "--print-stats", env=environment), r"direct_cache_hit [1-9]")
