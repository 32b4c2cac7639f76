"""write_service_worker.py TEMPLATE OUTPUT FILE… --later FILE… --editable FILE… --book DIRECTORY: the service worker with the SHA-256 of each file: of those a
first visit loads, of those that a page fetches later, and of the book's. `./` is the page itself. Editable files have only their names."""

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


def main(template, output, *paths):
    first, later = paths[:paths.index("--later")], paths[paths.index("--later") + 1:paths.index("--editable")]
    editable = json.dumps([os.path.basename(path) for path in paths[paths.index("--editable") + 1:paths.index("--book")]])
    book = [path for pattern in ("*.html", "*.css") for path in glob.glob(os.path.join(glob.escape(paths[-1]), pattern))]
    with open(template, encoding="utf-8") as file:
        text = file.read().replace("@EDITABLE@", editable).replace("@BUILD@", json.dumps(build_id(first)))
    with open(output, "w", encoding="utf-8") as file:
        file.write(text.replace("@FIRST@", table(first)).replace("@LATER@", table(later)).replace("@BOOK@", table(book, "book/")))


main(*sys.argv[1:])
