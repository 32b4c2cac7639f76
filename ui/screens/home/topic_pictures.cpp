#include "ui/screens/home/topic_pictures.h"

#include <algorithm>
#include <string_view>

#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"

namespace paxoscope::ui {
namespace {

/// Draws in CSS pixels relative to a picture's centre.
class Sketch {
 public:
  explicit Sketch(ImVec2 centre) : centre_(centre) {}

  [[nodiscard]] ImVec2 at(float x, float y) const { return {centre_.x + px(x), centre_.y + px(y)}; }

  /// Draws a box in the colours of the ballot `epoch`: filled if it is `committed`, else outlined.
  void cell(float x, float y, float width, std::string_view label, int epoch, bool committed = true) const {
    const EpochColours& colours = ink.epochs[epoch];
    rounded_rect(canvas(), around(at(x, y), px(width / 2), px(11)), px(4), committed ? colours.fill : 0,
                 colours.stroke, px(1));
    text(canvas(), at(x, y), Align::centre, Font::mono, 12, ink.text, label);
  }
  void server(float x, float y, float radius, std::string_view name, const EpochColours& colours) const {
    canvas().AddCircleFilled(at(x, y), px(radius), colours.fill);
    canvas().AddCircle(at(x, y), px(radius), colours.stroke, 0, line_width(1.5f));
    text(canvas(), at(x, y), Align::centre, Font::semibold, 12, ink.text, name);
  }
  void label(float x, float y, std::string_view words, Align align = Align::centre) const {
    text(canvas(), at(x, y), align, Font::regular, 12, ink.text2, words);
  }
  void arrow(ImVec2 from, ImVec2 to, ImU32 colour) const {
    const ImVec2 tail = at(from.x, from.y), tip = at(to.x, to.y);
    canvas().AddLine(tail, tip, colour, line_width(1));
    arrow_head(canvas(), tip, direction(tail, tip), px(6), colour);
  }

