// A seeded random walk through all screens, with the browser's Back, Forward and reload.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "assignment/ready_made.h"
#include "base/rng.h"
#include "base/text.h"
#include "tests/ui/app/browser_tab.h"
#include "tests/ui/input.h"
#include "work/saved_run.h"

namespace paxoscope::ui::walk_test {

/// Walks continue after the minimum until they have covered everything.
constexpr uint64_t kMinSeeds = 4, kMaxSeeds = 30;
constexpr int kMovesPerWalk = 150;

/// A screen and what it shows. Returning to a place must restore both.
struct Place {
  ScreenId screen = ScreenId::home;
  std::string content;

  [[nodiscard]] std::string text() const {
    return concat("screen ", static_cast<int>(screen), ": ", content);
  }
};

std::string content_of(App& app) {
  switch (app.location().screen) {
    case ScreenId::lab:
    case ScreenId::editor:
      if (app.run() == nullptr) return "no run";
      return concat("event ", app.run()->event(), ", state ", app.run()->state_hash(), ", ",
                    app.run()->branches().size(), " branches, ", format_journal(app.run()->journal()));
    case ScreenId::lesson:
      return concat(app.lesson_screen().scenario().title, ", step ", app.lesson_screen().step());
    case ScreenId::practice:
      return concat(app.standing()->id, ", ", app.standing()->memo);
    case ScreenId::assignment:
    case ScreenId::assignment_preview:
      return app.shown_assignment()->link_path();
    case ScreenId::solve:
      return solve::question_link(app.shown_solve_screen()->question());
    case ScreenId::sweep:
      return sweep_link(app.shown_sweep_screen()->plan());
    default:
      return {};
  }
}

/// Returns whether the URL and the tab's storage can name `screen`. On other pages they name the covered run.
bool can_have_address(ScreenId screen) {
  if (!is_page(screen)) return screen != ScreenId::assignment_preview;
  return screen == ScreenId::home || screen == ScreenId::work || screen == ScreenId::solve ||
         screen == ScreenId::sweep;
}

/// Checks that My work has every sequence of actions that the user has performed.
class RunLedger {
 public:
  void record(const Run& run) { performed_.insert(format_journal(run.journal())); }

  void check(const WorkLibrary& library) {
    std::vector<std::string> saved;
    for (const WorkLibrary::Entry* entry : library.list()) {
      const std::vector<std::string>& journals = journals_in(entry->text);
      saved.insert(saved.end(), journals.begin(), journals.end());
    }
    for (const std::string& journal : performed_) {
      const auto continues_it = [&](const std::string& other) { return other.starts_with(journal); };
      REQUIRE_MESSAGE(std::any_of(saved.begin(), saved.end(), continues_it), concat("Lost: ", journal));
    }
  }

 private:
  /// Returns the journal of each branch of a saved item.
  const std::vector<std::string>& journals_in(const std::string& item_text) {
    const auto [found, is_new] = journals_by_item_.try_emplace(item_text);
    if (!is_new) return found->second;
    const OpenedRun opened = required(read_work_item(item_text).and_then(open_saved_run));
    for (const Branch& branch : opened.run->branches().up_to_date())
      found->second.push_back(format_journal(branch.journal));
    return found->second;
  }

  std::set<std::string> performed_;
  std::map<std::string, std::vector<std::string>> journals_by_item_;
};

/// What the walks have done, so that the test fails if they stop reaching something.
struct Coverage {
  std::set<ScreenId> visited;
  std::set<ScreenId> reloaded;
  std::set<ScreenId> returned_to;
  std::set<std::string> moves;
};

class Walk {
 public:
  Walk(uint64_t seed, Coverage& coverage) : random_(seed), coverage_(coverage) {}

  /// Makes one move that is possible on the current screen.
  void step() {
    const Move* move = nullptr;
    INFO(trail_);
    do {
      move = &kMoves[random_.below(std::size(kMoves))];
      trail_.resize(trail_.rfind('\n') + 1);
      trail_ += move->name;
    } while (!(this->*move->make)());
    tab_.rest();
    const Place reached = place();
    trail_ += concat(" -> screen ", static_cast<int>(reached.screen), "\n");
    coverage_.moves.insert(move->name);
    coverage_.visited.insert(reached.screen);
    note_covered(reached);
    ledger_.check(app().work());
  }

  /// `make` returns false, and changes nothing, if the current screen does not offer the move.
  struct Move {
    const char* name;
    bool (Walk::*make)();
  };
  static const Move kMoves[17];  ///< A move that is listed twice is twice as likely.

 private:
  App& app() { return tab_.app(); }
  Shown& shown() { return tab_.shown(); }
  ScreenId screen() { return app().location().screen; }
  Place place() { return {screen(), content_of(app())}; }

  template <class T>
  T pick(std::initializer_list<T> choices) {
    return choices.begin()[random_.below(choices.size())];
  }

  void note_covered(const Place& reached) {
    if (reached.screen == ScreenId::assignment_preview) {
      if (covered_ && covered_->screen == ScreenId::assignment) covered_ = Place{};
    } else if (!is_page(reached.screen)) {
      covered_ = reached;
    }
  }

