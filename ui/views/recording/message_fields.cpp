#include "ui/views/recording/message_fields.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "trace/text_pool.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/verbatim_text.h"

namespace paxoscope::ui {
namespace {

struct MessageFieldRow {
  const Field* field = nullptr;
  const MessageRemark* remark = nullptr;
  std::vector<std::string_view> lines = {};
  bool remark_below = false;  ///< The remark does not fit beside the value.
  float height = 0;
};

MessageFieldRow measure_field_row(const Field& field, std::span<const MessageRemark> remarks,
                                  float value_width) {
  MessageFieldRow row{.field = &field,
                      .lines = verbatim_lines(field.value.text, verbatim_columns(value_width))};
  row.height = px(kVerbatimLine) * static_cast<float>(row.lines.size()) + px(4);
  const auto remark = std::find_if(remarks.begin(), remarks.end(),
                                   [&](const MessageRemark& one) { return one.field == field.name; });
  if (remark == remarks.end()) return row;
  row.remark = &*remark;
  row.remark_below = text_width(Font::mono, kVerbatimSize, field.value.text) +
                         text_width(Font::regular, 12, remark->text) + px(12) >
                     value_width;
  if (row.remark_below)
    row.height += paragraph(nullptr, {}, value_width, 12, 16, 0, traces::without_markup(remark->text));
  return row;
}

}  // namespace

void draw_message_fields(ScrollColumn& column, std::span<const Field> fields,
                         std::span<const MessageRemark> remarks) {
  float names = 0, height = px(12);
  for (const Field& field : fields)
    names = std::max(names, std::ceil(text_width(Font::mono, kVerbatimSize, field.name)));
  names = std::min(names, std::floor(column.width() * 0.4f));
  const float left = column.left() + px(12), right = column.right() - px(12), values = left + names + px(14);
  std::vector<MessageFieldRow> rows;
  for (const Field& field : fields)
    height += rows.emplace_back(measure_field_row(field, remarks, right - values)).height;
  const Rect table = column.row(height);
  rounded_rect(canvas(), table, px(6), ink.bg0, 0, 0);

  float top = table.min.y + px(6);
  for (const MessageFieldRow& row : rows) {
    const Rect rect{{left - px(8), top}, {right + px(8), top + row.height}};
    const bool offending = row.remark != nullptr && row.remark->offending;
    const float middle = top + px(2 + kVerbatimLine / 2);
    if (offending) rounded_rect(canvas(), rect, px(4), mix(ink.bg0, ink.danger, 0.16f), 0, 0);
    elided_text({left, middle}, Font::mono, kVerbatimSize, ink.text2, row.field->name, names + px(1));
    const float below = top + px(2) + draw_verbatim({values, top + px(2)}, row.lines, ink.text);
    const std::string remark = row.remark != nullptr ? row.remark->text : "";
    const ImU32 colour = offending ? ink.danger : ink.text2;
    if (row.remark_below)
      paragraph(&canvas(), {values, below}, right - values, 12, 16, colour, traces::without_markup(remark));
    else
      text(canvas(), {right, middle}, Align::right, Font::regular, 12, colour, remark);
    column.describe(row.field->name,
                    remark.empty() ? row.field->value.text : concat(row.field->value.text, " (", remark, ")"),
                    rect);
    top = rect.max.y;
  }
}

}  // namespace paxoscope::ui
