// Placing messages on their links. Their text is in message_label.cpp, and their drawing in
// draw_messages.cpp.
#include "ui/views/cluster/messages.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>
#include <span>
#include <tuple>

#include "base/sort_indexes.h"
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/views/cluster/message_label.h"
#include "ui/views/logs/byzantine_marks.h"

namespace paxoscope::ui {
namespace {

/// More labels than this cannot be read at once, and looking for room for them would slow the frame down.
constexpr size_t kMaxLabels = 10;
constexpr size_t kMaxLabelSearches = 24;
/// Outside a lesson, messages from earlier steps get labels only until there are this many in all.
constexpr size_t kMaxLabelsWithEarlier = 4;
/// More equal messages than this are a broadcast, of which only two get a label.
constexpr size_t kMaxEqualLabels = 4;
/// Among more messages than this, a lesson step labels only those that it emphasizes.
constexpr size_t kMaxLabelsBesideEmphasis = 6;
/// More messages than this would pile up at the ends of their links if each left room for a label.
constexpr size_t kMaxSpacedMessages = 16;
/// With more messages than this, dots stay where they are even if something covers them.
constexpr size_t kMaxMovedDots = 128;

/// A message's latency is drawn from a range around its link's, and never reaches twice that.
bool is_message_held(const Observation& observation, const MessageView& message) {
  if (is_in_tray(message)) return false;
  if (message.held) return true;
  for (const LinkView& link : observation.links)
    if (link.from == message.from && link.to == message.to)
      return message.deliver_us - message.sent_us > 2 * link.latency_us;
  return false;
}

/// Returns the tray's messages that are drawn: on each link, the newest waiting and the newest withheld one.
/// A silent traitor would otherwise fill the picture with messages that never move.
std::vector<const MessageView*> shown_from_tray(const std::vector<MessageView>& messages) {
  std::vector<const MessageView*> shown;
  for (const MessageView& message : messages) {
    if (!is_in_tray(message)) continue;
    const auto alike = std::find_if(shown.begin(), shown.end(), [&](const MessageView* other) {
      return other->from == message.from && other->to == message.to && other->tray == message.tray;
    });
    if (alike == shown.end())
      shown.push_back(&message);
    else
      *alike = &message;
  }
  return shown;
}

bool sent_in_this_step(const Frame& frame, const MessageView& message) {
  const ArrowRecord* arrow = frame.timeline.arrow(message.id);
  return arrow != nullptr ? arrow->sent_event == frame.observation.event.number
                          : message.sent_us == frame.observation.time_us;
}

float link_length(const Capsule& capsule) {
  return capsule.behind + capsule.ahead;
}

/// Moves a capsule to `behind` from the start of its link, and `aside` to the right of it.
void move_capsule(Capsule& capsule, float behind, float aside) {
  const float forward = behind - capsule.behind;
  capsule.centre = along(along(capsule.centre, capsule.unit, forward), {-capsule.unit.y, capsule.unit.x},
                         aside - capsule.aside);
  capsule.ahead -= forward;
  capsule.behind = behind;
  capsule.aside = aside;
}

/// Returns how near to an end of its link a capsule's centre may come.
float end_margin(const Capsule& capsule) {
  if (capsule.form == CapsuleForm::heartbeat) return 0;
  const float edge = reach(capsule.half_width, capsule.half_height, capsule.unit);
  return std::min(edge + px(capsule.labelled() ? 12 : 4), link_length(capsule) / 2);
}

/// Returns where along its link a capsule belongs if nothing is in its way.
float natural_place(const Capsule& capsule) {
  const float margin = end_margin(capsule);
  return margin + (link_length(capsule) - 2 * margin) * capsule.progress;
}

/// Returns a capsule's rectangle, enlarged to hold its arrowhead, without which its direction would be
/// unclear.
Rect rect_with_arrowhead(const Capsule& capsule) {
  const Rect rect = capsule_rect(capsule);
  const float edge = capsule.labelled() ? exit_distance(capsule, capsule.unit) : capsule.half_width;
  const ImVec2 tip = along(capsule.labelled() ? capsule.on_link() : rect.middle(), capsule.unit,
                           edge + px(capsule.labelled() ? 15 : 6));
  return {{std::min(rect.min.x, tip.x), std::min(rect.min.y, tip.y)},
          {std::max(rect.max.x, tip.x), std::max(rect.max.y, tip.y)}};
}

/// The parts of the cluster view that a message must not cover.
class Occupancy {
 public:
  Occupancy(const StageLayout& layout, const std::vector<Rect>& obstacles)
      : layout_(layout), obstacles_(obstacles) {}

