#include "ui/views/cluster/shop_view.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/links.h"
#include "ui/views/cluster/messages.h"
#include "view/fields.h"

namespace paxoscope::ui {
namespace {

/// An arrangement in its own units, with the origin at the middle of its top edge. Places are those of the
/// right half; the left half mirrors them.
struct ShopPlan {
  ImVec2 size;
  float radius;
  float text_size;
  float top_server_y;
  ImVec2 side_server;
  ImVec2 top_tag;
  float side_tag_y;
  Rect bubble;
  bool has_figures;  ///< There is room for the two clients' drawings and for a frame around the servers.
};
const ShopPlan kWideShop{{1200, 364}, 44, 22, 104, {174, 224}, {120, 100}, 304, {{326, 26}, {578, 116}},
                         true};
const ShopPlan kNarrowShop{{360, 272}, 28, 15, 114, {130, 190}, {76, 108}, 238, {{4, 2}, {176, 68}}, false};
constexpr float kMaxShopZoom = 1.2f;

/// What one of the two clients says.
struct ShopClient {
  const char* name;
  const char* subject;
  const char* object;
  const char* request;
  const char* granted;
  const char* refused;
};
constexpr ShopClient kShopClients[] = {
    {"The warehouse", "We", "us", "May we ship?", "Ship the order.", "Do not ship."},
    {"The customer", "I", "me", "Cancel my order.", "Order cancelled.", "Too late to cancel."}};

const OperationView* newest_operation_at(const Observation& seen, ServerId server) {
  const OperationView* newest = nullptr;
  for (const OperationView& operation : seen.operations)
    if (operation.server == server) newest = &operation;
  return newest;
}

float shop_zoom(const ShopPlan& plan, const Rect& area) {
  return std::min({area.width() / plan.size.x, area.height() / plan.size.y, kMaxShopZoom * scale()});
}

const ShopPlan& shop_plan(float width) {
  return width < px(720) ? kNarrowShop : kWideShop;
}

class ShopPainter {
 public:
  ShopPainter(Context& context, const Rect& area, const ClusterStyle& style)
      : context_(context),
        seen_(context.frame.observation),
        style_(style),
        plan_(shop_plan(area.width())),
        zoom_(shop_zoom(plan_, area)),
        stretch_(plan_.has_figures
                     ? zoom_
                     : std::min({area.width() / plan_.size.x, 1.7f * zoom_, kMaxShopZoom * scale()})),
        origin_{area.middle().x, area.middle().y - plan_.size.y * zoom_ / 2} {
    register_cluster(area, plan_.radius * zoom_);
  }

  ClusterResult draw() {
    if (plan_.has_figures) {
      rounded_rect(canvas(), at(-268, 0), at(268, plan_.size.y), px(16), ink.bg1, ink.line, px(1));
      write(at(0, 26), Font::regular, 0.8f, ink.text2, "The shop's three servers");
    }
    std::vector<LinkPair> pairs;
    merge_links(seen_.links, pairs);
    for (const LinkPair& pair : pairs) draw_link(pair);
    for (const ServerView& server : seen_.servers) draw_server(server);
    draw_client(kShopClients[0], seen_.servers.front().id);
    draw_client(kShopClients[1], seen_.servers.back().id);
    for (const MessageView& message : seen_.messages)
      if (!is_lost(message)) draw_envelope(message);
    return std::move(result_);
  }

 private:
  [[nodiscard]] ImVec2 at(float x, float y) const {
    return {std::round(origin_.x + x * stretch_), std::round(origin_.y + y * zoom_)};
  }
  /// Returns -1 for the server on the left, 0 for the one at the top, and 1 for the one on the right.
  [[nodiscard]] float side_of(ServerId id) const {
    if (id == seen_.servers.front().id) return -1;
    return id == seen_.servers.back().id ? 1 : 0;
  }
  [[nodiscard]] ImVec2 centre_of(ServerId id) const {
    const float side = side_of(id);
    return at(side * plan_.side_server.x, side == 0 ? plan_.top_server_y : plan_.side_server.y);
  }
  /// Returns where a line from a server towards `target` begins.
  [[nodiscard]] ImVec2 edge_of(ServerId id, ImVec2 target) const {
    return along(centre_of(id), direction(centre_of(id), target), plan_.radius * 1.22f * zoom_);
  }
  /// Returns the size of the picture's main text in device pixels.
  [[nodiscard]] float em() const { return std::max(plan_.text_size * zoom_, px(11)); }

  void write(ImVec2 middle, Font face, float ems, ImU32 colour, std::string_view words) const {
    text(canvas(), middle, Align::centre, face, std::max(std::round(ems * em() / scale()), 11.0f), colour,
         words);
  }

  /// A value has the colours of the client that requested it.
  [[nodiscard]] const EpochColours& colours_of_value(const std::string& value) const {
    const OperationView* warehouse = newest_operation_at(seen_, seen_.servers.front().id);
    if (value.empty()) return ink.neutral;
    return ink.epochs[warehouse != nullptr && warehouse->command == value ? 0 : 1];
  }

