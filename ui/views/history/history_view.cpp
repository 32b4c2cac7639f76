#include "ui/views/history/history_view.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "exam/consistency_models.h"
#include "exam/exam.h"
#include "ui/kit/widgets.h"
#include "ui/views/history/sequential_check.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/menus/menus.h"

namespace paxoscope::ui {
namespace {

constexpr float kHistoryLaneGap = 6;
constexpr float kPendingFade = 28;
constexpr size_t kMaxOfferedBars = 300;

bool is_read(const OperationView& operation) {
  return parse_operation(operation.command).kind == OperationKind::get;
}

std::string describe_outcome(const Observation& seen, const OperationView& operation, bool with_verdict) {
  static constexpr const char* kEnds[] = {"pending", "completed", "failed with no effect",
                                          "outcome unknown (it may take effect later, or never)"};
  std::string words = kEnds[static_cast<size_t>(operation.end)];
  if (operation.returned_us >= 0) {
    words += concat(", invoked at ", time_label(operation.invoked_us), ", took ",
                    duration_value(operation.returned_us - operation.invoked_us).text);
  }
  if (operation.server != 0) words += concat(", sent to server ", server_name(seen, operation.server));
  if (operation.tries > 1) words += concat(", ", operation.tries, " attempts");
  if (!with_verdict) return words;
  if (operation.point_us >= 0) words += concat(", linearization point at ", time_label(operation.point_us));
  if (operation.cannot_be_ordered) words += ", part of the linearizability violation";
  return words;
}

/// Returns "50% writes, 50% reads".
std::string mix_in_percent(const std::array<uint16_t, kOperationKinds>& mix) {
  static constexpr const char* kPlurals[kOperationKinds] = {"writes", "reads", "deletes", "appends", "CAS"};
  uint32_t total = 0;
  for (const uint32_t weight : mix) total += weight;
  std::string shares;
  for (size_t kind = 0; kind < kOperationKinds; ++kind)
    if (mix[kind] != 0)
      shares +=
          concat(shares.empty() ? "" : ", ", (100 * mix[kind] + total / 2) / total, "% ", kPlurals[kind]);
  return shares;
}

std::string describe_client(const Observation& seen, const ClientView& client) {
  if (client.gone) return "removed";
  return concat("at ", server_name(seen, client.server), ": ", mix_in_percent(client.weights), ", every ",
                duration_value(client.every_us).text, client.open_loop ? ", open loop, " : ", closed loop, ",
                client.waiting, " pending");
}

/// Writes the command and its result into a bar, or as much of them as fits between `left` and `right`.
void write_in_bar(float left, float right, float middle, const OperationView& operation, uint32_t position,
                  float size) {
  const bool failed = operation.end == OperationEnd::failed;
  std::string words = operation_label(operation);
  left += px(failed ? 16 : 6);
  const float room = right - left - px(4);
  if (failed && room > 0) cross(canvas(), {left - px(8), middle}, px(3), ink.danger, 1.5f * scale());
  const auto fits = [&](std::string_view candidate) {
    return text_width(Font::mono, size, candidate) <= room;
  };
  if (position != 0) {
    // In a narrow bar, the position in the sequential order matters most.
    const std::string whole = concat(position, ": ", words), shown = fits(whole) ? whole : concat(position);
    if (fits(shown)) text({left, middle}, Font::mono, size, ink.text, shown);
    return;
  }
  // What a read returned says more than the fact that it is a read.
  if (!fits(words) && is_read(operation) && operation.end == OperationEnd::ok && !operation.result.empty())
    words = concat(parse_operation(operation.command).key, " \u2192 ", operation.result);
  if (!fits(words)) words = operation.command;
  if (fits(words)) text({left, middle}, Font::mono, size, failed ? ink.text2 : ink.text, words);
}

}  // namespace

HistoryView::HistoryView(Context& context, const HistoryStyle& style) : context_(context), style_(style) {
  const Observation& seen = context.frame.observation;
  const auto lane_of = [&](uint32_t owner) {
    const auto lane = std::lower_bound(lanes_.begin(), lanes_.end(), owner,
                                       [](const Lane& a, uint32_t b) { return a.owner < b; });
    return lane != lanes_.end() && lane->owner == owner ? lane : lanes_.insert(lane, {owner, {0}, 0});
  };
  const auto owner_of = [&](const OperationView& operation) {
    return style.lettered ? operation.server : operation.client;
  };
  for (const ServerView& server : seen.servers)
    if (style.lettered) lane_of(server.id);
  for (const ClientView& client : seen.clients)
    if (!style.lettered && !client.gone) lane_of(client.number);
  for (const OperationView& operation : seen.operations) lane_of(owner_of(operation));

  // An operation takes the first row of its lane that is free when it is invoked.
  const size_t max_rows = style.lettered ? style.lettered_rows : SIZE_MAX;
  for (const OperationView& operation : seen.operations) {
    const auto lane = lane_of(owner_of(operation));
    std::vector<TimeUs>& rows = lane->busy_until;
    size_t row = 0;
    while (row + 1 < max_rows && row < rows.size() && rows[row] > operation.invoked_us) ++row;
    if (row == rows.size()) rows.push_back(0);
    // One that is answered at once still occupies its instant, or the next would hide it.
    const TimeUs end_us = std::max(operation.returned_us, operation.invoked_us + 1);
    rows[row] = std::max(rows[row], operation.returned_us < 0 ? INT64_MAX : end_us);
    slots_.push_back({static_cast<size_t>(lane - lanes_.begin()), row});
  }
  height_ = px(kHistoryLaneGap);
  for (Lane& lane : lanes_) {
    lane.top = height_;
    height_ += px(style.row_pitch) * static_cast<float>(lane.busy_until.size()) + px(kHistoryLaneGap);
  }
}

Rect HistoryView::bar_of(size_t operation, const HistoryAxis& axis, float top) const {
  const Frame& frame = context_.frame;
  const OperationView& shown = frame.observation.operations[operation];
  const Slot& slot = slots_[operation];
  const bool pending = shown.end == OperationEnd::open || shown.returned_us < 0;
  const float begin = axis.x_of(shown.invoked_us, shown.invoked_event);
  const float end =
      pending ? axis.x_of(std::max(frame.shown_us, shown.invoked_us), frame.observation.event.number)
              : axis.x_of(shown.returned_us, shown.returned_event);
  const float y = top + lanes_[slot.lane].top + px(style_.row_pitch) * static_cast<float>(slot.row) +
                  px((style_.row_pitch - style_.bar_height) / 2);
  return {{std::round(begin), y},
          {std::round(std::max(end, begin + px(style_.lettered ? 20 : 3))), y + px(style_.bar_height)}};
}

bool HistoryView::draw(const HistoryAxis& axis, float top, Scroll* scroll) {
  const float pitch = px(style_.row_pitch);
  for (const Lane& lane : lanes_) {
    const Rect head{{axis.heads_left, top + lane.top},
                    {axis.left, top + lane.top + pitch * static_cast<float>(lane.busy_until.size())}};
    if (style_.lettered) {
      draw_server_head(lane, axis, head);
    } else if (scroll == nullptr || scroll->visible(head.min.y, head.max.y)) {
      draw_client_head(lane, axis, head, scroll);
    }
  }
  const std::vector<OperationView>& operations = context_.frame.observation.operations;
  bool any = false;
  if (!style_.lettered)
    canvas().PushClipRect({axis.left - px(1), top}, {axis.right + px(1), top + height_}, true);
  for (size_t i = 0; i < operations.size(); ++i) {
    const Rect bar = bar_of(i, axis, top);
    const bool may_still_happen = operations[i].end == OperationEnd::unknown;
    if (bar.min.x > axis.right || (bar.max.x < axis.left && !may_still_happen)) continue;
    any = true;
    // One more row on each side lets the keyboard reach what is not visible.
    if (scroll != nullptr && !scroll->visible(bar.min.y - pitch, bar.max.y + pitch)) continue;
    if (style_.lettered) {
      draw_lettered(i, bar, axis);
    } else {
      const auto near_axis = [&](float x) { return std::clamp(x, axis.left - px(16), axis.right + px(16)); };
      draw_selectable(i, {{near_axis(bar.min.x), bar.min.y}, {near_axis(bar.max.x), bar.max.y}}, axis,
                      scroll);
    }
  }
  if (!style_.lettered) canvas().PopClipRect();
  return any;
}

void HistoryView::draw_client_head(const Lane& lane, const HistoryAxis& axis, const Rect& head,
                                   const Scroll* scroll) {
  const std::vector<ClientView>& clients = context_.frame.observation.clients;
  const ClientView* client =
      lane.owner == 0 || lane.owner > clients.size() ? nullptr : &clients[lane.owner - 1];
  const std::string name = lane.owner == 0 ? "op" : concat("k", lane.owner);
  const bool gone = client != nullptr && client->gone;
  const float middle = head.min.y + px(style_.row_pitch) / 2;
  const float width = text(canvas(), {axis.left - px(12), middle}, Align::right, Font::semibold, 13,
                           gone ? ink.text3 : ink.text2, name);
  if (gone) cross(canvas(), {axis.left - px(20) - width, middle}, px(3), ink.text3, 1.5f * scale());
  hairline(canvas(), {head.min.x + px(8), head.max.y + px(2)}, {axis.right, head.max.y + px(2)},
           with_alpha(ink.line, 0.6f));
  const Rect visible = scroll != nullptr ? scroll->clipped(head) : head;
  if (client == nullptr || context_.frame.read_only) {
    context_.semantics.add("client " + name, SemanticRole::text, "Client " + name, "", visible);
    return;
  }
  const std::string words = describe_client(context_.frame.observation, *client);
  const bool chosen = hot_area(context_, "client " + name, visible, "Client " + name, words);
  if (hovered(visible)) tooltip(concat("Client ", name, " ", words));
  if (chosen || menu_clicked(visible)) open_clients(context_, {visible.min.x, visible.max.y});
}

void HistoryView::draw_server_head(const Lane& lane, const HistoryAxis& axis, const Rect& head) const {
  const ImVec2 centre{head.min.x + px(24), head.middle().y};
  canvas().AddCircle(centre, px(style_.text_size * 1.2f), ink.line2, 0, line_width(1.5f));
  server_name_in_disc(canvas(), centre, px(style_.text_size * 1.2f), style_.text_size + 1, ink.text,
                      server_name(context_.frame.observation, lane.owner));
  hairline(canvas(), {axis.left, centre.y}, {axis.right, centre.y}, ink.line);
}

void HistoryView::draw_selectable(size_t number, const Rect& bar, const HistoryAxis& axis, Scroll* scroll) {
  const OperationView& operation = context_.frame.observation.operations[number];
  const SequentialVerdict* sequential = style_.sequential;
  const bool violates = sequential != nullptr ? sequential->conflicting[number] : operation.cannot_be_ordered;
  const uint32_t position = sequential != nullptr ? sequential->positions[number] : 0;
  const Item self = proposal_item(operation.attempt_id, operation.invoked_event);
  const float middle = std::round(bar.middle().y);
  if (operation.end == OperationEnd::unknown) {
    const float now =
        std::min(axis.x_of(context_.frame.shown_us, context_.frame.observation.event.number), axis.right);
    if (now > bar.max.x)
      dashed_line(canvas(), {bar.max.x, middle}, {now, middle}, ink.text3, px(1), px(2), px(4));
  }
  draw_operation_bar(bar, operation.end, style_.shows_violations && violates, context_.selection.lit(self),
                     ink.neutral.fill);
  const std::string label = operation_label(operation);
  const float end = bar.max.x + (operation.end == OperationEnd::open ? px(kPendingFade) : 0);
  std::string caption = !style_.captions ? "" : position == 0 ? label : concat(position, ": ", label);
  if (style_.captions && operation.end == OperationEnd::ok && operation.result.empty() && is_read(operation))
    caption += " \u2192 nothing";
  if (style_.captions && text_width(Font::mono, style_.text_size, caption) + px(10) > end - bar.min.x)
    draw_caption(caption, bar, axis);
  else
    write_in_bar(std::max(bar.min.x, axis.left), std::min(end, axis.right), middle, operation, position,
                 style_.text_size);
  if (operation.point_us >= 0 && sequential == nullptr && style_.shows_violations)
    draw_linearization_point({axis.x_of(operation.point_us, 0), bar.min.y});
  if (++offered_ > kMaxOfferedBars) return;

  const float left = std::max(bar.min.x, axis.left);
  Rect visible{
      {left, bar.min.y},
      {std::clamp(std::max(bar.max.x, bar.min.x + px(8)), left, std::max(left, axis.right)), bar.max.y}};
  if (scroll != nullptr) visible = scroll->clipped(visible);
  std::string outcome = describe_outcome(context_.frame.observation, operation, style_.shows_violations);
  if (position != 0) outcome += concat(", number ", position, " in the sequential order");
  if (sequential != nullptr && violates) outcome += ", violates sequential consistency";
  const std::string key = concat("operation ", operation.id);
  offer_proposal(context_, key, visible, concat(operation.id, " ", label), outcome, self,
                 operation.invoked_event, operation.returned_event);
  if (scroll != nullptr && visible.height() < bar.height() && context_.semantics.focused(key))
    scroll->reveal(context_, bar.min.y - px(3), bar.max.y + px(kHistoryLaneGap));
  if (hovered(visible)) tooltip(concat(label, ": ", outcome));
}

void HistoryView::draw_caption(const std::string& label, const Rect& bar, const HistoryAxis& axis) {
  const float width = text_width(Font::mono, style_.text_size, label), half = px(8);
  const float left = std::max(std::min(bar.min.x, axis.right - width), axis.left);
  for (const float y : {bar.max.y + half, bar.min.y - half}) {
    const Rect box{{left, y - half}, {left + width + px(6), y + half}};
    const auto is_hit = [&](const Rect& other) { return overlap(box, other); };
    if (left + width > axis.right || std::any_of(captions_.begin(), captions_.end(), is_hit)) continue;
    captions_.push_back(box);
    text({left, y}, Font::mono, style_.text_size, ink.text, label);
    return;
  }
}

void HistoryView::draw_lettered(size_t number, const Rect& bar, const HistoryAxis& axis) {
  const OperationView& operation = context_.frame.observation.operations[number];
  const float size = style_.text_size;
  const bool violates = style_.shows_violations && operation.cannot_be_ordered;
  draw_operation_bar(bar, operation.end, violates, false,
                     is_read(operation) ? ink.neutral.fill : mix(ink.bg0, ink.accent, 0.35f));
  if (!style_.hides_letters)
    text(canvas(), {bar.min.x + px(11), bar.middle().y}, Align::centre, Font::semibold, size, ink.text,
         exam::operation_letter(number));
  // Captions alternate between above and below, so that short neighbours have room for theirs.
  const auto same_lane = [&](const Slot& slot) { return slot.lane == slots_[number].lane; };
  const bool above = std::count_if(slots_.data(), &slots_[number], same_lane) % 2 == 0;
  const std::string effect =
      style_.names_keys ? exam::keyed_caption(operation) : exam::effect_caption(operation);
  text({std::min(bar.min.x, axis.right - text_width(Font::semibold, size, effect)),
        above ? bar.min.y - px(size * 0.95f) : bar.max.y + px(size * 0.85f)},
       Font::semibold, size, violates ? ink.danger : ink.text, effect);
  context_.semantics.add(
      concat("operation ", number + 1), SemanticRole::text,
      concat(style_.hides_letters ? "" : exam::operation_letter(number) + ": ",
             server_name(context_.frame.observation, operation.server), " ", effect),
      concat("invoked at ", time_label(operation.invoked_us),
             operation.returned_us < 0 ? ", pending" : ", returned at " + time_label(operation.returned_us)),
      bar);
}

void draw_operation_bar(const Rect& bar, OperationEnd end, bool violates, bool lit, ImU32 fill) {
  Canvas& list = canvas();
  const ImU32 edge = lit ? ink.text : violates ? ink.danger : ink.neutral.stroke;
  const float thickness = px(lit || violates ? 2 : 1);
  const float middle = bar.middle().y;
  const float half = bar.height() / 2;
  if (end == OperationEnd::open) {
    list.AddRectFilled(bar.min, bar.max, fill);
    list.AddRectFilled(bar.min, {bar.min.x + px(2), bar.max.y}, edge, px(1));
    list.AddFade({bar.max.x, middle}, half, {bar.max.x + px(kPendingFade), middle}, half, fill);
  } else if (end == OperationEnd::unknown) {
    rounded_rect(list, bar, px(4), ink.bg0, 0, 0);
    dashed_rect(list, bar, px(4), edge, std::max(thickness, 1.5f * scale()), px(4), px(3));
  } else {
    rounded_rect(list, bar, px(4), end == OperationEnd::ok ? fill : ink.bg0, edge, thickness);
  }
  if (violates) hatch(list, bar, with_alpha(ink.danger, 0.45f), px(6));
}

void draw_linearization_point(ImVec2 top, float size) {
  const float x = std::round(top.x);
  canvas().AddRectFilled({x - px(1), top.y}, {x + px(1), top.y + px(6)}, ink.text);
  canvas().AddCircleFilled({x, top.y - px(1)}, 3 * size * scale(), ink.text);
}

std::string operation_label(const OperationView& operation) {
  if (operation.end != OperationEnd::ok || operation.result.empty()) return operation.command;
  return concat(operation.command, " \u2192 ", operation.result);
}

}  // namespace paxoscope::ui
