// Encodes screenshots.
#pragma once

#include <string>
#include <vector>

namespace paxoscope::ui {

/// Takes RGB rows, the lowest first, as OpenGL reads them.
std::string encode_png(int width, int height, const std::vector<unsigned char>& rgb);

}  // namespace paxoscope::ui
