#include "ui/views/subjects/shadow_log_view.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "analysis/subjects/shadow_picture.h"
#include "base/text.h"
#include "ui/kit/transition.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/log_cells.h"
#include "ui/views/subjects/picture_line.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

// Where the rows begin and how high they are, in multiples of the text's size.
constexpr float kShadowIndexMiddle = 2.7f, kShadowLogTop = 3.4f, kShadowCellHeight = 2, kShadowChipTop = 5.7f,
                kShadowChipHeight = 1.7f, kShadowFutureTop = 9.3f, kShadowFutureHeight = 1.8f,
                kShadowOthersTop = 11.6f, kShadowOtherPitch = 2.1f;
constexpr float kMinShadowText = 11;

/// Which entries get a column, and where. It depends on the width alone as far as possible, so that the
/// columns stay in place.
struct ShadowGrid {
  ShadowGrid(const ShadowPicture& picture, float width, float size) : is_narrow(width < px(size * 36)) {
    left = px(size * (is_narrow ? 4.3f : 6.6f));
    const float arrow = px(size * (is_narrow ? 1.2f : 4.4f)), room = width - left - arrow;
    const auto slots = std::max<size_t>(2, static_cast<size_t>(room / px(size * (is_narrow ? 5.4f : 6))));
    pitch = std::min(std::floor(room / static_cast<float>(slots)), px(size * 7));
    cell_width = pitch - px(size * (is_narrow ? 0.45f : 0.7f));
    right = width - px(2);

    size_t spare = std::min(picture.outside.size(), slots / 2);
    const auto is_focused = [](const ShadowColumn& column) { return column.is_focused; };
    if (std::any_of(picture.outside.begin(), picture.outside.end(), is_focused)) --spare;
    for (auto column = picture.outside.rbegin(); column != picture.outside.rend(); ++column)
      if (column->is_focused || (spare > 0 && spare-- > 0)) outside.insert(outside.begin(), &*column);

    const size_t room_for_log = slots - std::max<size_t>(outside.size(), 1);
    last = picture.log.empty() ? 1 : picture.log.back().cell.index;
    for (const ShadowPicture::OtherLog& other : picture.other_logs)
      if (!other.entries.empty()) last = std::max(last, other.entries.back().cell.index);
    first = last > room_for_log ? last + 1 - room_for_log : 1;
    if (const auto focus = std::find_if(picture.log.begin(), picture.log.end(), is_focused);
        focus != picture.log.end())
      first = std::min(first, focus->cell.index);
    last = std::min<LogIndex>(first + room_for_log - 1, std::max<LogIndex>(last, 3));
  }

  [[nodiscard]] bool shows(LogIndex index) const { return index >= first && index <= last; }
  /// Returns whether the boundary before `index` lies at the edge of a column.
  [[nodiscard]] bool shows_boundary(LogIndex index) const { return index >= first && index <= last + 1; }
  [[nodiscard]] float index_x(LogIndex index) const {
    return left + pitch * static_cast<float>(index - first);
  }
  [[nodiscard]] float outside_x(size_t position) const {
    return right - cell_width - pitch * static_cast<float>(outside.size() - 1 - position);
  }
  /// Returns the columns of the proposer's entries, each with its left edge.
  [[nodiscard]] std::vector<std::pair<const ShadowColumn*, float>> columns(
      const ShadowPicture& picture) const {
    std::vector<std::pair<const ShadowColumn*, float>> all;
    for (const ShadowColumn& column : picture.log)
      if (shows(column.cell.index)) all.emplace_back(&column, index_x(column.cell.index));
    for (size_t i = 0; i < outside.size(); ++i) all.emplace_back(outside[i], outside_x(i));
    return all;
  }

  bool is_narrow;
  float left = 0, right = 0, pitch = 0, cell_width = 0;  ///< From the picture's left edge.
  LogIndex first = 1, last = 1;
  std::vector<const ShadowColumn*> outside;
};

