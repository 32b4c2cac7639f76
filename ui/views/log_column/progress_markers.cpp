#include "ui/views/log_column/progress_markers.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/address.h"
#include "base/text.h"
#include "ui/kit/widgets.h"
#include "view/fields.h"

namespace paxoscope::ui {
namespace {

constexpr float kMarkerText = 12;

LogIndex index_of(const FieldValue& value) {
  return static_cast<LogIndex>(value.number);
}

std::string describe_marker(const char* name, const Field& field) {
  return concat(name, " ", field.value.number, field.old ? concat(", was ", field.old->number) : "");
}

/// The two markers of one follower. The match label ends at its symbol and the next label begins at its
/// symbol, so they stay apart as long as nextIndex is above matchIndex.
class MarkerRow {
 public:
  MarkerRow(const LogGrid& grid, size_t row, const Field& next, const Field& match)
      : grid_(grid),
        next_(next),
        match_(match),
        cell_bottom_(grid.cell(row, grid.first).max.y),
        y_(std::round(cell_bottom_ + (grid.row_height - grid.cell_height) * 0.45f)),
        left_(grid.left + px(6)),
        right_(grid.area.max.x - px(4)) {}

  /// Draws both markers with their labels, in the band under the cells.
  void draw_labelled(ImU32 next_colour) const {
    const std::string label = concat("next ", next_.value.number);
    const float width = text_width(Font::semibold, kMarkerText, label);
    const LogIndex next = index_of(next_.value), match = index_of(match_.value);
    const float match_width = text_width(Font::semibold, kMarkerText, concat("match ", match));
    float start = in_view(next)        ? next_x(next) + px(9)
                  : next < grid_.first ? grid_.cells_left + px(4)
                                       : right_;
    start = std::min(std::max(start, left_ + match_width + px(8)), right_ - width);
    const ImU32 colour = next_.old ? ink.accent : next_colour;
    if (in_view(next)) draw_next_index_symbol({next_x(next), y_}, colour);
    text({start, y_}, Font::semibold, kMarkerText, colour, label);
    const bool said_old = draw_old_next(start + width);
    draw_match(start - px(in_view(next) ? 20 : 6), said_old ? "" : concat("next was ", next_.old->number));
  }

  void draw_symbols() const {
    const LogIndex next = index_of(next_.value), match = index_of(match_.value);
    const float y = cell_bottom_ - px(1);
    if (in_view(next)) draw_next_index_symbol({next_x(next) - px(3), y}, next_.old ? ink.accent : ink.text);
    if (in_view(match)) {
      draw_match_index_symbol({grid_.column_x(match) + grid_.cell_width - px(5), y},
                              match_.old ? ink.accent : ink.text, true);
    }
  }

 private:
  bool in_view(LogIndex index) const { return index >= grid_.first && index <= grid_.last(); }
  float next_x(LogIndex index) const {
    return grid_.column_x(index) + px(grid_.cell_width < px(40) ? 6 : 10);
  }

  /// Says what nextIndex was, after the label that ends at `x`. Returns false if there is no room for that.
  bool draw_old_next(float x) const {
    if (!next_.old) return true;
    const LogIndex old = index_of(*next_.old);
    const std::string words = concat("was ", old);
    const float latest = right_ - text_width(Font::regular, kMarkerText, words);
    float start = x + px(6);
    if (start > latest) return false;
    if (old > index_of(next_.value) && x + px(28) <= latest) {
      start = std::clamp(in_view(old) ? next_x(old) + px(9) : latest, x + px(28), latest);
      canvas().AddLine({x + px(10), y_}, {start - px(5), y_}, ink.accent, line_width(1.5f));
      arrow_head(canvas(), {x + px(4), y_}, {-1, 0}, px(9), ink.accent);
    }
    text({start, y_}, Font::regular, kMarkerText, ink.text2, words);
    return true;
  }

