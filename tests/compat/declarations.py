"""Lists the public names that the installed headers declare, and finds those that a later version has lost.

A declaration may move to another header if the released header includes that one, and a member may move to a base
class. Only names are compared, because a signature can change in ways that keep every caller working. A
struct's data members are also compared as a list, because `auto [a, b] = value` and `Type{a, b}` depend on it.
"""

import functools
import re
from collections import defaultdict
from pathlib import Path

from layout import without_comments_and_strings

TOKEN = re.compile(r"operator(?:\(\)|\[\]|[^\w\s(]+)|\w+|::|->|[^\s\w]")
IDENTIFIER = re.compile(r"[A-Za-z_]")
PREPROCESSOR_LINE = re.compile(r"(?m)^\s*#(?:.*\\\n)*.*")
DIGIT_SEPARATOR = re.compile(r"(?<=\d)'(?=[\da-fA-F]{3})")
# The parentheses after these words are not a function's parameters.
SPECIFIERS = {"alignas", "decltype", "explicit", "noexcept", "requires"}
NO_DATA_MEMBER = ("class", "enum", "friend", "static", "static_assert", "struct", "using")
# A type that was nested in a class that has become an alias. test_released_names.cpp checks that the two are the same.
SAME_TYPE = {"paxoscope::omnipaxos::Proposer::Waiting": "paxoscope::omnipaxos::OwnShadowEntry"}


class Group(list):
    """The tokens between a pair of brackets."""

    def __init__(self, bracket):
        super().__init__()
        self.bracket = bracket


def is_group(token, bracket):
    return isinstance(token, Group) and token.bracket == bracket


def is_name(token):
    return isinstance(token, str) and IDENTIFIER.match(token) is not None


def token_tree(code):
    code = PREPROCESSOR_LINE.sub("", without_comments_and_strings(DIGIT_SEPARATOR.sub("", code)))
    code = re.sub(r"\boperator (?=\w)", "operator_", code)  # A conversion operator becomes one token.
    open_groups = [Group("{")]
    for token in TOKEN.findall(code):
        if token in ("(", "[", "{"):
            open_groups[-1].append(group := Group(token))
            open_groups.append(group)
        elif token in (")", "]", "}"):
            open_groups.pop()
        else:
            open_groups[-1].append(token)
    (tree,) = open_groups
    return tree


def statements(body):
    """Splits the body of a namespace or class into declarations and access labels."""
    statement = []
    for token, following in zip(body, [*body[1:], None], strict=False):
        statement.append(token)
        is_label = token == ":" and statement[0] in ("public", "protected", "private")
        ends_definition = is_group(token, "{") and is_name(following) and "requires" not in statement[-3:-1]
        if token == ";" or is_label or ends_definition or following is None:
            yield [one for one in statement if one != ";" and not is_group(one, "[")]
            statement = []
        elif is_group(token, "{") and (following == "~" or is_group(following, "[")):
            yield statement
            statement = []


def without_template_arguments(statement):
    """Removes everything in angle brackets before the parameters or the initializer."""
    kept, depth = [], 0
    for index, token in enumerate(statement):
        if depth == 0 and (token == "=" or isinstance(token, Group)):
            return kept + statement[index:]
        if depth == 0 and token not in ("<", "template"):
            kept.append(token)
        depth += (token == "<") - (token == ">")
    return kept


def function_names(statement):
    """Returns a list with the name of the function that `statement` declares, or None if it is no function."""
    for index, token in enumerate(statement[1:], 1):
        before = statement[index - 1]
        if token == "=" or is_group(token, "{"):
            break
        if is_group(token, "(") and is_name(before) and before not in SPECIFIERS:
            if token[:1] == ["*"]:
                return token[1:2]
            is_defined_elsewhere = index > 1 and statement[index - 2] == "::"
            return [] if is_defined_elsewhere else [before]
    return None


def declared_names(statement):
    """Returns the name of a function or an alias, or the names of variables."""
    if (functions := function_names(statement)) is not None:
        return functions
    names, in_initializer = [], False
    for before, token, following in zip([None, *statement], statement, [*statement[1:], None], strict=False):
        ends_declarator = following in (None, "=") or is_group(following, "{")
        if in_initializer:
            names += [token] if before == "," and is_name(token) and ends_declarator else []
        elif before is not None and is_name(token) and (ends_declarator or following == ","):
            names.append(token)
        in_initializer = in_initializer or token == "="
    return names


def bound_members(body, is_public):
    """Returns the members that a structured binding of a class names, or nothing if it has a hidden data member."""
    members = []
    for statement in map(without_template_arguments, statements(body)):
        if statement[1:] == [":"]:
            is_public = statement[0] == "public"
        elif statement[:1] == ["PAXO_RELEASED_MEMBERS"]:
            return list(filter(is_name, statement[1]))
        elif statement and statement[0] not in NO_DATA_MEMBER and function_names(statement) is None:
            if not is_public:
                return []
            members += declared_names(statement)
    return members


