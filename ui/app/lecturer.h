// Opens lectures, and goes through their parts: a title slide on the lecture's page, and any other as a
// lesson.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/command.h"
#include "ui/screens/lecture/open_lecture.h"
#include "work/autosave.h"

namespace paxoscope::ui {

class Navigator;
class RunOpener;
class RunOwner;
class Screens;
class SearchModel;
struct Shell;

class Lecturer {
 public:
  /// `texts` has the texts of the built-in scenarios, which a page fetches.
  Lecturer(Shell& shell, Screens& screens, RunOwner& runs, Navigator& navigator, RunOpener& opener,
           const SearchModel& texts)
      : shell_(shell),
        screens_(screens),
        runs_(runs),
        navigator_(navigator),
        opener_(opener),
        texts_(texts) {}

  /// Opens the lecture of a link, at `place` or else at its contents.
  Result<void> open_text(std::string_view text, std::optional<LecturePlace> place);
  Result<void> open_item(const std::string& key, bool presents);
  Result<void> open_ready(size_t position);
  Result<void> create(const cmd::NewLecture& command);
  Result<void> apply(const cmd::UseLecture& command);
  /// Lets the part that has just been opened for editing follow what `autosave` saves, until the user leaves.
  void follow_edits(const Autosave& autosave);
  void follow_rename(const std::string& old_key, const std::string& new_key);
  /// Saves the user's place, and the part that is being edited.
  void keep_up();

  /// Returns null unless a lecture fills the view.
  [[nodiscard]] const OpenLecture* shown() const;
  /// Returns nothing unless one of its parts does.
  [[nodiscard]] std::optional<LecturePlace> place() const;

 private:
  struct EditedPart {
    size_t position = 0;
    LecturePart original;
    bool has_own_title = false;          ///< If false, the part takes the title of its new run or lesson.
    const Autosave* autosave = nullptr;  ///< Null until the editor has opened.
    std::vector<std::string> keys = {};  ///< The items that the part has been a copy of, in that order.
    bool is_in_lab = false;
    uint32_t lab_openings = 0;
  };

  [[nodiscard]] OpenLecture& open() const;
  Result<void> open(Lecture lecture, const std::string& key);
  /// A step beyond the last one means the last one.
  Result<void> go_to(LecturePlace place, bool presents);
  void show_contents(bool presents);
  Result<void> edit_part(size_t position);
  Result<void> export_handout();
  /// Copies the edited item into its part. With `is_last`, the part then stops following it.
  void pass_on_edit(bool is_last);
  Result<void> replace_part(const EditedPart& edited, LecturePart part);
  /// Returns whether the texts of the built-in lessons are missing, and asks for them if so.
  bool fetch_texts();

  Shell& shell_;
  Screens& screens_;
  RunOwner& runs_;
  Navigator& navigator_;
  RunOpener& opener_;
  const SearchModel& texts_;
  std::optional<EditedPart> edited_;
  std::optional<cmd::UseLecture> awaiting_texts_;
  size_t part_ = 0;  ///< The latest one that has been shown.
};

}  // namespace paxoscope::ui