  bool choose_section() {
    app().navigate_to(static_cast<Section>(random_.below(static_cast<uint64_t>(Section::work) + 1)));
    return true;
  }

  bool open_scenario() {
    RunInputs link;
    link.name = pick({"lab", "raft-one-entry", "what-is-consensus"});
    app().open(required(start_run(find_builtin(link.name)->toml, link)));
    return true;
  }

  bool open_link() {
    const std::string task = assignment::format_assignment(assignment::ready_made_tasks().front().assignment);
    switch (random_.below(7)) {
      case 0:
        REQUIRE(app().open_exam("practice-9-1-3"));
        break;
      case 1:
        REQUIRE(app().open_assignment(task));
        break;
      case 2:
        REQUIRE(app().open_assignment(task, {}, AssignmentMode::preview));
        break;
      case 3:
        REQUIRE(app().open_history("history.log", "0 :invoke :write 1\n0 :ok :write 1\n"));
        break;
      case 4:
        REQUIRE(app().open_question(solve::question_link({solve::QuestionKind::logs, "A: 1 2\nB: 1"})));
        break;
      case 6:
        REQUIRE(app().open_lecture("lecture = 1\n[[part]]\nkind = 'slide'\n"));
        break;
      default: {
        const char* toml =
            "title = 'Short'\nprotocols = ['raft']\nduration = '2s'\n[[step]]\nat = '1s'\ndo = 'crash A'\n";
        SweepPlan plan = required(plan_sweep(required(start_run(toml, {}))->simulation()));
        plan.seeds = 1;
        REQUIRE(app().open_sweep(sweep_link(plan)));
      }
    }
    return true;
  }

  /// Presses one of the buttons that lead to another screen.
  bool press_button() {
    std::vector<std::string> offered;
    for (const char* label :
         {"Open the lab", "Back to the lesson", "Back to the lab", "Back to the editor", "Try it",
          "End practice", "Write a lesson", "Start writing", "Back to the teachers' page"})
      if (shown().find_control(label) != nullptr) offered.emplace_back(label);
    if (offered.empty()) return false;
    const std::string label = offered[random_.below(offered.size())];
    trail_ += ": " + label;
    const ScreenId before = screen();
    shown().press(label);
    // Ending practice uncovers the current run, which this test does not track.
    if (before == ScreenId::practice && is_page(screen())) covered_.reset();
    return true;
  }

  bool write_lesson() {
    if (screen() == ScreenId::lab) {
      shown().choose("Create a lesson from this run");
      REQUIRE(screen() == ScreenId::editor);
    } else if (screen() == ScreenId::editor && shown().find("Step 1") == nullptr) {
      shown().press("Add a step");
      type_text(shown(), "First");
      press_key(shown(), ImGuiKey_Enter);
    } else {
      return false;
    }
    return true;
  }

  bool answer() {
    const std::string option = shown().beginning("Answer: ");
    if (shown().find(option) == nullptr || shown().find("Check") == nullptr) return false;
    shown().press(option);
    shown().press("Check");
    return true;
  }

  bool sign_in() {
    if (app().shown_assignment()->attempt() != nullptr) return false;
    type_text(shown(), "Ada");
    shown().press("Start the assignment");
    return true;
  }

  bool open_saved_item() {
    const std::vector<const WorkLibrary::Entry*> items = app().work().list();
    if (items.empty()) return false;
    app().navigate_to(Section::work);
    tab_.rest();
    const std::string name = items[random_.below(items.size())]->summary->name;
    if (shown().find_control("Open " + name) == nullptr)
      return true;  // The list shows only some of the items.
    shown().press("Open " + name);
    REQUIRE(holds_run(screen()));
    return true;
  }

  /// Changes something that the current screen has to keep.
  bool work() {
    if (screen() == ScreenId::lesson) return app().lesson_screen().go_to(1 + random_.below(3));
    if (screen() == ScreenId::practice) return answer();
    if (screen() == ScreenId::assignment) return sign_in();
    if (!holds_run(screen())) return false;
    Run& run = *app().run();
    run.seek(run.event() + 1 + random_.below(20));
    const ActionKind kind = pick({ActionKind::crash, ActionKind::restart});
    if (run.perform({.kind = kind, .a = static_cast<ServerId>(1 + random_.below(3))})) ledger_.record(run);
    app().run_changed();
    return true;
  }

  bool close_page() {
    if (shown().find("Close this page") == nullptr) return false;
    shown().press("Close this page");
    REQUIRE_FALSE(is_page(screen()));
    if (covered_) REQUIRE(place().text() == covered_->text());
    coverage_.returned_to.insert(screen());
    return true;
  }

  bool visit_pages() {
    if (is_page(screen()) || screen() == ScreenId::assignment_preview) return false;
    for (const Section section : {pick({Section::home, Section::solve, Section::work}),
                                  pick({Section::course, Section::reference, Section::teachers})}) {
      app().navigate_to(section);
      tab_.rest();
    }
    REQUIRE(close_page());
    return true;
  }

