#include "ui/views/cluster/status_label.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/nodes.h"
#include "ui/views/cluster/quorum_status.h"
#include "ui/views/cluster/ring_layout.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kStatusPadding = 4;

/// Returns the value of the register that the server stored last, or its progress while it serves a client.
std::string register_status(const ServerView& server) {
  if (const RoundView* round = running_round(server))
    return concat(round_word(round->phase), " ", round->answers, " of ", round->needed);
  for (const RegisterCell& cell : server.registers)
    if (cell.stamp == server.epoch) return concat(cell.key, " = ", cell.value);
  return "no value";
}

std::string status_line(const ServerView& server, const Observation& seen) {
  if (server.status == ServerStatus::down) return server.state_lost ? "Disk wiped" : "Down";
  if (server.status == ServerStatus::paused) return "Paused";
  return kind_of(seen).has_registers ? register_status(server) : capital(role_words(server));
}

class StatusLabelPainter {
 public:
  StatusLabelPainter(const Context& context, const NodePlace& place, const ServerView& server,
                     const RequestColours& colours)
      : frame_(context.frame), place_(place), box_(place.facts), server_(server), colours_(colours) {}

  void draw_role(float y) const {
    const std::string words = status_line(server_, frame_.observation);
    const bool down = server_.status == ServerStatus::down;
    const bool ordinary = !down && server_.role == Role::follower && server_.status == ServerStatus::up;
    const Font face = ordinary ? Font::regular : Font::semibold;
    const bool crowned = wears_crown(server_) && text_width(face, 11, words) + px(20) <= box_.width();
    const float indent = crowned ? px(20) : 0;
    const float room = box_.width() - indent;
    const float size = fitting_size(face, 13, 11, words, room);
    const float x = begin_row(indent + std::min(text_width(face, size, words), room), y, px(8));
    if (crowned) draw_crown(server_, {x + px(8), y}, px(15), colours_);
    elided_text({x + indent, y}, face, size,
                down       ? ink.danger
                : ordinary ? ink.text2
                           : ink.text,
                words, room);
  }

  /// Draws the chip with its word if that fits, then the quorum mark, then what the server believes if that
  /// differs, and then the last mark's name.
  void draw_chip(float y, const QuorumStatus& quorum) const {
    if (server_.joining != 0 && !server_.catch_up.empty()) return draw_catch_up(y);
    const std::string number = server_.epoch ? epoch_name(frame_.observation, server_.epoch) : "";
    const float room = box_.width() - chip_width(number, 11);
    const bool has_fact = quorum.fact && room >= px(16);
    const bool has_belief = quorum.shows_belief() && room >= px(has_fact ? 32 : 16);
    const float mark = px(has_fact ? 16 : 0) + px(has_belief ? 16 : 0);
    std::string words =
        server_.epoch ? epoch_chip_text(server_.epoch, frame_.observation.words, frame_.observation.names)
                      : "";
    // Such a server also has a ballot of its own, for which this one must not be mistaken.
    if (server_.election && server_.epoch && mark == 0)
      words = concat(frame_.observation.words.joined, " ", number);
    if (chip_width(words, 11) + mark > box_.width()) words = number;
    if (chip_width(words, 11) > box_.width()) words = std::to_string(server_.epoch.number);
    const bool roomy = box_.height() >= px(kStatusChipHeight) && chip_width(words, 12) + mark <= box_.width();
    const float size = roomy ? 12 : 11;
    const float chip = std::min(chip_width(words, size), box_.width());
    const bool connected = has_belief ? *quorum.belief : quorum.fact.value_or(false);
    // A phone has no legend that could explain the abbreviation.
    const std::string name =
        concat(has_belief ? "thinks " : "", connected ? "" : "no ", phone() ? "quorum" : "QC");
    const Font name_face = has_belief ? Font::regular : Font::semibold;
    const float name_width = text_width(name_face, 11, name) + px(4);
    const bool named = mark > 0 && chip + mark + name_width <= box_.width();
    const float half = px(roomy ? 10 : 9);
    const float x = begin_row(chip + mark + (named ? name_width : 0), y, half);
    if (!words.empty()) {
      const EpochColours colours = colours_.of(0, server_.epoch);
      const Rect rect{{x, y - half}, {x + chip, y + half}};
      register_label(rect, words);
      rounded_rect(canvas(), rect, px(4), colours.fill, colours.stroke, px(1));
      elided_text(rect.middle(), Font::mono, size, colours.text, words, chip, Align::centre);
    }
    if (has_fact) quorum_mark(canvas(), {x + chip + px(9.5f), y}, 6.5f, *quorum.fact);
    if (has_belief) belief_mark(canvas(), {x + chip + mark - px(6.5f), y}, 6.5f, *quorum.belief);
    if (named)
      text({x + chip + mark + px(4), y}, name_face, 11,
           has_belief  ? ink.text2
           : connected ? ink.ok
                       : ink.danger,
           name);
  }

