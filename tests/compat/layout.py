"""Reads the disk and wire layout from the source.

The codec writes a struct's members in the order in which its `fields` function visits them, an enum as its position,
and a variant as the position of its alternative. Swapping two members of the same size leaves every stored file
readable but changes its meaning, so no round trip can notice it. Comparing the order with a release's does.
"""

import re
from pathlib import Path

# The directories in the groups of `core` whose structs real servers and the library store or send.
DIRECTORIES = ("base", "multipaxos", "node", "omnipaxos", "quorum_register", "raft", "replica", "storage")
# These structs have a `fields` function only so that the simulator can hash and show them.
SIMULATED = re.compile("fields (Command|KeyValues.*|ShortText|Signature)")
# The enums and variants that are written as their position.
NUMBERED = {"enum EntryKind", "enum RecordKind", "variant Body"}


def without_comments_and_strings(code):
    return re.sub(r'"(?:[^"\\\n]|\\.)*"|\'(?:[^\'\\\n]|\\.)\'|//[^\n]*', "", code)


def bracketed(code, start, brackets):
    """Returns what stands between the opening bracket at `start` and the bracket that closes it."""
    depth = 0
    for position in range(start, len(code)):
        depth += {brackets[0]: 1, brackets[1]: -1}.get(code[position], 0)
        if depth == 0:
            return code[start + 1 : position]
    raise ValueError(f"unbalanced {brackets}")


def visited_members(body, parameter):
    """Returns the members in the order of their visits. Conditions for display, `when(...)`, store nothing, and
    neither does a statement that only hashes."""
    body = re.sub(r"if constexpr \(requires \{ \w+\.hasher\(\); \}\) (return )?\w+\.hasher\(\)[^;]*;", "", body)
    while condition := re.search(r"\bwhen\(", body):
        body = body[: condition.start()] + body[condition.end() + len(bracketed(body, condition.end() - 1, "()")) :]
    return re.findall(rf"\b{parameter}\.(\w+(?:\.\w+)*)", body)


def layouts_in(code):
    """Yields a name and the order of its parts for each `fields` function, enum and named variant in `code`."""
    code = without_comments_and_strings(code)
    for found in re.finditer(r"void fields\(\w+& \w+, ([^()]+)& (\w+)\) \{", code):
        yield f"fields {found[1]}", visited_members(bracketed(code, found.end() - 1, "{}"), found[2])
    for found in re.finditer(r"enum class (\w+)[^;{]*\{([^}]*)\}", code):
        enumerators = (" ".join(one.split()) for one in found[2].split(","))
        yield f"enum {found[1]}", [one for one in enumerators if one not in ("", "count")]  # `count` ends a list.
    for found in re.finditer(r"using (\w+) =\s*std::variant<", code):
        yield f"variant {found[1]}", [one.strip() for one in bracketed(code, found.end() - 1, "<>").split(",")]


def describe(source: Path):
    """Returns the layouts that are stored or sent, keyed by directory and name so that files can be split."""
    layouts = {}
    for directory in DIRECTORIES:
        for path in sorted(source.glob(f"core/*/{directory}/**/*")):
            for name, parts in layouts_in(path.read_text()) if path.suffix in (".h", ".cpp") else ():
                if name in NUMBERED or (name.startswith("fields") and not SIMULATED.fullmatch(name)):
                    layouts[f"{directory}: {name}"] = " ".join(parts)
    return layouts


def changes(released, current):
    """Returns the released layouts that `current` does not keep. Enums and variants may grow at their end."""
    return [
        f"{name} was [{order}], is [{current.get(name, 'gone')}]"
        for name, order in released.items()
        if current.get(name) != order and (": fields " in name or not current.get(name, "").startswith(order + " "))
    ]
