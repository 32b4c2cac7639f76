#include "ui/views/timeline/time_messages.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/timeline/spacetime/in_sight.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "ui/views/timeline/spacetime/message_arrows.h"

namespace paxoscope::ui {
namespace {

constexpr float kApart = 10;            // CSS pixels per message from which single arrows are well apart
constexpr size_t kMaxInSight = 20'000;  // With more arrows, beads would say as little as they do.
constexpr size_t kMaxBefore = 4096, kEarlier = 64, kMaxOpened = 64;

std::string count_words(const MessageRun& run) {
  return concat("\xc3\x97", run.count);
}

/// Returns the runs among the arrows in view, and on either side among the rest of the stretch that the
/// outermost ones belong to.
std::vector<MessageRun> runs_in_sight(const Timeline& timeline, const Lanes& lanes) {
  const std::vector<ArrowRecord>& arrows = timeline.arrows;
  const Stretch<ArrowRecord> seen = arrows_in(timeline, lanes.from_us, lanes.to_us);
  if (seen.last - seen.first > static_cast<std::ptrdiff_t>(kMaxInSight)) return {};
  auto first = static_cast<size_t>(seen.first - arrows.data()),
       last = static_cast<size_t>(seen.last - arrows.data());
  const auto same = [&](size_t a, size_t b) { return arrows[a].family == arrows[b].family; };
  for (size_t steps = 0; steps < kMaxBefore && first > 0 && first < last && same(first - 1, first); ++steps)
    --first;
  for (size_t steps = 0; steps < kMaxBefore && last > first && last < arrows.size() && same(last - 1, last);
       ++steps)
    ++last;
  // What was sent before and what is sent soon after may touch them.
  first -= std::min(first, kEarlier);
  last = std::min(last + kEarlier, arrows.size());
  return message_runs(arrows, first, last);
}

/// Returns the room that the leaders' labels want, each at the start of its bar.
LabelRoom room_beside_leader_labels(const Frame& frame, const Lanes& lanes) {
  LabelRoom room;
  for (const LeaderSpan& span : frame.timeline.leaders) {
    if (!lanes.overlaps(span.from_us, end_of(span.to_us, frame.timeline))) continue;
    const float left = std::max(lanes.x_of(span.from_us), lanes.left), y = lanes.y_of(span.server);
    const float width = px(60) + text_width(Font::regular, 12, epoch_name(frame.observation, span.epoch));
    room.reserve({{left, y - 1}, {left + width, y + 1}});
  }
  return room;
}

/// Returns the bead of the arrow at this position in the timeline, or null.
const Bead* bead_of(const std::vector<Bead>& beads, size_t arrow) {
  const auto after = std::partition_point(beads.begin(), beads.end(),
                                          [&](const Bead& bead) { return bead.run.last < arrow; });
  return after != beads.end() && after->run.first <= arrow ? &*after : nullptr;
}

/// Arrows of one kind on one link that nobody could tell apart are drawn once, so the diagram's width bounds
/// their number.
class Crowd {
 public:
  /// Returns whether another like it has been drawn right beside it.
  bool covers(const Lanes& lanes, const ArrowRecord& arrow) {
    if (arrow.from > kMaxServers || arrow.to > kMaxServers) return false;
    const Drawn one{lanes.x_of(arrow.sent_us), lanes.x_of(arrow.end_us), &arrow.epoch};
    Drawn& last = drawn_[arrow.from][arrow.to][static_cast<size_t>(arrow.family) % kFamilies];
    const float apart = px(2.5f);
    const bool same = last.epoch != nullptr && *last.epoch == arrow.epoch;
    if (same && std::abs(last.from - one.from) < apart && std::abs(last.to - one.to) < apart) return true;
    last = one;
    return false;
  }

