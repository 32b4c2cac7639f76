"""Checks of what `cmake --install` gives. Needs the programs in build/native."""

import re
import sys

from test_configure import SOURCE, ScratchTest

BUILD = SOURCE / "build/native"
WITHOUT_OPENSSL = "-DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON"


class FindPackageTest(ScratchTest):
    def setUp(self):
        super().setUp()
        self.output("cmake", "--install", BUILD, "--component", "library", "--prefix", "prefix")
        (self.directory / "main.cpp").write_text("""
            #include <paxoscope/protocols.h>
            int main() { return paxoscope::find_protocol("raft") == nullptr; }""")

    def configure(self, components, target, *options, version="", succeeds=True):
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(user CXX)
            find_package(paxoscope {version} REQUIRED {components})
            add_executable(user main.cpp)
            target_link_libraries(user paxoscope::{target})""")
        command = ("cmake", "--fresh", "-G", "Ninja", "-B", "build", f"-DCMAKE_PREFIX_PATH={self.directory}/prefix")
        return self.output(*command, *options, succeeds=succeeds)

    def test_core_builds_without_openssl(self):
        self.configure("COMPONENTS core native OPTIONAL_COMPONENTS node", "core", WITHOUT_OPENSSL)
        self.output("cmake", "--build", "build")
        self.output("build/user")

    def test_the_server_targets_need_openssl(self):
        self.assertIn("OpenSSL", self.configure("COMPONENTS node", "node", WITHOUT_OPENSSL, succeeds=False))

    def test_a_project_that_names_only_core_can_still_link_the_server(self):
        self.configure("COMPONENTS core", "node")

    def test_a_version_is_a_minimum(self):
        self.configure("COMPONENTS core", "core", version="0.5")
        self.assertIn("compatible with", self.configure("COMPONENTS core", "core", version="0.999", succeeds=False))


class SiteServerTest(ScratchTest):
    def test_it_listens_without_openssl(self):
        self.output(BUILD / "site-alone")
        self.assertNotIn(b"libssl", (BUILD / "site-alone").read_bytes())


class ManPageTest(ScratchTest):
    def test_every_subcommand_has_a_section_with_its_flags(self):
        program = BUILD / "paxoscope"
        self.output(sys.executable, SOURCE / "core/cmake/packaging/write_man_page.py", program, "1.2.3", "page.1")
        page = (self.directory / "page.1").read_text().replace("\\-", "-")
        sections = dict(re.findall(r'^\.SS "paxoscope (\S+)"\n(.*?)(?=^\.S[SH] )', page, re.M | re.S))
        self.assertLessEqual({"open", "run", "serve", "certificates"}, sections.keys())
        for subcommand, section in sections.items():
            with self.subTest(subcommand):
                flags = set(re.findall(r"--[\w-]+", self.output(program, subcommand, "--help"))) - {"--help"}
                self.assertEqual(flags - set(re.findall(r"--[\w-]+", section)), set())
