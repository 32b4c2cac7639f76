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
#include "ui/kit/layout_recorder.h"
#include "ui/views/certificates/certificate_view.h"
#include "ui/views/log_view/request_colours.h"
#include "ui/views/timeline/event_plane.h"
#include "ui/views/timeline/lane_order.h"
#include "ui/views/timeline/phase_plan.h"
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

/// "Along" is the direction in which phases follow each other, and "across" the one in which lanes do.
class PhaseDiagram {
 public:
  PhaseDiagram(Context& context, const Rect& area)
      : context_(context),
        seen_(context.frame.observation),
        area_(area),
        downwards_(area.width() < px(kMinAcrossWidth)),
        plan_(plan_phases(seen_, context.frame.timeline,
                          {context.timeline_view.pinned_view, context.timeline_view.pinned_index})),
        lanes_(lane_addresses(seen_)),
        colours_(seen_, context.frame.timeline),
        field_{
            {area.min.x + px(downwards_ ? 84 : 72), area.min.y + px(downwards_ ? (phone() ? 72 : 56) : 24)},
            {area.max.x - px(downwards_ ? 4 : 16), area.max.y - px(2)}},
        room_(field_) {}

  void draw() {
    canvas().AddRectFilled(area_.min, area_.max, ink.bg1);
    const auto count = static_cast<float>(plan_.columns.size());
    const float first = downwards_ ? field_.min.y : field_.min.x;
    const float length = downwards_ ? field_.height() : field_.width();
    const auto edge = [&](size_t column) {
      return std::round(first + length * static_cast<float>(column) / count);
    };
    for (size_t i = 0; i < plan_.columns.size(); ++i)
      draw_band(plan_.columns[i], edge(i), edge(i + 1), i % 2 == 1);
    draw_lanes(first, first + length);
    std::vector<std::vector<Stroke>> strokes;
    for (size_t i = 0; i < plan_.columns.size(); ++i) {
      strokes.push_back(place_strokes(plan_.columns[i], edge(i), edge(i + 1)));
      for (const Stroke& stroke : strokes.back()) draw_stroke(stroke);
    }
    for (size_t i = 0; i < plan_.columns.size(); ++i) draw_chips(plan_.columns[i], strokes[i], edge(i));
    for (const std::vector<Stroke>& column : strokes) find_pointed(column);
    react_to_pointer();
    draw_slot_button();
  }

 private:
  struct Stroke {
    const PhaseArrow* arrow;
    ImVec2 from, to;
  };

  [[nodiscard]] ImVec2 point(float along, float across) const {
    return downwards_ ? ImVec2{across, along} : ImVec2{along, across};
  }
  [[nodiscard]] float pitch() const {
    return (downwards_ ? field_.width() : field_.height()) / static_cast<float>(lanes_.size());
  }
  [[nodiscard]] float across(ServerId address) const {
    return std::round((downwards_ ? field_.min.x : field_.min.y) +
                      pitch() * (static_cast<float>(lane_position(lanes_, address)) + 0.5f));
  }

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

  void draw_band(const PhaseColumn& column, float from, float to, bool shaded) {
    const Rect band = downwards_ ? Rect{{area_.min.x, from}, {area_.max.x, to}}
                                 : Rect{{from, area_.min.y}, {to, area_.max.y}};
    if (shaded) canvas().AddRectFilled(band.min, band.max, mix(ink.bg1, ink.bg2, 0.7f));
    const char* name = seen_.byzantine.phases[column.phase - 1U];
    const bool changes_view = column.phase > seen_.byzantine.normal_phases;
    const ImU32 colour = column.arrows.empty() ? ink.text2 : ink.text;
    if (downwards_)
      text({band.min.x + px(8), band.middle().y}, Font::semibold, 12, colour, name);
    else
      text(canvas(), {std::max(band.middle().x, area_.min.x + px(180)), area_.min.y + px(12)}, Align::centre,
           Font::semibold, 13, colour, name);
    constexpr size_t kMaxSpoken = 12;
    std::string value = quantity(column.arrows.size(), "message");
    if (changes_view) value += concat(" for ", seen_.words.epoch, " ", plan_.new_view);
    for (size_t i = 0; i < std::min(column.arrows.size(), kMaxSpoken); ++i)
      value += concat(i == 0 ? ": " : "; ", describe(column.arrows[i]));
    context_.semantics.add(concat("phase ", name), SemanticRole::text, concat(name, " phase"), value, band);
  }