class Header:
    """The names in each scope of one header, and the classes whose members each class or alias also has."""

    def __init__(self, code):
        self.names = defaultdict(set)
        self.bases = defaultdict(set)
        self.members = {}
        self.read_scope("", token_tree(code), is_public=True)

    def read_scope(self, scope, body, is_public):
        for tokens in statements(body):
            statement = without_template_arguments(tokens)
            if statement[1:] == [":"]:
                is_public = statement[0] != "private"
            elif is_public and statement and statement[0] not in ("friend", "static_assert", "extern"):
                self.read_declaration(scope, statement)

    def read_declaration(self, scope, statement):
        keyword = statement[0]
        body = next((token for token in statement if is_group(token, "{")), None)
        if keyword == "namespace" and body is not None:
            if statement[-2] not in ("detail", "namespace"):
                self.read_scope(f"{scope}::{''.join(statement[1:-1])}", body, is_public=True)
        elif keyword in ("class", "struct", "union", "enum"):
            if body is not None and statement[1] is not body:
                self.read_type(scope, [token for token in statement[: statement.index(body)] if token != "final"], body)
        else:
            names = set(declared_names(statement)) - {scope.rpartition("::")[2]}
            self.names[scope] |= names
            if keyword == "using" and statement[2:3] == ["="]:
                self.bases[f"{scope}::{statement[1]}"] = set(filter(is_name, statement[3:]))

    def read_type(self, scope, head, body):
        bases_from = head.index(":") if ":" in head else len(head)
        name = head[bases_from - 1]
        inner_scope = f"{scope}::{name}"
        self.names[scope].add(name)
        if head[0] == "enum":
            enumerators = {token for before, token in zip([",", *body], body, strict=False) if before == ","}
            self.names[inner_scope] |= enumerators
        else:
            self.bases[inner_scope] = set(filter(is_name, head[bases_from:]))
            self.members[inner_scope] = bound_members(body, is_public=head[0] != "class")
            self.read_scope(inner_scope, body, is_public=head[0] != "class")


def installed_headers(source: Path):
    listed = (source / "core/cmake/installed-headers.txt").read_text().splitlines()
    return {line for line in listed if not line.startswith("#")}


@functools.cache
def forwarding_headers(core: Path):
    """Returns the project's headers that each old path forwards to."""
    table = core / "cmake/forwarding-headers.txt"
    lines = table.read_text().splitlines() if table.is_file() else []
    rows = (line.split() for line in lines if not line.startswith("#"))
    return {old: [target for target in targets if not target.startswith("<")] for old, *targets in rows}


@functools.cache
def includes_of(path: Path):
    return re.findall(r'#include "(.+)"', path.read_text()) if path.is_file() else None


def with_includes(core: Path, headers):
    """Returns the files that including `headers` reads, apart from forwarding headers."""
    found, waiting = set(), list(headers)
    while waiting:
        header = waiting.pop()
        waiting += forwarding_headers(core).get(header, [])
        if header not in found and includes_of(core / header) is not None:
            found.add(header)
            waiting += includes_of(core / header)
    return found


@functools.cache
def read_header(path: Path):
    return Header(path.read_text())


def describe(source: Path):
    """Returns the names that each installed header declares, by scope."""
    headers = {name: read_header(source / "core" / name) for name in sorted(installed_headers(source))}
    return {
        name: {scope.removeprefix("::"): " ".join(sorted(names)) for scope, names in header.names.items() if names}
        for name, header in headers.items()
    }


def struct_members(source: Path):
    """Returns the data members, in order, of each installed struct that a structured binding can take apart."""
    headers = (read_header(source / "core" / name) for name in sorted(installed_headers(source)))
    return {
        scope.removeprefix("::"): " ".join(members)
        for header in headers
        for scope, members in header.members.items()
        if members
    }


def changed_structs(released, source: Path):
    """Returns the released structs whose data members `source` has added to, removed or reordered."""
    current = struct_members(source)
    by_last_name = {name.rpartition("::")[2]: members for name, members in current.items()}
    for header in installed_headers(source):  # A struct may have become an alias of another one.
        for scope, targets in read_header(source / "core" / header).bases.items():
            for target in targets & by_last_name.keys():
                current.setdefault(scope.removeprefix("::"), by_last_name[target])
    return [
        f"{name} was [{members}], is [{current.get(name, '')}]; see core/base/released_members.h"
        for name, members in released.items()
        if current.get(SAME_TYPE.get(name, name)) != members
    ]


def names_in(scope, headers):
    """Returns the names that `headers` declare in `scope`, including inherited ones."""
    names, scopes, visited = set(), {scope}, set()
    while scopes:
        visited |= scopes
        names.update(*(header.names.get(one, ()) for header in headers for one in scopes))
        bases = {base for header in headers for one in scopes for base in header.bases.get(one, ())}
        known = {one for header in headers for one in (*header.names, *header.bases)}
        scopes = {one for one in known if one.rpartition("::")[2] in bases} - visited
    return names


def losses(released, source: Path):
    """Returns the released names that including the same header of `source` no longer declares."""
    core = source / "core"
    lost = []
    for name, scopes in released.items():
        own_names = read_header(core / name).names if (core / name).is_file() else {}
        for scope, names in scopes.items():
            full_scope = f"::{SAME_TYPE.get(scope, scope)}" if scope else ""
            if moved := set(names.split()) - own_names.get(full_scope, set()):
                included = [read_header(core / one) for one in with_includes(core, [name])]
                lost += [f"{name}: {scope}::{one}" for one in sorted(moved - names_in(full_scope, included))]
    return lost
