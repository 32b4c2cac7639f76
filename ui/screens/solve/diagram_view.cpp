#include "ui/screens/solve/diagram_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/screens/solve/diagram_columns.h"
#include "ui/screens/solve/item_arrows.h"
#include "ui/screens/solve/question_logs.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "ui/views/timeline/spacetime/painter.h"

namespace paxoscope::ui {
namespace {

using solve::QuestionKind;

BoxStyle item_style(const solve::DiagramItem& item) {
  const EpochColours colours = colours_of({.number = item.colour, .is_term = true}, {});
  return {colours.fill, colours.stroke, px(6), line_width(1.5f)};
}

/// Histories and clocks are scenes. Logs and acceptors are a log view, for which the scene has only the names
/// of the rows and columns. Lives for one frame.
class QuestionDiagram {
 public:
  QuestionDiagram(Context& context, const Rect& area, const DiagramContent& content, float pan)
      : context_(context),
        content_(content),
        diagram_(content.diagram),
        evidence_(content.evidence),
        area_(area),
        plot_(area),
        has_events_(content.kind == QuestionKind::clocks) {
    place_margins();
    if (has_events_ || content.kind == QuestionKind::history)
      place_columns(pan);
    else
      place_logs(pan);
    scene_.plot = plot_;
    scene_.clip = {{plot_.min.x - px(4), area.min.y}, {plot_.max.x + px(4), area.min.y + drawn_.height}};
  }

  DrawnDiagram draw() {
    for (uint32_t row = 0; row < diagram_.rows.size(); ++row) add_row(row);
    if (logs_)
      logs_->draw();
    else
      add_items_and_arrows();
    add_axis();
    const PaintedScene painted = paint_scene(context_, scene_);
    if (painted.chosen) drawn_.pressed = static_cast<uint32_t>(*painted.chosen);
    for (size_t i = 0; i < scene_.labels.size(); ++i)
      drawn_.has_arrow_labels &= !scene_.labels[i].arrow || painted.labels[i];
    for (uint32_t row = 0; drawn_.has_notes && row < diagram_.rows.size(); ++row) draw_note(row);
    for (const solve::ItemMark& mark : evidence_.marks) {
      const solve::DiagramItem& item = diagram_.items[mark.item];
      if (!logs_ || !logs_->shows(item.begin)) continue;
      const Rect cell = logs_->grid().cell(item.row, item.end);
      draw_tone_badge({cell.max.x - px(2), cell.min.y + px(3)}, std::min(9.0f, size_ / 2), mark.tone);
    }
    return drawn_;
  }

 private:
  [[nodiscard]] float row_y(uint32_t row) const {
    return std::round(plot_.min.y + pitch_ * (static_cast<float>(row) + 0.5f));
  }
  [[nodiscard]] float edge_x(size_t edge) const { return origin_ + edges_[edge]; }
  [[nodiscard]] float row_count() const {
    return static_cast<float>(std::max<size_t>(diagram_.rows.size(), 1));
  }
  [[nodiscard]] static float name_size() { return phone() ? 13 : 16; }
  [[nodiscard]] bool is_subject(uint32_t item) const {
    if (content_.asked == nullptr) return false;
    const std::vector<uint32_t>& subjects = content_.asked->subjects;
    return std::find(subjects.begin(), subjects.end(), item) != subjects.end();
  }

  /// Takes the room for the rows' names, and measures the notes.
  void place_margins() {
    name_width_ = px(phone() ? 30 : 50);
    for (const solve::DiagramRow& row : diagram_.rows)
      name_width_ = std::max(name_width_, text_width(Font::semibold, name_size(), row.name) + px(12));
    plot_.min.x += name_width_ + px(phone() ? 8 : 20);
    float notes = 0;
    for (const solve::RowNote& note : evidence_.notes) {
      verdict_width_ = std::max(verdict_width_, text_width(Font::semibold, 16, note.verdict) + px(12));
      notes = std::max(notes, text_width(Font::regular, 15, note.detail));
    }
    notes_width_ =
        std::max(notes + verdict_width_ + px(36), text_width(Font::regular, 14, evidence_.notes_title)) +
        px(32);
  }

  void place_logs(float pan) {
    QuestionLogs& logs =
        logs_.emplace(context_, diagram_, content_.kind == QuestionKind::logs ? 74.0f : 160.0f);
    drawn_.has_notes = !evidence_.notes.empty() && logs.width_at(11) <= plot_.width() - notes_width_;
    if (drawn_.has_notes) plot_.max.x -= notes_width_;
    size_ = phone() ? 16 : 22;
    while (size_ > 11 && logs.width_at(size_) > plot_.width()) --size_;
    plot_.min.y += px(28);
    pitch_ = std::floor(
        std::max(std::min({(area_.height() - px(28)) / row_count(), px(66), px(3 * size_)}), px(size_ + 16)));
    plot_.max.y = plot_.min.y + pitch_ * row_count();
    drawn_.height = plot_.max.y - area_.min.y;
    drawn_.overflow = logs.lay_out(plot_, pan);
    plot_.max.x = logs.grid().right();
  }

