// What the application asks of its platform: the web page, the desktop window or a test.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>

#include "ui/kit/view.h"

namespace paxoscope {
struct CounterexampleQuery;     // engine/debug/counterexample.h
struct CounterexampleProgress;  // engine/debug/counterexample.h
}  // namespace paxoscope

namespace paxoscope::ui {

/// Polls a background search, which ends when the last copy of this is destroyed. Returns false if the
/// platform could not run it.
using CounterexamplePoll = std::function<bool(CounterexampleProgress& progress)>;

/// The link that Platform::open_scenario answers with the trace in public/sample-failure.jsonl.
inline constexpr char kSampleFailureLink[] = "#sample-failure";

struct ShareRequest {
  ShareKind kind = ShareKind::link;
  std::string text = {};  ///< See ShareKind.
  std::string name = {};  ///< A reference sheet's id, or the title of something that the user has made.
  uint64_t event = 0;     ///< For a link that contains its scenario: the event at which it opens.
};

/// Returns the name by which JavaScript knows a request: "link", "svg", "reference-raft".
std::string share_id(const ShareRequest& request);

/// The platform's callbacks. Any of them may be unset.
struct Platform {
  std::function<void(const ShareRequest&)> share;
  /// Opens the scenario that the user chose, given as an id or a link, by calling App::open() now or later.
  /// If this is unset or returns false, the App opens the built-in scenario itself.
  std::function<bool(const std::string& id)> open_scenario;
  /// Opens a scenario's text by calling App::open(), now or later, so that links can contain that text. If
  /// this is unset, the App opens the text itself.
  std::function<void(const std::string& toml)> open_text;
  /// Returns the milliseconds since 1970, which date the items of My work.
  std::function<uint64_t()> now_ms;
  /// The directory that holds My work. It is empty in a browser.
  std::string work_directory;
  /// The app runs in an iframe of another origin. Browsers partition storage by the top-level site, so such
  /// a lab and the app in its own tab need not see each other's work.
  bool has_embedded_storage = false;
  /// Reports that an exam has begun, so that the platform can generate questions ahead for
  /// App::take_question(). An empty id means that the exam is over.
  std::function<void(const std::string& id)> exam_changed;
  /// Asks for the scenario texts that the search lacks. Answer with App::add_scenario_text().
  std::function<void()> fetch_scenario_texts;
  /// Runs the model checker in the background. If it is null, the search gets a share of each frame.
  StartSearch start_search = nullptr;
  /// Lets the user pick files, and passes them to App::open_files().
  std::function<void()> choose_files;
  /// Lends threads to a search that runs within frames.
  Spread spread;
  /// Searches for a counterexample in the background. If it is unset, the search gets a share of each frame.
  std::function<CounterexamplePoll(const CounterexampleQuery&)> find_counterexample;
  /// Stops in an attached debugger, and does nothing if there is none. `reason` names the breakpoint.
  std::function<void(const std::string& reason)> trap;
  /// Is set only where the C++ source is known.
  std::function<void(const cmd::UseSourceLine&)> use_source_line;
  /// Draws the platform's own controls, after the screen.
  std::function<void(Context&)> draw_controls;
  /// `share` would refuse these, so menus and forms disable them.
  std::span<const ShareKind> unavailable_shares;
  /// The platform puts its own editor over each SemanticRole::text_area, and reports edits to the App.
  bool edits_text = false;
};

}  // namespace paxoscope::ui