  void draw_link(const LinkPair& pair) {
    const ImVec2 from = edge_of(pair.a, centre_of(pair.b)), to = edge_of(pair.b, centre_of(pair.a));
    const ImVec2 middle = lerp(from, to, 0.5f);
    context_.semantics.add(concat("link ", pair.a, "-", pair.b), SemanticRole::text,
                           link_name(seen_, pair.a, pair.b), link_state(seen_, pair),
                           around(middle, em(), em()));
    if (pair.up_ab && pair.up_ba) return canvas().AddLine(from, to, ink.link, line_width(2.5f));
    cut_line(canvas(), from, to, 0.5f, em() / px(14), 0.8f);
    if (side_of(pair.a) + side_of(pair.b) == 0)
      write({middle.x, middle.y + 1.6f * em()}, Font::regular, 0.75f, ink.danger, "connection lost");
  }

  void draw_server(const ServerView& server) {
    const std::string name = server_name(seen_, server.id);
    const CanvasGroup group([&] { return "Server " + name; });
    const Field* accepted = find_field(server, field_id::kAcceptedValue);
    std::string value = server.cells.empty() ? "" : server.cells.front().label;
    bool decided = style_.decisions && server.decided_index > 0;
    // The cell holds the learned value. Only a disabled rule lets a server store another one after that.
    if (!value.empty() && server.cells.front().epoch && accepted != nullptr &&
        accepted->value.text != value) {
      value = accepted->value.text;
      decided = false;
    }
    const EpochColours& colours = colours_of_value(value);
    const bool down = server.status == ServerStatus::down;
    const ImVec2 centre = centre_of(server.id);
    const float radius = plan_.radius * zoom_;
    register_server(centre, radius);
    if (down) {
      dashed_circle(canvas(), centre, radius, ink.text3, line_width(2), px(5), px(5));
    } else {
      canvas().AddCircleFilled(centre, radius, colours.fill);
      canvas().AddCircle(centre, radius, colours.stroke, 0, line_width(3));
    }
    write(centre, Font::semibold, 1.6f, down ? ink.text3 : ink.text, name);
    // Screen readers are not told of ballots and roles either.
    ServerView plain;
    plain.id = server.id;
    plain.status = server.status;
    offer_server(context_, plain, centre, radius, style_.aim, style_.picked, result_);

    const float side = side_of(server.id);
    const ImVec2 middle =
        side == 0 ? at(plan_.top_tag.x, plan_.top_tag.y) : at(side * plan_.side_server.x, plan_.side_tag_y);
    const Rect tag = around(middle, std::round(2.55f * em()), std::round(0.9f * em()));
    if (value.empty()) {
      dashed_rect(canvas(), tag, px(6), ink.line2, px(1), px(4), px(4));
      write(middle, Font::regular, 0.75f, ink.text2, "no value");
    } else {
      rounded_rect(canvas(), tag, px(6), colours.weak_fill, colours.stroke, line_width(1.5f));
      write(middle, Font::mono, 1, ink.text, value);
    }
    const char* note = down ? "crashed" : decided ? "decided" : "";
    write({middle.x, middle.y + (side == 0 ? -1.6f : 1.6f) * em()}, Font::semibold, 0.75f,
          down ? ink.danger : ink.text, note);
    context_.semantics.add(concat("log ", server.id), SemanticRole::text, name + "'s value",
                           concat(value.empty() ? "no value" : value, decided ? ", decided" : ""), tag);
  }

  void draw_warehouse(float x, const EpochColours& colours) const {
    const ImVec2 walls[] = {at(x - 82, 274), at(x - 82, 192), at(x, 154), at(x + 82, 192), at(x + 82, 274)};
    canvas().AddPolyline(walls, 5, ink.text2, ImDrawFlags_Closed, line_width(3));
    rounded_rect(canvas(), at(x - 46, 210), at(x + 46, 274), 0, ink.bg3, ink.text2, line_width(3));
    rounded_rect(canvas(), at(x - 24, 232), at(x + 24, 271), 0, colours.fill, colours.stroke, line_width(2));
    canvas().AddLine(at(x, 233), at(x, 248), colours.stroke, 8 * zoom_);
  }

  void draw_customer(float x, const EpochColours& colours) const {
    person_symbol(canvas(), at(x, 214), 120 * zoom_, ink.text3);
    rounded_rect(canvas(), at(x - 70, 206), at(x - 40, 256), px(5), colours.fill, colours.stroke,
                 line_width(2));
  }

