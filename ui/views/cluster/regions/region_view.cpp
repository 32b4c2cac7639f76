#include "ui/views/cluster/regions/region_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/regions/region_plan.h"

namespace paxoscope::ui {
namespace {

/// All directed links between two sets of servers.
struct LinkBundle {
  int links = 0;
  int working = 0;
  bool flaps = false;  ///< At least one working link does.
  TimeUs shortest_us = INT64_MAX;
  TimeUs longest_us = 0;
};

LinkBundle bundle_between(const Observation& seen, ServerSet one, ServerSet other) {
  LinkBundle bundle;
  for (const LinkView& link : seen.links) {
    if (!(contains(one, link.from) && contains(other, link.to)) &&
        !(contains(other, link.from) && contains(one, link.to)))
      continue;
    ++bundle.links;
    bundle.working += link.up ? 1 : 0;
    bundle.flaps |= link.up && link.flap_us > 0;
    bundle.shortest_us = std::min(bundle.shortest_us, link.latency_us);
    bundle.longest_us = std::max(bundle.longest_us, link.latency_us);
  }
  return bundle;
}

std::string bundle_latency(const LinkBundle& bundle) {
  const auto rounded = [](TimeUs us) {
    return us < 950 ? concat("0.", (us + 50) / 100) : concat((us + 500) / 1000);
  };
  const std::string shortest = rounded(bundle.shortest_us), longest = rounded(bundle.longest_us);
  return concat(shortest == longest ? "" : shortest + "–", longest, " ms");
}

Rect latency_tag(ImVec2 from, ImVec2 to, std::string_view latency) {
  const ImVec2 middle = lerp(from, to, 0.5f);
  return around({std::round(middle.x), std::round(middle.y)},
                std::ceil(text_width(Font::mono, 12, latency) / 2) + px(6), px(10));
}

/// Cuts all links between two non-empty sets of servers, or heals them if they are all cut.
void toggle_bundle(Context& context, ServerSet one, ServerSet other) {
  std::vector<LinkEnds> links;
  for (const ServerId a : servers_in(one))
    for (const ServerId b : servers_in(other)) links.push_back({std::min(a, b), std::max(a, b)});
  const bool is_cut = bundle_between(context.frame.observation, one, other).working == 0;
  perform(context, {.kind = is_cut ? ActionKind::heal : ActionKind::cut,
                    .a = links.front().a,
                    .b = links.front().b,
                    .more = {links.begin() + 1, links.end()}});
}

const std::string& region_name(const Context& context, const ShownRegion& region) {
  return context.frame.scenario.world.regions[region.position].name;
}

/// Returns "no quorum" if no member in the region is linked to a majority; otherwise its number of clients.
std::string region_note(const Observation& seen, ServerSet servers) {
  const ServerSet members = seen.configurations.empty() ? 0 : set_of(seen.configurations.back().members);
  bool has_majority = (members & servers) == 0;
  for (const ServerId id : servers_in(members & servers)) {
    uint32_t reached = 1;
    for (const LinkView& link : seen.links)
      reached += link.from == id && link.up && contains(members, link.to) ? 1 : 0;
    has_majority |= reached > count_of(members) / 2;
  }
  if (!has_majority) return "no quorum";
  const auto clients = std::count_if(seen.clients.begin(), seen.clients.end(), [&](const ClientView& client) {
    return !client.gone && contains(servers, client.server);
  });
  return clients == 0 ? "" : quantity(clients, "client");
}

void draw_region_box(const Context& context, const ShownRegion& region) {
  const Rect& box = region.box;
  rounded_rect(canvas(), box, px(16), ink.bg1, ink.line2, px(1));
  const float middle = box.min.y + px(kRegionHeader / 2 + 1), right = box.max.x - px(36);
  const float left = box.min.x + px(14);
  const float used =
      elided_text({left, middle}, Font::semibold, 13, ink.text, region_name(context, region), right - left);
  const std::string note = region_note(context.frame.observation, region.servers);
  if (left + used + px(8) + text_width(Font::regular, 12, note) <= right)
    text(canvas(), {right, middle}, Align::right, Font::regular, 12, ink.text2, note);
}

void offer_partition(Context& context, const ShownRegion& region, ServerSet others) {
  const Observation& seen = context.frame.observation;
  const std::string& name = region_name(context, region);
  context.semantics.add(concat("region ", region.position), SemanticRole::text, "Region " + name,
                        region_note(seen, region.servers), region.box.min,
                        {region.box.max.x - px(36), region.box.min.y + px(kRegionHeader)});
  if (others == 0 || context.frame.read_only) return;
  const bool is_cut = bundle_between(seen, region.servers, others).working == 0;
  const std::string label = concat(is_cut ? "Reconnect " : "Partition ", name);
  const Rect rect = around({region.box.max.x - px(19), region.box.min.y + px(16)}, px(13), px(12));
  if (hovered(rect)) tooltip(label);
  if (button(context, concat("partition region ", region.position), rect, ButtonStyle::plain, label, "",
             is_cut ? icon::link : icon::scissors))
    toggle_bundle(context, region.servers, others);
}

void react_to_region_line(Context& context, const ShownRegion& one, const ShownRegion& other,
                          bool pointer_taken) {
  const LinkBundle bundle = bundle_between(context.frame.observation, one.servers, other.servers);
  if (bundle.links == 0) return;
  const std::pair<ImVec2, ImVec2> ends = region_line(one.box, other.box);
  const std::string between =
      concat(" between ", region_name(context, one), " and ", region_name(context, other));
  const std::string key = concat("regions ", one.position, "-", other.position),
                    latency = bundle_latency(bundle);
  const Rect tag = latency_tag(ends.first, ends.second, latency);
  if (!context.frame.read_only &&
      hot_area(context, key + " latency", tag, "Latency" + between, latency, SemanticRole::button,
               kStartsTyping) &&
      !(pointer_taken && hovered(tag))) {
    context.memory.of<RegionPair>(kEditedRegionPair) = {one.position, other.position};
    open_menu(context, kRegionLatencyMenu, {tag.min.x, tag.max.y + px(4)});
  }
  if (hovered(tag) && !pointer_taken) tooltip("One-way latency. Click to edit.");

  const std::string state = concat(bundle.working == 0             ? "cut"
                                   : bundle.working < bundle.links ? "partly cut"
                                                                   : "up",
                                   bundle.flaps ? ", flapping" : "");
  const Rect spot = around(lerp(ends.first, ends.second, 0.15f), px(10), px(10));
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  const Rect pointed = around(pointer, px(10), px(10));
  const bool on_line = !pointer_taken && !tag.contains(pointer) &&
                       distance(pointer, ends.first, ends.second) < px(8) && hovered(pointed);
  if (on_line) {
    hand_cursor();
    tooltip(concat("Links", between, ": ", state, ". Click to ", bundle.working == 0 ? "heal" : "cut",
                   " them all."));
  }
  if (context.semantics.focused(key)) focus_ring(spot, 6);
  const bool activated = context.semantics.add(key, SemanticRole::button, "Links" + between, state, spot);
  if (!context.frame.read_only && (activated || (on_line && clicked(pointed))))
    toggle_bundle(context, one.servers, other.servers);
}

}  // namespace

std::vector<ShownRegion> shown_regions(const Frame& frame) {
  const WorldConfig& world = frame.scenario.world;
  if (world.regions.empty()) return {};
  std::vector<ShownRegion> regions(world.regions.size());
  for (const ServerView& server : frame.observation.servers) {
    const size_t position = region_of(world, identity_of(server.id));
    regions[position].position = position;
    regions[position].servers |= server_bit(server.id);
  }
  std::erase_if(regions, [](const ShownRegion& region) { return region.servers == 0; });
  return regions;
}

void draw_regions(const Context& context, const std::vector<ShownRegion>& regions) {
  for (size_t i = 0; i < regions.size(); ++i) {
    for (size_t j = i + 1; j < regions.size(); ++j) {
      const LinkBundle bundle =
          bundle_between(context.frame.observation, regions[i].servers, regions[j].servers);
      if (bundle.links == 0) continue;
      const auto [from, to] = region_line(regions[i].box, regions[j].box);
      if (bundle.flaps) {
        dashed_line(canvas(), from, to, ink.link, line_width(2), px(8), px(8));
      } else if (bundle.working > 0) {
        canvas().AddLine(from, to, ink.link, line_width(2));
      }
      if (bundle.working < bundle.links) cut_line(canvas(), from, to, 0.18f, 1, 0.5f);
    }
  }
  for (const ShownRegion& region : regions) draw_region_box(context, region);
}

void draw_region_latencies(const Observation& seen, const std::vector<ShownRegion>& regions) {
  for (size_t i = 0; i < regions.size(); ++i) {
    for (size_t j = i + 1; j < regions.size(); ++j) {
      const LinkBundle bundle = bundle_between(seen, regions[i].servers, regions[j].servers);
      if (bundle.links == 0) continue;
      const auto [from, to] = region_line(regions[i].box, regions[j].box);
      const std::string latency = bundle_latency(bundle);
      const Rect tag = latency_tag(from, to, latency);
      rounded_rect(canvas(), tag, px(4), ink.bg0, ink.line2, px(1));
      text(canvas(), tag.middle(), Align::centre, Font::mono, 12, ink.text, latency);
    }
  }
}

std::vector<Rect> region_latency_tags(const Observation& seen, const std::vector<ShownRegion>& regions) {
  std::vector<Rect> tags;
  for (size_t i = 0; i < regions.size(); ++i) {
    for (size_t j = i + 1; j < regions.size(); ++j) {
      const LinkBundle bundle = bundle_between(seen, regions[i].servers, regions[j].servers);
      const auto [from, to] = region_line(regions[i].box, regions[j].box);
      if (bundle.links != 0) tags.push_back(latency_tag(from, to, bundle_latency(bundle)));
    }
  }
  return tags;
}

void react_to_regions(Context& context, const std::vector<ShownRegion>& regions, bool pointer_taken) {
  ServerSet all = 0;
  for (const ShownRegion& region : regions) all |= region.servers;
  for (size_t i = 0; i < regions.size(); ++i) {
    offer_partition(context, regions[i], all & ~regions[i].servers);
    for (size_t j = i + 1; j < regions.size(); ++j)
      react_to_region_line(context, regions[i], regions[j], pointer_taken);
  }
}

}  // namespace paxoscope::ui
