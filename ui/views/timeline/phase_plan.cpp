#include "ui/views/timeline/phase_plan.h"

#include <algorithm>
#include <span>

#include "ui/views/timeline/spacetime/event_columns.h"
#include "ui/views/timeline/spacetime/lane_order.h"

namespace paxoscope::ui {
namespace {

/// These limits bound the work for one frame in a long run.
constexpr size_t kMaxScannedArrows = 20'000, kMaxPhaseArrows = 2'000, kMaxPhaseSlots = 12;

PhaseArrow phase_arrow_at(const Observation& seen, const ArrowRecord& arrow) {
  const uint64_t now = seen.event.number;
  // The timeline may know what becomes of the message later, so the tray has the last word.
  for (const TrayEntry& entry : seen.byzantine.tray) {
    if (entry.message_id == arrow.message_id &&
        (entry.state == TrayState::waiting || entry.state == TrayState::withheld))
      return {&arrow, entry.state, arrow.sent_event};
  }
  if (is_in_tray(arrow)) return {&arrow, TrayState::withheld, arrow.sent_event};
  if (arrow.fate == MessageFate::flying || arrow.end_event > now)
    return {&arrow, TrayState::sent,
            std::max(arrow.sent_event, arrow.released_event <= now ? arrow.released_event : 0)};
  return {&arrow, arrow.fate == MessageFate::delivered ? TrayState::delivered : TrayState::lost,
          std::max(arrow.end_event, arrow.sent_event)};
}

/// Returns the recent messages that belong to a phase, oldest first.
std::vector<PhaseArrow> recent_phase_arrows(const Observation& seen, const Timeline& timeline) {
  std::span<const ArrowRecord> sent = arrows_sent_by(timeline, 0, seen.event.number);
  sent = sent.last(std::min(sent.size(), kMaxScannedArrows));
  std::vector<PhaseArrow> arrows;
  for (auto arrow = sent.rbegin(); arrow != sent.rend() && arrows.size() < kMaxPhaseArrows; ++arrow) {
    if (arrow->slot.phase != 0 && arrow->slot.phase <= seen.byzantine.phases.size() &&
        arrow->from != arrow->to)
      arrows.push_back(phase_arrow_at(seen, *arrow));
  }
  std::reverse(arrows.begin(), arrows.end());
  return arrows;
}

/// The first phase is a client's request, the second its proposal, and the last normal one the reply. Only
/// the phases in between belong to a view and an index for certain.
class PhasePlanner {
 public:
  PhasePlanner(const Observation& seen, const Timeline& timeline)
      : byzantine_(seen.byzantine), arrows_(recent_phase_arrows(seen, timeline)) {}

  PhasePlan plan(const PhaseSlot& pinned) {
    for (const PhaseArrow& arrow : arrows_) {
      if (!is_agreement(arrow)) continue;
      if (std::find(plan_.slots.rbegin(), plan_.slots.rend(), slot_of(arrow)) == plan_.slots.rend())
        plan_.slots.push_back(slot_of(arrow));
    }
    const auto chosen = std::find_if(plan_.slots.rbegin(), plan_.slots.rend(), [&](const PhaseSlot& slot) {
      return slot.index == pinned.index && (pinned.view == 0 || slot.view == pinned.view);
    });
    if (chosen != plan_.slots.rend())
      plan_.slot = *chosen;
    else
      follow_latest();
    if (plan_.new_view == 0) plan_.new_view = adjacent_view_change();
    fill_columns();
    if (plan_.slots.size() > kMaxPhaseSlots)
      plan_.slots.erase(plan_.slots.begin(), plan_.slots.end() - kMaxPhaseSlots);
    return std::move(plan_);
  }

 private:
  static constexpr uint8_t kProposalPhase = 2;

  static PhaseSlot slot_of(const PhaseArrow& arrow) {
    return {arrow.record->epoch.number, arrow.record->slot.index};
  }
  [[nodiscard]] bool changes_view(const PhaseArrow& arrow) const {
    return arrow.record->slot.phase > byzantine_.normal_phases;
  }
  [[nodiscard]] bool is_agreement(const PhaseArrow& arrow) const {
    return arrow.record->slot.phase >= kProposalPhase && arrow.record->slot.phase < byzantine_.normal_phases;
  }
  /// Returns the last arrow that `matches`, by the event that last concerned it, or null.
  template <class Matches>
  [[nodiscard]] const PhaseArrow* latest(Matches matches) const {
    const PhaseArrow* found = nullptr;
    for (const PhaseArrow& arrow : arrows_)
      if (matches(arrow) && (found == nullptr || arrow.last_event >= found->last_event)) found = &arrow;
    return found;
  }
  [[nodiscard]] const PhaseArrow* latest_naming(uint64_t request) const {
    return latest(
        [&](const PhaseArrow& one) { return is_agreement(one) && one.record->slot.request == request; });
  }