  bool open_search() {
    if (is_assignment(screen()) || ImGui::GetIO().WantTextInput) return false;
    shown().type('/');
    REQUIRE(app().searching());
    return true;
  }

  bool dismiss_search() {
    const Place before = place();
    if (!open_search()) return false;
    press_key(shown(), ImGuiKey_Escape);
    REQUIRE_FALSE(app().searching());
    REQUIRE(place().text() == before.text());
    return true;
  }

  bool follow_search_result() {
    if (!open_search()) return false;
    const char* query = pick({"quorum", "two proposers", "vector clocks", "mark results", "partition atlas"});
    trail_ += concat(": ", query);
    type_text(shown(), query);
    press_key(shown(), ImGuiKey_Enter);
    REQUIRE_FALSE(app().searching());
    return true;
  }

  /// Checks that the app shows what `address` names.
  void check_arrival(const PageAddress& address) {
    if (address.kind == PageAddress::Kind::lesson) {
      // The lesson opens in the lab if the user left the last one for it.
      REQUIRE(screen() == (app().settings().lab ? ScreenId::lab : ScreenId::lesson));
      const Scenario linked = required(load_scenario(address.text, address.inputs.name));
      REQUIRE(app().lesson_screen().scenario().title == linked.title);
    } else if (address.kind == PageAddress::Kind::run) {
      REQUIRE(holds_run(screen()));
      REQUIRE(format_journal(app().run()->journal()) == address.inputs.journal);
      // A link without an event lets a lesson begin where it likes.
      if (address.event != 0) REQUIRE(app().run()->state_hash() == address.state_hash);
    } else {
      REQUIRE((tab_.current_address() == address));
    }
  }

  bool go_back() {
    if (!tab_.can_go_back()) return false;
    tab_.go_back();
    check_arrival(tab_.address());
    return true;
  }

  bool go_forward() {
    if (!tab_.can_go_forward()) return false;
    tab_.go_forward();
    check_arrival(tab_.address());
    return true;
  }

  bool reload() {
    const Place before = place();
    const bool must_return = can_have_address(screen()) && tab_.current_address().has_value();
    tab_.reload();
    covered_.reset();
    if (!must_return) return true;
    REQUIRE(place().text() == before.text());
    coverage_.reloaded.insert(before.screen);
    return true;
  }

  BrowserTab tab_;
  Rng random_;
  Coverage& coverage_;
  RunLedger ledger_;
  std::optional<Place> covered_ = Place{};  ///< Where closing a page must lead. Unset while that is unknown.
  std::string trail_ = "\n";                ///< The moves so far, which a failure prints.
};

const Walk::Move Walk::kMoves[] = {
    {"choose a section", &Walk::choose_section},
    {"choose a section", &Walk::choose_section},
    {"visit pages and return", &Walk::visit_pages},
    {"open a scenario", &Walk::open_scenario},
    {"open a link", &Walk::open_link},
    {"press a button", &Walk::press_button},
    {"press a button", &Walk::press_button},
    {"write a lesson", &Walk::write_lesson},
    {"work", &Walk::work},
    {"work", &Walk::work},
    {"open a saved item", &Walk::open_saved_item},
    {"close the page", &Walk::close_page},
    {"dismiss the search", &Walk::dismiss_search},
    {"follow a search result", &Walk::follow_search_result},
    {"Back", &Walk::go_back},
    {"Forward", &Walk::go_forward},
    {"reload", &Walk::reload},
};

void walk(uint64_t seed, Coverage& coverage) {
  CAPTURE(seed);
  Walk walker(seed, coverage);
  for (int move = 0; move < kMovesPerWalk; ++move) walker.step();
}

/// Returns what the walks have not done yet, or "" if they have done everything.
std::string gaps_in(const Coverage& coverage) {
  std::string gaps;
  for (int number = 0; number <= static_cast<int>(ScreenId::assignment_preview); ++number) {
    const auto screen = static_cast<ScreenId>(number);
    const bool is_resumable = !is_page(screen) && screen != ScreenId::assignment_preview;
    if (!coverage.visited.contains(screen)) gaps += concat("visit screen ", number, "\n");
    if (is_resumable && !coverage.returned_to.contains(screen))
      gaps += concat("return to screen ", number, "\n");
    if (can_have_address(screen) && !coverage.reloaded.contains(screen))
      gaps += concat("reload screen ", number, "\n");
  }
  for (const Walk::Move& move : Walk::kMoves)
    if (!coverage.moves.contains(move.name)) gaps += concat(move.name, "\n");
  return gaps;
}

TEST_CASE("walk: closing a page, Back, Forward and reloading return to the same place, and lose no run") {
  Coverage coverage;
  for (uint64_t seed = 1; seed <= kMaxSeeds; ++seed) {
    walk(seed, coverage);
    if (seed >= kMinSeeds && gaps_in(coverage).empty()) break;
  }
  CHECK(gaps_in(coverage) == "");
}

}  // namespace paxoscope::ui::walk_test
