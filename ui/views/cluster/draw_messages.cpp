// Drawing messages in flight and reacting to the pointer on them.
#include <algorithm>
#include <string>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/message_label.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/spacetime/in_sight.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxRegistered = 200;  ///< messages offered to screen readers at a time

/// The pointer is on it, or on a proposal that it carries.
bool is_lit(const Selection& selection, const MessageView& message) {
  const Item self{Item::Kind::message, 0, 0, message.id};
  return selection.menu == self || selection.lit(self) || carries_lit(selection, message);
}

bool is_reply(MessageFamily family) {
  return family == MessageFamily::reply || family == MessageFamily::refusal;
}

/// A message in the tray is neutral, because the user has not chosen yet what it says.
EpochColours message_colours(const MessageView& message, const RequestColours& colours) {
  return is_in_tray(message) ? ink.neutral : colours.of(message.slot.request, message.epoch);
}

/// Draws the arrowhead, and a label's tail. `unit`: device pixels per pixel of a capsule with text of
/// size 12.
void draw_trail(Canvas& list, const Capsule& capsule, ImU32 colour, float unit, bool with_tail) {
  if (!capsule.labelled())
    return arrow_head(list, along(capsule.centre, capsule.unit, capsule.half_width + 9 * unit), capsule.unit,
                      9 * unit, colour);
  const Rect rect = capsule_rect(capsule);
  const ImVec2 at = capsule.on_link();
  const float back = exit_distance(capsule, {-capsule.unit.x, -capsule.unit.y}),
              front = exit_distance(capsule, capsule.unit);
  const float tail = std::min(back + 24 * unit, capsule.behind);
  if (with_tail && tail > back + 4 * unit)
    list.AddLine(along(at, capsule.unit, -tail), along(at, capsule.unit, 4 * unit - back), colour,
                 2.5f * unit);
  // The room that is reserved for the arrowhead does not grow with the text.
  const float tip = std::min(front + px(14), std::max(capsule.ahead, front + 9 * unit));
  arrow_head(list, along(at, capsule.unit, tip), capsule.unit, std::min(12 * unit, tip - front), colour);
  if (!rect.contains(at)) list.AddLine(at, capsule.centre, colour, 1.5f * unit);
}

void draw_capsule(const Context& context, const MessageView& message, const Capsule& capsule,
                  const ClusterStyle& style, const RequestColours& palette, bool lit) {
  const CanvasGroup group([&] { return message_name(context.frame.observation, message); });
  Canvas& list = canvas();
  const EpochColours colours =
      message.family == MessageFamily::transfer ? ink.neutral : message_colours(message, palette);
  const Rect rect = capsule_rect(capsule);
  const float unit = style.message_size / 12 * scale();
  if (capsule.form == CapsuleForm::heartbeat) {
    list.AddCircleFilled(capsule.centre, (lit ? 4.5f : 3) * unit, lit ? ink.text : ink.neutral.stroke, 12);
    return;
  }
  const float radius = capsule.labelled() ? 10 * unit : capsule.half_height;
  const ImU32 fill =
      is_reply(message.family) || is_in_tray(message) || is_lost(message) ? ink.bg0 : colours.fill;
  const TestedRun* test = failed_run(context.frame);
  const float gap = px(style.explains_messages ? 2 : 4);  // A wider ring would cover a lesson's arrowheads.
  if ((lit && !is_lost(message)) || (test != nullptr && test->message == message.id))
    rounded_rect(list, grown(rect, gap), radius + gap, 0, lit ? ink.accent : ink.danger, 2 * scale());
  if (capsule.count > 1) {
    const Rect under =
        around(along(rect.middle(), capsule.unit, -5 * unit), capsule.half_width, capsule.half_height);
    rounded_rect(list, under, radius, fill, colours.stroke, 1.5f * unit);
  }
  if (is_in_tray(message)) {
    rounded_rect(list, rect, radius, fill, 0, 0);
    dashed_rect(list, rect, radius, message.tray == TrayState::waiting ? ink.accent : colours.stroke,
                1.5f * unit, 4 * unit, 3 * unit);
  } else {
    rounded_rect(list, rect, radius, fill,
                 message.slot.forged_name != 0 || is_lost(message) ? ink.danger : colours.stroke,
                 1.5f * unit);
  }
  if (message.lie != LieKind::none) {
    const float out = capsule.labelled() ? -px(2) : px(2);
    draw_liar_symbol({rect.min.x - out, rect.min.y - out}, 4.5f * unit);
  }
  if (capsule.held) {
    const ImVec2 corner = capsule.labelled() ? ImVec2{rect.max.x - px(2), rect.min.y + px(1)}
                                             : ImVec2{rect.max.x + px(3), rect.min.y - px(3)};
    list.AddCircleFilled(corner, px(8), ink.bg0, 20);
    clock_symbol(list, corner, px(5.5f), ink.text);
  }
  if (capsule.labelled()) register_label(rect, message.name);
  draw_capsule_text(message, capsule, style);
}

