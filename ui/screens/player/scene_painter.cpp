#include "ui/screens/player/scene_painter.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "base/text.h"
#include "engine/file/emphasis.h"
#include "ui/chrome/layout.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/player/story_column.h"

namespace paxoscope::ui {
namespace {

using SceneSide = StoryView::Side;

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

/// The heights of a comparison's parts, in device pixels.
struct ComparisonPlan {
  bool is_stacked = false;
  float margin = px(phone() ? 10 : 20);
  float gap = px(6);
  float side_width = 0;
  float remark = 0;  ///< With the gap under it.
  std::array<float, 2> words = {};
  std::array<float, 2> pictures = {};

  /// A height of 0 stands for any.
  ComparisonPlan(ImVec2 size, std::span<const SceneSide> sides, const SceneStyle& style)
      : is_stacked(size.x < px(860) && (size.y == 0 || size.x < 3 * size.y)) {
    const float whole = size.x - 2 * margin;
    side_width = is_stacked ? whole : std::floor(whole / 2) - margin;
    if (!style.remark.empty()) remark = remark_card_height(whole, closing_style(), style.remark) + gap;
    // Sides without words leave room for larger clusters, which paper needs.
    const float min_picture = px(phone()                            ? 180
                                 : is_stacked && !style.tells_sides ? kRoomyClusterHeight
                                                                    : 220);
    for (const size_t side : {0U, 1U}) {
      words[side] = write_side(nullptr, {{}, {side_width, 0}}, sides[side], style);
      pictures[side] =
          std::max(min_picture, subject_picture_height(side_width * (1 - kComparedClusterShare),
                                                       sides[side].scene.picture(), compared_text_size()));
    }
    if (is_stacked) return;
    // The pictures keep their place from step to step, unless the words need more than their usual room.
    words.fill(std::max({words[0], words[1], remark > 0 || !style.tells_sides ? 0 : px(122)}));
    pictures.fill(std::max({pictures[0], pictures[1], size.y - words[0] - remark - 2 * gap}));
  }

  [[nodiscard]] float side_height(size_t side) const { return words[side] + pictures[side] + gap; }
  [[nodiscard]] float height() const {
    return gap + side_height(0) + remark + (is_stacked ? side_height(1) : 0);
  }
};

class SidesPainter {
 public:
  SidesPainter(Context& context, std::span<const SceneSide> sides, const SceneStyle& style)
      : context_(context), sides_(sides), style_(style) {}

  std::optional<Item> draw(const Rect& area) {
    sides_.size() == 1 ? draw_single(area) : draw_comparison(area);
    return picked_;
  }

 private:
  void on_side(size_t side, const SceneStyle::DrawSide& draw) {
    if (style_.on_side) return style_.on_side(context_, side, draw);
    const Frame frame = context_.frame.with(sides_[side].seen, *sides_[side].timeline);
    Context own = context_.with(frame);
    if (sides_.size() == 2) own.semantics.name_side(side == 0 ? "Left" : "Right");
    draw(own);
    own.semantics.name_side({});
  }

  void draw_cluster_of(Context& own, size_t side, const Rect& area) {
    StageStyle stage = sides_[side].stage;
    stage.is_passive = !style_.on_side;
    stage.instance = stage.is_passive ? static_cast<int>(side) : 0;
    // A message has another ID on the right.
    stage.aim = side == 1 && style_.aim == Aim::message ? Aim::nothing : style_.aim;
    if (const auto picked = sides_[side].scene.draw_cluster(own, area, stage, style_.ignores_pointer).picked)
      picked_ = picked;
  }

  void draw_single(const Rect& area) {
    const SceneLayout layout = lay_out_scene(area, phone());
    const StepScene& scene = sides_[0].scene;
    on_side(0, [&](Context& own) {
      draw_cluster_of(own, 0, layout.cluster);
      draw_story_column(own, layout.table, {{}, scene.picture(), scene.change()});
    });
  }

  void draw_side(Context& own, size_t side, const Rect& area, float words_height) {
    const SceneSide& shown = sides_[side];
    const Rect words{area.min, {area.max.x, area.min.y + write_side(&canvas(), area, shown, style_)}};
    own.semantics.add(
        "stage title", SemanticRole::heading,
        style_.tells_sides ? concat(shown.name, ": ", shown.told.headline) : shown.name,
        style_.tells_sides ? concat(shown.note, shown.note.empty() ? "" : ". ", shown.told.reason) : "",
        words);
    const float top = area.min.y + words_height,
                split = area.min.x + std::round(area.width() * kComparedClusterShare);
    draw_cluster_of(own, side, {{area.min.x - px(phone() ? 8 : 14), top}, {split, area.max.y}});
    const SubjectPicture& picture = shown.scene.picture();
    const float height = subject_picture_height(area.max.x - split, picture, compared_text_size()),
                table_top = top + std::round(std::max(area.max.y - top - height, 0.0f) / 2);
    draw_subject_picture(own, {{split, table_top}, {area.max.x, table_top + height}}, picture,
                         compared_text_size(), shown.scene.change());
  }

  void draw_comparison(const Rect& area) {
    const ComparisonPlan plan({area.width(), area.height()}, sides_, style_);
    auto& scroll = context_.memory.of<PageScroll>("comparison");
    const Within within(context_, area);
    scroll.begin(context_, area, plan.height());
    const float top = scroll.top() + plan.gap, left = area.min.x + plan.margin;
    // In a column, the remark comes first, where it is seen without scrolling.
    ImVec2 corner{left, top + (plan.is_stacked ? plan.remark : 0)};
    for (const size_t side : {0U, 1U}) {
      const Rect place{corner, {corner.x + plan.side_width, corner.y + plan.side_height(side) - plan.gap}};
      on_side(side, [&](Context& own) { draw_side(own, side, place, plan.words[side]); });
      plan.is_stacked ? corner.y += plan.side_height(0) : corner.x += plan.side_width + 2 * plan.margin;
    }
    const float split = std::round(area.middle().x), bottom = top + plan.side_height(0);
    if (!plan.is_stacked) hairline(canvas(), {split, top}, {split, bottom - plan.gap}, ink.line);
    if (plan.remark > 0) {
      const float remark_top = plan.is_stacked ? top : bottom;
      const Rect card{{left, remark_top}, {area.max.x - plan.margin, remark_top + plan.remark - plan.gap}};
      draw_remark_card(card, closing_style(), style_.remark);
      context_.semantics.add("remark", SemanticRole::text, style_.remark_label, style_.remark, card);
    }
    scroll.end(plan.height());
    scroll.handle_arrow_keys(context_);
  }

  Context& context_;
  std::span<const SceneSide> sides_;
  const SceneStyle& style_;
  std::optional<Item> picked_;
};

}  // namespace

std::optional<Item> draw_scene(Context& context, const Rect& area, std::span<const SceneSide> sides,
                               const SceneStyle& style) {
  return SidesPainter(context, sides, style).draw(area);
}

Figure with_scene(Figure figure, std::span<const SceneSide> sides, float css_width) {
  constexpr float kTableText = 15, kSpareHeight = 110;
  const SceneStyle style{.tells_sides = false};
  const bool on_phone = phone();
  use_phone(false);
  const float table_width =
      lay_out_scene({{}, {px(css_width), px(kRoomyClusterHeight)}}, false).table.width();
  const float height =
      sides.size() == 2 ? ComparisonPlan({px(css_width), 0}, sides, style).height()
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
