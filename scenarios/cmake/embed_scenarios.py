"""embed_scenarios.py OUTPUT_FOLDER FILE…: the built-in scenarios, in the given order, as C++ (builtin.h, builtin.cpp) and
for the page (builtin_page.cpp, scenarios.json), which fetches all texts but three when they are wanted. A scenario's released
edition is the file of the same name in released/; the page fetches those from released.json."""

import json
import os
import re
import sys
import tomllib

HEADER = """// Written by the build. The scenarios that come with the program, the same on every platform.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

namespace paxoscope {

struct BuiltinScenario {
  const char* id;     ///< file name without extension
  const char* title;  ///< as the file says
  const char* topic;  ///< a lesson's track, or the experiments among which it stands
  const char* protocol;  ///< the one that is played: "raft"
  const char* rules;  ///< those that its text names, for a search: "R5.term"
  unsigned minutes;   ///< of a lesson; 0: it is an experiment
  const char* toml;   ///< the file, ending in NUL; empty where it is fetched when it is wanted
  size_t size;        ///< bytes of `toml` without the NUL
  const char* question = "";  ///< the question that a lesson answers; empty for an experiment
  /// Its text in earlier releases, if that ran differently, and otherwise null. Empty where it is fetched on demand.
  const char* released = nullptr;
};

/// All of them, in the order in which to show them.
const BuiltinScenario* builtin_scenarios(size_t* count);

/// Returns the lessons in the order of the course, followed by the experiments.
inline std::span<const BuiltinScenario> all_builtins() {
  size_t count = 0;
  const BuiltinScenario* first = builtin_scenarios(&count);
  return {first, count};
}

/// Returns null if no built-in scenario has this id.
inline const BuiltinScenario* find_builtin(std::string_view id) {
  for (const BuiltinScenario& entry : all_builtins())
    if (id == entry.id) return &entry;
  return nullptr;
}

}  // namespace paxoscope
"""


def literal(line):
    text = ""
    for byte in line:
        char = chr(byte)
        if char in '\\"?' or byte < 32 or byte > 126:
            text += f"\\{byte:03o}"
        else:
            text += char
    return f'    "{text}"\n'


def head_of(name, data):
    text = data.decode("utf-8")
    scenario = tomllib.loads(text)
    lesson = scenario.get("lesson", {})
    protocols = scenario.get("protocols") or ["omnipaxos"]
    rules = sorted(set(re.findall(r"\b[A-Z]\d+\.[a-z_]+", text)))
    strings = [scenario.get("title") or name, lesson.get("track") or scenario.get("topic") or "Others",
               protocols if isinstance(protocols, str) else protocols[0], " ".join(rules)]
    return "    ,".join(literal(one.encode("utf-8")) for one in strings) + f'    ,{lesson.get("minutes", 0)}'


def question_of(data):
    """Returns the question that a lesson answers, without its bold and code markers."""
    question = tomllib.loads(data.decode("utf-8")).get("lesson", {}).get("learnt", "")
    return re.sub(r"\*\*|`", "", question)


def literals(data: bytes) -> str:
    """Returns a file as adjacent C++ string literals."""
    return "".join(literal(line) for line in data.splitlines(keepends=True)) or '    ""\n'


def released_edition(path: str) -> bytes | None:
    """Returns the scenario's text in earlier releases, or None if it runs as it always did."""
    released = os.path.join(os.path.dirname(path), "released", os.path.basename(path))
    if not os.path.exists(released):
        return None
    with open(released, "rb") as file:
        return file.read()


def row(name, head, data, question, released):
    last = literal(question.encode("utf-8")) + ("" if released is None else f"    ,\n{literals(released)}")
    return f'    {{"{name}",\n{head},\n{literals(data)}    ,{len(data)},\n{last}    }},\n'


def write_table(path, rows):
    with open(path, "w", encoding="utf-8") as out:
        out.write('#include "scenarios/builtin.h"\n\nnamespace paxoscope {\n\n'
                  "const BuiltinScenario* builtin_scenarios(size_t* count) {\n")
        if rows:
            out.write("  static const BuiltinScenario kAll[] = {\n" + "".join(rows) + "  };\n"
                      "  *count = sizeof(kAll) / sizeof(kAll[0]);\n  return kAll;\n}\n")
        else:
            out.write("  *count = 0;\n  return nullptr;\n}\n")
        out.write("\n}  // namespace paxoscope\n")


def main(folder, *files):
    os.makedirs(folder, exist_ok=True)
    rows, page_rows, texts, released_texts = [], [], {}, {}
    for path in files:
        data = open(path, "rb").read()
        name = os.path.splitext(os.path.basename(path))[0]
        head = head_of(name, data)
        question = question_of(data)
        # Most published links lead to the first Raft lesson, and the navigation bar to the lab, so they need no second download either.
        first = not rows or name in ("raft-one-entry", "lab")
        released = released_edition(path)
        rows.append(row(name, head, data, question, released))
        page_rows.append(row(name, head, data if first else b"", question, None if released is None else b""))
        if released is not None:
            released_texts[name] = released.decode("utf-8")
        if not first:
            texts[name] = data.decode("utf-8")
    with open(f"{folder}/builtin.h", "w", encoding="utf-8") as out:
        out.write(HEADER)
    write_table(f"{folder}/builtin.cpp", rows)
    write_table(f"{folder}/builtin_page.cpp", page_rows)
    with open(f"{folder}/scenarios.json", "w", encoding="utf-8") as out:
        json.dump(texts, out, ensure_ascii=False)
    with open(f"{folder}/released.json", "w", encoding="utf-8") as out:
        json.dump(released_texts, out, ensure_ascii=False)


main(*sys.argv[1:])
