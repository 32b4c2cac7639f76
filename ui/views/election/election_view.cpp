#include "ui/views/election/election_view.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "scenarios/engine/file/lesson_text.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/election/election_text.h"
#include "ui/views/following/server_following.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

// CSS pixels before the zoom.
constexpr float kElectionMargin = 16;
constexpr float kElectionRow = 30;
constexpr float kRoundColumn = 84;
constexpr float kHeardColumn = 76;
constexpr float kHandOverColumn = 130;

const HeartbeatReplyView* reply_from(const std::vector<HeartbeatReplyView>& round, ServerId sender) {
  const auto found = std::find_if(round.begin(), round.end(),
                                  [&](const HeartbeatReplyView& reply) { return reply.from == sender; });
  return found == round.end() ? nullptr : &*found;
}

/// Lays the view out: as a table with a column per sender, or as a block per server where that is too wide.
class ElectionTable {
 public:
  ElectionTable(const Context& context, const Rect& area, const ElectionStyle& style)
      : seen_(context.frame.observation),
        timeline_(context.frame.timeline),
        style_(style),
        left_(area.min.x + size(kElectionMargin)),
        right_(area.max.x - size(kElectionMargin)),
        top_(area.min.y) {
    float widest = text_width(Font::mono, type(12), "1·A");
    name_width_ = size(15);
    for (const ServerView& server : seen_.servers) {
      name_width_ =
          std::max(name_width_, text_width(Font::regular, type(12), server_name(seen_, server.id)) + size(3));
      if (!server.election) continue;
      senders_ |= server.election->peers | server_bit(server.id);
      for (const Epoch& ballot : {server.election->ballot, server.election->elected})
        widest = std::max(widest, text_width(Font::mono, type(12), epoch_name(seen_, ballot)));
    }
    chip_width_ = std::ceil(widest + size(12));
    const float round_width = size(style.explanation ? kRoundColumn : 0);
    const float fixed = size(34 + 36 + kHeardColumn + kHandOverColumn) + round_width + 2 * chip_width_;
    const auto columns = static_cast<float>(std::max(count_of(senders_), 1U));
    pitch_ = std::min(chip_width_ + size(52), std::floor((right_ - left_ - fixed) / columns));
    stacked_ = pitch_ < chip_width_ + size(26);
    if (stacked_) pitch_ = chip_width_ + size(31) + name_width_;
    own_x_ = left_ + size(34);
    round_x_ = own_x_ + chip_width_ + size(36);
    replies_x_ = round_x_ + round_width;
    heard_x_ = replies_x_ + pitch_ * columns;
    elects_x_ = heard_x_ + size(kHeardColumn);
    if (style.explanation && !seen_.servers.empty()) {
      const ServerView* selected = server_of(seen_, chosen_server(context));
      explained_ = selected != nullptr ? selected : &seen_.servers.front();
    }
  }

  float height() const {
    float height = rows_top() - top_ + size(28);
    for (const ServerView& server : seen_.servers) height += row_height(server);
    if (explained_ != nullptr) height += explanation(nullptr, 0) + size(10);
    return height;
  }

  void draw(Context& context) const {
    if (!stacked_) draw_header();
    float y = rows_top();
    for (const ServerView& server : seen_.servers) {
      const Rect row{{left_ - size(8), y}, {right_ + size(8), y + row_height(server)}};
      draw_row(context, row, server);
      y = row.max.y;
    }
    draw_legend(y + size(15));
    if (explained_ == nullptr) return;
    y += size(30);
    const float height = explanation(&context, y);
    const std::string spoken = without_marks(election_explanation(*explained_));
    context.semantics.add("election explanation", SemanticRole::text, "Explanation", spoken,
                          Rect{{left_, y}, {right_, y + height}});
  }

 private:
  float size(float css) const { return px(css * style_.zoom); }
  float type(float css) const { return css * style_.zoom; }
  float rows_top() const { return top_ + size(stacked_ ? 6 : 42); }
  uint32_t replies_per_line() const {
    return std::max(static_cast<uint32_t>((right_ - own_x_) / pitch_), 1U);
  }

  float row_height(const ServerView& server) const {
    if (!stacked_ || !server.election) return size(kElectionRow);
    const uint32_t lines = (count_of(server.election->peers) + replies_per_line() - 1) / replies_per_line();
    return size(kElectionRow + 26) + size(26) * static_cast<float>(lines);
  }

  float explanation(const Context* drawing, float top) const {
    return paragraph(drawing != nullptr ? &canvas() : nullptr, {left_, top}, right_ - left_, type(13),
                     type(20), ink.body, election_explanation(*explained_));
  }

