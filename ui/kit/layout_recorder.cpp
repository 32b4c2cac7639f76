#include "ui/kit/layout_recorder.h"

#include <algorithm>
#include <cassert>

namespace paxoscope::ui {
namespace {

LayoutRecorder* active_recorder = nullptr;

bool is_recording() {
  return active_recorder != nullptr && drawing_on_screen();
}

}  // namespace

LayoutRecorder::LayoutRecorder() {
  assert(active_recorder == nullptr);
  active_recorder = this;
}

LayoutRecorder::~LayoutRecorder() {
  active_recorder = nullptr;
}

void register_text(const TextRun& run, const Rect& clip, bool on_overlay) {
  if (!is_recording()) return;
  // The box reaches from the top of the capitals to about half of the descenders.
  const float em = run.css_size * scale();
  const Rect rect{{run.left, run.baseline - 0.73f * em}, {run.left + run.width, run.baseline + 0.1f * em}};
  active_recorder->boxes.push_back(
      {LayoutBox::Kind::text, rect, std::string(run.text), clip, em, run.truncated, on_overlay});
}

void register_label(const Rect& rect, std::string_view name) {
  if (!is_recording()) return;
  // The part that has scrolled out of sight overlaps nothing.
  const ImDrawList& list = *ImGui::GetBackgroundDrawList();
  const Rect shown{{rect.min.x, std::max(rect.min.y, list.GetClipRectMin().y)},
                   {rect.max.x, std::min(rect.max.y, list.GetClipRectMax().y)}};
  if (shown.height() > 0)
    active_recorder->boxes.push_back({LayoutBox::Kind::label, shown, std::string(name)});
}

void register_diagram_label(const Rect& rect, std::string_view name) {
  if (active_recorder != nullptr)
    active_recorder->boxes.push_back({LayoutBox::Kind::diagram_label, rect, std::string(name)});
}

bool has_layout_recorder() {
  return active_recorder != nullptr;
}

void register_arrowhead(const Rect& rect) {
  if (active_recorder != nullptr)
    active_recorder->boxes.push_back({LayoutBox::Kind::arrowhead, rect, "an arrowhead"});
}

void register_server(ImVec2 centre, float radius) {
  // One that has partly scrolled out of sight is under whatever follows its view.
  if (is_recording() && centre.y + radius <= ImGui::GetBackgroundDrawList()->GetClipRectMax().y)
    active_recorder->boxes.push_back({LayoutBox::Kind::server, around(centre, radius, radius), "a server"});
}

void register_cluster(const Rect& area, float server_radius) {
  if (is_recording())
    active_recorder->boxes.push_back({LayoutBox::Kind::cluster, area, "the cluster", {}, server_radius});
}

void register_scroll_area(const Rect& area) {
  if (is_recording()) active_recorder->boxes.push_back({LayoutBox::Kind::scroll_area, area});
}

void register_sheet(const Rect& area) {
  if (is_recording()) active_recorder->boxes.push_back({LayoutBox::Kind::sheet, area});
}

}  // namespace paxoscope::ui
