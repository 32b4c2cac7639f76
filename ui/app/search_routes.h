// The table of what the search opens for each feature that it can find.
#pragma once

#include <optional>
#include <string_view>
#include <variant>

#include "reference/search_documents.h"
#include "solve/solution.h"
#include "ui/kit/destinations.h"

namespace paxoscope::ui {

class LabScreen;

/// Goes to a section of the app.
struct SectionRoute {
  Section section;
  std::optional<solve::QuestionKind> question = {};  ///< The tab to open on the Solve screen.
};

/// Opens a prepared scenario in the lab.
struct ExampleRoute {
  const char* toml;
  void (*arrange)(LabScreen& lab);  ///< Chooses the moment and the views, once the lab has the run.
};

/// Asks the platform to open a page outside the app.
struct ExternalRoute {
  ShareKind kind;
  std::string_view page = {};
  std::string_view packaged_scenario = {};  ///< If set, an LMS package lacks the page and opens this instead.
};

using SearchRoute = std::variant<SectionRoute, ExampleRoute, ExternalRoute>;

/// Returns the route of a search result that names neither a page of the reference nor a scenario.
SearchRoute search_route(reference::TargetScreen target);

}  // namespace paxoscope::ui
