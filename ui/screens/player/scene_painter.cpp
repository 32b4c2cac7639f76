#include "ui/screens/player/scene_painter.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/file/emphasis.h"
#include "ui/chrome/layout.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/player/comparison_painter.h"

namespace paxoscope::ui {
namespace {

using SceneSide = StoryView::Side;
using SceneSides = std::span<const SceneSide* const>;

constexpr float kComparedClusterShare = 0.44f;
constexpr float kRoomyClusterHeight = 300;  ///< In CSS pixels.

float compared_text_size() {
  return phone() ? 12 : 16;
}

TextStyle closing_style() {
  return {Font::regular, phone() ? 13.0f : 18.0f, phone() ? 17.0f : 23.0f, ink.text};
}

/// Returns the first sentence, and as many more as fit into about two lines.
std::string opening_sentences(const std::string& text) {
  constexpr size_t kMaxBytes = 150;
  if (text.size() <= kMaxBytes) return text;
  const size_t end = text.rfind(". ", kMaxBytes);
  return end != std::string::npos ? text.substr(0, end + 1) : first_sentence_of(text);
}

/// Writes a side's name and its words, and returns their height. Without a canvas it only measures.
float write_side(Canvas* target, const Rect& area, const SceneSide& side, const SceneStyle& style) {
  const float size = compared_text_size(), name_line = px(size * 1.5f);
  const std::string_view note = style.tells_sides ? side.note : std::string_view();
  if (target != nullptr) {
    const float middle = area.min.y + name_line / 2;
    elided_text({area.min.x, middle}, Font::semibold, size, ink.accent, side.name,
                area.width() - text_width(Font::regular, size, note) - px(8));
    text(*target, {area.max.x, middle}, Align::right, Font::regular, size, ink.text2, note);
  }
  if (!style.tells_sides) return name_line;
  const bool is_past = !note.empty();
  const float title = phone() ? 16 : 22;
  const float top =
      name_line + px(2) +
      wrapped_text(target, {area.min.x, area.min.y + name_line}, area.width(),
                   {Font::semibold, title, std::round(title * 1.2f), is_past ? ink.text2 : ink.text},
                   side.told.headline);
  // Two sides share the room, so each gives only the beginning of its reason.
  return top + wrapped_text(target, {area.min.x, area.min.y + top}, area.width(),
                            {Font::regular, phone() ? 13 : size, std::round(size * 1.3f),
                             is_past ? ink.text2 : ink.body},
                            opening_sentences(side.told.reason));
}

/// Returns what the sides need in `area`, under or above a remark of this height. An area without
/// height stands for a figure, which may have any.
ComparisonShape scene_shape(const Rect& area, SceneSides sides, const SceneStyle& style, float remark) {
  ComparisonShape shape{stacks_sides(area.height() > 0 ? area : Rect{{}, {area.width(), area.width()}}, true),
                        px(phone() ? 10 : 20), px(6)};
  const float width = shape.side_width(area.width());
  shape.cluster_width = std::round(width * kComparedClusterShare);
  // Sides without words leave room for larger clusters, which paper needs.
  const float min_picture = px(phone()                                  ? 180
                               : shape.is_stacked && !style.tells_sides ? kRoomyClusterHeight
                                                                        : 220);
  auto& [left, right] = shape.sides;
  for (const size_t side : {0U, 1U}) {
    SideShape& own = shape.sides[side];
    own.head = write_side(nullptr, {{}, {width, 0}}, *sides[side], style);
    own.table = subject_picture_height(width - shape.cluster_width, sides[side]->scene.picture(),
                                       compared_text_size());
    own.height = own.head + std::max(min_picture, own.table);
  }
  if (shape.is_stacked) return shape;
  // The pictures keep their place from step to step, unless the words need more than their usual room.
  left.head = right.head = std::max({left.head, right.head, remark > 0 || !style.tells_sides ? 0 : px(122)});
  left.height = right.height = std::max(left.head + std::max({min_picture, left.table, right.table}),
                                        area.height() - remark - 2 * shape.gap);
  return shape;
}

/// Returns the height of both sides, with a gap above and below them.
float scene_height(const ComparisonShape& shape) {
  return 2 * shape.gap + shape.sides[0].height + (shape.is_stacked ? shape.gap + shape.sides[1].height : 0);
}

class SidesPainter {
 public:
  SidesPainter(Context& context, SceneSides sides, const SceneStyle& style)
      : context_(context), sides_(sides), style_(style) {}

  std::optional<Item> draw(const Rect& area) {
    sides_.size() == 1 ? draw_single(area) : draw_comparison(area);
    return picked_;
  }

 private:
  void on_side(size_t side, const SceneStyle::DrawSide& draw) {
    if (style_.on_side) return style_.on_side(context_, side, draw);
    const Frame frame = context_.frame.with(sides_[side]->seen, *sides_[side]->timeline);
    Context own = context_.with(frame);
    draw(own);
  }