bool is_same_attempt(const ShadowColumn& one, const ShadowColumn& other) {
  return one.cell.shadow && other.cell.shadow
             ? one.cell.shadow.same_attempt(other.cell.shadow)
             : one.cell.index == other.cell.index && one.cell.attempt_id == other.cell.attempt_id;
}

bool has_shadow_entry(const LogCell& cell) {
  return cell.shadow && !cell.cleaned_up;
}

ImU32 future_colour(ShadowColumn::Future future) {
  using enum ShadowColumn::Future;
  return future == resolved ? ink.ok : future == cancelled || future == retried ? ink.danger : ink.text2;
}

std::string describe_shadow_column(const Observation& seen, const ShadowColumn& column) {
  const LogCell& cell = column.cell;
  std::string words =
      cell.index != 0
          ? concat("index ", cell.index, ": ", cell.label, column.is_decided ? ", decided" : "")
          : concat(cell.label,
                   column.lost_index != 0 ? concat(", pushed out of index ", column.lost_index) : "");
  words += has_shadow_entry(cell) ? ", shadow entry " + shadow_entry_label(seen.names, cell.shadow)
                                  : ", shadow entry cleaned up";
  return column.future == ShadowColumn::Future::none
             ? words
             : concat(words, ", future: ", future_title(column.future));
}

class ShadowLogPainter {
 public:
  ShadowLogPainter(Context& context, const Rect& area, const ShadowPicture& picture, float size,
                   const ShadowPicture* before, float share)
      : context_(context),
        seen_(context.frame.observation),
        area_(area),
        picture_(picture),
        before_(before != nullptr && before->proposer == picture.proposer ? before : nullptr),
        grid_(picture, area.width(), size),
        name_(server_name(seen_, picture.proposer)),
        size_(size),
        share_(before_ != nullptr ? share : 1) {}

  void draw() {
    draw_line({area_.min.x, y(0.95f)}, picture_.heading, before_ != nullptr ? &before_->heading : nullptr);
    draw_frame();
    draw_mark();
    draw_columns();
    for (size_t row = 0; row < picture_.other_logs.size(); ++row) draw_other_log(row);
    describe();
  }

 private:
  [[nodiscard]] float y(float sizes) const { return area_.min.y + px(size_ * sizes); }
  [[nodiscard]] float small_size() const { return std::max(kMinShadowText, std::round(size_ * 0.8f)); }
  [[nodiscard]] Rect box(float x, float top, float height) const {
    return {{area_.min.x + x, y(top)}, {area_.min.x + x + grid_.cell_width, y(top) + px(size_ * height)}};
  }
  void draw_centred(const Rect& rect, Font face, float size, ImU32 colour, std::string_view words) const {
    const float room = rect.width() - px(4);
    elided_text(rect.middle(), face, fitting_size(face, size, kMinShadowText, words, room), colour, words,
                room, Align::centre);
  }
  void draw_line(ImVec2 at, const PictureLine& line, const PictureLine* old) const {
    float size = std::round(size_ * 0.9f);
    while (size > kMinShadowText && picture_line_width(line, size) > area_.max.x - at.x) --size;
    draw_replacement(
        old != nullptr && *old != line ? share_ : 1, {0, -px(size_ * 0.6f)},
        [&] { draw_picture_line(context_.frame, at, *old, size); },
        [&] { draw_picture_line(context_.frame, at, line, size); });
  }

