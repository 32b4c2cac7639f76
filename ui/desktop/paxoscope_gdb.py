"""Pretty-printers for Paxoscope's types, and the stop of "Debug this event". Load it with `gdb -x`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

import gdb  # type: ignore[import]

Children = Iterator[tuple[str, "gdb.Value | str"]]
LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
MAX_SERVER_ID = 64
# gdb refuses to print what the terminal's character set lacks.
DOT = "\N{MIDDLE DOT}" if "UTF-8" in gdb.execute("show host-charset", to_string=True) else "."


def server_text(value: gdb.Value | int) -> str:
    number = int(value)
    return LETTERS[number - 1] if 0 < number <= len(LETTERS) else str(number)


def server_set_text(value: gdb.Value) -> str:
    return "{" + ", ".join(server_text(bit + 1) for bit in range(MAX_SERVER_ID) if int(value) >> bit & 1) + "}"


def owned_number_text(number: gdb.Value, owner: gdb.Value, priority: gdb.Value) -> str:
    if not owner:
        return str(int(number)) if number else "none"
    return f"{int(number)}{DOT}{server_text(owner)}" + (f" (priority {int(priority)})" if priority else "")


def ballot_text(value: gdb.Value) -> str:
    return owned_number_text(value["n"], value["server"], value["priority"])


def epoch_text(value: gdb.Value) -> str:
    text = owned_number_text(value["number"], value["owner"], value["priority"])
    return f"c{int(value['configuration'])} {text}" if value["configuration"] > 1 else text


def short_text(value: gdb.Value) -> str:
    last = value["bytes"].type.range()[1]
    # The last byte counts the free ones. A variable that is not initialized yet may hold anything there.
    length = min(max(last - int(value["bytes"][last]), 0), last)
    return ascii(bytes(int(value["bytes"][i]) & 0xFF for i in range(length)).decode(errors="replace"))


def attempt_text(value: gdb.Value) -> str:
    if not value["proposer"]:
        return "no shadow entry"
    start = f".{int(value['incarnation'])}" if value["incarnation"] > 1 else ""
    return f"{server_text(value['proposer'])}{start}#{int(value['counter'])}"


def tagged_attempt_text(value: gdb.Value) -> str:
    return f"{attempt_text(value)} in {ballot_text(value['tag'])}, mark {int(value['mark'])}"


def attempt_run_text(value: gdb.Value) -> str:
    first, count = int(value["first"]), int(value["count"])
    return f"indexes {first}..{first + count - 1} from {tagged_attempt_text(value['start'])}" if count else "empty"


def block_items(block: gdb.Value) -> gdb.Value:
    """Returns a pointer to the entries of a detail::Block, which follow its header."""
    header = block.type.target().strip_typedefs()
    entry = header.template_argument(0)
    offset = -(-header.sizeof // entry.alignof) * entry.alignof
    return gdb.Value(int(block) + offset).cast(entry.pointer())


def log_text(value: gdb.Value) -> str:
    trimmed = f", trimmed up to {int(value['trimmed_'])}" if value["trimmed_"] else ""
    return f"log of length {int(value['length_'])}{trimmed}"


def log_children(value: gdb.Value) -> Children:
    for index in range(int(value["trimmed_"]) + 1, int(value["length_"]) + 1):
        vector = value["spine_"]["node_"]["blocks"]
        # In libstdc++ and libc++ alike, a vector begins with the address of its elements.
        blocks = vector.address.cast(vector.type.strip_typedefs().template_argument(0).pointer().pointer())[0]
        number, offset = divmod(index - 1 - int(value["base_"]), max(int(blocks[0]["node_"]["capacity"]), 1))
        yield f"[{index}]", block_items(blocks[number]["node_"])[offset]


def entries_children(value: gdb.Value) -> Children:
    for position in range(int(value["count_"])):
        yield f"[{position}]", block_items(value["block_"]["node_"])[int(value["offset_"]) + position]


def message_body(value: gdb.Value) -> gdb.Value:
    """Returns the active alternative, which a variant stores at its beginning."""
    body = value["body"]
    alternative = body.type.strip_typedefs().template_argument(int(body["_M_index"]))
    return body.address.reinterpret_cast(alternative.pointer()).dereference()


def type_name(value_type: gdb.Type) -> str:
    """Returns the name without template arguments."""
    return re.sub(r"<.*>", "", value_type.unqualified().name or "")


def message_text(value: gdb.Value) -> str:
    name = type_name(message_body(value).type).split("::")[-1]
    return f"{name} from {server_text(value['from'])} to {server_text(value['to'])}"


def message_children(value: gdb.Value) -> Children:
    for field in value.type.strip_typedefs().fields():
        if field.name not in ("from", "to", "body"):
            yield field.name, value[field]
    body = message_body(value)
    for field in body.type.fields():
        yield field.name, body[field]


TEXTS: dict[str, Callable[[gdb.Value], str]] = {
    "ServerId": server_text,
    "ServerSet": server_set_text,
    "Ballot": ballot_text,
    "Epoch": epoch_text,
    "ShortText": short_text,
    "Command": lambda value: short_text(value["text"]),
    "AttemptName": attempt_text,
    "ShadowEntry": lambda value: f"{attempt_text(value)} in {epoch_text(value['ballot'])}",
    "Attempt": tagged_attempt_text,
    "AttemptRun": attempt_run_text,
    "MemorySequence": log_text,
    "Entries": lambda value: f"entries of length {int(value['count_'])}",
    "Message": message_text,
}
CHILDREN: dict[str, Callable[[gdb.Value], Children]] = {
    "MemorySequence": log_children,
    "Entries": entries_children,
    "Message": message_children,
}


class Printer:
    def __init__(self, name: str, value: gdb.Value) -> None:
        self._text = TEXTS[name](value)
        if name in CHILDREN:
            self.children = lambda: CHILDREN[name](value)

    def to_string(self) -> str:
        return self._text


def find_printer(value: gdb.Value) -> Printer | None:
    try:
        if value.type.code in (gdb.TYPE_CODE_REF, gdb.TYPE_CODE_RVALUE_REF):
            value = value.referenced_value()
        for full_name in (type_name(value.type), type_name(value.type.strip_typedefs())):
            name = full_name.split("::")[-1]
            if full_name.startswith("paxoscope::") and name in TEXTS:
                return Printer(name, value)
    except RuntimeError:
        pass  # It is another type of the same name, or it is not initialized. gdb then prints its members.
    return None


REPORTING_FUNCTION = re.compile(r"paxoscope::(LineTracer::|[\w:]+::Observer<.*>::(report|trace)<)")
# `step` passes over the code that only reports what a handler does, and over the standard library.
SKIPPED = (
    "-gfile core/foundations/replica/observer.h",
    "-gfile core/foundations/replica/line_*",
    "-gfile core/foundations/replica/report_writers.h",
    "-gfile line_hooks.h",
    "-gfile explain/*",
    "-rfunction ^paxoscope::(HookPlace|Notes)::",
    "-rfunction ^std::",
)


class StopRequest(gdb.Breakpoint):  # type: ignore[misc]
    """The app calls the function inside a hook or a report. The stop follows its return to the handler."""

    def stop(self) -> bool:
        handler, frame = None, gdb.newest_frame()
        while frame is not None:
            if REPORTING_FUNCTION.match(frame.name() or ""):
                handler = frame.older()
            frame = frame.older()
        if handler is not None:
            gdb.Breakpoint(f"*{handler.pc()}", internal=True, temporary=True)
            gdb.execute("set var *(int*)&paxoscope_gdb_will_stop = 1")
        return False


gdb.pretty_printers.append(find_printer)
gdb.execute("set print static-members off")
for skipped in SKIPPED:
    gdb.execute(f"skip {skipped}", to_string=True)
StopRequest("paxoscope_request_stop", internal=True)
