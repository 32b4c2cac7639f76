#include "ui/screens/practice/view_change_table.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "exam/new_views.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void draw_view_change_table(Context& context, const Rect& area, const Run& run) {
  const std::vector<exam::ViewChangeRow> rows = exam::view_change_table(run);
  const size_t columns = rows.front().by_index.size();
  const float header = px(24), left = area.min.x + px(phone() ? 60 : 80), gap = px(3);
  const float width = std::floor(std::min(px(140), (area.max.x - left) / static_cast<float>(columns)));
  const float pitch =
      std::floor(std::min(px(64), (area.height() - header) / static_cast<float>(rows.size())));
  const bool two_lines = pitch >= px(44);
  const auto column_middle = [&](size_t column) {
    return left + width * (static_cast<float>(column) + 0.5f);
  };
  for (size_t i = 0; i < columns; ++i)
    text(canvas(), {column_middle(i), area.min.y + header / 2}, Align::centre, Font::regular, 14, ink.text2,
         concat("index ", i + 1));
  float y = area.min.y + header + pitch / 2;
  for (const exam::ViewChangeRow& row : rows) {
    const std::string sender = server_label(row.sender);
    text({area.min.x, y}, Font::semibold, phone() ? 14 : 16, ink.text, "From " + sender);
    std::string spoken_row;
    for (size_t i = 0; i < columns; ++i) {
      const exam::ReportedCertificate& cell = row.by_index[i];
      const float x = column_middle(i);
      const bool held = cell.view != 0;
      rounded_rect(canvas(), around({x, y}, width / 2 - gap, pitch / 2 - gap), px(6), held ? ink.bg2 : 0,
                   held ? ink.text2 : ink.line, px(1));
      const std::string view = concat("view ", cell.view);
      if (held && two_lines) {
        text(canvas(), {x, y - px(9)}, Align::centre, Font::semibold, 16, ink.text, cell.request);
        text(canvas(), {x, y + px(9)}, Align::centre, Font::regular, 14, ink.text, view);
      } else {
        text(canvas(), {x, y}, Align::centre, Font::regular, 13, held ? ink.text : ink.text2,
             held ? concat(cell.request, ", ", view) : "none");
      }
      if (held) append_item(spoken_row, ", ", cell.request, " at index ", i + 1, " (", view, ")");
    }
    context.semantics.add("view change " + sender, SemanticRole::text, "ViewChange from " + sender,
                          spoken_row.empty() ? "none" : spoken_row, {area.min.x, y - pitch / 2},
                          {area.max.x, y + pitch / 2});
    y += pitch;
  }
}

}  // namespace paxoscope::ui
