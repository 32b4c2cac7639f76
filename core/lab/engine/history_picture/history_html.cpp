#include "engine/history_picture/history_html.h"

#include <algorithm>
#include <cmath>

#include "base/sort_items.h"
#include "base/text.h"
#include "engine/export/xml_text.h"
#include "engine/history_picture/history_layout.h"

namespace paxoscope::histories {

namespace {

constexpr float kExcerptWidth = 1000, kLaneNamesWidth = 96, kHeaderHeight = 40, kCharacterWidth = 6.7f;

constexpr char kDocumentStart[] = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
:root { color-scheme: light dark; --page: #fff; --text: #1b232c; --muted: #505d6a; --rule: #dde1e6; --bar: #d8dbde;
  --order: #4253d1; --good: #1a7f4b; --bad: #c4321c; --bad-bar: #f6d5cf; --fault: #b67800 }
@media (prefers-color-scheme: dark) { :root { --page: #0f1419; --text: #e6eaf0; --muted: #9aa7b5; --rule: #26303b; --bar: #3e464f;
  --order: #8fa2ff; --good: #4cc38a; --bad: #ff6b5e; --bad-bar: #572e2c; --fault: #e69f00 } }
body { margin: 24px; background: var(--page); color: var(--text); font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
h1 { font-size: 22px } h2 { font-size: 17px } summary { cursor: pointer; font-weight: 600; padding: 6px 0 }
.yes { color: var(--good) } .no { color: var(--bad) } .note { color: var(--muted) }
li, svg { font-family: ui-monospace, "DejaVu Sans Mono", monospace } li { font-size: 13px }
figure { display: flex; margin: 0 0 12px } figure > svg { flex: none } figure > div { overflow-x: auto }
svg { display: block; font-size: 11px } text { fill: var(--text); white-space: pre } .axis { fill: var(--muted) }
line { stroke: var(--rule) } .fault { fill: var(--fault); opacity: .16 } .fault-name { fill: var(--fault) }
g rect { fill: var(--bar); stroke: var(--muted) } .unknown rect { fill: var(--page); stroke-dasharray: 4 3 }
.conflict rect { fill: var(--bad-bar); stroke: var(--bad); stroke-width: 2.5 } .conflict text { font-weight: bold }
polyline { fill: none; stroke: var(--order); stroke-width: 1.5; opacity: .7 } circle { fill: var(--order) }
.late { stroke: var(--muted); stroke-dasharray: 2 4 } polyline, circle { pointer-events: none }
</style>
)";

std::string attribute(const char* name, float value) {
  return concat(" ", name, "=\"", std::lround(value), "\"");
}

float bar_top_of(size_t lane) {
  return kHeaderHeight + kHistoryLanePitch * static_cast<float>(lane) + kHistoryBarTop;
}

/// Returns a text element with as much of `text` as fits into `room`; nothing if that is too little to read.
std::string svg_text(float x, float baseline, float room, std::string_view text, const char* style_class) {
  if (room < 3 * kCharacterWidth) return {};
  return concat("<text class=\"", style_class, "\"", attribute("x", x), attribute("y", baseline), ">",
                xml_escaped(abbreviated(text, static_cast<size_t>(room / kCharacterWidth))), "</text>");
}

std::string svg_bar(const CheckedHistory& checked, const PlacedBar& bar, float width, bool with_key) {
  const float left = std::max(bar.left, -8.0f), right = std::min(bar.right, width + 8),
              top = bar_top_of(bar.lane);
  const char* style_class = checked.in_conflict(bar.operation)                    ? "conflict"
                            : checked.history.operations[bar.operation].pending() ? "unknown"
                                                                                  : "completed";
  const float text_left = std::max(left, 0.0f) + 5;
  const float room = std::max(std::min(right, width) - text_left - 2, 0.0f);
  const std::string label =
      checked.label(bar.operation, with_key, static_cast<size_t>(room / kCharacterWidth));
  return concat("<g class=\"", style_class, "\"><title>", xml_escaped(checked.description(bar.operation)),
                "</title><rect rx=\"4\"", attribute("x", left), attribute("y", top),
                attribute("width", right - left), attribute("height", kHistoryBarHeight), "/>",
                svg_text(text_left, top + 14, room, label, "label"), "</g>\n");
}

std::string svg_order(const std::vector<PlacedPoint>& order) {
  std::string line, marks;
  for (const PlacedPoint& point : order) {
    const float y = bar_top_of(point.lane);
    line += concat(std::lround(point.x), ",", std::lround(y), " ");
    if (point.bar_right < point.x)
      marks += concat("<line class=\"late\"", attribute("x1", point.bar_right), attribute("x2", point.x),
                      attribute("y1", y), attribute("y2", y), "/>");
    marks += concat("<circle r=\"3\"", attribute("cx", point.x), attribute("cy", y), "/>");
  }
  return order.empty() ? "" : concat("<polyline points=\"", line, "\"/>", marks, "\n");
}

std::string html_figure(const CheckedHistory& checked, const HistoryLayout& layout,
                        const HistoryViewport& viewport) {
  const float height = bar_top_of(layout.lanes());
  std::string names =
      svg_text(0, 12, kLaneNamesWidth, "event", "axis") + svg_text(0, 32, kLaneNamesWidth, "process", "axis");
  std::string shapes;
  for (const PlacedFault& fault : layout.place_faults(viewport))
    shapes +=
        concat("<rect class=\"fault\" y=\"18\"", attribute("x", fault.left),
               attribute("width", fault.right - fault.left), attribute("height", height),
               "><title>nemesis: ", xml_escaped(fault.name), "</title></rect>",
               svg_text(fault.left + 4, 32, fault.right - fault.left - 8, fault.name, "fault-name"), "\n");
  for (const PlacedTick& tick : layout.place_ticks(viewport))
    shapes +=
        concat("<line y1=\"0\"", attribute("y2", height), attribute("x1", tick.x), attribute("x2", tick.x),
               "/>", svg_text(tick.x + 4, 12, 80, concat(tick.event), "axis"), "\n");
  for (size_t lane = 0; lane < layout.lanes(); ++lane) {
    names +=
        svg_text(0, bar_top_of(lane) + 14, kLaneNamesWidth - 8, layout.lane_name(viewport, lane), "label");
    for (const PlacedBar& bar : layout.place_lane(viewport, lane))
      shapes += svg_bar(checked, bar, viewport.width, !layout.key());
  }
  if (const auto order = layout.place_order(viewport)) shapes += svg_order(*order);
  return concat("<figure><svg", attribute("width", kLaneNamesWidth), attribute("height", height), ">", names,
                "</svg><div tabindex=\"0\"><svg", attribute("width", viewport.width),
                attribute("height", height), ">\n", shapes, "</svg></div></figure>\n");
}

std::string conflict_section(const CheckedHistory& checked) {
  std::string html = "<h2>Operations that cannot be ordered</h2>\n<ul>\n";
  for (const uint32_t operation : checked.conflict.operations)
    html += concat("<li>", xml_escaped(checked.description(operation)), "</li>\n");
  const HistoryLayout layout(checked, checked.conflict_key());
  return concat(html, "</ul>\n", html_figure(checked, layout, layout.opening_viewport(kExcerptWidth)));
}

std::string key_section(const CheckedHistory& checked, const KeyOrder& key, bool open) {
  const HistoryLayout layout(checked, key.key);
  const double length = std::min(layout.extent(), static_cast<double>(kMaxHtmlEventsPerKey + 1));
  const auto failure = checked.result.verdict == Linearizable::no
                           ? layout.locate(checked.result.failing_operation)
                           : std::nullopt;
  const double from = failure ? std::clamp(failure->first - 0.9 * length, 0.0, layout.extent() - length) : 0;
  const std::string title =
      checked.history.keys[key.key].empty() ? "The register" : "Key " + checked.key_name(key.key);
  std::string html = concat(open ? "<details open>" : "<details>", "<summary>", xml_escaped(title),
                            key.verdict == Linearizable::no          ? ": not linearizable"
                            : key.verdict == Linearizable::undecided ? ": not fully checked"
                                                                     : "",
                            "</summary>\n");
  if (length < layout.extent())
    html += concat("<p class=\"note\">Only ", kMaxHtmlEventsPerKey, " of this key's ",
                   std::llround(layout.extent() - 1),
                   " events are drawn. Open the history in Paxoscope to see them all.</p>\n");
  return concat(html,
                html_figure(checked, layout,
                            {from, from + length, static_cast<float>(length * layout.readable_scale())}),
                "</details>\n");
}

/// Draws all keys in one picture, because sequential consistency is a property of them all together.
std::string sequential_sections(const CheckedHistory& checked, const std::vector<uint32_t>& order) {
  const HistoryLayout layout(checked, std::nullopt);
  const double length = std::min(layout.extent(), static_cast<double>(kMaxHtmlEventsPerKey + 1));
  std::string html = "<h2>History</h2>\n";
  if (length < layout.extent())
    html += concat("<p class=\"note\">Only the first ", kMaxHtmlEventsPerKey,
                   " events are drawn. Open the history in Paxoscope to see them all.</p>\n");
  html += html_figure(checked, layout, {0, length, static_cast<float>(length * layout.readable_scale())});
  if (order.empty()) return html;
  const size_t listed = std::min(order.size(), kMaxHtmlEventsPerKey / 2);
  html += "<h2>One valid order</h2>\n<ol>\n";
  for (size_t i = 0; i < listed; ++i)
    html +=
        concat("<li>", xml_escaped(abbreviated(operation_text(checked.history, order[i]), 240)), "</li>\n");
  html += "</ol>\n";
  if (listed < order.size())
    html += concat("<p class=\"note\">Only the first ", listed, " of ", order.size(),
                   " operations are listed.</p>\n");
  return html;
}

}  // namespace

std::string history_html(const CheckedHistory& checked) {
  const ConsistencyVerdict verdict = checked.holds();
  const std::string name = xml_escaped(checked.name);
  std::string html =
      concat(kDocumentStart, "<title>", name, ": ", checked.verdict(), "</title>\n<h1>", name,
             "</h1>\n<p><strong class=\"",
             verdict == Linearizable::yes  ? "yes"
             : verdict == Linearizable::no ? "no"
                                           : "note",
             "\">", checked.verdict(), "</strong> (", checked.summary(), "). ", checked.explanation(),
             "</p>\n<p class=\"note\">Each bar is an operation, from its invocation to its completion; point "
             "at it for details. "
             "A dashed bar has an unknown outcome, ",
             checked.sequential ? "" : "a dot is a linearization point, ",
             "and shading marks the "
             "nemesis's faults. "
             "Failed operations are left out.</p>\n");
  if (!checked.conflict.operations.empty()) html += conflict_section(checked);
  if (checked.sequential)
    return concat(html, sequential_sections(checked, checked.sequential->order), "</html>\n");

  // The key with the conflict comes first, then others that are not known to be linearizable.
  std::vector<const KeyOrder*> keys;
  keys.reserve(checked.result.keys.size());
  for (const KeyOrder& key : checked.result.keys) keys.push_back(&key);
  const auto rank = [&](const KeyOrder* key) {
    if (verdict == Linearizable::no &&
        key->key == checked.history.operations[checked.result.failing_operation].key)
      return 0;
    return key->verdict != Linearizable::yes ? 1 : 2;
  };
  sort_items(keys, [&](const KeyOrder* a, const KeyOrder* b) { return rank(a) < rank(b); });
  html += "<h2>History</h2>\n";
  for (size_t i = 0; i < std::min(keys.size(), kMaxHtmlKeys); ++i)
    html += key_section(checked, *keys[i], i == 0);
  if (keys.size() > kMaxHtmlKeys)
    html += concat("<p class=\"note\">Only ", kMaxHtmlKeys, " of the ", keys.size(),
                   " keys are drawn. Open the history in Paxoscope to see them all.</p>\n");
  return html + "</html>\n";
}

}  // namespace paxoscope::histories
