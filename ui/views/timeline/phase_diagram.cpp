#include "ui/views/timeline/phase_diagram.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/timeline/phase_plan.h"
#include "ui/views/timeline/spacetime/lane_plane.h"
#include "ui/views/timeline/spacetime/message_arrows.h"
#include "ui/views/timeline/timeline.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kMinAcrossWidth = 960, kPhaseChipSize = 12, kPhaseChipHalf = 8;
constexpr char kSlotMenu[] = "phase slots";

const char* phase_arrow_state(TrayState state) {
  constexpr const char* kStates[] = {"waits in the tray", "withheld", "in flight", "delivered", "lost"};
  return kStates[static_cast<size_t>(state)];
}

std::string slot_name(const Observation& seen, const PhaseSlot& slot) {
  return slot.index == 0 ? "new requests" : concat(seen.words.epoch, " ", slot.view, ", index ", slot.index);
}

Rect phase_plot(const Rect& area, bool downwards) {
  return {{area.min.x + px(downwards ? 84 : 72), area.min.y + px(downwards ? (phone() ? 72 : 56) : 24)},
          {area.max.x - px(downwards ? 4 : 16), area.max.y - px(2)}};
}

/// The axis of phases. Lives for one frame.
class PhaseDiagram {
 public:
  PhaseDiagram(Context& context, const Rect& area)
      : context_(context),
        seen_(context.frame.observation),
        area_(area),
        downwards_(area.width() < px(kMinAcrossWidth)),
        plan_(plan_phases(seen_, context.frame.timeline,
                          {context.timeline_view.pinned_view, context.timeline_view.pinned_index})),
        plane_(phase_plot(area, downwards_), lane_addresses(seen_), downwards_),
        colours_(seen_, context.frame.timeline),
        scene_(scene_with_lanes(context, plane_, downwards_ ? plane_.start() - px(26) : area.min.x + px(18),
                                px(24))) {
    scene_.clip = area;
  }

  void draw() {
    canvas().AddRectFilled(area_.min, area_.max, ink.bg1);
    const auto edge = [&](size_t column) {
      const float share = static_cast<float>(column) / static_cast<float>(plan_.columns.size());
      return std::round(std::lerp(plane_.start(), plane_.end(), share));
    };
    mark_traitors();
    for (size_t i = 0; i < plan_.columns.size(); ++i) {
      const size_t first_arrow = arrows_.size();
      add_band(plan_.columns[i], edge(i), edge(i + 1), i % 2 == 1);
      add_arrows(plan_.columns[i], edge(i), edge(i + 1));
      add_chips(plan_.columns[i], first_arrow, edge(i));
    }
    if (const std::optional<uint64_t> pointed = paint_scene(context_, scene_).pointed_arrow)
      react_to_pointer(*arrows_[static_cast<size_t>(*pointed)]);
    draw_slot_button();
  }

 private:
  [[nodiscard]] std::string describe(const PhaseArrow& arrow) const {
    const ArrowRecord& record = *arrow.record;
    return concat(record.name,
                  record.slot.request != 0 ? " for " + request_name(seen_, record.slot.request) : "",
                  " from ", server_name(seen_, record.from), " to ", server_name(seen_, record.to),
                  record.slot.forged_name != 0
                      ? concat(", forged in ", server_name(seen_, record.slot.forged_name), "'s name")
                  : record.lie != LieKind::none ? ", altered"
                                                : "",
                  ", ", phase_arrow_state(arrow.state));
  }

  void add_band(const PhaseColumn& column, float from, float to, bool shaded) {
    const Rect band = downwards_ ? Rect{{area_.min.x, from}, {area_.max.x, to}}
                                 : Rect{{from, area_.min.y}, {to, area_.max.y}};
    if (shaded) scene_.spans.push_back({band, {mix(ink.bg1, ink.bg2, 0.7f)}, SceneLayer::ground});
    const char* name = seen_.byzantine.phases[column.phase - 1U];
    const bool changes_view = column.phase > seen_.byzantine.normal_phases;
    const LabelPlace place =
        downwards_ ? LabelPlace{{band.min.x + px(8), band.middle().y}, kLeftMiddle}
                   : LabelPlace{{std::max(band.middle().x, area_.min.x + px(180)), area_.min.y + px(12)}};
    scene_.labels.push_back({.chip = {{name, Font::semibold, downwards_ ? 12.0f : 13.0f,
                                       column.arrows.empty() ? ink.text2 : ink.text}},
                             .places = {place},
                             .bounds = area_,
                             .required = true});
    constexpr size_t kMaxSpoken = 12;
    std::string value = quantity(column.arrows.size(), "message");
    if (changes_view) value += concat(" for ", seen_.words.epoch, " ", plan_.new_view);
    for (size_t i = 0; i < std::min(column.arrows.size(), kMaxSpoken); ++i)
      value += concat(i == 0 ? ": " : "; ", describe(column.arrows[i]));
    scene_.targets.push_back({band, concat("phase ", name), concat(name, " phase"), value});
  }