  void place_columns(float pan) {
    const float width = plot_.width();
    DiagramColumns columns =
        fit_diagram_columns(diagram_, has_events_, evidence_.timestamps, width - notes_width_);
    drawn_.has_notes = !evidence_.notes.empty() && columns.layout.width <= width - notes_width_;
    if (!drawn_.has_notes) columns = fit_diagram_columns(diagram_, has_events_, evidence_.timestamps, width);
    drawn_.overflow = std::max(columns.layout.width - width, 0.0f);
    plot_.max.x = plot_.min.x + std::min(columns.layout.width, width);
    origin_ = plot_.min.x - std::clamp(pan, 0.0f, drawn_.overflow);
    size_ = columns.font_size;
    edges_ = std::move(columns.layout.edges);

    const float axis = diagram_.axis.empty() ? 0 : px(28),
                stamps = evidence_.timestamps.empty() ? 0 : px(2 * size_ + 10);
    const float lowest = has_events_ ? px(2.5f * size_ + 14) + stamps : px(64);
    pitch_ = std::floor(
        std::max(std::min((area_.height() - axis - stamps) / row_count(), px(phone() ? 76 : 118)), lowest));
    plot_.min.y += stamps / 2;
    plot_.max.y = plot_.min.y + pitch_ * row_count();
    drawn_.height = plot_.max.y - area_.min.y + axis + stamps / 2;
  }

  [[nodiscard]] Rect box_of(const solve::DiagramItem& item) const {
    const float y = row_y(item.row), half = px(size_ + 6), radius = px(1.25f * size_);
    if (has_events_)
      return around({edge_x(item.begin), y},
                    std::max(radius, text_width(Font::semibold, size_, item.label) / 2 + px(8)), radius);
    if (diagram_.axis.empty())
      return around({(edge_x(item.begin) + edge_x(item.end)) / 2, y},
                    text_width(Font::mono, size_, item.label) / 2 + px(size_ / 2), half);
    return {{edge_x(item.begin), y - half}, {edge_x(item.end), y + half}};
  }

  void add_row(uint32_t index) {
    const solve::DiagramRow& row = diagram_.rows[index];
    const float y = row_y(index), radius = std::min(px(phone() ? 15 : 25), std::floor(pitch_ * 0.42f));
    const float half = std::max(radius, text_width(Font::semibold, name_size(), row.name) / 2 + px(6));
    const Rect disc = around({area_.min.x + name_width_ / 2, y}, half, radius);
    scene_.lanes.push_back(
        {y,
         logs_ ? 0 : ink.line2,
         line_width(1.5f),
         disc,
         {.first = {row.name, Font::semibold, name_size(), row.is_down ? ink.text2 : ink.text},
          .box = {ink.bg1, row.is_down ? ink.text2 : ink.line2, radius, line_width(1.5f),
                  row.is_down ? px(4) : 0}}});
    std::string spoken;
    for (const solve::DiagramItem& item : diagram_.items) {
      if (item.row != index) continue;
      append_item(spoken, ", ", item.label);
      if (logs_ && item.begin < diagram_.axis.size())
        spoken += concat(" (", diagram_.axis_title, diagram_.axis_title.empty() ? "" : " ",
                         diagram_.axis[item.begin], ")");
      else if (item.end < diagram_.axis.size())
        spoken += concat(" from ", diagram_.axis[item.begin], " to ", diagram_.axis[item.end]);
    }
    scene_.targets.push_back({{disc.min, {plot_.max.x, disc.max.y}},
                              concat("row ", index),
                              concat(row.name, row.is_down ? " (down)" : ""),
                              spoken.empty() ? "empty" : spoken});
  }

  void draw_note(uint32_t row) const {
    const solve::RowNote& note = evidence_.notes[row];
    const float left = plot_.max.x + px(32), y = row_y(row);
    if (row == 0) text({left, area_.min.y + px(12)}, Font::regular, 14, ink.text2, evidence_.notes_title);
    float x = left;
    if (!note.verdict.empty()) {
      draw_tone_badge({left + px(13), y}, 13, note.tone);
      text({left + px(36), y}, Font::semibold, 16, note.tone == AnswerTone::yes ? ink.ok : ink.text,
           note.verdict);
      x += px(36) + verdict_width_;
    }
    text({x, y}, Font::regular, 15, ink.text2, note.detail);
  }

