#include "ui/views/subjects/election/suspicion_view.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/properties/failure_detection.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kSuspicionRow = 28;

struct DetectorMeasure {
  const char* name;
  bool holds;
  std::string detail;
};

DetectorMeasure measure_completeness(const Observation& seen, const FailureDetection& detection) {
  const char* name = "Completeness";
  TimeUs longest_us = 0;
  for (const ServerId id : servers_in(detection.crashed())) {
    const std::optional<TimeUs> time_us = detection.detection_time_us(id);
    if (!time_us)
      return {name, false,
              concat(server_name(seen, id), " is suspected by ", count_of(detection.suspected_by(id)), " of ",
                     quantity(count_of(detection.running()), "server"))};
    longest_us = std::max(longest_us, *time_us);
  }
  if (detection.crashed() == 0) return {name, true, "no server is down"};
  return {name, true,
          concat(joined_names(seen, detection.crashed()), " detected by all in ", (longest_us + 500) / 1000,
                 " ms")};
}

DetectorMeasure measure_accuracy(const FailureDetection& detection) {
  uint32_t current = 0;
  for (const ServerId id : servers_in(detection.running())) current += count_of(detection.suspected_by(id));
  return {"Accuracy", current == 0,
          concat(quantity(current, "false suspicion"), " now, ", detection.false_suspicions(), " in total")};
}

DetectorMeasure measure_leader(const Observation& seen, const FailureDetection& detection) {
  const ServerId leader = detection.common_leader();
  return {"Leader", leader != 0,
          leader != 0 ? "all trust " + server_name(seen, leader) : "no running server is trusted by all"};
}

float suspicion_rows(size_t servers, const SuspicionStyle& style) {
  return static_cast<float>(servers) + (style.measures ? 4.0f : 1.0f);
}

/// Returns where the second or the third column begins.
float suspicion_column(const Rect& row, int column) {
  return std::round(row.min.x + row.width() * (column == 1 ? 0.36f : 0.74f));
}

void draw_suspicion_row(Context& context, const Rect& row, const FailureDetection& detection, ServerId id,
                        const SuspicionStyle& style) {
  const float size = std::round(13 * style.zoom), y = std::round(row.middle().y);
  const bool crashed = contains(detection.crashed(), id);
  const ServerSet wrong = style.measures ? detection.suspects(id) & detection.running() : 0;
  const ServerSet others = detection.suspects(id) & ~wrong;
  std::string suspects = joined_names(context.frame.observation, others);
  if (wrong != 0)
    suspects += concat(others != 0 ? "; " : "", "falsely ", joined_names(context.frame.observation, wrong));
  if (suspects.empty()) suspects = "nobody";
  const std::string name = server_name(context.frame.observation, id),
                    leader = detection.trusts(id) != 0
                                 ? server_name(context.frame.observation, detection.trusts(id))
                                 : "nobody";
  rounded_rect(canvas(), grown(row, -px(1)), px(5), wrong != 0 ? mix(ink.bg2, ink.danger, 0.14f) : ink.bg2, 0,
               0);
  text({row.min.x + px(10), y}, Font::semibold, size, crashed ? ink.text2 : ink.text,
       crashed ? name + " (crashed)" : name);
  context.semantics.add("detector " + name, SemanticRole::text, name + "'s failure detector",
                        crashed ? "crashed" : concat("suspects ", suspects, "; trusts ", leader), row);
  if (crashed) return;
  const bool any = detection.suspects(id) != 0;
  elided_text({suspicion_column(row, 1), y}, any ? Font::semibold : Font::regular, size,
              any ? ink.text : ink.text2, suspects,
              suspicion_column(row, 2) - suspicion_column(row, 1) - px(6));
  text({suspicion_column(row, 2), y}, Font::regular, size, ink.text, leader);
}

}  // namespace

float suspicion_view_height(const Observation& seen, const SuspicionStyle& style) {
  return px(kSuspicionRow * style.zoom) * suspicion_rows(seen.servers.size(), style);
}

void draw_suspicion_view(Context& context, const Rect& area, const SuspicionStyle& style) {
  const Observation& seen = context.frame.observation;
  const FailureDetection detection(context.frame.timeline, seen.event.number);
  const float pitch = std::min(px(kSuspicionRow * style.zoom),
                               std::floor(area.height() / suspicion_rows(seen.servers.size(), style)));
  const float margin = std::round(std::max(0.0f, area.width() - px(480 * style.zoom)) / 2),
              size = std::round(12 * style.zoom);
  Rect row{{area.min.x + margin, area.min.y}, {area.max.x - margin, area.min.y + pitch}};
  const auto next_row = [&] { row = {{row.min.x, row.max.y}, {row.max.x, row.max.y + pitch}}; };
  text({row.min.x + px(10), row.middle().y}, Font::regular, size, ink.text2, "Server");
  text({suspicion_column(row, 1), row.middle().y}, Font::regular, size, ink.text2, "Suspects");
  text({suspicion_column(row, 2), row.middle().y}, Font::regular, size, ink.text2, "Trusted leader");
  for (const ServerId id : servers_in(detection.running() | detection.crashed())) {
    next_row();
    draw_suspicion_row(context, row, detection, id, style);
  }
  if (!style.measures) return;
  for (const DetectorMeasure& measure : {measure_completeness(seen, detection), measure_accuracy(detection),
                                         measure_leader(seen, detection)}) {
    next_row();
    const float y = std::round(row.middle().y) + px(2), left = suspicion_column(row, 1);
    quorum_mark(canvas(), {row.min.x + px(14 * style.zoom), y}, 7 * style.zoom, measure.holds);
    text({row.min.x + px(28 * style.zoom), y}, Font::semibold, size, ink.text, measure.name);
    elided_text({left, y}, Font::regular, size, ink.text, measure.detail, row.max.x - left);
    context.semantics.add(concat("measured ", measure.name), SemanticRole::text, measure.name, measure.detail,
                          row);
  }
}

}  // namespace paxoscope::ui