  void mark_traitors() {
    for (size_t i = 0; i < plane_.lanes.size(); ++i) {
      SceneLane& lane = scene_.lanes[i];
      if (contains(seen_.byzantine.marked, plane_.lanes[i])) lane.colour = ink.danger;
      if (downwards_ || lane.head.width() < px(24) || !contains(seen_.byzantine.played, plane_.lanes[i]))
        continue;
      scene_.labels.push_back({.chip = {{"you", Font::regular, 12, ink.danger}},
                               .places = {{{lane.head.max.x + px(3), lane.across}, kLeftMiddle}},
                               .bounds = area_});
    }
  }

  /// Returns whether all of a sender's several messages name one request, so that one chip can label them.
  static bool shares_chip(const PhaseColumn& column, const ArrowRecord& record) {
    size_t count = 0;
    for (const PhaseArrow& other : column.arrows) {
      if (other.record->from != record.from) continue;
      if (other.record->slot.request != record.slot.request) return false;
      ++count;
    }
    return column.phase != 1 && (count > 1 || is_client(record.to));
  }

  /// Arrows from different senders end at different points, so that their heads can be told apart. Clients
  /// share a lane, so their arrows also begin at different points.
  void add_arrows(const PhaseColumn& column, float from, float to) {
    std::vector<ServerId> senders;
    senders.reserve(column.arrows.size());
    for (const PhaseArrow& arrow : column.arrows) senders.push_back(arrow.record->from);
    if (column.phase == 1) std::erase_if(senders, [](ServerId id) { return !is_client(id); });
    std::sort(senders.begin(), senders.end());
    senders.erase(std::unique(senders.begin(), senders.end()), senders.end());
    const float length = to - from, last_rank = static_cast<float>(senders.size()) - 1;
    for (const PhaseArrow& arrow : column.arrows) {
      const ArrowRecord& record = *arrow.record;
      // A relayed request has no rank of its own, and ends with the last client's.
      const float rank = std::min(
          last_rank,
          static_cast<float>(std::find(senders.begin(), senders.end(), record.from) - senders.begin()));
      const std::string chip = shares_chip(column, record) ? sender_chip(record) : "";
      const float indent = chip.empty() ? 0
                           : downwards_ ? px(2 * kPhaseChipHalf)
                                        : std::min(chip_width(chip), length / 2);
      const float spread = is_client(record.from) ? 0.55f : downwards_ ? 0.1f : 0.3f;
      const float offset = is_client(record.from) ? length * spread * rank / std::max(last_rank, 1.0f) : 0;
      const float early = length * spread * (last_rank - rank) / std::max(last_rank, 1.0f);
      const float sender = plane_.across(record.from), receiver = plane_.across(record.to);
      if (sender == receiver) continue;
      add_arrow(arrow, plane_.point(from + px(downwards_ ? 2 : 8) + indent + offset, sender),
                plane_.point(to - px(downwards_ ? 2 : 8) - early, receiver));
    }
  }

