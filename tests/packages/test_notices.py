"""notices.txt credits the code that a fetched dependency has taken from other projects."""

import re
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
FETCHED = SOURCE / "build/fetched"


def notices_of(module):
    """Returns the notices that a CMake module records, by title."""
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(notices NONE)
            set(CMAKE_MODULE_PATH "{SOURCE}/core/cmake" "{SOURCE}/ui/cmake" "{SOURCE}/web/cmake")
            include(Download)
            include(Notices)
            include({module})
            paxoscope_write_notices(notices.txt)""")
        command = ["cmake", "-G", "Ninja", "-B", "build", f"-DPAXOSCOPE_FETCH_DIR={FETCHED}"]
        subprocess.run(command, cwd=scratch, check=True, stdout=subprocess.DEVNULL)
        _, *parts = re.split(r"(?m)^={80}\n", Path(scratch, "build/notices.txt").read_text())
    return dict(zip(parts[::2], parts[1::2], strict=True))


class NoticesTest(unittest.TestCase):
    def fetched(self, pattern):
        directories = sorted(FETCHED.glob(pattern))
        if not directories:
            self.skipTest(f"the build did not download {pattern}")
        return directories[-1]

    def assert_credited(self, files, notices):
        """Checks that every copyright line in `files` is in one of the notices."""
        pattern = r"Copyright (?:\([cC]\) )?\d{4}.*\S"
        lines = {line for file in files for line in re.findall(pattern, file.read_text())}
        self.assertTrue(lines)
        self.assertEqual([line for line in lines if line not in "".join(notices.values())], [])

    def test_the_video_and_gif_writers(self):
        gifenc, mediabunny = self.fetched("gifenc-*"), self.fetched("mediabunny-*")
        notices = notices_of("Encoders")
        self.assert_credited([*gifenc.glob("src/*.js"), *mediabunny.glob("src/**/*.ts")], notices)
        # The MPL requires its text, and a way to the source code.
        for name in ("PnnQuant.js", "Mediabunny"):
            (notice,) = [text for title, text in notices.items() if name in title]
            self.assertRegex(notice, r"(?s)Source code: .*https://.*Mozilla Public License Version 2\.0")

    def test_dear_imgui(self):
        imgui = self.fetched("imgui-*")
        compiled = (SOURCE / "ui/cmake/imgui.sha256").read_text().split()[1::2]
        self.assert_credited([imgui / name for name in compiled], notices_of("ImGuiSource"))