  void add_axis() {
    if (diagram_.axis.empty()) return;
    const float y = logs_ ? area_.min.y + px(12) : plot_.max.y + px(12), size = phone() ? 11 : 14;
    scene_.labels.push_back({.chip = {{diagram_.axis_title, Font::regular, size, ink.text2}},
                             .places = {{{area_.min.x + name_width_ / 2, y}}},
                             .required = true});
    for (uint32_t i = 0; i < diagram_.axis.size(); ++i) {
      if (logs_ ? !logs_->shows(i) : i >= edges_.size()) continue;
      const float x = logs_ ? logs_->grid().cell(0, i + 1).middle().x : edge_x(i);
      if (!logs_) scene_.lines.push_back({{x, plot_.min.y}, {x, plot_.max.y}, with_alpha(ink.line, 0.6f)});
      scene_.labels.push_back(
          {.chip = {{diagram_.axis[i], Font::regular, std::min(size, std::max(size_ - 2, 11.0f)), ink.text2}},
           .padding = px(1),
           .places = {{{x, y}}},
           .bounds = scene_.clip});
    }
  }

  void add_items_and_arrows() {
    for (uint32_t item = 0; item < diagram_.items.size(); ++item) add_item(item);
    for (const solve::DiagramArrow& message : diagram_.messages) {
      scene_.arrows.push_back(item_arrow(scene_, diagram_, message, true, ink.text2, 2));
      scene_.targets.push_back({plot_, concat("message ", message.from, " ", message.to),
                                concat("Message from ", diagram_.items[message.from].label, " to ",
                                       diagram_.items[message.to].label)});
    }
    for (uint32_t item = 0; item < evidence_.timestamps.size(); ++item) add_timestamp(item);
    for (const solve::ItemMark& mark : evidence_.marks) {
      const Rect box = grown(scene_.events[mark.item].rect, px(3));
      if (!is_subject(mark.item))
        scene_.spans.push_back(
            {box, {0, tone_colour(mark.tone), has_events_ ? box.height() : px(8), line_width(2)}});
    }
    add_cut();
    const bool is_violation = content_.asked != nullptr && content_.asked->tone == AnswerTone::no &&
                              content_.asked->topic != solve::Topic::happened_before;
    for (const solve::DiagramArrow& link : evidence_.arrows)
      scene_.arrows.push_back(
          item_arrow(scene_, diagram_, link, has_events_, is_violation ? ink.danger : ink.accent, 3));
    if (!has_events_) drawn_.has_arrow_labels = number_arrows(scene_, evidence_.arrows, pitch_);
  }

  void add_item(uint32_t index) {
    const solve::DiagramItem& item = diagram_.items[index];
    const Rect box = box_of(item);
    if (!has_events_)
      return scene_.events.push_back(
          {box,
           {.first = {item.label, Font::mono, size_, ink.text}, .box = item_style(item)},
           SceneLayer::lanes});
    const bool is_picked = is_subject(index);
    scene_.events.push_back(
        {box,
         {.first = {item.label, Font::semibold, size_, is_picked ? ink.on_accent : ink.text},
          .box = {is_picked ? ink.accent : ink.bg1, is_picked || hovered(box) ? ink.accent : ink.text2,
                  box.height() / 2, line_width(2)}}});
    const auto in_plot = [&](float x) { return std::clamp(x, plot_.min.x, plot_.max.x); };
    scene_.targets.push_back({.area = {{in_plot(box.min.x - px(2)), box.min.y - px(2)},
                                       {in_plot(box.max.x + px(2)), box.max.y + px(2)}},
                              .key = concat("event ", index),
                              .name = concat("Event ", item.label),
                              .press = SceneTarget::Press::choose,
                              .number = index,
                              .role = SemanticRole::toggle,
                              .selected = is_picked});
  }

  /// A timestamp stands above its event, unless a message leads that way and there is room below.
  [[nodiscard]] bool has_timestamp_below(uint32_t index) const {
    const uint32_t row = diagram_.items[index].row;
    if (row + 1 == diagram_.rows.size()) return true;
    const float width = text_width(Font::mono, size_, evidence_.timestamps[index].vector) + px(48);
    for (size_t other = 0; other < diagram_.items.size() && row + 2 < diagram_.rows.size(); ++other)
      if (diagram_.items[other].row == row + 1 &&
          std::fabs(scene_.events[other].rect.middle().x - scene_.events[index].rect.middle().x) < width)
        return false;
    const auto leads_up = [&](const solve::DiagramArrow& message) {
      return (message.from == index || message.to == index) &&
             std::min(diagram_.items[message.from].row, diagram_.items[message.to].row) < row;
    };
    return std::any_of(diagram_.messages.begin(), diagram_.messages.end(), leads_up);
  }

