"""embed_fonts.py THEME_H OUTPUT_FOLDER NAME=FONT…: subset fonts as C++ byte arrays (font_data.h, font_data.cpp).

Text faces keep the alphabets of Europe's Latin, Greek and Cyrillic scripts, and the signs the screen uses; the icon face keeps
the icons that THEME_H names in its `namespace icon`.
The page starts with fewer letters (font_data_page.cpp), and fetches the whole text faces when it needs them (fonts.json).
Outlines are rounded to a grid that is finer than a twentieth of a pixel at the largest size on the densest
screen; what only font menus and layout engines read is left out.
"""

import base64
import io
import json
import os
import re
import struct
import sys

from fontTools import subset
from fontTools.cffLib import cffStandardStrings
from fontTools.misc.psCharStrings import T2CharString
from fontTools.pens.t2CharStringPen import T2CharStringPen
from fontTools.pens.transformPen import TransformPen
from fontTools.ttLib import TTFont
from fontTools.ttLib.scaleUpem import ScalerVisitor

LATIN = [*range(0x20, 0x7F), *range(0xA0, 0x180), *map(ord, "ȘșȚțƏəẞ")]
GREEK = [0x37E, *range(0x384, 0x3CF)]
CYRILLIC = [*range(0x400, 0x460), *map(ord, "Ґґ")]
SIGNS = [*map(ord, "‐‑–—−•…‘’‚“”„‹›′‰€₴₽№™→←↑↓↔⇒≤≥≠✓✗∅∈∞≈√⊥∧∨")]
TEXT = LATIN + GREEK + CYRILLIC + SIGNS
PAGE_TEXT = [point for point in LATIN if point < 0x100] + [*map(ord, "Ωα")] + SIGNS

# The grid of each face: a fraction of its own, so that stems stay even.
UNITS_PER_EM = {"inter_regular": 704, "inter_semibold": 704, "jetbrains_mono": 500, "font_awesome": 448}
# Font Awesome 4.7's own ascent and descent. Distributions that rebuild the font change them, which would shift the icons.
ICON_METRICS = (1536, -256)
UNREAD = ["GSUB", "GPOS", "GDEF", "STAT", "DSIG", "kern", "FFTM", "OS/2", "name", "post", "gasp"]

HEADER = """// Written by the build. Subset fonts, as they are handed to ImGui.
#pragma once

namespace paxoscope::ui {

/// One TrueType or CFF font. ascent, descent and units_per_em are the font's own units (descent below 0).
struct FontData {
  const unsigned char* bytes;
  unsigned size;
  float ascent, descent, units_per_em;
  const unsigned short* ranges;  ///< The characters that it has, as pairs of first and last code point. Ends with 0.
};

%s
}  // namespace paxoscope::ui
"""
SOURCE = '#include "ui/font_data.h"\n\nnamespace paxoscope::ui {\n\n%s}  // namespace paxoscope::ui\n'


def icons_of(theme_header):
    """Code points of the strings in `namespace icon { … }`."""
    body = re.search(r"namespace icon \{(.*?)\n\}", open(theme_header, encoding="utf-8").read(), re.S).group(1)
    points = set()
    for literal in re.findall(r'"((?:\\x[0-9a-fA-F]{2})+)"', body):
        points.update(ord(c) for c in bytes.fromhex(literal.replace("\\x", "")).decode("utf-8"))
    if not points:
        sys.exit(f"{theme_header}: no icons found in namespace icon")
    return sorted(points)


class Scaler(ScalerVisitor):
    """Scales a font without entering its glyphs' programs a second time, each of which leads to the whole font's subroutine index."""

    def visitObject(self, obj: object, *args: object, **kwargs: object) -> None:
        if not isinstance(obj, T2CharString):
            super().visitObject(obj, *args, **kwargs)


def round_outlines(font, units_per_em):
    """Puts every point on the coarser grid. fontTools would round each step of a CFF outline, and the errors add up; and it
    leaves the boxes of composite glyphs as they were."""
    factor = units_per_em / font["head"].unitsPerEm
    glyphs = font.getGlyphSet()
    drawn = {}
    if "CFF " in font:
        for name in font.getGlyphOrder():
            pen = T2CharStringPen(None, glyphs)
            glyphs[name].draw(TransformPen(pen, (factor, 0, 0, factor, 0, 0)))
            drawn[name] = pen
    Scaler(factor).visit(font)
    if "CFF " in font:
        top = font["CFF "].cff.topDictIndex[0]
        for name, pen in drawn.items():
            top.CharStrings[name] = pen.getCharString(top.Private, top.GlobalSubrs)
    else:
        for name in font.getGlyphOrder():
            font["glyf"][name].recalcBounds(font["glyf"])


