"""The icons have the same size and position whichever build of Font Awesome 4.7 the system has."""

import importlib.util
import re
import sys
import unittest
from pathlib import Path

from test_configure import SOURCE, ScratchTest

FONT = Path("/usr/share/fonts/truetype/font-awesome/fontawesome-webfont.ttf")


@unittest.skipUnless(FONT.exists() and importlib.util.find_spec("fontTools"), "needs Debian's font and fonttools")
class IconFontTest(ScratchTest):
    def test_the_metrics_of_debian_testings_build_are_replaced(self) -> None:
        font = importlib.import_module("fontTools.ttLib").TTFont(FONT)
        font["hhea"].ascent, font["hhea"].descent = 1554, -279
        font.save(self.directory / "icons.ttf")
        script = SOURCE / "ui/cmake/embed_fonts.py"
        self.output(sys.executable, script, SOURCE / "ui/kit/theme.h", ".", "font_awesome=icons.ttf")
        metrics = re.findall(r"\du, (.*), font_awesome_ranges", (self.directory / "font_data.cpp").read_text())
        self.assertEqual(metrics, ["384, -64, 448"])
