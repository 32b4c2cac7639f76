#include "engine/file/optimizations_reader.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "replica/textbook.h"

namespace paxoscope {

Result<void> check_optimization_id(std::string_view id) {
  std::vector<std::string_view> known;
  for (const Protocol<Command>* protocol : protocols()) {
    const TextbookInfo* textbook = protocol->info().textbook;
    if (textbook == nullptr) continue;
    if (textbook->find(id) != nullptr) return {};
    for (const OptimizationInfo& optimization : textbook->optimizations)
      if (std::find(known.begin(), known.end(), optimization.id) == known.end())
        known.emplace_back(optimization.id);
  }
  std::string list;
  for (const std::string_view one : known) append_item(list, ", ", one);
  return fail(concat("unknown optimization ", quote(id), "; the optimizations are ", list));
}

Result<OptimizationChoice> parse_optimization_choice(std::string_view text) {
  const size_t equals = text.find('=');
  const std::string_view id = text.substr(0, equals);
  const std::string_view value = equals == std::string_view::npos ? "" : text.substr(equals + 1);
  if (value != "on" && value != "off")
    return fail(concat(quote(text), " must have the form NAME=on or NAME=off"));
  if (const auto known = check_optimization_id(id); !known) return fail(known.error().text);
  return OptimizationChoice{std::string(id), value == "on"};
}

void read_optimizations(TomlReader& reader, const TomlNode& root, WorldConfig& world) {
  const TomlNode* table = reader.table(root, "optimizations");
  if (table == nullptr) return;
  for (const TomlNode& item : *table) {
    if (const auto known = check_optimization_id(item.key); !known)
      return reader.report(item.key_place, known.error().text);
    OptimizationChoice choice{std::string(item.key)};
    reader.boolean(*table, item.key, choice.enabled);
    world.optimizations.push_back(std::move(choice));
  }
}

}  // namespace paxoscope