  /// Takes the capsule's place, and returns a handle for `release`.
  size_t take(const Capsule& capsule) {
    taken_.push_back(rect_with_arrowhead(capsule));
    return taken_.size() - 1;
  }
  void release(size_t handle) { taken_[handle] = {}; }

  bool is_free(const Capsule& capsule) const {
    const Rect rect = capsule_rect(capsule);
    const float clearance = layout_.radius * (capsule.labelled() ? std::min(layout_.ring, 1.25f) : 1);
    const auto hits_server = [&](const NodePlace& node) {
      return overlap(around(node.centre, clearance, clearance), rect) &&
             distance(node.centre, rect) < clearance;
    };
    const auto hits_any = [](const Rect& one, const std::vector<Rect>& others) {
      return std::any_of(others.begin(), others.end(),
                         [&](const Rect& other) { return overlap(one, other); });
    };
    return inside(rect, layout_.field) && !hits_any(grown(rect_with_arrowhead(capsule), px(2)), taken_) &&
           !hits_any(rect, obstacles_) &&
           std::none_of(layout_.nodes.begin(), layout_.nodes.end(), hits_server);
  }

  /// Moves a capsule to the nearest free place at most `range` along its link. It tries the distances from
  /// the link in `offsets` in order, each on both sides. Returns false, and moves nothing, if there is none.
  bool move_to_free_place(Capsule& capsule, float range, std::span<const float> offsets) const {
    const float start = capsule.behind;
    const float step = px(6);
    const float margin = end_margin(capsule) / 2;
    const float last = link_length(capsule) - margin;
    const int steps = static_cast<int>(std::min(range, link_length(capsule)) / step);
    const ImVec2 centre = capsule.centre;
    for (const float offset : offsets) {
      for (int i = 0; i <= 2 * steps; ++i) {
        const int nth = (i + 1) / 2;
        const float behind = start + static_cast<float>(i % 2 == 0 ? -nth : nth) * step;
        if (i > 0 && (behind < margin || behind > last)) continue;
        for (const float side : {offset, -offset}) {
          move_capsule(capsule, behind, side);
          if (is_free(capsule)) return true;
          if (offset == 0) break;
        }
      }
    }
    move_capsule(capsule, start, 0);
    capsule.centre = centre;
    return false;
  }

 private:
  const StageLayout& layout_;
  const std::vector<Rect>& obstacles_;
  std::vector<Rect> taken_;
};

class MessagePlacer {
 public:
  MessagePlacer(const Frame& frame, const StageLayout& layout, const ClusterStyle& style,
                const std::vector<Rect>& obstacles, const MessageFocus& focus, std::vector<Capsule>& capsules)
      : frame_(frame),
        messages_(frame.observation.messages),
        layout_(layout),
        style_(style),
        obstacles_(obstacles),
        focus_(focus),
        capsules_(capsules) {}

  void place() {
    const std::vector<Capsule> previous = std::move(capsules_);
    capsules_.clear();
    add_dots();
    if (!focus_.numbered.empty()) return place_numbered();
    const bool spaced = is_still_lesson() && capsules_.size() <= kMaxSpacedMessages;
    if (spaced) keep_order_on_lanes();
    Occupancy occupancy(layout_, obstacles_);
    if (frame_.playing) carry_labels_over(previous, occupancy);
    add_labels(previous, occupancy);
    if (!frame_.playing && capsules_.size() <= kMaxMovedDots) uncover_dots(occupancy);
    stack_dots();
    if (spaced) separate_labels();
    if (style_.explains_messages || capsules_.size() > kMaxMovedDots) return;
    // In an assignment, every message waits for the student.
    for (Capsule& capsule : capsules_)
      capsule.held = frame_.task == nullptr && is_message_held(frame_.observation, message_of(capsule));
  }