 private:
  static float chip_width(const std::string& words, float size) {
    return words.empty() ? 0 : std::ceil(text_width(Font::mono, size, words)) + px(size > 11 ? 12 : 6);
  }

  /// Clears the background of a row, as near to the server as the box allows, and returns its left edge.
  float begin_row(float width, float y, float half_height) const {
    const float x =
        std::round(std::max(std::min(place_.centre.x - width / 2, box_.max.x - width), box_.min.x));
    // A configuration's outline may run under the label. Regions have boxes of their own instead.
    if (width > 0 && frame_.scenario.world.regions.empty())
      canvas().AddRectFilled({x - px(2), y - half_height}, {x + width + px(2), y + half_height}, ink.bg0,
                             px(4));
    return x;
  }

  /// Returns the colours of the last ballot of the configuration whose log the server is fetching.
  EpochColours sealed_colours() const {
    const std::vector<Epoch>& epochs = frame_.timeline.epochs;
    for (auto epoch = epochs.rbegin(); epoch != epochs.rend(); ++epoch)
      if (epoch->configuration < server_.joining) return colours_of(*epoch, frame_.timeline);
    return ink.neutral;
  }

  /// Draws one box for each piece of the log, with its donor's letter. A fetched piece looks like a decided
  /// entry.
  void draw_catch_up(float y) const {
    const EpochColours colours = sealed_colours();
    const auto count = static_cast<float>(server_.catch_up.size());
    const float pitch = std::min(box_.width() / count, px(28));
    const float gap = pitch > px(16) ? px(3) : pitch > px(3) ? px(1) : 0;
    float x = begin_row(pitch * count, y, px(9));
    for (const CatchUpPiece& piece : server_.catch_up) {
      const Rect cell{{std::round(x), y - px(9)}, {std::round(x + pitch - gap), y + px(9)}};
      x += pitch;
      if (piece.done) {
        canvas().AddRectFilled(cell.min, cell.max, colours.fill, px(3));
        canvas().AddRectFilled({cell.min.x + px(2), cell.max.y - px(3)},
                               {cell.max.x - px(2), cell.max.y - px(1)}, colours.stroke);
      } else {
        rounded_rect(canvas(), cell, px(3), ink.bg0, piece.donor != 0 ? colours.stroke : ink.line2, px(1));
      }
      const std::string donor = server_name(frame_.observation, piece.donor);
      if (pitch >= std::max(px(12), text_width(Font::semibold, 11, donor)) && piece.donor != 0)
        text(canvas(), {cell.middle().x, y - (piece.done ? scale() : 0)}, Align::centre, Font::semibold, 11,
             ink.text, donor);
    }
  }

  const Frame& frame_;
  const NodePlace& place_;
  const Rect& box_;
  const ServerView& server_;
  const RequestColours& colours_;
};

}  // namespace