  void draw_cluster_of(Context& own, size_t side, const Rect& area) {
    StageStyle stage = sides_[side]->stage;
    stage.is_passive = !style_.on_side;
    stage.instance = stage.is_passive ? static_cast<int>(side) : 0;
    // A message has another ID on the right.
    stage.aim = side == 1 && style_.aim == Aim::message ? Aim::nothing : style_.aim;
    if (const auto picked = sides_[side]->scene.draw_cluster(own, area, stage, style_.ignores_pointer).picked)
      picked_ = picked;
  }

  void draw_single(const Rect& area) {
    const SceneLayout layout = style_.places.value_or(lay_out_scene(area, phone()));
    const StepScene& scene = sides_[0]->scene;
    const ToldStep no_words;
    on_side(0, [&](Context& own) {
      draw_cluster_of(own, 0, layout.cluster);
      if (layout.table.width() <= 0) return;
      draw_story_column(
          own, layout.table,
          style_.column != nullptr ? *style_.column : StoryColumn{no_words, scene.picture(), scene.change()});
    });
  }

  void draw_side(Context& own, size_t side, const SideLayout& place) {
    const SceneSide& shown = *sides_[side];
    const Rect& head = place.head;
    own.semantics.add(
        "stage title", SemanticRole::heading,
        style_.tells_sides ? concat(shown.name, ": ", shown.told.headline) : shown.name,
        style_.tells_sides ? concat(shown.note, shown.note.empty() ? "" : ". ", shown.told.reason) : "",
        head.min, {head.max.x, head.min.y + write_side(&canvas(), head, shown, style_)});
    // The cluster has a margin of its own.
    draw_cluster_of(own, side,
                    {{place.cluster.min.x - px(phone() ? 8 : 14), place.cluster.min.y}, place.cluster.max});
    draw_subject_picture(own, place.table, shown.scene.picture(), compared_text_size(), shown.scene.change());
  }

  void draw_comparison(const Rect& area) {
    const float margin = px(phone() ? 10 : 20), width = area.width() - 2 * margin;
    const float card = style_.remark.empty() ? 0 : remark_card_height(width, closing_style(), style_.remark),
                remark = card > 0 ? card + px(6) : 0;
    const ComparisonShape shape = scene_shape(area, sides_, style_, remark);
    const float height = scene_height(shape) + remark;
    auto& scroll = context_.memory.of<PageScroll>("comparison");
    const Within within(context_, area);
    scroll.begin(context_, area, height);
    // In a column, the remark comes first, where it is seen without scrolling.
    const float first = scroll.top() + shape.gap, top = first + (shape.is_stacked ? remark : 0),
                bottom = top + shape.sides[0].height;
    const ComparisonLayout layout = lay_out_sides({{area.min.x, top}, {area.max.x, bottom}}, shape);
    draw_sides(context_, layout, [&](size_t side) {
      on_side(side, [&](Context& own) { draw_side(own, side, layout[side]); });
    });
    if (remark > 0) {
      const ImVec2 corner{area.min.x + margin, shape.is_stacked ? first : bottom + shape.gap};
      const Rect box{corner, {corner.x + width, corner.y + card}};
      draw_remark_card(box, closing_style(), style_.remark);
      context_.semantics.add("remark", SemanticRole::text, style_.remark_label, style_.remark, box);
    }
    scroll.end(height);
    scroll.handle_arrow_keys(context_);
  }

  Context& context_;
  SceneSides sides_;
  const SceneStyle& style_;
  std::optional<Item> picked_;
};

}  // namespace

std::vector<const SceneSide*> addresses_of(std::span<const SceneSide> sides) {
  std::vector<const SceneSide*> addresses;
  for (const SceneSide& side : sides) addresses.push_back(&side);
  return addresses;
}

std::optional<Item> draw_scene(Context& context, const Rect& area, SceneSides sides,
                               const SceneStyle& style) {
  return SidesPainter(context, sides, style).draw(area);
}

std::optional<Item> draw_scene(Context& context, const Rect& area, std::span<const SceneSide> sides,
                               const SceneStyle& style) {
  return draw_scene(context, area, addresses_of(sides), style);
}

Figure with_scene(Figure figure, std::span<const SceneSide> sides, float css_width) {
  constexpr float kTableText = 15, kSpareHeight = 110;
  const SceneStyle style{.tells_sides = false};
  const bool on_phone = phone();
  use_phone(false);
  const float table_width =
      lay_out_scene({{}, {px(css_width), px(kRoomyClusterHeight)}}, false).table.width();
  const float height =
      sides.size() == 2 ? scene_height(scene_shape({{}, {px(css_width), 0}}, addresses_of(sides), style, 0))
                        : std::max(px(kRoomyClusterHeight),
                                   subject_picture_height(table_width, sides[0].scene.picture(), kTableText) +
                                       px(kSpareHeight));
  use_phone(on_phone);
  figure.size = {css_width, std::ceil(height / scale())};
  figure.draw = [sides, style](Context& context, const Rect& area) {
    draw_scene(context, area, sides, style);
    return SymbolSet();
  };
  return figure;
}

}  // namespace paxoscope::ui