  /// Draws a line under the entries that match, which ends before `limit`. `note` stands at its start.
  void draw_match(float limit, const std::string& note) const {
    const LogIndex match = index_of(match_.value);
    const Font face = match == 0 ? Font::regular : Font::semibold;
    const ImU32 colour = match_.old ? ink.accent : match == 0 ? ink.text2 : ink.text;
    const bool has_symbol = match == 0 || in_view(match);
    const float x = in_view(match)        ? std::round(grid_.column_x(match) + grid_.cell_width / 2)
                    : match < grid_.first ? grid_.cells_left - px(match == 0 ? 8 : 0)
                                          : limit;
    const float end = std::min(limit, x - px(in_view(match) ? 14 : has_symbol ? 7 : 2));
    std::string label = concat("match ", match);
    if (match_.old) {
      const std::string longer = concat(label, ", was ", match_.old->number);
      if (end - text_width(face, kMarkerText, longer) >= left_) label = longer;
    }
    const float start = std::max(left_, end - text_width(face, kMarkerText, label));
    text({start, y_}, face, kMarkerText, colour, label);
    float line_start = grid_.cells_left;
    if (!note.empty() && left_ + text_width(Font::regular, kMarkerText, note) + px(8) <= start)
      line_start = std::max(line_start,
                            left_ + px(6) + text({left_, y_}, Font::regular, kMarkerText, ink.text2, note));
    if (match != 0 && start - px(6) > line_start) draw_line(line_start, start - px(6), colour);
    if (in_view(match)) draw_line(x - px(10), x, colour);
    if (has_symbol) draw_match_index_symbol({x, y_}, colour, match != 0);
  }

  void draw_line(float from, float to, ImU32 colour) const {
    canvas().AddRectFilled({from, y_ - px(1)}, {to, y_ + px(1)}, colour);
  }

  const LogGrid& grid_;
  const Field& next_;
  const Field& match_;
  float cell_bottom_;
  float y_;
  float left_;
  float right_;
};

}  // namespace

const ServerView* marking_leader(const Observation& seen, ServerId selected) {
  const ServerView* leader = nullptr;
  for (const ServerView& server : seen.servers) {
    const bool tracks = std::any_of(server.details.begin(), server.details.end(),
                                    [](const Field& field) { return field.id == field_id::kNextIndex; });
    if (!tracks || server.status == ServerStatus::down) continue;
    if (server.id == selected) return &server;
    if (leader == nullptr || server.epoch > leader->epoch) leader = &server;
  }
  return leader;
}

float marker_label_width(LogIndex longest) {
  const std::string digits(concat(longest + 1).size(), '0');
  return std::ceil(text_width(Font::semibold, kMarkerText, "next " + digits));
}

void draw_progress_markers(Context& context, const LogGrid& grid, const ServerView& leader) {
  for (size_t row = 0; row < grid.servers.size(); ++row) {
    const ServerView& follower = *grid.servers[row];
    const Field* next = find_field(leader, field_id::kNextIndex, identity_of(follower.id));
    const Field* match = find_field(leader, field_id::kMatchIndex, identity_of(follower.id));
    if (next == nullptr || match == nullptr) continue;
    const Rect whole = grid.row(row);
    const std::string name = concat(server_name(context.frame.observation, leader.id), "'s progress for ",
                                    server_name(context.frame.observation, follower.id));
    const std::string words =
        concat(describe_marker("nextIndex", *next), "; ", describe_marker("matchIndex", *match));
    context.semantics.add(concat("progress ", follower.id), SemanticRole::text, name, words, whole);
    const MarkerRow markers(grid, row, *next, *match);
    if (grid.band_height > 0) {
      const bool idle = follower.status == ServerStatus::down;
      markers.draw_labelled(idle ? ink.text2 : ink.text);
      continue;
    }
    if (hovered(whole) || context.selection.server == follower.id || next->old || match->old)
      markers.draw_symbols();
    if (hovered({whole.min, {grid.cells_left, whole.max.y}})) tooltip(concat(name, ": ", words));
  }
}

void draw_next_index_symbol(ImVec2 centre, ImU32 colour) {
  canvas().AddTriangleFilled({centre.x - px(5), centre.y + px(4)}, {centre.x, centre.y - px(5)},
                             {centre.x + px(5), centre.y + px(4)}, colour);
}

void draw_match_index_symbol(ImVec2 centre, ImU32 colour, bool matches) {
  if (matches)
    canvas().AddCircleFilled(centre, 4 * scale(), colour);
  else
    canvas().AddCircle(centre, 3.5f * scale(), colour, 0, line_width(1.25f));
}

}  // namespace paxoscope::ui