  void draw_lanes(float from, float to) {
    const bool staggered = !downwards_ && pitch() < px(16);
    bool second = false;
    for (const ServerId lane : lanes_) {
      const bool marked = contains(seen_.byzantine.marked, lane);
      const float at = across(lane), half = staggered ? pitch() : std::min(std::floor(pitch() / 2), px(12));
      canvas().AddLine(point(from, at), point(to, at), marked ? ink.danger : ink.line2, line_width(1));
      const float start = downwards_ ? from - px(26) : area_.min.x + px(second ? 36 : 18);
      const Rect cell{point(start, at - half), point(start + px(staggered ? 16 : 24), at + half)};
      draw_lane_name(context_, cell, lane);
      if (!downwards_ && !staggered && contains(seen_.byzantine.played, lane))
        text({cell.max.x + px(3), at}, Font::regular, 12, ink.danger, "you");
      second = staggered && !second;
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
  [[nodiscard]] std::vector<Stroke> place_strokes(const PhaseColumn& column, float from, float to) const {
    std::vector<ServerId> senders;
    senders.reserve(column.arrows.size());
    for (const PhaseArrow& arrow : column.arrows) senders.push_back(arrow.record->from);
    if (column.phase == 1) std::erase_if(senders, [](ServerId id) { return !is_client(id); });
    std::sort(senders.begin(), senders.end());
    senders.erase(std::unique(senders.begin(), senders.end()), senders.end());
    const float length = to - from, last_rank = static_cast<float>(senders.size()) - 1;
    std::vector<Stroke> strokes;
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
      Stroke stroke{&arrow, point(from + px(downwards_ ? 2 : 8) + indent + offset, across(record.from)),
                    point(to - px(downwards_ ? 2 : 8) - early, across(record.to))};
      if (arrow.state != TrayState::sent && arrow.state != TrayState::delivered)
        stroke.to = lerp(stroke.from, stroke.to, 0.75f);
      if (across(record.from) != across(record.to)) strokes.push_back(stroke);
    }
    return strokes;
  }

  void draw_stroke(const Stroke& stroke) const {
    const PhaseArrow& arrow = *stroke.arrow;
    const bool lit = context_.selection.lit({Item::Kind::message, 0, 0, arrow.record->message_id}) ||
                     (arrow.state == TrayState::delivered && arrow.last_event == seen_.event.number &&
                      drawing_on_screen());
    const bool held = arrow.state == TrayState::waiting || arrow.state == TrayState::withheld;
    const ImU32 colour = lit    ? ink.accent
                         : held ? ink.text3
                                : colours_.of(arrow.record->slot.request, arrow.record->epoch).stroke;
    const float thickness = line_width(lit ? 2 : 1);
    const ImVec2 unit = direction(stroke.from, stroke.to);
    if (held || arrow.state == TrayState::sent)
      dashed_line(canvas(), stroke.from, stroke.to, colour, thickness, px(held ? 2 : 4), px(3));
    else
      canvas().AddLine(stroke.from, stroke.to, colour, thickness);
    if (arrow.state == TrayState::lost)
      cross(canvas(), stroke.to, px(3), ink.danger, line_width(1.5f));
    else if (arrow.state == TrayState::waiting)
      canvas().AddCircle(stroke.to, px(3), ink.accent, 0, line_width(1.5f));
    else if (held)
      canvas().AddLine(along(stroke.to, {-unit.y, unit.x}, px(5)), along(stroke.to, {unit.y, -unit.x}, px(5)),
                       ink.text2, line_width(2));
    else
      arrow_head(canvas(), stroke.to, unit, 8 * scale(), colour);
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

  bool draw_chip(ImVec2 centre, const std::string& words, const EpochColours& colours, bool filled) {
    const Rect rect = around({std::round(centre.x), std::round(centre.y)}, std::ceil(chip_width(words) / 2),
                             px(kPhaseChipHalf));
    if (!room_.take(rect)) return false;
    rounded_rect(canvas(), rect, px(kPhaseChipHalf), filled ? colours.fill : ink.bg1, colours.stroke,
                 line_width(1));
    register_label(rect, words);
    text(canvas(), rect.middle(), Align::centre, Font::semibold, kPhaseChipSize, colours.text, words);
    return true;
  }

  /// Names the request on each arrow whose sender has no chip. A client's request is named only once, however
  /// often it is repeated and relayed.
  void draw_arrow_chips(const PhaseColumn& column, const std::vector<Stroke>& strokes) {
    std::vector<uint64_t> named;
    for (const Stroke& stroke : strokes) {
      const ArrowRecord& record = *stroke.arrow->record;
      const uint64_t request = record.slot.request;
      if (request == 0 || shares_chip(column, record) || stroke.arrow->state == TrayState::waiting ||
          stroke.arrow->state == TrayState::withheld ||
          std::find(named.begin(), named.end(), request) != named.end())
        continue;
      for (const float share : {column.phase == 1 ? 0.5f : 0.7f, 0.5f, 0.35f, 0.85f, 0.2f}) {
        if (!draw_chip(lerp(stroke.from, stroke.to, share), request_name(seen_, request),
                       colours_.of(request, record.epoch), true))
          continue;
        if (column.phase == 1) named.push_back(request);
        break;
      }
    }
  }

  void draw_chips(const PhaseColumn& column, const std::vector<Stroke>& strokes, float from) {
    const auto at_sender = [&](ServerId id, const std::string& words) {
      return point(from + (downwards_ ? px(2 + kPhaseChipHalf) : px(8) + chip_width(words) / 2), across(id));
    };
    ServerSet senders = 0;
    for (const Stroke& stroke : strokes) {
      const ArrowRecord& record = *stroke.arrow->record;
      senders |= server_bit(record.from);
      if (!shares_chip(column, record)) continue;
      // Only the first of a sender's identical chips finds room.
      const std::string words = sender_chip(record);
      draw_chip(at_sender(record.from, words), words, colours_.of(record.slot.request, record.epoch), true);
    }
    draw_arrow_chips(column, strokes);
    for (const ServerId lane : lanes_) {
      const CertificateView* certificate = needed_certificate(column, lane);
      if (downwards_ || senders == 0 || contains(senders, lane) || certificate == nullptr ||
          certificate->counted >= certificate->needed)
        continue;
      const std::string words = concat(
          "not ", certificate->kind == CertificateKind::commit ? seen_.words.final : seen_.words.certified);
      draw_chip(at_sender(lane, words), words, ink.neutral, false);
    }
  }

  void find_pointed(const std::vector<Stroke>& strokes) {
    if (!hovered(field_)) return;
    for (const Stroke& stroke : strokes) {
      const float away = distance(ImGui::GetIO().MousePos, stroke.from, stroke.to);
      if (away >= pointed_distance_) continue;
      pointed_distance_ = away;
      pointed_ = stroke.arrow;
    }
  }

  void react_to_pointer() {
    if (pointed_ == nullptr) return;
    context_.selection.hovering = {Item::Kind::message, 0, 0, pointed_->record->message_id};
    tooltip(describe(*pointed_));
    hand_cursor();
    if (clicked(field_)) ask(context_, cmd::SeekEvent{pointed_->last_event});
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
  std::vector<ServerId> lanes_;
  RequestColours colours_;
  Rect field_;  ///< The part in which lanes and arrows are drawn.
  LabelRoom room_;
  const PhaseArrow* pointed_ = nullptr;
  float pointed_distance_ = px(5);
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