 private:
  const MessageView& message_of(const Capsule& capsule) const { return messages_[capsule.message]; }

  bool is_still_lesson() const { return frame_.emphasis != nullptr && !frame_.playing; }

  /// Returns whether the user or a lesson step has singled out this message.
  bool is_in_focus(const Capsule& capsule) const {
    return capsule.id == focus_.labelled || emphasis_of(frame_, message_of(capsule)) != nullptr;
  }

  bool share_lane(const Capsule& a, const Capsule& b) const {
    return message_of(a).from == message_of(b).from && message_of(a).to == message_of(b).to;
  }

  /// Adds a dot for each message, ordered by link and then by arrival.
  void add_dots() {
    std::vector<uint32_t> order(messages_.size());
    std::iota(order.begin(), order.end(), 0);
    const auto rank = [&](uint32_t i) {
      return std::tuple(messages_[i].from, messages_[i].to, messages_[i].deliver_us, messages_[i].id);
    };
    sort_indexes(order, [&](uint32_t a, uint32_t b) { return rank(a) < rank(b); });
    // A lesson shows which message is ahead even with reduced motion, because it jumps from rest to rest.
    const bool still = frame_.reduced_motion && !style_.explains_messages;
    const std::vector<const MessageView*> from_tray = shown_from_tray(messages_);
    for (const uint32_t i : order) {
      const MessageView& message = messages_[i];
      const auto row = std::find(focus_.numbered.begin(), focus_.numbered.end(), message.id);
      const bool numbered = row != focus_.numbered.end();
      if (focus_.numbered.empty() ? !shows_message(frame_, message, style_) : !numbered) continue;
      const bool folded =
          is_in_tray(message) && std::find(from_tray.begin(), from_tray.end(), &message) == from_tray.end();
      if (folded && !numbered && message.id != focus_.labelled) continue;
      const LinkPlace* link = layout_.link(message.from, message.to);
      if (link == nullptr) continue;
      const ImVec2 target = link->a == message.from ? link->to : link->from;
      Capsule& capsule = capsules_.emplace_back();
      capsule.message = i;
      capsule.id = message.id;
      capsule.number = numbered ? static_cast<uint32_t>(row - focus_.numbered.begin()) + 1 : 0;
      capsule.progress = flight_progress(message, frame_.shown_us, still);
      capsule.centre = link->a == message.from ? link->from : link->to;
      capsule.unit = direction(capsule.centre, target);
      capsule.ahead = distance(capsule.centre, target);
      const bool heartbeat = message.family == MessageFamily::heartbeat && !numbered && emphasis_of(frame_, message) == nullptr;
      reshape(capsule, heartbeat ? CapsuleForm::heartbeat : CapsuleForm::dot);
    }
  }

  void reshape(Capsule& capsule, CapsuleForm form) const {
    shape_capsule(message_of(capsule), style_, form, capsule);
    move_capsule(capsule, natural_place(capsule), 0);
  }

  Capsule as_label(Capsule capsule, CapsuleForm form) const {
    const MessageView& message = message_of(capsule);
    const StepSubject* subject = emphasis_of(frame_, message);
    capsule.details = subject != nullptr ? field_values(*subject, message.fields) : "";
    // The step also prints these values above the picture, so a label that is too long can do without them.
    if (capsule.details.empty() || text_width(Font::regular, style_.message_size, capsule.details) > layout_.field.width() / 4)
      capsule.details = message_details(message, frame_.observation, style_);
    reshape(capsule, form);
    return capsule;
  }

  /// Gives a capsule a label if there is room for one within `range` of its natural place.
  bool try_label(Capsule& capsule, CapsuleForm form, float range, const Occupancy& occupancy) const {
    Capsule label = as_label(capsule, form);
    // At the first three offsets the link runs through the label. At the last, the label lies beside the
    // link.
    const ImVec2 normal{-label.unit.y, label.unit.x};
    const float across = reach(label.half_width, label.half_height, normal);
    const float beside =
        label.half_width * std::fabs(normal.x) + label.half_height * std::fabs(normal.y) + px(12);
    const float offsets[] = {0, across * 0.45f, across * 0.85f, beside};
    // A lesson's label leaves its link only as a last resort, because it might seem to lie on another one.
    const bool may_leave_link = layout_.has_regions || capsule.id == focus_.labelled ||
                                (form == CapsuleForm::name_only && is_in_focus(capsule));
    if (!occupancy.move_to_free_place(label, range, {offsets, may_leave_link ? 4U : 3U})) return false;
    capsule = std::move(label);
    return true;
  }

