#include "ui/app/lecturer.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "trace/text_pool.h"
#include "ui/app/navigator.h"
#include "ui/app/run_opener.h"
#include "ui/app/run_owner.h"
#include "ui/app/screens.h"
#include "ui/chrome/search/search_model.h"
#include "ui/screens/lecture/lecture_parts.h"
#include "ui/screens/lecture/ready_lectures.h"
#include "ui/screens/lesson/host/handout.h"
#include "work/saved_lecture.h"

namespace paxoscope::ui {
namespace {

tl::unexpected<Error> unplayable_part(size_t position, const Error& error) {
  return fail(concat("Part ", position + 1, " cannot be played: ", error.text, "."));
}

}  // namespace

OpenLecture& Lecturer::open() const {
  return screens_.lecture.lecture();
}

const OpenLecture* Lecturer::shown() const {
  const bool is_shown = navigator_.is_at(ScreenId::lecture) ||
                        (navigator_.is_at(ScreenId::lesson) && runs_.lesson_host().is_lecture_part());
  return is_shown ? &open() : nullptr;
}

std::optional<LecturePlace> Lecturer::place() const {
  if (shown() == nullptr) return std::nullopt;
  if (navigator_.is_at(ScreenId::lesson)) return LecturePlace{part_, runs_.lesson().step()};
  return screens_.lecture.slide() ? std::optional(LecturePlace{part_}) : std::nullopt;
}

bool Lecturer::fetch_texts() {
  if (!texts_.lacks_scenario_texts() || !shell_.platform.fetch_scenario_texts) return false;
  shell_.platform.fetch_scenario_texts();
  return true;
}

Result<void> Lecturer::open(Lecture lecture, const std::string& key) {
  if (Result<void> opened = open().open(std::move(lecture), key); !opened) return opened;
  edited_.reset();
  fetch_texts();
  awaiting_texts_.reset();
  runs_.lesson_host().set_lecture_part({});
  screens_.lecture.reset();
  show_contents(false);
  return {};
}

Result<void> Lecturer::open_text(std::string_view text, std::optional<LecturePlace> place) {
  Result<Lecture> lecture = read_lecture(text);
  if (!lecture) return fail(lecture.error().text);
  pass_on_edit(true);
  // The address of one's own lecture leads back to its item.
  std::string key;
  for (const WorkLibrary::Entry* entry : shell_.work.list()) {
    if (!entry->summary || entry->summary->kind != WorkKind::lecture ||
        entry->summary->name != lecture->title)
      continue;
    Result<Lecture> own = shell_.work.read(entry->key).and_then(open_saved_lecture);
    if (!own || write_lecture(*own) != text) continue;
    lecture = std::move(own);
    key = entry->key;
  }
  const bool has_place = place && place->part < lecture->parts.size();
  return open(std::move(*lecture), key).and_then([&] {
    return has_place ? go_to(*place, false) : Result<void>();
  });
}

Result<void> Lecturer::open_item(const std::string& key, bool presents) {
  Result<Lecture> lecture = shell_.work.read(key).and_then(open_saved_lecture);
  if (!lecture) return fail(lecture.error().text);
  const bool has_parts = !lecture->parts.empty();
  return open(std::move(*lecture), key).and_then([&] {
    return presents && has_parts ? go_to({}, true) : Result<void>();
  });
}

Result<void> Lecturer::open_ready(size_t position) {
  return open(lecture_of(ready_lectures()[position]), "");
}

Result<void> Lecturer::create(const cmd::NewLecture& command) {
  Lecture lecture{.title = "My lecture"};
  for (const std::string& key : command.keys) {
    const Result<WorkItem> item = shell_.work.read(key);
    if (!item) continue;  // It has been deleted since it was ticked.
    Result<LecturePart> part = item_part(*item);
    if (!part)
      return fail(concat("“", traces::without_markup(item->summary.name),
                         "” cannot be a part: ", part.error().text, "."));
    lecture.parts.push_back(std::move(*part));
  }
  return open(lecture, "").and_then([&] { return open().edit(lecture, shell_.work, shell_.now_ms()); });
}

Result<void> Lecturer::apply(const cmd::UseLecture& command) {
  using Kind = cmd::UseLecture::Kind;
  const bool presents = navigator_.screen().presentation_scale() > 0;
  const size_t parts = open().lecture().parts.size();
  awaiting_texts_.reset();
  switch (command.kind) {
    case Kind::show:
    case Kind::present:
      return command.part < parts
                 ? go_to({command.part, command.step}, presents || command.kind == Kind::present)
                 : Result<void>();
    case Kind::next:
      if (part_ + 1 < parts) return go_to({part_ + 1}, presents);
      open().save_place(shell_.lecture_places, std::nullopt);
      break;
    case Kind::previous:
      return part_ > 0 && part_ <= parts ? go_to({part_ - 1, SIZE_MAX}, presents) : Result<void>();
    case Kind::contents:
      break;
    case Kind::edit:
      return edit_part(command.part);
    case Kind::handout:
      return export_handout();
  }
  show_contents(presents);
  return {};
}

void Lecturer::show_contents(bool presents) {
  navigator_.go_to(ScreenId::lecture);
  screens_.lecture.show(std::nullopt, presents);
  if (!presents) runs_.lesson_host().end_presentation();
}

Result<void> Lecturer::go_to(LecturePlace place, bool presents) {
  const Lecture& lecture = open().lecture();
  const LecturePart& part = lecture.parts[place.part];
  if (part.kind == LecturePart::Kind::builtin && fetch_texts()) {
    using Kind = cmd::UseLecture::Kind;
    awaiting_texts_ = {presents ? Kind::present : Kind::show, place.part, place.step};
    shell_.notice.add_notice("Loading the lessons. If nothing happens, check your connection and try again.");
    return {};
  }
  part_ = place.part;
  const auto show_slide = [&] {
    navigator_.go_to(ScreenId::lecture);
    screens_.lecture.show(part_, presents);
    runs_.lesson_host().end_presentation();
  };
  if (part.kind == LecturePart::Kind::slide) return show_slide(), Result<void>();
  const Result<Scenario> lesson = part_lesson(part, lecture.shows_futures, texts_.scenarios_with_texts());
  auto play = lesson.and_then([](const Scenario& scenario) {
    return LessonPlay::create(scenario, {"", scenario.seed, {}});
  });
  if (!play) {
    show_slide();  // The clicker can then go on to the next part.
    return unplayable_part(part_, play.error());
  }
  if (place.step > 0) (*play)->go_to(std::min(place.step, (*play)->steps() - 1));
  if (runs_.is_editing()) runs_.discard_editor_run();
  opener_.teach(std::move(*play));
  const bool is_last = part_ + 1 == lecture.parts.size();
  runs_.lesson_host().set_lecture_part(is_last ? "The contents" : lecture.parts[part_ + 1].title);
  runs_.lesson().set_lecture(presents);
  return {};
}

Result<void> Lecturer::edit_part(size_t position) {
  const LecturePart& part = open().lecture().parts[position];
  Result<WorkItem> item = part_item(part);
  const Result<LecturePart> untouched = item.and_then(item_part);
  if (!untouched) return unplayable_part(position, untouched.error());
  edited_ = EditedPart{position, part, part.title != untouched->title};
  shell_.commands.emplace_back(cmd::OpenWork{item->summary.key, WorkUse::edit});
  item->summary.changed_ms = shell_.now_ms();
  if (shell_.work.find(item->summary.key) == nullptr) shell_.work.put(std::move(*item));
  return {};
}

Result<void> Lecturer::export_handout() {
  const Lecture& lecture = open().lecture();
  const std::vector<BuiltinScenario> builtins = texts_.scenarios_with_texts();
  fetch_texts();
  std::vector<HandoutPart> parts;
  for (const LecturePart& part : lecture.parts) {
    parts.push_back({part.title, part.remark});
    if (part.kind == LecturePart::Kind::slide) continue;
    Result<Scenario> lesson = part_lesson(part, lecture.shows_futures, builtins);
    if (!lesson) return unplayable_part(parts.size() - 1, lesson.error());
    parts.back().lesson = std::move(*lesson);
  }
  return lecture_sheet(lecture.title, parts).map([&](const std::string& sheet) {
    shell_.share({ShareKind::handout, sheet});
  });
}

void Lecturer::follow_edits(const Autosave& autosave) {
  if (!edited_) return;
  edited_->autosave = &autosave;
  edited_->keys = {autosave.key()};
  edited_->is_in_lab = navigator_.is_at(ScreenId::lab);
  edited_->lab_openings = runs_.lab().model().runs.openings();
  if (edited_->is_in_lab) {
    runs_.lab().apply(cmd::ShowSubject{Subject::logs});
    runs_.lab().apply(cmd::FollowStory{true});
  }
  shell_.notice.add_notice(concat("Your changes go into part ", edited_->position + 1,
                                  " of the lecture, until you leave this screen."));
  shell_.notice.offer("Back to the lecture", cmd::UseLecture{});
}

void Lecturer::pass_on_edit(bool is_last) {
  if (!edited_ || edited_->autosave == nullptr) return;
  const std::string& key = edited_->autosave->key();
  const uint32_t openings = runs_.lab().model().runs.openings();
  // Undo opens an earlier run of this part again. Any other run has nothing to do with it.
  if (edited_->is_in_lab && std::exchange(edited_->lab_openings, openings) != openings &&
      std::find(edited_->keys.begin(), edited_->keys.end(), key) == edited_->keys.end())
    return edited_.reset();
  const bool is_editing = edited_->is_in_lab
                              ? navigator_.is_at(ScreenId::lab)
                              : navigator_.is_at(ScreenId::editor) ||
                                    (navigator_.is_at(ScreenId::lesson) && runs_.is_previewing_draft());
  const bool has_left = is_last || !is_editing;
  const bool has_changed = key != edited_->keys.back() && shell_.work.find(key) != nullptr;
  if (has_changed) edited_->keys.push_back(key);
  if (edited_->is_in_lab ? has_changed : has_left && edited_->keys.size() > 1) {
    const Result<void> replaced =
        shell_.work.read(edited_->keys.back()).and_then(item_part).and_then([&](LecturePart part) {
          return replace_part(*edited_, std::move(part));
        });
    if (!replaced) {
      // Restore the original lesson, because its last playable version may end in half a word.
      if (!edited_->is_in_lab && open().lecture().parts[edited_->position].source != edited_->original.source)
        (void)replace_part(*edited_, edited_->original);
      shell_.notice.show_error(concat("The lecture keeps its earlier part: ", replaced.error().text,
                                      ". Your changes are in My work."));
    } else if (!has_left) {
      shell_.notice.dismiss_notice();
      shell_.notice.add_notice(
          concat("Part ", edited_->position + 1, " of the lecture has this change too."));
      shell_.notice.offer("Back to the lecture", cmd::UseLecture{});
    }
  } else if (has_changed && runs_.is_editing()) {
    // A lesson is often unfinished while it is being written, so an error waits until the user leaves.
    if (Result<LecturePart> part = draft_part(runs_.editor().draft(), *runs_.editor().run()))
      (void)replace_part(*edited_, std::move(*part));
  }
  if (has_left) edited_.reset();
}

Result<void> Lecturer::replace_part(const EditedPart& edited, LecturePart part) {
  if (edited.has_own_title) part.title = edited.original.title;
  part.remark = edited.original.remark;
  part.has_vote = edited.original.has_vote;
  Lecture lecture = open().lecture();
  lecture.parts[edited.position] = std::move(part);
  return open().edit(std::move(lecture), shell_.work, shell_.now_ms());
}

void Lecturer::follow_rename(const std::string& old_key, const std::string& new_key) {
  if (old_key != open().key()) return;
  if (Result<Lecture> renamed = shell_.work.read(new_key).and_then(open_saved_lecture))
    (void)open().open(std::move(*renamed), new_key);
}

void Lecturer::keep_up() {
  if (const std::optional<LecturePlace> shown_place = place())
    open().save_place(shell_.lecture_places, shown_place);
  if (shown() == nullptr) awaiting_texts_.reset();
  if (awaiting_texts_ && !texts_.lacks_scenario_texts()) {
    shell_.notice.dismiss_notice();
    shell_.commands.emplace_back(*awaiting_texts_);
    awaiting_texts_.reset();
  }
  pass_on_edit(false);
}

}  // namespace paxoscope::ui
