// The bar above the course map, which switches between its sections.
#pragma once

#include <cstdint>

#include "ui/kit/view.h"

namespace paxoscope::ui {

enum class CourseSection : uint8_t { course, lab, practice, reference };

struct NavigationState {
  CourseSection section = CourseSection::course;
  bool searching = false;     ///< The search panel is open and draws its own field.
  bool allows_lookup = true;  ///< False hides the search and the reference, as during an exam.
};

enum class NavigationRequest : uint8_t { none, search, close };

/// Returns the height of the bar. In a narrow view, the tabs take a second row.
float navigation_height(const Rect& view);

/// Returns the place of the search field.
Rect search_field_rect(const Rect& view);

/// Draws the bar at the top of `view`. Pressing a tab changes `state.section`.
NavigationRequest draw_navigation(Context& context, const Rect& view, NavigationState& state);

}  // namespace paxoscope::ui
