#include <algorithm>
#include <utility>

#include "base/text.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/live/live_view.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kServerCardHeight = 84, kServerCardGap = 8;

/// "0.4 ms", "12 ms" or "3 s".
std::string short_duration(TimeUs duration_us) {
  if (duration_us < 10'000) return concat(duration_us / 1'000, ".", duration_us / 100 % 10, " ms");
  return duration_us < 1'000'000 ? concat(duration_us / 1'000, " ms") : concat(duration_us / 1'000'000, " s");
}

std::string live_headline(const LiveView& live) {
  if (live.state == LiveState::reconnecting) return "Connection lost";
  if (live.state != LiveState::live) return "Not recording";
  const auto answering = static_cast<size_t>(
      std::count_if(live.servers.begin(), live.servers.end(), [](const auto& one) { return one.answers(); }));
  if (live.servers.empty()) return live.headline;
  if (live.servers.size() == 1)
    return answering == 1 ? "The server is responding" : "No server is responding";
  if (answering == 1 && live.servers.size() == 1) return "The server is responding";
  if (answering == live.servers.size()) return concat("All ", answering, " servers are responding");
  return concat(answering, " of ", live.servers.size(), " servers ", answering == 1 ? "is" : "are",
                " responding");
}

/// Explains why nothing is being recorded; empty while live.
std::string live_advice(const LiveView& live) {
  switch (live.state) {
    case LiveState::reconnecting:
      return concat(live.problem, " The live view will keep retrying; the recording is kept.");
    case LiveState::detached:
      return "The recording is stopped. Press Attach to continue it.";
    case LiveState::ended:
      return concat(live.problem,
                    " Save the trace if you need it, because Back to live starts a new recording.");
    case LiveState::live:
      break;
  }
  return {};
}

void draw_server_card(Context& context, const Scroll& scroll, const Rect& card, const LiveServer& server) {
  const bool selected = context.selection.server == server.id;
  rounded_rect(canvas(), card, px(6), ink.bg2, selected ? ink.line2 : 0, px(1));
  const float left = card.min.x + px(12), width = card.width() - px(24), top = card.min.y + px(22);
  const float badge =
      server_badge(&canvas(), left, top, server_name(context.frame.observation, server.id)) + px(10);
  elided_text({left + badge, top}, Font::mono, 12, ink.text, server.address, width - badge - px(24));
  quorum_mark(canvas(), {card.max.x - px(20), top}, 8, server.answers());

  std::string spoken = capital(server.problem);
  if (server.problem.empty()) {
    const std::string lag = server.answers() ? short_duration(server.lag_us) : "silent";
    const std::string disk = server.disk_write_us > 0 ? short_duration(server.disk_write_us) : "–";
    const auto column = [&](float from, float to, const char* name, const std::string& value, ImU32 colour) {
      const float x = left + std::round(width * from), room = width * (to - from) - px(4);
      text({x, card.min.y + px(48)}, Font::regular, 12, ink.text2, name);
      elided_text({x, card.min.y + px(66)}, from == 0 ? Font::semibold : Font::mono, 12, colour, value, room);
    };
    column(0, 0.42f, "role", server.role, ink.text);
    column(0.42f, 0.7f, "lag", lag, server.answers() ? ink.text : ink.danger);
    column(0.7f, 1, "disk write", disk, ink.text);
    spoken = server.answers() ? server.role : "Silent";
  } else {
    const bool fits = paragraph(nullptr, {0, 0}, width, 12, 18, 0, spoken) <= px(36);
    if (fits)
      paragraph(&canvas(), {left, card.min.y + px(39)}, width, 12, 18, ink.danger, spoken);
    else
      elided_text({left, card.min.y + px(56)}, Font::regular, 12, ink.danger, spoken, width);
  }
  const std::string label = concat("Server ", server_name(context.frame.observation, server.id), " now");
  if (scroll.visible(card.min.y, card.max.y) && hot_area(context, label, scroll.clipped(card), label, spoken))
    ask(context, cmd::SelectServer{server.id});
}

/// Draws the first violation with a link to each event that proves it. Returns the card's height.
float draw_violation_card(Context& context, const Scroll& scroll, ImVec2 at, float width,
                          const Violation& violation) {
  constexpr size_t kMaxEventLinks = 3;
  const size_t links = std::min(violation.events.size(), kMaxEventLinks);
  const float left = at.x + px(12), inner = width - px(24);
  const float text_height = paragraph(nullptr, {0, 0}, inner, 13, 20, 0, violation.text);
  const float row = px(phone() ? 48 : 36);
  const Rect card{at, {at.x + width, at.y + px(52) + text_height + row * static_cast<float>(links)}};
  rounded_rect(canvas(), card, px(6), mix(ink.bg1, ink.danger, 0.12f), ink.danger, px(1));
  text({left, at.y + px(20)}, Font::semibold, 14, ink.text, "Invariant violated");
  paragraph(&canvas(), {left, at.y + px(36)}, inner, 13, 20, ink.text, violation.text);
  context.semantics.add("live violation", SemanticRole::text, "Invariant violated", violation.text,
                        scroll.clipped(card));
  float y = at.y + px(44) + text_height;
  for (size_t i = violation.events.size() - links; i < violation.events.size(); ++i, y += row) {
    const Rect rect{{left, y}, {left + inner, y + row - px(4)}};
    const std::string label = concat("Go to event ", violation.events[i]);
    if (inside(rect, scroll.area()) &&
        button(context, concat("live ", label), rect, ButtonStyle::outline, label, label, icon::reply))
      ask(context, cmd::SeekEvent{violation.events[i]});
  }
  return card.height();
}

/// Draws a link to each of the latest elections, which soon scroll off the timeline, and announces a new one.
/// Returns the height used.
float draw_election_links(Context& context, const Scroll& scroll, ImVec2 at, float width) {
  constexpr size_t kMaxElectionLinks = 3;
  const std::vector<LeaderSpan>& leaders = context.frame.timeline.leaders;
  auto& announced =
      context.memory.of<size_t>("live elections");  // The number of spans at the last announcement.
  const float row = px(phone() ? 48 : 36);
  float y = at.y + px(32);
  size_t links = 0;
  for (size_t count = leaders.size(); count > 0 && links < kMaxElectionLinks; --count) {
    const LeaderSpan& span = leaders[count - 1];
    if (!span.has_followers) continue;
    const std::string news =
        concat(server_name(context.frame.observation, span.server), " leads ",
               context.frame.observation.words.epoch, " ", epoch_name(context.frame.observation, span.epoch));
    if (links++ == 0) {
      text({at.x + px(8), at.y + px(16)}, Font::semibold, 14, ink.text, "Latest elections");
      if (const size_t before = std::exchange(announced, count); before != 0 && before != count)
        context.semantics.say("Server " + news);
    }
    const Rect rect{{at.x, y}, {at.x + width, y + row - px(4)}};
    const std::string label = concat(news, ", ", time_label(span.from_us));
    if (inside(rect, scroll.area()) && button(context, concat("live election ", count), rect,
                                              ButtonStyle::outline, label, label, icon::reply))
      ask_time(context, span.from_us);
    y += row;
  }
  return links == 0 ? 0 : y - at.y;
}

}  // namespace

