// The one place through which the command prints text that may come from a user.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

#include "base/text.h"

namespace paxoscope::command {

/// Replaces every character that could control a terminal with its JSON escape, such as \u001b: C0
/// (including newline), DEL, C1, line separators and bidirectional overrides. Bytes that are not UTF-8
/// become \ufffd. Compact JSON has such characters only inside strings, so it keeps its meaning.
std::string escape_controls(std::string_view text);

/// Writes `text` as exactly one line with its control characters escaped, and flushes the stream.
void print_safe_line(std::FILE* stream, std::string_view text);

/// Prints one line on standard output, with control characters escaped.
template <class... Pieces>
void say(const Pieces&... pieces) {
  print_safe_line(stdout, concat(pieces...));
}

}  // namespace paxoscope::command
