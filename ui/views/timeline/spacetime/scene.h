// A space-time diagram as plain data, in device pixels. An axis fills a Scene, and paint_scene() draws it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ui/kit/geometry.h"
#include "ui/kit/item.h"
#include "ui/kit/semantics.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

/// From back to front. The lanes' lines lie on `ground`, and the arrows on `lanes`. Only `top` is not
/// clipped.
enum class SceneLayer : uint8_t { ground, lanes, front, veil, top };

enum class GlyphShape : uint8_t {
  none,
  dot,
  ring,
  cross,
  tick,
  diamond,
  hollow_diamond,
  octagon,
  crown,
  rejection
};

struct Glyph {
  GlyphShape shape = GlyphShape::none;
  float radius = 0;
  ImU32 colour = 0;
};

struct BoxStyle {
  ImU32 fill = 0;
  ImU32 stroke = 0;
  float radius = 0;
  float thickness = 0;
  float dash = 0;  ///< The length of the outline's dashes; 0 for a solid outline.
};

struct ChipText {
  std::string text = {};
  Font face = Font::regular;
  float size = 12;  ///< In CSS pixels.
  ImU32 colour = 0;
};

/// A glyph and up to two texts, centred in a box. Any part may be missing.
struct Chip {
  ChipText first = {};
  ChipText second = {};
  Glyph glyph = {};
  BoxStyle box = {};
  /// Unless this is 0, `second` stands this far below `first`, and not beside it. A box without an outline
  /// then hides only what lies behind each line.
  float line_pitch = 0;
};

/// What a part of the diagram tells a screen reader, and how it reacts to the pointer.
struct SceneTarget {
  enum class Press : uint8_t { nothing, seek, show_branch, select_server, choose };

  Rect area = {};        ///< A label's target gets the label's own area.
  std::string key = {};  ///< Empty for a target that only the pointer can reach.
  std::string name = {};
  std::string value = {};
  std::string tooltip = {};
  Press press = Press::nothing;
  uint64_t number = 0;  ///< The event, the branch, the server, or the caller's own ID for `choose`.
  SemanticRole role = SemanticRole::text;
  bool selected = false;
  Item item = {};  ///< It lights up in all views while the pointer is here.
};

/// A process. Its line runs through the whole plot.
struct SceneLane {
  float across = 0;
  ImU32 colour = 0;
  float thickness = 0;
  Rect head = {};
  Chip name = {};
};

/// Something that lasts: a leadership, an outage, a partition or a phase.
struct SceneSpan {
  enum class Pattern : uint8_t { plain, hatched, torn };

  Rect rect = {};
  BoxStyle box = {};
  SceneLayer layer = SceneLayer::lanes;
  Pattern pattern = Pattern::plain;
};

/// A grid line, or a line across the lanes.
struct SceneLine {
  ImVec2 from = {};
  ImVec2 to = {};
  ImU32 colour = 0;
  float thickness = 0;  ///< 0 for a hairline.
  float dash = 0;
  SceneLayer layer = SceneLayer::ground;
};

/// An event that has a box or a disc of its own. Labels keep off it.
struct SceneEvent {
  Rect rect = {};
  Chip chip = {};
  SceneLayer layer = SceneLayer::front;
  std::string description = {};  ///< Names its shapes in an exported figure.
};

/// An event that is only a glyph. Labels keep off it.
struct SceneMarker {
  ImVec2 at = {};
  Glyph glyph = {};
};

/// A message, or an order between two events. Labels keep off its end.
struct SceneArrow {
  enum class End : uint8_t { none, head, cross, ring, bar };

  ImVec2 from = {};
  ImVec2 to = {};
  ImU32 colour = 0;
  float thickness = 0;
  float dash = 0;  ///< Applies only to the last segment.
  End end = End::head;
  float end_size = 0;  ///< A head's length, or another end's radius.
  ImU32 end_colour = 0;
  uint8_t bend_count = 0;
  std::array<ImVec2, 2> bends = {};
  uint64_t id = 0;         ///< The caller's own.
  uint64_t broadcast = 0;  ///< Equal for the arrows that one label may stand for.

  /// Returns where the last segment begins.
  [[nodiscard]] ImVec2 tail() const { return bend_count == 0 ? from : bends[bend_count - 1U]; }
};

/// A point of a label: {0, 0} is its top left corner, and {1, 1} its bottom right corner.
struct LabelPivot {
  float x = 0.5f;
  float y = 0.5f;
};
inline constexpr LabelPivot kLeftMiddle{0, 0.5f}, kRightMiddle{1, 0.5f};

/// Puts a label's `pivot` at `at`.
struct LabelPlace {
  ImVec2 at = {};
  LabelPivot pivot = {};
};

/// A chip that goes to the first of its places that is free, and is left out if none is.
struct SceneLabel {
  Chip chip = {};
  float padding = 0;  ///< At each side.
  float height = 0;   ///< 0: that of its first text.
  std::vector<LabelPlace> places = {};
  /// The position in Scene::arrows of the arrow that it names. Without `places`, it goes on that arrow, as
  /// near to `share` of its length as there is room.
  std::optional<size_t> arrow = {};
  float share = 0.5f;
  std::optional<Rect> bounds = {};  ///< Replaces Scene::plot.
  bool slides = false;              ///< It may move sideways to stay within its bounds.
  bool required = false;            ///< If no place is free, it takes its first one anyway.
  uint32_t group = 0;  ///< Unless this is 0, only the first label of the group that finds room is drawn.
  SceneLayer layer = SceneLayer::front;
  std::optional<SceneLine> stem = {};  ///< It is drawn from the label's edge to `stem->to`.
  Glyph stem_end = {};
  std::optional<SceneTarget> target = {};
};

struct Scene {
  Rect plot = {};  ///< The area of the lanes and arrows.
  Rect clip = plot;
  bool downwards = false;            ///< Time runs downwards, and not to the right.
  bool arrows_show_through = false;  ///< An arrow behind an event stays faintly visible.
  bool untangles_labels = false;     ///< Labels prefer places that few other arrows cross. This is slow.

  std::vector<SceneLane> lanes = {};
  std::vector<SceneSpan> spans = {};
  std::vector<SceneLine> lines = {};
  std::vector<SceneEvent> events = {};
  std::vector<SceneMarker> markers = {};
  std::vector<SceneArrow> arrows = {};  ///< From back to front.
  std::vector<SceneLabel> labels = {};  ///< The most important first.
  std::vector<SceneTarget> targets = {};
  uint32_t last_group = 0;

  uint32_t new_group() { return ++last_group; }
};

}  // namespace paxoscope::ui
