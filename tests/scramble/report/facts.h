// Observations, timelines and figures as text that contains no label or sentence.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "view/observation.h"
#include "view/timeline.h"

namespace paxoscope::scramble {

std::string facts_of(const Observation& seen);
std::string facts_of(const Timeline& timeline);
std::string facts_of(const std::vector<Violation>& violations);
/// Returns a line with the elements of an SVG document and their colours, and a line with its words. The
/// letters of each word are sorted, so a word and its scrambled form read the same.
std::string shapes_of(std::string_view svg);

}  // namespace paxoscope::scramble