  void add_arrow(const PhaseArrow& arrow, ImVec2 from, ImVec2 to) {
    const bool lit = is_message_lit(context_.selection, *arrow.record) ||
                     (arrow.state == TrayState::delivered && arrow.last_event == seen_.event.number &&
                      drawing_on_screen());
    const MessageFate fate = arrow.state == TrayState::delivered ? MessageFate::delivered
                             : arrow.state == TrayState::lost    ? MessageFate::lost
                                                                 : MessageFate::flying;
    if (arrow.state != TrayState::sent && arrow.state != TrayState::delivered) to = lerp(from, to, 0.75f);
    SceneArrow shown = message_arrow(colours_, *arrow.record, from, to, fate,
                                     lit ? ArrowEmphasis::current : ArrowEmphasis::normal);
    if (is_held(arrow)) {
      const bool waits = arrow.state == TrayState::waiting;
      if (!lit) shown.colour = ink.text3;
      shown.dash = px(2);
      shown.end = waits ? SceneArrow::End::ring : SceneArrow::End::bar;
      shown.end_size = px(waits ? 4 : 5);
      shown.end_colour = waits ? ink.accent : ink.text2;
    }
    shown.id = arrows_.size();
    arrows_.push_back(&arrow);
    scene_.arrows.push_back(shown);
  }

  static bool is_held(const PhaseArrow& arrow) {
    return arrow.state == TrayState::waiting || arrow.state == TrayState::withheld;
  }

  /// Returns the certificate that lets a correct server send the messages of `column`, or null.
  [[nodiscard]] const CertificateView* needed_certificate(const PhaseColumn& column, ServerId id) const {
    const int until_reply = seen_.byzantine.normal_phases - column.phase;
    const ServerView* server = server_of(seen_, id);
    if (server == nullptr || contains(seen_.byzantine.marked, id) || until_reply < 0 || until_reply > 1)
      return nullptr;
    for (const CertificateView& certificate : server->certificates) {
      if (certificate.kind == (until_reply == 0 ? CertificateKind::commit : CertificateKind::prepare) &&
          PhaseSlot{certificate.epoch.number, certificate.index} == plan_.slot)
        return &certificate;
    }
    return nullptr;
  }

  /// A correct server votes to commit only once it is prepared, and replies only once it has committed.
  [[nodiscard]] std::string sender_chip(const ArrowRecord& record) const {
    const int until_reply = seen_.byzantine.normal_phases - record.slot.phase;
    if (until_reply < 0) return concat(seen_.words.epoch, " ", plan_.new_view);
    if (record.lie == LieKind::wrong_reply) return "false";
    const bool plain = downwards_ || until_reply > 1 || contains(seen_.byzantine.marked, record.from);
    return concat(plain ? "" : concat(until_reply == 0 ? seen_.words.final : seen_.words.certified, " "),
                  record.slot.request == 0 ? "null" : request_name(seen_, record.slot.request));
  }

  static float chip_width(std::string_view words) {
    return std::ceil(text_width(Font::semibold, kPhaseChipSize, words)) + px(12);
  }

  SceneLabel& add_chip(std::string words, const EpochColours& colours, ImU32 fill) {
    return scene_.labels.emplace_back(
        SceneLabel{.chip = {.first = {std::move(words), Font::semibold, kPhaseChipSize, colours.text},
                            .box = {fill, colours.stroke, px(kPhaseChipHalf), line_width(1)}},
                   .padding = px(6),
                   .height = px(2 * kPhaseChipHalf)});
  }

  /// Names the request on each arrow whose sender has no chip. A client's request is named only once, however
  /// often it is repeated and relayed.
  void add_arrow_chips(const PhaseColumn& column, size_t first_arrow) {
    const uint32_t first_group = scene_.last_group + 1;
    std::vector<uint64_t> requests;  // One for each group.
    for (size_t i = first_arrow; i < arrows_.size(); ++i) {
      const ArrowRecord& record = *arrows_[i]->record;
      const uint64_t request = record.slot.request;
      if (request == 0 || shares_chip(column, record) || is_held(*arrows_[i])) continue;
      const EpochColours colours = colours_.of(request, record.epoch);
      SceneLabel& label = add_chip(request_name(seen_, request), colours, colours.fill);
      label.arrow = i;
      label.share = column.phase == 1 ? 0.5f : 0.85f;
      if (column.phase != 1) continue;
      const auto position =
          static_cast<uint32_t>(std::find(requests.begin(), requests.end(), request) - requests.begin());
      if (position == requests.size()) requests.push_back(request);
      label.group = first_group + position;
      scene_.last_group = std::max(scene_.last_group, label.group);
    }
  }

