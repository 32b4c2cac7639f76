"""write_page.py TEMPLATE OUTPUT APP REST EARLY SCENARIO…: index.html with the sizes of the app's two parts, the names of the
first EARLY scenarios, which need only the first part, the scripts that main.js imports, so that the browser need not read it
before it asks for them, the titles of all scenarios, and the first of them in words: the others would weigh more on a first visit
than they tell."""

import glob
import hashlib
import html
import os
import re
import sys
import tomllib


TOLD = 6
with open(os.path.join(os.path.dirname(__file__), "../link.js"), encoding="utf-8") as links:
    LINK_VERSION = re.search(r"kLinkVersion = (\d+)", links.read())[1]


def name_of(path):
    return os.path.splitext(os.path.basename(path))[0]


def entry(path, told):
    with open(path, "rb") as file:
        scenario = tomllib.load(file)
    name = name_of(path)
    scenario = scenario.get("scenario", scenario)
    protocols = scenario.get("protocols") or [scenario.get("protocol", "omnipaxos")]
    title = html.escape(scenario.get("title", name))
    text = f'      <dt><a href="#v{LINK_VERSION}/{name}/{protocols[0]}">{title}</a></dt>\n'
    if told:
        summary = html.escape(" ".join(scenario.get("summary", "").split()))
        text += f"      <dd>{summary}</dd>\n"
    return text


def build_id(template: str, files: list[str]) -> str:
    """Returns a hash of everything that the page is built from, so that each deployment has an id of its own."""
    web = os.path.join(os.path.dirname(__file__), "..")
    sources = glob.glob(os.path.join(os.path.dirname(template), "*")) + glob.glob(os.path.join(web, "*.js"))
    digest = hashlib.sha256()
    for path in [*sorted(sources, key=os.path.basename), *files]:
        with open(path, "rb") as file:
            digest.update(file.read())
    return digest.hexdigest()[:16]


def main(template, output, app, rest, early, *scenarios):
    page = open(template, encoding="utf-8").read()
    page = page.replace("@BUILD@", build_id(template, [app, rest, *scenarios]))
    page = page.replace("@APP_BYTES@", str(os.path.getsize(app)))
    page = page.replace("@REST_BYTES@", str(os.path.getsize(rest)))
    page = page.replace("@EARLY_LESSONS@", " ".join(map(name_of, scenarios[: int(early)])))
    modules = []
    for importer in ("parts.js", "library.js", "main.js"):
        with open(os.path.join(os.path.dirname(template), importer), encoding="utf-8") as script:
            modules += re.findall(r"from '\./([\w-]+\.m?js)'", script.read())
    page = page.replace("@MODULES@", "\n".join(f'<link rel="modulepreload" href="{module}">' for module in modules))
    page = page.replace("@SCENARIOS@\n", "".join(entry(path, i < TOLD) for i, path in enumerate(scenarios)))
    with open(output, "w", encoding="utf-8") as file:
        file.write(page)


main(*sys.argv[1:])