  void follow_latest() {
    const PhaseArrow* last = latest([](const PhaseArrow&) { return true; });
    if (last == nullptr) return;
    if (changes_view(*last)) {
      plan_.new_view = last->record->epoch.number;
      last = latest(
          [&](const PhaseArrow& one) { return is_agreement(one) && slot_of(one).view <= plan_.new_view; });
    } else if (!is_agreement(*last)) {
      last = latest_naming(last->record->slot.request);
    }
    if (last != nullptr) plan_.slot = slot_of(*last);
  }

  /// Returns the slot's own view if a view change took the place of its proposal, or else the next view that
  /// a server has asked for.
  [[nodiscard]] uint64_t adjacent_view_change() const {
    if (plan_.slot.index == 0) return 0;
    const bool proposed = latest([&](const PhaseArrow& one) {
                            return one.record->slot.phase == kProposalPhase && slot_of(one) == plan_.slot;
                          }) != nullptr;
    uint64_t next = 0;
    for (const PhaseArrow& arrow : arrows_) {
      const uint64_t view = arrow.record->epoch.number;
      if (changes_view(arrow) && view >= plan_.slot.view + (proposed ? 1 : 0) && (next == 0 || view < next))
        next = view;
    }
    return next;
  }

  /// Returns the requests that the slot's messages name, or those that no slot names.
  [[nodiscard]] std::vector<uint64_t> shown_requests() const {
    std::vector<uint64_t> requests;
    for (const PhaseArrow& arrow : arrows_)
      if (is_agreement(arrow) && (plan_.slot.index == 0 || slot_of(arrow) == plan_.slot))
        requests.push_back(arrow.record->slot.request);
    std::sort(requests.begin(), requests.end());
    return requests;
  }

  static void add_arrow(PhaseColumn& column, const PhaseArrow& arrow) {
    const ArrowRecord& record = *arrow.record;
    for (PhaseArrow& earlier : column.arrows) {
      if (earlier.record->from != record.from || earlier.record->to != record.to ||
          earlier.record->slot.request != record.slot.request || earlier.record->lie != record.lie)
        continue;
      if (earlier.state != TrayState::delivered) earlier = arrow;
      return;
    }
    column.arrows.push_back(arrow);
  }

  void fill_columns() {
    const size_t count = plan_.new_view != 0 ? byzantine_.phases.size() : byzantine_.normal_phases;
    for (size_t i = 0; i < count; ++i) plan_.columns.push_back({static_cast<uint8_t>(i + 1)});
    const std::vector<uint64_t> requests = shown_requests();
    for (const PhaseArrow& arrow : arrows_) {
      const MessageSlot& slot = arrow.record->slot;
      const bool shown = changes_view(arrow)   ? plan_.new_view != 0 && slot_of(arrow).view == plan_.new_view
                         : is_agreement(arrow) ? slot_of(arrow) == plan_.slot
                                               : std::binary_search(requests.begin(), requests.end(),
                                                                    slot.request) == (plan_.slot.index != 0);
      if (shown) add_arrow(plan_.columns[slot.phase - 1U], arrow);
    }
    // The view change that began the slot's view comes after the request and before the votes.
    if (plan_.new_view != 0 && plan_.new_view == plan_.slot.view)
      std::rotate(plan_.columns.begin() + 1, plan_.columns.begin() + byzantine_.normal_phases,
                  plan_.columns.end());
  }

  const ByzantineView& byzantine_;
  std::vector<PhaseArrow> arrows_;
  PhasePlan plan_;
};

}  // namespace

PhasePlan plan_phases(const Observation& seen, const Timeline& timeline, const PhaseSlot& pinned) {
  return PhasePlanner(seen, timeline).plan(pinned);
}

}  // namespace paxoscope::ui