  float label(float x, float middle, std::string_view words, ImU32 colour = ink.text2,
              float max_width = 0) const {
    return max_width > 0 ? elided_text({x, middle}, Font::regular, type(12), colour, words, max_width)
                         : text({x, middle}, Font::regular, type(12), colour, words);
  }

  void draw_header() const {
    const float first = top_ + size(14);
    const float second = top_ + size(31);
    label(own_x_, first, "Its replies");
    label(own_x_, second, "carry");
    if (style_.explanation) label(round_x_, second, "Last round");
    label(replies_x_, first, "Replies in its last round", ink.text2, heard_x_ - replies_x_ - size(8));
    for (const ServerId sender : servers_in(senders_))
      label(column_x(sender), second, concat("from ", server_name(seen_, sender)));
    label(heard_x_, first, "Heard from");
    label(heard_x_, second, "(incl. itself)");
    label(elects_x_, first, "Last");
    label(elects_x_, second, "elected");
    label(elects_x_ + chip_width_ + size(30), second, "Sequence Paxos");
  }

  float column_x(ServerId sender) const {
    return replies_x_ + pitch_ * static_cast<float>(place_in(senders_, sender));
  }

  void draw_ballot(float x, float middle, const Epoch& ballot, bool ringed = false) const {
    const Rect chip{{x, middle - size(10)}, {x + chip_width_, middle + size(10)}};
    const EpochColours colours = colours_of(ballot, timeline_);
    rounded_rect(canvas(), chip, size(4), colours.fill, colours.stroke, line_width(1));
    text(canvas(), chip.middle(), Align::centre, Font::mono, type(12), ink.text, epoch_name(seen_, ballot));
    if (ringed) rounded_rect(canvas(), grown(chip, size(3)), size(6), 0, ink.accent, line_width(1.5f));
  }

  /// Draws the two things that a reply carries.
  void draw_reply(float x, float middle, const Epoch& ballot, bool quorum_connected, bool ringed) const {
    draw_ballot(x, middle, ballot, ringed);
    belief_mark(canvas(), {x + chip_width_ + size(13), middle}, type(7), quorum_connected,
                quorum_connected ? ink.ok : ink.danger);
  }

  void draw_reply_of(ServerId sender, float x, float middle, const ElectionView& election) const {
    // Until the first round has ended, its replies are the only ones to show.
    const HeartbeatReplyView* reply =
        reply_from(election.round == 0 ? election.open_round : election.last_round, sender);
    if (reply != nullptr)
      draw_reply(x, middle, reply->ballot, reply->quorum_connected, is_winner(reply->ballot, election));
    else
      label(x, middle, election.round == 0 ? "waiting" : "no reply");
  }

  static bool is_winner(const Epoch& ballot, const ElectionView& election) {
    return ballot == election.elected && ballot == highest_candidate(election);
  }

  /// Draws the number of the last round, and a dot per peer that fills when its reply for the next one
  /// arrives.
  float draw_round(float x, float middle, const ElectionView& election) const {
    const float start = x;
    x += std::max(size(20), text({x, middle}, Font::mono, type(12), ink.text,
                                 election.round == 0 ? "–" : std::to_string(election.round))) +
         size(6);
    const float gap =
        std::min(size(9), size(44) / static_cast<float>(std::max(count_of(election.peers), 1U)));
    for (const ServerId peer : servers_in(election.peers)) {
      draw_dot({x + gap / 2, middle}, std::min(size(3), gap / 2),
               reply_from(election.open_round, peer) != nullptr);
      x += gap;
    }
    return x - start;
  }

  static void draw_dot(ImVec2 centre, float radius, bool filled) {
    if (filled)
      canvas().AddCircleFilled(centre, radius, ink.text);
    else
      canvas().AddCircle(centre, radius, ink.text3, 0, line_width(1));
  }

  void draw_hand_over(float x, float middle, const ElectionView& election) const {
    if (election.elected)
      draw_ballot(x, middle, election.elected);
    else
      label(x, middle, "none");
    x += chip_width_ + size(6);
    canvas().AddLine({x, middle}, {x + size(14), middle}, ink.text2, line_width(1));
    arrow_head(canvas(), {x + size(18), middle}, {1, 0}, size(6), ink.text2);
    label(x + size(24), middle, hand_over_summary(seen_.names, election), ink.text, right_ - x - size(24));
  }

  static std::string heard_words(const ElectionView& election) {
    return election.round == 0 ? "–" : concat(election.last_round.size() + 1, ", needs ", election.quorum);
  }