  /// Draws the names of the rows and columns, and the log's empty places.
  void draw_frame() const {
    const auto name_row = [&](float middle, const std::string& wide, const char* narrow) {
      elided_text({area_.min.x, y(middle)}, Font::regular,
                  grid_.is_narrow ? small_size() : std::round(size_ * 0.9f), ink.text2,
                  grid_.is_narrow ? narrow : wide, grid_.left - px(6));
    };
    name_row(kShadowLogTop + kShadowCellHeight / 2, name_ + "'s log", "Log");
    name_row(kShadowChipTop + kShadowChipHeight / 2, "Shadow log", "Shadow");
    name_row(kShadowFutureTop + kShadowFutureHeight / 2, name_ + "'s futures", "Futures");
    const auto name_column = [&](float middle, const std::string& name) {
      text(canvas(), {area_.min.x + middle, y(kShadowIndexMiddle)}, Align::centre, Font::regular,
           small_size(), ink.text2, name);
    };
    for (LogIndex index = grid_.first; index <= grid_.last; ++index) {
      name_column(grid_.index_x(index) + grid_.cell_width / 2, concat(index));
      draw_missing_cell(box(grid_.index_x(index), kShadowLogTop, kShadowCellHeight));
    }
    if (grid_.outside.empty()) return;
    name_column((grid_.outside_x(0) + grid_.right) / 2, grid_.is_narrow ? "Not in log" : "Not in the log");
    if (grid_.outside.front()->lost_index == 0) return;
    const Shifted faded({}, before_ != nullptr && before_->outside.empty() ? share_ : 1);
    const float middle = y(kShadowLogTop + kShadowCellHeight / 2);
    const ImVec2 from{area_.min.x + grid_.index_x(grid_.last) + grid_.cell_width + px(4), middle},
        to{area_.min.x + grid_.outside_x(0) - px(7), middle};
    dashed_line(canvas(), from, to, ink.text2, line_width(1.5f), px(4), px(3));
    arrow_head(canvas(), to, {1, 0}, px(9), ink.text2);
    constexpr char kPushedOut[] = "pushed out";
    if (text_width(Font::regular, small_size(), kPushedOut) <= to.x - from.x)
      text(canvas(), {(from.x + to.x) / 2, middle - px(size_ * 0.75f)}, Align::centre, Font::regular,
           small_size(), ink.text2, kPushedOut);
  }

  [[nodiscard]] std::string mark_words(const ShadowPicture& picture) const {
    return concat(name_, "'s low-water mark ", picture.mark,
                  picture.is_mark_decided ? "" : ", not decided here");
  }

  /// Draws the mark as a line between the shadow entries below it and the others. It is dashed until it is
  /// decided.
  void draw_mark() {
    const auto x_of = [&](const ShadowPicture& picture) {
      return area_.min.x + grid_.index_x(std::clamp(picture.mark_index, grid_.first, grid_.last + 1)) -
             (grid_.pitch - grid_.cell_width) / 2;
    };
    const ShadowPicture& old = before_ != nullptr && before_->mark != 0 ? *before_ : picture_;
    const ShadowPicture& shown = share_ < 0.5f ? old : picture_;
    if (picture_.mark == 0) return;
    const float middle = y((kShadowChipTop + kShadowChipHeight + kShadowFutureTop) / 2);
    if (!grid_.shows_boundary(shown.mark_index)) return point_to_mark(shown, middle);
    const float x = std::round(x_of(old) + (x_of(picture_) - x_of(old)) * share_);
    const ImVec2 top{x, y(kShadowChipTop - 0.15f)}, bottom{x, middle + px(size_ * 0.5f)};
    shown.is_mark_decided ? canvas().AddLine(top, bottom, ink.text, line_width(2))
                          : dashed_line(canvas(), top, bottom, ink.text, line_width(2), px(4), px(3));
    const std::string words = mark_words(shown);
    const float width = text_width(Font::regular, small_size(), words);
    const float left =
        x - px(6) - width >= area_.min.x ? x - px(6) - width : std::min(x + px(6), area_.max.x - width);
    text({left, middle}, Font::regular, small_size(), ink.text, words);
    mark_label_ = {{left - px(3), middle - px(size_ * 0.55f)},
                   {left + width + px(3), middle + px(size_ * 0.55f)}};
  }

  /// A mark beyond the columns gets no line. An arrow points its way, and the label names its index.
  void point_to_mark(const ShadowPicture& shown, float middle) {
    const bool is_left = shown.mark_index < grid_.first;
    const std::string words = concat(mark_words(shown), ", before index ", shown.mark_index);
    const float arrow = px(size_), gap = px(6), room = area_.width() - arrow - gap,
                size = fitting_size(Font::regular, small_size(), kMinShadowText, words, room),
                width = arrow + gap + std::min(text_width(Font::regular, size, words), room),
                left = is_left ? area_.min.x : area_.max.x - width;
    const ImVec2 tip{is_left ? left : left + width, middle}, way{is_left ? -1.0f : 1.0f, 0};
    canvas().AddLine(along(tip, way, -arrow), along(tip, way, -px(4)), ink.text, line_width(2));
    arrow_head(canvas(), tip, way, px(9), ink.text);
    elided_text({is_left ? left + arrow + gap : left, middle}, Font::regular, size, ink.text, words,
                room + 1);
    mark_label_ = {{left - px(3), middle - px(size_ * 0.55f)},
                   {left + width + px(3), middle + px(size_ * 0.55f)}};
  }

