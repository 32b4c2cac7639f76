"""write_unicode_tables.py OUTPUT: writes the tables of unicode_folding.cpp, from Python's Unicode data."""

import sys
import unicodedata
from pathlib import Path

BASIC_PLANE = range(0x80, 0x10000)


def replacement(character: str) -> list[int]:
    """Returns one step of the character's canonical decomposition, or else its case folding."""
    parts = unicodedata.decomposition(character).split()
    if parts and not parts[0].startswith("<"):
        return [int(part, 16) for part in parts]
    return [ord(folded) for folded in character.casefold()]


def main(output: str) -> None:
    """Writes both tables in ascending order."""
    rows = [(code, replacement(chr(code))) for code in BASIC_PLANE]
    rows = [(code, to) for code, to in rows if to != [code] and len(to) <= 2 and max(to) in range(BASIC_PLANE.stop)]
    tables = {
        "kReplaced": [code for code, _ in rows],
        "kFirstReplacements": [to[0] for _, to in rows],
        "kSecondReplacements": [to[1] if len(to) > 1 else 0 for _, to in rows],
        "kCombiningMarks": [code for code in BASIC_PLANE if unicodedata.combining(chr(code))],
    }
    Path(output).parent.mkdir(parents=True, exist_ok=True)
    lines = [f"constexpr char16_t {name}[] = {{{','.join(map(str, codes))}}};\n" for name, codes in tables.items()]
    Path(output).write_text("".join(lines), encoding="utf-8")


if __name__ == "__main__":
    main(sys.argv[1])