  void draw_client(const ShopClient& client, ServerId server) {
    const CanvasGroup group([&] { return std::string(client.name); });
    const float side = side_of(server), x = side * plan_.bubble.middle().x;
    const EpochColours& colours = ink.epochs[side < 0 ? 0 : 1];
    const Rect bubble = around(at(x, plan_.bubble.middle().y), plan_.bubble.width() * stretch_ / 2,
                               plan_.bubble.height() * zoom_ / 2);
    const OperationView* operation = newest_operation_at(seen_, server);
    if (operation != nullptr)
      rounded_rect(canvas(), bubble, px(12), colours.weak_fill, colours.stroke, line_width(2));
    const bool has_lead = plan_.has_figures || bubble.height() >= 4 * em();
    ImVec2 line{bubble.middle().x, bubble.middle().y - 0.65f * em()};
    if (plan_.has_figures) {
      side < 0 ? draw_warehouse(x, colours) : draw_customer(x, colours);
      write(at(x, plan_.side_tag_y), Font::semibold, 0.95f, ink.text, client.name);
    } else {
      if (operation == nullptr) rounded_rect(canvas(), bubble, px(12), 0, ink.line2, px(1));
      const float name_rise = has_lead ? 0.7f : 0;
      write({line.x, operation == nullptr ? bubble.middle().y : line.y - name_rise * em()}, Font::semibold,
            0.85f, ink.text, client.name);
      if (has_lead) line.y += 0.6f * em();
    }
    if (operation == nullptr) return;

    const bool granted = operation->end == OperationEnd::ok;
    const bool answered = granted || operation->end == OperationEnd::failed;
    const std::string lead = answered
                                 ? concat("Server ", server_name(seen_, server), " told ", client.object, ":")
                                 : concat(client.subject, " asked server ", server_name(seen_, server), ":");
    const char* reply = granted ? client.granted : client.refused;
    const std::string words = concat("\u201c", answered ? reply : client.request, "\u201d");
    if (has_lead) write(line, Font::regular, 0.8f, ink.text, lead);
    write({line.x, line.y + 1.3f * em()}, Font::semibold, 1, ink.text, words);
    context_.semantics.add(client.name, SemanticRole::text, client.name, concat(lead, " ", words), bubble);

    const ImVec2 at_client = plan_.has_figures ? at(side * 356, plan_.side_server.y)
                                               : at(side * plan_.side_server.x, plan_.bubble.max.y + 6);
    const ImVec2 at_server = edge_of(server, at_client);
    const ImVec2 tail = answered ? at_server : at_client, tip = answered ? at_client : at_server;
    const ImVec2 unit = direction(tail, tip);
    canvas().AddLine(tail, along(tip, unit, -em() / 2), colours.stroke, line_width(3));
    arrow_head(canvas(), tip, unit, 0.8f * em(), colours.stroke);
    if (plan_.has_figures)
      canvas().AddTriangleFilled(at(x - 12, 116), at(x + 12, 116), at(x, 134), colours.stroke);
  }

  void draw_envelope(const MessageView& message) const {
    if (message.from == message.to || message.sent_us > context_.frame.shown_us) return;
    const ImVec2 from = edge_of(message.from, centre_of(message.to)),
                 to = edge_of(message.to, centre_of(message.from));
    const ImVec2 centre =
        lerp(from, to, 0.25f + 0.5f * flight_progress(message, context_.frame.shown_us, false));
    const Rect rect = around(centre, 0.75f * em(), 0.52f * em());
    arrow_head(canvas(), along(centre, direction(from, to), 1.7f * em()), direction(from, to), 0.6f * em(),
               ink.text);
    rounded_rect(canvas(), rect, px(2), ink.bg0, ink.text, line_width(2));
    const ImVec2 flap[] = {rect.min, {centre.x, centre.y + 0.1f * em()}, {rect.max.x, rect.min.y}};
    canvas().AddPolyline(flap, 3, ink.text, ImDrawFlags_None, line_width(1.5f));
    context_.semantics.add(
        concat("message ", message.id), SemanticRole::text,
        concat("Message from ", server_name(seen_, message.from), " to ", server_name(seen_, message.to)), "",
        rect);
  }

  Context& context_;
  const Observation& seen_;
  const ClusterStyle& style_;
  const ShopPlan& plan_;
  float zoom_;     ///< Device pixels per unit of the plan.
  float stretch_;  ///< The same across. It is larger where a narrow picture lacks height, so that its texts
                   ///< fit.
  ImVec2 origin_;
  ClusterResult result_;
};

}  // namespace

bool uses_shop_view(const Scenario& lesson, const Observation& seen) {
  return seen.decides_one_value && seen.servers.size() == 3 &&
         std::any_of(lesson.steps.begin(), lesson.steps.end(),
                     [](const ScenarioStep& step) { return step.picture.draws.has(Topic::shop); });
}

float shop_view_height(float width) {
  const ShopPlan& plan = shop_plan(width);
  return plan.size.y * shop_zoom(plan, {{0, 0}, {width, width}});
}

ClusterResult draw_shop_view(Context& context, const Rect& area, const ClusterStyle& style) {
  return ShopPainter(context, area, style).draw();
}

bool shop_contradicts_itself(const Observation& seen) {
  const auto succeeded = [&](const ServerView& server) {
    const OperationView* operation = newest_operation_at(seen, server.id);
    return operation != nullptr && operation->end == OperationEnd::ok;
  };
  return succeeded(seen.servers.front()) && succeeded(seen.servers.back());
}

}  // namespace paxoscope::ui
