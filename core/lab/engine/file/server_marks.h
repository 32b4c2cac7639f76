// How a scenario's text refers to servers, and how it is shown with their names.
//
// A server is marked as **B**. The letter in a ballot (5·B), in a shadow entry (B#2) and in `code[B]` needs
// no mark. A Scenario always holds the marked text; only what is shown has the names.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/file/scenario.h"

namespace paxoscope {

/// Returns `text` with `names` for the servers that it marks. They stay bold: "**S2** leads".
std::string named_text(std::string_view text, const std::vector<std::string>& names);
/// Does the same for a title, a question or an answer, in which servers are not bold: "S2 leads".
std::string named_label(std::string_view text, const std::vector<std::string>& names);
/// Returns a claim, as parse_expectation() reads it, with `names` for its servers but not for its values.
std::string named_claim(std::string_view claim, const std::vector<std::string>& names);
/// Does the same for an action, as parse_action() reads it.
std::string named_action(std::string_view action, const std::vector<std::string>& names);

/// Returns whether what stands between `before` and `after` owns a ballot or a shadow entry, or is an index
/// in code.
bool is_in_server_notation(std::string_view before, std::string_view after, bool in_code);
/// Returns the size of `text` without its servers' marks. Limits apply to this size, so that marking a text
/// never makes it too long.
size_t unmarked_size(std::string_view text);
/// Returns "**B**".
std::string marked_server(ServerId id);
/// Returns **A**, **B**…. A formatter that is given these names writes marked text.
std::vector<std::string> marking_names();
/// Returns the names for a scenario's text, which may mention more servers than the cluster starts with.
std::vector<std::string> narration_names(const Scenario& scenario);

enum class TextKind : uint8_t { label, prose };
/// Calls `visit` with each text of `scenario` that may mention a server.
void for_each_text(Scenario& scenario, const std::function<void(std::string&, TextKind)>& visit);
/// Returns a copy for display, whose texts have `names`. It must not be saved or played.
Scenario with_named_texts(Scenario scenario, const std::vector<std::string>& names);

}  // namespace paxoscope
