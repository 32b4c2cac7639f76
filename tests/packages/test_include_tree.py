"""Other projects get the public headers and what those include, and neither side's headers shadow the other's.

Needs build/native's libraries.
"""

import json
import re
import shlex
import shutil
from pathlib import Path

from test_configure import SOURCE, ScratchTest

CORE = SOURCE / "core"
PUBLIC, ROOTS = (
    re.findall(r"(?m)^[^#\s]+", (CORE / "cmake" / name).read_text())
    for name in ("public-headers.txt", "include-roots.txt")
)
ROOTS = [SOURCE / root for root in ROOTS]


def headers_in(directory):
    return sorted(path.relative_to(directory).as_posix() for path in directory.rglob("*.h"))


class ProjectTest(ScratchTest):
    def write(self, name, text):
        (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (self.directory / name).write_text(text)

    def write_includes(self, name, prefixed=(), bare=()):
        lines = [f"#include <paxoscope/{path}>\n" for path in prefixed] + [f'#include "{path}"\n' for path in bare]
        self.write(name, "".join(lines))

    def configure(self, body, *options):
        self.write("CMakeLists.txt", f"cmake_minimum_required(VERSION 3.25)\nproject(user CXX)\n{body}")
        self.output("cmake", "-G", "Ninja", "-B", "build", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON", *options)

    def commands(self):
        entries = json.loads((self.directory / "build/compile_commands.json").read_text())
        return {Path(entry["file"]): shlex.split(entry["command"]) for entry in entries}

    def files_read(self, command):
        """Preprocesses what the command would compile, and returns the files that the compiler reads."""
        options = command[: command.index("-o")]
        rule = self.output(*options, "-M", command[-1], cwd=self.directory / "build")
        return [(self.directory / "build" / word).resolve() for word in rule.split()[1:] if word != "\\"]

    def read_by(self, name):
        return self.files_read(self.commands()[self.directory / name])

    def users(self, files):
        """Returns the paths of those files that are the user's headers."""
        own = (self.directory / "src").resolve()
        return sorted({path.relative_to(own).as_posix() for path in files if path.is_relative_to(own)})

    def needed_headers(self):
        """Returns the public headers and what they include, as the compiler finds them in the sources."""
        self.write_includes("public.cpp", bare=PUBLIC)
        rule = self.output("c++", "-std=c++20", *(f"-I{root}" for root in ROOTS), "-MM", "-MG", "public.cpp")
        files = map(Path, rule.split())
        return sorted({file.relative_to(root).as_posix() for file in files for root in ROOTS if root in file.parents})

    def check_project(self, get_library, *options):
        """The user has a header at each of our paths, in a library that is linked before or after ours."""
        paths = self.needed_headers()
        for path in paths:
            self.write(f"src/{path}", f"// The user's {path}\n")
        for order in ("before", "after"):
            self.write_includes(f"ours_{order}.cpp", prefixed=paths)
            self.write_includes(f"theirs_{order}.cpp", bare=paths)
        self.write_includes("every_spelling.cpp", prefixed=paths, bare=paths)
        self.configure(
            f"""{get_library}
            add_library(own INTERFACE)
            target_include_directories(own INTERFACE src)
            add_library(before OBJECT ours_before.cpp theirs_before.cpp)
            target_link_libraries(before own paxoscope::node)
            add_library(after OBJECT ours_after.cpp theirs_after.cpp)
            target_link_libraries(after paxoscope::node own)
            add_library(plain OBJECT every_spelling.cpp)
            target_link_libraries(plain paxoscope::node)""",
            *options,
        )
        for order in ("before", "after"):
            ours = self.read_by(f"ours_{order}.cpp")
            with self.subTest("our headers include none of the user's", order=order):
                self.assertEqual(self.users(ours), [])
            with self.subTest("the user's bare includes find the user's headers", order=order):
                self.assertEqual(self.users(self.read_by(f"theirs_{order}.cpp")), paths)
        with self.subTest("a bare path leads to the same file as <paxoscope/…>, so that #pragma once holds"):
            others = set(self.read_by("every_spelling.cpp")) - set(ours)
            self.assertEqual([path.name for path in others], ["every_spelling.cpp"])


class InstalledTest(ProjectTest):
    def setUp(self):
        super().setUp()
        self.output("cmake", "--install", SOURCE / "build/native", "--component", "library", "--prefix", "prefix")
        self.tree = self.directory / "prefix/include/paxoscope"

    def test_only_the_public_headers_and_what_they_include_are_installed(self):
        self.assertEqual(headers_in(self.tree), self.needed_headers())

    def test_the_manual_and_the_examples_name_only_public_headers(self):
        files = [*(SOURCE / "web/docs").glob("*.md"), *CORE.rglob("examples/*.cpp")]
        named = {path for file in files for path in re.findall(r"<paxoscope/([\w/]+\.h)>", file.read_text())}
        self.assertIn("node/node.h", named)
        self.assertEqual(named - set(PUBLIC), set())

    def test_the_manuals_example_of_a_protocol_needs_no_other_header(self):
        shutil.copytree(SOURCE / "tests/toy", self.directory / "tests/toy")
        self.output("c++", "-std=c++20", "-I.", f"-I{self.tree}", "-MM", "tests/toy/ring/token_ring.h")

    def test_no_header_is_shadowed(self):
        # CMake would make all of an imported target's directories system directories. OpenSSL's must remain one,
        # because it may also hold the node/node.h of Node.js.
        get_library = """find_package(paxoscope REQUIRED)
            set_target_properties(paxoscope::core paxoscope::node PROPERTIES SYSTEM OFF)"""
        self.check_project(get_library, f"-DCMAKE_PREFIX_PATH={self.directory}/prefix")

    def test_node_js_in_our_prefix_or_in_boosts_does_not_hide_our_header(self):
        self.write("shared/boost/version.hpp", "")
        for directory in ("prefix/include", "shared"):
            self.write(f"{directory}/node/node.h", "// The header of Node.js\n")
        config = next(self.directory.rglob("paxoscope-config.cmake"))
        boost = re.search(r'"([^"]+)/boost"', config.read_text())[1]
        shared = self.directory / "shared"
        text = config.read_text().replace(f'"{boost}/boost"', f'"{shared}/boost"')
        self.assertIn(f'INTERFACE "{boost}"', text)
        config.write_text(text.replace(f'INTERFACE "{boost}"', f'INTERFACE "{shared}"'))
        self.write_includes("main.cpp", bare=["node/node.h"])
        self.configure(
            """find_package(paxoscope REQUIRED)
            add_library(user main.cpp)
            target_link_libraries(user paxoscope::node)""",
            f"-DCMAKE_PREFIX_PATH={self.directory}/prefix",
        )
        self.assertIn(self.tree / "node/node.h", self.read_by("main.cpp"))


class SubprojectTest(ProjectTest):
    def test_no_header_is_shadowed(self):
        self.check_project(f'add_subdirectory("{SOURCE}" paxoscope)')
        self.assertEqual(headers_in(self.directory / "build/paxoscope/public-include/paxoscope"), self.needed_headers())

    def test_our_sources_ignore_the_parents_include_directories(self):
        sources = [path.relative_to(SOURCE).as_posix() for path in CORE.rglob("*.cpp")]  # as joined units name them
        for path in [*(header for root in ROOTS for header in headers_in(root)), *sources]:
            self.write(f"src/{path}", "#error The user's file was included.\n")
        self.configure(f'include_directories(src)\nadd_subdirectory("{SOURCE}" paxoscope)')
        # What a target inherits from the parent is the same for all its units, so one of each will do.
        units = {re.search(r"(\w+)\.dir/", command[-3])[1]: command for command in self.commands().values()}
        self.assertLessEqual({"paxoscope_core", "paxoscope_node", "paxoscope_native"}, units.keys())
        for target, command in units.items():
            with self.subTest(target):
                self.assertEqual([path for path in self.files_read(command) if "public-include" in path.parts], [])

    def test_one_build_follows_an_edited_a_new_and_a_removed_header(self):
        shutil.copytree(CORE, self.directory / "library/core")
        for name in ("CMakeLists.txt", "package.json"):
            shutil.copy(SOURCE / name, self.directory / "library")
        self.write("library/core/cmake/public-headers.txt", "base/edited.h\nbase/types.h\n")
        self.write("library/core/foundations/base/edited.h", "#pragma once\n")
        self.write_includes("main.cpp", prefixed=["base/edited.h"])
        self.configure("""
            add_subdirectory(library)
            add_library(user OBJECT main.cpp)
            target_link_libraries(user paxoscope::core)""")
        build = ("ninja", "-C", "build", "CMakeFiles/user.dir/main.cpp.o")
        self.assertIn("Building", self.output(*build))

        self.write("library/core/foundations/base/types.h", "// main.cpp does not include this header.\n")
        self.assertNotIn("Building", self.output(*build))
        self.write("library/core/foundations/base/edited.h", '#include "base/added.h"\n')
        self.assertIn("base/added.h", self.output(*build, succeeds=False))
        self.write("library/core/foundations/base/added.h", "#pragma once\n")
        self.output(*build)
        (self.directory / "library/core/foundations/base/added.h").unlink()
        self.assertIn("base/added.h", self.output(*build, succeeds=False))


class GroupsTest(ProjectTest):
    def test_a_unit_sees_only_the_roots_of_the_groups_that_it_may_use(self):
        options = ("-DPAXOSCOPE_PARTS=library", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON")
        self.output("cmake", "-G", "Ninja", "-S", SOURCE, "-B", "build", *options)
        commands = self.commands()
        seen = {file.stem: {root.name for root in ROOTS if f"-I{root}" in commands[file]} for file in commands}
        self.assertEqual(seen["core_foundations"], {"foundations"})
        self.assertEqual(seen["core_raft"], {"foundations", "protocols"})
        self.assertEqual(seen["core_simulator"], {"foundations", "simulator"})
        self.assertEqual(seen["node_host"], {"foundations", "protocols", "simulator", "server"})


class TreeTest(ProjectTest):
    """A top-level build of the tree alone, from two include roots. The project's path has a space."""

    def setUp(self):
        super().setUp()
        self.directory /= "my project"
        self.tree = self.directory / "build/public-include/paxoscope"
        shutil.copytree(CORE / "cmake", self.directory / "cmake")
        self.write("cmake/include-roots.txt", "upper\nlower\n")
        self.write("cmake/public-headers.txt", "## Heading\n\nraft/raft.h\n")
        self.write("upper/raft/raft.h", '#include "base/types.h"\n// #include "base/unused.h"\n')
        self.write("lower/base/types.h", '#include "raft/raft.h"\n#include <string>\n')
        self.write("lower/base/unused.h", "")
        self.configure("""
            include(cmake/IncludeTree.cmake)
            add_custom_target(library ALL)
            paxoscope_include_tree(library)""")
        self.build()

    def build(self, succeeds=True):
        return self.output("ninja", "-C", "build", succeeds=succeeds)

    def test_the_roots_become_one_tree_with_relative_includes(self):
        self.assertEqual(headers_in(self.tree), ["base/types.h", "raft/raft.h"])
        self.assertTrue((self.tree / "raft/raft.h").read_text().startswith('#include "../base/types.h"\n'))
        self.assertIn("no work to do", self.build())

    def test_the_tree_follows_the_includes_and_the_list(self):
        self.write("lower/base/types.h", '#include "base/unused.h"\n')
        self.build()
        self.assertEqual(headers_in(self.tree), ["base/types.h", "base/unused.h", "raft/raft.h"])
        self.write("cmake/public-headers.txt", "base/unused.h\n")
        self.build()
        self.assertCountEqual(self.tree.rglob("*"), [self.tree / "base", self.tree / "base/unused.h"])

    def test_a_missing_header_is_reported_with_the_one_that_includes_it(self):
        (self.directory / "lower/base/types.h").unlink()
        self.assertIn("raft/raft.h names base/types.h, which is in none of the include", self.build(succeeds=False))
