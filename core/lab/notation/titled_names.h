// Keeps "Client A" and "Server A" apart, although a title before a name is otherwise optional.
#pragma once

#include "notation/tokens.h"

namespace paxoscope::notation {

/// Returns the process that a reader takes "Client 1" or "Node A" for.
using ShortName = std::string (*)(const Token& title, const Token& name);

/// Joins a title and its name into one word, such as "ClientA", if another process would get the same short
/// name.
void separate_titled_names(std::vector<Line>& lines, ShortName short_name);

}  // namespace paxoscope::notation
