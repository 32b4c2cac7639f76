"""write_service_worker.py TEMPLATE OUTPUT FILE… --later FILE… --editable FILE… --book DIRECTORY [--manual DIRECTORY]: the service worker with the SHA-256 of each file: of those a
first visit loads, of those that a page fetches later, and of the book's and the manual's. `./` is the page itself. Editable files have only their names."""

import glob
import hashlib
import json
import os
import re
import sys


def table(paths, directory=""):
    hashes = {}
    for path in paths:
        name = directory + os.path.basename(path)
        with open(path, "rb") as file:
            hashes["./" if name == "index.html" else name] = hashlib.sha256(file.read()).hexdigest()
    return json.dumps(hashes, sort_keys=True)


def build_id(paths: tuple[str, ...]) -> str:
    """Returns the id in the page among `paths`. A site for editing caches no page, and has none."""
    for path in paths:
        if os.path.basename(path) == "index.html":
            with open(path, encoding="utf-8") as file:
                return re.findall(r'data-build="(\w+)"', file.read())[0]
    return ""


def documents(paths: tuple[str, ...], option: str) -> list[str]:
    """Returns the pages and style sheets in the directory that follows `option`, or none without that option."""
    if option not in paths:
        return []
    directory = glob.escape(paths[paths.index(option) + 1])
    return [path for pattern in ("*.html", "*.css") for path in glob.glob(os.path.join(directory, pattern))]


def is_copy(path: str) -> bool:
    """Returns whether a file of the manual is a copy of another page, which only keeps an old URL working."""
    with open(path, encoding="utf-8") as file:
        canonical = re.search(r'<link rel="canonical" href="([^"]+)">', file.read())
    return canonical is not None and canonical[1] != os.path.basename(path)


def main(template, output, *paths):
    first, later = paths[:paths.index("--later")], paths[paths.index("--later") + 1:paths.index("--editable")]
    editable = json.dumps([os.path.basename(path) for path in paths[paths.index("--editable") + 1:paths.index("--book")]])
    book = documents(paths, "--book")
    manual = [path for path in documents(paths, "--manual") if not is_copy(path)]
    with open(template, encoding="utf-8") as file:
        text = file.read().replace("@EDITABLE@", editable).replace("@BUILD@", json.dumps(build_id(first)))
    text = text.replace("@MANUAL@", table(manual, "docs/"))
    with open(output, "w", encoding="utf-8") as file:
        file.write(text.replace("@FIRST@", table(first)).replace("@LATER@", table(later)).replace("@BOOK@", table(book, "book/")))


main(*sys.argv[1:])
