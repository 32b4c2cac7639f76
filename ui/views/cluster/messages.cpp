// Finding capsules: positions, batches, crowding. Drawing is in draw_messages.cpp.
#include "ui/views/cluster/messages.h"

#include <algorithm>
#include <tuple>

#include "base/sort_indexes.h"
#include "base/text.h"
#include "ui/kit/draw.h"

namespace paxoscope::ui {
namespace {

constexpr TimeUs kBatchUs = 1000;
constexpr size_t kMostMarked = 100;
/// More equal messages than this are a broadcast, which gets one label.
constexpr size_t kMaxEqualLabels = 4;

bool has_mark(MessageFamily family) {
  return family == MessageFamily::refusal || family == MessageFamily::decision;
}

const LogCell* cell_with_attempt(uint64_t attempt, const Observation& seen) {
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.attempt_id == attempt) return &cell;
  return nullptr;
}

/// "x=1", "x=1, x=2", "4 entries"
std::string carried(const MessageView& message, const Observation& seen) {
  std::string words;
  for (uint64_t attempt : message.attempts) {
    const LogCell* cell = cell_with_attempt(attempt, seen);
    if (cell == nullptr) return message.value;
    if (message.attempts.size() > 2 || (message.attempts.size() == 2 && cell->label == kEmptyEntry))
      return concat(message.attempts.size(), " entries");
    words += (words.empty() ? "" : ", ") + cell->label;
  }
  return words;
}

/// "term 2, x=1"
std::string explained(const MessageView& message, const Observation& seen) {
  const bool refusal = message.family == MessageFamily::refusal, reply = refusal || message.family == MessageFamily::reply;
  // In single-decree Paxos the value matters in both phases, because a Promise reports one.
  const bool shows_value = message.family == MessageFamily::decision || (seen.decides_one_value && !refusal && message.name != "Accepted");
  const bool vote = message.value == "yes" || message.value == "no";
  const std::string value = shows_value || vote ? message.value : reply ? "" : carried(message, seen);
  if (!message.epoch) return value;
  const std::string label = epoch_label(message.epoch);
  return concat(seen.words.epoch, " ", label, value.empty() || value == label ? "" : ", " + value);
}

/// Gives a capsule this form and the size that goes with it.
void shape_capsule(const MessageView& message, const ClusterStyle& style, CapsuleForm form, Capsule& capsule) {
  const float size = style.message_size, unit = size / 12 * scale();
  capsule.form = form;
  if (form == CapsuleForm::heartbeat || form == CapsuleForm::dot) {
    const bool numbered = capsule.count() + capsule.others > 1;
    capsule.half_width = capsule.half_height = (form == CapsuleForm::heartbeat ? 3 : capsule.in_broadcast && !numbered ? 6 : 9) * unit;
    return;
  }
  const std::string suffix = capsule_suffix(capsule);
  float width = text_width(Font::semibold, size, message.name) + (suffix.empty() ? 0 : 5 * unit + text_width(Font::mono, size, suffix));
  const bool two_lines = shows_details(capsule) && style.explains_messages;
  if (two_lines) width = std::max(width, text_width(Font::regular, size, capsule.details));
  else if (shows_details(capsule)) width += 5 * unit + text_width(Font::mono, size, capsule.details);
  capsule.half_width = std::ceil((width + (has_mark(message.family) ? 14 * unit : 0)) / 2 + (style.explains_messages ? 8 : 10) * unit);
  capsule.half_height = std::round((two_lines ? 16.5f : 11) * unit);
}

/// Picks the richest form that the link's length allows and sets the capsule's size.
void size_capsule(const MessageView& message, const ClusterStyle& style, float length, Capsule& capsule) {
  if (message.family == MessageFamily::heartbeat) return shape_capsule(message, style, CapsuleForm::heartbeat, capsule);
  for (CapsuleForm form : {CapsuleForm::full, CapsuleForm::name_only}) {
    shape_capsule(message, style, form, capsule);
    if (2 * reach(capsule.half_width, capsule.half_height, capsule.unit) + (style.explains_messages ? 12 : 24) * scale() <= length) return;
  }
  shape_capsule(message, style, CapsuleForm::dot, capsule);
}

/// One direction of one link while its messages are gone through.
struct Lane {
  ImVec2 from, unit;
  float length = 0, start = 0, end = 0;  ///< free ends for capsules
  float aside = 0;                       ///< to the right of the flight, when both directions carry capsules
};

Lane lane_of(const StageLayout& layout, ServerId from, ServerId to, bool both_ways, const ClusterStyle& style) {
  Lane lane;
  const LinkPlace* link = layout.link(from, to);
  if (link == nullptr) return lane;
  const bool forth = link->a == from;
  const ImVec2 target = forth ? link->to : link->from;
  lane.from = forth ? link->from : link->to;
  lane.unit = direction(lane.from, target);
  lane.length = distance(lane.from, target);
  lane.start = forth ? link->start_at_a : link->start_at_b;
  lane.end = forth ? link->start_at_b : link->start_at_a;
  if (both_ways) lane.aside = style.message_size * (style.explains_messages ? 1.45f : 1) / std::max(std::fabs(lane.unit.x), 0.8f) * scale();
  return lane;
}

void place_on_lane(const Lane& lane, const MessageView& message, const ClusterStyle& style, bool still, Capsule& capsule) {
  const bool dot = message.family == MessageFamily::heartbeat;
  capsule.unit = lane.unit;
  size_capsule(message, style, lane.length, capsule);
  // A lesson rests where a message has just been sent, so a long label must start clear of its sender.
  const float edge = style.explains_messages ? reach(capsule.half_width, capsule.half_height, lane.unit) + px(style.message_size) : 0;
  const float first = dot ? 0 : std::min(std::max(lane.start, edge), lane.length / 2);
  const float last = lane.length - (dot ? 0 : std::min(std::max(lane.end, edge), lane.length / 2));
  float at = first + (last - first) * capsule.progress;
  // Standing capsules of both directions: on steep links, where they are not apart by standing aside, one
  // behind another.
  const bool steep = std::fabs(lane.unit.x) < 0.8f;
  if (still && steep && lane.aside > 0 && !dot)
    at = lane.length / 2 - (12 * scale() + lane.aside * std::fabs(lane.unit.x)) / std::fabs(lane.unit.y);
  const float aside = dot ? 0 : lane.aside;
  capsule.centre = along(along(lane.from, lane.unit, at), {-lane.unit.y, lane.unit.x}, aside);
  capsule.behind = at;
  capsule.ahead = lane.length - at;
}

/// Whether two capsules of one lane would cover each other.
bool meet(const Capsule& front, const Capsule& next) {
  const float gap = distance(front.centre, next.centre);
  return gap < reach(front.half_width + next.half_width, front.half_height + next.half_height, front.unit);
}

/// As far as its size goes: the digits of its suffix, and whether the value is shown.
int size_class(const Capsule& capsule) {
  const auto of_count = [](uint32_t count, uint32_t least) { return (count > least ? 1 : 0) + (count > 9 ? 1 : 0); };
  return of_count(capsule.same, 1) + 3 * of_count(capsule.others, 0) + (capsule.same_value ? 9 : 0);
}

/// Puts a message into the capsule before it when both are one batch or there is no room. Returns whether it
/// did.
bool join(const std::vector<MessageView>& messages, const Lane& lane, const ClusterStyle& style, Capsule& front, const Capsule& next) {
  const MessageView& a = messages[front.message];
  const MessageView& b = messages[next.message];
  if (a.family == MessageFamily::heartbeat || b.family == MessageFamily::heartbeat) return false;
  if (!same_batch(a, b) && !meet(front, next)) return false;
  const int size_before = size_class(front);
  if (a.name == b.name) {
    ++front.same;
    front.same_value = front.same_value && front.details == next.details;
  } else {
    ++front.others;
  }
  if (size_class(front) != size_before) size_capsule(a, style, lane.length, front);
  return true;
}

/// Gives each broadcast one label, on its longest link, and turns its other capsules into dots.
void group_broadcasts(const std::vector<MessageView>& messages, const ClusterStyle& style, std::vector<Capsule>& capsules) {
  constexpr size_t kMaxGrouped = 256;
  if (capsules.size() <= kMaxEqualLabels || capsules.size() > kMaxGrouped) return;
  std::vector<Capsule*> group;
  for (size_t i = 0; i < capsules.size(); ++i) {
    const Capsule& first = capsules[i];
    if (first.form == CapsuleForm::heartbeat || first.in_broadcast || first.broadcast > 0) continue;
    const MessageView& sample = messages[first.message];
    group.clear();
    for (size_t j = i; j < capsules.size(); ++j) {
      const MessageView& message = messages[capsules[j].message];
      if (message.family == sample.family && message.epoch == sample.epoch && message.name == sample.name && capsules[j].details == first.details)
        group.push_back(&capsules[j]);
    }
    if (group.size() <= kMaxEqualLabels) continue;
    const auto length_of = [](const Capsule* capsule) { return std::round(capsule->behind + capsule->ahead); };
    Capsule& labelled = **std::max_element(group.begin(), group.end(), [&](const Capsule* a, const Capsule* b) { return length_of(a) < length_of(b); });
    for (Capsule* capsule : group) {
      labelled.broadcast += capsule->same;
      if (capsule == &labelled) continue;
      capsule->in_broadcast = true;
      shape_capsule(sample, style, CapsuleForm::dot, *capsule);
    }
    size_capsule(sample, style, length_of(&labelled), labelled);
  }
}

/// Moves a capsule along its link to the nearest place where nothing covers it, at most `steps` steps away. Returns whether it did.
template <class Covered>
bool step_aside(Capsule& capsule, int steps, const Covered& covered) {
  const float edge = reach(capsule.half_width, capsule.half_height, capsule.unit);
  const ImVec2 centre = capsule.centre;
  for (int step = 1; step <= steps; ++step)
    for (const float way : {-1.0f, 1.0f}) {
      const float moved = way * static_cast<float>(step) * 7 * scale();
      if (capsule.behind + moved < edge || capsule.ahead - moved < edge) continue;
      capsule.centre = along(centre, capsule.unit, moved);
      if (covered()) continue;
      capsule.behind += moved;
      capsule.ahead -= moved;
      return true;
    }
  capsule.centre = centre;
  return false;
}

/// A capsule that would lie on another one, on a server or on an obstacle gives up its value, then its name; at rest it first
/// tries to stand before or after its place. The label of a broadcast, and then who arrives first, keeps its words.
void make_room(const std::vector<MessageView>& messages, const StageLayout& layout, const ClusterStyle& style,
               const std::vector<Rect>& obstacles, bool at_rest, std::vector<Capsule>& capsules) {
  constexpr size_t kMost = 128;
  std::vector<uint32_t> placed;
  for (uint32_t i = 0; i < capsules.size(); ++i)
    if (capsules[i].form != CapsuleForm::heartbeat) placed.push_back(i);
  if (placed.size() > kMost) return;
  const auto rank = [&](uint32_t i) {
    return std::tuple(capsules[i].form == CapsuleForm::dot, capsules[i].broadcast == 0, messages[capsules[i].message].deliver_us, i);
  };
  sort_indexes(placed, [&](uint32_t a, uint32_t b) { return rank(a) < rank(b); });
  std::vector<Rect> taken = obstacles;
  for (const uint32_t index : placed) {
    Capsule& capsule = capsules[index];
    const auto covered = [&] {
      const Rect rect = capsule_rect(capsule);
      if (style.input != ClusterStyle::Input::all && !inside(rect, layout.area)) return true;
      return std::any_of(taken.begin(), taken.end(), [&](const Rect& other) { return overlap(rect, other); }) ||
             std::any_of(layout.nodes.begin(), layout.nodes.end(), [&](const NodePlace& node) { return distance(node.centre, rect) < layout.radius; });
    };
    const int steps = !at_rest ? 0 : style.explains_messages || capsule.broadcast > 0 ? 40 : 6;
    while (covered() && !step_aside(capsule, steps, covered)) {
      capsule.covered = capsule.form == CapsuleForm::dot;
      if (capsule.covered) break;
      shape_capsule(messages[capsule.message], style, shows_details(capsule) ? CapsuleForm::name_only : CapsuleForm::dot, capsule);
    }
    taken.push_back(capsule_rect(capsule));
  }
}

bool is_shown(const Frame& frame, const MessageView& message, const ClusterStyle& style) {
  if (!style.messages || message.from > kMaxServers || message.to > kMaxServers) return false;
  if (style.explains_messages && message.sent_us > frame.shown_us) return false;
  if (message.family == MessageFamily::heartbeat && !style.heartbeats) return false;
  if (message.family == MessageFamily::decision && !style.decisions) return false;
  return !is_hidden(frame, message.family, message.name);
}

/// A link's latency is drawn from a range around what is known of it; twice that is beyond any.
bool is_held(const Observation& observation, const MessageView& message) {
  for (const LinkView& link : observation.links)
    if (link.from == message.from && link.to == message.to)
      return message.deliver_us - message.sent_us > 2 * link.latency_us;
  return false;
}

using Order = std::vector<uint32_t>;

/// By way, then who arrives first.
void sort_by_lane(const std::vector<MessageView>& messages, Order& order) {
  order.resize(messages.size());
  for (uint32_t i = 0; i < order.size(); ++i) order[i] = i;
  std::sort(order.begin(), order.end(), [&](uint32_t left, uint32_t right) {
    const MessageView& a = messages[left];
    const MessageView& b = messages[right];
    if (a.from != b.from) return a.from < b.from;
    if (a.to != b.to) return a.to < b.to;
    if (a.deliver_us != b.deliver_us) return a.deliver_us < b.deliver_us;
    return a.id < b.id;
  });
}

}  // namespace

