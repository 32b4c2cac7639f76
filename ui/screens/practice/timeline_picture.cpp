#include "ui/screens/practice/timeline_picture.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "exam/kind_numbers.h"
#include "ui/views/subjects/election/suspicion_view.h"
#include "ui/views/subjects/subject_view.h"
#include "ui/views/timeline/clocks/clock_diagram.h"
#include "ui/views/timeline/clocks/clock_picture.h"

namespace paxoscope::ui {
namespace {

/// Returns a list of the vector timestamps if the diagram has no room for them in its boxes, and would leave
/// out its earliest events. Otherwise the picture is empty.
SubjectPicture vectors_without_room(Context& context, const Rect& area, const exam::Question& question,
                                    float zoom) {
  const LogicalClocks clocks(context.frame.timeline, question.at.event,
                             {.separate_events = context.frame.scenario.separate_events});
  ClockDiagram diagram(context, clocks, area, {Timestamps::vector, zoom});
  SubjectPicture list;
  if (diagram.place_up_to(clocks.size() - 1) == 0 || diagram.place_up_to(clocks.size() - 1, false) == 0)
    return list;
  std::vector<ServerId> servers;
  servers.reserve(context.frame.observation.servers.size());
  for (const ServerView& server : context.frame.observation.servers) servers.push_back(server.id);
  for (const ServerId server : servers)
    for (size_t event = 0; event < clocks.size(); ++event)
      if (clocks[event].name.server == server)
        list.conclusion.push_back(
            {concat(event_label(clocks[event].name), ": ", vector_label(clocks, event, servers))});
  return list;
}

}  // namespace

void draw_timeline_picture(Context& context, const Rect& area, const LessonLook& look,
                           const exam::Question& question) {
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const bool roomy = area.width() >= px(540) && area.height() >= px(300);
  const float zoom = roomy ? 7.0f / 6 : 1;
  const auto centred = [&](float height) {
    const float spare = std::floor(std::max(0.0f, area.height() - height) / 2);
    return Rect{{area.min.x + px(roomy ? 40 : 12), area.min.y + spare},
                {area.max.x - px(12), area.max.y - spare}};
  };
  if (question.kind == exam::kLogicalClocksKind) {
    StepFocus focus{.view = look.hides ? StepView::events : exam::explaining_view(question)};
    const float height = clock_picture_height(look.seen, zoom);
    Rect diagram = centred(height);
    const SubjectPicture list = focus.view == StepView::vector_clocks
                                    ? vectors_without_room(of_look, diagram, question, zoom)
                                    : SubjectPicture();
    if (!list.conclusion.empty()) {
      const float list_height = subject_picture_height(diagram.width(), list, kMinPictureText);
      const Rect both = centred(height + list_height);
      diagram = {both.min, {both.max.x, both.max.y - list_height}};
      draw_subject_picture(of_look, {{both.min.x, diagram.max.y}, both.max}, list, kMinPictureText);
      focus.view = StepView::events;
    }
    return draw_clock_picture(of_look, diagram, focus, zoom, !look.hides);
  }
  // The measurements are of the strong properties, so they would mislead in a question on the weak ones.
  const SuspicionStyle style{.zoom = zoom, .measures = false};
  draw_suspicion_view(of_look, centred(suspicion_view_height(look.seen, style)), style);
}

}  // namespace paxoscope::ui