  void draw_columns() const {
    const auto columns = grid_.columns(picture_);
    const auto earlier =
        before_ != nullptr ? ShadowGrid(*before_, area_.width(), size_).columns(*before_) : columns;
    const auto find_in = [](const auto& all, const ShadowColumn& column) {
      return std::find_if(all.begin(), all.end(),
                          [&](const auto& one) { return is_same_attempt(*one.first, column); });
    };
    for (const auto& [old, x] : earlier) {
      if (share_ >= 0.5f || find_in(columns, *old) != columns.end()) continue;
      const Shifted leaving({0, px(size_) * 2 * share_}, 1 - 2 * share_);
      draw_column(*old, *old, x);
    }
    for (const auto& [column, x] : columns) {
      const auto old = find_in(earlier, *column);
      if (old != earlier.end()) {
        const Shifted moving({(old->second - x) * (1 - share_), 0}, 1);
        draw_column(*column, *old->first, x);
      } else if (share_ >= 0.5f) {
        const Shifted arriving({0, px(size_) * (2 * share_ - 2)}, 2 * share_ - 1);
        draw_column(*column, *column, x);
      }
      if (old == earlier.end() || old->first->cell.index != column->cell.index ||
          old->first->is_decided != column->is_decided)
        draw_change_mark(box(x, kShadowLogTop, kShadowCellHeight), share_);
    }
  }

  void draw_column(const ShadowColumn& column, const ShadowColumn& old, float x) const {
    const ShadowColumn& shown = share_ < 0.5f ? old : column;
    const Rect cell = box(x, kShadowLogTop, kShadowCellHeight),
               chip = box(x, kShadowChipTop, kShadowChipHeight),
               pill = box(x, kShadowFutureTop, kShadowFutureHeight);
    draw_entry(cell, shown, old.is_decided || !column.is_decided ? 1 : 2 * share_ - 1);
    const bool is_cleaned_up = has_shadow_entry(old.cell) && !has_shadow_entry(column.cell);
    draw_replacement(
        is_cleaned_up ? share_ : 1, {0, px(size_ * 0.6f)}, [&] { draw_shadow_entry(chip, old.cell); },
        [&] { draw_shadow_entry(chip, column.cell); });
    if (is_cleaned_up) draw_change_mark(chip, share_);
    if (shown.future != ShadowColumn::Future::none && has_shadow_entry(shown.cell))
      draw_tie(chip, pill, future_colour(shown.future));
    draw_replacement(
        old.future != column.future ? share_ : 1, {0, px(size_ * 0.6f)}, [&] { draw_future(pill, old); },
        [&] { draw_future(pill, column); });
    if (old.future != column.future) draw_change_mark(pill, share_);
  }

  void draw_entry(const Rect& rect, const ShadowColumn& column, float decided_share) const {
    if (column.cell.index != 0) {
      const Emphasis* emphasis = context_.frame.emphasis;
      return draw_log_cell(context_, rect, column.cell, column.is_decided,
                           {.text_size = size_,
                            .shows_overwritten = false,
                            .details = false,
                            .lit = emphasis != nullptr && emphasis->has_index(column.cell.index),
                            .fill = decided_share});
    }
    const bool is_cancelled = future_colour(column.future) == ink.danger;
    dashed_rect(canvas(), rect, px(4), is_cancelled ? ink.danger : ink.text2, line_width(1.5f), px(4), px(3));
    if (is_cancelled)
      canvas().AddLine({rect.min.x + px(6), rect.max.y - px(6)}, {rect.max.x - px(6), rect.min.y + px(6)},
                       ink.danger, line_width(1.5f));
    draw_centred(rect, Font::mono, size_, ink.text, column.cell.label);
  }