void draw_live_servers(Context& context, const Rect& whole) {
  const LiveView& live = *context.frame.live;
  Rect area = whole;
  if (phone()) {
    draw_live_bar(context,
                  {{area.min.x + px(8), area.min.y + px(8)}, {area.max.x - px(8), area.min.y + px(52)}});
    area.min.y += px(56);
  }
  auto& scroll = context.memory.of<Scroll>("live servers");
  scroll.begin(context, area);
  const float left = area.min.x + px(8), width = area.width() - px(16);
  float y = scroll.top();
  const std::string headline = live_headline(live), advice = live_advice(live);
  text({left + px(8), y + px(20)}, Font::regular, 12, ink.text2, "Now");
  text({left + px(8), y + px(42)}, Font::semibold, 16, ink.text, headline);
  context.semantics.add("live headline", SemanticRole::heading, headline, advice,
                        scroll.clipped({{left, y}, {left + width, y + px(56)}}));
  y += px(64);
  if (!advice.empty())
    y += paragraph(&canvas(), {left + px(8), y}, width - px(16), 13, 20, ink.text2, advice) + px(12);
  if (const auto* violations = context.frame.violations; violations != nullptr && !violations->empty())
    y += draw_violation_card(context, scroll, {left, y}, width, violations->front()) + px(kServerCardGap);
  if (live.state == LiveState::live) {
    for (const LiveServer& server : live.servers) {
      draw_server_card(context, scroll, {{left, y}, {left + width, y + px(kServerCardHeight)}}, server);
      y += px(kServerCardHeight + kServerCardGap);
    }
  }
  y += draw_election_links(context, scroll, {left, y}, width);
  scroll.end(y - scroll.top());
}

}  // namespace paxoscope::ui
