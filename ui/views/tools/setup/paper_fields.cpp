#include "ui/views/tools/setup/paper_fields.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "ui/kit/checkbox.h"

namespace paxoscope::ui {
namespace {

constexpr float kCheckboxIndent = 26;

/// Returns the protocols' optimizations. One that both sides of a comparison have is listed once.
std::vector<const OptimizationInfo*> listed_optimizations(std::span<const ProtocolInfo* const> protocols) {
  std::vector<const OptimizationInfo*> listed;
  for (const ProtocolInfo* protocol : protocols) {
    if (!has_textbook_mode(*protocol)) continue;
    for (const OptimizationInfo& optimization : protocol->textbook->optimizations)
      if (std::none_of(listed.begin(), listed.end(), [&](const OptimizationInfo* earlier) {
            return std::string_view(earlier->id) == optimization.id;
          }))
        listed.push_back(&optimization);
  }
  return listed;
}

/// Returns what "As in the paper" stands for: "Figure 2 of the Raft paper".
std::string paper_sources(std::span<const ProtocolInfo* const> protocols) {
  std::string sources;
  for (const ProtocolInfo* protocol : protocols)
    if (has_textbook_mode(*protocol) && sources != protocol->textbook->source)
      append_item(sources, " and ", protocol->textbook->source);
  return sources;
}

/// Records the choice, unless textbook mode or its absence already implies it.
void choose_optimization(WorldConfig& world, const char* id, bool enabled) {
  std::erase_if(world.optimizations, [&](const OptimizationChoice& choice) { return choice.id == id; });
  if (is_enabled(world, id) != enabled) world.optimizations.push_back({id, enabled});
}

void draw_checkbox_label(const Rect& row, std::string_view label, bool checked) {
  draw_check_square({row.min.x + px(8), row.middle().y}, checked, hovered(row) ? ink.text : ink.text2);
  elided_text({row.min.x + px(kCheckboxIndent), row.middle().y}, Font::semibold, 13, ink.text, label,
              row.width() - px(kCheckboxIndent));
}

/// Returns true when the user toggles the optimization.
bool optimization_field(Fields& fields, const OptimizationInfo& optimization, bool enabled) {
  const std::string description = concat("**Off:** ", optimization.paper, " **On:** ", optimization.ours);
  const std::string origin = concat("Origin: ", optimization.origin);
  const float indent = px(kCheckboxIndent), width = fields.width() - indent, head = px(phone() ? 44 : 24);
  const float description_height = paragraph(nullptr, {}, width, 12, 17, 0, description);
  const Rect row = fields.row(head + description_height + paragraph(nullptr, {}, width, 12, 17, 0, origin));
  const Rect target{row.min, {row.max.x, row.min.y + head}};
  draw_checkbox_label(target, optimization.name, enabled);
  const ImVec2 corner{row.min.x + indent, target.max.y};
  paragraph(&canvas(), corner, width, 12, 17, ink.body, description);
  paragraph(&canvas(), {corner.x, corner.y + description_height}, width, 12, 17, ink.text2, origin);
  return fields.press(concat("Optimization: ", optimization.name), target,
                      concat("Off: ", optimization.paper, " On: ", optimization.ours, " ", origin),
                      SemanticRole::toggle, enabled);
}

}  // namespace

bool edit_optimizations(Fields& fields, std::span<const ProtocolInfo* const> protocols, WorldConfig& world,
                        bool& expanded) {
  const std::vector<const OptimizationInfo*> listed = listed_optimizations(protocols);
  if (listed.empty()) return false;
  const auto enabled = std::count_if(listed.begin(), listed.end(),
                                     [&](const OptimizationInfo* one) { return is_enabled(world, one->id); });
  bool changed = false;

  const Rect row = fields.row(px(phone() ? 44 : 28));
  const std::string count = concat(enabled, " of ", listed.size());
  const std::string summary = "Optimizations: " + count;
  const Rect disclosure{{row.max.x - text_width(Font::regular, 13, summary) - px(20), row.min.y}, row.max};
  const Rect box{row.min, {disclosure.min.x - px(8), row.max.y}};
  draw_checkbox_label(box, "As in the paper", enabled == 0);
  const std::string meaning =
      concat("Turns off every optimization, so that the run follows ", paper_sources(protocols), ".");
  if (hovered(box)) tooltip(meaning);
  if (fields.press("As in the paper", box, meaning, SemanticRole::toggle, enabled == 0)) {
    world.textbook = enabled != 0;
    world.optimizations.clear();
    changed = true;
  }

  text({disclosure.min.x, row.middle().y}, Font::regular, 13, ink.accent, summary);
  text(canvas(), {row.max.x - px(7), row.middle().y}, Align::centre, Font::icon, 11, ink.accent,
       expanded ? icon::chevron_up : icon::chevron_down);
  if (fields.press("Optimizations", disclosure, count + " on", SemanticRole::toggle, expanded))
    expanded = !expanded;
  if (!expanded) return changed;
  for (const OptimizationInfo* optimization : listed) {
    const bool on = is_enabled(world, optimization->id);
    if (!optimization_field(fields, *optimization, on)) continue;
    choose_optimization(world, optimization->id, !on);
    changed = true;
  }
  return changed;
}

}  // namespace paxoscope::ui
