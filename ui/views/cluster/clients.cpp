#include "ui/views/cluster/clients.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "base/text.h"
#include "replica/command.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

std::string client_outcome(const OperationView& operation, const ClusterStyle& style) {
  switch (operation.end) {
    case OperationEnd::open:
      return style.clients_wait ? "waiting" : "sent";
    case OperationEnd::failed:
      return "failed";
    case OperationEnd::unknown:
      return "no reply";
    case OperationEnd::ok:
      break;
  }
  if (!operation.result.empty()) return "got " + operation.result;
  return parse_operation(operation.command).kind == OperationKind::get ? "got no value" : "done";
}

/// The positions of a pill's contents, measured from its left edge.
struct PillColumns {
  explicit PillColumns(const ClientPill& client) {
    const float em = px(client.text_size);
    command = em * 2;
    command_width =
        client.command.empty() ? 0 : text_width(Font::mono, client.text_size, client.command) + em * 0.8f;
    outcome = command + (client.command.empty() ? 0 : command_width + em * 0.5f);
    mark = outcome + text_width(Font::semibold, client.text_size, client.outcome) + em * 0.9f;
    size = {std::ceil(client.operation->end == OperationEnd::ok ? mark + em : mark), std::round(em * 2.3f)};
  }
  float command = 0;
  float command_width = 0;
  float outcome = 0;
  float mark = 0;
  ImVec2 size;
};

/// Returns the free place that is nearest to the server and crosses the fewest links.
std::optional<Rect> free_pill_place(ImVec2 size, const NodePlace& server, const StageLayout& layout,
                                    const Rect& area, const std::vector<Rect>& obstacles) {
  constexpr int kDirections = 24;
  const float clearance = layout.radius * layout.ring;
  std::optional<Rect> best;
  float best_cost = 1e9f;
  for (int step = 0; step < 5; ++step) {
    const float gap = px(6) + layout.radius * 0.6f * static_cast<float>(step);
    for (int i = 0; i < kDirections && best_cost > static_cast<float>(step); ++i) {
      const float angle = 6.2831853f * static_cast<float>(i) / kDirections;
      const ImVec2 unit{-std::cos(angle), -std::sin(angle)};
      const ImVec2 wanted = along(server.centre, unit, clearance + gap + reach(size.x / 2, size.y / 2, unit));
      const ImVec2 corner{
          std::round(
              std::max(std::min(wanted.x - size.x / 2, area.max.x - px(4) - size.x), area.min.x + px(4))),
          std::round(std::max(std::min(wanted.y - size.y / 2, area.max.y - size.y), area.min.y))};
      const Rect pill{corner, {corner.x + size.x, corner.y + size.y}};
      const float own_distance = distance(server.centre, pill);
      float cost = static_cast<float>(step) + 0.5f * std::fabs(unit.y);
      for (const NodePlace& node : layout.nodes) {
        const float away = distance(node.centre, pill);
        cost += away < clearance ? 1e9f : away < own_distance ? 4.0f : 0.0f;
      }
      for (const Rect& obstacle : obstacles) cost += overlap(grown(pill, px(3)), obstacle) ? 1e9f : 0.0f;
      if (cost >= best_cost) continue;
      for (const LinkPlace& link : layout.links)
        cost += touches(link.from, link.to, grown(pill, px(8))) ? 3.0f : 0.0f;
      if (cost >= best_cost) continue;
      best_cost = cost;
      best = pill;
    }
  }
  return best;
}

}  // namespace

std::vector<ClientPill> place_clients(const Frame& frame, const StageLayout& layout, const Rect& area,
                                      const ClusterStyle& style, std::vector<Rect> obstacles) {
  std::vector<ClientPill> clients;
  for (const NodePlace& node : layout.nodes) {
    const OperationView* newest = nullptr;
    for (const OperationView& operation : frame.observation.operations)
      if (operation.server == node.id && operation.invoked_us <= frame.shown_us) newest = &operation;
    if (newest == nullptr) continue;
    ClientPill client{
        newest, newest->command, client_outcome(*newest, style), std::round(style.label_size * 0.9f), {}};
    const auto try_place = [&] {
      client.rect = free_pill_place(PillColumns(client).size, node, layout, area, obstacles).value_or(Rect{});
      return client.rect.width() > 0;
    };
    if (!try_place()) {
      client.text_size = std::max(11.0f, std::round(client.text_size * 0.8f));
      if (!try_place()) {
        client.command.clear();
        try_place();
      }
    }
    obstacles.push_back(client.rect);
    clients.push_back(std::move(client));
  }
  return clients;
}

void draw_client(Context& context, const ClientPill& client, const StageLayout& layout) {
  const OperationView& operation = *client.operation;
  const Rect& pill = client.rect;
  const std::string name =
      concat("Client at ", server_name(context.frame.observation, operation.server), ": ", operation.command);
  context.semantics.add(concat("client ", operation.id), SemanticRole::text, name, client.outcome, pill);
  if (pill.width() <= 0) return;
  const CanvasGroup group([&] { return concat(name, ", ", client.outcome); });
  const PillColumns columns(client);
  const bool done = operation.end == OperationEnd::ok;
  const float em = px(client.text_size);
  const float middle = pill.middle().y;
  const ImVec2 server = layout.node(operation.server)->centre;
  const ImVec2 nearest{std::clamp(server.x, pill.min.x + em, pill.max.x - em), middle};
  canvas().AddLine(nearest, along(server, direction(server, nearest), layout.radius * 1.2f), ink.link,
                   line_width(2));
  register_label(pill, name);
  rounded_rect(canvas(), pill, pill.height() / 2, done ? mix(ink.bg0, ink.ok, 0.16f) : ink.bg1,
               done ? ink.ok : ink.line2, line_width(1.5f));
  person_symbol(canvas(), {pill.min.x + em * 1.2f, middle}, em, ink.text);
  if (!client.command.empty()) {
    const float left = pill.min.x + columns.command;
    const Rect box{{left, middle - em * 0.8f}, {left + columns.command_width, middle + em * 0.8f}};
    rounded_rect(canvas(), box, px(4), ink.bg0, ink.line2, px(1));
    text(canvas(), box.middle(), Align::centre, Font::mono, client.text_size, ink.text, client.command);
  }
  text({pill.min.x + columns.outcome, middle}, Font::semibold, client.text_size, ink.text, client.outcome);
  if (done) quorum_mark(canvas(), {pill.min.x + columns.mark, middle}, client.text_size * 0.5f, true);
}

}  // namespace paxoscope::ui