  /// Labels the arrows of `column`, which begin at `first_arrow`.
  void add_chips(const PhaseColumn& column, size_t first_arrow, float from) {
    const auto at_sender = [&](ServerId id) {
      return LabelPlace{plane_.point(from + px(downwards_ ? 2 : 8), plane_.across(id)),
                        downwards_ ? LabelPivot{0.5f, 0} : kLeftMiddle};
    };
    ServerSet senders = 0;
    for (size_t i = first_arrow; i < arrows_.size(); ++i) {
      const ArrowRecord& record = *arrows_[i]->record;
      senders |= server_bit(record.from);
      if (!shares_chip(column, record)) continue;
      // Only the first of a sender's identical chips finds room.
      const EpochColours colours = colours_.of(record.slot.request, record.epoch);
      add_chip(sender_chip(record), colours, colours.fill).places = {at_sender(record.from)};
    }
    add_arrow_chips(column, first_arrow);
    for (const ServerId lane : plane_.lanes) {
      const CertificateView* certificate = needed_certificate(column, lane);
      if (downwards_ || senders == 0 || contains(senders, lane) || certificate == nullptr ||
          certificate->counted >= certificate->needed)
        continue;
      const char* state =
          certificate->kind == CertificateKind::commit ? seen_.words.final : seen_.words.certified;
      add_chip(concat("not ", state), ink.neutral, ink.bg1).places = {at_sender(lane)};
    }
  }

  void react_to_pointer(const PhaseArrow& pointed) {
    context_.selection.hovering = {Item::Kind::message, 0, 0, pointed.record->message_id};
    tooltip(describe(pointed));
    hand_cursor();
    if (clicked(plane_.plot)) ask(context_, cmd::SeekEvent{pointed.last_event});
  }

  /// Names the slot in the corner, from where the user can choose another.
  void draw_slot_button() {
    TimelineView& view = context_.timeline_view;
    const std::string name = slot_name(seen_, plan_.slot);
    const bool pinned = plan_.slot.index != 0 && plan_.slot.index == view.pinned_index;
    const float width = std::ceil(text_width(Font::regular, 12, name)),
                left = area_.min.x + px(downwards_ ? 8 : 16);
    const Rect rect{{left - px(6), area_.min.y},
                    {left + width + px(24), area_.min.y + px(phone() ? 44 : 24)}};
    if (pinned || hovered(rect)) rounded_rect(canvas(), rect, px(6), ink.bg3, 0, 0);
    text({left, rect.middle().y}, Font::regular, 12, ink.text2, name);
    if (!drawing_on_screen()) return;
    draw_chevron({left + width + px(10), rect.middle().y}, ink.text2);
    bool& open = context_.memory.of<bool>(kSlotMenu);
    if (hot_area(context_, kSlotMenu, rect, "Index in the phase diagram", name)) open = !open;
    if (!open) return;
    std::vector<MenuEntry> entries = {{.label = "Follow the latest message", .checked = !pinned}};
    for (const PhaseSlot& slot : plan_.slots)
      entries.push_back({.label = "Show " + slot_name(seen_, slot), .checked = pinned && slot == plan_.slot});
    const int chosen = popup_menu(context_, kSlotMenu, {rect.min.x, rect.max.y},
                                  {{0, 0}, ImGui::GetIO().DisplaySize}, "", entries);
    if (chosen == kMenuOpen) return;
    open = false;
    context_.animating = true;
    if (chosen == kMenuClosed) return;
    const PhaseSlot slot = chosen == 0 ? PhaseSlot{} : plan_.slots[static_cast<size_t>(chosen) - 1];
    view.pinned_view = slot.view;
    view.pinned_index = slot.index;
  }

  Context& context_;
  const Observation& seen_;
  Rect area_;
  bool downwards_;
  PhasePlan plan_;
  LanePlane plane_;
  RequestColours colours_;
  Scene scene_;
  std::vector<const PhaseArrow*> arrows_;  ///< One for each of the scene's.
};

}  // namespace

bool shows_phases(const TimelineView& view, const Observation& seen) {
  return view.phases && !seen.byzantine.phases.empty();
}

void draw_phase_diagram(Context& context, const Rect& area) {
  // Clicking an index in the logs chooses it here too.
  const LogIndex clicked = clicked_index(context.memory);
  if (std::exchange(context.memory.of<LogIndex>("phase index"), clicked) != clicked) {
    context.timeline_view.pinned_view = 0;
    context.timeline_view.pinned_index = clicked;
  }
  PhaseDiagram(context, area).draw();
}

}  // namespace paxoscope::ui
