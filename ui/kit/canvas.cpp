// The Dear ImGui back end of Canvas, and the choice of the current canvas.
#include "ui/kit/canvas.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/layout_recorder.h"

namespace paxoscope::ui {
namespace {

class ImGuiCanvas final : public Canvas {
 public:
  explicit ImGuiCanvas(bool foreground) : foreground_(foreground) {}

  void AddLine(ImVec2 from, ImVec2 to, ImU32 colour, float thickness) override {
    list().AddLine(from, to, colour, thickness);
  }
  void AddRectFilled(ImVec2 min, ImVec2 max, ImU32 colour, float radius, ImDrawFlags corners) override {
    list().AddRectFilled(min, max, colour, radius, corners);
  }
  void AddRectOutline(const Rect& rect, ImU32 colour, float radius, float thickness) override {
    list().PathRect(rect.min, rect.max, radius);
    list().PathStroke(colour, ImDrawFlags_Closed, thickness);
  }
  void AddCircle(ImVec2 centre, float radius, ImU32 colour, int segments, float thickness) override {
    list().AddCircle(centre, radius, colour, segments, thickness);
  }
  void AddCircleFilled(ImVec2 centre, float radius, ImU32 colour, int segments) override {
    list().AddCircleFilled(centre, radius, colour, segments);
  }
  void AddPolyline(const ImVec2* points, int count, ImU32 colour, ImDrawFlags flags,
                   float thickness) override {
    list().AddPolyline(points, count, colour, flags, thickness);
  }
  void AddConvexPolyFilled(const ImVec2* points, int count, ImU32 colour) override {
    list().AddConvexPolyFilled(points, count, colour);
  }

  void AddDashedPolyline(const ImVec2* points, int count, ImU32 colour, float thickness, float on,
                         float off) override {
    const float period = on + off;
    if (period <= 0) return;
    ImDrawList& target = list();
    float phase = 0;  // The distance into the current period, which carries over corners.
    for (int i = 1; i < count; ++i) {
      const ImVec2 a = points[i - 1];
      const ImVec2 b = points[i];
      const float length = distance(a, b);
      float at = 0;
      while (at < length) {
        const bool in_dash = phase < on;
        const float run = std::max(std::min((in_dash ? on : period) - phase, length - at), 0.01f);
        if (in_dash)
          target.AddLine(lerp(a, b, at / length), lerp(a, b, (at + run) / length), colour, thickness);
        at += run;
        phase = std::fmod(phase + run, period);
      }
    }
  }

  void AddStarPolyFilled(ImVec2 centre, const ImVec2* points, int count, ImU32 colour) override {
    ImDrawList& target = list();
    // Anti-aliased edges would show as seams between the triangles.
    const ImDrawListFlags flags = target.Flags;
    target.Flags &= ~ImDrawListFlags_AntiAliasedFill;
    for (int i = 0; i < count; ++i)
      target.AddTriangleFilled(centre, points[i], points[(i + 1) % count], colour);
    target.Flags = flags;
  }

  void AddFade(ImVec2 from, float from_half, ImVec2 to, float to_half, ImU32 colour) override {
    ImDrawList& target = list();
    const ImVec2 unit = direction(from, to);
    const ImVec2 across{-unit.y, unit.x};
    const ImVec2 white = ImGui::GetFontTexUvWhitePixel();
    const ImU32 clear = with_alpha(colour, 0);
    const auto first = static_cast<int>(target._VtxCurrentIdx);
    // The last two triangles are a one-pixel fringe that smooths the long edges.
    target.PrimReserve(12, 6);
    for (const int corner : {0, 1, 2, 1, 2, 3, 0, 2, 4, 1, 3, 5})
      target.PrimWriteIdx(static_cast<ImDrawIdx>(first + corner));
    target.PrimWriteVtx(along(from, across, from_half), white, colour);
    target.PrimWriteVtx(along(from, across, -from_half), white, colour);
    target.PrimWriteVtx(along(to, across, to_half), white, clear);
    target.PrimWriteVtx(along(to, across, -to_half), white, clear);
    target.PrimWriteVtx(along(from, across, from_half + 1), white, clear);
    target.PrimWriteVtx(along(from, across, -from_half - 1), white, clear);
  }

  void AddText(const TextRun& run) override {
    ImDrawList& target = list();
    const SizedFont font = sized_font(run.face, run.css_size);
    const float ascent = std::round(font.face->Ascent * font.size / font.face->FontSize);
    target.AddText(font.face, font.size, {std::round(run.left), run.baseline - ascent}, run.colour,
                   run.text.data(), run.text.data() + run.text.size());
    register_text(run, {target.GetClipRectMin(), target.GetClipRectMax()}, foreground_);
  }

  void PushClipRect(ImVec2 min, ImVec2 max, bool intersect_with_current) override {
    list().PushClipRect(min, max, intersect_with_current);
  }
  void PopClipRect() override { list().PopClipRect(); }

 private:
  ImDrawList& list() const {
    return *(foreground_ ? ImGui::GetForegroundDrawList() : ImGui::GetBackgroundDrawList());
  }

  bool foreground_;
};

ImGuiCanvas screen_background(false);
ImGuiCanvas screen_foreground(true);
Canvas* redirect_target = nullptr;

}  // namespace

Canvas& canvas() {
  return redirect_target != nullptr ? *redirect_target : screen_background;
}
Canvas& overlay() {
  return redirect_target != nullptr ? *redirect_target : screen_foreground;
}
bool drawing_on_screen() {
  return redirect_target == nullptr;
}

CanvasRedirect::CanvasRedirect(Canvas& target) : previous_(redirect_target) {
  redirect_target = &target;
}
CanvasRedirect::~CanvasRedirect() {
  redirect_target = previous_;
}

}  // namespace paxoscope::ui