/// Returns the names of the requests or the replies that are only dots, joined by "or".
std::string unlabelled_names(const std::vector<MessageView>& messages, const std::vector<Capsule>& capsules,
                             bool replies) {
  std::vector<std::string_view> names;  // those with a label come first
  std::string unlabelled;
  for (const bool dots : {false, true})
    for (const Capsule& capsule : capsules) {
      const MessageView& message = messages[capsule.message];
      if (capsule.form == CapsuleForm::heartbeat || (capsule.form == CapsuleForm::dot) != dots ||
          is_reply(message.family) != replies)
        continue;
      if (is_in_tray(message) || is_lost(message) ||
          std::find(names.begin(), names.end(), type_of(message)) != names.end())
        continue;
      names.push_back(type_of(message));
      if (dots) append_item(unlabelled, " or ", message.name);
    }
  return unlabelled;
}

/// While playing a delivered message stays at the end of its link as a dot for 120 ms, and fades.
void draw_delivered(const Context& context, const StageLayout& layout, const RequestColours& colours) {
  constexpr TimeUs kFadeUs = 4'800;  // 120 ms at normal speed
  const Frame& frame = context.frame;
  if (!frame.playing || frame.reduced_motion) return;
  const Stretch<ArrowRecord> arrows = arrows_in(frame.timeline, frame.shown_us - kFadeUs, frame.shown_us);
  for (const ArrowRecord* after = arrows.last; after != arrows.first; --after) {
    const ArrowRecord* arrow = after - 1;
    const TimeUs age = frame.shown_us - arrow->end_us;
    if (arrow->fate != MessageFate::delivered || arrow->family == MessageFamily::heartbeat) continue;
    if (is_hidden(frame, arrow->family, std::string(type_of(*arrow)))) continue;
    const LinkPlace* link = layout.link(arrow->from, arrow->to);
    if (age < 0 || age >= kFadeUs || link == nullptr) continue;
    const float alpha = 1 - static_cast<float>(age) / static_cast<float>(kFadeUs);
    canvas().AddCircleFilled(link->a == arrow->from ? link->to : link->from, px(5),
                             with_alpha(colours.of(arrow->slot.request, arrow->epoch).stroke, alpha));
  }
}

void draw_loss(const ArrowRecord& arrow, const StageLayout& layout, const RequestColours& colours,
               float alpha) {
  const LinkPlace* link = layout.link(arrow.from, arrow.to);
  if (link == nullptr) return;
  const bool forth = link->a == arrow.from;
  const ImVec2 from = forth ? link->from : link->to, to = forth ? link->to : link->from;
  const ImVec2 at = lerp(from, to, std::min((forth ? link->mark_share : 1 - link->mark_share), 0.5f) * 0.7f);
  canvas().AddLine(from, at, with_alpha(colours.of(arrow.slot.request, arrow.epoch).stroke, alpha),
                   2.5f * scale());
  cross(canvas(), at, 5 * scale(), with_alpha(ink.danger, alpha), 2 * scale());
}

/// A message that was lost at this event, or just now while playing: it stops with a cross.
void draw_lost(const Context& context, const StageLayout& layout, const RequestColours& colours) {
  constexpr TimeUs kFadeUs = 16'000;
  const Frame& frame = context.frame;
  const Stretch<ArrowRecord> arrows = arrows_in(frame.timeline, frame.shown_us - kFadeUs, frame.shown_us);
  for (const ArrowRecord* after = arrows.last; after != arrows.first; --after) {
    const ArrowRecord* arrow = after - 1;
    const bool lost = arrow->fate == MessageFate::lost || arrow->fate == MessageFate::dropped;
    if (!lost || arrow->family == MessageFamily::heartbeat || arrow->end_us > frame.shown_us) continue;
    if (is_hidden(frame, arrow->family, std::string(type_of(*arrow)))) continue;
    const bool now = arrow->end_event == frame.observation.event.number;
    const float age = static_cast<float>(frame.shown_us - arrow->end_us) / static_cast<float>(kFadeUs);
    // Many actions can share one moment, so its time does not say whether a loss is past, or how long ago.
    if (!now && (!frame.playing || age >= 1 || arrow->end_us == frame.shown_us)) continue;
    draw_loss(*arrow, layout, colours, frame.playing ? std::clamp(1 - age, 0.15f, 1.0f) : 1);
  }
}

}  // namespace