  /// Keeps the previous frame's labels. Each follows its message, but never backward and only as far as it is
  /// free.
  void carry_labels_over(const std::vector<Capsule>& previous, Occupancy& occupancy) {
    struct KeptLabel {
      Capsule* label;
      size_t handle;
      float goal;
    };
    std::vector<KeptLabel> kept;
    for (const Capsule& old : previous) {
      if (!old.labelled() || old.number != 0 || kept.size() >= max_labels()) continue;
      const auto found = std::find_if(capsules_.begin(), capsules_.end(),
                                      [&](const Capsule& capsule) { return capsule.id == old.id; });
      if (found == capsules_.end() || found->form != CapsuleForm::dot || found->progress < old.progress)
        continue;
      Capsule label = as_label(*found, old.form);
      move_capsule(label, old.behind * link_length(label) / std::max(link_length(old), 1.0f), old.aside);
      if (distance(label.centre, old.centre) < 0.01f) label.centre = old.centre;
      if (!occupancy.is_free(label)) continue;
      // It covers the same share of its remaining way as its message does, but at most twice as fast.
      const float flown = label.progress - old.progress;
      const float remaining = link_length(label) - end_margin(label) - label.behind;
      const float advance =
          std::min(remaining / std::max(1 - old.progress, 1e-3f), 2 * link_length(label)) * flown;
      *found = std::move(label);
      kept.push_back({&*found, occupancy.take(*found), found->behind + advance});
    }
    for (const KeptLabel& one : kept) {
      Capsule& label = *one.label;
      occupancy.release(one.handle);
      if (one.goal > label.behind) {
        Capsule moved = label;
        move_capsule(moved, one.goal, label.aside);
        if (occupancy.is_free(moved)) label = std::move(moved);
      }
      occupancy.take(label);
    }
  }

  /// Returns the dots that may get a label, the most important first.
  std::vector<uint32_t> label_candidates() const {
    std::vector<uint32_t> candidates;
    std::vector<int> priority(capsules_.size());
    for (uint32_t i = 0; i < capsules_.size(); ++i) {
      const Capsule& capsule = capsules_[i];
      const bool current = sent_in_this_step(frame_, message_of(capsule));
      const MessageView& message = message_of(capsule);
      const bool withheld = message.tray == TrayState::withheld;
      priority[i] = is_in_focus(capsule)        ? 0
                    : message.lie != LieKind::none       ? 1
                    : withheld                           ? 5
                    : current                            ? 2
                    : message.tray == TrayState::waiting ? 3
                                                         : 4;
      if (priority[i] == 4 && message.stale && !style_.explains_messages) continue;
      // Heartbeats stay small unless the user has chosen one, or has stopped the lab at a step that only
      // sends them.
      const bool heartbeat_step =
          current && frame_.observation.event.heartbeat &&
          (style_.labels == ClusterStyle::Labels::status || style_.labels_heartbeats);
      const bool notable = !frame_.playing && (priority[i] == 0 || heartbeat_step);
      if (capsule.form == CapsuleForm::dot || (capsule.form == CapsuleForm::heartbeat && notable))
        candidates.push_back(i);
    }
    // A lesson is about the message that arrives next. In the lab, the newest messages matter most.
    const auto rank = [&](uint32_t i) {
      const MessageView& message = message_of(capsules_[i]);
      const TimeUs urgency = style_.explains_messages ? message.deliver_us : -static_cast<TimeUs>(message.id);
      return std::tuple(priority[i], urgency, i);
    };
    sort_indexes(candidates, [&](uint32_t a, uint32_t b) { return rank(a) < rank(b); });
    return candidates;
  }

