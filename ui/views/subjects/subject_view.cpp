#include "ui/views/subjects/subject_view.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/transition.h"
#include "ui/kit/widgets.h"
#include "ui/views/subjects/migration_view.h"
#include "ui/views/subjects/picture_line.h"
#include "ui/views/subjects/picture_table.h"
#include "ui/views/subjects/shadow_log_view.h"

namespace paxoscope::ui {
namespace {

/// Stacks the parts of a picture. Without a context it only measures them.
class PictureStack {
 public:
  PictureStack(Context* context, const Rect& area, const SubjectPicture& picture, float size,
               const PictureChange& change = {})
      : context_(context),
        area_(area),
        picture_(picture),
        before_(change.before != nullptr ? *change.before : picture),
        share_(change.share),
        size_(size),
        y_(area.min.y) {}

  /// Adds the parts that every step has, and returns their height.
  float add_rows() {
    if (picture_.shadow.proposer != 0) {
      const Rect rect = take(shadow_log_height(picture_.shadow, size_));
      if (context_ != nullptr)
        draw_shadow_log(*context_, rect, picture_.shadow, size_, &before_.shadow, share_);
    }
    add_table("summary row", picture_.summary, before_.summary, summary_size());
    for (const LogMigration& migration : picture_.migrations) add_migration(migration);
    add_table("server row", picture_.servers, before_.servers, size_);
    return height();
  }

  /// Adds all parts, and returns their height.
  float add_all() {
    add_rows();
    add_paragraph("Quorum", picture_.quorum, before_.quorum, false);
    add_paragraph("Comparison", picture_.conclusion, before_.conclusion, true);
    add_other_futures();
    return height();
  }

 private:
  [[nodiscard]] float gap() const { return px(size_ * 0.55f); }
  [[nodiscard]] float height() const { return std::max(y_ - area_.min.y - gap(), 0.0f); }
  /// A summary above other rows takes its size from the width. So it keeps its columns and its place while
  /// those rows change from step to step.
  [[nodiscard]] float summary_size() const {
    if (picture_.servers.rows.empty() && picture_.migrations.empty()) return size_;
    ServerSet members = 0;
    for (const PictureTable::Row& row : picture_.summary.rows)
      for (const PictureLine& cell : row.cells)
        for (const PictureSpan& span : cell) members |= span.servers;
    // Each member has a badge and a part of a meter. This is a multiple of the text's size.
    const float needed_width = 30 + 3 * static_cast<float>(count_of(members));
    const float usual = phone() ? kMinPictureText : 14;
    return std::min(size_, std::max(usual, std::floor(area_.width() / px(needed_width))));
  }
  Rect take(float height) {
    const Rect rect{{area_.min.x, y_}, {area_.max.x, y_ + height}};
    y_ += height + gap();
    return rect;
  }

  void add_table(const char* key, const PictureTable& table, const PictureTable& before, float size) {
    if (table.rows.empty()) return;
    const Rect rect = take(picture_table_height(table, size));
    if (context_ == nullptr) return;
    const TableChange change{&before, &before_.logs, share_};
    draw_picture_table(*context_, rect, table, picture_.logs, size, change);
    describe_picture_table(*context_, key, rect, table, size, change);
  }

  void add_migration(const LogMigration& migration) {
    const Rect rect = take(migration_height(size_));
    if (context_ == nullptr) return;
    const auto old = std::find_if(before_.migrations.begin(), before_.migrations.end(),
                                  [&](const LogMigration& one) { return one.server == migration.server; });
    const bool is_new = old == before_.migrations.end();
    const Shifted faded({}, is_new ? share_ : 1);
    draw_migration(*context_, rect, migration, size_, is_new ? nullptr : &*old, share_);
  }

  /// A new paragraph appears once the values that it is about have changed.
  void add_paragraph(const char* name, const PictureLine& paragraph, const PictureLine& before,
                     bool is_card) {
    if (paragraph.empty()) return;
    const float size = std::max(kMinPictureText, std::round(size_ * 0.9f)),
                padding = is_card ? px(size * 0.7f) : 0, indent = is_card ? padding : px(8);
    const auto pitch_of = [&](const PictureLine& line) {
      const bool has_chip = std::any_of(
          line.begin(), line.end(), [](const PictureSpan& span) { return static_cast<bool>(span.epoch); });
      return px(size * (has_chip ? 1.9f : 1.4f));
    };
    const std::vector<PictureLine> lines = wrap_picture_line(paragraph, size, area_.width() - 2 * indent);
    float height = padding;
    for (const PictureLine& line : lines) height += pitch_of(line);
    const Rect card = take(height);
    if (context_ == nullptr) return;
    const Shifted faded({}, paragraph == before ? 1 : std::max(2 * share_ - 1, 0.0f));
    if (is_card) rounded_rect(canvas(), card, px(8), ink.bg2, ink.line, px(1));
    float y = card.min.y + padding / 2;
    for (const PictureLine& line : lines) {
      draw_picture_line(context_->frame, {card.min.x + indent, std::round(y + pitch_of(line) / 2)}, line,
                        size);
      y += pitch_of(line);
    }
    context_->semantics.add(concat("subject ", name), SemanticRole::text, name, plain_text(paragraph), card);
  }

  void add_other_futures() {
    const std::vector<PictureLine> lines = list_other_futures(picture_.shadow, area_.width(), size_);
    if (lines.empty()) return;
    const float size = std::round(size_ * 0.85f), pitch = px(size * 2);
    const Rect rect = take(pitch * static_cast<float>(lines.size()));
    if (context_ == nullptr) return;
    std::string words;
    ImVec2 at{rect.min.x, rect.min.y + std::round(pitch / 2)};
    for (const PictureLine& line : lines) {
      draw_picture_line(context_->frame, at, line, std::max(size, 11.0f));
      append_item(words, " ", plain_text(line));
      at.y += pitch;
    }
    context_->semantics.add("other futures", SemanticRole::text, words, "", rect);
  }

  Context* context_;
  Rect area_;
  const SubjectPicture& picture_;
  const SubjectPicture& before_;
  float share_;
  float size_;
  float y_;
};

}  // namespace

float subject_picture_height(float width, const SubjectPicture& picture, float size) {
  return PictureStack(nullptr, {{0, 0}, {width, 0}}, picture, size).add_all();
}

float fitting_picture_size(const SubjectPicture& picture, const Rect& room, float whole_height,
                           float reserve) {
  // The summary counts the quorums, so no step adds a line under the rows that follow it.
  const bool has_summary = !picture.summary.rows.empty();
  float size = phone() ? 14 : has_summary ? 18 : 20;
  while (!has_summary && size > kMinPictureText &&
         PictureStack(nullptr, room, picture, size).add_rows() > whole_height - reserve)
    --size;
  while (size > kMinPictureText && subject_picture_height(room.width(), picture, size) > room.height())
    --size;
  return size;
}

void draw_subject_picture(Context& context, const Rect& area, const SubjectPicture& picture, float size,
                          const PictureChange& change) {
  PictureStack(&context, area, picture, size, change).add_all();
}

}  // namespace paxoscope::ui