void draw_trails(const Context& context, const std::vector<Capsule>& capsules, const ClusterStyle& style,
                 const RequestColours& colours) {
  for (const Capsule& capsule : capsules) {
    const MessageView& message = context.frame.observation.messages[capsule.message];
    // A lost message has no tail, which would make a cut link look whole.
    if (capsule.form != CapsuleForm::heartbeat && !is_in_tray(message))
      draw_trail(canvas(), capsule, message_colours(message, colours).stroke,
                 style.message_size / 12 * scale(), !is_lost(message));
  }
}

void draw_messages(const Context& context, const StageLayout& layout, const std::vector<Capsule>& capsules,
                   const ClusterStyle& style, const RequestColours& colours, SymbolSet& symbols) {
  const std::vector<MessageView>& messages = context.frame.observation.messages;
  if (!style.explains_messages) {
    draw_lost(context, layout, colours);
    for (const ArrowRecord& arrow : style.lost) draw_loss(arrow, layout, colours, 1);
    draw_delivered(context, layout, colours);
  }
  for (const Capsule& capsule : capsules) {
    const MessageView& message = messages[capsule.message];
    if (capsule.form == CapsuleForm::heartbeat || is_lost(message)) {
      symbols.add(is_lost(message) ? Symbol::lost : Symbol::heartbeat);
      continue;
    }
    // Heartbeats and transfers look the same in both directions, so the legend must not call them requests.
    const bool has_symbol =
        !capsule.labelled() || is_in_tray(message) ||
        (message.family != MessageFamily::heartbeat && message.family != MessageFamily::transfer);
    symbols.add(is_in_tray(message)        ? Symbol::in_tray
                : is_reply(message.family) ? Symbol::reply
                                           : Symbol::request,
                has_symbol);
    symbols.add(Symbol::altered, message.lie != LieKind::none);
  }
  if (style.input != ClusterStyle::Input::all) {
    symbols.unlabelled_requests = unlabelled_names(messages, capsules, false);
    symbols.unlabelled_replies = unlabelled_names(messages, capsules, true);
  }
  // Dots lie lowest; a lit capsule is drawn last.
  for (int layer = 0; layer < 3; ++layer)
    for (const Capsule& capsule : capsules) {
      const MessageView& message = messages[capsule.message];
      const bool lit = style.input == ClusterStyle::Input::all
                           ? is_lit(context.selection, message)
                           : emphasis_of(context.frame, message) != nullptr;
      if (layer == (lit ? 2 : capsule.labelled() || capsule.number != 0 ? 1 : 0))
        draw_capsule(context, message, capsule, style, colours, lit);
    }
}

bool react_to_messages(Context& context, const std::vector<Capsule>& capsules, bool taken) {
  const std::vector<MessageView>& messages = context.frame.observation.messages;
  const Capsule* under = nullptr;
  size_t registered = 0;
  for (const Capsule& capsule : capsules) {
    const MessageView& message = messages[capsule.message];
    if (is_lost(message)) continue;  // Nothing can be done to it.
    const bool heartbeat = capsule.form == CapsuleForm::heartbeat;
    const Rect rect = grown(capsule_rect(capsule), heartbeat ? 3 * scale() : 0);
    const bool pointed = hovered(rect) || (capsule.number != 0 && hovered(capsule.disc));
    if (!taken && pointed && (under == nullptr || capsule.form <= under->form)) under = &capsule;
    if (heartbeat || ++registered > kMaxRegistered) continue;
    const std::string key = concat("message ", message.id);
    const uint32_t more = capsule.count - 1;
    std::string value = more > 0              ? concat("and ", more, " more")
                        : is_in_tray(message) ? "in the tray"
                        : capsule.held        ? "in flight, delayed"
                                              : "in flight";
    if (const std::string_view note = byzantine_note(message); !note.empty()) value += concat(", ", note);
    const Item self{Item::Kind::message, 0, 0, message.id};
    if (context.semantics.add(key, SemanticRole::button, message_name(context.frame.observation, message),
                              value, rect, context.selection.chosen == self))
      context.selection.chosen = self;
    if (context.semantics.focused(key)) focus_ring(rect, 11);
  }
  if (under == nullptr) return false;
  const bool on_disc = under->number != 0 && hovered(under->disc);
  const Rect rect = grown(on_disc ? under->disc : capsule_rect(*under), 3 * scale());
  const MessageView& message = messages[under->message];
  const Item self{Item::Kind::message, 0, 0, message.id};
  hand_cursor();
  context.selection.hovering = self;
  if (!context.selection.gesture && context.selection.menu != self)
    draw_message_card(context.frame.observation, message, under->count - 1, capsule_rect(*under));
  if (clicked(rect)) context.selection.chosen = context.selection.chosen == self ? Item{} : self;
  if (menu_clicked(rect)) open_menu(context, self, ImGui::GetIO().MousePos);
  return true;
}

}  // namespace paxoscope::ui
