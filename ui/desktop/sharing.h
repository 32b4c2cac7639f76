// What the desktop window opens and what a person takes along from it: links, files, texts for other tools.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "ui/app/app.h"
#include "ui/app/slides/slide_export.h"
#include "ui/desktop/background_jobs.h"
#include "ui/desktop/file_dialog.h"
#include "ui/desktop/following.h"

namespace paxoscope::ui {

/// Remembers the text of the shown scenario, which links and files need.
class Sharing {
 public:
  /// `jobs` is null while a picture is taken. Nobody is asked then, and the recent files stay as they are.
  Sharing(App& app, Following& following, BackgroundJobs* jobs) : app_(app), following_(following), jobs_(jobs) {}

  /// Shows a link at its moment, a built-in scenario by id, or a file. `seed`: of what is no link.
  Result<void> open(const std::string& what, std::optional<uint64_t> seed);
  /// The same for what a person opens while the window is there: an error is a card.
  void show(const std::string& what);
  /// Shows a scenario that is given as its text.
  void show_text(const std::string& toml);
  /// Shows a scenario file, exported work, a history or the traces of one cluster. An error is a card.
  void show_files(const std::vector<std::string>& paths);
  /// Shows the files that the user picks in a dialog.
  void choose_files();

  /// Returns the absolute path of the file that the shown run comes from, or "".
  std::string scenario_file() const;
  /// Reads that file again, and returns to the same moment. After an error, the old run stays.
  void reload();
  /// Returns a link to the present moment of the shown run, which must exist.
  std::string link() const;
  /// Opens such a link in the lab, as the run of `file` unless that is empty. A rebuild may have changed the run, so the user's
  /// actions are replayed only as far as they apply.
  Result<void> resume(const std::string& link, const std::string& file, const std::string& hash);
  /// Identifies the text with which the file was loaded. resume() reloads a file that no longer has its `hash`.
  std::string file_hash() const;
  bool has_file_changed() const;

  /// As Platform::share asks for it.
  void share(const ShareRequest& request);
  /// True in the frame whose picture is to be saved: the menu that asked is gone.
  bool picture_due();
  /// Asks where to save `content`, and suggests the scenario's name with this ending. Without a dialog, it goes to the working directory.
  void save(const std::string& ending, const std::string& content);

  /// What was done last, for the menu bar; empty: nothing since it was asked.
  std::string take_news();
  /// For the clipboard; empty: nothing since it was asked.
  std::string take_copy();

 private:
  Result<void> open_link_text(const std::string& text);
  void copy(std::string text, std::string news);
  void load(std::unique_ptr<Run> run, std::string source, const std::string& file = {});
  void remember(const Run& run, std::string source, const std::string& file);
  void tell(std::string news) { news_ = std::move(news); }
  /// Shows a dialog, and returns at once.
  void ask_user(const std::string& saved_name, std::function<void(const FileAnswer&)> then);
  /// Goes on to the next kind of dialog if this one is missing or fails.
  void try_dialog(const FileQuestion& question, size_t kind, std::function<void(const FileAnswer&)> then);
  void write_as(const std::string& path, const std::string& content);
  void save_slide(SlideKind kind, const std::string& ending);
  void save_as(const std::string& name, const std::string& text);
  /// Returns the text of the shown scenario. Undo can bring back a run of a scenario that was opened earlier.
  std::string source() const;

  App& app_;
  Following& following_;
  BackgroundJobs* jobs_;
  bool is_asking_ = false;
  std::string dialog_failures_;  ///< One sentence for each kind of dialog that has failed to ask the latest question.
  std::string directory_;  ///< Where the user last chose a file.
  std::map<std::string, std::string> earlier_sources_;  ///< by scenario id and title
  std::map<std::string, std::string> files_;            ///< The paths of those that came from a file, by the same key.
  std::string file_text_;  ///< The text of the scenario file that was loaded last.
  std::string news_, copy_;
  int picture_frames_ = 0;
};

}  // namespace paxoscope::ui