float flight_progress(const MessageView& message, TimeUs shown_us, bool reduced_motion) {
  if (reduced_motion || message.deliver_us <= message.sent_us) return 0.5f;
  const double share = static_cast<double>(shown_us - message.sent_us) /
                       static_cast<double>(message.deliver_us - message.sent_us);
  return static_cast<float>(std::clamp(share, 0.0, 1.0));
}

bool same_batch(const MessageView& a, const MessageView& b) {
  return a.from == b.from && a.to == b.to && a.family == b.family && a.name == b.name &&
         std::abs(a.sent_us - b.sent_us) <= kBatchUs && std::abs(a.deliver_us - b.deliver_us) <= kBatchUs;
}

void place_messages(const Frame& frame, const StageLayout& layout, std::vector<Capsule>& capsules, const ClusterStyle& style,
                    const std::vector<Rect>& obstacles) {
  const std::vector<MessageView>& messages = frame.observation.messages;
  capsules.clear();
  Order order;
  sort_by_lane(messages, order);
  ServerSet carries[kMaxServers + 1] = {};  // [from] → servers that get a capsule from it
  for (const MessageView& message : messages) {
    if (message.family == MessageFamily::heartbeat || !is_shown(frame, message, style)) continue;
    carries[message.from] |= server_bit(message.to);
  }
  // A lesson shows which message is ahead even with reduced motion, because it jumps from one rest to the next.
  const bool still = frame.reduced_motion && !style.explains_messages;
  Lane lane;
  ServerId from = 0, to = 0;
  size_t last_on_lane = SIZE_MAX;
  for (uint32_t i : order) {
    const MessageView& message = messages[i];
    if (!is_shown(frame, message, style)) continue;
    if (message.from != from || message.to != to) {
      from = message.from, to = message.to;
      last_on_lane = SIZE_MAX;
      lane = lane_of(layout, from, to, contains(carries[from], to) && contains(carries[to], from), style);
    }
    if (lane.length <= 0) continue;
    Capsule capsule;
    capsule.message = i;
    capsule.progress = flight_progress(message, frame.shown_us, still);
    capsule.details = style.explains_messages ? explained(message, frame.observation) : message.value;
    place_on_lane(lane, message, style, still, capsule);
    if (last_on_lane != SIZE_MAX && join(messages, lane, style, capsules[last_on_lane], capsule)) continue;
    if (capsules.size() < kMostMarked && !style.explains_messages) capsule.held = is_held(frame.observation, message);
    capsules.push_back(std::move(capsule));
    if (message.family != MessageFamily::heartbeat) last_on_lane = capsules.size() - 1;
  }
  group_broadcasts(messages, style, capsules);
  // While a lesson moves, its messages keep their labels and may pass over each other.
  if (style.explains_messages && frame.playing) return;
  make_room(messages, layout, style, obstacles, style.explains_messages || frame.shown_us == frame.observation.time_us, capsules);
}

std::string capsule_suffix(const Capsule& capsule) {
  std::string suffix = capsule.count() > 1 ? concat("\xc3\x97", capsule.count()) : "";
  if (capsule.others > 0) suffix += concat(suffix.empty() ? "+" : " +", capsule.others);
  return suffix;
}

bool shows_details(const Capsule& capsule) {
  return capsule.form == CapsuleForm::full && capsule.same_value && !capsule.details.empty();
}

Rect capsule_rect(const Capsule& capsule) {
  const ImVec2 c{std::round(capsule.centre.x), std::round(capsule.centre.y)};
  return around(c, capsule.half_width, capsule.half_height);
}

std::string message_name(const MessageView& message) {
  return concat(message.name, message.value.empty() ? "" : " ", message.value, " from ", server_label(message.from), " to ",
                server_label(message.to));
}

}  // namespace paxoscope::ui