 private:
  static constexpr size_t kFamilies = 8;
  struct Drawn {
    float from = 0, to = 0;
    const Epoch* epoch = nullptr;  ///< Null until one has been drawn.
  };
  Drawn drawn_[kMaxServers + 1][kMaxServers + 1][kFamilies];
};

/// A lost message ends halfway, and one in flight as far as it has come.
SceneArrow timed_arrow(const Timeline& timeline, const RunAxis& axis, const RequestColours& colours,
                       const ArrowRecord& message, ArrowEmphasis emphasis) {
  const ImVec2 from = lane_contact(timeline, axis, {0, message.sent_us}, message.from, message.to);
  ImVec2 to = lane_contact(timeline, axis, {0, message.end_us}, message.to, message.from);
  if (never_arrives(message.fate) || message.fate == MessageFate::unknown) to = lerp(from, to, 0.55f);
  if (message.fate == MessageFate::flying && message.end_us > message.sent_us) {
    const auto flown = static_cast<float>(timeline.last_time_us - message.sent_us);
    to =
        lerp(from, to, std::clamp(flown / static_cast<float>(message.end_us - message.sent_us), 0.05f, 1.0f));
  }
  SceneArrow arrow = message_arrow(colours, message, from, to, message.fate, emphasis);
  arrow.dash = 0;  // Its length shows that it is in flight.
  return arrow;
}

}  // namespace

std::vector<Bead> place_beads(const Frame& frame, const Lanes& lanes, const TimelineView& view) {
  const std::vector<ArrowRecord>& arrows = frame.timeline.arrows;
  LabelRoom room = room_beside_leader_labels(frame, lanes);
  const float half_height = std::min(px(8), std::floor(lanes.pitch / 2 - px(1)));
  std::vector<Bead> beads;
  for (const MessageRun& run : runs_in_sight(frame.timeline, lanes)) {
    const float from = lanes.x_of(run.from_us), to = lanes.x_of(run.to_us);
    const float left = std::max(from, lanes.left), right = std::min(to, lanes.right);
    if (right < left || to - from > px(kApart) * static_cast<float>(run.count)) continue;
    if (is_hidden(frame, arrows[run.first].family, type_of(arrows[run.first]))) continue;
    if (lane_position(lanes.servers, run.sender) == lanes.servers.size()) continue;
    const float half =
        std::ceil((text_width(Font::mono, 11, count_words(run)) + px(run.lost > 0 ? 24 : 12)) / 2);
    const bool open = std::any_of(view.opened.begin(), view.opened.end(), [&](uint64_t id) {
      return id >= arrows[run.first].message_id && id <= arrows[run.last].message_id;
    });
    for (const float share : {0.5f, 0.75f, 0.25f}) {
      const float low = lanes.left + half, x = std::round(left + (right - left) * share);
      const ImVec2 middle{std::clamp(x, low, std::max(low, lanes.right - half)), lanes.y_of(run.sender)};
      if (!room.take(around(middle, half + px(2), half_height))) continue;
      beads.push_back({run, around(middle, half, half_height), open});
      break;
    }
  }
  return beads;
}

void add_beads(const Frame& frame, Scene& scene, const Lanes& lanes, const std::vector<Bead>& beads) {
  for (const Bead& bead : beads) {
    const MessageRun& run = bead.run;
    const ArrowRecord& first = frame.timeline.arrows[run.first];
    const std::string what = run.heartbeats ? "heartbeats" : concat(first.name, " messages");
    const std::string label =
        concat(run.count, " ", what, " from ", time_label(run.from_us), " to ", time_label(run.to_us));
    const std::string lost = run.lost > 0 ? concat(run.lost, " lost") : "";
    // A bracket shows how far the run reaches.
    const float from = lanes.x_of(run.from_us), to = lanes.x_of(run.to_us), y = bead.rect.middle().y;
    for (const Rect& line : {Rect{{from, y - px(4)}, {from, y + px(4)}},
                             Rect{{to, y - px(4)}, {to, y + px(4)}}, Rect{{from, y}, {to, y}}})
      scene.lines.push_back({line.min, line.max, ink.neutral.stroke, 0, 0, SceneLayer::front});
    const ImU32 outline = bead.open || hovered(bead.rect) ? ink.text : ink.neutral.stroke;
    scene.events.push_back(
        {bead.rect,
         {.first = {count_words(run), Font::mono, 11, ink.text},
          .glyph = {run.lost > 0 ? GlyphShape::cross : GlyphShape::none, px(3), ink.danger},
          .box = {bead.open ? ink.bg3 : ink.bg0, outline, px(8), 1.5f * scale()}},
         SceneLayer::front,
         label});
    scene.targets.push_back({bead.rect, concat("run ", first.message_id), label, lost,
                             concat(label, lost.empty() ? "" : ", ", lost), SceneTarget::Press::choose,
                             static_cast<uint64_t>(&bead - beads.data()), SemanticRole::toggle, bead.open});
  }
}

void toggle_bead(const Timeline& timeline, const Bead& bead, TimelineView& view) {
  const uint64_t low = timeline.arrows[bead.run.first].message_id,
                 high = timeline.arrows[bead.run.last].message_id;
  if (bead.open)
    return void(std::erase_if(view.opened, [&](uint64_t id) { return id >= low && id <= high; }));
  if (view.opened.size() >= kMaxOpened) view.opened.erase(view.opened.begin());
  view.opened.push_back(low);
}

void add_time_messages(const Context& context, Scene& scene, const Lanes& lanes, const RunAxis& axis,
                       const std::vector<Bead>& beads) {
  const Frame& frame = context.frame;
  const Timeline& timeline = frame.timeline;
  const bool shows_heartbeats =
      lanes.pixels_per_us() * 1000 > 1.2;  // From further away, they are only noise.
  std::vector<uint64_t> carriers;          // The messages in flight that hold the proposal under the pointer.
  for (const MessageView& message : frame.observation.messages)
    if (carries_lit(context.selection, message)) carriers.push_back(message.id);
  const uint64_t now = frame.observation.event.number;
  const std::vector<uint64_t>& path = context.selection.path;
  const RequestColours colours(frame.observation, timeline);
  Crowd crowd;
  // Heartbeats come first, so that what matters lies on top.
  for (const bool heartbeats : {true, false}) {
    for (const ArrowRecord& message : arrows_in(timeline, lanes.from_us, lanes.to_us)) {
      if ((message.family == MessageFamily::heartbeat) != heartbeats) continue;
      if (!lanes.overlaps(message.sent_us, message.end_us) || message.from == message.to ||
          is_in_tray(message))
        continue;
      const bool on_path = std::find(path.begin(), path.end(), message.message_id) != path.end();
      const Bead* bead = bead_of(beads, static_cast<size_t>(&message - timeline.arrows.data()));
      const bool is_noise = heartbeats && !shows_heartbeats && bead == nullptr;
      if (!on_path && (is_noise || is_hidden(frame, message.family, type_of(message)))) continue;
      const bool lit = is_message_lit(context.selection, message) ||
                       std::find(carriers.begin(), carriers.end(), message.message_id) != carriers.end();
      if (!lit && bead != nullptr && !bead->open) continue;
      const bool is_present = now != 0 && (message.sent_event == now || message.end_event == now);
      if (message.fate == MessageFate::delivered && !lit && !is_present && crowd.covers(lanes, message))
        continue;
      const ArrowEmphasis emphasis = lit                          ? ArrowEmphasis::current
                                     : heartbeats                 ? ArrowEmphasis::faint
                                     : is_present || message.held ? ArrowEmphasis::strong
                                                                  : ArrowEmphasis::normal;
      scene.arrows.push_back(timed_arrow(timeline, axis, colours, message, emphasis));
    }
  }
}

}  // namespace paxoscope::ui
