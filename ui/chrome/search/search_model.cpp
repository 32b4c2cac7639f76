#include "ui/chrome/search/search_model.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "reference/data_files.h"
#include "ui/chrome/search/tool_target.h"
#include "ui/views/tools/panels.h"

namespace paxoscope::ui {
namespace {

/// Returns a document for each tool that the lab lists by name.
std::vector<reference::SearchDocument> tool_documents() {
  std::vector<reference::SearchDocument> documents;
  for (const Panel& panel : panels()) {
    if (panel.name == nullptr || panel.place == PanelPlace::unlisted) continue;
    documents.push_back(reference::feature_document(
        concat(panel.name, " tool"), reference::TargetScreen::lab,
        concat("The lab has ", panel.name, panel.place == PanelPlace::tab ? " as a tab" : " under More",
               panel.applies == nullptr ? "." : ", where it applies.")));
    documents.back().target = tool_target(panel.id);
  }
  documents.push_back(reference::feature_document(
      "Vector clocks in the lab", reference::TargetScreen::clock_example,
      "Show a class the vector clocks or Lamport clocks of a Raft election, and ask which events are "
      "concurrent. For any other run, maximize the timeline and choose Clocks."));
  documents.push_back(reference::feature_document("Two Paxos proposers in the lab",
                                                  reference::TargetScreen::two_proposers,
                                                  "Stage a duel between 2 proposers, with 3 acceptors."));
  documents.push_back(reference::feature_document(kStartSweep, reference::TargetScreen::lab,
                                                  "Cut links in the lab, then choose this under Compare for "
                                                  "a comparison table of downtime over many seeds."));
  documents.push_back(
      reference::feature_document("Partition atlas", reference::TargetScreen::atlas,
                                  "A comparison table for partial connectivity: the networks that stall each "
                                  "protocol, also with flapping or lossy links."));
  return documents;
}

}  // namespace

std::vector<BuiltinScenario> SearchModel::scenarios_with_texts() const {
  const auto all = all_builtins();
  std::vector<BuiltinScenario> scenarios(all.begin(), all.end());
  for (size_t i = 0; i < supplied_texts_.size(); ++i) {
    if (supplied_texts_[i].empty()) continue;
    scenarios[i].toml = supplied_texts_[i].c_str();
    scenarios[i].size = supplied_texts_[i].size();
  }
  return scenarios;
}

bool SearchModel::lacks_scenario_texts() const {
  const std::vector<BuiltinScenario> scenarios = scenarios_with_texts();
  return std::any_of(scenarios.begin(), scenarios.end(),
                     [](const BuiltinScenario& entry) { return entry.size == 0; });
}

void SearchModel::add_scenario_text(std::string_view id, std::string toml) {
  const BuiltinScenario* found = find_builtin(id);
  if (found == nullptr) return;
  const auto all = all_builtins();
  supplied_texts_.resize(all.size());
  supplied_texts_[static_cast<size_t>(found - all.data())] = std::move(toml);
  index_.reset();
}

bool SearchModel::set_query(std::string_view query) {
  const bool changed = query != query_;
  const bool can_search = !query.empty() && reference::has_all_data_files();
  if (!changed && (index_ || !can_search)) return false;
  query_ = query;
  groups_.clear();
  suggestions_.clear();
  expanded_.clear();
  selected_ = 0;
  if (can_search) {
    if (!index_) index_.emplace(scenarios_with_texts(), tool_documents());
    groups_ = index_->search(query);
    if (groups_.empty()) suggestions_ = index_->nearest_terms(query);
  }
  return true;
}

std::vector<SearchModel::Item> SearchModel::items() const {
  std::vector<Item> all;
  for (const reference::SearchResultGroup& group : groups_) {
    const bool expanded = std::find(expanded_.begin(), expanded_.end(), group.group) != expanded_.end();
    const size_t shown = expanded ? group.results.size() : std::min(group.results.size(), kCollapsedResults);
    for (size_t i = 0; i < shown; ++i) all.push_back({&group, &group.results[i]});
    if (shown < group.results.size()) all.push_back({&group});
  }
  return all;
}

void SearchModel::move_selection(int offset) {
  const auto count = static_cast<int>(items().size());
  if (count > 0)
    selected_ = static_cast<size_t>((static_cast<int>(selected_) + offset % count + count) % count);
}

size_t SearchModel::result_count() const {
  size_t count = 0;
  for (const reference::SearchResultGroup& group : groups_) count += group.results.size();
  return count;
}

const std::vector<reference::TextRange>* SearchModel::title_matches(std::string_view id) const {
  for (const reference::SearchResultGroup& group : groups_) {
    if (group.group != reference::ResultGroup::lessons) continue;
    for (const reference::SearchResult& result : group.results)
      if (result.target.scenario == id && !result.title.matches.empty()) return &result.title.matches;
  }
  return nullptr;
}

}  // namespace paxoscope::ui