  void draw_shadow_entry(const Rect& chip, const LogCell& cell) const {
    if (!has_shadow_entry(cell)) {
      dashed_rect(canvas(), chip, px(4), ink.line2, line_width(1.5f), px(4), px(3));
      return draw_centred(chip, Font::regular, small_size(), ink.text2, "cleaned up");
    }
    const EpochColours colours = colours_of(cell.shadow.ballot, context_.frame.timeline);
    rounded_rect(canvas(), chip, px(4), colours.fill, colours.stroke, line_width(1.5f));
    const std::string name = shadow_entry_name(seen_.names, cell.shadow),
                      whole = cell.shadow.ballot
                                  ? concat(name, " ", ballot_name(seen_.names, cell.shadow.ballot))
                                  : name;
    draw_centred(chip, Font::mono, std::round(size_ * 0.9f), ink.text,
                 text_width(Font::mono, kMinShadowText, whole) <= chip.width() - px(4) ? whole : name);
  }

  /// Joins a shadow entry to its future. The line passes behind the mark's label.
  void draw_tie(const Rect& chip, const Rect& pill, ImU32 colour) const {
    const float x = std::round(chip.middle().x);
    const bool is_crossed = x >= mark_label_.min.x && x <= mark_label_.max.x;
    canvas().AddLine({x, chip.max.y}, {x, is_crossed ? mark_label_.min.y : pill.min.y}, colour,
                     line_width(2));
    if (is_crossed) canvas().AddLine({x, mark_label_.max.y}, {x, pill.min.y}, colour, line_width(2));
  }

  void draw_future(const Rect& pill, const ShadowColumn& column) const {
    if (column.future == ShadowColumn::Future::none) return;
    const ImU32 colour = future_colour(column.future);
    rounded_rect(canvas(), pill, pill.height() / 2, ink.bg2, colour,
                 line_width(column.is_focused ? 2.5f : 1));
    const std::string title = future_title(column.future), marked = concat(colour == ink.ok       ? "✓ "
                                                                           : colour == ink.danger ? "✗ "
                                                                                                  : "",
                                                                           title);
    draw_centred(
        grown(pill, -px(2)), Font::semibold, std::round(size_ * 0.85f),
        colour == ink.text2 ? ink.text : colour,
        text_width(Font::semibold, kMinShadowText, marked) <= pill.width() - px(12) ? marked : title);
  }

  /// Another server's entry shares its cell with the name of its shadow entry.
  void draw_other_log(size_t row) const {
    const ShadowPicture::OtherLog& log = picture_.other_logs[row];
    const float top = kShadowOthersTop + kShadowOtherPitch * static_cast<float>(row) + 0.3f,
                middle = y(top + kShadowChipHeight / 2);
    if (row == 0)
      hairline(canvas(), {area_.min.x, y(kShadowOthersTop)}, {area_.max.x, y(kShadowOthersTop)}, ink.line2);
    const PictureLine badges = {servers_span(seen_, log.servers)};
    if (picture_line_width(badges, small_size()) <= grid_.left)
      draw_picture_line(context_.frame, {area_.min.x, middle}, badges, small_size());
    else
      elided_text({area_.min.x, middle}, Font::semibold, small_size(), ink.text,
                  name_list(seen_.names, log.servers, " "), grid_.left - px(4));
    PictureLine state = log.state;
    if (state.size() > 1 &&
        picture_line_width(state, small_size()) > grid_.right - grid_.index_x(grid_.last + 1))
      state.erase(state.begin());
    draw_picture_line(context_.frame,
                      {area_.min.x + grid_.right - picture_line_width(state, small_size()), middle}, state,
                      small_size());
    std::string words;
    for (const ShadowColumn& entry : log.entries) {
      if (!grid_.shows(entry.cell.index)) continue;
      append_item(words, "; ", describe_shadow_column(seen_, entry));
      Rect cell = box(grid_.index_x(entry.cell.index), top, kShadowChipHeight);
      if (has_shadow_entry(entry.cell)) {
        const Rect chip{{std::round(cell.middle().x + px(1)), cell.min.y}, cell.max};
        const EpochColours colours = colours_of(entry.cell.shadow.ballot, context_.frame.timeline);
        rounded_rect(canvas(), chip, px(4), colours.fill, colours.stroke, line_width(1));
        draw_centred(chip, Font::mono, small_size(), ink.text,
                     shadow_entry_name(seen_.names, entry.cell.shadow));
        cell.max.x = chip.min.x - px(2);
      }
      draw_log_cell(context_, cell, entry.cell, entry.is_decided,
                    {.text_size = small_size(), .shows_overwritten = false, .details = false});
    }
    append_item(words, "; ", plain_text(log.state));
    context_.semantics.add(concat("other log ", row), SemanticRole::text,
                           listed_names(seen_.names, log.servers) + "'s log", words,
                           Rect{{area_.min.x, y(top)}, {area_.max.x, y(top + kShadowChipHeight)}});
  }