def forget_names(font):
    """Gives the glyphs of a CFF font the names that need no spelling out, then short ones, and drops the font's own."""
    order = font.getGlyphOrder()
    new = dict(zip(order, [*cffStandardStrings, *(f"g{number}" for number in range(len(order)))]))
    top = font["CFF "].cff.topDictIndex[0]
    top.CharStrings.charStrings = {new[name]: glyph for name, glyph in top.CharStrings.charStrings.items()}
    top.charset = [new[name] for name in top.charset]
    for entry in ("version", "Notice", "Copyright", "FullName", "FamilyName", "Weight"):
        top.rawDict.pop(entry, None)
    for table in font["cmap"].tables:
        table.cmap = {point: new[name] for point, name in table.cmap.items()}
    font["hmtx"].metrics = {new[name]: metrics for name, metrics in font["hmtx"].metrics.items()}
    font.glyphOrder = [new[name] for name in order]


def subset_bytes(path, points, units_per_em, metrics=None):
    options = subset.Options()
    options.layout_features = []
    options.hinting = False
    options.desubroutinize = True
    options.notdef_outline = False
    options.name_IDs = []
    options.drop_tables += UNREAD
    options.recalc_timestamp = False
    font = subset.load_font(path, options)
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=points)
    subsetter.subset(font)
    if metrics:
        font["hhea"].ascent, font["hhea"].descent = metrics
    round_outlines(font, units_per_em)
    if "CFF " in font:
        forget_names(font)
    for table in UNREAD:
        if table in font:
            del font[table]
    out = io.BytesIO()
    font.save(out)
    return out.getvalue()


def ranges_of(points):
    """Returns the first and last code point of each run of consecutive `points`, in one flat list."""
    bounds = []
    for point in sorted(points):
        if bounds and bounds[-1] == point - 1:
            bounds[-1] = point
        else:
            bounds += [point, point]
    return bounds


def font_ranges(data: bytes) -> list[int]:
    """Returns a font's characters as FontData::ranges has them."""
    return [*ranges_of(TTFont(io.BytesIO(data)).getBestCmap()), 0]


def definition(name: str, data: bytes) -> str:
    """Returns the C++ that defines the FontData `name`."""
    font = TTFont(io.BytesIO(data))
    metrics = (font["hhea"].ascent, font["hhea"].descent, font["head"].unitsPerEm)
    rows = "\n".join("    " + "".join(f"{byte}," for byte in data[at : at + 32]) for at in range(0, len(data), 32))
    ranges = ", ".join(map(hex, font_ranges(data)))
    fields = f"{name}_bytes, {len(data)}u, {metrics[0]}, {metrics[1]}, {metrics[2]}, {name}_ranges"
    return (
        f"static const unsigned char {name}_bytes[] = {{\n{rows}\n}};\n"
        f"static const unsigned short {name}_ranges[] = {{{ranges}}};\n"
        f"const FontData {name} = {{{fields}}};\n\n"
    )


def fetched_form(data: bytes) -> str:
    """Returns a font for fonts.json: its ranges as little-endian 16-bit numbers and then its file, in Base64."""
    ranges = font_ranges(data)
    return base64.b64encode(struct.pack(f"<{len(ranges)}H", *ranges) + data).decode("ascii")


def main(theme_header, folder, *fonts):
    os.makedirs(folder, exist_ok=True)
    declared, whole, page, fetched = "", "", "", []
    for entry in fonts:
        name, path = entry.split("=", 1)
        icons = name == "font_awesome"
        points = [ord(" "), *icons_of(theme_header)] if icons else TEXT
        known = TTFont(path).getBestCmap()
        absent = [p for p in points if p not in known]
        if icons and absent:
            sys.exit(f"{path} has no glyph for {[hex(p) for p in absent]}")
        data = subset_bytes(path, [p for p in points if p in known], UNITS_PER_EM[name], ICON_METRICS if icons else None)
        declared += f"extern const FontData {name};\n"
        whole += definition(name, data)
        if not icons:
            fetched.append(fetched_form(data))
            data = subset_bytes(path, [p for p in PAGE_TEXT if p in known], UNITS_PER_EM[name])
        page += definition(name, data)
    files = {
        "font_data.h": HEADER % declared,
        "font_data.cpp": SOURCE % whole,
        "font_data_page.cpp": SOURCE % page,
        "fonts.json": json.dumps(fetched),
    }
    for file, text in files.items():
        with open(f"{folder}/{file}", "w", encoding="utf-8") as out:
            out.write(text)


main(*sys.argv[1:])