  void add_timestamp(uint32_t index) {
    const solve::Timestamp& stamp = evidence_.timestamps[index];
    const Rect& box = scene_.events[index].rect;
    const bool is_picked = is_subject(index), is_below = has_timestamp_below(index);
    const float line = px(size_ + 4);
    SceneLabel label{
        .chip = {.first = {stamp.vector, Font::mono, size_, is_picked ? ink.accent : ink.text},
                 .second = {stamp.lamport.empty() ? "" : concat("L = ", stamp.lamport), Font::regular,
                            std::min(size_, 14.0f), is_picked ? ink.accent : ink.text2},
                 .box = {.fill = with_alpha(ink.bg0, 0.85f), .radius = px(3)},
                 .line_pitch = line},
        .height = line * (stamp.vector.empty() || stamp.lamport.empty() ? 1.0f : 2.0f) - px(4),
        .bounds = scene_.clip};
    if (!is_below) std::swap(label.chip.first, label.chip.second);  // The vector stands next to its event.
    const float half = chip_content_width(label.chip) / 2;
    if (box.middle().x - half < scene_.clip.min.x || box.middle().x + half > scene_.clip.max.x)
      return;  // The pan hides it.
    label.required = true;
    for (const float pivot : {0.5f, 0.25f, 0.75f, 0.0f, 1.0f})
      for (const bool below : {is_below, !is_below})
        label.places.push_back(
            {{box.middle().x, below ? box.max.y + px(5) : box.min.y - px(5)}, {pivot, below ? 0.0f : 1.0f}});
    scene_.labels.push_back(std::move(label));
  }

  /// A dashed line that passes behind the last event of each process that is inside the cut.
  void add_cut() {
    if (content_.asked == nullptr || content_.asked->topic != solve::Topic::cut) return;
    std::optional<ImVec2> previous;
    for (uint32_t row = 0; row < diagram_.rows.size(); ++row) {
      float x = origin_ - px(2);
      for (const uint32_t item : content_.asked->subjects)
        if (diagram_.items[item].row == row) x = scene_.events[item].rect.max.x + px(5);
      for (const float share : {-0.3f, 0.3f}) {
        const ImVec2 point{x, row_y(row) + pitch_ * share};
        if (previous)
          scene_.lines.push_back({*previous, point, ink.accent, line_width(2.5f), px(7), SceneLayer::lanes});
        previous = point;
      }
    }
  }

  Context& context_;
  const DiagramContent& content_;
  const solve::Diagram& diagram_;
  const solve::Evidence& evidence_;
  const Rect area_;
  Rect plot_;  ///< The rows, to the right of their names.
  const bool has_events_;
  std::optional<QuestionLogs> logs_;
  std::vector<float> edges_;  ///< As in ColumnLayout. Logs have none.
  float size_ = 0;            ///< Of the items' text, in CSS pixels.
  float name_width_ = 0;
  float verdict_width_ = 0;
  float notes_width_ = 0;
  float pitch_ = 0;
  float origin_ = 0;  ///< Where the columns begin, after panning.
  Scene scene_;       ///< Its first events are the items.
  DrawnDiagram drawn_;
};

}  // namespace

DrawnDiagram draw_question_diagram(Context& context, const Rect& area, const DiagramContent& content,
                                   float pan) {
  return QuestionDiagram(context, area, content, pan).draw();
}

void draw_item_box(const Rect& box, const solve::DiagramItem& item) {
  paint_box(box, item_style(item));
}

ImU32 tone_colour(AnswerTone tone) {
  return tone == AnswerTone::yes ? ink.ok : tone == AnswerTone::no ? ink.danger : ink.accent;
}

void draw_tone_badge(ImVec2 centre, float css_radius, AnswerTone tone) {
  const ImU32 colour = tone_colour(tone);
  const float half = px(css_radius * 0.4f), thickness = line_width(css_radius > 9 ? 2.5f : 1.6f);
  canvas().AddCircleFilled(centre, px(css_radius), mix(ink.bg1, colour, 0.22f));
  if (tone == AnswerTone::yes) tick(canvas(), centre, colour, half, thickness);
  if (tone == AnswerTone::no) cross(canvas(), centre, half * 0.85f, colour, thickness);
  if (tone == AnswerTone::maybe) canvas().AddCircle(centre, half, colour, 0, thickness);
}

}  // namespace paxoscope::ui