  void draw_row(Context& context, const Rect& row, const ServerView& server) const {
    const float middle = row.min.y + size(kElectionRow / 2);
    if (&server == explained_)
      canvas().AddRectFilled(row.min, row.max, mix(ink.bg0, ink.accent, 0.1f), size(6));
    const ImVec2 badge{left_ + size(11), middle};
    canvas().AddCircle(badge, size(11), ink.line2, 0, line_width(1));
    server_name_in_disc(canvas(), badge, size(11), type(12), ink.text, server_name(seen_, server.id));
    const std::string key = concat("election ", server.id);
    const std::string name = concat("Election at ", server_name(seen_, server.id));
    if (!style_.explanation)
      context.semantics.add(key, SemanticRole::text, name, election_summary(server), row);
    else if (hot_area(context, key, row, name, election_summary(server)))
      ask(context, cmd::SelectServer{server.id});
    if (!server.election) {
      label(
          own_x_, middle,
          lacks_election_report(server) ? "Not reported" : concat(server.role_text, ": not in the election"));
      return;
    }
    const ElectionView& election = *server.election;
    draw_reply(own_x_, middle, election.ballot, election.quorum_connected,
               is_winner(election.ballot, election));
    if (stacked_) return draw_block(middle, election);
    if (style_.explanation) draw_round(round_x_, middle, election);
    for (const ServerId peer : servers_in(election.peers))
      draw_reply_of(peer, column_x(peer), middle, election);
    label(column_x(server.id), middle, "itself");
    label(heard_x_, middle, heard_words(election),
          election.round > 0 && !election.quorum_connected ? ink.danger : ink.text);
    draw_hand_over(elects_x_, middle, election);
  }

  /// Draws the rest of a server's block, in the layout that has no columns.
  void draw_block(float middle, const ElectionView& election) const {
    float x = own_x_ + chip_width_ + size(32);
    x += label(x, middle, "round") + size(6);
    x += draw_round(x, middle, election) + size(10);
    if (election.round > 0) label(x, middle, concat("reached ", heard_words(election)), ink.text, right_ - x);
    uint32_t position = 0;
    for (const ServerId peer : servers_in(election.peers)) {
      const uint32_t column = position++ % replies_per_line();
      if (column == 0) middle += size(26);
      x = own_x_ + pitch_ * static_cast<float>(column);
      label(x, middle, server_name(seen_, peer));
      draw_reply_of(peer, x + name_width_, middle, election);
    }
    middle += size(26);
    draw_hand_over(own_x_ + label(own_x_, middle, "last elected") + size(8), middle, election);
  }

  void draw_legend(float middle) const {
    float x = left_;
    const auto entry = [&](float mark_width, std::string_view words, auto&& draw_mark) {
      if (x + size(mark_width + 6) + text_width(Font::regular, type(12), words) > right_) return;
      draw_mark(ImVec2{x + size(mark_width / 2), middle});
      x += size(mark_width + 6);
      x += label(x, middle, words) + size(18);
    };
    entry(14, "reported quorum-connected",
          [&](ImVec2 at) { belief_mark(canvas(), at, type(7), true, ink.ok); });
    entry(14, "reported not connected",
          [&](ImVec2 at) { belief_mark(canvas(), at, type(7), false, ink.danger); });
    entry(22, "highest quorum-connected ballot", [&](ImVec2 at) {
      rounded_rect(canvas(), around(at, size(11), size(7)), size(4), 0, ink.accent, line_width(1.5f));
    });
    if (style_.explanation || stacked_)
      entry(6, "reply for the next round", [&](ImVec2 at) { draw_dot(at, size(3), true); });
  }

  const Observation& seen_;
  const Timeline& timeline_;
  ElectionStyle style_;
  float left_;
  float right_;
  float top_;
  ServerSet senders_ = 0;
  const ServerView* explained_ = nullptr;
  bool stacked_ = false;
  float chip_width_ = 0;
  float name_width_ = 0;
  float pitch_ = 0;  ///< From one reply to the next.
  float own_x_ = 0;
  float round_x_ = 0;
  float replies_x_ = 0;
  float heard_x_ = 0;
  float elects_x_ = 0;
};

}  // namespace

float election_view_height(const Context& context, float width, const ElectionStyle& style) {
  return ElectionTable(context, {{0, 0}, {width, 0}}, style).height();
}

void draw_election_view(Context& context, const Rect& area, const ElectionStyle& style) {
  ElectionTable(context, area, style).draw(context);
}

void draw_election(Context& context, const Rect& area) {
  const float height = election_view_height(context, area.width(), {});
  auto& scroll = context.memory.of<Scroll>("election");
  scroll.begin(context, area, height);
  {
    const Within within(context, area);
    draw_election_view(context, {{area.min.x, scroll.top()}, {area.max.x, scroll.top() + height}}, {});
  }
  scroll.end(height);
}

}  // namespace paxoscope::ui
