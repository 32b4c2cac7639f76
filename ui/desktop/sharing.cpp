#include "ui/desktop/sharing.h"

#include <cstdio>
#include <filesystem>
#include <utility>

#include "base/decode_text.h"
#include "base/text.h"
#include "engine/debug/reload.h"
#include "engine/file/writer.h"
#include "engine/link/link.h"
#include "engine/run/experiment_file.h"
#include "engine/run/journal_text.h"
#include "solve/question_link.h"
#include "engine/run/run_inputs.h"
#include "work/work_file.h"
#include "ui/chrome/share_menu.h"
#include "ui/desktop/file_dialog.h"
#include "ui/desktop/files.h"
#include "ui/desktop/live_url.h"
#include "ui/desktop/opening.h"
#include "ui/desktop/recent_files.h"

namespace paxoscope::ui {
namespace {

constexpr int kFramesToPicture = 3;
constexpr int kMaxNames = 1000;

bool exists(const std::string& path) {
  std::FILE* file = std::fopen(path.c_str(), "rb");
  if (file != nullptr) std::fclose(file);
  return file != nullptr;
}

std::string unused_name(const std::string& id, const std::string& ending) {
  for (int number = 1; number <= kMaxNames; ++number) {
    const std::string name = concat(id, number == 1 ? "" : concat("-", number), ".", ending);
    if (!exists(name)) return name;
  }
  return {};
}

/// Reads a file without its byte order mark, which must not get into links. The loader refuses a text that is too long or
/// not UTF-8, so that a reload shows the error.
bool read_file(const std::string& path, std::string& content) {
  std::FILE* file = std::fopen(path.c_str(), "rb");
  if (file == nullptr) return false;
  content.resize(kMaxScenarioBytes + 4);  // A file that is cut here is too long even without its mark.
  content.resize(std::fread(content.data(), 1, content.size(), file));
  content = std::string(without_byte_order_mark(content));
  const bool read = std::ferror(file) == 0;
  std::fclose(file);
  return read;
}

std::string hash_of_file(std::string_view text) {
  Hasher hasher;
  hasher.add(text);
  return hex16(hasher.value());
}

/// The two editions of a built-in lesson share their ID and title, and differ in textbook mode.
std::string source_key(const Scenario& scenario) { return concat(scenario.id, "\n", scenario.title, scenario.world.textbook ? "\ntextbook" : ""); }

}  // namespace

void Sharing::remember(const Run& run, std::string source, const std::string& file) {
  std::error_code ignored;
  if (!file.empty()) file_text_ = source;
  if (run.scenario().edited_source.empty()) earlier_sources_[source_key(run.scenario())] = std::move(source);
  files_[source_key(run.scenario())] = std::filesystem::is_regular_file(file, ignored) ? std::filesystem::absolute(file, ignored).string() : "";
}

void Sharing::load(std::unique_ptr<Run> run, std::string source, const std::string& file) {
  remember(*run, std::move(source), file);
  app_.open(std::move(run));
}

std::string Sharing::scenario_file() const {
  const auto found = app_.run() != nullptr ? files_.find(source_key(app_.run()->scenario())) : files_.end();
  return found != files_.end() ? found->second : "";
}

void Sharing::reload() {
  const std::string file = scenario_file(), name = std::filesystem::path(file).filename();
  const bool is_lesson = app_.lesson_screen().in_front();
  // The lesson editor has a draft of its own, which the file must not replace.
  if (file.empty() || (!is_lesson && app_.run() != app_.lab_screen().player().simulator())) return;
  std::string text;
  auto reloaded = read_file(file, text) ? reload_run(*app_.run(), current_options(*app_.run()), file_text_, text, name) : fail("Cannot read " + name);
  if (!reloaded) return app_.show_error(reloaded.error().text + ". The previous run is still shown.");
  const bool had_own_setup = source() != file_text_;
  remember(*reloaded->run, std::move(text), file);
  if (is_lesson) {
    const size_t step = app_.lesson_screen().step() + 1;
    reloaded->run->seek(0);
    app_.open(std::move(reloaded->run));
    if (app_.lesson_screen().in_front()) app_.lesson_screen().go_to(step);
    return app_.wake();
  }
  const size_t skipped = reloaded->skipped_actions;
  app_.lab_screen().loader().show_reloaded(std::move(reloaded->run),
                                  skipped != 0    ? concat("Reloaded the scenario, without ", skipped, " of your actions. Undo restores the previous run.")
                                  : had_own_setup ? "Reloaded the scenario, with the file's setup. Undo restores the previous run."
                                                  : "Reloaded the scenario.");
  app_.run_changed();
}

std::string Sharing::link() const {
  Link link = link_to(*app_.run(), source());
  link.view = app_.lab_view();
  link.follows = app_.lab_follows();
  return encode_link(link);
}

bool Sharing::has_file_changed() const {
  std::string text;
  return read_file(scenario_file(), text) && text != file_text_;
}

std::string Sharing::file_hash() const { return hash_of_file(file_text_); }

Result<void> Sharing::resume(const std::string& text, const std::string& file, const std::string& hash) {
  auto link = decode_link(text);
  if (!link) return fail(link.error().text);
  const auto journal = parse_journal(std::exchange(link->journal, {}));
  auto run = open_link(*link);
  if (!run || !journal) return fail((run ? journal.error() : run.error()).text);
  if (auto loaded = (*run)->load_journal(*journal, JournalMismatch::truncate); !loaded) return loaded;
  (*run)->seek(link->at.value_or(0));
  const bool is_whole = (*run)->journal().size() == journal->size() && (*run)->event() == link->at.value_or(0);
  remember(**run, std::string(linked_text(*link)), file);
  app_.load(std::move(*run));
  if (link->view) app_.show_lab_view(*link->view);
  if (link->follows) app_.follow_story(*link->follows);
  if (std::string now; read_file(file, now) && hash_of_file(now) == hash) file_text_ = now;
  else reload();
  if (is_whole) return {};
  std::fprintf(stderr, "paxoscope-desktop: the earlier run was %s\n", text.c_str());
  app_.show_error("The run has changed, and could not be repeated in full. The earlier run's link is in the terminal.");
  return {};
}

std::string Sharing::source() const {
  if (const std::string& edited = app_.run()->scenario().edited_source; !edited.empty()) return edited;
  const auto found = earlier_sources_.find(source_key(app_.run()->scenario()));
  return found != earlier_sources_.end() ? found->second : write_scenario(app_.run()->scenario()).value_or("");
}

Result<void> Sharing::open_link_text(const std::string& text) {
  const auto link = decode_link(text);
  if (!link) return tl::unexpected<Error>(link.error());
  if (link->version < kLinkVersion) tell(kOlderLink);
  if (link->source && is_lecture_text(*link->source))
    return app_.open_lecture(*link->source, link->step != 0 ? std::optional(LecturePlace{link->step - 1, link->at.value_or(0)}) : std::nullopt);
  if (exam::names_plan(link->name)) return app_.open_exam(link->name);
  // The student's moves stand where other links have the protocol.
  if (names_assignment(link->name)) return app_.open_assignment(link->name, link->protocol);
  auto run = open_link(*link);
  if (!run) return tl::unexpected<Error>(run.error());
  // Without a moment it starts at the beginning, as in the page.
  if (link->at) (*run)->seek(*link->at);
  load(std::move(*run), std::string(linked_text(*link)));
  if (link->step != 0 && app_.lesson_screen().in_front()) app_.lesson_screen().go_to(link->step);
  if (link->view) app_.show_lab_view(*link->view);
  if (link->follows) app_.follow_story(*link->follows);
  return {};
}

Result<void> Sharing::open(const std::string& what, std::optional<uint64_t> seed) {
  if (what.find(kProgressLink) != std::string::npos) {
    tell(concat("progress imported, lessons completed: ", app_.take_progress(what)));
    app_.show_home();
    return {};
  }
  if (what.find(solve::kQuestionLinkStart) != std::string::npos) return app_.open_question(what);
  if (what.find(kSweepLinkStart) != std::string::npos) return app_.open_sweep(what);
  if (what.ends_with(kSampleFailureLink)) return open_sample_failure(app_);
  if (names_live_view(what)) return following_.open_cluster(what);
  if (exam::names_plan(what)) return app_.open_exam(what);
  if (holds_exported_work(what)) return import_work_path(app_, what);
  std::string source(builtin_text(what));
  if (source.empty() && !read_file(what, source)) {
    if (what.find('#') != std::string::npos || decode_link(what)) return open_link_text(what);
    return fail("There is no file or built-in scenario named " + quote(what) + ".");
  }
  RunInputs inputs;
  inputs.name = what;
  if (seed) inputs.seed = std::to_string(*seed);
  auto run = start_file_run(source, inputs);
  if (!run) return tl::unexpected<Error>(run.error());
  load(std::move(*run), std::move(source), builtin_text(what).empty() ? what : "");
  return {};
}

void Sharing::show(const std::string& what) {
  if (const auto opened = open(what, std::nullopt); !opened) app_.show_error(opened.error().text);
  app_.wake();
}

void Sharing::show_text(const std::string& toml) {
  if (auto run = start_run(toml, {})) load(std::move(*run), toml);
  else app_.show_error(run.error().text);
}

void Sharing::show_files(const std::vector<std::string>& paths) {
  if (paths.empty()) return;
  if (holds_exported_work(paths.front()) && paths.size() > 1) return app_.show_error("Import one file of exported work at a time.");
  const Result<void> opened = are_recorded_files(paths) ? open_recorded_paths(app_, following_, paths).map([](const Recording*) {}) : open(paths.front(), std::nullopt);
  if (!opened) app_.show_error(opened.error().text);
  else if (paths.size() == 1 && jobs_ != nullptr) add_recent_file(paths.front());
  app_.wake();
}

void Sharing::ask_user(const std::string& saved_name, std::function<void(const FileAnswer&)> then) {
  if (jobs_ == nullptr) return then(std::nullopt);
  if (std::exchange(is_asking_, true)) return app_.show_error("A file dialog is already open. Close it first.");
  std::error_code ignored;
  const FileQuestion question{directory_.empty() ? std::filesystem::current_path(ignored).string() : directory_, saved_name};
  dialog_failures_.clear();
  try_dialog(question, 0, std::move(then));
}

void Sharing::try_dialog(const FileQuestion& question, size_t kind, std::function<void(const FileAnswer&)> then) {
  jobs_->start([this, question, kind, then = std::move(then)] {
    return [this, question, kind, then, result = ask_for_files(question, kind)] {
      if (!result) {
        append_item(dialog_failures_, " ", result.error().text);
        report_error(app_, dialog_failures_);
      }
      const FileAnswer answer = result.value_or(std::nullopt);
      if (!answer && kind + 1 < kDialogKinds) return try_dialog(question, kind + 1, then);
      is_asking_ = false;
      if (answer && !answer->empty()) directory_ = std::filesystem::path(answer->front()).parent_path();
      then(answer);
    };
  });
}

void Sharing::choose_files() {
  ask_user("", [this](const FileAnswer& paths) {
    if (paths) return show_files(*paths);
    app_.show_error(concat(dialog_failures_, dialog_failures_.empty() ? "No" : " No other",
                           " file dialog was found. Install zenity or kdialog, drop the files onto this window, or pass them on the command line."));
  });
}

void Sharing::save(const std::string& ending, const std::string& content) {
  save_as(unused_name(app_.run() != nullptr && !app_.run()->scenario().id.empty() ? app_.run()->scenario().id : "paxoscope", ending), content);
}

void Sharing::save_as(const std::string& name, const std::string& text) {
  ask_user(name.empty() ? "paxoscope" : name, [this, name, text](const FileAnswer& paths) {
    if (!paths || !paths->empty()) write_as(paths ? paths->front() : name, text);
  });
}

void Sharing::write_as(const std::string& path, const std::string& content) {
  if (path.empty() || !write_file(path, content))
    return app_.show_error(concat("Could not save ", quote(path), ". Check that its directory is writable."));
  if (path.ends_with(".toml") && jobs_ != nullptr) add_recent_file(path);
  tell("saved as " + path);
  app_.note_saved(content);
  // The open file now has the user's actions as its script. Reloading it would add them a second time.
  std::error_code ignored;
  if (!std::filesystem::equivalent(path, scenario_file(), ignored) || app_.run() != app_.lab_screen().player().simulator()) return;
  const TimeUs now_us = app_.run()->now_us();
  RunInputs inputs;
  inputs.name = path;
  auto run = start_run(content, inputs);
  if (!run) return app_.show_error(run.error().text);
  (*run)->seek_time(now_us);
  remember(**run, content, path);
  app_.lab_screen().loader().show_reloaded(std::move(*run), "Saved. Your actions are now the scenario's script.");
  app_.run_changed();
}

void Sharing::save_slide(SlideKind kind, const std::string& ending) {
  const auto svg = SlideExport::create(app_).and_then([&](const auto& slides) { return slides->still_svg(kind, {}); });
  if (svg) save(ending, *svg);
  else app_.show_error(svg.error().text);
}

void Sharing::copy(std::string text, std::string news) {
  copy_ = std::move(text);
  tell(std::move(news));
}

void Sharing::share(const ShareRequest& request) {
  const std::string& text = request.text;
  const Run* run = app_.run();
  switch (request.kind) {
    case ShareKind::hand_in_file: return save_as(unused_name("hand-in", "txt"), text);
    case ShareKind::work_file: {
      const std::string stem = file_stem(request.name);
      return save_as(unused_name(stem.empty() ? "my-work" : stem, kWorkFileExtension + 1), text);
    }
    case ShareKind::task_link:
    case ShareKind::assignment_link: return copy(link_start() + text, "link copied; put your site's URL in front of it");
    case ShareKind::question_link: return copy(text, "link copied; put your site's URL in front of it");
    case ShareKind::command_line: return copy(text, "command copied");
    case ShareKind::results_csv: return save_as(unused_name("results", "csv"), text);
    case ShareKind::metrics_csv: return save("metrics.csv", text);
    case ShareKind::history_html: return save_as(unused_name("history", "html"), text);
    case ShareKind::connectivity_table: return app_.show_error("The partition atlas is part of the web version, at atlas.html. Start it with web/run.sh.");
    case ShareKind::slides: return text == kStripFigure ? save_slide(SlideKind::strip, "strip.svg") : save_slide(SlideKind::diagram, "diagram.svg");
    case ShareKind::metrics_slide: return save_slide(SlideKind::metrics, "metrics.svg");
    case ShareKind::figure_svg: return save("figure.svg", text);
    case ShareKind::figure_png: return app_.show_error("PNG figures can only be exported from the web version. Export the figure as SVG, or start web/run.sh.");
    case ShareKind::assignment_package:
    case ShareKind::task_package:
    case ShareKind::lms_package: return app_.show_error("LMS packages can only be exported from the web version. Start it with web/run.sh.");
    case ShareKind::exam_sheets: return app_.show_error("To print exam sheets, run: paxoscope exam --sheet exam.html --copies 30");
    case ShareKind::embed_code: return app_.show_error("Embed code is only available in the web version. Start it with web/run.sh.");
    case ShareKind::qr_code: return app_.show_error("QR codes are only available in the web version. Start it with web/run.sh --host and this machine's IP address.");
    case ShareKind::text_view: return app_.show_error("The text-only view is only available in the web version. Start it with web/run.sh.");
    case ShareKind::book:
      // The desktop app has no book, but this lesson runs Raft and Multi-Paxos side by side.
      if (text == "comparison") return show("paxos-figure-8");
      return app_.show_error(concat("The book is part of the web version, at book/", text, ".html. Start it with web/run.sh."));
    case ShareKind::manual: return app_.show_error(concat("The manual is part of the web version, at docs/", text, ".html. Its source is web/docs/", text, ".md."));
    case ShareKind::progress_link: return copy(text, "progress link copied; open it on your other device");
    case ShareKind::reference_sheet: return save_as(unused_name(share_id(request), "html"), text);
    case ShareKind::cluster_svg: return save("stage.svg", text);
    case ShareKind::logs_svg: return save("logs.svg", text);
    case ShareKind::timeline_svg: return save("svg", text);
    case ShareKind::handout: return save("html", text);
    case ShareKind::mermaid: return save("mmd", text);
    case ShareKind::shiviz: return save("shiviz.log", text);
    case ShareKind::state_trace:
    case ShareKind::trace: return save("jsonl", text);
    case ShareKind::screenshot:
      picture_frames_ = kFramesToPicture;
      return app_.wake();
    case ShareKind::link:
      if (const OpenLecture* lecture = app_.lecturer().shown()) return share({ShareKind::lesson_link, lecture->text()});
      if (app_.exam_screen().in_front()) copy(link_start() + app_.exam_screen().id(), "link copied");
      else if (run != nullptr) copy(link(), "link copied");
      return;
    case ShareKind::bug_report:
      if (run != nullptr) copy(concat(text, "Link: ", link(), "\n"), "report copied");
      return;
    case ShareKind::scenario_file:
      if (run == nullptr) return;
      // Only a dialog, which asks before it replaces a file, suggests the open one.
      if (const std::filesystem::path file = scenario_file(); jobs_ != nullptr && !file.empty()) {
        directory_ = file.parent_path();
        return ask_user(file.filename(), [this, content = text.empty() ? source() : text](const FileAnswer& paths) {
          if (!paths || !paths->empty()) write_as(paths ? paths->front() : unused_name("scenario", "toml"), content);
        });
      }
      if (const std::string stem = file_stem(request.name); !stem.empty()) return save_as(unused_name(stem, "toml"), text.empty() ? source() : text);
      return save("toml", text.empty() ? source() : text);
    case ShareKind::lesson_link: {
      Link link;
      link.source = text;
      if (is_lecture_text(text)) return copy(encode_link(link), "link to the lecture copied");
      link.seed = std::to_string(run->options().seed);
      if (request.event != 0) link.at = request.event;
      return copy(encode_link(link), link.at ? "link copied" : "link to the lesson copied");
    }
  }
}

bool Sharing::picture_due() { return picture_frames_ > 0 && --picture_frames_ == 0; }

std::string Sharing::take_news() { return std::exchange(news_, {}); }
std::string Sharing::take_copy() { return std::exchange(copy_, {}); }

}  // namespace paxoscope::ui
