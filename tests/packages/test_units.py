"""The flags and units with which CMake would compile a small project that uses our modules."""

import json
from pathlib import Path

from test_configure import SOURCE, ScratchTest


class UnitsTest(ScratchTest):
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