 private:
  ImVec2 centre_;
};

constexpr int kBlue = 0, kOrange = 1, kPink = 2;
constexpr const char* kSketchServers[] = {"A", "B", "C"};

}  // namespace

void draw_ballots_picture(ImVec2 centre, float progress) {
  const Sketch sketch(centre);
  sketch.cell(-70, -22, 42, "1·A", kBlue);
  if (progress > 0.2f) {
    sketch.label(-35, -22, "<");
    sketch.cell(0, -22, 42, "2·C", kOrange);
  }
  if (progress > 0.4f) {
    sketch.label(35, -22, "<");
    sketch.cell(70, -22, 42, "2·E", kPink);
  }
  const float x = -24 + 28 * eased(progress);
  const EpochColours& pink = ink.epochs[kPink];
  canvas().AddLine(sketch.at(x - 76, 28), sketch.at(x - 44, 28), pink.stroke, px(2.5f));
  rounded_rect(canvas(), around(sketch.at(x, 28), px(46), px(11)), px(11), pink.fill, pink.stroke, px(1));
  text(canvas(), sketch.at(x, 28), Align::centre, Font::semibold, 12, ink.text, "Prepare 2·E");
  arrow_head(canvas(), sketch.at(x + 60, 28), {1, 0}, px(9), pink.stroke);
}

void draw_leader_change_picture(ImVec2 centre, float progress) {
  const Sketch sketch(centre);
  const ImU32 blue = ink.epochs[kBlue].stroke, orange = ink.epochs[kOrange].stroke;
  const float now = -84 + 184 * progress;
  for (int lane = 0; lane < 3; ++lane) {
    const float y = 36 * static_cast<float>(lane - 1);
    sketch.label(-98, y, kSketchServers[lane]);
    if (lane == 0) continue;
    canvas().AddLine(sketch.at(-84, y), sketch.at(std::min(now, 12.0f), y), blue, line_width(2));
    if (now > 12)
      canvas().AddLine(sketch.at(12, y), sketch.at(std::min(now, lane == 2 ? 36.0f : now), y), orange,
                       line_width(2));
  }
  sketch.cell(-52, -36, 64, "1·A", kBlue);
  if (now > -50) {
    sketch.arrow({-72, -25}, {-60, -2}, blue);
    sketch.arrow({-72, -25}, {-54, 34}, blue);
  }
  if (now > -12) {
    cross(canvas(), sketch.at(-11, -36), px(4), ink.danger, line_width(1.5f));
    sketch.label(0, -36, "crashed", Align::left);
  }
  if (now > 22) sketch.arrow({8, 36}, {22, 2}, orange);
  if (now > 36) sketch.arrow({22, 0}, {35, 30}, orange);
  if (now > 60) sketch.cell(68, 36, 64, "2·C", kOrange);
}

void draw_logs_picture(ImVec2 centre, float progress) {
  constexpr const char* kEntries[] = {"x=1", "y=4", "x=2", "z=7"};
  const Sketch sketch(centre);
  for (int row = 0; row < 3; ++row) {
    const float y = 32 * static_cast<float>(row - 1);
    sketch.server(-92, y, 11, kSketchServers[row], ink.neutral);
    for (int index = 0; index < (row == 0 ? 4 : 3); ++index) {
      const float arrival = static_cast<float>(3 * index + row) / 12;
      if (progress < arrival) continue;
      const bool committed = progress > arrival + 0.2f && index < (row == 2 ? 2 : 3);
      sketch.cell(-54 + 45 * static_cast<float>(index), y, 40, kEntries[index], index < 2 ? kBlue : kPink,
                  committed);
    }
  }
}

void draw_traitor_picture(ImVec2 centre, float progress) {
  constexpr const char* kBackups[] = {"B", "C", "D"};
  const Sketch sketch(centre);
  draw_horns(sketch.at(-76, 0), px(16));
  sketch.server(-76, 0, 16, "A", {.stroke = ink.danger, .fill = ink.neutral.fill});
  for (int row = 0; row < 3; ++row) {
    const float y = 36 * static_cast<float>(row - 1);
    const int colour = row < 2 ? kBlue : kOrange;
    sketch.server(80, y, 13, kBackups[row], ink.neutral);
    if (progress < 0.25f * static_cast<float>(row + 1)) continue;
    sketch.arrow({-54, y / 4}, {12, y}, ink.epochs[colour].stroke);
    sketch.cell(38, y, 40, row < 2 ? "x=1" : "y=2", colour, false);
  }
}

void draw_futures_picture(ImVec2 centre, float progress) {
  const Sketch sketch(centre);
  const bool is_settled = progress > 0.7f;
  const float pushed = 72 * eased(std::clamp(2 * progress - 0.4f, 0.0f, 1.0f));
  const auto draw_column = [&](float x, const char* command, const char* shadow, int ballot,
                               const char* future, ImU32 colour) {
    sketch.cell(x, -38, 60, command, ballot, false);
    sketch.cell(x, -12, 60, shadow, ballot);
    if (future == nullptr) return;
    canvas().AddLine(sketch.at(x, -1), sketch.at(x, 26), colour, line_width(1.5f));
    text(canvas(), sketch.at(x, 38), Align::centre, Font::semibold, 12, colour, future);
  };
  draw_column(-70, "x=1", "A#1", kBlue, "Resolved", ink.ok);
  if (progress > 0.6f) draw_column(-2, "w=4", "D#1", kOrange, nullptr, 0);
  draw_column(pushed - 2, "z=3", "A#2", kBlue, is_settled ? "Cancelled" : "Pending",
              is_settled ? ink.danger : ink.text2);
}

void draw_reconfiguration_picture(ImVec2 centre, float progress) {
  const Sketch sketch(centre);
  const bool switched = progress > 0.6f;
  const EpochColours& members = ink.epochs[switched ? kOrange : kBlue];
  const float shift = 48 * eased(std::clamp(2 * progress - 0.8f, 0.0f, 1.0f));
  dashed_rect(canvas(), sketch.at(-100, -52), sketch.at(48, 0), px(24), ink.line2, px(1), px(4), px(3));
  rounded_rect(canvas(), sketch.at(-96 + shift, -48), sketch.at(48 + shift, 4), px(24), ink.bg2, ink.link,
               px(1));
  sketch.server(-72, -24, 14, "C", switched ? ink.neutral : members);
  sketch.server(-24, -22, 14, "A", members);
  sketch.server(24, -22, 14, "B", members);
  sketch.server(72, -22, 14, "D", switched ? members : ink.neutral);
  sketch.cell(-84, 36, 38, "x=1", kBlue);
  sketch.cell(-42, 36, 38, "y=4", kBlue);
  if (progress > 0.25f) {
    octagon(canvas(), sketch.at(0, 36), px(19), mix(ink.bg0, ink.danger, 0.3f), ink.danger, px(1));
    text(canvas(), sketch.at(0, 36), Align::centre, Font::semibold, 12, ink.text, "stop");
  }
  if (progress > 0.75f) sketch.cell(42, 36, 38, "x=2", kOrange);
  if (progress > 0.9f) sketch.cell(84, 36, 38, "z=7", kOrange, false);
}

}  // namespace paxoscope::ui
