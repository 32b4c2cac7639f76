// The state behind the search panel: the index, the current results and the selection.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/search_index.h"

namespace paxoscope::ui {

class SearchModel {
 public:
  /// A group shows this many results until the user expands it.
  static constexpr size_t kCollapsedResults = 3;

  /// A line that can be selected: a result, or the "Show all" of a collapsed group.
  struct Item {
    const reference::SearchResultGroup* group = nullptr;
    const reference::SearchResult* result = nullptr;  ///< Null for "Show all".
  };

  /// Searches for `query` if it differs from the last one. The first non-empty query builds the index.
  /// Returns whether the results were replaced.
  bool set_query(std::string_view query);
  void expand(reference::ResultGroup group) { expanded_.push_back(group); }
  /// Moves the selection by `offset` items, wrapping around at the ends.
  void move_selection(int offset);

  /// Returns the items in display order. They are valid until the next call of set_query().
  [[nodiscard]] std::vector<Item> items() const;
  [[nodiscard]] size_t selected() const { return selected_; }
  [[nodiscard]] const std::string& query() const { return query_; }
  [[nodiscard]] size_t result_count() const;
  /// Returns whether the query has no results only because the page has not fetched the reference yet.
  [[nodiscard]] bool awaits_reference() const { return !query_.empty() && !index_; }
  /// Returns the terms to suggest. Empty unless the query has no results.
  [[nodiscard]] const std::vector<std::string>& suggestions() const { return suggestions_; }
  /// Returns the matches in the title of lesson `id`, or null if the query does not match that title.
  [[nodiscard]] const std::vector<reference::TextRange>* title_matches(std::string_view id) const;

  /// Returns whether some scenario's text is neither built in nor supplied yet, as on the web page.
  [[nodiscard]] bool lacks_scenario_texts() const;
  /// Supplies a scenario's text. The next call of set_query() searches its captions too.
  void add_scenario_text(std::string_view id, std::string toml);
  [[nodiscard]] std::vector<BuiltinScenario> scenarios_with_texts() const;

 private:
  std::vector<std::string>
      supplied_texts_;  ///< By position in builtin_scenarios(); empty until one is supplied.
  std::optional<reference::SearchIndex> index_;
  std::string query_;
  std::vector<reference::SearchResultGroup> groups_;
  std::vector<std::string> suggestions_;
  std::vector<reference::ResultGroup> expanded_;
  size_t selected_ = 0;
};

}  // namespace paxoscope::ui