  /// Returns whether a message belongs to a broadcast that has enough labels already.
  bool repeats_broadcast(const MessageView& message) const {
    size_t equal = 0;
    size_t labels = 0;
    for (const Capsule& capsule : capsules_) {
      const MessageView& other = message_of(capsule);
      if (other.epoch != message.epoch || type_of(other) != type_of(message) || other.value != message.value)
        continue;
      ++equal;
      labels += capsule.labelled() ? 1 : 0;
    }
    return equal > kMaxEqualLabels && labels >= 2;
  }

  /// Returns whether the view is a card, which only names one message at a time.
  bool is_card() const { return style_.labels == ClusterStyle::Labels::last_entries; }

  /// In a crowded ring with more messages than servers, a second label would only hide more of them.
  size_t max_labels() const {
    return is_card() || (layout_.crowded && capsules_.size() > layout_.nodes.size()) ? 1 : kMaxLabels;
  }

  void add_labels(const std::vector<Capsule>& previous, Occupancy& occupancy) {
    auto labels = static_cast<size_t>(
        std::count_if(capsules_.begin(), capsules_.end(), [](const Capsule& one) { return one.labelled(); }));
    size_t searches = 0;
    std::vector<uint32_t> candidates = label_candidates();
    candidates.resize(std::min(candidates.size(), 2 * kMaxLabelSearches));
    const bool only_emphasized = frame_.emphasis != nullptr && candidates.size() > kMaxLabelsBesideEmphasis && is_in_focus(capsules_[candidates[0]]);
    for (const uint32_t index : candidates) {
      Capsule& capsule = capsules_[index];
      const MessageView& message = message_of(capsule);
      if (labels >= max_labels() || searches >= kMaxLabelSearches) break;
      if (only_emphasized && !is_in_focus(capsule) && message.lie == LieKind::none) break;
      const bool wanted = capsule.id == focus_.labelled || message.lie != LieKind::none;
      const bool earlier = !wanted && !sent_in_this_step(frame_, message);
      if (earlier && !style_.explains_messages && labels >= kMaxLabelsWithEarlier) break;
      if (!wanted && repeats_broadcast(message)) continue;
      // A dot that is already under way gets its label where it is, and not just before it arrives.
      const auto is_same = [&](const Capsule& old) { return old.id == capsule.id; };
      const bool under_way = frame_.playing && std::any_of(previous.begin(), previous.end(), is_same);
      if (under_way && capsule.progress > 0.6f) continue;
      ++searches;
      const float range = under_way ? px(24) : link_length(capsule);
      if (is_card() || !try_label(capsule, CapsuleForm::full, range, occupancy)) {
        // A name alone is better than nothing in a lesson, and where not even one whole label fits.
        const bool needs_name = style_.explains_messages || labels == 0;
        if (!needs_name || !try_label(capsule, CapsuleForm::name_only, range, occupancy)) continue;
      }
      // In a lesson's still picture, a dot is better than a label that has overtaken the previous message's.
      const Capsule& ahead = capsules_[index > 0 ? index - 1 : 0];
      if (is_still_lesson() && !wanted && !is_in_focus(capsule) && share_lane(ahead, capsule) &&
          ahead.labelled() && ahead.behind < capsule.behind) {
        reshape(capsule, CapsuleForm::dot);
        continue;
      }
      occupancy.take(capsule);
      ++labels;
    }
  }

  /// Moves dots out from under labels and each other, so that each can be pointed at.
  void uncover_dots(Occupancy& occupancy) {
    const float offsets[] = {0, px(16), px(32)};
    for (Capsule& capsule : capsules_)
      if (capsule.form == CapsuleForm::dot &&
          occupancy.move_to_free_place(capsule, link_length(capsule), offsets))
        occupancy.take(capsule);
  }

  /// Merges the dots on a link that still cover each other, and in heavy traffic also those that are near.
  void stack_dots() {
    const float near = px(capsules_.size() > kMaxMovedDots ? 56 : style_.message_size * 1.2f);
    size_t kept = 0;
    size_t top = capsules_.size();
    for (size_t i = 0; i < capsules_.size(); ++i) {
      const Capsule& capsule = capsules_[i];
      if (capsule.form == CapsuleForm::dot) {
        if (top < kept && share_lane(capsules_[top], capsule) &&
            distance(capsules_[top].centre, capsule.centre) < near) {
          ++capsules_[top].count;
          continue;
        }
        top = kept;
      }
      if (kept != i) capsules_[kept] = std::move(capsules_[i]);
      ++kept;
    }
    capsules_.resize(kept);
  }

