// A headless model of the web page around the App: its URL, Back and Forward, reloading, and storage. It
// makes the same calls as public/address.js, public/keep.js, public/settings.js and public/work-store.js,
// with links as values.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/file/writer.h"
#include "engine/run/journal_text.h"
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "solve/question_link.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {

/// What a URL's hash says.
struct PageAddress {
  enum class Kind : uint8_t { home, work, question, sweep, assignment, exam, lesson, run };

  Kind kind = Kind::home;
  std::string text = {};  ///< The link, ID or path. For a lesson or a run, the scenario file.
  RunInputs inputs = {};
  uint64_t event = 0;
  uint64_t state_hash = 0;  ///< Not part of a URL. It is the state to which a run's address must lead.

  bool operator==(const PageAddress&) const = default;
};

/// Returns whether `scenario` is built in and unchanged. A lesson's opening example, for instance, is not.
inline bool is_builtin_script(const Scenario& scenario) {
  const BuiltinScenario* builtin = find_builtin(scenario.id);
  if (builtin == nullptr || !scenario.edited_source.empty()) return false;
  return required(write_scenario(required(load_scenario(builtin->toml, scenario.id)))) ==
         required(write_scenario(scenario));
}

/// What the site's tabs share.
struct BrowserStorage {
  std::string settings;
  std::map<std::string, std::string> work;  ///< The items of My work, by key.
  bool is_full = false;                     ///< Storing the settings fails.
};

class BrowserTab {
 public:
  /// Tabs of one browser share its `storage`.
  explicit BrowserTab(std::shared_ptr<BrowserStorage> storage = std::make_shared<BrowserStorage>())
      : storage_(std::move(storage)) {
    start_app();
  }
  BrowserTab(const BrowserTab&) = delete;
  BrowserTab& operator=(const BrowserTab&) = delete;
  ~BrowserTab() { focus(); }

  /// Makes this tab's ImGui context the current one. Call it before using the tab, if there are several.
  void focus() { ImGui::SetCurrentContext(gui_); }

  Shown& shown() { return *shown_; }
  App& app() { return shown_->app; }
  [[nodiscard]] const PageAddress& address() const { return history_[position_]; }
  [[nodiscard]] bool can_go_back() const { return position_ > 0; }
  [[nodiscard]] bool can_go_forward() const { return position_ + 1 < history_.size(); }

  /// Does what the page does once the app rests: stores My work, notes the front screen, and writes the URL.
  void rest() {
    shown_->settle();
    store_work();
    store_settings();
    note_front();
    const std::optional<PageAddress> next = current_address();
    if (!next || *next == address()) return;
    if (is_history_step(address(), *next)) history_.resize(++position_ + 1);
    history_[position_] = *next;
  }

  void go_back() { return_to(history_[--position_]); }
  void go_forward() { return_to(history_[++position_]); }

  void reload() {
    app().save_work();
    store_work();
    std::optional<KeptLink> front = note_front();
    if (app().at_home() || app().at_work() || app().shown_solve_screen() != nullptr ||
        app().shown_sweep_screen() != nullptr)
      front.reset();
    store_settings();
    const std::string solve_memo = app().solve_memo();
    start_app();
    app().recall_solve(solve_memo);
    if (kept_lab_) kept_lab_->step = kept_lab_->address.event != 0 && kept_lesson_ ? kept_lesson_->step : 0;
    // The saved progress covers a built-in lesson that is not in front.
    if (kept_lesson_ && find_builtin(kept_lesson_->address.inputs.name) != nullptr) kept_lesson_.reset();
    if (front && front->address.kind == Kind::run) front = kept_lab_;
    for (const std::optional<KeptLink>& kept : {kept_lab_, kept_lesson_})
      if (kept && (!front || front->address.kind != kept->address.kind)) open(*kept);
    open(front.value_or(KeptLink{address()}));
  }

  /// Returns the address of what is shown, or nothing if that has none.
  std::optional<PageAddress> current_address() {
    if (app().at_home()) return PageAddress{Kind::home};
    if (app().at_work()) return PageAddress{Kind::work};
    if (const SolveScreen* screen = app().shown_solve_screen())
      return PageAddress{Kind::question, solve::question_link(screen->question())};
    if (const SweepScreen* screen = app().shown_sweep_screen())
      return PageAddress{Kind::sweep, sweep_link(screen->plan())};
    return front_address();
  }

 private:
  using Kind = PageAddress::Kind;

  /// An address, and what the tab's storage adds to it for a reload.
  struct KeptLink {
    PageAddress address;
    size_t step = 0;  ///< Counted from 1.
    std::string memo = {};
    std::string run_memo = {};
    bool is_copy = false;
  };

  /// Entering or leaving the home screen, Solve or a sweep adds an entry. Any other change replaces one.
  static bool is_history_step(const PageAddress& from, const PageAddress& to) {
    const auto crosses = [&](Kind kind) { return (from.kind == kind) != (to.kind == kind); };
    return crosses(Kind::home) || crosses(Kind::question) || crosses(Kind::sweep);
  }

  [[nodiscard]] PageAddress scenario_address(Kind kind, const Scenario& scenario,
                                             const RunOptions& options) const {
    PageAddress address{kind, scenario.edited_source};
    if (is_builtin_script(scenario)) {
      address.text = find_builtin(scenario.id)->toml;
      address.inputs.name = scenario.id;
    } else if (const auto loaded = loaded_texts_.find(write_scenario(scenario).value_or(""));
               loaded != loaded_texts_.end()) {
      address.text = loaded->second;
    } else if (address.text.empty()) {
      Scenario made = scenario;
      if (kind == Kind::run) made.lesson.reset();
      address.text = required(write_scenario(made));
    }
    address.inputs.protocol = options.protocol;
    address.inputs.seed = std::to_string(options.seed);
    address.inputs.off = switches_text(options.switches_off);
    address.inputs.servers = options.servers;
    return address;
  }

