#include "ui/views/cluster/stage.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/views/cluster/cluster_view.h"
#include "ui/views/cluster/links.h"
#include "ui/views/recording/live/live_view.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/recording/tested_frame.h"
#include "view/knowledge.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// Returns the groups into which the network is partitioned. The result is empty unless all links within each
/// group are up and all links between groups are cut.
std::vector<InstanceSet> partition_groups(const Observation& seen) {
  std::vector<InstanceSet> groups;
  for (const ServerView& server : seen.servers) {
    if (std::any_of(groups.begin(), groups.end(),
                    [&](const InstanceSet& group) { return group.has(server.id); }))
      continue;
    InstanceSet& group = groups.emplace_back();
    group.add(server.id);
    // A twin has no link to its own server, and is reached through a third one in the second pass.
    for (int pass = 0; pass < 2; ++pass)
      for (const LinkView& link : seen.links)
        if (link.up && joins_servers(link) && group.has(link.from)) group.add(link.to);
  }
  for (const LinkView& link : seen.links)
    for (const InstanceSet& group : groups)
      if (joins_servers(link) && (group.has(link.from) || group.has(link.to)) &&
          link.up != (group.has(link.from) && group.has(link.to)))
        return {};
  return groups;
}

std::string partition_text(const Observation& seen, const std::vector<InstanceSet>& groups) {
  std::string words = "Partition";
  for (const InstanceSet& group : groups) {
    const char* separator = group == groups.front() ? " " : " | ";
    for (const ServerView* server : servers_in_display_order(seen))
      if (group.has(server->id)) words += std::exchange(separator, ", ") + server_name(seen, server->id);
  }
  return words;
}

/// Draws the heading's buttons from `right` leftwards, and returns where they begin.
float draw_stage_buttons(Context& context, const Rect& row, float right, bool with_legend) {
  const auto take = [&](float width) {
    const float half = px(phone() ? 22 : 14);
    const Rect rect{{right - width, row.middle().y - half}, {right, row.middle().y + half}};
    right = rect.min.x - px(4);
    return rect;
  };
  const auto press = [&](const char* key, const BarButton& look) {
    return bar_button(context, key, take(bar_button_width(look)), look);
  };
  Selection& selection = context.selection;
  if (selection.eyes != 0) {
    if (press("all eyes", {.word = "Global view"})) selection.eyes = 0, context.animating = true;
  } else if (with_legend && press("show legend", {.word = "Legend",
                                                  .label = "Full legend",
                                                  .style = ButtonStyle::plain,
                                                  .opens_menu = true})) {
    selection.legend = 1;
    context.animating = true;
  }
  if (const LiveView* live = context.frame.live; live != nullptr && (phone() || !live->following))
    draw_back_to_live(context, take(px(phone() ? 44 : 120)));
  if (selection.zoom.factor > 1) {
    const std::string percent = concat(std::lround(selection.zoom.factor * 100), "%");
    const std::string label = "Reset the zoom, currently " + percent;
    if (press("whole stage",
              {.word = phone() ? std::string_view() : percent, .icon = icon::minus, .label = label}))
      selection.zoom = {}, context.animating = true;
  }
  return right;
}

/// Says what to click for the action that is waiting.
void draw_prompt(Context& context, const Rect& row, const std::string& prompt) {
  const Rect card{{row.min.x + px(8), row.min.y + px(4)}, {row.max.x - px(8), row.max.y - px(4)}};
  rounded_rect(canvas(), card, px(6), mix(ink.bg0, ink.accent, 0.16f), ink.accent, px(1));
  const float width = card.width() - px(16), size = text_width(Font::regular, 14, prompt) <= width ? 14 : 12;
  const float height = paragraph(nullptr, {}, width, size, 15, 0, prompt);
  paragraph(&canvas(), {card.min.x + px(8), std::round(card.middle().y - height / 2)}, width, size, 15,
            ink.text, prompt);
  context.semantics.add("armed prompt", SemanticRole::text, prompt, "", card);
}

void draw_stage_heading(Context& context, const Rect& row, const StageStyle& style) {
  const bool shares_row = style.heading_right > 0;
  if (const std::string prompt = context.selection.picker.prompt(context.frame.observation); !prompt.empty())
    return draw_prompt(context, {row.min, {shares_row ? style.heading_right : row.max.x, row.max.y}}, prompt);
  const float right =
      draw_stage_buttons(context, row, shares_row ? style.heading_right - px(4) : row.max.x - px(6),
                         !phone() && !style.is_passive);
  const Rect box{{row.min.x + px(16), row.min.y}, {std::max(right - px(4), row.min.x + px(16)), row.max.y}};
  const ImVec2 at{box.min.x, box.middle().y};
  const ServerId eyes = context.selection.eyes;
  // One server cannot see which links are cut.
  const std::string viewer = server_name(context.frame.observation, eyes);
  const std::vector<std::string> wordings = eyes != 0
                                                ? std::vector{viewer + "'s point of view", viewer + "'s view"}
                                                : network_headings(context.frame);
  if (!style.name.empty()) {
    elided_text(at, Font::semibold, fitting_size(Font::semibold, 14, 11, style.name, box.width()), ink.text,
                style.name, box.width());
    context.semantics.add("run name", SemanticRole::heading, style.name, wordings.front(), box);
    return;
  }
  const auto fitting = std::find_if(wordings.begin(), wordings.end(), [&](const std::string& words) {
    return text_width(Font::regular, 14, words) <= box.width();
  });
  if (fitting != wordings.end()) text(at, Font::regular, 14, eyes != 0 ? ink.accent : ink.text2, *fitting);
  if (eyes == 0) context.semantics.add("network", SemanticRole::text, "Links", wordings.front(), box);
}

}  // namespace