  /// Leaves room behind each message for the one that arrives after it, whose label would otherwise be pushed ahead.
  void keep_order_on_lanes() {
    for (size_t i = capsules_.size(); i-- > 1;) {
      if (!share_lane(capsules_[i - 1], capsules_[i]) || capsules_[i].form != CapsuleForm::dot) continue;
      for (const float gap : {0.45f, 0.7f, 1.0f}) {
        Capsule& earlier = capsules_[i - 1];
        earlier.progress = std::clamp(capsules_[i].progress + gap, earlier.progress, 1.0f);
        reshape(earlier, earlier.form);
        if (!crowds_out(earlier, capsules_[i])) break;
      }
    }
  }

  /// Returns whether the later message's label would find room only ahead of the earlier one's, or nowhere
  /// although it is in focus.
  bool crowds_out(Capsule earlier, Capsule later) const {
    Occupancy occupancy(layout_, obstacles_);
    if (!try_label(earlier, CapsuleForm::full, link_length(earlier), occupancy)) return false;
    occupancy.take(earlier);
    if (!try_label(later, CapsuleForm::full, link_length(later), occupancy)) return is_in_focus(later);
    return later.behind > earlier.behind;
  }

  /// Nudges each label away from whatever it touches. This comes last, so that the gaps cost no label its place.
  void separate_labels() {
    const float gap = px(5);
    for (Capsule& capsule : capsules_) {
      if (!capsule.labelled()) continue;
      Occupancy occupancy(layout_, obstacles_);
      for (const Capsule& other : capsules_)
        if (&other != &capsule) occupancy.take(other);
      for (const ImVec2 way : {ImVec2{0, 0}, {1, 0}, {-1, 0}, {0, 1}, {0, -1}}) {
        Capsule padded = capsule;
        padded.half_width += gap;
        padded.half_height += gap;
        move_capsule(padded, capsule.behind + way.x * gap, capsule.aside + way.y * gap);
        if (!occupancy.is_free(padded)) continue;
        move_capsule(capsule, padded.behind, padded.aside);
        break;
      }
    }
  }

  /// Spreads the discs evenly over their links, since messages that are delivered by hand share one instant.
  void place_numbered() {
    for (size_t first = 0, end = 0; first < capsules_.size(); first = end) {
      while (end < capsules_.size() && share_lane(capsules_[first], capsules_[end])) ++end;
      for (size_t i = first; i < end; ++i) {
        capsules_[i].progress = 0.8f * static_cast<float>(end - i) / static_cast<float>(end - first + 1);
        reshape(capsules_[i], CapsuleForm::dot);
      }
    }
    Occupancy occupancy(layout_, obstacles_);
    std::vector<uint32_t> by_number(capsules_.size());
    std::iota(by_number.begin(), by_number.end(), 0);
    sort_indexes(by_number,
                 [&](uint32_t a, uint32_t b) { return capsules_[a].number < capsules_[b].number; });
    Capsule* chosen = nullptr;
    std::optional<size_t> chosen_handle;
    for (const uint32_t index : by_number) {
      Capsule& capsule = capsules_[index];
      if (capsule.number <= kMaxMovedDots) find_place_for_disc(capsule, occupancy);
      capsule.disc = capsule_rect(capsule);
      if (capsule.id == focus_.labelled) chosen = &capsule;
      if (!occupancy.is_free(capsule)) continue;
      const size_t handle = occupancy.take(capsule);
      if (&capsule == chosen) chosen_handle = handle;
    }
    if (chosen_handle) occupancy.release(*chosen_handle);
    if (chosen != nullptr) label_disc(*chosen, occupancy);
    unnumber_covered_discs(by_number, chosen);
  }