bool shows_quorum_marks(const Frame& frame, const ClusterStyle& style) {
  const Observation& seen = frame.observation;
  const auto is_cut = [](const LinkView& link) { return !link.up; };
  const auto lacks_quorum = [&](const ServerView& server) {
    const QuorumStatus quorum = quorum_status(frame, server);
    return server.status == ServerStatus::up && !(quorum.fact.value_or(true) && quorum.belief.value_or(true));
  };
  return style.quorum_marks || std::any_of(seen.links.begin(), seen.links.end(), is_cut) ||
         std::any_of(seen.servers.begin(), seen.servers.end(), lacks_quorum);
}

void draw_status_label(const Context& context, const NodePlace& place, float radius, const ServerView& server,
                       bool quorum_marks, const RequestColours& colours) {
  const Rect& box = place.facts;
  const StatusLabelPainter painter(context, place, server, colours);
  const QuorumStatus quorum = quorum_marks ? quorum_status(context.frame, server) : QuorumStatus();
  if (box.height() >= px(kStatusLabelHeight) - 1) {
    const bool has_chip = server.epoch || quorum.fact || quorum.belief || !server.catch_up.empty();
    const float alone = place.side == FactsSide::above ? box.max.y - px(9) : box.min.y + px(9);
    painter.draw_role(has_chip ? box.min.y + px(9) : alone);
    painter.draw_chip(box.max.y - px(10), quorum);
    return;
  }
  if (box.width() > 0) painter.draw_chip(std::round(box.middle().y), quorum);
  if (!wears_crown(server)) return;
  const ImVec2 rim{place.centre.x, place.centre.y - radius * 1.1f};
  canvas().AddCircleFilled(rim, px(7), ink.bg0);
  draw_crown(server, rim, px(13), colours);
}

std::vector<NodePlace> place_inner_labels(const Observation& seen, const StageLayout& layout,
                                          ServerId selected) {
  std::vector<NodePlace> labels;
  if (!layout.crowded) return labels;
  const ImVec2 half{px(42), px(kStatusLabelHeight) / 2 + px(kStatusPadding)};
  const float clearance = layout.radius * layout.ring;
  const auto is_free = [&](const Rect& rect) {
    // In a shape, a server's own label may lie between the servers.
    const auto hits_server = [&](const NodePlace& node) {
      return distance(node.centre, rect) < clearance || overlap(node.facts, rect);
    };
    const auto hits_label = [&](const NodePlace& label) { return overlap(label.facts, grown(rect, px(2))); };
    return std::none_of(layout.nodes.begin(), layout.nodes.end(), hits_server) &&
           std::none_of(labels.begin(), labels.end(), hits_label);
  };
  for (const ServerView& server : seen.servers) {
    const NodePlace* node = layout.node(server.id);
    if (node == nullptr || (server.id != selected && !wears_crown(server))) continue;
    const ImVec2 inward = direction(node->centre, layout.centre());
    for (int step = 0; step < 10; ++step) {
      const float away = clearance + reach(half.x, half.y, inward) + px(6) * static_cast<float>(step);
      const ImVec2 middle = along(node->centre, inward, away);
      const Rect rect = around({std::round(middle.x), std::round(middle.y)}, half.x, half.y);
      if (!is_free(rect)) continue;
      labels.push_back({server.id, node->centre, rect, FactsSide::below});
      break;
    }
  }
  return labels;
}

void draw_inner_label(const Context& context, const NodePlace& place, float radius, const ServerView& server,
                      bool quorum_marks, const RequestColours& colours) {
  const ImVec2 middle = place.facts.middle();
  canvas().AddLine(along(place.centre, direction(place.centre, middle), radius), middle, ink.text2,
                   line_width(2));
  rounded_rect(canvas(), place.facts, px(6), ink.bg0, ink.text2, px(1));
  draw_status_label(context, {place.id, middle, grown(place.facts, -px(kStatusPadding)), place.side}, radius,
                    server, quorum_marks, colours);
}

}  // namespace paxoscope::ui
