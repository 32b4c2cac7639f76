// Draws one handler's pseudo-code: line numbers, breakpoints, rule checkboxes and live values.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ui/kit/view.h"
#include "view/pseudo_code.h"

namespace paxoscope::ui {

/// Where a listing has put things.
struct ListingLayout {
  float bottom = 0;
  std::optional<Rect> wanted;   ///< The statement that the caller asked for, with its box if it is disabled.
  std::optional<Rect> focused;  ///< The statement one of whose controls has the keyboard focus.
  std::string toggled_switch;   ///< The switch whose checkbox the user has just pressed, if any.
};

/// Draws the handler at position `handler` of the chosen listing from `top` down, as wide as `column`.
/// `wanted_id` names the statement or disabled switch whose place the caller wants to know; it may be empty.
ListingLayout draw_code_listing(Context& context, const Rect& column, float top, uint32_t handler,
                                std::string_view wanted_id);

/// Returns the name of a switch's rule. Only the implementation's listing adds the switch's code to it.
std::string switch_title(const Run& run, Listing listing, const std::string& switch_id);
/// Returns the name of the disabled rule, or how many there are; empty if there is none, or no run.
std::string disabled_rule_name(const Run* run);

}  // namespace paxoscope::ui