std::vector<std::string> network_headings(const Frame& frame) {
  const Observation& seen = frame.observation;
  // Only a test reports every cut link.
  if (frame.recording != nullptr && tested_run(frame) == nullptr)
    return {frame.live != nullptr ? "Live cluster" : "Recorded cluster"};
  size_t cut = 0, one_way = 0;
  for (const LinkView& link : seen.links) {
    if (link.up || !joins_servers(link)) continue;
    const bool back_is_up = std::any_of(seen.links.begin(), seen.links.end(), [&](const LinkView& back) {
      return back.up && back.from == link.to && back.to == link.from;
    });
    one_way += back_is_up ? 1 : 0;
    cut += back_is_up || link.from < link.to ? 1 : 0;
  }
  if (cut == 0) {
    std::vector<LinkPair> pairs;
    merge_links(seen.links, pairs);
    if (const size_t flapping = std::erase_if(pairs, [](const LinkPair& pair) { return pair.flap_us > 0; });
        flapping > 0)
      return {quantity(flapping, "link flaps", "links flap")};
    const std::vector<CutSpan>& cuts = frame.timeline.cuts;
    const bool healed = !cuts.empty() && cuts.front().to_us >= 0 && cuts.front().to_us <= seen.time_us &&
                        cuts.front().from_us < seen.time_us;
    if (healed) return {"The network has healed: all links are up", "All links are up"};
    // A real server does not know of a cut link, so its trace shows only the lost messages.
    return {frame.recording != nullptr ? "No link is reported as cut" : "All links are up"};
  }
  if (const std::vector<InstanceSet> groups = partition_groups(seen); groups.size() > 1)
    return {partition_text(seen, groups), concat("Partitioned into ", groups.size(), " groups"),
            "Partitioned"};
  const std::string count = quantity(cut, "link is cut", "links are cut");
  if (one_way == 0) return {count};
  return {cut == one_way ? count + " in one direction" : concat(count, ", ", one_way, " in one direction"),
          count};
}

ClusterResult draw_stage(Context& context, const Rect& area, const StageStyle& style) {
  ServerId& eyes = context.selection.eyes;
  if (server_of(context.frame.observation, eyes) == nullptr) eyes = 0;
  ClusterStyle cluster{.top_margin = style.has_heading ? kStageHeading : 0};
  if (style.is_step_by_step) {
    cluster.timers = style.shows_election ? ClusterStyle::Timers::election : ClusterStyle::Timers::none;
    cluster.heartbeats = style.shows_election || style.tells_heartbeat;
    cluster.labels_heartbeats = style.tells_heartbeat;
    cluster.lost = style.lost;
    cluster.outlines_configurations = false;
    cluster.click_opens_menu = true;  // No panel shows a selected server here.
    const Observation& seen = context.frame.observation;
    if (seen.servers.size() > 5) cluster.links = ClusterStyle::Links::faint;
    // The picture beside the cluster has the ballots, so a label needs only the role. Larger clusters and
    // regions need the lab's ring.
    if (context.frame.scenario.world.regions.empty() && seen.servers.size() <= 7)
      cluster.labels = ClusterStyle::Labels::one_entry;
    if (!phone()) cluster.label_size = 16, cluster.message_size = 14, cluster.min_radius = 15;
    // Beside its table, one side of a comparison is narrow, and full-size servers would cover their links.
    if (!style.has_heading && !phone() && seen.servers.size() > 3 && area.width() < px(340)) cluster.max_radius = 22;
  }
  if (style.is_passive) cluster.input = ClusterStyle::Input::aim;
  cluster.follows_links = true;
  cluster.aim = style.aim;
  cluster.instance = style.instance;
  cluster.quorum_marks = style.quorum_marks;
  cluster.explains_progress = style.explains_progress;
  if (style.has_heading)
    draw_stage_heading(context, {area.min, {area.max.x, area.min.y + px(kStageHeading)}}, style);
  if (eyes == 0) return draw_cluster(context, area, cluster);
  const Observation known = as_seen_by(context.frame.observation, context.frame.timeline, eyes);
  const Timeline colours = colours_only(context.frame.timeline);
  Frame limited = context.frame.with(known, colours);
  limited.progress = nullptr;
  Context picture = context.with(limited);
  return draw_cluster(picture, {area.min, {area.max.x, area.max.y - draw_beliefs(context, area)}}, cluster);
}

}  // namespace paxoscope::ui