  /// A disc that has found no free place becomes a plain dot, so that every number on screen can be read.
  void unnumber_covered_discs(const std::vector<uint32_t>& by_number, const Capsule* chosen) {
    Occupancy occupancy(layout_, obstacles_);
    if (chosen != nullptr && chosen->labelled()) occupancy.take(*chosen);
    for (const uint32_t index : by_number) {
      Capsule& capsule = capsules_[index];
      if (capsule.labelled()) continue;
      if (occupancy.is_free(capsule)) {
        occupancy.take(capsule);
      } else {
        capsule.number = 0;
        shape_capsule(message_of(capsule), style_, CapsuleForm::dot, capsule);
      }
    }
  }

  static void find_place_for_disc(Capsule& capsule, const Occupancy& occupancy) {
    const float offsets[] = {0, px(22), px(44), px(66), px(88)};
    occupancy.move_to_free_place(capsule, link_length(capsule), offsets);
  }

  /// The other discs stay in place if the label fits between them, and otherwise make way for it.
  void label_disc(Capsule& chosen, const Occupancy& with_discs) {
    if (try_label(chosen, CapsuleForm::full, link_length(chosen), with_discs)) return;
    Occupancy occupancy(layout_, obstacles_);
    if (!try_label(chosen, CapsuleForm::full, link_length(chosen), occupancy)) return;
    occupancy.take(chosen);
    std::vector<Capsule*> displaced;
    for (Capsule& capsule : capsules_) {
      if (&capsule == &chosen) continue;
      if (occupancy.is_free(capsule))
        occupancy.take(capsule);
      else
        displaced.push_back(&capsule);
    }
    for (Capsule* capsule : displaced) {
      if (capsules_.size() <= kMaxMovedDots) find_place_for_disc(*capsule, occupancy);
      occupancy.take(*capsule);
      capsule->disc = capsule_rect(*capsule);
    }
  }

  const Frame& frame_;
  const std::vector<MessageView>& messages_;
  const StageLayout& layout_;
  const ClusterStyle& style_;
  const std::vector<Rect>& obstacles_;
  const MessageFocus& focus_;
  std::vector<Capsule>& capsules_;
};

}  // namespace

const StepSubject* emphasis_of(const Frame& frame, const MessageView& message) {
  return frame.emphasis != nullptr ? frame.emphasis->find(message) : nullptr;
}

bool shows_message(const Frame& frame, const MessageView& message, const ClusterStyle& style) {
  if (!style.messages) return false;
  if (style.explains_messages && message.sent_us > frame.shown_us) return false;
  if (emphasis_of(frame, message) != nullptr) return true;
  if (message.family == MessageFamily::heartbeat && !style.heartbeats) return false;
  if (message.family == MessageFamily::decision && message.slot.phase == 0 && !style.decisions) return false;
  return !is_hidden(frame, message.family, type_of(message));
}

float flight_progress(const MessageView& message, TimeUs shown_us, bool reduced_motion) {
  if (is_in_tray(message)) return 0.15f;
  if (reduced_motion || message.deliver_us <= message.sent_us) return 0.5f;
  const double share = static_cast<double>(shown_us - message.sent_us) /
                       static_cast<double>(message.deliver_us - message.sent_us);
  return static_cast<float>(std::clamp(share, 0.0, 1.0));
}

void place_messages(const Frame& frame, const StageLayout& layout, std::vector<Capsule>& capsules,
                    const ClusterStyle& style, const std::vector<Rect>& obstacles,
                    const MessageFocus& focus) {
  MessagePlacer(frame, layout, style, obstacles, focus, capsules).place();
}

float exit_distance(const Capsule& capsule, ImVec2 unit) {
  const Rect rect = capsule_rect(capsule);
  const ImVec2 from = capsule.on_link();
  if (!rect.contains(from)) return 0;
  return reach(unit.x > 0 ? rect.max.x - from.x : from.x - rect.min.x,
               unit.y > 0 ? rect.max.y - from.y : from.y - rect.min.y, unit);
}

Rect capsule_rect(const Capsule& capsule) {
  return around({std::round(capsule.centre.x), std::round(capsule.centre.y)}, capsule.half_width,
                capsule.half_height);
}

std::string message_name(const Observation& seen, const MessageView& message) {
  return concat(message.name, message.value.empty() ? "" : " ", message.value, " from ",
                server_name(seen, message.from), " to ", server_name(seen, message.to));
}

}  // namespace paxoscope::ui