  void describe() const {
    std::string placed, unplaced;
    for (const auto& one : grid_.columns(picture_))
      append_item(one.first->cell.index != 0 ? placed : unplaced, "; ",
                  describe_shadow_column(seen_, *one.first));
    const Rect rows{{area_.min.x, y(kShadowLogTop)}, {area_.max.x, y(kShadowOthersTop)}};
    Semantics& semantics = context_.semantics;
    semantics.add("proposer", SemanticRole::text, "Proposer", plain_text(picture_.heading),
                  Rect{area_.min, {area_.max.x, rows.min.y}});
    semantics.add("shadow log", SemanticRole::text, name_ + "'s log and shadow log",
                  placed.empty() ? "empty" : placed, rows);
    if (!unplaced.empty())
      semantics.add("outside the log", SemanticRole::text, concat("Not in ", name_, "'s log"), unplaced,
                    rows);
    if (picture_.mark != 0)
      semantics.add("low-water mark", SemanticRole::text, mark_words(picture_),
                    concat("before index ", picture_.mark_index,
                           grid_.shows_boundary(picture_.mark_index) ? "" : ", outside the entries shown"),
                    mark_label_);
  }

  Context& context_;
  const Observation& seen_;
  Rect area_;
  const ShadowPicture& picture_;
  const ShadowPicture* before_;
  ShadowGrid grid_;
  std::string name_;
  float size_;
  float share_;
  Rect mark_label_;
};

}  // namespace

float shadow_log_height(const ShadowPicture& picture, float size) {
  return px(size * (kShadowOthersTop + kShadowOtherPitch * static_cast<float>(picture.other_logs.size()) -
                    (picture.other_logs.empty() ? 0.4f : 0)));
}

void draw_shadow_log(Context& context, const Rect& area, const ShadowPicture& picture, float size,
                     const ShadowPicture* before, float share) {
  ShadowLogPainter(context, area, picture, size, before, share).draw();
}

std::vector<PictureLine> list_other_futures(const ShadowPicture& picture, float width, float size) {
  const auto columns = ShadowGrid(picture, width, size).columns(picture);
  std::vector<PictureLine> lines;
  for (const ShadowPicture::ListedFuture& future : picture.futures) {
    const auto draws_it = [&](const auto& one) {
      return one.first->cell.attempt_id == future.attempt_id &&
             one.first->future != ShadowColumn::Future::none &&
             one.first->future != ShadowColumn::Future::retried;
    };
    if (std::any_of(columns.begin(), columns.end(), draws_it)) continue;
    if (lines.empty()) lines.push_back({{"Other futures:", PictureSpan::Tone::faint}});
    if (picture_line_width(lines.back(), std::round(size * 0.85f)) +
            picture_line_width(future.line, std::round(size * 0.85f)) + px(size) >
        width)
      lines.emplace_back();
    lines.back().insert(lines.back().end(), future.line.begin(), future.line.end());
  }
  return lines;
}

}  // namespace paxoscope::ui
