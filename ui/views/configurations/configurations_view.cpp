#include "ui/views/configurations/configurations_view.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kShownConfigurations = 3;
// CSS pixels before the zoom.
constexpr float kConfigurationHeight = 52;
constexpr float kMemberPitch = 26;

struct ConfigurationCard {
  std::string title;
  std::vector<ServerId> servers;
  ServerSet running = 0;  ///< The members that run this configuration at present.
  std::string status;
  bool sealed = false;
  Rect rect = {};
};

/// Returns "D has fetched 4 of 12 entries".
std::string migration_words(const Observation& seen, const ServerView& server) {
  uint64_t fetched = 0;
  uint64_t needed = 0;
  for (const CatchUpPiece& piece : server.catch_up) {
    needed += piece.to - piece.from;
    fetched += piece.done ? piece.to - piece.from : 0;
  }
  return concat(server_name(seen, server.id), " has fetched ", fetched, " of ", needed, " entries");
}

ConfigurationCard card_of(const Observation& seen, const ConfigurationView& configuration) {
  ConfigurationCard card{
      concat("Configuration ", configuration.id), configuration.members, 0, {}, configuration.sealed};
  ServerSet waiting = 0;
  bool stop_sign_accepted = false;
  for (const ServerId id : configuration.members) {
    const ServerView* server = server_of(seen, id);
    if (server == nullptr || server->status == ServerStatus::down) continue;
    (server->configuration == configuration.id ? card.running : waiting) |= server_bit(id);
    if (server->joining == configuration.id && card.status.empty())
      card.status = migration_words(seen, *server);
    for (const LogCell& cell : server->cells)
      stop_sign_accepted |=
          cell.state == CellState::stop_sign && cell.epoch.configuration == configuration.id;
  }
  if (configuration.sealed)
    card.status = concat("sealed by the ", seen.words.stop_sign, " at index ", configuration.sealed_length);
  else if (stop_sign_accepted)
    card.status = concat(seen.words.stop_sign, " accepted, not yet decided");
  else if (card.status.empty())
    card.status = waiting == 0 ? "running" : concat("not yet started on ", joined_names(seen, waiting));
  return card;
}

/// Returns the cards, placed from the top left of `area`.
std::vector<ConfigurationCard> lay_out_configurations(const Observation& seen, const Rect& area, float zoom) {
  std::vector<ConfigurationCard> cards;
  ServerSet members = 0;
  for (size_t i = 0; i < seen.configurations.size(); ++i) {
    members |= set_of(seen.configurations[i].members);
    if (i + kShownConfigurations >= seen.configurations.size())
      cards.push_back(card_of(seen, seen.configurations[i]));
  }
  ConfigurationCard spare{"Spare", {}, 0, "in no configuration"};
  for (const ServerView& server : seen.servers)
    if (!contains(members, server.id)) spare.servers.push_back(server.id);
  if (!spare.servers.empty()) cards.push_back(spare);
  ImVec2 at = area.min;
  for (ConfigurationCard& card : cards) {
    const float head = text_width(Font::semibold, 13 * zoom, card.title) +
                       px(zoom * (8 + kMemberPitch * static_cast<float>(card.servers.size())));
    const float width = std::min(
        area.width(), std::max(head, text_width(Font::regular, 12 * zoom, card.status)) + px(24 * zoom));
    if (at.x > area.min.x && at.x + width > area.max.x)
      at = {area.min.x, at.y + px((kConfigurationHeight + 6) * zoom)};
    card.rect = {at, {at.x + width, at.y + px(kConfigurationHeight * zoom)}};
    at.x += width + px(10 * zoom);
  }
  return cards;
}

}  // namespace

float configurations_height(const Observation& seen, float width, float zoom) {
  const std::vector<ConfigurationCard> cards = lay_out_configurations(seen, {{0, 0}, {width, 0}}, zoom);
  return cards.empty() ? 0 : cards.back().rect.max.y;
}

void draw_configurations(Context& context, const Rect& area, float zoom) {
  auto& list = canvas();
  for (const ConfigurationCard& card : lay_out_configurations(context.frame.observation, area, zoom)) {
    const Rect& rect = card.rect;
    rounded_rect(list, rect, px(8), ink.bg2, card.running != 0 && !card.sealed ? ink.accent : ink.line2,
                 line_width(1));
    const float left = rect.min.x + px(12 * zoom);
    const float first = rect.min.y + px(17 * zoom);
    float x = left + text({left, first}, Font::semibold, 13 * zoom, ink.text, card.title) + px(8 * zoom);
    const float pitch =
        std::min(px(kMemberPitch * zoom),
                 (rect.max.x - x) / static_cast<float>(std::max<size_t>(card.servers.size(), 1)));
    for (const ServerId id : card.servers) {
      const ImVec2 centre{x + pitch / 2, first};
      const float radius = std::min(px(11 * zoom), pitch / 2);
      if (contains(card.running, id))
        list.AddCircleFilled(centre, radius, mix(ink.bg2, ink.accent, 0.3f));
      else
        list.AddCircle(centre, radius, ink.text3, 0, line_width(1));
      server_name_in_disc(list, centre, radius, 12 * zoom, ink.text,
                          server_name(context.frame.observation, id));
      x += pitch;
    }
    elided_text({left, rect.min.y + px(39 * zoom)}, Font::regular, 12 * zoom, ink.text2, card.status,
                rect.max.x - left);
    context.semantics.add(concat("configuration card ", card.title), SemanticRole::text,
                          concat(card.title, ": ", joined_names(context.frame.observation, card.servers)),
                          card.status, rect);
  }
}

}  // namespace paxoscope::ui
