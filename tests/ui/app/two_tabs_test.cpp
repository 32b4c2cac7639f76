// Two tabs share one browser's storage, and neither loses what the user did in the other.
#include <array>
#include <random>
#include <set>

#include "exam/exam.h"
#include "solve/question_link.h"
#include "solve/solve.h"
#include "tests/effort.h"
#include "tests/ui/app/browser_tab.h"
#include "tests/ui/input.h"

namespace paxoscope::ui::two_tabs_test {

constexpr uint32_t kToday = 20'811;

std::vector<std::string> lesson_ids() {
  std::vector<std::string> ids;
  for (const BuiltinScenario& entry : all_builtins())
    if (entry.minutes != 0) ids.emplace_back(entry.id);
  return ids;
}

void open_lesson(BrowserTab& tab, const std::string& id) {
  tab.focus();
  RunInputs inputs;
  inputs.name = id;
  tab.app().open(required(start_run(find_builtin(id)->toml, inputs)));
  tab.rest();
}

void finish_lesson(BrowserTab& tab, const std::string& id) {
  open_lesson(tab, id);
  LessonScreen& lesson = tab.app().lesson_screen();
  REQUIRE(lesson.go_to(lesson.steps()));
  for (int press = 0; press < 8 && lesson.leads_on(); ++press) tab.shown().type('n');
  REQUIRE_FALSE(lesson.leads_on());
  tab.rest();
}

/// Takes over what the other tab has stored, as a storage event does, and returns the tab's progress.
Progress synchronized_progress(BrowserTab& tab) {
  tab.focus();
  tab.rest();
  return tab.app().settings().progress;
}

/// A user with two tabs, who remembers everything that must not get lost.
class TwoTabUser {
 public:
  explicit TwoTabUser(uint32_t seed) : random_(seed) {}

  void act() {
    Tab& tab = tabs_[pick(2)];
    BrowserTab& page = tab.page;
    page.focus();
    page.app().set_today(kToday);
    const size_t choice = pick(7);
    CAPTURE(choice);
    if (choice == 0) study(page);
    if (choice == 1) practise(page);
    if (choice == 2) type_question(tab);
    if (choice == 3) write_lesson(page);
    if (choice == 4) page.reload();
    if (choice == 5 && page.can_go_back()) page.go_back();
    if (choice == 6 && page.can_go_forward()) page.go_forward();
    page.rest();
    check_storage();
    const std::string memo = page.app().solve_memo();
    for (const auto& question : tab.questions)
      CHECK_MESSAGE(memo.find(question.second) != std::string::npos, question.first);
  }

  void check_both_tabs_agree() {
    const Progress first = synchronized_progress(tabs_[0].page);
    CHECK(first == synchronized_progress(tabs_[1].page));
    CHECK(first.done.size() == lessons_.size());
  }

 private:
  struct Tab {
    BrowserTab page;
    std::map<std::string, std::string> questions = {};  ///< The latest text in each tab of Solve.
  };

  size_t pick(size_t count) { return random_() % count; }

  void study(BrowserTab& page) {
    const std::string id = lesson_ids()[pick(8)];
    finish_lesson(page, id);
    lessons_.insert(id);
  }

  void practise(BrowserTab& page) {
    const uint32_t kind = exam::kinds()[pick(4)].number;
    const exam::Question question = exam::make_question(kind, 2, exam::Level::medium, true);
    REQUIRE(page.app().open_exam(exam::plan_id({{kind}, 2, 2, true, exam::Level::medium, true})));
    page.rest();
    const std::string& answer = question.options.front().words;
    page.shown().press(question.several ? answer + " can win" : "Answer: " + answer);
    page.shown().press("Check");
    kinds_.insert(kind);
  }

  void type_question(Tab& tab) {
    const std::string kind(solve::kKindNames[pick(std::size(solve::kKindNames))]);
    REQUIRE(tab.page.app().open_question("#solve/" + kind));
    tab.page.app().shown_solve_screen()->set_text(tab.questions[kind] = concat("Question ", ++texts_, "."));
  }

  void write_lesson(BrowserTab& page) {
    REQUIRE(page.app().load_scenario_by_id("empty-lab"));
    page.rest();
    page.shown().choose("Create a lesson from this run");
    page.shown().press("Add a step");
    type_text(page.shown(), titles_.emplace_back(concat("T", ++texts_, "!")));
    press_key(page.shown(), ImGuiKey_Enter);
  }

  void check_storage() const {
    const Progress stored = read_settings(storage_->settings).progress;
    for (const std::string& id : lessons_) CHECK_MESSAGE(stored.has(id), id);
    CHECK(stored.reviews.size() == kinds_.size());
    std::string work;
    for (const auto& item : storage_->work) work += item.second;
    for (const std::string& title : titles_) CHECK_MESSAGE(work.find(title) != std::string::npos, title);
  }

