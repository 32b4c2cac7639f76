"""Reads the disk and wire layout from the source.

The codec writes a struct's members in the order in which its `fields` function visits them, an enum as its position,
and a variant as the position of its alternative. Swapping two members of the same size leaves every stored file
readable but changes its meaning, so no round trip can notice it. Comparing the order with a release's does.
"""

import re
from pathlib import Path

# The directory in which the releases' layouts list the types of a newer one.
RELEASED_DIRECTORIES = {"server_sim": "node", "notation": "world"}
# The name under which the releases list a private type that has been renamed, and those of its renamed parts.
RELEASED_NAMES = {"world/event_queue.h: enum Kind": ("enum KeyKind", {"delivery": "flight"})}
# The releases' layouts list these too, but no file, message or public interface has them.
NEVER_STORED = {"replica: enum Stage", "raft: enum CommitOutcome"}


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
    """Returns the members in the order of their visits. Conditions for display, `when(...)`, store nothing."""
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
    for found in re.finditer(r"(?:using (\w+) =\s*)?std::variant<", code):
        if "..." not in (alternatives := bracketed(code, found.end() - 1, "<>")):
            yield f"variant {found[1] or 'member'}", [one.strip() for one in alternatives.split(",")]


def describe(source: Path):
    """Returns the layouts in `core`, keyed by top-level directory and name so that files can be split."""
    layouts = {}
    for path in sorted((source / "core").glob("*/**/*")):
        directory = path.relative_to(source / "core").parts[0]
        directory = RELEASED_DIRECTORIES.get(directory, directory)
        if path.suffix in (".h", ".cpp") and directory != "examples":
            for name, parts in layouts_in(path.read_text()):
                released, renamed = RELEASED_NAMES.get(f"{directory}/{path.name}: {name}", (name, {}))
                if path.suffix == ".h" or name.startswith("fields"):
                    order = " ".join(renamed.get(part, part) for part in parts)
                    layouts.setdefault(f"{directory}: {released}", []).append(order)
    return layouts


def changes(released, current):
    """Returns the released layouts that `current` does not keep. Enums and variants may grow at their end."""
    return [
        f"{name} was [{order}], is {current.get(name, 'gone')}"
        for name, orders in released.items()
        if name not in NEVER_STORED
        for order in (re.sub(r" /\*.*?\*/", "", recorded) for recorded in orders)  # Some were recorded with comments.
        if not any(
            now == order or (": fields " not in name and now.startswith(order + " ")) for now in current.get(name, [])
        )
    ]
