// The columns of a short history or a typed clock diagram, in Solve and on an exam sheet.
#pragma once

#include <cstdint>
#include <vector>

namespace paxoscope {

/// Two edges of columns must be at least `width` apart, so that a label fits between them.
struct ColumnSpan {
  uint32_t begin = 0;
  uint32_t end = 0;
  float width = 0;
};

/// Lengths are in the caller's pixels.
struct ColumnNeeds {
  std::vector<ColumnSpan> spans = {};
  uint32_t columns = 1;
  float margin = 0;  ///< At each side.
  float min_width = 0;
  float max_width = 0;  ///< Columns grow only this wide to fill the room.
};

struct ColumnLayout {
  std::vector<float> edges = {};  ///< Each column's left edge, and then the last one's right edge.
  float width = 0;                ///< It exceeds the room if the spans do not fit.
  bool is_even = false;           ///< All columns are equally wide.
};

/// Columns are equally wide if they can be, and otherwise as narrow as the spans allow.
ColumnLayout lay_out_columns(const ColumnNeeds& needs, float room);

}  // namespace paxoscope