  std::mt19937 random_;
  std::shared_ptr<BrowserStorage> storage_ = std::make_shared<BrowserStorage>();
  std::array<Tab, 2> tabs_{Tab{BrowserTab(storage_)}, Tab{BrowserTab(storage_)}};
  std::set<std::string> lessons_;
  std::set<uint32_t> kinds_;
  std::vector<std::string> titles_;
  int texts_ = 0;
};

TEST_CASE("two tabs: random lessons, practice, edits, reloads and Back lose nothing") {
  for (uint32_t seed = 1; seed <= effort(20, 4, 2); ++seed) {
    CAPTURE(seed);
    TwoTabUser user(seed);
    for (int step = 0; step < 50; ++step) {
      CAPTURE(step);
      user.act();
    }
    user.check_both_tabs_agree();
  }
}

TEST_CASE("two tabs: the largest progress of the course is stored whole, with room to spare") {
  Progress largest{lesson_ids(), std::string(48, 'x'), 198, 199, {}};
  for (const exam::Kind& kind : exam::kinds()) largest.reviews.push_back({kind.number, 2, 100'000});
  const auto storage = std::make_shared<BrowserStorage>();
  BrowserTab tab(storage);
  tab.app().take_progress(progress_link(largest));
  tab.reload();
  CHECK(tab.app().settings().progress == largest);
  CHECK(storage->settings.size() * 10 < kMaxSettingsBytes);
}

TEST_CASE("two tabs: a reset reaches the other tab, but a failed write or a cleared storage is no reset") {
  const auto storage = std::make_shared<BrowserStorage>();
  BrowserTab first(storage), second(storage);
  finish_lesson(first, "raft-one-entry");
  storage->is_full = true;
  finish_lesson(second, "raft-leader-gone");
  storage->is_full = false;
  CHECK(synchronized_progress(second).done.size() == 2);
  CHECK(synchronized_progress(first).done.size() == 2);
  const std::string record = std::exchange(storage->settings, "");
  CHECK(synchronized_progress(first).done.size() == 2);
  storage->settings = record;

  first.app().navigate_to(Section::course);
  first.rest();
  for (const char* label : {"Reset progress", "Confirm reset"}) first.shown().press(label);
  first.rest();
  CHECK(synchronized_progress(second) == Progress());
  CHECK(synchronized_progress(first) == Progress());
}

TEST_CASE("two tabs: each keeps its preferences, and two open lessons stop writing") {
  const auto storage = std::make_shared<BrowserStorage>();
  BrowserTab first(storage), second(storage);
  open_lesson(first, "raft-one-entry");
  first.shown().type('t');
  first.rest();
  open_lesson(second, "raft-leader-gone");
  CHECK_FALSE(second.app().settings().theme);
  CHECK(read_settings(storage->settings).theme);
  const std::string settled = storage->settings;
  for (BrowserTab* tab : {&first, &first, &second}) {
    CHECK(synchronized_progress(*tab).left == "raft-leader-gone");
    CHECK(storage->settings == settled);
  }
  use_theme(ThemeName::dark);
}

TEST_CASE("two tabs: a wrong answer outweighs a right one of the same day, in either order") {
  const Progress right{{}, "", 0, 0, {{1, 1, kToday}}}, wrong{{}, "", 0, 0, {{1, 0, kToday}}};
  CHECK(merge_progress({}, right, wrong) == wrong);
  CHECK(merge_progress({}, wrong, right) == wrong);
}

TEST_CASE("Back and Forward return to a lecture as it was, and leaving it asks first") {
  BrowserTab tab;
  open_lesson(tab, "cloudflare-outage");
  tab.shown().type('q');
  REQUIRE(tab.app().lesson_screen().go_to(2));
  tab.rest();
  CHECK_FALSE(tab.app().has_unsaved_work());
  type_text(tab.shown(), "33");
  tab.go_back();
  REQUIRE(tab.app().at_home());
  CHECK(tab.app().has_unsaved_work());
  tab.go_forward();
  CHECK(tab.shown().value("Votes for Only OmniPaxos") == "2");
}

TEST_CASE("a reload keeps whether a tab of Solve came from a link or was typed") {
  BrowserTab tab;
  const std::string text = "S1: 1\nS2: 1\nS5: 1 1";
  for (const bool is_stored : {true, false}) {
    REQUIRE(tab.app().open_question(solve::question_link({.text = text, .is_stored = true})));
    if (!is_stored)
      for (const std::string& typed : {std::string(), text}) tab.app().shown_solve_screen()->set_text(typed);
    REQUIRE(tab.app().open_question("#solve/clocks"));
    tab.rest();
    tab.reload();
    REQUIRE(tab.app().open_question("#solve/logs"));
    CHECK(tab.app().shown_solve_screen()->question().text == text);
    CHECK(tab.app().shown_solve_screen()->question().is_stored == is_stored);
  }
}

TEST_CASE("leaving asks first while Setup has unapplied edits") {
  Shown lab("lab", 0, 1440);
  lab.open_tool("Setup");
  CHECK_FALSE(lab.app.has_unsaved_work());
  lab.press("Server names");
  type_text(lab, "X");
  CHECK(lab.app.has_unsaved_work());
  press_key(lab, ImGuiKey_Enter);
  lab.press("Reset the setup");
  CHECK_FALSE(lab.app.has_unsaved_work());
}

}  // namespace paxoscope::ui::two_tabs_test
