"""Checks that a macOS program loads only libSystem, runs on macOS 12, and on Apple silicon is validly signed.

Usage: check_mach_o.py PROGRAM arm64|x64
"""

import hashlib
import struct
import sys
from pathlib import Path

PROCESSORS = {"arm64": 0x0100000C, "x64": 0x01000007}
LOADS_LIBRARY = {0xC, 0x20, 0x80000018, 0x8000001F, 0x80000023}
CODE_SIGNATURE, BUILD_VERSION = 0x1D, 0x32
SHA_256 = 2


def load_commands(image):
    offset = 32
    for _ in range(struct.unpack_from("<I", image, 16)[0]):
        kind, size = struct.unpack_from("<II", image, offset)
        yield kind, image[offset : offset + size]
        offset += size


def check_signature(image, command):
    """An ad-hoc signature is a hash of each page before it. Its numbers are big-endian."""
    start, size = struct.unpack_from("<II", command, 8)
    magic, _, _, slot, offset = struct.unpack_from(">5I", image, start)
    assert (magic, slot, start + size) == (0xFADE0CC0, 0, len(image)), "the signature is not at the end"
    directory = image[start + offset :]
    magic, _, _, _, hashes, _, _, pages, limit, _, algorithm, _, page_bits = struct.unpack_from(">9I4B", directory)
    page_size = 1 << page_bits
    assert (magic, algorithm, limit, pages) == (0xFADE0C02, SHA_256, start, -(-start // page_size))
    for page in range(pages):
        digest = hashlib.sha256(image[page * page_size : min((page + 1) * page_size, limit)]).digest()
        assert digest == directory[hashes + 32 * page :][:32], f"page {page} does not match its signature"
    print(f"{pages} pages match the signature")


def check(image, processor):
    assert struct.unpack_from("<II", image) == (0xFEEDFACF, PROCESSORS[processor]), "wrong format or processor"
    commands = list(load_commands(image))
    libraries = [
        command[struct.unpack_from("<I", command, 8)[0] :].rstrip(b"\0")
        for kind, command in commands
        if kind in LOADS_LIBRARY
    ]
    assert libraries == [b"/usr/lib/libSystem.B.dylib"], libraries
    assert struct.unpack_from("<I", dict(commands)[BUILD_VERSION], 12)[0] == 12 << 16, "it needs another macOS"
    if processor == "arm64":
        check_signature(image, dict(commands)[CODE_SIGNATURE])


check(Path(sys.argv[1]).read_bytes(), sys.argv[2])