  /// Returns the address of the assignment, exam, lesson or run in front, even if a page covers it.
  std::optional<PageAddress> front_address() {
    const AssignmentScreen* assignment = app().shown_assignment();
    if (assignment != nullptr && assignment->mode() == AssignmentMode::student)
      return PageAddress{Kind::assignment, assignment->link_path()};
    if (app().exam_screen().in_front()) return PageAddress{Kind::exam, app().exam_screen().id()};
    if (const LessonScreen& lesson = app().lesson_screen(); lesson.in_front()) {
      if (lesson.scenario().id.empty()) return std::nullopt;  // A draft has no link until it is shared.
      return scenario_address(Kind::lesson, lesson.scenario(), lesson.options());
    }
    const Run* run = app().run();
    if (run == nullptr) return std::nullopt;
    PageAddress address = scenario_address(Kind::run, run->scenario(), run->options());
    const RightInputs right = right_inputs(*run);
    address.inputs.right = right.protocol;
    address.inputs.right_seed = right.seed;
    address.inputs.right_off = right.off;
    address.inputs.journal = format_journal(run->journal());
    address.event = run->event();
    address.state_hash = run->state_hash();
    return address;
  }

  /// Remembers the lab or the lesson if it is in front, and returns what restores the front screen.
  std::optional<KeptLink> note_front() {
    const std::optional<PageAddress> address = front_address();
    if (!address) return app().lesson_screen().in_front() ? kept_lab_ : std::nullopt;
    KeptLink link{*address};
    if (const std::optional<App::Standing> standing = app().standing()) link.memo = standing->memo;
    if (address->kind == Kind::lesson) {
      link.step = app().lesson_screen().step() + 1;
      kept_lesson_ = link;
    } else if (address->kind == Kind::run) {
      link.run_memo = app().run_memo();
      link.is_copy = app().autosave().works_on_copy();
      kept_lab_ = link;
    }
    return link;
  }

  void return_to(const PageAddress& address) {
    const bool is_page = address.kind == Kind::home || address.kind == Kind::work ||
                         address.kind == Kind::question || address.kind == Kind::sweep;
    if (is_page || !app().resume() || current_address() != address) open({address});
    shown_->settle();
  }

  void open(const KeptLink& link) {
    const PageAddress& address = link.address;
    switch (address.kind) {
      case Kind::home:
        app().show_home();
        break;
      case Kind::work:
        app().navigate_to(Section::work);
        break;
      case Kind::question:
        REQUIRE(app().open_question(address.text));
        break;
      case Kind::sweep:
        REQUIRE(app().open_sweep(address.text));
        break;
      case Kind::assignment: {
        const size_t slash = address.text.find('/');
        const std::string code = slash == std::string::npos ? "" : address.text.substr(slash + 1);
        REQUIRE(app().open_assignment(address.text.substr(0, slash), code));
        break;
      }
      case Kind::exam:
        REQUIRE(app().open_exam(address.text));
        if (!link.memo.empty()) app().recall(link.memo);
        break;
      case Kind::lesson:
      case Kind::run:
        open_scenario(link);
        break;
    }
    shown_->settle();
  }

  void open_scenario(const KeptLink& link) {
    const PageAddress& address = link.address;
    auto run = required(start_run(address.text, address.inputs));
    loaded_texts_[required(write_scenario(run->scenario()))] = address.text;
    app().open(std::move(run));
    if (link.step != 0 || address.event != 0) app().lesson_screen().go_to(std::max<size_t>(link.step, 1));
    if (!link.memo.empty()) app().recall(link.memo);
    if (address.event != 0) {
      app().run()->seek(address.event);
      app().run_changed();
    }
    if (!link.run_memo.empty()) app().recall_run(link.run_memo);
    if (link.is_copy) app().autosave().work_on_copy();
  }

  void start_app() {
    shown_.reset();
    ImGui::SetCurrentContext(nullptr);  // Otherwise another tab's context would stay current.
    shown_ = std::make_unique<Shown>(App::Fixed());
    gui_ = ImGui::GetCurrentContext();
    app().use(read_settings(storage_->settings));
    app().load(nullptr);
    for (const auto& [key, text] : storage_->work) app().work().note_stored(key, text);
    shown_->settle();
  }

  void store_work() {
    for (const WorkWrite& write : app().work().take_writes()) {
      for (const std::string& key : write.obsolete) storage_->work.erase(key);
      if (!write.key.empty()) storage_->work[write.key] = write.text;
      app().work().finish_write(write.key, "");
    }
  }

  void store_settings() {
    std::string& stored = storage_->settings;
    const std::optional<Settings> merged =
        app().sync_settings(stored.empty() ? std::nullopt : std::optional(read_settings(stored)));
    if (!merged || storage_->is_full) return;
    stored = write_settings(*merged);
    app().note_settings_stored();
  }

  std::shared_ptr<BrowserStorage> storage_;
  std::unique_ptr<Shown> shown_;
  ImGuiContext* gui_ = nullptr;
  std::vector<PageAddress> history_{PageAddress{}};
  size_t position_ = 0;
  /// The page links to the text that it has loaded while the scenario is unchanged. The keys are what that is
  /// written as.
  std::map<std::string, std::string> loaded_texts_;
  std::optional<KeptLink> kept_lab_, kept_lesson_;
};

}  // namespace paxoscope::ui
