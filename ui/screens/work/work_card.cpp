#include "ui/screens/work/work_card.h"

#include <algorithm>
#include <cmath>

#include "assignment/variant.h"
#include "base/plain_line.h"
#include "base/quantity.h"
#include "base/text.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/small_stage.h"

namespace paxoscope::ui {
namespace {

/// Indexed by WorkKind.
constexpr const char* kWorkKindNames[] = {"Experiment", "Lesson", "Assignment", "Lecture"};

std::string age_text(uint64_t changed_ms, uint64_t now_ms) {
  const uint64_t minutes = (now_ms - std::min(changed_ms, now_ms)) / 60'000, days = minutes / 1440;
  if (minutes == 0) return "Just now";
  if (minutes < 60) return concat(minutes, " min ago");
  if (days == 0) return concat(minutes / 60, " h ago");
  const std::string age = days < 14   ? quantity(days, "day")
                          : days < 61 ? quantity(days / 7, "week")
                                      : quantity(days / 30, "month");
  return concat(age, " ago");
}

void draw_sketch(const Rect& area, const ClusterSketch& sketch) {
  Observation seen;
  for (const ClusterSketch::Server& server : sketch.servers) {
    for (const ServerView& other : seen.servers) {
      const auto joins = [&](const ClusterSketch::CutLink& link) {
        return link.from == other.id && link.to == server.id;
      };
      seen.links.push_back(
          {other.id, server.id, std::none_of(sketch.cut_links.begin(), sketch.cut_links.end(), joins)});
    }
    ServerView& view = seen.servers.emplace_back();
    view.id = server.id;
    view.name = server.name;
    view.status = server.is_down ? ServerStatus::down : ServerStatus::up;
    view.role = server.leads ? Role::leader : Role::follower;
    if (server.leads)
      view.epoch = {.number = server.id, .is_term = true};  // Each leader gets its own colour.
  }
  draw_small_stage(area, seen, Timeline());
}

/// Draws the line below the picture, and returns it as one text.
std::string draw_work_caption(const Rect& line, const WorkLibrary::Entry& entry, uint64_t now_ms) {
  const WorkSummary& summary = *entry.summary;
  const char* kind = kWorkKindNames[static_cast<size_t>(summary.kind)];
  const bool is_unsaved = entry.state == WorkLibrary::State::failed;
  const std::string age = is_unsaved ? "Not saved" : age_text(summary.changed_ms, now_ms);
  std::string details = concat(" · ", protocol_name(summary.protocol));
  if (summary.kind == WorkKind::lesson) details += concat(" · ", quantity(summary.steps, "step"));
  if (summary.kind == WorkKind::lecture) details = concat(" · ", quantity(summary.steps, "part"));
  if (summary.is_handed_out) details = concat(" · handed out", details);
  const float middle = line.middle().y;
  const float right = line.max.x - px(8) -
                      text(canvas(), {line.max.x, middle}, Align::right, Font::regular, 12,
                           is_unsaved ? ink.danger : ink.text2, age);
  const float left = line.min.x + text({line.min.x, middle}, Font::semibold, 12, ink.text, kind);
  elided_text({left, middle}, Font::regular, 12, ink.text2, details, right - left);
  return concat(kind, details, " · ", age);
}

}  // namespace

float work_card_height() {
  return px(232) + control_height();
}

std::string work_name(const WorkLibrary::Entry& entry) {
  if (!entry.summary) return "Unreadable item";
  const WorkSummary& summary = *entry.summary;
  std::string name = summary.name.empty() ? "Untitled" : plain_line(summary.name);
  if (summary.kind == WorkKind::assignment)
    name = assignment::original_title(
        {.title = name, .servers = static_cast<uint32_t>(summary.sketch.servers.size())});
  return summary.namesakes == 0 ? name : concat(name, " (", summary.namesakes + 1, ")");
}

bool draw_work_card(Context& context, PageScroll& scroll, const Rect& card, const WorkLibrary::Entry& entry,
                    uint64_t now_ms, bool is_selected, std::vector<std::string>& ticked) {
  rounded_rect(canvas(), card, px(8), ink.bg1, is_selected ? ink.accent : ink.line, px(1));
  const std::string name = work_name(entry);
  const float left = card.min.x + px(14), right = card.max.x - px(14), height = control_height();
  const Rect more = around({card.max.x - px(8) - height / 2, card.min.y + px(24)}, height / 2, height / 2);
  elided_text({left, more.middle().y}, Font::semibold, 16, ink.text, name, more.min.x - left);
  const Rect picture{{card.min.x + px(8), card.min.y + px(46)}, {card.max.x - px(8), card.min.y + px(186)}};
  rounded_rect(canvas(), picture, px(6), ink.bg0, 0, 0);
  std::string caption;
  if (entry.summary) {
    if (entry.summary->kind == WorkKind::lecture)
      text(canvas(), picture.middle(), Align::centre, Font::icon, 40, ink.text3, icon::desktop);
    else
      draw_sketch(grown(picture, -px(6)), entry.summary->sketch);
    caption =
        draw_work_caption({{left, picture.max.y + px(8)}, {right, picture.max.y + px(28)}}, entry, now_ms);
  } else {
    caption = concat(entry.summary.error().text, " It is kept, and you can export it.");
    wrapped_text(&canvas(), {left + px(6), picture.min.y + px(12)}, right - left - px(12),
                 {.colour = ink.body}, caption);
  }
  context.semantics.add(concat("work ", entry.key), SemanticRole::heading, name, caption,
                        {card.min, {more.min.x, picture.min.y}});

  const auto press = [&](const char* verb, const Rect& rect, ButtonStyle style, const char* shape) {
    const std::string key = concat(verb, " ", entry.key);
    if (context.semantics.focused(key)) scroll.follow_focus(context, key, card);
    return button(context, key, rect, style, concat(verb, " ", name), shape != nullptr ? "" : verb, shape);
  };
  float x = left - px(2);
  const auto offer = [&](const char* verb, WorkUse use) {
    const float width = std::ceil(text_width(Font::regular, 13, verb)) + px(32), bottom = card.max.y - px(10);
    if (press(verb, {{x, bottom - height}, {x + width, bottom}},
              use == WorkUse::open ? ButtonStyle::filled : ButtonStyle::outline, nullptr))
      ask(context, cmd::OpenWork{entry.key, use});
    x += width + px(8);
  };
  if (entry.summary) {
    // An experiment is edited where it opens. A phone has neither lecture mode nor the lesson editor.
    const WorkKind kind = entry.summary->kind;
    offer("Open", WorkUse::open);
    if (!phone()) offer("Present", WorkUse::present);
    if (kind == WorkKind::assignment || (kind == WorkKind::lesson && !phone())) offer("Edit", WorkUse::edit);
  }
  if (entry.summary && can_be_part(entry.summary->kind)) {
    const auto place = std::find(ticked.begin(), ticked.end(), entry.key);
    const std::string key = concat("tick ", entry.key),
                      number = place != ticked.end() ? concat(place - ticked.begin() + 1) : "";
    const ImVec2 corner{picture.min.x + px(6), picture.min.y};
    if (context.semantics.focused(key)) scroll.follow_focus(context, key, card);
    if (checkbox(context, key, {corner, {corner.x + px(48), corner.y + height}}, number, !number.empty(),
                 concat("Put ", name, " in a lecture")) &&
        std::erase(ticked, entry.key) == 0)
      ticked.push_back(entry.key);
  }
  return press("More for", more, ButtonStyle::plain, icon::ellipsis);
}

}  // namespace paxoscope::ui
